//! Lends parts of the store to the code that needs several of them at once.

use crate::mode::{Mode, Offers};
use crate::store::Store;
use crate::store::base::pending::PendingStart;
use crate::store::base::prefs::Prefs;
use crate::store::inspector::Inspector;
use crate::store::lectures::{LectureActions, Lectures, Navigator, Paths};
use crate::store::run::client::ClientState;
use crate::store::run::commands::Commands;
use crate::store::run::player::Player;
use crate::store::run::selection::Selection;
use crate::store::screen::Screen;
use crate::store::screen::current_mode::current_mode;
use crate::store::storage::address::Followed;
use crate::store::storage::saved_run::Work;
use crate::store::study::StudyState;
use crate::store::study::attempt::Attempts;
use crate::store::study::lesson::Lessons;
use crate::store::study::predict::Predictor;

impl Store {
    pub fn mode(&self) -> Mode<'_> {
        current_mode(&self.run, &self.selection, &self.study, &self.lectures, &self.view)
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
            lectures: &self.lectures,
            view: &self.view,
        }
    }

    pub fn work(&self) -> Work<'_> {
        Work {
            run: &self.run,
            client: &self.client,
            study: &self.study,
            view: &self.view,
            screen: self.screen(),
            playback: &self.playback,
            previous_runs: &self.history.texts,
            is_restoring: self.pending_restore.is_some(),
        }
    }

    pub fn followed(&self) -> Followed<'_> {
        let is_loading = self.pending.is_some() || self.pending_restore.is_some();
        Followed { screen: self.screen(), playback: &self.playback, is_loading }
    }

    pub fn player(&mut self) -> Player<'_> {
        let Parts { player, study, .. } = self.split();
        player.watching(study.shown_task())
    }

    pub(super) fn commands(&mut self) -> Commands<'_> {
        self.client_and_commands().1
    }

    pub(super) fn client_and_commands(&mut self) -> (&mut ClientState, Commands<'_>) {
        let Parts { player, study, selection, client, .. } = self.split();
        (client, Commands { player: player.watching(study.shown_task()), selection })
    }

    pub fn inspector(&mut self) -> Inspector<'_> {
        let Parts { player, study, selection, prefs, .. } = self.split();
        let in_lesson = study.lesson.is_some();
        Inspector { player: player.watching(study.shown_task()), selection, prefs, in_lesson }
    }

    pub(in crate::store) fn lessons(&mut self) -> Lessons<'_> {
        self.slide_navigator().lessons
    }

    pub(in crate::store) fn lecture_actions(&mut self) -> LectureActions<'_> {
        LectureActions {
            offers: self.offers(),
            study: &mut self.study,
            lectures: &mut self.lectures,
            panel: &mut self.view.panel,
            notices: &mut self.view.notices,
            run: &mut self.run,
            changes: &mut self.history.changes,
            saves: &mut self.effects,
            locale: self.view.prefs.locale,
            is_fetching: self.pending.is_some(),
        }
    }

    pub(super) fn slide_navigator(&mut self) -> Navigator<'_> {
        let Parts { player, study, lectures, selection, prefs, pending, .. } = self.split();
        Navigator { lessons: Lessons { player, study, selection, prefs, pending }, lectures }
    }

    pub(in crate::store) fn paths(&mut self) -> Paths<'_> {
        let Parts { player, study, lectures, pending, .. } = self.split();
        Paths { player, study, lectures, pending }
    }

    pub(in crate::store) fn attempts(&mut self) -> Attempts<'_> {
        Attempts {
            offers: self.offers().study,
            study: &mut self.study,
            notices: &mut self.view.notices,
            pending: &mut self.pending,
        }
    }

    pub(in crate::store) fn predictor(&mut self) -> Predictor<'_> {
        let Parts { player, study, selection, .. } = self.split();
        Predictor { player, selection, study }
    }

    fn split(&mut self) -> Parts<'_> {
        let screen = self.screen();
        let (shown, offers) = (screen.shown(), screen.offers);
        let (view, lesson) = (&mut self.view, self.study.lesson.as_ref());
        Parts {
            player: Player {
                run: &mut self.run,
                playback: &mut self.playback,
                changes: &mut self.history.changes,
                notices: &mut view.notices,
                panel: &mut view.panel,
                task: None,
                is_turning_card: lesson.is_some_and(|lesson| lesson.pending_card.is_some()),
                depth: shown.depth,
                shown,
                stop: view.prefs.stop,
                selected_message: self.selection.message,
                locale: view.prefs.locale,
                offers,
            },
            study: &mut self.study,
            lectures: &mut self.lectures,
            selection: &mut self.selection,
            client: &mut self.client,
            prefs: &mut view.prefs,
            pending: &mut self.pending,
        }
    }
}

/// A [`Player`] without a task, and the parts that can be borrowed alongside it.
struct Parts<'a> {
    player: Player<'a>,
    study: &'a mut StudyState,
    lectures: &'a mut Lectures,
    selection: &'a mut Selection,
    client: &'a mut ClientState,
    prefs: &'a mut Prefs,
    pending: &'a mut Option<PendingStart>,
}
