//! `faultline run`: one scenario with its trace and its verdicts.

use super::options;
use super::{Conclusion, Failure, help, program};
use clap::Command;
use faultline_check::Verdict;
use faultline_export::json;
use faultline_figure::ShownRun;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::link::{Link, mismatch};
use faultline_scenario::program::{InputError, warnings};
use faultline_scenario::transcript::transcript;
use faultline_scenario::untriggered::untriggered;
use faultline_scenario::window::outlook;
use std::io::Write;

pub(super) fn command() -> Command {
    Command::new("run")
        .about("Simulate a scenario and print its trace, verdicts and digest")
        .args([options::scenario_or_sql(), options::json()])
        .after_help(help::notes(
            "Exits with 1 if a property is violated; `not-yet` and `not-seen` are not violations. Otherwise it exits with 3 if\n\
             the run is not the one that was asked for: a fault never triggered, a limit of the simulator cut it short, or its\n\
             digest differs from the link's. `--json` prints one object per line.\n\n\
             For SQL, it runs the one interleaving that `order=` gives, and prints each statement's result and locks.",
            &[
                ("Run a scenario from the catalogue", "run 2pc-coordinator-dies"),
                ("Crash the coordinator after its first commit message", "run '1/2pc?crash=c@after:commit.1:p1&until=5s' --json"),
                ("Let the work outlast a Redis lock's lease (exits with 1)", "run '1/redis-lock?work=40s&until=5min'"),
            ],
        ))
}

pub(super) fn run(link: Link, as_json: bool, out: &mut dyn Write, err: &mut dyn Write) -> Result<Conclusion, Failure> {
    if let Some(warning) = link.warning() {
        writeln!(err, "faultline: {warning}.")?;
    }
    program::write_warnings(&warnings(&link.scenario, false), &link.scenario, err)?;
    let run = ShownRun::of(link.scenario.clone());
    let original = unmodified(&link);
    if as_json {
        write_json(&run, &link, original, out)?;
    } else {
        out.write_all(transcript(&run, link.scenario_spec).as_bytes())?;
        program::write_printed(&run, out)?;
        if let Some(outlook) = outlook(&run) {
            writeln!(out, "{outlook}")?;
        }
    }

    let is_faithful =
        is_as_recorded(&run, &link, original, err)? && !run.ending.is_limit() && untriggered(&run).next().is_none();
    if run.verdicts.iter().any(|result| matches!(result.verdict, Verdict::Violated { .. })) {
        return Ok(Conclusion::Violated);
    }
    program::refuse(InputError::of_run(&link.scenario))?;
    Ok(if is_faithful { Conclusion::Done } else { Conclusion::NotChecked })
}

/// Compares a run with the link's digest and the catalogue's verdicts, and reports each difference.
fn is_as_recorded(run: &ShownRun, link: &Link, original: Option<Listed>, err: &mut dyn Write) -> Result<bool, Failure> {
    let mut is_same = true;
    for result in &run.verdicts {
        let id = result.property.id;
        let actual = result.verdict.word();
        let expected = original.and_then(|listed| listed.expected(id)).map(|expected| expected.word());
        if let Some(expected) = expected.filter(|expected| *expected != actual) {
            writeln!(err, "faultline: unexpected verdict for {id}: expected “{expected}”, got “{actual}”.")?;
            is_same = false;
        }
    }
    if let Some(mismatch) = link.digest.and_then(|digest| mismatch(digest, run.digest)) {
        writeln!(err, "faultline: {mismatch}.")?;
        is_same = false;
    }
    Ok(is_same)
}

/// The catalogue scenario whose expected verdicts apply; `None` if the link modifies the run, or names a sandbox.
fn unmodified(link: &Link) -> Option<Listed> {
    let listed = Listed { protocol: link.scenario.protocol, scenario_spec: link.scenario_spec? };
    (!link.scenario.values.is_sandbox() && listed.scenario() == link.scenario).then_some(listed)
}

fn write_json(run: &ShownRun, link: &Link, original: Option<Listed>, out: &mut dyn Write) -> Result<(), Failure> {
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
