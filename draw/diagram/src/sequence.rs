//! The messages of the sequence diagram.
mod arrows;
pub(crate) mod words;

pub use arrows::{Arrow, Ending, draw};
