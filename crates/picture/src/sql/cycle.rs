//! A deadlock's cycle: an arrow from each transaction to the one that it waits for, and beside it the lock.

use super::Drawing;
use crate::flow::Area;
use crate::path::Path;
use crate::svg::{Style, path, rect};
use crate::text_metrics::{BOLD, wrapped};
use faultline_sql::answer::Wait;
use faultline_text::{Language, Text};

const NAME: Style = Style { class: "datum middle", size: 13.0 * BOLD };
const TEXT: Style = Style { class: "start", size: 13.0 };
const NAME_WIDTH_MAX: f64 = 120.0;
const BOX_HEIGHT: f64 = 26.0;
const BASELINE: f64 = 17.5;
const LINE_HEIGHT: f64 = 18.0;
const PADDING: f64 = 8.0;
const ARROW_MIN: f64 = 16.0;
const TIP: f64 = 7.0;
/// Room for the arrow from the last transaction back to the first.
const LEFT: f64 = 20.0;

pub fn cycle(waits: &[Wait], language: Language, room: f64) -> Drawing {
    let names = waits.iter().map(|wait| NAME.width(wait.waiter.in_language(language)));
    let width = names.fold(0.0, f64::max).min(NAME_WIDTH_MAX) + 2.0 * PADDING;
    let middle = LEFT + width / 2.0;
    let text_left = LEFT + width + PADDING;
    let text_room = (room - text_left).max(NAME_WIDTH_MAX);

    let mut drawing = Drawing { width: text_left + text_room, ..Drawing::default() };
    let elements = &mut drawing.elements;
    let mut top = 1.0;
    for (position, wait) in waits.iter().enumerate() {
        let area = Area { x: LEFT, y: top, width, height: BOX_HEIGHT };
        rect(elements, if wait.is_victim { "wrong" } else { "idle" }, area, 7.0);
        NAME.write(elements, (middle, top + BASELINE), &printable(&wait.waiter, language), width - PADDING);

        let mut bottom = top + BOX_HEIGHT - LINE_HEIGHT;
        for line in wrapped(&printable(&wait.outcome(), language), text_room, TEXT.size) {
            TEXT.write(elements, (text_left, bottom + LINE_HEIGHT - BOX_HEIGHT + BASELINE), &line, text_room);
            bottom += LINE_HEIGHT;
        }

        if position + 1 < waits.len() {
            let next = bottom.max(top + BOX_HEIGHT + ARROW_MIN);
            arrow_down(elements, middle, top + BOX_HEIGHT, next);
            top = next;
        } else {
            arrow_back(elements, top + BOX_HEIGHT / 2.0, 1.0 + BOX_HEIGHT / 2.0);
            drawing.height = bottom + 1.0;
        }
    }
    drawing
}

/// XML has no way to write a control character.
fn printable(text: &Text, language: Language) -> String {
    text.in_language(language).replace(char::is_control, " ")
}

fn arrow_down(elements: &mut String, x: f64, from: f64, to: f64) {
    let mut shaft = Path::default();
    shaft.stroke((x, from), (x, to - TIP));
    arrow(elements, shaft, [(x, to), (x - TIP / 2.0, to - TIP), (x + TIP / 2.0, to - TIP)]);
}

fn arrow_back(elements: &mut String, from: f64, to: f64) {
    let base = LEFT - TIP;
    let mut shaft = Path::default();
    shaft.to(LEFT, from).line(2.0, from).line(2.0, to).line(base, to);
    arrow(elements, shaft, [(LEFT, to), (base, to - TIP / 2.0), (base, to + TIP / 2.0)]);
}

fn arrow(elements: &mut String, shaft: Path, corners: [(f64, f64); 3]) {
    let mut tip = Path::default();
    tip.outline(&corners);
    path(elements, "arrow request shaft", shaft);
    path(elements, "arrow request tip", tip);
}
