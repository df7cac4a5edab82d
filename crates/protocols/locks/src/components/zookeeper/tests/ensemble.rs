//! An ensemble and its clients in a simulated network.

use super::super::client::{Client, ClientEvent, Timer as ClientTimer};
use super::super::message::Message;
use super::super::server::{Server, Setup};
use super::super::*;
use super::{EPHEMERAL, NODE, SEQUENTIAL, create, created, exists, word};
use faultline_components::Carries;
use faultline_protocol::prelude::*;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::random::draw;
use faultline_sim::recorder::Silent;

/// A scripted client that records its events.
#[derive(Clone, Serialize)]
struct User {
    #[serde(skip)]
    script: Vec<(Span, Request)>,
    #[serde(skip)]
    events: Vec<(LocalTime, ClientEvent)>,
    client: Client,
}

#[derive(Clone, Debug)]
struct UserSetup {
    servers: Vec<NodeId>,
    first: u8,
    script: Vec<(Span, Request)>,
}

#[derive(Clone, Debug, Serialize)]
enum UserTimer {
    Script(u32),
    Library(ClientTimer),
}

impl Named for UserTimer {
    fn kind(&self) -> &'static str {
        match self {
            UserTimer::Script(_) => "script",
            UserTimer::Library(timer) => timer.kind(),
        }
    }
    fn subject(&self) -> Subject {
        match self {
            UserTimer::Script(line) => Subject(*line),
            UserTimer::Library(_) => Subject::NONE,
        }
    }
}

impl Carries<ClientTimer> for UserTimer {
    fn carrying(inner: ClientTimer) -> UserTimer {
        UserTimer::Library(inner)
    }
    fn carried(&self) -> Option<&ClientTimer> {
        match self {
            UserTimer::Script(_) => None,
            UserTimer::Library(timer) => Some(timer),
        }
    }
}

impl User {
    fn hear(&mut self, events: Vec<ClientEvent>, turn: &Turn<User>) {
        self.events.extend(events.into_iter().map(|events| (turn.now(), events)));
    }

    /// The answers, without their numbers.
    fn responses(&self) -> Vec<Result<Response, Error>> {
        let response = |(_, events): &(LocalTime, ClientEvent)| match events {
            ClientEvent::Response { response, .. } => Some(response.clone()),
            _ => None,
        };
        self.events.iter().filter_map(response).collect()
    }

    fn heard_at(&self, wanted: &ClientEvent) -> Option<u64> {
        self.events.iter().find(|(_, events)| events == wanted).map(|(at, _)| at.as_micros() / 1_000)
    }
}

impl Role for User {
    type Message = Message;
    type Timer = UserTimer;
    type Durable = Diskless;
    type Setup = UserSetup;

    fn start(setup: &UserSetup, turn: &mut Turn<User>) -> User {
        let mut client = Client::new(setup.servers.clone(), setup.first, Span::seconds(4), turn.now());
        client.begin(turn);
        for (line, (at, _)) in setup.script.iter().enumerate() {
            turn.set(UserTimer::Script(line as u32), *at);
        }
        User { script: setup.script.clone(), events: Vec::new(), client }
    }
    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<User>) {
        let events = self.client.receive(from, message, turn);
        self.hear(events, turn);
    }
    fn fire(&mut self, timer: &UserTimer, turn: &mut Turn<User>) {
        let events = match timer {
            UserTimer::Script(line) => self.client.send_request(self.script[*line as usize].1.clone(), turn).1,
            UserTimer::Library(timer) => self.client.fire(*timer, turn),
        };
        self.hear(events, turn);
    }
    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<User>) {
        let events = self.client.disconnected(peer, turn);
        self.hear(events, turn);
    }
    fn status(&self, _disk: &Diskless) -> NodeStatus {
        NodeStatus { word: Text::same("user"), kind: StatusKind::Idle }
    }
}

/// An ensemble and its users after some time under some faults. Messages take 1 ms, fsyncs 2 ms.
struct Cluster {
    driver: Driver,
    servers: usize,
}

impl Cluster {
    fn after(until: Span, servers: usize, scripts: &[Vec<(Span, Request)>], faults: &[Fault]) -> Cluster {
        const NAMES: [&str; 8] = ["z1", "z2", "z3", "z4", "z5", "u1", "u2", "u3"];
        let ensemble: Vec<NodeId> = (0..servers as u8).map(NodeId).collect();
        let server = |_| process::<Server<Message>>(Setup { ensemble: ensemble.clone(), tick: TICK });
        let user = |(index, script): (usize, &Vec<(Span, Request)>)| {
            process::<User>(UserSetup { servers: ensemble.clone(), first: index as u8, script: script.clone() })
        };
        let names = NAMES[..servers].iter().chain(&NAMES[5..]);
        let nodes = (0..servers).map(server).chain(scripts.iter().enumerate().map(user));
        let nodes = nodes.zip(names).map(|(node, name)| NodeSpec {
            name,
            title: Text::same(name),
            position: Position::Store,
            node,
            fsync: Distribution::Fixed(Span::millis(2)),
        });
        let topology = Topology {
            nodes: nodes.collect(),
            latency: Distribution::Fixed(Span::millis(1)),
            links: Vec::new(),
            connection_timeout: Span::seconds(60),
            base_latency: Span::millis(1),
            renamed: Vec::new(),
        };
        let mut driver = Driver::new(&topology, 7, faults, Instant::START + until, Limits::default());
        while driver.advance(&mut Silent).is_none() {}
        Cluster { driver, servers }
    }

