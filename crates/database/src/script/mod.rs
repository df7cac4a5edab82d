//! What a database has executed, as a script that replays it on a real server (`docs/databases.md`).

mod layout;

use crate::database::{Event, Session};
use crate::datum::{Datum, Row, joined};
use crate::schema::{Engine, Isolation, Schema, sorted};
use crate::sql;
use crate::statement::{Action, Assignment, Error, OnConflict, Output, Query, Statement};
use faultline_text::{Language, Text, say};
use layout::Layout;

/// The connections that belong to no client.
const SETUP: &str = "setup";
const NO_PURGE: &str = "no-purge";

/// A database's history.
pub struct Script<'a> {
    pub schema: &'a Schema,
    /// The rows of each table at the start, and the committed ones at the end.
    pub before: &'a [Vec<Row>],
    pub after: &'a [Vec<Row>],
    pub entries: &'a [Entry],
    /// The name of a session's client.
    pub client: &'a dyn Fn(Session) -> String,
}

pub enum Entry {
    Event(Event),
    /// Something that SQL cannot express.
    Remark(Text),
}

struct Writer<'a> {
    script: &'a Script<'a>,
    language: Language,
    layouts: Vec<Layout<'a>>,
    connections: Vec<Connection>,
    text: String,
    steps: usize,
}

struct Connection {
    name: String,
    /// The session that uses it now.
    session: Option<Session>,
    is_in_transaction: bool,
    /// The step of its unfinished statement.
    running: Option<usize>,
}

impl Script<'_> {
    pub fn write(&self, language: Language) -> String {
        let layout = |(number, table)| {
            let queries: Vec<&Query> = self.queries().filter(|query| query.table == number).collect();
            Layout::of(self.schema.engine, table, &self.before[number], &queries)
        };
        let layouts = self.schema.tables.iter().enumerate().map(layout).collect();
        let mut writer =
            Writer { script: self, language, layouts, connections: Vec::new(), text: String::new(), steps: 0 };
        writer.steps();
        let steps = std::mem::take(&mut writer.text);
        writer.preamble();
        writer.text + &steps
    }

    fn events(&self) -> impl Iterator<Item = &Event> {
        self.entries.iter().filter_map(|entry| if let Entry::Event(event) = entry { Some(event) } else { None })
    }

    fn queries(&self) -> impl Iterator<Item = &Query> {
        self.events()
            .filter_map(|it| if let Event::Started(_, Statement::Query(query)) = it { Some(&**query) } else { None })
    }

    /// Whether InnoDB may have left a deleted record in an index, where the model keeps it.
    fn needs_no_purge(&self) -> bool {
        let deletes = |query: &Query| {
            let mut columns = self.schema.tables[query.table].indexes().iter().flat_map(|index| &index.columns);
            query.action == Action::Delete
                || columns.any(|column| query.assignments().iter().any(|it| it.may_change(column)))
        };
        self.schema.engine == Engine::InnoDb && self.queries().any(deletes)
    }
}

/// The session of a statement's event.
fn subject(entry: &Entry) -> Option<Session> {
    match entry {
        Entry::Event(Event::Started(session, _) | Event::Waits(session, _) | Event::Finished(session, ..)) => {
            Some(*session)
        }
        _ => None,
    }
}

/// Whether the entry starts a step, so that those before it are all that the previous step has caused.
fn starts_step(entry: &Entry) -> bool {
    matches!(entry, Entry::Event(Event::Started(..) | Event::Closed(_) | Event::DeadlockTimeout(_)))
}

