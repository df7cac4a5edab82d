//! Differential tests of the Redis models against a real server. The Rust component runs every case, and the language's
//! `Redis` the commands that it has.

mod commands;
mod containers;
mod late_requests;
mod model;
mod program;
mod resp;

use super::process::{Folder, Server, installed};
use super::sequence::{Choices, Clock, assert_most_finished};
use commands::{KeySpace, keys};
use faultline_components::redis::Command;
use faultline_components::redis::log::Persistence;
use faultline_components::redis::message::Message;
use faultline_components::redis::script::Script;
use faultline_sim::trace::NodeId;
use model::{CLIENT, Model, Sent};
use program::Recording;
use resp::{Connection, Response, matches_model, words};
use std::collections::BTreeSet;
use std::iter::repeat_with;
use std::path::Path;
use std::thread::{scope, sleep};
use std::time::Duration;

const MARGIN: Duration = Duration::from_millis(100);
/// A call takes a few milliseconds in a program, which must keep up with the recorded times.
const CALL_TIME: Duration = Duration::from_millis(10);
const SUBSCRIBER: NodeId = NodeId(11);

fn start(program: &Path, folder: &Folder, more: &[&str]) -> Server {
    let server = Server::start(program, |port| {
        let folder = folder.0.to_string_lossy().into_owned();
        let mut arguments = vec!["--port".into(), port.to_string(), "--dir".into(), folder];
        arguments.extend(["--bind", "127.0.0.1", "--save", "", "--repl-diskless-sync-delay", "0"].map(String::from));
        arguments.extend(more.iter().map(ToString::to_string));
        arguments
    });
    // Redis accepts connections before it has loaded its AOF.
    let mut connection = Connection::new(server.connect());
    while connection.call_raw(&["PING"]) != Response::Simple("PONG".into()) {
        sleep(Duration::from_millis(10));
    }
    server
}

#[derive(Clone, Copy)]
struct Workload {
    length: u32,
    /// The TTLs to choose from, in milliseconds.
    expiries: &'static [i64],
    wait_ms_max: u64,
    /// Whether to use only the commands that both implementations have, and to compare both.
    is_shared: bool,
}

/// Runs one sequence with a subscriber. Returns false if the machine stalled.
fn sequence(server: &Server, seed: u64, Workload { length, expiries, wait_ms_max, is_shared }: Workload) -> bool {
    let mut recording = Recording::default();
    let key_space = KeySpace { prefix: format!("{seed}:") };
    let mut real = Connection::new(server.connect());
    let mut listener = Connection::new(server.connect());
    let mut choices = Choices::of(seed);
    let clock = Clock::start();
    let mut model = Model::new(NodeId(0), Persistence::None, None);
    model.start(0);
    let subscribe = Command::Subscribe { channel: key_space.word("channel") };
    let (reply, _) = model.send_request(clock.micros(), SUBSCRIBER, &subscribe);
    let response = listener.send_request(&words(&subscribe));
    assert!(
        matches_model(&subscribe, &reply, &response),
        "{subscribe:?}: {response:?}, but the model returned {reply:?}"
    );
    for step in 0..length {
        if wait_ms_max > 0 {
            sleep(Duration::from_millis(choices.below(wait_ms_max)));
        }
        if is_shared {
            sleep(CALL_TIME);
        }
        let mut commands = repeat_with(|| key_space.command(&mut choices, expiries));
        let command = commands.find(|command| !is_shared || program::call(command).is_some()).expect("endless");
        let expiries: Vec<u64> = keys(&command).iter().filter_map(|key| model.expiry(key)).collect();
        let now = clock.clear_of(&expiries, MARGIN);
        let response = real.send_request(&words(&command));
        if !clock.is_certain(now) {
            return false;
        }
        recording.push(now, "redis", &command, &response);
        let (reply, sent) = model.send_request(now, CLIENT, &command);
        let what = format!("sequence {seed}, step {step}: {command:?}");
        assert!(matches_model(&command, &reply, &response), "{what}: {response:?}, but the model returned {reply:?}");
        for Sent { to, message } in sent {
            let Message::Published { channel, text } = message else { panic!("{what}: sent {message:?}") };
            let pushed = Response::Array(["message", &channel, &text].map(|word| Response::Text(word.into())).to_vec());
            assert_eq!((to, listener.response()), (SUBSCRIBER, pushed), "{what}");
        }
    }
    // A sentinel: any extra message from the real server would arrive before it.
    let end = Command::Publish { channel: key_space.word("channel"), text: "end".into() };
    real.send_request(&words(&end));
    let Response::Array(last) = listener.response() else { panic!("sequence {seed}: no message") };
    assert_eq!(last.last(), Some(&Response::Text("end".into())), "sequence {seed}: the model did not publish this");
    if is_shared {
        recording.assert_conforms("redis = Redis()", &[]);
    }
    true
}

