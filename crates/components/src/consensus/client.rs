//! The client of a replicated counter, and the properties that it expects: linearizability and a response to every
//! request.

use super::cards::{ClientState, Recent};
use crate::numbering::Numbering;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};
use std::marker::PhantomData;

const NUMBERING: Numbering = Numbering::per_millisecond(100);

/// A server's response to a client.
#[derive(Clone, Copy, Debug)]
pub enum Response {
    /// The counter's value.
    Value { number: u32, value: u32 },
    /// NotLeader, with a hint if the server knows the leader.
    NotLeader { number: u32, leader: Option<NodeId> },
}

/// The messages and timers that a protocol provides for its clients.
pub trait ClientMessages: Named {
    type Timer: Named;
    /// The timer for the next request.
    const NEXT: Self::Timer;
    /// The request timeout.
    const TIMEOUT: Self::Timer;
    /// The message that sends a request.
    fn send_request(number: u32, reads: bool) -> Self;
    fn answer(&self) -> Option<Response>;
}

/// A client's configuration. The servers are nodes 1 to `servers`.
#[derive(Clone, Copy, Debug)]
pub struct Setup {
    pub name: &'static str,
    /// Whether it reads the counter; otherwise it increments it.
    pub reads: bool,
    /// The number of requests, or [`Setup::ON_DEMAND`].
    pub wanted: u32,
    pub servers: u8,
    /// The server to try first, clamped to the valid range.
    pub first: u8,
    /// The time of the first request, normally after the first election.
    pub begins: Span,
    /// The think time after each response.
    pub interval: Span,
    /// The request timeout.
    pub timeout: Span,
    /// The retry delay while there is no leader.
    pub again: Span,
}

impl Setup {
    /// In a sandbox, a client sends one request for each [`REQUEST`] operation.
    pub const ON_DEMAND: u32 = u32::MAX;

    pub(super) fn is_on_demand(&self) -> bool {
        self.wanted == Setup::ON_DEMAND
    }
}

/// A client's operation in a sandbox.
pub const REQUEST: CustomFault = CustomFault {
    key: "request",
    name: Text::new("Send a request", "发送请求"),
    help: Text::new(
        "The client sends its next request, and retries it until it gets a response.",
        "客户端发送下一个请求，并不断重试，直到收到响应。",
    ),
    applies: |node, topology| !super::is_server(node, topology),
    arguments: &[],
};

/// A closed-loop client: it has one request outstanding, and retries it until it gets a response.
#[derive(Clone, Serialize)]
pub struct Client<M> {
    #[serde(skip)]
    setup: Setup,
    /// The number of its latest request, from 1.
    pub number: u32,
    /// The response to that request.
    pub told: Option<u32>,
    /// The presumed leader.
    server: NodeId,
    /// The round-robin position for retries. It is separate from `server` because redirects may be stale.
    next: NodeId,
    #[serde(skip)]
    recent: Recent,
    /// The numbers that a sandbox's client may have used before it restarted. Servers would take them for retries.
    #[serde(skip)]
    skipped: u32,
    #[serde(skip)]
    messages: PhantomData<fn() -> M>,
}

/// A time by which a fault-free first election is over: the timeout, plus a few messages and fsyncs.
pub fn after_election(timeout: Span, latency: Span, fsync: Span) -> Span {
    timeout + latency.times(10) + fsync.times(4)
}

impl<M: ClientMessages> Client<M> {
    pub(super) fn state(&self) -> ClientState {
        ClientState { setup: self.setup, number: self.number, is_waiting: self.is_waiting(), recent: self.recent }
    }

    fn is_waiting(&self) -> bool {
        self.number > 0 && self.told.is_none()
    }

    /// Whether all of its requests have completed.
    fn is_done(&self) -> bool {
        (self.setup.is_on_demand() || self.number >= self.setup.wanted) && !self.is_waiting()
    }

    fn next_number(&self) -> u32 {
        self.number.max(self.skipped) + 1
    }

    fn begin_request(&mut self, now: LocalTime) {
        self.number = self.next_number();
        self.told = None;
        self.recent.called = now;
        self.recent.requests += 1;
    }

    fn send_request(&self, turn: &mut Turn<Self>) {
        let number = self.number;
        turn.set(M::TIMEOUT, self.setup.timeout);
        turn.send(self.server, M::send_request(number, self.setup.reads));
    }

