//! Draws the diagrams. [`draw`] turns a [`Request`] into [`Marks`], which the web app renders and
//! the crate `svg` writes as a file.
//!
//! Each diagram has a module: `logs`, `storage`, `backoff` and `network`. They read the request
//! through a [`context::Context`], and share the words in `content` and the shapes in `marks`.
//!
//! This crate knows nothing of the app's store or of the browser. It is internal: its items are
//! public only for the web app, and change freely.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
#![forbid(unsafe_code)]

pub mod backoff;
mod content;
pub mod context;
mod demand;
#[cfg(any(test, feature = "fixtures"))]
pub mod fixture;
mod geometry;
mod logs;
mod marks;
mod network;
pub mod paint;
pub mod request;
pub mod sequence;
mod storage;
#[cfg(test)]
mod tests;

pub use content::entries::change_label;
pub use content::message_look::{MarkerKind, MessageLook, MessageStyle};
pub use content::{labels, meaning, message_fields, palette, style, transit};
pub use context::run::progress_of;
pub use demand::Demand;
pub use font::Font;
pub use geometry::curve::{Curve, Track};
pub use geometry::scale::Scale;
pub use geometry::{PaneSize, Point, Rect};
pub use logs::content::focus;
pub use logs::content::screen_reader::{DiagramTextVm, TableVm};
pub use logs::layout::arrangement::{Arrangement, CellSize, Folding, LaneForm};
pub use logs::layout::scale::MAX_LARGE_LANES;
pub use logs::marks::legend;
pub use logs::marks::traffic::{MessageLayerVm, MessageVm, SwarmGroupVm};
pub use logs::vm::{DiagramVm, Ground, HeadVm, LaneVm, RingVm};
pub use marks::drawing::{AnimationTiming, Drawing};
pub use marks::mark::{Group, Mark, Role, Shape, Target, Text, ink};
pub use marks::still::{Layer, Still};
pub use marks::symbol::Symbol;
pub use network::content::movement::Movement;
pub use network::marks::{Frame, NetworkVm, NodeOptionVm, Spot, Stage, TrafficVm};
pub use sequence::words::MessageWords;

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
        Diagram::Logs | Diagram::Storage => logs::draw(&context, request.size),
        Diagram::Backoff => backoff::draw(request),
        Diagram::Network => return Marks::Network(Rc::new(network::draw(&context, request.size))),
    };
    let network = request.network.beside_lanes.map(|size| Rc::new(network::draw(&context, size)));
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
