//! Replicated logs as plain data: a row per server and a column per entry.
//!
//! A dashed entry is in memory, an outlined one is on disk, and a filled one is known to be committed. A quorum is a
//! vertical line with a dot on each member, in a gap between columns. Long uniform ranges are folded.

mod columns;
mod description;
mod marks;
mod quorums;
mod rows;
mod svg;

#[cfg(test)]
mod fixture;
#[cfg(test)]
mod tests;

pub use columns::{Column, Columns};
pub use description::{describe, told};
pub use quorums::{Handle, QuorumLine, Turn, ViolationMarker};
pub use rows::{Bar, BarStyle, Cell, EntryChange, EntryColour, Row};
pub use svg::write;

use super::text_metrics;
use faultline_sim::show::Logs;
use faultline_sim::time::Instant;
use faultline_sim::trace::NodeId;
use faultline_text::grouped;
use faultline_text::{Language, Text};

/// The input of a picture.
#[derive(Clone, Copy)]
pub struct Shown<'a> {
    pub logs: &'a Logs,
    /// The previous state, for animating newly committed entries.
    pub before: Option<&'a Logs>,
    pub name: &'a dyn Fn(NodeId) -> &'static str,
    pub now: Instant,
    pub language: Language,
}

/// The space available to a picture, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Room {
    pub width: f64,
    /// The row spacing.
    pub pitch: f64,
    /// The final number of entries, so that columns don't move during playback.
    pub entries: u32,
}

/// The minimum, default and maximum row spacing, in pixels.
const PITCH_MIN: f64 = 34.0;
const PITCH: f64 = 42.0;
const PITCH_MAX: f64 = 72.0;
/// The gap between rows, for the applied line and the new-entry markers.
const BETWEEN: f64 = 14.0;
/// The maximum height of an entry.
const HEIGHT_MAX: f64 = 44.0;
/// The margins for the indices above the rows and the quorum labels below.
const TOP: f64 = 28.0;
const FOOT: f64 = 18.0;
/// The most quorum labels. Room for all is always reserved, so that the picture's height is constant.
const HANDLES_MAX: usize = 4;
const HANDLE_PITCH: f64 = 20.0;
/// The vertical offset of everything from a lost entry on.
const VIOLATION_OFFSET: f64 = 6.0;
/// The narrowest picture that has room for full display names.
const FULL_NAMES_WIDTH_MIN: f64 = 440.0;

impl Room {
    /// Fits the rows to a height, or uses the default spacing without one.
    pub fn new(width: f64, height: Option<f64>, servers: usize, entries: u32) -> Room {
        let beside = TOP + FOOT + HANDLES_MAX as f64 * HANDLE_PITCH - BETWEEN;
        let pitch = height.map_or(PITCH, |height| (height - beside) / servers.max(1) as f64);
        Room { width, pitch: pitch.clamp(PITCH_MIN, PITCH_MAX).floor(), entries }
    }
}

/// The picture's geometry, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Frame {
    width: f64,
    pitch: f64,
    /// The height of an entry.
    height: f64,
    /// The width of a name plate, the centre of the epoch, and the left edge of the logs.
    plate: f64,
    epoch: f64,
    log: f64,
}

impl Frame {
    fn of(shown: &Shown, names: &[String], room: &Room) -> Frame {
        let plate = names.iter().map(|name| bold(name, 15.0) + 6.0).fold(30.0, f64::max);
        // Reserve two digits, so that nothing moves at epoch 10.
        let epoch = shown.logs.servers.iter().map(|server| bold(&server.epoch.name, 18.0)).fold(26.0, f64::max);
        let votes =
            shown.logs.quorums.iter().filter(|quorum| quorum.on == faultline_sim::show::QuorumOn::Epoch).count();
        Frame {
            width: room.width,
            pitch: room.pitch,
            height: (room.pitch - BETWEEN).min(HEIGHT_MAX),
            plate,
            epoch: plate + 5.0 + epoch / 2.0,
            // There is room for two election quorums by default.
            log: plate + epoch + 32.0 + quorums::VOTES_APART * votes.saturating_sub(2) as f64,
        }
    }

