//! The condition that decided a change, for changes whose report does not give it with its values.

use super::subject::follower_of;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::headline::action::Action;
use crate::headline::{replication, restarts, vocabulary, votes};
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, MachineEvent, NodeEvent, StateAtCrash};
use cluster::view::{MessageView, NodeView};
use i18n::keys::*;
use raft_core::{Index, MessageType, NodeId, ProgressState, RaftEvent, StateType};
use status::voters;
use timeline::Variable;
use timeline::lab::Lab;

/// One node before and after a step, and the action in which it changed.
struct Change<'a> {
    step: &'a StepContext<'a>,
    action: Action<'a>,
    before: &'a NodeView,
    after: &'a NodeView,
}

/// Drafts the condition under which `event` gave a variable of `node` its value.
pub(super) fn draft(
    step: &StepContext,
    before: &Lab,
    event: &Event,
    node: NodeId,
    variable: Variable,
) -> Option<Draft> {
    let nodes = before.is_interactive().then(|| before.node_summaries())?;
    let change = Change {
        step,
        action: Action::containing(step, event),
        before: nodes.iter().find(|it| it.id == node)?,
        after: step.node(node)?,
    };
    match (event, variable) {
        (Event::Machine(MachineEvent::Crashed { was, .. }), _) => change.of_crash(was, variable),
        (Event::Machine(MachineEvent::Restarted { .. }), _) => change.of_restart(variable),
        (Event::Machine(_), _) => None,
        // A resumed node handles its whole inbox, so the two states do not show what one call saw.
        _ if change.before.paused => None,
        (_, Variable::Role | Variable::Term) => change.of_role_or_term(),
        (_, Variable::Committed) => change.of_commit(),
        (_, Variable::Applied | Variable::LastApplied) => change.of_apply(event, variable),
        (Event::Log(LogEvent::Appended { .. }), Variable::Entry(_)) => change.of_append(),
        _ => change.of_progress(event, variable),
    }
}

