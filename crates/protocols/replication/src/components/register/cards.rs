//! The cards of a register's clients and the labels of their messages. Pictures call the register `x`.

use super::calls::{Reply, listed};
use super::{CarriesRegister, Client, Message, Plan, Session, Verb};
use faultline_components::consensus::cards::waiting_band;
use faultline_protocol::prelude::*;

/// A longer script is a load, whose requests get no bands.
const SCRIPT_LENGTH_MAX: usize = 8;

/// The label of the register on a card.
pub const KEY: Text = Text::same("x");

/// A completed request, timed by its client's clock.
#[derive(Clone)]
struct Completed {
    verb: Verb,
    reply: Reply,
    called: LocalTime,
    ended: LocalTime,
}

/// A client's last two reads and last two writes or deletes, the oldest first. In a sandbox, all of its requests.
#[derive(Clone, Default)]
pub(super) struct Recent(Vec<Completed>);

impl Recent {
    /// Makes room for another request of this kind.
    pub fn evict(&mut self, verb: Verb) {
        let is_same_kind = |other: &Completed| (other.verb == Verb::Read) == (verb == Verb::Read);
        let mut same_kind = self.0.iter().enumerate().filter(|(_, other)| is_same_kind(other));
        if let (Some((oldest, _)), Some(_)) = (same_kind.next(), same_kind.next()) {
            self.0.remove(oldest);
        }
    }

    pub fn record(&mut self, verb: Verb, reply: Reply, called: LocalTime, ended: LocalTime) {
        self.0.push(Completed { verb, reply, called, ended });
    }
}

pub(super) struct ClientState<'a> {
    pub plan: &'a Plan,
    pub open: Option<Verb>,
    pub recent: &'a Recent,
}

/// A recent request in virtual time.
struct Request<'a> {
    client: NodeId,
    verb: Verb,
    reply: &'a Reply,
    called: Instant,
    ended: Instant,
}

impl Request<'_> {
    fn precedes(&self, other: &Request) -> bool {
        self.ended < other.called || (self.client == other.client && self.ended == other.called)
    }

    /// A value that this request proves was written.
    fn witnessed(&self) -> Option<u32> {
        match (self.verb, self.reply) {
            (Verb::Write(value), Reply::Done) => Some(value),
            (_, Reply::Found(values)) => values.first().copied(),
            _ => None,
        }
    }
}

/// The clients of a register after an event.
#[derive(Default)]
pub struct Clients<'a> {
    requests: Vec<Request<'a>>,
    open: Vec<(NodeId, Verb)>,
    /// Whether there are too many requests for a band each.
    pub is_load: bool,
    may_delete: bool,
}

impl<'a> Clients<'a> {
    pub fn of<M: CarriesRegister>(view: &View<'a>, world: &World) -> Clients<'a> {
        let mut clients = Clients::default();
        for (node, client) in view.all::<Client<M>>() {
            if let Some(client) = client {
                clients.add(node, client.state(), world);
            }
        }
        clients
    }

    fn add(&mut self, client: NodeId, state: ClientState<'a>, world: &World) {
        match state.plan {
            Plan::Script(script) if script.len() <= SCRIPT_LENGTH_MAX => {
                self.may_delete |= script.iter().any(|planned| planned.verb == Verb::Delete);
            }
            plan => self.is_load |= plan.as_on_demand().is_none(),
        }
        self.open.extend(state.open.map(|verb| (client, verb)));
        let clock = world.clock(client);
        for Completed { verb, reply, called, ended } in &state.recent.0 {
            let called = clock.instant_of(*called);
            let ended = clock.instant_of(*ended);
            self.requests.push(Request { client, verb: *verb, reply, called, ended });
        }
    }

    /// The values of recent acknowledged writes and reads.
    pub fn witnessed(&self) -> impl Iterator<Item = u32> {
        self.requests.iter().filter_map(Request::witnessed)
    }

    /// Whether a recent read has returned this value.
    pub fn was_read(&self, value: u32) -> bool {
        self.requests.iter().any(|read| matches!(read.reply, Reply::Found(values) if values.contains(&value)))
    }

    /// Whether one recent write was acknowledged before another acknowledged one began.
    pub fn precedes(&self, one: u32, other: u32) -> bool {
        self.acknowledged(one).zip(self.acknowledged(other)).is_some_and(|(one, other)| one.precedes(other))
    }

    /// The replicas whose values all precede one that another replica has. Under load, some replica always lags.
    pub fn stale(&self, replicas: &[(NodeId, Vec<u32>)]) -> Panel {
        let is_replaced = |own: &u32| replicas.iter().flat_map(|(_, all)| all).any(|other| self.precedes(*own, *other));
        let stale = replicas.iter().filter(|(_, own)| !self.is_load && !own.is_empty() && own.iter().all(is_replaced));
        Panel::Stale(stale.map(|(node, _)| *node).collect())
    }

    fn acknowledged(&self, value: u32) -> Option<&Request<'a>> {
        self.requests.iter().find(|write| write.verb == Verb::Write(value) && *write.reply == Reply::Done)
    }

