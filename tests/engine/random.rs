//! Property-based tests of random scenarios for every protocol.

use crate::lease::Lease;
use crate::wild::{LIMITS, Picks, any_picks, any_scenario, cases, with_faults};
use faultline_catalogue::CATALOGUE;
use faultline_protocol::Protocol;
use faultline_scenario::run::Run;
use proptest::prelude::*;

/// The catalogue's protocols and the lease test protocol.
pub fn protocols() -> Vec<&'static dyn Protocol> {
    CATALOGUE.iter().copied().chain([&Lease as &dyn Protocol]).collect()
}

pub fn protocol(pick: u8) -> &'static dyn Protocol {
    protocols()[usize::from(pick) % protocols().len()]
}

proptest! {
    #![proptest_config(cases(96))]

    /// Runs never panic, are deterministic, and can be replayed to any event.
    #[test]
    fn any_scenario_runs_twice_to_the_same_digest(
        which in any::<u8>().no_shrink(),
        seed in any::<u64>(),
        parameters in any::<[u32; 24]>(),
        faults in proptest::collection::vec(any_picks(), 0..5),
        pick in any::<u32>(),
    ) {
        let protocol = protocol(which);
        let scenario = with_faults(any_scenario(protocol, seed, &parameters), &faults as &[Picks]);
        let result = scenario.properties().count();
        let once = Run::within(scenario.clone(), LIMITS);
        let again = Run::within(scenario, LIMITS);
        prop_assert_eq!(once.digest, again.digest);
        prop_assert_eq!(&once.trace.steps, &again.trace.steps);
        prop_assert_eq!(once.verdicts.len(), result);
        let scene = once.scene(pick % once.len().max(1));
        prop_assert_eq!(scene.nodes.len(), once.topology.nodes.len());
    }
}
