//! What a run and a lesson need room for. It is measured once, so nothing moves between steps.

use crate::Headroom;
use crate::context::EntrySource;
use crate::side;
use crate::subject::Subject;
use analysis::evidence::Evidence;
use cluster::view::NodeView;
use raft_core::{ConfChangeV2, Index, NodeId, StateType};
use std::collections::BTreeMap;
use timeline::Timeline;
use timeline::lab::Lab;

/// Free play has room for this many entries, with commands such as `x=10`.
const FREE_PLAY_ENTRIES: Index = 9;
const FREE_PLAY_CHARS: usize = 4;
/// A recorded run is measured at its marks, and at this many other positions.
const SAMPLES: usize = 8;
/// An etcd test script or a trace is measured for at most this many steps.
const MAX_STEPS: usize = 5_000;
/// Only this many last entries of a log are read.
pub(crate) const MAX_SEARCHED: Index = 24;

/// The logs of a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RunPlan {
    /// The last index of the longest log.
    pub(crate) entries: Index,
    /// The index up to which all logs are compacted from the start.
    pub(crate) compacted: Index,
    /// The most columns from the lowest commit index to the free slot after the longest log.
    pub(crate) unsettled: Index,
    /// Whether two logs have different terms at an index.
    pub(crate) has_conflict: bool,
    /// The number of characters in the longest command.
    pub(crate) command_chars: usize,
    pub(crate) commands: BTreeMap<Index, Vec<String>>,
    pub(crate) changes: BTreeMap<Index, Vec<ConfChangeV2>>,
    /// The command that a leader has just appended when the run ends, if it is short.
    pub(crate) pending: Option<String>,
}

impl RunPlan {
    pub fn free_play() -> Self {
        RunPlan { entries: FREE_PLAY_ENTRIES, command_chars: FREE_PLAY_CHARS, ..Self::default() }
    }

    /// Measures the whole of a recorded run.
    pub fn recorded(run: &Timeline) -> Self {
        let mut run = run.clone();
        run.seek(run.len());
        if !run.lab().is_interactive() {
            while run.position() < MAX_STEPS && run.step() {}
        }
        let mut plan = RunPlan::at_step(&run);
        let mut positions = Vec::from_iter((0..run.len()).step_by(run.len() / SAMPLES + 1));
        positions.extend(run.names().iter().map(|(_, position)| *position));
        positions.sort_unstable();
        for position in positions {
            run.seek(position);
            plan.include(run.lab());
        }
        plan
    }

    /// Measures a run at its current position only.
    pub(crate) fn at_step(run: &Timeline) -> Self {
        let mut plan = RunPlan {
            entries: run.chronicle().longest_log(),
            compacted: Index::MAX,
            pending: pending_command(run.lab()),
            ..Self::default()
        };
        plan.include(run.lab());
        plan
    }

    /// Returns the number of columns that the logs need without folding, including the free slot.
    pub(crate) fn columns(&self) -> Index {
        self.entries.saturating_sub(self.compacted.saturating_sub(1)) + 1
    }

    fn include(&mut self, lab: &Lab) {
        let nodes = lab.node_summaries();
        let logs = || nodes.iter().map(|node| node.log);
        self.compacted =
            logs().map(|log| log.snapshot.0).fold(self.compacted, Index::min).min(self.entries);
        // A node that is down or new only lags behind, which a folded range can show.
        let active = nodes.iter().filter(|node| node.up && node.log.last > 0);
        if let Some(committed) = active.map(|node| node.log.committed).min() {
            let last = logs().map(|log| log.last).max().unwrap_or(0);
            self.unsettled = self.unsettled.max((last + 2).saturating_sub(committed.max(1)));
        }
        let conflicts = |node: &NodeView, other: &NodeView| {
            let copies = lab.entries(other.id, node.log.last..=node.log.last);
            copies.iter().any(|entry| entry.term != node.log.last_term)
        };
        for node in &nodes {
            self.has_conflict |= nodes.iter().any(|other| conflicts(node, other));
            self.include_entries(lab, node);
        }
    }

    fn include_entries(&mut self, lab: &Lab, node: &NodeView) {
        let first = node.log.last.saturating_sub(MAX_SEARCHED - 1).max(node.log.first);
        for entry in lab.entries(node.id, first..=node.log.last) {
            if entry.conf_change {
                let known = self.changes.entry(entry.index).or_default();
                known
                    .extend(lab.conf_change(node.id, entry.index).filter(|it| !known.contains(it)));
            } else {
                self.command_chars = self.command_chars.max(entry.text.chars().count());
                let known = self.commands.entry(entry.index).or_default();
                known.extend(Some(entry.text.to_string()).filter(|it| !known.contains(it)));
            }
        }
    }
}

fn pending_command(lab: &Lab) -> Option<String> {
    let nodes = lab.node_summaries();
    let leader = nodes.iter().find(|it| it.up && it.role == StateType::Leader)?;
    let last = leader.log.last;
    let entry = lab.entries(leader.id, last..=last).pop()?;
    let is_short = (1..=FREE_PLAY_CHARS).contains(&entry.text.chars().count());
    (last > leader.log.committed && is_short).then(|| entry.text.to_string())
}

/// What the cards of a lesson need together.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LessonPlan {
    /// Everything that any card is about.
    pub subject: Subject,
    /// The lanes that need room above their logs, for each size of the cluster.
    pub(crate) headroom: BTreeMap<(usize, NodeId), Headroom>,
    /// The width of the widest counts and timers.
    pub(crate) evidence_width: i32,
}

impl LessonPlan {
    /// Makes room for the evidence of a card that has this many nodes.
    pub fn include(&mut self, evidence: &Evidence, nodes: usize) {
        self.evidence_width = self.evidence_width.max(side::width_for(evidence));
        for node in evidence.nodes() {
            if let Some(wanted) = Headroom::for_evidence(evidence, node) {
                let headroom = self.headroom.entry((nodes, node)).or_insert(wanted);
                *headroom = wanted.max(*headroom);
            }
        }
    }
}
