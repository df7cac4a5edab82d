//! The checks that catalogue programs must pass beyond those of every protocol.

use faultline_program::description::{Description, mismatches};
use faultline_protocol::{Expected, Family, Protocol, Value};
use faultline_testkit::{Catalogue, Run, Scenario, runs};

pub fn check_description(program: &'static [&dyn Protocol], description: &Description) {
    assert_eq!(description.incident.is_some(), program[0].family() == Family::Incidents);
    for (listed, run) in runs(Catalogue(program)) {
        let mismatches = mismatches(description, &run.topology, &run.trace);
        assert!(
            mismatches.is_empty(),
            "{}: missing or unknown in program.toml: {mismatches:?}",
            listed.scenario_spec.id
        );
        // This evaluates every card and label.
        assert!(!run.story().bands.is_empty(), "{} has no band", listed.scenario_spec.id);
    }
}

#[test]
fn an_incident_needs_a_fault_and_its_switch_fixes_it() {
    for protocol in crate::PROTOCOLS {
        let Some(incident) = protocol.source().and_then(|source| source.incident()) else { continue };
        let entries: Vec<_> = Catalogue(std::slice::from_ref(protocol)).scenarios().collect();
        let [outage, fixed] = entries[..] else { panic!("{} needs two scenarios", protocol.id()) };
        let id = outage.scenario_spec.id;
        let about = outage.scenario_spec.about;
        let mut scenario = outage.scenario();
        assert_eq!(
            [outage, fixed].map(|it| it.expected(about)),
            [Expected::Violated, Expected::Holds].map(Some),
            "{id}"
        );
        // With more faults, no test would check that the default search finds it.
        assert!((1..=2).contains(&scenario.faults.len()), "{id}");
        let calm = Run::of(Scenario { faults: Vec::new(), ..scenario.clone() });
        assert!(calm.verdicts.iter().all(|checked| checked.verdict.word() != "violated"), "{id} fails without faults");
        scenario.set(incident.fix, Value::Choice("on"));
        assert_eq!(scenario, fixed.scenario());
    }
}
