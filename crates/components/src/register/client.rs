//! A client: it asks one thing at a time and never asks again, so that each write is sent once.

use super::calls::{Reply, listed};
use super::cards::{ClientState, Recent};
use super::{Keeps, Message, Plan, Session, Timer, Verb};
use faultline_protocol::prelude::*;
use std::sync::Arc;

#[derive(Clone, Debug)]
pub struct Setup {
    pub name: &'static str,
    pub plan: Plan,
    /// How long it waits for an answer.
    pub timeout: Span,
}

#[derive(Clone, Serialize)]
#[serde(bound = "")]
pub struct Client<M: Keeps> {
    #[serde(skip)]
    setup: Setup,
    /// Of the request that is open; otherwise of the next one.
    number: u32,
    open: Option<Verb>,
    /// How its last request ended.
    last: Option<Reply>,
    session: M::Session,
    /// When the open request began. This and `recent` are only for its card.
    #[serde(skip)]
    called: LocalTime,
    #[serde(skip)]
    recent: Arc<Recent>,
}

impl<M: Keeps> Client<M> {
    pub fn name(&self) -> &'static str {
        self.setup.name
    }

    pub(super) fn state(&self) -> ClientState<'_> {
        ClientState { plan: &self.setup.plan, open: self.open, recent: &self.recent }
    }

    fn plan_next(&mut self, last: Option<u32>, turn: &mut Turn<Self>) {
        let now = Span::micros(turn.now().as_micros());
        if let Some((number, wait)) = self.setup.plan.next(last, now, &|purpose, name| turn.draw(purpose, name)) {
            self.number = number;
            turn.set(Timer::Next, wait);
        }
    }

    fn ask(&mut self, turn: &mut Turn<Self>) {
        let request = self.setup.plan.request(self.number, &|purpose, name| turn.draw(purpose, name));
        let Some((verb, server)) = request else { return };
        (self.open, self.called) = (Some(verb), turn.now());
        turn.set(Timer::Timeout, self.setup.timeout);
        turn.send(server, M::carrying(Message::Request { number: self.number, verb, session: self.session.clone() }));
    }

    fn end(&mut self, reply: Reply, turn: &mut Turn<Self>) {
        if let Some(verb) = self.open {
            Arc::make_mut(&mut self.recent).record(verb, reply.clone(), self.called, turn.now());
        }
        (self.open, self.last) = (None, Some(reply));
        self.plan_next(Some(self.number), turn);
    }
}

impl<M: Keeps> Role for Client<M> {
    type Message = M;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Self {
        let (session, called, recent) = (M::Session::default(), turn.now(), Arc::default());
        let mut client = Client { setup: setup.clone(), number: 0, open: None, last: None, session, called, recent };
        client.plan_next(None, turn);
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
        self.end(reply, turn);
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match timer {
            Timer::Next => self.ask(turn),
            Timer::Timeout => self.end(Reply::TimedOut, turn),
        }
    }

    fn face(&self, _disk: &Diskless) -> Face {
        face(self.open, self.last.as_ref())
    }
}

fn face(open: Option<Verb>, last: Option<&Reply>) -> Face {
    match (open, last) {
        (Some(Verb::Read), _) => Face::new("Reading", "读取中", Mood::Waiting),
        (Some(Verb::Write(value)), _) => {
            Face { word: say!("Writing {value}", "正在写 {value}"), mood: Mood::Waiting }
        }
        (Some(Verb::Delete), _) => Face::new("Deleting", "删除中", Mood::Waiting),
        (None, Some(Reply::Found(values))) => {
            let values = listed(values);
            Face { word: say!("Read {values}", "读到 {}", values.zh), mood: Mood::Idle }
        }
        (None, Some(Reply::Done)) => Face::new("Done", "写入成功", Mood::Idle),
        (None, Some(Reply::Refused)) => Face::new("Refused", "被拒绝", Mood::Idle),
        (None, Some(Reply::Error)) => Face::new("Error", "出错", Mood::Idle),
        (None, Some(Reply::TimedOut)) => Face::new("Timed out", "超时", Mood::Idle),
        (None, None) => Face::new("Idle", "空闲", Mood::Idle),
    }
}

/// What an event means to a client; none at other nodes.
pub fn narrate<M: Keeps>(moment: &Moment) -> Option<Text> {
    let (after, _) = moment.runs::<Client<M>>()?;
    let (me, was_open) = (after.name(), moment.ran::<Client<M>>().and_then(|(before, _)| before.open));
    match (moment.step().kind, was_open, after.open) {
        (StepKind::Fire(_), None, Some(verb)) => Some(asks(me, verb, moment.name(moment.sent::<M>().next()?.0))),
        (StepKind::Fire(_) | StepKind::Deliver(_), Some(verb), None) => Some(learns(me, verb, after.last.as_ref()?)),
        (StepKind::Deliver(_), ..) => {
            Some(say!("{me} waits for this answer no longer, and ignores it", "{me} 已不再等这个答复，忽略它"))
        }
        _ => None,
    }
}

fn asks(me: &str, verb: Verb, server: &str) -> Text {
    match verb {
        Verb::Read => say!("{me} reads at {server}", "{me} 向 {server} 发起读请求"),
        Verb::Write(value) => say!("{me} asks {server} to write {value}", "{me} 请求 {server} 写入 {value}"),
        Verb::Delete => say!("{me} asks {server} to delete the value", "{me} 请求 {server} 删除这个值"),
    }
}

fn learns(me: &str, verb: Verb, reply: &Reply) -> Text {
    match (reply, verb) {
        (Reply::Found(values), _) => match (values.len(), listed(values)) {
            (0, _) => say!("{me} finds no value", "{me} 没有读到值"),
            (1, value) => say!("{me} reads {value}", "{me} 读到 {value}"),
            (count, values) => {
                say!("{me} reads {count} versions: {values}", "{me} 读到 {count} 个版本：{}", values.zh)
            }
        },
        (Reply::Done, Verb::Write(value)) => {
            say!("{me} hears that {value} is written", "{me} 得到确认：{value} 已写入")
        }
        (Reply::Done, _) => say!("{me} hears that the value is deleted", "{me} 得到确认：值已删除"),
        (Reply::Refused, _) => say!("{me} is refused: nothing has changed", "{me} 的请求被拒绝，数据没有改动"),
        (Reply::Error, Verb::Read) => say!("{me} gets an error for its read", "{me} 的读请求报错"),
        (Reply::Error, _) => {
            say!("{me} gets an error. Its write may have taken effect", "{me} 收到报错，但写入可能已经生效")
        }
        (Reply::TimedOut, Verb::Read) => say!("{me} gives up its read: no answer came", "{me} 的读请求超时"),
        (Reply::TimedOut, _) => {
            say!("{me} has no answer. Its write may still take effect", "{me} 的写请求超时，但写入仍可能生效")
        }
    }
}
