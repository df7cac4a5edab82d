//! A program's statements as SQL: to read in a picture, or to run on a server. A SQL file's keep their own text.

mod expression;

use crate::assignment::Assignment;
use crate::expression::{Expression, Function};
use crate::projection::Order;
use crate::query::{Action, Locking, NewRow, OnConflict, Query, Wait};
use crate::schema::{Column, Engine, PRIMARY, Schema};
use crate::statement::{Advisory, Begin, Statement};
use crate::value::{Datum, Row, joined};

/// How a table's names and values are written.
pub(crate) trait Spelling {
    fn table(&self) -> String;
    fn column(&self, column: &Column) -> String;
    fn literal(&self, column: &Column, value: &Datum) -> String;
    /// The columns that a replacement by this value sets, with their values.
    fn replacement(&self, value: &Datum) -> Vec<(Column, Datum)> {
        columns_of(value)
    }
}

/// As the user wrote them.
struct Plain<'a>(&'a str);

impl Spelling for Plain<'_> {
    fn table(&self) -> String {
        self.0.to_owned()
    }

    fn column(&self, column: &Column) -> String {
        column.to_string()
    }

    fn literal(&self, _column: &Column, value: &Datum) -> String {
        if matches!(value.plain(), Datum::Text(_) | Datum::Opaque(_)) {
            format!("'{value}'")
        } else if matches!(value, Datum::Collated(..) | Datum::Label(..) | Datum::Date(_) | Datum::Timestamp(_)) {
            value.literal()
        } else {
            value.to_string()
        }
    }
}

/// An expression with unquoted names and without its casts.
pub fn expression(expression: &Expression) -> String {
    expression::text(expression, None, &Plain(""))
}

/// A string literal on one line.
pub(crate) fn quoted(engine: Engine, text: &str) -> String {
    let text = text.replace('\0', "\u{fffd}");
    let escaped = text.replace('\\', "\\\\").replace('\n', "\\n").replace('\r', "\\r");
    let prefix = if engine == Engine::Postgres && escaped != text { "E" } else { "" };
    format!("{prefix}'{}'", escaped.replace('\'', "''"))
}

/// A row's columns, without its key.
pub(crate) fn columns_of(value: &Datum) -> Vec<(Column, Datum)> {
    match value {
        Datum::Columns(columns) => {
            columns.iter().map(|(name, value)| (Column::Named(name.clone()), value.clone())).collect()
        }
        _ => vec![(Column::named(Column::VALUE), value.clone())],
    }
}

/// A row without its key: `state = 'ready', version = 1`, or its only value.
pub fn row(value: &Datum) -> String {
    let assignment = |(column, value): (Column, Datum)| format!("{column} = {}", Plain("").literal(&column, &value));
    if matches!(value, Datum::Columns(_)) {
        joined(columns_of(value).into_iter().map(assignment))
    } else {
        value.to_string()
    }
}

/// A statement in full.
pub fn text(schema: &Schema, statement: &Statement) -> String {
    wordings(schema, statement).swap_remove(0)
}

/// A statement in full, and then ever shorter, down to a word or two.
pub fn wordings(schema: &Schema, statement: &Statement) -> Vec<String> {
    let (full, short) = match statement {
        Statement::Query(query) => {
            return Clauses::of(schema, query, &Plain(&schema.tables[query.table].name)).wordings();
        }
        Statement::Compound(compound) => {
            let main = compound.parts().first().map(|query| Statement::Query(query.clone().into()));
            return main.map_or_else(|| vec!["SELECT".to_owned()], |main| wordings(schema, &main));
        }
        Statement::Begin(Begin { isolation: Some(isolation), .. }) => {
            (format!("BEGIN ({})", isolation.name()), "BEGIN")
        }
        Statement::Begin(_) => return vec!["BEGIN".to_owned()],
        Statement::Commit => return vec!["COMMIT".to_owned()],
        Statement::Rollback => return vec!["ROLLBACK".to_owned()],
        Statement::Savepoint(name) => (format!("SAVEPOINT s{name}"), "SAVEPOINT"),
        Statement::Release(name) => (format!("RELEASE SAVEPOINT s{name}"), "RELEASE"),
        Statement::RollbackTo(name) | Statement::Restore(name) => {
            (format!("ROLLBACK TO SAVEPOINT s{name}"), "ROLLBACK TO")
        }
        Statement::Evaluate(items) => (format!("SELECT {}", expression::list(items, &Plain(""))), "SELECT"),
        Statement::Advisory(call) => {
            let (name, arguments) = expression::advisory(schema.engine, call, &Plain(""));
            let short = if matches!(call, Advisory::Lock { .. }) { "advisory lock" } else { "advisory unlock" };
            return vec![format!("SELECT {name}({arguments})"), format!("{name}({arguments})"), name, short.to_owned()];
        }
        Statement::Ping => ("SELECT nextval(…)".to_owned(), "nextval"),
    };
    vec![full, short.to_owned()]
}

