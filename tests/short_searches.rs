//! A short search of each kind, on a broken design and on a correct one. The long searches are in `tests/slow.rs`.

#[path = "support/command.rs"]
mod command;

use faultline_cli::{FINE, INCOMPLETE, VIOLATED};

#[track_caller]
fn run(line: &str, expected: i32) -> String {
    let (code, output) = command::cli(&line.split(' ').collect::<Vec<_>>());
    assert_eq!(code, expected, "{line}\n{output}");
    output
}

#[track_caller]
fn assert_fails(line: &str) {
    run(line, VIOLATED);
}

#[track_caller]
fn assert_passes(line: &str) {
    run(line, FINE);
}

#[test]
fn the_default_search_refutes_a_retry_without_an_idempotency_key() {
    assert_fails("explore 1/own --property charged-once --steps 20000");
    assert_passes("explore 1/own?send-key=on --property charged-once --steps 20000");
}

#[test]
fn fault_injection_finds_that_only_three_phase_commit_can_disagree_in_a_partition() {
    assert_fails("explore 1/3pc?participants=2 --property agreement --faults partition=1");
    assert_passes("explore 1/2pc?participants=2&until=1s --property agreement --faults partition=1");
}

#[test]
fn random_walks_elect_two_leaders_only_if_a_server_votes_twice() {
    assert_fails("explore 1/raft?mistake=votes-twice&pre-vote=off --by exchanges --property one-leader");
    assert_passes("explore 1/raft?pre-vote=off --by exchanges --property one-leader --steps 20000");
}

#[test]
fn model_checking_finds_that_two_phase_commit_blocks_but_agrees() {
    assert_fails("check 2pc --set participants=2 --faults crash=1");
    assert_passes("check 2pc --set participants=2 --faults crash=1 --property agreement");
}

#[test]
fn a_sweep_finds_that_a_pause_must_outlast_the_lease() {
    assert_fails("sweep redis-lock-pause --vary lease=5s --vary pause=10s --steps 20000");
    assert_passes("sweep redis-lock-pause --vary lease=30s --vary pause=10s --steps 20000");
}

#[test]
fn a_seed_sweep_finds_two_holders_only_with_the_pause() {
    assert_fails("sample redis-lock-pause --seeds 3");
    assert_passes("sample redis-lock-pause?faults=none --seeds 3");
}

#[test]
fn a_load_test_sends_every_request() {
    assert!(run("sample load-balancer-smooth --requests 700", FINE).contains("700 requests, all answered or failed"));
}

#[test]
fn mutation_finds_that_the_idempotency_key_is_needed() {
    assert!(
        run("mutate 1/own?send-key=on --steps 5000", INCOMPLETE)
            .contains("with SEND_KEY off: “The card is charged at most once” is violated")
    );
}

#[test]
fn the_sql_search_finds_a_gap_lock_deadlock_only_with_gap_locks() {
    assert_fails("check 1/sql?example=gap-lock --set isolation=repeatable-read --property no-deadlock");
    assert_passes("check 1/sql?example=gap-lock --set isolation=read-committed --property no-deadlock --require-proof");
}
