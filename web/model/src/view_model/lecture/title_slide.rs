//! A title slide with the list of its section, or the placeholder of a missing slide.

use super::{EntryVm, entry};
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::lectures::{OpenLecture, section};
use activity::lecture::Slide;
use activity::lecture::markdown::TextBlock;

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
