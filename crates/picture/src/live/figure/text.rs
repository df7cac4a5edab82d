//! The text above and below the picture.

use super::Figure;
use crate::svg::{self, Style};
use crate::text_metrics::BOLD;
use crate::wrapping::wrapped_by_phrase;
use faultline_figure::live::{Moment, Status};
use faultline_sim::trace::EventIndex;
use faultline_text::Text;

const MARGIN_PX: f64 = 14.0;
const LINE_PX: f64 = 22.0;
const TITLE: Style = Style { class: "caption", size: 16.0 * BOLD };
const CAPTION: Style = Style { class: "start", size: 15.0 };
const VIOLATION: Style = Style { class: "caption violation", ..TITLE };
const UNMET: Style = Style { class: "caption unmet", ..TITLE };

/// Lines of text across the figure.
pub(super) struct Block {
    pub svg: String,
    pub height: f64,
}

impl Block {
    pub fn header(figure: &Figure) -> Block {
        Block::of(&[(TITLE, figure.title)], figure.width)
    }

    /// The latest caption and what has gone wrong.
    pub fn footer(figure: &Figure, event: EventIndex, moment: &Moment) -> Block {
        let caption = moment.captions.last().map_or("", |caption| caption.text.in_language(figure.language));
        let (style, verdict) = match Status::of(figure.run, figure.pace, event) {
            Status::Healthy => (CAPTION, Text::NONE),
            status @ Status::Violated(_) => (VIOLATION, status.text()),
            status => (UNMET, status.text()),
        };
        Block::of(&[(CAPTION, caption), (style, verdict.in_language(figure.language))], figure.width)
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
