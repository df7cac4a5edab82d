//! The sessions for a log: each party's statement, and the stand-ins that could have taken the lock that it holds.

use faultline_database::{
    Action, Assignment, Column, Datum, Engine, Expression, Isolation, NewRow, PRIMARY, Query, Schema, Scope, Type,
};
use faultline_sql::answer::Span;
use faultline_sql::log::{Log, RecordLock, Request, STAND_IN};
use faultline_sql::{Options, Runner, Workload};
use faultline_text::{Text, say};

use super::rows::{self, Rows, Values, complete, get, identifier, literal};
use crate::refusal::Result;

pub(super) struct Draft {
    pub inserts: Vec<String>,
    /// For each party, with values for any parameters.
    pub statements: Vec<String>,
    /// For each party, the likeliest first.
    pub stand_ins: Vec<Vec<String>>,
    pub has_invented_values: bool,
}

struct Drafter<'a> {
    log: &'a Log,
    schema: &'a Schema,
    /// Each party's queries.
    queries: Vec<&'a [Query]>,
    rows: Rows<'a>,
}

/// A row of which the log has one record or more.
struct LoggedRow {
    table: usize,
    logged: Values,
    /// From the conditions of the statements that wait for it.
    sought: Values,
}

impl Draft {
    pub fn of(log: &Log, workload: &Workload, statements: Vec<String>, has_invented_values: bool) -> Result<Draft> {
        let runner = Runner::new(workload, &Options::default())?;
        let schema = &workload.schema;
        let queries = workload
            .sessions
            .iter()
            .map(|session| session.commands.last().map_or(&[][..], |it| it.statement.queries()));
        let mut drafter =
            Drafter { log, schema, queries: queries.collect(), rows: Rows::new(schema, |table| runner.rows(table)) };

        drafter.add_records();
        let mut stand_ins = Vec::new();
        for (waiter, statement) in statements.iter().enumerate() {
            let mut all = drafter.stand_ins(waiter);
            // Whatever a statement waits for, the same statement can take.
            all.push(statement.split_whitespace().collect::<Vec<_>>().join(" "));
            stand_ins.push(all);
        }
        // Each party holds the lock that the one before it waits for.
        stand_ins.rotate_right(1);
        Ok(Draft { inserts: drafter.rows.inserts, statements, stand_ins, has_invented_values })
    }

    /// `choices` has the position of each party's stand-in, if it has one.
    pub fn text(&self, log: &Log, has_rows: bool, choices: &[Option<usize>], level: Option<Isolation>) -> Text {
        let mut text = Text::new("\n-- Drafted from the log.\n", "\n-- 以下内容根据日志起草。\n");
        if self.has_invented_values {
            add_line(
                &mut text,
                "-- The log has no values for the parameters, so these are examples.",
                "-- 日志中没有参数的值，这里的值只是示例。",
            );
        }

        if let Some(level) = level {
            add_sql(&mut text, &format!("SET GLOBAL TRANSACTION ISOLATION LEVEL {};", level.name()));
        }
        if has_rows {
            for insert in &self.inserts {
                add_sql(&mut text, insert);
            }
        }

        for (position, party) in log.parties.iter().enumerate() {
            add_sql(&mut text, &format!("\n-- session {}\nBEGIN;", party.name));
            if let Some(choice) = choices[position] {
                let sql = &self.stand_ins[position][choice];
                let line = say!(
                    "{sql}; {STAND_IN}: replace it with the statement that took this lock",
                    "{sql}; {STAND_IN}（占位语句）：请换成实际加这个锁的语句"
                );
                add_line(&mut text, &line.en, &line.zh);
            }
            add_sql(&mut text, &format!("{};\nCOMMIT;", self.statements[position]));
        }
        text
    }
}

fn add_line(text: &mut Text, en: &str, zh: &str) {
    *text = Text { en: format!("{}{en}\n", text.en).into(), zh: format!("{}{zh}\n", text.zh).into() };
}

fn add_sql(text: &mut Text, sql: &str) {
    add_line(text, sql, sql);
}

impl LoggedRow {
    fn has_key(&self, primary: &[Column], key: &Values) -> bool {
        primary.iter().all(|column| get(key, column).is_some() && get(key, column) == get(&self.logged, column))
    }
}

