//! `faultline compare`: several protocols under the same seed and faults, or a named comparison.

use super::options::{self, Parsed};
use super::{Conclusion, Failure, comparison_table, help, open_searchable};
use clap::{Arg, ArgAction, ArgMatches, Command};
use faultline_catalogue::COMPARISONS;
use faultline_check::measure::{self, Extent, Measure, Unit};
use faultline_export::json;
use faultline_figure::ShownRun;
use faultline_figure::omitted::{Omitted, omitted};
use faultline_protocol::Protocol;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::side_by_side::{carry, first_difference};
use faultline_scenario::window::outlook;
use faultline_scenario::words::instant;
use faultline_search::seed_sweep::SEEDS_MAX;
use faultline_sim::time::Span;
use serde_json::{Value, json};
use std::io::Write;
use std::ptr;

/// One protocol's run.
struct Compared {
    run: ShownRun,
    measures: Vec<Measure>,
}

impl Compared {
    fn of(run: ShownRun) -> Compared {
        let measures = run.measures();
        Compared { run, measures }
    }
}

const SEEDS_DEFAULT: u32 = 100;

pub(super) fn command() -> Command {
    let protocols = Arg::new("protocols").value_name("PROTOCOL").action(ArgAction::Append);
    let seeds = format!("The number of seeds for a named comparison, up to {SEEDS_MAX} [default: {SEEDS_DEFAULT}]");
    Command::new("compare")
        .about("Compare protocols under the same seed and faults")
        .args([
            options::scenario().help("A scenario ID, a protocol ID, a link or a named comparison"),
            protocols.help("The protocols to compare with; by default the link's, or else the rest of the family"),
            options::number_option("seeds", 1, SEEDS_MAX.into(), seeds),
            options::json(),
        ])
        .after_help(help::notes(
            &format!(
                "A named comparison runs a seed sweep of every strategy under the same loads and faults. It prints median costs\n\
                 and violation counts; `--json` has a link to a run for each number. The names are:\n{}.",
                comparisons()
            ),
            &[
                ("Replay a coordinator crash under three-phase commit", "compare 2pc-coordinator-dies 3pc"),
                ("Compare all distributed transaction protocols", "compare transactions --seeds 2"),
            ],
        ))
}

fn comparisons() -> String {
    COMPARISONS.iter().map(|comparison| comparison.id).collect::<Vec<_>>().join(", ")
}

pub(super) fn compare(
    catalogue: Catalogue,
    arguments: &ArgMatches,
    out: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let scenario = arguments.value::<String>("scenario");
    let protocols = arguments.texts("protocols");
    let seeds = arguments.number("seeds").map(|seeds| seeds as u32);
    let as_json = arguments.get_flag("json");
    if protocols.is_empty()
        && let Some(comparison) = COMPARISONS.iter().find(|comparison| comparison.id == scenario)
    {
        return comparison_table::compare_all(catalogue, comparison, seeds.unwrap_or(SEEDS_DEFAULT), as_json, out);
    }
    if seeds.is_some() {
        return Err(Failure::Input(format!("--seeds applies only to a named comparison: {}", comparisons())));
    }
    with_others(catalogue, open_searchable(catalogue, scenario)?, &protocols, as_json, out)
}

/// Replays a link's seed and faults under other protocols.
fn with_others(
    catalogue: Catalogue,
    link: Link,
    ids: &[&str],
    as_json: bool,
    out: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let others = others(catalogue, &link, ids)?;
    let original = Compared::of(ShownRun::of(link.scenario));
    let mut all = vec![original];
    for protocol in others {
        let carried = carry(&all[0].run, protocol);
        all.push(Compared::of(ShownRun::of(carried.scenario)));
    }
    if as_json {
        for compared in &all {
            writeln!(out, "{}", to_json(compared, &all))?;
        }
    } else {
        write_table(&all, out)?;
    }
    Ok(Conclusion::Done)
}

/// The protocols in the arguments, or else in the link, or else the rest of the family.
fn others(catalogue: Catalogue, link: &Link, ids: &[&str]) -> Result<Vec<&'static dyn Protocol>, Failure> {
    let own = link.scenario.protocol;
    if ids.is_empty() && link.compare.is_empty() {
        let family = catalogue.protocols().filter(|other| other.family() == own.family() && other.id() != own.id());
        return Ok(family.collect());
    }
    if ids.is_empty() {
        return Ok(link.compare.clone());
    }
    ids.iter()
        .map(|id| {
            let known = catalogue.protocols().map(|protocol| protocol.id()).collect::<Vec<_>>().join(", ");
            let unknown = || Failure::Input(format!("unknown protocol “{id}”; expected one of: {known}"));
            catalogue.protocol(id).ok_or_else(unknown)
        })
        .collect()
}

