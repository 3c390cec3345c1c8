//! Headline rules for violated invariants: what went wrong and a cause that a replay confirms.

use super::vocabulary;
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::event::{ClientEvent, Event, LabEvent, LogEvent};
use cluster::input::{Input, NodeInput, Setting};
use cluster::observe::entry_view;
use cluster::rule::Rule;
use cluster::view::{Durability, RequestOutcome};
use i18n::keys::*;
use raft_core::{Entry, Index, NodeId};

/// Describes a violated invariant, with details for the invariants that have their own sentence.
pub(super) fn invariant_violated(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Lab(LabEvent::Violated { violation }) = event else {
        return None;
    };
    let rule = Arg::invariant(violation.invariant);
    let mut draft = details(step, violation.invariant)
        .unwrap_or_else(|| Draft::new(TOLD_BROKEN, typed_args![rule]));
    draft.is_violation = true;
    Some(with_cause(step, violation.invariant, draft).suggest(TOLD_BROKEN_NEXT))
}

/// Says which nodes and entries violate an invariant, if that has a sentence of its own.
pub(super) fn details(step: &StepContext, invariant: &str) -> Option<Draft> {
    match invariant {
        "state-machine-safety" => committed_entry_replaced(step),
        "election-safety" => two_leaders_in_one_term(step),
        "committed-is-durable" => commit_not_durable(step),
        "leader-completeness" => incomplete_leader(step),
        "log-matching" => log_mismatch(step),
        "match-is-held" => wrong_match(step),
        "linearizable-history" => stale_read(step),
        _ => None,
    }
}

/// Adds the cause of a violation: a rule that was switched off or a disk that was lost, if a replay
/// without it does not violate `invariant`. Otherwise points to the initial logs, if there are any.
fn with_cause(step: &StepContext, invariant: &str, draft: Draft) -> Draft {
    let is_prevented = |remedy, is_cause: &dyn Fn(&Input) -> bool| {
        let replay = step.replay_without(remedy, is_cause);
        replay.is_some_and(|lab| lab.violations().iter().all(|it| it.invariant != invariant))
    };
    for rule in Rule::ALL {
        let switch = |on| Input::Set(Setting::Rule { rule, on });
        if step.was_ever_off(rule) && is_prevented(Some(switch(true)), &|it| *it == switch(false)) {
            let args = typed_args![cause = rule.name()];
            return draft.with_args(args).reason(TOLD_BROKEN_CAUSE);
        }
    }
    for node in step.lab.nodes_without_disk() {
        if is_prevented(None, &|it| *it == Input::Node(node, NodeInput::LoseDisk)) {
            let args = typed_args![without_disk = node];
            return draft.with_args(args).reason(TOLD_BROKEN_DISK);
        }
    }
    draft.reason_if(has_initial_logs(step), TOLD_BROKEN_START)
}

/// Returns whether the script set a node's initial state, which Raft might be unable to reach.
pub(super) fn has_initial_logs(step: &StepContext) -> bool {
    step.lab.config().is_some_and(|it| !it.disks.is_empty())
}

/// Returns the first entry that was committed at `index`, which might no longer be in any log.
fn first_committed(step: &StepContext, index: Index) -> Option<Entry> {
    step.lab.cluster()?.checker().ledger().log_entry(index)
}

/// Describes a node that commits or applies an entry that differs from the first entry committed at
/// that index.
fn committed_entry_replaced(step: &StepContext) -> Option<Draft> {
    let differs = |node: NodeId, index: Index| {
        let first = first_committed(step, index)?;
        let other = step.lab.cluster()?.entry(node, index)?;
        // Two requests with the same text differ only in their tags, which no sentence can show.
        let same = other.term == first.term && Arg::contents(other) == Arg::contents(&first);
        (!same).then_some((node, first, other))
    };
    let committed = step.find_event(|event| match event {
        Event::Log(LogEvent::Committed { node, from, to }) => {
            (from + 1..=*to).find_map(|index| differs(*node, index))
        }
        _ => None,
    });
    let applied = step.find_event(|event| match event {
        Event::Log(LogEvent::Applied { node, index, .. }) => differs(*node, *index),
        _ => None,
    });
    let is_only_applied = committed.is_none();
    let (node, first, other) = committed.or(applied)?;
    let value = Arg::contents(&first);
    let args = typed_args![node, value, other = Arg::contents(other)];
    // The loss itself was reported when the node committed the other entry.
    if is_only_applied {
        return Some(Draft::new(TOLD_LOST_APPLIED, args).about(&[node]));
    }
    let lost = entry_view(&first, Durability::Stored);
    let was_answered = step.lab.finished_requests(usize::MAX).iter().any(|request| {
        let outcome = request.ending.as_ref().map(|ending| &ending.outcome);
        // A read, or the write that took the entry's place, can be answered at the same index.
        matches!(outcome, Some(RequestOutcome::Answered { index: at, .. }) if *at == lost.index)
            && request.request.to_string() == *lost.text
    });
    Some(if was_answered {
        Draft::new(TOLD_LOST_PROMISE, args).about(&[node])
    } else {
        Draft::new(TOLD_LOST_COMMIT, args).about(&[node])
    })
}

