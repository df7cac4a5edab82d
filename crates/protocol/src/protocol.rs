//! What a protocol tells the laboratory about itself.

use super::card::{Card, MessageLabel};
use super::entry::Entry;
use super::parameter::{Parameter, Values};
use super::placement::Hashing;
use faultline_check::chart::Charting;
use faultline_check::measure::{Measure, measures};
use faultline_check::{Property, View};
use faultline_sim::fault::Fault;
use faultline_sim::node::{Node, look};
use faultline_sim::payload::{Named, Payload, Subject};
use faultline_sim::role::Role;
use faultline_sim::show::{Condition, Panel, Timeline};
use faultline_sim::time::Span;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{Ending, EventIndex, Message, NodeId, Step, StepKind, Trace};
use faultline_sim::world::World;
use faultline_text::Text;
use std::ops::RangeInclusive;
use std::sync::Arc;

/// A chapter of the catalogue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Family {
    Transactions,
    Locks,
    Balancing,
    Sessions,
    Requests,
    Messaging,
    Replication,
    Caching,
    Scaling,
    Consensus,
}

impl Family {
    pub fn id(self) -> &'static str {
        match self {
            Family::Transactions => "transactions",
            Family::Locks => "locks",
            Family::Balancing => "balancing",
            Family::Sessions => "sessions",
            Family::Requests => "requests",
            Family::Messaging => "messaging",
            Family::Replication => "replication",
            Family::Caching => "caching",
            Family::Scaling => "scaling",
            Family::Consensus => "consensus",
        }
    }

    pub fn title(self) -> Text {
        match self {
            Family::Transactions => Text::new("Distributed transactions", "分布式事务"),
            Family::Locks => Text::new("Distributed locks", "分布式锁"),
            Family::Balancing => Text::new("Load balancing", "负载均衡"),
            Family::Sessions => Text::new("Sessions", "分布式会话"),
            Family::Requests => Text::new("Idempotency and order", "幂等与顺序"),
            Family::Messaging => Text::new("Messaging", "消息"),
            Family::Replication => Text::new("Replication", "副本与一致性"),
            Family::Caching => Text::new("Caching", "缓存"),
            Family::Scaling => Text::new("High concurrency", "高并发"),
            Family::Consensus => Text::new("Consensus", "共识"),
        }
    }
}

/// Something that a protocol lets happen besides the built-in faults.
pub struct Intervention {
    /// Lower case, words joined by hyphens; links use it.
    pub key: &'static str,
    /// What a button says: "An operator forces abort". In Chinese it can follow the node's name in a sentence: 手工中止.
    pub name: Text,
    pub help: Text,
    /// Whether it makes sense at this node.
    pub applies: fn(NodeId, &Topology) -> bool,
    pub arguments: &'static [Argument],
}

/// One typed argument of an intervention, always a number in a range.
pub struct Argument {
    pub key: &'static str,
    pub name: Text,
    pub kind: ArgumentKind,
    pub minimum: u32,
    pub maximum: u32,
}

impl Argument {
    /// What somebody points at.
    pub const fn subject(
        key: &'static str,
        en: &'static str,
        zh: &'static str,
        range: RangeInclusive<u32>,
    ) -> Argument {
        Argument::of(ArgumentKind::Subject, key, Text::new(en, zh), range)
    }

    /// A plain number.
    pub const fn number(key: &'static str, en: &'static str, zh: &'static str, range: RangeInclusive<u32>) -> Argument {
        Argument::of(ArgumentKind::Number, key, Text::new(en, zh), range)
    }

    const fn of(kind: ArgumentKind, key: &'static str, name: Text, range: RangeInclusive<u32>) -> Argument {
        Argument { key, name, kind, minimum: *range.start(), maximum: *range.end() }
    }
}

/// What an argument's number means, so that pointing can fill it in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArgumentKind {
    /// The subject of the step pointed at: a transaction, a key.
    Subject,
    /// A plain number.
    Number,
}

/// One event of a run for narration: the trace, and the nodes just before the event and just after its effects.
pub struct Moment<'a> {
    pub trace: &'a Trace,
    pub event: EventIndex,
    pub before: &'a [Arc<dyn Node>],
    pub after: &'a [Arc<dyn Node>],
    pub topology: &'a Topology,
}

