//! How a compound statement waits and goes on.
//!
//! Its loops are ordinary code. Each query that they have finished is kept in a journal. After a wait or a pause, the loops
//! run again from the start, and take their results from the journal until they reach the query that has stopped.

use super::{Choices, Compound};
use crate::database::{Counters, Session};
use crate::error::Error;
use crate::innodb::Scan;
use crate::query::{Action, Locking, NewRow, Query};
use crate::schema::{Engine, Isolation, Schema};
use crate::statement::{Mode, Output};
use crate::storage::{Outcome, Pace, Progress, Stop, Storage, Task};
use crate::value::{Datum, Row};
use faultline_text::say;
use std::cell::Cell;
use std::sync::Arc;

/// The most queries in one statement. Each stop repeats the loops, so the time grows with its square.
const QUERIES_MAX: usize = 5_000;

#[derive(Clone, Default)]
pub(crate) struct Journal {
    outcomes: Vec<Arc<Outcome>>,
    /// Each scan in progress, with the number of outcomes before it.
    scans: Vec<(usize, Scan)>,
    /// Those of the insert in progress, with their defaults.
    rows: Vec<Row>,
}

encode_fields!(Journal { outcomes, scans, rows });

/// One attempt to finish a statement.
pub(crate) struct Execution<'a> {
    pub schema: &'a Schema,
    pub storage: &'a mut dyn Storage,
    pub counters: &'a mut [Counters],
    pub journal: &'a mut Journal,
    pub session: Session,
    pub isolation: Isolation,
    pub pace: Pace,
}

/// What the loops have done so far.
pub(super) struct Run<'a> {
    execution: Execution<'a>,
    pub schema: &'a Schema,
    pub compound: &'a Compound,
    /// The number of outcomes that they have used.
    pub position: usize,
    /// The slots of the uncorrelated subqueries that have run, with their values.
    pub cache: Vec<(usize, Datum)>,
    pub choices: Choices,
    /// The rows that it has written.
    pub count: usize,
}

impl<'a> Execution<'a> {
    /// Returns the result, the generated keys, and the statement with the choices that it has made.
    pub fn run(self, compound: &'a Compound) -> Progress<(Output, Vec<i64>, Compound)> {
        let schema = self.schema;
        let choices = Choices::default();
        let mut run = Run { execution: self, schema, compound, position: 0, cache: Vec::new(), choices, count: 0 };

        let output = run.statement();
        let Execution { storage, session, pace, .. } = run.execution;
        let output = output.and_then(|output| storage.finish_compound(session, &pace).map(|()| output));
        if let Err(Stop::Fail(_)) = output {
            storage.undo_compound(session);
        }

        let reported = if schema.engine == Engine::InnoDb { 1 } else { usize::MAX };
        let generated = run.choices.generated.iter().copied().take(reported).collect();
        Ok((output?, generated, Compound { choices: run.choices, ..compound.clone() }))
    }
}

