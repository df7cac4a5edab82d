//! Short labels for operations and states, for pictures.

use crate::{Action, Object, Operation, Specification, Value};
use faultline_check::linearizable::short;
use faultline_text::{Text, say};
use std::collections::{BTreeSet, VecDeque};

/// A longer collection shows only its size.
const LISTED_MAX: usize = 4;

impl Object<'_> {
    /// An operation's label, and its bare value.
    pub fn label(&self, operation: &Operation) -> (Text, String) {
        let history = self.history;
        let is_completed = operation.is_completed();
        let value = match operation.action {
            Action::Read(_) | Action::Members(_) | Action::Dequeue(_) if !is_completed => String::new(),
            Action::Delete | Action::Release | Action::Acquire { token: Value::NIL } => String::new(),
            Action::FailedAcquire | Action::FailedRelease => String::new(),
            Action::CompareAndSet { expected, new } | Action::FailedCompareAndSet { expected, new } => {
                format!("{}→{}", history.short(expected), history.short(new))
            }
            Action::Increment { by, result: Value::NIL } => history.short(by),
            Action::Increment { by, result } => format!("{} → {}", history.short(by), history.short(result)),
            Action::Contains(element, is_in) if is_completed => format!("{} → {is_in}", history.short(element)),
            Action::Members(set) => self.listed(history.members(set).iter(), ['{', '}']),
            Action::Read(value)
            | Action::Write(value)
            | Action::Append(value)
            | Action::Acquire { token: value }
            | Action::Add(value)
            | Action::AddNew(value)
            | Action::Remove(value)
            | Action::RemovePresent(value)
            | Action::Contains(value, _)
            | Action::Enqueue(value)
            | Action::Dequeue(value) => history.short(value),
        };
        let verb = match operation.action {
            Action::Read(_) | Action::Members(_) if is_completed => Text::new("read", "读到"),
            Action::Read(_) | Action::Members(_) => Text::new("read", "读"),
            Action::Write(_) => Text::new("write", "写"),
            Action::Delete => Text::new("delete", "删除"),
            Action::CompareAndSet { .. } => Text::same("CAS"),
            Action::Append(_) => Text::new("append", "追加"),
            Action::Increment { .. } => Text::new("add", "加"),
            Action::Acquire { .. } => Text::new("acquire", "加锁"),
            Action::Release => Text::new("release", "解锁"),
            Action::FailedCompareAndSet { .. } => Text::new("failed CAS", "CAS 失败"),
            Action::FailedAcquire => Text::new("failed acquire", "加锁失败"),
            Action::FailedRelease => Text::new("failed release", "解锁失败"),
            Action::Add(_) | Action::AddNew(_) => Text::new("add", "添加"),
            Action::Remove(_) | Action::RemovePresent(_) => Text::new("remove", "删除"),
            Action::Contains(..) => Text::new("contains", "查询"),
            Action::Enqueue(_) => Text::new("enqueue", "入队"),
            Action::Dequeue(_) => Text::new("dequeue", "出队"),
        };
        let version = history.text(operation.version).map(|version| format!(" (v{version})")).unwrap_or_default();
        (if value.is_empty() { verb } else { say!("{verb} {value}{version}", "{verb:#} {value}{version}") }, value)
    }

    /// The initial state, and the state after each operation of a linearization.
    pub fn states(&self, order: &[u32]) -> (String, Vec<String>) {
        let mut state = State {
            text: self.history.text(self.initial).map(str::to_owned),
            count: self.history.integer(self.initial),
            ..State::default()
        };
        let initially = self.describe(&state);
        let after = order.iter().map(|index| {
            self.apply(&self.operations[*index as usize], &mut state);
            self.describe(&state)
        });
        (initially, after.collect())
    }

    fn apply(&self, operation: &Operation, state: &mut State) {
        let history = self.history;
        match operation.action {
            Action::Append(value) if history.appends_to_lists => {
                let list = state.text.get_or_insert_with(|| "[]".to_owned());
                list.pop();
                let suffix = history.suffix(value);
                list.extend([if list == "[" { &suffix[1..] } else { &suffix }, "]"]);
            }
            Action::Append(value) => state.text.get_or_insert_default().push_str(&history.suffix(value)),
            Action::Increment { by, .. } => state.count = state.count.wrapping_add(history.integer(by)),
            Action::Acquire { .. } => state.text = Some(history.client(operation.process)),
            Action::Release => state.text = None,
            Action::Add(element) | Action::AddNew(element) => _ = state.set.insert(element),
            Action::Remove(element) | Action::RemovePresent(element) => _ = state.set.remove(&element),
            Action::Enqueue(element) => state.queue.push_back(element),
            Action::Dequeue(_) => _ = state.queue.pop_front(),
            action => {
                if let Some(value) = action.written() {
                    state.text = history.text(value).map(str::to_owned);
                }
            }
        }
    }

    fn describe(&self, state: &State) -> String {
        match self.specification() {
            Specification::Counter => state.count.to_string(),
            Specification::Set => self.listed(state.set.iter(), ['{', '}']),
            Specification::Queue => self.listed(state.queue.iter(), ['[', ']']),
            _ => short(state.text.as_deref()),
        }
    }

    fn listed<'v>(&self, elements: impl ExactSizeIterator<Item = &'v Value>, [open, close]: [char; 2]) -> String {
        match elements.len() {
            0..=LISTED_MAX => {
                format!("{open}{}{close}", elements.map(|it| self.history.short(*it)).collect::<Vec<_>>().join(" "))
            }
            count => format!("{open}…{close} ×{count}"),
        }
    }
}

/// An object's state. Each data type uses one field.
#[derive(Default)]
struct State {
    text: Option<String>,
    count: i64,
    set: BTreeSet<Value>,
    queue: VecDeque<Value>,
}
