//! Checks for the sentences about a node that decides on a vote or learns of another term.

use super::{ASSERTS_NOTHING, Checks, Judge, is_leader};
use cluster::event::NodeEvent;
use cluster::input::{Input, NodeInput};
use cluster::view::MessageView;
use i18n::keys::*;
use narration::format::{self, Depth};
use raft_core::{MessageType, RaftEvent, Rule, Term, VoteRequest};

impl Judge<'_> {
    /// Returns whether `message` is a name for this type of message in either view.
    pub(super) fn names_message(&self, kind: MessageType) -> bool {
        let name = self.text("message");
        let paper_name = match kind {
            MessageType::MsgPreVote => "PreVote",
            MessageType::MsgProp => "forwarded proposal",
            MessageType::MsgReadIndex => "forwarded read",
            MessageType::MsgHeartbeat => "heartbeat",
            MessageType::MsgTimeoutNow => "TimeoutNow",
            kind if kind.is_response() => "response",
            _ => "message",
        };
        name == paper_name
            || Depth::ALL.into_iter().any(|depth| format::message(depth, kind) == name)
    }

    /// Returns whether `node` decided on a request of `from`, with values that its state and the
    /// request confirm, and whether the decision satisfies `test`.
    fn decided(&self, test: impl Fn(&RaftEvent, &VoteRequest) -> bool) -> bool {
        let voter = self.before("node");
        let is_confirmed = |request: &VoteRequest| {
            let (own, theirs) = (request.last, request.candidate_last);
            let sent = (request.msg_type, self.number("term"), theirs.index, theirs.term);
            (request.id, request.from) == (voter.id, self.id("from"))
                && self.delivered("from", "node", |m| (m.kind, m.term, m.index, m.log_term) == sent)
                && self.names_ballot(request.msg_type)
                && [own.index, own.term, theirs.index, theirs.term]
                    == ["own_index", "own", "their_index", "theirs"].map(|name| self.number(name))
                && self
                    .state_confirms((own.index, own.term) == (voter.log.last, voter.log.last_term))
        };
        logged!(self, line @ (RaftEvent::CastVote(request) | RaftEvent::RejectedVote(request)
            | RaftEvent::LeaseNotExpired { request, .. })
            if is_confirmed(request) && test(line, request))
    }

    fn granted(&self, kind: MessageType) -> bool {
        self.decided(|line, request| {
            matches!(line, RaftEvent::CastVote(_)) && request.msg_type == kind
        })
    }

    fn denied(&self, test: impl Fn(&VoteRequest) -> bool) -> bool {
        self.decided(|line, request| matches!(line, RaftEvent::RejectedVote(_)) && test(request))
    }

    /// Returns whether the `text` of a vote speaks of the candidate's log, although that log no
    /// longer ends where the request says. This reads the words, so it also judges a rewording.
    pub(crate) fn misstates_candidates_log(&self, text: &str) -> bool {
        if self.optional_text("their_index").is_none() {
            return false;
        }
        let (name, log) = (self.text("from"), self.node("from").log);
        let has_changed =
            (log.last, log.last_term) != (self.number("their_index"), self.number("theirs"));
        let cites_request =
            text.contains(&format!("{name}’s request")) && !text.contains(&format!("{name}’s log"));
        has_changed && text.contains(" log") && !cites_request
    }

    fn candidate_is_behind(&self) -> bool {
        (self.number("theirs"), self.number("their_index"))
            < (self.number("own"), self.number("own_index"))
    }

    /// Returns whether the voter had voted for `other` in the term of the request.
    fn had_voted(&self) -> bool {
        let (voter, vote) = (self.before("node"), (self.number("term"), self.id("other")));
        vote.1 != 0
            && vote.1 != self.id("from")
            && self.decided(|_, request| (request.term, request.vote) == vote)
            && self.state_confirms((voter.term, voter.vote) == vote)
    }

    /// Returns whether etcd's `canVote` holds, so that only the logs can be a reason to deny.
    fn can_vote(&self, request: &VoteRequest) -> bool {
        let voter = self.before("node");
        let is_free = request.vote == 0
            && self.state_confirms(voter.lead == 0 || voter.term < self.number("term"));
        is_free
            || request.vote == request.from
            || self.number("term") > request.term
            || !self.rule_holds(Rule::OneVotePerTerm)
    }

    /// Returns whether `from` sent a message in `term` that satisfies `test`, and `to` is now in
    /// that term.
    pub(super) fn learns_term(
        &self,
        to: &str,
        from: &str,
        test: impl Fn(&MessageView) -> bool,
    ) -> bool {
        let term: Term = self.number("term");
        self.delivered(from, to, |m| m.term == term && test(m))
            && self.state_confirms(self.node(to).term == term)
    }
}

