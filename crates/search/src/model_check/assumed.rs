//! The faults inside a scenario's assumptions that the untimed model injects.

use super::faults;
use crate::budget::Budget;
use faultline_check::state_space::Budget as Faults;
use faultline_protocol::assumptions::DUPLICATES;
use faultline_scenario::Scenario;
use faultline_scenario::assumed::in_force;
use faultline_sim::fault_kind::FaultKind;

/// The budget, as a report lists it and as the model takes it. No run of it lies beyond the assumptions.
///
/// It has no delays or clock faults, which need time, and no pauses, during which a node's inbox grows forever. Nor does it
/// have the protocol's own faults, some of which last until another one ends them. With `is_symmetric`, it has only the
/// kinds that symmetry reduction allows.
pub(super) fn assumed_faults(scenario: &Scenario, is_symmetric: bool) -> (Budget, Faults) {
    let assumptions = in_force(scenario, &scenario.protocol.topology(&scenario.values));
    let mut kinds = vec![FaultKind::PowerLoss, FaultKind::Drop];
    if !assumptions.excluded.contains(&DUPLICATES) {
        kinds.push(FaultKind::Duplicate);
    }
    if !is_symmetric {
        kinds.push(FaultKind::Crash);
    }
    // Without time, a partition can outlast any limit.
    if !is_symmetric && assumptions.delay_max.is_none() {
        kinds.extend([FaultKind::Partition, FaultKind::OneWayPartition]);
    }
    if assumptions.faults == 0 {
        return (Budget::new(Vec::new(), 0), Faults::default());
    }

    let injected = faults(&Budget::up_to(assumptions.faults, &kinds)).expect("the model has all of these kinds");
    let injected = injected.with_free_restarts().sparing([assumptions.clients, assumptions.reliable].concat());
    kinds.push(FaultKind::Restart);
    (Budget::up_to(assumptions.faults, &kinds), injected)
}
