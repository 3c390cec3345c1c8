//! Finds the points at which the cluster's terms start again, usually after a restore.
//!
//! The rest of the analysis relies on terms that only grow. So the terms after the n-th restore are
//! raised by n times a stride that exceeds every logged term, and lowered again in the result.
use super::intervals::Intervals;
use super::model::Analysis;
use super::roster::Roster;
use crate::collector::{Collector, Record};
use crate::event::{EventKind, LineLocation};
use crate::time::{SECOND, Time};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The term in which `etcdutl snapshot restore` writes the new log, and the term it leaves behind.
const RESTORED_TERM: u64 = 1;

/// A Raft node logs its configuration and role within this time before its `newRaft` line.
pub(super) const NODE_STARTUP: i64 = SECOND;

/// How long after the last member was restored lines may still concern the old cluster.
const SETTLING_TIME: i64 = 2 * SECOND;

/// A member that wrote a line this close to the end of the logs is still running.
const STILL_RUNNING: i64 = 10 * SECOND;

/// A start of a Raft node, or the first line of a member whose log begins later.
#[derive(Clone, Copy)]
pub(super) struct Start {
    /// The time, not corrected for clock skew.
    pub at: Time,
    pub id: u64,
    pub line: LineLocation,
    /// Whether the data directory was empty.
    pub is_empty: bool,
    /// The highest term that this host had logged before, if it is higher than the recovered term.
    lost_term: Option<u64>,
    /// Whether the member might enter a new history here, because it has no earlier term to keep.
    can_enter: bool,
    /// Whether this start shows that a new history has begun.
    is_proof: bool,
    /// When the member first had a leader after this start.
    settled: Option<Time>,
    /// The leader that was logged last before this start.
    previous_leader: Option<usize>,
}

/// One new history, as the start with which each member entered it. The first start proves it.
pub(super) struct Restore {
    pub starts: Vec<Start>,
}

/// The restores in the logs, sorted by time.
pub(super) struct Restores {
    pub all: Vec<Restore>,
    /// The number by which each restore raises the terms.
    pub stride: u64,
}

/// Returns whether a Raft node starts with the state that a restore leaves behind.
pub(super) fn is_restored_start(kind: &EventKind) -> bool {
    matches!(kind, EventKind::RaftStarted { term: RESTORED_TERM, last } if last.term == RESTORED_TERM)
}

fn host_of_id(roster: &Roster, id: u64) -> Option<usize> {
    roster.member_index(id).map(|member| roster.hosts[member])
}

/// Applies `change` to each Raft term in an event, except those that describe log entries.
fn change_terms(kind: &mut EventKind, mut change: impl FnMut(&mut u64)) {
    match kind {
        EventKind::RaftStarted { term, .. }
        | EventKind::ElectionStarted { term, .. }
        | EventKind::RoleChanged { term, .. }
        | EventKind::VoteRequested { term, .. }
        | EventKind::VoteAnswered { term, .. }
        | EventKind::AnswerReceived { term, .. }
        | EventKind::LeaderChanged { term, .. }
        | EventKind::TimeoutNow { term, .. } => change(term),
        EventKind::HigherTerm { own, term, .. } => {
            change(own);
            change(term);
        }
        _ => {}
    }
}

/// Returns the term that the author of an event has, for the events that track it.
fn own_term(kind: &EventKind) -> Option<u64> {
    match *kind {
        EventKind::RaftStarted { term, .. }
        | EventKind::RoleChanged { term, .. }
        | EventKind::LeaderChanged { term, .. } => Some(term),
        _ => None,
    }
}

/// Returns the starts of all members, sorted by time.
fn find_starts(collector: &Collector, roster: &Roster) -> Vec<Start> {
    let records = collector.records.iter();
    let mut records: Vec<&Record> = records.filter(|it| own_term(&it.kind).is_some()).collect();
    records.sort_by_key(|record| record.at);
    let mut starts: Vec<Start> = Vec::new();
    // Each host's latest entry in `starts`, and its highest term since then.
    let mut hosts: Vec<Option<(usize, u64)>> = vec![None; roster.members.len()];
    let mut leader: Option<usize> = None;
    for record in records {
        let author = roster.author(collector, record.author);
        let (Some(member), Some(term)) = (author, own_term(&record.kind)) else {
            continue;
        };
        let state = &mut hosts[roster.hosts[member]];
        let mut start = Start {
            at: record.at,
            id: roster.members[member].id,
            line: record.location,
            is_empty: term == 0,
            lost_term: None,
            can_enter: true,
            is_proof: false,
            settled: None,
            previous_leader: leader,
        };
        let (latest, highest) = *state.get_or_insert_with(|| {
            starts.push(start);
            (starts.len() - 1, term)
        });
        *state = Some((latest, highest.max(term)));
        if let EventKind::RaftStarted { .. } = record.kind {
            start.lost_term = Some(highest).filter(|highest| *highest > term);
            start.can_enter = start.lost_term.is_some() || term <= RESTORED_TERM;
            // A restore onto new machines leaves no earlier term to compare with.
            let is_apart =
                |old: usize| roster.members[old].foreign != roster.members[member].foreign;
            start.is_proof = is_restored_start(&record.kind)
                && (start.lost_term.is_some() || leader.is_some_and(is_apart));
            *state = Some((starts.len(), term));
            starts.push(start);
        } else if record.kind.elected_term().is_some() {
            // A member that only lost its own data can never be elected in a term that is over.
            starts[latest].is_proof |= Some(term) <= starts[latest].lost_term;
            starts[latest].settled.get_or_insert(record.at);
            leader = Some(member);
        } else if matches!(record.kind, EventKind::LeaderChanged { leader: Some(_), .. }) {
            starts[latest].settled.get_or_insert(record.at);
            leader = Some(member);
        }
    }
    starts
}

