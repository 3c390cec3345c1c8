//! Describes changes to logs and to a leader's `Progress`, including membership changes and
//! snapshots.
use super::EventDescription;
use crate::args;
use crate::format::{entries, nodes, progress_state};
use crate::i18n::Locale;
use cluster::event::{LogEvent, TruncateReason};
use cluster::view::{CellView, ProgressView};
use raft_core::{ConfChangeV2, ConfState, ProbeStrategy, ProgressState, conf_changes_to_string};

pub(super) fn describe(locale: Locale, event: &LogEvent) -> EventDescription {
    let build = |weight, key: &str, args| EventDescription::new(locale, weight, key, args);
    let proposed = |weight, key: &str, node: &u64, change: &ConfChangeV2| {
        build(
            weight,
            key,
            node_args![node; change = change_text(locale, change)],
        )
        .with_source("6", "RawNode::propose_conf_change")
    };
    match event {
        LogEvent::Appended { node, first, last } => {
            let args = node_args![node; entries = entries(locale, *first, *last)];
            build(55, "event.appended", args).with_source("5.3", "RaftLog::append")
        }
        LogEvent::Truncated {
            node,
            removed,
            reason,
        } => describe_truncation(locale, node, removed, reason),
        LogEvent::AppRejected {
            follower,
            leader,
            index,
            leader_term,
            follower_term,
            hint,
            hint_term,
        } => {
            let key = match follower_term {
                Some(_) => "event.app_rejected",
                None => "event.app_rejected_short",
            };
            let hint_text = match (*hint, *hint_term) {
                (0, 0) => locale.text("event.hint_zero").into_owned(),
                (_, 0) => locale.fill("event.hint", args![hint]),
                _ => locale.fill("event.hint_with_term", args![hint, term = hint_term]),
            };
            let follower_term = follower_term.unwrap_or(0);
            let args =
                node_args![follower, leader; index, leader_term, follower_term, hint = hint_text];
            build(78, key, args)
                .with_field("Index", index)
                .with_field(locale.text("field.prev_term"), leader_term)
                .with_field("RejectHint", hint)
                .with_field(locale.text("field.hint_term"), hint_term)
                .with_source("5.3", "Raft::handle_append_entries")
        }
        LogEvent::RejectHandled {
            leader,
            follower,
            rejected,
            hint,
            hint_term,
            search,
            state,
            next_before: before,
            next_after: after,
            strategy,
            rejections,
            stale,
        } => {
            let key = match strategy {
                _ if *stale => "event.reject_stale",
                _ if *state == ProgressState::Replicate => "event.reject_replicating",
                ProbeStrategy::Decrement => "event.reject_decrement",
                ProbeStrategy::LastIndex => "event.reject_last_index",
                ProbeStrategy::TermHint => "event.reject_term_hint",
            };
            let function = match strategy {
                ProbeStrategy::TermHint => {
                    "Progress::maybe_decr_to, RaftLog::find_conflict_by_term"
                }
                _ => "Progress::maybe_decr_to",
            };
            let (after_hint, matched) = (hint.saturating_add(1), after.saturating_sub(1));
            let mut args = node_args![leader, follower; rejected, before, after, matched];
            args.extend(node_args![; hint, after_hint, hint_term, search]);
            build(if *stale { 44 } else { 77 }, key, args)
                .with_field("Next", format!("{before} → {after}"))
                .with_field("RejectHint", hint)
                .with_field(locale.text("field.hint_term"), hint_term)
                .with_field(locale.text("field.rejections"), rejections)
                .with_source("5.3", function)
        }
        LogEvent::Resumed { leader, follower } => {
            build(33, "event.resumed", node_args![leader, follower])
                .with_source("", "Raft::handle_heartbeat_response")
        }
        LogEvent::ProgressChanged {
            leader,
            follower,
            before,
            after,
        } => describe_progress_change(locale, leader, follower, before, after),
        LogEvent::Committed {
            node,
            from,
            to: last,
        } => {
            let key = match from + 1 == *last {
                true => "event.committed_one",
                false => "event.committed",
            };
            let args = node_args![node; first = from + 1, last];
            build(68, key, args).with_source("5.3, 5.4.2", "RaftLog::commit_to")
        }
        LogEvent::Applied { node, index, text } => {
            let key = match text.is_empty() {
                true => "event.applied_empty",
                false => "event.applied",
            };
            build(66, key, node_args![node; index, text]).with_source("5.3", "RaftLog::applied_to")
        }
        LogEvent::ConfChangeProposed { node, change } => {
            proposed(86, "machine.change_proposed", node, change)
        }
        LogEvent::ConfChangeDropped { node, change } => {
            proposed(88, "machine.change_dropped", node, change)
        }
        LogEvent::ConfChanged {
            node,
            index,
            config,
        } => describe_new_config(locale, node, index, config),
        LogEvent::SnapshotTaken {
            node,
            index,
            term,
            bytes,
        } => build(
            66,
            "machine.snapshot_taken",
            node_args![node; index, term, bytes],
        )
        .with_source("7", ""),
        LogEvent::SnapshotInstalled { node, index, term } => build(
            78,
            "machine.snapshot_installed",
            node_args![node; index, term],
        )
        .with_source("7", ""),
        LogEvent::Compacted { node, first, last } => {
            let args = node_args![node; entries = entries(locale, *first, *last)];
            build(65, "machine.compacted", args).with_source("7", "")
        }
    }
}

