//! A value that is read in one transaction and used by a write in a later one. It can lose an update in a serializable run.

use super::words;
use crate::answer::Note;
use crate::run::Design;
use crate::workload::{Command, Source};
use faultline_database::Datum;
use faultline_text::say;

/// For the first such write, unless there is no other session or an assertion checks the outcome.
pub(super) fn warning(design: &Design) -> Option<Note> {
    if design.sessions.len() == 1 || !design.workload.assertions.is_empty() {
        return None;
    }

    let (session, write) =
        (0..design.sessions.len()).find_map(|session| Some((session, split_write(design, session)?)))?;
    let name = words::name(design, session);
    let verb = words::verb(&write.sql);
    let text = say!(
        "{name}'s {verb} uses a value read in an earlier transaction, so a lost update would go unnoticed. Put both between BEGIN and COMMIT, or add an assertion.",
        "{name:#}的 {verb} 用到了之前的事务读出的值，即使丢失更新也检查不出来。请把两者放进同一对 BEGIN 和 COMMIT 之间，或添加断言。"
    );
    Some(Note::new(Some(write.line), text))
}

fn split_write<'d>(design: &'d Design, session: usize) -> Option<&'d Command> {
    // For each variable, the earliest transaction whose read it depends on.
    let mut origins: Vec<Option<usize>> = vec![None; design.variables.len()];
    let mut transaction = 0;
    for (position, command) in design.sessions[session].commands.iter().enumerate() {
        let used = origins
            .iter()
            .enumerate()
            .filter_map(|(variable, origin)| origin.filter(|_| uses(command, variable)))
            .min();
        if command.query().is_some_and(|it| !it.is_select()) && used.is_some_and(|origin| origin < transaction) {
            return Some(command);
        }

        for capture in &command.captures {
            let is_read = command.query().is_some_and(|it| it.is_select()) && capture.source != Source::RowCount;
            origins[capture.variable] = used.or(is_read.then_some(transaction));
        }
        transaction += usize::from(!design.is_in_transaction(session, position));
    }
    None
}

fn uses(command: &Command, variable: usize) -> bool {
    let mut values = vec![Datum::Null; variable];
    values.push(Datum::Int(1));
    command.statement.bound(&values) != command.statement.bound(&[])
}
