//! SVG text for a panel, with a copy of its words for screen readers.

use crate::svg::Style;
use crate::text_metrics::BOLD;
use faultline_figure::ShownRun;
use faultline_figure::ownership::Colour;
use faultline_scenario::run::Scene;
use faultline_scenario::words::instant;
use faultline_sim::trace::NodeId;
use faultline_text::{Language, Text, say};

pub(super) const MUTED: Style = Style { class: "key tiny", size: 11.0 };
pub(super) const STRONG: Style = Style { class: "name small", size: 12.0 * BOLD };

pub(crate) struct Canvas<'a> {
    pub run: &'a ShownRun,
    pub language: Language,
    pub svg: String,
    pub description: Vec<String>,
    /// The clients that have colours, in the order of those.
    pub competitors: Vec<NodeId>,
}

impl<'a> Canvas<'a> {
    pub fn new(run: &'a ShownRun, language: Language) -> Canvas<'a> {
        Canvas { run, language, svg: String::new(), description: Vec::new(), competitors: Vec::new() }
    }

    pub fn colour(&self, node: NodeId) -> Option<Colour> {
        self.competitors.iter().position(|client| *client == node).map(Colour::nth)
    }

    pub fn name(&self, node: NodeId) -> Text {
        self.run.topology.display_name(node)
    }

    pub fn width(&self, style: Style, text: &Text) -> f64 {
        style.width(text.in_language(self.language))
    }

    /// Writes text at a point of its baseline, in so many pixels.
    pub fn say(&mut self, style: Style, point: (f64, f64), text: &Text, room: f64) {
        let words = text.in_language(self.language);
        style.write(&mut self.svg, point, words, room);
        self.description.push(words.to_owned());
    }

    /// Writes a subject's title with the time of its scene, from `left` on.
    pub fn heading(&mut self, title: &Text, (left, room): (f64, f64), scene: &Scene) {
        let at = instant(scene.at);
        let timed = say!("{title} at {at}", "{}（{at}）", title.zh);
        self.say(STRONG, (left, 15.0), if self.run.scenario.schedule.is_none() { &timed } else { title }, room);
    }

    /// The long wording if it fits, or else the short one.
    pub fn fitting<'t>(&self, style: Style, [long, short]: &'t [Text; 2], room: f64) -> &'t Text {
        if self.width(style, long) <= room { long } else { short }
    }
}
