//! The rows that a logged deadlock needs: the records in the log, the rows that its statements look for, and their parents.

use faultline_database::{Column, Datum, Engine, Initial, Operator, PRIMARY, Query, Schema, Scope, Table, Type};
use faultline_sql::log::{Field, LoggedRecord, RecordLock, Zone};

use super::field;
use crate::replay::quoted;
use crate::syntax::string_literal;

/// The reserved words that are likely as names.
const RESERVED: [&str; 14] = [
    "order", "group", "key", "index", "user", "table", "desc", "from", "to", "rank", "limit", "check", "default",
    "values",
];

/// Some of a row's values.
pub(super) type Values = Vec<(Column, Datum)>;

pub(super) struct Rows<'a> {
    schema: &'a Schema,
    /// By table: the file's own rows, and then the drafted ones.
    tables: Vec<Vec<Values>>,
    /// The statements that insert the drafted ones, parents first.
    pub inserts: Vec<String>,
}

/// The table and the index of a lock.
pub(super) fn place(schema: &Schema, lock: &RecordLock) -> Option<(usize, usize)> {
    let table = schema.tables.iter().position(|table| table.name.eq_ignore_ascii_case(&lock.table))?;
    let index = schema.tables[table].indexes().iter().position(|index| index.name.eq_ignore_ascii_case(&lock.index));
    match index {
        Some(index) => Some((table, index)),
        None if lock.index == "GEN_CLUST_INDEX" || lock.index == "PRIMARY" => Some((table, PRIMARY)),
        None => None,
    }
}

pub(super) fn get<'v>(values: &'v Values, column: &Column) -> Option<&'v Datum> {
    values.iter().find(|(own, _)| own == column).map(|(_, value)| value)
}

fn has_all(row: &Values, values: &Values) -> bool {
    values.iter().all(|(column, value)| get(row, column) == Some(value))
}

/// Whether two rows would collide in a unique index. `NULL` collides with nothing.
fn shares_unique_key(table: &Table, row: &Values, other: &Values) -> bool {
    let agrees = |column: &Column| get(row, column).is_some_and(|it| !it.is_null() && get(other, column) == Some(it));
    table.indexes().iter().any(|index| index.is_unique && index.columns.iter().all(agrees))
}

/// Adds the values of the columns that it lacks.
pub(super) fn complete(values: &mut Values, more: Values) {
    for (column, value) in more {
        if get(values, &column).is_none() {
            values.push((column, value));
        }
    }
}

/// The values in a record's key, and those of its other fields that are certain.
pub(super) fn decoded(table: &Table, index: usize, record: &LoggedRecord, zone: Option<Zone>) -> (Values, Values) {
    let key = Vec::from_iter(table.entry_columns(index).cloned());
    let others = Vec::from_iter(table.columns.iter().map(|it| it.column()).filter(|column| !key.contains(column)));
    let is_in_order = !record.may_be_reordered || others.len() == 1;
    // In the clustered index, the transaction ID and the roll pointer follow the key.
    let rest = record.fields.get(key.len() + 2..);
    let rest = rest.filter(|rest| index == PRIMARY && rest.len() == others.len() && is_in_order).unwrap_or_default();

    let has_zone = matches!(zone, Some(Zone::MinutesEast(_)));
    let in_key = |field: &Field, kind: &Type| field::value(field, kind, zone).or_else(|| field::stand_in(field, kind));
    let certain = |field: &Field, kind: &Type| {
        field::value(field, kind, zone).filter(|_| has_zone || field::utc(field, kind).is_none())
    };
    (named(table, &key, &record.fields, in_key), named(table, &others, rest, certain))
}

fn named(table: &Table, columns: &[Column], fields: &[Field], read: impl Fn(&Field, &Type) -> Option<Datum>) -> Values {
    let mut values = Values::new();
    for (column, field) in columns.iter().zip(fields) {
        if let Some(value) = table.definition(column).and_then(|definition| read(field, &definition.kind)) {
            values.push((column.clone(), value));
        }
    }
    values
}

/// Values that satisfy a query's conditions on single columns. Different numbers give different ones where there are several.
pub(super) fn wanted(schema: &Schema, query: &Query, number: usize) -> Values {
    let mut values = Values::new();
    for definition in &schema.tables[query.table].columns {
        let column = definition.column();
        let allowed = satisfying(schema, query, &column);
        if !allowed.is_empty() {
            values.push((column, allowed[number % allowed.len()].clone()));
        }
    }
    values
}

/// The values near a query's constants that satisfy all its conditions on this column alone.
fn satisfying(schema: &Schema, query: &Query, column: &Column) -> Vec<Datum> {
    let table = &schema.tables[query.table];
    let Some(definition) = table.definition(column) else { return Vec::new() };
    let conditions = Vec::from_iter(query.conjuncts().into_iter().filter(|it| it.reads_only(&|read| read == column)));

    let mut allowed = Vec::new();
    for (tested, operator, constant) in query.tests() {
        if tested != column {
            continue;
        }

        for candidate in candidates(operator, constant, &definition.kind) {
            let Ok(value) = definition.kind.stored(schema.engine, candidate) else { continue };
            let values =
                table.columns.iter().map(|it| if it.column() == *column { value.clone() } else { Datum::Null });
            let row = table.row(&Vec::from_iter(values));
            if conditions.iter().all(|condition| condition.holds(&Scope::of(schema.engine, &row)) == Ok(true)) {
                allowed.push(value);
            }
        }
    }
    allowed
}

