//! The sections under the story. Each has a summary line and can be opened; sections without content are left out.

use super::narration;
use super::progress::followers;
use super::words::{self, progress_state};
use crate::i18n::args;
use crate::store::Store;
use crate::store::prefs::Depth;
use crate::store::view::Fold;
use ::story::latest;
use cluster::view::{Durability, HostStage, NodeView, RequestOutcome, RequestView};
use raft_core::StateType;
use timeline::lab::Lab;

#[derive(Clone, Debug, PartialEq)]
pub struct FoldVm {
    pub fold: Fold,
    /// `Majority`.
    pub title: String,
    /// `entry 2 is on 1 of 3 disks`.
    pub summary: String,
    /// Good or bad news; `None`: neither.
    pub good: Option<bool>,
    pub open: bool,
}

pub fn folds(store: &Store) -> Vec<FoldVm> {
    let lab = store.lab();
    let nodes = lab.nodes();
    let line = |fold, title: String, summary: String| FoldVm {
        fold,
        title,
        summary,
        good: None,
        open: store.view.is_open(fold),
    };
    let mut lines = Vec::new();
    if let Some(source) = source(store) {
        lines.push(line(Fold::Source, store.text("fold.source"), source));
    }
    let counting = latest(&nodes, |role| role != StateType::Follower);
    for node in &counting {
        let title = match counting.len() {
            1 => store.text("fold.majority"),
            _ => store.fill("fold.majority_of", args![node = words::node(node.id)]),
        };
        lines.push(line(Fold::Majority, title, majority(store, lab, node)));
    }
    if store.depth() == Depth::Etcd {
        let leaders = latest(&nodes, |role| role == StateType::Leader);
        for leader in leaders.iter().filter(|leader| leader.progress.len() > 1) {
            let title = store.fill("fold.beliefs", args![node = words::node(leader.id)]);
            lines.push(line(Fold::Beliefs, title, beliefs(leader)));
        }
        let selected = nodes
            .iter()
            .find(|node| store.selection.node == Some(node.id));
        if let Some(node) = selected.or(counting.first().copied()) {
            let title = store.fill("fold.inside", args![node = words::node(node.id)]);
            lines.push(line(Fold::Inside, title, store.text(inside(node))));
        }
    }
    let in_flight = lab.messages().len();
    if in_flight > 0 && (store.selection.message.is_some() || store.view.is_open(Fold::Messages)) {
        let summary = store.fill("fold.flying", args![count = in_flight]);
        lines.push(line(Fold::Messages, store.text("fold.messages"), summary));
    }
    let open = lab.open_requests();
    if !open.is_empty() || lab.finished_request_count() > 0 {
        let summary = clients(store, &open);
        lines.push(line(Fold::Clients, store.text("fold.clients"), summary));
    }
    let is_doubtful = lab.recording().is_some_and(|trace| trace.is_doubtful());
    let (key, count, good) = match (lab.violations().len(), lab.checked().len()) {
        (0, _) if is_doubtful => ("fold.doubtful", 0, None),
        (0, 0) => ("fold.not_checked", 0, None),
        (0, checked) => ("fold.all_hold", checked, Some(true)),
        (broken, _) => ("fold.broken", broken, Some(false)),
    };
    let summary = store.fill(key, args![count]);
    let rules = line(Fold::Rules, store.text("fold.rules"), summary);
    lines.push(FoldVm { good, ..rules });
    lines
}

/// The section of the paper behind the sentence.
fn source(store: &Store) -> Option<String> {
    let events = store.run.timeline.events();
    let first = narration::step(store.locale(), events).into_iter().next()?;
    let section = first.source.map_or("", |source| source.section);
    Some(match section {
        "" => String::new(),
        _ => store.fill("fold.section", args![section]),
    })
}

/// The replication of the next entry, or the votes of a candidate.
fn majority(store: &Store, lab: &Lab, node: &NodeView) -> String {
    let all = node.config.voters.len();
    if node.role != StateType::Leader {
        return words::votes(store.locale(), node);
    }
    let log = &node.log;
    if log.last == log.committed {
        return store.fill("fold.all_committed", args![index = log.last]);
    }
    let index = log.committed + 1;
    let entry = |id| lab.cells(id, index..=index).pop();
    let stored = entry(node.id).map(|cell| (cell.term, Durability::Stored));
    let holds = |voter: &&u64| {
        entry(**voter).is_some_and(|cell| Some((cell.term, cell.durability)) == stored)
    };
    let have = node.config.voters.iter().filter(holds).count();
    store.fill("fold.disks", args![index, have, all])
}

/// The number of followers in each state: `2 Replicate · 1 Probe`.
fn beliefs(leader: &NodeView) -> String {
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

/// The next stage of a node's host.
fn inside(node: &NodeView) -> &'static str {
    match node.host.stage {
        _ if !node.up => "fold.down",
        _ if node.paused => "fold.paused",
        _ if node.host.disk_stalled => "fold.stalled",
        None => "fold.idle",
        Some(HostStage::TakeReady) => "fold.ready",
        Some(HostStage::WalSave) => "fold.write",
        Some(HostStage::WalSync) => "fold.fsync",
        Some(HostStage::Send) => "fold.send",
        Some(HostStage::Apply) => "fold.apply",
        Some(HostStage::StorageAppend | HostStage::Advance | HostStage::Respond) => "fold.finish",
        Some(_) => "fold.snapshot",
    }
}

fn clients(store: &Store, open: &[RequestView]) -> String {
    match open {
        [] => match unanswered(store) {
            0 => store.text("fold.answered"),
            count => store.fill("fold.unanswered", args![count]),
        },
        [one] => store.fill("fold.one_waits", args![request = one.request]),
        _ => store.fill("fold.waiting", args![count = open.len()]),
    }
}

/// Requests whose clients gave up, or lost the node that they had asked.
fn unanswered(store: &Store) -> usize {
    let ended = store.lab().finished_requests(usize::MAX);
    let outcomes = ended.iter().filter_map(|request| request.ending.as_ref());
    outcomes
        .filter(|ending| matches!(ending.outcome, RequestOutcome::Unknown { .. }))
        .count()
}
