//! Differential tests of the memcached model against a real server.

use super::process::{Server, installed};
use super::sequence::{Choices, Clock, assert_most_finished};
use faultline_components::Word;
use faultline_components::memcached::meta;
use faultline_components::memcached::meta::Lease;
use faultline_components::memcached::{Command, Memcached, RELATIVE_SECONDS_MAX, RUN_START_UNIX_SECONDS, Reply};
use faultline_sim::clock::{LocalTime, WallTime};
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpStream;
use std::thread::{scope, sleep};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// Memcached's clock is rounded down to a second and updated once a second, so it can lag by almost two.
const MARGIN: Duration = Duration::from_millis(2_200);

/// A text-protocol connection.
struct Connection {
    reader: BufReader<TcpStream>,
    /// The real Unix time, in seconds, that corresponds to the start of the model's run.
    run_start: i64,
    /// Maps the model's CAS tokens to the server's.
    uniques: BTreeMap<u64, u64>,
}

/// A raw response: the first line, and the value if there is one.
type Response = (String, Option<String>);

impl Connection {
    /// Waits for the next second, so that the run starts at a whole Unix time like the model's.
    fn new(server: &Server) -> Connection {
        let unix = || SystemTime::now().duration_since(UNIX_EPOCH).expect("after 1970");
        let reader = BufReader::new(server.connect());
        sleep(Duration::from_secs(unix().as_secs() + 1).saturating_sub(unix()));
        Connection { reader, run_start: unix().as_secs() as i64, uniques: BTreeMap::new() }
    }

    /// Translates a model expiry time for the real server.
    fn expires(&self, expires: i64) -> i64 {
        if expires > RUN_START_UNIX_SECONDS / 2 { expires - RUN_START_UNIX_SECONDS + self.run_start } else { expires }
    }

    /// Translates a model CAS token. An unknown token maps to one that no item has.
    fn unique(&self, unique: u64) -> u64 {
        self.uniques.get(&unique).copied().unwrap_or(u64::MAX)
    }

    fn send_request(&mut self, command: &Command) -> Response {
        let stored = |verb: &str, key: &Word, value: &Word, expires: i64, more: &str| {
            format!("{verb} {key} 0 {} {}{more}\r\n{value}\r\n", self.expires(expires), value.len())
        };
        let request = match command {
            Command::Set { key, value, expires } => stored("set", key, value, *expires, ""),
            Command::Add { key, value, expires } => stored("add", key, value, *expires, ""),
            Command::Cas { key, value, expires, unique } => {
                stored("cas", key, value, *expires, &format!(" {}", self.unique(*unique)))
            }
            Command::Get { key } => format!("get {key}\r\n"),
            Command::Gets { key } => format!("gets {key}\r\n"),
            Command::Delete { key } => format!("delete {key}\r\n"),
            Command::DeleteUnique { key, unique } => format!("md {key} C{}\r\n", self.unique(*unique)),
        };
        self.reader.get_mut().write_all(request.as_bytes()).expect("the server listens");
        let first = self.line();
        if !first.starts_with("VALUE ") {
            return (first, None);
        }
        let value = self.line();
        assert_eq!(self.line(), "END");
        (first, Some(value))
    }

    /// Sends a meta command, with its value if it has one, and reads the response.
    fn send_raw(&mut self, request: &str) -> Response {
        self.reader.get_mut().write_all(format!("{request}\r\n").as_bytes()).expect("the server listens");
        let first = self.line();
        let value = first.starts_with("VA ").then(|| self.line());
        (first, value)
    }

