//! Fault tolerance of transaction protocols, as described by Skeen, Bernstein and the authors of Seata and dtm.

use super::*;

mod two_phase_commit {
    use super::*;

    /// No lost, duplicated or late message violates it, no partition, and no crash after which the node comes back.
    #[test]
    fn tolerates_two_crashes_restarts_or_drops() {
        let progress = stands("1/2pc?until=5s", "", "crash,restart,drop", 2);
        assert!(progress.runs > 1_000, "{progress:?}");
        assert!(progress.repeating > 0, "whoever waits for a dead coordinator asks for ever");
    }

    /// The same of its other safety properties.
    #[test]
    fn tolerates_any_single_network_fault_or_pause() {
        stands("1/2pc?participants=2&until=5s", "", "twice,delay,cut,oneway,pause,power", 1);
    }

    /// An operator who decides for a prepared database guesses. Budget: one intervention.
    #[test]
    fn one_heuristic_decision_violates_safety() {
        for key in ["do.force-abort", "do.force-abort:p3"] {
            let found = breaks("1/2pc?until=5s", "agreement", key, 2, 1);
            assert!(matches!(&found.added[0], Fault::Intervention { key: "force-abort", .. }));
        }
        stands("1/2pc?until=5s", "agreement", "do.force-commit", 1);
    }

    /// Recovery depends on the logged vote and decision. Budget: one lost record, one crash, one restart.
    #[test]
    fn a_lost_record_breaks_it_at_the_next_start() {
        breaks("1/2pc?participants=2&until=5s", "agreement", "do.lose:p2=1,crash:p2=1,restart:p2=1", 3, 3);
        breaks("1/2pc?participants=2&until=5s", "agreement", "do.lose:c=1,crash:c=1,restart:c=1", 3, 3);
        stands("1/2pc?participants=2&until=5s", "agreement", "do.lose=1,crash=1,restart=1", 2);
    }

    /// If the coordinator never restarts, prepared participants block forever. Budget: one crash.
    #[test]
    fn a_coordinator_crash_blocks_participants() {
        for inquiry in ["off", "on"] {
            let link = format!("1/2pc?inquiry={inquiry}&until=3min");
            breaks(&link, "nobody-stays-in-doubt", "crash:c=1", 1, 1);
            stands(&link, "nobody-stays-in-doubt", "crash:p1=1,crash:cl=1", 2);
        }
    }
}

mod three_phase_commit {
    use super::*;

    /// Messages leave one by one, and a crash falls between two of them. Budget: one crash of the coordinator.
    #[test]
    fn one_crash_of_the_coordinator_breaks_it() {
        for participants in [2, 3] {
            let found = breaks(&format!("1/3pc?participants={participants}"), "agreement", "crash:c=1", 1, 1);
            let link = found.link().to_string();
            assert!(link.contains("crash=c@after:pre-commit.1:p"), "{link}");
        }
    }

    /// The coordinator gives up before anybody commits by itself. Budget: one crash of any participant.
    #[test]
    fn one_crash_of_a_participant_does_not() {
        stands("1/3pc", "agreement", "crash:p1,crash:p2,crash:p3", 1);
    }

    /// One is to lose its preCommit, another the abort that follows. Budget: two drops; one does not suffice. Without
    /// repeated decisions, as in Skeen's paper, where each message is sent once.
    #[test]
    fn two_lost_messages_break_it() {
        breaks("1/3pc?decision-retry=10s", "agreement", "drop", 2, 2);
        stands("1/3pc?decision-retry=10s", "agreement", "drop", 1);
    }

    /// A participant's commit timeout must not fire before the coordinator's. Budget: none; the timeout is the mistake.
    #[test]
    fn a_short_timeout_fails_with_one_late_message() {
        breaks("1/3pc?mistake=impatient-participants", "agreement", "drop,delay,pause", 1, 1);
    }

    /// The backup coordinator aligns all states before it decides. Budget: one coordinator crash and one participant
    /// crash.
    #[test]
    fn the_termination_protocol_restores_safety() {
        stands("1/3pc?termination=on", "agreement", "crash:c=1,crash:p1=1,crash:p2=1,crash:p3=1", 2);
    }
}

mod tcc {
    use super::*;

    const TWO: &str = "1/tcc?participants=2&until=8s";

    /// Without a fence a repeated call takes effect again. Budget: one duplicated message; or one lost, after which it
    /// is repeated.
    #[test]
    fn without_a_guard_one_duplicate_or_drop_applies_twice() {
        breaks("1/tcc?guard=off&until=5s", "no-effect-twice", "twice", 1, 1);
        breaks("1/tcc?guard=off&until=5s", "no-effect-twice", "drop", 1, 1);
    }

    /// A refusal alone leads to an empty rollback, and without a guard that changes rows. Budget: none needed.
    #[test]
    fn without_a_guard_a_refusal_alone_undoes_what_was_never_done() {
        breaks("1/tcc?guard=off&refuse=p2&until=5s", "undoes-only-what-was-done", "drop", 1, 0);
    }

    /// Suspension: the try comes after its cancel. Budget: one late message.
    #[test]
    fn one_late_try_hangs_where_nothing_remembers_the_cancel() {
        let found = breaks("1/tcc?guard=reservations&until=10s", "no-effect-after-its-undoing", "delay", 1, 1);
        assert_eq!(found.added[0].message().expect("a message").kind, "try");
    }

