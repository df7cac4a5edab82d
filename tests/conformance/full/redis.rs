//! Differential tests of the Redis model against a real server.

use super::process::{Folder, Server, installed};
use super::resp::{Connection, Response, matches_model, words};
use super::sequence::{Choices, Clock, assert_most_finished};
use faultline::protocols::components::Word;
use faultline::protocols::components::redis::log::Persistence;
use faultline::protocols::components::redis::message::Message;
use faultline::protocols::components::redis::script::Script;
use faultline::protocols::components::redis::server::{Server as Role, Setup};
use faultline::protocols::components::redis::{Command, Entry, Reply};
use faultline::sim::clock::{LocalTime, WallTime};
use faultline::sim::node::{Node, look, process};
use faultline::sim::role::{Effect, Now};
use faultline::sim::time::Span;
use faultline::sim::trace::NodeId;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;
use std::thread::{scope, sleep};
use std::time::Duration;

const MARGIN: Duration = Duration::from_millis(100);
const CLIENT: NodeId = NodeId(10);
const SUBSCRIBER: NodeId = NodeId(11);

/// The same role that protocols use, with its effects applied immediately.
struct Model {
    node: Arc<dyn Node>,
    me: NodeId,
    asked: u32,
}

/// A message sent by the model.
struct Sent {
    to: NodeId,
    message: Message,
}

impl Model {
    fn new(me: NodeId, persistence: Persistence, master: Option<NodeId>) -> Model {
        let node =
            process::<Role<Message>>(Setup { persistence, master, clients: vec![CLIENT], restart_delay: Span::ZERO });
        Model { node, me, asked: 0 }
    }

    fn node(&mut self) -> &mut dyn Node {
        Arc::get_mut(&mut self.node).expect("the node is not shared")
    }

    /// Runs one handler, applies its writes and fsyncs, and returns the messages that it sent.
    fn turn(&mut self, micros: u64, act: impl FnOnce(&mut dyn Node, Now, &mut Vec<Effect>)) -> Vec<Sent> {
        let wall = WallTime::from_micros(micros as i64);
        let now = Now { me: self.me, monotonic: LocalTime::from_micros(micros), wall, seed: 0 };
        let (mut sent, mut effects) = (Vec::new(), Vec::new());
        act(self.node(), now, &mut effects);
        for effect in effects {
            match effect {
                Effect::Write { record } => self.node().write(&*record),
                Effect::Fsync => {
                    let count = self.node.unsynced();
                    self.node().synced(now, count, &mut Vec::new());
                }
                Effect::Send { to, payload, .. } => {
                    let message = payload.get::<Message>().expect("its own message").clone();
                    sent.push(Sent { to, message });
                }
                Effect::Set { .. } | Effect::Cancel { .. } => {}
            }
        }
        sent
    }

    fn start(&mut self, micros: u64) -> Vec<Sent> {
        self.turn(micros, |node, now, effects| node.start(now, effects))
    }

    fn receive(&mut self, micros: u64, from: NodeId, message: &Message) -> Vec<Sent> {
        self.turn(micros, |node, now, effects| node.receive(now, from, message, effects))
    }

    /// Executes a client command. Returns the reply and any other messages sent.
    fn send_request(&mut self, micros: u64, from: NodeId, command: &Command) -> (Reply, Vec<Sent>) {
        self.asked += 1;
        let number = self.asked;
        let mut sent = self.receive(micros, from, &Message::Ask { number, command: command.clone() });
        let is_answer = |sent: &Sent| matches!(&sent.message, Message::Answer { number: of, .. } if *of == number);
        let at = sent.iter().position(is_answer).expect("every command is answered");
        let Message::Answer { reply, .. } = sent.remove(at).message else { unreachable!("it is an answer") };
        (reply, sent)
    }

    fn entry(&self, key: &str, micros: u64) -> Option<Entry> {
        let (role, _) = look::<Role<Message>>(&*self.node)?;
        role?.keys().get(key, WallTime::from_micros(micros as i64)).cloned()
    }

    /// A key's expiry time in microseconds, even if it has just passed.
    fn expiry(&self, key: &str) -> Option<u64> {
        // Read at the earliest time, when nothing has expired.
        let entry = look::<Role<Message>>(&*self.node)?.0?.keys().get(key, WallTime::from_micros(i64::MIN)).cloned();
        u64::try_from(entry?.expires?.as_micros()).ok()
    }
}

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

/// A small key space, so that commands conflict. The prefix isolates sequences from each other.
struct KeySpace {
    prefix: String,
}

impl KeySpace {
    fn word(&self, name: &str) -> Word {
        format!("{}{name}", self.prefix).into()
    }

