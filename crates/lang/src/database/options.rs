//! The options of `Database(…)`.

use super::spelling::split_index;
use super::tables;
use crate::bytecode::{Module, Symbol};
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::value::Value;
use crate::system::Field;
use faultline_database::{Column, Datum, Engine, Index, Isolation, Row, Schema, Table};
use std::sync::Arc;

/// InnoDB's own limit is 64.
const INDEXES_MAX: usize = 8;
const COLUMNS_MAX: usize = 4;

/// Not inlined, so that a program without a database does not load this code.
#[inline(never)]
pub fn schema(
    module: &Module,
    heap: &Heap,
    (fields, values): (&[Field], &[Value]),
    options: &[(Symbol, Value)],
) -> Outcome<Arc<Schema>> {
    let option = |wanted: &str| {
        options
            .iter()
            .find(|(name, value)| module.name(*name) == wanted && *value != Value::None)
            .map(|(_, value)| *value)
    };

    let engine = option("engine").map_or(Ok(Engine::Postgres), |word| engine(heap, word))?;
    let isolation = option("isolation").map_or(Ok(engine.default_isolation()), |word| isolation(heap, word))?;

    let mut declared: Vec<Table> =
        tables(fields, values).map(|(field, _)| Table::new(module.name(field.name))).collect();
    let rows = tables(fields, values).map(|(_, table)| heap.rows_of(table)).collect::<Outcome<Vec<_>>>()?;
    for (name, is_unique) in [("unique", true), ("indexes", false)] {
        let Some(value) = option(name) else { continue };
        for text in heap.items(value).map_or(std::slice::from_ref(&value), |(_, items)| items) {
            add_index(&mut declared, &rows, &heap.owned(*text)?, is_unique)?;
        }
    }

    Ok(Arc::new(Schema { engine, isolation, tables: declared, foreign_keys: Vec::new() }))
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

/// The column of this name. `id` is the key, unless the rows have a column of that name.
pub(super) fn column(name: &str, rows: &dyn Fn() -> Vec<Row>) -> Column {
    let named = Column::named(name);
    if name == Column::KEY && rows().iter().all(|row| *named.of(row) == Datum::Null) { Column::Key } else { named }
}

fn add_index(tables: &mut [Table], rows: &[Vec<Row>], text: &str, is_unique: bool) -> Outcome<()> {
    let shown = crate::excerpt(text, 2 * crate::limits::NAME_BYTES);
    let (name, columns): (_, Vec<&str>) =
        split_index(text).map_or(("", Vec::new()), |(name, columns)| (name, columns.collect()));
    let is_repeated = |position: usize| columns[..position].contains(&columns[position]);
    if !(1..=COLUMNS_MAX).contains(&columns.len()) || columns.contains(&"") || (0..columns.len()).any(is_repeated) {
        fatal!(
            "“{shown}” is no index. Write a table and up to {COLUMNS_MAX} different columns, as in \"seats(show, seat)\". Partial indexes are not modelled.",
            "“{shown}”不是索引。请写出表名和最多 {COLUMNS_MAX} 个不同的列，如 \"seats(show, seat)\"。模型不包含部分索引。"
        );
    }

    let Some((table, rows)) = tables.iter_mut().zip(rows).find(|(table, _)| table.name == name) else {
        fatal!(
            "The index “{shown}” is on a table that does not exist. Declare it, as in orders={{}}.",
            "索引“{shown}”所在的表不存在。请先声明，如 orders={{}}。"
        );
    };
    if table.indexes().len() > INDEXES_MAX {
        fatal!(
            "A table can have at most {INDEXES_MAX} secondary indexes. Remove some.",
            "一张表最多有 {INDEXES_MAX} 个二级索引。请删除一些。"
        );
    }

    table.add_index(Index::new("", columns.iter().map(|name| column(name, &|| rows.clone())).collect(), is_unique));
    if table.has_duplicate(rows) {
        fatal!(
            "Two of the initial rows violate the unique index “{shown}”. Change one.",
            "初始数据中有两行违反了唯一索引“{shown}”。请修改其中一行。"
        );
    }
    Ok(())
}
