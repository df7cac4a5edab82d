//! Message arrows: window queries, and the endpoints of each arrow.

use super::Flow;
use super::marks::{Arrow, End, Leg, Mark, Shape, Target};
use crate::axis::Axis;
use faultline_figure::ShownRun;
use faultline_sim::time::Span;
use faultline_sim::trace::{Loss, MessageIndex, NodeId, StepKind};

impl Flow {
    /// The arrows that start in `from..to`.
    pub fn arrows_starting(&self, run: &ShownRun, axis: &Axis, from: f64, to: f64) -> Vec<Mark> {
        // The instants at the edges are rounded; pixels decide.
        let first = axis.instant(from - 1.0);
        let last = axis.instant(to + 1.0) + Span::micros(1);
        let started = self.messages.starting(first, last).filter_map(|index| self.unfolded(run, axis, index));
        started.filter(|mark| mark.from >= from && mark.from < to).collect()
    }

    /// The arrows that start before a position and are in flight there.
    pub(crate) fn arrows_entering(&self, run: &ShownRun, axis: &Axis, at: f64) -> Vec<Mark> {
        let before = axis.instant(at - 1.0);
        let after = axis.instant(at);
        let meeting = self.messages.meeting(before, after).filter_map(|index| self.unfolded(run, axis, index));
        meeting.filter(|mark| mark.from < at && mark.to >= at).collect()
    }

    fn unfolded(&self, run: &ShownRun, axis: &Axis, index: MessageIndex) -> Option<Mark> {
        if self.is_summary && axis.folds(run, index) { None } else { self.arrow(run, axis, index) }
    }

    /// A message as an arrow; none in the folded tail.
    pub fn arrow(&self, run: &ShownRun, axis: &Axis, index: MessageIndex) -> Option<Mark> {
        let trace = &run.trace;
        let message = trace.message(index);
        let sent_at = trace.steps[message.sent as usize].at;
        if self.folded(sent_at) {
            return None;
        }
        let name = message.name;
        let sent = axis.px(sent_at);
        let sender = f64::from(name.from.0);
        let receiver = f64::from(name.to.0);

        let mut legs = Vec::new();
        for &step in &message.ends {
            let step = trace.steps[step as usize];
            let at = axis.px(step.at);
            let (end, lane) = match step.kind {
                StepKind::Deliver(_) => (End::Delivered, receiver),
                StepKind::Lose(_, loss) => (End::Lost(loss), self.lost_at(name.from, name.to, at, loss)),
                _ => continue,
            };
            legs.push(Leg { at, lane, end });
        }
        if legs.is_empty() {
            let whole = message.due.since(sent_at).as_micros().max(1) as f64;
            let gone = axis.end().since(sent_at).as_micros() as f64;
            // An overdue message is drawn halfway.
            let fraction = if gone >= whole { 0.5 } else { gone / whole };
            legs.push(Leg { at: self.length, lane: sender + (receiver - sender) * fraction, end: End::InProgress });
        }

        let last = legs.iter().map(|leg| leg.at).fold(sent, f64::max);
        let due = axis.px(message.due);
        let late = legs.iter().any(|leg| leg.end == End::Delivered) && legs[0].at > due;
        Some(Mark {
            from: sent,
            to: last,
            target: Some(Target::Message(index)),
            shape: Shape::Arrow(Arrow {
                message: index,
                tone: message.payload.tone(),
                sender: name.from,
                receiver: name.to,
                sent,
                legs,
                due: late.then_some(due),
            }),
        })
    }

    /// The lane position of a lost message's cross: at the partition, at a receiver that is down, or else in the gap
    /// before the receiver. It is never on an unrelated node's lane.
    fn lost_at(&self, from: NodeId, to: NodeId, at: f64, loss: Loss) -> f64 {
        let sender = f64::from(from.0);
        let receiver = f64::from(to.0);
        let last_gap = receiver + 0.5 * (sender - receiver).signum();
        match loss {
            Loss::ReceiverDown => receiver,
            Loss::Partitioned => {
                let gaps = from.min(to)..from.max(to);
                let mut partitions = self.walls.iter().filter(|wall| !wall.slow);
                let wall = partitions.find(|wall| gaps.contains(&wall.after) && (wall.from..=wall.to).contains(&at));
                wall.map_or(last_gap, |wall| f64::from(wall.after.0) + 0.5)
            }
            Loss::Dropped | Loss::ConnectionBroken => last_gap,
        }
    }
}
