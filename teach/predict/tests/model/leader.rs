//! The leader's rules in the paper's Figure 2, with etcd's flow control.
use super::Decision;
use super::node::Node;
use cluster::view::ProgressView;
use raft_core::ProgressState::{Probe, Replicate, Snapshot};
use raft_core::{Index, Message, ProbeStrategy};
use timeline::lab::Lab;

pub(super) fn response(node: &Node, m: &Message) -> Vec<Decision> {
    let progress = node.view.progress.iter().find(|it| it.follower == m.from);
    let Some(progress) = progress.filter(|_| m.term == node.view.term) else {
        return Vec::new();
    };
    if m.reject {
        return Vec::from_iter(rejection(node, m, progress));
    }
    let next = first_acceptance(node, m, progress);
    Vec::from_iter(next.into_iter().chain(commit(node, m, progress)))
}

fn rejection(node: &Node, m: &Message, progress: &ProgressView) -> Option<Decision> {
    if node.lab.probe() != ProbeStrategy::TermHint {
        return None;
    }
    let (matched, next) = (progress.matched, progress.next);
    let (index, hint) = (m.index, m.reject_hint);
    let mut facts = Vec::new();
    let (state, new_next, is_stale) = match progress.state {
        Snapshot => return None,
        Replicate if index <= matched => {
            facts.push(format!("stale-matched index={index} matched={matched}"));
            ("replicate", next, true)
        }
        Replicate => {
            facts.push(format!("was-replicating matched={matched} next={}", matched + 1));
            ("probe", matched + 1, false)
        }
        Probe if index != next - 1 => {
            facts.push(format!("stale-probe index={index} next={next}"));
            ("probe", next, true)
        }
        Probe => {
            let candidate = match m.log_term {
                0 => hint,
                term => node.last_possible_match(hint, term),
            };
            let lowered = index.min(candidate + 1).max(matched + 1);
            facts = backoff_facts(m, candidate, lowered);
            ("probe", lowered, false)
        }
    };
    let needs_snapshot = !is_stale && new_next < node.view.log.first;
    let answer = if needs_snapshot { "snapshot".to_owned() } else { format!("{state}{new_next}") };
    let mut decision = Decision::new("next", node, Some(m.from), answer);
    for (name, predicted) in [("decrements", next - 1), ("trusts-hint", hint + 1)] {
        if predicted > matched {
            decision.mistake(name, format!("probe{predicted}"));
        }
    }
    decision.facts = facts;
    if needs_snapshot {
        decision.fact(format!("compacted first={}", node.view.log.first));
    } else if new_next < next {
        decision.paper_next = matched + 1..next;
        let (low, high) = (decision.paper_next.start, decision.paper_next.end - 1);
        decision.paper_facts = vec![
            format!("must-lower index={index} old={next}"),
            format!("any-lower matched={matched} low={low} high={high}"),
        ];
    }
    Some(decision)
}

/// Explains a move of `Next` in Probe. `candidate` is the leader's last entry that can match.
fn backoff_facts(m: &Message, candidate: Index, next: Index) -> Vec<String> {
    let (hint, theirs, after) = (m.reject_hint, m.log_term, candidate + 1);
    vec![
        match candidate {
            _ if candidate == hint => format!("search-stays hint={hint}"),
            _ => format!("search-skips hint={hint} theirs={theirs} entries={after}..{hint}"),
        },
        match next {
            _ if next == after => format!("next-after search={candidate} next={next}"),
            _ if next == m.index => format!("next-at-rejected index={next}"),
            _ => format!("next-above-match matched={} next={next}", next - 1),
        },
    ]
}

fn first_acceptance(node: &Node, m: &Message, progress: &ProgressView) -> Option<Decision> {
    let next = m.index + 1;
    let starts_replicating = progress.state == Probe && m.index >= progress.matched;
    let has_the_rest = (node.view.log.first..=node.last()).contains(&next);
    if !starts_replicating || !has_the_rest || !fits_in_flight(node, next, progress) {
        return None;
    }
    let answer = format!("replicate{}", node.last() + 1);
    let mut decision = Decision::new("next", node, Some(m.from), answer);
    decision.mistake("waits-for-ack", format!("replicate{next}"));
    decision.mistake("stays-in-probe", format!("probe{next}"));
    let last = node.last();
    decision.fact(format!("accepted matched={}", m.index));
    decision.fact(format!("sends-rest entries={next}..{last} next={}", last + 1));
    Some(decision)
}

