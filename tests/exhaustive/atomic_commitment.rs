//! Model checking of 2PC and 3PC. Each test states its fault budget and timer rule.

use super::*;
use crate::command::streams;
use faultline_check::model::{Model, Predicate, StateProperty};
use faultline_check::search::Identity;
use faultline_check::state_space::{Act, Allowance, Transition, WorldState};
use faultline_cli::{BAD_INPUT, FINE, INCOMPLETE, VIOLATED};
use serde_json::Value;

/// A model in which one of the named nodes may crash, once.
fn space_with_one_crash(link: &str, property: &str, names: &[&str]) -> StateSpace {
    let scenario = Link::read(link, Catalogue(CATALOGUE)).unwrap().scenario;
    let topology = scenario.protocol.topology(&scenario.values);
    let crash = |name: &&str| {
        let node = Some(topology.named(name).unwrap());
        Allowance { allowed: FaultKind::Crash, node, custom_fault: None, most: 1 }
    };
    let budget = Budget::new(names.iter().map(crash).collect(), 1).unwrap();
    let properties = vec![scenario.property(property).unwrap()];
    model_check::state_space(&scenario, properties, TimerRule::WhenIdle, budget)
}

/// A model with atomic handlers: no node crashes between two effects of one handler.
struct AtomicHandlers(StateSpace);

impl Model for AtomicHandlers {
    type State = WorldState;
    type Action = Transition;

    fn initial_states(&self) -> Vec<WorldState> {
        self.0.initial_states()
    }

    fn actions(&self, state: &WorldState, actions: &mut Vec<Transition>) {
        self.0.actions(state, actions);
        actions.retain(|transition| !matches!(transition.act, Act::CrashesIn(..)));
    }

    fn next_state(&self, state: &WorldState, transition: &Transition) -> Option<WorldState> {
        self.0.next_state(state, transition)
    }

    fn properties(&self) -> Vec<StateProperty<AtomicHandlers>> {
        let properties = Model::properties(&self.0).into_iter().enumerate();
        let marked = |(place, StateProperty { id, kind, title, .. })| StateProperty {
            id,
            kind,
            title,
            holds: Predicate::Mark(1u32 << place),
        };
        properties.map(marked).collect()
    }

    fn marks(&self, state: &WorldState) -> u32 {
        self.0.marks(state)
    }

    fn fingerprint(&self, state: &WorldState) -> u64 {
        self.0.fingerprint(state)
    }

    fn action_name(&self, state: &WorldState, transition: &Transition) -> String {
        self.0.action_name(state, transition)
    }
}

// Three-phase commit with timeout rules only, for two and three participants. Timers fire when idle unless stated.

#[test]
fn three_phase_commit_is_safe_without_faults() {
    for participants in [2, 3] {
        holds(&format!("1/3pc?participants={participants}"), "agreement", TimerRule::WhenIdle, NO_FAULTS);
    }
}

#[test]
fn a_crash_between_two_sends_breaks_three_phase_commit() {
    for participants in [2, 3] {
        let link = format!("1/3pc?participants={participants}");
        let path = counterexample(&link, "agreement", TimerRule::WhenIdle, &[(FaultKind::Crash, 1)]);
        assert_eq!(
            path.iter().filter(|step| step.contains("; c crashes after 1 of its effects")).count(),
            1,
            "{path:?}"
        );
    }
}

/// Budget: one participant crash; timers fire when idle.
#[test]
fn one_crash_of_a_participant_breaks_nothing() {
    for (link, names) in [("1/3pc?participants=2", &["p1", "p2"][..]), ("1/3pc?participants=3", &["p1", "p2", "p3"])] {
        let report = Search::new(&space_with_one_crash(link, "agreement", names), Options::default()).run();
        assert_eq!((report.end, report.findings[0].outcome.word()), (End::Complete, "holds"), "{link}");
    }
}

/// Budget: one coordinator crash, but not in the middle of a handler; timers fire when idle.
#[test]
fn an_atomic_broadcast_is_safe() {
    for participants in [2, 3] {
        let link = format!("1/3pc?participants={participants}");
        let space = space_with_one_crash(&link, "agreement", &["c"]);
        assert!(Search::new(&space, Options::default()).run().findings[0].outcome.is_broken());
        let report = Search::new(&AtomicHandlers(space), Options::default()).run();
        assert_eq!((report.end, report.findings[0].outcome.word()), (End::Complete, "holds"), "{link}");
    }
}

