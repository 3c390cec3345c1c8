//! The tabs that inspect a step or a node, and the source, its search and Why.

pub(crate) mod calls;
pub(crate) mod clients;
pub(crate) mod events;
pub(crate) mod field_row;
pub(crate) mod inside;
pub(crate) mod load_texts;
pub(crate) mod node_tree;
pub(crate) mod progress;
pub(crate) mod quorum;
pub(crate) mod safety;
pub(crate) mod search;
pub(crate) mod source;
pub(crate) mod why;
