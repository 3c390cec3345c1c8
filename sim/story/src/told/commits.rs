//! Headline rules for entries that become committed, are known to be committed, or are applied.

use super::*;
use cluster::event::{LogEvent, NodeEvent};
use cluster::view::HostStage;
use raft_core::StateType;

/// Describes the fsync that makes an entry durable on a quorum, before the leader knows it.
pub(super) fn on_majority(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::StageDone {
        node,
        stage: HostStage::WalSync,
        work,
    }) = event
    else {
        return None;
    };
    let entry = step.cell(*node, work.entries?.1)?;
    let leader = *step.leaders().first()?;
    let mut holders = step.holders(&entry);
    let count = step.count(leader, &holders);
    holders.retain(|id| id != node);
    let is_new = count.is_enough && !step.count(leader, &holders).is_enough;
    if leader.log.committed >= entry.index || !is_new {
        return None;
    }
    let (value, old, term) = (Arg::entry(&entry), entry.term, leader.term);
    let args = facts![value, leader = Node(leader.id), old, term];
    let draft = |headline| Draft::new(headline, args).count(count);
    Some(match old < term {
        // Whether a membership change is committed depends on the configuration its own leader
        // used.
        true if entry.conf_change => return None,
        true => draft("told.committed")
            .otherwise("told.older_unchecked")
            .why("told.older_unchecked_why")
            .otherwise("told.older")
            .why("told.older_why"),
        false => draft("told.committed")
            .why("told.committed_why")
            .forward("told.committed_next"),
    })
}

/// Describes a leader's commit that includes a value from an earlier term.
pub(super) fn survived(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Committed { node, from, to }) = event else {
        return None;
    };
    let leader = step.leaders().into_iter().find(|one| one.id == *node)?;
    let mut entries = step.lab.cells(*node, *from..=*to).into_iter();
    let entry = entries.rfind(|entry| entry.term < leader.term && Arg::is_value(entry))?;
    let (value, old, term) = (Arg::entry(&entry), entry.term, leader.term);
    let args = facts![value, leader = Node(*node), old, term, last = to];
    Some(Draft::new("told.survived", args).why("told.survived_why"))
}

/// Describes a leader or follower whose commit index advances.
pub(super) fn known(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Committed { node, from, to }) = event else {
        return None;
    };
    let (view, entry) = (step.node(*node)?, step.cell(*node, *to)?);
    let value = Arg::entry(&entry);
    if view.role != StateType::Leader {
        let args = facts![node = Node(*node), value, leader = Node(view.lead)];
        return Some(Draft::new("told.learns", args).why_if(view.lead != 0, "told.learns_why"));
    }
    let (leader, first) = (Node(*node), from + 1);
    if step
        .term_at(*node, first)
        .is_some_and(|old| old < entry.term)
    {
        let args = facts![leader, value, first, last = to];
        return Some(Draft::new("told.knows_all", args).why("told.knows_all_why"));
    }
    let mut holders = step.holders(&entry);
    let count = step.count(view, &holders);
    holders.retain(|id| voters(view).contains(id));
    let args = facts![leader, value, holders = Nodes(holders)];
    let draft = Draft::new("told.knows", args).count(count);
    Some(draft.why("told.knows_why"))
}

/// Describes a node that applies an entry with data to its state machine.
pub(super) fn applied(_: &Moment, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Applied { node, text, .. }) = event else {
        return None;
    };
    let args = facts![node = Node(*node), value = text];
    (!text.is_empty()).then(|| Draft::new("told.applies", args).why("told.applies_why"))
}
