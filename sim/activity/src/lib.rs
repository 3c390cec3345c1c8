//! What the web app and the CLI share about graded activities: the steps of a path, a learner's
//! attempt, and a lesson that travels in a link.
//!
//! Attempts and lessons are stored in the `view` of an ordinary [`course::link::Link`], as fields.
//!
//! This crate is internal. It does no I/O.
#![forbid(unsafe_code)]

mod attempt;
mod bundle;
mod fields;
pub mod path;
#[cfg(test)]
mod tests;

pub use attempt::{Attempt, GivenAnswer, Subject};
pub use bundle::Bundle;
