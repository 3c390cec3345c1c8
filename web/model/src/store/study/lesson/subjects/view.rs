//! How the tab, call or field that a card selects affects the view and the height of its diagram.
use crate::store::base::prefs::Depth;
use course::lesson::{CardAnchor, LEAVES_OUT, ViewRule};
use script::InspectorCue;

#[derive(Clone, Copy, Debug)]
pub(in crate::store::study::lesson) struct CardView {
    pub depth: Depth,
    /// Whether the card uses the etcd view only because it shows a field of a node (`look field=`).
    pub is_for_field: bool,
    /// Whether a function's source or the tabs are shown under the diagram.
    pub shares_pane: bool,
}

impl CardView {
    /// `view` is the lesson's setting. Without one, all cards use the etcd view if any card focuses
    /// on a follower's `Progress` or the script opens a tab, and otherwise the Paper view.
    pub(in crate::store::study::lesson) fn new(
        view: Option<ViewRule>,
        inspector_cues: &[InspectorCue],
        anchors: &[CardAnchor],
        card: &CardAnchor,
    ) -> Self {
        let mut looks = anchors.iter().filter_map(|anchor| anchor.look);
        let latest = inspector_cues.iter().rfind(|cue| cue.line < card.line);
        let cue = latest.filter(|cue| cue.tab.is_some());
        let depth = match view {
            Some(ViewRule::Always(Depth::Etcd)) => Depth::Etcd,
            Some(ViewRule::PerCard) if cue.is_some() => Depth::Etcd,
            None if !inspector_cues.is_empty() => Depth::Etcd,
            None if looks.any(|look| look.follower.is_some()) => Depth::Etcd,
            Some(ViewRule::Always(Depth::Paper) | ViewRule::PerCard) | None => Depth::Paper,
        };
        let has_pane = cue.is_some_and(|cue| cue.is_tab_named || cue.call.is_some());
        CardView {
            depth,
            is_for_field: view == Some(ViewRule::PerCard) && cue.is_some() && !has_pane,
            shares_pane: has_pane && card.name != LEAVES_OUT,
        }
    }
}
