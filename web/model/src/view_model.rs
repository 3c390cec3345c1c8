//! View models: plain values, derived from the store, that describe everything the page shows. They
//! contain no markup, and components render from them.
pub mod compare;
pub mod history;
pub mod inspect;
pub mod labels;
pub mod learn;
pub mod lecture;
pub mod log_diagram;
pub mod menu;
pub mod narration;
pub mod network;
pub mod page;
pub mod playback;
mod scene;
pub mod share;
pub mod toolbar;

#[cfg(test)]
pub(crate) mod fixture;

pub use ::narration::rich_text;
pub use scene::Scene;