/// Returns whether an empty `Inflights` has room for all entries from `next` on.
fn fits_in_flight(node: &Node, next: Index, progress: &ProgressView) -> bool {
    let cluster = node.lab.cluster().expect("the run is simulated");
    let config = node.config();
    let (mut messages, mut message_size, mut payload_bytes) = (0, 0, 0);
    for index in next..=node.last() {
        let entry = cluster.entry(node.view.id, index).expect("the entry exists");
        message_size += entry.encoded_size();
        if messages == 0 || message_size > config.max_size_per_msg {
            let byte_limit = config.max_inflight_bytes;
            let has_no_bytes_left = byte_limit > 0 && payload_bytes >= byte_limit;
            if messages == progress.inflights.limit || has_no_bytes_left {
                return false;
            }
            messages += 1;
            message_size = entry.encoded_size();
        }
        payload_bytes += entry.data.as_slice().len() as u64;
    }
    true
}

fn commit(node: &Node, m: &Message, progress: &ProgressView) -> Option<Decision> {
    let voters = &node.view.config.voters;
    let is_joint = !node.view.config.voters_outgoing.is_empty();
    if is_joint || !voters.contains(&m.from) || m.index <= progress.matched {
        return None;
    }
    let holders = |index: Index| {
        let has_it = |it: &&ProgressView| {
            let matched = if it.follower == m.from { m.index } else { it.matched };
            voters.contains(&it.follower) && matched >= index
        };
        Vec::from_iter(node.view.progress.iter().filter(has_it).map(|it| it.follower))
    };
    let replicas = |index| holders(index).len();
    let highest = |is_committable: &dyn Fn(Index) -> bool| {
        let found = (node.committed() + 1..=node.last()).rfind(|index| is_committable(*index));
        found.unwrap_or(node.committed())
    };
    let is_own = |index| node.terms[&index] == node.view.term;
    let has_majority = |index| replicas(index) > voters.len() / 2;
    let committed = highest(&|index| has_majority(index) && is_own(index));
    let on_all = highest(&|index| replicas(index) == voters.len() && is_own(index));
    let on_sender = highest(&|index| index <= m.index && is_own(index));
    let mut decision = Decision::new("commit", node, Some(m.from), committed);
    decision.mistake("counts-old-terms", highest(&has_majority));
    decision.mistake("waits-for-all", on_all);
    decision.mistake("one-ack", on_sender);
    let (old, term) = (node.committed(), node.view.term);
    let count = |index| {
        let (have, all) = (replicas(index), voters.len());
        format!("index={index} holders={:?} have={have} all={all}", holders(index))
    };
    decision.fact(match highest(&has_majority) {
        _ if committed > old => format!("majority {} term={term}", count(committed)),
        index if index > old => {
            format!("old-term {} own={} term={term}", count(index), node.terms[&index])
        }
        _ if m.index > old => format!("minority {}", count(m.index)),
        _ => format!("already-committed index={} committed={old}", m.index),
    });
    if committed > old + 1 {
        decision.fact(format!("commits-with entries={}..{}", old + 1, committed - 1));
    }
    Some(decision)
}

/// Whether the leader appends a proposal is not a question, so the model reads that from `after`.
pub(super) fn proposal(node: &Node, after: &Lab) -> Vec<Decision> {
    if !node.is_leader() || Node::new(after, node.view.id).last() == node.last() {
        return Vec::new();
    }
    let is_asked =
        |it: &&ProgressView| it.follower != node.view.id && node.terms.contains_key(&(it.next - 1));
    let asked = node.view.progress.iter().filter(is_asked);
    asked.map(|progress| send(node, progress)).collect()
}

fn send(node: &Node, progress: &ProgressView) -> Decision {
    let from_next = format!("append{}", progress.next - 1);
    let answer = if progress.paused { "nothing" } else { &from_next };
    let mut decision = Decision::new("send", node, Some(progress.follower), answer);
    decision.mistake("ignores-pause", &from_next);
    if !progress.paused && !progress.inflights.slots.is_empty() {
        decision.mistake("resends", format!("append{}", progress.matched));
        decision.mistake("stop-and-wait", "nothing");
    }
    let (next, slots) = (progress.next, &progress.inflights.slots);
    decision.fact(match (progress.paused, progress.state) {
        (false, _) => format!("sends-from-next next={next} index={}", next - 1),
        (_, Probe) => "paused-in-probe".to_owned(),
        (_, Replicate) => format!("paused-when-full count={}", slots.len()),
        (_, Snapshot) => format!("paused-in-snapshot index={}", progress.pending_snapshot),
    });
    if let Some(last) = slots.last().filter(|_| !progress.paused) {
        decision.fact(format!("in-flight entries={}..{last}", progress.matched + 1));
    }
    decision
}