/// Groups the starts by the history that they enter.
fn group_starts(starts: &[Start], roster: &Roster) -> Vec<Restore> {
    let mut all: Vec<Restore> = Vec::new();
    let has_entered = |restore: &Restore, start: &Start| {
        let host = host_of_id(roster, start.id);
        restore.starts.iter().any(|other| host_of_id(roster, other.id) == host)
    };
    let is_foreign = |start: &Start| {
        let member = roster.member_index(start.id);
        member.is_some_and(|member| roster.members[member].foreign)
    };
    let is_unrelated = |restore: &Restore, start: &Start| {
        start.lost_term.is_none()
            && !start.is_proof
            && is_foreign(start) != is_foreign(&restore.starts[0])
    };
    // The latest start of each host so far, in time order.
    let mut latest: Vec<&Start> = Vec::new();
    for start in starts {
        match all.last_mut() {
            _ if !start.can_enter => {}
            Some(restore) if is_unrelated(restore, start) => {}
            Some(restore) if !has_entered(restore, start) => restore.starts.push(*start),
            // A member that is started twice before the first election stays in its history.
            Some(_) if start.lost_term.is_none() => {}
            _ if start.is_proof => {
                let mut restore = Restore { starts: vec![*start] };
                // The members that started a little earlier were still waiting for a leader.
                for earlier in latest.iter().copied().rev() {
                    let is_waiting = earlier.lost_term.is_some()
                        && earlier.settled.is_some_and(|at| at >= start.at);
                    if is_waiting && !has_entered(&restore, earlier) {
                        restore.starts.push(*earlier);
                    }
                }
                all.push(restore);
            }
            _ => {}
        }
        latest.retain(|earlier| host_of_id(roster, earlier.id) != host_of_id(roster, start.id));
        latest.push(start);
    }
    all
}

impl Restore {
    /// Returns the time after which no line of a restored member concerns the old cluster.
    pub(super) fn completed(&self) -> Time {
        let restored = self.starts.iter().filter(|it| it.lost_term.is_some());
        let last = restored.map(|start| start.at).max();
        last.unwrap_or(self.starts[0].at).plus(SETTLING_TIME)
    }

    /// Returns whether this history replaced the old one. It did not if a minority split off from a
    /// cluster that is still running.
    fn replaces_cluster(&self, activity: &Activity, roster: &Roster) -> bool {
        let begin = self.starts[0].at.plus(-NODE_STARTUP);
        // A restored member might still be regarded as foreign, so `activity.end` can omit it.
        let restored = self.starts.iter().filter_map(|start| roster.member_index(start.id));
        let last_line = restored.filter_map(|member| activity.last_line[member]).max();
        let end = activity.end.max(last_line).unwrap_or(begin);
        let recent = Some(self.completed().max(end.plus(-STILL_RUNNING)));
        let has_entered = |id| self.starts.iter().any(|start| start.id == id);
        let remains = |member: &usize| {
            activity.first_term[*member].is_some_and(|at| at < begin)
                && activity.last_line[*member] > recent
                && !has_entered(roster.members[*member].id)
        };
        let remaining = (0..roster.members.len()).filter(remains).count();
        let mut sizes = activity.voter_counts.iter();
        let old_voters = sizes.rfind(|(_, at)| **at < begin).map_or(0, |it| *it.0);
        let is_rejected = activity.last_mismatch > recent;
        let entered = self.starts.len();
        (remaining == 0 && !is_rejected) || (entered > remaining && entered > old_voters.max(2) / 2)
    }
}

/// When the members were active. It is collected once, so that judging a restore does not take
/// another pass over the records.
#[derive(Default)]
struct Activity {
    /// When each member first logged its term.
    first_term: Vec<Option<Time>>,
    /// When each member wrote its last line.
    last_line: Vec<Option<Time>>,
    /// When each number of voters was first logged.
    voter_counts: BTreeMap<usize, Time>,
    /// When a message was last rejected for its cluster id.
    last_mismatch: Option<Time>,
    /// When the last line was written, except by a foreign member.
    end: Option<Time>,
}

