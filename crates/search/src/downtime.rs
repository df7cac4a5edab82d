//! The limit on downtime. A crash may be anchored to an event, so only its run tells how long its node stays down.

use faultline_protocol::Assumptions;
use faultline_sim::fault::Fault;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{NodeId, StepKind, StretchKind, Trace};

#[derive(Clone, Copy)]
pub(crate) struct DowntimeLimit {
    pub longest: Span,
    /// How many nodes may stay down instead.
    stops: u8,
}

pub(crate) struct Downtime {
    pub node: NodeId,
    pub begins: Instant,
    pub ends: Option<Instant>,
}

pub(crate) fn downtimes(trace: &Trace) -> Vec<Downtime> {
    let at = |event| trace.event(event).at;
    let down = trace.stretches.iter().filter(|stretch| stretch.what == StretchKind::Down);
    down.map(|it| Downtime { node: it.node, begins: at(it.from), ends: it.to.map(at) }).collect()
}

impl DowntimeLimit {
    pub fn of(assumptions: &Assumptions) -> Option<DowntimeLimit> {
        Some(DowntimeLimit { longest: assumptions.downtime_max?, stops: assumptions.stops })
    }

    /// The last instant at which a run is within the limit, unless it always is. The first `own` of its faults are the
    /// scenario's, which count as inside the assumptions.
    pub fn kept_until(self, trace: &Trace, faults: &[Fault], own: usize) -> Option<Instant> {
        // Each node that is down, with the instant at which it is due to restart.
        let mut down: Vec<(NodeId, Instant)> = Vec::new();
        // The same for each downtime that has exceeded the limit, and when it has ended.
        let mut overdue: Vec<(Instant, Option<Instant>)> = Vec::new();
        for step in &trace.steps {
            let StepKind::Inject(index) = step.kind else { continue };
            match faults.get(usize::from(index)) {
                Some(Fault::Crash { .. } | Fault::PowerLoss { .. }) if usize::from(index) >= own => {
                    down.push((step.node, step.at + self.longest));
                }
                Some(Fault::Restart { .. }) => {
                    let Some(position) = down.iter().position(|(node, _)| *node == step.node) else { continue };
                    let (_, due) = down.remove(position);
                    overdue.extend((step.at > due).then_some((due, Some(step.at))));
                }
                _ => {}
            }
        }

        // A node passes for one that stays down until it restarts after all.
        overdue.extend(down.into_iter().map(|(_, due)| (due, None)));
        let is_one_too_many =
            |due: &Instant| overdue.iter().filter(|(other, _)| other <= due).count() > self.stops.into();
        let too_many = overdue.iter().map(|(due, _)| *due).filter(is_one_too_many);
        let late_restarts = overdue.iter().filter_map(|(_, restart)| *restart);
        too_many.chain(late_restarts.map(|at| Instant::from_micros(at.as_micros() - 1))).min()
    }
}
