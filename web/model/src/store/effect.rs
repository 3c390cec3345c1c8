//! Side effects as values. `Store::reduce` returns them and the root component performs them.

use crate::action::Export;
use crate::store::base::catalogue::LessonLocation;
use crate::store::lectures::saved::{LectureWrite, SaveRequests};
use crate::store::storage::backup::Documents;
use crate::store::storage::saved_run::RunToSave;
use crate::store::study::lesson::LessonFiles;

/// A side effect that needs the browser.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Fetches and starts a built-in lesson or challenge.
    FetchLesson(LessonLocation),
    /// Starts a lesson whose files are already available. Like a fetched lesson, it starts only
    /// after the stored progress is loaded.
    StartLesson(Box<LessonFiles>),
    /// Fetches the text of lesson `id` in the language `tag`. `file` is relative to the base URL.
    FetchTranslation { id: &'static str, file: String, tag: &'static str },
    /// Fetches and opens the lesson or script at this URL.
    FetchSource(String),
    /// Opens the speaker window, or brings it to the front.
    OpenSpeakerWindow,
    /// Saves the run that another run has just replaced.
    SavePrevious(RunToSave),
    /// Saves the current run, then reads the saved runs and the progress of all tabs.
    LoadSavedWork,
    /// Deletes the saved runs and the lesson progress from browser storage.
    DeleteSavedWork,
    /// Deletes the saved run with this name from browser storage.
    DeleteSavedRun(String),
    /// Adds imported runs and lectures to browser storage. The app must then pass the stored
    /// lectures back to the store.
    Import(Documents),
    /// Writes lectures to browser storage. The app must then immediately pass the stored lectures
    /// back to the store.
    SaveLectures(Vec<LectureWrite>),
    /// Focuses the proposal field.
    FocusProposal,
    /// Downloads, copies or opens an export.
    Export(Export),
}

impl SaveRequests for Vec<Effect> {
    fn request(&mut self, writes: Vec<LectureWrite>) {
        self.push(Effect::SaveLectures(writes));
    }
}
