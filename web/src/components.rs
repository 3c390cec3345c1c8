//! Components, which turn view models and callbacks into markup.
pub mod button;
pub mod checks;
pub mod client;
pub mod compare;
pub mod focus;
pub mod handlers;
pub mod header;
pub mod inside;
pub mod keys;
pub mod measured;
pub mod memo;
pub mod menu;
pub mod messages;
pub mod network;
pub mod node;
pub mod notices;
pub mod picker;
pub mod present;
pub mod progress;
pub mod props;
pub mod quorum;
pub mod requests;
pub mod rich_text;
pub mod script;
pub mod segment;
pub mod settings;
pub mod share;
pub mod story;
pub mod trace;
pub mod transport;

pub mod badge;
pub mod hatches;
pub mod legend;
pub mod lesson;
pub mod library;
pub mod logs;
pub mod message_layer;
pub mod px;
pub mod ring;
pub mod strip;

#[cfg(test)]
mod diagram_tests;

#[cfg(test)]
mod panel_tests;
