//! State identity and enabled actions.

use crate::engine::runs::scenario;
use crate::lease::Lease;
use crate::puppet::{A, B, C, Do::*, Memory, On::*, Script, Stage, at, first, instant, stage};
use faultline_scenario::Scenario;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::fault::Fault;
use faultline_sim::recorder::{Silent, Status};
use faultline_sim::rules::Closure;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{NodeId, StepKind};
use faultline_sim::world::{Action, World};
use proptest::prelude::*;
use std::collections::{BTreeMap, BTreeSet};

/// A retry loop, which an exhaustive search must detect as a cycle.
fn retrying() -> [Script; 2] {
    let ask = || vec![Send(B, "ping"), Tell(B, "told"), Set("retry", Span::millis(10))];
    [
        vec![(Start, ask()), (Fire("retry"), ask())],
        vec![(Receive("ping"), vec![Write("heard"), Fsync, Send(A, "pong")])],
    ]
}

/// The fingerprints at these instants.
fn fingerprints_at(stage: &Stage, millis: &[u64]) -> Vec<u64> {
    millis
        .iter()
        .map(|millis| {
            let mut driver = stage.clone().until(Span::millis(*millis)).driver();
            while driver.advance(&mut Silent).is_none() {}
            driver.world().fingerprint()
        })
        .collect()
}

#[test]
fn a_retry_loop_revisits_its_state() {
    // B writes nothing here, because a growing disk would make every state new.
    let mut scripts = retrying();
    scripts[1] = vec![(Receive("ping"), vec![Send(A, "pong")])];
    for memory in [Memory::Nothing, Memory::Last] {
        let stage = stage(&scripts).with_memory(memory, &scripts);
        // After each response, the state is the same despite new ordinals and a later instant: times are relative to
        // now.
        let rounds = fingerprints_at(&stage, &[2, 12, 22, 502]);
        assert!(rounds.windows(2).all(|pair| pair[0] == pair[1]), "{memory:?}: {rounds:x?}");
    }
}

#[test]
fn states_with_different_futures_have_different_fingerprints() {
    let scripts = retrying();
    let stage = stage(&scripts).with_memory(Memory::Nothing, &scripts);
    let plain = fingerprints_at(&stage, &[5])[0];
    for (what, fault) in [
        ("a cut", Fault::Partition { groups: vec![vec![A], vec![B]], one_way: false, at: instant(5), lasting: None }),
        ("a pause", Fault::Pause { node: A, injection_point: at(4), lasting: Span::seconds(1) }),
        ("a crash", Fault::Crash { node: A, injection_point: at(4) }),
        ("a clock's rate", Fault::ClockRate { node: A, injection_point: at(5), error_ppm: 100 }),
        ("a clock's jump", Fault::ClockJump { node: A, injection_point: at(4), by_micros: 1 }),
        ("a late message", Fault::Delay { message: first(A, "ping", B), by: Span::millis(30) }),
    ] {
        let other = fingerprints_at(&stage.clone().fault(fault), &[5])[0];
        assert_ne!(other, plain, "{what}");
    }
}

#[test]
fn a_pending_disconnect_is_part_of_the_state() {
    let script = [vec![(Start, vec![Tell(B, "told")])], vec![]];
    let crash =
        |from| stage(&script).fault(Fault::Crash { node: B, injection_point: at(from) }).link(B, A, Span::millis(10));
    let [pending, told] = fingerprints_at(&crash(5), &[6, 16])[..] else { panic!("two") };
    assert_ne!(pending, told);
}

#[test]
fn datagrams_are_hashed_as_a_multiset() {
    let send = |count: usize, word| {
        let script = [vec![(Start, vec![Send(B, word); count])], vec![]];
        fingerprints_at(&stage(&script).with_memory(Memory::Nothing, &script), &[0])[0]
    };
    let worlds = [send(0, "x"), send(1, "x"), send(2, "x"), send(3, "x"), send(2, "y"), send(4, "y")];
    for (index, world) in worlds.iter().enumerate() {
        assert!(!worlds[..index].contains(world), "{index}");
    }
    // Sent in another order, they are the same multiset.
    let mixed = |words: [&'static str; 3]| {
        let script = [vec![(Start, words.map(|word| Send(B, word)).to_vec())], vec![]];
        fingerprints_at(&stage(&script).with_memory(Memory::Nothing, &script), &[0])[0]
    };
    assert_eq!(mixed(["x", "y", "x"]), mixed(["y", "x", "x"]));
    // On a connection, order matters.
    let told = |words: [&'static str; 2]| {
        let script = [vec![(Start, words.map(|word| Tell(B, word)).to_vec())], vec![]];
        fingerprints_at(&stage(&script).with_memory(Memory::Nothing, &script), &[0])[0]
    };
    assert_ne!(told(["x", "y"]), told(["y", "x"]));
}

