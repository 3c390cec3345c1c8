//! The Progress panel, which shows each leader's view of its followers (etcd's `tracker.Progress`).
pub mod states;

use crate::action::{Action, Select};
use crate::i18n::{Key, args, keys};
use crate::mode::Tabs;
use crate::store::base::prefs::Depth;
use crate::store::run::selection::Selection;
use crate::view_model::Scene;
use crate::view_model::labels;
use crate::view_model::labels::Field;
use ::narration::running_nodes_by_term;
use cluster::view::{NodeView, ProgressView};
use raft_core::{NodeId, ProgressState, StateType};
use states::{StateDiagramVm, state_diagram};

/// The followers of one leader.
#[derive(Clone, Debug, PartialEq)]
pub struct ProgressVm {
    /// The heading, which names the leader.
    pub title: String,
    /// `None` in the Paper view, which shows only `matchIndex` and `nextIndex`.
    pub diagram: Option<StateDiagramVm>,
    pub rows: Vec<FollowerRowVm>,
    /// The name of the probe strategy.
    pub strategy: String,
    /// Rejections received in this term from all followers.
    pub rejections: u64,
}

/// The `Progress` for one follower.
#[derive(Clone, Debug, PartialEq)]
pub struct FollowerRowVm {
    pub node: String,
    pub state: &'static str,
    pub matched: u64,
    pub next: u64,
    /// The used and total slots of the `Inflights` window, such as `2/8`.
    pub inflights: String,
    /// How full the `Inflights` window is, in eighths.
    pub filled: u64,
    /// Why the leader has paused sending; `None` if it has not.
    pub paused: Option<String>,
    /// Rejections received in this term.
    pub rejections: u64,
    /// Whether the follower responded recently (`RecentActive`).
    pub active: bool,
    /// Shows or hides the details.
    pub toggle: Action,
    /// The details; `None` while they are hidden.
    pub detail: Option<DetailVm>,
}

/// All details of a Progress.
#[derive(Clone, Debug, PartialEq)]
pub struct DetailVm {
    /// The last index of each unacknowledged append, oldest first.
    pub slots: Vec<u64>,
    /// Number of free slots to draw. At most [`MAX_SLOTS`] slots are drawn in total.
    pub free: u64,
    /// Number of slots that are not drawn.
    pub more: u64,
    pub fields: Vec<Field>,
    /// A sentence that says whether the leader is sending, or why it has paused.
    pub sending: String,
}

/// Maximum number of `Inflights` slots that are drawn.
const MAX_SLOTS: u64 = 16;
/// The fill level of the `Inflights` window is shown as a fraction with this denominator.
const FILL_LEVELS: u64 = 8;

/// Returns a leader's `Progress` for every node except itself.
pub fn followers(leader: &NodeView) -> impl Iterator<Item = &ProgressView> {
    let all = leader.progress.iter();
    all.filter(|row| row.follower != leader.id)
}

/// Returns a panel for each running leader: the selected one first, then by descending term.
pub fn progress(scene: Scene, selection: &Selection) -> Vec<ProgressVm> {
    let nodes = scene.lab().nodes();
    leaders(&nodes, selection.node).iter().map(|node| panel(scene, selection, node)).collect()
}

/// Returns the running leaders by term, except that `preferred` comes first.
fn leaders(nodes: &[NodeView], preferred: Option<NodeId>) -> Vec<&NodeView> {
    let mut leaders = running_nodes_by_term(nodes, |role| role == StateType::Leader);
    if let Some(at) = leaders.iter().position(|node| preferred == Some(node.id)) {
        leaders[..=at].rotate_right(1);
    }
    leaders
}

/// Returns the state diagram without its sentence, whose step number means nothing on a slide.
pub(crate) fn diagram_of_slide(
    scene: Scene,
    selection: &Selection,
    preferred: NodeId,
) -> Option<StateDiagramVm> {
    let nodes = scene.lab().nodes();
    let leader = *leaders(&nodes, Some(preferred)).first()?;
    Some(StateDiagramVm { sentence: None, ..state_diagram(scene, selection, leader) })
}

/// Returns whether the tab offers *Watch every transition*.
pub fn offers_transitions(scene: Scene) -> bool {
    let page = scene.offers.page;
    scene.depth == Depth::Etcd && page.has_demonstrations && page.tabs == Tabs::Always
}

