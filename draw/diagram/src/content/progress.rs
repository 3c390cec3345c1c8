//! A leader's `Progress` for a follower. If there are several leaders, only one leader's is shown.
use super::context::{DiagramContext, Mode};
use super::inspected::Target;
use super::labels::progress_state;
use super::lane::Lane;
use super::meaning::Meaning;
use super::subject::Layer;
use super::values::Value;
use causes::why::Variable;
use cluster::event::LogEvent;
use cluster::view::{NodeView, ProgressView};
use i18n::{args, keys};
use narration::format::Depth;
use raft_core::{Index, NodeId, ProgressState};

/// A larger `MaxInflightMsgs` means that there is no limit in practice, and is not printed.
pub(super) const MAX_SHOWN_WINDOW: u64 = 999;

pub(crate) struct Progress {
    /// For example `n1’s Progress for n3`.
    pub owner: String,
    /// The labels for the state, `Inflights`, `Match` and `Next`. The Paper view has only the last
    /// two.
    pub words: [Option<Value>; 4],
    pub matched: Index,
    pub next: Index,
    /// The last index of each element of `Inflights`.
    pub inflights: Vec<Index>,
    /// The elements after this index are still queued at the leader.
    pub last_sent: Index,
    pub pending_snapshot: Option<Index>,
    /// The index that a probe checks.
    pub probed: Option<Index>,
    /// Whether the leader cannot send that probe, because it has compacted the entries.
    pub needs_snapshot: bool,
    /// The tooltip, and the text for screen readers.
    pub description: String,
}

/// Returns the names of `Match` and `Next` in a view.
pub(crate) fn caret_names(depth: Depth) -> [&'static str; 2] {
    match depth {
        Depth::Etcd => ["Match", "Next"],
        Depth::Paper => ["matchIndex", "nextIndex"],
    }
}

/// Returns the leader whose `Progress` is shown: the preferred one, or else the one with the
/// highest term.
pub(super) fn shown_leader<'a>(context: &'a DiagramContext) -> Option<&'a NodeView> {
    let leaders = context.run.leaders();
    let preferred =
        leaders.iter().find(|leader| context.selection.preferred_leader == Some(leader.id));
    preferred.or(leaders.first()).copied()
}

/// Returns whether to show the leader's `Progress` for a follower. In the Paper view, a lesson
/// shows it only where a card asks for it. A card that selects one follower usually hides the
/// others.
fn is_shown(context: &DiagramContext, follower: NodeId) -> bool {
    let subject = &context.subject;
    let is_named = subject.layers.has(Layer::Progress);
    let is_repaired = context.run.repair(follower).is_some();
    let is_other =
        context.lesson.mode == Mode::Card && subject.follower.is_some_and(|it| it != follower);
    let is_wanted = match context.depth {
        Depth::Etcd => is_named || is_repaired || !is_other,
        Depth::Paper if context.lesson.is_open => is_named && !is_other,
        Depth::Paper => true,
    };
    is_wanted && context.lesson.disclosure.shows(Layer::Progress) && !context.is_slide_about_votes()
}

/// Returns a text that says which leader's `Progress` the strips show, or `None` without strips.
pub(super) fn key(context: &DiagramContext, leader: &NodeView, lanes: &[Lane]) -> Option<String> {
    // A card has a title on each strip, or a text that says it.
    if context.lesson.mode == Mode::Card {
        return None;
    }
    if lanes.iter().all(|lane| lane.progress.is_none()) {
        return None;
    }
    let key = match context.depth {
        Depth::Etcd => keys::PICTURE_PROGRESS_KEY,
        Depth::Paper => keys::PICTURE_PROGRESS_KEY_PAPER,
    };
    Some(context.fill(key, args![leader = leader.id]))
}

impl Progress {
    pub(super) fn new(
        context: &DiagramContext,
        leader: &NodeView,
        node: &NodeView,
    ) -> Option<Self> {
        if leader.id == node.id || !is_shown(context, node.id) {
            return None;
        }
        let now = DiagramContext::progress_of(leader, node.id)?;
        let is_etcd = context.is_etcd_view();
        let owner =
            if is_etcd { keys::PICTURE_PROGRESS_FOR } else { keys::PICTURE_PROGRESS_FOR_PAPER };
        let mut progress = Progress {
            owner: context.fill(owner, args![leader = leader.id, follower = node.id]),
            words: words(context, leader.id, now),
            matched: now.matched,
            next: now.next,
            inflights: Vec::new(),
            last_sent: context.run.last_sent.get(leader.id, node.id).unwrap_or(now.next),
            pending_snapshot: None,
            probed: None,
            needs_snapshot: false,
            description: describe(context, leader.id, now),
        };
        match now.state {
            // What the next probe checks is not what the selected call does.
            ProgressState::Probe if context.selection.call.is_some() => {}
            ProgressState::Probe => {
                progress.probed = Some(now.next.saturating_sub(1));
                progress.needs_snapshot = now.next < leader.log.first;
            }
            ProgressState::Replicate if is_etcd => progress.inflights = now.inflights.slots.clone(),
            ProgressState::Snapshot if is_etcd => {
                progress.pending_snapshot = Some(now.pending_snapshot);
            }
            ProgressState::Replicate | ProgressState::Snapshot => {}
        }
        Some(progress)
    }
}

