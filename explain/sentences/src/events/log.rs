//! Describes changes to logs and to a leader's `Progress`, including membership changes and
//! snapshots.
use super::EventDescription;
use crate::arg::shorten;
use crate::format::{self, entries, nodes, progress_state};
use cluster::event::{LogEvent, TruncateReason};
use cluster::view::{EntryView, ProgressView};
use i18n::Locale;
use i18n::args;
use i18n::keys::{self, Key};
use raft_core::{ConfChangeType, ConfChangeV2, ConfState, ProbeStrategy, ProgressState};
use status::BackoffCase;

/// Describes a log event. The numbers are [weights](EventDescription::weight).
#[expect(clippy::too_many_lines, reason = "one flat arm per kind of event")]
pub(super) fn describe(locale: Locale, event: &LogEvent) -> EventDescription {
    let build = |weight, key: Key, args| EventDescription::new(locale, weight, key, args);
    let proposed = |weight, key: Key, node: &u64, change: &ConfChangeV2| {
        build(weight, key, node_args![node; change = change_text(locale, change)])
            .with_source("6", "RawNode::propose_conf_change")
    };
    match event {
        LogEvent::Appended { node, first, last } => {
            let args = node_args![node; entries = entries(locale, *first, *last)];
            build(55, keys::EVENT_APPENDED, args).with_source("5.3", "RaftLog::append")
        }
        LogEvent::Truncated { node, removed, reason } => {
            describe_truncation(locale, node, removed, reason)
        }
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
                Some(_) => keys::EVENT_APP_REJECTED,
                None => keys::EVENT_APP_REJECTED_SHORT,
            };
            let hint_text = match (*hint, *hint_term) {
                (0, 0) => locale.get(keys::EVENT_HINT_ZERO).into_owned(),
                (_, 0) => locale.format(keys::EVENT_HINT, args![hint]),
                _ => locale.format(keys::EVENT_HINT_WITH_TERM, args![hint, term = hint_term]),
            };
            let follower_term = follower_term.unwrap_or(0);
            let args =
                node_args![follower, leader; index, leader_term, follower_term, hint = hint_text];
            build(78, key, args)
                .with_field("Index", index)
                .with_field("MsgApp.LogTerm", leader_term)
                .with_field("RejectHint", hint)
                .with_field("MsgAppResp.LogTerm", hint_term)
                .with_source("5.3", "Raft::handle_append_entries")
        }
        LogEvent::RejectHandled {
            leader,
            follower,
            rejected,
            hint,
            hint_term,
            search,
            next_before: before,
            next_after: after,
            strategy,
            rejections,
            stale,
            ..
        } => {
            let key = match BackoffCase::of_event(event) {
                Some(BackoffCase::Stale) => keys::EVENT_REJECT_STALE,
                Some(BackoffCase::ToMatch) => keys::EVENT_REJECT_REPLICATING,
                Some(BackoffCase::AboveMatch) => keys::EVENT_REJECT_LIMITED,
                Some(BackoffCase::Decrement) => keys::EVENT_REJECT_DECREMENT,
                // The leader searches its log only if the hint has a term.
                _ if *strategy == ProbeStrategy::TermHint && *hint_term > 0 => {
                    keys::EVENT_REJECT_TERM_HINT
                }
                _ => keys::EVENT_REJECT_LAST_INDEX,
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
                .with_field("MsgAppResp.LogTerm", hint_term)
                .with_field(locale.get(keys::FIELD_REJECTIONS), rejections)
                .with_source("5.3", function)
        }
        LogEvent::Resumed { leader, follower } => {
            build(33, keys::EVENT_RESUMED, node_args![leader, follower])
                .with_source("", "Raft::handle_heartbeat_response")
        }
        LogEvent::ProgressChanged { leader, follower, before, after } => {
            describe_progress_change(locale, leader, follower, before, after)
        }
        LogEvent::Committed { node, from, to: last } => {
            let key =
                if from + 1 == *last { keys::EVENT_COMMITTED_ONE } else { keys::EVENT_COMMITTED };
            let args = node_args![node; first = from + 1, last];
            build(68, key, args).with_source("5.3, 5.4.2", "RaftLog::commit_to")
        }
        LogEvent::Applied { node, index, text } => {
            let key = if text.is_empty() { keys::EVENT_APPLIED_EMPTY } else { keys::EVENT_APPLIED };
            build(66, key, node_args![node; index, text = shorten(&text.to_string())])
                .with_source("5.3", "RaftLog::applied_to")
        }
        LogEvent::ConfChangeProposed { node, change } => {
            proposed(86, keys::MACHINE_CHANGE_PROPOSED, node, change)
        }
        LogEvent::ConfChangeDropped { node, change } => {
            proposed(88, keys::MACHINE_CHANGE_DROPPED, node, change)
        }
        LogEvent::ConfChanged { node, index, config } => {
            describe_new_config(locale, node, index, config)
        }
        LogEvent::SnapshotTaken { node, index, term, bytes } => {
            build(66, keys::MACHINE_SNAPSHOT_TAKEN, node_args![node; index, term, bytes])
                .with_source("7", "")
        }
        LogEvent::SnapshotInstalled { node, index, term } => {
            build(78, keys::MACHINE_SNAPSHOT_INSTALLED, node_args![node; index, term])
                .with_source("7", "")
        }
        LogEvent::Compacted { node, first, last } => {
            let args = node_args![node; entries = entries(locale, *first, *last)];
            build(65, keys::MACHINE_COMPACTED, args).with_source("7", "")
        }
    }
}

