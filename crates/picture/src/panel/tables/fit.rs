//! Which lanes, indexes and records are shown if not all fit: those where something happens.

use crate::flow::Area;
use crate::panel::canvas::{Canvas, MUTED, STRONG};
use faultline_sim::show::{IndexRecord, LockMark, TableIndex, Tables};
use std::ops::Range;

/// The widths of a record.
const NARROWEST_PX: f64 = 46.0;
const USUAL_PX: f64 = 72.0;
const WIDEST_PX: f64 = 190.0;
/// A gap that can be locked has room for a word.
const GAP_PX: f64 = 32.0;
/// One whose holder waits to insert into it has room for two.
pub(super) const WIDE_GAP_PX: f64 = 62.0;
/// One that nobody has locked, in an index that has the whole width.
const FREE_GAP_PX: f64 = 22.0;
const SPACE_PX: f64 = 4.0;
const BETWEEN_INDEXES_PX: f64 = 14.0;
/// The weight of a lock that a transaction waits for.
const WAITING: u8 = 3;

/// An index in its place.
pub(super) struct Shown<'a> {
    pub index: &'a TableIndex,
    pub records: Range<usize>,
    pub x: f64,
    pub record_px: f64,
    pub gap_px: f64,
    pub locked_gap_px: f64,
}

