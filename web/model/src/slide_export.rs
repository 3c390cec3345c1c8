//! Exports pictures for slides, by driving a store of its own. The user's run and position stay as
//! they are, and no picture depends on the window, the selection or the open panels.
mod lecture;
mod run;
#[cfg(test)]
mod tests;

use crate::action::Study;
use crate::store::Store;
use crate::store::catalogue::LessonLocation;
use crate::store::lesson::LessonFiles;
use crate::store::options::Options;
use crate::store::prefs::{Motion, Prefs};
use crate::store::slides::Status;
use crate::view_model::share::slides::{SLIDE, SlideVm};
use lecture::LectureSlides;
use run::RunSlides;

/// The result of [`Slides::advance`].
#[derive(Debug, PartialEq)]
pub enum Advance {
    Picture(Box<SlideVm>),
    /// The next step that gets a picture has not come yet.
    Searching,
    /// The next picture is in this lesson. Fetch it, and pass it to [`Slides::receive`].
    Fetch(LessonLocation),
    /// There are no more pictures. The status says why.
    Finished(Status),
}

/// An export in progress.
pub struct Slides {
    copy: Store,
    source: Source,
}

enum Source {
    Run(RunSlides),
    Lecture(LectureSlides),
}

impl Slides {
    /// Begins with the open lecture, or else with the part of the run that the form describes.
    /// Returns `None` if the form describes none.
    pub fn new(store: &Store) -> Option<Self> {
        let prefs = Prefs {
            depth: store.screen().depth(),
            locale: store.locale(),
            theme: store.view.prefs.theme,
            ..Prefs::default()
        };
        let mut copy = Store::new(Options::parse(Vec::new()), prefs, Motion::Reduced);
        copy.view.prefs = prefs;
        copy.view.presentation.presenting = true;
        copy.view.sizes.page = SLIDE;
        let source = match store.study.open_lecture() {
            Some(name) => Source::Lecture(LectureSlides::new(name, &mut copy)),
            None => Source::Run(RunSlides::new(store, &mut copy)?),
        };
        Some(Slides { copy, source })
    }

    /// Moves toward the next picture.
    pub fn advance(&mut self) -> Advance {
        match &mut self.source {
            Source::Run(run) => run.advance(&mut self.copy),
            Source::Lecture(lecture) => lecture.advance(&mut self.copy),
        }
    }

    /// Opens the lesson that [`Advance::Fetch`] has asked for.
    pub fn receive(&mut self, files: LessonFiles) {
        self.copy.reduce(Study::Start(Box::new(files)));
    }

    pub fn progress(&self) -> Status {
        match &self.source {
            Source::Run(run) => run.progress(&self.copy),
            Source::Lecture(lecture) => lecture.progress(&self.copy),
        }
    }
}
