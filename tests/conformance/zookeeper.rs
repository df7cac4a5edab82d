//! Differential tests of the ZooKeeper model against a real server.

use super::jute::{Exchange, Session};
use super::process::{Folder, Server, installed, skip};
use super::sequence::Choices;
use faultline_components::Word;
use faultline_locks::components::zookeeper::message::{FromClient, Message, ToClient};
use faultline_locks::components::zookeeper::server::{Server as Role, Setup};
use faultline_locks::components::zookeeper::{
    CreateMode, Error, Event, Request, Response, SessionId, Stat, TICK, Zxid,
};
use faultline_sim::clock::{LocalTime, WallTime};
use faultline_sim::node::{Node, process};
use faultline_sim::role::{Effect, Now};
use faultline_sim::time::Span;
use faultline_sim::trace::NodeId;
use std::collections::{BTreeMap, VecDeque};
use std::path::{Path, PathBuf};
use std::sync::Arc;

const SERVER: NodeId = NodeId(0);
/// Long enough that no session expires while a test runs.
const TIMEOUT: Span = Span::seconds(40);
/// The path in Debian's package.
const JAR: &str = "/usr/share/java/zookeeper.jar";

/// The same role that protocols use, standalone, with its effects applied immediately.
struct Model {
    node: Arc<dyn Node>,
    /// Each client's unread messages.
    sent: BTreeMap<NodeId, VecDeque<ToClient>>,
    numbers: BTreeMap<NodeId, u32>,
}

impl Model {
    fn new() -> Model {
        let node = process::<Role<Message>>(Setup { ensemble: vec![SERVER], tick: TICK });
        let mut model = Model { node, sent: BTreeMap::new(), numbers: BTreeMap::new() };
        model.turn(|node, now, effects| node.start(now, effects));
        model
    }

    /// Runs one handler and applies its effects, transitively.
    fn turn(&mut self, act: impl FnOnce(&mut dyn Node, Now, &mut Vec<Effect>)) {
        let now = Now { me: SERVER, monotonic: LocalTime::from_micros(0), wall: WallTime::from_micros(0), seed: 0 };
        let mut effects = Vec::new();
        let node = Arc::get_mut(&mut self.node).expect("the node is not shared");
        act(node, now, &mut effects);
        let mut effects = VecDeque::from(effects);
        while let Some(effect) = effects.pop_front() {
            let node = Arc::get_mut(&mut self.node).expect("the node is not shared");
            match effect {
                Effect::Write { record } => node.write(&*record),
                Effect::Fsync => {
                    let count = node.unsynced();
                    let mut more = Vec::new();
                    node.synced(now, count, &mut more);
                    effects.extend(more);
                }
                Effect::Send { to, payload, .. } => {
                    if let Some(Message::ToClient { said, .. }) = payload.get::<Message>() {
                        self.sent.entry(to).or_default().push_back(said.clone());
                    }
                }
                Effect::Set { .. } | Effect::Cancel { .. } => {}
            }
        }
    }

    fn send(&mut self, client: NodeId, said: FromClient) {
        let message = Message::FromClient { connection: 1, said };
        self.turn(|node, now, effects| node.receive(now, client, &message, effects));
    }

    fn open(&mut self, client: NodeId) -> SessionId {
        self.send(client, FromClient::Connect { session: None, timeout: TIMEOUT, seen: Zxid::default() });
        match self.sent.entry(client).or_default().pop_front() {
            Some(ToClient::Connected { session, .. }) => session,
            other => panic!("expected a session, got {other:?}"),
        }
    }

    /// Drains pending watch events.
    fn events(&mut self, client: NodeId) -> Vec<Event> {
        let sent = self.sent.entry(client).or_default();
        let mut events = Vec::new();
        while let Some(ToClient::Happened { event, .. }) = sent.front() {
            events.push(event.clone());
            sent.pop_front();
        }
        events
    }

