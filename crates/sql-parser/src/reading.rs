//! Tells the user how a log or a layout was read, so that a statement in the wrong session cannot go unnoticed.

use faultline_database::Statement;
use faultline_sql::answer::Note;
use faultline_sql::reading::{GUESSED, Proposal, Proposed, Section};
use faultline_sql::workload::{Command, Session};
use faultline_sql::{Answer, NO_DEADLOCK, Verdict, line_ranges};
use faultline_text::{Text, say};

use crate::paste::{self, Read};
use crate::script::{Line, orm};

const IS_A_GUESS: Text = Text::new(
    "This reading of the text is a guess, so it cannot be verified. Correct it if needed, and check it as exact SQL.",
    "对文本的这种解析只是推测，因此不能据此验证。请核对并修正，再作为确切的 SQL 检查。",
);

const HAS_GUESSED_TABLES: Text = Text::new(
    "The tables below `-- guessed` are a guess, and locks depend on their keys and rows. Correct them, and then delete that line.",
    "`-- guessed` 下面的表是推测的，而加锁取决于表的键和数据。请修正它们，再删除这一行。",
);

/// Says how the sessions in these lines were read. If anything was guessed, nothing passes.
pub(crate) fn add(answer: &mut Answer, lines: &[Line]) {
    let Ok(read) = crate::read(lines, Some(answer.engine), answer.date) else { return };
    if !read.guesses.is_empty() {
        answer.proposal = Some(proposal(read));
        answer.leave_unchecked(&IS_A_GUESS);

        let advice = answer.findings.iter_mut().flat_map(|finding| &mut finding.advice);
        let confirmed = advice.filter(|it| it.is_confirmed);
        for claim in confirmed.map(|it| &mut it.text).chain(&mut answer.other_engine) {
            *claim = say!("(For the guessed reading.) {claim}", "（仅针对推测的解析）{claim:#}");
        }
        return;
    }

    if has_guessed_tables(lines) {
        answer.leave_unchecked(&HAS_GUESSED_TABLES);
    }

    let workload = read.workload;
    let skipped = orm::skipped_lines(lines);
    if !workload.has_labels && skipped.is_none() {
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

fn has_guessed_tables(lines: &[Line]) -> bool {
    lines.iter().any(|line| line.text.trim() == GUESSED)
}

/// Whether an answer for these lines rests on a guess, and has not found a deadlock.
pub(crate) fn is_inconclusive(answer: &Answer, lines: &[Line]) -> bool {
    let deadlocks = answer.findings.iter().any(|it| it.property == NO_DEADLOCK && it.verdict == Verdict::Violated);
    (answer.proposal.is_some() || has_guessed_tables(lines)) && !deadlocks
}

pub(crate) fn proposal(Read { workload, mut proposal, .. }: Read) -> Proposal {
    proposal.statements.extend(workload.sessions.iter().filter(|_| workload.has_labels).filter_map(likely_commit));
    proposal
}

/// Labels suggest transactions, and the comments of an exact text do not. A `COMMIT` keeps that suggestion.
fn likely_commit(session: &Session) -> Option<Proposed> {
    let is_control =
        |it: &Command| matches!(it.statement, Statement::Begin(_) | Statement::Commit | Statement::Rollback);
    let queries = session.commands.iter().filter(|it| it.query().is_some()).count();
    let last = session.commands.last().filter(|_| queries > 1 && !session.commands.iter().any(is_control))?;
    Some(Proposed { line: last.last_line, section: Section::Session(session.name.clone()), sql: "COMMIT;".to_owned() })
}

/// Says which lines are a deadlock log, and which are prose beside it.
pub(crate) fn add_log(answer: &mut Answer, log: &[u32], prose: &[u32]) {
    let lines = line_ranges(log);
    answer.reading.push(Note::new(None, say!("Read as the log: {lines}.", "{lines:#}是日志。")));
    answer.reading.extend(paste::about_prose(prose).map(|text| Note::new(None, text)));
}
