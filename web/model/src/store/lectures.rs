//! The open lecture and the saved lectures. [`activity::lecture`] defines their format.
//!
//! A lecture's cards and scripts form a path, so they are answered, saved and graded like the steps
//! of any path. Its *own slides*, which are titles and captioned steps of a recorded run, are not
//! on that path and appear between the path's steps.
mod actions;
mod collection;
mod edit;
mod editor;
mod files;
mod list;
mod navigator;
mod paths;
mod prepared;
pub mod saved;
mod show;
pub(crate) mod stored_view;
#[cfg(test)]
mod tests;
mod texts;
mod undo;

pub(super) use actions::{Destination, LectureActions, Response};
pub use files::{StepFiles, StepRequest};
pub(crate) use list::section;
pub(super) use navigator::{Navigator, SlideRequest};
pub(super) use paths::Paths;
pub(crate) use paths::settled_position;
pub(super) use show::SlideMove;
pub(crate) use texts::saved_name;

use crate::action::{Action, Lecture, SlideEdit, TextField};
use crate::i18n::{self, Locale, keys};
use crate::store::base::notice::{NoticeKind, NoticeText, Notices, Offer};
use crate::store::run::RunState;
use crate::store::study::attempt::OpenAttempt;
use crate::store::study::{StudyState, path};
use crate::typed::shorten;
use activity::lecture::{Deck, LectureLink, LectureLinkError, Mistake, Outline, Slide};
use collection::LectureCollection;
use files::FetchedSteps;
use list::ListState;
use saved::{LectureId, referenced_version};

/// Maximum number of characters of a path that a notice quotes.
const MAX_QUOTED_CHARS: usize = 160;

/// The state of the lectures. It is kept when another run opens.
#[derive(Clone, Default)]
pub struct Lectures {
    /// The lecture that was opened last. It stays open while the user visits an unrelated run.
    pub(crate) open: Option<OpenLecture>,
    pub(crate) collection: LectureCollection,
    /// The selected cards, if the slide list shows a lesson instead of the open lecture.
    pub(crate) picked_cards: Option<Vec<Slide>>,
    pub(crate) files: FetchedSteps,
    pub(super) edits: undo::EditHistory,
    /// Typed text that is not saved yet. Saving is deferred because it encodes the whole lecture.
    pub(super) typed: Option<(TextField, String)>,
}

/// A lecture whose link has been expanded into a list of slides.
#[derive(Clone, Default)]
pub(crate) struct OpenLecture {
    pub link: LectureLink,
    /// The saved lecture that has this link.
    pub saved_id: Option<LectureId>,
    /// The saved lecture of which this is an outdated copy.
    pub newer_id: Option<LectureId>,
    /// Whether this lecture has matched a saved lecture at any time since it was opened.
    was_current: bool,
    has_offered_newer: bool,
    /// The lecture's name, and the slides of `outline` with the lecturer's headings, texts and
    /// notes.
    pub deck: Deck,
    pub outline: Outline,
    /// The error from decoding the link's fragment, if any.
    link_error: Option<LectureLinkError>,
    /// The language of the title slides and captions, if this is a built-in lecture.
    locale: Locale,
    /// Keeps the attempt at the lecture's path while a captioned step has replaced the lesson.
    pub(super) attempt: Option<OpenAttempt>,
    /// The slide that a link asks for, while lessons of unknown length are being fetched.
    awaited_slide: Option<usize>,
    /// Whether the page's URL is updated to match the lecture. It is `false` for a result link,
    /// whose URL must not change.
    pub(super) is_in_url: bool,
    pub list: ListState,
}

impl OpenLecture {
    fn new(link: LectureLink, files: &FetchedSteps, locale: Locale) -> Self {
        let mut lecture = OpenLecture { link, ..OpenLecture::default() };
        lecture.number_slides(files, locale);
        lecture
    }

    /// Derives the slides from the link, the lessons that are known so far, and the language.
    fn number_slides(&mut self, files: &FetchedSteps, locale: Locale) {
        let path = &self.link.path;
        self.locale = locale;
        if self.link.is_composed() {
            let contents = self.link.contents();
            self.link_error = contents.as_ref().err().copied();
            let contents = contents.unwrap_or_default();
            self.outline = Outline::of_link(path, &contents.items, files);
            self.deck = Deck::new(contents.name, self.slides(), contents.words);
        } else {
            self.outline = Outline::of_path(path, &|name| prepared::item(name, locale), files);
            let mut names = path::names().chain(path::lectures().map(|it| it.name));
            let name = names.find(|name| name == path);
            let name = name.map_or_else(String::new, |name| i18n::path_title(locale, name));
            self.deck = Deck::new(name, self.slides(), Vec::new());
        }
    }

    pub(crate) fn slides(&self) -> &[Slide] {
        &self.outline.slides
    }

    /// If the lecture is outdated, offers the newer version once. If it became outdated while open
    /// (through another tab), the offer waits until the presentation ends.
    fn offer_newer(&mut self, index: usize, is_frozen: bool, notices: &mut Notices) {
        let must_wait = is_frozen && self.was_current;
        if let Some(id) = self.newer_id
            && !must_wait
            && !self.has_offered_newer
        {
            self.has_offered_newer = true;
            let offer = Offer::new(keys::LECTURE_OPEN_CURRENT, Lecture::OpenSaved(id, index));
            notices.show_offer(keys::LECTURE_OUTDATED, Vec::new(), offer);
        }
    }

