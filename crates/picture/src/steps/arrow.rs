//! A row's arrow: a dot at each sender, and a head or a cross at each receiver.

use super::{Grid, Strip};
use crate::colour::{filled, stroked};
use crate::flow::Area;
use crate::path::Path;
use crate::svg;
use faultline_figure::outline::{Arrow, Leg, Lifeline};
use faultline_figure::ownership::Colour;

/// Half the height of an arrow with its head.
pub(super) const REACH_PX: f64 = 5.0;
const HEAD_PX: f64 = 9.0;
const DOT_PX: f64 = 3.0;
/// A head stops at the edge of a band's bar.
const CLEARANCE_PX: f64 = 4.0;
/// How far the arrow of a message to the sender's own column reaches out.
const LOOP_PX: f64 = 22.0;

/// +1 if a receiver is reached from the left, and otherwise -1.
fn direction(arrow: &Arrow, to: usize) -> f64 {
    if arrow.from.iter().any(|from| *from < to) { 1.0 } else { -1.0 }
}

/// Where a message waits between the row that sends it and the row in which it ends: between two columns, about half way.
pub(super) fn waiting_point(grid: &Grid, arrow: &Arrow, to: usize) -> f64 {
    let direction = direction(arrow, to);
    let column = match arrow.from[..] {
        [from] if arrow.to.len() == 1 => (from + to + usize::from(from < to)) / 2,
        _ => to,
    };
    // A partition's wall is at the column's edge, between the two lanes. The first is on the sender's side.
    let distance = (grid.pitch / 8.0).round().max(2.0 * DOT_PX);
    let offset = if arrow.lane == 0 { distance } else { -distance };
    grid.x(column) - direction * (grid.width(column) / 2.0 + offset)
}

/// The left and right ends of what is drawn.
pub(super) fn extent(grid: &Grid, arrow: &Arrow) -> (f64, f64) {
    let senders = arrow.from.iter().map(|from| grid.x(*from));
    let receivers = arrow.to.iter().map(|to| grid.x(*to));
    let waiting = arrow.to.iter().map(|to| waiting_point(grid, arrow, *to));
    let points: Vec<f64> = match arrow.leg {
        Leg::Departure => senders.chain(waiting).collect(),
        Leg::Arrival => waiting.chain(receivers).collect(),
        _ if arrow.from == arrow.to && arrow.to.len() == 1 => receivers.flat_map(|x| [x, x + LOOP_PX]).collect(),
        _ => senders.chain(receivers).collect(),
    };
    points.iter().fold((f64::MAX, f64::MIN), |(left, right), x| (left.min(*x), right.max(*x)))
}

/// A broadcast's lost messages have a line of their own if the others would seem to pass through their crosses.
pub(super) fn lines(arrow: &Arrow) -> Vec<Arrow> {
    let (lost, reached): (Vec<usize>, Vec<usize>) = arrow.to.iter().partition(|to| arrow.lost.contains(to));
    let is_passed = |column: &usize| {
        arrow.from.iter().any(|from| reached.iter().any(|to| from.min(to) < column && column < from.max(to)))
    };
    let groups = if lost.iter().any(is_passed) { vec![reached, lost] } else { vec![arrow.to.clone()] };

    let mut lines = Vec::new();
    for receivers in groups {
        let mut line = arrow.clone();
        line.to = receivers;
        lines.push(line);
    }
    lines
}

/// Where a partition stops the message to a column.
fn wall(grid: &Grid, arrow: &Arrow, to: usize, lifelines: &[Lifeline]) -> Option<f64> {
    let [from] = arrow.from[..] else { return None };
    let column = (from.min(to)..from.max(to)).find(|column| lifelines[*column].has_wall)?;
    (arrow.leg == Leg::Whole && arrow.lost.contains(&to)).then(|| grid.edges[column + 1])
}

pub(super) fn draw(
    strip: &mut Strip,
    grid: &Grid,
    (arrow, lifelines): (&Arrow, &[Lifeline]),
    (tone, colour): (&str, Option<Colour>),
    y: f64,
) {
    let (left, right) = extent(grid, arrow);
    let mut ends = (left, right);
    let mut tips = Path::default();
    let mut rings = Path::default();
    let mut crosses = Path::default();

    if arrow.leg != Leg::Arrival {
        for &from in &arrow.from {
            tips.circle(grid.x(from), y, DOT_PX);
        }
    }

    for &to in &arrow.to {
        let direction = direction(arrow, to);
        let wall = wall(grid, arrow, to, lifelines);
        let x = wall.unwrap_or(grid.x(to)) - direction * CLEARANCE_PX;
        if let Some(wall) = wall {
            // The rest of its way shows whom it was for.
            let mut rest = Path::default();
            rest.stroke((wall + direction * CLEARANCE_PX, y), (grid.x(to), y));
            svg::path(&mut strip.svg, "stem dead", rest);
        }
        if matches!(arrow.leg, Leg::Departure | Leg::Arrival) {
            rings.circle(waiting_point(grid, arrow, to), y, DOT_PX);
        }
        if arrow.leg == Leg::Departure {
            continue;
        }

        let base = x - direction * HEAD_PX;
        if arrow.lost.contains(&to) {
            crosses.stroke((base, y - 4.5), (x, y + 4.5)).stroke((base, y + 4.5), (x, y - 4.5));
        } else {
            tips.outline(&[(x, y), (base, y - 4.0), (base, y + 4.0)]);
        }
        if direction > 0.0 && arrow.from.iter().any(|from| *from > to) && !arrow.lost.contains(&to) {
            let x = grid.x(to) + CLEARANCE_PX;
            tips.outline(&[(x, y), (x + HEAD_PX, y - 4.0), (x + HEAD_PX, y + 4.0)]);
        }
        if grid.x(to) == left && direction < 0.0 {
            ends.0 = base;
        } else if grid.x(to) == right && direction > 0.0 {
            ends.1 = base;
        }
    }

    let mut shaft = Path::default();
    shaft.stroke((ends.0, y), (ends.1, y));
    let parts = [
        (stroked(&format!("arrow {tone} shaft"), colour), shaft),
        (filled(&format!("arrow {tone} tip"), colour), tips),
        (stroked(&format!("arrow {tone} waits"), colour), rings),
        (format!("arrow {tone} cross"), crosses),
    ];
    for (class, path) in parts {
        if !path.is_empty() {
            svg::path(&mut strip.svg, &class, path);
        }
    }
    strip.boxes.push(Area { x: left, y: y - REACH_PX, width: right - left, height: 2.0 * REACH_PX });
}
