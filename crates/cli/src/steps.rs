//! A counterexample as the rows of its outline, for the terminal and for Markdown reports.

use super::Failure;
use faultline_figure::ShownRun;
use faultline_figure::outline::{Leg, Row, RowKind};
use faultline_scenario::About;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::words::instant;
use faultline_sim::show::Panel;
use faultline_sim::trace::StepKind;
use std::io::Write;

/// The link of a counterexample, about the property that it violates if that is known.
pub(super) fn link(text: &str, property: Option<&str>, catalogue: Catalogue) -> Result<Link, Failure> {
    let mut link = Link::read(text, catalogue)?;
    if let Some(property) = property.and_then(|id| link.scenario.property(id).ok()) {
        link.scenario.about = Some(About::only(property.id));
    }
    Ok(link)
}

/// The run of that link.
pub(super) fn run(text: &str, property: Option<&str>, catalogue: Catalogue) -> Result<ShownRun, Failure> {
    Ok(ShownRun::of(link(text, property, catalogue)?.scenario))
}

/// Prints each row, and below it the last line of a program that it ran.
pub(super) fn write(run: &ShownRun, out: &mut dyn Write) -> Result<(), Failure> {
    for row in run.outline().rows_without_verdict() {
        let number = row.number.map_or_else(|| "…".to_owned(), |number| format!("{number}."));
        let at = row.at.map(instant).unwrap_or_default();
        writeln!(out, "    {number:>3} {at:>8}  {}", row.sentence.en.replace(char::is_control, " "))?;

        if let Some((line, text)) = last_line(run, row) {
            writeln!(out, "{line:>22} | {}", text.trim().replace(char::is_control, " "))?;
        }
    }
    Ok(())
}

/// Of a message, that is the last line of its handler. A built-in component has no lines, so it is that of the call.
fn last_line(run: &ShownRun, row: &Row) -> Option<(u16, &'static str)> {
    let source = run.scenario.protocol.source()?;
    let trace = &run.trace;
    let text = |line: u16| Some((line, source.text().lines().nth(usize::from(line).saturating_sub(1))?));
    if let Some(line) = run.outline().component_call_line(run, row) {
        return text(line);
    }

    let handled = match &row.kind {
        RowKind::Messages(arrow) if arrow.leg == Leg::Whole => trace.message(arrow.messages[0]).ends.first(),
        RowKind::Fold => return None,
        _ => None,
    };

    let events = handled.map(|step| trace.event_of(*step)).into_iter().chain([row.event]);
    let mut events = events.filter(|event| !matches!(trace.event(*event).kind, StepKind::Durable(_)));
    let line = events.find_map(|event| match &run.scene(event).panels[..] {
        [Panel::Program(marks), ..] => marks.ran.last().copied(),
        _ => None,
    })?;
    text(line)
}
