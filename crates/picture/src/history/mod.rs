//! A client history as plain data: a lane per client and a bar per operation.
//!
//! A filled bar is a write, a hollow one a read, and a hatched one has no response. In a linearizable history, a line
//! joins the linearization points, with the values below. Otherwise a violation marker is drawn at the first response
//! that can't be linearized, and operations that don't conflict with it are dimmed.
//!
//! A *step* is an invocation or a response.

mod bars;
mod caption;
mod effects;
mod faults;
mod labels;
mod marks;
mod overview;
mod svg;
mod window;

#[cfg(test)]
mod fixture;
#[cfg(test)]
mod tests;

pub use bars::{Bar, BarStyle, Weight};
pub use caption::told;
pub use effects::{Effects, Held};
pub use faults::{Band, Fault};
pub use labels::Label;
pub use overview::{OVERVIEW_HEIGHT, overview, overview_faults};
pub use svg::write;
pub use window::Window;

use super::text_metrics;
use faultline_sim::show::{Contradiction, Explained, History};
use faultline_sim::trace::NodeId;
use faultline_text::{Language, Text};

/// The input of a picture.
#[derive(Clone, Copy)]
pub struct Shown<'a> {
    pub history: &'a History,
    pub name: &'a dyn Fn(NodeId) -> &'a str,
    pub language: Language,
}

impl Shown<'_> {
    fn contradiction(&self) -> Option<&Contradiction> {
        match &self.history.explained {
            Explained::Not(contradiction) => Some(contradiction),
            _ => None,
        }
    }
}

/// The space available to a picture, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Room {
    pub width: f64,
    /// The lane spacing.
    pub pitch: f64,
    /// The final number of steps, so that bars don't move during playback.
    pub steps: u32,
    /// The last step to draw, if the user has chosen one.
    pub last: Option<u32>,
}

/// The limits of the lane spacing beside a run, whose labels its own must match in size.
const PITCH_MIN: f64 = 42.0;
const PITCH_MAX: f64 = 60.0;
/// The margins above the first lane and below the last.
const TOP: f64 = 38.0;
const FOOT: f64 = 48.0;
/// The limits of the step width. A picture that doesn't fit scrolls.
const STEP_MIN: f64 = 5.5;
const STEP_MAX: f64 = 96.0;
/// The most steps that are drawn.
const STEPS_MAX: u32 = 400;
/// The margins for the initial value and for pending operations.
const LEAD: f64 = 16.0;
const MARGIN: f64 = 12.0;
/// The vertical offset of everything after the violation marker.
const VIOLATION_OFFSET: f64 = 6.0;
/// A size class for text and bars.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Size {
    /// The minimum lane spacing and step width for this class.
    pitch: f64,
    step: f64,
    font_px: f64,
    class: &'static str,
    /// Half of a bar's height.
    half: f64,
}

const SIZES: [Size; 2] = [
    Size { pitch: 64.0, step: 14.0, font_px: 18.0, class: "large ", half: 7.0 },
    Size { pitch: 0.0, step: 0.0, font_px: text_metrics::LABEL_PX, class: "", half: 4.5 },
];

static VALUE: Text = Text::new("value", "值");

impl Room {
    /// Fits the lanes to a height, or uses the minimum spacing without one.
    pub fn new(width: f64, height: Option<f64>, clients: usize, steps: u32) -> Room {
        let pitch = height.map_or(PITCH_MIN, |height| (height - TOP - FOOT) / clients.max(1) as f64);
        Room { width, pitch: pitch.clamp(PITCH_MIN, PITCH_MAX).floor(), steps, last: None }
    }
}

/// The picture's geometry, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Frame {
    width: f64,
    pitch: f64,
    /// The left edge of the lanes, and the step width.
    lanes: f64,
    step: f64,
    /// The first and last steps drawn.
    first: u32,
    last: u32,
    size: Size,
    violation: Option<f64>,
}

impl Frame {
    fn of(shown: &Shown, room: &Room) -> Frame {
        let history = shown.history;
        let names = history.clients.iter().map(|client| bold((shown.name)(*client), 15.0));
        let lanes = names.fold(text_metrics::width(VALUE.in_language(shown.language)), f64::max) + 10.0;
        let wrong = shown.contradiction().and_then(|not| history.operations.get(not.operation as usize)?.answered);
        // Keep the violation in view by omitting steps long after it.
        let last = history.steps().min(wrong.map_or(u32::MAX, |wrong| wrong.saturating_add(STEPS_MAX / 2)));
        let last = room.last.unwrap_or(last);
        let steps = room.steps.clamp(1, STEPS_MAX);
        let step = ((room.width - lanes - LEAD - MARGIN) / f64::from(steps)).clamp(STEP_MIN, STEP_MAX);
        let mut frame = Frame {
            width: room.width.max(lanes + LEAD + step * f64::from(steps) + MARGIN),
            pitch: room.pitch,
            lanes,
            step,
            first: last.saturating_sub(steps) + 1,
            last,
            size: SIZES.into_iter().find(|size| room.pitch >= size.pitch && step >= size.step).unwrap_or(SIZES[1]),
            violation: None,
        };
        frame.violation = wrong.filter(|wrong| (frame.first..=last).contains(wrong)).map(|wrong| frame.x(wrong) + 3.0);
        frame
    }

