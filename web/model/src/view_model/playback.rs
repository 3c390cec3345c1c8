//! Moving through a run: the playback controls and the timeline.

pub mod controls;
pub mod timeline;
