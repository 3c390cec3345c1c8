//! The Progress panel: what leaders believe about their followers (etcd's `tracker.Progress`).
use super::words::{self, Field};
use crate::action::{Action, Select};
use crate::i18n::args;
use crate::store::Store;
use crate::store::prefs::Depth;
use ::story::latest;
use cluster::view::{NodeView, ProgressView};
use raft_core::{ProgressState, StateType};

/// The followers of one leader.
#[derive(Clone, Debug, PartialEq)]
pub struct ProgressVm {
    /// `n1 believes`.
    pub title: String,
    pub rows: Vec<RowVm>,
    /// The name of the probe strategy.
    pub strategy: String,
    /// Rejections received in this term from all followers.
    pub rejections: u64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RowVm {
    pub node: String,
    pub state: &'static str,
    pub matched: u64,
    pub next: u64,
    /// `2/8`.
    pub inflights: String,
    /// The fill level of the window in eighths.
    pub filled: u64,
    /// Why the leader has paused sending; `None` if it has not.
    pub paused: Option<String>,
    /// Rejections received in this term.
    pub rejections: u64,
    /// Whether it answered recently.
    pub active: bool,
    /// Shows or hides the details.
    pub toggle: Action,
    /// `None` while hidden.
    pub detail: Option<DetailVm>,
}

/// All details of a Progress.
#[derive(Clone, Debug, PartialEq)]
pub struct DetailVm {
    pub states: [&'static str; 3],
    pub current: &'static str,
    /// The last one of the [`MOVES`].
    pub last_move: Option<(usize, usize)>,
    /// Why the current state was entered.
    pub cause: String,
    /// Unanswered appends, oldest first: the last index of each.
    pub slots: Vec<u64>,
    /// Free slots; at most [`MAX_SLOTS`] are drawn in all.
    pub free: u64,
    /// Number of slots that are not drawn.
    pub more: u64,
    pub fields: Vec<Field>,
    pub sending: String,
}

const MAX_SLOTS: u64 = 16;

/// In the order of the graph.
const STATES: [ProgressState; 3] = [
    ProgressState::Probe,
    ProgressState::Replicate,
    ProgressState::Snapshot,
];

/// The transitions of etcd's `Progress`, as indexes into [`STATES`].
pub const MOVES: [(usize, usize); 5] = [(0, 1), (1, 0), (0, 2), (1, 2), (2, 0)];

/// A leader's Progress of all nodes but itself.
pub fn followers(leader: &NodeView) -> impl Iterator<Item = &ProgressView> {
    let all = leader.progress.iter();
    all.filter(|row| row.follower != leader.id)
}

/// One panel for each running leader: the selected one first, then by term. Empty at the paper's level of detail.
pub fn progress(store: &Store) -> Vec<ProgressVm> {
    if store.depth() == Depth::Paper {
        return Vec::new();
    }
    let nodes = store.lab().nodes();
    let mut leaders = latest(&nodes, |role| role == StateType::Leader);
    let selected = leaders
        .iter()
        .position(|node| store.selection.node == Some(node.id));
    if let Some(at) = selected {
        leaders[..=at].rotate_right(1);
    }
    leaders.iter().map(|node| panel(store, node)).collect()
}

fn panel(store: &Store, node: &NodeView) -> ProgressVm {
    let probe = store.lab().probe();
    let rows = followers(node).map(|row| follower(store, node.id, row));
    ProgressVm {
        title: store.fill("progress.title", args![leader = words::node(node.id)]),
        rejections: followers(node).map(|row| row.rejections).sum(),
        rows: rows.collect(),
        strategy: store.text(::story::probe_key(probe)),
    }
}

fn follower(store: &Store, leader: u64, row: &ProgressView) -> RowVm {
    let is_open = store.selection.follower == Some(row.follower);
    let used = row.inflights.slots.len() as u64;
    RowVm {
        node: words::node(row.follower),
        state: words::progress_state(row.state),
        matched: row.matched,
        next: row.next,
        inflights: format!("{used}/{}", row.inflights.limit),
        filled: (used * 8).checked_div(row.inflights.limit).unwrap_or(0),
        paused: row.paused.then(|| store.text(sending_key(row))),
        rejections: row.rejections,
        active: row.recent_active,
        toggle: Action::Select(Select::Follower((!is_open).then_some(row.follower))),
        detail: is_open.then(|| detail(store, leader, row)),
    }
}

fn detail(store: &Store, leader: u64, row: &ProgressView) -> DetailVm {
    let change = store.run.causes.last(leader, row.follower);
    let change = change.filter(|change| change.to == row.state);
    let index = |state| STATES.iter().position(|each| *each == state);
    let last_move = change.and_then(|change| index(change.from).zip(index(change.to)));
    let window = &row.inflights;
    let used = window.slots.len() as u64;
    let drawn = window.limit.min(MAX_SLOTS).max(used.min(MAX_SLOTS));
    let active = if row.recent_active {
        "word.yes"
    } else {
        "word.no"
    };
    let inflights = args![used, limit = window.limit, bytes = window.bytes];
    let fields = vec![
        Field::new("Match", row.matched),
        Field::new("Next", row.next),
        Field::new("sentCommit", row.sent_commit),
        Field::new("PendingSnapshot", row.pending_snapshot),
        Field::new("RecentActive", store.text(active)),
        Field::new("Inflights", store.fill("progress.window", inflights)),
    ];
    DetailVm {
        states: STATES.map(words::progress_state),
        current: words::progress_state(row.state),
        last_move,
        cause: store.text(change.map_or("progress.cause_unseen", |change| change.cause)),
        slots: window.slots[..used.min(MAX_SLOTS) as usize].to_vec(),
        free: drawn.saturating_sub(used),
        more: window.limit.max(used).saturating_sub(drawn),
        fields,
        sending: store.text(sending_key(row)),
    }
}

/// That a leader sends to a follower, or why it has paused (etcd's `Progress.IsPaused`).
fn sending_key(row: &ProgressView) -> &'static str {
    match row.state {
        _ if !row.paused => "progress.sends",
        ProgressState::Probe => "paused.probe",
        ProgressState::Replicate => "paused.replicate",
        ProgressState::Snapshot => "paused.snapshot",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Client, Run, Time};