    fn send_meta(&mut self, command: &meta::Command) -> Response {
        let timed = |letter, seconds: &Option<i64>| seconds.map(|it| format!(" {letter}{it}")).unwrap_or_default();
        let flag = |flag, is_set: &bool| if *is_set { flag } else { "" };
        let request = match command {
            meta::Command::Get { key, vivify, recache } => {
                format!("mg {key} v c{}{}", timed('N', vivify), timed('R', recache))
            }
            meta::Command::Set { key, value, expires, unique, or_stale } => {
                let unique = unique.map(|unique| format!(" C{}", self.unique(unique))).unwrap_or_default();
                format!("ms {key} {} T{expires}{unique}{}\r\n{value}", value.len(), flag(" I", or_stale))
            }
            meta::Command::Delete { key } => format!("md {key}"),
            meta::Command::Invalidate { key, expires, empties } => {
                format!("md {key} I{}{}", timed('T', expires), flag(" x", empties))
            }
        };
        self.send_raw(&request)
    }

    /// As [`Connection::matches_model`], for a meta command.
    fn matches_model_meta(&mut self, reply: &meta::Reply, (first, real_value): &Response) -> bool {
        match reply {
            meta::Reply::Miss => first == "EN",
            meta::Reply::Done => first == "HD",
            meta::Reply::Exists => first == "EX",
            meta::Reply::NotFound => first == "NF",
            meta::Reply::Value { value, unique, is_stale, lease } => {
                let Some(real) = cas_token(first) else { return false };
                let flags = ["W", "Z", "X"].map(|flag| first.split(' ').any(|word| word == flag));
                flags == [*lease == Some(Lease::Won), *lease == Some(Lease::Taken), *is_stale]
                    && real_value.as_deref() == Some(value)
                    && *self.uniques.entry(*unique).or_insert(real) == real
            }
        }
    }

    fn line(&mut self) -> String {
        let mut line = String::new();
        self.reader.read_line(&mut line).expect("a response before the timeout");
        line.trim_end().into()
    }

    /// Whether the real response matches the model's. CAS tokens may differ, but must map consistently.
    fn matches_model(&mut self, reply: &Reply, (first, value): &Response) -> bool {
        let said = |words: &[&str]| words.contains(&first.as_str());
        match reply {
            Reply::Stored => said(&["STORED"]),
            Reply::NotStored => said(&["NOT_STORED"]),
            Reply::Exists => said(&["EXISTS", "EX"]),
            Reply::NotFound => said(&["NOT_FOUND", "NF"]),
            Reply::Deleted => said(&["DELETED", "HD"]),
            Reply::Miss => said(&["END"]),
            Reply::Value(text) => value.as_deref() == Some(text),
            Reply::ValueWithUnique(text, unique) => {
                let real = first.rsplit(' ').next().and_then(|number| number.parse().ok()).expect("an item's number");
                let known = *self.uniques.entry(*unique).or_insert(real);
                value.as_deref() == Some(text) && known == real
            }
        }
    }
}

/// The CAS token in an `mg` response.
fn cas_token(line: &str) -> Option<u64> {
    line.split(' ').find_map(|word| word.strip_prefix('c')?.parse().ok())
}

fn command(choices: &mut Choices, prefix: &str, expiries: &[i64], seen_tokens: &[u64]) -> Command {
    let key = Word::from(format!("{prefix}{}", choices.one_of(&["a", "b"])));
    let value = Word::from(choices.one_of(&["c1.1", "c2.1", "c2.2"]));
    let expires = choices.one_of(expiries);
    // A recently returned CAS token, or an invalid one.
    let recent = choices.below(3) as usize;
    let unique = seen_tokens.iter().rev().nth(recent).copied().unwrap_or(u64::MAX);
    match choices.below(10) {
        0..=2 => Command::Add { key, value, expires },
        3 => Command::Set { key, value, expires },
        4 => Command::Get { key },
        5 | 6 => Command::Gets { key },
        7 => Command::Cas { key, value, expires, unique },
        8 => Command::Delete { key },
        _ => Command::DeleteUnique { key, unique },
    }
}

