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
pub mod request;
#[cfg(test)]
mod tests;

pub use content::context::run::progress_of;
pub use content::demand::Demand;
pub use content::entries::change_label;
pub use content::message_look::{MarkerKind, MessageLook, MessageStyle};
pub use content::network::movement::Movement;
pub use content::screen_reader::{DiagramTextVm, TableVm};
pub use content::sequence::MessageWords;
pub use content::{
    context, focus, labels, meaning, message_fields, palette, probes, style, transit,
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
use content::probes::ProbesContext;
use content::screen_reader;
use content::thin::Bystanders;
use context::Context;
pub use request::Request;
use request::look::Diagram;
use std::rc::Rc;

/// A drawn diagram.
#[derive(Clone, Debug, PartialEq)]
pub enum Marks {
    /// Logs, Storage or Backoff.
    Lanes(Rc<DiagramVm>),
    Network(Rc<NetworkVm>),
}

/// Draws the picture that `request` describes.
pub fn draw(request: &Request) -> Marks {
    let context = Context::new(request);
    let lanes = match request.look.diagram {
        Diagram::Logs | Diagram::Storage => lanes(&context, request.size),
        Diagram::Backoff => marks::probes::draw(&ProbesContext::new(request), request.size),
        Diagram::Network => return Marks::Network(Rc::new(network(&context, request.size))),
    };
    let network = request.network.beside_lanes.map(|size| Rc::new(network(&context, size)));
    Marks::Lanes(Rc::new(DiagramVm { network, ..lanes }))
}

impl Marks {
    pub fn lanes(&self) -> Option<&Rc<DiagramVm>> {
        match self {
            Self::Lanes(lanes) => Some(lanes),
            Self::Network(_) => None,
        }
    }

    /// Returns the drawing of the network, whether it is the diagram or beside the lanes.
    pub fn network(&self) -> Option<&Rc<NetworkVm>> {
        match self {
            Self::Lanes(lanes) => lanes.network.as_ref(),
            Self::Network(network) => Some(network),
        }
    }

    /// Returns the diagram without its controls, and without a network beside it.
    pub fn still(&self) -> Still {
        match self {
            Self::Lanes(lanes) => Still::of_lanes(lanes),
            Self::Network(network) => Still::of_network(network),
        }
    }
}

fn lanes(context: &Context, size: PaneSize) -> DiagramVm {
    let Candidate { picture, layout } = choice::best(context, size);
    let mut vm = marks::draw(&picture, &layout);
    // Screen readers need no room, so a repair takes no lane from them.
    if context.rules.holds_repair && picture.lanes.iter().any(|it| it.thin.is_some()) {
        let full = Picture::featuring(context, None, Bystanders::Full);
        vm.text = Rc::new(screen_reader::text(&full, &layout.columns.spans()));
    }
    vm
}

fn network(context: &Context, size: PaneSize) -> NetworkVm {
    let traffic = &context.run.traffic;
    let is_moving = traffic.is_moving && traffic.now_ms.is_some();
    marks::network::draw(Network::new(context), size, context.audience, is_moving)
}
