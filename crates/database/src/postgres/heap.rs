//! The heap: every version of every row, in the order in which they were written.

use super::renumber;
use crate::database::{CommittedChange, Session};
use crate::schema::Schema;
use crate::statement::Mode;
use crate::storage::Stamp;
use crate::value::Row;

/// The tuples of all tables. A tuple is referred to by its position.
#[derive(Clone)]
pub(super) struct Heap {
    tuples: Vec<Tuple>,
}

#[derive(Clone)]
pub(super) struct Tuple {
    pub table: usize,
    pub row: Row,
    /// Its creator. `None` if that has rolled back.
    pub xmin: Option<Stamp>,
    /// The transaction that has updated or deleted it.
    pub xmax: Option<Stamp>,
    /// Whether that write conflicts with `FOR KEY SHARE`: a delete, a change of a key, or any update after `FOR UPDATE`.
    pub is_key_updated: bool,
    /// The version that the update wrote.
    pub next: Option<usize>,
    /// Versions that differ in no indexed column share their index entries: a HOT chain. Chains are numbered in order.
    pub chain: u32,
    /// How many of the table's indexes have an entry for it. An insert can wait between two of them.
    pub indexed: usize,
    pub lockers: Vec<(Stamp, Mode)>,
}

encode_fields!(Heap { tuples });
encode_fields!(Tuple { table, row, xmin, xmax, is_key_updated, next, chain, indexed, lockers });

impl Tuple {
    pub fn is_visible(&self, reader: Session, snapshot: u32) -> bool {
        let sees = |stamp: Option<Stamp>| stamp.is_some_and(|stamp| stamp.is_visible(reader, snapshot));
        sees(self.xmin) && !sees(self.xmax)
    }

    /// Whether it is the committed version in this snapshot.
    pub(crate) fn is_committed_by(&self, snapshot: u32) -> bool {
        let sees = |stamp: Option<Stamp>| stamp.is_some_and(|stamp| stamp.is_committed_by(snapshot));
        sees(self.xmin) && !sees(self.xmax)
    }

    pub fn is_indexed(&self, index: usize) -> bool {
        self.indexed > index
    }

    pub(crate) fn is_created_by(&self, session: Session) -> bool {
        self.xmin.is_some_and(|stamp| stamp.is_of(session))
    }

    /// Whether a committed write rules out a lock in this mode.
    pub(crate) fn is_superseded_for(&self, mode: Mode) -> bool {
        matches!(self.xmax, Some(Stamp::Committed(_))) && self.write_mode().conflicts_with(mode)
    }

    /// Another open transaction that has created, updated or deleted it.
    pub(crate) fn other_writer(&self, session: Session) -> Option<Session> {
        [self.xmin, self.xmax].into_iter().flatten().filter_map(Stamp::session).find(|writer| *writer != session)
    }

    /// The other open transactions whose locks conflict with this mode.
    pub fn rivals(&self, session: Session, mode: Mode) -> impl Iterator<Item = Session> {
        self.holders()
            .filter(move |(holder, held)| *holder != session && held.conflicts_with(mode))
            .map(|(holder, _)| holder)
    }

    /// The strongest lock that a session has on it.
    pub(crate) fn mode_of(&self, session: Session) -> Option<Mode> {
        self.holders().filter(|(holder, _)| *holder == session).map(|(_, mode)| mode).max()
    }

    /// The open transactions that have locked or changed it.
    fn holders(&self) -> impl Iterator<Item = (Session, Mode)> {
        let writer = self.xmax.map(|stamp| (stamp, self.write_mode()));
        self.lockers.iter().copied().chain(writer).filter_map(|(stamp, mode)| Some((stamp.session()?, mode)))
    }

    fn write_mode(&self) -> Mode {
        if self.is_key_updated { Mode::Exclusive } else { Mode::NoKeyExclusive }
    }

    fn stamps(&mut self) -> impl Iterator<Item = &mut Stamp> {
        self.xmin.iter_mut().chain(&mut self.xmax).chain(self.lockers.iter_mut().map(|(stamp, _)| stamp))
    }
}

impl Heap {
    pub fn new(schema: &Schema, rows: &[Vec<Row>]) -> Heap {
        let mut heap = Heap { tuples: Vec::new() };
        for (table, rows) in rows.iter().enumerate() {
            for row in rows {
                let position = heap.insert(table, row.clone(), Stamp::Committed(0));
                heap[position].indexed = schema.tables[table].indexes().len();
            }
        }
        heap
    }

    /// A table's tuples with their positions, except those that were rolled back.
    pub fn of(&self, table: usize) -> impl Iterator<Item = (usize, &Tuple)> {
        self.tuples.iter().enumerate().filter(move |(_, tuple)| tuple.table == table && tuple.xmin.is_some())
    }

