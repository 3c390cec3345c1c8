//! Explains a run in terms of etcd's code: the [calls] of a step, the causes of a value ([why]),
//! the [route] of a message, the calls that [follow] an entry, and the [search] for a name. It also
//! finds the [evidence] that the diagram draws.
//!
//! A timeline stores only inputs, so the explanations replay steps on a copy of it. The evidence
//! comes from the timeline's journal instead, because every redraw needs it.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
#![forbid(unsafe_code)]

mod blocked;
pub mod calls;
pub mod evidence;
pub mod examples;
pub mod follow;
pub mod function;
mod indexes;
pub mod origin;
pub mod past;
pub mod role;
pub mod route;
pub mod search;
pub mod tables;
pub mod why;

pub use indexes::first_where;

#[cfg(test)]
mod test_runs;
