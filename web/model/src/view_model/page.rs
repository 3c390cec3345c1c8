//! What surrounds the run: the header, the start page, the notices and the tabs of the side panel.

pub mod announcement;
pub mod embed;
pub mod header;
pub mod notices;
pub mod start;
pub mod tabs;