pub(super) fn is_from_leader(message: &MessageView) -> bool {
    matches!(message.kind, MessageType::MsgApp | MessageType::MsgHeartbeat | MessageType::MsgSnap)
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_VOTES, TOLD_VOTES_AGAIN], |j| {
        let voter = j.node("node");
        // The report about a trace has no values of the request, so only the vote is compared.
        let is_granted = match j.optional_text("ballot") {
            Some(_) => j.granted(MessageType::MsgVote),
            None => happened!(j, Node(NodeEvent::VoteCast { node, term, candidate })
                if (*node, *term, *candidate) == (voter.id, j.number("term"), j.id("from"))),
        };
        is_granted && j.state_confirms((voter.term, voter.vote) == (j.number("term"), j.id("from")))
    }),
    (&[TOLD_VOTES_AGAIN], |j| j.state_confirms(j.before("node").vote == j.id("from"))),
    (&[TOLD_WOULD_VOTE, TOLD_WOULD_VOTE_WHY], |j| {
        let state = |node: &cluster::view::NodeView| (node.term, node.vote);
        j.granted(MessageType::MsgPreVote)
            && j.state_confirms(state(j.before("node")) == state(j.node("node")))
    }),
    (&[TOLD_VOTES_WHY], |j| !j.candidate_is_behind()),
    (&[TOLD_EQUALLY_UP_TO_DATE], |j| {
        !j.candidate_is_behind()
            && (j.number("theirs"), j.number("their_index"))
                == (j.number("own"), j.number("own_index"))
    }),
    (&[TOLD_VOTES_UNCHECKED_WHY], |j| j.candidate_is_behind() && !j.rule_holds(Rule::UpToDateVote)),
    (&[TOLD_VOTES_TWICE_WHY], |j| j.had_voted() && !j.rule_holds(Rule::OneVotePerTerm)),
    (&[TOLD_OLD_TERM], |j| {
        j.denied(|request| request.term == j.number("current"))
            && j.number("term") < j.number("current")
    }),
    (&[TOLD_REFUSES_VOTED, TOLD_REFUSES_SELF], |j| {
        j.denied(|_| true) && j.had_voted() && j.rule_holds(Rule::OneVotePerTerm)
    }),
    (&[TOLD_REFUSES_SELF], |j| j.id("other") == j.id("node")),
    (&[TOLD_REFUSES_LEADER], |j| {
        let voter = j.before("node");
        j.denied(|request| request.term == j.number("term"))
            && j.state_confirms(voter.lead != 0 && voter.term == j.number("term"))
    }),
    (&[TOLD_REFUSES_EMPTY, TOLD_REFUSES_TERM, TOLD_REFUSES_SHORT], |j| {
        j.denied(|request| j.can_vote(request))
            && j.candidate_is_behind()
            && j.rule_holds(Rule::UpToDateVote)
    }),
    (&[TOLD_REFUSES_EMPTY], |j| j.number("their_index") == 0),
    (&[TOLD_REFUSES_TERM], |j| (1..j.number("own")).contains(&j.number("theirs"))),
    (&[TOLD_REFUSES_SHORT], |j| j.number("theirs") == j.number("own")),
    (&[TOLD_IGNORES, TOLD_IGNORES_LEADS, TOLD_REFUSES, TOLD_IGNORES_WHY], |j| {
        j.decided(|line, request| {
            matches!(line, RaftEvent::LeaseNotExpired { remaining, .. }
                if *remaining == j.number("remaining"))
                && j.names_message(request.msg_type)
        })
    }),
    (&[TOLD_IGNORES], |j| {
        j.id("leader") > 0 && j.state_confirms(j.node("node").lead == j.id("leader"))
    }),
    (&[TOLD_IGNORES_LEADS], |j| j.state_confirms(is_leader(j.node("node")))),
    (&[TOLD_CANDIDATE_UNKNOWN], |j| {
        crate::oracle::voters(&j.history("node").config, |id| id == j.id("from")).is_empty()
    }),
    (&[TOLD_STALE_TERM], |j| {
        j.delivered("from", "node", |m| m.term == j.number("term") && j.names_message(m.kind))
            && j.number("term") < j.number("current")
            && j.state_confirms(j.node("node").term == j.number("current"))
    }),
    (&[TOLD_STALE_TERM_RESPONDS], |j| {
        j.oracle.lab.internals(j.id("node")).is_some_and(|node| {
            let mut responses = node.msgs_after_append.iter();
            responses.any(|m| (m.kind, m.to) == (MessageType::MsgAppResp, j.id("from")))
        })
    }),
    (&[TOLD_FOLLOWS], |j| {
        j.learns_term("node", "leader", is_from_leader)
            && j.state_confirms(j.node("node").lead == j.id("leader"))
    }),
    (&[TOLD_FOLLOWS_AFTER_FORGETTING], |j| {
        let forget = Input::Node(j.id("node"), NodeInput::ForgetLeader);
        j.oracle.has_applied(&forget)
            && j.before("node").lead == 0
            && j.delivered("leader", "node", |m| j.names_message(m.kind))
    }),
    (&[TOLD_NEW_TERM], |j| {
        let change = (j.id("node"), j.number("old"), j.number("term"));
        j.learns_term("node", "from", |m| j.names_message(m.kind))
            && happened!(j, Node(NodeEvent::TermChanged { node, from, to })
                if (*node, *from, *to) == change)
    }),
    (&[TOLD_FOLLOWS_WHY], |j| {
        use raft_core::StateType::{Candidate, PreCandidate};
        happened!(j, Node(NodeEvent::RoleChanged { from: Candidate | PreCandidate, .. }))
    }),
    (&[TOLD_REFUSES_VOTED_WHY, TOLD_REFUSES_WHY, TOLD_VOTES_PERSISTED], ASSERTS_NOTHING),
];
