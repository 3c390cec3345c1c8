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
    let (state, new_next, is_stale) = match progress.state {
        Snapshot => return None,
        Replicate if m.index <= matched => ("replicate", next, true),
        Replicate => ("probe", matched + 1, false),
        Probe if m.index != next - 1 => ("probe", next, true),
        Probe => {
            let candidate = match m.log_term {
                0 => m.reject_hint,
                term => node.last_possible_match(m.reject_hint, term),
            };
            let lowered = m.index.min(candidate + 1);
            ("probe", lowered.max(matched + 1), false)
        }
    };
    let needs_snapshot = !is_stale && new_next < node.view.log.first;
    let answer = if needs_snapshot {
        "snapshot".to_owned()
    } else {
        format!("{state}{new_next}")
    };
    let mut decision = Decision::new("next", node, Some(m.from), answer);
    decision.mistake("decrements", format!("probe{}", next - 1));
    decision.mistake("trusts-hint", format!("probe{}", m.reject_hint + 1));
    if !needs_snapshot && new_next < next {
        decision.paper_next = matched + 1..next;
    }
    Some(decision)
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
    Some(decision)
}

/// Returns whether an empty `Inflights` has room for all entries from `next` on.
fn fits_in_flight(node: &Node, next: Index, progress: &ProgressView) -> bool {
    let cluster = node.lab.cluster().expect("the run is simulated");
    let config = node.config();
    let (mut messages, mut message_size, mut payload_bytes) = (0, 0, 0);
    for index in next..=node.last() {
        let entry = cluster
            .entry(node.view.id, index)
            .expect("the entry exists");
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
    let replicas = |index: Index| {
        let has_it = |it: &&ProgressView| {
            let matched = if it.follower == m.from {
                m.index
            } else {
                it.matched
            };
            voters.contains(&it.follower) && matched >= index
        };
        node.view.progress.iter().filter(has_it).count()
    };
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
    let answer = if progress.paused {
        "nothing"
    } else {
        &from_next
    };
    let mut decision = Decision::new("send", node, Some(progress.follower), answer);
    decision.mistake("ignores-pause", &from_next);
    if !progress.paused && !progress.inflights.slots.is_empty() {
        decision.mistake("resends", format!("append{}", progress.matched));
        decision.mistake("stop-and-wait", "nothing");
    }
    decision
}
