//! Safety and liveness properties. Monitors check them step by step, and keep their state when nodes lose theirs.

use faultline_sim::clock::{Clock, LocalTime};
use faultline_sim::fingerprint::Hasher;
use faultline_sim::network::NodeSet;
use faultline_sim::node::{Node, look};
use faultline_sim::payload::Payload;
use faultline_sim::role::Role;
use faultline_sim::trace::{EventIndex, NodeId, Step, StepKind, Trace};
use faultline_text::Text;
use serde::{Deserialize, Serialize};
use std::any::Any;
use std::cell::Cell;
use std::fmt;
use std::sync::Arc;

/// The temporal kind of a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum PropertyKind {
    /// Safety: an invariant, true at every step.
    Always,
    /// Liveness: becomes true before the run is quiescent.
    Eventually,
    /// Reachability: becomes true in some run.
    Sometimes,
}

impl PropertyKind {
    pub fn word(self) -> &'static str {
        match self {
            PropertyKind::Always => "always",
            PropertyKind::Eventually => "eventually",
            PropertyKind::Sometimes => "sometimes",
        }
    }
}

/// A property of a protocol's runs.
pub struct Property {
    /// In kebab-case; used by links and the command line.
    pub id: &'static str,
    pub kind: PropertyKind,
    /// A short sentence, for lists: "No two databases decide differently".
    pub title: Text,
    /// The text that describes it.
    pub text: VerdictTexts,
    /// The paper, manual or source code that guarantees it, or a short argument.
    pub source: &'static str,
    /// Creates a monitor in its initial state.
    pub monitor: fn() -> Box<dyn Monitor>,
}

/// The verdict sentences of a property. Each must be true of every run with that verdict, including an empty run.
pub struct VerdictTexts {
    /// `always`: not violated so far. `eventually`: pending. `sometimes`: not seen so far.
    pub so_far: Text,
    /// `always`: violated. `eventually`: still pending when the run ends. `sometimes`: never seen.
    pub broken: Text,
    /// `always`: held to the end. `eventually`: nothing is pending. `sometimes`: seen.
    pub held: Text,
}

/// A property's declaration without its monitor: the constant that mistakes, scenarios and verdicts refer to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PropertySpec {
    pub id: &'static str,
    kind: PropertyKind,
    title: Pair,
    so_far: Pair,
    broken: Pair,
    held: Pair,
    source: &'static str,
}

/// English and Chinese.
type Pair = (&'static str, &'static str);

const fn spec(kind: PropertyKind, id: &'static str, title: Pair) -> PropertySpec {
    PropertySpec { id, kind, title, so_far: title, broken: title, held: title, source: "" }
}

/// Declares an invariant: true at every step.
pub const fn always(id: &'static str, en: &'static str, zh: &'static str) -> PropertySpec {
    spec(PropertyKind::Always, id, (en, zh))
}

/// Declares a liveness property: becomes true before the run is quiescent.
pub const fn eventually(id: &'static str, en: &'static str, zh: &'static str) -> PropertySpec {
    spec(PropertyKind::Eventually, id, (en, zh))
}

/// Declares a reachability property: becomes true in some run.
pub const fn sometimes(id: &'static str, en: &'static str, zh: &'static str) -> PropertySpec {
    spec(PropertyKind::Sometimes, id, (en, zh))
}

/// Builders for the verdict sentences: see [`VerdictTexts`].
impl PropertySpec {
    pub const fn so_far(mut self, en: &'static str, zh: &'static str) -> PropertySpec {
        self.so_far = (en, zh);
        self
    }

    pub const fn broken(mut self, en: &'static str, zh: &'static str) -> PropertySpec {
        self.broken = (en, zh);
        self
    }

    pub const fn held(mut self, en: &'static str, zh: &'static str) -> PropertySpec {
        self.held = (en, zh);
        self
    }

    /// The paper, manual or source code that guarantees it, or a short argument.
    pub const fn source(mut self, source: &'static str) -> PropertySpec {
        self.source = source;
        self
    }

    /// Completes the property with its monitor's constructor.
    pub const fn watched(self, monitor: fn() -> Box<dyn Monitor>) -> Property {
        const fn text((en, zh): Pair) -> Text {
            Text::new(en, zh)
        }
        let PropertySpec { id, kind, title, so_far, broken, held, source } = self;
        let says = VerdictTexts { so_far: text(so_far), broken: text(broken), held: text(held) };
        Property { id, kind, title: text(title), text: says, source, monitor }
    }
}

impl fmt::Display for PropertySpec {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.id)
    }
}

impl Property {
    /// Whether the property is satisfied by the empty run.
    pub fn is_so_at_first(&self) -> bool {
        self.kind != PropertyKind::Sometimes
    }

    /// The verdict sentence, given whether the property is satisfied and whether the run has ended.
    pub fn said(&self, is_so: bool, has_ended: bool) -> &Text {
        let VerdictTexts { so_far, broken, held } = &self.text;
        match (self.kind, is_so, has_ended) {
            (PropertyKind::Always, true, false) => so_far,
            (PropertyKind::Always, false, _) => broken,
            (_, true, _) => held,
            (_, false, false) => so_far,
            (_, false, true) => broken,
        }
    }
}

/// A monitor's input: one step and the resulting state.
pub struct View<'a> {
    pub step: Step,
    pub trace: &'a Trace,
    nodes: &'a [Arc<dyn Node>],
    /// The nodes whose state was read, for partial-order reduction.
    looked_at: Cell<NodeSet>,
    /// The names that a user has given to nodes.
    renamed: &'a [(NodeId, Text)],
}

