//! Where the drawing of a node's inside is on screen, and which node it shows.

use super::Screen;
use crate::store::base::prefs::{Depth, Tab};
use crate::store::run::playback::Playback;

/// The field of the Ready loop. A card that names it gets the drawing.
const LOOP_FIELD: &str = "host";

impl Screen<'_> {
    fn can_draw_inside(&self) -> bool {
        self.depth() == Depth::Etcd && self.run.lab().is_interactive()
    }

    /// Returns whether the drawing is the picture of the current card.
    pub fn card_shows_inside(&self) -> bool {
        self.card_field() == Some(LOOP_FIELD) && self.can_draw_inside() && !self.shows_tabs()
    }

    /// Returns whether a presentation shows the drawing beside the logs.
    pub fn presents_inside(&self) -> bool {
        self.offers.page.keeps_tab_drawing
            && self.view.prefs.tab == Tab::Node
            && self.can_draw_inside()
    }

    /// Like [`inspected_node`](Self::inspected_node), but stays with the node of playback's last
    /// stop until the next one. Several nodes act in between.
    pub(crate) fn watched_node(&self, playback: &Playback) -> Option<u64> {
        let of_last_stop = || {
            let node = playback.shown_calls(self.run)?.calls.first()?.node;
            Some(self.run.node(node)?.id)
        };
        if playback.is_between_stops() && self.pinned_node().is_none() {
            return of_last_stop().or_else(|| self.inspected_node());
        }
        self.inspected_node()
    }
}
