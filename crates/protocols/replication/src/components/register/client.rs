//! A register client. It has one request in flight at a time and never retries, so each write is sent once.

use super::calls::{Reply, listed};
use super::cards::{ClientState, Recent};
use super::operations::BURST_LENGTH;
use super::{CarriesRegister, Load, Message, Plan, Session, Timer, Verb};
use faultline_components::numbering::Numbering;
use faultline_protocol::prelude::*;
use std::sync::Arc;

const NUMBERING: Numbering = Numbering::per_millisecond(100);

#[derive(Clone, Debug)]
pub struct Setup {
    pub name: &'static str,
    pub plan: Plan,
    /// The request timeout.
    pub timeout: Span,
}

#[derive(Clone, Serialize)]
#[serde(bound = "")]
pub struct Client<M: CarriesRegister> {
    #[serde(skip)]
    setup: Setup,
    /// The number of the pending request, or else of the next one.
    number: u32,
    open: Option<Verb>,
    /// The outcome of the last request.
    last: Option<Reply>,
    session: M::Session,
    must_write_again: bool,
    /// When the pending request was sent. This and `recent` are only for the card.
    #[serde(skip)]
    called: LocalTime,
    #[serde(skip)]
    recent: Arc<Recent>,
    /// In a sandbox: the sequence number of the next written value.
    #[serde(skip)]
    sequence: u32,
    /// In a sandbox: the servers of a burst's remaining writes.
    #[serde(skip)]
    burst: Vec<NodeId>,
    /// In a sandbox: a request that waits until its number may be used.
    #[serde(skip)]
    deferred: Option<(Verb, NodeId)>,
}

impl<M: CarriesRegister> Client<M> {
    pub fn name(&self) -> &'static str {
        self.setup.name
    }

    pub(super) fn state(&self) -> ClientState<'_> {
        ClientState { plan: &self.setup.plan, open: self.open, recent: &self.recent }
    }

    fn schedule_next(&mut self, last: Option<u32>, turn: &mut Turn<Self>) {
        let now = Span::micros(turn.now().as_micros());
        if let Some((number, wait)) = self.setup.plan.next(last, now, &|purpose, name| turn.draw(purpose, name))
            && (self.must_write_again || !self.setup.plan.is_conditional(number))
        {
            self.number = number;
            turn.set(Timer::Next, wait);
        }
    }

    fn send_request(&mut self, turn: &mut Turn<Self>) {
        let request = self.setup.plan.request(self.number, &|purpose, name| turn.draw(purpose, name));
        if let Some((verb, server)) = request {
            self.send(verb, server, turn);
        }
    }

    fn read_now(&mut self, server: NodeId, turn: &mut Turn<Self>) {
        self.number += 1;
        self.send(Verb::Read, server, turn);
    }

    fn write_now(&mut self, load: Load, server: NodeId, turn: &mut Turn<Self>) {
        self.number += 1;
        self.send(Verb::Write(load.value(self.sequence)), server, turn);
        self.sequence += 1;
    }

    fn continue_burst(&mut self, turn: &mut Turn<Self>) {
        if self.last != Some(Reply::Done) {
            self.burst.clear();
        }
        if let Some((load, server)) = self.setup.plan.as_on_demand().zip(self.burst.pop()) {
            self.write_now(load, server, turn);
        }
    }

    fn send(&mut self, verb: Verb, server: NodeId, turn: &mut Turn<Self>) {
        self.open = Some(verb);
        self.called = turn.now();
        if self.setup.plan.as_on_demand().is_some()
            && let Some(wait) = NUMBERING.wait(self.number, turn.now())
        {
            self.deferred = Some((verb, server));
            turn.set(Timer::Next, wait);
            return;
        }

        turn.set(Timer::Timeout, self.setup.timeout);
        turn.send(server, M::carrying(Message::Request { number: self.number, verb, session: self.session.clone() }));
    }

    fn complete(&mut self, reply: Reply, turn: &mut Turn<Self>) {
        if let Some(verb) = self.open {
            let recent = Arc::make_mut(&mut self.recent);
            if self.setup.plan.as_on_demand().is_none() {
                recent.evict(verb);
            }
            recent.record(verb, reply.clone(), self.called, turn.now());
        }
        self.open = None;
        self.last = Some(reply);
        self.schedule_next(Some(self.number), turn);
        self.continue_burst(turn);
    }
}

impl<M: CarriesRegister> Role for Client<M> {
    type Message = M;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Self {
        let mut client = Client {
            setup: setup.clone(),
            number: 0,
            open: None,
            last: None,
            session: M::Session::default(),
            must_write_again: false,
            called: turn.now(),
            recent: Arc::default(),
            sequence: 0,
            burst: Vec::new(),
            deferred: None,
        };
        if setup.plan.as_on_demand().is_some() {
            // Request numbers and values must not repeat after a restart, so they continue from the clock.
            client.number = NUMBERING.skipped(turn.now());
            client.sequence = client.number;
        }
        client.schedule_next(None, turn);
        client
    }