    /// The first late try deletes the mark that refuses it, so that a second one is let in. Over a link that makes the
    /// try late. Budget: one duplicated message; without the mistake it does nothing.
    #[test]
    fn deleting_the_fence_row_needs_a_try_that_is_late_and_doubled() {
        let late = "1/tcc?participants=1&until=10s&slow=cl:p1@4ms+10ms~4s";
        let mistaken = late.replace("&until", "&mistake=delete-on-duplicate&until");
        stands(late, "no-effect-after-its-undoing", "twice,drop", 1);
        breaks(&mistaken, "no-effect-after-its-undoing", "twice", 1, 1);
    }

    /// With Seata's fence, and with dtm's barrier, every call may be repeated, late or in vain. Budget: any two
    /// crashes, restarts or dropped messages.
    #[test]
    fn behind_a_guard_two_crashes_restarts_and_losses_break_nothing() {
        for guard in ["seata", "dtm"] {
            stands(&format!("{TWO}&guard={guard}"), "", "crash,restart,drop", 2);
        }
    }

    /// The same. Budget: any single fault of the network, any pause, any loss of power.
    #[test]
    fn behind_a_guard_no_single_fault_of_the_network_and_no_pause_breaks_anything() {
        for guard in ["seata", "dtm"] {
            stands(&format!("{TWO}&guard={guard}"), "", "twice,delay,cut,oneway,pause,power", 1);
        }
    }

    /// A coordinator that decides alone is contradicted by its stand-by. Budget: one pause.
    #[test]
    fn deciding_alone_needs_one_pause() {
        let alone = "1/tcc?participants=2&stand-by=on&take-over=1s&guard=dtm&until=8s";
        breaks(&format!("{alone}&mistake=decide-alone"), "never-both-ways", "pause:c=1", 1, 1);
        stands(alone, "never-both-ways", "pause:c=1", 1);
    }
}

mod saga {
    use super::*;

    /// A step whose answer is lost is called again. Budget: one dropped message, or one duplicated.
    #[test]
    fn without_a_guard_one_lost_answer_does_a_step_twice() {
        breaks("1/saga?guard=off&until=5s", "no-effect-twice", "drop", 1, 1);
        breaks("1/saga?guard=off&style=choreographed&until=5s", "no-effect-twice", "twice", 1, 1);
    }

    /// Dangling action: the step comes after its compensation. Budget: one late message.
    #[test]
    fn without_a_guard_one_late_action_dangles() {
        let impatient = "1/saga?saga-timeout=2s&retry=10s&until=10s";
        breaks(&format!("{impatient}&guard=off"), "no-effect-after-its-undoing", "delay", 1, 1);
        stands(impatient, "no-effect-after-its-undoing", "delay", 1);
    }

    /// A saga has no isolation: restoring an old value overwrites other writes. Budget: none needed; a countermeasure
    /// tolerates one crash.
    #[test]
    fn two_sagas_alone_lose_an_update_without_a_countermeasure() {
        let two = "1/saga?participants=2&orders=2&at-once=2&rows=1&refuse=p2&until=5s";
        breaks(&format!("{two}&isolation=overwrite"), "no-lost-update", "drop", 1, 0);
        for countermeasure in ["commutative", "reread", "semantic-lock"] {
            stands(&format!("{two}&isolation={countermeasure}"), "no-lost-update", "crash,drop", 1);
        }
    }

    /// With the barrier every step and compensation may be repeated, late or in vain. Budget: any two crashes, restarts
    /// or dropped messages.
    #[test]
    fn behind_the_barrier_two_crashes_restarts_and_losses_break_nothing() {
        for style in ["orchestrated", "choreographed"] {
            stands(&format!("1/saga?participants=2&style={style}&until=8s"), "", "crash,restart,drop", 2);
        }
    }

    /// A text message cannot be taken back, so it must not be sent before the pivot. Budget: none needed where a later
    /// step refuses; where none does, one dropped message and a short timeout. At the end it is true, whatever is lost.
    #[test]
    fn a_text_message_before_the_end_is_taken_back_in_vain() {
        breaks("1/saga?refuse=p3&text-message=early&until=5s", "nobody-is-told-what-is-taken-back", "drop", 1, 0);
        let impatient = "1/saga?saga-timeout=1s&retry=10s&until=12s";
        breaks(&format!("{impatient}&text-message=early"), "nobody-is-told-what-is-taken-back", "drop", 1, 1);
        for style in ["orchestrated", "choreographed"] {
            let late = format!("{impatient}&text-message=late&style={style}");
            stands(&late, "nobody-is-told-what-is-taken-back", "crash,restart,drop", 2);
        }
    }

    /// What is undone first, and whether anything is after the pivot, is up to the code alone. Budget: none needed where a
    /// step refuses. Without them, any single fault of the network and any pause.
    #[test]
    fn wrong_compensation_needs_only_a_refusal() {
        let refused = "1/saga?refuse=p3&until=5s";
        let wrong = [
            ("mistake=compensate-in-order", "last-step-is-undone-first"),
            ("pivot=2&mistake=compensate-after-pivot", "no-way-back-after-the-pivot"),
        ];
        for (mistake, property) in wrong {
            breaks(&format!("{refused}&{mistake}"), property, "drop", 1, 0);
        }
        for set in ["steps=as-listed", "steps=credits-last", "pivot=2", "style=choreographed"] {
            stands(&format!("{refused}&{set}"), "", "twice,delay,pause,power", 1);
        }
    }
}
