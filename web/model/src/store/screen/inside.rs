//! Where the drawing of a node's inside is on screen, and which node it shows.

use super::Screen;
use crate::store::base::prefs::{Depth, Tab};
use crate::store::run::playback::Playback;
use crate::store::run::selection::SourcePicture;
use causes::origin::completed_stage;
use narration::StepReports;
use narration::why::Step;

/// The field of the Ready loop. A card that names it gets the drawing.
const LOOP_FIELD: &str = "host";

impl Screen<'_> {
    fn can_draw_inside(&self) -> bool {
        self.depth() == Depth::Etcd && self.run.lab().is_interactive()
    }

    /// Returns whether the drawing is the picture of the current card.
    pub(crate) fn card_shows_inside(&self) -> bool {
        self.card_field() == Some(LOOP_FIELD) && self.can_draw_inside() && !self.shows_tabs()
    }

    pub(crate) fn chosen_source_picture(&self) -> Option<SourcePicture> {
        self.selection.source.picture
    }

    /// Returns whether a presentation shows the drawing beside the logs.
    pub fn presents_inside(&self) -> bool {
        self.offers.page.keeps_tab_drawing && self.tab() == Tab::Node && self.can_draw_inside()
    }

    /// Describes what the calls of this step did, if the source or the drawing of a stage is on
    /// screen and `usual` only describes the cluster's state, which can be about other nodes.
    pub(crate) fn description_of_calls(
        &self,
        playback: &Playback,
        usual: &StepReports,
    ) -> Option<StepReports> {
        let (timeline, is_in_tab) =
            (&self.run.timeline, self.shows_node_tab() && self.can_draw_inside());
        let draws_stage = (is_in_tab || self.presents_inside())
            && !playback.is_playing()
            && completed_stage(timeline.events()).is_some();
        if usual.is_event || self.source_layout().is_none() && !draws_stage {
            return None;
        }
        let calls = self.run.step_calls();
        let (before, events) = (calls.before.as_ref()?, timeline.events());
        Some(
            Step { before, after: timeline.lab(), events, depth: self.depth() }
                .explain()
                .report
                .into(),
        )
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