fn panel(scene: Scene, selection: &Selection, node: &NodeView) -> ProgressVm {
    let probe = scene.lab().probe();
    let rows = followers(node).map(|row| follower_row(scene, selection, row));
    let (title, diagram) = match scene.depth {
        Depth::Etcd => (keys::TAB_PROGRESS_OF, Some(state_diagram(scene, selection, node))),
        Depth::Paper => (keys::TAB_FOLLOWERS_OF, None),
    };
    ProgressVm {
        title: scene.fill(title, args![node = labels::node(node.id)]),
        diagram,
        rejections: followers(node).map(|row| row.rejections).sum(),
        rows: rows.collect(),
        strategy: scene.text(::narration::probe_strategy_key(probe)),
    }
}

/// Returns the action that shows or hides the details of a follower.
fn toggle_details(selection: &Selection, follower: NodeId) -> Action {
    let is_open = selection.follower == Some(follower);
    Select::Follower((!is_open).then_some(follower)).into()
}

fn follower_row(scene: Scene, selection: &Selection, row: &ProgressView) -> FollowerRowVm {
    let is_open = selection.follower == Some(row.follower);
    let used = row.inflights.slots.len() as u64;
    FollowerRowVm {
        node: labels::node(row.follower),
        state: labels::progress_state(row.state),
        matched: row.matched,
        next: row.next,
        inflights: format!("{used}/{}", row.inflights.limit),
        filled: (used * FILL_LEVELS).checked_div(row.inflights.limit).unwrap_or(0),
        paused: row.paused.then(|| scene.text(sending_key(row))),
        rejections: row.rejections,
        active: row.recent_active,
        toggle: toggle_details(selection, row.follower),
        detail: is_open.then(|| detail(scene, row)),
    }
}

/// Builds the expanded part of a follower's row.
fn detail(scene: Scene, row: &ProgressView) -> DetailVm {
    let window = &row.inflights;
    let used = window.slots.len() as u64;
    let drawn = window.limit.min(MAX_SLOTS).max(used.min(MAX_SLOTS));
    let active = if row.recent_active { keys::WORD_YES } else { keys::WORD_NO };
    let inflights = args![used, limit = window.limit, bytes = window.bytes];
    let fields = vec![
        Field::new("Match", row.matched),
        Field::new("Next", row.next),
        Field::new("sentCommit", row.sent_commit),
        Field::new("PendingSnapshot", row.pending_snapshot),
        Field::new("RecentActive", scene.text(active)),
        Field::new("Inflights", scene.fill(keys::PROGRESS_WINDOW, inflights)),
    ];
    DetailVm {
        slots: window.slots[..used.min(MAX_SLOTS) as usize].to_vec(),
        free: drawn.saturating_sub(used),
        more: window.limit.max(used).saturating_sub(drawn),
        fields,
        sending: scene.text(sending_key(row)),
    }
}

/// Returns the locale key that says that the leader is sending to a follower, or why it has paused
/// (etcd's `Progress.IsPaused`).
fn sending_key(row: &ProgressView) -> Key {
    match row.state {
        _ if !row.paused => keys::PROGRESS_SENDS,
        ProgressState::Probe => keys::PAUSED_PROBE,
        ProgressState::Replicate => keys::PAUSED_REPLICATE,
        ProgressState::Snapshot => keys::PAUSED_SNAPSHOT,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Client, Run, Time};
    use crate::store::Store;

    #[test]
    fn the_panel_counts_the_rejections_of_all_followers() {
        let mut store = Store::fresh();
        store.reduce(Run::LoadScenario("figure-7".to_owned()));
        store.repeat(600, Time::Step);
        assert_eq!(progress(store.scene(), &store.selection)[0].rejections, 4);
    }

    #[test]
    fn the_window_shows_used_and_free_slots() {
        let mut store = Store::fresh();
        store.repeat(3, Client::ProposeDraft);
        let leader = store.run.leader().expect("the page opens with a leader");
        store.selection.follower = (1..=3).find(|id| *id != leader);
        for _ in 0..60 {
            store.reduce(Time::Step);
            let shown = progress(store.scene(), &store.selection);
            let row = shown[0].rows.iter().find(|row| row.detail.is_some());
            let detail = row.and_then(|row| row.detail.clone()).expect("shown");
            assert_eq!(detail.slots.len() as u64 + detail.free, 8);
            if detail.slots.len() == 3 {
                return;
            }
        }
        panic!("there were never three appends in flight");
    }
}
