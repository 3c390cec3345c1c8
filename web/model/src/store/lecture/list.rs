//! The state of the slide list: its folded sections, its form and its focus.
use crate::action::{EditedText, Panel, SlideEdit};
use crate::store::Store;
use activity::lecture::Slide;
use std::ops::Range;

/// What the slide list shows besides the slides.
#[derive(Clone, Default)]
pub(crate) struct ListState {
    /// The indexes of the title slides whose sections are unfolded.
    pub unfolded: Vec<usize>,
    pub form: Option<EditedText>,
    /// The edit that would replace My lecture, until the user decides.
    pub waiting_edit: Option<SlideEdit>,
    /// The slide whose row takes the focus.
    pub focused: usize,
    /// Counts the requests for the focus, because the same row can get it twice.
    pub focus_count: u32,
}

impl ListState {
    pub(super) fn toggle_section(&mut self, title: usize) {
        match self.unfolded.iter().position(|it| *it == title) {
            Some(at) => drop(self.unfolded.remove(at)),
            None => self.unfolded.push(title),
        }
    }

    /// Opens or closes the form. A closed form gives the focus back to its row.
    pub(super) fn open_form(&mut self, text: Option<EditedText>) {
        if let Some(EditedText::Slide(index)) = text {
            self.focused = index;
        }
        (self.form, self.waiting_edit) = (text, None);
        self.focus_count += 1;
    }

    /// Focuses the row of a slide. Unless it is a title, unfolds the section that hides it.
    pub(super) fn reveal(&mut self, slides: &[Slide], index: usize) {
        if let Some(title) = title_before(slides, index).filter(|it| !self.unfolded.contains(it))
            && !matches!(slides.get(index), Some(Slide::Title(_)))
        {
            self.unfolded.push(title);
        }
        self.focused = index;
        self.focus_count += 1;
    }
}

/// Returns the index of the last title slide before `index`.
pub(super) fn title_before(slides: &[Slide], index: usize) -> Option<usize> {
    slides.get(..index)?.iter().rposition(|slide| matches!(slide, Slide::Title(_)))
}

/// Returns the slide at `start` and those up to the next title slide.
pub(crate) fn section(slides: &[Slide], start: usize) -> Range<usize> {
    let next = (start + 1..slides.len()).find(|at| matches!(slides[*at], Slide::Title(_)));
    start..next.unwrap_or(slides.len())
}

impl Store {
    pub(super) fn change_list(&mut self, change: &dyn Fn(&mut ListState)) {
        if let Some(lecture) = &mut self.study.lectures.open {
            change(&mut lecture.list);
        }
    }

    /// Opens the slide list at the current slide, or closes it.
    pub(in crate::store) fn toggle_slide_list(&mut self) {
        if self.view.panel.take() != Some(Panel::SlideList) {
            self.open_slide_list(self.current_slide().map_or(0, |(_, index)| index));
        }
    }

    pub(super) fn open_slide_list(&mut self, index: usize) {
        if let Some(lecture) = &mut self.study.lectures.open {
            lecture.list = ListState::default();
            lecture.list.reveal(&lecture.outline.slides, index);
            self.view.panel = Some(Panel::SlideList);
        }
    }

    /// Returns whether the slide list is open and has a form or a question, which Escape closes.
    pub(in crate::store) fn has_list_form(&self) -> bool {
        let list = self.study.lectures.open.as_ref().map(|lecture| &lecture.list);
        self.view.panel == Some(Panel::SlideList)
            && list.is_some_and(|list| list.form.is_some() || list.waiting_edit.is_some())
    }
}
