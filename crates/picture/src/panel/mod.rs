//! The panel that is drawn together with the messages: a lock's queue, a hash ring, shards, a ledger's conserved
//! sum, a database's locks, or the views that a program declares.

pub(crate) mod canvas;
mod painter;
pub(crate) mod queue;
pub mod ring;
mod shards;
mod subject;
mod sum;
mod tables;
mod views;

pub use faultline_figure::subject::Kind;
pub use painter::{Drawing, Painter};
pub use subject::{Subject, Topic};

use crate::flow::lanes::LANE_GAP_PX_MIN;
use crate::flow::ruler::RULER_RIGHT_PX;
use crate::flow::{Area, Orientation, Point};
use faultline_figure::ShownRun;
use faultline_figure::subject::is_optional;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Size {
    /// It shares its height with the messages.
    Compact,
    /// It is alone, or beside the steps.
    Large,
}

const VIEW_ROW_PX: f64 = 70.0;
/// The height of a database's panel without its lanes, and of each lane.
const TABLES_PX: f64 = 72.0;
const LANE_PX: f64 = 20.0;

fn views_per_row(width: f64) -> usize {
    if width < 720.0 { 2 } else { 4 }
}

/// The height of a panel as a strip across a picture of this size.
pub(crate) fn strip_px(kind: Kind, (width, height): (f64, f64)) -> f64 {
    match kind {
        Kind::Queue | Kind::Lock => queue::COMPACT_PX,
        Kind::Ring => (0.42 * height).clamp(180.0, 240.0).floor(),
        Kind::Shards { count } => shards::height(count, width),
        Kind::Sum => sum::HEIGHT_PX,
        Kind::Views { count } if count > views_per_row(width) && height >= 400.0 => 2.0 * VIEW_ROW_PX,
        Kind::Views { .. } => VIEW_ROW_PX,
        Kind::Tables { lanes } => TABLES_PX + lanes as f64 * LANE_PX,
    }
}

fn key(kind: Kind) -> &'static str {
    match kind {
        Kind::Queue | Kind::Lock => "queue",
        Kind::Ring => "ring",
        Kind::Shards { .. } => "shards",
        Kind::Sum => "sum",
        Kind::Views { .. } => "views",
        Kind::Tables { .. } => "tables",
    }
}

/// The room for a run's panel, at the top left of its picture. It is the same throughout the run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Dock {
    pub kind: Kind,
    pub area: Area,
    /// Where the flow begins: to the right of the panel, or below it.
    pub flow: Point,
}

impl Dock {
    /// The room in a picture of this size; none if the flow would be left with too little.
    pub fn of(run: &ShownRun, orientation: Orientation, (width, height): (f64, f64)) -> Option<Dock> {
        let kind = Kind::of(run)?;
        let is_down = orientation == Orientation::Down;
        if kind == Kind::Ring && !is_down {
            let side = (0.4 * width).min(height).floor();
            let area = Area { x: 0.0, y: 0.0, width: side, height };
            return (side >= 200.0).then_some(Dock { kind, area, flow: Point { x: side, y: 0.0 } });
        }
        let strip = strip_px(kind, (width, height));
        let lanes = RULER_RIGHT_PX + run.topology.nodes.len() as f64 * LANE_GAP_PX_MIN + 4.0;
        let least = match (is_down, is_optional(kind, run)) {
            (true, true) => 424.0,
            (true, false) => strip + 200.0,
            (false, true) => (strip + lanes).max(460.0),
            (false, false) => strip + lanes,
        };
        let area = Area { x: 0.0, y: 0.0, width, height: strip };
        (height >= least && width >= 280.0).then_some(Dock { kind, area, flow: Point { x: 0.0, y: strip } })
    }

    /// The size that is left for the flow in a picture of this size.
    pub fn rest(dock: Option<Dock>, (width, height): (f64, f64)) -> (f64, f64) {
        dock.map_or((width, height), |dock| (width - dock.flow.x, height - dock.flow.y))
    }

    /// The panel's SVG group, with its border and these contents.
    pub(crate) fn group(&self, contents: &str) -> String {
        let Area { width, height, .. } = self.area;
        let mut border = crate::path::Path::default();
        if self.flow.x > 0.0 {
            border.stroke((width - 0.5, 0.0), (width - 0.5, height))
        } else {
            border.stroke((0.0, height - 0.5), (width, height - 0.5))
        };
        let mut text = String::new();
        crate::svg::path(&mut text, "hatch", border);
        text + &format!("<g class=\"inset\" data-panel=\"{}\">{contents}</g>", key(self.kind))
    }
}