    /// The position of a step, clamped to the first one drawn.
    fn x(&self, step: u32) -> f64 {
        self.lanes + LEAD + f64::from(step.saturating_sub(self.first)) * self.step
    }

    /// The centre line of a lane at `x`.
    fn y(&self, lane: usize, x: f64) -> f64 {
        let fall = if self.violation.is_some_and(|violation| x > violation) { VIOLATION_OFFSET } else { 0.0 };
        TOP + lane as f64 * self.pitch + fall
    }

    /// The baseline of the values.
    fn values(&self, clients: usize) -> f64 {
        self.y(clients.saturating_sub(1), 0.0) + FOOT - 12.0
    }

    /// The width of a text.
    fn wide(&self, words: &str) -> f64 {
        bold(words, self.size.font_px)
    }
}

/// An upper bound on the width of a text at a font size, bold or not.
fn bold(words: &str, size: f64) -> f64 {
    text_metrics::width(words) / text_metrics::LABEL_PX * size * 1.1
}

/// The violation marker.
#[derive(Clone, Debug, PartialEq)]
pub struct ViolationMarker {
    pub x: f64,
    /// Its lower end, above the possible values.
    pub foot: f64,
    /// Real-time order edges between the conflicting operations, from a response to the next invocation.
    pub why: Vec<[(f64, f64); 2]>,
    /// The values that the operation could have returned.
    pub possible: Option<Label>,
}

/// A history, laid out.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub width: f64,
    pub height: f64,
    /// The clients' names.
    pub clients: Vec<String>,
    pub bars: Vec<Bar>,
    pub labels: Vec<Label>,
    /// The faults in view; see [`Picture::with_faults`].
    pub bands: Vec<Band>,
    /// `None` without a linearization.
    pub effects: Option<Effects>,
    /// The violation marker.
    pub violation_marker: Option<ViolationMarker>,
    /// The label of the row of values.
    pub value: Option<&'static str>,
    /// The scroll target: the violation marker, or else the latest step.
    pub focus: f64,
    frame: Frame,
}

impl Picture {
    pub fn of(shown: &Shown, room: &Room) -> Picture {
        let frame = Frame::of(shown, room);
        let clients: Vec<_> = shown.history.clients.iter().map(|client| (shown.name)(*client).to_owned()).collect();
        let bars = bars::bars(shown, &frame);
        let labels = labels::labels(shown, &bars, &frame);
        let effects = match &shown.history.explained {
            Explained::InOrder(effects) => Some(Effects::of(shown.history, effects, &bars, &frame)),
            _ => None,
        };
        Picture {
            width: frame.width,
            height: frame.values(clients.len()) + 12.0,
            violation_marker: violation_marker(shown, &bars, &frame),
            clients,
            bars,
            labels,
            bands: Vec::new(),
            value: effects.is_some().then(|| VALUE.in_language(shown.language)),
            effects,
            focus: frame.violation.unwrap_or(frame.x(frame.last)),
            frame,
        }
    }
}

fn violation_marker(shown: &Shown, bars: &[Bar], frame: &Frame) -> Option<ViolationMarker> {
    let not = shown.contradiction()?;
    let x = frame.violation?;
    let bar = |index: u32| bars.iter().find(|bar| bar.operation == index);
    let few: Vec<&Bar> = not.excluded_by.iter().chain([&not.operation]).copied().filter_map(bar).collect();
    let pairs =
        few.iter().zip(few.iter().skip(1)).filter(|(one, next)| one.look != BarStyle::Open && one.to < next.from);
    let why =
        pairs.map(|(one, next)| [(one.to, frame.y(one.lane, 0.0)), (next.from, frame.y(next.lane, 0.0))]).collect();
    let y = frame.values(shown.history.clients.len());
    let possible = not.possible.as_ref().map(|possible| {
        let words = possible.in_language(shown.language).to_owned();
        let width = frame.wide(&words);
        Label { x: (x - width).max(0.0), y, width, words, weight: Weight::Wrong }
    });
    Some(ViolationMarker { x, foot: y - frame.size.font_px, why, possible })
}