impl Run<'_> {
    fn statement(&mut self) -> Progress<Output> {
        self.journaled(&|run| {
            let Execution { storage, session, pace, .. } = &mut run.execution;
            storage.start_compound(*session, pace).map(|()| Outcome::default())
        })?;

        let compound = self.compound;
        let mut slots = vec![Datum::Null; compound.slots];
        if let Some(insert) = &compound.insert {
            return self.insert(insert, &mut slots);
        }

        let mut rows = Vec::new();
        self.block(&compound.block, &mut slots, false, &mut |_, slots| {
            rows.push(slots[compound.block.results.clone()].to_vec());
            Ok(())
        })?;
        Ok(if compound.has_result() { Output::Values(rows) } else { Output::Count(self.count) })
    }

    /// Runs a query to its end. `found` is a row that an earlier one has returned, and replaces the search.
    pub fn query(&mut self, query: &dyn Fn(&Self) -> Query, found: Option<&Row>) -> Progress<Arc<Outcome>> {
        self.journaled(&|run| {
            let query = &query(run);
            run.prepare_rows(query)?;

            let Execution { storage, counters, journal, session, pace, .. } = &mut run.execution;
            let next_key = Some(Cell::from_mut(&mut counters[query.table].key));
            let task = Task {
                session: *session,
                query,
                rows: &journal.rows,
                next_key,
                found,
                leads_update: false,
                pace: pace.clone(),
                guesses: None,
            };
            let outcome = storage.run(&task);
            *pace = task.pace;
            outcome.inspect(|_| journal.rows.clear())
        })
    }

    /// The next row of InnoDB's scan that began at this position.
    pub fn next_row(&mut self, query: &Query, start: usize, leads_update: bool) -> Progress<Option<Row>> {
        let outcome = self.journaled(&|run| {
            let Execution { storage, journal, session, pace, .. } = &mut run.execution;
            // A later one belongs to an inner loop, which has ended.
            journal.scans.retain(|(other, _)| *other <= start);
            if journal.scans.last().is_none_or(|(other, _)| *other != start) {
                journal.scans.push((start, Scan::default()));
            }

            let task = Task {
                session: *session,
                query,
                rows: &[],
                next_key: None,
                found: None,
                leads_update,
                pace: pace.clone(),
                guesses: None,
            };
            let row = journal.scans.last_mut().map_or(Ok(None), |(_, scan)| storage.next_row(&task, scan));
            *pace = task.pace;
            Ok(Outcome { rows: Vec::from_iter(row?), ..Outcome::default() })
        })?;
        Ok(outcome.rows.first().cloned())
    }

    /// Takes this many keys from a table's counter.
    pub(crate) fn reserve_keys(&mut self, table: usize, count: i64) -> Progress<Arc<Outcome>> {
        self.journaled(&|run| {
            let counter = &mut run.execution.counters[table].key;
            let first = std::mem::replace(counter, counter.saturating_add(count));
            Ok(Outcome { generated: (first..*counter).collect(), ..Outcome::default() })
        })
    }

    /// What a source does with a table's rows. In InnoDB, a write takes share locks on what it only reads. Below repeatable
    /// read, `INSERT … SELECT` and an update of one table read a snapshot instead.
    pub fn action(&self, table: &Query) -> Action {
        let Compound { block, insert, .. } = self.compound;
        let is_exempt = match (insert, &block.sources[..]) {
            (Some(_), _) => !block.results.is_empty(),
            (None, [only] | [only, super::Source { is_semi: true, .. }]) => {
                only.table().is_some_and(|it| matches!(it.action, Action::Update(_)))
            }
            (None, _) => false,
        };

        let is_write = self.schema.engine == Engine::InnoDb && !self.compound.is_select();
        let shares = is_write && (self.execution.isolation >= Isolation::RepeatableRead || !is_exempt);
        match table.action {
            Action::Select(None) if shares => Action::Select(Some(Locking::blocking(Mode::Shared))),
            _ => table.action.clone(),
        }
    }

    fn prepare_rows(&mut self, query: &Query) -> Result<(), Error> {
        let Execution { schema, counters, journal, .. } = &mut self.execution;
        let Action::Insert(rows, _) = &query.action else { return Ok(()) };
        for row in rows.iter().skip(journal.rows.len()) {
            if let NewRow::Values(values) = row {
                journal.rows.push(counters[query.table].row(schema.engine, &schema.tables[query.table], values)?);
            }
        }
        Ok(())
    }

    fn journaled(&mut self, step: &dyn Fn(&mut Self) -> Progress<Outcome>) -> Progress<Arc<Outcome>> {
        if self.position == QUERIES_MAX {
            return Err(Error::invalid(say!(
                "This statement needs more than {QUERIES_MAX} lookups. Keep only the rows that the race needs.",
                "这条语句需要的查找次数超过 {QUERIES_MAX}。请只保留重现问题所需的行。"
            ))
            .into());
        }
        if self.position == self.execution.journal.outcomes.len() {
            let outcome = step(self)?;
            self.execution.journal.outcomes.push(Arc::new(outcome));
        }

        self.position += 1;
        Ok(self.execution.journal.outcomes[self.position - 1].clone())
    }
}
