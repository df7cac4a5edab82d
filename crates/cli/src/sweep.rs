//! `faultline sweep`: the default search at every point of a grid of parameters.

use super::explore::{STEPS_MAX, property};
use super::options::{self, Parsed};
use super::progress::{Progress, STEPS_PER_REPORT};
use super::table::write_table;
use super::{Conclusion, Failure, help, program};
use clap::{ArgAction, ArgMatches, Command};
use faultline_export::json;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program::InputError;
use faultline_search::share::Share;
use faultline_search::sweep::{
    Axis, CELL_STEPS_DEFAULT, Cell, Grid, Outcome, Request, Sweep, VALUES_MAX, default_values,
};
use serde_json::{Value, json};
use std::fmt::Alignment;
use std::io::Write;

pub(super) fn command() -> Command {
    let vary = format!("A parameter and up to {VALUES_MAX} comma-separated values (once or twice)");
    let steps = format!("The budget of each cell in simulation steps [default: {CELL_STEPS_DEFAULT}]");
    Command::new("sweep")
        .about("Search at every combination of one or two parameters, and show where a property is violated")
        .args([
            options::scenario_or_sql(),
            options::option("vary", "KEY[=VALUES]", vary).action(ArgAction::Append),
            options::option("property", "ID", "The property to check [default: the scenario's headline property]"),
            options::number_option("steps", 1, STEPS_MAX, steps),
            options::require_complete(),
            options::require_proof(),
            options::json(),
        ])
        .after_help(help::notes(
            "Without `--vary` it varies the design's main timeouts. Besides a parameter, KEY may be `outage`: the longest\n\
             pause, delay or partition. With `pause`, `delay`, `partition` or `downtime`, only that fault is injected, once.\n\
             Exits with 1 if the property is violated in any cell, and otherwise with 3 if a cell is not checked, or none applies.\n\n\
             For SQL, KEY is `isolation` (the default), `engine`, `faults` or `index.LINE`. Without `--property`, a cell\n\
             names the first property that is violated. `--steps` counts states, as in `explore`.",
            &[(
                "Find where a lease is shorter than a pause (exits with 1)",
                "sweep redis-lock-pause --vary lease=5s,30s --vary pause=10s --steps 20000",
            ), ("Find the isolation levels that lose an update (exits with 1)", "sweep '1/sql?example=lost-update' --vary engine --vary isolation")],
        ))
}

pub(super) fn sweep(
    link: &Link,
    catalogue: Catalogue,
    arguments: &ArgMatches,
    out: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let mut request = Request::of(link);
    request.steps_max = arguments.number("steps").unwrap_or(request.steps_max);
    if let Some(id) = arguments.text("property") {
        request.property = Some(property(&link.scenario, id)?.id.to_owned());
    }
    if arguments.contains_id("vary") {
        request.axes =
            arguments.texts("vary").into_iter().map(|text| axis(text, &link.scenario)).collect::<Result<_, _>>()?;
    }
    let mut sweep = Sweep::new(&request, Share::WHOLE, catalogue)?;
    let progress = Progress::start();
    while !sweep.advance(STEPS_PER_REPORT) {
        let done = sweep.grid().count(|outcome| *outcome != Outcome::Pending);
        progress.show_part("Sweeping", done as u64, sweep.grid().cells.len() as u64, "cell");
    }
    drop(progress);
    report(sweep.grid(), &request.axes, arguments, out)?;

    let cells = sweep.grid().cells.iter().filter_map(|cell| conclusion(&cell.outcome));
    let conclusion = cells.max().unwrap_or(Conclusion::NotChecked);
    if conclusion != Conclusion::Violated {
        program::refuse(InputError::of_search(&link.scenario))?;
    }
    Ok(conclusion)
}

/// `None` for a cell that does not apply.
fn conclusion(outcome: &Outcome) -> Option<Conclusion> {
    match outcome {
        Outcome::Refused(_) => None,
        Outcome::Verified { .. } => Some(Conclusion::Done),
        Outcome::Complete { .. } => Some(Conclusion::Unproved),
        Outcome::Incomplete { .. } => Some(Conclusion::OutOfBudget),
        Outcome::Pending | Outcome::Untriggered(_) | Outcome::NotChecked(_) => Some(Conclusion::NotChecked),
        Outcome::Violated(_) => Some(Conclusion::Violated),
    }
}

