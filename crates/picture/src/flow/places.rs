//! The candidate positions of a label, in either orientation.

use super::flow_layout::FlowLayout;
use super::lanes::{Area, Orientation, Point};
use super::place::{LabelCandidate, Spot};

/// Where along an arrow its label may sit, the best first.
const FRACTIONS: [f64; 9] = [0.5, 0.38, 0.62, 0.27, 0.73, 0.18, 0.82, 0.11, 0.89];

/// The candidate areas for a label of this size, each with its penalty.
pub(super) fn places(flow: &FlowLayout, candidate: &LabelCandidate, width: f64, height: f64) -> Vec<(Area, f64)> {
    let geometry = flow.geometry;
    let is_down = geometry.orientation == Orientation::Down;
    let origin = geometry.point(candidate.along, candidate.across);
    let half = width / 2.0;
    let mut places = Vec::new();
    let mut add = |x: f64, y: f64, cost: f64| {
        // A phone's outer lanes lie close to its edges.
        let left = if is_down { (x - half).min(geometry.across - width - 1.0).max(1.0) } else { x - half };
        places.push((Area { x: left, y: y - height / 2.0, width, height }, cost));
    };
    let Point { x, y } = origin;
    match candidate.spot {
        Spot::Line { start, end } => {
            let is_too_wide = is_down && width > (end.x - start.x).abs() + 28.0;
            for (rank, fraction) in FRACTIONS.into_iter().enumerate() {
                let x = start.x + (end.x - start.x) * fraction;
                let y = start.y + (end.y - start.y) * fraction;
                let cost = 0.3 * rank as f64 + if is_too_wide { 5.0 } else { 0.0 };
                add(x, y, cost);
                for side in [1.0, -1.0] {
                    if is_down {
                        add(x, y - side * 11.0, cost + 2.0);
                    } else {
                        add(x + side * (half - 12.0).max(0.0), y, cost + 1.5);
                    }
                }
            }
        }
        Spot::Point if is_down => {
            for (rank, by) in [0.0, -14.0, 14.0].into_iter().enumerate() {
                add(x + half + 10.0, y + by, rank as f64);
                add(x - half - 10.0, y + by, rank as f64 + 0.5);
            }
        }
        Spot::Point => {
            let clear = geometry.band_reach() + height / 2.0 + 2.0;
            for (rank, by) in [clear, -clear, clear + height + 1.0, -clear - height - 1.0].into_iter().enumerate() {
                for (aside, cost) in [(0.0, 0.0), (half - 8.0, 0.5), (8.0 - half, 1.0)] {
                    add(x + aside, y - by, rank as f64 + cost);
                }
            }
        }
        Spot::Stretch { until } => {
            let room = geometry.along_px(until.min(flow.end()) - candidate.along);
            let clear = geometry.band_reach() + height / 2.0 + 2.0;
            for by in [0.0, 20.0, 44.0, 80.0, 140.0].into_iter().filter(|by| *by == 0.0 || *by < room) {
                if is_down {
                    add(x, y + by + 17.0, by / 20.0);
                } else {
                    for (aside, cost) in [(0.0, -5.0), (-clear, 0.5), (clear, 1.0)] {
                        add(x + by + half + 8.0, y + aside, by / 20.0 + cost);
                    }
                }
            }
        }
        Spot::Beside => {
            for (rank, (aside, down)) in [(1.0, 0.0), (-1.0, 0.0), (0.0, -1.0), (0.0, 1.0)].into_iter().enumerate() {
                add(x + aside * (half + 8.0), y + down * (height / 2.0 + 7.0), rank as f64);
            }
        }
        Spot::Note if is_down => add(x, y + 26.0 + height / 2.0, 0.0),
        Spot::Note => {
            let right = x + flow.trail() - 13.0;
            let rows = ((geometry.across - height - 4.0) / 8.0).max(0.0) as u32;
            for column in 0..8 {
                for row in 0..=rows {
                    let left = right - width - 36.0 * f64::from(column);
                    let top = 2.0 + 8.0 * f64::from(row);
                    let dx = x - x.clamp(left, left + width);
                    let dy = y - y.clamp(top, top + height);
                    let distance = dx.hypot(dy);
                    if distance >= 15.0 && (column == 0 || x - left <= geometry.past) {
                        add(left + half, top + height / 2.0, distance * 0.05 + f64::from(column) * 0.3);
                    }
                }
            }
        }
    }
    places
}
