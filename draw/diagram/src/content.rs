//! Decides what a picture shows. Positions and sizes are left to `layout`.
//!
//! A [`picture::Picture`] is built from a [`context::DiagramContext`], and contains only what its
//! [`disclosure::Disclosure`] allows. The marks and the text for screen readers both come from the
//! picture, so they hide the same things. A [`demand::Demand`] tells the layout what needs room.
pub mod context;
pub mod focus;
pub mod labels;
pub mod meaning;
pub mod message_fields;
pub mod palette;
pub(crate) mod partition;
pub mod probes;
pub(crate) mod recent;
pub mod style;
pub mod transit;

pub(crate) mod backoff;
pub(crate) mod call;
pub(crate) mod caption;
pub(crate) mod client;
pub(crate) mod counts;
pub(crate) mod deleted;
pub(crate) mod demand;
pub(crate) mod entries;
pub(crate) mod fold_boundaries;
pub(crate) mod head;
pub(crate) mod history;
pub(crate) mod index_set;
pub(crate) mod lane;
pub(crate) mod legend;
pub(crate) mod message_label;
pub(crate) mod message_look;
pub(crate) mod needs;
pub(crate) mod network;
pub(crate) mod picture;
pub(crate) mod places;
pub(crate) mod progress;
pub(crate) mod screen_reader;
pub(crate) mod sequence;
pub(crate) mod side;
pub(crate) mod thin;
pub(crate) mod timer;
pub(crate) mod values;
pub(crate) mod variables;

mod notes;
mod ready;
mod repair;
mod rows;

pub(crate) mod boundaries;
pub(crate) mod rules;
mod series;
