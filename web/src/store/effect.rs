//! What only a browser can do, as values: `reduce` returns them, and the root component performs them.

use super::catalogue::Files;
use super::saved_run::RunToSave;
use crate::action::Export;

/// Something for the browser to do.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Fetches the files of a lesson or a challenge and begins it.
    FetchLesson(&'static str, Files),
    /// Fetches the texts of a lesson in another language: its id, the file next to the page, and the tag.
    FetchTranslation(&'static str, String, &'static str),
    /// Fetches a lesson or a script from an address and opens it.
    FetchSource(String),
    /// Opens the speaker's window, or brings it to the front.
    Speaker,
    SaveRun(RunToSave),
    ListRuns,
    DeleteRuns,
    /// Focuses the field for a proposal.
    FocusValue,
    /// Writes down what is shown, as a view model reads it.
    Export(Export),
}