#[test]
fn a_duplicated_message_equals_two_sends() {
    let once = [vec![(Start, vec![Send(B, "x")])], vec![]];
    let twice = [vec![(Start, vec![Send(B, "x"), Send(B, "x")])], vec![]];
    let duplicated = Fault::Duplicate { message: first(A, "x", B), after: Span::ZERO };
    let duplicated = stage(&once).with_memory(Memory::Nothing, &once).fault(duplicated);
    let sent_twice = stage(&twice).with_memory(Memory::Nothing, &twice);
    assert_eq!(fingerprints_at(&duplicated, &[0]), fingerprints_at(&sent_twice, &[0]));
}

#[test]
fn fingerprints_are_the_same_on_every_platform() {
    let scripts = retrying();
    let stage = stage(&scripts).with_memory(Memory::Last, &scripts);
    let fault = Fault::Partition { groups: vec![vec![A], vec![B]], one_way: true, at: instant(21), lasting: None };
    let found = fingerprints_at(&stage.fault(fault), &[0, 1, 6, 20, 24]);
    assert_eq!(found, GOLDEN, "{found:#x?}");
}

/// If these change, results of earlier searches are no longer comparable.
const GOLDEN: [u64; 5] =
    [0x9d76a4e041ec9d3d, 0xb9ac9c38513285aa, 0x75385555a657259a, 0x3a8fbdb422a50e0e, 0x431e97a1e2fe3300];

// ---------------------------------------------------------------------------------------------------------------------
// Untimed: any action, in any order

/// Start states: initial ones, and ones reached by timed runs with faults.
fn starts() -> Vec<World> {
    let mut worlds = Vec::new();
    let scenarios = [
        scenario(&Lease, &[], &[]),
        scenario(&Lease, &[], &["partition=s/c1,c2@4ms", "crash=r@9ms", "pause=c3@6ms+1s"]),
        scenario(
            &Lease,
            &[("turns", "3")],
            &["power=s@6ms~0", "restart=s@9ms", "crash=c1@8ms", "twice=s:granted.1:c3+2ms"],
        ),
        scenario(&Lease, &[], &["oneway=c2/s@3ms+5ms", "pause=s@4ms+4ms", "rate=c1@2ms+5000"]),
    ];
    for Scenario { protocol, values, seed, faults, .. } in scenarios {
        for millis in [0, 5, 7, 12, 20] {
            let topology = protocol.topology(&values);
            let until = Instant::START + Span::millis(millis);
            let mut driver = Driver::new(&topology, seed, &faults, until, Limits::default());
            for _ in 0..if millis == 0 { 0 } else { u32::MAX } {
                if driver.advance(&mut Silent).is_some() {
                    break;
                }
            }
            worlds.push(driver.world().clone());
        }
    }
    worlds
}

/// The enabled actions, with message indices erased.
fn described(world: &World) -> Vec<Action> {
    let mut actions: Vec<Action> = world
        .enabled()
        .into_iter()
        .map(|action| if let Action::Deliver(_) = action { Action::Deliver(0) } else { action })
        .collect();
    actions.sort_unstable();
    actions
}

/// Always takes the first action. Returns true on quiescence, and false on revisiting a state.
fn ends(mut world: World) -> bool {
    let mut known = BTreeSet::new();
    while let Some(action) = world.enabled().first() {
        if !known.insert(world.fingerprint()) {
            return false;
        }
        world.apply(*action, &mut Silent);
        assert!(known.len() < 3_000, "it neither ends nor closes: {:?}", world.enabled());
    }
    true
}

#[test]
fn taking_the_first_action_reaches_quiescence_or_a_cycle() {
    assert!(ends(starts()[0].clone()), "without faults every client is served");
    // Messages to a node that never resumes accumulate without bound.
    let awake = |world: &World| (0..5).all(|node| world.status(NodeId(node)) != Status::Paused);
    let worlds: Vec<World> = starts().into_iter().filter(awake).collect();
    let ended = worlds.iter().filter(|world| ends((*world).clone())).count();
    assert!(0 < ended && ended < worlds.len(), "{ended} of {}: clients of a dead server ask for ever", worlds.len());
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, failure_persistence: None, ..ProptestConfig::default() })]

    /// In any interleaving, nothing panics, every action has an effect, and equal states enable the same actions.
    #[test]
    fn random_walks_never_panic_and_equal_states_enable_the_same_actions(picks in proptest::collection::vec(any::<u32>(), 2_000)) {
        let starts = starts();
        let mut world = starts[picks[0] as usize % starts.len()].clone();
        let mut known: BTreeMap<u64, Vec<Action>> = BTreeMap::new();
        for pick in picks {
            let enabled = world.enabled();
            let described = described(&world);
            let before = known.entry(world.fingerprint()).or_insert_with(|| described.clone());
            prop_assert_eq!(&*before, &described);
            let Some(action) = enabled.get(pick as usize % enabled.len().max(1)) else { break };
            let before = world.fingerprint();
            let mut counter = Counter::default();
            world.apply(*action, &mut counter);
            let moved = counter.0 > 0 || world.fingerprint() != before;
            prop_assert!(moved, "{action:?} did nothing");
        }
    }
}

