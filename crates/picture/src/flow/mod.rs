//! The message flow (space-time diagram) of a run.
//!
//! Layout is lazy. An interval index finds the messages and stretches in a window, and only those become marks
//! ([`marks`]), paths ([`draw`]) and labels ([`labels`]). The cost depends on what is on screen, even with 100,000
//! events.

mod arrow;
pub(crate) mod bands;
pub mod camera;
pub mod cards;
pub mod draw;
pub mod flow_layout;
mod folds;
pub mod hit;
mod label_candidates;
pub mod labels;
pub mod lanes;
pub mod layout;
pub mod marks;
mod messages;
pub(crate) mod note;
pub mod pending;
pub mod place;
mod places;
pub mod recap;
pub mod ruler;
pub mod unfolded;
mod walls;
pub mod words;

pub use flow_layout::FlowLayout;
pub use lanes::{Area, Geometry, Orientation, Point};
pub use layout::{Layers, Layout};
pub use marks::{Mark, MarkKind, Shape, Target};

use super::axis::{Axis, GAP_PX_MAX, Scale};
use super::interval::Intervals;
use super::repeat::Repeat;
use faultline_check::Verdict;
use faultline_figure::ShownRun;
use faultline_sim::sorted::{SortedMap, sort_by};
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, NodeId, StepKind, StretchKind};
use folds::Fold;
use marks::fault_mark_kind;
use walls::Wall;

/// The event that violates the scenario's main property. Other violations appear only in the property list.
pub fn broken_at(run: &ShownRun) -> Option<EventIndex> {
    match run.asked()?.verdict {
        Verdict::Violated { at, .. } => Some(at),
        _ => None,
    }
}

/// The violation marker: the event that causes the main property's violation.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ViolationMarker {
    pub event: EventIndex,
    /// In pixels along the axis.
    pub px: f64,
}

/// An index over a run, from which any window of its flow is built.
#[derive(Clone, Debug)]
pub struct Flow {
    messages: Intervals,
    stretches: Intervals,
    bands: Intervals,
    /// Whether routine messages are folded and disk writes left out.
    is_summary: bool,
    folds: Vec<Fold>,
    /// Whether room is kept for a note.
    has_note: bool,
    walls: Vec<Wall>,
    /// The violation marker.
    broken: Option<ViolationMarker>,
    /// Where each kind of mark first appears: the index of the message, stretch, event or fault.
    first: SortedMap<MarkKind, u32>,
    /// The collapsed periodic interval.
    repeat: Option<Repeat>,
    length: f64,
}

impl Flow {
    /// Indexes a run on an axis that shows it: its own, or one shared with other runs.
    pub fn of(run: &ShownRun, axis: &Axis) -> Flow {
        let trace = &run.trace;
        let end = axis.end();
        let messages = Intervals::over((0..trace.messages.len() as u32).map(|index| {
            let message = trace.message(index);
            let last = message.ends.last().map_or(end, |step| trace.steps[*step as usize].at);
            (trace.steps[message.sent as usize].at, last.max(message.due.min(end)), index)
        }));
        let stretches = Intervals::over(trace.stretches.iter().enumerate().map(|(index, stretch)| {
            let to = stretch.to.map_or(end, |event| trace.event(event).at);
            (trace.event(stretch.from).at, to, index as u32)
        }));
        let story = run.story();
        let event = story.note.as_ref().filter(|note| note.is_violation).map(|note| note.event);
        let broken = event.map(|event| ViolationMarker { event, px: axis.px(trace.event(event).at) });
        let is_summary = story.is_detailed && axis.scale() == Scale::Folded;
        Flow {
            messages,
            stretches,
            bands: Intervals::over(
                story.bands.iter().zip(0..).map(|(band, at)| (band.from, band.to.unwrap_or(end), at)),
            ),
            is_summary,
            folds: if is_summary { folds::folds(run, axis) } else { Vec::new() },
            has_note: story.note.is_some() || axis.is_shared(),
            walls: walls::walls(run, axis),
            broken,
            first: first_appearances(run),
            repeat: axis.repeat().map(|(repeat, ..)| repeat),
            length: axis.length(),
        }
    }

