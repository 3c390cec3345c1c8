//! What surrounds the run: the header, the start page, the notices and the tabs of the side panel.

pub(crate) mod embed;
pub(crate) mod header;
pub(crate) mod live_region;
pub(crate) mod notices;
pub(crate) mod restore_progress;
pub(crate) mod splitter;
pub(crate) mod start;
pub(crate) mod tabs;
