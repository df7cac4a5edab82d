//! The note that explains a failure at the event that causes it. Its text is a label's: the heading, an empty line, and
//! the explanation, all wrapped.

use super::flow_layout::FlowLayout;
use super::labels::Label;
use super::lanes::{Area, Orientation};
use crate::path::Path;
use crate::svg;
use crate::text_metrics::{self, BOLD, wrapped};
use faultline_figure::story::Note;
use faultline_text::Text;

/// A wide note fits between two lanes, and a narrow one ahead of the playhead.
const WIDE_PX: f64 = 360.0;
pub(super) const NARROW_PX: f64 = 188.0;
const LINE_PX: f64 = 16.5;
const PADDING_PX: (f64, f64) = (10.0, 6.0);
const BODY_PX: f64 = 12.0;
/// How many lines fit between the playhead and the edge of a phone's picture.
pub(super) const LINES_DOWN_MAX: usize = 4;

pub(super) fn height(lines: usize) -> f64 {
    lines as f64 * LINE_PX + 2.0 * PADDING_PX.1
}

/// The candidate texts of a note: in full if that fits, then its heading alone.
pub(super) fn texts(flow: &FlowLayout, note: &Note) -> Vec<String> {
    let geometry = flow.geometry;
    let forms = match geometry.orientation {
        Orientation::Right => [(WIDE_PX, 0.3), (NARROW_PX, 0.8)]
            .map(|(width, share)| (width, (geometry.across * share / LINE_PX) as usize))
            .to_vec(),
        Orientation::Down => vec![(geometry.across.min(420.0) - 8.0, LINES_DOWN_MAX)],
    };

    let wrap =
        |text: &Text, width: f64, size: f64| wrapped(text.in_language(flow.language), width - 2.0 * PADDING_PX.0, size);
    let heading_px = text_metrics::LABEL_PX * BOLD;

    let mut texts = Vec::new();
    for &(width, lines_max) in &forms {
        let heading = wrap(&note.heading, width, heading_px);
        let body = wrap(&note.text, width, BODY_PX);
        if heading.len() + body.len() <= lines_max {
            texts.push(format!("{}\n\n{}", heading.join("\n"), body.join("\n")));
        }
    }
    texts.push(wrap(&note.heading, forms[0].0, heading_px).join("\n"));
    texts
}

/// Whether a note's text has more than its heading.
pub(super) fn is_whole(text: &str) -> bool {
    text.contains("\n\n")
}

/// Each line with whether it belongs to the heading.
fn lines(text: &str) -> impl Iterator<Item = (&str, bool)> {
    let (heading, body) = text.split_once("\n\n").unwrap_or((text, ""));
    heading.lines().map(|line| (line, true)).chain(body.lines().map(|line| (line, false)))
}

/// The width and the height of a note with this text.
pub(super) fn size(text: &str) -> (f64, f64) {
    let mut widest: f64 = 0.0;
    for (line, is_heading) in lines(text) {
        let scale = if is_heading { BOLD } else { BODY_PX / text_metrics::LABEL_PX };
        widest = widest.max(text_metrics::width(line) * scale);
    }
    (widest + 2.0 * PADDING_PX.0, height(lines(text).count()))
}

/// Writes a note with its leader line: one element.
pub(crate) fn write(text: &mut String, label: &Label) {
    let Area { x, y, width, height } = label.area;
    let class = label.class;
    text.push_str("<g class=\"note\">");
    if let Some(spot) = label.points_at {
        let end = (spot.x.min(x + width - 10.0).max(x + 10.0), spot.y.min(y + height - 10.0).max(y + 10.0));
        let skip = 7.0 / (end.0 - spot.x).hypot(end.1 - spot.y).max(7.0);
        let mut path = Path::default();
        path.stroke((spot.x + (end.0 - spot.x) * skip, spot.y + (end.1 - spot.y) * skip), end);
        text.push_str(&format!("<path class=\"{class}\" d=\"{}\"/>", path.text()));
    }
    svg::rect(text, class, label.area, 9.0);
    for (index, (line, is_heading)) in lines(&label.text).enumerate() {
        let class = if is_heading { format!("{class} heading") } else { "small".to_owned() };
        svg::words(text, &class, x + PADDING_PX.0, y + PADDING_PX.1 + 12.5 + index as f64 * LINE_PX, line);
    }
    text.push_str("</g>");
}
