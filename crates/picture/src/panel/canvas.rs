//! SVG text for a panel, with a copy of its words for screen readers.

use crate::flow::Area;
use crate::svg::Style;
use crate::text_metrics::BOLD;
use faultline_figure::ShownRun;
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
}

/// One line above a picture: a large part, and the rest in a long and a short wording.
#[derive(Clone, PartialEq)]
pub(crate) struct Headline {
    pub strong: Text,
    /// The colour of the large part.
    pub class: &'static str,
    pub rest: [Text; 2],
}

impl Headline {
    pub fn of(strong: Text, class: &'static str, rest: Text) -> Headline {
        Headline { strong, class, rest: [rest.clone(), rest] }
    }

    /// In its long wording.
    pub fn sentence(&self) -> Text {
        let Headline { strong, rest: [rest, _], .. } = self;
        let gap = if *strong == Text::NONE || *rest == Text::NONE { "" } else { " " };
        say!("{strong}{gap}{rest}", "{strong:#}{rest:#}")
    }
}

impl<'a> Canvas<'a> {
    pub fn new(run: &'a ShownRun, language: Language) -> Canvas<'a> {
        Canvas { run, language, svg: String::new(), description: Vec::new() }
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

    /// Writes a headline in the middle of an area's top.
    pub fn headline(&mut self, area: Area, Headline { strong, class, rest }: &Headline) {
        const GAP_PX: f64 = 6.0;
        let large = Style { class: &format!("tally end {class}"), size: 22.0 * BOLD };
        let small = Style { class: "lead", size: 15.0 };
        let strong_px = self.width(large, strong).min(0.7 * area.width);
        let room = area.width - strong_px - GAP_PX;
        let rest = self.fitting(small, rest, room);

        // The two parts meet at one point, so that a font's own widths cannot part them.
        let x = area.middle().x + (strong_px - self.width(small, rest).min(room)) / 2.0;
        for (style, x, text, room) in
            [(large, x - GAP_PX / 2.0, strong, strong_px), (small, x + GAP_PX / 2.0, rest, room)]
        {
            if *text != Text::NONE {
                self.say(style, (x, area.y + 24.0), text, room);
            }
        }
    }

    /// The long wording if it fits, or else the short one.
    pub fn fitting<'t>(&self, style: Style, [long, short]: &'t [Text; 2], room: f64) -> &'t Text {
        if self.width(style, long) <= room { long } else { short }
    }
}
