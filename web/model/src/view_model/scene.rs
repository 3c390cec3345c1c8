//! The parts of the store that nearly every view model reads.

use super::labels;
use crate::i18n::{Key, Locale, args, keys};
use crate::mode::Offers;
use crate::store::Store;
use crate::store::base::prefs::Depth;
use crate::store::lectures::OpenLecture;
use crate::store::run::RunState;
use crate::store::study::predict::{Practice, QuestionCard};
use stops::Shown;
use timeline::lab::Lab;

/// The run at its current position, with the language, the view, and the controls that the mode
/// offers. A view model that needs more takes the other parts of the store as parameters.
#[derive(Clone, Copy)]
pub struct Scene<'a> {
    pub run: &'a RunState,
    pub locale: Locale,
    pub depth: Depth,
    /// What has stops. Its view is `depth`.
    pub(crate) shown: Shown,
    /// Whether the user may send inputs to the simulator.
    pub accepts_input: bool,
    pub offers: Offers,
    /// Whether the fates of writes and later rows may be shown.
    pub(crate) reveals_outcomes: bool,
    /// The card of Predict's question, if the run is at the position where the question is asked.
    pub question: Option<&'a QuestionCard>,
    pub practice: Option<&'a Practice>,
    /// The open lecture and the index of the current slide, if a slide is on screen.
    pub(crate) slide: Option<(&'a OpenLecture, usize)>,
}

impl<'a> Scene<'a> {
    /// Returns the simulator at the current position.
    pub fn lab(self) -> &'a Lab {
        self.run.lab()
    }

    pub fn position(self) -> usize {
        self.run.position()
    }

    /// Formats the virtual time of a step. Until the clock starts, all steps have the time 0, so
    /// this returns the step number instead.
    pub(crate) fn moment(self, position: usize, at_ms: u64) -> String {
        let timeline = &self.run.timeline;
        if at_ms > 0 || position > timeline.len() {
            return labels::time(at_ms);
        }
        self.fill(keys::TIME_STEP_NUMBER, args![position])
    }

    /// Returns the text for `key` in the current language.
    pub fn text(self, key: Key) -> String {
        self.locale.get(key).into_owned()
    }

    /// Returns the text for `key` in the current language, with its placeholders filled in.
    pub fn fill(self, key: Key, args: &[(&str, String)]) -> String {
        self.locale.format(key, args)
    }
}

impl Store {
    pub fn scene(&self) -> Scene<'_> {
        let screen = self.screen();
        Scene {
            run: &self.run,
            locale: self.locale(),
            depth: screen.depth(),
            shown: screen.shown(),
            accepts_input: screen.offers.actions.accepts_input,
            offers: screen.offers,
            reveals_outcomes: screen.reveals_outcomes(),
            question: self.shown_question(),
            practice: self.study.practice.as_ref(),
            slide: self.current_slide(),
        }
    }
}