    /// The whole length in pixels along the axis.
    pub fn length(&self) -> f64 {
        self.length
    }

    /// The violation marker, if the run has one.
    pub fn breaks(&self) -> &[ViolationMarker] {
        self.broken.as_slice()
    }

    /// How many pixels of a picture lie ahead of the playhead: enough for the note, if there is one.
    pub fn trail(&self, orientation: Orientation) -> f64 {
        match (orientation, self.has_note) {
            (Orientation::Right, true) => note::NARROW_PX + 32.0,
            (Orientation::Right, false) => 128.0,
            (Orientation::Down, true) => 30.0 + note::height(note::LINES_DOWN_MAX),
            (Orientation::Down, false) => 48.0,
        }
    }

    /// The kinds of mark in use, for the legend.
    pub fn kinds(&self) -> impl Iterator<Item = MarkKind> + '_ {
        self.first.keys().copied()
    }

    fn folded(&self, at: Instant) -> bool {
        self.repeat.is_some_and(|repeat| (repeat.from..repeat.to).contains(&at))
    }

    /// The marks in a window, ordered by their start. Lines, bars and walls are clipped to it.
    pub fn marks(&self, run: &ShownRun, axis: &Axis, from: f64, to: f64) -> Vec<Mark> {
        let mut marks = self.lasting(run, axis, from, to);
        marks.extend(self.arrows_entering(run, axis, from));
        marks.extend(self.arrows_starting(run, axis, from, to));
        marks.extend(self.points(run, axis, from, to));
        sort_by(&mut marks, |a, b| a.from.total_cmp(&b.from));
        marks
    }

    /// The marks that span time in a window, clipped to it: lifelines, bands, walls, axis breaks and folds.
    pub fn lasting(&self, run: &ShownRun, axis: &Axis, from: f64, to: f64) -> Vec<Mark> {
        let mut marks = self.lifelines(run, axis, from, to);
        // A gap or a fold belongs to the window that holds its middle.
        let inside = |from_px: f64, to_px: f64| (from..to).contains(&((from_px + to_px) / 2.0));
        let gaps = axis.gaps(from - GAP_PX_MAX, to).filter(|gap| inside(gap.from_px, gap.to_px));
        marks.extend(gaps.map(|gap| Mark {
            from: gap.from_px,
            to: gap.to_px,
            target: None,
            shape: Shape::Gap { lasting: gap.lasting },
        }));
        if let Some((repeat, px, end)) = axis.repeat().filter(|(_, px, end)| inside(*px, *end)) {
            let shape = Shape::Repeat { period: repeat.period };
            marks.push(Mark { from: px, to: end, target: None, shape });
        }
        for fold in self.folds.iter().filter(|fold| inside(fold.from, fold.to)) {
            let target = Target::Message(fold.message);
            let shape = Shape::Fold { lanes: fold.lanes, is_lost: fold.is_lost };
            marks.push(Mark { from: fold.from, to: fold.to, target: Some(target), shape });
        }
        marks.extend(self.stretch_marks(run, axis, from, to));
        marks.extend(self.band_marks(run, axis, from, to));
        marks.extend(self.walls.iter().filter(|wall| wall.from < to && wall.to > from).map(|wall| wall.mark(from, to)));
        marks
    }

    /// Outages in a window, and the conditions of a run without a story.
    fn stretch_marks(&self, run: &ShownRun, axis: &Axis, from: f64, to: f64) -> Vec<Mark> {
        let mut marks = Vec::new();
        for index in self.stretches.meeting(axis.instant(from), axis.instant(to)) {
            let stretch = &run.trace.stretches[index as usize];
            let node = stretch.node;
            let (start, end) = self.ends_of(run, axis, index);
            let (target, shape) = match (&stretch.what, run.trace.event(stretch.from).kind) {
                _ if start >= to || end <= from => continue,
                (StretchKind::Condition(_), _) if run.story().is_detailed => continue,
                (StretchKind::Condition(it), _) => (Some(Target::Stretch(index)), Shape::Bar { node, kind: it.kind }),
                (what, cause) => {
                    // A crash has its own mark.
                    let fault = match cause {
                        StepKind::Inject(fault) if *what == StretchKind::Paused => Some(Target::Fault(fault)),
                        _ => None,
                    };
                    (fault, Shape::Outage { node, opens: start >= from, closes: end <= to })
                }
            };
            marks.push(Mark { from: start.max(from), to: end.min(to), target, shape });
        }
        marks
    }

    /// A stretch's ends in pixels along the axis.
    fn ends_of(&self, run: &ShownRun, axis: &Axis, stretch: u32) -> (f64, f64) {
        let stretch = &run.trace.stretches[stretch as usize];
        let px = |event| axis.px(run.trace.event(event).at);
        (px(stretch.from), stretch.to.map_or(f64::INFINITY, px))
    }

    /// Each node's line in a window: it is absent while the node is down.
    pub(super) fn lifelines(&self, run: &ShownRun, axis: &Axis, from: f64, to: f64) -> Vec<Mark> {
        let mut interrupted: Vec<(NodeId, f64, f64, bool)> = Vec::new();
        for index in self.stretches.meeting(axis.instant(from), axis.instant(to)) {
            let stretch = &run.trace.stretches[index as usize];
            let (start, end) = self.ends_of(run, axis, index);
            match stretch.what {
                StretchKind::Down => interrupted.push((stretch.node, start, end, false)),
                StretchKind::Paused => interrupted.push((stretch.node, start, end, true)),
                StretchKind::Condition(_) => {}
            }
        }
        sort_by(&mut interrupted, |a, b| a.0.cmp(&b.0).then(a.1.total_cmp(&b.1)));

        let mut marks = Vec::new();
        for node in (0..run.topology.nodes.len() as u8).map(NodeId) {
            let mut line = |from: f64, to: f64, paused: bool| {
                if to > from {
                    marks.push(Mark { from, to, target: None, shape: Shape::Line { node, paused } });
                }
            };
            let mut drawn = from;
            for (_, start, end, paused) in interrupted.iter().filter(|path| path.0 == node) {
                let start = start.clamp(drawn, to);
                let end = end.clamp(drawn, to);
                line(drawn, start, false);
                if *paused {
                    line(start, end, true);
                }
                drawn = end;
            }
            line(drawn, to, false);
        }
        marks
    }

    /// Whether a node is down at a position along the axis.
    pub fn is_down(&self, run: &ShownRun, axis: &Axis, node: NodeId, along: f64) -> bool {
        let at = axis.instant(along);
        self.stretches.meeting(at, at).any(|index| {
            let stretch = &run.trace.stretches[index as usize];
            stretch.node == node && stretch.what == StretchKind::Down
        })
    }

    /// The point marks in `from..to`: disk writes, timers, faults and the violation marker.
    pub fn points(&self, run: &ShownRun, axis: &Axis, from: f64, to: f64) -> Vec<Mark> {
        let trace = &run.trace;
        let mut marks = Vec::new();
        let mut add = |at: f64, target, shape| {
            if at >= from && at < to {
                marks.push(Mark { from: at, to: at, target, shape });
            }
        };
        let first = axis.instant(from - 1.0);
        let last = axis.instant(to + 1.0);
        let start = trace.events.partition_point(|step| trace.steps[*step as usize].at < first);
        for event in start..trace.events.len() {
            let step = trace.event(event as EventIndex);
            if step.at > last {
                break;
            }
            if self.folded(step.at) {
                continue;
            }
            let node = step.node;
            let at = axis.px(step.at);
            let here = Target::Event { node, event: event as EventIndex };
            match step.kind {
                StepKind::Durable(record) if !self.is_summary => {
                    let tone = trace.local(record).payload.tone();
                    add(at, Some(here), Shape::Durable { node, tone });
                }
                StepKind::Fire(_) if !self.is_summary || has_visible_effect(run, axis, event as EventIndex) => {
                    add(at, Some(here), Shape::Timer { node });
                }
                StepKind::Disconnected(_) => add(at, Some(here), Shape::Disconnected { node }),
                StepKind::Inject(fault) => {
                    let shape = match run.scenario.faults.get(usize::from(fault)).and_then(fault_mark_kind) {
                        Some(MarkKind::Down | MarkKind::PowerLoss) => Shape::Down { node },
                        Some(MarkKind::Restart) => Shape::Restart { node },
                        Some(MarkKind::ClockJump | MarkKind::ClockRate) => Shape::Clock { node },
                        Some(MarkKind::Reset) => Shape::CustomFault { node },
                        None if is_custom_fault(run, fault) => Shape::CustomFault { node },
                        _ => continue,
                    };
                    add(at, Some(Target::Fault(fault)), shape);
                }
                _ => {}
            }
        }
        let story = run.story();
        for expiry in story.expiries.iter().filter(|expiry| (first..=last).contains(&expiry.at)) {
            add(axis.px(expiry.at), None, Shape::Timer { node: expiry.node });
        }
        if let Some(note) = &story.note {
            let event = note.event;
            add(
                axis.px(trace.event(event).at),
                Some(Target::Event { node: note.node, event }),
                Shape::Violation { event },
            );
        }
        marks
    }
}

