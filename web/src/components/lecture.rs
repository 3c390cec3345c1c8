//! Lectures: presenting, the list of slides, and what a slide shows.

pub(crate) mod present;
pub(crate) mod presenter_controls;
pub(crate) mod slide_drawing;
pub(crate) mod slide_list;
pub(super) mod slide_text;
pub(crate) mod title_slide;
