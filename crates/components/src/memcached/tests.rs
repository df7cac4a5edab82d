//! Unit tests of the memcached model. `tests/conformance` compares it with a real server.

use super::*;
use faultline_testkit::table;
use std::collections::BTreeMap;

fn at(millis: u64) -> LocalTime {
    LocalTime::from_micros(millis * 1_000)
}

fn fresh() -> Memcached {
    Memcached::started(at(300), WallTime::from_micros(300_000), 3)
}

fn word(text: &str) -> Word {
    Word::from(text)
}

fn add(memcached: &mut Memcached, key: &str, expires: i64, now: u64) -> Reply {
    memcached.execute(&Command::Add { key: word(key), value: word("a"), expires }, at(now))
}

#[test]
fn items_expire_on_a_tick_up_to_a_second_early() {
    let mut memcached = fresh();
    // Ticks are at 1,300 ms, 2,300 ms …
    assert_eq!(add(&mut memcached, "k", 1, 1_299), Reply::Stored);
    assert_eq!(memcached.left("k", at(1_299)), Some(Span::millis(1)));
    assert_eq!(add(&mut memcached, "k", 1, 1_300), Reply::Stored, "one millisecond later it is gone");
    assert_eq!(add(&mut memcached, "k", 1, 2_299), Reply::NotStored);
    assert_eq!(add(&mut memcached, "k", 0, 2_300), Reply::Stored);
    assert_eq!(add(&mut memcached, "k", 0, 1_000_000_000), Reply::NotStored, "0 is never");
}

#[test]
fn expiry_above_thirty_days_is_a_unix_timestamp() {
    let mut memcached = fresh();
    assert_eq!(add(&mut memcached, "days", RELATIVE_SECONDS_MAX, 300), Reply::Stored);
    assert_eq!(add(&mut memcached, "days", 0, 300), Reply::NotStored);
    assert_eq!(add(&mut memcached, "more", RELATIVE_SECONDS_MAX + 1, 300), Reply::Stored);
    assert_eq!(add(&mut memcached, "more", 0, 300), Reply::Stored, "31 days is 1970, long past");
    assert_eq!(add(&mut memcached, "unix", RUN_START_UNIX_SECONDS + 10, 300), Reply::Stored);
    assert_eq!(add(&mut memcached, "unix", 0, 10_299), Reply::NotStored);
    assert_eq!(add(&mut memcached, "unix", 0, 10_300), Reply::Stored);
}

#[test]
fn cas_rejects_a_modified_item() {
    let mut memcached = fresh();
    let key = word("k");
    let set = |value: &str| Command::Set { key: key.clone(), value: word(value), expires: 0 };
    assert_eq!(memcached.execute(&set("a"), at(400)), Reply::Stored);
    let gets = Command::Gets { key: key.clone() };
    let Reply::ValueWithUnique(_, unique) = memcached.execute(&gets, at(400)) else { panic!("it was stored") };
    assert_eq!(memcached.execute(&set("b"), at(400)), Reply::Stored);
    let delete = |unique| Command::DeleteUnique { key: key.clone(), unique };
    assert_eq!(memcached.execute(&delete(unique), at(400)), Reply::Exists, "another has stored since");
    let cas = |unique| Command::Cas { key: key.clone(), value: word("c"), expires: -1, unique };
    assert_eq!(memcached.execute(&cas(unique), at(400)), Reply::Exists);
    assert_eq!(memcached.execute(&cas(unique + 1), at(400)), Reply::Stored);
    assert_eq!(memcached.execute(&gets, at(400)), Reply::Miss, "a negative expiry time is over at once");
    assert_eq!(memcached.execute(&delete(unique), at(400)), Reply::NotFound);
}

