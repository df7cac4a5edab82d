//! A lease server, its clients and a store: a third-party protocol in one file, built on the public API alone.
//!
//! The server grants one lock for a limited time, with a fencing token. A client considers itself the holder only after
//! a heartbeat is acknowledged, and only until that heartbeat's send time plus the lease duration, so its view of the
//! lease expires before the server's whatever the network does. It then writes to the store, which rejects stale
//! tokens. Source: Gray and Cheriton, *Leases* (SOSP 1989).

use faultline_protocol::prelude::*;
use faultline_protocol::scenario::{Expectation, Expected, ScenarioSpec, SuggestedChange, Suggestion};
use std::borrow::Cow::Borrowed;
use std::collections::{BTreeMap, VecDeque};

pub struct Lease;

pub const SERVER: NodeId = NodeId(0);
pub const STORE: NodeId = NodeId(1);
/// The first client; the others follow.
pub const CLIENT: NodeId = NodeId(2);

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    /// A client requests the lock for this round.
    #[request("ask", "申请", "客户端为它的这一轮申请锁。")]
    Request { turn: u32 },
    /// The lock is granted, effective from the first acknowledged heartbeat.
    #[word("granted", "批准", "服务器听到心跳之后，锁就归这个客户端。")]
    Granted { token: u32 },
    /// A keep-alive datagram with the sender's clock reading.
    #[word("heartbeat", "心跳", "数据报：“我还在”，附上发送者的时钟。")]
    Heartbeat { token: u32, sent: LocalTime },
    /// A datagram: the lease is renewed from that heartbeat's send time.
    #[word("extended", "续期", "数据报：租约从那次心跳发出时重新计时。")]
    Extended { token: u32, sent: LocalTime },
    /// The client has done its work.
    #[word("release", "释放", "客户端已经做完。")]
    Release { token: u32 },
    /// A datagram: an operator revoked the lock.
    #[word("revoked", "收回", "数据报：运维人员收回了锁。")]
    Revoked { token: u32 },
    /// The write to the protected resource.
    #[request("put", "写入", "工作的结果。")]
    Put { token: u32 },
    /// It is durable.
    #[word("stored", "已存", "已经落盘。")]
    Stored { token: u32 },
    /// The store has seen a newer token.
    #[word("refused", "拒绝", "存储见过更新的令牌。")]
    Refused { token: u32 },
}

#[derive(Clone, Debug, Serialize, Named)]
pub enum Timer {
    /// Server: this token's lease may have expired.
    #[word("expiry", "到期", "服务器：这个令牌的借期可能已到。")]
    Expiry(u32),
    /// Server: every lease granted before the restart has expired.
    #[word("grace", "宽限", "服务器：重启之后，先前借出的都已到期。")]
    Grace,
    /// Client: time for another heartbeat.
    #[word("beat", "心跳时刻", "客户端：该再发一次心跳了。")]
    Heartbeat(u32),
    /// Client: the lease has expired locally.
    #[word("deadline", "截止", "客户端：不再认为自己持有锁。")]
    Deadline(u32),
    /// Client: the critical section is done, and its result can be written.
    #[word("work", "工作", "客户端：持锁的工作已完成，可以写入。")]
    Work(u32),
    /// Client: time to request the lock.
    #[word("want", "想要", "客户端：（又）想要锁。")]
    Want,
}

settings! {
    pub struct Settings {
        clients: u32 = number("clients", 1..=6, 3),
        turns: u32 = number("turns", 1..=1_000, 2),
        lease: Span = time("lease", Span::millis(5)..=Span::seconds(60), Span::millis(30)),
        work: Span = time("work", Span::ZERO..=Span::seconds(60), Span::millis(8)),
        think: Span = time("think", Span::ZERO..=Span::seconds(60), Span::millis(6)),
        timeout: Span = time("timeout", Span::millis(1)..=Span::seconds(60), Span::millis(60)),
        /// A mistake: the server measures leases by its wall clock.
        by_wall_clock: bool = either("expiry", const { &[word("monotonic", "monotonic", "单调时钟"), wrong("wall", "wall", "墙上时钟", ONE_HOLDER)] }),
        /// A mistake: the server grants a lease immediately after a restart.
        skips_grace: bool = either("recovery", const { &[word("patient", "patient", "先等"), wrong("hasty", "hasty", "不等", ONE_HOLDER)] }),
        /// A mistake: the store does not check tokens.
        unfenced: bool = either("store", const { &[word("fenced", "fenced", "检查令牌"), wrong("trusting", "trusting", "不检查", FENCED)] }),
    }
}

