//! Tells the user how a log or a layout was read, so that a statement in the wrong session cannot go unnoticed.

use faultline_sql::answer::Note;
use faultline_sql::{Answer, line_ranges};
use faultline_text::{Text, say};

use crate::script::{Line, layout, orm};
use crate::{Read, paste};

const ASSUMED_TRANSACTIONS: Text = Text::new(
    "The table has no BEGIN, so each column is taken as one transaction.",
    "表格中没有 BEGIN，因此把每一列视为一个事务。",
);

/// Says how the sessions in these lines were read. What was assumed also begins the answer's scope.
pub(crate) fn add(answer: &mut Answer, written: &[Line]) {
    let Ok(Read { workload, mut assumptions, lines }) = crate::read(written, Some(answer.engine), answer.date) else {
        return;
    };
    let skipped = orm::skipped_lines(&lines);
    let has_markers = lines.iter().any(|line| crate::has_sessions(&line.text));
    let is_plain = has_markers && skipped.is_none() && assumptions.is_empty();

    if layout::assumes_transactions(lines) {
        assumptions.push(ASSUMED_TRANSACTIONS);
    }
    for assumption in assumptions.iter().rev() {
        let scope = &answer.scope;
        answer.scope = say!("{assumption} {scope}", "{assumption:#}{scope:#}");
    }
    if is_plain {
        return;
    }

    for session in &workload.sessions {
        let name = &session.name;
        for command in &session.commands {
            let sql = &command.sql;
            answer.reading.push(Note::new(Some(command.line), say!("session {name}: {sql}", "会话 {name}：{sql}")));
        }
    }
    if let Some(skipped) = skipped.filter(|lines| !lines.is_empty()) {
        let lines = line_ranges(&skipped);
        let text = say!("Skipped, without an effect on the database: {lines}.", "{lines:#}不会改变数据库，已跳过。");
        answer.reading.push(Note::new(None, text));
    }
}

/// Says which lines are a deadlock log, and which are prose beside it.
pub(crate) fn add_log(answer: &mut Answer, log: &[u32], prose: &[u32]) {
    let lines = line_ranges(log);
    answer.reading.push(Note::new(None, say!("Read as the log: {lines}.", "{lines:#}是日志。")));
    answer.reading.extend(paste::about_prose(prose).map(|text| Note::new(None, text)));
}
