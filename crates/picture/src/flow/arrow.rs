//! Arrows as paths: a shaft, and a head or the cross of a lost message.

use super::draw::{MarkPath, Painter, cross};
use super::flow_layout::FlowLayout;
use super::lanes::Point;
use super::marks::{Arrow, End, Leg};
use crate::path::Path;

const HEAD_LENGTH: f64 = 9.0;
const HEAD_HALF_WIDTH: f64 = 3.6;

impl FlowLayout<'_> {
    /// Where one leg of an arrow starts and ends: at the edges of the bands that it leaves and reaches.
    pub(super) fn segment(&self, arrow: &Arrow, leg: &Leg) -> (Point, Point) {
        let geometry = self.geometry;
        let from = geometry.lane(arrow.sender);
        let to = geometry.at_lane(leg.lane);
        let side = if to > from { 1.0 } else { -1.0 };
        let rim = if leg.end == End::Delivered { self.rim(arrow.receiver, leg.at) + 1.0 } else { 0.0 };
        let rim = if arrow.sender == arrow.receiver { -rim } else { rim };
        let start = geometry.point(arrow.sent, from + side * self.rim(arrow.sender, arrow.sent));
        (start, geometry.point(leg.at, to - side * rim))
    }
}

impl Painter<'_> {
    pub(super) fn arrow(&self, arrow: &Arrow) -> Vec<MarkPath> {
        let [mut shaft, mut dots, mut head, mut ring, mut crosses] = [(); 5].map(|()| Path::default());
        let geometry = self.flow.geometry;
        for leg in &arrow.legs {
            let (start, tip) = self.flow.segment(arrow, leg);
            let line = if matches!(leg.end, End::Lost(_)) { &mut dots } else { &mut shaft };
            let mut behind = (start.x, start.y);
            line.to(start.x, start.y);
            if arrow.sender == arrow.receiver {
                let lane = geometry.lane(arrow.sender);
                behind = self.at((arrow.sent + leg.at) / 2.0, lane - geometry.lane_gap.min(60.0));
                line.bow(behind.0, behind.1, tip.x, tip.y);
            }
            let (x, y) = unit(behind, (tip.x, tip.y));
            let back = |by: f64, aside: f64| (tip.x - x * by - y * aside, tip.y - y * by + x * aside);
            if arrow.sender != arrow.receiver {
                let (x, y) = back(if leg.end == End::Delivered { HEAD_LENGTH - 2.0 } else { 0.0 }, 0.0);
                line.line(x, y);
            }
            match leg.end {
                End::Lost(_) => cross(&mut crosses, tip.x, tip.y),
                End::Delivered => {
                    let wings = [HEAD_HALF_WIDTH, -HEAD_HALF_WIDTH].map(|aside| back(HEAD_LENGTH, aside));
                    head.outline(&[(tip.x, tip.y), wings[0], wings[1]]);
                }
                End::InProgress => {}
            }
        }
        if let Some(due) = arrow.due {
            let (x, y) = self.at(due, geometry.lane(arrow.receiver));
            ring.circle(x, y, 4.0);
        }
        let paths = [("shaft", shaft), ("dots", dots), ("tip", head), ("ring", ring), ("cross", crosses)];
        let paths = paths.into_iter().filter(|(_, path)| !path.is_empty());
        paths.map(|(class, path)| MarkPath { class, path: path.text() }).collect()
    }
}

/// The direction from one point to another; to the right if they are the same.
fn unit(from: (f64, f64), to: (f64, f64)) -> (f64, f64) {
    let (x, y) = (to.0 - from.0, to.1 - from.1);
    let length = x.hypot(y);
    if length > 0.0 { (x / length, y / length) } else { (1.0, 0.0) }
}
