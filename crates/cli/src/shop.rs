//! `faultline shop`: the capacity analysis of a shop design.

use super::options;
use super::{Conclusion, Failure, help};
use clap::{Arg, Command};
use faultline_export::json;
use faultline_link::{Address, Route};
use faultline_shop::{
    Data, Design, Findings, LOAD_LEGEND, Layout, Saturation, Study, Technique, TierKind, Usage, rounded_down,
};
use faultline_text::grouped;
use serde_json::{Value, json};
use std::io::Write;

pub(super) fn command() -> Command {
    Command::new("shop")
        .about("Find the bottleneck of an online shop's architecture under load")
        .arg(
            Arg::new("design")
                .value_name("LINK")
                .help("A link to the shop, or only its query; without it, the default design"),
        )
        .arg(options::json())
        .after_help(help::notes(
            "Prints each tier's offered load, admitted load and utilisation, with a warning above 80%; the maximum\n\
             throughput; and what each further scaling technique would add.",
            &[
                ("Load a shop that has a search index", "shop '1/shop?load=1000&on=index'"),
                ("Put three servers behind a load balancer", "shop 'load=2500&on=index,cache,balancer&servers=3'"),
            ],
        ))
}

/// Analyses the design in a link, or in a bare query.
pub(super) fn shop(argument: &str, as_json: bool, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let link = match Address::of(argument).route() {
        Ok(Route::Shop) => argument.to_owned(),
        _ => format!("{}?{argument}", Route::Shop),
    };
    let findings = Study::new(&Design::read(&link)?).finish();
    if as_json {
        writeln!(out, "{}", to_json(&findings))?
    } else {
        write(&findings, out)?
    }
    Ok(Conclusion::Done)
}

fn write(findings: &Findings, out: &mut dyn Write) -> Result<(), Failure> {
    let design = &findings.design;
    let layout = Layout(&findings.design);
    writeln!(out, "{design}\n{}\n", findings.sentence())?;
    writeln!(
        out,
        "{:<16}{:>8}{:>12}{:>12}{:>12}  {:<10}{:>13}",
        "tier", "machines", "offered", "admitted", "capacity", "unit", "utilisation"
    )?;
    for usage in findings.outcome.iter().flat_map(|outcome| &outcome.tiers) {
        let name = usage.tier.name().en;
        let unit = usage.tier.unit().en;
        let machines = layout.machines(usage.tier);
        let [offered, admitted, capacity, percent] =
            [usage.offered_total(), usage.total(), usage.capacity, usage.percent()].map(grouped);
        let warning = usage.saturation().warning();
        let row = format!(
            "{name:<16}{machines:>8}{offered:>12}{admitted:>12}{capacity:>12}  {unit:<10}{percent:>12}%  {warning}"
        );
        writeln!(out, "{}", row.trim_end())?;
    }
    writeln!(out, "\n{LOAD_LEGEND}")?;
    if let Some(limit) = findings.limit(design) {
        let machines = layout.all_machines();
        let rate = rounded_down(limit.rate);
        let name = limit.tier.name();
        writeln!(out, "\n{machines} machines sustain up to {rate} requests/s; the bottleneck is the {name}.")?;
    }
    for technique in Technique::ALL.into_iter().filter(|technique| !design.has(*technique)) {
        if let Some(gain) = findings.promise(technique) {
            writeln!(out, "  with {:<10}{gain}", technique.key())?;
        }
    }
    if let Some(remedy) = findings.remedy() {
        writeln!(out, "\n{}. {}\n  {}", remedy.name, remedy.changes, remedy.design)?;
    }
    Ok(())
}

/// A tier's name in JSON, which scripts rely on.
fn tier_id(tier: TierKind) -> &'static str {
    match tier {
        TierKind::Servers(Data::All) => "server",
        TierKind::Servers(Data::Goods) => "goods service",
        TierKind::Servers(Data::Orders) => "order service",
        TierKind::Cache => "cache",
        TierKind::Index => "search index",
        TierKind::Queue => "queue",
        TierKind::Database(Data::All) => "database",
        TierKind::Database(Data::Goods) => "goods database",
        TierKind::Database(Data::Orders) => "order database",
        TierKind::Copies(Data::All) => "copies",
        TierKind::Copies(Data::Goods) => "goods copies",
        TierKind::Copies(Data::Orders) => "order copies",
    }
}

fn saturation_id(saturation: Saturation) -> &'static str {
    match saturation {
        Saturation::Headroom => "headroom",
        Saturation::Near => "near",
        Saturation::Saturated => "saturated",
        Saturation::Overloaded => "overloaded",
    }
}

fn to_json(findings: &Findings) -> Value {
    let design = &findings.design;
    let outcome = findings.outcome.clone().unwrap_or_default();
    let tier = |usage: &Usage| {
        json!({
            "part": tier_id(usage.tier),
            "machines": Layout(design).machines(usage.tier),
            "offered": usage.offered_total(),
            "asked": usage.total(),
            "capacity": usage.capacity,
            "unit": usage.tier.unit().en,
            "saturation": saturation_id(usage.saturation()),
        })
    };
    json!({
        "link": design.to_string(),
        "says": json::text(&findings.sentence()),
        "holds": findings.holds(),
        "limit": findings.limit(design).map(|limit| json!({ "part": tier_id(limit.tier), "rate": limit.rate })),
        "parts": outcome.tiers.iter().map(tier).collect::<Vec<_>>(),
        "remedy": findings.remedy().map(|remedy| json!({ "link": remedy.design.to_string(), "says": json::text(&remedy.changes) })),
        "gave_up": outcome.gave_up,
        "first_gave_up_us": outcome.first_gave_up.map(|at| at.as_micros()),
        "median_us": outcome.median.as_micros(),
        "p99_us": outcome.p99.as_micros(),
    })
}
