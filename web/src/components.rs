//! Components, which turn view models and callbacks into markup.
pub(crate) mod compare;
pub(crate) mod history;
pub(crate) mod inspect;
pub(crate) mod learn;
pub(crate) mod lecture;
pub(crate) mod log_diagram;
pub(crate) mod menu;
pub(crate) mod narration;
pub(crate) mod network;
pub(crate) mod page;
pub(crate) mod playback;
pub(crate) mod share;
pub(crate) mod toolbar;
pub(crate) mod widgets;

#[cfg(test)]
mod diagram_tests;

#[cfg(test)]
mod panel_tests;
