//! The shape and the size of a message's marker.

use super::Size;
use crate::style::proportional_width;
use cluster::view::MessageView;
use raft_core::MessageType;

/// The space above and below the content of a marker.
pub const PADDING: i32 = 2;
/// The most width that a pointed or slanted end adds to a marker.
const MAX_SLANT: i32 = 6;

const FIRST_CJK: char = '\u{2e80}';

/// The outline of a marker, which tells the kind of its message at every size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Shape {
    /// An append with entries, or the response to an append.
    #[default]
    Square,
    /// An append without entries.
    Dash,
    /// A request for a vote or a pre-vote, or its response.
    Diamond,
    /// A snapshot.
    Stack,
    /// A heartbeat or its response.
    Dot,
    /// Any other message.
    Triangle,
}

impl Shape {
    pub fn of(message: &MessageView) -> Self {
        use MessageType as T;
        match message.kind {
            T::MsgApp if message.entries.is_none() => Shape::Dash,
            T::MsgApp | T::MsgAppResp => Shape::Square,
            T::MsgVote | T::MsgVoteResp | T::MsgPreVote | T::MsgPreVoteResp => Shape::Diamond,
            T::MsgSnap => Shape::Stack,
            T::MsgHeartbeat | T::MsgHeartbeatResp => Shape::Dot,
            _ => Shape::Triangle,
        }
    }

    /// Returns the width of each pointed, slanted or round end of a marker of this height.
    pub fn slant(self, height: i32) -> i32 {
        match self {
            Shape::Square | Shape::Dash | Shape::Stack => 0,
            Shape::Diamond | Shape::Dot | Shape::Triangle => (height / 3).min(MAX_SLANT),
        }
    }
}

/// A marker. The smallest has no lines.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MarkerVm {
    pub shape: Shape,
    pub size: Size,
    pub line_height: i32,
    pub lines: Vec<String>,
}

impl MarkerVm {
    pub fn small(shape: Shape) -> Self {
        let (width, height) = match shape {
            Shape::Square | Shape::Stack => (11, 11),
            Shape::Dash => (12, 5),
            Shape::Diamond => (15, 15),
            Shape::Dot => (8, 8),
            Shape::Triangle => (14, 12),
        };
        MarkerVm { shape, size: Size { width, height }, ..Self::default() }
    }

    pub(super) fn new(shape: Shape, lines: Vec<String>, font: i32) -> Self {
        // Chinese characters are taller than Latin letters.
        let has_chinese = lines.iter().any(|line| line.chars().any(|it| it >= FIRST_CJK));
        let line_height = font + 2 + i32::from(has_chinese);
        let height = line_height * lines.len() as i32 + 2 * PADDING;
        let text = lines.iter().map(|line| bold_width(line, font)).max().unwrap_or(0);
        let width = text + font * 2 / 3 + 2 * shape.slant(height);
        MarkerVm { shape, size: Size { width, height }, line_height, lines }
    }
}

pub(super) fn bold_width(text: &str, font: i32) -> i32 {
    // The signs come from a fallback font, in which they are wider than a letter.
    proportional_width(text, font) + if text.contains(['✓', '✗', '→']) { font / 3 } else { 0 }
}
