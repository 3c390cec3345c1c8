//! The notes that point at an entry: its command, and whether it is on disk.
use super::caption::{Anchor, Caption};
use super::deleted;
use crate::content::entries;
use crate::context::Context;
use crate::request::layers::Layer;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::{Durability, HostStage, NodeView};
use i18n::{args, keys};
use narration::events::change_text;
use raft_core::{Index, StateType};

/// Returns the notes that say what is on disk.
pub(super) fn on_durability(context: &Context, node: &NodeView) -> Vec<Caption> {
    let index = context.highlights.focus_in(node.id).or(synced_in_step(context, node));
    let index = index.filter(|_| !context.hides(Layer::Unstable));
    let entry = index.and_then(|index| durability(context, node, index));
    entry.into_iter().chain(on_election(context, node)).collect()
}

pub(super) fn on_election(context: &Context, node: &NodeView) -> Vec<Caption> {
    vote(context, node).into_iter().chain(voters(context, node)).collect()
}

/// Returns the notes that quote commands or mark the end of a snapshot, most important first.
pub(super) fn on_contents(context: &Context, node: &NodeView) -> Vec<Caption> {
    let mut notes = Vec::new();
    let mut quoted = Vec::from_iter(context.highlights.focus_in(node.id));
    quoted.extend(entries::named_commands(context, node));
    if context.details.is_about_subject {
        let is_change =
            |index: &Index| context.run.entry(node.id, *index).is_some_and(|it| it.conf_change);
        let pending = latest_proposal(context, node).filter(|index| *index > node.log.committed);
        quoted.extend(context.subject.entries.iter().copied().chain(pending).filter(is_change));
    } else {
        quoted.extend(entry_of_step(context, node));
        quoted.extend(latest_proposal(context, node));
    }
    for (at, index) in quoted.iter().enumerate() {
        if !quoted[..at].contains(index) {
            notes.extend(command(context, node, *index));
        }
    }
    notes.extend(snapshot(context, node));
    notes
}

/// Quotes the command of the entry that the headline names. Only one lane gets this caption: its
/// known holder, or else the first of the headline's nodes or of the leaders that has the entry.
pub(super) fn narrated_command(context: &Context, node: &NodeView) -> Option<Caption> {
    let index = context.narrated.entry?;
    let leaders = context.run.leaders().into_iter().map(|leader| leader.id);
    let mut nodes =
        context.narrated.holder.iter().chain(&context.narrated.nodes).copied().chain(leaders);
    let mut holder = nodes.find(|id| context.run.entry(*id, index).is_some())?;
    // A node that takes no part in a repair can have a thin line, which has no captions.
    if let Some(scope) = context.repair_scope()
        && !scope.nodes().contains(&holder)
        && context.run.term_at(scope.leader, index) == context.run.term_at(holder, index)
    {
        holder = scope.leader;
    }
    if holder == node.id { command(context, node, index) } else { None }
}

/// Quotes the one entry that the headline's node has just discarded.
pub(super) fn discarded_command(context: &Context, node: &NodeView) -> Option<Caption> {
    if !context.narrated.is_leading || context.narrated.nodes.first() != Some(&node.id) {
        return None;
    }
    let index = context.run.log_events().find_map(|event| match event {
        LogEvent::Truncated { node: id, removed, .. } if *id == node.id => match &removed[..] {
            [only] if !only.text.is_empty() => Some(only.index),
            _ => None,
        },
        _ => None,
    })?;
    let wording = deleted::replaced(context, &context.run.struck(node.id)?.removal)?;
    Some(Caption::movable(Anchor::Command(index), vec![wording]))
}

/// Returns the entry that this step has appended, committed or applied on `node`, or to which it
/// has raised the leader's `Match` for `node`.
fn entry_of_step(context: &Context, node: &NodeView) -> Option<Index> {
    context.run.log_events().find_map(|event| match *event {
        LogEvent::Appended { node: id, last: index, .. }
        | LogEvent::Committed { node: id, to: index, .. }
        | LogEvent::Applied { node: id, index, .. }
            if id == node.id =>
        {
            Some(index)
        }
        LogEvent::ProgressChanged { follower, ref before, ref after, .. }
            if follower == node.id && before.matched < after.matched =>
        {
            Some(after.matched)
        }
        _ => None,
    })
}

