//! The screen sizes that the page is designed for.

/// The size and input type of an emulated screen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Size {
    /// Width in CSS pixels. Screenshots have the same width.
    pub width: u32,
    /// Height in CSS pixels.
    pub height: u32,
    /// Whether the screen is a touch screen.
    pub touch: bool,
}

impl Size {
    /// A desktop screen, the default size of the tests.
    pub const DESKTOP: Self = Self::new(1440, 900);
    /// A 16:9 projector.
    pub const PROJECTOR: Self = Self::new(1280, 720);
    /// A 4:3 projector.
    pub const OLD_PROJECTOR: Self = Self::new(1024, 768);
    /// The viewport of a phone held upright, with a touch screen.
    pub const PHONE: Self = Self { width: 390, height: 664, touch: true };
    /// The four sizes, largest first.
    pub const ALL: [Self; 4] = [Self::DESKTOP, Self::PROJECTOR, Self::OLD_PROJECTOR, Self::PHONE];

    /// Returns a screen without touch input.
    pub const fn new(width: u32, height: u32) -> Self {
        Self { width, height, touch: false }
    }
}
