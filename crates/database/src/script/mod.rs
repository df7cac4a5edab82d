//! What a database has executed, as a script that replays it on a real server (`docs/reference/databases.md`).
//!
//! The script forces the model's choice of index, and holds off InnoDB's purge until the run's own step. It sets
//! PostgreSQL's `deadlock_timeout`, so that a deadlock has the run's victim. In MySQL it turns `autocommit` on, and
//! raises `innodb_lock_wait_timeout` from 50 s to an hour, so that a person can type the steps.

mod layout;
mod races;
mod results;

use crate::assignment::Assignment;
use crate::database::{Event, Session};
use crate::error::Error;
use crate::query::{Query, RowOrder};
use crate::schema::{Engine, Isolation, Schema, sorted};
use crate::sql;
use crate::statement::{Advisory, Begin, Level, Output, Statement};
use crate::value::{Datum, Row, joined};
use faultline_text::{Language, Text, say};
use layout::Layout;

/// The connections that belong to no client.
const SETUP: &str = "setup";
const NO_PURGE: &str = "no-purge";
const SNAPSHOT: &str = "START TRANSACTION WITH CONSISTENT SNAPSHOT";

/// A database's history.
pub struct Script<'a> {
    pub schema: &'a Schema,
    /// The rows of each table at the start, and the committed ones at the end.
    pub before: &'a [Vec<Row>],
    pub after: &'a [Vec<Row>],
    pub entries: &'a [Entry],
    /// The name of a session's client.
    pub client: &'a dyn Fn(Session) -> String,
    /// Without one, the SQL is generated, as for a program.
    pub source: Option<Source<'a>>,
}

/// A user's own SQL, without the semicolons.
#[derive(Clone, Copy)]
pub struct Source<'a> {
    pub setup: &'a [String],
    /// What each connection runs before its first step.
    pub settings: &'a [String],
    /// One for each [`Event::Started`].
    pub statements: &'a [String],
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
    /// Those of the source that are still to come.
    statements: std::slice::Iter<'a, String>,
    connections: Vec<Connection>,
    text: String,
    steps: usize,
    /// The last that has been reported: a session, and the step that it overtakes.
    race: Option<(Session, usize)>,
}

struct Connection {
    name: String,
    /// The session that uses it now.
    session: Option<Session>,
    is_in_transaction: bool,
    /// Whether it has asked for an advisory lock that outlasts its transaction.
    has_session_lock: bool,
    /// The step of its unfinished statement.
    running: Option<usize>,
}

