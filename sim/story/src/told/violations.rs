//! Headline rules for violated invariants: what went wrong and what made it possible. A violation
//! needs a disabled rule, a lost disk, or a trace of another Raft implementation.

use super::*;
use cluster::event::{ClientEvent, LabEvent, LogEvent};
use cluster::rule::Rule;
use cluster::view::{CellView, Durability, RequestOutcome};
use raft_core::{Index, NodeId};

/// Describes a violated invariant, with details for the invariants that have their own sentence.
pub(super) fn violated(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Lab(LabEvent::Violated { violation }) = event else {
        return None;
    };
    let draft = match violation.invariant {
        "state-machine-safety" => replaced(step),
        "election-safety" => two_leaders(step),
        "committed-is-durable" => too_few_disks(step),
        "leader-completeness" => incomplete_leader(step),
        "log-matching" => log_mismatch(step),
        "match-is-held" => wrong_match(step),
        "linearizable-history" => stale_read(step),
        _ => None,
    };
    let rule = Arg::word(format!("check.{}", violation.invariant));
    let mut draft = draft.unwrap_or_else(|| Draft::new("told.broken", facts![rule]));
    draft.bad = true;
    Some(with_cause(step, draft).next("told.broken_next"))
}

/// Adds the cause as a reason if there is exactly one: a disabled rule or a lost disk.
fn with_cause(step: &Moment, draft: Draft) -> Draft {
    let off: Vec<Rule> = step.lab.rules().off().collect();
    match (&off[..], &step.lab.nodes_without_disk()[..]) {
        ([rule], []) => draft
            .with(facts![cause = rule.name()])
            .why("told.broken_cause"),
        ([], [node]) => draft
            .with(facts![cause = Node(*node)])
            .why("told.broken_disk"),
        _ => draft,
    }
}

/// Refers to a committed entry by its data, or by its index if it has no data.
fn value_or_index(text: &str, index: Index) -> Arg {
    match text {
        "" => Arg::Indexes(index, index),
        text => Arg::Text(text.to_owned()),
    }
}

/// Describes a node that commits or applies a different entry from the one first committed there.
fn replaced(step: &Moment) -> Option<Draft> {
    let differs = |node: NodeId, index: Index| {
        let (term, text) = step.lab.chosen(index)?;
        let other = step.cell(node, index)?;
        let same = other.term == term && other.text == text;
        (!same).then_some((node, index, text))
    };
    let (node, index, text) = step.find(|event| match event {
        Event::Log(LogEvent::Committed { node, from, to }) => {
            (from + 1..=*to).find_map(|index| differs(*node, index))
        }
        Event::Log(LogEvent::Applied { node, index, .. }) => differs(*node, *index),
        _ => None,
    })?;
    let value = value_or_index(&text, index);
    let args = facts![node = Node(node), value, other = Arg::at(step, node, index)];
    let was_answered = step
        .lab
        .finished_requests(usize::MAX)
        .iter()
        .any(|request| {
            let outcome = request.ending.as_ref().map(|ending| &ending.outcome);
            matches!(outcome, Some(RequestOutcome::Answered { index: at, .. }) if *at == index)
        });
    Some(match was_answered {
        true => Draft::new("told.lost_promise", args),
        false => Draft::new("told.lost_commit", args),
    })
}

/// Describes two leaders in the same term.
fn two_leaders(step: &Moment) -> Option<Draft> {
    let leaders = step.leaders();
    let pair = leaders
        .windows(2)
        .find(|pair| pair[0].term == pair[1].term)?;
    let args = facts![
        a = Node(pair[0].id),
        b = Node(pair[1].id),
        term = pair[0].term
    ];
    Some(Draft::new("told.same_term", args).why("told.same_term_why"))
}

/// Describes a committed entry that is durable on no more than half of the voters.
fn too_few_disks(step: &Moment) -> Option<Draft> {
    let index = step.lab.committed()?;
    let (term, text) = step.lab.chosen(index)?;
    let value = value_or_index(&text, index);
    let entry = CellView {
        index,
        term,
        text,
        durability: Durability::Stored,
        conf_change: false,
    };
    let disks = step.count(step.best_informed()?, &step.holders(&entry));
    let draft = Draft::new("told.too_few_disks", facts![value]).count(disks);
    (2 * disks.have <= disks.all).then(|| draft.why("told.too_few_disks_why"))
}

/// Describes a leader whose log lacks a committed entry.
fn incomplete_leader(step: &Moment) -> Option<Draft> {
    let leaders = step.leaders();
    let leader = leaders.first()?;
    let lacks = |index: &Index| {
        let chosen = step.lab.chosen(*index).map(|(term, _)| term);
        chosen.is_some() && chosen != step.term_at(leader.id, *index)
    };
    let index = (leader.log.first..=step.lab.committed()?).find(lacks)?;
    let (_, text) = step.lab.chosen(index)?;
    let value = value_or_index(&text, index);
    let args = facts![node = Node(leader.id), term = leader.term, value];
    Some(Draft::new("told.leads_without", args).why("told.leads_without_why"))
}

/// Describes two logs that have the same term at an index but differ at or just before it.
fn log_mismatch(step: &Moment) -> Option<Draft> {
    let (node, first, last) = step.find(|event| match event {
        Event::Log(LogEvent::Appended { node, first, last }) => Some((*node, *first, *last)),
        _ => None,
    })?;
    let differ = |other: NodeId, index: Index| {
        let (own, theirs) = (step.cell(node, index)?, step.cell(other, index)?);
        let before = |id| step.term_at(id, index.saturating_sub(1));
        let is_other = own.text != theirs.text || before(node)? != before(other)?;
        (own.term == theirs.term && is_other).then_some((other, index))
    };
    let mut others = step.nodes.iter();
    let (other, index) =
        others.find_map(|other| (first..=last).find_map(|index| differ(other.id, index)))?;
    let args = facts![a = Node(node), b = Node(other), index];
    Some(Draft::new("told.same_place", args).why("told.same_place_why"))
}

/// Describes a leader whose `Match` for a follower names an entry that the follower lacks.
fn wrong_match(step: &Moment) -> Option<Draft> {
    let leaders = step.leaders();
    let (leader, row) = leaders.iter().find_map(|leader| {
        let lacks = |row: &&cluster::view::ProgressView| {
            let matched = step
                .node(row.follower)
                .zip(step.cell(leader.id, row.matched));
            matched.is_some_and(|(node, entry)| step.copy(node, &entry).is_none())
        };
        Some((leader, leader.progress.iter().find(lacks)?))
    })?;
    let args = facts![
        leader = Node(leader.id),
        node = Node(row.follower),
        matched = row.matched
    ];
    Some(Draft::new("told.believes", args).why("told.believes_why"))
}

/// Describes a client that read a stale value.
fn stale_read(step: &Moment) -> Option<Draft> {
    let (node, text, reply) = step.find(|event| match event {
        Event::Client(ClientEvent::RequestAnswered {
            node,
            text,
            reply,
            stale: Some(_),
            ..
        }) => Some((*node, text, reply)),
        _ => None,
    })?;
    let reply = Arg::Reply(reply.clone());
    let args = facts![node = Node(node), value = text, reply];
    Some(Draft::new("told.read_old", args).why("told.read_old_why"))
}