impl Moment<'_> {
    /// The event's own step.
    pub fn step(&self) -> Step {
        self.trace.event(self.event)
    }

    /// The effects that the event's handler had carried out at once, in order.
    pub fn effects(&self) -> &[Step] {
        &self.trace.steps_of(self.event)[1..]
    }

    /// Whether a message of that kind leaves in this event.
    pub fn sends(&self, kind: &str) -> bool {
        self.effects().iter().any(|effect| match effect.kind {
            StepKind::Send(message) => self.trace.message(message).name.kind == kind,
            _ => false,
        })
    }

    /// The messages of that type that leave in this event, in order, each with its receiver.
    pub fn sent<M: Named>(&self) -> impl Iterator<Item = (NodeId, &M)> {
        self.effects().iter().filter_map(|effect| match effect.kind {
            StepKind::Send(message) => {
                let message = self.trace.message(message);
                Some((message.name.to, message.payload.get()?))
            }
            _ => None,
        })
    }

    /// The kinds of the records that are written in this event, in order.
    pub fn written(&self) -> impl Iterator<Item = &'static str> {
        self.effects().iter().filter_map(|effect| match effect.kind {
            StepKind::Write(record) => Some(self.trace.local(record).name.kind),
            _ => None,
        })
    }

    /// Whether a record of that kind is written in this event.
    pub fn writes(&self, kind: &str) -> bool {
        self.written().any(|written| written == kind)
    }

    /// The role that ran at the event's node before it, with its disk.
    pub fn ran<R: Role>(&self) -> Option<(&R, &R::Durable)> {
        running(&self.before[self.step().node.index()])
    }

    /// The role that runs there after it.
    pub fn runs<R: Role>(&self) -> Option<(&R, &R::Durable)> {
        running(&self.after[self.step().node.index()])
    }

    /// The world just after the event's effects, as monitors see it. The trace is that of the whole run.
    pub fn view(&self) -> View<'_> {
        let steps = self.trace.steps_of(self.event);
        View::new(steps[steps.len() - 1], self.trace, self.after)
    }

    /// The message that arrived in this event, if one of that type did.
    pub fn delivered<M: Named>(&self) -> Option<&M> {
        match self.step().kind {
            StepKind::Deliver(message) => self.trace.message(message).payload.get(),
            _ => None,
        }
    }

    /// The record that became durable in this event, if one of that type did.
    pub fn durable<R: Named>(&self) -> Option<&R> {
        match self.step().kind {
            StepKind::Durable(record) => self.trace.local(record).payload.get(),
            _ => None,
        }
    }

    /// The timer that ran out in this event, if one of that type did.
    pub fn fired<T: Named>(&self) -> Option<&T> {
        match self.step().kind {
            StepKind::Fire(timer) => self.trace.local(timer).payload.get(),
            _ => None,
        }
    }

    /// The node's ID, as links write it. Narration uses [`Moment::display_name`].
    pub fn name(&self, node: NodeId) -> &'static str {
        self.topology.name(node)
    }

    /// See [`Topology::display_name`].
    pub fn display_name(&self, node: NodeId) -> Text {
        self.topology.display_name(node)
    }

    /// The display names of several nodes, as a list.
    pub fn names<'n>(&self, nodes: impl IntoIterator<Item = &'n NodeId>) -> Text {
        Text::list(nodes.into_iter().map(|node| self.display_name(*node)))
    }
}

/// What a node runs, with its disk, if it is up and runs such a role.
pub fn running<R: Role>(node: &Arc<dyn Node>) -> Option<(&R, &R::Durable)> {
    look::<R>(&**node).and_then(|(role, disk)| Some((role?, disk)))
}

/// What shows best how a property stands: it fills the picture of a run that is asked about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShownBy {
    /// The messages between the lifelines.
    Messages,
    /// Who waits for a lock, and on what: [`Panel::Queue`].
    Queue,
    /// Which server has which entries: [`Panel::Logs`].
    Logs,
    /// What clients asked and were told: [`Panel::History`].
    History,
}

/// What a run is read by when it is made into charts.
pub struct Reading<'a> {
    pub topology: &'a Topology,
    pub values: &'a Values,
    pub faults: &'a [Fault],
}

/// Begins charts, into which a run is then folded.
pub type BeginsCharting = fn(&Reading) -> Box<dyn Charting>;

/// A word of the protocol, glossed once where it first appears: 准备（prepare）.
pub struct Term {
    /// The message, record, timer or intervention kind.
    pub kind: &'static str,
    /// Its name in each language, as a label beside an arrow; in English usually the kind itself.
    pub label: Text,
    /// What it means, in one sentence.
    pub gloss: Text,
}

/// The result of the deprecated `arrow_label`; see [`MessageLabel`].
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ArrowLabel {
    /// The message's word, and what it is about where a run has several subjects.
    WithSubject,
    /// The word and what the message carries, in few characters: a fencing token, an id.
    WithValue(String),
    Word,
    /// Nothing: the message only keeps a connection going.
    Routine,
}

/// A word that no derive gives: of a record whose kind its content decides, or of an intervention.
pub const fn term(kind: &'static str, label: Text, gloss: Text) -> Term {
    Term { kind, label, gloss }
}

