//! The actions above the diagram: proposing, steady writes, faults of nodes and links, and Undo.

mod contents;
pub mod node;
pub mod partition;
pub mod propose;
pub mod steady_writes;
pub mod undo;
