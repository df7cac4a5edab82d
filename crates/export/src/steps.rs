//! The run's steps or its subject as a figure, with its question and its answer.

use super::Export;
use faultline_picture::steps::figure::Figure;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Listed;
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

    let mut figure = Figure::of(export.run, export.language, width);
    figure.has_steps = export.link.picture != Some(Diagram::Subject);
    figure.colour_scheme = export.inks;
    figure.events = export.part.events();
    figure.question = &question;
    figure.answer = written.map_or("", |entry| entry.answer.in_language(export.language));
    figure.address = &export.address;
    figure.write()
}
