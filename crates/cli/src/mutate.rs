//! `faultline mutate`: which of a program's safeguards its properties depend on.

use super::conclusion::Coverage;
use super::explore::STEPS_MAX;
use super::options::{self, Parsed};
use super::progress::{Progress, STEPS_PER_REPORT};
use super::{Conclusion, Failure, help, program, verdicts};
use clap::{ArgMatches, Command};
use faultline_export::json;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_search::mutation::{Mutation, MutationReport, Outcome, Safeguard};
use faultline_search::{Request, STEPS_DEFAULT};
use faultline_search::{Verdict, Verdicts};
use serde_json::{Value, json};
use std::io::Write;

pub(super) fn command() -> Command {
    let steps = format!("The budget of each search, in simulation steps [default: {STEPS_DEFAULT}]");
    Command::new("mutate")
        .about("Weaken a passing program one safeguard at a time, and search each variant")
        .args([options::scenario(), options::number_option("steps", 1, STEPS_MAX, steps), options::require_complete(), options::json()])
        .after_help(help::notes(
            "Lists the safeguards that the design needs, each with the counterexample of its variant, those that made no\n\
             difference, because their variant is verified, and those without which no violation was found.\n\
             A safeguard is a `durable`, a switch that is on, a condition, a retry, an exception handler, a transaction,\n\
             a `wait_until`, or an option such as `for_update`. The link's faults are ignored.\n\
             Exits with 1 if the unchanged program violates a property, and with 3 if a property of it or of a variant is not checked.",
            &[("Take a quick look at what the fixed payment example relies on (exits with 3)", "mutate '1/own?send-key=on' --steps 5000")],
        ))
}

pub(super) fn mutate(
    link: &Link,
    catalogue: Catalogue,
    arguments: &ArgMatches,
    out: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let request = Request { steps_max: arguments.number("steps").unwrap_or(STEPS_DEFAULT), ..Request::of(link) };
    let mut mutation = Mutation::new(&request, catalogue)?;
    let progress = Progress::start();
    while !mutation.advance(STEPS_PER_REPORT) {
        let safeguards = &mutation.report().safeguards;
        let done = safeguards.iter().filter(|safeguard| safeguard.outcome != Outcome::Pending).count();
        match safeguards.len() {
            0 => progress.show(|| "Searching the unchanged program".to_owned()),
            total => progress.show_part("Mutating", done as u64, total as u64, "safeguard"),
        }
    }
    drop(progress);
    let report = mutation.report();
    let none = Verdicts::default();
    let original = report.original.as_ref().unwrap_or(&none);
    if arguments.get_flag("json") {
        let safeguards: Vec<Value> = report.safeguards.iter().map(to_json).collect();
        let mut object = json!({ "sentence": json::text(&report.summary()), "safeguards": safeguards });
        verdicts::add_to_json(original, &mut object);
        writeln!(out, "{object}")?;
    } else {
        writeln!(out, "{}", report.summary())?;
        if original.has_violation() || !original.is_complete() {
            writeln!(out, "\nThe unchanged program:")?;
            verdicts::write_rows(original, out)?;
            original.rows.iter().try_for_each(|row| verdicts::write_counterexample(row, catalogue, out))?;
            program::write_warnings(&original.warnings, &link.scenario, out)?;
        }
        write(report, out)?;
    }

    let unchanged = Conclusion::of_search(original, &link.scenario, Coverage::Sampled)?;
    Ok(unchanged.max(Conclusion::worst(report.safeguards.iter().map(conclusion))))
}

/// A variant is meant to fail, so its violation is an answer like any other.
fn conclusion(safeguard: &Safeguard) -> Conclusion {
    match &safeguard.outcome {
        Outcome::Undecided(row) if row.verdict == Verdict::NoViolationFound => Conclusion::OutOfBudget,
        Outcome::Undecided(_) | Outcome::Pending => Conclusion::NotChecked,
        Outcome::Needed(_) | Outcome::NoDifference(_) | Outcome::Unreached => Conclusion::Done,
    }
}

fn write(report: &MutationReport, out: &mut dyn Write) -> Result<(), Failure> {
    for (heading, safeguards) in report.groups() {
        writeln!(out, "\n{heading}")?;
        for safeguard in safeguards {
            writeln!(out, "{:>5} | {}\n        {}", safeguard.line, safeguard.code, safeguard.sentence())?;
            if let Some(found) = safeguard.outcome.row().and_then(|row| row.counterexample.as_ref()) {
                found.added.iter().try_for_each(|fault| writeln!(out, "        + {fault}"))?;
                writeln!(out, "        {}", found.link)?;
            }
        }
    }
    if report.has_unneeded() {
        writeln!(out, "\n{}", MutationReport::ADVICE)?;
    }
    Ok(())
}

fn to_json(safeguard: &Safeguard) -> Value {
    let row = safeguard.outcome.row();
    let found = row.and_then(|row| row.counterexample.as_ref());
    json!({
        "line": safeguard.line,
        "code": safeguard.code,
        "change": json::text(&safeguard.change),
        "outcome": safeguard.outcome.word(),
        "sentence": json::text(&safeguard.sentence()),
        "property": row.map(|row| &row.property),
        "faults": found.map(|found| &found.added),
        "link": found.map(|found| &found.link),
    })
}
