//! A timer's arc differs in every frame, so an animation draws its whole circle once and reveals a part of it.

use crate::flow::Point;
use crate::path::written;
use std::f64::consts::TAU;

pub(super) struct Arc<'a> {
    class: &'a str,
    pub centre: Point,
    pub radius: f64,
    /// The share of the circle, clockwise from the top.
    pub share: f64,
}

impl Arc<'_> {
    /// The arcs in the timers' sprite.
    pub fn all_in(svg: &str) -> impl Iterator<Item = Arc<'_>> {
        svg.split("<path class=\"").filter_map(Arc::read)
    }

    fn read(element: &str) -> Option<Arc<'_>> {
        let (class, path) = element.split_once("\" d=\"M")?;
        let numbers: Vec<f64> = path.split([' ', 'A', '"']).map_while(|number| number.parse().ok()).collect();
        let [x, y, radius, .., to_x, to_y] = numbers[..] else { return None };

        let centre = Point { x, y: y + radius };
        Some(Arc { class, centre, radius, share: turns(Point { x: to_x, y: to_y } - centre) })
    }

    /// The whole circle around the origin, as one dash of [`DASH`] units.
    pub fn circle(&self) -> String {
        let class = self.class;
        let radius = written(self.radius);
        let half = format!("A{radius} {radius} 0 0 1 0");
        format!("<path class=\"{class}\" pathLength=\"{DASH}\" d=\"M0 -{radius}{half} {radius}{half} -{radius}\"/>")
    }
}

/// The nominal length of a circle.
pub(super) const DASH: f64 = 100.0;

/// The angle of a vector in turns, clockwise from the top.
pub(super) fn turns(Point { x, y }: Point) -> f64 {
    (x.atan2(-y) / TAU).rem_euclid(1.0)
}
