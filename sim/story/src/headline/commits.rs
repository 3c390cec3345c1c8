//! Headline rules for entries that become committed, are known to be committed, or are applied.

use crate::arg::Arg::{self, Node, Nodes};
use crate::arg::{IntoArg, typed_args};
use crate::draft::Draft;
use crate::keys::Sentence;
use crate::step_context::{StepContext, voters};
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::HostStage;
use raft_core::StateType;

/// Describes the fsync that makes an entry durable on a quorum, before the leader knows it.
pub(super) fn durable_on_quorum(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::StageDone {
        node,
        stage: HostStage::WalSync,
        work,
    }) = event
    else {
        return None;
    };
    let entry = step.entry_at(*node, work.entries?.1)?;
    let leader = *step.leaders().first()?;
    let mut holders = step.durable_holders(&entry);
    let count = step.count_voters(leader, &holders);
    holders.retain(|id| id != node);
    let is_new = count.is_quorum && !step.count_voters(leader, &holders).is_quorum;
    if leader.log.committed >= entry.index || !is_new {
        return None;
    }
    let (value, old, term) = (Arg::entry(&entry), entry.term, leader.term);
    let args = typed_args![value, leader = Node(leader.id), old, term];
    let draft = |headline| Draft::new(headline, args).with_count(count);
    if old >= term {
        let draft = draft(Sentence::Committed).reason(Sentence::CommittedWhy);
        return Some(draft.suggest_step(Sentence::CommittedNext));
    }
    // Whether a membership change is committed depends on the configuration its own leader used.
    (!entry.conf_change).then(|| {
        draft(Sentence::Committed)
            .fall_back_to(Sentence::OlderUnchecked)
            .reason(Sentence::OlderUncheckedWhy)
            .fall_back_to(Sentence::Older)
            .reason(Sentence::OlderWhy)
    })
}

/// Describes a leader's commit that includes a value from an earlier term.
pub(super) fn inherited_entry_committed(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Committed { node, from, to }) = event else {
        return None;
    };
    let leader = step
        .leaders()
        .into_iter()
        .find(|leader| leader.id == *node)?;
    let mut entries = step.lab.entries(*node, *from..=*to).into_iter();
    let entry = entries.rfind(|entry| entry.term < leader.term && Arg::has_client_data(entry))?;
    let (value, old, term) = (Arg::entry(&entry), entry.term, leader.term);
    let args = typed_args![value, leader = Node(*node), old, term, last = to];
    Some(Draft::new(Sentence::Survived, args).reason(Sentence::SurvivedWhy))
}

/// Describes a leader or follower whose commit index advances.
pub(super) fn commit_index_advanced(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Committed { node, from, to }) = event else {
        return None;
    };
    let (view, entry) = (step.node(*node)?, step.entry_at(*node, *to)?);
    let value = Arg::entry(&entry);
    if view.role != StateType::Leader {
        let args = typed_args![node = Node(*node), value, leader = Node(view.lead)];
        return Some(
            Draft::new(Sentence::Learns, args).reason_if(view.lead != 0, Sentence::LearnsWhy),
        );
    }
    let (leader, first) = (Node(*node), from + 1);
    if step
        .term_at(*node, first)
        .is_some_and(|old| old < entry.term)
    {
        let args = typed_args![leader, value, first, last = to];
        return Some(Draft::new(Sentence::KnowsAll, args).reason(Sentence::KnowsAllWhy));
    }
    let mut holders = step.durable_holders(&entry);
    let count = step.count_voters(view, &holders);
    holders.retain(|id| voters(view).contains(id));
    let args = typed_args![leader, value, holders = Nodes(holders)];
    let draft = Draft::new(Sentence::Knows, args).with_count(count);
    Some(draft.reason(Sentence::KnowsWhy))
}

/// Describes a node that applies an entry with data to its state machine.
pub(super) fn entry_applied(_: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Applied { node, text, .. }) = event else {
        return None;
    };
    let args = typed_args![node = Node(*node), value = text];
    (!text.is_empty()).then(|| Draft::new(Sentence::Applies, args).reason(Sentence::AppliesWhy))
}
