//! The slides of a lecture that are not lesson cards, and the names of all its slides.
pub mod cards;
pub mod drawing;
pub mod form;
pub mod list;
pub mod saved;
pub mod speaker;
mod title_slide;

use crate::i18n::{Locale, args, keys};
use crate::store::Store;
use crate::store::lectures::{OpenLecture, saved_name};
use crate::view_model::learn::lesson::CardVm;
pub use activity::lecture::markdown::{ListItem, TextBlock};
pub(crate) use title_slide::title_slide_at;
pub use title_slide::{TitleSlideVm, title_slide};

/// A slide in a list.
#[derive(Clone, Debug, PartialEq)]
pub struct EntryVm {
    /// Counted from 1.
    pub number: usize,
    pub title: String,
    pub is_question: bool,
}

/// The number of the current slide within its lecture.
#[derive(Clone, Debug, PartialEq)]
pub struct SlidePlaceVm {
    /// Counted from 1.
    pub number: usize,
    /// For example `29 of 65`.
    pub text: String,
    pub is_last: bool,
}

impl SlidePlaceVm {
    pub(crate) fn new(lecture: &OpenLecture, index: usize, locale: Locale) -> Self {
        let (at, all) = (index + 1, lecture.slides().len());
        let text = locale.format(keys::LESSON_STEP, args![at, all]);
        SlidePlaceVm { number: at, text, is_last: at == all }
    }
}

/// Returns the number of the slide on screen, if a lecture shows one.
pub fn place(store: &Store) -> Option<SlidePlaceVm> {
    let (lecture, index) = store.current_slide()?;
    Some(SlidePlaceVm::new(lecture, index, store.locale()))
}

/// Returns the name of the lecture, or a default name if it has none.
pub(crate) fn name(lecture: Option<&OpenLecture>, locale: Locale) -> String {
    match lecture {
        Some(OpenLecture { deck, saved_id: Some(id), .. }) => saved_name(&deck.name, *id, locale),
        Some(lecture) if !lecture.deck.name.is_empty() => lecture.deck.name.clone(),
        _ => locale.get(keys::LECTURE_UNNAMED).into_owned(),
    }
}

pub(crate) fn entry(store: &Store, lecture: &OpenLecture, index: usize) -> EntryVm {
    let (lectures, slide) = (&store.lectures, &lecture.deck.slides[index]);
    EntryVm {
        number: index + 1,
        title: lectures.heading(slide, store.locale()),
        is_question: lectures.card(&slide.slide).is_some_and(|card| !card.answers.is_empty()),
    }
}

/// Returns the heading that the lecturer has given the card on screen, if any.
pub(super) fn own_heading(store: &Store) -> Option<String> {
    let (lecture, index) = store.current_slide()?;
    Some(lecture.words(index).heading.clone()).filter(|heading| !heading.is_empty())
}

/// Returns the text that the lecturer has given the slide on screen, if any.
pub(super) fn own_text(store: &Store) -> Option<Vec<TextBlock>> {
    let (lecture, index) = store.current_slide()?;
    lecture.own_text(index)
}

/// Returns the heading and the text of the slide on screen, without formatting, unless they are
/// those of a card. Returns an empty text once the user has moved away from the slide.
pub(super) fn own_words(store: &Store) -> String {
    let Some((lecture, index)) = store.current_slide() else {
        return String::new();
    };
    if store.study.has_left_card(&store.run) {
        return String::new();
    }
    let heading = match store.study.lesson {
        Some(_) => own_heading(store).unwrap_or_default(),
        None => entry(store, lecture, index).title,
    };
    let blocks = lecture.own_text(index).unwrap_or_default();
    blocks.iter().fold(heading, |words, block| words + "\n" + &block.text())
}

/// Builds the card for the slide on screen, if it is a captioned step, or a script to which the
/// lecturer has added a heading or text.
pub(super) fn step_card(store: &Store) -> Option<CardVm> {
    let (lecture, index) = store.current_slide()?;
    let own_text = lecture.own_text(index).unwrap_or_default();
    let is_step = store.screen().is_on_own_slide();
    if !is_step && own_text.is_empty() && own_heading(store).is_none() {
        return None;
    }
    let place = SlidePlaceVm::new(lecture, index, store.locale());
    let card = CardVm {
        lesson: name(store.lectures.open.as_ref(), store.locale()),
        title: entry(store, lecture, index).title,
        is_caption: !lecture.has_text_column(index),
        own_text,
        drawing: drawing::drawing_in_text(store),
        next: (!place.is_last).then(|| store.text(keys::LESSON_NEXT)),
        ..CardVm::default()
    };
    Some(card.numbered(place))
}
