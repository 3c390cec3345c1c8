//! Derives from the recorded calls where a `Progress` pauses, resumes or changes its state. The
//! narration is written from events, so this does not depend on anything that it uses.

use crate::audit::Report;
use narration::{Key, keys};
use raft_core::NodeId;
use raft_core::calls::{Call, NoteKind, Value};

const PAUSES: &[Key] = &[
    keys::TOLD_PROBE_PAUSES,
    keys::TOLD_PROBE_PAUSES_AGAIN,
    keys::TOLD_WINDOW_BYTES,
    keys::TOLD_WINDOW,
    keys::TOLD_PAUSED_PROBING,
    keys::TOLD_PAUSED_FULL,
    keys::TOLD_SNAPSHOT_ARRIVED_WHY,
    keys::TOLD_SNAPSHOT_LOST_WHY,
];

/// Entering Replicate says that the leader no longer waits.
const RESUMPTIONS: &[Key] = &[keys::TOLD_RESUMES, keys::TOLD_REPLICATES];

const ENTERS_PROBE: &[Key] = &[
    keys::TOLD_ENTERS_PROBE,
    keys::TOLD_FIRST_ENTERS_PROBE,
    keys::TOLD_SNAPSHOT_ACKNOWLEDGED,
    keys::TOLD_SNAPSHOT_ARRIVED_WHY,
    keys::TOLD_SNAPSHOT_LOST_WHY,
    keys::TOLD_UNREACHABLE_WHY,
];

const ENTERS_REPLICATE: &[Key] = &[keys::TOLD_SNAPSHOT_ACKNOWLEDGED, keys::TOLD_REPLICATES];

/// Something that a leader did to the `Progress` of a follower.
pub(crate) struct Decision {
    follower: NodeId,
    /// The sentences that can report it.
    any_of: &'static [Key],
}

impl Decision {
    /// Returns what is missing if none of `reports` reports the decision.
    pub(crate) fn fault(&self, reports: &[Report]) -> Option<String> {
        let name = format!("n{}", self.follower);
        let is_reported = |report: &Report| {
            let followers = ["node", "probed", "full"];
            let mut args = report.args.iter().filter(|it| followers.contains(&it.0));
            let is_named = args.any(|(_, text)| text.split(", ").any(|it| it == name));
            // A new leader does the same to every follower.
            let is_first_probe =
                self.any_of == PAUSES && report.sentences.contains(&keys::TOLD_STARTS_PROBING);
            is_first_probe || is_named && report.sentences.iter().any(|it| self.any_of.contains(it))
        };
        (!reports.iter().any(is_reported)).then(|| format!("Unreported: {:?}", self.any_of[0]))
    }
}

/// Returns the decisions in the calls of one step. A resumption counts only if it lasts until the
/// end of its call to raft, and a backoff has only its changes of state.
pub(crate) fn decisions(calls: &[Call]) -> Vec<Decision> {
    let (mut decisions, mut stack) = (Vec::<Decision>::new(), Vec::new());
    let mut start = 0;
    for call in calls {
        stack.truncate(call.depth);
        if call.function.etcd == "stepLeader" {
            start = decisions.len();
        }
        stack.push(call);
        let state_change = match call.function.etcd {
            "BecomeProbe" => Some(ENTERS_PROBE),
            "BecomeReplicate" => Some(ENTERS_REPLICATE),
            "BecomeSnapshot" => Some(&[keys::TOLD_ENTERS_SNAPSHOT][..]),
            _ => None,
        };
        for any_of in state_change.into_iter().chain(flag_changes(call)) {
            let (leader, follower) = (call.node, stack.iter().rev().find_map(|it| peer(it)));
            let Some(follower) = follower.filter(|follower| *follower != leader) else {
                continue;
            };
            if any_of != RESUMPTIONS {
                let is_undone =
                    |it: &mut Decision| (it.follower, it.any_of) == (follower, RESUMPTIONS);
                let was_paused = decisions.extract_if(start.., is_undone).count() > 0;
                if was_paused && any_of == PAUSES {
                    continue;
                }
            }
            if Some(any_of) == state_change
                || !stack.iter().any(|it| handles_rejection_of(it, follower))
            {
                decisions.push(Decision { follower, any_of });
            }
        }
    }
    decisions
}

fn handles_rejection_of(call: &Call, follower: NodeId) -> bool {
    call.function.etcd == "stepLeader"
        && matches!(call.arguments().next(), Some(Value::Message(m)) if m.reject && m.from == follower)
}

/// Iterates over the changes of `MsgAppFlowPaused` in a call, except the reset by a new state.
fn flag_changes(call: &Call) -> impl Iterator<Item = &'static [Key]> {
    call.notes.windows(2).filter_map(|pair| {
        let is_flag = pair[0].kind == NoteKind::Before
            && call.function.etcd != "ResetState"
            && call.target(&pair[0])?.ends_with("msg_app_flow_paused");
        match (&pair[0].value, &pair[1].value) {
            (Value::Bool(false), Value::Bool(true)) if is_flag => Some(PAUSES),
            (Value::Bool(true), Value::Bool(false)) if is_flag => Some(RESUMPTIONS),
            _ => None,
        }
    })
}

/// Returns the follower that a call sends to, or whose message it handles.
fn peer(call: &Call) -> Option<NodeId> {
    match (call.function.etcd, call.arguments().next()?) {
        ("maybeSendAppend", to) => to.number(),
        ("stepLeader", Value::Message(message)) => Some(message.from),
        _ => None,
    }
}
