//! Results as sentences, steps and pictures.

pub(crate) mod advice;
mod anomaly;
mod assumptions;
pub(crate) mod cause;
mod caveat;
mod deadlock;
mod doubts;
pub(crate) mod finding;
pub(crate) mod locks;
mod missing_rows;
mod older_servers;
mod script;
mod split;
mod steps;
pub(crate) mod words;

pub(crate) use assumptions::bound_statements;
pub(crate) use locks::Locks;

use crate::answer::{Answer, Note, Run, Status, Step, TableRows, Verdict};
use crate::error::Error;
use crate::run::{Design, Trace, committed_rows};
use crate::schedule::Schedule;
use crate::search::{Property, Results};
use crate::variants;
use caveat::Caveats;
use faultline_database::Datum;
use faultline_text::{Text, say};

pub(crate) fn answer(
    design: &Design,
    properties: &[Property],
    results: &Results,
    given: Option<&Schedule>,
) -> Result<Answer, Error> {
    let schedule = given.or(results.examples.iter().flatten().next()).cloned().unwrap_or_default();
    let trace = Trace::shown(design, &schedule)?;
    let example = run(design, &trace);

    let alone = runs_alone(design);
    let caveats = Caveats::of(design, &alone);
    let findings = properties
        .iter()
        .zip(&results.conclusions)
        .map(|(property, conclusion)| finding::of(design, *property, conclusion, results, &caveats));

    let mut notes = assumptions::notes(design, &alone, &caveats);
    if alone.iter().chain([&trace]).any(|trace| trace.is_cut) {
        let text = Text::new(
            "The runs are too large to keep, so only their start is shown and examined for notes. The verdicts are not affected.",
            "执行过程太大，无法完整保留，因此只显示开头部分，提示也只针对这一部分。结论不受影响。",
        );
        notes.push(Note::new(None, text));
    }

    Ok(Answer {
        engine: design.schema().engine,
        isolation: design.schema().isolation,
        date: design.workload.date,
        sessions: design.sessions.iter().map(|session| session.name.clone()).collect(),
        findings: findings.collect::<Result<_, _>>()?,
        lock_summary: (design.sessions.len() == 1).then(|| lock_summary(&example.steps)),
        example,
        plans: assumptions::plans(design, &alone),
        notes,
        reading: Vec::new(),
        proposal: None,
        scope: assumptions::scope(design, results),
        states: results.states,
        transitions: results.transitions,
        depth: results.depth,
        is_out_of_memory: results.is_out_of_memory,
        reproduction: None,
        origin: None,
        excerpt: None,
        other_engine: None,
    })
}

/// The verdicts that [`answer`] would give.
pub(crate) fn verdicts(design: &Design, properties: &[Property], results: &Results) -> Vec<Verdict> {
    let alone = runs_alone(design);
    let caveats = Caveats::of(design, &alone);
    properties
        .iter()
        .zip(&results.conclusions)
        .map(|(property, conclusion)| caveats.verdict(*property, conclusion))
        .collect()
}

fn runs_alone(design: &Design) -> Vec<Trace> {
    (0..design.sessions.len()).filter_map(|session| Trace::alone(design, session).ok()).collect()
}

fn run(design: &Design, trace: &Trace) -> Run {
    let (steps, deadlock) = steps::of(design, trace);
    let first = |status| steps.iter().position(|step| step.status == status);
    let last_locking = steps.iter().rposition(|step| !step.locks.is_empty());

    Run {
        order: trace.schedule.clone(),
        variant: variants::of(design),
        key_step: deadlock.or(first(Status::Failed)).or(first(Status::Waiting)).or(last_locking).unwrap_or(0),
        steps,
        needs_race: trace.needs_race(),
        tables: if trace.is_cut { Vec::new() } else { final_tables(design, trace) },
        script: script::of(design, trace),
    }
}

fn final_tables(design: &Design, trace: &Trace) -> Vec<TableRows> {
    let mut tables = Vec::new();
    for (position, table) in design.schema().tables.iter().enumerate() {
        let rows = committed_rows(&trace.last.database, position);
        tables.push(TableRows {
            name: table.name.clone(),
            columns: table.columns.iter().map(|column| column.name.to_string()).collect(),
            rows: rows.iter().map(|row| row.iter().map(Datum::literal).collect()).collect(),
        });
    }
    tables
}

fn lock_summary(steps: &[Step]) -> Text {
    let mut locking = steps.iter().filter_map(|step| Some((words::verb(&step.sql), step.lock_summary.as_ref()?)));
    match (locking.clone().count(), locking.next()) {
        (_, None) => Text::new("It locks no rows and no gaps.", "它不加行锁，也不加间隙锁。"),
        (1, Some((verb, locks))) => say!("The {verb} {locks}.", "这条 {verb} {locks:#}。"),
        (count, Some((verb, locks))) => say!(
            "{count} statements take locks. First, the {verb} {locks}.",
            "有 {count} 条语句加锁。首先，{verb} {locks:#}。"
        ),
    }
}
