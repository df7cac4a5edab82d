//! The execution of a query, as steps between which it can wait or pause.

use super::Postgres;
use super::row_lock::Grant;
use super::scan::Scan;
use super::write::Version;
use crate::encoding::{Encode, Encoding};
use crate::error::Error;
use crate::query::{Action, Locking, NewRow};
use crate::schema::Engine;
use crate::statement::Mode;
use crate::storage::{Progress, Task};
use crate::table::Initial;
use crate::value::{Datum, Row};

/// How far a query has got.
#[derive(Clone, Default)]
pub(super) struct Cursor {
    step: Step,
    scan: Scan,
    /// The rows of an insert that it has started on, and the keys that it has generated for them.
    proposed: Vec<Row>,
    pub generated: Vec<i64>,
    /// The tuples that it has selected, written or deleted.
    pub results: Vec<usize>,
}

/// A number is a position in the heap.
#[derive(Clone, Copy, Default)]
pub(super) enum Step {
    #[default]
    NextRow,
    /// Lock the version that the snapshot sees.
    Lock(usize),
    /// At read committed: lock a newer version, and check the conditions again.
    Recheck(usize, Mode),
    /// Write a version that has passed that check. Its new values may need a stronger lock.
    Rewrite(usize),
    Insert,
    /// Lock the row that an upsert conflicts with.
    Conflict(usize),
    /// Add the next index entry.
    Index(Version),
    /// Add this tuple to the results.
    Emit(usize),
}

encode_fields!(Cursor { step, scan, proposed, generated, results });

impl Cursor {
    pub fn over(scan: Scan) -> Cursor {
        Cursor { scan, ..Cursor::default() }
    }

    pub(crate) fn is_inserting(&self) -> bool {
        !self.proposed.is_empty()
    }

    fn row(&self) -> &Row {
        self.proposed.last().expect("an insert proposes a row first")
    }

    /// The positions in the heap that it refers to.
    pub fn tuples(&mut self) -> impl Iterator<Item = &mut usize> {
        let current = match &mut self.step {
            Step::Lock(at) | Step::Recheck(at, _) | Step::Rewrite(at) | Step::Conflict(at) | Step::Emit(at) => {
                [Some(at), None]
            }
            Step::Index(version) => [Some(&mut version.new), version.old.as_mut()],
            Step::NextRow | Step::Insert => [None, None],
        };
        self.scan.tuples().chain(&mut self.results).chain(current.into_iter().flatten())
    }
}

impl Postgres {
    /// Runs a query to its end, without its triggers.
    pub(super) fn advance(&mut self, task: &Task, cursor: &mut Cursor) -> Progress<()> {
        loop {
            cursor.step = match cursor.step {
                Step::NextRow if cursor.proposed.len() < task.rows.len() => {
                    self.propose(task, cursor)?;
                    Step::Insert
                }
                Step::NextRow => match self.next_match(task, &mut cursor.scan, cursor.results.len())? {
                    Some(_) if task.skips_hidden_lock() => Step::NextRow,
                    Some(tuple) if task.query.locking().is_some() => Step::Lock(tuple),
                    Some(tuple) => Step::Emit(tuple),
                    None => return Ok(()),
                },
                Step::Lock(tuple) | Step::Rewrite(tuple) => self.lock(task, tuple)?,
                Step::Recheck(tuple, mode) => self.recheck(task, tuple, mode)?,
                Step::Insert => self.insert(task, cursor.row(), &cursor.results)?,
                Step::Conflict(tuple) => self.resolve_conflict(task, cursor.row(), tuple)?,
                Step::Index(version) => self.add_entry(task, version)?,
                Step::Emit(tuple) => {
                    cursor.results.push(tuple);
                    Step::NextRow
                }
            };

            if task.pace.is_stepped && self.can_race(task, cursor) {
                task.pace.step()?;
            }
        }
    }

