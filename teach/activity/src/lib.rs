//! What the web app and the CLI share about graded activities: the steps of a path, a learner's
//! attempt, a lesson that travels in a link, a lecture's slides, and every kind of result link.
//!
//! Attempts and lessons are stored in the `view` of an ordinary [`course::link::Link`], as fields.
//!
//! It does no I/O.
#![forbid(unsafe_code)]

mod attempt;
mod bundle;
pub mod fields;
pub mod lecture;
pub mod lesson_id;
pub mod path;
mod practice_link;
mod result_link;
#[cfg(test)]
mod tests;
pub mod url;

pub use attempt::{Attempt, Coursework, GivenAnswer};
pub use bundle::Bundle;
pub use practice_link::{PracticeLink, PracticeLinkError};
pub use result_link::{ChallengeRun, ResultLink, ResultLinkError};