/// Runs one sequence. Returns false if the machine stalled.
fn sequence(server: &Server, seed: u64, length: u32, expiries: &[i64], wait_ms_max: u64) -> bool {
    let mut real = Connection::new(server);
    let mut choices = Choices::of(seed);
    let clock = Clock::start();
    let mut model = Memcached::started(LocalTime::from_micros(0), WallTime::from_micros(0), 1_000);
    let mut expiry_of = BTreeMap::new();
    let mut seen_tokens = Vec::new();
    for step in 0..length {
        if wait_ms_max > 0 {
            sleep(Duration::from_millis(choices.below(wait_ms_max)));
        }
        let command = command(&mut choices, &format!("{seed}:"), expiries, &seen_tokens);
        let expiry = expiry_of.get(command.key());
        let now = expiry.map_or_else(|| clock.micros(), |expiry| clock.clear_of(&[*expiry], MARGIN));
        let response = real.send_request(&command);
        if !clock.is_certain(now) {
            return false;
        }
        let reply = model.execute(&command, LocalTime::from_micros(now));
        let what = format!("sequence {seed}, step {step}: {command:?}");
        assert!(real.matches_model(&reply, &response), "{what}: {response:?}, but the model returned {reply:?}");
        match (&command, &reply) {
            (
                Command::Set { key, expires, .. }
                | Command::Add { key, expires, .. }
                | Command::Cas { key, expires, .. },
                Reply::Stored,
            ) => match ends(*expires, now) {
                Some(ends) => {
                    expiry_of.insert(key.clone(), ends);
                }
                None => {
                    expiry_of.remove(key);
                }
            },
            (_, Reply::ValueWithUnique(_, unique)) => seen_tokens.push(*unique),
            _ => {}
        }
    }
    true
}

/// When an item expires, in microseconds since the start of the run, if that is in the future.
fn ends(expires: i64, now_micros: u64) -> Option<u64> {
    match expires {
        1..=RELATIVE_SECONDS_MAX => Some(now_micros + expires as u64 * 1_000_000),
        RUN_START_UNIX_SECONDS.. => Some((expires - RUN_START_UNIX_SECONDS) as u64 * 1_000_000),
        _ => None,
    }
}

fn sequences(server: &Server, seeds: std::ops::Range<u64>, length: u32, expiries: &[i64], wait_ms_max: u64) {
    let all = seeds.clone().count();
    let finished = scope(|scope| {
        let run = |seed| scope.spawn(move || sequence(server, seed, length, expiries, wait_ms_max));
        let running: Vec<_> = seeds.map(run).collect();
        running.into_iter().map(|run| run.join().expect("a comparison failed")).filter(|finished| *finished).count()
    });
    assert_most_finished(finished, all);
}

fn start() -> Option<Server> {
    let program = installed("memcached")?;
    // memcached requires `-u` as root, and ignores it otherwise.
    let arguments =
        |port: u16| format!("-l 127.0.0.1 -p {port} -U 0 -u nobody -m 64").split(' ').map(String::from).collect();
    Some(Server::start(&program, arguments))
}

#[test]
fn replies_agree_over_random_sequences_in_which_nothing_expires_later() {
    let Some(server) = start() else { return };
    // Never, in a month, immediately, at a past Unix time, at a distant one.
    let expiries = [0, RELATIVE_SECONDS_MAX, -1, RELATIVE_SECONDS_MAX + 1, RUN_START_UNIX_SECONDS + 90_000];
    sequences(&server, 0..12, 1_000, &expiries, 0);
}

#[test]
fn replies_agree_over_random_sequences_in_which_items_expire() {
    let Some(server) = start() else { return };
    sequences(&server, 100..132, 30, &[0, 3, 4, RUN_START_UNIX_SECONDS + 9], 500);
}

