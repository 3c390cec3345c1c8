//! The outcome of a delivered message, for every type of message and every role of its receiver.
//!
//! [`of_delivery`] follows the branches of raft's `Step`. It leaves a branch that decides
//! something, such as a vote or a rejection, to the rule for that decision.

use super::action::{Action, is_term_change};
use super::{commits, repair, vocabulary, votes};
use crate::arg::Arg::{Indexes, Localized};
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NetworkEvent};
use cluster::view::MessageView;
use i18n::keys::*;
use raft_core::MessageType::*;
use raft_core::StateType::{self, Candidate, Follower, Leader, PreCandidate};
use raft_core::{ConfState, NodeId, ProgressState, RaftEvent};

/// A message, and the call to raft that handled it.
struct Delivery<'a> {
    step: &'a StepContext<'a>,
    action: Action<'a>,
    message: &'a MessageView,
}

/// Describes what a delivered message has changed, or why it has changed nothing.
pub(super) fn of_delivery(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Delivered { message }) = event else {
        return None;
    };
    // A trace can come from an implementation that has other branches.
    if step.lab.recording().is_some() {
        return None;
    }
    let action = Action::containing(step, event);
    let delivery = Delivery { step, action, message };
    // `RawNode` returns an error for such a response, before raft looks at its term.
    let is_from_member = is_member(&step.node(message.to)?.config, message.from);
    if message.kind.is_response() && !is_from_member {
        return Some(delivery.draft(TOLD_SENDER_NOT_MEMBER));
    }
    // A forwarded request has no term.
    if (1..action.term_before(message.to)?).contains(&message.term) {
        return votes::stale_message(step, event);
    }
    let role = action.role_after(message.to)?;
    match (message.kind, role) {
        _ if action.events.iter().any(is_term_change) => None,
        (MsgApp, Follower) => delivery.of_append(event),
        (MsgHeartbeat, Follower) => delivery.of_heartbeat(),
        (MsgAppResp, Leader) if !message.reject => Some(delivery.of_acknowledgement(event)),
        (MsgHeartbeatResp, Leader) => Some(delivery.of_heartbeat_response(event)),
        (MsgVoteResp | MsgPreVoteResp, _) if action.tally().is_none() => {
            Some(delivery.ignored_as(role).reason(TOLD_ONLY_CANDIDATE_COUNTS))
        }
        (MsgAppResp | MsgHeartbeatResp, Follower | Candidate | PreCandidate) => {
            Some(delivery.ignored_as(role).reason(TOLD_ONLY_LEADER_HANDLES))
        }
        (MsgApp | MsgHeartbeat | MsgSnap | MsgTimeoutNow, Leader)
        | (MsgReadIndexResp, Leader | Candidate | PreCandidate) => {
            Some(delivery.ignored_as(role).reason(TOLD_ONLY_FOLLOWER_HANDLES))
        }
        (MsgTransferLeader | MsgReadIndex, Candidate | PreCandidate) => {
            Some(delivery.ignored_as(role))
        }
        _ => None,
    }
}

fn is_member(config: &ConfState, id: NodeId) -> bool {
    [&config.voters, &config.voters_outgoing, &config.learners].iter().any(|ids| ids.contains(&id))
}

impl Delivery<'_> {
    fn draft(&self, headline: Key) -> Draft {
        let MessageView { from, to, kind, index, commit, .. } = *self.message;
        let message = vocabulary::message_name(self.step, kind);
        let args = typed_args![node = to, from, message, index, commit];
        vocabulary::draft(self.step, headline, args).about(&[to, from]).at(&[index])
    }

    fn ignored_as(&self, role: StateType) -> Draft {
        let role = Localized(vocabulary::role_phrase(role));
        self.draft(TOLD_WRONG_ROLE).with_args(typed_args![role])
    }

    fn of_append(&self, event: &Event) -> Option<Draft> {
        let (message, node) = (self.message, self.message.to);
        if message.index < self.action.committed_before(node)? {
            return repair::old_append(self.step, event);
        }
        if self.action.has_logged(|it| matches!(it, RaftEvent::RejectedAppend { .. })) {
            return None;
        }
        let appended = self.action.events.iter().find_map(|event| match *event {
            Event::Log(LogEvent::Appended { first, last, .. }) => Some((first, last)),
            _ => None,
        });
        let (headline, (first, end)) = match (appended, message.entries) {
            (Some(range), _) => (TOLD_APPEND_EXTENDS, range),
            (None, Some(range)) => (TOLD_APPEND_KNOWN, range),
            (None, None) => (TOLD_APPEND_EMPTY, (message.index, message.index)),
        };
        let last = self.action.last_index(node)?;
        let args = typed_args![carried = Indexes(first, end), end, last];
        let draft = self.draft(headline).with_args(args).at(&[first, end, last]);
        Some(commits::with_lower_commit(
            self.step,
            draft.reason(TOLD_KEEPS_LATER),
            self.action,
            node,
        ))
    }

    fn of_heartbeat(&self) -> Option<Draft> {
        let committed = self.action.committed_before(self.message.to)?;
        let draft = self.draft(TOLD_HEARTBEAT_RESETS).with_args(typed_args![committed]);
        Some(commits::with_spared_conflict(
            self.step,
            draft.reason(TOLD_COMMIT_STAYS),
            self.message,
        ))
    }

    /// The cases are the results of `MaybeUpdate`, and the probe that finds `Match` again.
    fn of_acknowledgement(&self, event: &Event) -> Draft {
        let MessageView { from, to, .. } = *self.message;
        let Some((before, after)) = self.action.progress(event, to, from) else {
            return self.draft(TOLD_PEER_ACTIVE);
        };
        let draft = match () {
            () if before.matched < after.matched => self.draft(TOLD_MATCH_RAISED),
            () if before.state != after.state => self.draft(TOLD_PROBE_CONFIRMED),
            () => self.draft(TOLD_MATCH_UNCHANGED).reason(TOLD_NOT_COUNTED_AGAIN),
        };
        draft.with_args(typed_args![matched = before.matched])
    }

    fn of_heartbeat_response(&self, event: &Event) -> Draft {
        let MessageView { from, to, .. } = *self.message;
        let is_resumed = |it: &Event| matches!(it, Event::Log(LogEvent::Resumed { .. }));
        let sends = self.action.events.iter().any(is_resumed);
        let draft = self.draft(if sends { TOLD_PROMPTS_RETRY } else { TOLD_PEER_ACTIVE });
        let rows = self.action.progress(event, to, from);
        let (Some((row, _)), Some(last)) = (rows, self.action.last_index(to)) else {
            return draft;
        };
        let draft = draft.with_args(typed_args![matched = row.matched, last]).at(&[last]);
        match row.state {
            _ if sends => draft.reason(TOLD_ACKNOWLEDGED_ONLY).reason(TOLD_NO_RETRY_TIMER),
            ProgressState::Snapshot => draft.reason(TOLD_AWAITS_SNAPSHOT),
            ProgressState::Probe | ProgressState::Replicate => draft.reason(TOLD_NOTHING_TO_SEND),
        }
    }
}
