//! `faultline sample`: a seed sweep or a load test of one scenario.

use super::options::{self, Parsed};
use super::progress::{Progress, STEPS_PER_REPORT};
use super::{Conclusion, Failure, help, load_test, program};
use clap::{ArgMatches, Command};
use faultline_check::measure::amount;
use faultline_export::json;
use faultline_scenario::Scenario;
use faultline_scenario::link::Link;
use faultline_scenario::program::{InputError, warnings};
use faultline_search::load_test::REQUESTS_MAX;
use faultline_search::seed_sweep::{Quantiles, SEEDS_MAX, Sampling, Spread, SweepResults, Tally, advice};
use faultline_text::counted;
use serde_json::{Value, json};
use std::io::Write;
use web_time::Instant;

const SEEDS_DEFAULT: u32 = 1_000;

pub(super) fn command() -> Command {
    let seeds = format!("The number of seeds, up to {SEEDS_MAX} [default: {SEEDS_DEFAULT}]");
    let requests = format!("Load test instead: one run with this many requests, up to {REQUESTS_MAX}");
    Command::new("sample")
        .about("Run a seed sweep or a load test of one scenario")
        .args([
            options::scenario(),
            options::number_option("seeds", 1, SEEDS_MAX.into(), seeds),
            options::number_option("requests", 1, REQUESTS_MAX.into(), requests).conflicts_with("seeds"),
            options::json(),
        ])
        .after_help(help::notes(
            "A seed sweep prints the distribution of each cost and how often each property is violated, with a link to the\n\
             first failing run, and exits with 1 if there is one. A load test needs a scenario whose load can be any size,\n\
             such as a load balancer's; with `--json` it includes charts over virtual time.",
            &[
                ("Sweep 100 seeds", "sample 2pc-all-yes --seeds 100"),
                ("Send 700 requests through a load balancer", "sample load-balancer-smooth --requests 700"),
            ],
        ))
}

pub(super) fn sample(
    scenario: Scenario,
    arguments: &ArgMatches,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let as_json = arguments.get_flag("json");
    if let Some(requests) = arguments.number("requests") {
        return load_test::sample(scenario, requests as u32, as_json, out);
    }
    let seeds = arguments.number("seeds").map_or(SEEDS_DEFAULT, |seeds| seeds as u32);
    let warnings = warnings(&scenario, false);
    program::write_warnings(&warnings, &scenario, err)?;

    let start = Instant::now();
    let sampling = run(&scenario, seeds);
    let sweep = sampling.results();
    let seconds = start.elapsed().as_secs_f64();
    if as_json {
        writeln!(out, "{}", to_json(&scenario, &sweep, seconds))?;
    } else {
        write_table(&scenario, &sweep, seconds, out)?;
    }

    if sweep.properties.iter().any(|tally| tally.violated > 0) {
        return Ok(Conclusion::Violated);
    }
    program::refuse(InputError::of_search(&scenario))?;
    let cut_short = sampling.runs_at_limit();
    if cut_short > 0 {
        writeln!(err, "faultline: a limit of the simulator cut {} short.", counted(cut_short.into(), "run"))?;
    }
    Ok(if cut_short > 0 || !warnings.is_empty() { Conclusion::NotChecked } else { Conclusion::Unproved })
}

fn run(scenario: &Scenario, seeds: u32) -> Sampling {
    let progress = Progress::start();
    let mut sampling = Sampling::new(scenario.clone(), seeds);
    while !sampling.advance(STEPS_PER_REPORT) {
        progress.show_part("Sampling", sampling.done().into(), seeds.into(), "seed");
    }
    sampling
}

/// The link to the first run that violates the property, if one does.
fn first_failure(scenario: &Scenario, tally: &Tally) -> Option<String> {
    let seed = tally.violated_first?;
    Some(Link::of(Scenario { seed, ..scenario.clone() }).to_string())
}

fn write_table(scenario: &Scenario, sweep: &SweepResults, seconds: f64, out: &mut dyn Write) -> Result<(), Failure> {
    writeln!(out, "scenario  {}", Link::of(scenario.clone()))?;
    writeln!(out, "seeds     {} from {}, {} events in {seconds:.3} s", sweep.done, scenario.seed, sweep.events)?;
    writeln!(out)?;
    writeln!(out, "{:<20}{:>14}{:>14}{:>14}{:>14}{:>14}", "", "min", "median", "mean", "p95", "max")?;
    for Spread { id, unit, quantiles, goes_on, for_ever, .. } in &sweep.costs {
        let cells = match *quantiles {
            Some(Quantiles { least, median, mean, percentile_95, greatest, .. }) => {
                [least, median, mean, percentile_95, greatest]
                    .map(|value| format!("{:>14}", amount(value, *unit)))
                    .concat()
            }
            None => format!("{:>14}", "no value"),
        };
        let mut line = format!("{id:<20}{cells}");
        if *goes_on > 0 {
            line.push_str(&format!("  (unfinished in {goes_on})"));
        }
        if *for_ever > 0 {
            line.push_str(&format!("  (never ends in {for_ever})"));
        }
        writeln!(out, "{line}")?;
    }
    writeln!(out)?;
    for tally in &sweep.properties {
        let Tally { id, holds, violated, not_yet, not_seen, .. } = tally;
        let parts = [(violated, "violated"), (not_yet, "not yet"), (not_seen, "not seen"), (holds, "holds")];
        let parts: Vec<String> =
            parts.iter().filter(|(count, _)| **count > 0).map(|(count, word)| format!("{word} in {count}")).collect();
        writeln!(out, "{id}: {}", parts.join(", "))?;
        if let Some(link) = first_failure(scenario, tally) {
            writeln!(out, "    {link}")?;
        }
    }
    if sweep.properties.iter().all(|tally| tally.violated == 0) {
        writeln!(out, "\nNo violation found, but this is not a proof for other seeds or faults.")?;
    }
    if let Some(advice) = advice(scenario) {
        writeln!(out, "\n! {advice}\n    faultline explore <file>")?;
    }
    Ok(())
}

fn to_json(scenario: &Scenario, sweep: &SweepResults, seconds: f64) -> Value {
    let costs: Vec<Value> = sweep
        .costs
        .iter()
        .map(|spread| {
            json!({
                "measure": spread.id,
                "unit": spread.unit.id(),
                "count": spread.count,
                "goes_on": spread.goes_on,
                "for_ever": spread.for_ever,
                "quantiles": spread.quantiles,
                "bars": spread.bars,
            })
        })
        .collect();
    let properties: Vec<Value> = sweep
        .properties
        .iter()
        .map(|tally| {
            json!({
                "property": tally.id,
                "title": json::text(&tally.title),
                "holds": tally.holds,
                "violated": tally.violated,
                "not_yet": tally.not_yet,
                "not_seen": tally.not_seen,
                "link": first_failure(scenario, tally),
            })
        })
        .collect();
    json!({
        "scenario": Link::of(scenario.clone()).to_string(),
        "seeds": sweep.done,
        "events": sweep.events,
        "seconds": seconds,
        "costs": costs,
        "properties": properties,
        "advice": advice(scenario).as_ref().map(json::text),
    })
}
