//! An overview strip of a long history. A column's height is the longest operation invoked there, in steps. It has full
//! height if an operation got no response.

use super::{Fault, Window};
use crate::marks::{Group, Marks, corners};
use faultline_sim::show::{Explained, History};

/// In pixels.
pub const OVERVIEW_HEIGHT: f64 = 56.0;
const COLUMN: f64 = 3.0;
const AMPLITUDE: f64 = 20.0;

/// The faults, as marks to draw under the strip.
pub fn overview_faults(history: &History, faults: &[Fault], width: f64) -> Group {
    let x = |step: u32| (f64::from(step) + 0.5) / f64::from(history.steps() + 1) * width;
    let mut marks = Marks::default();
    marks.path("band", |path| {
        for fault in faults {
            let from = x(fault.from);
            let to = fault.to.map_or(width, x);
            path.outline(&corners(from, 0.0, (to - from).max(1.0), OVERVIEW_HEIGHT));
        }
    });
    marks.group(1, "faults".to_owned())
}

/// The strip, with the current window and the violation marker.
pub fn overview(history: &History, window: Window, width: f64) -> Group {
    let steps = f64::from(history.steps() + 1);
    let x = |step: u32| f64::from(step) / steps * width;
    let columns = (width / COLUMN) as usize + 1;
    let mut slowest = vec![0; columns];
    let mut unanswered = vec![0; columns];
    for operation in &history.operations {
        let column = (x(operation.called) / COLUMN) as usize;
        match operation.answered {
            Some(answered) => slowest[column] = slowest[column].max(answered - operation.called),
            None => unanswered[column] = 1,
        }
    }
    let mut marks = Marks::default();
    marks.path("window", |path| {
        let from = x(window.steps().start() - 1);
        let to = x(window.steps().end() + 1);
        path.outline(&corners(from - COLUMN, 1.0, to - from + 2.0 * COLUMN, OVERVIEW_HEIGHT - 2.0));
    });
    for (class, heights, amplitude) in [("slowest", slowest, AMPLITUDE * 0.75), ("open", unanswered, AMPLITUDE)] {
        let highest = heights.iter().copied().max().unwrap_or(0);
        marks.path(class, |path| {
            for (column, height) in heights.into_iter().enumerate().filter(|(_, height)| *height > 0) {
                let x = (column as f64 + 0.5) * COLUMN;
                let half = (amplitude * f64::from(height) / f64::from(highest)).max(1.0);
                path.stroke((x, OVERVIEW_HEIGHT / 2.0 - half), (x, OVERVIEW_HEIGHT / 2.0 + half));
            }
        });
    }
    if let Explained::Not(not) = &history.explained
        && let Some(step) = history.operations.get(not.operation as usize).and_then(|wrong| wrong.answered)
    {
        marks.path("break", |path| {
            path.stroke((x(step), 0.0), (x(step), OVERVIEW_HEIGHT));
        });
    }
    marks.group(0, "strip".to_owned())
}
