//! Random pairs of logs, and what each strategy does with them according to real runs and to a
//! model of the paper.
use crate::tests::run_to_end;
use cluster::event::{Event, LogEvent};
use raft_core::{Index, Prng, ProgressState, Term};
use std::rc::Rc;
use timeline::Timeline;
use what_if::strategies::{BackoffComparison, Finder, Search};

/// The term that every node has on its disk, which is later than that of any entry.
const DISK_TERM: Term = 40;
/// The term in which n1 leads.
pub(super) const LEADER_TERM: Term = DISK_TERM + 1;

/// The terms of a log's entries from index 1 on, of which the first `compacted` are in a snapshot.
#[derive(Clone, Debug)]
pub(super) struct Log {
    pub terms: Vec<Term>,
    pub compacted: usize,
}

/// The logs of the leader n1 and of the follower n3.
#[derive(Debug)]
pub(super) struct Case {
    pub leader: Log,
    pub follower: Log,
}

/// What one strategy does.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Truth {
    pub rounds: Vec<Round>,
    pub has_snapshot: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Round {
    pub rejected: Index,
    /// The index and the term in the response, each 0 if it has none.
    pub hint: (Index, Term),
    pub next: Index,
}

impl Log {
    pub(super) fn term(&self, index: Index) -> Option<Term> {
        self.terms.get((index as usize).checked_sub(1)?).copied()
    }

    fn disk(&self, node: u64) -> String {
        let entries = self.terms[self.compacted..].iter().map(|term| format!("{term}: "));
        let snapshot = self.term(self.compacted as Index).map_or(String::new(), |term| {
            format!("snapshot={} snapshot-term={term}", self.compacted)
        });
        format!("disk {node} {} term={DISK_TERM} {snapshot}\n", String::from_iter(entries))
    }
}

impl Case {
    /// The follower lacks the leader's last entry. After their common entries, one log has only
    /// even terms and the other only odd ones, so that no two leaders share a term.
    pub(super) fn random(seed: u64) -> Self {
        let mut random = Prng::new(seed, 0);
        let longest = if seed % 4 == 3 { 60 } else { 4 };
        let mut extend = |terms: &mut Vec<Term>, mut term: Term, least_runs| {
            for _ in 0..least_runs + random.below(3) {
                terms.extend(vec![term; 1 + random.below(longest) as usize]);
                term += 2 + 2 * random.below(2);
            }
        };
        let mut common = Vec::new();
        extend(&mut common, 1, 0);
        let last = common.last().copied().unwrap_or(1);
        let (mut leader, mut follower) = (common.clone(), common.clone());
        extend(&mut leader, last + seed % 2, 1);
        extend(&mut follower, last + 1 - seed % 2, 0);
        let mut compacted = |most: usize| match random.below(4) {
            0 => random.below(most as u64 + 1) as usize,
            _ => 0,
        };
        Case {
            leader: Log { compacted: compacted(leader.len()), terms: leader },
            follower: Log { compacted: compacted(common.len()), terms: follower },
        }
    }

    pub(super) fn run(&self, probe: &str) -> Timeline {
        let disks = [self.leader.disk(1), self.leader.disk(2), self.follower.disk(3)].concat();
        run_to_end(&format!(
            "cluster nodes=3 probe={probe} clock=off\n{disks}campaign 1\nstabilize\n"
        ))
    }

    /// Returns what the strategies do, in the order of the rows.
    pub(super) fn truths(&self) -> [Truth; 4] {
        let [decrement, last, hint] =
            ["decrement", "last-index", "term-hint"].map(|it| observe(self.run(it)));
        [decrement, last, self.by_the_paper(), hint]
    }

    /// Follows section 5.3 of the paper on the plain lists of terms.
    fn by_the_paper(&self) -> Truth {
        let (leader, follower) = (&self.leader, &self.follower);
        let (mut truth, mut previous) = (Truth::default(), leader.terms.len());
        while previous >= leader.compacted
            && follower.terms.get(..previous) != Some(&leader.terms[..previous])
        {
            let length = follower.terms.len() as Index;
            let (hint, next) = match follower.term(previous as Index) {
                None => ((length, 0), length + 1),
                Some(term) => {
                    let earlier = follower.terms.iter().filter(|it| **it < term).count();
                    let first = earlier.max(follower.compacted) as Index + 1;
                    ((first, term), first)
                }
            };
            truth.rounds.push(Round { rejected: previous as Index, hint, next });
            previous = next as usize - 1;
        }
        Truth { has_snapshot: previous < leader.compacted, ..truth }
    }
}

/// Reads from a run's events how n1 has backed off for n3.
pub(super) fn observe(mut run: Timeline) -> Truth {
    let mut truth = Truth::default();
    for position in 1..=run.len() {
        run.seek(position);
        for event in run.events() {
            match *event {
                Event::Log(LogEvent::RejectHandled {
                    follower: 3,
                    rejected,
                    hint,
                    hint_term,
                    next_after,
                    stale: false,
                    ..
                }) => {
                    truth.rounds.push(Round { rejected, hint: (hint, hint_term), next: next_after })
                }
                Event::Log(LogEvent::ProgressChanged { follower: 3, ref after, .. }) => {
                    truth.has_snapshot |= after.state == ProgressState::Snapshot;
                }
                _ => {}
            }
        }
    }
    truth
}

pub(super) fn compared(run: &Timeline) -> Rc<BackoffComparison> {
    Finder::default().find(run, Search::Latest, &[3]).expect("n3 has rejected")
}
