//! The reports about entries that reach a stage, on one node or summed up for several.

use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::report::{HeadlineSubject, Report, StepReports};
use crate::step_context::StepContext;
use crate::subject::Scope;
use i18n::keys::*;
use raft_core::{Index, NodeId};

/// A stage of an entry on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// It enters `unstable`.
    Appended,
    /// It is fsynced.
    Persisted,
    /// It enters `Storage`.
    Stored,
    /// It leaves `unstable`.
    Stable,
    /// `committed` passes it.
    Committed,
    /// The state machine executes it.
    Executed,
    /// `applied` passes it.
    Applied,
}

/// Consecutive entries reach a stage on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Move {
    /// The stage that they reach.
    pub stage: Stage,
    /// The node whose log has them.
    pub node: NodeId,
    /// The first and the last index.
    pub entries: (Index, Index),
}

impl Stage {
    /// Returns the headlines that tell only this stage. The first can list several nodes.
    pub fn headlines(self) -> &'static [Key] {
        match self {
            Stage::Appended => &[TOLD_IN_MEMORY],
            Stage::Persisted => &[TOLD_ON_DISK, TOLD_ON_DISK_FOLLOWER],
            Stage::Stored => &[TOLD_IN_STORAGE],
            Stage::Stable => &[TOLD_LEAVES_UNSTABLE],
            Stage::Committed => &[TOLD_LEARNS, TOLD_KNOWS],
            Stage::Executed => &[TOLD_APPLIES],
            Stage::Applied => &[TOLD_MOVES_APPLIED],
        }
    }
}

/// Makes `reports` tell `moves`, in place of its own reports about their stages or about the state
/// of the cluster.
pub(crate) fn tell(step: &StepContext, reports: &mut StepReports, moves: &[Move]) {
    let check =
        |(it, nodes)| Report::from_draft(step, draft(step, it, nodes), HeadlineSubject::Event(0));
    let told = Vec::from_iter(by_entries(moves).into_iter().filter_map(check));
    if told.is_empty() {
        return;
    }
    let stays = |report: &Report| {
        report.notable_headline().is_some()
            && !moves.iter().any(|it| it.stage.headlines().contains(&report.headline))
    };
    let end = if stays(reports.main()) { reports.main } else { reports.all.len() };
    reports.main = reports.all[..end].iter().filter(|it| stays(it)).count();
    reports.all.retain(stays);
    reports.all.extend(told);
}

/// Unites the consecutive moves of each node, and then lists the nodes with the same move. The
/// latest move comes first, because the diagram highlights it.
fn by_entries(moves: &[Move]) -> Vec<(Move, Vec<NodeId>)> {
    let mut united = Vec::<Move>::new();
    for earlier in moves.iter().rev() {
        let continues = |it: &&mut Move| {
            // The sentence about `applied` gives only its new value.
            let is_next = earlier.entries.1 + 1 == it.entries.0 || it.stage == Stage::Applied;
            (it.stage, it.node) == (earlier.stage, earlier.node) && is_next
        };
        match united.iter_mut().find(continues) {
            Some(later) if later.stage != Stage::Applied => later.entries.0 = earlier.entries.0,
            Some(_) => {}
            None if earlier.stage == Stage::Applied => {
                united.push(Move { entries: (earlier.entries.1, earlier.entries.1), ..*earlier });
            }
            None => united.push(*earlier),
        }
    }
    let mut groups = Vec::<(Move, Vec<NodeId>)>::new();
    for one in united {
        match groups.iter_mut().find(|(it, _)| (it.stage, it.entries) == (one.stage, one.entries)) {
            Some((_, nodes)) => nodes.push(one.node),
            None => groups.push((one, vec![one.node])),
        }
    }
    groups
}

fn draft(step: &StepContext, Move { stage, node, entries }: Move, mut nodes: Vec<NodeId>) -> Draft {
    let (first, last) = entries;
    let is_leader = step.leaders().iter().any(|leader| nodes == [leader.id]);
    let headline =
        if is_leader && stage == Stage::Committed { TOLD_KNOWS } else { stage.headlines()[0] };
    let is_synchronous = step.node(node).is_some_and(|it| !it.host.is_async());
    let report = match stage {
        _ if is_synchronous => "Advance",
        Stage::Stable => "MsgStorageAppendResp",
        _ => "MsgStorageApplyResp",
    };
    // Two leaders can replicate different entries at the same index.
    let is_same = nodes.iter().all(|id| step.term_at(*id, last) == step.term_at(node, last));
    let value =
        if is_same { Arg::entry_range(step, node, entries) } else { Arg::Indexes(first, last) };
    let is_alone = nodes.len() == 1;
    let machine =
        step.node(node).filter(|it| it.host.is_server()).map_or(last, |it| it.log.machine);
    let explains_applied = is_alone && stage == Stage::Applied;
    // The diagram tints at most two lanes.
    let mut draft = Draft::new(headline, &[]).about(if nodes.len() <= 2 { &nodes } else { &[] });
    if headline == TOLD_KNOWS {
        draft.subject.scope = Scope::AllNodes;
    }
    nodes.sort_unstable();
    let entry_count = last + 1 - first;
    draft
        .with_args(typed_args![
            node = nodes,
            leader = node,
            value,
            entry_count,
            first,
            last,
            report,
            machine
        ])
        .reason_if(is_alone && stage == Stage::Stable, TOLD_LEAVES_UNSTABLE_WHY)
        .reason_if(explains_applied && machine >= last, TOLD_MOVES_APPLIED_WHY)
        .reason_if(explains_applied && machine < last, TOLD_APPLIED_AHEAD_WHY)
        .suggest_step(TOLD_FORWARD)
}