/// Prints a finished sweep.
pub(super) fn report(grid: &Grid, axes: &[Axis], arguments: &ArgMatches, out: &mut dyn Write) -> Result<(), Failure> {
    if arguments.get_flag("json") { Ok(writeln!(out, "{}", to_json(grid, axes))?) } else { write_grid(grid, axes, out) }
}

fn axis(text: &str, scenario: &Scenario) -> Result<Axis, Failure> {
    let current = |key| {
        faultline_scenario::settings::parameter(scenario.protocol, key)
            .map_or(key, |parameter| parameter.key)
            .to_owned()
    };
    if let Some((key, values)) = text.split_once('=') {
        return Ok(Axis { key: current(key), values: values.to_owned() });
    }
    let axis = Axis { key: current(text), values: String::new() };
    Ok(Axis { values: default_values(scenario, axis.dimension(scenario)?, None), ..axis })
}

/// Every cell with its value on each axis.
fn points(grid: &Grid) -> impl Iterator<Item = (Vec<&String>, &Cell)> {
    grid.rows().flat_map(|(row, cells)| {
        grid.axes[0].1.iter().zip(cells).map(move |(column, cell)| ([column].into_iter().chain(row).collect(), cell))
    })
}

fn write_grid(grid: &Grid, axes: &[Axis], out: &mut dyn Write) -> Result<(), Failure> {
    writeln!(out, "{}\n{}\n", grid.summary(), grid.faults)?;
    let corner = axes.iter().rev().map(|axis| &axis.key[..]).collect::<Vec<_>>().join(" \\ ");
    let mut lines = vec![[vec![corner], grid.axes[0].1.clone()].concat()];
    for (row, cells) in grid.rows() {
        let labels = cells.iter().map(|Cell { outcome, .. }| match (outcome.cause(), outcome) {
            (Some(cause), _) => format!("{} ({cause})", outcome.label()),
            (_, Outcome::Violated(found)) if found.run.property != grid.property => {
                format!("{} ({})", outcome.label(), found.run.property)
            }
            _ => outcome.label().to_string(),
        });
        lines.push([row.cloned().unwrap_or_default()].into_iter().chain(labels).collect());
    }
    write_table(&lines, Alignment::Left, out)?;
    if grid.count(|outcome| matches!(outcome, Outcome::Complete { .. } | Outcome::Incomplete { .. })) > 0 {
        writeln!(out, "\nA cell without a violation is not a proof unless it reads “verified”.")?;
    }
    for (values, cell) in points(grid) {
        let point = axes.iter().zip(values).map(|(axis, value)| format!("{}={value}", axis.key));
        writeln!(out, "\n{}: {}\n    {}", point.collect::<Vec<_>>().join(" "), cell.outcome.sentence(), cell.link)?;
    }
    Ok(())
}

fn to_json(grid: &Grid, axes: &[Axis]) -> Value {
    let cell = |(values, cell): (Vec<&String>, &Cell)| {
        let (verdict, faults) = match &cell.outcome {
            Outcome::Violated(found) => ("violated", Some(&found.run.added)),
            Outcome::Complete { .. } | Outcome::Verified { .. } => ("not-violated", None),
            Outcome::Pending | Outcome::Incomplete { .. } | Outcome::Untriggered(_) | Outcome::NotChecked(_) => {
                ("not-judged", None)
            }
            Outcome::Refused(_) => ("not-applicable", None),
        };
        let why = json::text(&cell.outcome.sentence());
        let is_verified = matches!(cell.outcome, Outcome::Verified { .. });
        json!({ "values": values, "verdict": verdict, "verified": is_verified, "faults": faults, "link": cell.link, "why": why })
    };
    json!({
        "property": grid.property,
        "axes": axes.iter().map(|axis| &axis.key).collect::<Vec<_>>(),
        "cells": points(grid).map(cell).collect::<Vec<_>>(),
        "sentence": json::text(&grid.summary()),
    })
}
