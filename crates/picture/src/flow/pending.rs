//! In-flight messages that can be delivered next, numbered. They are dotted because their arrival time is undecided.

use super::FlowLayout;
use crate::path::{Path, written};
use crate::svg;
use faultline_sim::trace::{EventIndex, MessageIndex};

/// The distance from the playhead to the first number, and between numbers, in canvas pixels.
const FIRST_PX: f64 = 36.0;
const NEXT_PX: f64 = 30.0;
const RADIUS_PX: f64 = 9.0;

/// The numbered messages as SVG, with the playhead at an event.
pub fn pending(flow: &FlowLayout, event: EventIndex, numbered: &[(usize, MessageIndex)]) -> String {
    let trace = &flow.run.trace;
    let geometry = flow.geometry;
    let playhead = flow.axis.px(trace.event(event).at);
    let mut text = String::new();
    for ((number, index), position) in numbered.iter().zip(0u32..) {
        let message = trace.message(*index);
        let sent = flow.axis.px(trace.steps[message.sent as usize].at);
        let along = playhead + (FIRST_PX + NEXT_PX * f64::from(position)) / geometry.zoom;
        let from = geometry.point(sent, geometry.lane(message.name.from));
        let to = geometry.point(along, geometry.lane(message.name.to));
        let mut line = Path::default();
        line.stroke((from.x, from.y), (to.x, to.y));
        text += &format!(
            "<path class=\"arrow request dots\" d=\"{}\"/><circle class=\"number\" cx=\"{}\" cy=\"{}\" r=\"{RADIUS_PX}\"/>",
            line.text(),
            written(to.x),
            written(to.y)
        );
        svg::words(&mut text, "number", to.x, to.y + 4.5, &number.to_string());
    }
    text
}
