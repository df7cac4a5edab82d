//! The view model of a register's history and its verdict.

use super::contradiction::contradiction;
use super::explained::states;
use super::{Call, Effort, History, KeyValueCall, Keys, Linearizability, RegisterAnswer, VersionedAnswer};
use faultline_sim::show::{self, Effect, Explained};
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use faultline_text::say;

/// Longer values are elided in the middle.
const CHARS_MAX: usize = 24;

pub(super) type Operation = Call<KeyValueCall, VersionedAnswer>;

/// The mapping from a history's processes to a picture's clients, with one name for both languages.
pub struct Clients<'a> {
    pub all: Vec<NodeId>,
    pub of_process: &'a dyn Fn(u64) -> NodeId,
    pub name: &'a dyn Fn(NodeId) -> &'a str,
}

/// The mapping from a history's processes to a picture's clients, with display names in both languages.
pub struct NamedClients<'a> {
    pub all: Vec<NodeId>,
    pub of_process: &'a dyn Fn(u64) -> NodeId,
    pub display_name: &'a dyn Fn(NodeId) -> Text,
}

/// Like [`history_view`], for clients whose names are the same in both languages.
pub fn shown(
    keys: &Keys,
    history: &History<Keys>,
    verdict: &Linearizability,
    clients: Clients,
    effort: &mut Effort,
) -> show::History {
    let Clients { all, of_process, name } = clients;
    let display_name = &|node| Text { en: name(node).to_owned().into(), zh: name(node).to_owned().into() };
    history_view(keys, history, verdict, NamedClients { all, of_process, display_name }, effort)
}

/// The view of one key's history and its verdict. `effort` is spent on explaining a violation; if it runs out, the
/// explanation is less detailed.
pub fn history_view(
    keys: &Keys,
    history: &History<Keys>,
    verdict: &Linearizability,
    clients: NamedClients,
    effort: &mut Effort,
) -> show::History {
    let explained = match verdict {
        Linearizability::Linearizable(order) => {
            let effects = states(keys, history, order).into_iter();
            let effects = effects.map(|(index, (_, value))| Effect { operation: index as u32, holds: short(&value) });
            Explained::InOrder(effects.collect())
        }
        Linearizability::Not { operation } => {
            Explained::Not(contradiction(keys, history.calls(), *operation, &clients, effort))
        }
        Linearizability::Undecided => Explained::Undecided,
    };
    let operations = history.calls().iter().map(|operation| {
        let (says, value) = words(operation);
        show::Operation {
            client: (clients.of_process)(operation.process),
            called: operation.called as u32,
            answered: operation.answer.as_ref().map(|_| operation.returned as u32),
            changes: !is_read(operation),
            says,
            value,
        }
    });
    show::History {
        title: Text::new("Client history", "客户端操作历史"),
        initially: short(&keys.initial),
        operations: operations.collect(),
        clients: clients.all,
        explained,
    }
}

/// The label of an operation's bar, and its bare value.
fn words(operation: &Operation) -> (Text, String) {
    let value = match &operation.call {
        KeyValueCall::Get(_) => found(operation).map(short).unwrap_or_default(),
        KeyValueCall::Put(_, value) => short(value),
        KeyValueCall::Append(_, more) => short(&Some(more.clone())),
        KeyValueCall::CompareAndSet(_, expected, new) => format!("{}→{}", short(expected), short(new)),
    };
    let version = operation.answer.as_ref().and_then(|answer| answer.version);
    let observed = version.map_or_else(|| value.clone(), |version| format!("{value} (v{version})"));
    let says = match &operation.call {
        KeyValueCall::Get(_) if operation.answer.is_none() => Text::new("read", "读"),
        KeyValueCall::Get(_) => say!("read {observed}", "读到 {observed}"),
        KeyValueCall::Put(..) => say!("write {observed}", "写 {observed}"),
        KeyValueCall::Append(..) => say!("append {observed}", "追加 {observed}"),
        KeyValueCall::CompareAndSet(..) => say!("CAS {observed}", "CAS {observed}"),
    };
    (says, value)
}

pub(super) fn is_read(operation: &Operation) -> bool {
    matches!(operation.call, KeyValueCall::Get(_))
}

/// The register's value before an operation, if its response reveals it.
pub(super) fn found(operation: &Operation) -> Option<&Option<String>> {
    match (&operation.call, &operation.answer.as_ref()?.answer) {
        (_, RegisterAnswer::Holds(value)) | (KeyValueCall::CompareAndSet(_, value, _), RegisterAnswer::Done) => {
            Some(value)
        }
        _ => None,
    }
}

/// Formats a value for display.
pub(super) fn short(value: &Option<String>) -> String {
    let Some(value) = value else { return "nil".to_owned() };
    let letters: Vec<char> = value.chars().map(|letter| if letter.is_control() { ' ' } else { letter }).collect();
    match letters.len() {
        0 => "\"\"".to_owned(),
        1..=CHARS_MAX => letters.into_iter().collect(),
        count => letters[..CHARS_MAX / 3].iter().chain(&['…']).chain(&letters[count - CHARS_MAX / 2..]).collect(),
    }
}
