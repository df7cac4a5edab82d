//! The [corpus](corpus/README.md) of broken programs: its witnesses, and the search on the half that it is tuned on.

use super::*;
use crate::programs::broken::{Broken, TUNING};
use faultline_scenario::assumed::in_force;
use faultline_scenario::assumptions::breach;
use faultline_search::STEPS_DEFAULT;
use faultline_sim::fault::Fault;

#[test]
fn every_witness_is_inside_the_assumptions_and_violates_only_the_broken_design() {
    for Broken { file, source, property, faults, witness } in Broken::all(TUNING) {
        let run = run_of(&source, &witness);
        assert!(violated(&run).contains(&&*property), "{file}");
        assert_eq!(violated(&run_of(&source, "")), [""; 0], "{file}");
        assert_eq!(violated(&run_of(&source, &format!("fix=on&{witness}"))), [""; 0], "{file}");

        let scenario = &run.scenario;
        let assumptions = in_force(scenario, &run.topology);
        let is_action = |fault: &Fault| matches!(fault, Fault::CustomFault { key, .. } if scenario.protocol.requests().contains(key));
        let counted = scenario.faults.iter().filter(|fault| !fault.is_recovery() && !is_action(fault));
        assert!(counted.count() == usize::from(faults) && faults <= assumptions.faults, "{file}");
        assert!(scenario.faults.iter().all(|fault| breach(&assumptions, fault).is_none()), "{file}");
    }
}

const MISSES: [&str; 2] = ["payment-reconciler-cutoff.py", "session-logout-replicated.py"];

#[test]
fn the_default_search_finds_the_bugs_of_the_tuning_half() {
    let mut missed = Vec::new();
    for Broken { file, source, .. } in Broken::all(TUNING) {
        let verdict = headline(&verdicts_of(&source, "", STEPS_DEFAULT));
        assert_ne!(verdict, Verdict::Verified, "{file}");
        missed.extend((verdict != Verdict::Violated).then_some(file));
    }
    assert_eq!(missed, MISSES);
}