/// The values that may pass a comparison with a constant.
fn candidates(operator: Operator, constant: &Datum, kind: &Type) -> Vec<Datum> {
    if operator == Operator::Equal {
        return vec![constant.clone()];
    }

    match constant {
        Datum::Int(bound) => [0, 1, -1, 2, -2].map(|step| Datum::Int(bound.saturating_add(step))).to_vec(),
        _ => vec![constant.clone(), kind.sample(1), kind.sample(9_999)],
    }
}

pub(super) fn literal(value: &Datum, kind: &Type, engine: Engine) -> String {
    if engine == Engine::InnoDb
        && let Some(literal) = field::binary_literal(value, kind)
    {
        return literal;
    }
    if let Datum::Collated(text, _) = value { string_literal(text, engine) } else { value.literal() }
}

/// With quotes only where they may be needed.
pub(super) fn identifier(name: &str, engine: Engine) -> String {
    let is_plain = name.chars().all(|letter| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == '_');
    if is_plain && !RESERVED.contains(&name) { name.to_owned() } else { quoted(name, engine) }
}

impl<'a> Rows<'a> {
    pub fn new(schema: &'a Schema, rows: impl Fn(usize) -> Vec<Vec<Datum>>) -> Rows<'a> {
        let mut tables = Vec::new();
        for (position, table) in schema.tables.iter().enumerate() {
            let mut named: Vec<Values> = Vec::new();
            for row in rows(position) {
                named.push(table.columns.iter().map(|it| it.column()).zip(row).collect());
            }
            tables.push(named);
        }
        Rows { schema, tables, inserts: Vec::new() }
    }

    /// The row with these values in a unique index, or else a new one with all of them. Of the other rows that have them,
    /// it takes the one at `preferred`, if there is one.
    pub fn ensure(&mut self, table: usize, known: Values, preferred: usize) -> Values {
        self.ensure_within(table, known, preferred, self.schema.foreign_keys.len())
    }

    /// The rows that a new row with these values refers to, each with its table.
    pub(crate) fn ensure_parents(&mut self, table: usize, values: &Values) -> Vec<(usize, Values)> {
        self.parents(table, values, self.schema.foreign_keys.len())
    }

    fn ensure_within(&mut self, table: usize, mut row: Values, preferred: usize, depth: usize) -> Values {
        let definition = &self.schema.tables[table];
        let existing = &self.tables[table];
        if let Some(same) = existing.iter().find(|other| shares_unique_key(definition, &row, other)) {
            return same.clone();
        }
        if let Some(found) = existing.iter().filter(|other| has_all(other, &row)).nth(preferred) {
            return found.clone();
        }

        for column in &definition.columns {
            let name = column.column();
            let is_unique = definition.indexes().iter().any(|index| index.is_unique && index.columns.contains(&name));
            let is_needed = is_unique || (!column.is_nullable && !matches!(column.initial, Initial::Default(_)));
            if !is_needed {
                continue;
            }

            // A sequence does not skip the keys that are written explicitly.
            let first =
                if column.initial == Initial::Generated && self.schema.engine == Engine::Postgres { 1_001 } else { 1 };
            let mut samples = (first..first + 2_000).map(|number| column.kind.sample(number));
            let fresh =
                samples.find(|value| !is_unique || existing.iter().all(|other| get(other, &name) != Some(value)));
            if let Some(value) = fresh {
                complete(&mut row, vec![(name, value)]);
            }
        }

        self.parents(table, &row, depth);
        self.inserts.push(self.insert(definition, &row));
        self.tables[table].push(row.clone());
        row
    }

    fn parents(&mut self, table: usize, values: &Values, depth: usize) -> Vec<(usize, Values)> {
        // Foreign keys can form a cycle.
        if depth == 0 {
            return Vec::new();
        }

        let mut parents = Vec::new();
        for key in self.schema.foreign_keys.iter().filter(|key| key.child.table == table) {
            let pairs = key.parent.columns.iter().zip(&key.child.columns);
            let known: Option<Values> = pairs
                .map(|(parent, child)| Some((parent.clone(), get(values, child).filter(|it| !it.is_null())?.clone())))
                .collect();
            let Some(known) = known else { continue };

            let is_itself = key.parent.table == table && has_all(values, &known);
            if !is_itself {
                parents.push((key.parent.table, self.ensure_within(key.parent.table, known, 0, depth - 1)));
            }
        }
        parents
    }

    fn insert(&self, table: &Table, row: &Values) -> String {
        let engine = self.schema.engine;
        let given = table.columns.iter().filter(|it| !matches!(it.initial, Initial::Computed(_)));
        let given = Vec::from_iter(given.filter_map(|column| Some((column, get(row, &column.column())?))));
        let columns = Vec::from_iter(given.iter().map(|(column, _)| identifier(&column.name, engine))).join(", ");
        let values =
            Vec::from_iter(given.iter().map(|(column, value)| literal(value, &column.kind, engine))).join(", ");

        let overrides =
            engine == Engine::Postgres && given.iter().any(|(column, _)| column.initial == Initial::Generated);
        let overriding = if overrides { " OVERRIDING SYSTEM VALUE" } else { "" };
        format!("INSERT INTO {} ({columns}){overriding} VALUES ({values});", identifier(&table.name, engine))
    }
}
