//! The Raftglass web app: one store, a pure reducer, plain view models, and the components that
//! render them.
//!
//! ```text
//! DOM event or clock -> Action -> Store::reduce -> Timeline -> view_model -> components -> Html
//! ```
//!
//! `components` use neither the simulator nor `raft_core`. Only `app`, `host`, `clock`, `effects`
//! and `crash_report` call browser APIs, except that components handle their own DOM events and
//! measure their own size.
#![forbid(unsafe_code)]

mod action;
mod app;
mod assets;
mod clock;
mod components;
mod crash_report;
mod effects;
mod frame_turns;
mod host;
mod i18n;
mod keyboard;
mod store;
mod tenths;
mod view_model;

#[cfg(test)]
mod test_support;
#[cfg(test)]
mod tests;

pub use effects::solver::set_solver;
pub use host::mount::{Handle, learn, mount, needs};
