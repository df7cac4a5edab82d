//! An operation that failed for lack of a key that must have existed: a lost write.
//!
//! Other operations that miss their keys stay failures, because stores differ in what a read of a missing key returns.

use super::edn::Edn;
use super::line_number;
use super::names::folded;
use super::outcome::Completion;
use crate::{Action, History, Nil, Object, Operation, Value};
use faultline_text::{Text, say};

/// Maelstrom's code for `key-does-not-exist`.
const KEY_DOES_NOT_EXIST: i64 = 20;

/// Whether a Jepsen error says that the key is missing, as opposed to a node or a table.
pub(super) fn is_missing_key(error: &Edn) -> bool {
    let kind = error.members().and_then(<[Edn]>::first).or(error.get("type")).unwrap_or(error);
    let name = kind.name().unwrap_or_default();
    let word = folded(name);
    kind.integer() == Some(KEY_DOES_NOT_EXIST)
        || matches!(&*word, "notfound" | "doesnotexist")
        || word.contains("key") && Completion::of(name) == Some(Completion::NotFound)
}

/// Finds the first of the `misses`, the operations that did not find their keys, that nothing explains. It becomes a read
/// of nil, which the check then rejects. The sentence says so.
pub(super) fn read_as_nil(history: &mut History, mut misses: Vec<Operation>, text: &str) -> Option<Text> {
    if misses.is_empty() || !history.reading.specification.is_register() || history.reading.nil == Nil::Unknown {
        return None;
    }

    misses.sort_unstable_by_key(|miss| (miss.key, miss.called));
    let losses = history.objects().filter_map(|object| {
        let key = object.operations[0].key;
        let rest = &misses[misses.partition_point(|miss| miss.key < key)..];
        first_loss(&object, &rest[..rest.partition_point(|miss| miss.key == key)])
    });
    let loss = losses.min_by_key(|[miss, _]| miss.called)?;

    let [miss, _] = loss;
    for operations in [&mut history.operations, &mut history.failed] {
        operations.retain(|operation| operation.invocation.start != miss.invocation.start);
    }
    history.operations.push(Operation { action: Action::Read(Value::NIL), version: Value::NIL, ..miss });
    history.nil_reads += 1;
    history.group();

    let [missed, existed] = loss.map(|operation| line_number(text, operation.response.start as usize));
    Some(say!(
        "A write was lost: line {missed} failed because its key did not exist, but line {existed} shows that it did, and \
         nothing deleted it. The failure counts as a read of nil.",
        "写入丢失：第 {missed} 行因 key 不存在而失败，但第 {existed} 行表明该 key 已存在，且之后没有被删除。\
         这次失败按读到 nil 处理。"
    ))
}

/// A miss, and an earlier operation after which the key existed. `misses` are in invocation order.
fn first_loss(object: &Object, misses: &[Operation]) -> Option<[Operation; 2]> {
    // Some stores return an empty string for a missing key.
    let is_absent = |value: Value| object.history.text(value).is_none_or(str::is_empty);
    let shows_key = |it: &&Operation| {
        matches!(it.action, Action::Append(_)) || !it.action.written().or(it.found()).is_none_or(is_absent)
    };
    let mut witnesses: Vec<&Operation> = object.operations.iter().filter(shows_key).collect();
    witnesses.sort_unstable_by_key(|witness| witness.returned);

    // Each delete's invocation, with the last step at which it or an earlier one can take effect.
    let mut deletes = Vec::new();
    let mut until = 0;
    for delete in object.operations.iter().filter(|it| it.action.written().is_some_and(is_absent)) {
        until = delete.returned.max(until);
        deletes.push((delete.called, until));
    }

    let mut witnesses = witnesses.into_iter().peekable();
    let mut latest: Option<&Operation> = None;
    misses.iter().find_map(|miss| {
        while let Some(witness) = witnesses.next_if(|witness| witness.returned < miss.called) {
            latest = latest.filter(|latest| latest.called > witness.called).or(Some(witness));
        }
        let witness = latest?;
        let earlier = &deletes[..deletes.partition_point(|(called, _)| *called < miss.returned)];
        earlier.last().is_none_or(|(_, until)| *until < witness.called).then_some([*miss, *witness])
    })
}
