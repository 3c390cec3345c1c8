//! The subcommands, one module each, named as they are typed. No command imports another one.

pub(crate) mod calls;
pub(crate) mod check;
pub(crate) mod completions;
pub(crate) mod conformance;
pub(crate) mod find;
pub(crate) mod fmt;
pub(crate) mod link;
pub(crate) mod logs;
pub(crate) mod man;
pub(crate) mod poster;
pub(crate) mod questions;
pub(crate) mod run;
pub(crate) mod serve;
pub(crate) mod solve;
pub(crate) mod swarm;
pub(crate) mod tell;
pub(crate) mod trace;
pub(crate) mod wal;
pub(crate) mod worksheet;
