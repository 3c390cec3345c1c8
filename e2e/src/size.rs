//! The screen sizes that the page is designed for.

/// A screen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Size {
    /// Width in CSS pixels, which is also that of screenshots.
    pub width: u32,
    /// Height in CSS pixels.
    pub height: u32,
    pub touch: bool,
}

impl Size {
    /// The main size.
    pub const DESKTOP: Self = Self::new(1440, 900);
    pub const PROJECTOR: Self = Self::new(1280, 720);
    pub const OLD_PROJECTOR: Self = Self::new(1024, 768);
    pub const PHONE: Self = Self {
        width: 390,
        height: 844,
        touch: true,
    };
    /// The four sizes, largest first.
    pub const ALL: [Self; 4] = [
        Self::DESKTOP,
        Self::PROJECTOR,
        Self::OLD_PROJECTOR,
        Self::PHONE,
    ];

    /// A screen with a mouse.
    pub const fn new(width: u32, height: u32) -> Self {
        Self {
            width,
            height,
            touch: false,
        }
    }
}
