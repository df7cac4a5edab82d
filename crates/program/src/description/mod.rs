//! The presentation of a catalogue program, compiled from its `program.toml` (`docs/internals/catalogue-programs.md`).

mod check;
mod declarations;
mod narration;
mod picture;
pub(crate) mod render;

use faultline_check::VerdictTexts;
use faultline_check::{Finished, Measure};
use faultline_protocol::annotation::AnnotationTable;
use faultline_protocol::card::{BandKind, Icon};
use faultline_protocol::parameter::Choice;
use faultline_protocol::sandbox::Sandbox;
use faultline_protocol::{Incident, ScenarioSpec};
use faultline_text::Text;

/// Items by their keys.
pub type Table<T> = &'static [(&'static str, T)];
pub type Measures = fn(&Finished) -> Vec<Measure>;

pub struct Description {
    pub source: &'static str,
    pub version: u16,
    pub name: Text,
    pub summary: Text,
    pub modelled: &'static [Text],
    pub not_modelled: &'static [Text],
    pub incident: Option<Incident>,
    pub parameters: Table<ParameterText>,
    pub properties: Table<PropertyText>,
    pub service_properties: &'static [&'static str],
    /// The names of the workload's clients.
    pub clients: &'static [&'static str],
    /// See [`faultline_protocol::Protocol::natural_limits`].
    pub natural_limits: &'static [&'static str],
    pub actions: Table<ActionText>,
    /// By the name of a node or of its class.
    pub nodes: Table<NodeView>,
    pub messages: Table<MessageView>,
    /// Each with the source line that it narrates.
    pub narration: &'static [Rule<u16>],
    pub words: Table<Text>,
    pub expressions: &'static [Expression],
    pub measures: Measures,
    pub entries: &'static [ScenarioSpec],
    pub sandboxes: &'static [Sandbox],
    pub annotations: AnnotationTable,
}

pub struct Expression {
    pub code: &'static str,
    pub scope: Scope,
}

/// The variables of an expression.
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
#[derive(Clone, Copy)]
pub struct Query(pub u16);

/// Text with the indices of its expressions in braces: `epoch {3}`.
pub struct Template(pub Text);

pub struct Rule<T> {
    pub when: Option<Query>,
    pub text: Template,
    pub short: Option<Template>,
    pub detail: T,
}

pub struct ParameterText {
    pub name: Text,
    pub help: Text,
    pub source: Text,
    pub applies: Option<Query>,
    pub choices: &'static [Choice],
}

pub struct PropertyText {
    pub title: Text,
    pub says: VerdictTexts,
    pub why: Option<Template>,
    pub source: &'static str,
}

pub struct ActionText {
    pub name: Text,
    pub help: Text,
}

pub struct NodeView {
    pub title: Text,
    pub icon: Icon,
    pub voters: u8,
    /// Each with its label, and the condition under which the card has it.
    pub fields: &'static [(Text, Option<Query>, FieldView)],
    pub status: &'static [Rule<()>],
    pub band: &'static [Rule<BandKind>],
    pub alert: &'static [Rule<()>],
}

pub enum FieldView {
    Text { text: Template, wrong: Option<Query> },
    Log(Query),
}

pub struct MessageView {
    pub name: Text,
    pub gloss: Text,
    /// Each with whether the message is routine.
    pub request: &'static [Rule<bool>],
    pub response: &'static [Rule<bool>],
}

pub(crate) fn find<T>(table: Table<T>, key: &str) -> Option<&'static T> {
    table.iter().find(|(own, _)| *own == key).map(|(_, item)| item)
}
