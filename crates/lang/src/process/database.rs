//! A `Database` node. Each unfinished statement is a task without code, which has its call and its deadlock timer.

use super::pool::Route;
use super::turn::{Turn, between_tasks};
use super::{Call, Task, TimerKind, Wait};
use crate::bytecode::Symbol;
use crate::database::preemption::{self, Preemption};
use crate::database::{self, Dialect, Request, response};
use crate::error::{Location, Result};
use crate::limits;
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::machine::Machine;
use crate::runtime::value::Value;
use faultline_database::{
    Action, CommittedChange, Database, Datum, Effects, Encoding, Engine, Error, Event, Output, Query, Session,
    Statement,
};
use faultline_sim::choice::ChoiceKind;
use faultline_text::say;
use std::cell::Cell;
use std::sync::Arc;

/// PostgreSQL's default, in microseconds.
const DEADLOCK_TIMEOUT: u64 = 1_000_000;
/// The position of the field in `database.py`.
const SEQUENCE: usize = 0;

#[derive(Debug)]
pub(super) struct Server {
    pub database: Database,
    pub encoding: Encoding,
    /// Those whose step has not come yet.
    preemptions: Vec<Preemption>,
}

pub(super) enum Input<'a> {
    Start,
    Request {
        method: Symbol,
        arguments: &'a [Value],
        from: u8,
        call: Option<Call>,
        line: u16,
    },
    /// A deadlock timeout, or the end of a preemption.
    Timer(Session, TimerKind),
    Preempt(Preemption),
    Disconnected(u8),
    SessionReset {
        client: u8,
        index: u8,
    },
}

pub(super) fn serve(turn: &mut Turn, machine: &mut Machine, input: Input) -> Result<()> {
    let mut database = match (&turn.process.server, &turn.system.nodes[usize::from(turn.process.me)].schema) {
        (Some(server), _) => server.database.clone(),
        (None, Some(schema)) => {
            let tables = turn.system.rows(&machine.heap, turn.process.me, &turn.fields);
            Database::new(schema.clone(), &tables.map_err(between_tasks(machine))?)
        }
        (None, None) => return Ok(()),
    };

    let mut preemptions = turn.process.server.as_ref().map_or(Vec::new(), |server| server.preemptions.clone());
    let mut held: Vec<Session> = turn.process.tasks.iter().filter_map(Task::preempted).collect();
    let is_stepped = !preemptions.is_empty() || !held.is_empty();
    database.set_stepped(is_stepped);
    database.guesses = machine.heap.guesses.as_ref().map(Cell::get);

    let mut effects = Effects::default();
    match input {
        Input::Start => {}
        Input::Request { method, arguments, from, call, line } => {
            turn.spawn(&machine.heap, method, Vec::new(), Some(from), call).map_err(between_tasks(machine))?;
            turn.current = turn.process.tasks.len() - 1;
            let accepted = turn.accept(&mut machine.heap, &mut database, arguments, line, &mut effects);
            database.guesses = machine.heap.guesses.as_ref().map(Cell::get);
            match accepted {
                // A client does not wait for its `BEGIN`, so holding that would fail its first statement.
                Ok(Some((session, statement))) if is_stepped && !matches!(statement, Statement::Begin(_)) => {
                    database.submit(session, statement)
                }
                Ok(Some((session, statement))) => database.execute(session, statement, &mut effects),
                Ok(None) => turn.finish(machine, turn.current, Ok(Value::None))?,
                Err(exception) => turn.finish(machine, turn.current, Err((exception, Location::default())))?,
            }
        }
        Input::Preempt(preemption) => preemptions.push(preemption),
        Input::Timer(session, TimerKind::Sleep | TimerKind::Start) => database.advance(session, &mut effects),
        Input::Timer(session, TimerKind::Timeout) => database.check_deadlock(session, &mut effects),
        Input::SessionReset { client, index } => {
            let session = turn.process.pool.sessions_of(&database, client).nth(index.into());
            if let Some(session) = session {
                database.close(session, &mut effects);
            }
        }
        Input::Disconnected(client) => {
            let sessions: Vec<Session> = turn.process.pool.sessions_of(&database, client).collect();
            for session in sessions {
                database.close(session, &mut effects);
            }
        }
    }

    // A new transaction can take over the session of one that has just been closed.
    held.retain(|session| !effects.events.contains(&Event::Closed(*session)));
    let preempted = preemption::run(&mut database, &mut preemptions, held, &mut effects);
    machine.heap.guesses = database.guesses.take().map(Cell::new);
    note_id_order(&machine.heap, &database, &effects.events);

    for change in std::mem::take(&mut effects.changes) {
        turn.store(&mut machine.heap, change).map_err(between_tasks(machine))?;
    }
    turn.respond(machine, &database, &effects.events)?;
    turn.hold(&preempted).map_err(between_tasks(machine))?;

    let mut encoding = database.encoding();
    for Preemption { step, micros } in &preemptions {
        encoding.bytes.extend(step.to_le_bytes().into_iter().chain(micros.to_le_bytes()));
    }
    check_size(&machine.heap, &encoding).map_err(between_tasks(machine))?;
    // Nothing tells whether a condition or an index has compared a time with a duration, which counts from the start.
    turn.process.has_used_epoch |= turn.system.module.reads_clock && encoding.has_durations;
    turn.process.server = Some(Arc::new(Server { database, encoding, preemptions }));
    turn.report.statements = effects;
    Ok(())
}

