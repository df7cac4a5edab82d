//! Fault searches of Raft. [`crate::searches::random_walk`] has the consensus protocols' deliberate mistakes.

use super::can_break;

/// Jitter is a duration, not a choice, so the random walks don't list it as a mistake.
#[test]
fn a_search_finds_election_timeouts_without_jitter() {
    let link = |spread| format!("1/raft?commands=0&pre-vote=off&candidate=0&spread={spread}&until=400ms");
    assert!(can_break(&link("0ms"), "elections-go-on", "crash=1").is_some());
    assert_eq!(can_break(&link("150ms"), "elections-go-on", "crash=1"), None);
}