    /// Reports all problems with the link in one notice.
    fn report_problems(&self, notices: &mut Notices) {
        let link_error = self.link_error.map(|error| {
            let key = match error {
                LectureLinkError::Newer => keys::LECTURE_LINK_NEWER,
                _ if referenced_version(&self.link).is_some() => keys::LECTURE_LINK_LOCAL,
                _ => keys::LECTURE_LINK_DAMAGED,
            };
            NoticeText::new(NoticeKind::InvalidLink, key, Vec::new())
        });
        let mut texts = Vec::from_iter(link_error);
        for mistake in &self.outline.mistakes {
            let (key, part) = match mistake {
                // The message for `link_error` already explains these missing slides.
                Mistake::Missing(part) if part.starts_with('@') => continue,
                Mistake::Missing(part) => (keys::LECTURE_CARD_MISSING, part),
                Mistake::WholeLesson(part) => (keys::LECTURE_WHOLE_LESSON, part),
                Mistake::Reversed(part) => (keys::LECTURE_REVERSED, part),
            };
            let args = vec![("part", shorten(part, MAX_QUOTED_CHARS))];
            texts.push(NoticeText::new(NoticeKind::InvalidOption, key, args));
        }
        notices.show_combined(texts);
    }
}

impl Lectures {
    /// Opens the lecture in a link, and reports its problems.
    pub(super) fn open_link(&mut self, link: LectureLink, locale: Locale, notices: &mut Notices) {
        let lecture = OpenLecture::new(link, &self.files, locale);
        lecture.report_problems(notices);
        self.open = Some(lecture);
    }

    /// Opens `path` as a lecture, unless the open lecture already has this path. The library's
    /// paths are for self-study, so they open as lectures only if `includes_library` is set.
    /// Returns whether the open lecture has changed.
    pub(super) fn follow_path(
        &mut self,
        path: &str,
        includes_library: bool,
        locale: Locale,
        notices: &mut Notices,
    ) -> bool {
        let is_open = self.open.as_ref().is_some_and(|it| it.outline.path == path);
        let must_open = !is_open && (includes_library || path::names().all(|name| name != path));
        if must_open {
            let link = LectureLink { path: path.to_owned(), fragment: String::new() };
            self.open_link(link, locale, notices);
        }
        must_open
    }

    /// Returns the open lecture and the index of the slide on screen, if a slide is shown.
    pub(crate) fn current_slide(
        &self,
        study: &StudyState,
        run: &RunState,
    ) -> Option<(&OpenLecture, usize)> {
        let lecture = self.open.as_ref()?;
        if let Some(own) = study.own_slide {
            return Some((lecture, own.index));
        }
        let (position, card) = match &study.lesson {
            Some(lesson) => (lesson.path_position.as_ref()?, Some(&lesson.anchor().name)),
            None => (run.origin.path_span.and(study.path_position.as_ref())?, None),
        };
        let is_shown = |(slide, step): (&Slide, &Option<usize>)| {
            *step == Some(position.step_index)
                && !matches!(slide, Slide::Card { name, .. } if Some(name) != card)
        };
        let index = lecture.slides().iter().zip(&lecture.outline.steps).position(is_shown)?;
        (position.path == lecture.outline.path).then_some((lecture, index))
    }

    /// Returns whether leaving the page would lose a change.
    pub fn has_unsaved_changes(&self) -> bool {
        self.typed.is_some() || !self.collection.unsaved.is_empty()
    }

    /// Returns the edit that saves the typed text, unless `next` is a keystroke in the same field.
    /// The app applies this edit before each action, after a pause in typing, and on leaving the
    /// page.
    pub fn take_typed(&mut self, next: Option<&Action>) -> Option<Lecture> {
        let continues =
            |field| matches!(next, Some(Action::Lecture(Lecture::Type(it, _))) if *it == field);
        let (field, text) = self.typed.take_if(|(field, _)| !continues(*field))?;
        Some(Lecture::Edit(SlideEdit::Write(field, text)))
    }

    /// Returns the link of the open lecture, or an empty link if no lecture is open.
    pub fn link(&self) -> LectureLink {
        self.open.as_ref().map(|it| it.link.clone()).unwrap_or_default()
    }

    /// Matches the open lecture against the saved lectures. Sets `saved_id` if it is the current
    /// version of a saved lecture, or `newer_id` if it is an earlier version.
    pub(super) fn identify_open(&mut self) {
        let (Some(open), collection) = (&mut self.open, &self.collection) else {
            return;
        };
        let known =
            open.saved_id.and_then(|id| collection.get(id)).filter(|it| it.link() == open.link);
        let saved = known.or_else(|| collection.latest(&|it| it.link() == open.link));
        let newer =
            if saved.is_some() { None } else { collection.latest(&|it| it.had(&open.link)) };
        open.was_current |= open.saved_id.is_some();
        (open.saved_id, open.newer_id) = (saved.map(|it| it.id), newer.map(|it| it.id));
    }

    /// Returns a copy for exporting slides, without the attempt and the awaited slide. The copy
    /// requests the files that have not arrived again.
    pub(crate) fn for_export(&self) -> Self {
        let reset = |it| OpenLecture { attempt: None, awaited_slide: None, ..it };
        let open = self.open.clone().map(reset);
        Lectures { open, files: self.files.only_arrived(), ..Lectures::default() }
    }
}
