//! `faultline explore --by exchanges`: random walks in which one RPC round is one step.

use super::conclusion::Coverage;
use super::default_search::default_request;
use super::explore::{Options, input_error};
use super::progress;
use super::{Conclusion, Failure, counterexample, open_searchable, verdicts};
use faultline_export::json;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_search::random_walk::{STEPS_MAX, Search, SearchParameters};
use faultline_search::{Request, Search as _};
use serde_json::json;
use std::io::Write;
use web_time::Instant;

fn request(options: &Options, catalogue: Catalogue) -> Result<SearchParameters, Failure> {
    if options.faults.is_some() || options.at_most.is_some() || options.from.is_some() {
        let message = "--by exchanges starts from the initial state and injects its own faults: remove --faults, --at-most and --from";
        return Err(input_error(message.to_owned()));
    }

    let link = open_searchable(catalogue, options.start())?;
    let steps_max = options.steps.unwrap_or(STEPS_MAX);
    let request = Request { steps_max, keeps_going: true, ..default_request(&link, &options.properties)? };
    let parameters = request.walk_parameters(catalogue)?;

    if let Some(id) = request.properties.iter().find(|id| parameters.properties.iter().all(|it| it.id != *id)) {
        let message = format!("“{id}” depends on timing, which --by exchanges does not model: try --by faults");
        return Err(input_error(message));
    }
    if parameters.properties.is_empty() {
        let id = link.scenario.protocol.id();
        return Err(input_error(format!("{id} has no property that --by exchanges can check: try --by faults")));
    }
    Ok(parameters)
}

pub(super) fn explore(
    options: &Options,
    catalogue: Catalogue,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let mut search = Search::new(request(options, catalogue)?);
    let start = Instant::now();
    progress::finish(&mut search);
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
