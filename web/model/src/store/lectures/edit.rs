//! What each edit in the slide list does to the slides.
use super::OpenLecture;
use super::list::{section, title_before};
use super::stored_view::TabDrawing;
use crate::action::{Direction, EditedText, SlideEdit, TextField};
use crate::i18n::{Key, keys};
use crate::store::base::prefs::Depth;
use activity::lecture::{Deck, Slide, Title, WordedSlide};
use std::ops::Range;
use std::rc::Rc;

/// A lecture after an edit.
pub(super) struct Draft {
    pub deck: Deck,
    /// The locale key of the edit's name, which the undo notice shows.
    pub name: Key,
    /// The index that the edited slide has now, or that the removed slide had.
    pub index: usize,
}

impl OpenLecture {
    /// Applies an edit to a copy of the slides. Returns `None` if it is not possible.
    pub(super) fn edited(&self, edit: &SlideEdit, current: usize) -> Option<Draft> {
        let mut deck = self.deck.clone();
        let slides = &mut deck.slides;
        let (name, index) = match *edit {
            SlideEdit::Move(index, direction) => {
                let to = self.adjacent_place(index, direction)?;
                return self.edited(&SlideEdit::MoveTo(index, to), current);
            }
            SlideEdit::MoveTo(index, to) => {
                let moved = Vec::from_iter(slides.drain(self.row_slides(index)?));
                let to = to.min(slides.len());
                *slides = [&slides[..to], &moved, &slides[to..]].concat();
                (keys::LECTURE_CHANGE_MOVE, to)
            }
            SlideEdit::Remove(index) => {
                slides.drain(self.row_slides(index)?);
                (keys::LECTURE_CHANGE_REMOVE, index)
            }
            SlideEdit::AddTitle => {
                let heading = self.locale.get(keys::LECTURE_NEW_TITLE).into_owned();
                // A new title slide goes before the current slide, or after it if that is a title
                // slide too.
                let is_on_text = matches!(self.slides().get(current), Some(Slide::Title(_)));
                let index = current + usize::from(is_on_text);
                slides.insert(index, Slide::Title(Title { heading, line: String::new() }).into());
                (keys::LECTURE_CHANGE_ADD, index)
            }
            SlideEdit::Write(field, ref text) => match self.list.form? {
                EditedText::Name => {
                    text.trim().clone_into(&mut deck.name);
                    (keys::LECTURE_CHANGE_RENAME, current)
                }
                EditedText::Slide(index) => {
                    write(slides.get_mut(index)?, field, text.trim().to_owned());
                    (keys::LECTURE_CHANGE_WRITE, index)
                }
            },
            SlideEdit::ToggleNetwork(index) => {
                let Slide::Step(_, mark) = &mut slides.get_mut(index)?.slide else {
                    return None;
                };
                match TabDrawing::of(mark) {
                    Some(TabDrawing::Network) => {
                        mark.picture.retain(|it| !it.starts_with("network "))
                    }
                    Some(_) => return None,
                    None => mark.picture.push(TabDrawing::Network.line()),
                }
                (keys::LECTURE_CHANGE_WRITE, index)
            }
            SlideEdit::SetView(index, depth) => {
                let Slide::Step(run, _) = &mut slides.get_mut(index)?.slide else {
                    return None;
                };
                Rc::make_mut(run).is_etcd_view = depth == Depth::Etcd;
                (keys::LECTURE_CHANGE_WRITE, index)
            }
            SlideEdit::Restore(index) => {
                let words = &mut slides.get_mut(index)?.words;
                (words.heading, words.text) = (String::new(), None);
                (keys::LECTURE_CHANGE_WRITE, index)
            }
        };
        Some(Draft { deck, name, index })
    }

    fn is_folded(&self, index: usize) -> bool {
        self.deck.slides.get(index).is_some_and(WordedSlide::starts_section)
            && !self.list.unfolded.contains(&index)
    }

    /// Returns the slides in a row of the slide list: one slide, or all slides of a folded section.
    pub(crate) fn row_slides(&self, index: usize) -> Option<Range<usize>> {
        self.slides().get(index)?;
        Some(if self.is_folded(index) {
            section(&self.deck.slides, index)
        } else {
            index..index + 1
        })
    }

    /// Returns the new index of a slide that moves one place in `direction`. A folded section moves
    /// past the whole adjacent section.
    fn adjacent_place(&self, index: usize, direction: Direction) -> Option<usize> {
        let slides = &self.deck.slides;
        match (direction, self.is_folded(index)) {
            (Direction::Previous, true) => title_before(slides, index),
            (Direction::Previous, false) => index.checked_sub(1),
            (Direction::Next, true) => {
                Some(index + section(slides, section(slides, index).end).len())
            }
            (Direction::Next, false) => Some(index + 1),
        }
    }
}

fn write(WordedSlide { slide, words }: &mut WordedSlide, field: TextField, text: String) {
    match (field, slide) {
        // Titles and captions are the lecturer's text already, so change them in place. Earlier
        // releases then show the new heading too.
        (TextField::Heading, Slide::Title(title)) => title.heading = text,
        (TextField::Heading, Slide::Step(_, mark)) => mark.caption = text,
        (TextField::Heading, _) => words.heading = text,
        (TextField::Text, slide) => {
            // The new text hides a title's subtitle, so remove the subtitle from the link too.
            if let Slide::Title(title) = slide {
                title.line.clear();
            }
            words.text = Some(text);
        }
        (TextField::Note, _) => words.note = text,
    }
}