    /// A random command; expiry times are drawn from `expiries`, in milliseconds.
    fn command(&self, choices: &mut Choices, expiries: &[i64]) -> Command {
        let key = self.word(choices.one_of(&["a", "a", "b", "counter"]));
        let token = Word::from(choices.one_of(&["t1", "t2", "7", "9223372036854775807"]));
        let owner = Word::from(choices.one_of(&["c1:1", "c2:1"]));
        let milliseconds = choices.one_of(expiries);
        match choices.below(23) {
            0..=2 => Command::Set { key, value: token, only_new: true, expires_ms: Some(milliseconds) },
            3 => Command::Set { key, value: token, only_new: choices.below(2) == 0, expires_ms: None },
            4 => Command::Get { key },
            5 => Command::Del { key },
            6 => Command::Exists { key },
            7 => Command::Pttl { key },
            8 => Command::Pexpire { key, milliseconds },
            9 => Command::Incr { key },
            10 => Command::Hincrby { key, field: owner, by: choices.one_of(&[1, -1, i64::MAX]) },
            11 => Command::Hexists { key, field: owner },
            12 => Command::Hget { key, field: owner },
            13 => Command::Hdel { key, field: owner },
            14 => Command::Publish { channel: self.word("channel"), text: token },
            21 => Command::Hset { key, fields: vec![(owner, 3), ("c3:1".into(), -1)] },
            22 => Command::Hgetall { key },
            number => Command::Eval(self.script(choices, number, key, owner, token, milliseconds)),
        }
    }

    fn script(
        &self,
        choices: &mut Choices,
        number: u64,
        key: Word,
        owner: Word,
        token: Word,
        milliseconds: i64,
    ) -> Script {
        let counter = self.word("counter");
        match number {
            15 => Script::DeleteIfMine { key, token },
            16 => Script::ExpireIfMine { key, token, milliseconds },
            17 => Script::SetWithFence { key, token, milliseconds, counter },
            18 => {
                let counter = (choices.below(2) == 0).then_some(counter);
                Script::Enter { key, owner, milliseconds, counter }
            }
            19 => Script::Leave {
                key,
                owner,
                milliseconds,
                channel: self.word("channel"),
                latch: self.word(choices.one_of(&["l1", "l2", "l3"])),
                latch_milliseconds: milliseconds,
            },
            _ => Script::Renew { key, owner, milliseconds },
        }
    }
}

/// The keys that a command touches.
fn keys(command: &Command) -> Vec<Word> {
    match command {
        Command::Set { key, .. }
        | Command::Get { key }
        | Command::Del { key }
        | Command::Exists { key }
        | Command::Pttl { key }
        | Command::Pexpire { key, .. }
        | Command::Incr { key }
        | Command::Hincrby { key, .. }
        | Command::Hset { key, .. }
        | Command::Hgetall { key }
        | Command::Hexists { key, .. }
        | Command::Hget { key, .. }
        | Command::Hdel { key, .. } => vec![key.clone()],
        Command::Eval(script) => script.arguments().0,
        Command::Publish { .. } | Command::Subscribe { .. } | Command::Unsubscribe { .. } | Command::Wait { .. } => {
            Vec::new()
        }
    }
}

/// Runs one sequence with a subscriber. Returns false if the machine stalled.
fn sequence(server: &Server, seed: u64, length: u32, expiries: &[i64], wait_ms_max: u64) -> bool {
    let key_space = KeySpace { prefix: format!("{seed}:") };
    let (mut real, mut listener) = (Connection::new(server.connect()), Connection::new(server.connect()));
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
        let command = key_space.command(&mut choices, expiries);
        let expiries: Vec<u64> = keys(&command).iter().filter_map(|key| model.expiry(key)).collect();
        let now = clock.clear_of(&expiries, MARGIN);
        let response = real.send_request(&words(&command));
        if !clock.is_certain(now) {
            return false;
        }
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
    true
}

/// Runs sequences in parallel: their keys are disjoint, and they mostly sleep.
fn sequences(server: &Server, seeds: std::ops::Range<u64>, length: u32, expiries: &[i64], wait_ms_max: u64) {
    let all = seeds.clone().count();
    let finished = scope(|scope| {
        let run = |seed| scope.spawn(move || sequence(server, seed, length, expiries, wait_ms_max));
        let running: Vec<_> = seeds.map(run).collect();
        running.into_iter().map(|run| run.join().expect("a comparison failed")).filter(|finished| *finished).count()
    });
    assert_most_finished(finished, all);
}

#[test]
fn replies_agree_over_random_sequences_in_which_nothing_expires() {
    let Some(program) = installed("redis-server") else { return };
    let folder = Folder::new();
    let server = start(&program, &folder, &["--appendonly", "no"]);
    sequences(&server, 0..12, 1_000, &[30_000, 600_000, 0, -1], 0);
}