    fn send_request(&mut self, client: NodeId, request: &Request) -> (Vec<Event>, Result<Response, Error>) {
        let number = self.numbers.entry(client).or_default();
        *number += 1;
        let asked = FromClient::Request { number: *number, request: request.clone() };
        self.send(client, asked);
        let events = self.events(client);
        match self.sent.entry(client).or_default().pop_front() {
            Some(ToClient::Reply { response, .. }) => (events, response),
            other => panic!("{request:?} was answered by {other:?}"),
        }
    }
}

/// A real server for one test.
fn start(java: &Path, folder: &Folder) -> Server {
    Server::start(java, |port| {
        let configuration = folder.0.join("zoo.cfg");
        let data = folder.0.join("data");
        let text = format!(
            "tickTime={}\ndataDir={}\nclientPort={port}\nclientPortAddress=127.0.0.1\nmaxClientCnxns=0\n",
            TICK.as_micros() / 1_000,
            data.display(),
        );
        std::fs::write(&configuration, text).expect("a file of its own");
        let mut arguments: Vec<String> =
            ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx64m"].map(Into::into).into();
        arguments.push("-Dzookeeper.admin.enableServer=false".into());
        arguments.extend(["-cp".into(), JAR.into()]);
        arguments.push("org.apache.zookeeper.server.ZooKeeperServerMain".into());
        arguments.push(configuration.to_string_lossy().into_owned());
        arguments
    })
}

/// The Java launcher, if both Java and ZooKeeper are installed.
fn java() -> Option<PathBuf> {
    let java = installed("java")?;
    if Path::new(JAR).is_file() {
        return Some(java);
    }
    skip("zookeeper");
    None
}

/// Maps the real server's session IDs and zxids to the model's.
struct IdMap {
    sessions: Vec<(SessionId, SessionId)>,
    /// The zxid counters before the first compared transaction: the model's, then the real one.
    before: (u32, u32),
}

impl IdMap {
    fn zxid(&self, real: Zxid) -> Zxid {
        Zxid { counter: real.counter - self.before.1 + self.before.0, ..real }
    }

    fn stat(&self, real: Stat) -> Stat {
        let session = |owner: SessionId| self.sessions.iter().find(|(_, real)| *real == owner).map(|(model, _)| *model);
        Stat {
            created: self.zxid(real.created),
            modified: self.zxid(real.modified),
            children_changed: self.zxid(real.children_changed),
            owner: real.owner.and_then(session),
            ..real
        }
    }

    /// Translates a real response. Children are sorted, because their order is unspecified.
    fn response(&self, real: Response) -> Response {
        match real {
            Response::Stat(stat) => Response::Stat(self.stat(stat)),
            Response::Created(path, stat) => Response::Created(path, self.stat(stat)),
            Response::Data(data, stat) => Response::Data(data, self.stat(stat)),
            Response::Children(mut names) => {
                names.sort();
                Response::Children(names)
            }
            other => other,
        }
    }
}

/// A random request under `root`, over few enough paths that requests conflict.
fn request(choices: &mut Choices, root: &str) -> Request {
    let path = |choices: &mut Choices| -> Word {
        let name = choices.one_of(&["a", "b", "a/x", "b/x", "a/x/y"]);
        format!("{root}/{name}").into()
    };
    let parent = |choices: &mut Choices| -> Word {
        let name = choices.one_of(&["", "/a", "/b"]);
        format!("{root}{name}").into()
    };
    let data = Word::from(choices.one_of(&["", "one", "two"]));
    let version = choices.one_of(&[None, None, Some(0), Some(1)]);
    let ephemeral = choices.below(2) == 0;
    let watch = choices.below(2) == 0;
    match choices.below(12) {
        0..=2 => Request::Create { path: path(choices), data, mode: CreateMode { ephemeral, sequential: false } },
        3 | 4 => {
            let path = format!("{}/n-", parent(choices)).into();
            Request::Create { path, data, mode: CreateMode { ephemeral, sequential: true } }
        }
        5 => Request::Delete { path: path(choices), version },
        6 => Request::SetData { path: path(choices), data, version },
        7 | 8 => Request::Exists { path: path(choices), watch },
        9 => Request::GetData { path: path(choices), watch },
        _ => Request::GetChildren { path: parent(choices), watch },
    }
}

