//! What happened in a step of a run: which sentence, about what, and why. [`tell`] chooses it and knows no language; [`texts`] has the
//! words. Everything that speaks, or stops where there is news, asks here: the page, the speaker's window, `raftglass tell`.
//!
//! Nothing here knows a browser or the state of a page.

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