    /// The upper edge of a server's entries.
    fn top(&self, row: usize) -> f64 {
        TOP + row as f64 * self.pitch
    }

    fn middle(&self, row: usize) -> f64 {
        self.top(row) + self.height / 2.0
    }

    /// The y of the first quorum label.
    fn foot(&self, servers: usize) -> f64 {
        self.top(servers.saturating_sub(1)) + self.height + FOOT
    }
}

/// The width of bold text at a font size.
fn bold(words: &str, size: f64) -> f64 {
    text_metrics::width(words) / text_metrics::LABEL_PX * size * 1.1
}

/// A log index above its column.
#[derive(Clone, Debug, PartialEq)]
pub struct Index {
    pub x: f64,
    pub number: String,
    /// Whether it is the commit index.
    pub is_decided: bool,
}

/// Logs, laid out.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub width: f64,
    pub height: f64,
    pub columns: Columns,
    pub rows: Vec<Row>,
    pub indexes: Vec<Index>,
    pub combs: Vec<QuorumLine>,
    /// The violation marker for a lost committed entry.
    pub violation_marker: Option<ViolationMarker>,
    /// The position and text of the epoch column's heading.
    pub epochs: (f64, String),
    /// The name on each row.
    names: Vec<String>,
    frame: Frame,
}

impl Picture {
    /// Lays out the logs, calling servers by [`Shown::name`].
    pub fn of(shown: &Shown, room: &Room) -> Picture {
        Picture::named(shown, room, &|node| Text::same((shown.name)(node)))
    }

    /// Lays out the logs, calling servers by their display names. A narrow picture abbreviates them.
    pub fn named(shown: &Shown, room: &Room, name: &dyn Fn(NodeId) -> Text) -> Picture {
        let mut names = Vec::new();
        for server in &shown.logs.servers {
            let name = name(server.node);
            match text_metrics::abbreviated(&name) {
                Some(short) if room.width < FULL_NAMES_WIDTH_MIN => names.push(short),
                _ => names.push(name.in_language(shown.language).to_owned()),
            }
        }

        let frame = Frame::of(shown, &names, room);
        let lines = quorums::Lines::of(shown.logs);
        let columns = Columns::of(shown.logs, &lines.gaps, room.width - frame.log, &frame, room.entries);
        let (combs, marker) = lines.drawn(shown, &columns, &frame);
        let servers = shown.logs.servers.len();
        Picture {
            width: room.width,
            height: frame.foot(servers) + (HANDLES_MAX as f64 - 0.5) * HANDLE_PITCH,
            rows: (0..servers).map(|row| Row::of(shown, row, &columns, &frame)).collect(),
            indexes: indexes(shown.logs, &columns, &frame),
            combs,
            violation_marker: marker,
            columns,
            epochs: (frame.epoch, shown.logs.epochs.in_language(shown.language).to_owned()),
            names,
            frame,
        }
    }
}

/// The indices above the columns, by priority: the commit index, the last index, then any others that fit.
fn indexes(logs: &Logs, columns: &Columns, frame: &Frame) -> Vec<Index> {
    let decided = quorums::decided(logs);
    let mut taken: Vec<(f64, f64)> = Vec::new();
    let mut indexes = Vec::new();
    let first = columns.all.iter().filter(|column| Some(column.first) == decided);
    let last = columns.all.last().filter(|column| !column.is_folded());
    for column in first.chain(last).chain(&columns.all) {
        let number = grouped(column.first.into());
        let half = bold(&number, text_metrics::LABEL_PX) / 2.0;
        // A folded range's index is left-aligned.
        let middle = if column.is_folded() { half + 2.0 } else { column.width / 2.0 };
        let x = frame.log + column.x + middle;
        if taken.iter().all(|(other, wide)| (other - x).abs() > half + wide + 4.0) {
            taken.push((x, half));
            indexes.push(Index { x, number, is_decided: Some(column.first) == decided });
        }
    }
    indexes
}
