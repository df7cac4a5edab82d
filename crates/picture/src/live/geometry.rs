//! Points as vectors.

use crate::flow::{Area, Point};
use std::ops::{Add, Mul, Sub};

pub(super) const ORIGIN: Point = Point { x: 0.0, y: 0.0 };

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
    /// The unit vector at an angle, clockwise from the top.
    pub(super) fn on_dial(angle: f64) -> Point {
        Point { x: angle.sin(), y: -angle.cos() }
    }

    pub fn length(self) -> f64 {
        self.dot(self).sqrt()
    }

    pub(super) fn dot(self, other: Point) -> f64 {
        self.x * other.x + self.y * other.y
    }

    pub(super) fn unit(self) -> Point {
        self * self.length().max(f64::EPSILON).recip()
    }

    /// The unit vector that points to its left.
    pub(super) fn normal(self) -> Point {
        Point { x: self.y, y: -self.x }.unit()
    }

    pub(super) fn towards(self, other: Point, share: f64) -> Point {
        self + (other - self) * share
    }

    pub(super) fn pair(self) -> (f64, f64) {
        (self.x, self.y)
    }
}

impl Area {
    pub(super) fn around(centre: Point, (width, height): (f64, f64)) -> Area {
        Area { x: centre.x - width / 2.0, y: centre.y - height / 2.0, width, height }
    }

    pub(super) fn middle(&self) -> Point {
        Point { x: self.x + self.width / 2.0, y: self.y + self.height / 2.0 }
    }

    pub(super) fn grown(&self, margin: f64) -> Area {
        Area::around(self.middle(), (self.width + 2.0 * margin, self.height + 2.0 * margin))
    }

    pub(super) fn has(&self, Point { x, y }: Point) -> bool {
        (self.x..=self.x + self.width).contains(&x) && (self.y..=self.y + self.height).contains(&y)
    }

    /// The centre nearest to `centre` at which something of this size is inside.
    pub(super) fn confine(&self, centre: Point, (width, height): (f64, f64)) -> Point {
        Point {
            x: centre.x.max(self.x + width / 2.0).min(self.x + self.width - width / 2.0),
            y: centre.y.max(self.y + height / 2.0).min(self.y + self.height - height / 2.0),
        }
    }
}
