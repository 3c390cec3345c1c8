//! The small shapes that have a fixed size. Each is drawn around its centre.
use crate::content::message_look::MarkerKind;
use crate::geometry::{Point, Rect};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symbol {
    Caret,
    /// The caret before the text `Match` or `Next` in a strip.
    SmallCaret,
    PointerUp,
    PointerDown,
    PointerLeft,
    PointerRight,
    /// It points to the right before it is rotated.
    Arrowhead,
    CheckMark,
    Cross,
    /// The three dots of a fold.
    Dots,
    /// Before the name of a thin line.
    Chevron,
    Laptop,
    /// If it has a direction, it points down before it is flipped.
    Marker(MarkerKind),
}

impl Symbol {
    /// The distance from the centre of an arrowhead to its tip.
    pub(super) const ARROWHEAD_REACH: i32 = 3;

    /// Returns the outline as an SVG path.
    pub fn path(self) -> &'static str {
        self.definition().0
    }

    /// Returns the box of the symbol at a place.
    pub fn area(self, at: Point) -> Rect {
        let (_, half_width, half_height) = self.definition();
        Rect::around(at, half_width, half_height)
    }

    fn definition(self) -> (&'static str, i32, i32) {
        match self {
            Symbol::Caret => ("M-5.5 -4.5h11l-5.5 9.5z", 6, 6),
            Symbol::SmallCaret => ("M-4 -3h8l-4 6.5z", 5, 5),
            Symbol::PointerUp => ("M-1 4h2v-4h2.5l-3.5 -4l-3.5 4h2.5z", 5, 4),
            // It has a stem, because a plain triangle is the caret of `Match`.
            Symbol::PointerDown => ("M-1 -4h2v4h2.5l-3.5 4l-3.5 -4h2.5z", 5, 4),
            Symbol::PointerLeft => ("M3.5 -4.5v9l-7 -4.5z", 4, 5),
            Symbol::PointerRight => ("M-3.5 -4.5v9l7 -4.5z", 4, 5),
            Symbol::Arrowhead => ("M3.5 0l-7 -3.2v6.4z", 4, 4),
            Symbol::CheckMark => ("M-3.3 0l2.4 2.6l4.3 -5.2", 4, 4),
            Symbol::Cross => ("M-2.6 -2.6l5.2 5.2m0 -5.2l-5.2 5.2", 4, 4),
            Symbol::Dots => ("M-8 0h.1M0 0h.1M8 0h.1", 10, 2),
            Symbol::Chevron => ("M-2 -4l4 4l-4 4", 3, 5),
            Symbol::Laptop => ("M-8 -6h16v10h-16zM-11 6.5h22", 12, 7),
            Symbol::Marker(MarkerKind::Pointer) => ("M-3.5 -4h7v3.5l-3.5 4.5l-3.5 -4.5z", 4, 4),
            Symbol::Marker(MarkerKind::Heartbeat) => ("M-2 0a2 2 0 1 0 4 0a2 2 0 1 0 -4 0", 3, 3),
            Symbol::Marker(MarkerKind::Vote) => ("M0 4.7l-4.5 -9l4.5 2.8l4.5 -2.8z", 5, 5),
            Symbol::Marker(MarkerKind::Snapshot) => {
                ("M-4.3 -4.3h8.6v1h-8.6zM-4.3 -.5h8.6v1h-8.6zM-4.3 3.3h8.6v1h-8.6z", 5, 5)
            }
            Symbol::Marker(MarkerKind::Held) => ("M-3.8 -4.3h2v8.6h-2zM1.8 -4.3h2v8.6h-2z", 5, 5),
        }
    }
}