/// A value with its unit. Times are rounded, as on the page.
pub(super) fn rounded(value: u64, unit: Unit) -> String {
    match unit {
        Unit::Micros => Span::micros(value).short(),
        unit => measure::amount(value, unit),
    }
}

fn amount(measure: &Measure) -> String {
    let value = measure.value.map(|value| rounded(value, measure.unit));
    match (value, measure.extent) {
        (_, Extent::ForEver) => "forever".to_owned(),
        (Some(value), Extent::GoesOn) => format!("at least {value}"),
        (Some(value), Extent::Over) => value,
        (None, _) => "-".to_owned(),
    }
}

fn write_table(all: &[Compared], out: &mut dyn Write) -> Result<(), Failure> {
    let mut rows: Vec<Vec<String>> = Vec::new();
    let mut row = |name: &str, cells: Vec<String>| rows.push([vec![name.to_owned()], cells].concat());
    row("", all.iter().map(|compared| compared.run.scenario.protocol.id().to_owned()).collect());
    for measure in &all[0].measures {
        let of = |compared: &Compared| compared.measures.iter().find(|other| other.id == measure.id).map(amount);
        row(&measure.id, all.iter().map(|compared| of(compared).unwrap_or_else(|| "-".to_owned())).collect());
    }
    let mut properties: Vec<&str> = Vec::new();
    for result in all.iter().flat_map(|compared| &compared.run.verdicts) {
        if !properties.contains(&result.property.id) {
            properties.push(result.property.id);
        }
    }
    for property in properties {
        let of = |compared: &Compared| {
            let result = compared.run.verdicts.iter().find(|result| result.property.id == property);
            result.map_or("-", |result| result.verdict.word()).to_owned()
        };
        row(property, all.iter().map(of).collect());
    }
    row("digest", all.iter().map(|compared| compared.run.digest.to_string()).collect());
    write_aligned(&rows, out)?;
    for compared in all {
        if let Some(outlook) = outlook(&compared.run) {
            writeln!(out, "{}: {outlook}", compared.run.scenario.protocol.id())?;
        }
    }
    for compared in &all[1..] {
        let id = compared.run.scenario.protocol.id();
        match first_difference(&all[0].run, &compared.run) {
            Some(difference) => writeln!(out, "{id} first diverges at {}", instant(difference.at))?,
            None => writeln!(out, "{id} does not diverge")?,
        }
    }
    for compared in all {
        for fault in omitted_faults(compared, all) {
            writeln!(out, "{} without {}: {}", compared.run.scenario.protocol.id(), fault.notation(), fault.why)?;
        }
    }
    Ok(())
}

/// Makes each column as wide as its widest cell.
fn write_aligned(rows: &[Vec<String>], out: &mut dyn Write) -> Result<(), Failure> {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    for row in rows {
        let cells: Vec<String> =
            row.iter().enumerate().map(|(column, cell)| format!("{cell:<0$}", width(column))).collect();
        writeln!(out, "{}", cells.join("  ").trim_end())?;
    }
    Ok(())
}

/// The faults that a run went without. The original is seen beside the first of the others.
fn omitted_faults<'a>(compared: &'a Compared, all: &'a [Compared]) -> Vec<Omitted<'a>> {
    let beside = all.iter().find(|other| !ptr::eq(*other, compared)).unwrap_or(compared);
    omitted(&compared.run, &beside.run)
}

fn to_json(compared: &Compared, all: &[Compared]) -> Value {
    let original = &all[0].run;
    let costs: Vec<Value> = compared
        .measures
        .iter()
        .map(|measure| {
            let extent = match measure.extent {
                Extent::Over => "over",
                Extent::GoesOn => "goes-on",
                Extent::ForEver => "for-ever",
            };
            json!({ "measure": measure.id, "unit": measure.unit.id(), "value": measure.value, "extent": extent })
        })
        .collect();
    let left: Vec<Value> = omitted_faults(compared, all)
        .into_iter()
        .map(|fault| json!({ "fault": fault.notation(), "why": json::text(&fault.why) }))
        .collect();
    json!({
        "protocol": compared.run.scenario.protocol.id(),
        "link": Link::of(compared.run.scenario.clone()).to_string(),
        "events": compared.run.len(),
        "digest": compared.run.digest.to_string(),
        "costs": costs,
        "verdicts": compared.run.verdicts.iter().map(|result| json::verdict(result, None)).collect::<Vec<_>>(),
        "left_behind": left,
        "first_difference_us": first_difference(original, &compared.run).map(|difference| difference.at.as_micros()),
    })
}
