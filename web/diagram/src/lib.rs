//! The log diagram: one lane for each node under a shared ruler of indexes.
//!
//! [`from_context`] turns a [`context::DiagramContext`] into a [`DiagramVm`], which the web app
//! renders. The crate has three parts, and each uses only those before it:
//!
//! 1. `content` decides what is shown, without places. It also words the text for screen readers.
//! 2. `layout` decides where things go.
//! 3. `marks` draws the content in that layout.
//!
//! This crate knows nothing of the app's store or of the browser. It is internal: its items are
//! public only for the web app, and change freely.
#![doc(hidden)]
#![forbid(unsafe_code)]

mod content;
#[cfg(any(test, feature = "fixtures"))]
pub mod fixture;
mod layout;
mod marks;
#[cfg(test)]
mod tests;

pub use content::demand::Demand;
pub use content::entries::change_label;
pub use content::message_look::{MarkerKind, MessageLook, MessageStyle};
pub use content::screen_reader::{DiagramTextVm, TableVm};
pub use content::{
    context, disclosure, focus, highlights, inspected, labels, message_fields, partition, recent,
    style, subject, transit,
};
pub use font::Font;
pub use layout::arrangement::{Arrangement, CellSize, Folding, LaneForm};
pub use layout::curve::{Curve, Track};
pub use layout::geometry::{PaneSize, Point, Rect};
pub use layout::scale::Scale;
pub use marks::legend;
pub use marks::mark::{Group, Mark, Role, Shape, Target, Text};
pub use marks::symbol::Symbol;
pub use marks::traffic::{MessageLayerVm, MessageVm, SwarmGroupVm};
pub use marks::vm::{AnimationTiming, DiagramVm, Drawing, Ground, HeadVm, LaneVm, RingVm};

use content::picture::Picture;
use context::DiagramContext;
use layout::Layout;

/// Draws the logs pane for `context`, without animation.
pub fn from_context(context: &DiagramContext, size: PaneSize) -> DiagramVm {
    let mut picture = Picture::new(context);
    let mut layout = lay_out(context, &picture, size);
    if layout.scrolls
        && let Some(asked) = &context.lesson.asked_nodes
    {
        picture = Picture::featuring(context, Some(asked));
        layout = lay_out(context, &picture, size);
    }
    marks::draw(&picture, &layout)
}

fn lay_out(context: &DiagramContext, picture: &Picture, size: PaneSize) -> Layout {
    let demand = Demand::of_picture(picture);
    let scale = if context.lesson.shares_pane {
        Scale::least(&demand, size, context.audience)
    } else {
        Scale::choose(&demand, size, context.audience, &context.lesson.demands)
    };
    Layout::new(&demand, size, scale, context.selection.expanded.clone())
}
