//! Finds the nodes that have voted, stored an entry, confirmed a leader or are running.
use super::count::{Count, Decision, Outcome, Part};
use super::{Content, Found, Interval, Kind};
use crate::first_where;
use cluster::view::{Durability, NodeView};
use raft_core::{ConfState, EntryId, Index, MessageType, NodeId, Term};
use sorting::SortWithKey;
use timeline::journal::{Commit, Fact, Note, Topic};
use timeline::lab::Lab;
use timeline::{Chronicle, Span};

/// A count, and the position of the latest step that has changed it.
type Dated = (usize, Count);

/// The notes of one election or one round of heartbeats.
struct Round<'a> {
    start: &'a Note,
    /// The later notes, newest first.
    notes: Vec<&'a Note>,
}

impl<'a> Round<'a> {
    /// Returns the first round in `notes`, which are newest first.
    fn latest(notes: &mut impl Iterator<Item = &'a Note>) -> Option<Self> {
        let mut later = Vec::new();
        for note in notes {
            if note.fact.starts_round() {
                return Some(Round { start: note, notes: later });
            }
            later.push(note);
        }
        None
    }

    fn changed_at(&self) -> usize {
        self.notes.first().unwrap_or(&self.start).position
    }

    fn facts(&self) -> impl DoubleEndedIterator<Item = &'a Fact> {
        self.notes.iter().map(|note| &note.fact)
    }

    /// Returns a voter's part. Raft counts only its first response.
    fn part(&self, voter: NodeId) -> Part {
        let counted = self.facts().rev().find_map(|fact| match *fact {
            Fact::Counted { node, is_granted } if node == voter => Some(is_granted),
            _ => None,
        });
        let sent = self.facts().rev().find_map(|fact| match *fact {
            Fact::Responded { node, is_granted } if node == voter => Some(is_granted),
            _ => None,
        });
        match (counted, sent) {
            (Some(true), _) => Part::Counted,
            (None, Some(true)) => Part::Unreported,
            (Some(false), _) | (None, Some(false)) => Part::Denied,
            (None, None) => Part::Missing,
        }
    }

    fn election(&self, lab: &Lab, candidate: NodeId) -> Option<Dated> {
        let Fact::Campaigned { term, is_pre_vote, ref config } = self.start.fact else {
            return None;
        };
        let outcome = self.facts().find_map(|fact| match fact {
            Fact::ElectionEnded { is_won: true } => Some(Outcome::Reached),
            Fact::ElectionEnded { is_won: false } => Some(Outcome::Failed),
            _ => None,
        });
        let outcome = outcome.unwrap_or(Outcome::Open);
        // A candidate counts its own vote only once that vote is durable.
        let part = |voter| match self.part(voter) {
            Part::Missing if voter == candidate && outcome == Outcome::Open => Part::Unreported,
            Part::Missing => queued_vote(lab, voter, candidate, term, is_pre_vote),
            part => part,
        };
        let decision = Decision::Election { candidate, term, is_pre_vote };
        Some((self.changed_at(), Count::new(decision, config, lab.rules(), outcome, part)?))
    }

    /// Returns the part of each voter. A leader counts itself without a message.
    fn parts_counting_leader(&self, leader: NodeId) -> impl Fn(NodeId) -> Part {
        move |voter| if voter == leader { Part::Counted } else { self.part(voter) }
    }
}

