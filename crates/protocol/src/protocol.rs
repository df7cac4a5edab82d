//! The object-safe [`Protocol`] trait and the types in its signatures.

mod event_context;

use super::assumptions::Assumptions;
use super::card::{Card, MessageLabel};
use super::parameter::{Parameter, SandboxRange, Values};
use super::placement::Hashing;
use super::source::Source;
use crate::annotation::AnnotationTable;
use crate::disk;
use crate::scenario::{Sandbox, ScenarioSpec};
use faultline_check::chart::Charting;
use faultline_check::measure::{Finished, Measure, traffic};
use faultline_check::{Property, View};
use faultline_sim::fault::Fault;
use faultline_sim::payload::Subject;
use faultline_sim::show::{Condition, Panel, Timeline};
use faultline_sim::time::Span;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{Message, NodeId, Trace};
use faultline_sim::world::World;
use faultline_text::Text;
use std::ops::RangeInclusive;

pub use event_context::{EventContext, running};

/// A group of related protocols in the catalogue.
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
    Databases,
    /// Models of public post-mortems.
    Incidents,
    /// Programs that users write.
    Own,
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
            Family::Databases => "databases",
            Family::Incidents => "incidents",
            Family::Own => "own",
        }
    }

    pub fn title(self) -> Text {
        match self {
            Family::Transactions => Text::new("Distributed transactions", "分布式事务"),
            Family::Locks => Text::new("Distributed locks", "分布式锁"),
            Family::Balancing => Text::new("Load balancing", "负载均衡"),
            Family::Sessions => Text::new("Sessions", "分布式会话"),
            Family::Requests => Text::new("Idempotency and ordering", "幂等与顺序"),
            Family::Messaging => Text::new("Messaging", "消息队列"),
            Family::Replication => Text::new("Replication", "副本与一致性"),
            Family::Caching => Text::new("Caching", "缓存"),
            Family::Scaling => Text::new("High concurrency", "高并发"),
            Family::Consensus => Text::new("Consensus", "共识"),
            Family::Databases => Text::new("Databases", "数据库"),
            Family::Incidents => Text::new("Real incidents", "真实故障复盘"),
            Family::Own => Text::new("Playground", "编写协议"),
        }
    }
}

/// A protocol-specific fault or operation, such as a failover or a key eviction.
pub struct CustomFault {
    /// Kebab case; used in links.
    pub key: &'static str,
    /// The button label: "An operator forces abort". The Chinese must read well after a node's name: 手工回滚.
    pub name: Text,
    pub help: Text,
    /// Whether it can be applied at this node.
    pub applies: fn(NodeId, &Topology) -> bool,
    pub arguments: &'static [Argument],
}

/// One typed argument of a custom fault, always a number in a range.
pub struct Argument {
    pub key: &'static str,
    pub name: Text,
    pub kind: ArgumentKind,
    pub minimum: u32,
    pub maximum: u32,
}

impl Argument {
    /// An argument that identifies a subject, such as a transaction or a key.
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

/// The meaning of an argument, so that the UI can fill it in from the selected step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArgumentKind {
    /// The subject of the selected step: a transaction, a key.
    Subject,
    /// A plain number.
    Number,
}

/// The main view for a run about a given property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShownBy {
    /// The messages between the lifelines.
    Messages,
    /// The lock and its wait queue: [`Panel::Queue`].
    Queue,
    /// The replicated log: [`Panel::Logs`].
    Logs,
    /// The clients' operation history: [`Panel::History`].
    History,
}

/// The inputs for charting a run.
pub struct Reading<'a> {
    pub topology: &'a Topology,
    pub values: &'a Values,
    pub faults: &'a [Fault],
}

/// A constructor for the accumulator that turns a run into charts.
pub type BeginsCharting = fn(&Reading) -> Box<dyn Charting>;

/// The default of [`Protocol::timeout_timers`].
pub(crate) const TIMEOUT_TIMERS: &[&str] = &["timeout"];

