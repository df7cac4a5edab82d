//! What a statement can read, lock or write in any run of a set of statements. Two statements whose footprints do not
//! conflict have the same effects in either order, so a search needs only one.
//!
//! A footprint may be too large, but never too small. Where it is hard to tell, it is the whole table.

mod layout;
mod survey;

use crate::database::Database;
use crate::statement::Statement;
use layout::Layout;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use survey::Survey;

#[derive(Clone, Default, PartialEq, Eq)]
pub struct Footprint {
    /// By table, and by position among the rows that the table can ever have.
    rows: BTreeMap<(usize, usize), Use>,
    /// Where a new or a removed entry could change what it finds or locks.
    scans: Vec<Span>,
    /// Where it adds or removes entries.
    writes: Vec<Span>,
    /// The writes that leave deleted records.
    removals: Vec<Span>,
    /// The writes of entries whose values only a run knows.
    moves: Vec<Span>,
    /// The tables whose keys it generates, and those whose counters it may advance.
    generates: BTreeSet<usize>,
    advances: BTreeSet<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Use {
    Read,
    Share,
    Lock,
    Write,
}

/// A part of an index. Cell `2n + 1` is its `n`th possible entry, and cell `2n` the gap before that.
#[derive(Clone, PartialEq, Eq)]
struct Span {
    table: usize,
    index: usize,
    cells: Range<usize>,
}

impl Use {
    fn conflicts_with(self, other: Use) -> bool {
        self.max(other) == Use::Write || (self.max(other) == Use::Lock && self.min(other) > Use::Read)
    }
}

impl Span {
    fn meets(&self, other: &Span) -> bool {
        let is_beside = (self.table, self.index) == (other.table, other.index);
        is_beside && self.cells.start < other.cells.end && other.cells.start < self.cells.end
    }
}

fn meet(ours: &[Span], theirs: &[Span]) -> bool {
    ours.iter().any(|one| theirs.iter().any(|other| one.meets(other)))
}

impl Footprint {
    /// One for each statement. `database` has the initial rows, and `is_serializable` says whether any may run at that level.
    pub fn of_all(database: &Database, statements: &[&Statement], is_serializable: bool) -> Vec<Footprint> {
        let layout = Layout::new(database, statements);
        // What one statement deletes or moves widens the others' footprints, until none grows.
        let mut footprints = vec![Footprint::default(); statements.len()];
        loop {
            let survey = Survey::new(database.schema(), &layout, &footprints, is_serializable);
            let wider: Vec<_> =
                statements.iter().enumerate().map(|(number, it)| survey.footprint(number, it)).collect();
            if wider == footprints {
                return footprints;
            }
            footprints = wider;
        }
    }

    pub fn add(&mut self, other: &Footprint) {
        other.rows.iter().for_each(|(row, used)| self.touch(*row, *used));
        for (ours, theirs) in
            [(&mut self.scans, &other.scans), (&mut self.writes, &other.writes), (&mut self.removals, &other.removals)]
        {
            let new = Vec::from_iter(theirs.iter().filter(|span| !ours.contains(span)).cloned());
            ours.extend(new);
        }
        self.generates.extend(&other.generates);
        self.advances.extend(&other.advances);
    }

    pub fn conflicts_with(&self, other: &Footprint) -> bool {
        let takes_key = |one: &Footprint, other: &Footprint| !one.generates.is_disjoint(&other.advances);
        self.rows.iter().any(|(row, ours)| other.rows.get(row).is_some_and(|theirs| ours.conflicts_with(*theirs)))
            || meet(&self.scans, &other.writes)
            || meet(&self.writes, &other.scans)
            || takes_key(self, other)
            || takes_key(other, self)
    }

    /// Whether it matters to this statement when InnoDB purges what the other has deleted.
    pub fn meets_removals(&self, other: &Footprint) -> bool {
        meet(&self.scans, &other.removals)
    }

    pub fn has_scans(&self) -> bool {
        !self.scans.is_empty()
    }

    pub fn has_several_rows(&self) -> bool {
        self.rows.len() > 1
    }

    fn touch(&mut self, row: (usize, usize), used: Use) {
        self.rows.entry(row).and_modify(|own| *own = used.max(*own)).or_insert(used);
    }
}
