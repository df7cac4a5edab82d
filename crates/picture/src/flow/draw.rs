//! Marks as SVG paths. Their classes get colours and widths from `crates/picture/styles/picture.css`.

use super::bands::{band_of, label_class};
use super::flow_layout::FlowLayout;
use super::lanes::{Area, Orientation};
use super::marks::{Mark, Shape, Side, Target};
use crate::path::Path;
use faultline_protocol::card::BandKind;
use faultline_sim::payload::{Outcome, Tone};
use faultline_sim::trace::NodeId;

/// A mark as paths.
#[derive(Clone, Debug, PartialEq)]
pub struct Drawn {
    pub target: Option<Target>,
    /// What it is.
    pub class: &'static str,
    /// Marks of a higher layer lie over those of a lower one.
    pub layer: u32,
    /// Its paths, the later over the earlier.
    pub paths: Vec<MarkPath>,
}

/// One path of a mark.
#[derive(Clone, Debug, PartialEq)]
pub struct MarkPath {
    /// How it is painted.
    pub class: &'static str,
    pub path: String,
}

/// The distance between hatching strokes, and half the period of a partition's zigzag.
const HATCH_PX: f64 = 10.0;
const ZIGZAG_PX: f64 = 7.0;
const CORNER_PX: f64 = 5.0;
/// The bars of concurrent tasks lie behind each other, this far apart.
const BAR_OFFSET_PX: f64 = 7.0;
const BARS_MAX: u8 = 3;

/// The class of an arrow, by the tone of its message.
pub(crate) fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Request => "arrow request",
        Tone::Reply => "arrow reply",
        Tone::Decision(Outcome::Commit) => "arrow decision",
        Tone::Decision(Outcome::Abort) => "arrow decision abort",
    }
}

/// Draws a mark on a layer.
pub fn draw(flow: &FlowLayout, mark: &Mark, layer: u32, drawn: &mut Vec<Drawn>) {
    let painter = Painter { flow };
    let from = mark.from;
    let to = mark.to.min(flow.end());
    let glyph = |class, node, shape: &dyn Fn(&mut Path, f64, f64)| {
        let (x, y) = painter.at(from, flow.geometry.lane(node));
        vec![mark_path(class, &|path| shape(path, x, y))]
    };
    let (class, paths) = match mark.shape {
        Shape::Line { node, .. } => {
            let lane = flow.geometry.lane(node);
            (
                "lifeline",
                vec![mark_path("line", &|path| {
                    path.stroke(painter.at(from, lane), painter.at(to, lane));
                })],
            )
        }
        Shape::Bar { node, kind } => {
            ("band", painter.band(flow.geometry.lane(node), band_of(kind), (from, to), [false; 2]))
        }
        Shape::Band { node, kind, opens, closes, tasks } => {
            let mut paths = Vec::new();
            for task in (0..tasks.min(BARS_MAX)).rev() {
                let lane = flow.geometry.lane(node) - BAR_OFFSET_PX * f64::from(task);
                paths.extend(painter.band(lane, kind, (from, to), [opens, closes]));
            }
            ("band", paths)
        }
        Shape::Outage { node, opens, closes } => ("outage", painter.outage(node, (from, to), [opens, closes])),
        Shape::Arrow(ref arrow) => {
            let is_culprit = flow.run.story().note.as_ref().is_some_and(|note| note.message == Some(arrow.message));
            (if is_culprit { "arrow culprit" } else { tone_class(arrow.tone) }, painter.arrow(arrow))
        }
        Shape::Fold { lanes, is_lost } => ("fold", painter.fold(lanes, (from, to), is_lost)),
        Shape::Durable { node, .. } => (
            "durable",
            glyph("square", node, &|path, x, y| {
                path.outline(&[(x - 2.5, y - 2.5), (x + 2.5, y - 2.5), (x + 2.5, y + 2.5), (x - 2.5, y + 2.5)]);
            }),
        ),
        Shape::Timer { node } => (
            "timer",
            glyph("hollow", node, &|path, x, y| {
                path.outline(&[(x - 5.5, y), (x, y - 5.5), (x + 5.5, y), (x, y + 5.5)]);
            }),
        ),
        Shape::Down { node } => ("down", glyph("cross", node, &cross)),
        Shape::Restart { node } => (
            "restart",
            glyph("hollow", node, &|path, x, y| {
                match flow.geometry.orientation {
                    Orientation::Right => path.outline(&[(x - 4.0, y - 5.0), (x + 6.0, y), (x - 4.0, y + 5.0)]),
                    Orientation::Down => path.outline(&[(x - 5.0, y - 4.0), (x, y + 6.0), (x + 5.0, y - 4.0)]),
                };
            }),
        ),
        Shape::Clock { node } => (
            "clock",
            glyph("hollow", node, &|path, x, y| {
                path.circle(x, y, 6.0).to(x, y - 4.0).line(x, y).line(x + 3.0, y);
            }),
        ),
        Shape::CustomFault { node } => (
            "intervention",
            glyph("hollow", node, &|path, x, y| {
                path.outline(&[(x - 5.5, y - 5.0), (x + 5.5, y - 5.0), (x, y + 5.0)]);
            }),
        ),
        Shape::Disconnected { node } => ("disconnected", vec![painter.slashes(from, &[node], "ends")]),
        Shape::Wall { after, one_way, slow, opens, closes } => {
            ("wall", painter.wall(after, (from, to), one_way, slow, [opens, closes]))
        }
        Shape::Gap { .. } | Shape::Repeat { .. } => {
            let along = (from + to) / 2.0;
            let nodes = (0..flow.geometry.lanes as u8).map(NodeId);
            let up: Vec<NodeId> = nodes.filter(|node| !flow.flow.is_down(flow.run, flow.axis, *node, along)).collect();
            ("gap", vec![painter.slashes(along, &up, "strokes")])
        }
        Shape::Violation { event } => {
            let note = flow.run.story().note.as_ref();
            let class = if note.is_some_and(|note| note.is_violation) { "spot" } else { "spot unmet" };
            let node = note.map_or(flow.run.trace.event(event).node, |note| note.node);
            (
                "break",
                glyph(class, node, &|path, x, y| {
                    path.circle(x, y, 6.0);
                }),
            )
        }
    };
    if !paths.is_empty() {
        drawn.push(Drawn { target: mark.target, class, layer, paths });
    }
}

