//! The benchmark of a Raft implementation, and the instruction counting that all benchmarks share.

pub mod instructions;
pub mod proposals;
mod raft_core_node;

pub use raft_core_node::RaftCoreNode;
