//! The receivers of RequestVote and AppendEntries in the paper's Figure 2, with etcd's hint.
use super::Decision;
use super::node::Node;
use raft_core::{Entry, Index, Message, ProbeStrategy, Term};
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
    let is_up_to_date =
        if m.log_term == last_term { m.index >= node.last() } else { m.log_term > last_term };
    let say = |granted| if granted { "grant" } else { "deny" };
    let mut decision = Decision::new("vote", node, Some(m.from), say(is_free && is_up_to_date));
    decision.mistake("ignores-log", say(is_free));
    decision.mistake("longer-log", say(is_free && m.index >= node.last()));
    decision.mistake("votes-twice", say(is_up_to_date));
    let terms = format!("theirs={} own={last_term}", m.log_term);
    let lengths = format!("own={last_term} index={} last={}", m.index, node.last());
    decision.fact(match (is_free, m.log_term == last_term, is_up_to_date) {
        (false, ..) => format!("voted vote=[{voted_for}] term={}", view.term),
        (_, false, false) => format!("earlier-term {terms}"),
        (_, false, true) => format!("later-term {terms}"),
        (_, true, false) => format!("shorter {lengths}"),
        (_, true, true) => format!("as-long {lengths}"),
    });
    if is_free && is_up_to_date {
        decision.fact(format!("vote-is-free term={}", m.term));
    }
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
        let (index, own) = (m.index, node.terms[&m.index]);
        rejection.fact(format!("other-term theirs={} index={index} own={own}", m.log_term));
    } else {
        rejection.fact(too_short(node, m));
    }
    let mut decisions = vec![rejection];
    if node.lab.probe() == ProbeStrategy::TermHint {
        decisions.push(hint(node, m));
    }
    decisions
}

fn too_short(node: &Node, m: &Message) -> String {
    format!("too-short index={} last={}", m.index, node.last())
}

fn accept(last: Index) -> String {
    format!("accept{last}")
}

fn end(m: &Message) -> Index {
    m.index + m.entries.len() as Index
}

/// Appends the entries to a copy of the log. Returns its last index and where it was truncated.
fn merge(node: &Node, m: &Message) -> (Index, Option<Index>) {
    let mut log: BTreeMap<Index, Term> = node.terms.clone();
    let mut truncated = None;
    for entry in m.entries.iter() {
        if log.get(&entry.index).is_some_and(|own| *own != entry.term) {
            log.retain(|index, _| *index < entry.index);
            truncated = Some(entry.index);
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
    decision.fact(match m.index {
        0 => "no-previous".to_owned(),
        index => format!("matches index={index} theirs={}", node.terms[&index]),
    });
    let is_new = |entry: &&Entry| !node.terms.contains_key(&entry.index);
    let outcome = match (truncated, m.entries.iter().find(is_new), m.entries.first()) {
        (Some(at), ..) => {
            decision.mistake("rejects-conflict", "reject");
            let (own, new) = (node.terms[&at], m.entries[(at - m.index - 1) as usize].term);
            format!("conflicts at={at} own={own} new={new} end={last}")
        }
        (_, Some(new), _) => format!("extends entries={}..{last}", new.index),
        (.., Some(first)) => format!("has-all entries={}..{} last={last}", first.index, end(m)),
        _ => format!("has-none last={last}"),
    };
    decision.fact(outcome);
    decision
}

fn commit(node: &Node, m: &Message) -> Decision {
    let committed = node.committed().max(m.commit.min(end(m)));
    let mut decision = Decision::new("commit", node, Some(m.from), committed);
    decision.mistake("copies-commit", node.committed().max(m.commit));
    let (commit, old) = (m.commit, node.committed());
    decision.fact(match committed {
        _ if commit <= old => format!("commit-not-ahead commit={commit} committed={old}"),
        reached if reached == commit => format!("commit-follows commit={commit} end={}", end(m)),
        reached => format!("commit-capped commit={commit} end={reached}"),
    });
    decision
}

fn hint(node: &Node, m: &Message) -> Decision {
    let hint = node.last_possible_match(m.index.min(node.last()), m.log_term);
    let mut decision = Decision::new("hint", node, Some(m.from), hint);
    decision.mistake("last-index", node.last());
    decision.mistake("one-back", m.index - 1);
    if !node.terms.contains_key(&m.index) {
        decision.fact(too_short(node, m));
    }
    let later = node.terms.range(..=m.index).filter(|(at, _)| **at > hint);
    let later = Vec::from_iter(later.filter(|(_, term)| **term > m.log_term).map(|it| it.0));
    if let Some((first, last)) = later.first().zip(later.last()) {
        decision.fact(format!("hint-skips entries={first}..{last} theirs={}", m.log_term));
    }
    match (hint, node.terms.get(&hint)) {
        (0, _) => decision.fact("hint-zero"),
        (_, Some(own)) => {
            decision.fact(format!("hint-stops hint={hint} own={own} theirs={}", m.log_term))
        }
        (_, None) => {}
    }
    let leader = Node::new(node.lab, m.from);
    let mut own = node.terms.range(..=m.index);
    if let Some((index, _)) = own.rfind(|(index, term)| leader.terms.get(index) == Some(term)) {
        decision.mistake("sees-leader-log", index);
    }
    decision
}
