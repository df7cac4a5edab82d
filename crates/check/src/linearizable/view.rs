//! The view model of a register's history and its verdict.

use super::contradiction::{Access, Violation, contradiction};
use super::explained::states;
use super::{Call, Effort, History, KeyValueCall, Keys, Linearizability, RegisterAnswer, VersionedAnswer, verdict};
use faultline_sim::show::{self, Effect, Explained};
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use faultline_text::say;
use std::cell::RefCell;

/// Longer values are elided in the middle.
const CHARS_MAX: usize = 24;

type Operation = Call<KeyValueCall, VersionedAnswer>;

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
            let effects =
                effects.map(|(index, (_, value))| Effect { operation: index as u32, holds: short(value.as_deref()) });
            Explained::InOrder(effects.collect())
        }
        Linearizability::Not { operation } => {
            let calls = history.calls();
            let effort = RefCell::new(effort);
            let operations = &calls[..calls.partition_point(|other| other.called < calls[*operation].returned)];
            Explained::Not(contradiction(&Prefix {
                keys,
                operations,
                violating: *operation,
                clients: &clients,
                effort,
            }))
        }
        Linearizability::Undecided => Explained::Undecided,
    };

    let operations = history.calls().iter().map(|operation| {
        let (text, value) = words(operation);
        show::Operation {
            client: (clients.of_process)(operation.process),
            called: operation.called as u32,
            answered: operation.response.as_ref().map(|_| operation.returned as u32),
            changes: !is_read(operation),
            text,
            value,
        }
    });

    show::History {
        title: Text::new("Client history", "客户端操作历史"),
        initially: short(keys.initial.as_deref()),
        operations: operations.collect(),
        clients: clients.all,
        explained,
    }
}

/// The label of an operation's bar, and its bare value.
fn words(operation: &Operation) -> (Text, String) {
    let value = match &operation.call {
        KeyValueCall::Get(_) => found(operation).map(short).unwrap_or_default(),
        KeyValueCall::Put(_, value) => short(value.as_deref()),
        KeyValueCall::Append(_, more) => short(Some(more)),
        KeyValueCall::CompareAndSet(_, expected, new) => {
            format!("{}→{}", short(expected.as_deref()), short(new.as_deref()))
        }
    };

    let version = operation.response.as_ref().and_then(|response| response.version);
    let observed = version.map_or_else(|| value.clone(), |version| format!("{value} (v{version})"));
    let says = match &operation.call {
        KeyValueCall::Get(_) if operation.response.is_none() => Text::new("read", "读"),
        KeyValueCall::Get(_) => say!("read {observed}", "读到 {observed}"),
        KeyValueCall::Put(..) => say!("write {observed}", "写 {observed}"),
        KeyValueCall::Append(..) => say!("append {observed}", "追加 {observed}"),
        KeyValueCall::CompareAndSet(..) => say!("CAS {observed}", "CAS {observed}"),
    };
    (says, value)
}

fn is_read(operation: &Operation) -> bool {
    matches!(operation.call, KeyValueCall::Get(_))
}

/// The register's value before an operation, if its response reveals it.
fn found(operation: &Operation) -> Option<Option<&str>> {
    match (&operation.call, &operation.response.as_ref()?.response) {
        (_, RegisterAnswer::Holds(value)) | (KeyValueCall::CompareAndSet(_, value, _), RegisterAnswer::Done) => {
            Some(value.as_deref())
        }
        _ => None,
    }
}

/// Formats a value for display; none is nil.
pub fn short(value: Option<&str>) -> String {
    let Some(value) = value else { return "nil".to_owned() };
    let printable = |text: &str| text.replace(char::is_control, " ");
    let tail = value.char_indices().nth_back(CHARS_MAX / 2 - 1).filter(|_| value.chars().nth(CHARS_MAX).is_some());
    match value.char_indices().nth(CHARS_MAX / 3).zip(tail) {
        Some(((head, _), (tail, _))) => format!("{}…{}", printable(&value[..head]), printable(&value[tail..])),
        None if value.is_empty() => "\"\"".to_owned(),
        None => printable(value),
    }
}

/// A history up to its first violation.
struct Prefix<'a, 'e> {
    keys: &'a Keys,
    operations: &'a [Operation],
    violating: usize,
    clients: &'a NamedClients<'a>,
    effort: RefCell<&'a mut Effort<'e>>,
}

impl<'a> Violation for Prefix<'a, '_> {
    type Value = Option<&'a str>;

    fn count(&self) -> usize {
        self.operations.len()
    }

    fn violating(&self) -> usize {
        self.violating
    }

    fn access(&self, index: usize) -> Access<Option<&'a str>> {
        let operation @ &Call { process, called, returned, .. } = &self.operations[index];
        let written = match &operation.call {
            KeyValueCall::Put(_, value) | KeyValueCall::CompareAndSet(_, _, value) => Some(value.as_deref()),
            KeyValueCall::Get(_) | KeyValueCall::Append(..) => None,
        };
        let is_own = process == self.operations[self.violating].process;
        Access { is_own, called, returned, is_read: is_read(operation), found: found(operation), written }
    }

    fn version(&self) -> Option<String> {
        Some(self.operations[self.violating].response.as_ref()?.version?.to_string())
    }

    fn may_append(&self, index: usize, value: Option<&str>) -> bool {
        let KeyValueCall::Append(_, more) = &self.operations[index].call else { return false };
        value.is_some_and(|value| value.ends_with(more))
    }

    fn initial(&self) -> Option<&'a str> {
        self.keys.initial.as_deref()
    }

    fn text(&self, value: Option<&'a str>) -> Option<&str> {
        value
    }

    fn client(&self, index: usize) -> Text {
        (self.clients.display_name)((self.clients.of_process)(self.operations[index].process))
    }

    fn is_linearizable(&self, instead: Option<Option<&str>>, without: &[usize]) -> Option<bool> {
        let end = self.operations[self.violating].returned;
        let kept = self.operations.iter().enumerate().filter(|(index, _)| !without.contains(index));
        let operations = kept.map(|(index, operation)| match instead.filter(|_| index == self.violating) {
            Some(value) => {
                let response = RegisterAnswer::Holds(value.map(str::to_owned));
                Operation { response: Some(VersionedAnswer { version: None, response }), ..operation.clone() }
            }
            None if operation.returned > end => Operation { returned: u64::MAX, ..operation.clone() },
            None => operation.clone(),
        });

        match verdict(self.keys, &History::of(operations.collect()), &mut self.effort.borrow_mut()) {
            Linearizability::Linearizable(_) => Some(true),
            Linearizability::Not { .. } => Some(false),
            Linearizability::Undecided => None,
        }
    }
}
