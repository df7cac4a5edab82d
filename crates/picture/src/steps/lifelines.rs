//! The vertical marks behind a row: lifelines, their bands, partitions, and messages in flight.

use super::Grid;
use crate::colour::filled;
use crate::flow::Area;
use crate::path::Path;
use crate::svg;
use faultline_figure::outline::Lifeline;
use faultline_protocol::card::BandKind;
use faultline_sim::recorder::Status;

const BAR_PX: f64 = 6.0;
const ZIGZAG_PX: f64 = 8.0;

/// The class of a band's bar and of its label.
pub(super) fn class(kind: BandKind) -> &'static str {
    match kind {
        BandKind::Value => "value",
        BandKind::Held => "held",
        BandKind::Leader => "leader",
        BandKind::Waiting => "waiting",
        BandKind::FalseBelief => "belief",
        BandKind::Wrong => "wrong",
    }
}

/// Draws the state of the columns between two heights. `flights` are the positions of the messages in flight.
pub(super) fn draw(text: &mut String, grid: &Grid, lifelines: &[Lifeline], flights: &[f64], (top, bottom): (f64, f64)) {
    let mut running = Path::default();
    let mut down = Path::default();
    let mut walls = Path::default();
    let mut bars = String::new();

    for (column, Lifeline { status, band, has_wall, .. }) in lifelines.iter().enumerate() {
        let x = grid.x(column);
        let line = if *status == Status::Down { &mut down } else { &mut running };
        line.stroke((x, top), (x, bottom));
        if *has_wall {
            zigzag(&mut walls, grid.edges[column + 1], top, bottom);
        }

        // A stored value is named where it changes, and needs no bar.
        let kind = band.filter(|kind| *kind != BandKind::Value && *status != Status::Down);
        if let Some(kind) = kind.filter(|kind| *kind != BandKind::FalseBelief) {
            let area = Area { x: x - BAR_PX / 2.0, y: top, width: BAR_PX, height: bottom - top };
            let colour = if kind == BandKind::Held { grid.colours[column] } else { None };
            svg::rect(&mut bars, &filled(&format!("activation {}", class(kind)), colour), area, 0.0);
        }

        let outline = match kind {
            Some(kind @ BandKind::FalseBelief) => class(kind),
            None if *status == Status::Paused => "border",
            _ => continue,
        };
        let mut sides = Path::default();
        for side in [x - BAR_PX / 2.0, x + BAR_PX / 2.0] {
            sides.stroke((side, top), (side, bottom));
        }
        svg::path(&mut bars, outline, sides);
    }

    let mut flying = Path::default();
    for x in flights {
        flying.stroke((*x, top), (*x, bottom));
    }
    for (class, path) in [("stem", running), ("stem dead", down), ("partition", walls), ("flight", flying)] {
        if !path.is_empty() {
            svg::path(text, class, path);
        }
    }
    text.push_str(&bars);
}

/// The lifelines of columns with these edges, at which nothing has happened yet.
pub(crate) fn idle(text: &mut String, edges: &[f64], height: f64) {
    let mut lines = Path::default();
    for column in edges.windows(2) {
        let x = f64::midpoint(column[0], column[1]).floor() + 0.5;
        lines.stroke((x, 0.0), (x, height));
    }
    if !lines.is_empty() {
        svg::path(text, "stem", lines);
    }
}

/// It begins and ends on its axis, so that those of consecutive rows join.
fn zigzag(path: &mut Path, x: f64, top: f64, bottom: f64) {
    let periods = ((bottom - top) / (2.0 * ZIGZAG_PX)).round().max(1.0);
    let period = (bottom - top) / periods;
    path.to(x, top);
    for number in 0..periods as u32 {
        let y = top + f64::from(number) * period;
        path.line(x + 3.0, y + period / 4.0).line(x - 3.0, y + period * 0.75);
    }
    path.line(x, bottom);
}
