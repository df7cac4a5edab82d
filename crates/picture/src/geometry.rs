//! Points as vectors.

use crate::flow::{Area, Point};
use std::ops::{Add, Mul, Sub};

impl Add for Point {
    type Output = Point;
    fn add(self, other: Point) -> Point {
        Point { x: self.x + other.x, y: self.y + other.y }
    }
}

impl Sub for Point {
    type Output = Point;
    fn sub(self, other: Point) -> Point {
        Point { x: self.x - other.x, y: self.y - other.y }
    }
}

impl Mul<f64> for Point {
    type Output = Point;
    fn mul(self, factor: f64) -> Point {
        Point { x: self.x * factor, y: self.y * factor }
    }
}

impl Point {
    pub(crate) const ORIGIN: Point = Point { x: 0.0, y: 0.0 };

    /// The unit vector at an angle, clockwise from the top.
    pub(crate) fn on_dial(angle: f64) -> Point {
        Point { x: angle.sin(), y: -angle.cos() }
    }

    pub fn length(self) -> f64 {
        self.dot(self).sqrt()
    }

    pub(crate) fn dot(self, other: Point) -> f64 {
        self.x * other.x + self.y * other.y
    }

    pub(crate) fn unit(self) -> Point {
        self * self.length().max(f64::EPSILON).recip()
    }

    /// The unit vector that points to its left.
    pub(crate) fn normal(self) -> Point {
        Point { x: self.y, y: -self.x }.unit()
    }

    pub(crate) fn towards(self, other: Point, share: f64) -> Point {
        self + (other - self) * share
    }

    pub(crate) fn pair(self) -> (f64, f64) {
        (self.x, self.y)
    }
}

impl Area {
    pub(crate) fn around(centre: Point, (width, height): (f64, f64)) -> Area {
        Area { x: centre.x - width / 2.0, y: centre.y - height / 2.0, width, height }
    }

    pub(crate) fn middle(&self) -> Point {
        Point { x: self.x + self.width / 2.0, y: self.y + self.height / 2.0 }
    }

    pub(crate) fn grown(&self, margin: f64) -> Area {
        Area::around(self.middle(), (self.width + 2.0 * margin, self.height + 2.0 * margin))
    }

    /// The least area that has both.
    pub(crate) fn with(self, other: &Area) -> Area {
        let x = self.x.min(other.x);
        let y = self.y.min(other.y);
        let right = (self.x + self.width).max(other.x + other.width);
        let bottom = (self.y + self.height).max(other.y + other.height);
        Area { x, y, width: right - x, height: bottom - y }
    }

    pub(crate) fn has(&self, Point { x, y }: Point) -> bool {
        (self.x..=self.x + self.width).contains(&x) && (self.y..=self.y + self.height).contains(&y)
    }

    pub(crate) fn moved(&self, by: Point) -> Area {
        Area { x: self.x + by.x, y: self.y + by.y, ..*self }
    }

    /// The shares of a line at which it enters and leaves. It misses if the first is the greater.
    fn passage(&self, [from, to]: [Point; 2]) -> (f64, f64) {
        let axes = [(from.x, to.x, self.x, self.width), (from.y, to.y, self.y, self.height)];
        axes.into_iter().fold((0.0, 1.0), |(enters, leaves): (f64, f64), (from, to, start, length)| {
            let [one, other] = [start, start + length].map(|edge| (edge - from) / (to - from + 1e-9));
            (enters.max(one.min(other)), leaves.min(one.max(other)))
        })
    }

    pub(crate) fn is_crossed_by(&self, line: [Point; 2]) -> bool {
        let (enters, leaves) = self.passage(line);
        enters < leaves
    }

    /// The middle of the part of a line from this area to another that is outside both.
    pub(crate) fn gap_to(&self, other: &Area, line: [Point; 2]) -> Point {
        line[0].towards(line[1], f64::midpoint(self.passage(line).1, other.passage(line).0))
    }

    /// The shortest move that takes it clear of another.
    pub(crate) fn escape_from(&self, other: &Area) -> Point {
        let apart = self.middle() - other.middle();
        let overlap = |distance: f64, lengths: f64| (lengths / 2.0 - distance.abs() + 1.0).copysign(distance);
        let [x, y] = [overlap(apart.x, self.width + other.width), overlap(apart.y, self.height + other.height)];
        if x.abs() < y.abs() { Point { x, y: 0.0 } } else { Point { x: 0.0, y } }
    }

    /// The centre nearest to `centre` at which something of this size is inside.
    pub(crate) fn confine(&self, centre: Point, (width, height): (f64, f64)) -> Point {
        Point {
            x: centre.x.max(self.x + width / 2.0).min(self.x + self.width - width / 2.0),
            y: centre.y.max(self.y + height / 2.0).min(self.y + self.height - height / 2.0),
        }
    }
}
