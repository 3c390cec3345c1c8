//! Teaching material: lessons, challenges and their grading, links that contain a run, and posters,
//! which preview a run while the web app loads.
//!
//! This crate uses no browser APIs. Its only UI text is that of posters.
#![forbid(unsafe_code)]

pub mod challenge;
pub mod legacy_names;
pub mod lesson;
pub mod link;
pub mod poster;
