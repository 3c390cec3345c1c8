//! The parts of the page: the header, the main pane with its switch, the start page, the notices
//! and the tabs of the side panel.

pub mod announcement;
pub mod embed;
pub mod header;
pub mod main_pane;
pub mod notices;
pub mod start;
pub mod tabs;
