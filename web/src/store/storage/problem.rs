//! The notices about work that could not be saved.
use crate::action::{Export, Run};
use crate::i18n::{args, keys};
use crate::store::notice::{Notices, Offer};

/// Something that the user must know about a save.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SaveProblem {
    /// The current run is missing from the saved runs, or only an earlier version is there.
    RunNotSaved,
    /// The same is true of the run that the user has just left.
    PreviousRunNotSaved,
    /// A reload would not restore what the tab shows.
    NoReload,
    ProgressNotSaved,
    /// This many of the oldest saved runs were deleted, because the storage was full.
    RunsDeleted(usize),
}

impl SaveProblem {
    pub(super) fn after_deleting(count: usize) -> Option<Self> {
        (count > 0).then_some(Self::RunsDeleted(count))
    }

    /// Shows the notice, with a button that keeps the work in another way. Saving happens in the
    /// background, so the notice must outlast the keys that the user is pressing meanwhile.
    pub(in crate::store) fn show(self, notices: &mut Notices) {
        let save_script = || Some(Offer::new(keys::SHARE_SCRIPT, Export::Run));
        let (key, args, offer) = match self {
            Self::RunNotSaved => (keys::NOTICE_RUN_NOT_SAVED, Vec::new(), save_script()),
            Self::NoReload => (keys::NOTICE_TOO_LONG_TO_KEEP, Vec::new(), save_script()),
            Self::ProgressNotSaved => {
                let export = Offer::new(keys::LIBRARY_EXPORT, Export::LessonProgress);
                (keys::NOTICE_PROGRESS_NOT_SAVED, Vec::new(), Some(export))
            }
            Self::RunsDeleted(count) => (keys::NOTICE_RUNS_DELETED, args![count].to_vec(), None),
            // This button only works until the next command, so the notice expires as usual.
            Self::PreviousRunNotSaved => {
                let undo = Offer::new(keys::NOTICE_UNDO, Run::Undo);
                return notices.show_offer(keys::NOTICE_PREVIOUS_NOT_SAVED, Vec::new(), undo);
            }
        };
        notices.show_until_dismissed(key, args, offer);
    }
}
