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
    let on = |quorum: &Quorum| if let QuorumOn::Entry(entry) = quorum.on { Some(entry) } else { None };
    logs.quorums.iter().filter(|quorum| quorum.decides).filter_map(on).max()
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
        let mut gap = |after: u32| {
            gaps.push(after);
            gaps.len() - 1
        };
        let shown = logs.quorums.iter().take(HANDLES_MAX - usize::from(logs.broken.is_some()));
        let quorums = shown.map(|quorum| match quorum.on {
            QuorumOn::Epoch => (quorum, None),
            QuorumOn::Entry(entry) => (quorum, Some(gap(entry))),
        });
        let quorums = quorums.collect();
        let violation_marker = logs.broken.map(|lost| (lost, gap(lost.saturating_sub(1))));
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
        let said = |quorum: &Quorum| quorum.says.in_language(shown.language).to_owned();
        let mut lines: Vec<(f64, String)> =
            self.quorums.iter().map(|(quorum, gap)| (place(*gap), said(quorum))).collect();
        lines.extend(self.violation_marker.map(|(lost, gap)| {
            let words = say!("entry {lost} is lost", "日志 {lost} 丢失");
            (place(Some(gap)), words.in_language(shown.language).to_owned())
        }));
        let servers = &shown.logs.servers;
        let mut handles = handles(&lines, frame.width, frame.foot(servers.len())).into_iter();
        let combs = self.quorums.iter().zip(&lines).zip(handles.by_ref()).map(|(((quorum, _), (x, _)), handle)| {
            let has = |row: &usize| quorum.servers.contains(&servers[*row].node);
            let teeth = (0..servers.len()).filter(has).map(|row| frame.middle(row)).collect();
            QuorumLine { x: *x, teeth, decides: quorum.decides, handle }
        });
        let combs = combs.collect();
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
        let beside = |index: usize| {
            let before = index.checked_sub(1).map_or(0.0, |before| lines[rest[before]].0 + CLEAR);
            let after = rest.get(index + 1).map_or(room, |after| lines[*after].0 - CLEAR);
            (before, after)
        };
        let fits = |index: usize| {
            let (from, to) = beside(index);
            let x = lines[rest[index]].0;
            let width = width(rest[index]);
            match () {
                () if x + TO_WORDS + width <= to => Some((index, Turn::Right, x + TO_WORDS)),
                () if x - TO_WORDS - width >= from => Some((index, Turn::Left, x - TO_WORDS - width)),
                () if width <= to - from => Some((index, Turn::Under, (x - width / 2.0).max(from).min(to - width))),
                () => None,
            }
        };
        let last = rest.len() - 1;
        let (index, turn, x) = (0..=last).rev().find_map(fits).unwrap_or_else(|| {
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