impl<'a> View<'a> {
    pub fn new(step: Step, trace: &'a Trace, nodes: &'a [Arc<dyn Node>]) -> View<'a> {
        View { step, trace, nodes, looked_at: Cell::new(0), renamed: &[] }
    }

    /// The same view with a user's names for nodes, as in [`Topology::renamed`](faultline_sim::topology::Topology::renamed).
    #[must_use]
    pub fn with_names(self, renamed: &'a [(NodeId, Text)]) -> View<'a> {
        View { renamed, ..self }
    }

    /// The names that a user has given to nodes.
    pub fn renamed(&self) -> &'a [(NodeId, Text)] {
        self.renamed
    }

    /// What a text calls a node: the name that a user has given to it, or else its usual one. A search has no topology
    /// to take that from.
    pub fn name_or(&self, node: NodeId, usual: Text) -> Text {
        match self.renamed.iter().rfind(|(renamed, _)| *renamed == node) {
            Some((_, name)) => name.clone(),
            None => usual,
        }
    }

    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes.len() as u8).map(NodeId)
    }

    /// The node's volatile state (none while it is down) and its durable disk, if it runs that role.
    pub fn node<R: Role>(&self, node: NodeId) -> Option<(Option<&'a R>, &'a R::Durable)> {
        look(self.process(node))
    }

    /// A node that need not run a role.
    pub fn process(&self, node: NodeId) -> &'a dyn Node {
        self.looked_at.set(self.looked_at.get() | 1 << node.0);
        &*self.nodes[node.index()]
    }

    /// The nodes that run that role, each with its volatile state (none while it is down).
    pub fn all<R: Role>(&self) -> impl Iterator<Item = (NodeId, Option<&'a R>)> {
        self.nodes().filter_map(|node| {
            let (role, _) = look(&*self.nodes[node.index()])?;
            self.looked_at.set(self.looked_at.get() | 1 << node.0);
            Some((node, role))
        })
    }

    /// A node's monotonic clock at this step, including clock faults.
    pub fn now(&self, node: NodeId) -> LocalTime {
        let last = self.trace.clocks.iter().rev().find(|(_, changed, _)| *changed == node);
        last.map_or(Clock::default(), |(.., clock)| clock.clone()).monotonic(self.step.at)
    }

    /// The nodes whose state monitors have read.
    pub fn looked_at(&self) -> NodeSet {
        self.looked_at.get()
    }

    /// The record that this step wrote, not yet durable.
    pub fn wrote(&self) -> Option<&'a dyn Payload> {
        match self.step.kind {
            StepKind::Write(record) => Some(&*self.trace.local(record).payload),
            _ => None,
        }
    }

    /// The message that this step sent.
    pub fn sent(&self) -> Option<&'a faultline_sim::trace::Message> {
        match self.step.kind {
            StepKind::Send(message) => Some(self.trace.message(message)),
            _ => None,
        }
    }

    /// The message that this step delivered.
    pub fn delivered(&self) -> Option<&'a faultline_sim::trace::Message> {
        match self.step.kind {
            StepKind::Deliver(message) => Some(self.trace.message(message)),
            _ => None,
        }
    }
}

/// A monitor's output for one step. An `always` monitor returns `Broken` or `Unchanged`; the others return `Met` once
/// their goal is reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MonitorOutput {
    Unchanged,
    /// The property is irrecoverably violated, with a one-sentence reason.
    Broken(Text),
    /// The goal is reached. A later [`MonitorOutput::Pending`] undoes this (a node is in doubt again, for example).
    Met,
    /// The goal is not reached, with one sentence on what is pending.
    Pending(Text),
}

/// A state machine that checks one property over a run.
pub trait Monitor: Any + Send + Sync {
    fn observe(&mut self, view: &View) -> MonitorOutput;
    /// Hashes the monitor's state, which is part of the model checker's state.
    fn hash_into(&self, hasher: &mut Hasher);
    fn cloned(&self) -> Box<dyn Monitor>;
    /// The limit of the interpreter that has kept it from evaluating the property, if any.
    fn limit(&self) -> Option<&Text> {
        None
    }
    /// The line of a program that has made the property false, while it is.
    fn failed_line(&self) -> Option<u16> {
        None
    }
    /// Whether it keeps nothing beyond what it hashes, so that the model checker can reuse an equal copy.
    fn is_fully_hashed(&self) -> bool {
        false
    }
    /// True only if the two are in the same state. It saves the model checker encoding an unchanged monitor.
    fn is_known_to_equal(&self, _other: &dyn Monitor) -> bool {
        false
    }
}

/// The result of checking a property on one run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// To the end of the run.
    Holds,
    /// Violated at this event. For `eventually`: the run is quiescent.
    Violated { at: EventIndex, why: Text },
    /// `eventually`: still pending at the horizon, but the run is not quiescent.
    NotYet { why: Text },
    /// `sometimes`: not in this run.
    NotSeen,
}

impl Verdict {
    /// The keyword used on the command line and in expected verdicts.
    pub fn word(&self) -> &'static str {
        match self {
            Verdict::Holds => "holds",
            Verdict::Violated { .. } => "violated",
            Verdict::NotYet { .. } => "not-yet",
            Verdict::NotSeen => "not-seen",
        }
    }
}
