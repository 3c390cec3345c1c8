//! The content of one `svg` element, and the timing of its animations.
use super::mark::Group;
use crate::geometry::scale::Scale;

/// Its lengths are in pixels before scaling.
#[derive(Clone, Debug, PartialEq)]
pub struct Drawing {
    pub width: i32,
    pub height: i32,
    pub scale: Scale,
    /// From back to front.
    pub groups: Vec<Group>,
}

/// Decides whether a new marker glides to its position when no clock moves it. The message layer
/// compares `position` with that of the previous rendering, because only a step forward is
/// animated.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct AnimationTiming {
    /// The position in the timeline.
    pub position: usize,
    pub is_animated: bool,
}
