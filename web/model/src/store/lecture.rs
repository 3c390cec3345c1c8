//! The open lecture, and My lecture, which the browser stores. [`activity::lecture`] has the
//! format.
//!
//! A lecture's cards and scripts are shown by following a path, so they are answered, saved and
//! graded like those of any path. Its own slides are shown between the steps of that path.
mod add;
mod edit;
mod files;
mod list;
mod prepared;
mod show;
#[cfg(test)]
mod tests;

pub use files::{StepFiles, StepRequest};
pub(crate) use list::section;

use super::attempt::OpenAttempt;
use super::notice::{NoticeKind, NoticeText, Notices};
use super::prefs::Depth;
use super::{RunState, Store, StudyState, path};
use crate::action::{Lecture, Panel};
use crate::i18n::{self, Locale, keys};
use crate::typed::shorten;
use activity::lecture::{LectureLink, LectureLinkError, Mistake, Outline, Slide};
use edit::MyLecture;
use files::FetchedSteps;
use list::ListState;

/// Maximum number of characters of a path that a notice quotes.
const MAX_QUOTED_CHARS: usize = 160;

/// Everything about lectures that outlasts a run.
#[derive(Clone, Default)]
pub struct Lectures {
    /// The lecture that was opened last. It stays open during a detour to another run.
    pub(crate) open: Option<OpenLecture>,
    pub(crate) mine: MyLecture,
    pub(crate) files: FetchedSteps,
}

/// A lecture with its slides numbered.
#[derive(Clone, Default)]
pub(crate) struct OpenLecture {
    pub link: LectureLink,
    /// Empty if the lecture has no name.
    pub name: String,
    pub outline: Outline,
    /// Why the fragment cannot be read.
    link_error: Option<LectureLinkError>,
    /// The language of a prepared lecture's own slides.
    locale: Locale,
    /// The slide on screen, unless the path shows it.
    pub own_slide: Option<OwnSlide>,
    /// The attempt at the path, while a run of the lecture has replaced its lesson.
    pub(super) attempt: Option<OpenAttempt>,
    /// The slide that a link asks for, while lessons of unknown length are being fetched.
    awaited_slide: Option<usize>,
    /// Whether the page's URL follows the lecture. That of a result link must stay as it is.
    pub(super) is_in_url: bool,
    pub list: ListState,
}

