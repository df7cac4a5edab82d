//! The reads that a session's writes in later transactions rely on. A serial order must keep them from going stale.
//!
//! A variable shows what a write relies on. With literals, `literal.rs` infers it from the rows and the columns.

mod literal;

use crate::run::{Design, Executed, Transaction, execute_alone};
use crate::workload::{Command, Source};
use faultline_database::{Database, Datum, Query, Statement};
use literal::{Pair, changes_result};
use std::collections::BTreeSet;
use std::sync::Arc;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Reliance {
    /// The write replaces a value that was read.
    Overwrite,
    /// It inserts a row that was looked for and not found.
    Absence,
    /// It uses a variable that comes from the read.
    Variable,
    /// Only the application knows.
    Possible,
}

pub(crate) struct Premise {
    pub read: Arc<Executed>,
    pub write: Arc<Executed>,
    pub reliance: Reliance,
    /// The positions of the read's transaction and the write's.
    pub source: usize,
    pub target: usize,
    pub probe: Probe,
}

/// A query for the part of a read that a write relies on.
pub(crate) struct Probe {
    pub statement: Statement,
    /// The positions in its select list that matter, unless all do.
    items: Option<Vec<usize>>,
}

/// A command, and a position in its select list.
type Origin = (usize, usize);

impl Reliance {
    pub fn is_certain(self) -> bool {
        matches!(self, Reliance::Overwrite | Reliance::Absence | Reliance::Variable)
    }
}

impl Premise {
    /// Those among a run's committed transactions.
    pub fn all(design: &Design, committed: &[Transaction]) -> Vec<Premise> {
        let mut premises = Vec::new();
        for session in 0..design.sessions.len() {
            let own = committed.iter().enumerate().filter(|(_, it)| it[0].session == session);
            if own.clone().count() > 1 {
                let history = Vec::from_iter(own.flat_map(|(at, all)| all.iter().map(move |it| (at, it))));
                add_premises(design, session, &history, &mut premises);
            }
        }
        premises
    }

    /// The probe's rows before and after another session's transaction, if that makes the read stale.
    pub fn change(&self, before: &Database, after: &Database) -> Option<[Vec<Vec<Datum>>; 2]> {
        let [old, new] = [before, after].map(|database| self.probe.rows(database));
        let is_stale = match self.reliance {
            // A row that only starts to match was never read.
            Reliance::Overwrite => old.iter().any(|row| !new.contains(row)),
            _ => !super::serial::same_rows(&old, &new),
        };
        is_stale.then_some([old, new])
    }
}

impl Probe {
    fn whole(statement: Statement) -> Probe {
        Probe { statement, items: None }
    }

    fn rows(&self, database: &Database) -> Vec<Vec<Datum>> {
        let rows = execute_alone(&mut database.clone(), self.statement.clone()).unwrap_or_default().rows;
        let Some(items) = &self.items else { return rows };
        rows.iter().map(|row| items.iter().filter_map(|item| row.get(*item).cloned()).collect()).collect()
    }
}

/// `history` has a session's statements, each with the position of its transaction.
fn add_premises(design: &Design, session: usize, history: &[(usize, &Arc<Executed>)], premises: &mut Vec<Premise>) {
    let commands = &design.sessions[session].commands;
    let origins = origins(commands, design.variables.len());
    let statements = Vec::from_iter(history.iter().map(|(_, it)| &***it));
    let end_of = |transaction: usize| history.partition_point(|(own, _)| *own <= transaction);

    for (start, &(source, read)) in history.iter().enumerate().filter(|(_, (_, it))| has_result(it)) {
        // A transaction that changes what it reads has acted on it, as when it claims a job or takes a number.
        let claims = Vec::from_iter(statements[start..end_of(source)].iter().filter_map(|it| effective_write(it)));
        let is_claimed = write_of(read).is_some() || claims.iter().any(|write| changes_result(design, write, read));
        let is_explicit = commands.iter().zip(&origins).any(|(command, origins)| {
            command.query().is_some_and(|it| !it.is_select()) && origins.iter().any(|(own, _)| *own == read.command)
        });

        for (at, &(target, write)) in history.iter().enumerate().skip(end_of(source)) {
            let Some(query) = effective_write(write) else { continue };
            let used = origins[write.command].iter().filter(|(own, _)| *own == read.command);
            let items = Vec::from_iter(used.map(|(_, item)| *item));
            let between = &statements[start + 1..at];
            let pair = Pair { design, read, write, query, between, rest: &statements[at..end_of(target)] };

            let mut found = Vec::from_iter(pair.overwrite(if items.is_empty() { &claims } else { &[] }));
            if !is_claimed && !items.is_empty() {
                found.push((Reliance::Variable, Probe { statement: read.statement.clone(), items: Some(items) }));
            } else if !is_claimed {
                let reliance = pair.decision().filter(|it| it.is_certain() || !is_explicit);
                found.extend(reliance.map(|it| (it, Probe::whole(read.statement.clone()))));
            }

            // After a failed compare-and-set, an application would probably not go on.
            let may_have_stopped = between.iter().any(|it| write_of(it).is_some() && it.reply.count == 0);
            for (reliance, probe) in found {
                let reliance = if may_have_stopped && reliance.is_certain() { Reliance::Possible } else { reliance };
                premises.push(Premise { read: read.clone(), write: write.clone(), reliance, source, target, probe });
            }
        }
    }
}

/// For each command, the results that its variables come from.
fn origins(commands: &[Command], variables: usize) -> Vec<BTreeSet<Origin>> {
    let mut of_variables = vec![BTreeSet::new(); variables];
    let mut of_commands = Vec::new();
    for (position, command) in commands.iter().enumerate() {
        let mut used = BTreeSet::new();
        for (variable, origins) in of_variables.iter().enumerate() {
            if !BTreeSet::is_empty(origins) && uses(command, variable) {
                used.extend(origins.iter().copied());
            }
        }

        for capture in &command.captures {
            of_variables[capture.variable] = match capture.source {
                Source::OnlyRow(item) | Source::Subquery(item) | Source::LastRow(item) => {
                    used.iter().copied().chain([(position, item)]).collect()
                }
                Source::GeneratedKey | Source::RowCount => BTreeSet::new(),
            };
        }
        of_commands.push(used);
    }
    of_commands
}

fn uses(command: &Command, variable: usize) -> bool {
    let mut values = vec![Datum::Null; variable];
    values.push(Datum::Int(1));
    command.statement.bound(&values) != command.statement.bound(&[])
}

/// Whether it is a `SELECT` on a table, or has `RETURNING`.
fn has_result(executed: &Executed) -> bool {
    executed.statement.queries().first().is_some_and(|it| it.is_select() || !executed.reply.rows.is_empty())
}

fn reads_table(executed: &Executed, table: usize) -> bool {
    executed.statement.queries().iter().any(|it| it.table == table)
}

fn write_of(executed: &Executed) -> Option<&Query> {
    executed.statement.queries().first().filter(|it| !it.is_select())
}

fn effective_write(executed: &Executed) -> Option<&Query> {
    write_of(executed).filter(|_| executed.reply.count > 0)
}
