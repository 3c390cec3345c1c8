//! The collapsible sections under the narration. Each has a summary line, and sections without
//! content are omitted.

use super::labels::{self, progress_state};
use super::progress::followers;
use super::style::Tone;
use crate::i18n::{Key, args, keys};
use crate::store::Store;
use crate::store::prefs::Depth;
use crate::store::view::Section;
use ::story::narration;
use ::story::running_nodes_by_term;
use cluster::view::{Durability, HostStage, NodeView, RequestOutcome, RequestView};
use raft_core::StateType;
use timeline::lab::Lab;

/// The summary line of a collapsible section.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SectionVm {
    pub section: Section,
    /// The heading, such as `Majority`.
    pub title: String,
    /// The summary, such as `entry 2 is on 1 of 3 disks`.
    pub summary: String,
    pub tone: Tone,
    pub open: bool,
}

/// Returns the sections that have content at the current position, from top to bottom.
pub(crate) fn sections(store: &Store) -> Vec<SectionVm> {
    let lab = store.lab();
    let nodes = lab.nodes();
    let new_section = |section, title: String, summary: String| SectionVm {
        section,
        title,
        summary,
        tone: Tone::Neutral,
        open: store.view.is_expanded(section),
    };
    let mut sections = Vec::new();
    if let Some(source) = source_summary(store) {
        sections.push(new_section(
            Section::Source,
            store.text(keys::FOLD_SOURCE),
            source,
        ));
    }
    let leaders_and_candidates = running_nodes_by_term(&nodes, |role| role != StateType::Follower);
    for node in &leaders_and_candidates {
        let title = match leaders_and_candidates.len() {
            1 => store.text(keys::FOLD_MAJORITY),
            _ => store.fill(keys::FOLD_MAJORITY_OF, args![node = labels::node(node.id)]),
        };
        let summary = quorum_summary(store, lab, node);
        sections.push(new_section(Section::Quorum, title, summary));
    }
    if store.depth() == Depth::Etcd {
        let leaders = running_nodes_by_term(&nodes, |role| role == StateType::Leader);
        for leader in leaders.iter().filter(|leader| leader.progress.len() > 1) {
            let title = store.fill(keys::FOLD_BELIEFS, args![node = labels::node(leader.id)]);
            let summary = progress_summary(leader);
            sections.push(new_section(Section::Progress, title, summary));
        }
        let selected = nodes
            .iter()
            .find(|node| store.selection.node == Some(node.id));
        if let Some(node) = selected.or(leaders_and_candidates.first().copied()) {
            let title = store.fill(keys::FOLD_INSIDE, args![node = labels::node(node.id)]);
            let summary = store.text(next_stage_key(node));
            sections.push(new_section(Section::Host, title, summary));
        }
    }
    let in_flight = lab.messages().len();
    if in_flight > 0
        && (store.selection.message.is_some() || store.view.is_expanded(Section::Messages))
    {
        let summary = store.fill(keys::FOLD_FLYING, args![count = in_flight]);
        sections.push(new_section(
            Section::Messages,
            store.text(keys::FOLD_MESSAGES),
            summary,
        ));
    }
    let open = lab.open_requests();
    if !open.is_empty() || lab.finished_request_count() > 0 {
        let summary = clients_summary(store, &open);
        sections.push(new_section(
            Section::Clients,
            store.text(keys::FOLD_CLIENTS),
            summary,
        ));
    }
    let is_doubtful = lab
        .recording()
        .is_some_and(|trace| trace.has_likely_typos());
    let (key, count, tone) = match (lab.violations().len(), lab.checked_invariants().len()) {
        (0, _) if is_doubtful => (keys::FOLD_DOUBTFUL, 0, Tone::Neutral),
        (0, 0) => (keys::FOLD_NOT_CHECKED, 0, Tone::Neutral),
        (0, checked) => (keys::FOLD_ALL_HOLD, checked, Tone::Good),
        (violations, _) => (keys::FOLD_BROKEN, violations, Tone::Bad),
    };
    let summary = store.fill(key, args![count]);
    let checks = new_section(Section::Checks, store.text(keys::FOLD_RULES), summary);
    sections.push(SectionVm { tone, ..checks });
    sections
}