    fn try_next_server(&mut self) {
        self.next = NodeId(self.next.0 % self.setup.servers + 1);
        self.server = self.next;
    }
}

impl<M: ClientMessages> Role for Client<M> {
    type Message = M;
    type Timer = M::Timer;
    type Durable = Diskless;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Self {
        let first = NodeId(setup.first.clamp(1, setup.servers));
        // Offset the reads so that they fall between the writes.
        let offset = if setup.reads { setup.interval.as_micros() / 2 } else { 0 };
        if !setup.is_on_demand() {
            turn.set(M::NEXT, setup.begins + Span::micros(offset));
        }
        let recent = Recent { has_restarted: turn.now() > LocalTime::default(), ..Recent::default() };
        let skipped = if setup.is_on_demand() { NUMBERING.skipped(turn.now()) } else { 0 };
        Client {
            setup: *setup,
            number: 0,
            told: None,
            server: first,
            next: first,
            recent,
            skipped,
            messages: PhantomData,
        }
    }

    fn receive(&mut self, from: NodeId, message: &M, turn: &mut Turn<Self>) {
        match message.answer() {
            Some(Response::Value { number, value }) if number == self.number && self.is_waiting() => {
                self.told = Some(value);
                self.recent.value = Some(value);
                self.recent.answered = turn.now();
                self.server = from;
                turn.cancel(M::TIMEOUT);
                if !self.is_done() {
                    turn.set(M::NEXT, self.setup.interval);
                }
            }
            Some(Response::NotLeader { number, leader }) if number == self.number && self.is_waiting() => {
                match leader {
                    Some(leader) if leader != from => {
                        self.server = leader;
                        self.send_request(turn);
                    }
                    // An election is in progress: retry soon.
                    _ => turn.set(M::TIMEOUT, self.setup.again),
                }
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &M::Timer, turn: &mut Turn<Self>) {
        let is_new = timer.kind() == M::NEXT.kind();
        if is_new
            && self.setup.is_on_demand()
            && let Some(wait) = NUMBERING.wait(self.next_number(), turn.now())
        {
            turn.set(M::NEXT, wait);
            return;
        }

        if is_new {
            self.begin_request(turn.now())
        } else {
            self.try_next_server()
        }
        self.send_request(turn);
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        if key != REQUEST.key || !self.setup.is_on_demand() || self.is_waiting() {
            return false;
        }

        turn.cancel(M::NEXT);
        self.fire(&M::NEXT, turn);
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match (self.is_waiting(), self.told) {
            (true, _) => NodeStatus::new("Waiting", "等待响应", StatusKind::Waiting),
            (false, Some(value)) => NodeStatus { word: say!("Got {value}", "得到 {value}"), kind: StatusKind::Idle },
            (false, None) => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
        }
    }
}

/// Narrates an event at a client; `None` at other nodes. Sentences use display names, so `_name` is ignored.
pub fn narrate<M: ClientMessages>(context: &EventContext, _name: fn(NodeId) -> &'static str) -> Option<Text> {
    let (client, _) = context.runs::<Client<M>>()?;
    let me = context.display_name(context.step().node);
    let server = context.display_name(client.server);
    match context.step().kind {
        StepKind::Fire(_) if context.fired::<M::Timer>()?.kind() != M::NEXT.kind() => {
            Some(say!("{me} has not received a result and retries on {server}", "{me:#}未收到结果，向{server:#}重试"))
        }
        StepKind::Inject(_) if context.sent::<M>().next().is_none() => None,
        StepKind::Fire(_) | StepKind::Inject(_) if client.setup.reads => {
            Some(say!("{me} sends a read request to {server}", "{me:#}向{server:#}发送读请求"))
        }
        StepKind::Fire(_) | StepKind::Inject(_) => {
            Some(say!("{me} asks {server} to increment the counter", "{me:#}请求{server:#}给计数器加一"))
        }
        StepKind::Deliver(_) => match context.delivered::<M>()?.answer()? {
            Response::Value { number, .. } if number != client.number => {
                Some(say!("{me} ignores a response to an earlier request", "{me:#}忽略旧请求的响应"))
            }
            Response::Value { value, .. } => {
                Some(say!("{me} receives the response: the counter is {value}", "{me:#}收到响应：计数器为 {value}"))
            }
            Response::NotLeader { .. } if context.sent::<M>().next().is_some() => {
                Some(say!("{me} follows the redirect and retries on {server}", "{me:#}被重定向到{server:#}并重试"))
            }
            Response::NotLeader { .. } => {
                Some(say!("{me} cannot find the leader and will retry", "{me:#}没有找到 Leader，稍后重试"))
            }
        },
        _ => None,
    }
}

pub const LINEARIZABLE: PropertySpec = always(
    "linearizable",
    "Linearizability: clients see a single counter that applies each command once",
    "线性一致性：在客户端看来只有一个计数器，每条命令只执行一次",
)
.so_far("The history is linearizable so far", "目前满足线性一致性")
.broken("A response was not linearizable", "有响应违反了线性一致性")
.held("The history was linearizable", "所有响应都满足线性一致性")
.source("Herlihy, Wing 1990: Linearizability, §2");
pub const ANSWERED: PropertySpec =
    eventually("answered", "Every request eventually gets a result", "每个请求最终都得到结果")
        .so_far("A client is waiting for a result", "有客户端在等待结果")
        .broken("A client got no result", "有客户端一直得不到结果")
        .held("Every request got a result", "所有请求都得到了结果");

/// A client's latest request.
#[derive(Clone, Copy, Default, PartialEq, Serialize)]
struct LatestRequest {
    number: u32,
    /// The lowest value that it may return.
    least: u32,
    is_answered: bool,
}

/// The state of the [`linearizable`] monitor.
#[derive(Clone, Default, PartialEq, Serialize)]
pub struct Answers {
    /// The number of increments invoked.
    called: u32,
    asked: SortedMap<NodeId, LatestRequest>,
    /// The values that increments returned, which must be distinct.
    added: SortedSet<u32>,
    /// The highest value returned.
    shown: u32,
}

/// Checks that no response is below a value returned before its request began, or above the number of increments
/// invoked.
pub fn linearizable<M: ClientMessages>(seen: &mut Answers, view: &View) -> MonitorOutput {
    let Some((Some(client), _)) = view.node::<Client<M>>(view.step.node) else { return MonitorOutput::Unchanged };
    let reads = client.setup.reads;
    let asked = seen.asked.entry(view.step.node).or_default();
    if client.number > asked.number {
        let least = seen.shown + u32::from(!reads);
        *asked = LatestRequest { number: client.number, least, is_answered: false };
        seen.called += u32::from(!reads);
    }
    let is_current = client.number == asked.number && !asked.is_answered;
    let Some(value) = client.told.filter(|_| is_current) else { return MonitorOutput::Unchanged };
    asked.is_answered = true;
    let least = asked.least;
    let most = seen.called;
    seen.shown = seen.shown.max(value);
    let is_distinct = reads || seen.added.insert(value);
    MonitorOutput::Broken(match () {
        () if value < least && !reads => {
            let known = least - 1;
            say!(
                "An increment returned {value}, but the counter had already reached {known}",
                "自增返回 {value}，但计数器此前已达到 {known}"
            )
        }
        () if value < least => say!(
            "A read returned {value}, but the counter had reached {least} before it began",
            "读请求返回 {value}，但请求发出前计数器已达到 {least}"
        ),
        () if value > most => say!(
            "The counter is {value}, but the requested increments add up to only {most}",
            "计数器是 {value}，但客户端总共只请求了 {most} 次自增"
        ),
        () if !is_distinct => say!("Two different increments both returned {value}", "两次不同的自增都返回了 {value}"),
        () => return MonitorOutput::Unchanged,
    })
}

pub fn answered<M: ClientMessages>(seen: &mut Outstanding<&'static str>, view: &View) -> MonitorOutput {
    if seen.has_begun() && view.node::<Client<M>>(view.step.node).is_none() {
        return MonitorOutput::Unchanged;
    }
    let waits = |(_, state): (NodeId, Option<&Client<M>>)| Some(state.filter(|state| !state.is_done())?.setup.name);
    seen.evaluate(view.all::<Client<M>>().find_map(waits), |_| {
        Text::new("A client is still waiting for a response", "有客户端仍在等待响应")
    })
}
