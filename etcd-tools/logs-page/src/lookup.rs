//! Sorted copies of an analysis's data. The page asks about each event and span, so a pass over all
//! leaders or votes for each of them would take quadratic time.
use etcd_logs::{Analysis, EventKind, Leadership, Silence, Time, VoteOutcome};

#[derive(Default)]
pub(crate) struct Lookup {
    /// Sorted by term, then by time. Terms start again after a restore, so a term can repeat.
    leaderships: Vec<Leadership>,
    /// The term, candidate and time of each granted vote except pre-votes, sorted.
    granted_votes: Vec<(u64, usize, Time)>,
    /// For each member, the time and size of each configuration that it logged.
    voter_counts: Vec<Vec<(Time, usize)>>,
    /// The stalls of each member, in chronological order. They do not overlap.
    stalls: Vec<Vec<Silence>>,
}

impl Lookup {
    pub(crate) fn new(analysis: &Analysis) -> Self {
        let mut lookup = Self {
            leaderships: analysis.leaders.clone(),
            granted_votes: Vec::new(),
            voter_counts: vec![Vec::new(); analysis.members.len()],
            stalls: vec![Vec::new(); analysis.members.len()],
        };
        lookup.leaderships.sort_by_key(|it| (it.term, it.from));
        for vote in analysis.votes.iter().filter(|vote| !vote.pre) {
            if let Some((at, VoteOutcome::Granted)) = vote.answer {
                lookup.granted_votes.push((vote.term, vote.candidate, at));
            }
        }
        lookup.granted_votes.sort_unstable();
        for event in &analysis.events {
            if let (Some(member), EventKind::Voters(ids)) = (event.member, &event.kind) {
                lookup.voter_counts[member].push((event.at, ids.len()));
            }
        }
        for stall in &analysis.silences {
            lookup.stalls[stall.member].push(stall.clone());
        }
        lookup
    }

    /// Returns the leaderships of a term, in chronological order.
    pub(crate) fn leaderships(&self, term: u64) -> &[Leadership] {
        let later = &self.leaderships[self.leaderships.partition_point(|it| it.term < term)..];
        &later[..later.partition_point(|it| it.term == term)]
    }

    /// Counts the votes that a candidate was granted in a term, from `from` up to `until`.
    pub(crate) fn count_votes(
        &self,
        term: u64,
        candidate: usize,
        from: Time,
        until: Time,
    ) -> usize {
        let votes = &self.granted_votes;
        let later = &votes[votes.partition_point(|vote| *vote < (term, candidate, from))..];
        later.partition_point(|vote| *vote <= (term, candidate, until))
    }

    /// Returns the number of voters in the last configuration that a member had logged by a time.
    pub(crate) fn count_voters(&self, member: usize, at: Time) -> Option<usize> {
        let counts = &self.voter_counts[member];
        let (_, count) = counts[..counts.partition_point(|(logged, _)| *logged <= at)].last()?;
        Some(*count)
    }

    /// Returns a member's stalls that end after `from` and begin before `until`, in microseconds.
    pub(crate) fn stalls(&self, member: usize, from: i64, until: i64) -> &[Silence] {
        let all = &self.stalls[member];
        let later = &all[all.partition_point(|stall| stall.until.0 <= from)..];
        &later[..later.partition_point(|stall| stall.from.0 < until)]
    }
}
