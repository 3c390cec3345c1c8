//! A leader's `Progress` for a follower. If there are several leaders, only one leader's is shown.
use crate::content::labels::caret_names;
use crate::content::labels::progress_state;
use crate::content::meaning::Meaning;
use crate::content::values::Value;
use crate::context::Context;
use crate::context::run::progress_of;
use crate::request::inspected::Target;
use crate::request::layers::Layer;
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

/// Returns whether to show the leader's `Progress` for a follower. A subject that names one
/// follower usually hides the others.
fn is_shown(context: &Context, follower: NodeId) -> bool {
    let subject = &context.subject;
    let is_named = subject.layers.has(Layer::Progress);
    let is_repaired = context.run.repair(follower).is_some();
    let is_other =
        context.details.is_about_subject && subject.follower.is_some_and(|it| it != follower);
    let is_wanted = match context.look.depth {
        Depth::Etcd => is_named || is_repaired || !is_other,
        Depth::Paper if context.details.hides_paper_progress => is_named && !is_other,
        Depth::Paper => true,
    };
    is_wanted && context.shows(Layer::Progress)
}

impl Progress {
    pub(super) fn new(context: &Context, leader: &NodeView, node: &NodeView) -> Option<Self> {
        if leader.id == node.id || !is_shown(context, node.id) {
            return None;
        }
        let now = progress_of(leader, node.id)?;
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
            ProgressState::Probe if context.call.is_some() => {}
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

fn words(context: &Context, leader: NodeId, now: &ProgressView) -> [Option<Value>; 4] {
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
        is_inspected: context.inspected.has(follower, target),
        ..Value::with_causes(context, leader, variable)
    };
    let [matched, next] = caret_names(context.look.depth);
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
        is_inspected: context.inspected.has(follower, Target::State),
        ..Value::with_causes(context, leader, Variable::State(follower))
    });
    let (count, limit) = (now.inflights.slots.len(), now.inflights.limit);
    let has_new_count = count != before.inflights.slots.len();
    // At a script's mark, a full window is a result of the steps that the picture sums up.
    let is_result = now.inflights.full
        && context.run.evidence.is_summary
        && !context.details.ignores_full_window;
    let is_lit = context.is_lit(follower, Target::Inflights, has_new_count || is_result);
    let is_inspected = context.inspected.has(follower, Target::Inflights);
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
fn pause_reason(context: &Context, progress: &ProgressView) -> String {
    let key = match progress.state {
        ProgressState::Probe => keys::PICTURE_PAUSED_PROBE,
        ProgressState::Replicate if progress.inflights.full => keys::PICTURE_PAUSED_FULL,
        ProgressState::Replicate => keys::PICTURE_PAUSED_REPLICATE,
        ProgressState::Snapshot => keys::PICTURE_PAUSED_SNAPSHOT,
    };
    let (limit, index) = (progress.inflights.limit, progress.pending_snapshot);
    context.fill(key, args![limit, index])
}

fn describe(context: &Context, leader: NodeId, progress: &ProgressView) -> String {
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
