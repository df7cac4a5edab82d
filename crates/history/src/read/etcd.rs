//! The requests and responses in the `operations.json` of etcd's robustness reports, as far as they touch one key.

use super::edn::Edn;
use super::record::{Field, Record};
use faultline_text::Text;

const UNSUPPORTED: Text = Text::new(
    "this etcd request is not a get, put or delete of one key; ranges, conditional transactions and leases need \
     etcd's own model",
    "这个 etcd 请求不是对单个 key 的 get、put 或 delete；范围查询、条件事务和租约要用 etcd 自己的模型检查",
);

pub fn is_request(entries: &[(Edn, Edn)]) -> bool {
    ["Txn", "Range"].iter().all(|name| entries.iter().any(|(key, _)| key.name() == Some(name)))
}

/// Rewrites a record whose input is an etcd request with the standard fields.
pub fn translate(record: &mut Record) -> Result<(), Text> {
    let Some(request @ Edn::Map(entries)) = record.get(Field::Value) else { return Ok(()) };
    if !is_request(entries) {
        return Ok(());
    }
    let response = record.get(Field::Result).unwrap_or(&Edn::Nil);
    let (function, key, value) = operation(request, response).ok_or(UNSUPPORTED)?;
    let has_error = ["Error", "ClientError"].iter().any(|name| !is_zero(response.get(name)));
    record.take(Field::Result);
    record.is_jepsen = true;
    record.set(Field::Type, Edn::Word(if has_error { "info" } else { "ok" }.into()));
    record.set(Field::Function, Edn::Word(function.into()));
    record.set(Field::Key, key);
    record.set(Field::Value, value);
    Ok(())
}

/// The function, the key and the value.
fn operation<'a>(request: &Edn<'a>, response: &Edn<'a>) -> Option<(&'static str, Edn<'a>, Edn<'a>)> {
    if request.get("Type")?.name()? == "range" {
        let range = request.get("Range").filter(|range| is_zero(range.get("End")) && is_zero(range.get("Revision")))?;
        let found = response.get("Range").and_then(|range| range.get("KVs")?.members()?.first());
        return Some(("get", range.get("Start")?.clone(), found.map(stored).unwrap_or_default()));
    }
    let transaction = request.get("Txn").filter(|transaction| is_zero(transaction.get("Conditions")))?;
    let [only] = transaction.get("OperationsOnSuccess")?.members()? else { return None };
    match only.get("Type")?.name()? {
        "put-operation" => {
            let put = only.get("Put").filter(|put| is_zero(put.get("LeaseID")))?;
            Some(("put", put.get("Key")?.clone(), stored(put)))
        }
        "delete-operation" => Some(("delete", only.get("Delete")?.get("Key")?.clone(), Edn::Nil)),
        _ => None,
    }
}

/// etcd records a long value as its hash.
fn stored<'a>(entry: &Edn<'a>) -> Edn<'a> {
    let part = |name| entry.get("Value")?.get(name).filter(|value| value.name() != Some("")).cloned();
    part("Value").or_else(|| part("Hash")).unwrap_or(Edn::Quoted("".into()))
}

/// Whether a field has Go's zero value.
fn is_zero(field: Option<&Edn>) -> bool {
    field.is_none_or(|value| matches!(&*value.shown(), "nil" | "" | "0" | "[]"))
}
