//! The state diagram of `Progress` for one leader. Each follower is drawn as a token (a small shape
//! with its name) inside its current state.
mod marks;
#[cfg(test)]
mod tests;

use super::{followers, toggle_details};
use crate::action::{Action, Time};
use crate::i18n::{Key, args, keys};
use crate::store::run::selection::Selection;
use crate::view_model::{Scene, labels};
use cluster::view::NodeView;
use raft_core::NodeId;
use raft_core::ProgressState::{self, Probe, Replicate, Snapshot};
use timeline::journal::{Transition, TransitionCause};

/// The number of tokens that fit into a state. More followers are listed as text.
const MAX_TOKENS: usize = 3;
/// The maximum number of characters per line when followers are listed as text.
const MAX_LINE_LETTERS: usize = 14;
/// A placeholder for the link to a step. The translated sentence is split at this character.
const LINK_SLOT: &str = "\u{fffc}";

#[derive(Clone, Debug, PartialEq)]
pub struct StateDiagramVm {
    /// Probe, Replicate and Snapshot.
    pub states: [StateVm; 3],
    pub arrows: [ArrowVm; 6],
    /// The whole diagram in words, for screen readers.
    pub description: String,
    pub sentence: Option<TransitionSentenceVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StateVm {
    pub name: &'static str,
    pub followers: FollowersVm,
}

/// The followers in a state.
#[derive(Clone, Debug, PartialEq)]
pub enum FollowersVm {
    Tokens(Vec<TokenVm>),
    /// Lines such as `n2, n4–n7`, and whether any of these followers took a transition in this
    /// step.
    List {
        lines: Vec<String>,
        has_moved: bool,
    },
}

#[derive(Clone, Debug, PartialEq)]
pub struct TokenVm {
    pub node: String,
    /// Whether the follower has taken a transition in this step.
    pub has_moved: bool,
    /// Shows or hides the follower's details.
    pub toggle: Action,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ArrowVm {
    pub from: ProgressState,
    pub to: ProgressState,
    /// The cause of the transition. The text can contain a line break.
    pub label: String,
    /// Whether the diagram's sentence describes this transition.
    pub is_bold: bool,
}

/// The sentence that says when and why a follower took its last transition.
#[derive(Clone, Debug, PartialEq)]
pub struct TransitionSentenceVm {
    pub before: String,
    pub step: String,
    pub after: String,
    /// Goes to that step. `None` if the mode has no playback controls.
    pub seek: Option<Action>,
}

const ARROWS: [(ProgressState, ProgressState, Key); 6] = [
    (Probe, Probe, keys::PROGRESS_ARROW_BACKOFF),
    (Probe, Replicate, keys::PROGRESS_ARROW_ACCEPTED),
    (Replicate, Probe, keys::PROGRESS_ARROW_REJECTED),
    (Probe, Snapshot, keys::PROGRESS_ARROW_COMPACTED),
    (Replicate, Snapshot, keys::PROGRESS_ARROW_COMPACTED),
    (Snapshot, Probe, keys::PROGRESS_ARROW_REPORTED),
];

/// A follower's transitions (at most the last two) in the latest step in which it had any.
struct LastMove {
    follower: NodeId,
    position: usize,
    transitions: Vec<Transition>,
}

pub(super) fn state_diagram(
    scene: Scene,
    selection: &Selection,
    leader: &NodeView,
) -> StateDiagramVm {
    let moves = last_moves(scene, leader);
    let told = told_move(scene, selection, &moves);
    let has_moved =
        |id: NodeId| moves.iter().any(|it| it.follower == id && it.position == scene.position());
    let state = |state| StateVm {
        name: labels::progress_state(state),
        followers: place_followers(scene, selection, &followers_in(leader, state), &has_moved),
    };
    let arrows = ARROWS.map(|(from, to, label)| {
        let mut transitions = told.iter().flat_map(|it| &it.transitions);
        let is_bold = transitions.any(|it| (it.from, it.to) == (Some(from), to));
        ArrowVm { from, to, label: scene.text(label), is_bold }
    });
    StateDiagramVm {
        states: [Probe, Replicate, Snapshot].map(state),
        description: describe(scene, leader, &arrows),
        arrows,
        sentence: told.and_then(|it| sentence(scene, leader.id, it)),
    }
}

/// Returns the follower whose transition the state diagram shows.
pub fn told_follower(scene: Scene, selection: &Selection) -> Option<NodeId> {
    let leader = scene.run.node(scene.run.leader()?)?;
    Some(told_move(scene, selection, &last_moves(scene, &leader))?.follower)
}

fn followers_in(leader: &NodeView, state: ProgressState) -> Vec<NodeId> {
    followers(leader).filter(|row| row.state == state).map(|row| row.follower).collect()
}

fn last_moves(scene: Scene, leader: &NodeView) -> Vec<LastMove> {
    let journal = scene.run.timeline.journal();
    let moves = followers(leader).filter_map(|row| {
        let follower = row.follower;
        let (position, mut transitions) =
            journal.latest_transitions(leader.id, follower, scene.position())?;
        // Keep only the last two, because one step of an etcd test script can handle any number of
        // messages.
        let transitions = transitions.split_off(transitions.len().saturating_sub(2));
        Some(LastMove { follower, position, transitions })
    });
    moves.collect()
}

/// Chooses the follower whose transition the sentence describes. In order of preference: the
/// selected follower, a follower with a transition in this step, a follower that the narration is
/// about, and the follower with the latest transition.
fn told_move<'a>(
    scene: Scene,
    selection: &Selection,
    moves: &'a [LastMove],
) -> Option<&'a LastMove> {
    let of = |id: NodeId| moves.iter().find(|it| it.follower == id);
    let selected_node = if selection.is_user_selected { selection.node } else { None };
    if let Some(selected) = selection.follower.into_iter().chain(selected_node).find_map(of) {
        return Some(selected);
    }
    let latest = moves.iter().rev().max_by_key(|it| it.position)?;
    if latest.position == scene.position() {
        return Some(latest);
    }
    let description = scene.run.describe_step(scene.depth);
    description.subject.nodes.iter().copied().find_map(of).or(Some(latest))
}