#[test]
fn premature_timeouts_break_three_phase_commit_without_faults() {
    let path = counterexample("1/3pc?participants=2", "agreement", TimerRule::Any, NO_FAULTS);
    assert!(path.iter().any(|step| step.contains("timer patience")), "{path:?}");
}

#[test]
fn two_lost_messages_break_three_phase_commit_and_one_does_not() {
    // Decisions are retransmitted only after the participants have timed out.
    let link = "1/3pc?participants=2&decision-retry=10s";
    holds(link, "agreement", TimerRule::WhenIdle, &[(FaultKind::Drop, 1)]);
    let path = counterexample(link, "agreement", TimerRule::WhenIdle, &[(FaultKind::Drop, 2)]);
    assert_eq!(path.iter().filter(|step| step.ends_with("is dropped")).count(), 2, "{path:?}");
}

#[test]
fn the_termination_protocol_survives_crashes() {
    holds("1/3pc?participants=2&termination=on", "agreement", TimerRule::WhenIdle, &[(FaultKind::Crash, 2)]);
    holds("1/3pc?participants=3&termination=on", "agreement", TimerRule::WhenIdle, &[(FaultKind::Crash, 1)]);
}

// Two-phase commit.

#[test]
fn two_phase_commit_agrees_under_crashes_drops_and_duplicates() {
    holds("1/2pc?participants=3", "agreement", TimerRule::WhenIdle, &[(FaultKind::Crash, 1)]);
    let losses = [(FaultKind::Drop, 1), (FaultKind::Duplicate, 1)];
    holds("1/2pc?participants=2", "agreement", TimerRule::WhenIdle, &losses);
}

#[test]
fn databases_stay_in_doubt_until_the_coordinator_is_back() {
    let link = "1/2pc?participants=2";
    let path = counterexample(link, "nobody-stays-in-doubt", TimerRule::WhenIdle, &[(FaultKind::Crash, 1)]);
    assert!(path.iter().any(|step| step.contains("c crashes")), "{path:?}");
    holds(link, "nobody-stays-in-doubt", TimerRule::WhenIdle, NO_FAULTS);
}

#[test]
fn mistakes_of_two_phase_commit_break_agreement() {
    for (mistake, faults) in [
        ("abort-after-commit-point", [(FaultKind::Drop, 1)]),
        ("prepared-timeout-abort", [(FaultKind::Drop, 1)]),
        ("prepared-timeout-commit", [(FaultKind::Drop, 1)]),
    ] {
        let link = format!("1/2pc?participants=2&mistake={mistake}");
        counterexample(&link, "agreement", TimerRule::WhenIdle, &faults);
        holds("1/2pc?participants=2", "agreement", TimerRule::WhenIdle, &faults);
    }
}

/// Each mistake violates its property within the listed budget, and the correct protocol does not. Timers fire when idle.
#[test]
fn each_ordering_mistake_violates_its_property() {
    let power = [(FaultKind::PowerLoss, 1), (FaultKind::Restart, 1)];
    let amnesia = [(FaultKind::CustomFault, 1), (FaultKind::Crash, 1), (FaultKind::Restart, 1)];
    for (mistake, more, property, faults) in [
        // Voting yes before the fsync, and sending Commit before the fsync.
        ("reply-before-fsync", "", "agreement", &power[..]),
        ("commit-before-fsync", "", "agreement", &power),
        // A Prepare that arrives after Abort reopens the transaction. Reordering is enough; no fault is needed.
        ("reopen-after-abort", "&refuse=p2", "irrevocable", NO_FAULTS),
        // Locks must be held until the decision. Two orders contending for one row are enough.
        ("release-after-vote", "&orders=2&at-once=2&rows=1", "locks-until-decision", NO_FAULTS),
    ] {
        let correct = format!("1/2pc?participants=2{more}");
        counterexample(&format!("{correct}&mistake={mistake}"), property, TimerRule::WhenIdle, faults);
        let report = search_up_to(5_000, &correct, property, TimerRule::WhenIdle, faults);
        assert!(!report.findings[0].outcome.is_broken(), "{correct}: {:?}", report.findings);
    }
    // Acknowledging an unknown transaction.
    let buggy = "1/2pc?participants=2&mistake=acknowledge-unknown";
    counterexample(buggy, "forgets-only-what-is-done", TimerRule::WhenIdle, &amnesia);
}