/// Runs sequences in parallel: their keys are disjoint, and they mostly sleep.
fn sequences(seeds: std::ops::Range<u64>, workload: Workload) {
    let Some(program) = installed("redis-server") else { return };
    let folder = Folder::new();
    let server = &start(&program, &folder, &["--appendonly", "no"]);
    let all = seeds.clone().count();
    let finished = scope(|scope| {
        let run = |seed| scope.spawn(move || sequence(server, seed, workload));
        let running: Vec<_> = seeds.map(run).collect();
        running.into_iter().map(|run| run.join().expect("a comparison failed")).filter(|finished| *finished).count()
    });
    assert_most_finished(finished, all);
}

#[test]
fn replies_agree_over_random_sequences_in_which_nothing_expires() {
    sequences(0..12, Workload { length: 1_000, expiries: &[30_000, 600_000, 0, -1], wait_ms_max: 0, is_shared: false });
}

#[test]
fn replies_agree_over_random_sequences_in_which_keys_expire() {
    sequences(100..124, Workload { length: 60, expiries: &[250, 400, 700], wait_ms_max: 150, is_shared: false });
}

#[test]
fn both_implementations_agree_with_the_server_on_their_shared_commands() {
    let expiries = &[250, 400, 700, 30_000, 0, -1];
    sequences(200..224, Workload { length: 60, expiries, wait_ms_max: 100, is_shared: true });
}

fn set(key: &str, value: &str, expires_ms: Option<i64>) -> Command {
    Command::Set { key: key.into(), value: value.into(), only_new: false, expires_ms }
}

/// Retries a comparison until the machine does not stall. `compare` returns `None` if a stall made the server's time
/// uncertain.
fn retry_on_stall(compare: impl Fn() -> Option<()>) {
    const TRIES_MAX: usize = 5;
    let found = (0..TRIES_MAX).find_map(|_| compare());
    assert!(found.is_some(), "this machine stalled in each of {TRIES_MAX} tries");
}

#[test]
fn a_restart_restores_the_aof_without_extending_ttls() {
    let Some(program) = installed("redis-server") else { return };
    for (persistence, appendonly, appendfsync) in [
        (Persistence::None, "no", "no"),
        (Persistence::WhenItComes, "yes", "no"),
        (Persistence::EverySecond, "yes", "everysec"),
        (Persistence::Always, "yes", "always"),
    ] {
        let more = ["--appendonly", appendonly, "--appendfsync", appendfsync];
        retry_on_stall(|| restart(&program, persistence, &more));
    }
}

/// Compares the state after a restart.
fn restart(program: &Path, persistence: Persistence, more: &[&str]) -> Option<()> {
    let folder = Folder::new();
    let mut server = start(program, &folder, more);
    let mut model = Model::new(NodeId(0), persistence, None);
    let mut comparison = Comparison::start();
    let clock = comparison.clock;
    model.start(0);
    let hash = Command::Hincrby { key: "hash".into(), field: "c1:1".into(), by: 2 };
    let mut real = Connection::new(server.connect());
    for command in [set("stays", "1", None), set("goes", "2", Some(300)), set("long", "3", Some(60_000)), hash] {
        comparison.send(&mut real, &mut model, &command)?;
    }
    wait_for_aof_write(&mut real);
    drop(server);
    let crashed_ms = clock.micros() / 1_000;
    let unsynced = model.node.unsynced();
    // A process crash: unsynced writes survive in the page cache.
    model.node().crash(unsynced);
    sleep(Duration::from_millis(500));
    server = start(program, &folder, more);
    model.start(clock.micros());
    let mut real = Connection::new(server.connect());
    let get = |key: &str| Command::Get { key: key.into() };
    let left = Command::Pttl { key: "long".into() };
    let field = Command::Hget { key: "hash".into(), field: "c1:1".into() };
    for command in [get("stays"), get("goes"), left, field] {
        comparison.send(&mut real, &mut model, &command)?;
    }
    let redis = if persistence == Persistence::None { "redis = Redis()" } else { "redis = Redis(persist=True)" };
    let faults = [format!("crash=redis@{}ms", crashed_ms + 100), format!("restart=redis@{}ms", crashed_ms + 400)];
    comparison.recording.assert_conforms(redis, &faults);
    Some(())
}

#[test]
fn a_replica_is_read_only_and_misses_writes_after_failover() {
    let Some(program) = installed("redis-server") else { return };
    retry_on_stall(|| failover(&program));
}