// ---------------------------------------------------------------------------------------------------------------------
// The server

/// A record in the server's log.
#[derive(Clone, Debug, Serialize, Named)]
pub enum Loan {
    /// A lease was granted with this token.
    #[word("lent", "借出", "锁以这个令牌借出。")]
    Lent { token: u32, to: NodeId },
    /// The lease has ended.
    #[word("ended", "归还", "这次借出已经结束。")]
    Ended { token: u32 },
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Loans {
    /// Active leases by token.
    open: BTreeMap<u32, NodeId>,
    last_token: u32,
}

impl Durable for Loans {
    type Record = Loan;

    fn apply(&mut self, record: &Loan) {
        match *record {
            Loan::Lent { token, to } => {
                self.open.insert(token, to);
                self.last_token = token;
            }
            Loan::Ended { token } => drop(self.open.remove(&token)),
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32]) -> bool {
        let found = key == "lose-loans" && self.last_token > 0;
        if found {
            *self = Loans::default();
        }
        found
    }
}

#[derive(Clone, Copy, Debug, Serialize)]
struct Leaseholder {
    node: NodeId,
    token: u32,
    until: LocalTime,
    until_wall: WallTime,
}

/// The lease server.
#[derive(Clone, Serialize)]
pub struct Server {
    #[serde(skip)]
    settings: Settings,
    leaseholder: Option<Leaseholder>,
    queue: VecDeque<NodeId>,
    last_token: u32,
    /// The grace period: after a restart, nothing is granted for one lease duration.
    grace: bool,
}

impl Server {
    fn grant(&mut self, turn: &mut Turn<Server>) {
        if self.grace || self.leaseholder.is_some() {
            return;
        }
        let Some(node) = self.queue.pop_front() else { return };
        self.last_token += 1;
        let token = self.last_token;
        turn.write(Loan::Lent { token, to: node });
        turn.fsync();
        self.renew(node, token, turn);
        turn.send_connected(node, Message::Granted { token });
    }

    fn renew(&mut self, node: NodeId, token: u32, turn: &mut Turn<Server>) {
        let lease = self.settings.lease;
        let until = turn.now().after(lease);
        let until_wall = turn.wall().after(lease);
        self.leaseholder = Some(Leaseholder { node, token, until, until_wall });
        turn.set(Timer::Expiry(token), lease);
    }

    /// Ends the lease if it has expired by the configured clock.
    fn expire(&mut self, turn: &mut Turn<Server>) {
        let Some(Leaseholder { until, until_wall, .. }) = self.leaseholder else { return };
        let over = if self.settings.by_wall_clock { turn.wall() >= until_wall } else { turn.now() >= until };
        if over {
            self.end(turn);
        }
    }

