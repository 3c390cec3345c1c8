//! The state of the slide list: its folded sections, its form and its focus.
use super::{Lectures, OpenLecture};
use crate::action::EditedText;
use activity::lecture::{Slide, WordedSlide};
use std::ops::Range;

/// The UI state of the slide list.
#[derive(Clone, Default)]
pub(crate) struct ListState {
    /// The indexes of the title slides whose sections are unfolded.
    pub unfolded: Vec<usize>,
    pub form: Option<EditedText>,
    /// Whether the last change to the lecture was a keystroke in the open form.
    pub is_typing: bool,
    /// The slide whose row takes the focus.
    pub focused: usize,
    /// Incremented by each focus request, so that a repeated request for the same row is noticed.
    pub focus_count: u32,
}

impl ListState {
    pub(super) fn toggle_section(&mut self, title: usize) {
        match self.unfolded.iter().position(|it| *it == title) {
            Some(at) => drop(self.unfolded.remove(at)),
            None => self.unfolded.push(title),
        }
    }

    /// Opens or closes the edit form. Closing it returns the focus to its row.
    pub(super) fn open_form(&mut self, text: Option<EditedText>) {
        if let Some(EditedText::Slide(index)) = text {
            self.focused = index;
        }
        (self.form, self.is_typing) = (text, false);
        self.focus_count += 1;
    }

    /// Updates the slide indexes of the form and the unfolded sections after slides have moved.
    /// `track` maps an old index to the new index, or to `None` for a removed slide.
    pub(super) fn follow(&mut self, track: &dyn Fn(usize) -> Option<usize>) {
        self.unfolded = self.unfolded.iter().filter_map(|title| track(*title)).collect();
        self.is_typing = false;
        if let Some(EditedText::Slide(index)) = self.form {
            self.form = track(index).map(EditedText::Slide);
            self.focused = track(index).unwrap_or(self.focused);
        }
    }

    /// Focuses the row of a slide. Unless the slide starts a section, also unfolds its section.
    pub(super) fn reveal(&mut self, slides: &[WordedSlide], index: usize) {
        self.unfold_around(slides, index);
        self.focused = index;
        self.focus_count += 1;
    }

    pub(super) fn unfold_around(&mut self, slides: &[WordedSlide], index: usize) {
        if let Some(title) = title_before(slides, index).filter(|it| !self.unfolded.contains(it))
            && !slides.get(index).is_some_and(WordedSlide::starts_section)
        {
            self.unfolded.push(title);
        }
    }
}

/// Returns the index of the last title slide before `index`.
pub(super) fn title_before(slides: &[WordedSlide], index: usize) -> Option<usize> {
    slides.get(..index)?.iter().rposition(WordedSlide::starts_section)
}

/// Returns the range of slides from `start` up to, but not including, the next section's title.
pub(crate) fn section(slides: &[WordedSlide], start: usize) -> Range<usize> {
    let next = (start + 1..slides.len()).find(|at| slides[*at].starts_section());
    start..next.unwrap_or(slides.len())
}

impl Lectures {
    pub(super) fn change_list(&mut self, change: &dyn Fn(&mut ListState)) {
        if let Some(lecture) = &mut self.open {
            change(&mut lecture.list);
        }
    }

    /// Makes the list show the open lecture, at the slide with this index.
    pub(super) fn list_slides(&mut self, index: usize) {
        self.picked_cards = None;
        if let Some(OpenLecture { list, deck, .. }) = &mut self.open {
            *list = ListState::default();
            list.reveal(&deck.slides, index);
        }
    }

    pub(crate) fn is_picked(&self, card: &Slide) -> bool {
        self.picked_cards.as_ref().is_some_and(|picked| picked.contains(card))
    }

    pub(super) fn toggle_card(&mut self, card: Slide) {
        let picked = self.picked_cards.get_or_insert_default();
        match picked.iter().position(|it| *it == card) {
            Some(at) => drop(picked.remove(at)),
            None => picked.push(card),
        }
    }

    /// Returns whether an edit form is open in the list. Escape closes the form before the list.
    pub(in crate::store) fn has_form(&self) -> bool {
        self.picked_cards.is_none() && self.open.as_ref().is_some_and(|it| it.list.form.is_some())
    }
}