pub(super) fn mark_path(class: &'static str, draw: &dyn Fn(&mut Path)) -> MarkPath {
    let mut path = Path::default();
    draw(&mut path);
    MarkPath { class, path: path.text() }
}

pub(super) fn cross(path: &mut Path, x: f64, y: f64) {
    path.stroke((x - 4.5, y - 4.5), (x + 4.5, y + 4.5)).stroke((x - 4.5, y + 4.5), (x + 4.5, y - 4.5));
}

/// Diagonal strokes across an area. `phase` is where the area's corner lies on the whole canvas, so that tiles join.
pub(super) fn hatch(path: &mut Path, area: Area, phase: f64) {
    let mut diagonal = HATCH_PX - phase.rem_euclid(HATCH_PX);
    while diagonal < area.width + area.height {
        let x = diagonal.min(area.width);
        let y = diagonal.min(area.height);
        path.stroke((area.x + diagonal - y, area.y + y), (area.x + x, area.y + diagonal - x));
        diagonal += HATCH_PX;
    }
}

pub(super) struct Painter<'a> {
    pub flow: &'a FlowLayout<'a>,
}

impl Painter<'_> {
    /// A place along and across, as a point.
    pub(super) fn at(&self, along: f64, across: f64) -> (f64, f64) {
        let point = self.flow.geometry.point(along, across);
        (point.x, point.y)
    }

    /// The outline of a strip around a lane. An end that a tile cuts stays open; the others are rounded.
    fn strip(&self, path: &mut Path, lane: f64, reach: f64, (from, to): (f64, f64), [opens, closes]: [bool; 2]) {
        let zoom = self.flow.geometry.zoom;
        let corner = CORNER_PX.min(reach - 1.0).min((to - from) * zoom / 2.0);
        // Goes from one side of the lane around an end to the other side.
        let around = |path: &mut Path, end: f64, inward: f64, side: f64| {
            let inner = end + inward * corner / zoom;
            let edge = side * reach;
            let flat = side * (reach - corner);
            let points = [(inner, edge), (end, edge), (end, flat), (end, -flat), (end, -edge), (inner, -edge)];
            let [a, b, c, d, e, f] = points.map(|(along, across)| self.at(along, lane + across));
            path.line(a.0, a.1).bow(b.0, b.1, c.0, c.1).line(d.0, d.1).bow(e.0, e.1, f.0, f.1);
        };
        let near = lane - reach;
        let far = lane + reach;

        match (opens, closes) {
            (true, true) => {
                let (x, y) = self.at(from + corner / zoom, near);
                path.to(x, y);
                around(path, to, -1.0, -1.0);
                around(path, from, 1.0, 1.0);
            }
            (true, false) | (false, true) => {
                let (cut, end, inward) = if opens { (to, from, 1.0) } else { (from, to, -1.0) };
                let (x, y) = self.at(cut, near);
                path.to(x, y);
                around(path, end, inward, -1.0);
                let (x, y) = self.at(cut, far);
                path.line(x, y);
            }
            (false, false) => {
                path.stroke(self.at(from, near), self.at(to, near)).stroke(self.at(from, far), self.at(to, far));
            }
        }
    }

    fn band(&self, lane: f64, kind: BandKind, (from, to): (f64, f64), ends: [bool; 2]) -> Vec<MarkPath> {
        let geometry = self.flow.geometry;
        let reach = geometry.band_reach();
        // Neighbouring bands keep apart, and the segments of one band overlap.
        let to = to + if ends[1] { -1.5 } else { 0.6 } / geometry.zoom;
        let class = label_class(kind).trim_start_matches("label ");
        let outline = mark_path(class, &|path| self.strip(path, lane, reach, (from, to), ends));
        if ends != [false; 2] {
            return vec![outline];
        }
        let corners = [(from, -reach), (to, -reach), (to, reach), (from, reach)];
        let corners = corners.map(|(along, across)| self.at(along, lane + across));
        vec![
            mark_path(fill_class(kind), &|path| {
                path.outline(&corners);
            }),
            outline,
        ]
    }

    fn outage(&self, node: NodeId, (from, to): (f64, f64), ends: [bool; 2]) -> Vec<MarkPath> {
        let geometry = self.flow.geometry;
        let lane = geometry.lane(node);
        let reach = geometry.outage_reach();
        let area = geometry.area(from, to, lane - reach, lane + reach);
        vec![
            mark_path("hatch", &|path| hatch(path, area, geometry.along_px(from))),
            mark_path("border", &|path| self.strip(path, lane, reach, (from, to), ends)),
        ]
    }

    fn fold(&self, (low, high): (NodeId, NodeId), (from, to): (f64, f64), is_lost: bool) -> Vec<MarkPath> {
        let geometry = self.flow.geometry;
        let sides = [geometry.lane(low) + geometry.band_reach(), geometry.lane(high) - geometry.band_reach()];
        let strokes = if geometry.along_px(to - from) >= 32.0 { 6 } else { 4 };
        vec![mark_path(if is_lost { "zigzag lost" } else { "zigzag" }, &|path| {
            for turn in 0..=strokes {
                let (x, y) =
                    self.at(from + (to - from) * f64::from(turn) / f64::from(strokes), sides[turn as usize % 2]);
                if turn == 0 {
                    path.to(x, y)
                } else {
                    path.line(x, y)
                };
            }
        })]
    }

    fn wall(
        &self,
        after: NodeId,
        (from, to): (f64, f64),
        one_way: Option<Side>,
        slow: bool,
        ends: [bool; 2],
    ) -> Vec<MarkPath> {
        let geometry = self.flow.geometry;
        let across = geometry.at_lane(f64::from(after.0) + 0.5);
        let line = mark_path(if slow { "slow" } else { "partition" }, &|path| {
            if slow {
                path.stroke(self.at(from, across), self.at(to, across));
                return;
            }
            // Counted from the start of the axis, so that the segments of one wall join.
            let tooth = ZIGZAG_PX / geometry.zoom;
            let offset = |along: f64| 7.0 * ((along / tooth).rem_euclid(2.0) - 1.0).abs() - 3.5;
            let (x, y) = self.at(from, across + offset(from));
            path.to(x, y);
            let teeth = ((from / tooth).floor() as i64 + 1..=(to / tooth).floor() as i64).map(|it| it as f64 * tooth);
            for along in teeth.chain([to]) {
                let (x, y) = self.at(along, across + offset(along));
                path.line(x, y);
            }
        });

        // A one-way wall has feet on the side whose messages it stops.
        let Some(side) = one_way else { return vec![line] };
        if ends == [false; 2] {
            return vec![line];
        }
        let reach = if side == Side::After { -11.0 } else { 11.0 };
        let feet = mark_path("feet", &|path| {
            for (is_end, along) in ends.into_iter().zip([from, to]) {
                if is_end {
                    path.stroke(self.at(along, across), self.at(along, across + reach));
                }
            }
        });
        vec![line, feet]
    }

    /// Two slanted strokes across each of these lanes.
    fn slashes(&self, along: f64, nodes: &[NodeId], class: &'static str) -> MarkPath {
        let geometry = self.flow.geometry;
        mark_path(class, &|path| {
            for lane in nodes.iter().map(|node| geometry.lane(*node)) {
                for by in [-2.0, 2.0] {
                    let end = |lean: f64, across: f64| self.at(along + (by + lean) / geometry.zoom, lane + across);
                    path.stroke(end(-2.0, 5.0), end(2.0, -5.0));
                }
            }
        })
    }
}

/// The class of the middle of a band that spans a whole tile: it has no outline of its own.
fn fill_class(kind: BandKind) -> &'static str {
    match kind {
        BandKind::Value => "value plain",
        BandKind::Held => "held plain",
        BandKind::Leader => "leader plain",
        BandKind::Waiting => "waiting plain",
        BandKind::FalseBelief => "belief plain",
        BandKind::Wrong => "wrong plain",
    }
}
