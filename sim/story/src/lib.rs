//! The narration of a run: what happened in a step, why, and what to try next.
//!
//! [`describe_step`] chooses the sentences without regard to language, and [`i18n`] provides their
//! text. The web app, the speaker window and `raftglass tell` all use this crate, both for the
//! narration and to decide which steps to stop at.
//!
//! This crate does not depend on a browser or on the web app's state.

mod arg;
mod claims;
mod draft;
mod election_wait;
mod moment;
pub mod narration;
pub mod prose;
mod setting;
pub mod texts;
mod told;
pub mod words;

pub use election_wait::ms_until_election;
pub use moment::latest;
pub use setting::{probe_key, setting_text};
pub use told::{News, Told, tell};