#[test]
fn a_disabled_action_is_a_no_op() {
    for world in starts() {
        let mut same = world.clone();
        for node in (0..9).map(NodeId) {
            let never =
                [Action::Start(node), Action::Sync(node), Action::Disconnect { node, peer: C, cause: Closure::Broken }];
            for action in never.into_iter().filter(|action| !world.enabled().contains(action)) {
                same.apply(action, &mut Silent);
            }
        }
        for index in 0..200 {
            if !world.enabled().contains(&Action::Deliver(index)) {
                same.apply(Action::Deliver(index), &mut Silent);
            }
        }
        assert_eq!(same.fingerprint(), world.fingerprint());
        assert_eq!(same.enabled(), world.enabled());
    }
}

/// Counts steps.
#[derive(Default)]
struct Counter(u32);

impl faultline_sim::recorder::Recorder for Counter {
    fn step(&mut self, _step: faultline_sim::trace::Step, _nodes: &[std::sync::Arc<dyn faultline_sim::node::Node>]) {
        self.0 += 1;
    }
}

#[test]
fn untimed_a_node_starts_and_applies_its_effects_before_receiving() {
    let script = [vec![(Start, vec![Send(B, "one"), Send(B, "two")])], vec![]];
    let mut world = stage(&script).driver().world().clone();
    world.apply(Action::Start(A), &mut Silent);
    assert_eq!(world.enabled(), [Action::Perform(A), Action::Start(B)]);
    world.apply(Action::Perform(A), &mut Silent);
    // The message waits for B's start; a crash may fall between the two sends.
    assert_eq!(world.enabled(), [Action::Perform(A), Action::Start(B)]);
    world.apply(Action::Start(B), &mut Silent);
    assert_eq!(world.enabled(), [Action::Perform(A), Action::Deliver(0)]);
}

#[test]
fn untimed_messages_on_a_connection_arrive_in_order() {
    let script = [vec![(Start, vec![Tell(B, "one"), Send(B, "free"), Tell(B, "two")])], vec![]];
    let mut world = stage(&script).driver().world().clone();
    for action in [Action::Start(A), Action::Start(B), Action::Perform(A), Action::Perform(A), Action::Perform(A)] {
        world.apply(action, &mut Silent);
    }
    assert_eq!(world.enabled(), [Action::Deliver(1), Action::Deliver(0)]);
    world.apply(Action::Deliver(0), &mut Silent);
    assert_eq!(world.enabled(), [Action::Deliver(1), Action::Deliver(2)]);
}

#[test]
fn untimed_a_partitioned_connection_blocks_and_may_break() {
    let script = [vec![(Start, vec![Tell(B, "one"), Tell(B, "two")])], vec![]];
    let cut = Fault::Partition { groups: vec![vec![A], vec![B]], one_way: false, at: instant(0), lasting: None };
    let mut driver = stage(&script).fault(cut).until(Span::ZERO).driver();
    while driver.advance(&mut Silent).is_none() {}
    let mut world = driver.world().clone();
    assert_eq!(world.enabled(), [Action::Deliver(0)], "it can come as far as the cut");
    world.apply(Action::Deliver(0), &mut Silent);
    assert_eq!(world.enabled(), [Action::Break { one: A, other: B }]);
    world.apply(Action::Break { one: A, other: B }, &mut Silent);
    let told = [(A, B), (B, A)].map(|(node, peer)| Action::Disconnect { node, peer, cause: Closure::Broken });
    assert_eq!(world.enabled(), told);
}

#[test]
fn a_run_resumed_from_a_snapshot_has_the_same_digest() {
    let Scenario { protocol, values, seed, faults, .. } =
        scenario(&Lease, &[("turns", "4")], &["crash=s@12ms", "restart=s@20ms", "drop=s:extended.1:c3"]);
    let topology = protocol.topology(&values);
    let mut driver = Driver::new(&topology, seed, &faults, Instant::START + Span::seconds(2), Limits::default());
    let mut snapshots = vec![driver.snapshot()];
    while driver.advance(&mut Silent).is_none() {
        snapshots.push(driver.snapshot());
    }
    for mut copy in snapshots {
        while copy.advance(&mut Silent).is_none() {}
        assert_eq!(copy.digest(), driver.digest());
        assert_eq!(copy.world().fingerprint(), driver.world().fingerprint());
    }
}

#[test]
fn steps_are_small() {
    assert!(std::mem::size_of::<faultline_sim::trace::Step>() <= 64);
    assert!(std::mem::size_of::<StepKind>() <= 16);
}
