//! `faultline explore` without a choice of faults: the default search.

use super::explore::{Options, per_second, property};
use super::memory::Memory;
use super::{Failure, program};
use faultline_export::json;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_search::default_search::{
    Counterexample, KindCoverage, PropertyCoverage, Report, Request, STEPS_DEFAULT, Search, Status,
};
use serde_json::{Value, json};
use std::io::Write;
use std::time::Instant;

pub(super) fn explore(options: &Options, catalogue: Catalogue, out: &mut dyn Write) -> Result<i32, Failure> {
    let link = options.link(catalogue)?;
    let properties = options.properties.iter().map(|id| Ok(property(&link.scenario, id)?.id.to_owned()));
    let request = Request {
        // A URL copied from the page carries the playhead as `t=`, which is not meant to limit the search.
        from: link.at.filter(|_| options.from.is_some()),
        properties: properties.collect::<Result<_, Failure>>()?,
        steps_max: options.steps.unwrap_or(STEPS_DEFAULT),
        ..Request::of(&link)
    };
    let (memory, start) = (Memory::watch(), Instant::now());
    let mut search = Search::new(&request, catalogue)?;
    while !search.go_on(u32::MAX) {}
    let (report, elapsed) = (search.report(), start.elapsed());
    if options.json {
        let mut object = to_json(&report);
        object["scenario"] = Link::of(search.scenario().clone()).to_string().into();
        object["seconds"] = elapsed.as_secs_f64().into();
        object["runs_per_second"] = per_second(report.runs, elapsed).into();
        object["peak_memory_bytes"] = memory.peak_bytes().into();
        writeln!(out, "{object}")?;
    } else {
        write_report(&report, catalogue, out)?;
        program::write_warning(&link.scenario, out)?;
    }
    Ok(options.exit_code(report.has_violation(), report.is_complete()))
}

fn write_report(report: &Report, catalogue: Catalogue, out: &mut dyn Write) -> Result<(), Failure> {
    writeln!(out, "{}", report.summary)?;
    for Counterexample { violation, run, .. } in report.counterexamples() {
        writeln!(out, "\nviolated      {}\n    {violation}: {}", run.property, run.why)?;
        run.added.iter().try_for_each(|fault| writeln!(out, "    + {fault}"))?;
        program::write_counterexample(&run.link, run.at, catalogue, out)?;
        writeln!(out, "    {}", run.link)?;
    }
    for (heading, rows) in report.coverage.table() {
        writeln!(out, "\n{heading}")?;
        let width = rows.iter().map(|(label, _)| label.en.chars().count()).max().unwrap_or(0);
        rows.iter().try_for_each(|(label, value)| writeln!(out, "    {:<width$}  {value}", label.en))?;
    }
    program::write_unreached(&report.coverage.unreached, out)
}

/// Includes the keys of the exhaustive search, for scripts that read them. This search merges no states.
fn to_json(report: &Report) -> Value {
    let coverage = &report.coverage;
    let property = |property: &PropertyCoverage| {
        let found = report.counterexamples().map(|found| &found.run).find(|run| run.property == property.id);
        let unviolated = if report.is_complete() { "not-violated" } else { "not-judged" };
        json!({
            "property": property.id,
            "verdict": if found.is_some() { "violated" } else { unviolated },
            "faults": found.map(|run| &run.added),
            "link": found.map(|run| &run.link),
            "at_event": found.map(|run| run.at),
            "why": found.map(|run| json::text(&run.why)),
        })
    };
    let kind = |kind: &KindCoverage| json!({ "kind": kind.key, "tried": kind.tried, "left": kind.left });
    json!({
        "from_us": coverage.from.map(|from| from.as_micros()),
        "to_us": coverage.to.as_micros(),
        "faults": coverage.kinds.iter().map(|kind| format!("{}=2", kind.key)).collect::<Vec<_>>().join(","),
        "at_most": 2,
        "standing": match report.status {
            Status::Found => "found",
            Status::Complete => "covered",
            Status::Searching | Status::Incomplete => "out-of-runs",
        },
        "complete": report.is_complete(),
        "untriggered": report.untriggered.as_ref().map(json::text),
        "covered_at_most": u8::from(coverage.kinds.iter().all(|kind| kind.left == 0)),
        "coverage": coverage.kinds.iter().chain([&coverage.pairs]).map(kind).collect::<Vec<_>>(),
        "unreached_lines": coverage.unreached.iter().map(|(line, _)| line).collect::<Vec<_>>(),
        "runs": report.runs,
        "merged": 0,
        "repeating": 0,
        "candidates": report.runs - 1,
        "states": 0,
        "steps": report.steps,
        "properties": coverage.properties.iter().map(property).collect::<Vec<_>>(),
        "sentence": json::text(&report.summary),
    })
}
