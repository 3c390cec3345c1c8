//! Exports pictures and printed pages by driving a separate `Store`. The user's run and position
//! stay as they are, and nothing depends on the window, the selection or the open panels.
mod lecture;
mod run;
#[cfg(test)]
mod tests;

use crate::action::Lecture;
use crate::store::Store;
use crate::store::base::options::Options;
use crate::store::base::prefs::{Motion, Prefs};
use crate::store::lectures::{StepFiles, StepRequest};
use crate::store::screen::slides::{Output, Status};
use crate::view_model::share::handout::PageVm;
use crate::view_model::share::slides::{NETWORK_BELOW_TEXT, SLIDE, SlideVm};
use lecture::LectureSlides;
use run::RunSlides;

/// The result of [`Slides::advance`].
#[derive(Debug, PartialEq)]
pub enum Advance {
    Picture(Box<SlideVm>),
    Page(Box<PageVm>),
    /// The next step that gets a picture has not been reached yet. Call `advance` again.
    Searching,
    /// The lecture needs this lesson or script. Fetch it, and pass it to [`Slides::receive`].
    Fetch(StepRequest),
    /// There are no more pictures. The status says why.
    Finished(Status),
}

/// An export in progress.
pub struct Slides {
    pub output: Output,
    copy: Store,
    source: Source,
}

enum Source {
    Run(RunSlides),
    Lecture(LectureSlides),
}

impl Slides {
    /// Starts an export of the open lecture, or else of the range of steps in the export form.
    /// Returns `None` if that range is invalid.
    pub fn new(store: &Store) -> Option<Self> {
        let prefs = Prefs {
            depth: store.screen().depth(),
            locale: store.locale(),
            theme: store.view.prefs.theme,
            presents_network: store.view.prefs.presents_network,
            ..Prefs::default()
        };
        let mut copy = Store::new(Options::parse(Vec::new()), prefs, Motion::Reduced);
        copy.view.prefs = prefs;
        copy.view.presentation.presenting = true;
        copy.view.sizes.page = SLIDE;
        copy.view.sizes.network_diagram = NETWORK_BELOW_TEXT;
        let source = match store.current_slide() {
            Some(_) => Source::Lecture(LectureSlides::new(store, &mut copy)),
            None => Source::Run(RunSlides::new(store, &mut copy)?),
        };
        Some(Slides { output: store.view.slides.output, copy, source })
    }

    /// Moves toward the next picture.
    pub fn advance(&mut self) -> Advance {
        match &mut self.source {
            Source::Run(run) => run.advance(&mut self.copy),
            Source::Lecture(lecture) => lecture.advance(&mut self.copy),
        }
    }

    /// Supplies the files that [`Advance::Fetch`] has asked for.
    pub fn receive(&mut self, request: StepRequest, files: StepFiles) {
        self.copy.reduce(Lecture::Fetched(request, Box::new(files)));
    }

    pub fn progress(&self) -> Status {
        match &self.source {
            Source::Run(run) => run.progress(&self.copy),
            Source::Lecture(lecture) => lecture.progress(&self.copy),
        }
    }
}
