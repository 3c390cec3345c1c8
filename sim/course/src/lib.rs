//! Teaching material: lessons, challenges and their grading, links that contain a run, and posters,
//! which preview a run while the web app loads.
//!
//! This crate contains no UI text and uses no browser APIs.
#![forbid(unsafe_code)]

pub mod challenge;
mod compat;
pub mod legacy_names;
pub mod lesson;
pub mod link;
pub mod poster;

#[doc(hidden)]
pub use legacy_names as earlier;