    fn server(&self, index: usize) -> Option<&Server<Message>> {
        look::<Server<Message>>(&*self.driver.nodes()[index]).expect("a server").0
    }

    fn user(&self, index: usize) -> &User {
        look::<User>(&*self.driver.nodes()[self.servers + index]).and_then(|(user, _)| user).expect("a user")
    }

    fn leaders(&self) -> Vec<usize> {
        (0..self.servers).filter(|index| self.server(*index).is_some_and(Server::is_leader)).collect()
    }

    fn paths(&self, index: usize) -> Vec<String> {
        let server = self.server(index).expect("a server that runs");
        server.tree().children("/").map(|path| path.to_string()).collect()
    }
}

fn at(instant: Span) -> InjectionPoint {
    InjectionPoint::At(Instant::START + instant)
}

#[test]
fn standalone_server_behaves_like_an_ensemble() {
    let script = vec![(Span::seconds(1), create("/a", EPHEMERAL)), (Span::seconds(2), exists("/a", false))];
    for servers in [1, 3] {
        let cluster = Cluster::after(Span::seconds(3), servers, std::slice::from_ref(&script), &[]);
        assert_eq!(cluster.leaders().len(), 1, "{servers} servers");
        let responses = cluster.user(0).responses();
        assert_eq!(created(&responses[0]), Some("/a"), "{servers} servers");
        assert!(
            matches!(responses[1], Ok(Response::Stat(Stat { owner: Some(_), .. }))),
            "{servers} servers: {responses:?}"
        );
    }
}

#[test]
fn highest_server_id_wins_with_equal_zxids() {
    let cluster = Cluster::after(Span::seconds(2), 3, &[], &[]);
    assert_eq!(cluster.leaders(), [2]);
}

#[test]
fn watch_event_precedes_reads_of_the_change() {
    let watches = vec![(Span::seconds(1), exists("/a", true)), (Span::millis(1_500), exists("/a", true))];
    let creates = vec![(Span::millis(1_200), create("/a", NODE))];
    let cluster = Cluster::after(Span::seconds(3), 3, &[watches, creates], &[]);
    let events: Vec<&ClientEvent> = cluster.user(0).events.iter().map(|(_, events)| events).collect();
    let event = ClientEvent::Event(Event { kind: EventKind::Created, path: word("/a") });
    assert!(matches!(events[1], ClientEvent::Response { response: Err(Error::NoNode), .. }));
    assert_eq!(*events[2], event);
    assert!(matches!(events[3], ClientEvent::Response { response: Ok(Response::Stat(_)), .. }));
}

#[test]
fn an_ephemeral_node_outlives_its_crashed_client_by_the_session_timeout() {
    let holder = vec![(Span::seconds(1), create("/a", EPHEMERAL))];
    let watcher = vec![(Span::seconds(2), exists("/a", true))];
    let crash = Fault::Crash { node: NodeId(3), injection_point: at(Span::seconds(3)) };
    let cluster = Cluster::after(Span::seconds(20), 3, &[holder, watcher], &[crash]);
    let gone = ClientEvent::Event(Event { kind: EventKind::Deleted, path: word("/a") });
    let after = cluster.user(1).heard_at(&gone).expect("the watcher hears of it");
    // The last heartbeat is between 2 and 3 s; the timeout is 4 s and a tick 2 s.
    assert!((6_000..=9_100).contains(&after), "gone after {after} ms");
}

#[test]
fn leader_crash_preserves_sessions_and_acknowledged_writes() {
    let user = vec![(Span::seconds(1), create("/a", EPHEMERAL)), (Span::seconds(12), create("/b", NODE))];
    let crash = Fault::Crash { node: NodeId(2), injection_point: at(Span::seconds(3)) };
    let restart = Fault::Restart { node: NodeId(2), injection_point: at(Span::seconds(8)) };
    let cluster = Cluster::after(Span::seconds(15), 3, &[user], &[crash, restart]);
    assert_eq!(cluster.user(0).responses().iter().map(created).collect::<Vec<_>>(), [Some("/a"), Some("/b")]);
    assert_eq!(cluster.leaders(), [1], "the one that comes back follows");
    for index in 0..3 {
        assert_eq!(cluster.paths(index), ["/a", "/b"], "server {index}");
    }
}

