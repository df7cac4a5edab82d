//! The text above and below the picture.

use super::{Figure, violations};
use crate::svg::{self, Style};
use crate::text_metrics::BOLD;
use crate::wrapping::wrapped_by_phrase;
use faultline_scenario::live::Moment;
use faultline_sim::trace::EventIndex;

const MARGIN_PX: f64 = 14.0;
const LINE_PX: f64 = 22.0;
const TITLE: Style = Style { class: "caption", size: 16.0 * BOLD };
const CAPTION: Style = Style { class: "start", size: 15.0 };
const VIOLATION: Style = Style { class: "caption violation", ..TITLE };

/// Lines of text across the figure.
pub(super) struct Block {
    pub svg: String,
    pub height: f64,
}

impl Block {
    pub fn header(figure: &Figure) -> Block {
        Block::of(&[(TITLE, figure.title)], figure.width)
    }

    /// The latest caption and the latest violation.
    pub fn footer(figure: &Figure, event: EventIndex, moment: &Moment) -> Block {
        let caption = moment.captions.last().map_or("", |caption| caption.text.in_language(figure.language));
        let latest = violations(figure.run).rev().filter(|(at, _)| *at <= event).max_by_key(|(at, _)| *at);
        let violation = latest.map_or("", |(_, property)| property.says.broken.in_language(figure.language));
        Block::of(&[(CAPTION, caption), (VIOLATION, violation)], figure.width)
    }

    fn of(paragraphs: &[(Style, &str)], width: f64) -> Block {
        let mut text = String::new();
        let mut y = 4.0;
        for (style, words) in paragraphs.iter().filter(|(_, words)| !words.is_empty()) {
            for line in wrapped_by_phrase(words, width - 2.0 * MARGIN_PX, style.size) {
                y += LINE_PX;
                svg::words(&mut text, style.class, MARGIN_PX, y, &line);
            }
        }
        Block { svg: format!("<g font-size=\"{}\">{text}</g>", CAPTION.size), height: y + MARGIN_PX }
    }
}
