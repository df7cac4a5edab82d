//! Tests of handover cost, session expiry and fencing tokens.

use super::recipe::Message;
use crate::components::locking::property::FIRST_COME;
use crate::components::locking::resource;
use crate::components::zookeeper;
use crate::tests::scenario;
use faultline_components::Word;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use faultline_testkit::holds;

fn run(parameters: &str) -> Run {
    Run::of(scenario(&format!("1/zookeeper-lock?{parameters}")))
}

fn sent(run: &Run, kind: &str) -> usize {
    run.trace.messages.iter().filter(|message| message.name.kind == kind).count()
}

/// Client 2's znode from before the crash reaches the head of the queue, but Client 2 now waits behind Client 3.
#[test]
fn a_restarted_waiters_orphaned_znode_overtakes_no_client() {
    let run = run("clients=3&think=0ms&session=9s&tick=1s&work=10s&until=60s&crash=c2@5s&restart=c2@6s");
    assert!(holds(&run, FIRST_COME));
}

/// Counts handover messages: all but each client's initial getChildren and watch.
fn hand_over(clients: usize, watch: &str) -> usize {
    let run = run(&format!("clients={clients}&watch={watch}&think=0ms&until=60s"));
    // Each getChildren and getData is a request and a response.
    let looks = sent(&run, "get-children") - clients;
    let watches = sent(&run, "get-data") - (clients - 1);
    sent(&run, "event") + 2 * looks + 2 * watches
}

/// Each release wakes N − 1 in a herd, one in a chain.
#[test]
fn handover_cost_is_quadratic_for_a_herd_and_linear_for_a_chain() {
    for clients in 2..=6 {
        let releases = clients - 1;
        let wakes = clients * (clients - 1) / 2;
        assert_eq!(hand_over(clients, "predecessor"), 3 * releases, "a chain of {clients}");
        assert_eq!(hand_over(clients, "first"), 3 * wakes + 2 * (wakes - releases), "a herd of {clients}");
    }
    assert_eq!((hand_over(5, "predecessor"), hand_over(5, "first")), (12, 42), "as the catalogue says");
}

/// 60 s is clamped to 20 ticks, and 1 s to two.
#[test]
fn crashed_holders_lock_is_freed_within_a_tick_of_the_session_timeout() {
    for (asked, granted) in [("1s", 4), ("10s", 10), ("60s", 40)] {
        let run = run(&format!("session={asked}&think=0ms&until=60s&crash=c1@500ms"));
        let told = run.trace.messages.iter().find(|message| message.name.kind == "event").expect("the waiter is told");
        let told = run.trace.steps[told.sent as usize].at.since(Instant::START);
        let least = Span::seconds(granted);
        let most = Span::seconds(granted + 2) + Span::millis(20);
        assert!(least <= told && told <= most, "asked for {asked}: free after {told}");
    }
}

/// The epoch is the upper half of the zxid.
#[test]
fn fencing_tokens_increase_across_leader_changes() {
    let run = run("servers=3&clients=3&turns=2&fencing=on&work=2s&until=60s&crash=z3@4s");
    let tokens: Vec<u64> = run
        .trace
        .messages
        .iter()
        .filter_map(|message| match message.payload.get()? {
            Message::Resource(resource::Message::Write { token, .. }) => *token,
            _ => None,
        })
        .collect();
    assert_eq!(tokens.len(), 6, "everybody had two turns");
    assert!(tokens.is_sorted_by(|one, other| one < other), "{tokens:?}");
    assert!(tokens[5] >> 32 > tokens[0] >> 32, "the second leader's epoch is higher");
}

fn queue(run: &Run, at: Span) -> Queue {
    let has_come = |event: &u32| run.trace.event(*event).at <= Instant::START + at;
    let event = (0..run.len()).rev().find(has_come).expect("an event");
    match run.scene(event).panels.into_iter().next() {
        Some(Panel::Queue(queue)) => queue,
        other => panic!("{other:?}"),
    }
}

#[test]
fn the_panel_shows_the_chain_and_an_orphan_at_its_head() {
    let calm = queue(&run("clients=3&think=0ms&until=30s"), Span::millis(500));
    let LockState::Held(holder) = &calm.lock else { panic!("{:?}", calm.lock) };
    assert_eq!((holder.believes, holder.entry.as_deref()), (true, Some("_c_c1.1-lock-0000000000")));
    let watched: Vec<&str> = calm
        .waiters
        .iter()
        .filter_map(|waiter| match &waiter.waits_on {
            WaitsOn::Watch { entry, .. } => Some(&**entry),
            _ => None,
        })
        .collect();
    assert_eq!(watched, ["_c_c1.1-lock-0000000000", "_c_c2.1-lock-0000000001"], "each watches the one before");

    let orphaned = "clients=1&protection=none&think=0ms&until=30s&crash=z1@before:ok.1:c1&restart=z1@500ms";
    let stuck = queue(&run(orphaned), Span::seconds(20));
    let LockState::Held(orphan) = &stuck.lock else { panic!("{:?}", stuck.lock) };
    assert!(!orphan.believes, "it does not know that it holds the lock");
    let [waiter] = &stuck.waiters[..] else { panic!("{:?}", stuck.waiters) };
    let WaitsOn::Watch { of, .. } = waiter.waits_on else { panic!("{:?}", waiter.waits_on) };
    assert_eq!((waiter.node, of), (orphan.node, Some(orphan.node)), "it waits for itself");
}

#[test]
fn znodes_sort_by_sequence_number_regardless_of_prefix() {
    let names = ["_c_z-lock-0000000002", "lock-0000000010", "_c_a-lock-0000000003", "not-a-number"];
    let ordered = super::settings::in_order(names.map(Word::from).to_vec());
    assert_eq!(ordered.iter().filter_map(|name| zookeeper::sequence(name)).collect::<Vec<_>>(), [2, 3, 10]);
}