/// Describes entries that are removed from the end of a log, and why.
fn describe_truncation(
    locale: Locale,
    node: &u64,
    removed: &[EntryView],
    reason: &TruncateReason,
) -> EventDescription {
    let index = |entry: Option<&EntryView>| entry.map_or(0, |entry| entry.index);
    let entries = entries(locale, index(removed.first()), index(removed.last()));
    let mut args = node_args![node; entries];
    let mut build = |weight, key: Key, more| {
        args.extend(more);
        EventDescription::new(locale, weight, key, std::mem::take(&mut args))
    };
    match reason {
        TruncateReason::Conflict { leader, index, old_term: old, new_term: new } => {
            build(76, keys::EVENT_TRUNCATED, node_args![leader; index, old, new])
                .with_source("5.3", "Unstable::truncate_and_append")
        }
        TruncateReason::Crash => build(90, keys::EVENT_TRUNCATED_BY_CRASH, Vec::new()),
        TruncateReason::Snapshot { index, .. } => {
            build(77, keys::MACHINE_TRUNCATED_BY_SNAPSHOT, node_args![; index])
                .with_source("7", "RaftLog::restore")
        }
        TruncateReason::Unrecorded => build(76, keys::EVENT_TRUNCATED_UNTOLD, Vec::new()),
        TruncateReason::DiskLost => build(90, keys::MACHINE_TRUNCATED_BY_DISK_LOSS, Vec::new()),
    }
}

/// Describes the most important difference between two versions of a follower's `Progress`.
fn describe_progress_change(
    locale: Locale,
    leader: &u64,
    follower: &u64,
    before: &ProgressView,
    after: &ProgressView,
) -> EventDescription {
    let (weight, key, function) = match () {
        () if before.state != after.state => {
            (70, keys::EVENT_PROGRESS_STATE, transition_function(after.state))
        }
        () if before.matched != after.matched && leader == follower => {
            (45, keys::EVENT_PROGRESS_OWN_MATCH, "Progress::maybe_update")
        }
        () if before.matched != after.matched => {
            (45, keys::EVENT_PROGRESS_MATCH, "Progress::maybe_update")
        }
        () if before.next != after.next => {
            (25, keys::EVENT_PROGRESS_NEXT, "Progress::sent_entries")
        }
        () if before.paused == after.paused => (12, keys::EVENT_PROGRESS_OTHER, "Progress"),
        () if after.paused => (32, keys::EVENT_PROGRESS_PAUSED, "Progress::is_paused"),
        () => (32, keys::EVENT_PROGRESS_RESUMED, "Progress::is_paused"),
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
        .with_field("Inflights", format!("{}/{}", inflights.slots.len(), inflights.limit))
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
    if before == after { after.to_string() } else { format!("{before} → {after}") }
}

/// Describes a node that applies the membership change at `index` and switches to `config`.
fn describe_new_config(
    locale: Locale,
    node: &u64,
    index: &u64,
    config: &ConfState,
) -> EventDescription {
    let key = match (config.voters_outgoing.is_empty(), config.learners.is_empty()) {
        (true, true) => keys::MACHINE_CHANGED,
        (true, false) => keys::MACHINE_CHANGED_LEARNERS,
        (false, _) => keys::MACHINE_CHANGED_JOINT,
    };
    let [voters, learners, outgoing] =
        [&config.voters, &config.learners, &config.voters_outgoing].map(|ids| nodes(locale, ids));
    let args = node_args![node; index, voters, learners, outgoing];
    EventDescription::new(locale, 83, key, args).with_source("6", "RawNode::try_apply_conf_change")
}

/// Describes a membership change in words. An empty change leaves the joint configuration.
pub fn change_text(locale: Locale, change: &ConfChangeV2) -> String {
    if change.changes.is_empty() {
        return locale.get(keys::MACHINE_CHANGE_LEAVE).into_owned();
    }
    let parts = change.changes.iter().map(|single| {
        let key = match single.change_type {
            ConfChangeType::ConfChangeAddNode => keys::MACHINE_CHANGE_VOTER,
            ConfChangeType::ConfChangeAddLearnerNode => keys::MACHINE_CHANGE_LEARNER,
            ConfChangeType::ConfChangeRemoveNode => keys::MACHINE_CHANGE_REMOVE,
            ConfChangeType::ConfChangeUpdateNode => keys::MACHINE_CHANGE_UPDATE,
        };
        locale.format(key, args![node = format::node(single.node_id)])
    });
    parts.collect::<Vec<_>>().join(&locale.get(keys::WORD_LIST))
}
