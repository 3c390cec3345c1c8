//! The slide list, in which a lecturer jumps to a slide and edits My lecture.
use super::{EntryVm, entry, name};
use crate::action::EditedText;
use crate::i18n::{args, keys};
use crate::store::lecture::{OpenLecture, section};
use crate::store::{Store, catalogue};
use activity::lecture::Slide;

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
    /// Asks whether an edit may replace My lecture.
    pub question: Option<String>,
    /// The index of the slide whose row takes the focus, and the number of that request.
    pub focus: (usize, u32),
}

/// A slide in the list.
#[derive(Clone, Debug, PartialEq)]
pub struct RowVm {
    pub index: usize,
    pub entry: EntryVm,
    /// Where the slide comes from, or the length of its section.
    pub note: String,
    pub is_current: bool,
    /// For a title slide, whether its section is unfolded.
    pub is_unfolded: Option<bool>,
    /// Whether the lecturer has written its text.
    pub has_own_text: bool,
    pub form: Option<FormVm>,
}

/// The form for a text that the lecturer has written.
#[derive(Clone, Debug, PartialEq)]
pub struct FormVm {
    pub target: EditedText,
    pub label: String,
    pub text: String,
    /// The line of a title slide.
    pub line: Option<String>,
}

/// Builds the slide list of the open lecture, if there is one.
pub fn slide_list(store: &Store) -> Option<SlideListVm> {
    let lectures = &store.study.lectures;
    let (lecture, can_edit) = (lectures.open.as_ref()?, store.has_my_lecture());
    let (list, count) = (&lecture.list, lecture.slides().len());
    let current = store.current_slide().map(|(_, index)| index);
    let mut rows = Vec::new();
    let mut is_visible = true;
    for (index, slide) in lecture.slides().iter().enumerate() {
        let is_unfolded = matches!(slide, Slide::Title(_)).then(|| list.unfolded.contains(&index));
        is_visible = is_unfolded.unwrap_or(is_visible);
        if is_visible || is_unfolded.is_some() {
            rows.push(RowVm {
                is_current: current == Some(index),
                is_unfolded,
                ..row(store, lecture, index)
            });
        }
    }
    Some(SlideListVm {
        name: name(&store.study, store.locale()),
        status: match lectures.is_mine_open() {
            true if lectures.mine.is_unsaved => store.text(keys::LECTURE_UNSAVED),
            true => store.text(keys::LECTURE_SAVED),
            false => slide_count(store, count),
        },
        name_form: (list.form == Some(EditedText::Name)).then(|| FormVm {
            target: EditedText::Name,
            label: store.text(keys::LECTURE_NAME),
            text: lecture.name.clone(),
            line: None,
        }),
        rows,
        can_edit,
        can_share: can_edit && current.is_some(),
        question: list.waiting_edit.as_ref().map(|_| store.text(keys::LECTURE_REPLACE_QUESTION)),
        focus: (list.focused, list.focus_count),
    })
}

fn slide_count(store: &Store, count: usize) -> String {
    let key = if count == 1 { keys::LECTURE_ONE_SLIDE } else { keys::LECTURE_SLIDES };
    store.fill(key, args![count])
}

fn row(store: &Store, lecture: &OpenLecture, index: usize) -> RowVm {
    let (slide, entry) = (&lecture.slides()[index], entry(store, lecture, index));
    let note = match slide {
        Slide::Title(_) => slide_count(store, section(lecture.slides(), index).len()),
        Slide::Card { lesson, .. } => {
            let question = entry.is_question.then(|| store.text(keys::LECTURE_QUESTION));
            let is_lesson = catalogue::LESSONS.iter().any(|it| it.id == lesson);
            let number = catalogue::number(lesson).filter(|_| is_lesson);
            let lesson = number.map(|number| store.fill(keys::LECTURE_LESSON, args![number]));
            Vec::from_iter(question.into_iter().chain(lesson)).join(" · ")
        }
        Slide::Step(..) if store.study.lectures.is_mine_open() => store.text(keys::LECTURE_MY_RUN),
        Slide::Step(..) => store.text(keys::LECTURE_RUN),
        Slide::Source(_) | Slide::Missing(_) => String::new(),
    };
    let own_text = match slide {
        Slide::Title(title) => Some((keys::LECTURE_HEADING, Some(&title.line))),
        Slide::Step(..) => Some((keys::LECTURE_CAPTION, None)),
        Slide::Card { .. } | Slide::Source(_) | Slide::Missing(_) => None,
    };
    let target = EditedText::Slide(index);
    let form = own_text.filter(|_| lecture.list.form == Some(target)).map(|(label, line)| FormVm {
        target,
        label: store.text(label),
        text: entry.title.clone(),
        line: line.cloned(),
    });
    let has_own_text = own_text.is_some();
    RowVm { index, entry, note, is_current: false, is_unfolded: None, has_own_text, form }
}