fn describe_truncation(
    locale: Locale,
    node: &u64,
    removed: &[CellView],
    reason: &TruncateReason,
) -> EventDescription {
    let index = |entry: Option<&CellView>| entry.map_or(0, |entry| entry.index);
    let entries = entries(locale, index(removed.first()), index(removed.last()));
    let mut args = node_args![node; entries];
    let mut build = |weight, key: &str, more| {
        args.extend(more);
        EventDescription::new(locale, weight, key, std::mem::take(&mut args))
    };
    match reason {
        TruncateReason::Conflict {
            leader,
            index,
            old_term: old,
            new_term: new,
        } => build(76, "event.truncated", node_args![leader; index, old, new])
            .with_source("5.3", "Unstable::truncate_and_append"),
        TruncateReason::Crash => build(90, "event.truncated_by_crash", Vec::new()),
        TruncateReason::Snapshot { index, .. } => {
            build(77, "machine.truncated_by_snapshot", node_args![; index])
                .with_source("7", "RaftLog::restore")
        }
        TruncateReason::Unrecorded => build(76, "event.truncated_untold", Vec::new()),
        TruncateReason::DiskLost => build(90, "machine.truncated_by_disk_loss", Vec::new()),
    }
}

fn describe_progress_change(
    locale: Locale,
    leader: &u64,
    follower: &u64,
    before: &ProgressView,
    after: &ProgressView,
) -> EventDescription {
    let (weight, key, function) = match () {
        () if before.state != after.state => {
            (70, "event.progress_state", transition_function(after.state))
        }
        () if before.matched != after.matched => {
            (45, "event.progress_match", "Progress::maybe_update")
        }
        () if before.next != after.next => (25, "event.progress_next", "Progress::sent_entries"),
        () if before.paused == after.paused => (12, "event.progress_other", "Progress"),
        () if after.paused => (32, "event.progress_paused", "Progress::is_paused"),
        () => (32, "event.progress_resumed", "Progress::is_paused"),
    };
    let (from, to) = (progress_state(before.state), progress_state(after.state));
    let mut args = node_args![leader, follower; from, to, match_from = before.matched];
    args.extend(
        node_args![; match_to = after.matched, next_from = before.next, next_to = after.next],
    );
    let inflights = &after.inflights;
    EventDescription::new(locale, weight, key, args)
        .with_field("State", to)
        .with_field("Match", format_change(before.matched, after.matched))
        .with_field("Next", format_change(before.next, after.next))
        .with_field(
            "Inflights",
            format!("{}/{}", inflights.slots.len(), inflights.limit),
        )
        .with_source("", function)
}

/// Returns the `raft-core` function that moves a `Progress` into `state`.
fn transition_function(state: ProgressState) -> &'static str {
    match state {
        ProgressState::Probe => "Progress::become_probe",
        ProgressState::Replicate => "Progress::become_replicate",
        ProgressState::Snapshot => "Progress::become_snapshot",
    }
}

/// Formats a value that might have changed: `3 → 5`, or `5` if it is unchanged.
fn format_change(before: u64, after: u64) -> String {
    if before == after {
        after.to_string()
    } else {
        format!("{before} → {after}")
    }
}

fn describe_new_config(
    locale: Locale,
    node: &u64,
    index: &u64,
    config: &ConfState,
) -> EventDescription {
    let key = match (
        config.voters_outgoing.is_empty(),
        config.learners.is_empty(),
    ) {
        (true, true) => "machine.changed",
        (true, false) => "machine.changed_learners",
        (false, _) => "machine.changed_joint",
    };
    let [voters, learners, outgoing] =
        [&config.voters, &config.learners, &config.voters_outgoing].map(|ids| nodes(locale, ids));
    let args = node_args![node; index, voters, learners, outgoing];
    EventDescription::new(locale, 83, key, args).with_source("6", "RawNode::try_apply_conf_change")
}

/// Formats a membership change in etcd's notation. An empty change leaves the joint configuration.
fn change_text(locale: Locale, change: &ConfChangeV2) -> String {
    match change.changes[..] {
        [] => locale.text("machine.change_leave").into_owned(),
        _ => conf_changes_to_string(&change.changes),
    }
}
