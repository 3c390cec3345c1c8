//! The actions above the diagram: proposing, steady writes, faults of nodes and links, and Undo.

pub(crate) mod node;
pub(crate) mod node_menu;
pub(crate) mod propose;
pub(crate) mod steady_writes;
pub(crate) mod undo;
