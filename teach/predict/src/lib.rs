//! Predict: asks the learner to make a node's next decision, explains it, and diagnoses a wrong
//! answer.
//!
//! The right answer is always read from what the engine did in the step. A [`Misconception`] is a
//! pure function of the state before the step, which predicts a wrong answer.
//!
//! It does no I/O and contains no text for the learner.
#![forbid(unsafe_code)]

mod answer;
mod decisions;
mod explanation;
mod harm;
mod kind;
mod misconception;
mod practice;
mod question;

pub use answer::{Answer, Choice, REVEALED, parse_answers};
pub use decisions::questions;
pub use explanation::{Explanation, Fact, Value};
pub use harm::harm;
pub use i18n::Depth;
pub use kind::{Kind, Kinds};
pub use misconception::Misconception;
pub use practice::{Grade, Item, PracticeSet, VERSION};
pub use question::{Question, Slip};