impl Writer<'_> {
    fn comment(&mut self, text: &Text) {
        self.text += &format!("-- {}\n", text.in_language(self.language).replace(char::is_control, " "));
    }

    fn statement(&mut self, sql: &str) {
        self.text += &format!("{sql};\n");
    }

    fn heading(&mut self, text: &Text) {
        self.text.push('\n');
        self.comment(text);
    }

    fn preamble(&mut self) {
        let Schema { engine, isolation, .. } = self.script.schema;
        let names = joined(self.connections.iter().map(|it| &it.name));
        let server = engine.name();
        let level = isolation.name();
        self.comment(&say!(
            "For {server}, in an empty database. Send each step on its own connection, in this order. If one waits, go on with the next.",
            "适用于 {server}，请使用空数据库。按顺序在各自的连接上发送每一步；某一步阻塞时，继续下一步。"
        ));
        self.heading(&say!("Connections: {SETUP}", "连接：{SETUP}"));
        for (table, rows) in self.script.before.iter().enumerate() {
            self.layouts[table].setup(rows).iter().for_each(|sql| self.statement(sql));
        }
        if self.script.needs_no_purge() {
            self.heading(&say!("Connections: {NO_PURGE}", "连接：{NO_PURGE}"));
            self.comment(&say!(
                "An open snapshot keeps deleted records in the indexes, as the model does.",
                "保持一个快照不结束，已删除的记录就不会被 purge，与模型一致。"
            ));
            self.statement("START TRANSACTION WITH CONSISTENT SNAPSHOT");
        }
        if self.connections.is_empty() {
            return;
        }
        self.heading(&say!("Connections: {names}", "连接：{names}"));
        if *engine == Engine::InnoDb {
            self.statement(&format!("SET SESSION TRANSACTION ISOLATION LEVEL {level}"));
            self.statement("SET SESSION autocommit = 1");
            self.comment(&say!("Wait for a lock for an hour instead of 50 s.", "把锁等待超时从 50 秒延长到 1 小时。"));
            return self.statement("SET SESSION innodb_lock_wait_timeout = 3600");
        }
        self.statement(&format!("SET default_transaction_isolation = '{level}'"));
        self.comment(&say!("Use the indexes, as for a large table.", "像大表一样使用索引。"));
        self.statement("SET enable_seqscan = off");
        self.statement("SET enable_bitmapscan = off");
    }

    fn steps(&mut self) {
        let entries = self.script.entries;
        for (position, entry) in entries.iter().enumerate() {
            let later = &entries[position + 1..];
            match entry {
                Entry::Remark(remark) => {
                    self.heading(&say!("Not expressible in SQL: {remark}", "SQL 无法表达：{remark:#}"))
                }
                Entry::Event(Event::Started(_, Statement::Ping) | Event::Finished(_, Statement::Ping, _)) => {}
                Entry::Event(Event::Started(session, statement)) => self.start(*session, statement, later),
                // A wait that ends within its step is not seen.
                Entry::Event(Event::Waits(session, _))
                    if later.iter().take_while(|it| !starts_step(it)).any(|it| subject(it) == Some(*session)) => {}
                Entry::Event(Event::Waits(session, blockers)) => {
                    let names = joined(blockers.iter().map(|blocker| self.name(*blocker)));
                    self.result(*session, &say!("waits for {names}", "等待 {names}"));
                }
                Entry::Event(Event::Finished(session, statement, result)) => self.finish(*session, statement, result),
                Entry::Event(Event::Closed(session)) => self.close(*session),
                Entry::Event(Event::DeadlockTimeout(session)) => {
                    self.step(&self.name(*session));
                    self.comment(&say!("Wait for its deadlock_timeout.", "等待它的 deadlock_timeout 到期。"));
                }
            }
        }
        for (table, rows) in self.script.after.iter().enumerate() {
            let action = Action::Select { locking: None, limit: None };
            self.step(SETUP);
            self.statement(&self.layouts[table].query(&Query { table, conditions: Vec::new(), action }));
            let rows = self.rows(table, &sorted(rows.iter().cloned()));
            self.comment(&say!("=> {rows}", "=> {rows:#}"));
        }
    }

    fn step(&mut self, connection: &str) {
        self.steps += 1;
        let number = self.steps;
        self.heading(&say!("Step {number}: {connection}", "第 {number} 步：{connection}"));
    }

    fn position(&self, session: Session) -> Option<usize> {
        self.connections.iter().position(|connection| connection.session == Some(session))
    }

    fn name(&self, session: Session) -> String {
        self.position(session).map_or_else(|| (self.script.client)(session), |own| self.connections[own].name.clone())
    }

    /// The session's connection, or else the first free one of its client: `api`, `api/2`.
    fn connect(&mut self, session: Session) -> usize {
        let client = (self.script.client)(session);
        let mut name = client.clone();
        let mut number = 1;
        while self.position(session).is_none() {
            match self.connections.iter_mut().find(|connection| connection.name == name) {
                Some(free @ Connection { session: None, .. }) => free.session = Some(session),
                None if ![SETUP, NO_PURGE].contains(&&*name) => {
                    self.connections.push(Connection {
                        name: name.clone(),
                        session: None,
                        is_in_transaction: false,
                        running: None,
                    });
                }
                _ => {
                    number += 1;
                    name = format!("{client}/{number}");
                }
            }
        }
        self.position(session).unwrap_or_default()
    }

    fn start(&mut self, session: Session, statement: &Statement, later: &[Entry]) {
        let own = self.connect(session);
        let schema = self.script.schema;
        self.step(&self.name(session));
        self.connections[own].running = Some(self.steps);
        self.choose_deadlock_timeout(session, later);
        let level = |isolation: &Isolation| format!("ISOLATION LEVEL {}", isolation.name());
        let sql = match (statement, schema.engine) {
            (Statement::Begin(Some(isolation)), Engine::Postgres) => format!("BEGIN {}", level(isolation)),
            (Statement::Begin(Some(isolation)), Engine::InnoDb) => {
                format!("SET TRANSACTION {};\nBEGIN", level(isolation))
            }
            (Statement::RollbackTo(name), _) => format!("ROLLBACK TO SAVEPOINT s{name};\nRELEASE SAVEPOINT s{name}"),
            (Statement::Query(query), _) => {
                if query.assignments().iter().any(|it| matches!(it, Assignment::Add(_, Datum::Opaque(_)))) {
                    self.comment(&say!(
                        "Not expressible in SQL: lists, which are stored as text.",
                        "SQL 无法表达：列表，这里按文本存储。"
                    ));
                }
                self.layouts[query.table].query(query)
            }
            _ => sql::text(schema, statement),
        };
        self.statement(&sql);
    }

    /// In PostgreSQL, a deadlock's victim is the first to check. The timeouts make that the one that the run has.
    fn choose_deadlock_timeout(&mut self, session: Session, later: &[Entry]) {
        let is_finished = |it: &Entry| matches!(it, Entry::Event(Event::Finished(other, ..)) if *other == session);
        let during = &later[..later.iter().position(is_finished).unwrap_or(later.len())];
        let is_check = |event: &Event| matches!(event, Event::DeadlockTimeout(_));
        if during.is_empty() || !self.script.events().any(is_check) {
            return;
        }
        let timeout = match during.last() {
            Some(Entry::Event(Event::DeadlockTimeout(victim))) if *victim == session => {
                if during.iter().filter(|entry| starts_step(entry)).count() == 1 { "1s" } else { "10s" }
            }
            _ => "1h",
        };
        if timeout == "10s" {
            self.comment(&say!("Reach its deadlock within 10 s of this step.", "请在这一步之后 10 秒内执行到死锁。"));
        }
        self.statement(&format!("SET deadlock_timeout = '{timeout}'"));
    }

    fn result(&mut self, session: Session, result: &Text) {
        match self.position(session).and_then(|own| self.connections[own].running) {
            Some(step) if step != self.steps => {
                self.comment(&say!("=> step {step}: {result}", "=> 第 {step} 步：{result:#}"))
            }
            Some(_) => self.comment(&say!("=> {result}", "=> {result:#}")),
            None => {}
        }
    }

    fn rows(&self, table: usize, rows: &[Row]) -> Text {
        let rows = self.layouts[table].rows(rows);
        if rows.is_empty() {
            Text::new("no rows", "没有结果")
        } else {
            Text { en: rows.clone().into(), zh: rows.into() }
        }
    }

    fn finish(&mut self, session: Session, statement: &Statement, result: &Result<Output, Error>) {
        let query = if let Statement::Query(query) = statement { Some(&**query) } else { None };
        let text = match (result, query) {
            (Ok(Output::Rows(rows)), Some(query)) => Some(self.rows(query.table, rows)),
            // MySQL's count for an upsert depends on the client's flags.
            (Ok(_), Some(Query { action: Action::Insert(_, OnConflict::Update(_)), .. })) => Some(Text::same("OK")),
            (Ok(Output::Count(1)), _) => Some(Text::new("1 row", "1 行")),
            (Ok(Output::Count(count)), _) => Some(say!("{count} rows", "{count} 行")),
            (Ok(Output::RolledBack), _) => Some(Text::same("ROLLBACK")),
            (Ok(_), _) => None,
            (Err(error), _) => Some(error_text(self.script.schema.engine, error)),
        };
        text.iter().for_each(|text| self.result(session, text));
        let Some(connection) = self.position(session).map(|own| &mut self.connections[own]) else { return };
        connection.running = None;
        match statement {
            Statement::Begin(_) => connection.is_in_transaction = true,
            Statement::Commit | Statement::Rollback => connection.is_in_transaction = false,
            _ => {}
        }
        connection.session.take_if(|_| !connection.is_in_transaction);
    }

    fn close(&mut self, session: Session) {
        let Some(own) = self.position(session) else { return };
        self.step(&self.name(session));
        let connection = &mut self.connections[own];
        connection.session = None;
        connection.is_in_transaction = false;
        if let Some(step) = connection.running.take() {
            self.comment(&say!("Cancel step {step} (Ctrl+C).", "取消第 {step} 步（Ctrl+C）。"));
        }
        self.statement("ROLLBACK");
    }
}

/// With PostgreSQL's SQLSTATE or MySQL's error number.
fn error_text(engine: Engine, error: &Error) -> Text {
    let (codes, what) = match error {
        Error::DuplicateKey(..) => (["23505", "1062"], Text::new("duplicate key", "唯一键冲突")),
        Error::Deadlock => (["40P01", "1213"], Text::new("deadlock", "死锁")),
        Error::Serialization(_) => (["40001"; 2], Text::new("serialization failure", "串行化失败")),
        Error::Aborted => (["25P02"; 2], Text::new("the transaction is aborted", "事务已失败")),
        Error::NoSavepoint => (["3B001", "1305"], Text::new("the savepoint does not exist", "保存点不存在")),
        Error::Invalid(why) => return say!("an error of the program: {why}", "程序错误：{why:#}"),
    };
    let code = codes[usize::from(engine == Engine::InnoDb)];
    say!("error {code} ({what})", "错误 {code}（{what:#}）")
}