/// A protocol of the catalogue, as data and functions; object-safe, so that everything above is compiled once.
pub trait Protocol: Sync {
    /// Lower case, words joined by hyphens; links use it.
    fn id(&self) -> &'static str;
    /// The model's version; any change of behaviour raises it.
    fn version(&self) -> u16;
    fn family(&self) -> Family;
    fn name(&self) -> Text;
    /// One paragraph: the problem and the idea.
    fn summary(&self) -> Text;
    /// What is modelled, and what is not: one sentence each.
    fn modelled(&self) -> &'static [Text];
    fn not_modelled(&self) -> &'static [Text];
    fn parameters(&self) -> &'static [Parameter];
    /// The IDs of the properties that are about availability or performance. Searches rank the others, which are about data,
    /// above them.
    fn service_properties(&self) -> &'static [&'static str] {
        &[]
    }
    /// The one or two time parameters that a sweep varies by default.
    fn key_timeouts(&self) -> &'static [&'static str] {
        &[]
    }
    /// What the family calls a parameter that has another name here: so that like is compared with like.
    fn known_as(&self, key: &'static str) -> &'static str {
        key
    }
    /// What a message is about, as people write it: links have a plain number.
    fn number(&self, subject: Subject) -> String {
        subject.0.to_string()
    }
    #[deprecated = "use `label`"]
    #[doc(hidden)]
    fn arrow_label(&self, _message: &dyn Payload) -> ArrowLabel {
        ArrowLabel::WithSubject
    }
    /// Why these values do not go together, if they do not.
    fn conflict(&self, _values: &Values) -> Option<Text> {
        None
    }
    /// Whether a parameter can affect a run with these values. The form disables one that cannot.
    fn applies(&self, _values: &Values, _key: &str) -> bool {
        true
    }
    fn interventions(&self) -> &'static [Intervention] {
        &[]
    }
    /// The interventions that ask for ordinary work, by their keys. No promise may depend on them, so random walks by
    /// exchanges use them.
    fn requests(&self) -> &'static [&'static str] {
        &[]
    }
    fn topology(&self, values: &Values) -> Topology;
    fn properties(&self) -> &'static [Property];
    /// Whether the protocol aims at this property with these values: what it does not even promise is not judged.
    fn is_judged(&self, _values: &Values, _property: &Property) -> bool {
        true
    }
    /// Whether the protocol promises this property however early or late timers run out, and its nodes ask again for whatever
    /// is not answered. Then random walks by exchanges can look for a break of it.
    fn holds_without_timing(&self, _values: &Values, _property: &Property) -> bool {
        false
    }
    /// Whether a node or a monitor decides anything by comparing clock readings, as for a lease or a TTL. Timers do not count.
    /// The model checker's `any` timer rule freezes clocks, so it accepts only protocols that return false.
    fn depends_on_clocks(&self, _values: &Values) -> bool {
        true
    }
    /// What shows best how this property stands.
    fn shown_by(&self, _property: &str) -> ShownBy {
        ShownBy::Messages
    }
    /// The protocol's words: every message, record and timer kind.
    fn terms(&self) -> &'static [Term];
    /// What happened at an event and why it matters, in one sentence that says more than the arrow does.
    fn narrate(&self, moment: &Moment) -> Option<Text>;
    /// What lasts at nodes, as only somebody who sees the whole world can tell: who holds a lock by its service's word.
    fn witnessed(&self, _view: &View) -> Vec<(NodeId, Condition)> {
        Vec::new()
    }
    /// What a run cost. Protocols that can be compared measure the same.
    fn measures(&self, trace: &Trace, topology: &Topology, faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures(trace, topology, faults, ending)
    }
    /// The ids of the measures that answer what a run with these values is for: they stand beside its answer.
    fn answering(&self, _values: &Values) -> &'static [&'static str] {
        &[]
    }
    /// What others have published for these values without faults: it stands behind what was measured.
    fn published(&self, _values: &Values) -> Option<Measure> {
        None
    }
    /// Its clients' requests around the run's first partition, if it has both.
    fn timeline(&self, _trace: &Trace, _faults: &[Fault]) -> Option<Timeline> {
        None
    }
    /// How a run is made into charts over virtual time, where there is something to draw.
    fn charting(&self) -> Option<BeginsCharting> {
        None
    }
    /// The same values under a load of that many requests, and how long such a run may last; none where there is no load
    /// that could be any size.
    fn under_load(&self, _values: &Values, _requests: u32) -> Option<(Values, Span)> {
        None
    }
    /// The run's state just after an event and its effects, as panels.
    fn panels(&self, _moment: &Moment, _world: &World, _values: &Values) -> Vec<Panel> {
        Vec::new()
    }
    /// Every node's card just after an event and its effects, in the order of the topology. It is called for every event,
    /// so it reads the nodes and does not scan the trace.
    fn cards(&self, _moment: &Moment, _world: &World, _values: &Values) -> Vec<Card> {
        Vec::new()
    }
    /// The label of a message that is sent in this event. Without one, the arrow shows the message's term.
    fn label(&self, _message: &Message, _moment: &Moment, _values: &Values) -> Option<MessageLabel> {
        None
    }
    /// Where its keys belong, if it has [`Panel::Ring`].
    fn hashing(&self) -> Option<&'static Hashing> {
        None
    }
    /// Its scenarios.
    fn entries(&self) -> &'static [Entry];
    /// The first of them.
    fn first_entry(&self) -> Option<&'static Entry> {
        self.entries().first()
    }
    /// Where its sources are, as `family/folder`. Its WebAssembly chunk is named after this.
    #[cfg(not(target_family = "wasm"))]
    fn folder(&self) -> String {
        let path = std::any::type_name::<Self>().trim_start_matches("faultline_");
        path.split("::").take(2).collect::<Vec<_>>().join("/")
    }
}