impl Interval<'_> {
    fn count(
        self,
        decision: Decision,
        config: &ConfState,
        outcome: Outcome,
        part: impl Fn(NodeId) -> Part,
    ) -> Option<Count> {
        Count::new(decision, config, self.run.lab().rules(), outcome, part)
    }

    /// Keeps the counts that reach into the interval, as one kind of evidence.
    fn found(self, kind: Kind, mut counts: Vec<Dated>) -> Option<Found> {
        counts.retain(|(at, count)| *at > self.since || count.outcome == Outcome::Open);
        Some(Found {
            kind,
            changed_at: counts.iter().map(|(at, _)| *at).max()?,
            content: Content::Counts(counts.into_iter().map(|(_, count)| count).collect()),
        })
    }

    fn latest_election(self, candidate: NodeId) -> Option<Dated> {
        Round::latest(&mut self.past(Topic::Election(candidate)))?
            .election(self.run.lab(), candidate)
    }

    /// Returns the latest election of a candidate, unless it is for a different term.
    pub(super) fn votes_for(self, candidate: NodeId, term: Option<Term>) -> Option<Found> {
        let election = self.latest_election(candidate)?;
        let (_, own_term) = election.1.decision.owner()?;
        if term.is_some_and(|term| term != own_term) {
            return None;
        }
        Interval { since: 0, ..self }.found(Kind::Votes, vec![election])
    }

    /// Returns the election in progress that has changed last.
    pub(super) fn open_votes(self) -> Option<Found> {
        let elections = self.nodes.iter().filter_map(|node| self.latest_election(node.id));
        let open = elections.filter(|(_, count)| count.outcome == Outcome::Open);
        self.found(Kind::Votes, vec![open.max_by_key(|(at, _)| *at)?])
    }

    /// Returns the election that has changed last, with a count for each of its candidates.
    pub(super) fn votes(self) -> Option<Found> {
        let latest = |node: &NodeView| self.latest_election(node.id);
        let mut counts = Vec::from_iter(self.nodes.iter().filter_map(latest));
        let race = |(_, count): &Dated| match count.decision {
            Decision::Election { term, is_pre_vote, .. } => Some((term, is_pre_vote)),
            _ => None,
        };
        let reaches = |(at, count): &&Dated| *at > self.since || count.outcome == Outcome::Open;
        let shown = counts.iter().filter(reaches).max_by_key(|it| (it.0, race(it))).map(race)?;
        counts.retain(|it| race(it) == shown);
        // With a rule off, an election can have two winners. The later one is the news.
        if counts.iter().filter(|(_, count)| count.outcome == Outcome::Reached).count() > 1 {
            counts.sort_with_key(|(at, _)| std::cmp::Reverse(*at));
        }
        // A rival that has lost earlier still explains where the other votes went.
        Interval { since: 0, ..self }.found(Kind::Votes, counts)
    }

    /// Returns the latest read of each leader, or else a quorum check that has failed later.
    pub(super) fn confirmations(self) -> Option<Found> {
        let latest = |node: &NodeView| {
            let counts = self.read(node).into_iter().chain(self.failed_check(node.id));
            counts.max_by_key(|(at, _)| *at)
        };
        let mut counts = Vec::from_iter(self.nodes.iter().filter_map(latest));
        counts.sort_with_key(|(at, _)| std::cmp::Reverse(*at));
        self.found(Kind::Confirmed, counts)
    }

    fn read(self, leader: &NodeView) -> Option<Dated> {
        let round = Round::latest(&mut self.past(Topic::Read(leader.id)))?;
        let Fact::ReadStarted { term, index, .. } = round.start.fact else {
            return None;
        };
        let confirmed = round.facts().find_map(|fact| match fact {
            Fact::ReadConfirmed { config } => Some(&**config),
            _ => None,
        });
        let (config, outcome) = match confirmed {
            Some(config) => (config, Outcome::Reached),
            None if self.leads(leader.id, term) => (&leader.config, Outcome::Open),
            // A leader that steps down discards its reads.
            None => return None,
        };
        let decision = Decision::Read { leader: leader.id, term, index };
        Some((
            round.changed_at(),
            self.count(decision, config, outcome, round.parts_counting_leader(leader.id))?,
        ))
    }

    fn failed_check(self, leader: NodeId) -> Option<Dated> {
        let round = Round::latest(&mut self.past(Topic::QuorumCheck(leader)))?;
        let Fact::CheckFailed { term, ref config } = *round.facts().next()? else {
            return None;
        };
        // Raft has then also counted new members that have never responded.
        if round.facts().any(|fact| *fact == Fact::Reconfigured) {
            return None;
        }
        let decision = Decision::QuorumCheck { leader, term };
        Some((
            round.changed_at(),
            self.count(decision, config, Outcome::Failed, round.parts_counting_leader(leader))?,
        ))
    }

    /// Returns the latest commit, and the entries for which leaders are waiting.
    pub(super) fn stored(self) -> Option<Found> {
        let position = self.run.position();
        let replicated_at = self.run.journal().latest(Topic::Replication, position).unwrap_or(0);
        let mut commit = self.commit_until(position).filter(|(at, _)| *at > self.since);
        let mut counts = Vec::new();
        for leader in self.leaders() {
            let pending = self.pending(leader);
            let (committed_at, owner) =
                commit.as_ref().map_or((0, None), |(at, it)| (*at, it.decision.owner()));
            let is_named = self.entry.is_some_and(|index| index > leader.log.committed);
            if owner == Some((leader.id, leader.term)) && committed_at >= replicated_at && !is_named
            {
                continue;
            }
            let competes = !pending.is_empty() && (self.entry.is_none() || is_named);
            let is_news = committed_at == position && !is_named;
            if competes && !is_news && owner.is_some_and(|(_, term)| term <= leader.term) {
                commit = None;
            }
            counts.extend(pending.into_iter().map(|count| (replicated_at, count)));
        }
        counts.extend(commit);
        if let Some(index) = self.entry {
            let is_about_it = |decision| matches!(decision, Decision::Commit { entry, .. } if entry.index == index);
            counts.retain(|(_, count)| is_about_it(count.decision));
        }
        // A stale leader's count comes after that of its successor.
        counts.sort_with_key(|(_, count)| std::cmp::Reverse(count.decision.owner().map(|it| it.1)));
        self.found(Kind::Stored, counts)
    }

    /// Returns the last commit of any leader up to `position`.
    fn commit_until(self, position: usize) -> Option<Dated> {
        let latest = |node: &NodeView| {
            let note = self.run.journal().until(Topic::Commit(node.id), position).next()?;
            Some((note, node.id))
        };
        let (note, leader) =
            self.nodes.iter().filter_map(latest).max_by_key(|(note, _)| note.position)?;
        let Fact::Committed(commit) = &note.fact else {
            return None;
        };
        let Commit { term, entry, ref config, ref counted, .. } = **commit;
        let part = |voter| self.replica(leader, voter, entry, counted.contains(&voter));
        let decision = Decision::Commit { leader, term, entry };
        Some((note.position, self.count(decision, config, Outcome::Reached, part)?))
    }

    /// Counts the named entry, or else the first uncommitted entry of the leader's own term. Before
    /// that comes the last entry of an old term that is on a majority but is not committed.
    fn pending(self, leader: &NodeView) -> Vec<Count> {
        let (lab, log) = (self.run.lab(), leader.log);
        let count = |index: Index| {
            let entry =
                EntryId { index, term: lab.entries(leader.id, index..=index).first()?.term };
            let is_counted = |voter| {
                leader.progress.iter().any(|it| it.follower == voter && it.matched >= index)
            };
            let decision = Decision::Commit { leader: leader.id, term: leader.term, entry };
            self.count(decision, &leader.config, Outcome::Open, |it| {
                self.replica(leader.id, it, entry, is_counted(it))
            })
        };
        let is_own =
            |index| lab.entries(leader.id, index..=index).iter().any(|it| it.term == leader.term);
        let known =
            self.nodes.iter().map(|it| it.log.committed).chain(lab.committed()).max().unwrap_or(0);
        if let Some(index) = self.entry.filter(|index| *index > log.committed) {
            // An entry that another leader has committed must not be shown as "not committed".
            let is_decided = index <= known && !is_own(index);
            return if is_decided { Vec::new() } else { Vec::from_iter(count(index)) };
        }
        let first_own = first_where(log.committed + 1, log.last + 1, is_own);
        let own = count(first_own);
        let is_rare = |index| count(index).is_none_or(|it| !it.is_on_quorum());
        let last_old = first_where(known + 1, first_own, is_rare) - 1;
        let is_safe = own.as_ref().is_some_and(Count::is_on_quorum);
        let old = (last_old > known && !is_safe).then(|| count(last_old)).flatten();
        old.into_iter().chain(own).collect()
    }

    fn replica(self, leader: NodeId, voter: NodeId, entry: EntryId, is_counted: bool) -> Part {
        if is_counted {
            return Part::Counted;
        }
        let copy_on = |node| {
            let copy = self.run.lab().entries(node, entry.index..=entry.index).pop();
            copy.filter(|it| it.term == entry.term)
        };
        // With a rule off, two entries with one index and term can have different commands.
        let has_entry = copy_on(voter).is_some_and(|copy| {
            copy.durability == Durability::Stored
                && copy_on(leader).is_none_or(|original| original.text == copy.text)
        });
        // Only committed entries are compacted, so the term is known to the cluster.
        let is_compacted = self
            .node(voter)
            .is_some_and(|it| entry.index <= it.log.snapshot.0.min(it.host.wal_synced))
            && self
                .run
                .lab()
                .committed_entry(entry.index)
                .is_some_and(|(term, _)| term == entry.term);
        if has_entry || is_compacted { Part::Unreported } else { Part::Missing }
    }

    /// Counts the voters that are running. The count has changed when the start or the end of a
    /// crash or a pause has lost or restored the quorum.
    pub(super) fn running(self) -> Option<Found> {
        let config = self.config()?;
        let count = |runs: &dyn Fn(NodeId) -> bool| {
            let part = |voter| if runs(voter) { Part::Counted } else { Part::Missing };
            let count = self.count(Decision::Running, config, Outcome::Failed, part)?;
            let outcome = if count.is_on_quorum() { Outcome::Reached } else { Outcome::Failed };
            Some(Count { outcome, ..count })
        };
        let outcome_at = |at| count(&|node| self.is_running_at(node, at)).map(|it| it.outcome);
        let stops_and_starts = self.nodes.iter().flat_map(|node| self.stops_and_starts(node.id));
        let changed_at = stops_and_starts.filter(|at| outcome_at(at - 1) != outcome_at(*at)).max();
        let present = count(&|voter| self.node(voter).is_some_and(status::is_responsive))?;
        let content = Content::Counts(vec![present]);
        Some(Found { kind: Kind::Running, content, changed_at: changed_at.unwrap_or(0) })
    }

    /// Returns whether a node is up and not paused at a position.
    fn is_running_at(self, node: NodeId, position: usize) -> bool {
        let chronicle = self.run.chronicle();
        let is_up = spans_until(chronicle, node, position).last().is_some_and(|span| span.up);
        is_up && !chronicle.is_paused(node, position)
    }

    /// Returns the positions in the interval at which a node crashed, restarted, paused or resumed.
    fn stops_and_starts(self, node: NodeId) -> impl Iterator<Item = usize> {
        let (chronicle, position) = (self.run.chronicle(), self.run.position());
        let pairs = spans_until(chronicle, node, position).windows(2).rev();
        let recent = pairs.take_while(move |pair| pair[1].from > self.since);
        let crashes = recent.filter(|pair| pair[0].up != pair[1].up).map(|pair| pair[1].from);
        let pauses = chronicle.pause_changes_until(node, position).iter().rev().copied();
        crashes.chain(pauses.take_while(move |at| *at > self.since))
    }

    /// Returns the latest election that a candidate has won, after the last commit before it.
    pub(super) fn overlap(self) -> Option<Found> {
        let won = |node: &NodeView| {
            let mut notes = self.past(Topic::Election(node.id));
            std::iter::from_fn(|| Round::latest(&mut notes)).find_map(|round| {
                let (_, count) = round.election(self.run.lab(), node.id)?;
                (count.outcome == Outcome::Reached).then_some((round.start.position, count))
            })
        };
        let (started_at, election) = self.nodes.iter().filter_map(won).max_by_key(|(at, _)| *at)?;
        let (_, commit) = self.commit_until(started_at)?;
        let content = Content::Overlap(vec![commit, election]);
        Some(Found { kind: Kind::Overlap, content, changed_at: started_at })
    }
}

/// A voter has decided before it sends its response, which waits for an fsync.
fn queued_vote(lab: &Lab, voter: NodeId, candidate: NodeId, term: Term, is_pre_vote: bool) -> Part {
    let kind = if is_pre_vote { MessageType::MsgPreVoteResp } else { MessageType::MsgVoteResp };
    let mut queued = lab.cluster().into_iter().flat_map(|it| it.queued_messages(voter));
    match queued.find(|it| (it.msg_type, it.to, it.term) == (kind, candidate, term)) {
        Some(response) if response.reject => Part::Denied,
        Some(_) => Part::Unreported,
        None => Part::Missing,
    }
}

/// Returns the spans of a node that have started by `position`.
fn spans_until(chronicle: &Chronicle, node: NodeId, position: usize) -> &[Span] {
    let spans = chronicle.spans(node);
    &spans[..spans.partition_point(|span| span.from <= position)]
}
