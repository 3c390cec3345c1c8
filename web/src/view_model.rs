//! View models: plain values, derived from the store, that describe everything the page shows. They
//! contain no markup, and components render from them.
pub(crate) mod calls;
pub(crate) mod checks;
pub(crate) mod client;
pub(crate) mod compare;
pub(crate) mod details;
pub(crate) mod diagram_context;
pub(crate) mod header;
pub(crate) mod highlights;
pub(crate) mod inspected;
pub(crate) mod inspector_texts;
pub(crate) mod labels;
pub(crate) mod legend;
pub(crate) mod lesson;
pub(crate) mod library;
pub(crate) mod logs;
pub(crate) mod menu;
pub(crate) mod message;
pub(crate) mod narration;
pub(crate) mod network;
pub(crate) mod network_diagram;
pub(crate) mod node;
pub(crate) mod node_tree;
pub(crate) mod notices;
pub(crate) mod playback_controls;
pub(crate) mod progress;
pub(crate) mod puzzle;
pub(crate) mod quorum;
pub(crate) mod requests;
pub(crate) mod run_to;
pub(crate) mod script;
pub(crate) mod settings;
pub(crate) mod share;
pub(crate) mod speaker;
pub(crate) mod start;
pub(crate) mod style;
pub(crate) mod tabs;
pub(crate) mod text;
pub(crate) mod timeline_pane;
pub(crate) mod trace;

#[cfg(test)]
pub(crate) mod fixture;

pub(crate) use ::story::rich_text;