#[test]
fn committing_on_a_majority_commits_without_a_vote() {
    // No faults; timers fire when idle.
    let correct = "1/2pc?participants=3&refuse=p3";
    let buggy = "1/2pc?participants=3&refuse=p3&mistake=commit-on-majority";
    counterexample(buggy, "commit-needs-every-yes", TimerRule::WhenIdle, NO_FAULTS);
    holds(correct, "commit-needs-every-yes", TimerRule::WhenIdle, NO_FAULTS);
}

#[test]
fn amnesia_breaks_agreement_and_crashes_with_restarts_do_not() {
    let restarts = [(FaultKind::Crash, 1), (FaultKind::Restart, 1)];
    holds("1/2pc?participants=2", "agreement", TimerRule::WhenIdle, &restarts);
    // A node loses a record while it is down: a participant its prepare record, or the coordinator its decision.
    let amnesia = [restarts[0], restarts[1], (FaultKind::CustomFault, 1)];
    let path = counterexample("1/2pc?participants=2", "agreement", TimerRule::WhenIdle, &amnesia);
    assert!(path.iter().any(|step| step.contains(" is injected at ")), "{path:?}");
}

#[test]
fn a_heuristic_decision_breaks_agreement() {
    let path = counterexample("1/2pc?participants=2", "agreement", TimerRule::WhenIdle, &[(FaultKind::CustomFault, 1)]);
    assert!(path.iter().any(|step| step.starts_with("force-")), "{path:?}");
}

#[test]
fn a_partition_blocks_two_phase_commit_only_until_it_heals() {
    for partition in [FaultKind::Partition, FaultKind::OneWayPartition] {
        holds("1/2pc?participants=2", "agreement", TimerRule::WhenIdle, &[(partition, 1)]);
        holds("1/2pc?participants=2", "nobody-stays-in-doubt", TimerRule::WhenIdle, &[(partition, 1)]);
    }
}

#[test]
fn pauses_do_not_break_two_phase_commit() {
    // Retransmissions to a paused node make the state space infinite, so this is not a proof.
    let report =
        search_up_to(20_000, "1/2pc?participants=2", "agreement", TimerRule::WhenIdle, &[(FaultKind::Pause, 1)]);
    assert_eq!((report.end, &report.findings[0].outcome), (End::States, &Outcome::Undecided));
}

// 3PC's timeouts assume a synchronous network, so a pause or a partition has the effect of a premature timeout.

#[test]
fn one_pause_or_one_partition_breaks_three_phase_commit() {
    let link = "1/3pc?participants=2";
    let path = counterexample(link, "agreement", TimerRule::WhenIdle, &[(FaultKind::Pause, 1)]);
    assert!(path.iter().any(|step| step.contains("pauses")), "{path:?}");
    for partition in [FaultKind::Partition, FaultKind::OneWayPartition] {
        let path = counterexample(link, "agreement", TimerRule::WhenIdle, &[(partition, 1)]);
        assert!(path.iter().any(|step| step.contains("partition of")), "{path:?}");
    }
}

#[test]
fn results_do_not_depend_on_the_thread_count() {
    let properties = ["agreement", "nobody-stays-in-doubt", "every-order-is-answered"];
    let by =
        |threads| search("1/2pc?participants=3", &properties, TimerRule::WhenIdle, &[(FaultKind::Crash, 1)], threads);
    let serial = by(1);
    for threads in [2, 4, 8] {
        let parallel = by(threads);
        assert_eq!((parallel.distinct, parallel.generated), (serial.distinct, serial.generated), "{threads} threads");
        assert_eq!((parallel.depth, parallel.findings), (serial.depth, serial.findings.clone()), "{threads} threads");
    }
}

// Packed states.

/// The number of distinct states, the number of generated states, and the depth.
fn count_states(link: &str, rule: TimerRule, faults: &[(FaultKind, u8)], options: Options) -> (u64, u64, u32) {
    let properties: Vec<_> =
        CATALOGUE.iter().flat_map(|protocol| protocol.properties()).map(|known| known.id).collect();
    let (_, space) = state_space_of(link, &properties, rule, faults);
    let report = Search::new(&space, options.clone()).run();
    assert!(!options.exact || report.identity == Identity::Exact);
    (report.distinct, report.generated, report.depth)
}

