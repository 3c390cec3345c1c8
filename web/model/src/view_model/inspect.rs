//! The tabs that inspect a step or a node, and the source, its search and Why.

pub mod calls;
pub mod clients;
pub mod events;
pub mod inside;
pub mod node_tree;
pub mod progress;
pub mod quorum;
pub mod safety;
pub mod search;
pub mod source;
pub mod why;