impl Drafter<'_> {
    /// A row has every value that the log gives it. The conditions of the statement that waits for it only add others.
    fn add_records(&mut self) {
        let mut found: Vec<LoggedRow> = Vec::new();
        for (party, own) in self.log.parties.iter().enumerate() {
            for lock in own.locks() {
                let Some((table, index)) = rows::place(self.schema, lock) else { continue };
                let definition = &self.schema.tables[table];
                for record in lock.records.iter().filter(|record| record.key.is_some()) {
                    let (key, others) = rows::decoded(definition, index, record, self.log.zone);
                    let primary = &definition.indexes()[PRIMARY].columns;
                    let position = match found.iter().position(|row| row.table == table && row.has_key(primary, &key)) {
                        Some(position) => position,
                        None => {
                            found.push(LoggedRow { table, logged: Values::new(), sought: Values::new() });
                            found.len() - 1
                        }
                    };

                    let row = &mut found[position];
                    complete(&mut row.logged, key);
                    complete(&mut row.logged, others);
                    if lock.is_waiting
                        && lock.span != Span::InsertIntention
                        && let Some(query) = self.search(party, table)
                    {
                        row.sought.extend(rows::wanted(self.schema, query, party));
                    }
                }
            }
        }

        for LoggedRow { table, mut logged, sought } in found {
            complete(&mut logged, sought);
            self.rows.ensure(table, logged, 0);
        }
    }

    fn search(&self, party: usize, table: usize) -> Option<&Query> {
        self.queries[party].iter().find(|query| query.table == table && !matches!(query.action, Action::Insert(..)))
    }

    /// The constants that a party's statement stores in a table.
    fn stored(&self, party: usize, table: usize) -> Option<Values> {
        let query = self.queries[party].first().filter(|query| query.table == table)?;
        let mut values = Values::new();
        match &query.action {
            Action::Insert(rows, _) => {
                let NewRow::Values(pairs) = rows.first()? else { return None };
                for (column, expression) in pairs {
                    values.extend(self.constant(table, column, expression));
                }
            }
            Action::Update(assignments) => {
                for assignment in assignments {
                    if let Assignment::Set(column, expression) = assignment {
                        values.extend(self.constant(table, column, expression));
                    }
                }
            }
            _ => return None,
        }
        Some(values)
    }

    /// A column with the value that it would store, unless the expression depends on a row.
    fn constant(&self, table: usize, column: &Column, expression: &Expression) -> Option<(Column, Datum)> {
        if !expression.reads_only(&|_| false) {
            return None;
        }

        let engine = self.schema.engine;
        let value = expression.evaluate(&Scope::new(engine)).ok()?;
        let value = self.schema.tables[table].definition(column)?.kind.stored(engine, value).ok()?;
        Some((column.clone(), value))
    }

    /// The statements that could take the lock that this party waits for.
    fn stand_ins(&mut self, waiter: usize) -> Vec<String> {
        let Some(main) = self.queries[waiter].first() else { return Vec::new() };
        let parents = match self.stored(waiter, main.table) {
            Some(values) => self.rows.ensure_parents(main.table, &values),
            None => Vec::new(),
        };
        let Request::Record(request) = &self.log.parties[waiter].request else {
            return self.stand_ins_without_record(waiter, parents);
        };

        let Some((table, index)) = rows::place(self.schema, request) else { return Vec::new() };
        let clauses = match self.log.obstacle(waiter) {
            Some(held) if !held.is_exclusive => &["FOR SHARE"][..],
            Some(_) => &["FOR UPDATE"],
            None => &["FOR UPDATE", "FOR SHARE"],
        };
        let values = match request.span {
            Span::InsertIntention => self.in_gap(waiter, request, table, index),
            _ => self.locked_row(waiter, request, table, index, parents),
        };

        let is_deleted =
            request.span != Span::InsertIntention && request.records.iter().any(|record| record.is_deleted);
        let mut stand_ins = Vec::new();
        if is_deleted
            && clauses[0] == "FOR UPDATE"
            && let Some(filter) = self.filter(table, index, &values)
        {
            let name = identifier(&self.schema.tables[table].name, Engine::InnoDb);
            stand_ins.push(format!("DELETE FROM {name} WHERE {filter}"));
        }
        for clause in clauses {
            stand_ins.extend(self.select(table, index, &values, clause));
        }
        stand_ins
    }

    /// If the log names no record, the lock may be on any row that the statement looks for or refers to.
    fn stand_ins_without_record(&mut self, waiter: usize, parents: Vec<(usize, Values)>) -> Vec<String> {
        let mut candidates = Vec::new();
        for query in self.queries[waiter] {
            if !matches!(query.action, Action::Insert(..)) {
                let sought = rows::wanted(self.schema, query, waiter);
                candidates.push((query.table, self.rows.ensure(query.table, sought, waiter)));
            }
        }
        candidates.extend(parents);

        let mut stand_ins = Vec::new();
        for clause in ["FOR UPDATE", "FOR KEY SHARE", "FOR SHARE"] {
            for (table, row) in &candidates {
                stand_ins.extend(self.select(*table, PRIMARY, row, clause));
            }
        }
        stand_ins
    }

    fn locked_row(
        &mut self,
        waiter: usize,
        request: &RecordLock,
        table: usize,
        index: usize,
        parents: Vec<(usize, Values)>,
    ) -> Values {
        if let Some(record) = request.records.iter().find(|record| record.key.is_some()) {
            return rows::decoded(&self.schema.tables[table], index, record, self.log.zone).0;
        }

        // Without a dump of the record, the statement is the only clue.
        let parent = parents.into_iter().find(|(own, _)| *own == table).map(|(_, row)| row);
        let sought = self.search(waiter, table).map(|query| rows::wanted(self.schema, query, waiter));
        let known = parent.or(sought).or(self.stored(waiter, table)).unwrap_or_default();
        self.rows.ensure(table, known, waiter)
    }

    /// A search for a missing value locks only its gap. The value that the waiter inserts is in that gap.
    fn in_gap(&self, waiter: usize, request: &RecordLock, table: usize, index: usize) -> Values {
        let definition = &self.schema.tables[table];
        let blocker = (waiter + 1) % self.queries.len();
        let is_beside = matches!(&self.log.parties[blocker].request, Request::Record(other) if other == request);
        let mut values = self.stored(if is_beside { blocker } else { waiter }, table).unwrap_or_default();

        values.retain(|(_, value)| !value.is_null());

        // A key that the statement leaves to the server comes after all others.
        if let Some(first) = definition.indexes()[index].columns.first()
            && definition.definition(first).is_some_and(|it| matches!(it.kind, Type::Integer { .. }))
        {
            complete(&mut values, vec![(first.clone(), Datum::Int(i32::MAX.into()))]);
        }
        values
    }

    /// Equalities for the leading columns of an index that have values.
    fn filter(&self, table: usize, index: usize, values: &Values) -> Option<String> {
        let engine = self.schema.engine;
        let mut tests = Vec::new();
        for column in &self.schema.tables[table].indexes()[index].columns {
            let Some(value) = get(values, column) else { break };
            let kind = &self.schema.tables[table].definition(column)?.kind;
            let name = identifier(&column.to_string(), engine);
            if value.is_null() {
                tests.push(format!("{name} IS NULL"));
            } else {
                tests.push(format!("{name} = {}", literal(value, kind, engine)));
            }
        }
        (!tests.is_empty()).then(|| tests.join(" AND "))
    }

    fn select(&self, table: usize, index: usize, values: &Values, clause: &str) -> Option<String> {
        let engine = self.schema.engine;
        let definition = &self.schema.tables[table];
        let name = identifier(&definition.name, engine);
        let hint = if index == PRIMARY {
            String::new()
        } else {
            format!(" FORCE INDEX ({})", identifier(&definition.indexes()[index].name, engine))
        };
        Some(format!("SELECT 1 FROM {name}{hint} WHERE {} {clause}", self.filter(table, index, values)?))
    }
}

