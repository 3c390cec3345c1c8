//! Decides at which steps playback stops, and which sentences are told there. The web app and
//! `raftglass tell` show the results.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
#![forbid(unsafe_code)]

mod activity;
mod episode;
pub mod load;
mod moves;
mod narrated_key_step;
mod news;
mod outline;
mod passage;
mod shown;
mod stop;
mod transcript;

pub use narrated_key_step::completes_split_vote;
pub use outline::{Outline, Stops};
pub use shown::Shown;
pub use stop::{Episode, Importance, Routine, Stop};
pub use transcript::{Line, Transcript};
