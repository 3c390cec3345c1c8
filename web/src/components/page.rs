//! The parts of the page: the header, the main pane with its switch, the start page, the notices
//! and the tabs of the side panel.

pub(crate) mod embed;
pub(crate) mod header;
pub(crate) mod live_region;
pub(crate) mod main_pane;
pub(crate) mod notices;
pub(crate) mod restore_progress;
pub(crate) mod splitter;
pub(crate) mod start;
pub(crate) mod tabs;