/// Returns a reference to the section of the paper that explains the step, or an empty text if no
/// section does. Returns `None` if the step has no event to describe.
fn source_summary(store: &Store) -> Option<String> {
    let events = store.run.timeline.events();
    let first = narration::describe_events(store.locale(), events)
        .into_iter()
        .next()?;
    let section = first.source.map_or("", |source| source.section);
    Some(match section {
        "" => String::new(),
        _ => store.fill(keys::FOLD_SECTION, args![section]),
    })
}

/// Counts a candidate's votes, or the voters that have fsynced a leader's first uncommitted entry.
/// If the leader has no uncommitted entry, the text gives its commit index.
fn quorum_summary(store: &Store, lab: &Lab, node: &NodeView) -> String {
    let all = node.config.voters.len();
    if node.role != StateType::Leader {
        return labels::votes(store.locale(), node);
    }
    let log = &node.log;
    if log.last == log.committed {
        return store.fill(keys::FOLD_ALL_COMMITTED, args![index = log.last]);
    }
    let index = log.committed + 1;
    let entry = |id| lab.entries(id, index..=index).pop();
    let stored = entry(node.id).map(|cell| (cell.term, Durability::Stored));
    let has_stored = |voter: &&u64| {
        entry(**voter).is_some_and(|cell| Some((cell.term, cell.durability)) == stored)
    };
    let have = node.config.voters.iter().filter(has_stored).count();
    store.fill(keys::FOLD_DISKS, args![index, have, all])
}

/// Counts the followers in each Progress state, for example `2 Replicate · 1 Probe`.
fn progress_summary(leader: &NodeView) -> String {
    let mut counts: Vec<(&'static str, usize)> = Vec::new();
    for row in followers(leader) {
        let state = progress_state(row.state);
        match counts.iter_mut().find(|(other, _)| *other == state) {
            Some((_, count)) => *count += 1,
            None => counts.push((state, 1)),
        }
    }
    let parts = counts
        .iter()
        .map(|(state, count)| format!("{count} {state}"));
    parts.collect::<Vec<_>>().join(" · ")
}

/// Returns the locale key that describes the next stage of a node's host, or why it is stopped.
fn next_stage_key(node: &NodeView) -> Key {
    match node.host.stage {
        _ if !node.up => keys::FOLD_DOWN,
        _ if node.paused => keys::FOLD_PAUSED,
        _ if node.host.disk_stalled => keys::FOLD_STALLED,
        None => keys::FOLD_IDLE,
        Some(HostStage::TakeReady) => keys::FOLD_READY,
        Some(HostStage::WalSave) => keys::FOLD_WRITE,
        Some(HostStage::WalSync) => keys::FOLD_FSYNC,
        Some(HostStage::Send) => keys::FOLD_SEND,
        Some(HostStage::Apply) => keys::FOLD_APPLY,
        Some(HostStage::StorageAppend | HostStage::Advance | HostStage::Respond) => {
            keys::FOLD_FINISH
        }
        Some(_) => keys::FOLD_SNAPSHOT,
    }
}

/// Summarizes the pending requests or, if there are none, the finished ones.
fn clients_summary(store: &Store, open: &[RequestView]) -> String {
    match open {
        [] => match unanswered_count(store) {
            0 => store.text(keys::FOLD_ANSWERED),
            count => store.fill(keys::FOLD_UNANSWERED, args![count]),
        },
        [one] => store.fill(keys::FOLD_ONE_WAITS, args![request = one.request]),
        _ => store.fill(keys::FOLD_WAITING, args![count = open.len()]),
    }
}

/// Counts the requests that timed out or whose node crashed before it responded.
fn unanswered_count(store: &Store) -> usize {
    let finished = store.lab().finished_requests(usize::MAX);
    let outcomes = finished
        .iter()
        .filter_map(|request| request.ending.as_ref());
    outcomes
        .filter(|ending| matches!(ending.outcome, RequestOutcome::Unknown { .. }))
        .count()
}
