//! The Raftglass web app: the components that render the view models of `web/model`, and the code
//! that connects its store to the browser.
//!
//! ```text
//! DOM event or clock -> Action -> Store::reduce -> Timeline -> view_model -> components -> Html
//! ```
//!
//! Only `animation`, `app`, `host`, `clock`, `effects` and `crash_report` call browser APIs, except
//! that components handle their own DOM events and measure their own size.
#![forbid(unsafe_code)]

mod animation;
mod app;
mod clock;
mod components;
mod crash_report;
mod effects;
mod frame_turns;
mod host;

#[cfg(test)]
mod tests;
mod traffic_feed;

pub use effects::packager::set_packagers;
pub use effects::solver::set_solver;
pub use host::mount::{Handle, learn, mount, needs};
