//! Tells the user how a log or a layout was read, so that a statement in the wrong session cannot go unnoticed.

use faultline_sql::Answer;
use faultline_sql::answer::Note;
use faultline_text::{Text, say};

use crate::script::{self, layout, orm};

/// The answer for a text, with how that was read.
pub(crate) fn added(mut answer: Answer, source: &str) -> Answer {
    let lines = script::lines(source);
    let skipped = orm::skipped_lines(&lines);
    if layout::assumes_transactions(lines) {
        let scope = &answer.scope;
        answer.scope = say!(
            "The table has no BEGIN, so each column is taken as one transaction. {scope}",
            "表格中没有 BEGIN，因此把每一列视为一个事务。{scope:#}"
        );
    }
    if skipped.is_none() && crate::has_sessions(source) {
        return answer;
    }

    let Ok(workload) = crate::parse(source, Some(answer.engine)) else { return answer };
    for session in &workload.sessions {
        let name = &session.name;
        for command in &session.commands {
            let sql = &command.sql;
            answer.reading.push(Note::new(Some(command.line), say!("session {name}: {sql}", "会话 {name}：{sql}")));
        }
    }
    if let Some(skipped) = skipped.filter(|lines| !lines.is_empty()) {
        answer.reading.push(Note::new(None, about_skipped(&skipped)));
    }
    answer
}

fn about_skipped(lines: &[u32]) -> Text {
    let mut ranges = Vec::new();
    for run in lines.chunk_by(|line, next| line + 1 == *next) {
        match run {
            [first, .., last] => ranges.push(format!("{first}–{last}")),
            _ => ranges.push(run[0].to_string()),
        }
    }

    let en = ranges.join(", ");
    let zh = ranges.join("、");
    say!(
        "These lines of the log change nothing in the database, and are skipped: {en}.",
        "日志的第 {zh} 行不会改变数据库，已跳过。"
    )
}
