//! Reads what lies in the data folders of etcd's members: their logs, votes and snapshots; and says how they differ.
//!
//! [`Reader`] takes files in any order and gives a [`Cluster`]. Nothing here opens a file, and nothing runs a raft.
#![forbid(unsafe_code)]

mod advice;
mod cluster;
mod entry;
mod log;
mod member;
mod protobuf;
mod reader;
mod records;
mod script;
mod unpack;
mod verdict;

pub use cluster::{Cluster, Words};
pub use member::{Member, Trouble};
pub use reader::Reader;
