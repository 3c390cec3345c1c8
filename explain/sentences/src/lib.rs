//! The sentences about a run: their typed facts, their claims and their importance. The narration,
//! the history and the explanation of a backoff all choose from them.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
#![forbid(unsafe_code)]

pub mod arg;
pub mod claims;
pub mod events;
pub mod fact;
pub mod format;
mod labels;
pub mod properties;
pub mod set;
mod setting;
pub mod speaker;
pub mod step_context;
pub mod style;

pub use labels::{invariant_key, probe_strategy_key, rejection_key, rule_key, violation_key};
pub use setting::setting_text;
