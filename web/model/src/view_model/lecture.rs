//! The slides of a lecture that are not lesson cards, and the names of all its slides.
pub mod cards;
pub mod drawing;
pub mod form;
pub mod list;
pub mod saved;
pub mod speaker;

use crate::i18n::{Locale, args, keys};
use crate::store::Store;
use crate::store::lectures::{OpenLecture, saved_name, section};
use crate::view_model::learn::lesson::CardVm;
use activity::lecture::Slide;
pub use activity::lecture::markdown::{ListItem, TextBlock};

/// Maximum number of slides that a title slide lists.
const MAX_LISTED: usize = 24;

/// A title slide, or the placeholder of a slide that cannot be shown.
#[derive(Clone, Debug, PartialEq)]
pub struct TitleSlideVm {
    pub heading: String,
    /// The text under the heading, which can be empty.
    pub text: Vec<TextBlock>,
    /// The slides of the section that this slide starts. If there are none, the sections of the
    /// lecture.
    pub entries: Vec<EntryVm>,
    /// Says how many further slides are not listed.
    pub more: Option<String>,
}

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

/// Builds the title slide or the placeholder on screen, if there is one.
pub fn title_slide(store: &Store) -> Option<TitleSlideVm> {
    let (lecture, index) = store.current_slide().filter(|_| store.study.shows_title_slide())?;
    Some(title_slide_at(store, lecture, index))
}

/// Builds the slide with this index as a title slide. Any other kind becomes a placeholder.
pub(crate) fn title_slide_at(store: &Store, lecture: &OpenLecture, index: usize) -> TitleSlideVm {
    let slides = lecture.slides();
    let heading = entry(store, lecture, index).title;
    let text =
        lecture.own_text(index).unwrap_or_else(|| store.lectures.original_text(&slides[index]));
    let only_text = |heading, text| TitleSlideVm { heading, text, entries: Vec::new(), more: None };
    let Slide::Title(title) = &slides[index] else {
        let line = match &slides[index] {
            Slide::Missing(part) if part.starts_with('@') => store.text(keys::LECTURE_MISSING_OWN),
            Slide::Missing(part) => store.fill(keys::LECTURE_MISSING_CARD, args![part]),
            _ => heading,
        };
        let reason = vec![TextBlock::plain(line)];
        return only_text(store.text(keys::LECTURE_MISSING), [reason, text].concat());
    };
    // A slide with the lecturer's text or a multi-line summary needs its whole width for that text,
    // so it lists no slides.
    let worded = &lecture.deck.slides;
    if lecture.has_own_text(index) || title.line.contains('\n') || !worded[index].starts_section() {
        return only_text(heading, text);
    }
    let mut listed = Vec::from_iter(section(worded, index).skip(1));
    // A title slide with a line of text, as in a prepared lecture, does not list the slides whose
    // titles would reveal an answer.
    if !title.line.is_empty() {
        listed.retain(|at| !states_answer(store, lecture, *at));
    }
    if listed.is_empty() {
        let starts_section =
            |at: &usize| worded[*at].starts_section() && section(worded, *at).len() > 1;
        listed.extend((0..slides.len()).filter(starts_section));
    }
    let count = listed.len().saturating_sub(MAX_LISTED);
    TitleSlideVm {
        heading,
        text,
        entries: listed.iter().take(MAX_LISTED).map(|at| entry(store, lecture, *at)).collect(),
        more: (count > 0).then(|| store.fill(keys::LECTURE_MORE, args![count])),
    }
}

/// Returns whether this slide is a card that follows a question and has its original title. Such a
/// title usually states the answer.
fn states_answer(store: &Store, lecture: &OpenLecture, index: usize) -> bool {
    let is_question = |at: usize| entry(store, lecture, at).is_question;
    matches!(lecture.slides()[index], Slide::Card { .. })
        && lecture.words(index).heading.is_empty()
        && is_question(index - 1)
        && !is_question(index)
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
