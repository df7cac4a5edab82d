//! Log rows, one per server. Adjacent entries that look alike are merged into a bar.

use super::columns::{Column, Columns, label, last};
use super::{Frame, Shown, VIOLATION_OFFSET};
use faultline_sim::show::{EntryState, LogEntry, Logs, ServerLog, ServerRole};
use faultline_sim::time::Instant;
use faultline_text::grouped;

/// A server's row. Positions are in pixels from the picture's top left corner.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub name: &'static str,
    pub place: ServerRole,
    /// Its current epoch.
    pub epoch: (EntryColour, String),
    pub bars: Vec<Bar>,
    /// The lines under its applied entries: start, end and vertical offset.
    pub applied: Vec<(f64, f64, f64)>,
    /// The positions of its new entries.
    #[doc(alias = "change")]
    pub news: Vec<f64>,
    /// The position and text of its last index, if that is in a folded range.
    pub end: Option<(f64, String)>,
    /// The remaining fraction of its lease.
    pub lease: Option<f64>,
    /// The upper edge of its entries.
    pub top: f64,
}

/// Adjacent entries that look alike.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub first: u32,
    pub x: f64,
    pub width: f64,
    pub look: BarStyle,
    /// The change.
    #[doc(alias = "change")]
    pub news: EntryChange,
    /// Whether it is at or after a lost entry.
    pub is_torn: bool,
    pub cells: Vec<Cell>,
}

/// How a bar looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarStyle {
    Snapshot,
    Entries(EntryColour, EntryState),
}

/// The colour of an entry or epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryColour {
    /// The colour of this epoch.
    Epoch(u32),
    /// Neutral, for several epochs.
    Mixed,
}

/// The change to some entries in this step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryChange {
    None,
    Came,
    Decided,
}

/// A column of a bar, with its label.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    pub x: f64,
    pub width: f64,
    pub words: String,
    pub is_folded: bool,
}

/// The entry at an index, unless it is missing or compacted into a snapshot.
fn entry(server: &ServerLog, number: u32) -> Option<&LogEntry> {
    let index = number.checked_sub(server.snapshot + 1)?;
    server.entries.get(index as usize)?.as_ref()
}

/// A server's look in a column, and the fraction of the column that it fills.
fn look(server: &ServerLog, column: &Column) -> Option<(BarStyle, f64)> {
    if column.last() <= server.snapshot {
        return Some((BarStyle::Snapshot, 1.0));
    }
    if !column.is_mixed {
        let entry = entry(server, column.first)?;
        return Some((BarStyle::Entries(EntryColour::Epoch(entry.epoch.number), entry.state), 1.0));
    }
    let certain = (column.first..=column.last()).filter_map(|number| entry(server, number)).map(|entry| entry.state);
    let share = if last(server) < column.last() { 0.5 } else { 1.0 };
    match certain.min() {
        Some(state) => Some((BarStyle::Entries(EntryColour::Mixed, state), share)),
        None => (column.first <= server.snapshot).then_some((BarStyle::Snapshot, share)),
    }
}

/// The change to a column's entries in this step.
fn change(server: &ServerLog, before: Option<&ServerLog>, column: &Column) -> EntryChange {
    let numbers = || column.first.max(server.snapshot + 1)..=column.last().min(last(server));
    let decided = |number: &u32| {
        let is_decided = |entry: Option<&LogEntry>| entry.map(|entry| entry.state == EntryState::Decided);
        let was = before.and_then(|before| is_decided(entry(before, *number)));
        was == Some(false) && is_decided(entry(server, *number)) == Some(true)
    };
    match () {
        () if numbers().any(|number| entry(server, number).is_some_and(|entry| entry.is_new)) => EntryChange::Came,
        () if before.is_some() && numbers().any(|number| decided(&number)) => EntryChange::Decided,
        () => EntryChange::None,
    }
}

fn bars(server: &ServerLog, logs: &Logs, before: Option<&ServerLog>, columns: &Columns, from: f64) -> Vec<Bar> {
    let mut bars: Vec<Bar> = Vec::new();
    for column in &columns.all {
        let Some((look, share)) = look(server, column) else { continue };
        let changes = change(server, before, column);
        let is_torn = logs.broken.is_some_and(|broken| column.first >= broken);
        let x = from + column.x;
        let width = column.width * share;
        let joins = |bar: &&mut Bar| {
            let is_alike = bar.look == look && bar.news == changes && bar.is_torn == is_torn;
            is_alike && (bar.x + bar.width - x).abs() < 0.1
        };
        let own = entry(server, column.first).filter(|_| !column.is_mixed);
        let cell = |is_first: bool| Cell {
            x,
            width,
            words: match own {
                // A folded range shows its epoch once.
                Some(entry) if column.is_folded() && is_first => entry.epoch.name.clone(),
                Some(entry) if !column.is_folded() => label(entry).to_owned(),
                _ => String::new(),
            },
            is_folded: column.is_folded(),
        };
        match bars.last_mut().filter(joins) {
            Some(bar) => {
                bar.width += width;
                bar.cells.push(cell(false));
            }
            None => {
                bars.push(Bar { first: column.first, x, width, look, news: changes, is_torn, cells: vec![cell(true)] })
            }
        }
    }
    bars
}

impl Row {
    pub(super) fn of(shown: &Shown, row: usize, columns: &Columns, frame: &Frame) -> Row {
        let server = &shown.logs.servers[row];
        let before = shown.before.and_then(|before| before.servers.iter().find(|other| other.node == server.node));
        let bars = bars(server, shown.logs, before, columns, frame.log);
        let right = bars.last().map_or(frame.log, |bar| bar.x + bar.width);
        let ends_in = columns.all.iter().find(|column| (column.first..=column.last()).contains(&last(server)));
        let change = |bar: &&Bar| bar.news == EntryChange::Came;
        Row {
            name: (shown.name)(server.node),
            place: server.place,
            epoch: (EntryColour::Epoch(server.epoch.number), server.epoch.name.clone()),
            applied: applied(server, shown.logs, columns, frame, right),
            news: bars.iter().filter(change).flat_map(|bar| &bar.cells).map(|cell| cell.x + cell.width / 2.0).collect(),
            end: ends_in.filter(|column| column.is_folded()).map(|_| (right + 4.0, grouped(last(server).into()))),
            lease: server.lease.map(|lease| left(lease.ends, lease.length.as_micros(), shown.now)),
            top: frame.top(row),
            bars,
        }
    }
}

/// The lines under a server's applied entries, offset from a lost entry on.
fn applied(server: &ServerLog, logs: &Logs, columns: &Columns, frame: &Frame, right: f64) -> Vec<(f64, f64, f64)> {
    let lost = logs.broken.filter(|broken| *broken <= server.applied);
    let whole = lost.map_or(server.applied, |lost| lost.saturating_sub(1));
    let parts = [(1, whole, 0.0), (whole + 1, server.applied, VIOLATION_OFFSET)];
    let parts = parts.into_iter().filter(|(first, last, _)| first <= last);
    let line = parts.filter_map(|(first, last, fall)| {
        let from = columns.all.iter().find(|column| column.last() >= first)?.x;
        let to = (frame.log + columns.right(last)).min(right);
        Some((frame.log + from + 1.0, to - 2.0, fall))
    });
    line.collect()
}

fn left(ends: Instant, length: u64, now: Instant) -> f64 {
    let left = ends.as_micros().saturating_sub(now.as_micros());
    (left as f64 / length.max(1) as f64).clamp(0.0, 1.0)
}