/// The pieces of a query. One that is not empty starts with a space.
pub(crate) struct Clauses<'q> {
    query: &'q Query,
    /// `SELECT`, `INSERT IGNORE`
    verb: &'static str,
    /// `* FROM`, `INTO`
    preposition: String,
    pub table: String,
    /// An insert's columns.
    columns: String,
    /// `VALUES (…)` or `SET …`
    values: String,
    filter: String,
    pub order: String,
    limit: String,
    /// `FOR UPDATE` or `ON CONFLICT …`
    ending: String,
}

impl<'q> Clauses<'q> {
    pub fn of(schema: &Schema, query: &'q Query, spelling: &dyn Spelling) -> Clauses<'q> {
        let engine = schema.engine;
        let items = query.projection.as_ref().map_or("*".to_owned(), |it| expression::list(&it.items, spelling));
        let (verb, preposition) = match (&query.action, engine) {
            (Action::Select(_), _) => ("SELECT", format!(" {items} FROM")),
            (Action::Insert(_, OnConflict::Ignore { .. }), Engine::InnoDb) => ("INSERT IGNORE", " INTO".to_owned()),
            (Action::Insert(_, OnConflict::Replace), _) => ("REPLACE", " INTO".to_owned()),
            (Action::Insert(..), _) => ("INSERT", " INTO".to_owned()),
            (Action::Update(_), _) => ("UPDATE", String::new()),
            (Action::Delete, _) => ("DELETE", " FROM".to_owned()),
        };

        let key = &schema.tables[query.table].indexes()[PRIMARY].columns;
        let set = || assignments(engine, query, &key[0], spelling);
        let (columns, values) = match &query.action {
            Action::Insert(rows, _) => insertion(rows, key, spelling),
            Action::Update(_) => (String::new(), format!(" SET {}", set())),
            Action::Select(_) | Action::Delete => Default::default(),
        };
        let ending = match (&query.action, engine) {
            (Action::Select(Some(locking)), _) => locking_clause(*locking),
            (Action::Insert(_, OnConflict::Ignore { .. }), Engine::Postgres) => " ON CONFLICT DO NOTHING".to_owned(),
            (Action::Insert(_, OnConflict::Update { .. }), Engine::Postgres) => {
                format!(" ON CONFLICT ({}) DO UPDATE SET {}", joined(key.iter().map(|it| spelling.column(it))), set())
            }
            (Action::Insert(_, OnConflict::Update { .. }), _) => format!(" ON DUPLICATE KEY UPDATE {}", set()),
            _ => String::new(),
        };

        let filter = match &query.conditions[..] {
            [] => String::new(),
            all => format!(" WHERE {}", expression::call(Function::And, all, spelling)),
        };
        let order = order_clause(&query.order, spelling);
        let limit = query.limit.map(|most| format!(" LIMIT {most}")).unwrap_or_default();
        Clauses { query, verb, preposition, table: spelling.table(), columns, values, filter, order, limit, ending }
    }

    /// With a comment for the optimiser after the verb.
    pub fn text(&self, hint: &str) -> String {
        let Clauses { verb, preposition, table, columns, values, filter, order, limit, ending, .. } = self;
        format!("{verb}{hint}{preposition} {table}{columns}{values}{filter}{order}{limit}{ending}")
    }

    /// What locks and conflicts depend on is kept longest.
    fn wordings(&self) -> Vec<String> {
        let Clauses { verb, preposition, table, values, filter, order, limit, ending, .. } = self;
        let words = |text: &str, count: usize| text.split(' ').take(count + 1).collect::<Vec<_>>().join(" ");
        let mut all = vec![self.text("")];
        match self.query.action {
            Action::Select(Some(Locking { mode, .. })) => {
                all.extend([format!("SELECT …{filter}{order}{limit}{ending}"), format!("SELECT …{filter}{ending}")]);
                all.extend([format!("SELECT …{ending}"), mode.clause().to_owned()]);
            }
            Action::Insert(_, ref on_conflict) if !ending.is_empty() => {
                let ignores = matches!(on_conflict, OnConflict::Ignore { .. });
                let conflict = if ignores { ending.clone() } else { words(ending, 2) + " …" };
                all.extend([format!("INSERT INTO {table} …{conflict}"), format!("INSERT …{conflict}")]);
                all.push(if ignores { verb.to_string() } else { "upsert".to_owned() });
            }
            _ => {
                all.extend([
                    format!("{verb}{preposition} {table}{values}{filter}"),
                    format!("{verb} …{values}{filter}"),
                ]);
                all.extend((!values.is_empty() && !filter.is_empty()).then(|| format!("{verb} {table}{values} …")));
                all.extend([format!("{verb}{preposition} {table} …"), verb.to_string()]);
            }
        }
        all
    }
}

fn locking_clause(Locking { mode, wait }: Locking) -> String {
    let wait = match wait {
        Wait::Block => "",
        Wait::NoWait => " NOWAIT",
        Wait::SkipLocked => " SKIP LOCKED",
    };
    format!(" {}{wait}", mode.clause())
}

fn order_clause(order: &[Order], spelling: &dyn Spelling) -> String {
    let item =
        |it: &Order| expression::text(&it.expression, None, spelling) + if it.is_descending { " DESC" } else { "" };
    if order.is_empty() { String::new() } else { format!(" ORDER BY {}", joined(order.iter().map(item))) }
}

/// A row's columns, starting with those of its key.
pub(crate) fn all_columns(row: &Row, key: &[Column]) -> Vec<(Column, Datum)> {
    key.iter().map(|column| (column.clone(), column.of(row).clone())).chain(columns_of(&row.value)).collect()
}

/// An insert's list of columns, and its `VALUES`.
fn insertion(rows: &[NewRow], key: &[Column], spelling: &dyn Spelling) -> (String, String) {
    let given = |row: &NewRow| match row {
        NewRow::Whole(row) => {
            all_columns(row, key).into_iter().map(|(column, value)| (column, Expression::Constant(value))).collect()
        }
        NewRow::Values(values) => values.clone(),
    };
    let values = |row| joined(given(row).iter().map(|(column, value)| expression::text(value, Some(column), spelling)));

    let columns = joined(rows.iter().take(1).flat_map(given).map(|(column, _)| spelling.column(&column)));
    (format!(" ({columns})"), format!(" VALUES {}", joined(rows.iter().map(|row| format!("({})", values(row))))))
}

fn assignments(engine: Engine, query: &Query, key: &Column, spelling: &dyn Spelling) -> String {
    let set = |(column, value): (Column, Datum)| {
        format!("{} = {}", spelling.column(&column), spelling.literal(&column, &value))
    };
    let mut constants: Vec<(Column, Datum)> = Vec::new();
    let mut computed = Vec::new();
    for assignment in query.assignments() {
        match assignment {
            Assignment::Set(column, value) => computed.push(format!(
                "{} = {}",
                spelling.column(column),
                expression::text(value, Some(column), spelling)
            )),
            Assignment::Merge(changes @ Datum::Columns(_)) => constants.extend(columns_of(changes)),
            Assignment::Merge(value) | Assignment::Replace(value) => constants.extend(spelling.replacement(value)),
            Assignment::Add(column, amount) => {
                // PostgreSQL rejects two assignments to one column.
                if let Some((_, value)) = constants.iter_mut().find(|(own, _)| own == column)
                    && let Some(sum) = value.plus(amount)
                {
                    *value = sum;
                    continue;
                }

                let name = spelling.column(column);
                let amount = spelling.literal(column, amount);
                // In PostgreSQL's upsert, a bare name could also mean the row that was not inserted.
                let is_ambiguous = engine == Engine::Postgres && matches!(query.action, Action::Insert(..));
                let old = if is_ambiguous { format!("{}.{name}", spelling.table()) } else { name.clone() };
                computed.push(match amount.strip_prefix('-') {
                    Some(magnitude) => format!("{name} = {old} - {magnitude}"),
                    None if amount.ends_with('\'') => format!("{name} = CONCAT({old}, {amount})"),
                    None => format!("{name} = {old} + {amount}"),
                });
            }
        }
    }

    let all: Vec<String> = constants.into_iter().map(set).chain(computed).collect();
    let key = spelling.column(key);
    if all.is_empty() { format!("{key} = {}.{key}", spelling.table()) } else { all.join(", ") }
}