    #[test]
    fn an_answering_follower_enters_replicate_with_a_cause() {
        let mut store = Store::fresh();
        store.reduce(Run::Load("figure-7".to_owned()));
        store.selection.follower = Some(2);
        let mut seen = Vec::new();
        for _ in 0..600 {
            store.reduce(Time::Step);
            let row = progress(&store).remove(0).rows.remove(0);
            let detail = row.detail.expect("the chosen follower is shown in full");
            assert!(detail.current == row.state && detail.states.contains(&row.state));
            seen.push(detail.cause);
        }
        let expected = store.text("cause.acknowledged");
        assert!(seen.contains(&expected), "never: {expected}");
        assert_eq!(progress(&store)[0].rejections, 4);
    }

    #[test]
    fn the_window_shows_used_and_free_slots() {
        let mut store = Store::fresh();
        store.repeat(3, Client::ProposeDraft);
        let leader = store.leader().expect("the page opens with a leader");
        store.selection.follower = (1..=3).find(|id| *id != leader);
        for _ in 0..60 {
            store.reduce(Time::Step);
            let shown = progress(&store);
            let row = shown[0].rows.iter().find(|row| row.detail.is_some());
            let detail = row.and_then(|row| row.detail.clone()).expect("shown");
            assert_eq!(detail.slots.len() as u64 + detail.free, 8);
            if detail.slots.len() == 3 {
                return;
            }
        }
        panic!("never three appends under way");
    }
}
