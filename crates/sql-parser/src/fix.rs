//! Writes the statements that an advice suggests into the text, so that it can be tried.

use faultline_sql::answer::Advice;
use faultline_sql::workload::Command;
use faultline_sql::{Answer, Budget, NO_DEADLOCK, Options, Verdict, Watch, Workload, check};

use crate::paste::Read;
use crate::script::{self, begins_any};
use crate::{log, reading};

/// Gives a deadlock's advice its [`Advice::fixed`] text, if a search of that text finds no deadlock.
pub(crate) fn add(answer: &mut Answer, source: &str, options: &Options, mut budget: Budget, watch: &mut Watch) {
    let mut options = options.of_fix(answer);
    options.properties = vec![NO_DEADLOCK.to_owned()];
    budget.other_levels = false;

    let source = answer.excerpt.as_deref().unwrap_or(source);
    let draft = answer.reproduction.as_ref().and_then(|it| it.draft.as_ref());
    for advice in answer.findings.iter_mut().flat_map(|it| &mut it.advice).filter(|it| !it.places.is_empty()) {
        let text = draft.map_or_else(|| source.to_owned(), |draft| format!("{}\n{}", source.trim_end(), draft.en));
        let Some((text, workload)) = fixed(&text, advice, &options) else { continue };
        if check(&workload, &options, budget, watch).is_ok_and(|it| it.verdict() == Verdict::Verified) {
            advice.fixed = Some(text);
        }
    }
}

/// The user's own text if comments name its sessions, and otherwise its reading as exact SQL.
fn fixed(text: &str, advice: &Advice, options: &Options) -> Option<(String, Workload)> {
    let own = read(text, options)?;
    let is_plain = own.guesses.is_empty() && !own.workload.has_labels;
    if is_plain && let Some(fixed) = inserted(text, &own.workload, advice, options) {
        return Some(fixed);
    }

    let exact = reading::proposal(own).sql();
    inserted(&exact, &read(&exact, options)?.workload, advice, options)
}

/// What a text has beside any log.
fn read(text: &str, options: &Options) -> Option<Read> {
    let lines = script::lines(text);
    let Some(found) = log::find(&lines).ok()?.filter(|it| !it.is_in_transcript) else {
        return crate::read(&lines, options.engine, options.date).ok();
    };

    let mut read = crate::read(&found.rest, options.engine, options.date).ok()?;
    read.proposal.log = Some(script::text(&found.report));
    Some(read)
}

/// `None` unless the result is exact, and differs from the workload in just those statements.
fn inserted(text: &str, workload: &Workload, advice: &Advice, options: &Options) -> Option<(String, Workload)> {
    let mut expected = statements(workload);
    let mut lines = script::lines(text);
    // From the end of each session, so that earlier places stay where they are.
    for &(session, position) in advice.places.iter().rev() {
        let commands = workload.sessions.get(session)?.commands.get(..=position)?;
        let line = &mut lines.iter_mut().find(|it| it.number == commands[position].line)?.text;
        let start = start_of_last(commands, line)?;
        let before = &line[..start];
        let separator = if before.trim().is_empty() { format!("\n{before}") } else { " ".to_owned() };
        line.insert_str(start, &(advice.sql.join(&separator) + &separator));
        expected[session].splice(position..position, advice.sql.iter().map(|sql| sql.trim_end_matches(';')));
    }

    let text = script::text(&lines).trim_end().to_owned() + "\n";
    let Read { workload, guesses, .. } = read(&text, options)?;
    (guesses.is_empty() && statements(&workload) == expected).then_some((text, workload))
}

fn statements(workload: &Workload) -> Vec<Vec<&str>> {
    workload.sessions.iter().map(|session| session.commands.iter().map(|it| &*it.sql).collect()).collect()
}

/// Where the last of these commands begins in its line, which may have others.
fn start_of_last(commands: &[Command], line: &str) -> Option<usize> {
    let (last, earlier) = commands.split_last()?;
    let verb = last.sql.split(|letter: char| !letter.is_alphabetic()).next()?;
    let count = earlier.iter().filter(|it| it.line == last.line && begins_any(&it.sql, verb)).count();

    let ends = [0].into_iter().chain(line.match_indices(';').map(|(offset, _)| offset + 1));
    let starts = ends.map(|end| line.len() - line[end..].trim_start().len());
    starts.filter(|start| begins_any(&line[*start..], verb)).nth(count)
}