    fn end(&mut self, turn: &mut Turn<Server>) {
        if let Some(Leaseholder { token, .. }) = self.leaseholder.take() {
            turn.cancel(Timer::Expiry(token));
            turn.write(Loan::Ended { token });
            self.grant(turn);
        }
    }
}

impl Role for Server {
    type Message = Message;
    type Timer = Timer;
    type Durable = Loans;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Server>) -> Server {
        let grace = !turn.disk().open.is_empty() && !settings.skips_grace;
        if grace {
            turn.set(Timer::Grace, settings.lease);
        }
        let last_token = turn.disk().last_token;
        Server { settings: *settings, leaseholder: None, queue: VecDeque::new(), last_token, grace }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Server>) {
        self.expire(turn);
        let lent = self.leaseholder.map(|leaseholder| leaseholder.token);
        match *message {
            Message::Request { .. } => {
                if !self.queue.contains(&from) {
                    self.queue.push_back(from);
                }
                self.grant(turn);
            }
            Message::Heartbeat { token, sent } if lent == Some(token) => {
                self.renew(from, token, turn);
                turn.send(from, Message::Extended { token, sent });
            }
            Message::Heartbeat { token, .. } => turn.send(from, Message::Revoked { token }),
            Message::Release { token } if lent == Some(token) => self.end(turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Server>) {
        match timer {
            Timer::Grace => {
                self.grace = false;
                self.grant(turn);
            }
            Timer::Expiry(token) => match self.leaseholder {
                // The wall clock was set back, so the lease lasts longer than it should.
                Some(Leaseholder { until_wall, .. }) if self.settings.by_wall_clock && turn.wall() < until_wall => {
                    turn.set(Timer::Expiry(*token), until_wall.since(turn.wall()));
                }
                _ => self.end(turn),
            },
            _ => {}
        }
    }

    /// A disconnected holder may still be working, so only expiry ends its lease.
    fn disconnected(&mut self, peer: NodeId, _turn: &mut Turn<Server>) {
        self.queue.retain(|waiting| *waiting != peer);
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Server>) -> bool {
        let Some(Leaseholder { node, token, .. }) = self.leaseholder else { return false };
        let found = key == "revoke" && *arguments == [number_of(node)];
        if found {
            turn.send(node, Message::Revoked { token });
            self.end(turn);
        }
        found
    }

    fn status(&self, _disk: &Loans) -> NodeStatus {
        match (self.leaseholder, self.grace) {
            (Some(_), _) => NodeStatus::new("lent", "已借出", StatusKind::Busy),
            (None, true) => NodeStatus::new("waiting", "等待中", StatusKind::Waiting),
            (None, false) => NodeStatus::new("free", "空闲", StatusKind::Idle),
        }
    }
}

// ---------------------------------------------------------------------------------------------------------------------
// The clients

/// The client's view of its lease.
#[derive(Clone, Copy, Debug, Serialize)]
struct Held {
    token: u32,
    /// The local expiry time; `None` until the first heartbeat is acknowledged.
    until: Option<LocalTime>,
}

/// A client. Each round it acquires the lock, works, writes, releases and waits for a think time.
#[derive(Clone, Serialize)]
pub struct Client {
    #[serde(skip)]
    settings: Settings,
    turn: u32,
    asking: bool,
    held: Option<Held>,
}

/// A client's number, from 1.
fn number_of(client: NodeId) -> u32 {
    u32::from(client.0 - CLIENT.0) + 1
}

impl Client {
    fn is_done(&self) -> bool {
        self.turn > self.settings.turns
    }

    /// Whether it considers itself the holder at this local time.
    fn believes(&self, now: LocalTime) -> bool {
        self.held.and_then(|held| held.until).is_some_and(|until| now < until)
    }

    fn think(&self, turn: &mut Turn<Client>) {
        let most = Distribution::Uniform { from: Span::ZERO, to: self.settings.think };
        turn.set(Timer::Want, most.sample(turn.draw("think", &[u64::from(turn.me().0), u64::from(self.turn)])));
    }

    fn send_heartbeat(&self, token: u32, turn: &mut Turn<Client>) {
        turn.send(SERVER, Message::Heartbeat { token, sent: turn.now() });
        turn.set(Timer::Heartbeat(token), Span::micros(self.settings.lease.as_micros() / 3));
    }

    /// Releases the lock and schedules the next request.
    fn release(&mut self, turn: &mut Turn<Client>) {
        if let Some(Held { token, .. }) = self.held.take() {
            for timer in [Timer::Heartbeat(token), Timer::Deadline(token), Timer::Work(token)] {
                turn.cancel(timer);
            }
            turn.send_connected(SERVER, Message::Release { token });
            self.think(turn);
        }
    }
}

impl Role for Client {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Client>) -> Client {
        let client = Client { settings: *settings, turn: 1, asking: false, held: None };
        client.think(turn);
        client
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Client>) {
        if let Message::Granted { token } = *message {
            self.asking = false;
            self.held = Some(Held { token, until: None });
            return self.send_heartbeat(token, turn);
        }
        // Ignore late messages about an earlier lease.
        let Some(held) = self.held.as_mut().filter(|held| message.subject() == Subject(held.token)) else { return };
        match *message {
            Message::Extended { token, sent } => {
                let until = sent.after(self.settings.lease);
                if held.until.is_none() {
                    turn.set(Timer::Work(token), self.settings.work);
                }
                held.until = held.until.max(Some(until));
                turn.set(Timer::Deadline(token), until.since(turn.now()));
            }
            Message::Stored { .. } => {
                self.turn += 1;
                self.release(turn);
            }
            Message::Revoked { .. } | Message::Refused { .. } => self.release(turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Client>) {
        match *timer {
            Timer::Want if !self.is_done() && self.held.is_none() => {
                self.asking = true;
                turn.send_connected(SERVER, Message::Request { turn: self.turn });
            }
            Timer::Heartbeat(token) => self.send_heartbeat(token, turn),
            Timer::Work(token) if self.believes(turn.now()) => turn.send_connected(STORE, Message::Put { token }),
            Timer::Work(_) | Timer::Deadline(_) => self.release(turn),
            _ => {}
        }
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Client>) {
        if peer == STORE {
            self.release(turn);
        } else if self.asking {
            self.asking = false;
            self.think(turn);
        }
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match (self.held, self.asking) {
            (Some(Held { until: Some(_), .. }), _) => NodeStatus::new("holds", "持有", StatusKind::Holding),
            (Some(_), _) => NodeStatus::new("granted", "已获批", StatusKind::Busy),
            (None, true) => NodeStatus::new("waits", "等待", StatusKind::Waiting),
            (None, false) => NodeStatus::new("thinks", "思考", StatusKind::Idle),
        }
    }

    fn conditions(&self, _disk: &Diskless, now: LocalTime) -> Vec<Condition> {
        let believes = self.believes(now).then_some(ConditionKind::BelievesToHold);
        let waits = self.asking.then_some(ConditionKind::WaitsForLock);
        let subject = Subject(self.held.map_or(0, |held| held.token));
        believes.into_iter().chain(waits).map(|kind| Condition { kind, subject }).collect()
    }
}

// ---------------------------------------------------------------------------------------------------------------------
// The store

/// The store has accepted it.
#[derive(Clone, Debug, Serialize, Named)]
#[word("written", "落盘", "存储已接受。")]
pub struct Written {
    token: u32,
    by: NodeId,
}

/// The store, which rejects stale fencing tokens.
#[derive(Clone, Serialize)]
pub struct Store {
    #[serde(skip)]
    unfenced: bool,
    newest: u32,
}

impl Role for Store {
    type Message = Message;
    type Timer = Timer;
    type Durable = Records<Written>;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Store>) -> Store {
        let newest = turn.disk().0.iter().map(|written| written.token).max().unwrap_or(0);
        Store { unfenced: settings.unfenced, newest }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Store>) {
        let Message::Put { token } = *message else { return };
        if token < self.newest && !self.unfenced {
            return turn.send_connected(from, Message::Refused { token });
        }
        self.newest = self.newest.max(token);
        turn.write(Written { token, by: from });
        turn.fsync();
        turn.send_connected(from, Message::Stored { token });
    }

    fn status(&self, _disk: &Records<Written>) -> NodeStatus {
        NodeStatus::new("ready", "就绪", StatusKind::Idle)
    }
}

// ---------------------------------------------------------------------------------------------------------------------
// Properties

const ONE_HOLDER: PropertySpec =
    always("one-believer", "No two clients believe that they hold the lock", "不会有两个客户端同时认为自己持有锁")
        .so_far("One believer at a time so far", "目前同一时刻最多一人自认持锁")
        .broken("Two believe that they hold the lock", "两个客户端都以为自己持锁")
        .held("One believer at a time", "同一时刻最多一人自认持锁");
const FENCED: PropertySpec =
    always("fenced", "The store never goes back to an older token", "存储不会接受比已见更旧的令牌")
        .so_far("The newest token stands so far", "目前最新的令牌还在")
        .broken("The store took an older token", "存储接受了更旧的令牌")
        .held("The newest token stands", "最新的令牌还在");
const SERVED: PropertySpec = eventually("served", "Every client gets all its turns", "每个客户端最终都轮完")
    .so_far("Not every client has had its turns yet", "还有客户端没轮完")
    .broken("A client has not had its turns", "有客户端没轮完")
    .held("Every client had its turns", "客户端都轮完了");
const CONTENDED: PropertySpec =
    sometimes("contended", "Somebody waits while another holds the lock", "有人持锁时另有人等待")
        .so_far("Nobody has waited for a holder yet", "还没有人要等别人放锁")
        .broken("Nobody had to wait for a holder", "没有人要等别人放锁")
        .held("One had to wait for another", "有人要等别人放锁");

fn one_holder(_: &mut (), view: &View) -> MonitorOutput {
    let stale_holders =
        view.all::<Client>().filter(|(node, client)| client.is_some_and(|it| it.believes(view.now(*node))));
    match stale_holders.map(|(node, _)| number_of(node)).collect::<Vec<_>>()[..] {
        [one, other, ..] => MonitorOutput::Broken(say!(
            "c{one} and c{other} both believe that they hold the lock",
            "c{one} 和 c{other} 都认为自己持有锁"
        )),
        _ => MonitorOutput::Unchanged,
    }
}

/// Keeps its own copy of the newest token, so that a lost disk record cannot hide a violation.
fn fenced(newest: &mut Option<(u32, NodeId)>, view: &View) -> MonitorOutput {
    let Some(&Written { token, by }) = view.wrote().and_then(|record| record.get()) else {
        return MonitorOutput::Unchanged;
    };
    match newest.replace((token, by)) {
        Some((newest, other)) if token < newest || (token == newest && other != by) => MonitorOutput::Broken(say!(
            "The store accepted token {token} after token {newest}",
            "存储在令牌 {newest} 之后又接受了令牌 {token}"
        )),
        _ => MonitorOutput::Unchanged,
    }
}

fn served(_: &mut (), view: &View) -> MonitorOutput {
    match view.all::<Client>().find(|(_, client)| !client.is_some_and(Client::is_done)) {
        None => MonitorOutput::Met,
        Some((node, _)) => {
            let number = number_of(node);
            MonitorOutput::Pending(say!("c{number} has not had all its turns", "c{number} 还没有轮完"))
        }
    }
}

fn contended(_: &mut (), view: &View) -> MonitorOutput {
    match view.node::<Server>(SERVER) {
        Some((Some(server), _)) if server.leaseholder.is_some() && !server.queue.is_empty() => MonitorOutput::Met,
        _ => MonitorOutput::Unchanged,
    }
}

// ---------------------------------------------------------------------------------------------------------------------
// Scenarios and definition

const SUGGESTIONS: &[Suggestion] = &[Suggestion {
    name: Text::new("Crash the server", "让服务器宕机"),
    change: SuggestedChange::Fault("crash=s@now"),
}];

/// The defaults that each scenario overrides.
const BASE: ScenarioSpec = ScenarioSpec {
    question: Text {
        en: Borrowed("May two clients hold the lock?"), zh: Borrowed("会不会有两个客户端同时持锁？")
    },
    answer: Text { en: Borrowed("Only by a mistake."), zh: Borrowed("只有出错时才会。") },
    about: ONE_HOLDER.id,
    seed: 8,
    until_micros: 2_000_000,
    suggestions: SUGGESTIONS,
    expected: &USUAL,
    ..ScenarioSpec::EMPTY
};

const USUAL: [Expectation; 4] = [
    holds(ONE_HOLDER, "the client's view of the lease expires first"),
    holds(FENCED, "tokens increase monotonically"),
    holds(SERVED, "every holder releases the lock"),
    holds(CONTENDED, "three clients want one lock"),
];

const fn holds(property: PropertySpec, because: &'static str) -> Expectation {
    Expectation { property: property.id, verdict: Expected::Holds, because }
}

const fn violated(property: PropertySpec, because: &'static str) -> Expectation {
    Expectation { verdict: Expected::Violated, ..holds(property, because) }
}

static ENTRIES: &[ScenarioSpec] = &[
    ScenarioSpec { id: "lease-calm", ..BASE },
    ScenarioSpec {
        id: "lease-pause",
        parameters: &[("work", "5ms")],
        faults: &["pause=c1@before:put.1:r+200ms"],
        expected: &[USUAL[0], holds(FENCED, "the store has seen a newer token"), USUAL[2], USUAL[3]],
        ..BASE
    },
    ScenarioSpec {
        id: "lease-pause-unfenced",
        parameters: &[("work", "5ms"), ("store", "trusting")],
        faults: &["pause=c1@before:put.1:r+200ms"],
        expected: &[USUAL[0], violated(FENCED, "the old holder wakes and writes"), USUAL[2], USUAL[3]],
        ..BASE
    },
    ScenarioSpec {
        id: "lease-jump",
        parameters: &[("expiry", "wall")],
        faults: &["jump=s@after:c1:heartbeat.1+1h"],
        expected: &[violated(ONE_HOLDER, "a wall clock that jumps ends the lease early"), USUAL[1], USUAL[2], USUAL[3]],
        ..BASE
    },
    ScenarioSpec { id: "lease-jump-monotonic", faults: &["jump=s@after:c1:heartbeat.1+1h"], ..BASE },
    ScenarioSpec { id: "lease-server-restart", faults: &["crash=s@after:c1:heartbeat.1", "restart=s@18ms"], ..BASE },
    ScenarioSpec {
        id: "lease-hasty",
        parameters: &[("recovery", "hasty"), ("work", "20ms")],
        faults: &["crash=s@after:extended.1:c1", "restart=s@18ms"],
        expected: &[
            violated(ONE_HOLDER, "the restarted server ignores an unexpired lease"),
            USUAL[1],
            USUAL[2],
            USUAL[3],
        ],
        ..BASE
    },
    ScenarioSpec {
        id: "lease-revoke",
        parameters: &[("work", "20ms")],
        faults: &["do=s@after:extended.1:c1:revoke.1", "drop=s:revoked.1:c1"],
        expected: &[
            violated(ONE_HOLDER, "revocation does not wait for the lease to expire"),
            USUAL[1],
            USUAL[2],
            USUAL[3],
        ],
        ..BASE
    },
];

impl Definition for Lease {
    type Settings = Settings;
    const ID: &'static str = "lease";
    const FAMILY: Family = Family::Locks;
    const NAME: Text = Text::new("Lease", "租约锁");
    const SUMMARY: Text = Text::new("A lock that ends by itself.", "会自动到期的锁。");
    const MODELLED: &'static [Text] = &[Text::new("Fencing tokens.", "防护令牌。")];
    const NOT_MODELLED: &'static [Text] = &[Text::new("A replicated server.", "多副本服务器。")];
    const TERMS: &'static [Term] = terms![Message::TERMS, Loan::TERMS, Written::TERMS, Timer::TERMS];
    const CUSTOM_FAULTS: &'static [CustomFault] = &[
        CustomFault {
            key: "revoke",
            name: Text::new("An operator takes the lock away", "运维人员收回锁"),
            help: Text::new("The next in the queue gets it at once", "队列里的下一位立即获得"),
            applies: |node, _| node == SERVER,
            arguments: &[Argument::number("client", "from client", "客户端", 1..=6)],
        },
        CustomFault {
            key: "lose-loans",
            name: Text::new("The server's disk loses every record", "服务器磁盘丢失全部记录"),
            help: Text::new("It also works while the server is down", "服务器停机时也有效"),
            applies: |node, _| node == SERVER,
            arguments: &[],
        },
    ];
    const PROPERTIES: &'static [Property] = &[
        ONE_HOLDER.watched(|| watching((), one_holder)),
        FENCED.watched(|| watching(None, fenced)),
        SERVED.watched(|| watching((), served)),
        CONTENDED.watched(|| watching((), contended)),
    ];
    const SCENARIOS: &'static [ScenarioSpec] = ENTRIES;

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Uniform { from: Span::micros(300), to: Span::micros(900) };
        let latency = Distribution::Uniform { from: Span::micros(800), to: Span::micros(1_400) };
        let mut nodes = vec![
            node::<Server>("s", Text::new("Lease server", "租约服务器"), Position::Decider, fsync, settings),
            node::<Store>("r", Text::new("Store", "存储"), Position::Store, fsync, settings),
        ];
        for (name, number) in ["c1", "c2", "c3", "c4", "c5", "c6"].into_iter().zip(1..=settings.clients as u8) {
            let title = Text::new("Client", "客户端");
            let position = Position::Service(number);
            nodes.push(node::<Client>(name, title, position, fsync, settings));
        }
        Topology { connection_timeout: settings.timeout, ..Topology::of(nodes, latency, Span::millis(1)) }
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        let Message::Extended { token, .. } = context.delivered()? else { return None };
        Some(say!(
            "The lease with token {token} is renewed from the heartbeat's send time",
            "令牌 {token} 的租约从心跳发出时重新计时"
        ))
    }

    fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        let Some((Some(server), _)) = look::<Server>(&*world.nodes()[SERVER.index()]) else { return Vec::new() };
        let holder = |&Leaseholder { node, token, until, .. }: &Leaseholder| {
            let granted = context.trace.sent("granted", Subject(token)).unwrap_or(world.now());
            let ends = world.now() + until.since(world.monotonic(SERVER));
            let lease = Some(faultline_sim::show::Lease { ends, length: settings.lease });
            Holder { believes: true, fencing_token: Some(u64::from(token)), lease, ..Holder::of(node, granted) }
        };
        let lock =
            server.leaseholder.as_ref().map_or(LockState::Free, |leaseholder| LockState::Held(holder(leaseholder)));
        let waits_on = WaitsOn::Subscription { until: None };
        let waiter =
            |node: &NodeId| Waiter { node: *node, since: None, refusals: 0, waits_on: waits_on.clone(), entry: None };
        vec![Panel::Queue(Queue::of(Text::new("The lock", "锁"), lock, server.queue.iter().map(waiter).collect()))]
    }
}
