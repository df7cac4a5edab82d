//! Clients of a counter that several servers keep, and what they must see: one counter, which counts each command once.

use super::cards::{ClientState, Recent};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};
use std::marker::PhantomData;

/// What a server answers.
#[derive(Clone, Copy, Debug)]
pub enum Answer {
    /// What the counter shows.
    Value { number: u32, value: u32 },
    /// It does not lead; perhaps it knows who does.
    Elsewhere { number: u32, leader: Option<NodeId> },
}

/// A protocol's messages and timers, as far as its clients need them.
pub trait Asks: Named {
    type Timer: Named;
    /// There is something new to ask.
    const NEXT: Self::Timer;
    /// It has waited long enough for an answer.
    const PATIENCE: Self::Timer;
    fn ask(number: u32, reads: bool) -> Self;
    fn answer(&self) -> Option<Answer>;
}

/// What a client is told at the start. The servers are the nodes from 1 on.
#[derive(Clone, Copy, Debug)]
pub struct Setup {
    pub name: &'static str,
    /// Whether it reads; otherwise it adds.
    pub reads: bool,
    /// How often.
    pub wanted: u32,
    pub servers: u8,
    /// Whom it asks first, if that is one of the servers.
    pub first: u8,
    /// When it begins: whoever asks before there is a leader only hears so.
    pub begins: Span,
    /// How long it rests after each answer.
    pub interval: Span,
    pub patience: Span,
    /// How soon it asks again while there is no leader.
    pub again: Span,
}

/// It asks one thing at a time, and asks for the same again until it has its answer.
#[derive(Clone, Serialize)]
pub struct Client<M> {
    #[serde(skip)]
    setup: Setup,
    /// The number of its latest request, from 1.
    pub number: u32,
    /// What it was told to that one.
    pub told: Option<u32>,
    /// Whom it takes for the leader.
    server: NodeId,
    /// Whom it asks by itself, one after the other, when nobody sends it to a leader: hints may be old.
    next: NodeId,
    #[serde(skip)]
    recent: Recent,
    #[serde(skip)]
    messages: PhantomData<fn() -> M>,
}

/// When the first election is over, if nothing goes wrong: its time-out, then some messages and disk writes.
pub fn after_election(time_out: Span, latency: Span, fsync: Span) -> Span {
    time_out + latency.times(10) + fsync.times(4)
}

impl<M: Asks> Client<M> {
    pub(super) fn state(&self) -> ClientState {
        ClientState { setup: self.setup, number: self.number, is_waiting: self.waits(), recent: self.recent }
    }

    fn waits(&self) -> bool {
        self.number > 0 && self.told.is_none()
    }

    /// Whether it has asked for all that it wants, and been answered.
    fn is_done(&self) -> bool {
        self.number >= self.setup.wanted && !self.waits()
    }

    fn ask(&self, turn: &mut Turn<Self>) {
        let number = self.number;
        turn.set(M::PATIENCE, self.setup.patience);
        turn.send(self.server, M::ask(number, self.setup.reads));
    }

    /// Whoever did not answer may be down: the next one may know more.
    fn try_next_server(&mut self) {
        self.next = NodeId(self.next.0 % self.setup.servers + 1);
        self.server = self.next;
    }
}

impl<M: Asks> Role for Client<M> {
    type Message = M;
    type Timer = M::Timer;
    type Durable = Diskless;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Self {
        let first = NodeId(setup.first.clamp(1, setup.servers));
        // Whoever reads does so between the additions.
        let half = if setup.reads { setup.interval.as_micros() / 2 } else { 0 };
        turn.set(M::NEXT, setup.begins + Span::micros(half));
        let recent = Recent { has_restarted: turn.now() > LocalTime::default(), ..Recent::default() };
        Client { setup: *setup, number: 0, told: None, server: first, next: first, recent, messages: PhantomData }
    }

    fn receive(&mut self, from: NodeId, message: &M, turn: &mut Turn<Self>) {
        match message.answer() {
            Some(Answer::Value { number, value }) if number == self.number && self.waits() => {
                self.told = Some(value);
                (self.recent.value, self.recent.answered) = (Some(value), turn.now());
                self.server = from;
                turn.cancel(M::PATIENCE);
                if self.number < self.setup.wanted {
                    turn.set(M::NEXT, self.setup.interval);
                }
            }
            Some(Answer::Elsewhere { number, leader }) if number == self.number && self.waits() => match leader {
                Some(leader) if leader != from => {
                    self.server = leader;
                    self.ask(turn);
                }
                // An election is under way: it is asked again when that may be over.
                _ => turn.set(M::PATIENCE, self.setup.again),
            },
            _ => {}
        }
    }

    fn fire(&mut self, timer: &M::Timer, turn: &mut Turn<Self>) {
        match timer.kind() == M::NEXT.kind() {
            true => (self.number, self.told, self.recent.called) = (self.number + 1, None, turn.now()),
            false => self.try_next_server(),
        }
        self.ask(turn);
    }

    fn face(&self, _disk: &Diskless) -> Face {
        match (self.waits(), self.told) {
            (true, _) => Face::new("Waiting", "等待响应", Mood::Waiting),
            (false, Some(value)) => Face { word: say!("Got {value}", "得到 {value}"), mood: Mood::Idle },
            (false, None) => Face::new("Idle", "空闲", Mood::Idle),
        }
    }
}

