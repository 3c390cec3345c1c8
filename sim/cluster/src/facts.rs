//! The basic facts that need only nodes and links: which node works, which is the leader, how far a
//! follower is, and who can reach whom.
//!
//! `timeline` records its journal with them. The crates above it get them through `status`.
//!
//! Oracles must not use it.

mod links;
mod nodes;

pub use links::Links;
pub use nodes::{ends_like_leader, has_acknowledged, is_in_sync, is_level, is_member};
pub use nodes::{is_responsive, leader, works};
