//! `faultline next`: the events that can happen next at a link's time, and the outcome of each.

use super::options;
use super::{Conclusion, Failure, help};
use clap::Command;
use faultline_export::json::text;
use faultline_figure::ShownRun;
use faultline_scenario::Scenario;
use faultline_scenario::link::{Link, Position};
use faultline_scenario::next::{Endings, Group, Next};
use faultline_sim::time::Instant;
use serde_json::json;
use std::io::Write;

pub(super) fn command() -> Command {
    Command::new("next")
        .about("List the events that can happen next in a run, and the outcome of each")
        .args([options::scenario(), options::json()])
        .after_help(help::notes(
            "The link's `t=` selects the instant; the default is the start. Each delivery, timer or fault comes with a link\n\
             to the run in which it happens next.",
            &[("Branch two-phase commit after one millisecond", "next '1/2pc?t=1ms'")],
        ))
}

/// Prints each event with a link to the run in which it happens next, paused at that point.
pub(super) fn next(link: Link, as_json: bool, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    if link.scenario.schedule.is_some() {
        return Err(Failure::Input(
            "this link fixes an interleaving, so its next event is already chosen; use a link to a timed run"
                .to_owned(),
        ));
    }
    let run = ShownRun::of(link.scenario);
    let event = link.at.unwrap_or(Instant::START.into()).event(&run.trace);
    let Next { possible_events, left_out } = Next::after(&run, event).unwrap_or_default();
    let mut endings = Endings::new(&run, &possible_events);
    while !endings.advance(u32::MAX) {}
    for ((possible, end), number) in possible_events.iter().zip(endings.known()).zip(1..) {
        let mut scenario: Scenario = run.scenario.clone();
        scenario.faults.extend(possible.fault.clone());
        let link = Link { at: Some(Position::of(&run.trace, event)), ..Link::of(scenario) };
        // Scripts rely on the name in JSON.
        let (group, label) = match possible.group {
            Group::InProgress => ("under way", "in flight"),
            Group::Timers => ("timer", "timer"),
            Group::Faults => ("fault", "fault"),
        };
        let (verdict, property, outcome) = match end {
            Some((end, outcome)) => (end.verdict.word(), end.property.id, outcome.to_string()),
            None => ("not judged", "", "the run is too long to check here".to_owned()),
        };
        if as_json {
            let line = json!({
                "number": number, "group": group, "what": text(&possible.name), "property": property,
                "verdict": verdict, "link": link.to_string(),
            });
            writeln!(out, "{line}")?;
        } else {
            writeln!(out, "{number:>2}  {label:<9}  {}: {outcome}\n    {link}", possible.name)?;
        }
    }
    if left_out > 0 && !as_json {
        writeln!(out, "{left_out} more events are due later.")?;
    }
    Ok(Conclusion::Done)
}
