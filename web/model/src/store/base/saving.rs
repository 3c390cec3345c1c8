//! The outcome of saving a run, and the notices about work that could not be saved.
use super::digest::Digest;
use super::notice::{Notices, Offer};
use crate::action::{Export, Panel, Run, View};
use crate::i18n::keys;
use std::cell::Cell;

/// The outcome of the attempts to save a run so far.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct SaveState {
    /// Identifies the saved run that this run continues.
    pub saved_as: Cell<Option<Digest>>,
    /// The failure that has already been reported, so that the next save does not report it again.
    pub reported: Cell<Option<SaveProblem>>,
    /// Whether the run is a practice set with the answers from a link, which is never saved.
    pub is_linked_result: Cell<bool>,
}

/// Something that the user must know about a save.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SaveProblem {
    /// The current run is missing from the saved runs, or only an earlier version is there.
    RunNotSaved,
    /// Like `RunNotSaved`, but the user can make room by deleting saved runs.
    NoRoomForRun,
    /// The run that the user has just left was not saved, or only an earlier version of it was.
    PreviousRunNotSaved,
    /// The text of the script panel is missing from the saved runs, or is there without its edits.
    ScriptNotSaved,
    /// A reload would not restore what the tab shows.
    NoReload,
    ProgressNotSaved,
    /// A lecture could not be saved, so browser storage still has its earlier version.
    LectureNotSaved,
    /// Some of the runs or lectures of an imported file were not stored.
    NoRoomForImport,
}

impl SaveProblem {
    /// Shows the notice, with a button that makes room or exports the work. Saving happens in the
    /// background, so the notice must not expire at the user's next key press.
    pub(in crate::store) fn show(self, notices: &mut Notices) {
        let save_script = || Some(Offer::new(keys::SHARE_SCRIPT, Export::Run));
        let choose_runs = || Some(Offer::new(keys::NOTICE_CHOOSE_RUNS, View::Open(Panel::Library)));
        let (key, offer) = match self {
            Self::NoRoomForRun => (keys::NOTICE_NO_ROOM_FOR_RUN, choose_runs()),
            Self::RunNotSaved => (keys::NOTICE_RUN_NOT_SAVED, save_script()),
            Self::ScriptNotSaved => {
                (keys::NOTICE_SCRIPT_NOT_SAVED, Some(Offer::new(keys::SCRIPT_SAVE, Export::Script)))
            }
            Self::NoReload => (keys::NOTICE_TOO_LONG_TO_KEEP, save_script()),
            Self::ProgressNotSaved => {
                let export = Offer::new(keys::LIBRARY_EXPORT, Export::Backup);
                (keys::NOTICE_PROGRESS_NOT_SAVED, Some(export))
            }
            Self::LectureNotSaved => {
                notices.remove(keys::LECTURE_ADDED);
                notices.remove(keys::LECTURE_ADDED_ALL);
                let copy = Offer::new(keys::LECTURE_COPY_LINK, Export::MyLecture);
                (keys::LECTURE_NOT_SAVED, Some(copy))
            }
            Self::NoRoomForImport => {
                notices.remove(keys::NOTICE_IMPORTED);
                (keys::NOTICE_NO_ROOM_FOR_IMPORT, choose_runs())
            }
            // This button only works until the next command, so the notice expires as usual.
            Self::PreviousRunNotSaved => {
                let undo = Offer::new(keys::NOTICE_UNDO, Run::UndoInRun);
                return notices.show_offer(keys::NOTICE_PREVIOUS_NOT_SAVED, Vec::new(), undo);
            }
        };
        notices.show_until_dismissed(key, offer);
    }
}
