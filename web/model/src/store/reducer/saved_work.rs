//! Handles the actions on all of the user's saved work.

use crate::action::Deletion;
use crate::effect::Effect;
use crate::i18n::keys;
use crate::store::Store;
use crate::store::study::lesson_progress::LessonProgress;

impl Store {
    /// Asks the user to confirm a deletion, or performs the deletion that was asked about.
    pub(super) fn delete_work(&mut self, deletion: Deletion) {
        if self.study.unconfirmed_deletion.take().as_ref() != Some(&deletion) {
            self.study.unconfirmed_deletion = Some(deletion);
            return;
        }
        match deletion {
            Deletion::Progress => {
                self.study.lesson_progress = LessonProgress::default();
                self.saved_runs.clear();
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
