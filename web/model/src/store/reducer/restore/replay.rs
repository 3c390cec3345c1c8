//! Plays the script of a saved run. A long one continues between frames, and can be cancelled.

use crate::action::{Panel, View};
use crate::effect::Effect;
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::notice::Offer;
use crate::store::base::saving::{Digest, SaveState};
use crate::store::storage::saved_run::{RunToSave, SavedText};
use script::Replay;
use std::rc::Rc;

/// A run of up to this many steps opens at once, so that the progress bar does not just flash.
const STEPS_AT_ONCE: usize = 10_000;
/// The steps that one action plays after that. A frame has time for several such actions.
const STEPS_PER_ACTION: usize = 200;

/// Where a saved run comes from, which decides how it opens.
#[derive(Clone, Copy)]
pub(super) enum Origin {
    Reload,
    /// A reload of the lesson that has just started.
    Lesson,
    Library,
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
    /// Opens a saved run, or starts to if it is long. Returns `false` if it is known to be invalid.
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

    /// Stops restoring, and makes sure that the run is among the saved runs. A run that the user
    /// has only played, or that belongs to a lesson, has been stored only for this tab.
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