/// The expected counts come from a search that stored unpacked states.
#[test]
fn packing_preserves_state_counts() {
    let when_idle = TimerRule::WhenIdle;
    let any = TimerRule::Any;
    let two = "1/2pc?participants=2";
    for exact in [false, true] {
        let count_states = |rule, faults: &[(FaultKind, u8)], states_max| {
            count_states(two, rule, faults, Options { exact, states_max, ..Options::default() })
        };
        assert_eq!(count_states(when_idle, &[(FaultKind::Crash, 1)], 10_000), (5_136, 6_643, 256));
        assert_eq!(count_states(when_idle, &[(FaultKind::Pause, 1)], 5_000), (5_000, 13_338, 19));
        assert_eq!(count_states(any, NO_FAULTS, 3_000), (3_000, 11_591, 13));
    }
}

#[test]
fn the_check_command_reports_verdicts() {
    let arguments = ["check", "2pc", "--set", "participants=2", "--property", "agreement", "--faults=none", "--json"];
    let (code, out, err) = streams(&arguments);
    assert_eq!((code, err.as_str()), (FINE, ""));
    let report: Value = serde_json::from_str(&out).unwrap();
    assert_eq!((report["complete"].as_bool(), report["timers"].as_str()), (Some(true), Some("patient")));
    assert_eq!(report["properties"][0]["verdict"], "holds");
    let (code, out, _) = streams(&["check", "1/3pc?participants=2", "--faults=crash=1", "--property=agreement"]);
    assert_eq!(code, VIOLATED);
    assert!(
        out.contains("faults      crash=1") && out.contains("Stock committed order 1, but Payments aborted it"),
        "{out}"
    );
    let (code, out, _) = streams(&["check", "2pc", "--partial-order", "--faults=none"]);
    assert_eq!(code, FINE);
    assert!(out.contains("independent actions"), "{out}");
    assert!(out.lines().filter(|line| line.contains("eventually")).all(|line| line.starts_with('!')), "{out}");
    let (code, out, _) = streams(&["check", "3pc", "--timers", "any", "--states", "500", "--faults=none"]);
    assert_eq!(code, INCOMPLETE);
    assert!(out.contains("stopped at the state limit") && out.contains("\n○ Agreement"), "{out}");
}

#[test]
fn the_check_command_reports_invalid_arguments() {
    for (arguments, named) in [
        (&["check"][..], "not provided:\n  <SCENARIO>"),
        (&["check", "4pc"], "unknown scenario or protocol “4pc”"),
        (&["check", "2pc", "--set", "participants=99"], "participants must be an integer"),
        (&["check", "2pc", "--set", "nodes=2"], "unknown parameter “nodes” of 2pc"),
        (&["check", "2pc", "--set", "participants"], "“participants” has no value"),
        (&["check", "2pc", "--property", "peace"], "“peace” is not a property of 2pc"),
        (&["check", "2pc", "--timers", "late"], "invalid value 'late' for '--timers"),
        (&["check", "2pc", "--faults", "flood=1"], "“flood” at character 1: unknown fault kind"),
        (&["check", "2pc", "--faults", "crash=many"], "“many” at character 7: invalid fault count"),
        (&["check", "2pc", "--faults", "jump=1"], "model checking has no clocks"),
        (&["check", "2pc", "--faults", "delay=1"], "so delays add nothing"),
        (&["check", "2pc", "--faults", "slow=1"], "“slow” at character 1: this search cannot enumerate slow links"),
        (&["check", "2pc", "--faults", "rate=1"], "“rate” at character 1: this search cannot enumerate clock drift"),
        (&["check", "2pc", "--at-most", "1"], "unexpected argument '--at-most'"),
        (&["check", "2pc", "--symmetry"], "so they are not interchangeable"),
        (&["check", "paxos", "--symmetry", "--faults", "crash=1"], "can interrupt a broadcast"),
        (&["check", "paxos", "--symmetry", "--faults", "power:a2=1"], "restricted to a2"),
        (&["check", "paxos", "--symmetry", "--exact"], "cannot be used with"),
        (&["check", "2pc", "--partial-order", "--property", "nobody-stays-in-doubt"], "an eventually property"),
        (&["check", "2pc", "--faults", "crash:p9=1"], "“p9” at character 7: there is no such node"),
        (&["check", "2pc", "3pc"], "unexpected argument '3pc'"),
        (&["check", "2pc", "--fast"], "unexpected argument '--fast'"),
    ] {
        let (code, out, err) = streams(arguments);
        assert_eq!((code, out.as_str()), (BAD_INPUT, ""), "{arguments:?}");
        assert!(err.contains(named), "{arguments:?}: {err}");
    }
}
