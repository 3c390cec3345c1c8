//! The Progress panel, which shows each leader's view of its followers (etcd's `tracker.Progress`).
use super::labels::{self, Field};
use crate::action::{Action, Select};
use crate::i18n::{Key, args, keys};
use crate::store::base::prefs::Depth;
use crate::store::run::selection::Selection;
use crate::view_model::Scene;
use ::story::running_nodes_by_term;
use cluster::view::{NodeView, ProgressView};
use raft_core::{ProgressState, StateType};

/// The followers of one leader.
#[derive(Clone, Debug, PartialEq)]
pub struct ProgressVm {
    /// The heading, which names the leader.
    pub title: String,
    /// The number of followers in each state; empty in the Paper view.
    pub summary: String,
    /// The Paper view shows only `matchIndex` and `nextIndex`.
    pub depth: Depth,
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
    /// The names of all states, in the order of [`STATES`].
    pub states: [&'static str; 3],
    pub current: &'static str,
    /// The transition that led to the current state, as in [`TRANSITIONS`].
    pub last_transition: Option<(usize, usize)>,
    /// Why the current state was entered.
    pub cause: String,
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
/// The number of steps in which the fill level of the window is shown.
const FILL_LEVELS: u64 = 8;

/// The states, in the order in which the state diagram places them.
const STATES: [ProgressState; 3] =
    [ProgressState::Probe, ProgressState::Replicate, ProgressState::Snapshot];

/// The transitions of etcd's `Progress`, as indexes into [`STATES`].
pub const TRANSITIONS: [(usize, usize); 5] = [(0, 1), (1, 0), (0, 2), (1, 2), (2, 0)];

/// Returns a leader's `Progress` for every node except itself.
pub fn followers(leader: &NodeView) -> impl Iterator<Item = &ProgressView> {
    let all = leader.progress.iter();
    all.filter(|row| row.follower != leader.id)
}

/// Returns a panel for each running leader: the selected one first, then by descending term.
pub fn progress(scene: Scene, selection: &Selection) -> Vec<ProgressVm> {
    let nodes = scene.lab().nodes();
    let mut leaders = running_nodes_by_term(&nodes, |role| role == StateType::Leader);
    let selected = leaders.iter().position(|node| selection.node == Some(node.id));
    if let Some(at) = selected {
        leaders[..=at].rotate_right(1);
    }
    leaders.iter().map(|node| panel(scene, selection, node)).collect()
}

fn panel(scene: Scene, selection: &Selection, node: &NodeView) -> ProgressVm {
    let probe = scene.lab().probe();
    let rows = followers(node).map(|row| follower_row(scene, selection, node.id, row));
    let (title, summary) = match scene.depth {
        Depth::Etcd => (keys::TAB_PROGRESS_OF, progress_summary(node)),
        Depth::Paper => (keys::TAB_FOLLOWERS_OF, String::new()),
    };
    ProgressVm {
        title: scene.fill(title, args![node = labels::node(node.id)]),
        summary,
        depth: scene.depth,
        rejections: followers(node).map(|row| row.rejections).sum(),
        rows: rows.collect(),
        strategy: scene.text(::story::probe_strategy_key(probe)),
    }
}

/// Counts the followers in each Progress state, for example `2 Replicate · 1 Probe`.
fn progress_summary(leader: &NodeView) -> String {
    let mut counts: Vec<(&'static str, usize)> = Vec::new();
    for row in followers(leader) {
        let state = labels::progress_state(row.state);
        match counts.iter_mut().find(|(other, _)| *other == state) {
            Some((_, count)) => *count += 1,
            None => counts.push((state, 1)),
        }
    }
    let parts = counts.iter().map(|(state, count)| format!("{count} {state}"));
    parts.collect::<Vec<_>>().join(" · ")
}

fn follower_row(
    scene: Scene,
    selection: &Selection,
    leader: u64,
    row: &ProgressView,
) -> FollowerRowVm {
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
        toggle: Action::Select(Select::Follower((!is_open).then_some(row.follower))),
        detail: is_open.then(|| detail(scene, leader, row)),
    }
}

/// Builds the expanded part of a follower's row.
fn detail(scene: Scene, leader: u64, row: &ProgressView) -> DetailVm {
    let change = scene.run.progress_changes.last(leader, row.follower);
    let change = change.filter(|change| change.to == row.state);
    let index = |state| STATES.iter().position(|candidate| *candidate == state);
    let last_transition = change.and_then(|change| index(change.from).zip(index(change.to)));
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
        states: STATES.map(labels::progress_state),
        current: labels::progress_state(row.state),
        last_transition,
        cause: scene.text(change.map_or(keys::PROGRESS_CAUSE_UNSEEN, |change| change.cause_key)),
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
    fn a_responding_follower_enters_replicate_with_a_cause() {
        let mut store = Store::fresh();
        store.reduce(Run::LoadScenario("figure-7".to_owned()));
        store.selection.follower = Some(2);
        let mut seen = Vec::new();
        for _ in 0..600 {
            store.reduce(Time::Step);
            let row = progress(store.scene(), &store.selection).remove(0).rows.remove(0);
            let detail = row.detail.expect("the chosen follower is shown in full");
            assert!(detail.current == row.state && detail.states.contains(&row.state));
            seen.push(detail.cause);
        }
        let expected = store.text(keys::CAUSE_ACKNOWLEDGED);
        assert!(seen.contains(&expected), "never: {expected}");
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