    fn receive(&mut self, _from: NodeId, message: &M, turn: &mut Turn<Self>) {
        let Some(message) = message.carried() else { return };
        let is_awaited = self.open.is_some() && message.subject() == Subject(self.number);
        let Some(reply) = Reply::of(message).filter(|_| is_awaited) else { return };
        if let Message::Value { session, .. } | Message::Done { session, .. } = message {
            self.session.learn(session);
        }
        turn.cancel(Timer::Timeout);
        self.complete(reply, turn);
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match timer {
            Timer::Next => match self.deferred.take() {
                Some((verb, server)) => self.send(verb, server, turn),
                None => self.send_request(turn),
            },
            Timer::Timeout => {
                self.must_write_again |= self.open != Some(Verb::Read) && self.setup.plan.ends_conditionally();
                self.complete(Reply::TimedOut, turn);
            }
        }
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        let Some(load) = self.setup.plan.as_on_demand().filter(|_| self.open.is_none()) else { return false };
        let Some(server) = load.chosen_server(arguments) else { return false };

        match key {
            "read" => self.read_now(server, turn),
            "write" => self.write_now(load, server, turn),
            "burst" => {
                self.burst = vec![server; usize::from(BURST_LENGTH - 1)];
                self.write_now(load, server, turn);
            }
            _ => return false,
        }
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        status(self.open, self.last.as_ref())
    }
}

fn status(open: Option<Verb>, last: Option<&Reply>) -> NodeStatus {
    match (open, last) {
        (Some(Verb::Read), _) => NodeStatus::new("Reading", "读取中", StatusKind::Waiting),
        (Some(Verb::Write(value)), _) => {
            NodeStatus { word: say!("Writing {value}", "正在写 {value}"), kind: StatusKind::Waiting }
        }
        (Some(Verb::Delete), _) => NodeStatus::new("Deleting", "删除中", StatusKind::Waiting),
        (None, Some(Reply::Found(values))) => {
            let values = listed(values);
            NodeStatus { word: say!("Read {values}", "读到 {}", values.zh), kind: StatusKind::Idle }
        }
        (None, Some(Reply::Done)) => NodeStatus::new("Done", "写入成功", StatusKind::Idle),
        (None, Some(Reply::Refused)) => NodeStatus::new("Rejected", "被拒绝", StatusKind::Idle),
        (None, Some(Reply::Error)) => NodeStatus::new("Error", "出错", StatusKind::Idle),
        (None, Some(Reply::TimedOut)) => NodeStatus::new("Timed out", "超时", StatusKind::Idle),
        (None, None) => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
    }
}

/// Narrates an event at a client. Returns `None` for other nodes.
pub fn narrate<M: CarriesRegister>(context: &EventContext) -> Option<Text> {
    let (after, _) = context.runs::<Client<M>>()?;
    let me = &context.display_name(context.step().node);
    let was_pending = context.ran::<Client<M>>().and_then(|(before, _)| before.open);
    match (context.step().kind, was_pending, after.open) {
        (StepKind::Fire(_) | StepKind::Inject(_), None, Some(verb)) => {
            Some(narrate_request(me, verb, &context.display_name(context.sent::<M>().next()?.0)))
        }
        (StepKind::Fire(_) | StepKind::Deliver(_), Some(verb), None) => {
            Some(narrate_reply(me, verb, after.last.as_ref()?))
        }
        (StepKind::Deliver(_), Some(Verb::Write(done)), Some(Verb::Write(next))) if done != next => Some(say!(
            "{me}'s write of x = {done} is acknowledged, and it goes on to write x = {next}",
            "{me:#}收到 x = {done} 的写入确认，接着写入 x = {next}"
        )),
        (StepKind::Deliver(_), ..) => Some(say!("{me} ignores a late response", "{me:#}忽略迟到的响应")),
        _ => None,
    }
}

fn narrate_request(me: &Text, verb: Verb, server: &Text) -> Text {
    match verb {
        Verb::Read => say!("{me} sends a read to {server}", "{me:#}向{server:#}发起读请求"),
        Verb::Write(value) => say!("{me} asks {server} to write x = {value}", "{me:#}请求{server:#}写入 x = {value}"),
        Verb::Delete => say!("{me} asks {server} to delete x", "{me:#}请求{server:#}删除 x"),
    }
}

fn narrate_reply(me: &Text, verb: Verb, reply: &Reply) -> Text {
    match (reply, verb) {
        (Reply::Found(values), _) => match (values.len(), listed(values)) {
            (0, _) => say!("{me} reads nil", "{me:#}读到空值"),
            (1, value) => say!("{me} reads x = {value}", "{me:#}读到 x = {value}"),
            (count, values) => {
                say!("{me} reads {count} concurrent versions: {values}", "{me:#}读到 {count} 个并发版本：{values:#}")
            }
        },
        (Reply::Done, Verb::Write(value)) => {
            say!("{me}'s write of x = {value} is acknowledged", "{me:#}收到确认：x = {value} 写入成功")
        }
        (Reply::Done, _) => say!("{me}'s delete is acknowledged", "{me:#}收到确认：删除成功"),
        (Reply::Refused, _) => say!("{me}'s request is rejected and has no effect", "{me:#}的请求被拒绝，数据没有改动"),
        (Reply::Error, Verb::Read) => say!("{me}'s read fails with an error", "{me:#}的读请求报错"),
        (Reply::Error, _) => {
            say!("{me} gets an error, but its write may have taken effect", "{me:#}收到错误响应，但写入可能已经生效")
        }
        (Reply::TimedOut, Verb::Read) => say!("{me}'s read times out", "{me:#}的读请求超时"),
        (Reply::TimedOut, _) => {
            say!("{me}'s write times out, but may still take effect", "{me:#}的写请求超时，但写入仍可能生效")
        }
    }
}
