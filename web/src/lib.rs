//! The page: one store, a pure reduction, plain view models, components that draw them, and one timer.
//!
//! ```text
//! DOM event, clock, key -> Action -> Store::reduce -> Timeline -> view_model::* -> components -> Html
//! ```
//!
//! `components` use neither `sim` nor `raft_core`; only `app`, `mount`, `roots`, `clock`, `effects` and `report`
//! touch the browser (components handle their own typed DOM events, and one of them watches its size).
#![forbid(unsafe_code)]

#[cfg(test)]
#[path = "../tests/contrast.rs"]
mod contrast;
#[cfg(test)]
#[path = "../tests/layers.rs"]
mod layers;
#[cfg(test)]
#[path = "../tests/released.rs"]
mod released;
#[cfg(test)]
#[path = "../tests/sheets.rs"]
mod sheets;

mod action;
mod app;
mod assets;
mod clock;
mod components;
mod effects;
mod frame_turns;
mod host_api;
mod host_events;
mod i18n;
mod keyboard;
mod mount;
mod report;
mod roots;
mod store;
mod tenths;
mod view_model;

pub use mount::{Handle, learn, mount, needs};