/// Describes two leaders in the same term.
fn two_leaders_in_one_term(step: &StepContext) -> Option<Draft> {
    let leaders = step.leaders();
    let pair = leaders.windows(2).find(|pair| pair[0].term == pair[1].term)?;
    let args = typed_args![a = pair[0].id, b = pair[1].id, term = pair[0].term];
    Some(
        Draft::new(TOLD_SAME_TERM, args)
            .about(&[pair[0].id, pair[1].id])
            .reason(TOLD_SAME_TERM_WHY),
    )
}

/// Describes the newest committed entry if it is durable on no more than half of the voters.
fn commit_not_durable(step: &StepContext) -> Option<Draft> {
    let newest = first_committed(step, step.lab.committed()?)?;
    let (value, entry) = (Arg::contents(&newest), entry_view(&newest, Durability::Stored));
    let disks = step.count_voters(step.best_informed_node()?, &step.durable_holders(&entry));
    (2 * disks.have <= disks.all).then(|| {
        let draft = Draft::new(TOLD_TOO_FEW_DISKS, typed_args![value]).with_count(disks);
        draft.reason(TOLD_TOO_FEW_DISKS_WHY)
    })
}

/// Describes a leader whose log lacks a committed entry.
fn incomplete_leader(step: &StepContext) -> Option<Draft> {
    let leaders = step.leaders();
    let leader = leaders.first()?;
    let lacks = |index: &Index| {
        let committed = step.lab.committed_entry(*index).map(|(term, _)| term);
        committed.is_some() && committed != step.term_at(leader.id, *index)
    };
    let index = (leader.log.first..=step.lab.committed()?).find(lacks)?;
    let value = Arg::contents(&first_committed(step, index)?);
    let args = typed_args![node = leader.id, term = leader.term, value];
    Some(Draft::new(TOLD_LEADS_WITHOUT, args).about(&[leader.id]).reason(TOLD_LEADS_WITHOUT_WHY))
}

/// Describes two logs that have the same term at an index but differ at or just before it.
fn log_mismatch(step: &StepContext) -> Option<Draft> {
    let (node, first, last) = step.find_event(|event| match event {
        Event::Log(LogEvent::Appended { node, first, last }) => Some((*node, *first, *last)),
        _ => None,
    })?;
    let mismatch = |other: NodeId, index: Index| {
        let (own, theirs) = (step.entry_at(node, index)?, step.entry_at(other, index)?);
        let before = |id| step.term_at(id, index.saturating_sub(1));
        let differs = own.text != theirs.text || before(node)? != before(other)?;
        (own.term == theirs.term && differs).then_some((other, index))
    };
    let mut others = step.nodes.iter();
    let (other, index) =
        others.find_map(|other| (first..=last).find_map(|index| mismatch(other.id, index)))?;
    let args = typed_args![a = node, b = other, index];
    Some(
        Draft::new(TOLD_SAME_PLACE, args)
            .about(&[node, other])
            .at(&[index])
            .reason(TOLD_SAME_PLACE_WHY),
    )
}

/// Describes a leader whose `Match` for a follower names an entry that the follower lacks.
fn wrong_match(step: &StepContext) -> Option<Draft> {
    let leaders = step.leaders();
    let (leader, row) = leaders.iter().find_map(|leader| {
        let lacks = |row: &&cluster::view::ProgressView| {
            let matched = step.node(row.follower).zip(step.entry_at(leader.id, row.matched));
            matched.is_some_and(|(node, entry)| step.durability_on(node, &entry).is_none())
        };
        Some((leader, leader.progress.iter().find(lacks)?))
    })?;
    let args = typed_args![leader = leader.id, node = row.follower, matched = row.matched];
    Some(
        vocabulary::draft(step, TOLD_BELIEVES, args)
            .about(&[row.follower, leader.id])
            .reason(TOLD_BELIEVES_WHY),
    )
}

/// Describes a stale read. The report about the response says why the node served it.
fn stale_read(step: &StepContext) -> Option<Draft> {
    let (id, node, text, reply) = step.find_event(|event| match event {
        Event::Client(ClientEvent::RequestAnswered {
            request,
            node,
            text,
            reply,
            stale: Some(_),
            ..
        }) => Some((*request, *node, text, reply)),
        _ => None,
    })?;
    let reply = Arg::Reply(reply.clone());
    let value = Arg::Request(id, text.to_string());
    let args = typed_args![node, value, reply];
    Some(Draft::new(TOLD_READ_OLD, args).about(&[node]))
}
