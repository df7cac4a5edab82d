//! Checks of every scenario's trace.

use super::text::{in_both_languages, is_name, named};
use crate::{is_blessing, runs};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_scenario::transcript::transcript;
use faultline_scenario::wire::WireRun;
use faultline_sim::trace::Trace;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Longer runs are load tests, whose traces nobody reads.
const GOLDEN_EVENTS_MAX: u32 = 1_000;

fn has_golden_trace(run: &Run) -> bool {
    run.len() <= GOLDEN_EVENTS_MAX
}

pub fn golden_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/golden")
}

fn kinds_in(trace: &Trace) -> BTreeSet<&'static str> {
    let messages = trace.messages.iter().map(|message| message.name.kind);
    messages.chain(trace.locals.iter().map(|local| local.name.kind)).collect()
}

pub fn every_kind_in_a_trace_has_a_term(catalogue: Catalogue) {
    for (listed, run) in runs(catalogue) {
        let terms: BTreeSet<&str> = listed.protocol.terms().iter().map(|term| term.kind).collect();
        for kind in kinds_in(&run.trace) {
            assert!(terms.contains(kind), "{}: no term for {kind}", listed.entry.id);
            assert!(is_name(listed.protocol, kind), "{}: links cannot name {kind}", listed.entry.id);
        }
    }
}

pub fn runs_are_deterministic(catalogue: Catalogue) {
    // A golden trace has its run's digest, so only the runs without one need to be repeated.
    for (listed, once) in runs(catalogue).iter().filter(|(_, run)| !has_golden_trace(run)) {
        let twice = Run::of(listed.scenario());
        assert_eq!(once.digest, twice.digest, "{}", listed.entry.id);
        assert_eq!(once.len(), twice.len(), "{}", listed.entry.id);
    }
}

/// Payloads are not transferred from the worker, so measures and charts must be computed there.
pub fn measures_and_charts_survive_worker_transfer(catalogue: Catalogue) {
    for protocol in catalogue.protocols() {
        let run = Run::of(Link::read(&format!("1/{}", protocol.id()), catalogue).unwrap().scenario);
        let arrived = WireRun::of(&run).into_run(run.scenario.clone()).unwrap();
        assert!(arrived.is_remote());
        assert_eq!(arrived.measures(), run.measures(), "{}", protocol.id());
        assert_eq!(arrived.charts(), run.charts(), "{}", protocol.id());
    }
}

pub fn every_event_is_narrated_in_both_languages(catalogue: Catalogue) {
    for (listed, run) in runs(catalogue) {
        if !has_golden_trace(run) {
            continue;
        }
        for scene in run.scenes() {
            let what = format!("{}, event {}", listed.entry.id, scene.event);
            in_both_languages(&what, &scene.narration);
            assert!(!scene.narration.en.contains(['{', '}']), "{what}: {}", scene.narration.en);
            scene.nodes.iter().filter_map(|node| node.face.as_ref()).for_each(|status| named(&what, &status.word));
        }
    }
}

/// `FAULTLINE_BLESS=1` rewrites the golden traces. Read the diff before committing it.
pub fn golden_traces_match(catalogue: Catalogue) {
    let mut differing = Vec::new();
    for (listed, run) in runs(catalogue) {
        let name = format!("{}.txt", listed.entry.id);
        let path = golden_folder().join(&name);
        let now = has_golden_trace(run).then(|| transcript(run, Some(listed.entry)));
        let then = fs::read_to_string(&path).ok();
        if then == now {
            continue;
        }
        match now {
            Some(now) if is_blessing() => fs::write(&path, now).unwrap(),
            None if is_blessing() => fs::remove_file(&path).unwrap(),
            None => differing.push(format!("{name}: the run is too long for a golden trace")),
            Some(now) => {
                let same =
                    then.unwrap_or_default().lines().zip(now.lines()).take_while(|(then, now)| then == now).count();
                differing.push(format!("{name}, line {}: {}", same + 1, now.lines().nth(same).unwrap_or("(ends)")));
            }
        }
    }
    assert!(differing.is_empty(), "FAULTLINE_BLESS=1 rewrites these:\n{}", differing.join("\n"));
}
