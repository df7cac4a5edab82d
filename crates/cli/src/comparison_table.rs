//! `faultline compare transactions`: a named comparison as tables.

use super::compare::rounded;
use super::progress::{Progress, STEPS_PER_REPORT};
use super::table::write_table;
use super::{Conclusion, Failure};
use faultline_export::json;
use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Searched, Trial};
use faultline_scenario::catalogue::Catalogue;
use faultline_search::comparison_table::{ComparisonTable, Figure, Tabulation, failed, figure, link};
use faultline_search::searched_table::{self, Cell};
use faultline_search::seed_sweep::SweepResults;
use faultline_search::share::Share;
use serde_json::{Value, json};
use std::fmt::Alignment;
use std::io::Write;

pub(super) fn compare_all(
    catalogue: Catalogue,
    comparison: &'static Comparison,
    seeds: u32,
    as_json: bool,
    out: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    if let Some(searched) = comparison.searched {
        write_searched(catalogue, comparison, searched, as_json, out)?;
    }
    let compared = tabulate(comparison, seeds, catalogue)?;
    for (index, trial) in comparison.trials.iter().enumerate() {
        if as_json {
            for (strategy, load, sweep) in rows(comparison, &compared, index) {
                writeln!(out, "{}", to_json(trial, strategy, load, sweep))?;
            }
        } else {
            write_trial(comparison, &compared, index, trial, out)?;
        }
    }
    if !as_json {
        writeln!(out, "{}", comparison.advice.en)?;
    }
    Ok(Conclusion::Done)
}

fn tabulate(comparison: &'static Comparison, seeds: u32, catalogue: Catalogue) -> Result<ComparisonTable, Failure> {
    let progress = Progress::start();
    let mut tabulation = Tabulation::new(comparison, seeds, Share::WHOLE, catalogue)?;
    while !tabulation.advance(STEPS_PER_REPORT) {
        progress.show(|| "Sampling each strategy".to_owned());
    }
    Ok(tabulation.table())
}

fn search(comparison: &'static Comparison, searched: &Searched, catalogue: Catalogue) -> Result<Vec<Cell>, Failure> {
    let progress = Progress::start();
    let total = searched_table::cells(comparison).count() as u64;
    let mut cells = Vec::new();
    for (strategy, situation) in searched_table::cells(comparison) {
        progress.show_part("Model checking", cells.len() as u64, total, "cell");
        cells.push(Cell::search(searched, strategy, situation, catalogue)?);
    }
    Ok(cells)
}

/// Searches each cell and writes it on a line of its own.
fn write_searched(
    catalogue: Catalogue,
    comparison: &'static Comparison,
    searched: &Searched,
    as_json: bool,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    if !as_json {
        writeln!(out, "{}", searched.title)?;
    }
    for ((strategy, situation), cell) in searched_table::cells(comparison).zip(search(comparison, searched, catalogue)?)
    {
        if as_json {
            let table = json::text(&searched.title);
            let strategy = json::text(&strategy.name);
            let situation = json::text(&situation.load.name);
            let Cell { counterexamples, states, link, lasting, .. } = cell;
            let lasting = lasting.and_then(|measure| measure.value);
            let object = json!({
                "trial": table, "way": strategy, "load": situation,
                "breaks": counterexamples, "states": states, "lasting_us": lasting, "link": link,
            });
            writeln!(out, "{object}")?;
        } else {
            writeln!(out, "{:<72} {}", format!("{}: {}", strategy.name, situation.load.name), cell.words())?;
        }
    }
    if !as_json {
        writeln!(out, "{}\n", searched.note)?;
    }
    Ok(())
}

fn rows<'a>(
    comparison: &'static Comparison,
    compared: &'a ComparisonTable,
    trial: usize,
) -> impl Iterator<Item = (&'static ComparedStrategy, &'static Load, &'a SweepResults)> {
    let loads = comparison.trials[trial].loads;
    comparison.strategies.iter().enumerate().flat_map(move |(strategy_index, strategy)| {
        let cells = loads.iter().enumerate();
        cells.filter_map(move |(index, load)| {
            Some((strategy, load, compared.cell(comparison, trial, strategy_index, index)?))
        })
    })
}

fn write_trial(
    comparison: &'static Comparison,
    compared: &ComparisonTable,
    index: usize,
    trial: &'static Trial,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let name = |column: &Column| match column {
        Column::Cost(id) => (*id).to_owned(),
        Column::Failed(id) => format!("{id} failed"),
        Column::Guarantees => "violated".to_owned(),
    };
    let mut lines = vec![[trial.title.en.to_string()].into_iter().chain(trial.columns.iter().map(name)).collect()];
    for (strategy, load, sweep) in rows(comparison, compared, index) {
        let name = match &*load.name.en {
            "" => strategy.name.en.to_string(),
            load => format!("{}, {load}", strategy.name.en),
        };
        lines.push([name].into_iter().chain(trial.columns.iter().map(|column| format_cell(sweep, *column))).collect());
    }
    write_table(&lines, Alignment::Right, out)?;
    writeln!(out, "{}\n", trial.note.en)?;
    Ok(())
}

/// The text of one table cell.
fn format_cell(sweep: &SweepResults, column: Column) -> String {
    match figure(sweep, column) {
        None => "-".to_owned(),
        Some(Figure::Cost(spread)) => match spread.quantiles {
            _ if spread.is_for_ever(sweep.done) => "forever".to_owned(),
            Some(quantiles) => spread.bound().to_owned() + &rounded(quantiles.median, spread.unit),
            None => "-".to_owned(),
        },
        Some(Figure::Failed(tally)) => format!("{} of {}", tally.broken(), tally.runs()),
        Some(Figure::Guarantees(tallies)) => match failed(tallies).map(|tally| &*tally.id).collect::<Vec<_>>()[..] {
            [] => "none".to_owned(),
            ref broken => broken.join(", "),
        },
    }
}

fn to_json(trial: &Trial, strategy: &ComparedStrategy, load: &Load, sweep: &SweepResults) -> Value {
    let figures: Vec<Value> = trial
        .columns
        .iter()
        .map(|column| match figure(sweep, *column) {
            None => Value::Null,
            Some(Figure::Cost(spread)) => json!({
                "measure": spread.id,
                "unit": spread.unit.id(),
                "count": spread.count,
                "goes_on": spread.goes_on,
                "for_ever": spread.for_ever,
                "quantiles": spread.quantiles,
                "link": spread.median_seed.map(|seed| link(strategy, load, seed)),
            }),
            Some(Figure::Failed(tally)) => json!({
                "property": tally.id,
                "failed": tally.broken(),
                "runs": tally.runs(),
                "link": tally.broken_first().map(|seed| link(strategy, load, seed)),
            }),
            Some(Figure::Guarantees(tallies)) => {
                json!({ "broken": failed(tallies).map(|tally| &tally.id).collect::<Vec<_>>() })
            }
        })
        .collect();
    json!({
        "trial": json::text(&trial.title),
        "note": json::text(&trial.note),
        "way": json::text(&strategy.name),
        "load": json::text(&load.name),
        "seeds": sweep.done,
        "figures": figures,
    })
}