fn code(response: Result<Response, Error>) -> Result<Response, i32> {
    response.map_err(Error::code)
}

#[test]
fn replies_agree_over_random_requests_from_three_sessions() {
    const CLIENTS: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];
    let Some(java) = java() else { return };
    let folder = Folder::new();
    let server = start(&java, &folder);
    for seed in 0..40 {
        let mut model = Model::new();
        let mut choices = Choices::of(seed);
        let timeout_millis = (TIMEOUT.as_micros() / 1_000) as i32;
        let mut real: Vec<Session> = CLIENTS.map(|_| Session::open(&server, timeout_millis)).into();
        assert!(real.iter().all(|session| session.timeout_millis == timeout_millis), "the requested timeout");
        let opened = CLIENTS.map(|client| model.open(client));
        let sessions = opened.into_iter().zip(&real).map(|(model, real)| (model, SessionId(real.id as u32))).collect();
        let root = format!("/seed-{seed}");
        let first = Request::Create { path: root.clone().into(), data: "".into(), mode: CreateMode::default() };
        model.send_request(CLIENTS[0], &first).1.expect("a root for the model");
        real[0].send_request(&first).reply.expect("a root for the real one");
        let root_is = Request::Exists { path: root.clone().into(), watch: false };
        let created = |response: Option<Response>| match response {
            Some(Response::Stat(stat)) => stat.created.counter,
            other => panic!("expected the root's stat, got {other:?}"),
        };
        let before = (
            created(model.send_request(CLIENTS[0], &root_is).1.ok()),
            created(real[0].send_request(&root_is).reply.ok()),
        );
        let ids = IdMap { sessions, before };
        for step in 0..120 {
            let who = choices.below(CLIENTS.len() as u64) as usize;
            let request = request(&mut choices, &root);
            let (expected, response) = model.send_request(CLIENTS[who], &request);
            let Exchange { events, reply } = real[who].send_request(&request);
            let reply = reply.map(|reply| ids.response(reply));
            assert_eq!(code(response), reply, "seed {seed}, step {step}: session {who} asks {request:?}");
            assert_eq!(expected, events, "seed {seed}, step {step}: session {who} gets events with {request:?}");
            for (client, session) in CLIENTS.iter().zip(&mut real) {
                assert_eq!(model.events(*client), session.events(), "seed {seed}, step {step}: after {request:?}");
            }
        }
        // Closing a session deletes its ephemeral nodes and triggers the others' watches, in unspecified order.
        let sorted = |mut events: Vec<Event>| {
            events.sort();
            events
        };
        for leaving in 0..CLIENTS.len() {
            let (_, response) = model.send_request(CLIENTS[leaving], &Request::Close);
            assert_eq!(code(response), real[leaving].send_request(&Request::Close).reply, "seed {seed}: close");
            for other in leaving + 1..CLIENTS.len() {
                let model = model.events(CLIENTS[other]);
                let real = real[other].events();
                assert_eq!(sorted(model), sorted(real), "seed {seed}: session {other} sees {leaving} close");
            }
        }
    }
}

#[test]
fn session_timeouts_are_clamped_to_the_same_bounds() {
    let Some(java) = java() else { return };
    let folder = Folder::new();
    let server = start(&java, &folder);
    for asked in [1, 3_999, 4_000, 4_001, 30_000, 40_000, 40_001, 600_000] {
        let mut model = Model::new();
        let timeout = Span::millis(asked);
        model.send(NodeId(1), FromClient::Connect { session: None, timeout, seen: Zxid::default() });
        let granted = match model.sent.entry(NodeId(1)).or_default().pop_front() {
            Some(ToClient::Connected { timeout, .. }) => timeout.as_micros() / 1_000,
            other => panic!("expected a session, got {other:?}"),
        };
        let real = Session::open(&server, asked as i32);
        assert_eq!(granted, real.timeout_millis as u64, "asked for {asked} ms");
    }
}
