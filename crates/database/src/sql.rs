//! Statements as SQL: to read in a picture, or to run on a server.

use crate::datum::{Datum, Row, joined};
use crate::schema::{Column, Engine, Schema};
use crate::statement::{Action, Assignment, Condition, Locking, Mode, OnConflict, Operator, Query, Statement};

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
        } else {
            value.to_string()
        }
    }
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
            return Clauses::of(schema.engine, query, &Plain(&schema.tables[query.table].name)).wordings();
        }
        Statement::Begin(Some(isolation)) => (format!("BEGIN ({})", isolation.name()), "BEGIN"),
        Statement::Begin(None) => return vec!["BEGIN".to_owned()],
        Statement::Commit => return vec!["COMMIT".to_owned()],
        Statement::Rollback => return vec!["ROLLBACK".to_owned()],
        Statement::Savepoint(name) => (format!("SAVEPOINT s{name}"), "SAVEPOINT"),
        Statement::Release(name) => (format!("RELEASE SAVEPOINT s{name}"), "RELEASE"),
        Statement::RollbackTo(name) => (format!("ROLLBACK TO SAVEPOINT s{name}"), "ROLLBACK TO"),
        Statement::Ping => ("SELECT nextval(…)".to_owned(), "nextval"),
    };
    vec![full, short.to_owned()]
}

/// The pieces of a query. One that is not empty starts with a space.
pub(crate) struct Clauses<'q> {
    query: &'q Query,
    /// `SELECT`, `INSERT IGNORE`
    verb: String,
    pub table: String,
    /// An insert's columns.
    columns: String,
    /// `VALUES (…)` or `SET …`
    values: String,
    pub filter: String,
    limit: String,
    /// `FOR UPDATE` or `ON CONFLICT …`
    ending: String,
}

impl<'q> Clauses<'q> {
    pub fn of(engine: Engine, query: &'q Query, spelling: &dyn Spelling) -> Clauses<'q> {
        let conditions: Vec<String> = query.conditions.iter().map(|it| condition(it, spelling)).collect();
        let filter = if conditions.is_empty() { String::new() } else { format!(" WHERE {}", conditions.join(" AND ")) };
        let table = spelling.table();
        let [mut columns, mut values, mut limit, mut ending] = [const { String::new() }; 4];
        let verb = match &query.action {
            Action::Select { locking, limit: most } => {
                limit.extend(most.map(|most| format!(" LIMIT {most}")));
                if let Some(Locking { mode, skips_locked }) = locking {
                    ending += if *mode == Mode::Shared { " FOR SHARE" } else { " FOR UPDATE" };
                    ending += if *skips_locked { " SKIP LOCKED" } else { "" };
                }
                "SELECT"
            }
            Action::Insert(Row { key, value }, on_conflict) => {
                let all: Vec<_> = [(Column::Key, key.clone())].into_iter().chain(columns_of(value)).collect();
                columns = format!(" ({})", joined(all.iter().map(|(column, _)| spelling.column(column))));
                values =
                    format!(" VALUES ({})", joined(all.iter().map(|(column, value)| spelling.literal(column, value))));
                ending = match (on_conflict, engine) {
                    (OnConflict::Ignore, Engine::Postgres) => " ON CONFLICT DO NOTHING".to_owned(),
                    (OnConflict::Update(_), Engine::Postgres) => {
                        let key = spelling.column(&Column::Key);
                        let set = assignments(engine, query, spelling);
                        format!(" ON CONFLICT ({key}) DO UPDATE SET {set}")
                    }
                    (OnConflict::Update(_), _) => {
                        format!(" ON DUPLICATE KEY UPDATE {}", assignments(engine, query, spelling))
                    }
                    _ => String::new(),
                };
                if (on_conflict, engine) == (&OnConflict::Ignore, Engine::InnoDb) { "INSERT IGNORE" } else { "INSERT" }
            }
            Action::Update(_) => {
                values = format!(" SET {}", assignments(engine, query, spelling));
                "UPDATE"
            }
            Action::Delete => "DELETE",
        };
        Clauses { query, verb: verb.to_owned(), table, columns, values, filter, limit, ending }
    }

    /// With a comment for the optimiser after the verb.
    pub fn text(&self, hint: &str) -> String {
        let Clauses { verb, table, columns, values, filter, limit, ending, .. } = self;
        format!("{verb}{hint}{} {table}{columns}{values}{filter}{limit}{ending}", self.preposition())
    }

    fn preposition(&self) -> &'static str {
        match self.query.action {
            Action::Select { .. } => " * FROM",
            Action::Insert(..) => " INTO",
            Action::Update(_) => "",
            Action::Delete => " FROM",
        }
    }

    /// What locks and conflicts depend on is kept longest.
    fn wordings(&self) -> Vec<String> {
        let Clauses { verb, table, values, filter, limit, ending, .. } = self;
        let preposition = self.preposition();
        let words = |text: &str, count: usize| text.split(' ').take(count + 1).collect::<Vec<_>>().join(" ");
        let mut all = vec![self.text("")];
        match self.query.action {
            Action::Select { locking: Some(_), .. } => {
                all.extend([format!("SELECT …{filter}{limit}{ending}"), format!("SELECT …{filter}{ending}")]);
                all.extend([format!("SELECT …{ending}"), words(ending, 2).trim().to_owned()]);
            }
            Action::Insert(_, ref on_conflict) if !ending.is_empty() => {
                let conflict =
                    if *on_conflict == OnConflict::Ignore { ending.clone() } else { words(ending, 2) + " …" };
                all.extend([format!("INSERT INTO {table} …{conflict}"), format!("INSERT …{conflict}")]);
                all.push(if *on_conflict == OnConflict::Ignore { verb.clone() } else { "upsert".to_owned() });
            }
            _ => {
                all.extend([
                    format!("{verb}{preposition} {table}{values}{filter}"),
                    format!("{verb} …{values}{filter}"),
                ]);
                all.extend((!values.is_empty() && !filter.is_empty()).then(|| format!("{verb} {table}{values} …")));
                all.extend([format!("{verb}{preposition} {table} …"), verb.clone()]);
            }
        }
        all
    }
}

fn condition(Condition { column, operator, value }: &Condition, spelling: &dyn Spelling) -> String {
    let name = spelling.column(column);
    match (operator, value) {
        (Operator::Equal, Datum::Null) => format!("{name} IS NULL"),
        (Operator::NotEqual, Datum::Null) => format!("{name} IS NOT NULL"),
        _ => format!("{name} {} {}", operator.symbol(), spelling.literal(column, value)),
    }
}

fn assignments(engine: Engine, query: &Query, spelling: &dyn Spelling) -> String {
    let set = |(column, value): (Column, Datum)| {
        format!("{} = {}", spelling.column(&column), spelling.literal(&column, &value))
    };
    let mut constants: Vec<(Column, Datum)> = Vec::new();
    let mut sums = Vec::new();
    for assignment in query.assignments() {
        match assignment {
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
                sums.push(match amount.strip_prefix('-') {
                    Some(magnitude) => format!("{name} = {old} - {magnitude}"),
                    None if amount.ends_with('\'') => format!("{name} = CONCAT({old}, {amount})"),
                    None => format!("{name} = {old} + {amount}"),
                });
            }
        }
    }

    let all: Vec<String> = constants.into_iter().map(set).chain(sums).collect();
    let key = spelling.column(&Column::Key);
    if all.is_empty() { format!("{key} = {}.{key}", spelling.table()) } else { all.join(", ") }
}
