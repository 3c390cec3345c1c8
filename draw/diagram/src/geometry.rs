//! Points, rectangles and the size of a pane.
pub(crate) mod curve;
pub(crate) mod scale;
pub(crate) mod vector;

/// A pane narrower than this, in CSS pixels, is never enlarged, and has no room for both wide lanes
/// and a side panel.
const MIN_WIDE_WIDTH: f64 = 760.0;

/// The size of a pane in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct PaneSize {
    pub width: f64,
    pub height: f64,
}

impl PaneSize {
    pub const fn new(width: f64, height: f64) -> Self {
        PaneSize { width, height }
    }

    pub(super) fn is_wide(self) -> bool {
        self.width >= MIN_WIDE_WIDTH
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Point {
    pub x: i32,
    pub y: i32,
}

impl Point {
    pub const fn new(x: i32, y: i32) -> Self {
        Point { x, y }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rect {
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
}

impl Rect {
    pub const fn new(x: i32, y: i32, width: i32, height: i32) -> Self {
        Rect { x, y, width, height }
    }

    /// Returns the rectangle with these opposite corners.
    pub(crate) fn between(a: Point, b: Point) -> Self {
        Rect::new(a.x.min(b.x), a.y.min(b.y), (a.x - b.x).abs(), (a.y - b.y).abs())
    }

    pub(crate) fn around(centre: Point, half_width: i32, half_height: i32) -> Self {
        Rect::new(centre.x, centre.y, 0, 0).grown(half_width, half_height)
    }

    pub fn right(self) -> i32 {
        self.x + self.width
    }

    pub fn bottom(self) -> i32 {
        self.y + self.height
    }

    pub fn centre(self) -> Point {
        Point::new(self.x + self.width / 2, self.y + self.height / 2)
    }

    /// Returns the rectangle with these margins on each side.
    pub(crate) fn grown(self, x: i32, y: i32) -> Self {
        Rect::new(self.x - x, self.y - y, self.width + 2 * x, self.height + 2 * y)
    }

    pub(crate) fn contains(self, inner: Rect) -> bool {
        self.x <= inner.x
            && self.y <= inner.y
            && inner.right() <= self.right()
            && inner.bottom() <= self.bottom()
    }

    pub(crate) fn overlaps(self, other: Rect) -> bool {
        self.x < other.right()
            && other.x < self.right()
            && self.y < other.bottom()
            && other.y < self.bottom()
    }
}
