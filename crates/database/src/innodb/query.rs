//! The execution of a query, as steps between which it can wait.

use super::InnoDb;
use super::scan::Scan;
use super::write::Write;
use crate::database::Session;
use crate::error::Error;
use crate::plan::Plan;
use crate::query::Action;
use crate::query::Locking;
use crate::query::OnConflict;
use crate::query::Query;
use crate::schema::{Isolation, PRIMARY};
use crate::statement::Mode;
use crate::storage::{Outcome, Progress, Stop};
use crate::value::{Datum, Row};

/// How far a query has got.
#[derive(Clone)]
pub(super) struct Cursor {
    /// The length of the undo log before it.
    pub undo_start: usize,
    has_started: bool,
    scan: Scan,
    /// The changes to indexes that remain for the current row, the next last.
    writes: Vec<Write>,
    /// The values in a unique index by which an upsert finds the row that it conflicts with.
    conflict: Option<(usize, Vec<Datum>)>,
    /// The rows that a read has found, or that an update will change once its scan has ended.
    rows: Vec<Row>,
    count: usize,
}

encode_fields!(Cursor { undo_start, has_started, scan, writes, conflict, rows, count });

impl Cursor {
    pub fn new(undo_start: usize) -> Cursor {
        Cursor {
            undo_start,
            has_started: false,
            scan: Scan::default(),
            writes: Vec::new(),
            conflict: None,
            rows: Vec::new(),
            count: 0,
        }
    }

    /// Whether it is about to insert an index entry.
    pub fn is_inserting(&self) -> bool {
        self.writes.last().is_some_and(|write| write.is_insert)
    }
}

impl InnoDb {
    pub(super) fn advance(&mut self, session: Session, query: &Query, cursor: &mut Cursor) -> Progress<Outcome> {
        let transaction = &self.transactions[session];
        let shares = transaction.isolation == Isolation::Serializable && !transaction.is_autocommit;
        let locking = query.locking().or(shares.then_some(Locking { mode: Mode::Shared, wait: crate::Wait::Block }));
        match (&query.action, locking) {
            (Action::Insert(row, on_conflict), _) => {
                let [crate::NewRow::Whole(row)] = &row[..] else { return Err(crate::Datum::Null.misfit().into()) };
                self.insert(session, query, (row, on_conflict), cursor)?
            }
            (Action::Select { .. }, None) => {
                return Ok(Outcome { rows: self.consistent_read(session, query), count: 0 });
            }
            (Action::Select { .. }, Some(locking)) => {
                while cursor.rows.len() < query.limit.unwrap_or(usize::MAX)
                    && let Some(row) = self.next_row(session, query, locking, &mut cursor.scan)?
                {
                    cursor.rows.push(row);
                }
                return Ok(Outcome { rows: std::mem::take(&mut cursor.rows), count: 0 });
            }
            (Action::Update(_) | Action::Delete, _) => self.modify(session, query, cursor)?,
        }
        Ok(Outcome { rows: Vec::new(), count: cursor.count })
    }

    fn consistent_read(&mut self, session: Session, query: &Query) -> Vec<Row> {
        let table = &self.schema.tables[query.table];
        let transaction = &mut self.transactions[session];
        let plan = Plan::of(&self.schema, query);
        if transaction.isolation == Isolation::RepeatableRead
            && !plan.is_empty()
            && query.limit.unwrap_or(usize::MAX) > 0
        {
            transaction.snapshot.get_or_insert(self.commits);
        }
        let is_dirty = transaction.isolation == Isolation::ReadUncommitted;
        let records = self.tables[query.table][plan.index].iter();
        let rows = records.filter(|it| plan.contains(&it.entry) && !(is_dirty && it.is_deleted)).filter_map(|record| {
            let row =
                self.visible(session, &self.tables[query.table][PRIMARY][self.primary(query.table, record.key())?])?;
            // A secondary index has an entry for each version.
            (query.matches(&self.schema, &row).unwrap_or(false) && table.entry(plan.index, &row) == record.entry)
                .then_some(row)
        });
        rows.take(query.limit.unwrap_or(usize::MAX)).collect()
    }

    /// An update or a delete.
    fn modify(&mut self, session: Session, query: &Query, cursor: &mut Cursor) -> Progress<()> {
        let table = &self.schema.tables[query.table];
        let columns = &table.indexes()[Plan::of(&self.schema, query).index].columns;
        // An update of the index that it scans would meet its rows again.
        let is_deferred = columns.iter().any(|column| query.may_change(&self.schema, column));
        let locking = Locking { mode: Mode::Exclusive, wait: crate::Wait::Block };
        loop {
            self.flush(session, query.table, &mut cursor.writes, Mode::Shared)?;
            let row = match self.next_row(session, query, locking, &mut cursor.scan)? {
                Some(row) if is_deferred => {
                    cursor.rows.push(row);
                    continue;
                }
                Some(row) => row,
                None if cursor.rows.is_empty() => return Ok(()),
                None => cursor.rows.remove(0),
            };
            let new = (query.action != Action::Delete).then(|| query.updated(&self.schema, &row, None)).transpose()?;
            cursor.writes = self.writes(query.table, Some(&row), new.as_ref());
            cursor.count += 1;
        }
    }

    fn insert(
        &mut self,
        session: Session,
        query: &Query,
        (row, on_conflict): (&Row, &OnConflict),
        cursor: &mut Cursor,
    ) -> Progress<()> {
        let is_upsert = matches!(on_conflict, OnConflict::Update { .. });
        let mode = if is_upsert { Mode::Exclusive } else { Mode::Shared };
        if !std::mem::replace(&mut cursor.has_started, true) {
            self.locks.lock_table(session, query.table, Mode::Exclusive);
            cursor.writes = self.writes(query.table, None, Some(row));
            cursor.count = 1;
        }
        match self.flush(session, query.table, &mut cursor.writes, mode) {
            Err(Stop::Fail(Error::DuplicateKey(index, values)))
                if *on_conflict != OnConflict::Fail && cursor.conflict.is_none() =>
            {
                self.undo(session, cursor.undo_start, true);
                cursor.writes = Vec::new();
                cursor.count = 0;
                cursor.conflict = is_upsert.then_some((index, values));
            }
            progress => progress?,
        }
        let Some((index, values)) = cursor.conflict.as_ref().filter(|_| cursor.count == 0) else { return Ok(()) };
        let lookup = Query::lookup(
            query.table,
            Action::Delete,
            &self.schema.tables[query.table].indexes()[*index].columns,
            values,
        );
        if let Some(old) =
            self.next_row(session, &lookup, Locking { mode, wait: crate::Wait::Block }, &mut cursor.scan)?
        {
            cursor.writes = self.writes(query.table, Some(&old), Some(&query.updated(&self.schema, &old, None)?));
            cursor.count = if cursor.writes.is_empty() { 1 } else { 2 };
        }
        self.flush(session, query.table, &mut cursor.writes, mode)
    }
}
