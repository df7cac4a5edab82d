//! A folded message that arrives at the playhead. The axis has no room for it, so its arrow lies along the playhead.

use super::draw::tone_class;
use super::flow_layout::FlowLayout;
use super::lanes::{Area, Orientation};
use super::place::{LABEL_HEIGHT_PX, label_width};
use crate::path::Path;
use crate::svg;
use faultline_sim::trace::MessageIndex;

/// How far before the playhead the arrow starts and ends, in pixels.
const START_PX: f64 = 16.0;
const END_PX: f64 = 5.0;

/// Its arrow and its label, in the coordinates of the playhead.
pub fn draw(flow: &FlowLayout, index: MessageIndex) -> String {
    let geometry = flow.geometry.from_origin(0.0).zoomed(1.0);
    let message = flow.run.trace.message(index);
    let [from, to] = [message.name.from, message.name.to].map(|node| geometry.lane(node));
    let side = if from < to { 1.0 } else { -1.0 };
    let at = |before: f64, across: f64| {
        let point = geometry.point(-before, across);
        (point.x, point.y)
    };
    let tip = to - side * (geometry.band_reach() + 1.0);
    let mut shaft = Path::default();
    let mut head = Path::default();
    let back = tip - side * 9.0;
    shaft.stroke(at(START_PX, from), at(END_PX + 1.0, back));
    head.outline(&[at(END_PX, tip), at(END_PX + 4.6, back), at(END_PX - 2.6, back)]);
    let class = tone_class(message.payload.tone());
    let mut text = String::from("<g class=\"unfolded\">");
    svg::path(&mut text, &format!("{class} shaft"), shaft);
    svg::path(&mut text, &format!("{class} tip"), head);

    if let Some(arrow) = flow.run.story().arrows.get(index as usize) {
        let words = arrow.label.short.in_language(flow.language);
        let class = class.replacen("arrow", "label", 1);
        let width = label_width(words, &class);
        let height = LABEL_HEIGHT_PX;
        // In the gap next to the receiver, where no lifeline covers it.
        let across = to - side * geometry.lane_gap / 2.0;
        let (x, y) = match geometry.orientation {
            Orientation::Right => at(START_PX + width / 2.0, across),
            Orientation::Down => at(START_PX + 4.0, across),
        };
        let area = Area { x: x - width / 2.0, y: y - height / 2.0, width, height };
        svg::rect(&mut text, &class.replacen("label", "tag", 1), area, 5.0);
        svg::words(&mut text, &class, x, y + 4.2, words);
    }
    text + "</g>"
}
