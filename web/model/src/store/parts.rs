//! Lends parts of the store to the code that needs several of them at once.

use super::Store;
use super::client::ClientState;
use super::commands::Commands;
use super::inspection::Inspector;
use super::player::Player;
use super::prefs::Prefs;
use super::saved_run::Work;
use super::screen::Screen;
use super::selection::Selection;

impl Store {
    pub fn screen(&self) -> Screen<'_> {
        Screen {
            run: &self.run,
            selection: &self.selection,
            study: &self.study,
            view: &self.view,
        }
    }

    pub fn work(&self) -> Work<'_> {
        Work {
            run: &self.run,
            study: &self.study,
            view: &self.view,
        }
    }

    pub fn player(&mut self) -> Player<'_> {
        self.split().player
    }

    pub(super) fn commands(&mut self) -> Commands<'_> {
        self.client_and_commands().1
    }

    pub(super) fn client_and_commands(&mut self) -> (&mut ClientState, Commands<'_>) {
        let Parts {
            player,
            selection,
            client,
            ..
        } = self.split();
        (client, Commands { player, selection })
    }

    pub fn inspector(&mut self) -> Inspector<'_> {
        let Parts {
            player,
            selection,
            prefs,
            ..
        } = self.split();
        Inspector {
            player,
            selection,
            prefs,
        }
    }

    fn split(&mut self) -> Parts<'_> {
        let depth = self.screen().depth();
        let is_readonly = self.view.embed.readonly || self.run.practice.is_some();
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
                locale: view.prefs.locale,
                is_readonly,
                is_presenting: view.presentation.presenting,
            },
            selection: &mut self.selection,
            client: &mut self.client,
            prefs: &mut view.prefs,
        }
    }
}

/// A [`Player`], and the parts that can be borrowed alongside it.
struct Parts<'a> {
    player: Player<'a>,
    selection: &'a mut Selection,
    client: &'a mut ClientState,
    prefs: &'a mut Prefs,
}