#[test]
fn isolated_leader_stops_serving_and_discards_uncommitted_proposals() {
    // The user's second server is the leader's, which is cut off from the others but not from the user.
    let user = vec![(Span::seconds(1), create("/a", NODE)), (Span::millis(3_100), create("/lost", NODE))];
    let other = vec![(Span::seconds(20), create("/b", NODE))];
    let groups = vec![vec![NodeId(2)], vec![NodeId(0), NodeId(1)]];
    let cut = Fault::Partition {
        groups,
        one_way: false,
        at: Instant::START + Span::seconds(3),
        lasting: Some(Span::seconds(30)),
    };
    let cluster = Cluster::after(Span::seconds(60), 3, &[vec![], other, user], &[cut]);
    let responses = cluster.user(2).responses();
    assert_eq!(responses.iter().map(created).collect::<Vec<_>>(), [Some("/a"), None]);
    assert_eq!(responses[1], Err(Error::ConnectionLoss));
    assert_eq!(cluster.user(1).responses().iter().map(created).collect::<Vec<_>>(), [Some("/b")]);
    assert_eq!(cluster.leaders(), [1]);
    for index in 0..3 {
        assert_eq!(cluster.paths(index), ["/a", "/b"], "server {index}");
    }
}

#[test]
fn request_to_the_previous_server_has_no_effect() {
    let script = vec![(Span::millis(2_500), create("/a", NODE)), (Span::seconds(3), create("/late", NODE))];
    let scripts = [vec![], vec![], vec![]];
    let quiet = Cluster::after(Span::millis(2_500), 3, &scripts, &[]);
    let server_of = |user: usize| quiet.user(user).client.server().filter(|server| *server != NodeId(2));
    let (user, node) = (0..3).find_map(|user| Some((user, server_of(user)?))).expect("not all at the leader");
    let mut scripts = scripts;
    scripts[user] = script;
    // The server wakes with the request in its queue; by then the client has moved on to the next server.
    let pause = Fault::Pause { node, injection_point: at(Span::millis(2_900)), lasting: Span::seconds(5) };
    let cluster = Cluster::after(Span::seconds(15), 3, &scripts, &[pause]);
    let responses = cluster.user(user).responses();
    assert_eq!(responses.iter().map(created).collect::<Vec<_>>(), [Some("/a"), None]);
    assert_eq!(responses[1], Err(Error::ConnectionLoss));
    assert!(cluster.user(user).client.is_connected(), "its session has outlived the change of servers");
    for index in 0..3 {
        assert_eq!(cluster.paths(index), ["/a"], "server {index}");
    }
}

#[test]
fn paused_client_learns_of_expiry_on_reconnect() {
    let holder = vec![(Span::seconds(1), create("/a", EPHEMERAL))];
    let pause = Fault::Pause { node: NodeId(3), injection_point: at(Span::seconds(2)), lasting: Span::seconds(12) };
    let cluster = Cluster::after(Span::seconds(20), 3, &[holder], &[pause]);
    let expired = cluster.user(0).heard_at(&ClientEvent::Expired).expect("it is told");
    assert!(expired >= 14_000, "told after {expired} ms");
    assert_eq!(cluster.paths(0), [""; 0]);
}

/// After random crashes, restarts and partitions, every acknowledged write is on all servers, and there is one leader.
#[test]
fn acknowledged_writes_survive_random_faults() {
    for seed in 0..60 {
        let random = |name: u64, below: u64| draw(seed, "cluster", &[name]) % below;
        let mut faults = Vec::new();
        for round in 0..4 {
            let from = Span::millis(2_000 + 12_000 * round + random(round, 6_000));
            let node = NodeId(random(10 + round, 3) as u8);
            if random(20 + round, 3) == 0 {
                let others = (0..3).map(NodeId).filter(|other| *other != node).collect();
                let groups = vec![vec![node], others];
                let lasting = Some(Span::millis(random(30 + round, 14_000)));
                let at = Instant::START + from;
                faults.push(Fault::Partition { groups, one_way: random(40 + round, 2) == 0, at, lasting });
            } else {
                faults.push(Fault::Crash { node, injection_point: at(from) });
                let back = from + Span::millis(random(50 + round, 8_000));
                faults.push(Fault::Restart { node, injection_point: at(back) });
            }
        }
        let script = |user: u64| -> Vec<(Span, Request)> {
            let request = |index: u64| (Span::millis(1_000 + index * 700), create(&format!("/{user}-"), SEQUENTIAL));
            (0..70).map(request).collect()
        };
        let cluster = Cluster::after(Span::seconds(120), 3, &[script(1), script(2)], &faults);
        assert_eq!(cluster.leaders().len(), 1, "seed {seed}");
        let everywhere = cluster.paths(0);
        for index in 1..3 {
            assert_eq!(cluster.paths(index), everywhere, "seed {seed}, server {index}");
        }
        let answered = [0, 1].iter().flat_map(|user| cluster.user(*user).responses());
        let mut count = 0;
        for response in answered {
            if let Ok(Response::Created(path, _)) = response {
                count += 1;
                assert!(everywhere.contains(&path.to_string()), "seed {seed}: {path} was answered");
            }
        }
        assert!(count > 0, "seed {seed}: nothing was answered");
    }
}