impl Activity {
    fn new(collector: &Collector, roster: &Roster) -> Self {
        let mut activity = Self {
            first_term: vec![None; roster.members.len()],
            last_line: vec![None; roster.members.len()],
            ..Self::default()
        };
        let keep_earlier = |first: &mut Time, at: Time| *first = at.min(*first);
        for record in &collector.records {
            let at = record.at;
            let author = roster.author(collector, record.author);
            if author.is_none_or(|member| !roster.members[member].foreign) {
                activity.end = activity.end.max(Some(at));
            }
            if let Some(member) = author {
                activity.last_line[member] = activity.last_line[member].max(Some(at));
                if own_term(&record.kind).is_some() {
                    keep_earlier(activity.first_term[member].get_or_insert(at), at);
                }
            }
            match &record.kind {
                EventKind::Voters(ids) => {
                    keep_earlier(activity.voter_counts.entry(ids.len()).or_insert(at), at);
                }
                EventKind::ClusterMismatch { .. } => {
                    activity.last_mismatch = activity.last_mismatch.max(Some(at));
                }
                _ => {}
            }
        }
        activity
    }
}

impl Restores {
    /// Finds the restores. `roster` may still regard the members before or after one as foreign.
    pub(super) fn find(collector: &Collector, roster: &Roster) -> Self {
        let mut all = group_starts(&find_starts(collector, roster), roster);
        if !all.is_empty() {
            let activity = Activity::new(collector, roster);
            all.retain(|restore| restore.replaces_cluster(&activity, roster));
        }
        let mut highest = 0;
        for record in collector.records.iter().filter(|_| !all.is_empty()) {
            change_terms(&mut record.kind.clone(), |term| highest = highest.max(*term));
        }
        // Only a corrupt line has a term so high that it cannot be raised.
        let stride = highest.saturating_add(1);
        if stride.checked_mul(all.len() as u64 + 1).is_none() {
            all.clear();
        }
        Self { all, stride }
    }

    /// Returns the ids of the members before and after each restore, which form one cluster even if
    /// the cluster id changed.
    pub(super) fn member_ids(&self, roster: &Roster) -> Vec<u64> {
        let is_linked = |member: &usize| {
            let mut starts = self.all.iter().flat_map(|restore| &restore.starts);
            starts.any(|start| {
                let is_peer =
                    |old: usize| roster.members[old].foreign == roster.members[*member].foreign;
                host_of_id(roster, start.id) == Some(roster.hosts[*member])
                    || (start.is_proof && start.previous_leader.is_some_and(is_peer))
            })
        };
        let linked = (0..roster.members.len()).filter(is_linked);
        linked.map(|member| roster.members[member].id).collect()
    }

    /// Returns the records with their terms raised. Leaves out the cluster id mismatches that occur
    /// while the members are restored one after the other.
    pub(super) fn raise_terms<'c>(
        &self,
        collector: &'c Collector,
        roster: &Roster,
    ) -> Cow<'c, [Record]> {
        if self.all.is_empty() {
            return Cow::Borrowed(&collector.records);
        }
        let mut entries = vec![Vec::new(); roster.members.len()];
        for (restore, number) in self.all.iter().zip(1_u64..) {
            for start in &restore.starts {
                if let Some(host) = host_of_id(roster, start.id) {
                    entries[host].push((start, number * self.stride));
                }
            }
        }
        let mut records = collector.records.clone();
        let periods = self.all.iter().map(|it| (it.starts[0].at, Some(it.completed())));
        let periods = Intervals::new(periods);
        records.retain(|record| {
            !matches!(record.kind, EventKind::ClusterMismatch { .. })
                || periods.overlapping(record.at, record.at).next().is_none()
        });
        for record in &mut records {
            let Some(member) = roster.author(collector, record.author) else {
                continue;
            };
            // A starting node logs its role, with the recovered term, just before `newRaft`.
            let is_after = |start: &Start| {
                let is_startup = start.lost_term.is_some()
                    && own_term(&record.kind).is_some_and(|term| term <= RESTORED_TERM);
                record.at >= start.at.plus(if is_startup { -NODE_STARTUP } else { 0 })
            };
            let entries = &entries[roster.hosts[member]];
            let end = entries.partition_point(|it| it.0.at <= record.at.plus(NODE_STARTUP));
            if let Some((_, raise)) = entries[..end].iter().rfind(|(start, _)| is_after(start)) {
                change_terms(&mut record.kind, |term| *term += raise);
            }
        }
        Cow::Owned(records)
    }
}

/// Gives every term in the result the value that was logged. `stride` is [`Restores::stride`].
pub(super) fn lower_terms(analysis: &mut Analysis, stride: u64) {
    let lower = |term: &mut u64| *term %= stride;
    analysis.leaders.iter_mut().for_each(|leadership| lower(&mut leadership.term));
    analysis.spans.iter_mut().for_each(|span| lower(&mut span.term));
    analysis.votes.iter_mut().for_each(|vote| lower(&mut vote.term));
    analysis.events.iter_mut().for_each(|event| change_terms(&mut event.kind, lower));
}
