//! Teaching material: lessons, challenges and their grading, and links that contain a run.
//!
//! This crate uses no browser APIs, and has no UI text.
#![forbid(unsafe_code)]

pub mod challenge;
pub mod legacy_names;
pub mod lesson;
pub mod link;
