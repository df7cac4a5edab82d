//! Serializable snapshot isolation (Ports and Grittner, 2012).
//!
//! A transaction depends on a concurrent one whose write it has missed. Every anomaly has two such dependencies in a row,
//! of which the last writer commits first. One transaction of such a *dangerous structure* fails, anomaly or not.

use crate::database::Session;
use crate::encoding::{Encode, Encoding};
use crate::error::{Cause, Error};
use crate::storage::Stamp;

/// `max_pred_locks_per_page`: more locks on tuples become one on their page.
const TUPLE_LOCKS_MAX: usize = 2;
const FAILURE: Error = Error::Serialization(Cause::Dependencies);

/// The serializable transactions that are open, or overlap an open one. They are referred to by their positions.
#[derive(Clone, Default)]
pub(super) struct Dependencies {
    transactions: Vec<Transaction>,
}

#[derive(Clone)]
struct Transaction {
    /// It is also the stamp of its writes.
    status: Stamp,
    snapshot: u32,
    /// The oldest transaction ID that was open at its snapshot, and the next one at its commit.
    xmin: u32,
    finished_before: Option<u32>,
    /// Predicate locks, which block nothing.
    locks: Vec<Target>,
    /// The writers whose writes it has missed.
    missed: Vec<usize>,
    /// The earliest commit of one of those, if it came before its own.
    missed_commit: Option<u32>,
    /// Whether it was declared `READ ONLY`.
    is_read_only: bool,
    has_written: bool,
    /// It fails at its next read, write or commit.
    is_doomed: bool,
}

/// What a predicate lock covers. The first number is the table, which has one heap page and one page for each index.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Target {
    Table(usize),
    HeapPage(usize),
    Tuple(usize, usize),
    Index(usize, usize),
}

encode_fields!(Dependencies { transactions });
encode_fields!(Transaction {
    status,
    snapshot,
    xmin,
    finished_before,
    locks,
    missed,
    missed_commit,
    is_read_only,
    has_written,
    is_doomed
});

impl Transaction {
    fn commit(&self) -> Option<u32> {
        if let Stamp::Committed(number) = self.status { Some(number) } else { None }
    }

    /// Whether it can be the start of a dangerous structure whose last writer has this commit.
    fn can_precede(&self, commit: u32) -> bool {
        let may_write = self.has_written || (self.commit().is_none() && !self.is_read_only);
        self.commit().is_none_or(|own| commit <= own) && (may_write || commit <= self.snapshot)
    }

    fn overlaps(&self, xmin: u32) -> bool {
        self.finished_before.is_none_or(|next_xid| xmin < next_xid)
    }
}

impl Dependencies {
    pub fn begin(&mut self, session: Session, snapshot: u32, xmin: u32, is_read_only: bool) {
        self.transactions.push(Transaction {
            status: Stamp::Open(session, 0),
            snapshot,
            xmin,
            finished_before: None,
            locks: Vec::new(),
            missed: Vec::new(),
            missed_commit: None,
            is_read_only,
            has_written: false,
            is_doomed: false,
        });
    }

    fn position(&self, session: Session) -> Option<usize> {
        self.transactions.iter().position(|transaction| transaction.status.is_of(session))
    }

    /// The session's transaction, if it is serializable.
    fn healthy(&self, session: Session) -> Result<Option<usize>, Error> {
        match self.position(session) {
            Some(own) if self.transactions[own].is_doomed => Err(FAILURE),
            own => Ok(own),
        }
    }

    /// The transactions that have missed a write of this one.
    fn readers(&self, writer: usize) -> impl Iterator<Item = (usize, &Transaction)> {
        self.transactions.iter().enumerate().filter(move |(_, reader)| reader.missed.contains(&writer))
    }

    pub fn lock(&mut self, session: Session, mut target: Target) {
        let Some(own) = self.position(session) else { return };
        let locks = &mut self.transactions[own].locks;
        if let Target::Tuple(table, _) = target {
            let is_sibling = |lock: &Target| matches!(lock, Target::Tuple(own, _) if *own == table);
            if [target, Target::HeapPage(table), Target::Table(table)].iter().any(|lock| locks.contains(lock)) {
                return;
            }
            if locks.iter().filter(|lock| is_sibling(lock)).count() == TUPLE_LOCKS_MAX {
                locks.retain(|lock| !is_sibling(lock));
                target = Target::HeapPage(table);
            }
        }
        if let Err(position) = locks.binary_search(&target) {
            locks.insert(position, target);
        }
    }

    pub fn unlock(&mut self, session: Session, target: Target) {
        if let Some(own) = self.position(session) {
            self.transactions[own].locks.retain(|lock| *lock != target);
        }
    }

    /// A read of a tuple, with the writer that decides whether the tuple is visible.
    pub fn read(&mut self, session: Session, writer: Option<Stamp>) -> Result<(), Error> {
        let Some(reader) = self.healthy(session)? else { return Ok(()) };
        let Some(stamp) = writer.filter(|it| !it.is_visible(session, self.transactions[reader].snapshot)) else {
            return Ok(());
        };
        let status = stamp.session().map_or(stamp, |writer| Stamp::Open(writer, 0));
        match self.transactions.iter().position(|other| other.status == status && !other.is_doomed) {
            Some(writer) => self.add(reader, writer, reader),
            None => Ok(()),
        }
    }

