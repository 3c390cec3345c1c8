//! Replays the script of a saved run. A long replay is spread over frames and can be cancelled.

use crate::action::{Panel, View};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::digest::Digest;
use crate::store::base::notice::Offer;
use crate::store::base::saving::SaveState;
use crate::store::effect::Effect;
use crate::store::storage::saved_run::{RunToSave, SavedText};
use script::Replay;
use std::rc::Rc;

/// A run of up to this many steps opens at once, so that the progress bar does not just flash.
const STEPS_AT_ONCE: usize = 10_000;
/// The number of steps that each `ContinueRestore` action replays. Several such actions fit in a
/// frame.
const STEPS_PER_ACTION: usize = 200;

/// Where a saved run comes from, which decides how it opens.
#[derive(Clone, Copy)]
pub(super) enum Origin {
    Reload,
    /// A page reload during a lesson. The lesson has just been started again.
    Lesson,
    Library,
    /// Undo has returned to a run from before a reload.
    Undo,
}

/// A saved run whose script is still being played.
pub struct PendingRestore {
    text: String,
    origin: Origin,
    replay: Replay,
}

impl PendingRestore {
    /// Returns how much of the run has been played, from 0 to 100.
    pub fn percent(&self) -> u64 {
        self.replay.percent()
    }
}

impl Store {
    /// Opens a saved run. A long run finishes opening in later actions. Returns `false` if the text
    /// is already known to be invalid.
    pub(super) fn begin_restore(&mut self, text: &str, origin: Origin) -> bool {
        let Some(replay) = SavedText::parse(text).and_then(|it| Replay::new(&it.script()).ok())
        else {
            return self.finish_restore(text, origin, None);
        };
        self.playback.pause();
        self.pending_restore = Some(PendingRestore { text: text.to_owned(), origin, replay });
        self.advance_restore(STEPS_AT_ONCE)
    }

    pub(in crate::store) fn continue_restore(&mut self) {
        self.advance_restore(STEPS_PER_ACTION);
    }

    fn advance_restore(&mut self, steps: usize) -> bool {
        let Some(mut pending) = self.pending_restore.take() else {
            return true;
        };
        let played = match pending.replay.advance(steps) {
            Ok(false) => {
                self.pending_restore = Some(pending);
                return true;
            }
            Ok(true) => Some(pending.replay.finish()),
            Err(_) => None,
        };
        self.finish_restore(&pending.text, pending.origin, played)
    }

    /// Stops restoring, and adds the run to the saved runs if it is missing there. A lesson's run
    /// or a run without user input is stored only for this tab, so it would otherwise be lost.
    pub(in crate::store) fn cancel_restore(&mut self) {
        let Some(PendingRestore { text, .. }) = self.pending_restore.take() else {
            return;
        };
        let saved_as = SavedText::parse(&text).and_then(|it| it.number("saved-as")).map(Digest);
        if !self.saved_runs.iter().any(|run| Some(Digest::new(&run.text)) == saved_as) {
            let run = RunToSave { state: Rc::new(SaveState::default()), text: Some(text) };
            self.effects.push(Effect::SavePrevious(run));
        }
        // The library would hide the notice.
        self.view.panel = None;
        let library = Offer::new(keys::LIBRARY_RUNS, View::Open(Panel::Library));
        self.view.notices.show_offer(keys::NOTICE_RESTORE_CANCELLED, Vec::new(), library);
    }
}
