//! Fault tolerance of transaction protocols, as described by Skeen, Bernstein and the authors of Seata and dtm.

use crate::searches::fault_injection::{assert_safe, assert_violated};
use faultline_sim::fault::Fault;

mod two_phase_commit {
    use super::*;

    /// Safety holds under dropped messages and crashes, with or without recovery.
    #[test]
    fn tolerates_two_crashes_restarts_or_drops() {
        let progress = assert_safe("1/2pc?until=5s", "", "crash,restart,drop", 2);
        assert!(progress.runs > 1_000, "{progress:?}");
        assert!(progress.repeating > 0, "a participant polls a crashed coordinator forever");
    }

    /// Safety also holds under any other single network fault, pause or power loss.
    #[test]
    fn tolerates_any_single_network_fault_or_pause() {
        assert_safe("1/2pc?participants=2&until=5s", "", "twice,delay,cut,oneway,pause,power", 1);
    }

    /// A heuristic decision for a prepared participant is a guess. Budget: one custom fault.
    #[test]
    fn one_heuristic_decision_violates_safety() {
        for key in ["do.force-abort", "do.force-abort:p3"] {
            let found = assert_violated("1/2pc?until=5s", "agreement", key, 2, 1);
            assert!(matches!(&found.added[0], Fault::CustomFault { key: "force-abort", .. }));
        }
        assert_safe("1/2pc?until=5s", "agreement", "do.force-commit", 1);
    }

    /// Recovery depends on the logged vote and decision. Budget: one lost record, one crash, one restart.
    #[test]
    fn a_lost_log_record_violates_agreement_after_a_restart() {
        assert_violated("1/2pc?participants=2&until=5s", "agreement", "do.lose:p2=1,crash:p2=1,restart:p2=1", 3, 3);
        assert_violated("1/2pc?participants=2&until=5s", "agreement", "do.lose:c=1,crash:c=1,restart:c=1", 3, 3);
        assert_safe("1/2pc?participants=2&until=5s", "agreement", "do.lose=1,crash=1,restart=1", 2);
    }

    /// If the coordinator never restarts, prepared participants block forever. Budget: one crash.
    #[test]
    fn a_coordinator_crash_blocks_participants() {
        for inquiry in ["off", "on"] {
            let link = format!("1/2pc?inquiry={inquiry}&until=3min");
            assert_violated(&link, "nobody-stays-in-doubt", "crash:c=1", 1, 1);
            assert_safe(&link, "nobody-stays-in-doubt", "crash:p1=1,crash:cl=1", 2);
        }
    }
}

mod three_phase_commit {
    use super::*;

    /// A broadcast is not atomic, so a crash can interrupt it. Budget: one coordinator crash.
    #[test]
    fn one_coordinator_crash_violates_agreement() {
        for participants in [2, 3] {
            let found = assert_violated(&format!("1/3pc?participants={participants}"), "agreement", "crash:c=1", 1, 1);
            let link = found.link().to_string();
            assert!(link.contains("crash=c@after:pre-commit.1:p"), "{link}");
        }
    }

    /// The coordinator aborts before any participant commits on timeout. Budget: one crash of any participant.
    #[test]
    fn tolerates_one_participant_crash() {
        assert_safe("1/3pc", "agreement", "crash:p1,crash:p2,crash:p3", 1);
    }

    /// One drop loses a preCommit, the other the abort that follows. Budget: two drops; one does not suffice. Decisions
    /// are not retried, as in Skeen's paper.
    #[test]
    fn two_dropped_messages_violate_agreement() {
        assert_violated("1/3pc?decision-retry=10s", "agreement", "drop", 2, 2);
        assert_safe("1/3pc?decision-retry=10s", "agreement", "drop", 1);
    }

    /// A participant's commit timeout must not fire before the coordinator's. Budget: none; the timeout is the mistake.
    #[test]
    fn a_short_timeout_fails_with_one_delayed_message() {
        assert_violated("1/3pc?mistake=impatient-participants", "agreement", "drop,delay,pause", 1, 1);
    }

    /// The backup coordinator aligns all states before it decides. Budget: one coordinator crash and one participant
    /// crash.
    #[test]
    fn the_termination_protocol_restores_safety() {
        assert_safe("1/3pc?termination=on", "agreement", "crash:c=1,crash:p1=1,crash:p2=1,crash:p3=1", 2);
    }
}

mod tcc {
    use super::*;

    const TWO: &str = "1/tcc?participants=2&until=8s";

    /// Without a fence, calls are not idempotent. Budget: one duplicated message, or one drop that causes a retry.
    #[test]
    fn without_a_guard_one_duplicate_or_drop_applies_twice() {
        assert_violated("1/tcc?guard=off&until=5s", "no-effect-twice", "twice", 1, 1);
        assert_violated("1/tcc?guard=off&until=5s", "no-effect-twice", "drop", 1, 1);
    }

    /// A failed Try leads to an empty rollback, and without a guard that changes rows. Budget: none needed.
    #[test]
    fn without_a_guard_a_failed_try_causes_an_empty_rollback() {
        assert_violated("1/tcc?guard=off&refuse=p2&until=5s", "undoes-only-what-was-done", "drop", 1, 0);
    }

    /// Suspension: a Try arrives after its Cancel. Budget: one delayed message.
    #[test]
    fn one_delayed_try_hangs_if_the_cancel_is_not_recorded() {
        let found = assert_violated("1/tcc?guard=reservations&until=10s", "no-effect-after-its-undoing", "delay", 1, 1);
        assert_eq!(found.added[0].message().expect("a message").kind, "try");
    }

