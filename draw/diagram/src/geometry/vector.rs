//! Directions and distances, for lines that are neither horizontal nor vertical.
use super::Point;
use std::f64::consts::TAU;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Vector {
    pub x: f64,
    pub y: f64,
}

impl Vector {
    pub(crate) fn between(from: Point, to: Point) -> Self {
        Vector { x: f64::from(to.x - from.x), y: f64::from(to.y - from.y) }
    }

    /// Returns the vector of length 1 that points from one point to another. It points right if
    /// they coincide.
    pub(crate) fn towards(from: Point, to: Point) -> Self {
        let vector = Vector::between(from, to);
        let length = vector.length();
        if from == to { Vector { x: 1.0, y: 0.0 } } else { vector.times(1.0 / length) }
    }

    /// Iterates clockwise over this many evenly spaced directions.
    pub(crate) fn around(count: i32) -> impl Iterator<Item = Vector> {
        (0..count).map(move |turn| {
            let (y, x) = (TAU * f64::from(turn) / f64::from(count)).sin_cos();
            Vector { x, y }
        })
    }

    pub(crate) fn dot(self, other: Vector) -> f64 {
        self.x * other.x + self.y * other.y
    }

    pub(crate) fn length(self) -> f64 {
        (self.x * self.x + self.y * self.y).sqrt()
    }

    pub(crate) fn times(self, factor: f64) -> Self {
        Vector { x: self.x * factor, y: self.y * factor }
    }

    /// Returns this vector after a quarter turn clockwise.
    pub(crate) fn to_the_right(self) -> Self {
        Vector { x: -self.y, y: self.x }
    }

    /// Returns the angle, clockwise from the positive x axis.
    pub(crate) fn degrees(self) -> i32 {
        self.y.atan2(self.x).to_degrees().round() as i32
    }

    /// Returns the distance from the centre of a box to its edge in this direction.
    pub(crate) fn way_out_of(self, half_width: i32, half_height: i32) -> f64 {
        (f64::from(half_width) / self.x.abs()).min(f64::from(half_height) / self.y.abs())
    }

    /// Returns how far the furthest corner of a box extends from its centre in this direction.
    pub(crate) fn extent_of(self, half_width: i32, half_height: i32) -> f64 {
        f64::from(half_width) * self.x.abs() + f64::from(half_height) * self.y.abs()
    }
}

impl Point {
    pub(crate) fn moved(self, by: Vector) -> Point {
        Point::new(self.x + by.x.round() as i32, self.y + by.y.round() as i32)
    }

    /// Returns the point at this fraction of the way to `other`.
    pub(crate) fn towards(self, other: Point, fraction: f64) -> Point {
        self.moved(Vector::between(self, other).times(fraction))
    }
}
