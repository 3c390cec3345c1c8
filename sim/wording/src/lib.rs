//! The sentences about a run: their typed facts, their claims and their importance. The narration,
//! the history and the explanation of a backoff all choose from them.
//!
//! This crate is internal. Only the items that `story` exports are stable.
#![forbid(unsafe_code)]

#[doc(hidden)]
pub mod arg;
#[doc(hidden)]
pub mod claims;
mod compat;
#[doc(hidden)]
pub mod fact;
pub mod format;
mod labels;
pub mod narration;
#[doc(hidden)]
pub mod sentences;
#[doc(hidden)]
pub mod set;
mod setting;
#[doc(hidden)]
pub mod speaker;
#[doc(hidden)]
pub mod step_context;
#[doc(hidden)]
pub mod style;

pub use labels::{invariant_key, probe_strategy_key, rule_key, violation_key};
pub use setting::setting_text;