fn failover(program: &Path) -> Option<()> {
    let folders = [Folder::new(), Folder::new()];
    let mut comparison = Comparison::start();
    let clock = comparison.clock;
    let servers = [0, 1].map(|index| start(program, &folders[index], &["--appendonly", "no"]));
    let mut real = [0, 1].map(|index: usize| Connection::new(servers[index].connect()));
    let ids = [NodeId(0), NodeId(1)];
    let mut models = [Model::new(ids[0], Persistence::None, None), Model::new(ids[1], Persistence::None, Some(ids[0]))];
    models[0].start(0);
    // A new replica starts with a full resynchronization.
    let [master, replica] = &mut models;
    comparison.send(&mut real[0], master, &set("before", "1", Some(60_000)))?;
    let request = replica.start(clock.micros());
    let everything = master.receive(clock.micros(), ids[1], &request[0].message);
    replica.receive(clock.micros(), ids[0], &everything[0].message);
    let port = servers[0].address.port().to_string();
    assert_eq!(real[1].call_raw(&["REPLICAOF", "127.0.0.1", &port]), Response::Simple("OK".into()));
    wait_for_replica(&mut real[0]);
    comparison.send(&mut real[1], replica, &Command::Get { key: "before".into() })?;
    comparison.send(&mut real[1], replica, &Command::Pttl { key: "before".into() })?;
    // Later writes are replicated with their expiry times.
    let enter = Script::Enter { key: "lock".into(), owner: "c1:1".into(), milliseconds: 400, counter: None };
    for change in comparison.send(&mut real[0], master, &Command::Eval(enter.clone()))? {
        replica.receive(clock.micros(), ids[0], &change.message);
    }
    wait_for_replica(&mut real[0]);
    let field = Command::Hget { key: "lock".into(), field: "c1:1".into() };
    comparison.send(&mut real[1], replica, &field)?;
    for refused in [
        set("lock", "x", None),
        Command::Del { key: "nothing".into() },
        Command::Incr { key: "lock".into() },
        Command::Pexpire { key: "nothing".into(), milliseconds: 5 },
        Command::Hdel { key: "lock".into(), field: "c2:1".into() },
        Command::Eval(enter.clone()),
        Command::Eval(Script::DeleteIfMine { key: "nothing".into(), token: "t".into() }),
    ] {
        comparison.send(&mut real[1], replica, &refused)?;
    }
    // The replica hides an expired key by its own clock, without a DEL from the master.
    sleep(Duration::from_millis(600));
    comparison.send(&mut real[1], replica, &field)?;
    // In the language, a failover also demotes the old primary, as Sentinel does, so its comparison ends here.
    comparison.recording.assert_conforms("redis = Redis()\nreplica = Redis(replica_of=redis)", &[]);
    // Once promoted, it accepts writes and no longer receives the old master's.
    assert_eq!(real[1].call_raw(&["REPLICAOF", "NO", "ONE"]), Response::Simple("OK".into()));
    let sent = replica.turn(clock.micros(), |node, now, effects| {
        assert!(node.on_custom_fault(now, "failover", &[], effects));
    });
    let notified: BTreeSet<NodeId> = sent.iter().map(|sent| sent.to).collect();
    assert_eq!(notified, BTreeSet::from([CLIENT, ids[0]]));
    comparison.send(&mut real[0], master, &set("late", "1", Some(60_000)))?;
    comparison.send(&mut real[1], replica, &Command::Get { key: "late".into() })?;
    comparison.send(&mut real[1], replica, &Command::Eval(enter))?;
    assert!(replica.entry("lock", clock.micros()).is_some());
    Some(())
}

/// Compares single commands, and records them for the language's `Redis`.
struct Comparison {
    clock: Clock,
    recording: Recording,
}

impl Comparison {
    fn start() -> Comparison {
        Comparison { clock: Clock::start(), recording: Recording::default() }
    }

    /// Sends a command to both and compares the replies. Returns the model's other messages, or `None` if the machine
    /// stalled.
    #[track_caller]
    fn send(&mut self, real: &mut Connection, model: &mut Model, command: &Command) -> Option<Vec<Sent>> {
        sleep(CALL_TIME);
        let now = self.clock.micros();
        let response = real.send_request(&words(command));
        if !self.clock.is_certain(now) {
            return None;
        }
        self.recording.push(now, ["redis", "replica"][model.me.index()], command, &response);
        let (reply, sent) = model.send_request(now, CLIENT, command);
        assert!(
            matches_model(command, &reply, &response),
            "{command:?}: {response:?}, but the model returned {reply:?}"
        );
        Some(sent)
    }
}

/// Waits until the AOF buffer is written. With `everysec`, Redis replies first and postpones the write for up to two
/// seconds while an earlier fsync is in progress (`flushAppendOnlyFile` in aof.c).
fn wait_for_aof_write(server: &mut Connection) {
    for _ in 0..200 {
        let Response::Text(info) = server.call_raw(&["INFO", "persistence"]) else { panic!("no information") };
        let waiting = info.lines().find_map(|line| line.strip_prefix("aof_buffer_length:"));
        if waiting.is_none_or(|bytes| bytes == "0") {
            return;
        }
        sleep(Duration::from_millis(50));
    }
    panic!("the append-only file is not written");
}

/// Waits until the replica has caught up.
fn wait_for_replica(master: &mut Connection) {
    for _ in 0..200 {
        if master.call_raw(&["WAIT", "1", "1000"]) == Response::Integer(1) {
            return;
        }
        sleep(Duration::from_millis(50));
    }
    panic!("the real replica did not catch up");
}