fn place_followers(
    scene: Scene,
    selection: &Selection,
    ids: &[NodeId],
    has_moved: &dyn Fn(NodeId) -> bool,
) -> FollowersVm {
    if ids.len() > MAX_TOKENS {
        let lines = list_lines(ids, &scene.text(keys::WORD_LIST));
        return FollowersVm::List { lines, has_moved: ids.iter().copied().any(has_moved) };
    }
    let token = |&id: &NodeId| TokenVm {
        node: labels::node(id),
        has_moved: has_moved(id),
        toggle: toggle_details(selection, id),
    };
    FollowersVm::Tokens(ids.iter().map(token).collect())
}

/// Lists sorted nodes in short lines. Three or more consecutive IDs become a range: `n2, n4–n7`.
fn list_lines(ids: &[NodeId], separator: &str) -> Vec<String> {
    let items = ids.chunk_by(|a, b| a + 1 == *b).flat_map(|run| match *run {
        [first, _, .., last] => vec![format!("{}–{}", labels::node(first), labels::node(last))],
        _ => run.iter().copied().map(labels::node).collect(),
    });
    let mut lines: Vec<String> = Vec::new();
    for item in items {
        let longer = lines.last().map(|line| format!("{line}{separator}{item}"));
        match (lines.last_mut(), longer) {
            (Some(line), Some(longer)) if longer.chars().count() <= MAX_LINE_LETTERS => {
                *line = longer;
            }
            _ => lines.push(item),
        }
    }
    lines
}

fn describe(scene: Scene, leader: &NodeView, arrows: &[ArrowVm]) -> String {
    let mut sentences = vec![scene.text(keys::PROGRESS_GRAPH)];
    for state in [Probe, Replicate, Snapshot] {
        let ids = followers_in(leader, state);
        if !ids.is_empty() {
            let (state, nodes) = (labels::progress_state(state), labels::nodes(scene.locale, &ids));
            sentences.push(scene.fill(keys::PROGRESS_SPOKEN_STATE, args![state, nodes]));
        }
    }
    for arrow in arrows {
        let [from, to] = [arrow.from, arrow.to].map(labels::progress_state);
        let cause = arrow.label.replace('\n', " ");
        sentences.push(scene.fill(keys::PROGRESS_SPOKEN_ARROW, args![from, to, cause]));
    }
    sentences.join(" ")
}

fn sentence(scene: Scene, leader: NodeId, told: &LastMove) -> Option<TransitionSentenceVm> {
    let (first, last) = told.transitions.first().zip(told.transitions.last())?;
    let mut args = Vec::from(args![
        node = labels::node(told.follower),
        step = LINK_SLOT,
        state = labels::progress_state(last.to),
    ]);
    let key = match last.cause {
        TransitionCause::Rejected { next_before, next_after } if last.from == Some(Probe) => {
            args.extend_from_slice(args![before = next_before, after = next_after]);
            if next_after < next_before { keys::PROGRESS_BACKED_OFF } else { keys::PROGRESS_STAYED }
        }
        _ => {
            let earlier = cause(scene, leader, first.cause)?;
            let later = cause(scene, leader, last.cause)?;
            let cause = if earlier == later {
                later
            } else {
                scene.fill(keys::PROGRESS_BECAUSE_BOTH, args![earlier, later])
            };
            args.extend_from_slice(args![cause, via = labels::progress_state(first.to)]);
            let passes_through = first.to != last.to && first.from != Some(first.to);
            if passes_through { keys::PROGRESS_PASSED } else { keys::PROGRESS_ENTERED }
        }
    };
    let text = scene.fill(key, &args);
    let (before, after) = text.split_once(LINK_SLOT)?;
    let can_seek = scene.offers.time.has_bar && scene.offers.time.has_embedded_controls;
    Some(TransitionSentenceVm {
        before: before.to_owned(),
        step: scene.fill(keys::TIME_STEP_NUMBER, args![position = told.position]),
        after: after.to_owned(),
        seek: can_seek.then(|| Time::Seek(told.position).into()),
    })
}

fn cause(scene: Scene, leader: NodeId, cause: TransitionCause) -> Option<String> {
    let key = match cause {
        TransitionCause::Elected => {
            let leader = labels::node(leader);
            return Some(scene.fill(keys::PROGRESS_BECAUSE_ELECTED, args![leader]));
        }
        TransitionCause::Compacted { index } => {
            return Some(scene.fill(keys::PROGRESS_BECAUSE_COMPACTED, args![index]));
        }
        TransitionCause::Added => keys::PROGRESS_BECAUSE_ADDED,
        TransitionCause::Acknowledged => keys::PROGRESS_BECAUSE_ACKNOWLEDGED,
        TransitionCause::Rejected { .. } => keys::PROGRESS_BECAUSE_REJECTED,
        TransitionCause::Unreachable => keys::PROGRESS_BECAUSE_UNREACHABLE,
        TransitionCause::SnapshotReported { has_arrived: true } => keys::PROGRESS_BECAUSE_ARRIVED,
        TransitionCause::SnapshotReported { has_arrived: false } => keys::PROGRESS_BECAUSE_FAILED,
    };
    Some(scene.text(key))
}
