//! Exports, imports and deletes the user's saved work.

use crate::action::{Deletion, Panel, View};
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::base::notice::{NoticeKind, Offer};
use crate::store::effect::Effect;
use crate::store::storage::Storage;
use crate::store::storage::backup::{self, Backup, ImportError};

impl Store {
    /// Returns the text of a file with all of the user's work.
    pub fn export_work(&self, storage: &impl Storage) -> String {
        backup::export(storage, self.work(), &self.lectures)
    }

    /// Adds the contents of an exported file to the user's work, and reports the outcome.
    pub(super) fn import_work(&mut self, file: &str) {
        // Close the library, which would hide the notice.
        self.view.panel = None;
        let notices = &mut self.view.notices;
        let Backup { progress, documents, skipped } = match Backup::parse(file) {
            Ok(backup) => backup,
            Err(error) => {
                let key = match error {
                    ImportError::NotAnExport => keys::NOTICE_NOT_AN_EXPORT,
                    ImportError::CutOff => keys::NOTICE_EXPORT_CUT_OFF,
                    ImportError::NoWork => keys::NOTICE_NO_PROGRESS,
                };
                return notices.report(NoticeKind::UnreadableFile, key, Vec::new());
            }
        };
        self.study.lesson_progress.merge(&progress);
        if !documents.is_empty() {
            self.effects.extend([Effect::Import(documents), Effect::LoadSavedWork]);
        }
        let key = if skipped == 0 { keys::NOTICE_IMPORTED } else { keys::NOTICE_IMPORTED_PARTLY };
        let library = Offer::new(keys::NOTICE_OPEN_LIBRARY, View::Open(Panel::Library));
        notices.show_offer(key, args![skipped].to_vec(), library);
    }

    /// Starts the open activity again if a reset, in any tab, has deleted its attempt.
    pub(in crate::store) fn follow_progress_reset(&mut self) {
        if !self.study.drop_deleted_attempt() {
            return;
        }
        let panel = self.view.panel;
        self.lessons().show_new_attempt();
        self.predictor().show_new_attempt();
        self.view.panel = panel;
        self.view.notices.inform(keys::NOTICE_PROGRESS_RESET, Vec::new());
        // Reading another tab's progress does not redraw by itself.
        self.revision += 1;
    }

    /// Asks the user to confirm a deletion, or performs the deletion that was asked about.
    pub(super) fn delete_work(&mut self, deletion: Deletion) {
        if self.study.unconfirmed_deletion.take().as_ref() != Some(&deletion) {
            self.study.unconfirmed_deletion = Some(deletion);
            return;
        }
        match deletion {
            Deletion::Progress => {
                self.study.lesson_progress.reset();
                self.saved_runs.clear();
                self.study.has_stored_items = false;
                self.effects.push(Effect::DeleteSavedWork);
            }
            // Loading first saves the current run, which might fit now.
            Deletion::Run(name) => {
                self.effects.extend([Effect::DeleteSavedRun(name), Effect::LoadSavedWork]);
            }
        }
        // If the current run still does not fit, the next save reports that again.
        self.view.notices.remove(keys::NOTICE_NO_ROOM_FOR_RUN);
        self.run.save_state.reported.set(None);
    }
}
