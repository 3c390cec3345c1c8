//! Derives events from raft's decisions, and from the difference between its previous and current
//! state.
use super::decisions::{app_rejected_event, truncated_entries};
use super::views::{entry_view, is_current, progress_view};
use super::{ObservedState, Observer};
use crate::event::{Event, LogEvent, NodeEvent, TruncateReason};
use crate::view::{Durability, EntryView, ProgressView};
use raft_core::{Entry, Index, MessageType, NodeId, RaftEvent, RawNode, StateType, Storage};

impl Observer {
    /// Appends the events of an action to `events`, and remembers the node's new state.
    ///
    /// The `lines` that raft logged come first, followed by its decisions and state changes.
    /// `heartbeat_from` is the follower whose heartbeat response the action handled, if any.
    /// `durability` returns how durably an entry is stored.
    pub fn observe<S: Storage>(
        &mut self,
        raw: &RawNode<S>,
        lines: Vec<RaftEvent>,
        heartbeat_from: Option<NodeId>,
        durability: impl Fn(&Entry) -> Durability,
        events: &mut Vec<Event>,
    ) {
        let node = raw.raft().id();
        let before = self.last_state;
        let now = ObservedState::from_raw_node(raw);
        self.last_state = now;
        if now.term != before.term || now.role != before.role {
            self.rejections.clear();
        }
        self.aborted_transferee = Some(before.lead_transferee)
            .filter(|id| *id != 0 && *id != now.lead_transferee && now.role == StateType::Leader);
        let rejected = lines.iter().find_map(app_rejected_event);
        let removed = truncated_entries(raw.raft(), &lines).map(|(entries, reason)| {
            let views = entries.iter().map(|e| entry_view(e, durability(e)));
            (views.collect(), reason)
        });
        let handled = lines
            .iter()
            .find_map(|line| self.reject_handled_event(raw.raft(), line));
        for event in lines {
            events.push(Event::Node(NodeEvent::Raft { node, event }));
        }
        push_role_changes(node, before, now, events);
        events.extend(rejected);
        push_log_changes(node, before, now, removed, events);
        events.extend(handled);
        let is_resumed = |follower: &NodeId| sends_append(raw, before.outgoing, *follower);
        events.extend(heartbeat_from.filter(is_resumed).map(|follower| {
            let leader = node;
            Event::Log(LogEvent::Resumed { leader, follower })
        }));
        if now.committed > before.committed {
            events.push(Event::Log(LogEvent::Committed {
                node,
                from: before.committed,
                to: now.committed,
            }));
        }
        self.update_progress(raw, events);
    }

    /// Refreshes the `Progress` views, and emits an event for each one that changed. There are no
    /// events if the set of members changed, or if the views are cleared because the node is not
    /// the leader.
    pub(super) fn update_progress<S: Storage>(
        &mut self,
        raw: &RawNode<S>,
        events: &mut Vec<Event>,
    ) {
        let raft = raw.raft();
        if raft.state() != StateType::Leader {
            self.progress.clear();
            return;
        }
        let followers = raft.trk().progress();
        let rejections = |id| self.rejections.get(&id).copied().unwrap_or(0);
        let view = |(id, progress)| progress_view(id, progress, rejections(id));
        let members = self.progress.iter().map(|seen| seen.follower);
        if !members.eq(followers.iter().map(|(id, _)| id)) {
            self.progress = followers.iter().map(view).collect();
            return;
        }
        for (seen, (id, progress)) in self.progress.iter_mut().zip(followers.iter()) {
            if is_current(seen, progress, rejections(id)) {
                // It rises with heartbeats, which would otherwise all have an event.
                seen.sent_commit = progress.sent_commit;
            } else {
                let after = view((id, progress));
                let before: ProgressView = std::mem::replace(seen, after.clone());
                events.push(Event::Log(LogEvent::ProgressChanged {
                    leader: raft.id(),
                    follower: id,
                    before,
                    after,
                }));
            }
        }
    }
}

/// Emits events for changes of the term, the role and the vote.
fn push_role_changes(
    node: NodeId,
    before: ObservedState,
    now: ObservedState,
    events: &mut Vec<Event>,
) {
    let term = now.term;
    if term > before.term {
        events.push(Event::Node(NodeEvent::TermChanged {
            node,
            from: before.term,
            to: term,
        }));
    }
    // A candidate whose election timer expires again starts an election in a new term.
    let campaigns_again = now.role == StateType::Candidate && term != before.term;
    if now.role != before.role || campaigns_again {
        events.push(Event::Node(NodeEvent::RoleChanged {
            node,
            term,
            from: before.role,
            to: now.role,
        }));
    }
    let cast = now.vote != 0 && (now.vote, term) != (before.vote, before.term);
    if cast {
        events.push(Event::Node(NodeEvent::VoteCast {
            node,
            term,
            candidate: now.vote,
        }));
    }
}

/// Returns whether raft queued an append or a snapshot for `follower`, ignoring the first `skipped`
/// outgoing messages.
fn sends_append<S: Storage>(raw: &RawNode<S>, skipped: usize, follower: NodeId) -> bool {
    let new = raw.raft().outgoing().iter().skip(skipped);
    new.filter(|message| message.to == follower)
        .any(|message| matches!(message.msg_type, MessageType::MsgApp | MessageType::MsgSnap))
}

/// Emits events for truncated and appended entries.
fn push_log_changes(
    node: NodeId,
    before: ObservedState,
    now: ObservedState,
    removed: Option<(Vec<EntryView>, TruncateReason)>,
    events: &mut Vec<Event>,
) {
    let mut kept: Index = before.last;
    if let Some((removed, reason)) = removed {
        kept = match reason {
            TruncateReason::Snapshot { index, .. } => index,
            _ => removed.first().map_or(kept, |entry| entry.index - 1),
        };
        if !removed.is_empty() {
            events.push(Event::Log(LogEvent::Truncated {
                node,
                removed,
                reason,
            }));
        }
    }
    if now.last > kept {
        events.push(Event::Log(LogEvent::Appended {
            node,
            first: kept + 1,
            last: now.last,
        }));
    }
}
