//! The log diagram, with one lane for each node under a shared ruler of indexes, and the drawing of
//! the network.
//!
//! [`from_context`] and [`network`] turn a [`context::DiagramContext`] into the plain data that the
//! web app renders. The crate has three parts, and each uses only those before it:
//!
//! 1. `content` decides what is shown, but not where. It also writes the text for screen readers.
//! 2. `layout` decides where things go.
//! 3. `marks` draws the content in that layout.
//!
//! `choice` tries several contents and layouts before `marks` draws the best.
//!
//! This crate knows nothing of the app's store or of the browser. It is internal: its items are
//! public only for the web app, and change freely.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
#![forbid(unsafe_code)]

mod choice;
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
pub use content::network::movement::Movement;
pub use content::screen_reader::{DiagramTextVm, TableVm};
pub use content::sequence::MessageWords;
pub use content::{
    context, disclosure, focus, highlights, inspected, labels, meaning, message_fields, palette,
    partition, probes, recent, style, subject, transit,
};
pub use font::Font;
pub use layout::arrangement::{Arrangement, CellSize, Folding, LaneForm};
pub use layout::curve::{Curve, Track};
pub use layout::geometry::{PaneSize, Point, Rect};
pub use layout::scale::{MAX_LARGE_LANES, Scale};
pub use marks::mark::{Group, Mark, Role, Shape, Target, Text};
pub use marks::network::{Frame, NetworkVm, NodeOptionVm, Spot, Stage, TrafficVm};
pub use marks::still::{Layer, Still};
pub use marks::symbol::Symbol;
pub use marks::traffic::{MessageLayerVm, MessageVm, SwarmGroupVm};
pub use marks::vm::{AnimationTiming, DiagramVm, Drawing, Ground, HeadVm, LaneVm, RingVm};
pub use marks::{legend, sequence};

use choice::Candidate;
use content::network::Network;
use content::picture::Picture;
use content::policy::Policy;
use content::screen_reader;
use content::thin::Bystanders;
use context::DiagramContext;
use std::rc::Rc;

/// Draws the logs pane for `context`, without animation.
pub fn from_context(context: &DiagramContext, size: PaneSize) -> DiagramVm {
    let Candidate { picture, layout } = choice::best(context, size);
    let mut vm = marks::draw(&picture, &layout);
    // Screen readers need no room, so a repair takes no lane from them.
    if context.policy() == Policy::Repair && picture.lanes.iter().any(|it| it.thin.is_some()) {
        let full = Picture::featuring(context, None, Bystanders::Full);
        vm.text = Rc::new(screen_reader::text(&full, &layout.columns.spans()));
    }
    vm
}

/// Draws the Backoff diagram.
pub fn backoff(context: &probes::ProbesContext, size: PaneSize) -> DiagramVm {
    marks::probes::draw(context, size)
}

/// Draws the network for `context`.
pub fn network(context: &DiagramContext, size: PaneSize) -> NetworkVm {
    let traffic = &context.run.traffic;
    let is_moving = traffic.is_moving && traffic.now_ms.is_some();
    marks::network::draw(Network::new(context), size, context.audience, is_moving)
}