/// A glossary entry, shown where the term first appears: 准备（prepare）.
pub struct Term {
    /// The message, record, timer or custom fault kind.
    pub kind: &'static str,
    /// Its label beside an arrow, in each language.
    pub label: Text,
    /// What it means, in one sentence.
    pub gloss: Text,
}

/// Declares a term by hand: for a custom fault, or for a record whose kind depends on its content.
pub const fn term(kind: &'static str, label: Text, gloss: Text) -> Term {
    Term { kind, label, gloss }
}

/// A protocol in the catalogue. The trait is object-safe, so that the code that uses it is compiled once. Authors
/// implement [`Definition`](crate::definition::Definition) instead.
pub trait Protocol: Sync {
    /// Kebab case; used in links.
    fn id(&self) -> &'static str;
    /// The model's version. Increment it on any change of behaviour.
    fn version(&self) -> u16;
    fn family(&self) -> Family;
    fn name(&self) -> Text;
    /// One paragraph: the problem and the idea.
    fn summary(&self) -> Text;
    /// The program that defines it, unless it is written in Rust.
    fn source(&self) -> Option<&dyn Source> {
        None
    }
    /// What is modelled, and what is not: one sentence each.
    fn modelled(&self) -> &'static [Text];
    fn not_modelled(&self) -> &'static [Text];
    fn parameters(&self) -> &'static [Parameter];
    /// The IDs of the properties that are about availability or performance. Searches rank the others, which are about data,
    /// above them.
    fn service_properties(&self) -> &'static [&'static str] {
        &[]
    }
    /// The IDs of the properties that must hold even if nothing ever expires, so that a counterexample with frozen clocks
    /// is a real one.
    fn expiry_free_properties(&self) -> &'static [&'static str] {
        &[]
    }
    /// The one or two time parameters that a sweep varies by default.
    fn key_timeouts(&self) -> &'static [&'static str] {
        &[]
    }
    /// The number parameters whose maximum follows from their meaning, such as a percentage, and not from the cost of a run.
    fn natural_limits(&self) -> &'static [&'static str] {
        &[]
    }
    /// The family-wide key of a parameter that this protocol names differently, so that comparisons can match them.
    fn known_as(&self, key: &'static str) -> &'static str {
        key
    }
    /// Formats a subject for display. Links use the plain number.
    fn number(&self, subject: Subject) -> String {
        subject.0.to_string()
    }
    /// The parameters whose range is narrower in a sandbox. A value outside it is a [conflict](Protocol::conflict).
    fn sandbox_ranges(&self) -> &'static [SandboxRange] {
        &[]
    }
    /// An error message if these values are incompatible.
    fn conflict(&self, _values: &Values) -> Option<Text> {
        None
    }
    /// Whether a parameter can affect a run with these values. The form disables one that cannot.
    fn applies(&self, _values: &Values, _key: &str) -> bool {
        true
    }
    /// The custom faults.
    fn custom_faults(&self) -> &'static [CustomFault] {
        &[]
    }
    /// The keys of the custom faults that submit ordinary client requests, such as a program's actions. No property may
    /// depend on them, so random walks over RPC rounds inject them.
    fn requests(&self) -> &'static [&'static str] {
        &[]
    }
    /// What the user can do in a sandbox, such as acquiring a lock. Links and roles treat operations like custom faults,
    /// but no search injects them.
    fn operations(&self) -> &'static [CustomFault] {
        &[]
    }
    fn sandboxes(&self) -> &'static [Sandbox] {
        &[]
    }
    fn topology(&self, values: &Values) -> Topology;
    fn properties(&self) -> &'static [Property];
    /// The faults under which the properties are guaranteed. `topology` is that of these values.
    fn assumptions(&self, _values: &Values, _topology: &Topology) -> Assumptions {
        Assumptions::default()
    }

    /// Whether the property is checked with these values. One that the protocol does not claim is skipped.
    fn is_checked(&self, _values: &Values, _property: &Property) -> bool {
        true
    }
    /// Whether the property should hold however early or late timers fire, and nodes retry unanswered requests. If so,
    /// random walks over RPC rounds can search for a violation.
    fn holds_without_timing(&self, _values: &Values, _property: &Property) -> bool {
        false
    }
    /// Whether a node or a monitor decides anything by comparing clock readings, as for a lease or a TTL. Timers do not count.
    /// The model checker's `any` timer rule freezes clocks, so it accepts only protocols that return false.
    fn depends_on_clocks(&self, _values: &Values) -> bool {
        true
    }
    /// Nodes that all roles and monitors treat alike, for symmetry reduction. Every collection of their IDs must be
    /// serialized through [`faultline_sim::renaming`].
    fn interchangeable(&self, _values: &Values) -> Vec<NodeId> {
        Vec::new()
    }
    /// The view that best shows this property.
    fn shown_by(&self, _property: &str) -> ShownBy {
        ShownBy::Messages
    }
    /// The glossary: a term for every message, record and timer kind.
    fn terms(&self) -> &'static [Term];
    /// What happened at an event and why it matters, in one sentence that says more than the arrow does.
    fn narrate(&self, context: &EventContext) -> Option<Text>;
    /// Conditions that only a global observer can detect, such as who really holds a lock.
    fn witnessed(&self, _view: &View) -> Vec<(NodeId, Condition)> {
        Vec::new()
    }
    /// A run's metrics. Comparable protocols report the same ones.
    fn measures(&self, run: &Finished) -> Vec<Measure> {
        traffic(run)
    }
    /// The IDs of the measures shown beside the answer for these values.
    fn answering(&self, _values: &Values) -> &'static [&'static str] {
        &[]
    }
    /// A published fault-free result for these values, shown after the measured ones.
    fn published(&self, _values: &Values) -> Option<Measure> {
        None
    }
    /// The clients' requests around the run's first partition, if there is one.
    fn timeline(&self, _trace: &Trace, _faults: &[Fault]) -> Option<Timeline> {
        None
    }
    /// The constructor for charts over virtual time, if the protocol has any.
    fn charting(&self) -> Option<BeginsCharting> {
        None
    }
    /// The values and the horizon for a load test with that many requests, or `None` if the workload cannot be scaled.
    fn under_load(&self, _values: &Values, _requests: u32) -> Option<(Values, Span)> {
        None
    }
    /// The run's state just after an event and its effects, as panels.
    fn panels(&self, _context: &EventContext, _world: &World, _values: &Values) -> Vec<Panel> {
        Vec::new()
    }
    /// Every node's card just after an event and its effects, in the order of the topology. It is called for every event,
    /// so it reads the nodes and does not scan the trace.
    fn cards(&self, _context: &EventContext, _world: &World, _values: &Values) -> Vec<Card> {
        Vec::new()
    }
    /// The label of a message that is sent in this event. Without one, the arrow shows the message's term.
    fn label(&self, _message: &Message, _context: &EventContext, _values: &Values) -> Option<MessageLabel> {
        None
    }
    /// Whether a message is the error response to a request.
    fn is_error(&self, _message: &Message) -> bool {
        false
    }
    /// Its key placement, if it has a [`Panel::Ring`].
    fn hashing(&self) -> Option<&'static Hashing> {
        None
    }
    /// The index among [`Hashing::keys`] of the key that a request is for.
    fn hashed_key(&self, _message: &Message) -> Option<u32> {
        None
    }
    /// Its scenarios.
    fn scenarios(&self) -> &'static [ScenarioSpec];
    /// The kinds of its timers that are timeouts, and not pauses between two requests.
    fn timeout_timers(&self) -> &'static [&'static str] {
        TIMEOUT_TIMERS
    }
    /// The figures of its scenarios.
    fn annotations(&self) -> AnnotationTable {
        &[]
    }
    /// Where its sources are, as `family/folder`. Its WebAssembly chunk is named after this.
    #[cfg(not(target_family = "wasm"))]
    fn folder(&self) -> String {
        String::new()
    }
}

impl dyn Protocol + '_ {
    /// The custom fault, disk fault or operation with this key.
    pub fn custom_fault(&self, key: &str) -> Option<&'static CustomFault> {
        let operation = || self.operations().iter().find(|operation| operation.key == key);
        disk::custom_fault(self.custom_faults(), key).or_else(operation)
    }
}