/// What an event means to a client; none at other nodes.
pub fn narrate<M: Asks>(moment: &Moment, name: fn(NodeId) -> &'static str) -> Option<Text> {
    let (client, _) = moment.runs::<Client<M>>()?;
    let (me, server) = (client.setup.name, name(client.server));
    match moment.step().kind {
        StepKind::Fire(_) if moment.fired::<M::Timer>()?.kind() != M::NEXT.kind() => Some(say!(
            "{me} has no answer yet: it asks {server} the same",
            "{me} 还没得到答复，拿同样的请求去问 {server}"
        )),
        StepKind::Fire(_) if client.setup.reads => {
            Some(say!("{me} asks {server} what the counter shows", "{me} 向 {server} 询问计数器的值"))
        }
        StepKind::Fire(_) => Some(say!("{me} asks {server} to add one", "{me} 请 {server} 加一")),
        StepKind::Deliver(_) => match moment.delivered::<M>()?.answer()? {
            Answer::Value { number, .. } if number != client.number => {
                Some(say!("{me} has had that answer already", "{me} 早已得到过这个答复"))
            }
            Answer::Value { value, .. } => {
                Some(say!("{me} is told that the counter shows {value}", "{me} 得到答复：计数器是 {value}"))
            }
            Answer::Elsewhere { .. } if moment.sent::<M>().next().is_some() => {
                Some(say!("{me} was with the wrong server, and asks {server}", "{me} 找错了服务器，改问 {server}"))
            }
            Answer::Elsewhere { .. } => {
                Some(say!("{me} is told of no leader, and will ask again", "{me} 没问到领导者是谁，稍后再问"))
            }
        },
        _ => None,
    }
}

pub const LINEARIZABLE: Claim = always(
    "linearizable",
    "Clients see one counter that counts each command once",
    "客户端看到的是同一个计数器，每个命令只算一次",
)
.so_far("Every answer so far was current", "目前每个答复都是最新的")
.broken("A client got a wrong answer", "客户端得到了错误的答复")
.held("Every answer was current", "每个答复都是最新的")
.source("Herlihy, Wing 1990: Linearizability, §2");
pub const ANSWERED: Claim = eventually("answered", "Every request gets its answer", "每个请求最终都得到答复")
    .so_far("A client waits for its answer", "有客户端在等答复")
    .broken("A client got no answer", "有客户端一直得不到答复")
    .held("Every request was answered", "请求都得到了答复");

/// A client's latest request.
#[derive(Clone, Copy, Default, Serialize)]
struct Asked {
    number: u32,
    /// The least that it may be told.
    least: u32,
    is_answered: bool,
}

/// What clients know by what they were told.
#[derive(Clone, Default, Serialize)]
pub struct Answers {
    /// How many commands they have asked for.
    called: u32,
    asked: SortedMap<NodeId, Asked>,
    /// What was told to those who add: something else to each.
    added: SortedSet<u32>,
    /// The most that anybody was told.
    shown: u32,
}

/// Nobody is told less than what was known before it asked, or more than what was asked for.
pub fn linearizable<M: Asks>(seen: &mut Answers, view: &View) -> Judgement {
    let Some((Some(client), _)) = view.node::<Client<M>>(view.step.node) else { return Judgement::Unchanged };
    let reads = client.setup.reads;
    let asked = seen.asked.entry(view.step.node).or_default();
    if client.number > asked.number {
        let least = seen.shown + u32::from(!reads);
        *asked = Asked { number: client.number, least, is_answered: false };
        seen.called += u32::from(!reads);
    }
    let is_current = client.number == asked.number && !asked.is_answered;
    let Some(value) = client.told.filter(|_| is_current) else { return Judgement::Unchanged };
    asked.is_answered = true;
    let (least, most) = (asked.least, seen.called);
    seen.shown = seen.shown.max(value);
    let is_other = reads || seen.added.insert(value);
    Judgement::Broken(match () {
        () if value < least && !reads => {
            let known = least - 1;
            say!(
                "An increment returned {value}, but the counter had already reached {known}",
                "加一返回 {value}，但计数器此前已经到了 {known}"
            )
        }
        () if value < least => say!(
            "A read returned {value}, but the counter had reached {least} before it began",
            "读请求返回 {value}，但请求发出前计数器已经到了 {least}"
        ),
        () if value > most => say!(
            "The counter is {value}, but the requested increments add up to {most}",
            "计数器是 {value}，但客户端总共只请求了 {most} 次加一"
        ),
        () if !is_other => say!("Two different increments both returned {value}", "两次不同的加一都返回了 {value}"),
        () => return Judgement::Unchanged,
    })
}

pub fn answered<M: Asks>(seen: &mut Outstanding<&'static str>, view: &View) -> Judgement {
    if seen.has_begun() && view.node::<Client<M>>(view.step.node).is_none() {
        return Judgement::Unchanged;
    }
    let waits = |(_, state): (NodeId, Option<&Client<M>>)| Some(state.filter(|state| !state.is_done())?.setup.name);
    seen.judge(view.all::<Client<M>>().find_map(waits), |_| {
        Text::new("A client is still waiting for a response", "有客户端仍在等待响应")
    })
}
