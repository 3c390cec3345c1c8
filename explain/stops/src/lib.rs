//! Decides at which steps playback stops, and which sentences are told there. The web app and
//! `raftglass tell` show the results.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
#![forbid(unsafe_code)]

mod activity;
mod episode;
pub mod load;
mod moves;
mod news;
mod outline;
mod passage;
mod split_vote;
mod stop;
mod transcript;

pub use outline::{Outline, Stops};
pub use split_vote::completes_split_vote;
pub use stop::{Episode, Importance, Routine, Stop};
pub use transcript::{Line, Transcript};
