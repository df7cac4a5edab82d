//! `faultline compare transactions`: a whole comparison as tables, each number with a run that shows it.

use super::compare::rounded;
use super::table::write_table;
use super::{FINE, Failure};
use faultline_export::json;
use faultline_protocol::comparison::{Column, Comparison, Load, Searched, Trial, Way};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::comparison_table::{ComparisonTable, Figure, Tabulation, failed, figure, link};
use faultline_scenario::many_seeds::Survey;
use faultline_scenario::searched_table::{self, Cell};
use faultline_scenario::share::Share;
use serde_json::{Value, json};
use std::fmt::Alignment;
use std::io::Write;

/// Measures a comparison and writes it.
pub(super) fn compare_all(
    catalogue: Catalogue,
    comparison: &'static Comparison,
    seeds: u32,
    as_json: bool,
    out: &mut dyn Write,
) -> Result<i32, Failure> {
    if let Some(searched) = comparison.searched {
        write_searched(catalogue, comparison, searched, as_json, out)?;
    }
    let mut tabulation = Tabulation::new(comparison, seeds, Share::WHOLE, catalogue)?;
    while !tabulation.go_on(u32::MAX) {}
    let compared = tabulation.table();
    for (place, trial) in comparison.trials.iter().enumerate() {
        if as_json {
            for (way, load, survey) in rows(comparison, &compared, place) {
                writeln!(out, "{}", described(trial, way, load, survey))?;
            }
        } else {
            write_trial(comparison, &compared, place, trial, out)?;
        }
    }
    if !as_json {
        writeln!(out, "{}", comparison.advice.en)?;
    }
    Ok(FINE)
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
    for (way, situation) in searched_table::cells(comparison) {
        let cell = Cell::search(searched, way, situation, catalogue)?;
        if as_json {
            let (table, way, situation) =
                (json::text(&searched.title), json::text(&way.name), json::text(&situation.load.name));
            let Cell { breaks, states, link, lasting, .. } = cell;
            let lasting = lasting.and_then(|measure| measure.value);
            let said = json!({
                "trial": table, "way": way, "load": situation,
                "breaks": breaks, "states": states, "lasting_us": lasting, "link": link,
            });
            writeln!(out, "{said}")?;
        } else {
            writeln!(out, "{:<72} {}", format!("{}: {}", way.name, situation.load.name), cell.words())?;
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
) -> impl Iterator<Item = (&'static Way, &'static Load, &'a Survey)> {
    let loads = comparison.trials[trial].loads;
    comparison.ways.iter().enumerate().flat_map(move |(way_place, way)| {
        let cells = loads.iter().enumerate();
        cells.filter_map(move |(place, load)| Some((way, load, compared.cell(comparison, trial, way_place, place)?)))
    })
}

fn write_trial(
    comparison: &'static Comparison,
    compared: &ComparisonTable,
    place: usize,
    trial: &'static Trial,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let name = |column: &Column| match column {
        Column::Cost(id) => (*id).to_owned(),
        Column::Failed(id) => format!("{id} failed"),
        Column::Guarantees => "broken".to_owned(),
    };
    let mut lines = vec![[trial.title.en.to_string()].into_iter().chain(trial.columns.iter().map(name)).collect()];
    for (way, load, survey) in rows(comparison, compared, place) {
        let name = match &*load.name.en {
            "" => way.name.en.to_string(),
            load => format!("{}, {load}", way.name.en),
        };
        lines.push([name].into_iter().chain(trial.columns.iter().map(|column| said(survey, *column))).collect());
    }
    write_table(&lines, Alignment::Right, out)?;
    writeln!(out, "{}\n", trial.note.en)?;
    Ok(())
}

/// A figure in a few characters.
fn said(survey: &Survey, column: Column) -> String {
    match figure(survey, column) {
        None => "-".to_owned(),
        Some(Figure::Cost(spread)) => match spread.quantiles {
            _ if spread.is_for_ever(survey.done) => "for ever".to_owned(),
            Some(quantiles) => spread.bound(survey.done).to_owned() + &rounded(quantiles.median, spread.unit),
            None => "-".to_owned(),
        },
        Some(Figure::Failed(tally)) => format!("{} of {}", tally.broken(), tally.runs()),
        Some(Figure::Guarantees(tallies)) => match failed(tallies).map(|tally| &*tally.id).collect::<Vec<_>>()[..] {
            [] => "nothing".to_owned(),
            ref broken => broken.join(", "),
        },
    }
}

fn described(trial: &Trial, way: &Way, load: &Load, survey: &Survey) -> Value {
    let figures: Vec<Value> = trial
        .columns
        .iter()
        .map(|column| match figure(survey, *column) {
            None => Value::Null,
            Some(Figure::Cost(spread)) => json!({
                "measure": spread.id,
                "unit": spread.unit.id(),
                "count": spread.count,
                "for_ever": spread.for_ever,
                "quantiles": spread.quantiles,
                "link": spread.median_seed.map(|seed| link(way, load, seed)),
            }),
            Some(Figure::Failed(tally)) => json!({
                "property": tally.id,
                "failed": tally.broken(),
                "runs": tally.runs(),
                "link": tally.broken_first().map(|seed| link(way, load, seed)),
            }),
            Some(Figure::Guarantees(tallies)) => {
                json!({ "broken": failed(tallies).map(|tally| &tally.id).collect::<Vec<_>>() })
            }
        })
        .collect();
    json!({
        "trial": json::text(&trial.title),
        "note": json::text(&trial.note),
        "way": json::text(&way.name),
        "load": json::text(&load.name),
        "seeds": survey.done,
        "figures": figures,
    })
}