/// A title slide, a placeholder or a captioned step that is on screen.
#[derive(Clone, Copy, Default)]
pub(crate) struct OwnSlide {
    pub index: usize,
    /// The position in the current run. `None` if the slide has no diagram, and covers the run.
    pub position: Option<usize>,
    /// The view in which the step was added, until the user chooses another.
    pub depth: Option<Depth>,
    /// Whether playback is still on its way to `position`.
    is_arriving: bool,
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
            self.name = contents.name;
        } else {
            self.outline = Outline::of_path(path, &|name| prepared::item(name, locale), files);
            let mut names = path::names().chain(path::lectures().map(|it| it.name));
            let name = names.find(|name| name == path);
            self.name = name.map_or_else(String::new, |name| i18n::path_title(locale, name));
        }
    }

    pub(crate) fn slides(&self) -> &[Slide] {
        &self.outline.slides
    }

    /// Says in one notice what is wrong with the link, if anything.
    fn report_problems(&self, notices: &mut Notices) {
        let link_error = self.link_error.map(|error| {
            let is_newer = error == LectureLinkError::Newer;
            let key = if is_newer { keys::LECTURE_LINK_NEWER } else { keys::LECTURE_LINK_DAMAGED };
            NoticeText::new(NoticeKind::InvalidLink, key, Vec::new())
        });
        let mut texts = Vec::from_iter(link_error);
        for mistake in &self.outline.mistakes {
            let (key, part) = match mistake {
                // The text about the link covers these.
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

    /// Makes `path` the open lecture, unless it presents that already. The library's paths are for
    /// self-study, so they count as lectures only if they are opened for presenting.
    pub(super) fn follow_path(
        &mut self,
        path: &str,
        is_presenting: bool,
        locale: Locale,
        notices: &mut Notices,
    ) {
        let is_open = self.open.as_ref().is_some_and(|it| it.outline.path == path);
        if !is_open && (is_presenting || path::names().all(|name| name != path)) {
            let link = LectureLink { path: path.to_owned(), fragment: String::new() };
            self.open_link(link, locale, notices);
        }
    }

    pub(crate) fn own_slide(&self) -> Option<OwnSlide> {
        self.open.as_ref()?.own_slide
    }

    /// Records that a card or another run has taken the place of the lecture's own slide.
    pub(super) fn leave_own_slide(&mut self) {
        if let Some(lecture) = &mut self.open {
            lecture.own_slide = None;
        }
    }

    /// Lets the preferred view apply to the captioned step on screen.
    pub(super) fn release_view(&mut self) {
        if let Some(own) = self.open.as_mut().and_then(|it| it.own_slide.as_mut()) {
            own.depth = None;
        }
    }

    /// Returns whether the open lecture is the one that this browser stores.
    pub(crate) fn is_mine_open(&self) -> bool {
        self.open.as_ref().is_some_and(|it| it.link == self.mine.link)
    }

    /// Returns a copy that shows no slide, and that fetches again what has not arrived.
    pub(crate) fn for_export(&self) -> Self {
        let reset = |it| OpenLecture { own_slide: None, attempt: None, awaited_slide: None, ..it };
        let open = self.open.clone().map(reset);
        Lectures { open, mine: self.mine.clone(), files: self.files.only_arrived() }
    }
}

impl StudyState {
    /// Returns the open lecture and the index of its slide, if one is on screen.
    pub(crate) fn current_slide(&self, run: &RunState) -> Option<(&OpenLecture, usize)> {
        let lecture = self.lectures.open.as_ref()?;
        if let Some(own) = lecture.own_slide {
            return Some((lecture, own.index));
        }
        let (position, card) = match &self.lesson {
            Some(lesson) => (lesson.path_position.as_ref()?, Some(&lesson.anchor().name)),
            None => (run.path_span.and(self.path_position.as_ref())?, None),
        };
        let is_shown = |(slide, step): (&Slide, &Option<usize>)| {
            *step == Some(position.step_index)
                && !matches!(slide, Slide::Card { name, .. } if Some(name) != card)
        };
        let index = lecture.slides().iter().zip(&lecture.outline.steps).position(is_shown)?;
        (position.path == lecture.outline.path).then_some((lecture, index))
    }

    /// Returns whether a slide without a diagram hides the run.
    pub fn shows_title_slide(&self) -> bool {
        self.lectures.own_slide().is_some_and(|own| own.position.is_none())
    }
}

impl Store {
    pub(crate) fn current_slide(&self) -> Option<(&OpenLecture, usize)> {
        self.study.current_slide(&self.run)
    }

    pub(super) fn reduce_lecture(&mut self, action: Lecture) {
        match action {
            Lecture::Show(index) => self.jump_to_slide(index),
            Lecture::OpenMine(index) => self.open_my_lecture(index),
            Lecture::Add { is_every_mark } => self.add_to_my_lecture(is_every_mark),
            Lecture::StartOver => self.empty_my_lecture(),
            Lecture::Fold(index) => self.change_list(&|list| list.toggle_section(index)),
            Lecture::OpenForm(text) => self.change_list(&|list| list.open_form(text)),
            Lecture::Edit(edit) => self.request_edit(edit),
            Lecture::Replace => self.apply_waiting_edit(),
            Lecture::Share => self.view.show_panel(Panel::Share),
            Lecture::Stored(text) => self.take_stored_lecture(LectureLink::parse(&text)),
            Lecture::Fetched(request, files) => self.take_step_files(request, *files),
        }
    }

    /// Updates what the open lecture derives from the language and from playback.
    pub(super) fn refresh_lecture(&mut self) {
        let (locale, lectures) = (self.locale(), &mut self.study.lectures);
        let Some(lecture) = &mut lectures.open else {
            return;
        };
        if lecture.locale != locale {
            lecture.number_slides(&lectures.files, locale);
        }
        if let Some(own) = &mut lecture.own_slide {
            own.is_arriving &= self.playback.has_target();
        }
    }
}