    pub fn write(&mut self, session: Session, targets: &[Target]) -> Result<(), Error> {
        let Some(writer) = self.healthy(session)? else { return Ok(()) };
        self.transactions[writer].has_written = true;
        for reader in (0..self.transactions.len()).filter(|reader| *reader != writer) {
            let other = &self.transactions[reader];
            let xmin = self.transactions[writer].xmin;
            if !other.is_doomed && other.overlaps(xmin) && targets.iter().any(|target| other.locks.contains(target)) {
                self.add(reader, writer, writer)?;
            }
        }
        Ok(())
    }

    /// Adds a dependency that `finder`, which is one of the two, has found.
    fn add(&mut self, reader: usize, writer: usize, finder: usize) -> Result<(), Error> {
        let Err(position) = self.transactions[reader].missed.binary_search(&writer) else { return Ok(()) };
        if self.is_dangerous(reader, writer) {
            if finder == writer || self.transactions[writer].commit().is_some() {
                return Err(FAILURE);
            }
            self.transactions[writer].is_doomed = true;
        }
        self.transactions[reader].missed.insert(position, writer);
        Ok(())
    }

    fn is_dangerous(&self, reader: usize, writer: usize) -> bool {
        let from = &self.transactions[reader];
        let to = &self.transactions[writer];
        let mut later_commits = to.missed.iter().filter_map(|last| self.transactions[*last].commit());
        let writer_is_pivot = to.missed_commit.is_some_and(|commit| !from.is_read_only || commit <= from.snapshot)
            || later_commits.any(|commit| from.can_precede(commit) && to.commit().is_none_or(|own| commit <= own));
        let reader_is_pivot = to
            .commit()
            .is_some_and(|commit| self.readers(reader).any(|(_, first)| !first.is_doomed && first.can_precede(commit)));
        writer_is_pivot || reader_is_pivot
    }

    /// Dooms the open pivots of the structures that this commit makes dangerous.
    pub fn commit(&mut self, session: Session, number: u32, next_xid: u32) -> Result<(), Error> {
        let Some(own) = self.healthy(session)? else { return Ok(()) };
        let is_open = |it: &Transaction| it.commit().is_none() && !it.is_doomed;
        let pivots: Vec<usize> = self.readers(own).filter(|(_, it)| is_open(it)).map(|(pivot, _)| pivot).collect();
        for pivot in pivots {
            let is_doomed = self.readers(pivot).any(|(_, first)| is_open(first) && !first.is_read_only);
            self.transactions[pivot].is_doomed = is_doomed;
        }
        let commits: Vec<Option<u32>> = self.transactions.iter().map(Transaction::commit).collect();
        for committed in self.transactions.iter_mut().filter(|it| it.commit().is_some()) {
            committed.missed.retain(|writer| *writer != own);
        }
        let transaction = &mut self.transactions[own];
        transaction.status = Stamp::Committed(number);
        transaction.finished_before = Some(next_xid);
        transaction.missed_commit =
            transaction.missed.iter().filter_map(|writer| commits[*writer]).min().filter(|_| transaction.has_written);
        transaction.missed.retain(|writer| commits[*writer].is_none());
        Ok(())
    }

    pub fn rollback(&mut self, session: Session) {
        if let Some(own) = self.position(session) {
            self.remove(own);
        }
    }

    fn remove(&mut self, position: usize) {
        self.transactions.remove(position);
        for missed in self.transactions.iter_mut().map(|transaction| &mut transaction.missed) {
            missed.retain(|writer| *writer != position);
            missed.iter_mut().filter(|writer| **writer > position).for_each(|writer| *writer -= 1);
        }
    }

    /// Removes the committed transactions that no open one overlaps.
    pub(crate) fn forget_finished(&mut self) {
        let oldest = self.transactions.iter().filter(|it| it.commit().is_none()).map(|open| open.xmin).min();
        while let Some(finished) = self.transactions.iter().position(|it| !oldest.is_some_and(|xmin| it.overlaps(xmin)))
        {
            self.remove(finished);
        }
    }

    pub fn snapshots(&self) -> impl Iterator<Item = u32> {
        self.transactions.iter().map(|transaction| transaction.snapshot)
    }

    pub(crate) fn rebase(&mut self, horizon: u32) {
        for transaction in &mut self.transactions {
            transaction.snapshot -= horizon;
            transaction.missed_commit = transaction.missed_commit.map(|commit| commit.saturating_sub(horizon));
            transaction.status.rebase(horizon);
        }
    }

    pub(crate) fn xids(&mut self) -> impl Iterator<Item = &mut u32> {
        self.transactions.iter_mut().flat_map(|it| it.finished_before.iter_mut().chain([&mut it.xmin]))
    }

    /// The positions in the heap that it refers to.
    pub fn tuples(&mut self) -> impl Iterator<Item = &mut usize> {
        let locks = self.transactions.iter_mut().flat_map(|transaction| &mut transaction.locks);
        locks.filter_map(|lock| if let Target::Tuple(_, position) = lock { Some(position) } else { None })
    }
}

impl Encode for Target {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Target::Table(table) => out.variant(0, &[table]),
            Target::HeapPage(table) => out.variant(1, &[table]),
            Target::Tuple(table, position) => out.variant(2, &[table, position]),
            Target::Index(table, index) => out.variant(3, &[table, index]),
        }
    }
}
