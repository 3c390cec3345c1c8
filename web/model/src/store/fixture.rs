//! Stores for tests. They step from event to event and have animations turned off.

#[cfg(test)]
pub(crate) mod browser;
#[cfg(test)]
mod playing;

#[cfg(test)]
pub(crate) use playing::{CAPTIONED_SCRIPT, at_backoff, each_step, random_input};

use super::Store;
use crate::action::{Action, Lecture, Run};
use crate::store::base::options::Options;
use crate::store::base::prefs::{Motion, Prefs};
use crate::store::lectures::StepFiles;
use crate::store::study::lesson::LessonFiles;
use activity::lecture::Slide;
use course::lesson::Kind;

impl Store {
    /// Creates a store with default options.
    pub fn fresh() -> Self {
        Store::with_options(&[])
    }

    /// Creates a store from option names and values.
    pub fn with_options(options: &[(&str, &str)]) -> Self {
        let entries = options.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        Store::new(Options::parse(entries), Prefs::stepping_by_event(), Motion::Reduced)
    }

    /// Creates a store that shows a built-in scenario.
    pub fn with_scenario(scenario: &str) -> Self {
        Store::with_options(&[("scenario", scenario)])
    }

    /// Types a script into the script panel and opens it.
    pub fn open_script_text(&mut self, script: &str) {
        self.reduce(Run::ScriptText(script.to_owned()));
        self.reduce(Run::OpenScript);
    }

    /// Applies an action, and then does the work that the app would do between frames.
    pub fn complete(&mut self, action: impl Into<Action>) {
        self.reduce(action);
        while let Some(work) = self.background_work() {
            self.reduce(work);
        }
    }

    /// Applies the same action several times.
    pub fn repeat(&mut self, times: usize, action: impl Into<Action> + Clone) {
        for _ in 0..times {
            self.reduce(action.clone());
        }
    }

    /// Reads the built-in lessons of the open lecture from the repository.
    pub fn fetch_lecture_steps(&mut self) {
        while let Some(request) = self.next_step_request() {
            let files = request.location.as_ref().map(|location| lesson_files(location.id));
            let files = files.map_or(StepFiles::Unavailable, StepFiles::Lesson);
            self.apply(Lecture::Fetched(request, Box::new(files)).into());
        }
    }

    /// Returns the index of the open lecture's first captioned step.
    pub fn first_step_slide(&self) -> usize {
        let slides = self.lectures.open.as_ref().expect("a lecture is open").slides();
        slides.iter().position(|it| matches!(it, Slide::Step(..))).expect("it has a step")
    }
}

/// Splits a URL's query and fragment into options. Does not decode percent escapes.
pub fn url_options(url: &str) -> Vec<(&str, &str)> {
    let (query, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
    let pairs = query.trim_start_matches('?').split_terminator('&');
    let options = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    options.chain((!fragment.is_empty()).then_some(("link", fragment))).collect()
}

/// Reads the script and the English text of a built-in lesson or challenge from the repository.
pub fn lesson_files(id: &str) -> LessonFiles {
    let root = format!("{}/../..", env!("CARGO_MANIFEST_DIR"));
    let (kind, directory) =
        if crate::store::base::catalogue::CHALLENGES.iter().any(|it| it.id == id) {
            (Kind::Challenge, format!("{root}/challenges/{id}"))
        } else {
            (Kind::Lesson, format!("{root}/lessons/{id}"))
        };
    let file = |name| {
        std::fs::read_to_string(format!("{directory}/{name}")).expect("the lesson file exists")
    };
    LessonFiles {
        is_built_in: true,
        id: id.to_owned(),
        kind,
        script: file(kind.script()),
        texts: vec![("en".to_owned(), file("en.md"))],
    }
}
