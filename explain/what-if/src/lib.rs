//! Finds out what would happen in a cluster: which inputs cause a [rejection] or a [split_vote],
//! and how a backoff would go under the other probe [strategies].
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
#![forbid(unsafe_code)]

pub mod rehearsal;
pub mod rejection;
pub mod split_vote;
pub mod strategies;
