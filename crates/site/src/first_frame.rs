//! The first frame of a run as HTML, laid out like the app: what a visitor sees until the app has loaded.

use crate::svg;
use faultline_figure::ShownRun;
use faultline_picture::Orientation;
use faultline_picture::text_metrics::is_long;
use faultline_scenario::words::instant;
use faultline_sim::trace::EventIndex;
use faultline_text::Language;
use maud::{Markup, html};

/// The flow's size in pixels, in a window of 390 × 844 and in one of 1440 × 900. Other windows scale the nearer picture.
pub(crate) struct Sizes {
    pub phone: (f64, f64),
    pub desktop: (f64, f64),
    /// One of [`faultline_picture::opening`], to match the app.
    pub draw: fn(&ShownRun, Language, Orientation, (f64, f64)) -> String,
}

/// The resting frame, once for phones and once for wider windows.
pub(crate) fn flow(run: &ShownRun, language: Language, sizes: &Sizes) -> Markup {
    html! {
        div.flow data-for="flow" {
            div.sight.phone { (svg::inline(&(sizes.draw)(run, language, Orientation::Down, sizes.phone))) }
            div.sight.desktop { (svg::inline(&(sizes.draw)(run, language, Orientation::Right, sizes.desktop))) }
        }
    }
}

/// A page without the picture for wider windows, where the app loads soon anyway.
pub fn without_desktop_frame(page: &str) -> String {
    let parts = page.split_once("<div class=\"sight desktop\">");
    let rest = parts.and_then(|(before, frame)| Some([before, frame.split_once("</div>")?.1].concat()));
    rest.unwrap_or_else(|| page.to_owned())
}

/// The time and the narration, as `ui/player/caption.rs` draws them. A run that is only an interleaving has neither.
/// `data-start` is the first sentence, for embeds, which play from the start.
pub(crate) fn caption(run: &ShownRun, event: EventIndex, language: Language) -> Markup {
    html! {
        div.caption {
            div {
                @if run.scenario.schedule.is_none() {
                    @let scene = run.scene(event);
                    @let sentence = scene.narration.in_language(language);
                    time { (instant(scene.at)) }
                    p.narration.long[is_long(sentence)] data-start=(run.scene(0).narration.in_language(language)) { (sentence) }
                }
            }
        }
    }
}
