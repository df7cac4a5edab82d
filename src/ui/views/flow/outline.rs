//! Outlines of the selection and of a drag in progress.

use faultline_picture::flow::{Area, FlowLayout, Target};
use faultline_picture::path::Path;
use faultline_state::selection::{Selection, Sweep};

pub fn selected(flow: &FlowLayout, selection: &Selection) -> Option<String> {
    match selection {
        Selection::None => None,
        Selection::Message(message) => flow.ring(Target::Message(*message)),
        Selection::Event(event) => {
            let last = flow.run.len().checked_sub(1)?;
            let event = (*event).min(last);
            flow.ring(Target::Event { node: flow.run.trace.event(event).node, event })
        }
        Selection::Node { node, event } => flow.ring(Target::Event { node: *node, event: *event }),
        Selection::Sweep(sweep) => Some(self::sweep(flow, sweep)),
    }
}

/// The outline of a dragged interval.
pub fn sweep(flow: &FlowLayout, sweep: &Sweep) -> String {
    /// The outline's distance from its lane or gap.
    const AROUND_PX: f64 = 14.0;
    let geometry = flow.geometry;
    let (across, from, to) = match sweep {
        Sweep::Along { node, from, to } => (geometry.lane(*node), from, to),
        Sweep::Across { sides: [before, _], from, to } => {
            let last = before.iter().map(|node| node.0).max().unwrap_or(0);
            (geometry.at_lane(f64::from(last) + 0.5), from, to)
        }
    };
    let from = flow.axis.px(*from);
    let to = flow.axis.px(*to);
    let Area { x, y, width, height } = geometry.area(from, to.max(from + 2.0), across - AROUND_PX, across + AROUND_PX);
    let mut path = Path::default();
    path.outline(&[(x, y), (x + width, y), (x + width, y + height), (x, y + height)]);
    path.text()
}
