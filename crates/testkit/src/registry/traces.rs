//! Checks of every scenario's trace.

use super::text::{in_both_languages, is_name, named};
use crate::runs;
use faultline_figure::ShownRun;
use faultline_figure::wire::WireShownRun;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_sim::trace::Trace;
use std::collections::BTreeSet;

/// Longer runs are load tests, whose events nobody reads.
const NARRATED_EVENTS_MAX: u32 = 1_000;

fn kinds_in(trace: &Trace) -> BTreeSet<&'static str> {
    let messages = trace.messages.iter().map(|message| message.name.kind);
    messages.chain(trace.locals.iter().map(|local| local.name.kind)).collect()
}

pub fn every_kind_in_a_trace_has_a_term(catalogue: Catalogue) {
    for (listed, run) in runs(catalogue) {
        let terms: BTreeSet<&str> = listed.protocol.terms().iter().map(|term| term.kind).collect();
        for kind in kinds_in(&run.trace) {
            assert!(terms.contains(kind), "{}: no term for {kind}", listed.scenario_spec.id);
            assert!(is_name(listed.protocol, kind), "{}: links cannot name {kind}", listed.scenario_spec.id);
        }
    }
}

/// Payloads are not transferred from the worker, so measures and charts must be computed there.
pub fn measures_and_charts_survive_worker_transfer(catalogue: Catalogue) {
    for protocol in catalogue.protocols() {
        let run = ShownRun::of(Link::read(&format!("1/{}", protocol.id()), catalogue).unwrap().scenario);
        let arrived = WireShownRun::of(&run).into_run(run.scenario.clone()).unwrap();
        assert!(arrived.is_remote());
        assert_eq!(arrived.measures(), run.measures(), "{}", protocol.id());
        assert_eq!(arrived.charts(), run.charts(), "{}", protocol.id());
    }
}

pub fn every_event_is_narrated_in_both_languages(catalogue: Catalogue) {
    for (listed, run) in runs(catalogue).iter().filter(|(_, run)| run.len() <= NARRATED_EVENTS_MAX) {
        for scene in run.scenes() {
            let what = format!("{}, event {}", listed.scenario_spec.id, scene.event);
            in_both_languages(&what, &scene.narration);
            assert!(!scene.narration.en.contains(['{', '}']), "{what}: {}", scene.narration.en);
            scene
                .nodes
                .iter()
                .filter_map(|node| node.role_status.as_ref())
                .for_each(|status| named(&what, &status.word));
        }
    }
}