impl Turn<'_> {
    /// Starts the timer that ends each preemption.
    fn hold(&mut self, preempted: &[(Session, u64)]) -> Outcome<()> {
        for (session, micros) in preempted {
            let Some(task) = self.task_of(*session) else { continue };
            self.current = task;
            self.cancel_timer();
            self.suspend(Wait::Statement(*session), Some((TimerKind::Sleep, *micros)))?;
        }
        Ok(())
    }

    /// The task of a session's oldest statement.
    fn task_of(&self, session: Session) -> Option<usize> {
        self.process.tasks.iter().position(|task| matches!(task.wait, Wait::Statement(own) if own == session))
    }

    /// The statement whose result the current task must wait for, if there is one.
    fn accept(
        &mut self,
        heap: &mut Heap,
        database: &mut Database,
        arguments: &[Value],
        line: u16,
        effects: &mut Effects,
    ) -> Outcome<Option<(Session, Statement)>> {
        let task = &self.process.tasks[self.current];
        let me = self.process.me;
        let request = Request::new(self.system, me, task.method, arguments);
        let transaction = request.transaction(heap)?;
        let mut statement = request.statement(heap, database.schema(), Some(database))?;
        let client = task.sender.unwrap_or(me);
        let Route { session, is_closed } = match transaction {
            Some(number) => self.process.pool.route(database, client, number),
            None => Route { session: database::session(client, None, task.slot), is_closed: false },
        };
        if is_closed {
            database.close(session, effects);
        }

        if let Statement::Query(query) = &statement {
            self.system.probes.statements.observe(line, &request, query, database);
        }

        match statement {
            // It also cancels a statement that the client has stopped waiting for.
            Statement::Rollback | Statement::Begin(_) => database.close(session, effects),
            _ if transaction.is_some() && database.transactions().all(|open| open != session) => {
                return Err(response::exception(heap, database.schema(), &statement, Error::Aborted));
            }
            _ => {}
        }
        match &statement {
            Statement::Rollback => return Ok(None),
            Statement::Query(query) if query.tests().iter().any(|(.., value)| matches!(value, Datum::Duration(_))) => {
                self.process.has_used_epoch |= self.system.module.reads_clock;
            }
            _ => {}
        }

        if let Statement::Query(query) = &mut statement {
            heap.line = line;
            choose_case(heap, self.dialect().ignores_case, database, query);
            order_rows(heap, database, session, query);
        }

        self.process.tasks[self.current].wait = Wait::Statement(session);
        Ok(Some((session, statement)))
    }

    /// Puts a committed row into the table's field, which properties read and the disk keeps.
    fn store(&mut self, heap: &mut Heap, CommittedChange { table, key, value }: CommittedChange) -> Outcome<()> {
        let table = self.table(table);
        let key = heap.value_of(&key)?;
        match value {
            Some(value) => heap.value_of(&value).and_then(|value| heap.set_index(table, key, value)),
            None if heap.find_key(table, key)?.is_some() => heap.remove_index(table, key).map(drop),
            None => Ok(()),
        }
    }

    fn table(&self, table: usize) -> Value {
        let fields = &self.system.nodes[usize::from(self.process.me)].fields;
        database::tables(fields, &self.fields).nth(table).map_or(Value::None, |(_, rows)| rows)
    }

    /// Ends the tasks whose statements have finished, and starts a deadlock timer for each new wait.
    fn respond(&mut self, machine: &mut Machine, database: &Database, events: &[Event]) -> Result<()> {
        for (position, event) in events.iter().enumerate() {
            let (Event::Finished(session, ..) | Event::Waits(session, _)) = event else { continue };
            let Some(task) = self.task_of(*session) else { continue };
            self.current = task;

            if let Event::Finished(_, statement, result) = event {
                self.cancel_timer();
                let result = match result.clone() {
                    Ok(output) => {
                        let output = self.counted(&machine.heap, events[..position].last(), statement, output);
                        self.result(&mut machine.heap, statement, output)
                    }
                    Err(error) => Err(response::exception(&mut machine.heap, database.schema(), statement, error)),
                };
                self.finish(machine, task, result.map_err(|exception| (exception, Location::default())))?;
            } else if database.schema().engine == Engine::Postgres
                && !events[position..].iter().any(|later| matches!(later, Event::Finished(own, ..) if own == session))
            {
                self.suspend(Wait::Statement(*session), Some((TimerKind::Timeout, DEADLOCK_TIMEOUT)))
                    .map_err(between_tasks(machine))?;
            }
        }
        Ok(())
    }

    fn dialect(&self) -> Dialect {
        self.system.nodes[usize::from(self.process.me)].dialect
    }

    /// Chooses whether an update counts the rows that it has not changed. `previous` is the event before its end.
    fn counted(&self, heap: &Heap, previous: Option<&Event>, statement: &Statement, output: Output) -> Output {
        if let (Some(Event::Unchanged { rows, .. }), Output::Count(matched)) = (previous, &output)
            && matches!(statement, Statement::Query(query) if matches!(query.action, Action::Update(_)))
            && self.dialect().counts_changed_rows.unwrap_or_else(|| heap.choose(ChoiceKind::RowCount, 2) == 1)
        {
            return Output::Count(matched.saturating_sub(*rows));
        }
        output
    }

    /// What the current task's method returns.
    fn result(&mut self, heap: &mut Heap, statement: &Statement, output: Output) -> Outcome<Value> {
        if matches!(statement, Statement::Ping) {
            self.fields[SEQUENCE] = Value::Int(heap.int(self.fields[SEQUENCE])? + 1);
            return Ok(self.fields[SEQUENCE]);
        }
        response::value(heap, self.system.module.name(self.process.tasks[self.current].method), output)
    }
}

