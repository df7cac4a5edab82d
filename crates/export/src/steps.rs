//! The run's steps, its subject or its pair as a figure, with its question and its answer, or else what was changed.

use super::Export;
use faultline_figure::named_run;
use faultline_picture::steps::figure::Figure;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::edits::Edit;
use faultline_scenario::link::Diagram;

/// The width of a blog's column of text, and of a phone.
pub(super) const WIDTH_PX: f64 = 680.0;
pub(super) const SMALL_PX: f64 = 390.0;

pub(super) fn figure(export: &Export, width: f64) -> String {
    let scenario = &export.run.scenario;
    let question = export.title();

    // An answer applies only to the run that it was written for. A sandbox has a hint in its place.
    let original =
        |entry| Scenario { version: scenario.version, ..Listed { protocol: scenario.protocol, entry }.scenario() };
    let written = export.link.entry.filter(|entry| !scenario.values.is_sandbox() && original(*entry) == *scenario);

    let is_pair = export.link.diagram() == Some(Diagram::Pair);
    let named = named_run(export.link, export.run);
    let other = named.as_ref().or_else(|| is_pair.then(|| export.run.counterpart())?);
    let changed = Edit::of(export.run).filter(|_| named.is_none()).and_then(|edit| edit.sentence());

    // Beside another run, an answer would seem to be about both.
    let answer = written.filter(|_| other.is_none()).map(|entry| export.run.renamed(&entry.answer));
    let answer = export.run.edited_caption().or(answer.as_ref()).or(changed.as_ref());

    let mut figure = Figure::of(export.run, export.language, width);
    figure.other = other;
    figure.has_steps = export.link.picture != Some(Diagram::Subject);
    figure.colour_scheme = export.inks;
    figure.events = export.part.events();
    figure.question = &question;
    figure.answer = answer.map_or("", |answer| answer.in_language(export.language));
    figure.address = &export.address;
    figure.write()
}
