//! The steps of a run at which a fault can be injected, ranked so that every class of step comes before its repetitions.

use faultline_sim::fingerprint::mix;
use faultline_sim::name::Anchor;
use faultline_sim::time::{Instant, TICK};
use faultline_sim::trace::{NodeId, Step, StepKind, Trace};
use std::collections::BTreeMap;

/// A send, a delivery, a write, an fsync or a timeout.
#[derive(Clone, Copy)]
pub(super) struct Site {
    pub anchor: Anchor,
    pub step: Step,
    /// Just after the previous instant at which anything happened.
    pub gap: Instant,
    /// Whether it sends or receives a message on a connection.
    pub is_connected: bool,
    pub class: u64,
    /// 0 for the first of its class; it grows with the logarithm of the repetitions.
    pub rank: u32,
}

impl Site {
    pub fn node(&self) -> NodeId {
        self.step.node
    }

    /// Whether it starts a handler, as opposed to being one of a handler's effects.
    pub fn is_event(&self) -> bool {
        self.step.kind.is_event()
    }
}

/// Steps are of one class if they differ only in time and subject.
pub(super) fn class_of(trace: &Trace, step: Step) -> Option<u64> {
    let (tag, kind, peer) = match step.kind {
        StepKind::Start => (0, "", step.node),
        StepKind::Disconnected(peer) => (1, "", peer),
        kind => match trace.anchor(kind)? {
            Anchor::Sends(name) => (2, name.kind, name.to),
            Anchor::Receives(name) => (3, name.kind, name.from),
            Anchor::Writes(name) => (4, name.kind, step.node),
            Anchor::Durable(name) => (5, name.kind, step.node),
            Anchor::Fires(name) => (6, name.kind, step.node),
        },
    };

    let start = u64::from_le_bytes([tag, step.node.0, peer.0, 0, 0, 0, 0, 0]);
    Some(mix(kind.bytes().fold(mix(start), |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()))))
}

pub(super) fn subject_of(anchor: Anchor) -> u32 {
    match anchor {
        Anchor::Sends(name) | Anchor::Receives(name) => name.subject.0,
        Anchor::Writes(name) | Anchor::Durable(name) | Anchor::Fires(name) => name.subject.0,
    }
}

/// 0 for the first, 1 for the next two, 2 for the next four.
pub(super) fn rank_of(index: usize) -> u32 {
    (index + 1).ilog2()
}

/// The sites from the step `first` on, up to an instant, in the order of the run.
pub(super) fn sites(trace: &Trace, first: usize, to: Instant) -> Vec<Site> {
    // For each class and subject: which subject of the class it is, and how often it has occurred.
    let mut counts: BTreeMap<(u64, u32), (usize, usize)> = BTreeMap::new();
    let mut subjects: BTreeMap<u64, usize> = BTreeMap::new();
    let mut now = first.checked_sub(1).map_or(Instant::START, |previous| trace.steps[previous].at);
    let mut gap = now;
    let mut sites = Vec::new();

    for step in trace.steps[first..].iter().copied().take_while(|step| step.at <= to) {
        if step.at > now {
            gap = now + TICK;
            now = step.at;
        }

        let (Some(anchor), Some(class)) = (trace.anchor(step.kind), class_of(trace, step)) else { continue };
        let (subject, count) = counts.entry((class, subject_of(anchor))).or_insert_with(|| {
            let seen = subjects.entry(class).or_default();
            *seen += 1;
            (*seen - 1, 0)
        });
        let is_connected =
            matches!(step.kind, StepKind::Send(index) | StepKind::Deliver(index) if trace.message(index).connected);
        sites.push(Site { anchor, step, gap, is_connected, class, rank: rank_of(*subject) + rank_of(*count) });
        *count += 1;
    }
    sites
}
