//! The narration of a run: what happened in a step, why, and what to try next.
//!
//! [`describe_step`] chooses the sentences without regard to language, and [`i18n`] provides their
//! text. The web app, the speaker window and `raftglass tell` all use this crate, both for the
//! narration and to decide which steps to stop at.
//!
//! This crate does not depend on a browser or on the web app's state.

mod arg;
mod claims;
mod compat;
mod draft;
mod election_wait;
pub mod format;
mod headline;
pub mod i18n;
pub mod narration;
pub mod rich_text;
mod setting;
mod step_context;

#[allow(deprecated)]
pub use compat::{News, latest};
#[doc(hidden)]
pub use compat::{prose, texts, words};
pub use election_wait::ms_until_election;
pub use headline::{NotableHeadline, Told, tell};
pub use setting::{probe_key, setting_text};
pub use step_context::running_nodes_by_term;