/// The unit tests check the model against the same table.
#[test]
fn the_real_server_matches_the_lease_vectors() {
    let Some(server) = start() else { return };
    let mut real = Connection::new(&server);
    let mut tokens = BTreeMap::new();
    // Maps the table's CAS tokens to real ones. Versions differ in how many they skip.
    let mut numbers: BTreeMap<(String, String), u64> = BTreeMap::new();
    let table = csv::Reader::from_reader(include_str!("../vectors/data/memcached_leases.csv").as_bytes());
    for line in table.into_deserialize() {
        let [case, who, command, expected, _]: [String; 5] = line.expect("five fields");
        let token = tokens.get(&who).map(u64::to_string).unwrap_or_default();
        let (mut first, value) =
            real.send_raw(&command.replace(&format!("<cas of {who}>"), &token).replace(" / ", "\r\n"));
        if let Some((number, name)) = cas_token(&first).zip(expected.split(' ').find(|word| word.starts_with("c<"))) {
            tokens.insert(who, number);
            let is_new = numbers.values().all(|known| *known < number);
            match numbers.insert((case.clone(), name.to_owned()), number) {
                Some(known) => assert_eq!(number, known, "{case}: {command}"),
                None => assert!(is_new, "{case}: {command}"),
            }
            first = first.replace(&format!("c{number}"), name);
        }
        assert_eq!(format!("{first} {}", value.unwrap_or_default()).trim_end(), expected, "{case}: {command}");
    }
}

/// Nothing expires during the test, and every recache threshold is far from every TTL.
fn meta_command(choices: &mut Choices, prefix: &str, seen_tokens: &[u64], may_empty: bool) -> meta::Command {
    let key = Word::from(format!("{prefix}{}", choices.one_of(&["a", "b"])));
    let expires = choices.one_of(&[0, 1_000, 3_000]);
    match choices.below(10) {
        0..=4 => {
            let recache = choices.one_of(&[None, None, Some(2_000), Some(4_000)]);
            meta::Command::Get { key, vivify: choices.one_of(&[None, Some(expires)]), recache }
        }
        5..=7 => {
            let recent = seen_tokens.iter().rev().nth(choices.below(4) as usize).copied().unwrap_or(u64::MAX);
            let unique = choices.one_of(&[None, Some(recent), Some(recent), Some(u64::MAX)]);
            let value = Word::from(choices.one_of(&["v0", "v1", "v2"]));
            meta::Command::Set { key, value, expires, unique, or_stale: choices.below(2) == 0 }
        }
        8 => meta::Command::Delete { key },
        _ => {
            let empties = may_empty && choices.below(2) == 0;
            meta::Command::Invalidate { key, expires: choices.one_of(&[None, Some(expires)]), empties }
        }
    }
}

#[test]
fn leases_agree_over_random_sequences_among_classic_commands() {
    let Some(server) = start() else { return };
    let mut real = Connection::new(&server);
    let now = LocalTime::from_micros(0);
    let may_empty = real.send_raw("md absent I x").0 == "NF";
    if !may_empty {
        // The test still runs, so it is not skipped. Not `eprintln!`: the runner hides what a passing test prints.
        let _ = std::io::stderr().write_all(b"note: this memcached has no x flag for md; the sequences leave it out\n");
    }
    let mut model = Memcached::started(now, WallTime::from_micros(0), 1_000);
    for seed in 200..206 {
        let mut choices = Choices::of(seed);
        let prefix = format!("{seed}:");
        let mut seen_tokens = Vec::new();
        for step in 0..1_000 {
            if choices.below(8) == 0 {
                let command = command(&mut choices, &prefix, &[0, 1_000], &seen_tokens);
                let response = real.send_request(&command);
                let reply = model.execute(&command, now);
                assert!(
                    real.matches_model(&reply, &response),
                    "{seed}, step {step}: {command:?}: {response:?}, not {reply:?}"
                );
                continue;
            }
            let command = meta_command(&mut choices, &prefix, &seen_tokens, may_empty);
            let response = real.send_meta(&command);
            let reply = model.execute_meta(&command, now);
            assert!(
                real.matches_model_meta(&reply, &response),
                "{seed}, step {step}: {command:?}: {response:?}, not {reply:?}"
            );
            if let meta::Reply::Value { unique, .. } = reply {
                seen_tokens.push(unique);
            }
        }
    }
}
