//! `faultline explore` without a choice of faults: the default search.

use super::conclusion::Coverage;
use super::explore::{Options, per_second, property};
use super::memory::Memory;
use super::progress;
use super::verdicts::Printing;
use super::{Conclusion, Failure, counterexample, verdicts};
use faultline_export::json;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::{Link, Position};
use faultline_search::default_search::{DefaultSearchReport, KindCoverage, Search, Status};
use faultline_search::{Request, STEPS_DEFAULT};
use serde_json::{Value, json};
use std::io::Write;
use std::time::Duration;
use web_time::Instant;

/// A finished search.
pub(super) struct Searched {
    pub report: DefaultSearchReport,
    request: Request,
    scenario: Scenario,
    elapsed: Duration,
    peak_memory_bytes: Option<u64>,
}

pub(super) fn explore(
    options: &Options,
    catalogue: Catalogue,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let link = options.link(catalogue)?;
    let searched = Searched::of(&request(&link, &options.properties, options)?, catalogue)?;
    if options.json {
        writeln!(out, "{}", searched.to_json())?;
    } else {
        searched.write(options.is_verbose, catalogue, out)?;
    }
    counterexample::suggest(counterexample::of_report(&searched.report), options, catalogue, out, err)?;
    searched.conclusion()
}

/// The request for these properties, or for all if there are none, with the default options.
pub(super) fn default_request(link: &Link, properties: &[&str]) -> Result<Request, Failure> {
    let ids = properties.iter().map(|id| Ok(property(&link.scenario, id)?.id.to_owned()));
    Ok(Request { properties: ids.collect::<Result<_, Failure>>()?, ..Request::of(link) })
}

pub(super) fn request(link: &Link, properties: &[&str], options: &Options) -> Result<Request, Failure> {
    Ok(Request {
        // A URL copied from the page carries the playhead as `t=`, which is not meant to limit the search.
        from: link.at.filter(|_| options.from.is_some()).and_then(Position::last_complete_instant),
        steps_max: options.steps.unwrap_or(STEPS_DEFAULT),
        keeps_going: options.keeps_going,
        ..default_request(link, properties)?
    })
}

impl Searched {
    pub fn of(request: &Request, catalogue: Catalogue) -> Result<Searched, Failure> {
        let memory = Memory::watch();
        let start = Instant::now();
        let mut search = Search::new(request, catalogue)?;
        progress::finish(&mut search);
        let report = search.report();
        let elapsed = start.elapsed();
        let peak_memory_bytes = memory.peak_bytes();
        Ok(Searched {
            report,
            request: request.clone(),
            scenario: search.scenario().clone(),
            elapsed,
            peak_memory_bytes,
        })
    }

    pub fn conclusion(&self) -> Result<Conclusion, Failure> {
        Conclusion::of_search(&self.report.verdicts, &self.scenario, Coverage::Sampled)
    }

    pub(crate) fn to_json(&self) -> Value {
        let mut object = to_json(&self.report);
        object["scenario"] = Link::of(self.scenario.clone()).to_string().into();
        object["seconds"] = self.elapsed.as_secs_f64().into();
        object["runs_per_second"] = per_second(self.report.runs, self.elapsed).into();
        object["peak_memory_bytes"] = self.peak_memory_bytes.into();
        verdicts::add_to_json(&self.report.verdicts, &mut object);
        object
    }

    pub fn write(&self, is_verbose: bool, catalogue: Catalogue, out: &mut dyn Write) -> Result<(), Failure> {
        let longer = &format!("--steps {}", self.request.clone().longer().steps_max);
        Printing { is_verbose, longer }.write_report(&self.report, &self.scenario, catalogue, out)
    }
}

/// Includes the keys of the exhaustive search, for scripts that read them. The timed runs merge no states.
fn to_json(report: &DefaultSearchReport) -> Value {
    let coverage = &report.coverage;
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
        "properties": verdicts::properties(&report.verdicts),
        "sentence": json::text(&report.summary),
    })
}
