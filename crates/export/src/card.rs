//! Link preview cards (Open Graph images): a scenario's question above its run.

use faultline_figure::Resolved;
use faultline_figure::ShownRun;
use faultline_picture::steps::stage;
use faultline_picture::svg::TOKENS;
use faultline_picture::text_metrics::wrapped;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::link::{Link, Picture};
use faultline_text::Language;
use std::fmt::Write;

/// The size of a card, in pixels.
pub const WIDTH_PX: u32 = 1200;
/// See [`WIDTH_PX`].
pub const HEIGHT_PX: u32 = 630;

const MARGIN_PX: f64 = 32.0;
/// The baseline and font size of the breadcrumb.
const BREADCRUMB_PX: (f64, f64) = (40.0, 22.0);
/// Font sizes and line heights for the question. The largest that fits in two lines is used.
const QUESTIONS_PX: [(f64, f64); 3] = [(36.0, 46.0), (30.0, 40.0), (24.0, 34.0)];
const QUESTION_LINES_MAX: usize = 2;
/// The width estimate is for regular text; bold is wider.
const BOLD: f64 = 1.08;
/// The gap between the question and the run.
const BETWEEN_PX: f64 = 18.0;
/// At a larger one, the subject would not fit beside the steps.
const STEPS_SCALE: f64 = 1.2;

/// A scenario's card as SVG. Colours are literal, because rasterizers don't support custom properties.
pub fn write(listed: Listed, run: &ShownRun, language: Language) -> String {
    let localized = |text: &faultline_text::Text| text.in_language(language).to_owned();
    let wide = f64::from(WIDTH_PX);
    let high = f64::from(HEIGHT_PX);
    let room = wide - 2.0 * MARGIN_PX;
    let figure = Resolved::of(&Link::of_scenario(listed), run);
    let question = localized(&figure.title());
    let (letter, leading, lines) = QUESTIONS_PX
        .into_iter()
        .map(|(letter, leading)| (letter, leading, wrapped(&question, room / BOLD, letter)))
        .reduce(|larger, smaller| if larger.2.len() <= QUESTION_LINES_MAX { larger } else { smaller })
        .unwrap_or_default();
    let top = BREADCRUMB_PX.0 + lines.len() as f64 * leading + BETWEEN_PX;

    let protocol = listed.protocol;
    let place = format!("Faultline · {} / {}", localized(&protocol.family().title()), localized(&protocol.name()));
    let mut card = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{wide}\" height=\"{high}\" viewBox=\"0 0 {wide} {high}\">\n\
         <style>.said{{font-family:sans-serif;font-weight:600;fill:var(--ink)}}.said.place{{font-weight:400;fill:var(--muted)}}</style>\n\
         <rect width=\"{wide}\" height=\"{high}\" fill=\"var(--surface)\"/>\n"
    );
    let mut line = |class: &str, y: f64, size: f64, text: &str| {
        let text = faultline_text::markup::escaped(text);
        let written =
            writeln!(card, "<text class=\"{class}\" x=\"{MARGIN_PX}\" y=\"{y}\" font-size=\"{size}\">{text}</text>");
        written.expect("writing to a String cannot fail");
    };
    line("said place", BREADCRUMB_PX.0, BREADCRUMB_PX.1, &place);
    for (number, text) in lines.iter().enumerate() {
        line("said", BREADCRUMB_PX.0 + (number + 1) as f64 * leading, letter, text);
    }

    // The steps scroll to their end, but a subject must fit.
    let scale = match figure.picture() {
        Picture::Subject => STEPS_SCALE.min((high - top) / stage::height(run, Picture::Subject, wide, language)),
        _ => STEPS_SCALE,
    };
    let picture = stage::preview(run, language, (wide / scale, (high - top) / scale));
    card.push_str(&format!("<g transform=\"translate(0 {top}) scale({scale})\">\n{picture}</g>\n</svg>\n"));
    with_literal_colours(&card)
}

/// Replaces colour tokens with their light-theme values.
fn with_literal_colours(picture: &str) -> String {
    TOKENS.iter().fold(picture.to_owned(), |text, (name, light, _)| text.replace(&format!("var(--{name})"), light))
}
