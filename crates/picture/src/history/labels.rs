//! The labels above the bars: the full text if it fits, or else the value alone, or else nothing.

use super::bars::Bar;
use super::{Frame, Shown, Weight};

/// A positioned label.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// Its left edge, baseline and maximum width.
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub words: String,
    pub weight: Weight,
}

/// The gap between labels.
const APART: f64 = 6.0;

/// Labels the bars, the most emphasized first. If space is short, only each client's first read and first write get
/// their full text.
pub(super) fn labels(shown: &Shown, bars: &[Bar], frame: &Frame) -> Vec<Label> {
    let operation = |bar: &Bar| &shown.history.operations[bar.operation as usize];
    let says = |bar: &Bar| operation(bar).text.in_language(shown.language);
    let widest = bars.iter().map(|bar| frame.wide(says(bar))).fold(0.0, f64::max);
    // A client's invocations are at least two steps apart.
    let all_fit = widest + APART <= 2.0 * frame.step;
    let mut explained: Vec<(usize, bool)> = Vec::new();
    let mut labels: Vec<(usize, Label)> = Vec::new();
    for weight in [Weight::Wrong, Weight::Excludes, Weight::Plain, Weight::Aside] {
        for bar in bars.iter().filter(|bar| bar.weight == weight) {
            let kind = (bar.lane, operation(bar).changes);
            let value = operation(bar).value.as_str();
            let taken = || labels.iter().filter(|(lane, _)| *lane == bar.lane).map(|(_, label)| label);
            let is_full = all_fit || value.is_empty() || bar.weight > Weight::Plain || !explained.contains(&kind);
            let label = is_full.then(|| place(bar, says(bar), frame, taken())).flatten();
            if label.is_some() && !value.is_empty() {
                explained.push(kind);
            }
            let label = label.or_else(|| place(bar, value, frame, taken()).filter(|_| !value.is_empty()));
            labels.extend(label.map(|label| (bar.lane, label)));
        }
    }
    labels.into_iter().map(|(_, label)| label).collect()
}

/// Positions a label above a bar, if it fits between the existing ones.
fn place<'a>(bar: &Bar, words: &str, frame: &Frame, taken: impl Iterator<Item = &'a Label> + Clone) -> Option<Label> {
    let width = frame.wide(words);
    // Labels don't cross the violation marker.
    let marker = frame.violation.filter(|marker| bar.from <= *marker).map_or(frame.width, |marker| marker - 5.0);
    let behind = taken.clone().filter(|other| other.x >= bar.from).map(|other| other.x - APART);
    let end = behind.fold(marker, f64::min);
    // An emphasized label may start before its bar. Others must end before the client's next operation.
    let (x, end) = if bar.weight > Weight::Plain {
        (bar.from.min((end - width).floor()), end)
    } else {
        (bar.from, end.min(bar.next.unwrap_or(bar.to + frame.step) - APART / 2.0))
    };
    let is_free = taken.clone().all(|other| x >= other.x + other.width + APART || x + width <= other.x - APART);
    let fits = is_free && x >= frame.lanes && x + width <= end && x + width > bar.from;
    let y = frame.y(bar.lane, bar.from) - frame.size.half - 5.0;
    fits.then(|| Label { x, y, width, words: words.to_owned(), weight: bar.weight })
}
