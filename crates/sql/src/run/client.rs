//! The application's side of a session: its place in its commands, its variables and the results that it has seen.

use super::transactions::{self, Recovery};
use super::{Design, hash};
use crate::choices::Rollback;
use crate::error::Error;
use crate::workload::{Capture, Command, Source};
use faultline_database::{self as database, Datum, Encoding, Engine, Output, RowOrder, Statement};
use faultline_text::Text;
use std::sync::Arc;

/// The result of a statement.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reply {
    pub rows: Vec<Vec<Datum>>,
    /// The rows returned or matched.
    pub count: usize,
    /// The generated keys that the engine reports for an insert. MySQL reports only the first, and the others follow it.
    pub generated: Vec<i64>,
}

/// A statement that has succeeded, with its variables replaced.
pub(crate) struct Executed {
    pub session: usize,
    pub command: usize,
    pub statement: Statement,
    pub reply: Reply,
    pub digest: u64,
}

/// Its queries and savepoint commands.
pub(crate) type Transaction = Arc<[Arc<Executed>]>;

#[derive(Clone)]
pub(super) struct Client {
    pub session: usize,
    /// The command that is running, has failed or comes next.
    pub position: usize,
    pub phase: Phase,
    /// By the running statement.
    pub generated: Vec<i64>,
    pub variables: Vec<Datum>,
    /// That of its next statement.
    pub row_order: RowOrder,
    pub uncommitted: Vec<Arc<Executed>>,
}

#[derive(Clone, Copy)]
pub(super) enum Phase {
    Ready,
    Running,
    Failed { recovery: Recovery, may_ignore: bool },
    RollingBack,
    Finished,
}

impl Reply {
    pub(super) fn of(output: &Output, generated: Vec<i64>) -> Reply {
        match output {
            Output::Values(rows) => Reply { rows: rows.clone(), count: rows.len(), generated },
            Output::Rows(rows) => {
                Reply { rows: rows.iter().map(|row| vec![row.value.clone()]).collect(), count: rows.len(), generated }
            }
            Output::Count(count) => Reply { rows: Vec::new(), count: *count, generated },
            Output::Done | Output::RolledBack => Reply::default(),
        }
    }

    pub(crate) fn capture(&self, command: &Command, variables: &mut [Datum]) -> Result<(), Error> {
        let last = |column: usize| self.rows.last().and_then(|row| row.get(column)).cloned();
        for Capture { variable, source } in &command.captures {
            let value = match *source {
                Source::OnlyRow(_) | Source::Subquery(_) if self.rows.len() > 1 => {
                    return Err(Error::at(
                        command.line,
                        Text::new(
                            "This query can return several rows, but only one value is kept. Narrow its WHERE, or add LIMIT 1.",
                            "这条查询可能返回多行，但只能保存一个值。请收紧 WHERE 条件，或加上 LIMIT 1。",
                        ),
                    ));
                }
                Source::OnlyRow(column) | Source::LastRow(column) => last(column),
                Source::Subquery(column) => last(column).or(Some(Datum::Null)),
                Source::GeneratedKey => self.generated.last().copied().map(Datum::Int),
                Source::RowCount => Some(Datum::Int(self.count as i64)),
            };
            if let Some(value) = value {
                variables[*variable] = value;
            }
        }
        Ok(())
    }
}

impl Client {
    pub fn new(design: &Design, session: usize) -> Client {
        let variables = design.variables.clone();
        let mut client = Client {
            session,
            position: 0,
            phase: Phase::Ready,
            generated: Vec::new(),
            variables,
            row_order: RowOrder::Index,
            uncommitted: Vec::new(),
        };
        client.go_to(design, 0);
        client
    }

    pub fn go_to(&mut self, design: &Design, position: usize) {
        self.position = position;
        self.phase =
            if position < design.sessions[self.session].commands.len() { Phase::Ready } else { Phase::Finished };
    }

    pub fn disconnect(&mut self, design: &Design) {
        self.uncommitted.clear();
        self.row_order = RowOrder::Index;
        self.go_to(design, design.sessions[self.session].commands.len());
    }

    pub fn can_send(&self) -> bool {
        matches!(self.phase, Phase::Ready | Phase::Failed { .. })
    }

    /// Starts its next statement.
    pub fn send(&mut self, design: &Design) -> Statement {
        match self.phase {
            Phase::Failed { recovery: Recovery::Rollback(end), .. } => {
                self.position = end;
                self.phase = Phase::RollingBack;
                return Statement::Rollback;
            }
            Phase::Failed { recovery: Recovery::Savepoint(position), .. } => self.position = position,
            _ => {}
        }

        self.phase = Phase::Running;
        self.generated.clear();
        let statement = &design.command(self.session, self.position).statement;
        if self.variables.is_empty() { statement.clone() } else { statement.bound(&self.variables) }
    }