impl Script<'_> {
    pub fn write(&self, language: Language) -> String {
        let layouts = Layout::all(self.schema, self.before, &self.queries().collect::<Vec<_>>());
        let statements = self.source.map(|source| source.statements.iter()).unwrap_or_default();
        let mut writer = Writer {
            script: self,
            language,
            layouts,
            statements,
            connections: Vec::new(),
            text: String::new(),
            steps: 0,
            race: None,
        };
        writer.steps();
        let steps = std::mem::take(&mut writer.text);
        writer.preamble();
        writer.text + &steps
    }

    fn events(&self) -> impl Iterator<Item = &Event> {
        self.entries.iter().filter_map(|entry| if let Entry::Event(event) = entry { Some(event) } else { None })
    }

    fn queries(&self) -> impl Iterator<Item = &Query> {
        self.events().flat_map(|event| if let Event::Started(_, statement) = event { statement.queries() } else { &[] })
    }

    /// Whether InnoDB may have left a deleted record in an index, where the model keeps it.
    fn needs_no_purge(&self) -> bool {
        self.schema.engine == Engine::InnoDb && self.queries().any(|query| query.may_leave_deleted_records(self.schema))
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
    matches!(entry, Entry::Event(Event::Started(..) | Event::Closed(_) | Event::DeadlockTimeout(_) | Event::Purged(_)))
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
        if self.script.events().any(|event| matches!(event, Event::Overtakes(..))) {
            self.comment(&say!(
                "This run needs a race inside a statement, which typing cannot reproduce. Run the sessions concurrently in a loop instead.",
                "这次运行依赖语句内部的竞态，手工逐条输入无法复现。请让各个会话并发地循环执行。"
            ));
        }

        self.heading(&say!("Connections: {SETUP}", "连接：{SETUP}"));
        for sql in self.setup() {
            self.statement(&sql);
        }
        if self.script.needs_no_purge() {
            self.heading(&say!("Connections: {NO_PURGE}", "连接：{NO_PURGE}"));
            self.comment(&say!(
                "An open snapshot keeps deleted records in the indexes, until the run purges them.",
                "保持一个快照不结束，已删除的记录就会留在索引中，直到运行执行 purge。"
            ));
            self.statement(SNAPSHOT);
        }
        if self.connections.is_empty() {
            return;
        }
        self.heading(&say!("Connections: {names}", "连接：{names}"));
        for sql in self.script.source.map_or(&[][..], |source| source.settings) {
            self.statement(sql);
        }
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

    fn setup(&self) -> Vec<String> {
        if let Some(source) = self.script.source {
            return source.setup.to_vec();
        }

        let layouts = &self.layouts;
        let tables = layouts.iter().zip(self.script.before).flat_map(|(layout, rows)| layout.setup(rows));
        let keys = self.script.schema.foreign_keys.iter();
        tables.chain(keys.map(|key| layouts[key.child.table].constraint(key, &layouts[key.parent.table]))).collect()
    }

    fn steps(&mut self) {
        let entries = self.script.entries;
        for (position, entry) in entries.iter().enumerate() {
            let later = &entries[position + 1..];
            match entry {
                Entry::Remark(remark) => {
                    self.heading(&say!("Not expressible in SQL: {remark}", "SQL 无法表达：{remark:#}"))
                }
                Entry::Event(Event::Started(_, Statement::Ping) | Event::Finished(_, Statement::Ping, _))
                    if self.script.source.is_none() => {}
                Entry::Event(Event::Paused(_) | Event::Resumed(_) | Event::Generated(..) | Event::Unchanged { .. }) => {
                }
                Entry::Event(Event::Overtakes(session, other)) => self.race(*session, *other),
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
                Entry::Event(Event::Purged(_)) => self.purge(),
                Entry::Event(Event::DeadlockTimeout(session)) => {
                    self.step(&self.name(*session));
                    self.comment(&say!("Wait for its deadlock_timeout.", "等待它的 deadlock_timeout 到期。"));
                }
            }

            if races::wakes_several(&entries[..position], entry, later) {
                self.comment(&say!(
                    "Several waiters wake together. On a server they race, so their order and any deadlock's victim can differ.",
                    "多个等待者同时被唤醒。在真实服务器上它们会相互竞争，先后顺序和死锁中被回滚的一方都可能不同。"
                ));
            }
        }

        for (table, rows) in self.script.after.iter().enumerate() {
            self.step(SETUP);
            self.statement(&self.layouts[table].listing(table));
            let rows = results::rows(self.layouts[table].rows(&sorted(rows.iter().cloned())));
            self.comment(&say!("=> {rows}", "=> {rows:#}"));
        }
    }

    fn purge(&mut self) {
        self.step(NO_PURGE);
        self.comment(&say!(
            "Let purge catch up. It has when SHOW ENGINE INNODB STATUS reports “History list length 0”.",
            "等待 purge 完成。SHOW ENGINE INNODB STATUS 显示“History list length 0”即表示已完成。"
        ));
        for sql in ["COMMIT", "DO SLEEP(2)", SNAPSHOT] {
            self.statement(sql);
        }
    }

    /// PostgreSQL has no hints, so its planner is left only one kind of scan. A rollback undoes `SET`, so each query has its own.
    fn choose_scan(&mut self, statement: &Statement) {
        let Some(query) = statement.queries().first() else { return };
        if self.script.queries().all(|query| query.row_order == RowOrder::Index) {
            return;
        }
        for (scan, order) in [("index", RowOrder::Index), ("bitmap", RowOrder::Bitmap), ("seq", RowOrder::Sequential)] {
            let value = if order == query.row_order { "on" } else { "off" };
            self.statement(&format!("SET enable_{scan}scan = {value}"));
        }
    }

    fn race(&mut self, session: Session, other: Session) {
        let name = self.name(session);
        let Some(step) = self.position(other).and_then(|own| self.connections[own].running) else { return };
        if self.race.replace((session, step)) != Some((session, step)) {
            self.heading(&say!(
                "Race: {name} runs while step {step} is still executing.",
                "竞态：第 {step} 步尚未执行完，{name} 就开始执行。"
            ));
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
                        has_session_lock: false,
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
        self.choose_scan(statement);
        self.connections[own].has_session_lock |=
            matches!(statement, Statement::Advisory(Advisory::Lock { level: Level::Session, .. }));
        if let Some(sql) = self.statements.next() {
            return self.statement(sql);
        }

        let level = |isolation: &Isolation| format!("ISOLATION LEVEL {}", isolation.name());
        let sql = match (statement, schema.engine) {
            (Statement::Begin(Begin { isolation: Some(isolation), .. }), Engine::Postgres) => {
                format!("BEGIN {}", level(isolation))
            }
            (Statement::Begin(Begin { isolation: Some(isolation), .. }), Engine::InnoDb) => {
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

    fn finish(&mut self, session: Session, statement: &Statement, result: &Result<Output, Error>) {
        let text = results::text(self.script.schema.engine, &self.layouts, statement, result);
        for text in text.iter() {
            self.result(session, text);
        }

        let Some(own) = self.position(session) else { return };
        let connection = &mut self.connections[own];
        connection.running = None;
        match statement {
            Statement::Begin(_) => connection.is_in_transaction = true,
            Statement::Commit | Statement::Rollback => connection.is_in_transaction = false,
            _ => {}
        }
        connection.session.take_if(|_| !connection.is_in_transaction);
        // A program's connection ends with its transaction.
        if self.script.source.is_none() && *statement == Statement::Commit {
            self.release_session_locks(own);
        }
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
        self.release_session_locks(own);
    }

    fn release_session_locks(&mut self, connection: usize) {
        if std::mem::take(&mut self.connections[connection].has_session_lock) {
            self.statement(&sql::text(self.script.schema, &Statement::Advisory(Advisory::UnlockAll)));
        }
    }
}