impl<'a> Shown<'a> {
    fn whole(index: &'a TableIndex, record_px: f64) -> Shown<'a> {
        let gaps = index.records.iter().flat_map(|record| &record.claims).map(|claim| &claim.gap);
        let gap_px = match &index.end {
            Some(end) if gaps.chain(end).any(|lock| *lock > Some(LockMark::WantsToInsert)) => WIDE_GAP_PX,
            Some(_) => GAP_PX,
            None => SPACE_PX,
        };
        Shown { index, records: 0..index.records.len(), x: 0.0, record_px, gap_px, locked_gap_px: gap_px }
    }

    /// An index that has the whole width. Its locked gaps take what the records leave.
    pub fn alone(canvas: &Canvas, index: &'a TableIndex, x: f64, room: f64) -> Shown<'a> {
        let mut shown = Shown { x, ..Shown::whole(index, record_width(canvas, index)) };
        shown.gap_px = shown.gap_px.min(FREE_GAP_PX);
        let reserved = (shown.locked_gap_px - shown.gap_px) * shown.locked_gaps() as f64;
        shown.shrink(room - reserved.min(room / 2.0));

        let spare = room - shown.width();
        match shown.locked_gaps() {
            0 => shown.record_px = (shown.record_px + spare / shown.records.len().max(1) as f64).min(WIDEST_PX).floor(),
            count => shown.locked_gap_px += (spare / count as f64).floor(),
        }
        shown
    }

    /// Each lane's lock on the gap before this position.
    pub(crate) fn gap_locks(&self, position: usize) -> Vec<Option<LockMark>> {
        match self.index.records.get(position) {
            Some(record) => record.claims.iter().map(|claim| claim.gap).collect(),
            None => self.index.end.clone().unwrap_or_default(),
        }
    }

    pub fn is_locked(&self, position: usize) -> bool {
        self.gap_locks(position).iter().any(Option::is_some)
    }

    fn locked_gaps(&self) -> usize {
        (self.records.start..=self.records.end).filter(|position| self.is_locked(*position)).count()
    }

    /// Each record follows its gap, and a last gap ends the row. An empty table has room for its name.
    pub fn width(&self) -> f64 {
        let widened = self.locked_gaps() as f64 * (self.locked_gap_px - self.gap_px);
        (self.records.len() as f64 * (self.gap_px + self.record_px) + self.gap_px + widened).max(2.0 * NARROWEST_PX)
    }

    /// Narrows the records, and then leaves out those that are furthest from the busiest.
    fn shrink(&mut self, room: f64) {
        let records = &self.index.records;
        let room = room - self.gap_px;
        let count = ((room / (NARROWEST_PX + self.gap_px)) as usize).clamp(1, records.len().max(1));
        let at_end = self.index.end.iter().flatten().map(|lock| weight(*lock)).max().unwrap_or(0);
        let busiest = (0..records.len()).rev().max_by_key(|at| activity(&records[*at])).unwrap_or(0);
        let centre = if records.get(busiest).is_some_and(|it| activity(it) < at_end) { records.len() } else { busiest };
        let first = centre.saturating_sub(count / 2).min(records.len().saturating_sub(count));
        self.records = first..records.len().min(first + count);
        self.record_px = self.record_px.min((room / count as f64 - self.gap_px).floor());
    }
}

fn weight(lock: Option<LockMark>) -> u8 {
    lock.map_or(0, |lock| if lock.is_waiting() { WAITING } else { 2 })
}

fn activity(record: &IndexRecord) -> u8 {
    let weights =
        record.claims.iter().map(|claim| weight(claim.record).max(weight(claim.gap)).max(claim.differs.into()));
    weights.max().unwrap_or(0)
}

/// The indices of the lanes, in order. Those of a deadlock come first, then waiters, then other open transactions.
pub(super) fn lanes(tables: &Tables, room: usize) -> Vec<usize> {
    let mut lanes: Vec<usize> = (0..tables.lanes.len()).collect();
    let rank = |lane: usize| {
        (tables.deadlock.contains(&(lane as u8)), !tables.lanes[lane].waits_for.is_empty(), tables.lanes[lane].is_open)
    };
    while lanes.len() > room
        && let Some(least) = (0..lanes.len()).rev().min_by_key(|at| rank(lanes[*at]))
    {
        lanes.remove(least);
    }
    lanes
}

fn busyness(index: &TableIndex) -> Option<u8> {
    index.records.iter().map(activity).chain(index.end.iter().flatten().map(|it| weight(*it))).max()
}

pub(super) fn has_wait(index: &TableIndex) -> bool {
    busyness(index) == Some(WAITING)
}

/// At most so many indexes, in their order. One that is empty and unlocked is left out, unless it is the only one.
pub(super) fn busiest(tables: &Tables, count: usize) -> Vec<&TableIndex> {
    let mut all: Vec<_> = tables.indexes.iter().collect();
    let interest = |index: &TableIndex| (busyness(index).unwrap_or(0), !index.records.is_empty());
    let count = all.iter().filter(|index| interest(index) > (0, false)).count().clamp(1, count);
    while all.len() > count
        && let Some(idlest) = (0..all.len()).rev().min_by_key(|at| interest(all[*at]))
    {
        all.remove(idlest);
    }
    all
}

fn record_width(canvas: &Canvas, index: &TableIndex) -> f64 {
    let mut widest = NARROWEST_PX;
    for record in &index.records {
        let mut needed = canvas.width(STRONG, &record.key).max(canvas.width(MUTED, &record.value));
        for seen in record.claims.iter().filter_map(|claim| claim.sees.as_ref()) {
            needed = needed.max(canvas.width(MUTED, seen) + 14.0);
        }
        widest = widest.max(needed + 10.0);
    }
    widest.min(WIDEST_PX).ceil()
}

fn total_width(all: &[Shown], width: &dyn Fn(&Shown) -> f64) -> f64 {
    all.iter().map(|shown| width(shown) + BETWEEN_INDEXES_PX).sum::<f64>() - BETWEEN_INDEXES_PX
}

/// Whether all their records fit, if those are narrow.
fn fits(all: &[Shown], room: f64) -> bool {
    total_width(all, &|shown| Shown::whole(shown.index, NARROWEST_PX + 8.0).width()) <= room
}

/// A deadlock across indexes needs them all, if only with their busiest records.
fn are_needed(all: &[Shown], room: f64) -> bool {
    all.iter().all(|shown| has_wait(shown.index))
        && total_width(all, &|shown| shown.record_px + 2.0 * shown.gap_px) <= room
}

/// Side by side.
pub(super) fn indexes<'a>(canvas: &Canvas, tables: &'a Tables, area: Area) -> Vec<Shown<'a>> {
    let mut all: Vec<Shown> =
        tables.indexes.iter().map(|index| Shown::whole(index, record_width(canvas, index).max(USUAL_PX))).collect();
    while all.len() > 1 && !fits(&all, area.width) && !are_needed(&all, area.width) {
        let idlest = (0..all.len()).rev().min_by_key(|at| busyness(all[*at].index).unwrap_or(0));
        all.remove(idlest.unwrap_or(0));
    }

    let surplus = total_width(&all, &|it| it.width()) - area.width;
    let count = all.iter().map(|it| it.records.len()).sum::<usize>();
    let mut x = area.x;
    let is_abridged = all.len() == 1 || !fits(&all, area.width);
    let share = (area.width + BETWEEN_INDEXES_PX) / all.len() as f64 - BETWEEN_INDEXES_PX;
    for shown in &mut all {
        if is_abridged {
            shown.shrink(share);
        } else if surplus > 0.0 {
            shown.record_px = (shown.record_px - surplus / count.max(1) as f64).floor().max(NARROWEST_PX);
        }
        shown.x = x;
        x += shown.width() + BETWEEN_INDEXES_PX;
    }
    all
}