#[test]
fn replies_agree_over_random_sequences_in_which_keys_expire() {
    let Some(program) = installed("redis-server") else { return };
    let folder = Folder::new();
    let server = start(&program, &folder, &["--appendonly", "no"]);
    sequences(&server, 100..124, 60, &[250, 400, 700], 150);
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
    let (mut model, clock) = (Model::new(NodeId(0), persistence, None), Clock::start());
    model.start(0);
    let hash = Command::Hincrby { key: "hash".into(), field: "c1:1".into(), by: 2 };
    let mut real = Connection::new(server.connect());
    for command in [set("stays", "1", None), set("goes", "2", Some(300)), set("long", "3", Some(60_000)), hash] {
        compare_replies(&mut real, &mut model, clock, &command)?;
    }
    wait_for_aof_write(&mut real);
    drop(server);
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
        compare_replies(&mut real, &mut model, clock, &command)?;
    }
    Some(())
}

#[test]
fn a_replica_is_read_only_and_misses_writes_after_failover() {
    let Some(program) = installed("redis-server") else { return };
    retry_on_stall(|| failover(&program));
}

fn failover(program: &Path) -> Option<()> {
    let (folders, clock) = ([Folder::new(), Folder::new()], Clock::start());
    let servers = [0, 1].map(|index| start(program, &folders[index], &["--appendonly", "no"]));
    let mut real = [0, 1].map(|index: usize| Connection::new(servers[index].connect()));
    let ids = [NodeId(0), NodeId(1)];
    let mut models = [Model::new(ids[0], Persistence::None, None), Model::new(ids[1], Persistence::None, Some(ids[0]))];
    models[0].start(0);
    // A new replica starts with a full resynchronization.
    let [master, replica] = &mut models;
    compare_replies(&mut real[0], master, clock, &set("before", "1", Some(60_000)))?;
    let request = replica.start(clock.micros());
    let everything = master.receive(clock.micros(), ids[1], &request[0].message);
    replica.receive(clock.micros(), ids[0], &everything[0].message);
    let port = servers[0].address.port().to_string();
    assert_eq!(real[1].call_raw(&["REPLICAOF", "127.0.0.1", &port]), Response::Simple("OK".into()));
    wait_for_replica(&mut real[0]);
    compare_replies(&mut real[1], replica, clock, &Command::Get { key: "before".into() })?;
    compare_replies(&mut real[1], replica, clock, &Command::Pttl { key: "before".into() })?;
    // Later writes are replicated with their expiry times.
    let enter = Script::Enter { key: "lock".into(), owner: "c1:1".into(), milliseconds: 400, counter: None };
    for change in compare_replies(&mut real[0], master, clock, &Command::Eval(enter.clone()))? {
        replica.receive(clock.micros(), ids[0], &change.message);
    }
    wait_for_replica(&mut real[0]);
    let field = Command::Hget { key: "lock".into(), field: "c1:1".into() };
    compare_replies(&mut real[1], replica, clock, &field)?;
    for refused in [
        set("lock", "x", None),
        Command::Del { key: "nothing".into() },
        Command::Incr { key: "lock".into() },
        Command::Pexpire { key: "nothing".into(), milliseconds: 5 },
        Command::Hdel { key: "lock".into(), field: "c2:1".into() },
        Command::Eval(enter.clone()),
        Command::Eval(Script::DeleteIfMine { key: "nothing".into(), token: "t".into() }),
    ] {
        compare_replies(&mut real[1], replica, clock, &refused)?;
    }
    // The replica hides an expired key by its own clock, without a DEL from the master.
    sleep(Duration::from_millis(600));
    compare_replies(&mut real[1], replica, clock, &field)?;
    // Once promoted, it accepts writes and no longer receives the old master's.
    assert_eq!(real[1].call_raw(&["REPLICAOF", "NO", "ONE"]), Response::Simple("OK".into()));
    let sent = replica.turn(clock.micros(), |node, now, effects| {
        assert!(node.intervene(now, "fail-over", &[], effects));
    });
    let notified: BTreeSet<NodeId> = sent.iter().map(|sent| sent.to).collect();
    assert_eq!(notified, BTreeSet::from([CLIENT, ids[0]]));
    compare_replies(&mut real[0], master, clock, &set("late", "1", Some(60_000)))?;
    compare_replies(&mut real[1], replica, clock, &Command::Get { key: "late".into() })?;
    compare_replies(&mut real[1], replica, clock, &Command::Eval(enter))?;
    assert!(replica.entry("lock", clock.micros()).is_some());
    Some(())
}

/// Sends a command to both and compares the replies. Returns the model's other messages, or `None` if the machine
/// stalled.
#[track_caller]
fn compare_replies(real: &mut Connection, model: &mut Model, clock: Clock, command: &Command) -> Option<Vec<Sent>> {
    let now = clock.micros();
    let response = real.send_request(&words(command));
    if !clock.is_certain(now) {
        return None;
    }
    let (reply, sent) = model.send_request(now, CLIENT, command);
    assert!(matches_model(command, &reply, &response), "{command:?}: {response:?}, but the model returned {reply:?}");
    Some(sent)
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
