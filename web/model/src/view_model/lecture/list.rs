//! The slide list, in which a lecturer jumps to a slide and edits a lecture.
use super::form::{FormVm, name_form, slide_form};
use super::{EntryVm, entry, name};
use crate::action::{EditedText, Lecture};
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::base::catalogue;
use crate::store::lectures::{OpenLecture, section};
use crate::typed::shorten;
use activity::lecture::Slide;
use activity::lecture::markdown::TextBlock;

/// Maximum number of characters of the lecturer's own text in a row.
const MAX_TEXT_CHARS: usize = 40;

/// The content of the slide list.
#[derive(Clone, Debug, PartialEq)]
pub struct SlideListVm {
    pub name: String,
    /// Says whose lecture this is, and whether it is saved.
    pub status: String,
    /// The form for the lecture's name, while it is open.
    pub name_form: Option<FormVm>,
    /// The title slides, and the slides of the unfolded sections.
    pub rows: Vec<RowVm>,
    pub can_edit: bool,
    pub can_share: bool,
    pub can_delete: bool,
    /// Opens the current version of the lecture, if the open one is an outdated copy.
    pub open_current: Option<Lecture>,
    /// The index of the slide whose row gets the focus, and a counter of focus requests, so that
    /// the same row can be focused again.
    pub focus: (usize, u32),
}

/// A slide in the list.
#[derive(Clone, Debug, PartialEq)]
pub struct RowVm {
    pub index: usize,
    pub entry: EntryVm,
    /// The slide's origin or, for a title slide, the length of its section. The start of the
    /// lecturer's text follows, if there is any.
    pub note: String,
    pub is_current: bool,
    /// For a title slide, whether its section is unfolded.
    pub is_unfolded: Option<bool>,
    pub form: Option<FormVm>,
}

/// Builds the slide list of the open lecture, if there is one.
pub fn slide_list(store: &Store) -> Option<SlideListVm> {
    let lectures = &store.lectures;
    let (lecture, can_edit) = (lectures.open.as_ref()?, store.offers().lecture.has_saved_lectures);
    let (list, count) = (&lecture.list, lecture.slides().len());
    let current = store.current_slide().map(|(_, index)| index);
    let mut rows = Vec::new();
    let mut is_visible = true;
    for (index, slide) in lecture.deck.slides.iter().enumerate() {
        let is_unfolded = slide.starts_section().then(|| list.unfolded.contains(&index));
        is_visible = is_unfolded.unwrap_or(is_visible);
        if is_visible || is_unfolded.is_some() || list.form == Some(EditedText::Slide(index)) {
            rows.push(RowVm {
                is_current: current == Some(index),
                is_unfolded,
                ..row(store, lecture, index)
            });
        }
    }
    Some(SlideListVm {
        name: name(store.lectures.open.as_ref(), store.locale()),
        status: match lecture.saved_id {
            Some(id) if lectures.collection.is_unsaved(id) => store.text(keys::LECTURE_UNSAVED),
            Some(_) if !lecture.link.fits_url() => store.text(keys::LECTURE_SAVED_ONLY),
            Some(_) => store.text(keys::LECTURE_SAVED),
            None if can_edit => store.text(keys::LECTURE_NOT_MINE),
            None => slide_count(store, count),
        },
        name_form: (list.form == Some(EditedText::Name)).then(|| name_form(store, lecture)),
        rows,
        can_edit,
        can_share: can_edit && current.is_some(),
        can_delete: lecture.saved_id.is_some(),
        open_current: lecture.newer_id.map(|id| Lecture::OpenSaved(id, current.unwrap_or(0))),
        focus: (list.focused, list.focus_count),
    })
}

pub(super) fn slide_count(store: &Store, count: usize) -> String {
    let key = if count == 1 { keys::LECTURE_ONE_SLIDE } else { keys::LECTURE_SLIDES };
    store.fill(key, args![count])
}

fn row(store: &Store, lecture: &OpenLecture, index: usize) -> RowVm {
    let (slide, entry) = (&lecture.slides()[index], entry(store, lecture, index));
    let note = match slide {
        Slide::Title(_) if lecture.deck.slides[index].starts_section() => {
            slide_count(store, section(&lecture.deck.slides, index).len())
        }
        Slide::Title(_) => slide_count(store, 1),
        Slide::Card { lesson, .. } => {
            let question = entry.is_question.then(|| store.text(keys::LECTURE_QUESTION));
            let is_lesson = catalogue::LESSONS.iter().any(|it| it.id == lesson);
            let number = catalogue::number(lesson).filter(|_| is_lesson);
            let lesson = number.map(|number| store.fill(keys::LECTURE_LESSON, args![number]));
            Vec::from_iter(question.into_iter().chain(lesson)).join(" · ")
        }
        Slide::Step(..) if lecture.saved_id.is_some() => store.text(keys::LECTURE_MY_RUN),
        Slide::Step(..) => store.text(keys::LECTURE_RUN),
        Slide::Source(_) | Slide::Missing(_) => String::new(),
    };
    let has_form = lecture.list.form == Some(EditedText::Slide(index));
    let form = has_form.then(|| slide_form(store, lecture, index));
    let own_text = lecture.own_text(index).unwrap_or_default();
    let text = Vec::from_iter(own_text.iter().map(TextBlock::text)).join(" ");
    let note = if text.is_empty() {
        note
    } else {
        format!("{note} · {}", shorten(&text, MAX_TEXT_CHARS))
    };
    RowVm { index, entry, note, is_current: false, is_unfolded: None, form }
}
