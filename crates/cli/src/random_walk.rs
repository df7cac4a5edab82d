//! `faultline explore --by exchanges`: random walks in which one RPC round is one step.

use super::conclusion::Coverage;
use super::explore::{Options, input_error, property};
use super::progress::{Progress, STEPS_PER_REPORT};
use super::{Conclusion, Failure, counterexample, open_searchable, verdicts};
use faultline_check::{Property, PropertyKind};
use faultline_export::json;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_search::Search as _;
use faultline_search::fault_injection::StopCondition;
use faultline_search::random_walk::{STEPS_MAX, Search, SearchParameters};
use faultline_search::share::Share;
use serde_json::json;
use std::io::Write;
use web_time::Instant;

fn request(options: &Options, catalogue: Catalogue) -> Result<SearchParameters, Failure> {
    if options.faults.is_some() || options.at_most.is_some() || options.from.is_some() {
        let message = "--by exchanges starts from the initial state and injects its own faults: remove --faults, --at-most and --from";
        return Err(input_error(message.to_owned()));
    }
    let scenario = open_searchable(catalogue, options.start())?.scenario;
    let is_checkable = |property: &Property| scenario.protocol.holds_without_timing(&scenario.values, property);
    let properties: Vec<&'static Property> = if options.properties.is_empty() {
        scenario
            .properties()
            .filter(|property| property.kind == PropertyKind::Always && is_checkable(property))
            .collect()
    } else {
        options.properties.iter().map(|id| property(&scenario, id)).collect::<Result<_, _>>()?
    };
    if let Some(property) = properties.iter().find(|property| !is_checkable(property)) {
        return Err(input_error(format!(
            "“{}” depends on timing, which --by exchanges does not model: try --by faults",
            property.id
        )));
    }
    if properties.is_empty() {
        let id = scenario.protocol.id();
        return Err(input_error(format!("{id} has no property that --by exchanges can check: try --by faults")));
    }
    let steps_max = options.steps.unwrap_or(STEPS_MAX);
    Ok(SearchParameters { scenario, properties, stop_condition: StopCondition::Each, steps_max, share: Share::WHOLE })
}

pub(super) fn explore(
    options: &Options,
    catalogue: Catalogue,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let mut search = Search::new(request(options, catalogue)?);
    let start = Instant::now();
    let progress = Progress::start();
    while !search.advance(STEPS_PER_REPORT) {
        progress.show_runs(search.report().runs);
    }
    drop(progress);
    let verdicts = search.verdicts();
    let seconds = start.elapsed().as_secs_f64();
    let report = search.report();
    let scenario = &search.parameters().scenario;
    let link = Link::of(scenario.clone()).to_string();
    if options.json {
        let mut object = json!({
            "scenario": link,
            "by": "exchanges",
            "standing": report.status.word(),
            "walks": report.runs,
            "exchanges": report.candidates,
            "steps": report.steps,
            "seconds": seconds,
            "properties": verdicts::properties(&verdicts),
            "sentence": json::text(&report.sentence),
        });
        verdicts::add_to_json(&verdicts, &mut object);
        writeln!(out, "{object}")?;
    } else {
        writeln!(out, "scenario    {link}")?;
        writeln!(out, "walks       {}, {} exchanges, {} steps", report.runs, report.candidates, report.steps)?;
        writeln!(out, "time        {seconds:.3} s\n{}", report.sentence)?;
        verdicts::write(&verdicts, scenario, catalogue, out)?;
    }
    counterexample::suggest(counterexample::first(&verdicts), options, catalogue, out, err)?;
    Conclusion::of_search(&verdicts, scenario, Coverage::Sampled)
}
