//! View models: plain values, derived from the store, that describe everything the page shows. They
//! contain no markup, and components render from them.
pub mod announcement;
pub mod calls;
pub mod chart;
pub mod checks;
pub mod client;
pub mod compare;
pub mod details;
pub mod embed;
pub mod header;
mod highlights;
pub mod history;
pub mod inside;
mod inspected;
pub mod labels;
pub mod lecture;
pub mod lesson;
pub mod library;
pub mod load;
pub mod log_diagram;
pub mod menu;
pub mod message;
pub mod narration;
pub mod network;
pub mod network_diagram;
pub mod node;
pub mod node_tree;
pub mod notices;
pub mod partition;
pub mod playback_controls;
pub mod predict;
pub mod progress;
pub mod puzzle;
pub mod quorum;
pub mod requests;
pub mod route;
mod scene;
pub mod script;
pub mod search;
pub mod settings;
pub mod share;
pub mod source;
pub mod speaker;
pub mod start;
pub mod tabs;
pub mod text;
pub mod timeline_pane;
pub mod trace;
pub mod undo;
pub mod why;

#[cfg(test)]
pub(crate) mod fixture;

pub use ::narration::rich_text;
pub use scene::Scene;
