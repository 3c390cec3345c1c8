//! Moving through a run: the playback controls and the timeline.

pub(crate) mod controls;
pub(crate) mod timeline;