    /// Returns the transaction that the statement has committed, if any.
    pub(crate) fn succeed(
        &mut self,
        design: &Design,
        statement: &Statement,
        reply: &Reply,
    ) -> Result<Option<Transaction>, Error> {
        let command = design.command(self.session, self.position);
        if command.is_unchecked_try_lock() && reply.rows == [[Datum::Bool(false)]] {
            self.fail(design, &database::Error::LockNotAvailable)?;
            return Ok(None);
        }

        match statement {
            Statement::Rollback => {
                let kept = self.lasting_reads(design);
                self.uncommitted.truncate(kept);
            }
            Statement::Query(_)
            | Statement::Compound(_)
            | Statement::Savepoint(_)
            | Statement::Release(_)
            | Statement::Restore(_) => self.record(statement, reply),
            _ => {}
        }
        reply.capture(command, &mut self.variables)?;

        let commits = !self.uncommitted.is_empty() && !design.is_in_transaction(self.session, self.position);
        self.go_to(design, self.position + 1);
        Ok(commits.then(|| self.uncommitted.drain(..).collect()))
    }

    pub fn fail(&mut self, design: &Design, error: &database::Error) -> Result<(), Error> {
        let commands = &design.sessions[self.session].commands;
        if let database::Error::Invalid(_) = error {
            return Err(Error::failed(commands[self.position].line, error));
        }

        let is_mysql = design.schema().engine == Engine::InnoDb;
        for capture in commands[self.position].captures.iter().filter(|it| it.source == Source::RowCount) {
            self.variables[capture.variable] = Datum::Int(if is_mysql { -1 } else { 0 });
        }

        let keeps_savepoints = !(is_mysql && *error == database::Error::Deadlock);
        match transactions::recovery(commands, self.position, keeps_savepoints) {
            _ if !design.handles_errors => self.go_to(design, self.position + 1),
            Some(recovery @ (Recovery::Rollback(next) | Recovery::Savepoint(next))) => {
                let may_ignore =
                    is_mysql && matches!(error, database::Error::DuplicateKey(..)) && next > self.position + 1;
                self.phase = Phase::Failed { recovery, may_ignore };
            }
            None => {
                self.uncommitted.clear();
                self.go_to(design, transactions::after_failure(commands, self.position));
            }
        }
        Ok(())
    }

    /// Everything but the results that it has seen.
    pub fn encode(&self, out: &mut Encoding) {
        let (tag, detail) = match self.phase {
            Phase::Finished => return out.bytes.push(0),
            Phase::Ready => (1, Some(self.row_order as i64)),
            Phase::RollingBack => (2, None),
            Phase::Running => (3, Some(self.generated.len() as i64)),
            Phase::Failed { recovery: Recovery::Rollback(next) | Recovery::Savepoint(next), may_ignore } => {
                (4 + u8::from(may_ignore), Some(next as i64))
            }
        };

        out.bytes.push(tag);
        out.add(&detail.map_or(Datum::Null, Datum::Int));
        out.add(&Datum::Int(self.position as i64));
        for value in &self.variables {
            out.add(value);
        }
        if matches!(self.phase, Phase::Running) {
            for key in &self.generated {
                out.add(&Datum::Int(*key));
            }
        }
    }

    /// How many reads outlast a `ROLLBACK`, such as a connection pool's, because a later write may rely on them.
    fn lasting_reads(&self, design: &Design) -> usize {
        let writes = |statement: &Statement| statement.queries().iter().any(|it| !it.is_select());
        let later = &design.sessions[self.session].commands[self.position..];
        // An application that meant to commit would not go on with what it has read.
        let is_unplanned = matches!(design.choices.rollback, Some(Rollback::Of { session, .. }) if usize::from(session) == self.session);
        if is_unplanned || !later.iter().any(|it| writes(&it.statement)) {
            return 0;
        }
        self.uncommitted.iter().take_while(|it| !writes(&it.statement)).count()
    }

    fn record(&mut self, statement: &Statement, reply: &Reply) {
        // The position and the variables determine the statement.
        let mut out = Encoding::default();
        self.encode(&mut out);
        out.add(&Datum::Int(self.session as i64));
        out.add(&Datum::Int(reply.count as i64));
        for value in reply.rows.iter().flatten() {
            out.add(value);
        }

        self.uncommitted.push(Arc::new(Executed {
            session: self.session,
            command: self.position,
            statement: statement.clone(),
            reply: reply.clone(),
            digest: hash(&out.bytes),
        }));
    }
}
