//! Lends parts of the store to the code that needs several of them at once.

use super::attempt::Attempts;
use super::client::ClientState;
use super::commands::Commands;
use super::current_mode::current_mode;
use super::inspection::Inspector;
use super::lecture::{LectureActions, Navigator};
use super::lesson::Lessons;
use super::path::Paths;
use super::player::Player;
use super::predict::Predictor;
use super::prefs::Prefs;
use super::saved_run::{SavedRun, Work};
use super::screen::Screen;
use super::selection::Selection;
use super::{PendingStart, Store};
use crate::mode::{Mode, Offers};

impl Store {
    pub fn mode(&self) -> Mode<'_> {
        current_mode(&self.run, &self.selection, &self.study, &self.view)
    }

    /// Returns what the current mode shows and allows.
    pub fn offers(&self) -> Offers {
        self.mode().offers()
    }

    pub fn screen(&self) -> Screen<'_> {
        Screen {
            offers: self.offers(),
            run: &self.run,
            selection: &self.selection,
            study: &self.study,
            view: &self.view,
        }
    }

    pub fn work(&self) -> Work<'_> {
        Work { run: &self.run, study: &self.study, view: &self.view }
    }

    pub fn player(&mut self) -> Player<'_> {
        self.split().player
    }

    pub(super) fn commands(&mut self) -> Commands<'_> {
        self.client_and_commands().1
    }

    pub(super) fn client_and_commands(&mut self) -> (&mut ClientState, Commands<'_>) {
        let Parts { player, selection, client, .. } = self.split();
        (client, Commands { player, selection })
    }

    pub fn inspector(&mut self) -> Inspector<'_> {
        let Parts { player, selection, prefs, .. } = self.split();
        Inspector { player, selection, prefs }
    }

    pub(super) fn lessons(&mut self) -> Lessons<'_> {
        let parts = self.split();
        Lessons {
            player: parts.player,
            selection: parts.selection,
            prefs: parts.prefs,
            pending: parts.pending,
        }
    }

    pub(super) fn lecture_actions(&mut self) -> LectureActions<'_> {
        LectureActions {
            offers: self.offers(),
            study: &mut self.study,
            view: &mut self.view,
            run: &mut self.run,
            history: &mut self.history,
            effects: &mut self.effects,
            selection: &self.selection,
            playback: &self.playback,
            is_fetching: self.pending.is_some(),
        }
    }

    pub(super) fn slide_navigator(&mut self) -> Navigator<'_> {
        Navigator { lessons: self.lessons() }
    }

    pub(super) fn paths(&mut self) -> Paths<'_> {
        let Parts { player, pending, .. } = self.split();
        Paths { player, pending }
    }

    pub(super) fn attempts(&mut self) -> Attempts<'_> {
        Attempts {
            offers: self.offers().study,
            study: &mut self.study,
            notices: &mut self.view.notices,
            pending: &mut self.pending,
        }
    }

    pub(super) fn predictor(&mut self) -> Predictor<'_> {
        let parts = self.split();
        Predictor { player: parts.player, selection: parts.selection, saved_runs: parts.saved_runs }
    }

    fn split(&mut self) -> Parts<'_> {
        let screen = self.screen();
        let (depth, offers) = (screen.depth(), screen.offers);
        let view = &mut self.view;
        Parts {
            player: Player {
                run: &mut self.run,
                playback: &mut self.playback,
                history: &mut self.history,
                notices: &mut view.notices,
                panel: &mut view.panel,
                study: &mut self.study,
                depth,
                stop: view.prefs.stop,
                selected_message: self.selection.message,
                locale: view.prefs.locale,
                offers,
            },
            selection: &mut self.selection,
            client: &mut self.client,
            prefs: &mut view.prefs,
            pending: &mut self.pending,
            saved_runs: &self.saved_runs,
        }
    }
}

/// A [`Player`], and the parts that can be borrowed alongside it.
struct Parts<'a> {
    player: Player<'a>,
    selection: &'a mut Selection,
    client: &'a mut ClientState,
    prefs: &'a mut Prefs,
    pending: &'a mut Option<PendingStart>,
    saved_runs: &'a [SavedRun],
}