/// Chooses whether a query's strings equal those that differ only in case, if it meets any.
fn choose_case(heap: &Heap, ignores_case: Option<bool>, database: &Database, query: &mut Arc<Query>) {
    if ignores_case != Some(false)
        && let Some(respelt) = database.respelt(query)
        && ignores_case.unwrap_or_else(|| heap.choose(ChoiceKind::LetterCase, 2) == 1)
    {
        *query = Arc::new(respelt);
    }
}

/// Chooses the order in which a query meets the rows that it does not sort.
fn order_rows(heap: &Heap, database: &Database, session: Session, query: &mut Arc<Query>) {
    let keys = database.unordered_keys(session, query);
    if !keys.is_empty() {
        // A locking read may pass over any number of rows before it has enough.
        let needed = query.limit.filter(|_| query.locking().is_none()).unwrap_or(usize::MAX);
        Arc::make_mut(query).key_order = heap.shuffled(ChoiceKind::RowOrder, keys, needed);
    }
}

/// Notes the statement's line if the order of two results of `unique()` matters to it.
fn note_id_order(heap: &Heap, database: &Database, events: &[Event]) {
    let Some(line) = heap.line_ordering_ids.filter(|line| line.get().is_none()) else { return };
    for event in events {
        if let Event::Started(_, Statement::Query(query)) = event
            && database.orders_ids(query)
        {
            line.get_or_init(|| heap.line);
        }
    }
}

fn check_size(heap: &Heap, encoding: &Encoding) -> Outcome<()> {
    if encoding.bytes.len() > limits::DATABASE_BYTES {
        return Err(heap.limit(say!(
            "A Database can hold at most 60 KB of row versions, index records and locks. Keep less data, or end the run sooner.",
            "Database 的行版本、索引记录和锁合计最多 60 KB。请减少数据，或缩短运行时间。"
        )));
    }
    heap.spend(encoding.bytes.len() / 8)
}
