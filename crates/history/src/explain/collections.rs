//! Violations of a set or a queue: elements that are lost, come from nowhere, or are out of order.

use super::{Case, Explanation};
use crate::{Action, Operation, Value};
use faultline_check::IdMap;
use faultline_text::{Text, say};

pub(super) fn explain_set(case: &Case) -> Option<Explanation> {
    let history = case.object.history;
    let me = case.me();
    // Whether the violating response has an element; none if it does not say.
    let has = |element: Value| match case.violating.action {
        Action::Members(set) => Some(history.members(set).binary_search(&element).is_ok()),
        Action::Contains(asked, is_in) => (asked == element).then_some(is_in),
        Action::AddNew(added) => (added == element).then_some(false),
        Action::RemovePresent(removed) => (removed == element).then_some(true),
        _ => None,
    };
    let saw = |element, is_in| match (history.short(element), is_in) {
        (element, true) => say!("{me} found {element} in the set", "{me:#}在集合里读到 {element}"),
        (element, false) => say!("{me} did not find {element} in the set", "{me:#}在集合里没有读到 {element}"),
    };
    // For each element and each membership, the last step at which an update may have established it.
    let mut established: IdMap<(Value, bool), u32> = IdMap::default();
    for (element, is_in, returned) in
        case.others().filter_map(|(_, it)| update(it).map(|(element, is_in)| (element, is_in, it.returned)))
    {
        let step = established.entry((element, is_in)).or_default();
        *step = returned.max(*step);
    }
    if let Some(element) = shown(case, case.violating).into_iter().find(|it| !established.contains_key(&(*it, true))) {
        return Some(from_nowhere(case, saw(element, true), Action::Add(element), Text::new("added", "添加")));
    }
    let contradicts = |other: &Operation, element, is_in: bool| {
        has(element) == Some(!is_in) && established.get(&(element, !is_in)).is_none_or(|step| *step < other.called)
    };
    let by_update = case.earlier().find_map(|(index, other)| {
        let (element, is_in) = update(other).filter(|(element, is_in)| contradicts(other, *element, *is_in))?;
        Some((index, element, is_in, if is_in { Text::new("added", "添加") } else { Text::new("removed", "删除") }))
    });
    let by_read = || {
        case.earlier().rev().find_map(|(index, other)| {
            let element = shown(case, other).into_iter().find(|element| contradicts(other, *element, true))?;
            Some((index, element, true, Text::new("found", "读到")))
        })
    };
    let (index, element, is_in, had) = by_update.or_else(by_read)?;
    let saw = saw(element, !is_in);
    let who = case.client(&case.object.operations[index]);
    let element = history.short(element);
    Some(Explanation::new(
        say!("{saw} after {who} had {had} it.", "{who:#}已经{had:#} {element}，此后{saw:#}。"),
        [index],
    ))
}

/// The element that an operation adds or removes, and whether it adds it.
fn update(operation: &Operation) -> Option<(Value, bool)> {
    match operation.action {
        Action::Add(element) | Action::AddNew(element) => Some((element, true)),
        Action::Remove(element) | Action::RemovePresent(element) => Some((element, false)),
        _ => None,
    }
}

/// The elements that a response shows to be in the set.
fn shown(case: &Case, operation: &Operation) -> Vec<Value> {
    match operation.action {
        Action::Members(set) => case.object.history.members(set).to_vec(),
        Action::Contains(element, true) | Action::RemovePresent(element) => vec![element],
        _ => Vec::new(),
    }
}

/// An element that no operation inserted, except perhaps a failed one.
fn from_nowhere(case: &Case, saw: Text, insertion: Action, inserted: Text) -> Explanation {
    match case.failed().find(|failed| failed.action == insertion) {
        Some(failed) => case.blame(saw, failed),
        None => Explanation::new(
            say!("{saw}, but nobody had {inserted} it.", "{saw:#}，但此前从未{inserted:#}过这个元素。"),
            [],
        ),
    }
}

pub(super) fn explain_queue(case: &Case) -> Option<Explanation> {
    let history = case.object.history;
    let me = case.me();
    let Action::Dequeue(value) = case.violating.action else { return None };
    let shown = history.short(value);
    let saw = match value {
        Value::NIL => say!("{me} found the queue empty", "{me:#}出队时发现队列为空"),
        _ => say!("{me} dequeued {shown}", "{me:#}出队得到 {shown}"),
    };
    let enqueues: Vec<_> = case.others().filter(|(_, other)| other.action == Action::Enqueue(value)).collect();
    let dequeues: Vec<_> =
        case.others().filter(|(_, other)| other.is_completed() && other.action == Action::Dequeue(value)).collect();
    let until = match (&enqueues[..], dequeues.first()) {
        _ if value == Value::NIL => case.violating.called,
        ([], _) => return Some(from_nowhere(case, saw, Action::Enqueue(value), Text::new("enqueued", "入队"))),
        ([(enqueue, _)], Some((index, other))) => {
            let who = case.client(other);
            let says = say!(
                "{saw}, and so did {who}, but it was enqueued only once.",
                "{saw:#}，{who:#}也得到了它，但它只入队过一次。"
            );
            return Some(Explanation::new(says, [*enqueue, *index]));
        }
        ([(_, first), ..], _) => first.called,
    };
    // A value that was enqueued before that, and that no dequeue can have removed.
    let mut removed: IdMap<Action, usize> = IdMap::default();
    case.others().for_each(|(_, other)| *removed.entry(other.action).or_default() += usize::from(other.is_completed()));
    let mut is_left = |other: &Operation| {
        let Action::Enqueue(value) = other.action else { return false };
        let count = removed.entry(Action::Dequeue(value)).or_default();
        std::mem::replace(count, count.saturating_sub(1)) == 0
    };
    let left: Vec<_> = case.others().filter(|(_, other)| other.returned < until && is_left(other)).collect();
    let unknown =
        case.others().filter(|(_, other)| !other.is_completed() && matches!(other.action, Action::Dequeue(_)));
    let &(index, ahead) = left.get(unknown.count())?;
    let (who, Action::Enqueue(element)) = (case.client(ahead), ahead.action) else { return None };
    let element = history.short(element);
    let says = say!(
        "{saw}, but {who} had enqueued {element} earlier, and nobody dequeued it.",
        "{saw:#}，但{who:#}更早入队的 {element} 还没有出队。"
    );
    Some(Explanation::new(says, enqueues.first().map(|(index, _)| *index).into_iter().chain([index])))
}