/// Replaces `$1` and so on, outside strings.
pub(super) fn with_parameters(sql: &str, value: &mut dyn FnMut(usize) -> String) -> String {
    let mut text = String::new();
    for (position, part) in sql.split('\'').enumerate() {
        let mut pieces = part.split('$');
        let is_code = position % 2 == 0;
        if position > 0 {
            text.push('\'');
        }
        text += pieces.next().unwrap_or_default();
        for piece in pieces {
            let rest = piece.trim_start_matches(|letter: char| letter.is_ascii_digit());
            let is_count = ["LIMIT", "OFFSET"].iter().any(|word| text.trim_end().to_ascii_uppercase().ends_with(word));
            text += &match piece[..piece.len() - rest.len()].parse() {
                Ok(_) if is_code && is_count => format!("1{rest}"),
                Ok(number) if is_code => value(number) + rest,
                _ => format!("${piece}"),
            };
        }
    }
    text
}

/// The type of the column that a variable is compared with or stored in.
pub(super) fn type_of<'s>(schema: &'s Schema, query: &Query, variable: usize) -> Option<&'s Type> {
    let mut uses: Vec<(&Column, &Expression)> = Vec::new();
    for assignment in query.assignments() {
        if let Assignment::Set(column, value) = assignment {
            uses.push((column, value));
        }
    }
    if let Action::Insert(rows, _) = &query.action {
        for row in rows {
            if let NewRow::Values(values) = row {
                uses.extend(values.iter().map(|(column, value)| (column, value)));
            }
        }
    }
    for condition in query.conjuncts() {
        if let Some(Expression::Column(column)) = condition.arguments().first() {
            uses.push((column, condition));
        }
    }

    let variable = Expression::Variable(variable);
    let (column, _) = uses.into_iter().find(|(_, expression)| expression.contains(&|part| *part == variable))?;
    Some(&schema.tables[query.table].definition(column)?.kind)
}
