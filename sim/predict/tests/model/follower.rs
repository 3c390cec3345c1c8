//! The receivers of RequestVote and AppendEntries in the paper's Figure 2, with etcd's hint.
use super::Decision;
use super::node::Node;
use raft_core::{Index, Message, ProbeStrategy, Term};
use std::collections::BTreeMap;

pub(super) fn vote(node: &Node, m: &Message) -> Option<Decision> {
    let view = &node.view;
    let knows_leader = view.lead != 0;
    let is_ignored = if m.term > view.term {
        let internals = node.internals();
        let heard_recently = view.timers.election_elapsed < internals.election_timeout;
        let is_transfer = m.context.as_slice() == b"CampaignTransfer";
        knows_leader && internals.check_quorum && heard_recently && !is_transfer
    } else {
        m.term < view.term || knows_leader
    };
    if is_ignored {
        return None;
    }
    let voted_for = if m.term > view.term { 0 } else { view.vote };
    let is_free = voted_for == 0 || voted_for == m.from;
    let last_term = node.terms[&node.last()];
    let is_up_to_date = if m.log_term == last_term {
        m.index >= node.last()
    } else {
        m.log_term > last_term
    };
    let say = |granted| if granted { "grant" } else { "deny" };
    let mut decision = Decision::new("vote", node, Some(m.from), say(is_free && is_up_to_date));
    decision.mistake("ignores-log", say(is_free));
    decision.mistake("longer-log", say(is_free && m.index >= node.last()));
    decision.mistake("votes-twice", say(is_up_to_date));
    Some(decision)
}

pub(super) fn append(node: &Node, m: &Message) -> Vec<Decision> {
    let is_rival = m.term == node.view.term && node.is_leader();
    if m.term < node.view.term || is_rival || m.index < node.committed() {
        return Vec::new();
    }
    if node.terms.get(&m.index) == Some(&m.log_term) {
        return vec![acceptance(node, m), commit(node, m)];
    }
    let mut rejection = Decision::new("append", node, Some(m.from), "reject");
    if m.index <= node.last() {
        rejection.mistake("index-only", accept(merge(node, m).0));
    }
    let mut decisions = vec![rejection];
    if node.lab.probe() == ProbeStrategy::TermHint {
        decisions.push(hint(node, m));
    }
    decisions
}

fn accept(last: Index) -> String {
    format!("accept{last}")
}

fn end(m: &Message) -> Index {
    m.index + m.entries.len() as Index
}

/// Appends the entries to a copy of the log. Returns its last index and whether it was truncated.
fn merge(node: &Node, m: &Message) -> (Index, bool) {
    let mut log: BTreeMap<Index, Term> = node.terms.clone();
    let mut truncated = false;
    for entry in m.entries.iter() {
        if log.get(&entry.index).is_some_and(|own| *own != entry.term) {
            log.retain(|index, _| *index < entry.index);
            truncated = true;
        }
        log.insert(entry.index, entry.term);
    }
    (log.into_keys().max().unwrap_or(0), truncated)
}

fn acceptance(node: &Node, m: &Message) -> Decision {
    let (last, truncated) = merge(node, m);
    let mut decision = Decision::new("append", node, Some(m.from), accept(last));
    if !m.entries.is_empty() {
        decision.mistake("always-truncates", accept(end(m)));
        decision.mistake("keeps-tail", accept(node.last().max(end(m))));
    }
    if truncated {
        decision.mistake("rejects-conflict", "reject");
    }
    decision
}

fn commit(node: &Node, m: &Message) -> Decision {
    let committed = node.committed().max(m.commit.min(end(m)));
    let mut decision = Decision::new("commit", node, Some(m.from), committed);
    decision.mistake("copies-commit", node.committed().max(m.commit));
    decision
}

fn hint(node: &Node, m: &Message) -> Decision {
    let hint = node.last_possible_match(m.index.min(node.last()), m.log_term);
    let mut decision = Decision::new("hint", node, Some(m.from), hint);
    decision.mistake("last-index", node.last());
    decision.mistake("one-back", m.index - 1);
    let leader = Node::new(node.lab, m.from);
    let mut own = node.terms.range(..=m.index);
    if let Some((index, _)) = own.rfind(|(index, term)| leader.terms.get(index) == Some(term)) {
        decision.mistake("sees-leader-log", index);
    }
    decision
}
