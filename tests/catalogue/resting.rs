//! The event on which a run opens.

use crate::catalogue::run;
use faultline_sim::trace::StepKind;

#[track_caller]
fn assert_rests_on(link: &str, words: &str) {
    let run = run(link);
    let story = run.story();
    let event = run.story().decisive;
    let narration = run.scene(event).narration.en;
    assert!(narration.contains(words), "{link}: {narration}");
    assert!(story.is_step(event), "{link}");
    if let StepKind::Deliver(message) = run.trace.event(event).kind {
        assert!(!story.is_folded(message), "{link}");
    }
}

#[test]
fn a_fix_rests_where_it_takes_effect() {
    for (link, words) in [
        // The failing step has another outcome.
        ("1/redis-lock-pause?fencing=on", "Storage rejects Client 1's write"),
        ("1/cache-beside-database-late-fill?strategy=lease", "Cache rejects 100"),
        // An earlier step does.
        ("1/kafka-replication-isr-shrinks?min-isr=2&seed=2", "rejects the write"),
        // The damage is repaired afterwards.
        ("1/cache-beside-database-late-fill?strategy=delete-twice", "Cache deletes 100"),
        // The failing step never comes.
        ("1/circuit-breaker-cascade?breaker=on", "The breaker rejects the call"),
        // Without a scenario, the defaults are the unfixed design.
        ("1/redis-lock?fencing=on&think=0ms&pause=c1@before:write.1:r+40s&about=no-stale-write", "Storage rejects"),
    ] {
        assert_rests_on(link, words);
    }
}

#[test]
fn a_declared_event_applies_while_the_run_is_the_scenarios() {
    assert_rests_on("1/seata-at-global-lock", "finds the global lock taken");
    assert_rests_on("1/seata-at-global-lock?until=1min", "finds the global lock taken");
    assert_rests_on("1/quorum-store-failed-write", "Client reads x = 1");
    assert_rests_on("1/quorum-store-zombie", "Client reads x = 1");
    // The read has not happened yet, or the run is another.
    assert_rests_on("1/quorum-store-zombie?until=28s", "Replica 1 persists 1");
    assert_rests_on("1/quorum-store-zombie?seed=2", "Replica 1 persists 1");
}

#[test]
fn a_violation_keeps_its_place_when_the_run_rests_after_it() {
    let run = run("1/quorum-store-zombie");
    let story = run.story();
    let note = run.story().note.as_ref().expect("a violation");
    assert!(run.scene(note.event).narration.en.contains("Replica 1 persists 1"));
    assert!(note.event < story.decisive && story.is_step(note.event));
}

#[test]
fn a_calm_run_draws_each_routine_exchange_once() {
    let run = run("1/redis-sentinel-calm");
    for kind in ["get_master_addr", "get_master_addr-reply", "ping", "ping-reply"] {
        let messages = (0..).zip(&run.trace.messages).filter(|(_, message)| message.name.kind == kind);
        assert_eq!(messages.filter(|(index, _)| !run.story().is_folded(*index)).count(), 1, "{kind}");
    }
}
