//! The options of `Database(…)`.

use super::keys::Keys;
use super::tables;
use crate::bytecode::{Module, Symbol};
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::value::{Kind, Value};
use crate::system::Field;
use faultline_database::{Engine, Isolation, Schema, Table};
use std::sync::Arc;

/// What depends on MySQL's client and collation. Where it is `None`, each statement chooses.
#[derive(Clone, Copy, Debug, Default)]
pub struct Dialect {
    pub counts_changed_rows: Option<bool>,
    pub ignores_case: Option<bool>,
}

/// Whether a keyword argument declares a table. Any dict does, except one of strings named `foreign_keys`.
pub fn is_table(heap: &Heap, name: &str, value: Value) -> bool {
    let items = heap.contents(value);
    let is_option = name == "foreign_keys" && !items.is_empty() && items.iter().all(|it| matches!(it, Value::Str(_)));
    heap.kind(value) == Some(Kind::Dict) && !is_option
}

/// A string, or those of a list.
pub(super) fn strings(heap: &Heap, value: Option<Value>) -> Outcome<Vec<String>> {
    let items = value.and_then(|it| heap.items(it)).map_or(value.as_slice(), |(_, items)| items);
    items.iter().map(|text| heap.owned(*text)).collect()
}

pub fn schema(
    module: &Module,
    heap: &Heap,
    (fields, values): (&[Field], &[Value]),
    options: &[(Symbol, Value)],
) -> Outcome<Arc<Schema>> {
    let option = |wanted: &str| option(module, options, wanted);

    let engine = option("engine").map_or(Ok(Engine::Postgres), |word| engine(heap, word))?;
    let isolation = option("isolation").map_or(Ok(engine.default_isolation()), |word| isolation(heap, word))?;

    let declared = tables(fields, values).map(|(field, _)| Table::new(module.name(field.name))).collect();
    let rows = tables(fields, values).map(|(_, table)| heap.rows_of(table)).collect::<Outcome<Vec<_>>>()?;
    let mut keys = Keys { schema: Schema { engine, isolation, tables: declared, foreign_keys: Vec::new() }, rows };

    strings(heap, option("primary_keys"))?.iter().try_for_each(|text| keys.set_primary_key(text))?;
    for (name, is_unique) in [("unique", true), ("indexes", false)] {
        strings(heap, option(name))?.iter().try_for_each(|text| keys.add_index(text, is_unique))?;
    }

    let foreign_keys = option("foreign_keys");
    if foreign_keys.is_some_and(|value| heap.kind(value) != Some(Kind::Dict)) {
        fatal!(
            "foreign_keys is a dict from a column to its parent table. Write foreign_keys={{\"items.order\": \"orders on delete cascade\"}}.",
            "foreign_keys 是从列到父表的字典。请写成 foreign_keys={{\"items.order\": \"orders on delete cascade\"}}。"
        );
    }
    for [column, parent] in strings(heap, foreign_keys)?.as_chunks().0 {
        keys.add_foreign_key(column, parent)?;
    }
    Ok(Arc::new(keys.schema))
}

pub fn dialect(module: &Module, heap: &Heap, engine: Engine, options: &[(Symbol, Value)]) -> Outcome<Dialect> {
    let counts_changed_rows = match option(module, options, "found_rows") {
        None => None,
        Some(Value::Bool(is_set)) => Some(!is_set),
        Some(_) => fatal!("found_rows is True or False.", "found_rows 只能是 True 或 False。"),
    };
    let ignores_case = match option(module, options, "collation").map(|word| heap.shown(heap.plain(word))).as_deref() {
        None => None,
        Some("binary") => Some(false),
        Some("insensitive") => Some(true),
        Some(_) => {
            fatal!("collation is \"binary\" or \"insensitive\".", "collation 只能是 \"binary\" 或 \"insensitive\"。")
        }
    };
    if engine == Engine::InnoDb {
        return Ok(Dialect { counts_changed_rows, ignores_case });
    }

    if [counts_changed_rows, ignores_case].contains(&Some(true)) {
        fatal!(
            "found_rows=False and collation=\"insensitive\" apply only to MySQL. Remove them, or add engine=\"mysql\".",
            "found_rows=False 和 collation=\"insensitive\" 只适用于 MySQL。请删除，或加上 engine=\"mysql\"。"
        );
    }
    Ok(Dialect { counts_changed_rows: Some(false), ignores_case: Some(false) })
}

fn option(module: &Module, options: &[(Symbol, Value)], wanted: &str) -> Option<Value> {
    options.iter().find(|(name, value)| module.name(*name) == wanted && *value != Value::None).map(|(_, value)| *value)
}

fn engine(heap: &Heap, word: Value) -> Outcome<Engine> {
    let word = heap.shown(heap.plain(word));
    match Engine::named(&word) {
        Some(engine) => Ok(engine),
        None => fatal!(
            "Unknown engine “{word}”. Write \"postgresql\" or \"mysql\".",
            "没有“{word}”这种引擎。请写 \"postgresql\" 或 \"mysql\"。"
        ),
    }
}

pub(super) fn isolation(heap: &Heap, word: Value) -> Outcome<Isolation> {
    let word = heap.shown(heap.plain(word));
    match Isolation::named(&word) {
        Some(isolation) => Ok(isolation),
        None => fatal!(
            "Unknown isolation level “{word}”. Write \"read-uncommitted\", \"read-committed\", \"repeatable-read\" or \"serializable\".",
            "没有“{word}”这种隔离级别。请写 \"read-uncommitted\"、\"read-committed\"、\"repeatable-read\" 或 \"serializable\"。"
        ),
    }
}
