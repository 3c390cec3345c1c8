//! Confirms the outcome of a message from its receiver's state before and after the step. The
//! product reads the outcome from the events instead.
use super::Oracle;
use crate::evidence::{Delivery, Effect};
use cluster::view::NodeView;
use raft_core::{MessageType, ProgressState, StateType};
use timeline::lab::Lab;

impl Oracle {
    /// Panics unless the only message of the last step has had the effect that `delivery` names.
    pub(in crate::evidence::tests) fn confirm_effect(&self, delivery: &Delivery, lab: &Lab) {
        let (message, Some(effect)) = (&delivery.message, delivery.effect) else {
            return;
        };
        let [before, after] = [self.now() - 1, self.now()].map(|at| self.node(at, message.to));
        let progress = |node: &NodeView| {
            let own = node.progress.iter().find(|it| it.follower == message.from);
            own.map(|it| (it.matched, it.next, it.state))
        };
        let matched = |node| progress(node).map(|(matched, ..)| matched);
        let log = |node: &NodeView| (node.log.last, node.log.last_term, node.log.committed);
        let is_unchanged = (before.term, before.vote, log(before), matched(before))
            == (after.term, after.vote, log(after), matched(after));
        let asks_vote = matches!(message.kind, MessageType::MsgVote | MessageType::MsgPreVote);
        let is_up_to_date =
            (message.log_term, message.index) >= (before.log.last_term, before.log.last);
        let is_binding = message.kind == MessageType::MsgVote;
        let is_true = match effect {
            Effect::OldTerm => message.term < before.term && is_unchanged,
            Effect::LeaderIsActive => asks_vote && before.lead != 0 && is_unchanged,
            Effect::StaleRejection => message.reject && progress(before) == progress(after),
            Effect::NothingNew => is_unchanged,
            Effect::BelowCommit(index) => {
                let response = lab.internals(message.to).unwrap().msgs_after_append.pop().unwrap();
                is_unchanged && (response.index, response.reject) == (index, false)
            }
            Effect::Rejected => {
                let previous = lab.entries(message.to, message.index..=message.index);
                previous.iter().all(|it| it.term != message.log_term) && log(before) == log(after)
            }
            Effect::BackedOff(index) => {
                let is_there = |(_, next, state)| next == index || state == ProgressState::Snapshot;
                message.reject && index <= message.index && progress(after).is_some_and(is_there)
            }
            Effect::NeedsSnapshot => {
                progress(after).is_some_and(|(.., state)| state == ProgressState::Snapshot)
            }
            Effect::Elected => before.role != StateType::Leader && after.role == StateType::Leader,
            Effect::VoteGranted => {
                asks_vote && is_up_to_date && (!is_binding || after.vote == message.from)
            }
            Effect::VoteDenied => {
                let is_taken = message.term <= before.term && before.vote != message.from;
                asks_vote && (!is_up_to_date || is_taken)
            }
            Effect::VoteCounted => {
                matches!(before.role, StateType::Candidate | StateType::PreCandidate)
                    && matches!(
                        message.kind,
                        MessageType::MsgVoteResp | MessageType::MsgPreVoteResp
                    )
            }
            Effect::SnapshotRestored => after.log.snapshot.0 > before.log.committed,
            Effect::Appended(first, last) => {
                (before.log.committed + 1..=before.log.last + 1).contains(&first)
                    && after.log.last == last
                    && log(before) != log(after)
            }
            Effect::Committed(index) => {
                before.log.committed < index && after.log.committed == index
            }
            Effect::MatchRaised(index) => {
                matched(before) < Some(index) && matched(after) == Some(index)
            }
            Effect::Campaigns => after.role == StateType::Candidate && after.term > message.term,
            Effect::NewTerm(term) => before.term < term && [after.term, message.term] == [term; 2],
        };
        assert!(is_true, "{delivery:?} from {before:?} to {after:?}");
    }
}