    /// Starts on an insert's next row. A sequence advances only now, so the rows after a failure use up no keys.
    fn propose(&self, task: &Task, cursor: &mut Cursor) -> Result<(), Error> {
        let table = &self.schema.tables[task.query.table];
        let position = cursor.proposed.len();
        let mut row = task.rows[position].clone();

        if let (Some(sequence), Action::Insert(rows, _)) = (task.next_key, &task.query.action)
            && let NewRow::Values(given) = &rows[position]
            && let Some(definition) = table.columns.iter().find(|it| it.initial == Initial::Generated)
            && given.iter().all(|(column, _)| *column != definition.column())
        {
            let key = sequence.replace(sequence.get().saturating_add(1));
            definition.column().set(&mut row, definition.kind.stored(Engine::Postgres, Datum::Int(key))?);
            table.derive(Engine::Postgres, &mut row)?;
            cursor.generated.push(key);
        }

        cursor.proposed.push(row);
        Ok(())
    }

    /// Whether it can make a difference if another session runs before the cursor's step.
    fn can_race(&self, task: &Task, cursor: &Cursor) -> bool {
        match cursor.step {
            Step::Lock(_) | Step::Recheck(..) | Step::Conflict(_) => true,
            // Only a snapshot or a generated key precedes the first row.
            Step::Insert => {
                cursor.proposed.len() > 1
                    || self.transactions[task.session].snapshot.is_some()
                    || self.schema.tables[task.query.table].is_typed()
            }
            Step::Index(version) => self.can_race_for_entry(task.query, version),
            Step::NextRow | Step::Rewrite(_) | Step::Emit(_) => false,
        }
    }

    /// Locks, updates or deletes a tuple.
    fn lock(&mut self, task: &Task, tuple: usize) -> Progress<Step> {
        let Task { session, query, .. } = *task;
        let locking = match query.action {
            Action::Select(Some(locking)) => locking,
            _ => {
                let mode = self.write_mode(query, tuple)?;
                self.assign_xid(session);
                Locking::blocking(mode)
            }
        };

        Ok(match (self.request(session, tuple, locking)?, &query.action) {
            (Grant::Skipped, _) => Step::NextRow,
            (Grant::Superseded, _) => self.follow(tuple, locking.mode),
            (Grant::Granted, Action::Select(_)) => {
                self.hold(session, tuple, locking.mode);
                Step::Emit(tuple)
            }
            (Grant::Granted, Action::Delete) => self.delete(session, tuple)?,
            (Grant::Granted, _) => self.update(task, tuple, None)?,
        })
    }

    fn recheck(&mut self, task: &Task, tuple: usize, mode: Mode) -> Progress<Step> {
        let Task { session, query, .. } = *task;
        let locking = query.locking().filter(|_| query.is_select()).unwrap_or(Locking::blocking(mode));
        match self.request_latest(session, tuple, locking)? {
            Grant::Skipped => return Ok(Step::NextRow),
            Grant::Superseded => return Ok(self.follow(tuple, mode)),
            Grant::Granted => self.hold(session, tuple, mode),
        }

        Ok(match task.matches(&self.schema, &self.heap[tuple].row)? {
            true if query.is_select() => Step::Emit(tuple),
            true => Step::Rewrite(tuple),
            // The lock stays.
            false => Step::NextRow,
        })
    }

    fn follow(&self, tuple: usize, mode: Mode) -> Step {
        self.heap[tuple].next.map_or(Step::NextRow, |next| Step::Recheck(next, mode))
    }
}

impl Encode for Step {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Step::NextRow => out.variant(0, &[]),
            Step::Lock(tuple) => out.variant(1, &[tuple]),
            Step::Recheck(tuple, mode) => out.variant(2, &[tuple, mode]),
            Step::Rewrite(tuple) => out.variant(3, &[tuple]),
            Step::Insert => out.variant(4, &[]),
            Step::Conflict(tuple) => out.variant(5, &[tuple]),
            Step::Index(version) => out.variant(6, &[version]),
            Step::Emit(tuple) => out.variant(7, &[tuple]),
        }
    }
}