    /// Adds a tuple that starts a chain, and has no index entries yet.
    pub fn insert(&mut self, table: usize, row: Row, xmin: Stamp) -> usize {
        // Chains are renumbered from 0, so there are fewer of them than tuples.
        let position = self.tuples.len();
        let xmin = Some(xmin);
        let chain = position as u32;
        let lockers = Vec::new();
        self.tuples.push(Tuple {
            table,
            row,
            xmin,
            xmax: None,
            is_key_updated: false,
            next: None,
            chain,
            indexed: 0,
            lockers,
        });
        position
    }

    pub fn commit(&mut self, session: Session, number: u32, changes: &mut Vec<CommittedChange>) {
        // The offsets of this commit's changes, sorted by their rows.
        let mut offsets: Vec<usize> = Vec::new();
        let is_own = |stamp: Option<Stamp>| stamp.is_some_and(|it| it.is_of(session));
        for tuple in &mut self.tuples {
            if is_own(tuple.xmin) || is_own(tuple.xmax) {
                let value = tuple.xmax.is_none().then(|| tuple.row.value.clone());
                let row = (tuple.table, &tuple.row.key);
                match offsets.binary_search_by(|it| (changes[*it].table, &changes[*it].key).cmp(&row)) {
                    Ok(at) => changes[offsets[at]].value = value.or(changes[offsets[at]].value.take()),
                    Err(at) => {
                        offsets.insert(at, changes.len());
                        changes.push(CommittedChange { table: tuple.table, key: tuple.row.key.clone(), value });
                    }
                }
            }
            tuple.lockers.retain(|(stamp, _)| !stamp.is_of(session));
            tuple.stamps().filter(|stamp| stamp.is_of(session)).for_each(|stamp| *stamp = Stamp::Committed(number));
        }
    }

    /// Undoes the writes and locks that a session made while it had at least this many savepoints.
    pub fn undo(&mut self, session: Session, savepoints: usize) {
        let is_undone = |stamp: &Stamp| matches!(*stamp, Stamp::Open(own, had) if own == session && had >= savepoints);
        for tuple in &mut self.tuples {
            tuple.xmin.take_if(|stamp| is_undone(stamp));
            if tuple.xmax.take_if(|stamp| is_undone(stamp)).is_some() {
                tuple.next = None;
                tuple.is_key_updated = false;
            }
            tuple.lockers.retain(|(stamp, _)| !is_undone(stamp));
        }
    }

    /// Hands a session's work after its later savepoints to the last one that it keeps.
    pub fn release(&mut self, session: Session, kept: usize) {
        for stamp in self.tuples.iter_mut().flat_map(Tuple::stamps) {
            match stamp {
                Stamp::Open(own, savepoints) if *own == session => *savepoints = kept.min(*savepoints),
                _ => {}
            }
        }
    }

    /// Removes the tuples that no snapshot sees, unless these positions refer to them, and updates the positions.
    pub(crate) fn vacuum(&mut self, horizon: u32, references: Vec<&mut usize>) {
        let is_live = |tuple: &Tuple| tuple.xmin.is_some() && !tuple.xmax.is_some_and(|it| it.is_committed_by(horizon));
        let mut is_kept: Vec<bool> = self.tuples.iter().map(is_live).collect();
        for position in references.iter() {
            is_kept[**position] = true;
        }
        // A later version has a later position. For a removed tuple, this is the next version that stays.
        let mut moved = vec![None; is_kept.len()];
        let mut count = is_kept.iter().filter(|is_kept| **is_kept).count();
        for position in (0..self.tuples.len()).rev() {
            let skips_key_update = self[position].next.is_some_and(|next| !is_kept[next] && self[next].is_key_updated);
            let tuple = &mut self[position];
            tuple.is_key_updated |= skips_key_update;
            tuple.next = tuple.next.and_then(|next| moved[next]);
            count -= usize::from(is_kept[position]);
            moved[position] = if is_kept[position] { Some(count) } else { tuple.next };
            tuple.stamps().for_each(|stamp| stamp.rebase(horizon));
        }
        for position in references {
            *position = moved[*position].unwrap_or_default();
        }
        let mut is_kept = is_kept.into_iter();
        self.tuples.retain(|_| is_kept.next() == Some(true));
        renumber(self.tuples.iter_mut().map(|tuple| &mut tuple.chain).collect());
    }
}

impl std::ops::Index<usize> for Heap {
    type Output = Tuple;

    fn index(&self, position: usize) -> &Tuple {
        &self.tuples[position]
    }
}

impl std::ops::IndexMut<usize> for Heap {
    fn index_mut(&mut self, position: usize) -> &mut Tuple {
        &mut self.tuples[position]
    }
}
