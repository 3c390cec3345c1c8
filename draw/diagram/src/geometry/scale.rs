//! The enlargement of a picture.

/// In percent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Scale(pub i32);

impl Default for Scale {
    fn default() -> Self {
        Scale::ONE
    }
}

impl Scale {
    pub(crate) const ONE: Scale = Scale(100);

    /// Scales a length of the diagram without rounding it.
    pub fn to_hundredths_of_pixel(self, length: i32) -> i32 {
        length * self.0
    }

    /// Returns the length before scaling that fills this many CSS pixels.
    pub(crate) fn undo(self, pixels: f64) -> i32 {
        pixels as i32 * 100 / self.0
    }
}
