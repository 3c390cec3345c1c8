//! Decides which steps of a run are told, and with which sentences. The web app and
//! `raftglass tell` show the results, and the narration's oracle judges them.
//!
//! This crate is internal. Its items change freely.
#![doc(hidden)]
#![forbid(unsafe_code)]

mod series;
mod transcript;

pub use series::Series;
pub use transcript::{Line, Transcript};
