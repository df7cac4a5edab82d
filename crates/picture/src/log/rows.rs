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
    pub change: Vec<f64>,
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
    pub change: EntryChange,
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
    let numbers = column.first.max(server.snapshot + 1)..=column.last().min(last(server));
    if numbers.clone().any(|number| entry(server, number).is_some_and(|entry| entry.is_new)) {
        return EntryChange::Came;
    }

    let Some(before) = before else { return EntryChange::None };
    for number in numbers {
        let was_undecided = entry(before, number).is_some_and(|entry| entry.state != EntryState::Decided);
        if was_undecided && entry(server, number).is_some_and(|entry| entry.state == EntryState::Decided) {
            return EntryChange::Decided;
        }
    }
    EntryChange::None
}

/// A folded range shows its epoch once, at the start of a bar.
fn cell_words(server: &ServerLog, column: &Column, starts_bar: bool) -> String {
    match entry(server, column.first) {
        _ if column.is_mixed => String::new(),
        Some(entry) if !column.is_folded() => label(entry).to_owned(),
        Some(entry) if starts_bar => entry.epoch.name.clone(),
        _ => String::new(),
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

        let joined = bars.last_mut().filter(|bar| {
            let is_alike = bar.look == look && bar.change == changes && bar.is_torn == is_torn;
            is_alike && (bar.x + bar.width - x).abs() < 0.1
        });
        let words = cell_words(server, column, joined.is_none());
        let cell = Cell { x, width, words, is_folded: column.is_folded() };
        match joined {
            Some(bar) => {
                bar.width += width;
                bar.cells.push(cell);
            }
            None => bars.push(Bar { first: column.first, x, width, look, change: changes, is_torn, cells: vec![cell] }),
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
        let new_cells = bars.iter().filter(|bar| bar.change == EntryChange::Came).flat_map(|bar| &bar.cells);
        Row {
            name: (shown.name)(server.node),
            place: server.role,
            epoch: (EntryColour::Epoch(server.epoch.number), server.epoch.name.clone()),
            applied: applied(server, shown.logs, columns, frame, right),
            change: new_cells.map(|cell| cell.x + cell.width / 2.0).collect(),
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

    let mut lines = Vec::new();
    for (first, last, fall) in [(1, whole, 0.0), (whole + 1, server.applied, VIOLATION_OFFSET)] {
        if first > last {
            continue;
        }
        let Some(column) = columns.all.iter().find(|column| column.last() >= first) else { continue };
        let to = (frame.log + columns.right(last)).min(right);
        lines.push((frame.log + column.x + 1.0, to - 2.0, fall));
    }
    lines
}

fn left(ends: Instant, length: u64, now: Instant) -> f64 {
    let left = ends.as_micros().saturating_sub(now.as_micros());
    (left as f64 / length.max(1) as f64).clamp(0.0, 1.0)
}
