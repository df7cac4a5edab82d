//! What is under way and may come next, each with its number: dotted, as it is open when it arrives.

use super::Sheet;
use crate::path::{Path, written};
use crate::svg;
use faultline_sim::trace::{EventIndex, MessageIndex};

/// How far behind the pen the first number stands, and from one to the next, in pixels of the sheet along the axis.
const FIRST_PX: f64 = 36.0;
const NEXT_PX: f64 = 30.0;
const RADIUS_PX: f64 = 9.0;

/// The messages with their numbers, as SVG, with the pen at an event.
pub fn pending(sheet: &Sheet, event: EventIndex, numbered: &[(usize, MessageIndex)]) -> String {
    let (trace, geometry) = (&sheet.run.trace, sheet.geometry);
    let pen = sheet.axis.px(trace.event(event).at);
    let mut text = String::new();
    for ((number, index), place) in numbered.iter().zip(0u32..) {
        let message = trace.message(*index);
        let sent = sheet.axis.px(trace.steps[message.sent as usize].at);
        let along = pen + (FIRST_PX + NEXT_PX * f64::from(place)) / geometry.zoom;
        let from = geometry.point(sent, geometry.lane(message.name.from));
        let to = geometry.point(along, geometry.lane(message.name.to));
        let mut way = Path::default();
        way.stroke((from.x, from.y), (to.x, to.y));
        text += &format!(
            "<path class=\"arrow request dots\" d=\"{}\"/><circle class=\"number\" cx=\"{}\" cy=\"{}\" r=\"{RADIUS_PX}\"/>",
            way.text(),
            written(to.x),
            written(to.y)
        );
        svg::words(&mut text, "number", to.x, to.y + 4.5, &number.to_string());
    }
    text
}