    /// A slow link delays the Try, which then deletes the fence row that rejects it, so a duplicate is accepted.
    /// Budget: one duplicated message, which is harmless without the mistake.
    #[test]
    fn deleting_the_fence_row_fails_with_a_delayed_duplicate_try() {
        let late = "1/tcc?participants=1&until=10s&slow=cl:p1@4ms+10ms~4s";
        let mistaken = late.replace("&until", "&mistake=delete-on-duplicate&until");
        assert_safe(late, "no-effect-after-its-undoing", "twice,drop", 1);
        assert_violated(&mistaken, "no-effect-after-its-undoing", "twice", 1, 1);
    }

    /// Seata's fence and dtm's barrier handle duplicates, suspension and empty rollbacks. Budget: any two crashes,
    /// restarts or dropped messages.
    #[test]
    fn a_guard_tolerates_two_crashes_restarts_or_drops() {
        for guard in ["seata", "dtm"] {
            assert_safe(&format!("{TWO}&guard={guard}"), "", "crash,restart,drop", 2);
        }
    }

    /// The same. Budget: any single network fault, pause or power loss.
    #[test]
    fn a_guard_tolerates_any_single_network_fault_or_pause() {
        for guard in ["seata", "dtm"] {
            assert_safe(&format!("{TWO}&guard={guard}"), "", "twice,delay,cut,oneway,pause,power", 1);
        }
    }

    /// A coordinator that decides unilaterally can conflict with its standby. Budget: one pause.
    #[test]
    fn a_unilateral_decision_fails_with_one_pause() {
        let alone = "1/tcc?participants=2&stand-by=on&take-over=1s&guard=dtm&until=8s";
        assert_violated(&format!("{alone}&mistake=decide-alone"), "never-both-ways", "pause:c=1", 1, 1);
        assert_safe(alone, "never-both-ways", "pause:c=1", 1);
    }
}

mod saga {
    use super::*;

    /// A step whose response is dropped is retried. Budget: one dropped message, or one duplicated.
    #[test]
    fn without_a_guard_one_dropped_response_applies_a_step_twice() {
        assert_violated("1/saga?guard=off&until=5s", "no-effect-twice", "drop", 1, 1);
        assert_violated("1/saga?guard=off&style=choreographed&until=5s", "no-effect-twice", "twice", 1, 1);
    }

    /// Dangling action: the step arrives after its compensation. Budget: one delayed message.
    #[test]
    fn without_a_guard_one_delayed_action_runs_after_its_compensation() {
        let short_timeout = "1/saga?saga-timeout=2s&retry=10s&until=10s";
        assert_violated(&format!("{short_timeout}&guard=off"), "no-effect-after-its-undoing", "delay", 1, 1);
        assert_safe(short_timeout, "no-effect-after-its-undoing", "delay", 1);
    }

    /// A saga has no isolation: restoring an old value overwrites other writes. Budget: none needed; a countermeasure
    /// tolerates one crash.
    #[test]
    fn concurrent_sagas_lose_an_update_without_a_countermeasure() {
        let two = "1/saga?participants=2&orders=2&at-once=2&rows=1&refuse=p2&until=5s";
        assert_violated(&format!("{two}&isolation=overwrite"), "no-lost-update", "drop", 1, 0);
        for countermeasure in ["commutative", "reread", "semantic-lock"] {
            assert_safe(&format!("{two}&isolation={countermeasure}"), "no-lost-update", "crash,drop", 1);
        }
    }

    /// The barrier handles duplicates, dangling actions and empty compensations. Budget: any two crashes, restarts or
    /// dropped messages.
    #[test]
    fn the_barrier_tolerates_two_crashes_restarts_or_drops() {
        for style in ["orchestrated", "choreographed"] {
            assert_safe(&format!("1/saga?participants=2&style={style}&until=8s"), "", "crash,restart,drop", 2);
        }
    }

    /// A text message cannot be compensated, so it must not be sent before the pivot. Budget: none if a later step
    /// fails, otherwise one drop with a short timeout. Sent last, it is always correct.
    #[test]
    fn an_early_text_message_cannot_be_compensated() {
        assert_violated(
            "1/saga?refuse=p3&text-message=early&until=5s",
            "nobody-is-told-what-is-taken-back",
            "drop",
            1,
            0,
        );
        let short_timeout = "1/saga?saga-timeout=1s&retry=10s&until=12s";
        assert_violated(
            &format!("{short_timeout}&text-message=early"),
            "nobody-is-told-what-is-taken-back",
            "drop",
            1,
            1,
        );
        for style in ["orchestrated", "choreographed"] {
            let late = format!("{short_timeout}&text-message=late&style={style}");
            assert_safe(&late, "nobody-is-told-what-is-taken-back", "crash,restart,drop", 2);
        }
    }

    /// Only the code enforces the compensation order and the pivot. Budget: none if a step fails. The correct code
    /// tolerates one duplicate, delay, pause or power loss.
    #[test]
    fn wrong_compensation_needs_only_a_refusal() {
        let refused = "1/saga?refuse=p3&until=5s";
        let wrong = [
            ("mistake=compensate-in-order", "last-step-is-undone-first"),
            ("pivot=2&mistake=compensate-after-pivot", "no-way-back-after-the-pivot"),
        ];
        for (mistake, property) in wrong {
            assert_violated(&format!("{refused}&{mistake}"), property, "drop", 1, 0);
        }
        for set in ["steps=as-listed", "steps=credits-last", "pivot=2", "style=choreographed"] {
            assert_safe(&format!("{refused}&{set}"), "", "twice,delay,pause,power", 1);
        }
    }
}
