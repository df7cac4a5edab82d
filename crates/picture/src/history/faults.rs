//! The nemesis's faults, as bands behind the lanes.

use super::{Label, Picture, Weight, bold};
use serde::{Deserialize, Serialize};

const NAME_PX: f64 = 12.0;
/// The space around a name.
const PADDING: f64 = 4.0;

/// A fault that began after one step and ended after another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fault {
    pub name: String,
    pub from: u32,
    /// `None` if it lasts to the end.
    pub to: Option<u32>,
}

/// A fault's extent.
#[derive(Clone, Debug, PartialEq)]
pub struct Band {
    pub from: f64,
    pub to: f64,
    /// `None` if there is no room for its name.
    pub label: Option<Label>,
}

impl Picture {
    /// Adds the faults that are in view. They are in the order of their beginnings.
    pub fn with_faults(mut self, faults: &[Fault]) -> Picture {
        let frame = self.frame;
        let after = |step: u32| if step < frame.first { frame.lanes } else { frame.x(step) + frame.step / 2.0 };
        let mut free = 0.0;
        for fault in faults.iter().filter(|it| it.from <= frame.last && it.to.is_none_or(|to| to + 1 >= frame.first)) {
            let from = after(fault.from);
            let to = fault.to.filter(|to| *to <= frame.last).map_or(frame.width, after).max(from + PADDING);
            let x = (from + PADDING).max(free);
            let width = bold(&fault.name, NAME_PX);
            let label = (x <= to && x + width <= frame.width).then(|| {
                free = x + width + PADDING;
                Label { x, y: NAME_PX, width, words: fault.name.clone(), weight: Weight::Plain }
            });
            self.bands.push(Band { from, to, label });
        }
        self
    }
}
