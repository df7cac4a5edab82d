//! `faultline explore --by exchanges`: random walks in which one RPC round is one step.

use super::explore::{Options, faults_of, input_error, property, write_found};
use super::{Failure, open};
use faultline_check::{Property, PropertyKind};
use faultline_export::json;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_search::fault_injection::StopCondition;
use faultline_search::random_walk::{STEPS_MAX, Search, SearchParameters};
use faultline_search::share::Share;
use serde_json::{Value, json};
use std::io::Write;
use std::time::{Duration, Instant};

fn request(options: &Options, catalogue: Catalogue) -> Result<SearchParameters, Failure> {
    if options.faults.is_some() || options.at_most.is_some() || options.from.is_some() {
        let message = "--by exchanges starts from the initial state and injects its own faults: remove --faults, --at-most and --from";
        return Err(input_error(message.to_owned()));
    }
    let scenario = open(catalogue, options.start())?.scenario;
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
    Ok(SearchParameters { scenario, properties, aim: StopCondition::Each, steps_max, share: Share::WHOLE })
}

pub(super) fn explore(options: &Options, catalogue: Catalogue, out: &mut dyn Write) -> Result<i32, Failure> {
    let mut search = Search::new(request(options, catalogue)?);
    let start = Instant::now();
    search.go_on(u64::MAX);
    let elapsed = start.elapsed();
    if options.json {
        writeln!(out, "{}", to_json(&search, elapsed))?;
    } else {
        write_report(&search, elapsed, out)?;
    }
    Ok(options.exit_code(!search.found().is_empty(), false))
}

/// Random walks are never exhaustive, so a property without a violation stays undecided.
fn verdict(search: &Search, property: &Property) -> &'static str {
    let is_violated = search.found().iter().any(|found| found.property.id == property.id);
    if is_violated { "violated" } else { "not-judged" }
}

fn scenario(search: &Search) -> String {
    let scenario: Scenario = search.ask().scenario.clone();
    Link::of(scenario).to_string()
}

fn write_report(search: &Search, elapsed: Duration, out: &mut dyn Write) -> Result<(), Failure> {
    let account = search.account();
    writeln!(out, "scenario    {}", scenario(search))?;
    writeln!(out, "walks       {}, {} exchanges, {} steps", account.runs, account.candidates, account.steps)?;
    writeln!(out, "time        {:.3} s", elapsed.as_secs_f64())?;
    for property in &search.ask().properties {
        writeln!(out, "{:<13} {}", verdict(search, property), property.id)?;
        for found in search.found().iter().filter(|found| found.property.id == property.id) {
            write_found(found, out)?;
        }
    }
    writeln!(out, "{}", account.sentence)?;
    Ok(())
}

fn to_json(search: &Search, elapsed: Duration) -> Value {
    let account = search.account();
    let describe = |property: &&'static Property| {
        let found = search.found().iter().find(|found| found.property.id == property.id);
        json!({
            "property": property.id,
            "verdict": verdict(search, property),
            "faults": found.map(faults_of),
            "link": found.map(|found| found.link().to_string()),
            "at_event": found.map(|found| found.at),
            "why": found.map(|found| json::text(&found.why)),
        })
    };
    json!({
        "scenario": scenario(search),
        "by": "exchanges",
        "standing": account.standing.word(),
        "walks": account.runs,
        "exchanges": account.candidates,
        "steps": account.steps,
        "seconds": elapsed.as_secs_f64(),
        "properties": search.ask().properties.iter().map(describe).collect::<Vec<_>>(),
        "sentence": json::text(&account.sentence),
    })
}
