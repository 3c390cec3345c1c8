//! Selects a message, and shows its fields.

use super::Inspector;
use crate::i18n::keys;
use crate::store::base::prefs::Tab;

impl Inspector<'_> {
    /// Selects the message in flight with the next higher ID, wrapping around. If no message is in
    /// flight, first runs until one is. Shows a notice if none is sent.
    pub(in crate::store) fn select_next_message(&mut self) {
        if self.player.run.lab().messages().is_empty() {
            self.player.run_to_message();
        }
        let messages = self.player.run.lab().messages();
        let ids = messages.iter().map(|message| message.id.0);
        let after = self.selection.message.unwrap_or(0);
        let next = ids.clone().filter(|id| *id > after).min().or(ids.min());
        match next {
            Some(id) => self.open_message(id),
            None => self.player.notices.inform(keys::NOTICE_NO_MESSAGE, Vec::new()),
        }
    }

    /// Pauses, selects a message and brings its fields into view.
    pub(in crate::store) fn open_message(&mut self, id: u64) {
        // Otherwise the message would arrive before the user can act on it.
        if self.player.playback.is_playing_on() {
            self.player.pause_here();
        }
        (self.selection.message, self.selection.link) = (Some(id), None);
        self.player.run.close_why();
        *self.player.panel = None;
        if self.prefs.tabs.chosen() != Tab::Message {
            self.prefs.tabs.choose(Tab::Network);
        }
    }
}
