//! The presentation of a catalogue program, from its `program.toml`. Protocols in Rust share its choices, icons and bands.

use crate::leaked;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// Items by their keys.
pub type Table<T> = &'static [(&'static str, T)];

#[derive(Serialize, Deserialize)]
pub struct Description {
    pub source: &'static str,
    pub version: u16,
    pub name: Text,
    pub summary: Text,
    #[serde(deserialize_with = "leaked")]
    pub modelled: &'static [Text],
    #[serde(deserialize_with = "leaked")]
    pub not_modelled: &'static [Text],
    pub incident: Option<Incident>,
    #[serde(deserialize_with = "leaked")]
    pub parameters: Table<ParameterText>,
    #[serde(deserialize_with = "leaked")]
    pub properties: Table<PropertyText>,
    #[serde(deserialize_with = "leaked")]
    pub service_properties: &'static [&'static str],
    /// The names of the workload's clients.
    #[serde(deserialize_with = "leaked")]
    pub clients: &'static [&'static str],
    /// The number parameters whose maximum follows from their meaning.
    #[serde(deserialize_with = "leaked")]
    pub natural_limits: &'static [&'static str],
    #[serde(deserialize_with = "leaked")]
    pub actions: Table<ActionText>,
    /// By the name of a node or of its class.
    #[serde(deserialize_with = "leaked")]
    pub nodes: Table<NodeView>,
    #[serde(deserialize_with = "leaked")]
    pub messages: Table<MessageView>,
    /// Each with the source line that it narrates.
    #[serde(deserialize_with = "leaked")]
    pub narration: &'static [Rule<u16>],
    #[serde(deserialize_with = "leaked")]
    pub words: Table<Text>,
    #[serde(deserialize_with = "leaked")]
    pub expressions: &'static [Expression],
}

#[derive(PartialEq, Serialize, Deserialize)]
pub struct Expression {
    pub code: &'static str,
    pub scope: Scope,
}

/// The variables of an expression.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub enum Scope {
    Global,
    /// `self` and `peer`.
    Node,
    /// The parameters of this method.
    Request(&'static str),
    /// `result`.
    Response,
}

/// An index into [`Description::expressions`].
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Query(pub u16);

/// Text with the indices of its expressions in braces: `epoch {3}`.
#[derive(Serialize, Deserialize)]
pub struct Template(pub Text);

#[derive(Serialize, Deserialize)]
pub struct Rule<T> {
    pub when: Option<Query>,
    pub text: Template,
    pub short: Option<Template>,
    pub detail: T,
}

#[derive(Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct ParameterText {
    pub name: Text,
    pub help: Text,
    pub source: Text,
    pub applies: Option<Query>,
    #[serde(deserialize_with = "leaked")]
    pub choices: &'static [Choice],
}

#[derive(Serialize, Deserialize)]
pub struct PropertyText {
    pub title: Text,
    /// Its verdict in words: undecided, violated, and held to the end.
    pub so_far: Text,
    pub broken: Text,
    pub held: Text,
    pub why: Option<Template>,
    pub source: &'static str,
}

#[derive(Serialize, Deserialize)]
pub struct ActionText {
    pub name: Text,
    pub help: Text,
}

#[derive(Serialize, Deserialize)]
pub struct NodeView {
    pub title: Text,
    pub icon: Icon,
    pub voters: u8,
    /// Each with its label, and the condition under which the card has it.
    #[serde(deserialize_with = "leaked")]
    pub fields: &'static [(Text, Option<Query>, FieldView)],
    #[serde(deserialize_with = "leaked")]
    pub status: &'static [Rule<()>],
    #[serde(deserialize_with = "leaked")]
    pub band: &'static [Rule<BandKind>],
    #[serde(deserialize_with = "leaked")]
    pub alert: &'static [Rule<()>],
}

#[derive(Serialize, Deserialize)]
pub enum FieldView {
    Text { text: Template, wrong: Option<Query> },
    Log(Query),
}

#[derive(Serialize, Deserialize)]
pub struct MessageView {
    pub name: Text,
    pub gloss: Text,
    /// Each with whether the message is routine.
    #[serde(deserialize_with = "leaked")]
    pub request: &'static [Rule<bool>],
    #[serde(deserialize_with = "leaked")]
    pub response: &'static [Rule<bool>],
}

/// One option of a choice parameter.
#[derive(Serialize, Deserialize)]
pub struct Choice {
    pub key: &'static str,
    pub name: Text,
    /// For a deliberate mistake, the ID of the property that it violates.
    pub breaks: Option<&'static str>,
}

/// A public post-mortem that a program reproduces.
#[derive(Serialize, Deserialize)]
pub struct Incident {
    /// What happened, in three sentences.
    pub story: Text,
    /// The post-mortem's title.
    pub source: &'static str,
    pub url: &'static str,
    /// The key of the switch that applies the fix.
    pub fix: &'static str,
}

/// What kind of node a card shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Icon {
    Client,
    #[default]
    Server,
    Cache,
    Database,
    /// A coordination service or a coordinator.
    Coordinator,
    Balancer,
    Queue,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum BandKind {
    /// A stored value or an outcome.
    Value,
    /// A lock, a lease or a reservation is held.
    Held,
    Leader,
    Waiting,
    /// The node acts on something that is no longer true.
    FalseBelief,
    /// Stale, lost or duplicated data.
    Wrong,
}
