//! Quorum lines (*combs*): a vertical line with a dot (*tooth*) on each member, and a label (*handle*) below. They show
//! that any two majorities intersect. Each label has its own row, where no other line crosses it.

use super::columns::Columns;
use super::{Frame, HANDLE_PITCH, HANDLES_MAX, Shown, TOP, bold};
use crate::text_metrics::LABEL_PX;
use faultline_sim::show::{Logs, Quorum, QuorumOn};
use faultline_text::say;

/// The spacing of election quorums, and their distance from the logs.
pub(super) const VOTES_APART: f64 = 10.0;
const VOTES_BEFORE: f64 = 14.0;
/// The distance from a line to its label, and the clearance from other lines.
const TO_WORDS: f64 = 12.0;
const CLEAR: f64 = 6.0;

/// A quorum line.
#[derive(Clone, Debug, PartialEq)]
pub struct QuorumLine {
    pub x: f64,
    /// The y of each member's dot.
    pub teeth: Vec<f64>,
    pub decides: bool,
    pub handle: Handle,
}

/// The violation marker for a lost committed entry.
#[derive(Clone, Debug, PartialEq)]
pub struct ViolationMarker {
    pub x: f64,
    pub top: f64,
    pub handle: Handle,
}

/// The label at the end of a line.
#[derive(Clone, Debug, PartialEq)]
pub struct Handle {
    pub words: String,
    pub turn: Turn,
    /// Its left edge and width.
    pub x: f64,
    pub width: f64,
    /// Its vertical centre.
    pub y: f64,
}

/// The side of its line that a label is on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    Right,
    Left,
    /// Below the end of the line.
    Under,
}

/// The highest committed index.
pub(super) fn decided(logs: &Logs) -> Option<u32> {
    let entries = logs.quorums.iter().filter_map(|quorum| match quorum.on {
        QuorumOn::Entry(entry) if quorum.decides => Some(entry),
        _ => None,
    });
    entries.max()
}

/// The quorum lines and the violation marker, before layout.
pub(super) struct Lines<'a> {
    /// Each with the index of its gap. Election quorums have none.
    quorums: Vec<(&'a Quorum, Option<usize>)>,
    /// The lost entry and the index of its gap.
    violation_marker: Option<(u32, usize)>,
    /// The log indices that are followed by a gap.
    pub gaps: Vec<u32>,
}

impl Lines<'_> {
    pub fn of(logs: &Logs) -> Lines<'_> {
        let mut gaps = Vec::new();
        let mut quorums = Vec::new();
        for quorum in logs.quorums.iter().take(HANDLES_MAX - usize::from(logs.broken.is_some())) {
            match quorum.on {
                QuorumOn::Epoch => quorums.push((quorum, None)),
                QuorumOn::Entry(entry) => {
                    quorums.push((quorum, Some(gaps.len())));
                    gaps.push(entry);
                }
            }
        }

        let mut violation_marker = None;
        if let Some(lost) = logs.broken {
            violation_marker = Some((lost, gaps.len()));
            gaps.push(lost.saturating_sub(1));
        }
        Lines { quorums, violation_marker, gaps }
    }

    pub fn drawn(&self, shown: &Shown, columns: &Columns, frame: &Frame) -> (Vec<QuorumLine>, Option<ViolationMarker>) {
        let mut votes = 0.0;
        let mut place = |gap: Option<usize>| match gap.and_then(|gap| columns.gaps.get(gap)) {
            Some(x) => frame.log + x,
            None => {
                votes += 1.0;
                frame.log - VOTES_BEFORE - VOTES_APART * (votes - 1.0)
            }
        };

        let mut lines: Vec<(f64, String)> = Vec::new();
        for &(quorum, gap) in &self.quorums {
            lines.push((place(gap), quorum.text.in_language(shown.language).to_owned()));
        }
        if let Some((lost, gap)) = self.violation_marker {
            let words = say!("entry {lost} is lost", "日志 {lost} 丢失");
            lines.push((place(Some(gap)), words.in_language(shown.language).to_owned()));
        }

        let servers = &shown.logs.servers;
        let mut handles = handles(&lines, frame.width, frame.foot(servers.len())).into_iter();
        let mut combs = Vec::new();
        for (((quorum, _), (x, _)), handle) in self.quorums.iter().zip(&lines).zip(handles.by_ref()) {
            let members = (0..servers.len()).filter(|row| quorum.servers.contains(&servers[*row].node));
            let teeth = members.map(|row| frame.middle(row)).collect();
            combs.push(QuorumLine { x: *x, teeth, decides: quorum.decides, handle });
        }

        let marker = self.violation_marker.and(lines.last()).zip(handles.next());
        (combs, marker.map(|((x, _), handle)| ViolationMarker { x: *x, top: TOP - 8.0, handle }))
    }
}

/// Places the labels of lines, one per row from `first` down. Each row takes the rightmost label that fits between the
/// remaining lines.
fn handles(lines: &[(f64, String)], room: f64, first: f64) -> Vec<Handle> {
    let width = |line: usize| bold(&lines[line].1, LABEL_PX);
    let mut rest: Vec<usize> = (0..lines.len()).collect();
    faultline_sim::sorted::sort_by(&mut rest, |one, other| lines[*one].0.total_cmp(&lines[*other].0));
    let mut handles: Vec<(usize, Handle)> = Vec::new();
    while !rest.is_empty() {
        let last = rest.len() - 1;
        let fitting = (0..=last).rev().find_map(|index| {
            let from = index.checked_sub(1).map_or(0.0, |before| lines[rest[before]].0 + CLEAR);
            let to = rest.get(index + 1).map_or(room, |after| lines[*after].0 - CLEAR);
            let (turn, x) = fit(lines[rest[index]].0, width(rest[index]), (from, to))?;
            Some((index, turn, x))
        });
        let (index, turn, x) = fitting.unwrap_or_else(|| {
            // No label fits: draw this one with a halo, over the remaining lines.
            (last, Turn::Under, (room - width(rest[last])).max(0.0))
        });

        let line = rest.remove(index);
        let y = first + handles.len() as f64 * HANDLE_PITCH;
        handles.push((line, Handle { words: lines[line].1.clone(), turn, x, width: width(line), y }));
    }
    faultline_sim::sorted::sort_by_key(&mut handles, |(line, _)| *line);
    handles.into_iter().map(|(_, handle)| handle).collect()
}

/// The side and the left edge of the label of a line at `x`, if it fits between two positions.
fn fit(x: f64, width: f64, (from, to): (f64, f64)) -> Option<(Turn, f64)> {
    if x + TO_WORDS + width <= to {
        Some((Turn::Right, x + TO_WORDS))
    } else if x - TO_WORDS - width >= from {
        Some((Turn::Left, x - TO_WORDS - width))
    } else if width <= to - from {
        Some((Turn::Under, (x - width / 2.0).max(from).min(to - width)))
    } else {
        None
    }
}