/// Returns a leader's last entry, unless that is the no-op of its term.
fn latest_proposal(context: &Context, node: &NodeView) -> Option<Index> {
    if !node.up || node.role != StateType::Leader {
        return None;
    }
    let last = context.run.entry(node.id, node.log.last)?;
    (entries::command(context, node.id, &last) != entries::NO_OP).then_some(last.index)
}

/// Returns the last entry that this step has fsynced, if the etcd view still shows it as unstable.
fn synced_in_step(context: &Context, node: &NodeView) -> Option<Index> {
    let (_, last) = context.run.events.iter().find_map(|event| match event {
        Event::Node(NodeEvent::StageDone { node: id, stage: HostStage::WalSync, work })
            if *id == node.id =>
        {
            work.entries
        }
        _ => None,
    })?;
    (context.is_etcd_view() && last >= node.log.unstable_offset).then_some(last)
}

/// Says whether an entry is only in memory, written or fsynced. An applied entry gets no note.
fn durability(context: &Context, node: &NodeView, index: Index) -> Option<Caption> {
    let keys: &[_] = match context.run.entry(node.id, index)?.durability {
        _ if index <= node.log.machine => return None,
        Durability::Unstable => &[keys::PICTURE_DURABLE_MEMORY],
        Durability::Written => {
            &[keys::PICTURE_DURABLE_WRITTEN, keys::PICTURE_DURABLE_WRITTEN_SHORT]
        }
        Durability::Stored => &[keys::PICTURE_DURABLE_SYNCED, keys::PICTURE_VALUE_ON_DISK],
    };
    let wordings = keys.iter().map(|key| context.text(*key)).collect();
    Some(note(context, Anchor::Entry(index), index, wordings))
}

/// Quotes an entry's command, in case its cell is too small to show it. A joint membership change
/// always gets a note, because no cell has room for its details.
fn command(context: &Context, node: &NodeView, index: Index) -> Option<Caption> {
    let entry = context.run.entry(node.id, index).filter(|_| !context.hides(Layer::Commands))?;
    let command = entries::command(context, node.id, &entry);
    Some(match entries::change(context, node.id, &entry) {
        Some(change) if entries::is_joint(&change) => {
            let wordings = vec![change_text(context.locale, &change), command];
            note(context, Anchor::Entry(index), index, wordings)
        }
        _ => note(context, Anchor::Command(index), index, vec![command]),
    })
}

fn note(context: &Context, anchor: Anchor, index: Index, wordings: Vec<String>) -> Caption {
    let elsewhere = wordings.iter().map(|it| context.about_entry(index, it)).collect();
    Caption::at(anchor, wordings).or_elsewhere(elsewhere)
}

/// Says that a node's vote is not yet fsynced.
fn vote(context: &Context, node: &NodeView) -> Option<Caption> {
    let (term, vote, _) = node.host.synced_hard_state;
    if !node.up || node.vote == 0 || (term, vote) == (node.term, node.vote) {
        return None;
    }
    let is_uncounted = context.is_etcd_view()
        && node.role == StateType::Candidate
        && status::awaits_own_vote(node);
    let whole =
        if is_uncounted { keys::PICTURE_DURABLE_OWN_VOTE } else { keys::PICTURE_DURABLE_VOTE };
    let wordings = [whole, keys::PICTURE_DURABLE_VOTE_SHORT]
        .map(|key| context.fill(key, args![vote = node.vote]));
    Some(Caption::movable(Anchor::Node, wordings.to_vec()))
}

/// Names the voters that a node uses, while two leaders disagree about them.
fn voters(context: &Context, node: &NodeView) -> Option<Caption> {
    let leaders = context.run.leaders();
    let disagree = leaders.windows(2).any(|it| it[0].config.voters != it[1].config.voters);
    if !disagree || !node.up || !node.config.voters_outgoing.is_empty() {
        return None;
    }
    let nodes = crate::content::labels::nodes(context.locale, &node.config.voters);
    let wording = context.fill(keys::PICTURE_OWN_VOTERS, args![nodes]);
    Some(Caption::movable(Anchor::Node, vec![wording]))
}

/// Points at the end of a snapshot that covers more than the compacted entries.
pub(super) fn snapshot(context: &Context, node: &NodeView) -> Option<Caption> {
    let snapshot = entries::snapshot_index(node);
    if snapshot == node.log.snapshot.0 {
        return None;
    }
    let wording = context.fill(keys::PICTURE_LOGS_SNAPSHOT_AT, args![snapshot]);
    Some(Caption::movable(Anchor::Entry(snapshot), vec![wording]))
}
