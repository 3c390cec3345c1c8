//! The basic facts that need only nodes, links and events: which node works, which is the leader,
//! why it steps down, how far a follower is, and who can reach whom.
//!
//! `timeline` records its journal with them. The crates above it get them through `status`.
//!
//! Oracles must not use it.

mod links;
mod nodes;
mod step_down;

pub use links::Links;
pub use nodes::{ends_like_leader, has_acknowledged, is_in_sync, is_level, is_member};
pub use nodes::{is_responsive, leader, works};
pub use step_down::StepDown;