#[test]
fn lru_item_is_evicted_regardless_of_ttl() {
    let mut memcached = fresh();
    for key in ["a", "b", "c"] {
        assert_eq!(add(&mut memcached, key, 0, 400), Reply::Stored);
    }
    assert_eq!(memcached.execute(&Command::Get { key: word("a") }, at(400)), Reply::Value(word("a")));
    assert_eq!(add(&mut memcached, "d", 0, 400), Reply::Stored);
    let there = |key| memcached.peek(key, at(400)).is_some();
    assert_eq!(["a", "b", "c", "d"].map(there), [true, false, true, true]);
    assert!(memcached.evict("a") && !memcached.evict("a"));
}

/// Parses a line of the table; `token` is its sender's last CAS value.
fn meta_command(line: &str, token: Option<u64>) -> meta::Command {
    let (line, value) = line.split_once(" / ").unwrap_or((line, ""));
    let words: Vec<&str> = line.split(' ').collect();
    let flag = |letter| words[2..].iter().find_map(|word| word.strip_prefix::<char>(letter));
    let seconds = |letter| flag(letter).map(|seconds| seconds.parse().unwrap());
    let key = word(words[1]);
    let invalidates = flag('I').is_some();
    match words[0] {
        "mg" => meta::Command::Get { key, vivify: seconds('N'), recache: seconds('R') },
        "ms" => {
            let expires = seconds('T').unwrap_or(0);
            let unique = flag('C').and(token);
            meta::Command::Set { key, value: word(value), expires, unique, or_stale: invalidates }
        }
        _ if invalidates => meta::Command::Invalidate { key, expires: seconds('T'), empties: flag('x').is_some() },
        _ => meta::Command::Delete { key },
    }
}

/// Formats a response as in the table, with CAS values relative to `first`.
fn written(reply: &meta::Reply, first: u64) -> String {
    match reply {
        meta::Reply::Value { value, unique, is_stale, lease } => {
            let number = if *unique == first { "x".to_owned() } else { format!("x+{}", unique - first) };
            let flags = [
                (*lease == Some(meta::Lease::Taken), " Z"),
                (*is_stale, " X"),
                (*lease == Some(meta::Lease::Won), " W"),
            ];
            let flags: String = flags.iter().filter(|(is_set, _)| *is_set).map(|(_, flag)| *flag).collect();
            format!("VA {} c<{number}>{flags} {value}", value.len()).trim_end().into()
        }
        meta::Reply::Miss => "EN".into(),
        meta::Reply::Done => "HD".into(),
        meta::Reply::Exists => "EX".into(),
        meta::Reply::NotFound => "NF".into(),
    }
}

#[test]
fn lease_responses_match_a_real_memcached() {
    let lines = table(include_str!("../../../../tests/vectors/data/memcached_leases.csv"));
    assert_eq!(lines.len(), 33);
    let mut memcached = fresh();
    let mut tokens = BTreeMap::new();
    let mut firsts = BTreeMap::new();
    for [case, who, command, expected, _] in lines {
        let reply = memcached.execute_meta(&meta_command(&command, tokens.get(&who).copied()), at(400));
        if let meta::Reply::Value { unique, .. } = reply {
            tokens.insert(who, unique);
            firsts.entry(case.clone()).or_insert(unique);
        }
        assert_eq!(written(&reply, firsts.get(&case).copied().unwrap_or(0)), expected, "{case}: {command}");
    }
}

#[test]
fn a_lease_ends_with_its_item_and_an_emptied_item_grants_a_new_one() {
    let mut memcached = fresh();
    let mut parameters = |line, now| written(&memcached.execute_meta(&meta_command(line, Some(1)), at(now)), 1);
    assert_eq!(parameters("mg k v c N10", 400), "VA 0 c<x> W");
    assert_eq!(parameters("mg k v c N10", 10_299), "VA 0 c<x> Z");
    assert_eq!(parameters("ms k 2 T60 C / v0", 10_300), "NF");
    assert_eq!(parameters("ms k 2 T60 / v1", 10_300), "HD");
    assert_eq!(parameters("md k I T5 x", 10_300), "HD");
    assert_eq!(parameters("mg k v c", 15_299), "VA 0 c<x+2> X W");
    assert_eq!(parameters("mg k v c", 15_300), "EN");
}