    /// What a stale read should have returned, as far as recent requests prove it.
    fn missed(&self, read: &Request) -> Option<Text> {
        let Reply::Found(found) = read.reply else { return None };
        let mut earlier = self.requests.iter().rev().filter(|other| other.precedes(read));
        if found.is_empty() {
            return earlier.find_map(Request::witnessed).filter(|_| !self.may_delete).map(literal);
        }
        let is_older = |value: &u32, newer: &Request| self.acknowledged(*value).is_some_and(|old| old.precedes(newer));
        let newer = earlier.find(|write| *write.reply == Reply::Done && found.iter().all(|it| is_older(it, write)))?;
        Some(listed(newer.witnessed().as_slice()))
    }

    /// A client's card. `is_lost` says whether the servers have lost an acknowledged write.
    pub fn card(&self, client: NodeId, is_lost: &dyn Fn(u32) -> bool) -> Card {
        let own = || self.requests.iter().rev().filter(move |request| request.client == client);
        let read = own().find(|it| it.verb == Verb::Read);
        let write = own().find(|it| it.verb != Verb::Read);
        let mut acknowledged = own().filter(|it| it.verb != Verb::Read).filter_map(Request::witnessed);
        let lost = acknowledged.find(|value| is_lost(*value));
        let missed = read.and_then(|read| self.missed(read));
        let written = match (lost, write) {
            (Some(value), _) => FieldValue::Wrong(say!("x = {value}: lost", "x = {value}：丢失")),
            (None, Some(write)) => FieldValue::Text(outcome(write)),
            (None, None) => FieldValue::Absent,
        };
        let found = match (read.map(outcome), &missed) {
            (Some(found), Some(missed)) => FieldValue::Wrong(say!("{found} ≠ {missed}", "{} ≠ {missed}", found.zh)),
            (found, _) => found.map_or(FieldValue::Absent, FieldValue::Text),
        };
        let band = match own().next() {
            _ if self.is_load => None,
            _ if self.open.iter().any(|(other, _)| *other == client) => Some(waiting_band()),
            last => last.map(|last| band(last, missed.is_some())),
        };
        let alert = lost.map(|_| LOST_WRITE).or(missed.map(|_| Text::new("Stale read", "读到旧值")));
        let card = Card::new(Icon::Client).band(band).alert(alert);
        card.with(Text::new("last read", "读取"), found).with(Text::new("last write", "写入"), written)
    }
}

/// The alert for an acknowledged write that was lost.
pub const LOST_WRITE: Text = Text::new("Lost write", "写入丢失");

/// "x = 1", "x = nil", or with siblings "x = 1, 2".
pub fn assignment(values: &[u32]) -> Text {
    let values = listed(values);
    say!("x = {values}", "x = {}", values.zh)
}

/// The band of a server that stores these values.
pub fn value_band(values: &[u32]) -> Option<Band> {
    (!values.is_empty()).then(|| Band::new(BandKind::Value, assignment(values), assignment(values)))
}

/// A label with a message's name and content. Its short form is the name alone.
pub fn named(name: Text, content: &Text) -> MessageLabel {
    MessageLabel::new(say!("{name} {content}", "{} {}", name.zh, content.zh), name)
}

/// A request's outcome: "x = 1" for a read, "x = 1: OK" for a write.
fn outcome(request: &Request) -> Text {
    let reply = reply_text(request.reply);
    match request.verb {
        Verb::Read => reply,
        Verb::Write(value) => say!("x = {value}: {reply}", "x = {value}：{}", reply.zh),
        Verb::Delete => say!("delete: {reply}", "删除：{}", reply.zh),
    }
}

fn band(last: &Request, is_stale: bool) -> Band {
    let verb = request_label(last.verb).long;
    let reply = reply_text(last.reply);
    match last.reply {
        Reply::Found(_) if is_stale => {
            Band::new(BandKind::Wrong, say!("stale read: {reply}", "读到旧值 {}", reply.zh), reply)
        }
        Reply::Found(_) => Band::new(BandKind::Value, say!("read {reply}", "读到 {}", reply.zh), reply),
        _ => {
            let kind = if last.reply.is_response() { BandKind::Value } else { BandKind::Wrong };
            Band::new(kind, say!("{verb}: {reply}", "{}：{}", verb.zh, reply.zh), reply)
        }
    }
}

fn reply_text(reply: &Reply) -> Text {
    match reply {
        Reply::Found(values) => assignment(values),
        Reply::Done => Text::same("OK"),
        Reply::Refused => Text::new("rejected", "被拒绝"),
        Reply::Error => Text::new("error", "报错"),
        Reply::TimedOut => Text::new("timeout", "超时"),
    }
}

/// The label of a request, also where a server forwards it.
pub fn request_label(verb: Verb) -> MessageLabel {
    match verb {
        Verb::Read => named(Text::new("read", "读"), &KEY),
        Verb::Write(value) => {
            MessageLabel::new(say!("write x = {value}", "写 x = {value}"), say!("write x={value}", "写 x={value}"))
        }
        Verb::Delete => named(Text::new("delete", "删除"), &KEY),
    }
}

/// The label of a message between a client and a server.
pub fn label<S: Session>(message: &Message<S>) -> MessageLabel {
    match message {
        Message::Request { verb, .. } => request_label(*verb),
        _ => MessageLabel::of(Reply::of(message).map_or(Text::NONE, |reply| reply_text(&reply))),
    }
}
