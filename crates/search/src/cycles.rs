//! Cycle detection: a liveness property that is pending throughout a cycle is violated.

use crate::watch::Watch;
use faultline_sim::driver::{Driver, Next};
use faultline_sim::fingerprint::Hasher;
use faultline_sim::trace::NodeId;
use std::collections::BTreeMap;

/// The states that a run has visited between instants, each with its step count.
#[derive(Default)]
pub(crate) struct CycleDetector(BTreeMap<u64, usize>);

impl CycleDetector {
    /// The step count of a state's first visit, if there was one.
    pub fn first_visit(&self, shape: u64) -> Option<usize> {
        self.0.get(&shape).copied()
    }

    /// Records a state. Returns the step count of its first visit, if this is a repeat.
    pub fn again(&mut self, shape: u64, steps: usize) -> Option<usize> {
        let before = self.first_visit(shape);
        if before.is_none() {
            self.0.insert(shape, steps);
        }
        before
    }
}

/// Hashes the world, driver and monitor state, with relative times. See [`Driver::shape`].
///
/// A run that [can repeat](can_repeat) is a function of this state, so equal hashes mean equal futures unless two
/// 64-bit hashes collide.
pub(crate) fn shape(driver: &Driver, watch: &Watch) -> u64 {
    shape_without_deadlines(driver, watch, false) ^ driver.deadlines_hash()
}

/// See [`Driver::shape_without_deadlines`].
pub(crate) fn shape_without_deadlines(driver: &Driver, watch: &Watch, holds_messages: bool) -> u64 {
    let mut hasher = Hasher::fast();
    watch.hash_into(&mut hasher);
    hasher.number(driver.shape_without_deadlines(holds_messages)).finish()
}

/// Whether a repeated state implies a cycle: the run uses no random values and has no pending fault.
pub(crate) fn can_repeat(driver: &Driver) -> bool {
    !driver.draws() && !driver.is_awaiting_faults()
}

/// Whether no event remains at the current instant.
pub(crate) fn is_between_instants(driver: &Driver) -> bool {
    match driver.next() {
        Next::Act(act) => act.at > driver.now(),
        Next::Fault { at, .. } => at > driver.now(),
        Next::End(_) => true,
    }
}

/// Whether a run that can repeat is waiting for a timer, with no message in flight and no fsync in progress.
pub(crate) fn is_at_rest(driver: &Driver) -> bool {
    let world = driver.world();
    let nodes = 0..driver.nodes().len() as u8;
    world.in_flight().next().is_none()
        && !nodes.map(NodeId).any(|node| world.is_syncing(node))
        && driver.is_between_events()
        && can_repeat(driver)
        && is_between_instants(driver)
}