impl Change<'_> {
    /// Starts a draft whose sentences can name the node and the fields of the view.
    fn draft(&self, sentence: Key) -> Draft {
        vocabulary::draft(self.step, sentence, typed_args![node = self.after.id])
    }

    fn message(&self) -> Option<&MessageView> {
        self.action.message_to(self.after.id)
    }

    /// Starts a draft whose sentences can also name the message that the node handled.
    fn draft_about(&self, message: &MessageView, sentence: Key) -> Draft {
        self.draft(sentence).with_args(typed_args![
            from = message.from,
            message = vocabulary::message_name(self.step, message.kind),
            term = message.term,
            index = message.index,
            theirs = message.log_term
        ])
    }

    fn of_crash(&self, was: &StateAtCrash, variable: Variable) -> Option<Draft> {
        let disk = self.after;
        Some(match variable {
            Variable::Term => self
                .draft(TOLD_TERM_NOT_SYNCED)
                .with_args(typed_args![earlier_term = was.term, term = disk.term]),
            Variable::Committed => self
                .draft(TOLD_COMMIT_NOT_SYNCED)
                .with_args(typed_args![old_commit = was.commit, commit = disk.log.committed])
                .reason(crate::headline::machines::why_commit_is_lost(self.step, disk, was)),
            Variable::Applied | Variable::LastApplied => self.draft(TOLD_STATE_IN_MEMORY),
            Variable::Role | Variable::Entry(_) => return None,
            _ => self.draft(TOLD_PROGRESS_IN_MEMORY),
        })
    }

    fn of_restart(&self, variable: Variable) -> Option<Draft> {
        let node = self.after;
        if restarts::has_bootstrapped(self.step, node) {
            let is_effect =
                matches!(variable, Variable::Term | Variable::Committed | Variable::Entry(_));
            let draft =
                self.draft(TOLD_BOOTSTRAPS_WHY).with_args(typed_args![last = node.log.last]);
            return is_effect.then_some(draft);
        }
        let snapshot = self.step.lab.cluster()?.replay(node.id)?.snapshot.index;
        let draft = |sentence| {
            let args = typed_args![term = node.term, commit = node.log.committed, snapshot];
            self.draft(sentence).with_args(args)
        };
        Some(match variable {
            Variable::Role if voters(node).contains(&node.id) => draft(TOLD_ROLE_NOT_STORED),
            Variable::Term => draft(TOLD_READS_TERM),
            Variable::Committed => {
                restarts::with_commit_at_crash(self.step, draft(TOLD_COMMIT_FORGOTTEN), node)
                    .fall_back_to(TOLD_READS_COMMIT)
            }
            Variable::Entry(index) if index > snapshot => {
                let theirs = self.step.term_at(node.id, index)?;
                draft(TOLD_READS_ENTRY).with_args(typed_args![index, theirs])
            }
            Variable::Applied | Variable::LastApplied if snapshot == 0 => draft(TOLD_STARTS_EMPTY),
            Variable::Applied | Variable::LastApplied | Variable::Entry(_) => {
                draft(TOLD_RESTART_SNAPSHOT)
            }
            _ => return None,
        })
    }

    fn of_role_or_term(&self) -> Option<Draft> {
        let (before, after) = (self.before, self.after);
        if after.role == StateType::Leader && before.role == StateType::Candidate {
            return self.of_victory();
        }
        if self.action.has_logged(|it| matches!(it, RaftEvent::SteppedDown { .. })) {
            return self.of_inactive_quorum();
        }
        if self.action.is_tick_of(after.id) {
            return Some(self.draft(TOLD_TIMER_EXPIRED).with_args(typed_args![
                elapsed = before.timers.election_elapsed + 1,
                timeout = before.timers.randomized_election_timeout
            ]));
        }
        let message = self.message()?;
        if (after.role, after.term) != (StateType::Follower, message.term) {
            return None;
        }
        let draft =
            |key| self.draft_about(message, key).with_args(typed_args![earlier_term = before.term]);
        if before.term < after.term {
            Some(draft(TOLD_LATER_TERM))
        } else {
            let follows = before.role != StateType::Follower && votes::is_from_leader(message.kind);
            follows.then(|| draft(TOLD_OWN_TERM_MESSAGE))
        }
    }

    fn of_victory(&self) -> Option<Draft> {
        // A candidate's own vote needs no message.
        let last = self.message().map_or(self.after.id, |it| it.from);
        let has_voted = |id: &NodeId| *id == last || self.before.votes.contains(&(*id, true));
        let electors = Vec::from_iter(voters(self.after).into_iter().filter(has_voted));
        let count = self.step.count_voters(self.after, &electors);
        count.is_quorum.then(|| {
            let draft = self.draft(TOLD_VOTES_REACH_QUORUM).with_count(count);
            draft.with_args(typed_args![holders = electors])
        })
    }

    fn of_inactive_quorum(&self) -> Option<Draft> {
        let rows = &self.before.progress;
        let is_active = |id: &NodeId| rows.iter().any(|it| it.follower == *id && it.recent_active);
        let (active, silent): (Vec<_>, Vec<_>) =
            voters(self.before).into_iter().partition(is_active);
        let count = self.step.count_voters(self.before, &active);
        (!count.is_quorum && !silent.is_empty()).then(|| {
            let draft = self.draft(TOLD_QUORUM_INACTIVE).with_count(count);
            draft.with_args(typed_args![missing = silent])
        })
    }

    fn of_commit(&self) -> Option<Draft> {
        let (old, last) = (self.before.log.committed, self.after.log.committed);
        if self.action.has_logged(|it| matches!(it, RaftEvent::RestoredSnapshot { .. })) {
            let draft = self.draft(TOLD_SNAPSHOT_COMMITS);
            return Some(
                self.with_compaction(draft.with_args(typed_args![old_index = old, last]), old),
            );
        }
        let mut holders = replication::acknowledgers(self.after, last);
        holders.retain(|id| voters(self.after).contains(id));
        let count = self.step.count_voters(self.after, &holders);
        count.is_quorum.then(|| {
            let draft = self.draft(TOLD_MATCH_REACHES_QUORUM).with_count(count);
            draft.with_args(typed_args![holders, last])
        })
    }

    fn of_apply(&self, event: &Event, variable: Variable) -> Option<Draft> {
        let (before, after) = (self.before.log, self.after.log);
        let (old, last) = match variable {
            Variable::Applied => (before.applied, after.applied),
            _ => (before.machine, after.machine),
        };
        if variable == Variable::Applied && self.after.host.is_server() && after.machine < last {
            let draft = self.draft(TOLD_APPLIED_AHEAD_WHY);
            return Some(draft.with_args(typed_args![machine = after.machine]));
        }
        let is_snapshot = match variable {
            // A node compacts only what it has applied, so a later start is a leader's snapshot.
            Variable::Applied => before.snapshot.0 == last,
            _ => !matches!(event, Event::Log(LogEvent::Applied { .. })),
        };
        let args = typed_args![old_index = old, last, commit = after.committed];
        Some(match variable {
            _ if is_snapshot => {
                self.with_compaction(self.draft(TOLD_SNAPSHOT_APPLIES).with_args(args), old)
            }
            Variable::Applied => self.draft(TOLD_STATE_MACHINE_DONE).with_args(args),
            _ => self.draft(TOLD_APPLY_DUE).with_args(args),
        })
    }

    /// Adds that the node's leader has compacted the entry after `index`, if it has.
    fn with_compaction(&self, draft: Draft, index: Index) -> Draft {
        let Some(leader) = self.step.node(self.after.lead) else {
            return draft;
        };
        draft
            .with_args(typed_args![leader = leader.id, first = leader.log.first])
            .reason_if(index + 1 < leader.log.first, TOLD_LEADER_COMPACTED)
    }

    fn of_append(&self) -> Option<Draft> {
        let is_own_choice = |line: &RaftEvent| {
            matches!(
                line,
                RaftEvent::AutoLeave { .. }
                    | RaftEvent::BecameLeader { .. }
                    | RaftEvent::IgnoringConfChange(_)
            )
        };
        match self.message().filter(|it| it.kind == MessageType::MsgApp) {
            Some(append) if append.index == 0 => Some(self.draft_about(append, TOLD_NO_PREVIOUS)),
            Some(append) => Some(self.draft_about(append, TOLD_PREVIOUS_MATCHES)),
            // The report says why the leader appends an entry that no client has proposed.
            None if self.action.has_logged(is_own_choice) => None,
            None => {
                let draft = self.draft(TOLD_LEADER_SETS_TERM);
                Some(draft.with_args(typed_args![term = self.after.term]))
            }
        }
    }

    fn of_progress(&self, event: &Event, variable: Variable) -> Option<Draft> {
        let follower = follower_of(variable)?;
        let Some(row) = self.step.progress(self.after.id, follower) else {
            let has_stepped_down = self.after.role != StateType::Leader;
            return has_stepped_down.then(|| self.draft(TOLD_PROGRESS_IN_MEMORY));
        };
        let sentence = match (event, variable) {
            _ if follower == self.after.id => return None,
            (Event::Node(NodeEvent::RoleChanged { .. }), _) => TOLD_PROGRESS_STARTS,
            (Event::Log(LogEvent::ProgressChanged { .. }), Variable::Match(_))
                if self.message().is_some() =>
            {
                TOLD_ACKNOWLEDGES
            }
            (Event::Log(LogEvent::ProgressChanged { before, .. }), Variable::Next(_))
                if before.next < row.next && row.state == ProgressState::Replicate =>
            {
                if row.next == row.matched + 1 {
                    TOLD_NEXT_FOLLOWS_MATCH
                } else {
                    TOLD_NEXT_PASSES_QUEUED
                }
            }
            _ => return None,
        };
        Some(self.draft(sentence).with_args(typed_args![
            peer = follower,
            matched = row.matched,
            next = row.next,
            last = row.next - 1
        ]))
    }
}
