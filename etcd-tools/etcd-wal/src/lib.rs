//! Reads the WAL and snapshot files of etcd members, and reports how their Raft logs differ.
//!
//! A [`Reader`] takes the files in any order and builds a [`Cluster`]. This crate does not open
//! files itself, and it does not run Raft.
#![forbid(unsafe_code)]

mod advice;
mod caveat;
mod cluster;
mod conf_change;
mod defect;
mod entry;
mod files;
mod hole;
mod log;
mod member;
mod membership;
mod protobuf;
mod reader;
mod records;
mod report;
mod script;
mod segment;
mod snapshot;
mod templates;
mod verdict;
mod writes;

pub use cluster::Cluster;
pub use member::{Corruption, Member};
pub use reader::Reader;
