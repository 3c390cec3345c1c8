//! View models: plain values, derived from the store, that describe everything the page shows. They
//! contain no markup, and components render from them.
pub mod checks;
pub mod client;
pub mod compare;
pub mod folds;
pub mod header;
pub mod highlights;
pub mod labels;
pub mod legend;
pub mod lesson;
pub mod library;
pub mod logs;
pub mod menu;
pub mod message;
pub mod moment;
pub mod network;
pub mod node;
pub mod notices;
pub mod progress;
pub mod quorum;
pub mod requests;
pub mod ring;
pub mod script;
pub mod settings;
pub mod share;
pub mod source;
pub mod speaker;
pub mod story;
pub mod strip;
pub mod style;
pub mod text;
pub mod trace;
pub mod transport;

#[cfg(test)]
pub(crate) mod fixture;

pub use ::story::{narration, prose};