/// Whether a timer that fires at an event sends a message that is drawn, or changes a card at a station of the axis.
fn has_visible_effect(run: &ShownRun, axis: &Axis, event: EventIndex) -> bool {
    let story = run.story();
    let steps = run.trace.steps_of(event);
    let at = steps[0].at;
    if at <= Instant::START {
        return false;
    }

    let sends = steps.iter().any(|step| matches!(step.kind, StepKind::Send(message) if !axis.folds(run, message)));
    sends || (!story.changes_between(event.checked_sub(1), event).is_empty() && axis.nearest(axis.px(at)) == at)
}

fn is_custom_fault(run: &ShownRun, fault: u16) -> bool {
    matches!(run.scenario.faults.get(usize::from(fault)), Some(faultline_sim::fault::Fault::CustomFault { .. }))
}

/// Where each kind of mark first appears in a run.
fn first_appearances(run: &ShownRun) -> SortedMap<MarkKind, u32> {
    let trace = &run.trace;
    let mut first = SortedMap::new();
    let mut see = |kind: MarkKind, index: usize| {
        first.entry(kind).or_insert(index as u32);
    };
    for (event, step) in trace.events.iter().enumerate() {
        match trace.steps[*step as usize].kind {
            StepKind::Durable(_) => see(MarkKind::Durable, event),
            // Ignore timers that fire at time zero.
            StepKind::Fire(_) if trace.event(event as u32).at > Instant::START => see(MarkKind::Timer, event),
            StepKind::Disconnected(_) => see(MarkKind::Disconnected, event),
            StepKind::Inject(fault) => {
                if let Some(kind) = run.scenario.faults.get(usize::from(fault)).and_then(fault_mark_kind) {
                    see(kind, event);
                }
            }
            StepKind::Lose(message, loss) => see(loss.into(), message as usize),
            _ => {}
        }
    }
    for (index, message) in trace.messages.iter().enumerate() {
        let delivered = message.ends.first().map(|step| trace.steps[*step as usize]);
        if message.ends.len() > 1 {
            see(MarkKind::Duplicated, index);
        }
        if delivered.is_some_and(|step| matches!(step.kind, StepKind::Deliver(_)) && step.at > message.due) {
            see(MarkKind::Delayed, index);
        }
    }
    for (index, stretch) in trace.stretches.iter().enumerate() {
        if let StretchKind::Condition(condition) = &stretch.what {
            see(condition.kind.into(), index);
        }
    }
    if broken_at(run).is_some() {
        see(MarkKind::Violation, 0);
    }
    first
}
