//! The geometry of lanes and time on a canvas, in either orientation.

use faultline_sim::trace::NodeId;

/// The direction of time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Orientation {
    /// To the right: tablets and wide screens.
    #[default]
    Right,
    /// Down: phones.
    Down,
}

/// A point on the canvas in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

/// An axis-aligned rectangle on the canvas, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Area {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Area {
    /// Whether two areas share more than an edge.
    pub fn meets(&self, other: &Area) -> bool {
        self.x < other.x + other.width
            && other.x < self.x + self.width
            && self.y < other.y + other.height
            && other.y < self.y + self.height
    }

    /// This area, grown around its centre to at least `least` pixels each way.
    pub fn at_least(&self, least: f64) -> Area {
        let width = self.width.max(least);
        let height = self.height.max(least);
        Area { x: self.x - (width - self.width) / 2.0, y: self.y - (height - self.height) / 2.0, width, height }
    }
}

/// The least distance between lanes when time runs right, and when it runs down, in pixels.
pub(crate) const LANE_GAP_PX_MIN: f64 = 34.0;
const LANE_GAP_DOWN_PX_MIN: f64 = 46.0;
/// The greatest distance between lanes when time runs right.
pub(crate) const LANE_GAP_PX_MAX: f64 = 168.0;

/// The positions of lanes and instants. *Along* is the direction of time; *across* is perpendicular to it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Geometry {
    pub orientation: Orientation,
    pub lanes: usize,
    /// The axis position of the origin. Tiles of long runs are drawn near zero, to preserve precision.
    pub origin: f64,
    /// Canvas pixels per axis pixel: 1, unless a short run is fitted or the user zooms.
    pub zoom: f64,
    /// The canvas across the lanes, in pixels, without the ruler.
    pub across: f64,
    /// The position of the first lane and the lane spacing, in pixels across.
    pub first_lane: f64,
    pub lane_gap: f64,
    /// How much of the past is in view at most, in canvas pixels.
    pub past: f64,
}

impl Geometry {
    /// Distributes the lanes evenly over `across` pixels. If they would be too close, the canvas grows. The last
    /// argument is unused.
    pub fn fit(orientation: Orientation, lanes: usize, across: f64, _breaks: usize) -> Geometry {
        let (least, most) = match orientation {
            Orientation::Right => (LANE_GAP_PX_MIN, LANE_GAP_PX_MAX),
            Orientation::Down => (LANE_GAP_DOWN_PX_MIN, f64::MAX),
        };
        let lane_gap = ((across - 4.0) / lanes.max(1) as f64).clamp(least, most).floor();
        let across = across.max(lane_gap * lanes as f64 + 4.0);
        let first_lane = ((across - lane_gap * lanes.saturating_sub(1) as f64) / 2.0).round();
        Geometry { orientation, lanes, origin: 0.0, zoom: 1.0, across, first_lane, lane_gap, past: f64::INFINITY }
    }

    /// The same lanes with the axis drawn larger or smaller.
    pub fn zoomed(self, zoom: f64) -> Geometry {
        Geometry { zoom, ..self }
    }

    /// The same lanes with another origin along the axis.
    pub fn from_origin(self, origin: f64) -> Geometry {
        Geometry { origin, ..self }
    }

    /// A node's lane, in pixels across.
    pub fn lane(&self, node: NodeId) -> f64 {
        self.at_lane(f64::from(node.0))
    }

    /// The position of a fractional lane: 1.5 is midway between the second and the third.
    pub fn at_lane(&self, lane: f64) -> f64 {
        self.first_lane + self.lane_gap * lane
    }

    /// The node whose lane is nearest.
    pub(crate) fn nearest_lane(&self, across: f64) -> NodeId {
        let lane = ((across - self.first_lane) / self.lane_gap).round();
        NodeId(lane.clamp(0.0, self.lanes.saturating_sub(1) as f64) as u8)
    }

    /// Converts (along, across) to a point on the canvas.
    pub fn point(&self, along: f64, across: f64) -> Point {
        match self.orientation {
            Orientation::Right => Point { x: (along - self.origin) * self.zoom, y: across },
            Orientation::Down => Point { x: across, y: (along - self.origin) * self.zoom },
        }
    }

    /// A point on the canvas, as along and across.
    pub fn along_across(&self, point: Point) -> (f64, f64) {
        match self.orientation {
            Orientation::Right => (point.x / self.zoom + self.origin, point.y),
            Orientation::Down => (point.y / self.zoom + self.origin, point.x),
        }
    }

    /// Converts a length along the axis to canvas pixels.
    pub(crate) fn along_px(&self, extent: f64) -> f64 {
        extent * self.zoom
    }

    /// Where an area begins and ends along the axis.
    pub(crate) fn along_of(&self, area: &Area) -> (f64, f64) {
        let (from, extent) = match self.orientation {
            Orientation::Right => (area.x, area.width),
            Orientation::Down => (area.y, area.height),
        };
        (from / self.zoom + self.origin, (from + extent) / self.zoom + self.origin)
    }

    /// The rectangle between two (along, across) positions.
    pub fn area(&self, from_along: f64, to_along: f64, from_across: f64, to_across: f64) -> Area {
        let a = self.point(from_along, from_across);
        let b = self.point(to_along, to_across);
        Area { x: a.x.min(b.x), y: a.y.min(b.y), width: (b.x - a.x).abs(), height: (b.y - a.y).abs() }
    }
}