fn words(context: &DiagramContext, leader: NodeId, now: &ProgressView) -> [Option<Value>; 4] {
    let follower = now.follower;
    let before = context.run.log_events().find_map(|event| match event {
        LogEvent::ProgressChanged { leader: by, follower: of, before, .. }
            if (*by, *of) == (leader, follower) =>
        {
            Some(before)
        }
        _ => None,
    });
    let before = before.unwrap_or(now);
    let index = |name, field: fn(&ProgressView) -> Index, target, variable| Value {
        text: format!("{name} {}", field(now)),
        is_lit: context.is_lit(follower, target, field(now) != field(before)),
        is_inspected: context.selection.inspected.has(follower, target),
        ..Value::with_causes(context, leader, variable)
    };
    let [matched, next] = caret_names(context.depth);
    let mut words = [
        None,
        None,
        Some(index(matched, |it| it.matched, Target::Match, Variable::Match(follower))),
        Some(index(next, |it| it.next, Target::Next, Variable::Next(follower))),
    ];
    if !context.is_etcd_view() {
        return words;
    }
    let state = progress_state(now.state);
    let has_new_state = (now.state, now.paused) != (before.state, before.paused);
    words[0] = Some(Value {
        text: if now.paused {
            context.fill(keys::PICTURE_PROGRESS_PAUSED, args![state])
        } else {
            state.to_owned()
        },
        is_lit: context.is_lit(follower, Target::State, has_new_state),
        is_inspected: context.selection.inspected.has(follower, Target::State),
        ..Value::with_causes(context, leader, Variable::State(follower))
    });
    let (count, limit) = (now.inflights.slots.len(), now.inflights.limit);
    let has_new_count = count != before.inflights.slots.len();
    // At a script's mark, a full window is a result of the steps that the picture sums up.
    let is_result =
        now.inflights.full && context.run.evidence.is_summary && !context.lesson.is_open;
    let is_lit = context.is_lit(follower, Target::Inflights, has_new_count || is_result);
    let is_inspected = context.selection.inspected.has(follower, Target::Inflights);
    // Only Replicate uses `Inflights`, so other states show it only if it has changed or is
    // highlighted.
    if now.state == ProgressState::Replicate || has_new_count || is_lit || is_inspected {
        words[1] = Some(Value {
            text: match limit {
                1..=MAX_SHOWN_WINDOW => format!("Inflights {count}/{limit}"),
                _ => format!("Inflights {count}"),
            },
            is_lit,
            is_inspected,
            ..Value::without_causes(context, follower, Meaning::Inflights)
        });
    }
    words
}

/// Explains why a leader has paused sending to a follower.
fn pause_reason(context: &DiagramContext, progress: &ProgressView) -> String {
    let key = match progress.state {
        ProgressState::Probe => keys::PICTURE_PAUSED_PROBE,
        ProgressState::Replicate if progress.inflights.full => keys::PICTURE_PAUSED_FULL,
        ProgressState::Replicate => keys::PICTURE_PAUSED_REPLICATE,
        ProgressState::Snapshot => keys::PICTURE_PAUSED_SNAPSHOT,
    };
    let (limit, index) = (progress.inflights.limit, progress.pending_snapshot);
    context.fill(key, args![limit, index])
}

fn describe(context: &DiagramContext, leader: NodeId, progress: &ProgressView) -> String {
    let ProgressView { follower, matched, next, .. } = *progress;
    let args = args![leader, follower, state = progress_state(progress.state), matched, next];
    if !context.is_etcd_view() {
        return context.fill(keys::SPOKEN_PAPER_PROGRESS, args);
    }
    let mut text = context.fill(keys::PICTURE_BELIEF_TITLE, args);
    if progress.state == ProgressState::Replicate {
        let (count, limit) = (progress.inflights.slots.len(), progress.inflights.limit);
        text.push_str(&context.fill(keys::PICTURE_BELIEF_INFLIGHTS, args![count, limit]));
    }
    if progress.paused {
        let cause = pause_reason(context, progress);
        text.push_str(&context.fill(keys::PICTURE_BELIEF_PAUSED, args![cause]));
    }
    text
}
