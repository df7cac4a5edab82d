//! `faultline run`: one scenario with its trace and its verdicts.

use super::options;
use super::{FINE, Failure, UNEXPECTED, help, program};
use clap::Command;
use faultline_check::Verdict;
use faultline_export::json;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::link::{Link, mismatch};
use faultline_scenario::program::warnings;
use faultline_scenario::run::Run;
use faultline_scenario::transcript::transcript;
use faultline_scenario::window::outlook;
use std::io::Write;

pub(super) fn command() -> Command {
    Command::new("run")
        .about("Simulate a scenario and print its trace, verdicts and digest")
        .args([options::scenario_or_sql(), options::json()])
        .after_help(help::notes(
            "Exits with 1 if a property is violated, or if the digest differs from the link's. An unchanged catalogue scenario\n\
             is compared with its expected verdicts instead: it exits with 0 if they match, even if one is a violation.\n\
             `not-yet` and `not-seen` are not violations. `--json` prints one object per line.\n\n\
             For SQL, it runs the one interleaving that `order=` gives, and prints each statement's result and locks.",
            &[
                ("Run a scenario from the catalogue", "run 2pc-coordinator-dies"),
                ("Crash the coordinator after its first commit message", "run '1/2pc?crash=c@after:commit.1:p1&until=5s' --json"),
                ("Let the work outlast a Redis lock's lease (exits with 1)", "run '1/redis-lock?work=40s&until=5min'"),
            ],
        ))
}

pub(super) fn run(link: Link, as_json: bool, out: &mut dyn Write, err: &mut dyn Write) -> Result<i32, Failure> {
    if let Some(warning) = link.warning() {
        writeln!(err, "faultline: {warning}.")?;
    }
    program::write_warnings(&warnings(&link.scenario, false), &link.scenario, err)?;
    let run = Run::of(link.scenario.clone());
    let original = unmodified(&link);
    if as_json {
        write_json(&run, &link, original, out)?;
    } else {
        out.write_all(transcript(&run, link.entry).as_bytes())?;
        program::write_printed(&run, out)?;
        if let Some(outlook) = outlook(&run) {
            writeln!(out, "{outlook}")?;
        }
    }
    let mut code = FINE;
    for result in &run.verdicts {
        let expected = original.and_then(|listed| listed.expected(result.property.id));
        if let Some(expected) = expected.filter(|expected| expected.word() != result.verdict.word()) {
            let id = result.property.id;
            let actual = result.verdict.word();
            let expected = expected.word();
            writeln!(err, "faultline: unexpected verdict for {id}: expected “{expected}”, got “{actual}”.")?;
            code = UNEXPECTED;
        } else if expected.is_none() && matches!(result.verdict, Verdict::Violated { .. }) {
            code = UNEXPECTED;
        }
    }
    if let Some(mismatch) = link.digest.and_then(|digest| mismatch(digest, run.digest)) {
        writeln!(err, "faultline: {mismatch}.")?;
        code = UNEXPECTED;
    }
    if code == FINE {
        program::refuse_unmodelled(&link.scenario)?;
    }
    Ok(code)
}

/// The catalogue scenario whose expected verdicts apply; `None` if the link modifies the run, or names a sandbox.
fn unmodified(link: &Link) -> Option<Listed> {
    let listed = Listed { protocol: link.scenario.protocol, entry: link.entry? };
    (!link.scenario.values.is_sandbox() && listed.scenario() == link.scenario).then_some(listed)
}

fn write_json(run: &Run, link: &Link, original: Option<Listed>, out: &mut dyn Write) -> Result<(), Failure> {
    for (event, narration) in (0..).zip(run.narration()) {
        writeln!(out, "{}", json::narrated_event(run, event, &narration))?;
    }
    for result in &run.verdicts {
        let expected = original.and_then(|listed| listed.expected(result.property.id));
        writeln!(out, "{}", json::verdict(result, expected.map(|expected| expected.word())))?;
    }
    writeln!(out, "{}", json::ending(run, link))?;
    Ok(())
}
