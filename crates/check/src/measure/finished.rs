//! The input of measures: a run that has ended, and the rules for what was unresolved by then.

use super::{Measure, Total, Unit, stretches_of};
use faultline_sim::fault::Fault;
use faultline_sim::show::ConditionKind;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::time::Instant;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{Ending, EventIndex, NodeId, Stretch, StretchKind, Trace};
use faultline_text::Text;

/// A run that has ended.
#[derive(Clone, Copy)]
pub struct Finished<'a> {
    pub trace: &'a Trace,
    pub topology: &'a Topology,
    pub faults: &'a [Fault],
    pub ending: Ending,
    /// The scenario's time limit.
    pub horizon: Instant,
    /// The ID of each safety and liveness property, with the events at which it became unmet and met again, in turn.
    pub turns: &'a [(&'static str, &'a [EventIndex])],
}

/// A wait or a window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interval {
    pub from: Instant,
    /// `None` if it was still open when the run ended.
    pub to: Option<Instant>,
}

impl Interval {
    pub fn of(trace: &Trace, stretch: &Stretch) -> Interval {
        Interval { from: trace.event(stretch.from).at, to: stretch.to.map(|event| trace.event(event).at) }
    }
}

impl Finished<'_> {
    /// How far the run was simulated. Its last step may be much earlier, if everything is waiting.
    pub fn end(&self) -> Instant {
        match self.ending {
            Ending::Horizon | Ending::Quiescent => self.horizon.max(self.trace.end()),
            Ending::Order | Ending::TooManyEvents | Ending::TooManyAtOneInstant | Ending::NodeLimit => self.trace.end(),
        }
    }

    pub fn measure(&self, id: &'static str, name: Text, unit: Unit, total: Total) -> Measure {
        Measure::of(id, name, unit, total, self.ending)
    }

    /// The microseconds between two instants. Without the second, they count up to the end of the run, and at quiescence
    /// they exceed every other duration.
    pub fn duration(&self, from: Instant, to: Option<Instant>) -> Total {
        match to {
            Some(to) => Total::of(to.since(from).as_micros()),
            None if self.ending == Ending::Quiescent => Total { value: Some(u64::MAX), goes_on: true },
            None => Total { value: Some(self.end().since(from).as_micros()), goes_on: true },
        }
    }

    /// The time that at least one of these intervals covers.
    pub fn covered(&self, mut intervals: Vec<Interval>) -> Total {
        sort_by_key(&mut intervals, |interval| interval.from);
        let mut parts = Vec::new();
        let mut counted = Instant::START;
        for Interval { from, to } in intervals {
            let from = from.max(counted);
            parts.push(self.duration(from, to.map(|to| to.max(from))));
            let Some(to) = to else { break };
            counted = to.max(from);
        }
        Total::sum(parts)
    }

    /// `count` per second, from the first request to the last completion. `last` is `None` if some work is unfinished: the
    /// time that it has been waiting then counts too.
    pub fn per_second(&self, count: u64, first: Instant, last: Option<Instant>) -> Total {
        let micros = last.unwrap_or(self.end()).since(first).as_micros();
        Total { value: (count * 1_000_000 + micros / 2).checked_div(micros), goes_on: false }
    }

    /// The duration of each condition of a kind, at any node and for any subject.
    pub fn durations(&self, kind: ConditionKind) -> impl Iterator<Item = Total> {
        let intervals = stretches_of(self.trace, kind).map(|stretch| Interval::of(self.trace, stretch));
        intervals.map(|Interval { from, to }| self.duration(from, to))
    }

    /// The intervals in which a property was pending. A violation's lasts to the end.
    pub fn unmet(&self, property: &str) -> Vec<Interval> {
        let at = |event: &EventIndex| self.trace.event(*event).at;
        let turns = self.turns.iter().filter(|(id, _)| *id == property).flat_map(|(_, turns)| turns.chunks(2));
        turns.map(|pair| Interval { from: at(&pair[0]), to: pair.get(1).map(at) }).collect()
    }

    /// Since when a property has been pending or violated, if it is at the end.
    pub fn unmet_since(&self, property: &str) -> Option<Instant> {
        self.unmet(property).pop().filter(|last| last.to.is_none()).map(|last| last.from)
    }

    /// The intervals in which a node was down.
    pub fn outages(&self, node: NodeId) -> impl Iterator<Item = Interval> {
        let stretches = self.trace.stretches.iter();
        let down = stretches.filter(move |stretch| stretch.node == node && stretch.what == StretchKind::Down);
        down.map(|stretch| Interval::of(self.trace, stretch))
    }

    /// Whether a node is down at the end.
    pub fn is_down(&self, node: NodeId) -> bool {
        self.outages(node).any(|outage| outage.to.is_none())
    }
}
