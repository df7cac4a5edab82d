//! The source of a protocol that is written in the playground's language.

use crate::{Incident, Protocol, Values};
use faultline_sim::time::Span;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{Message, NodeId};
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// A sign that a user's program does not check what its author intended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Warning {
    pub line: u16,
    /// The range within the line, in characters. Both are 0 for the whole line.
    pub column: u16,
    pub length: u16,
    pub message: Text,
    /// The ID of the only property that it casts doubt on, if it is within that property's definition.
    pub property: Option<String>,
}

/// A program without one of its safeguards.
pub struct Mutant {
    /// The safeguard's line.
    pub line: u16,
    /// What is different, as in “without durable”.
    pub change: Text,
    pub source: String,
}

/// The nodes that a program assumes to keep the order of calls within a connection.
#[derive(Default)]
pub struct OrderedConnections {
    /// For the calls that they make.
    pub clients: Vec<NodeId>,
    /// Components, for the calls that they serve.
    pub servers: Vec<NodeId>,
}

pub trait Source {
    /// With LF line endings.
    fn text(&self) -> &str;
    /// As a link carries it.
    fn encoded(&self) -> &str;
    fn incident(&self) -> Option<&'static Incident>;
    /// Whether it has a `Database`, whose statements can be exported as SQL.
    fn has_database(&self) -> bool {
        false
    }
    /// Whether any of its calls can be on a connection.
    fn has_connections(&self, _values: &Values) -> bool {
        false
    }
    fn ordered_connections(&self, _values: &Values) -> OrderedConnections {
        OrderedConnections::default()
    }
    /// How many of its actions a run may have before each further one counts as a fault.
    fn free_actions(&self, _values: &Values) -> u8 {
        0
    }
    /// Why a search of it proves little, if it does.
    fn warning(&self) -> Option<Text>;
    /// What the source shows, and a few runs of this topology without faults until then.
    fn warnings(&self, _topology: &Topology, _until: Span) -> Vec<Warning> {
        Vec::new()
    }
    /// What all runs with these parameters have shown so far. It is meaningful only after a search.
    fn observed_warnings(&self, _values: &Values) -> Vec<Warning> {
        Vec::new()
    }
    /// Whether a node of its own has a `main` or an action.
    fn has_entry_point(&self, _values: &Values) -> bool {
        true
    }
    /// The first property that counts as true because its result is no boolean.
    fn non_boolean_property(&self, _values: &Values) -> Option<Warning> {
        None
    }
    /// One for each safeguard that these parameters leave on.
    fn mutants(&self, _values: &Values) -> Vec<Mutant> {
        Vec::new()
    }
    /// A user's program that is drawn with this catalogue program's labels, as far as they still apply.
    fn lend_labels(&self, _to: &'static dyn Protocol) -> Option<&'static dyn Protocol> {
        None
    }
    /// The nodes whose code takes a lock on a Redis.
    fn lock_takers(&self, _values: &Values) -> Vec<NodeId> {
        Vec::new()
    }
    /// A message's label for a picture that can wrap it, if that says more than the `usual` one.
    fn full_label(&self, _topology: &Topology, _message: &Message, _usual: &Text) -> Option<Text> {
        None
    }
    /// The longest timeout or sleep that is known before a run.
    fn longest_wait(&self, values: &Values) -> Span {
        self.durations(values).into_iter().max().unwrap_or(Span::ZERO)
    }
    /// The durations that are known before a run: those that the top level evaluates, and the default timeouts.
    fn durations(&self, _values: &Values) -> Vec<Span> {
        Vec::new()
    }
    /// The first limit of the interpreter that any run with these parameters has reached so far.
    fn limit(&self, _values: &Values) -> Option<Text> {
        None
    }
    /// The first feature that any run with these parameters has used so far, and that the language or a component lacks.
    fn unmodelled(&self, _values: &Values) -> Option<Warning> {
        None
    }
    /// The lines that no run with these parameters has reached so far, each with its text.
    fn unreached_lines(&self, values: &Values) -> Vec<(u16, String)>;
}
