//! Decides which steps of a run are told, and with which sentences. The web app and
//! `raftglass tell` show the results, and the narration's oracle judges them.
//!
//! This crate is internal. Its items change freely.
#![doc(hidden)]
#![forbid(unsafe_code)]

mod activity;
mod episode;
mod moves;
mod news;
mod outline;
mod passage;
mod stop;
mod transcript;

pub use outline::{Outline, Stops};
pub use stop::{Episode, Importance, Routine, Stop};
pub use transcript::{Line, Transcript};
