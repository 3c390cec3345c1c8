//! The arrows of the drawing: the channels of `node.run`, and the ways of a Ready's parts.

use super::Part;
use super::contents::Content;
use super::node::{Job, Node};
use crate::i18n::{args, keys};
use crate::view_model::Scene;
use causes::calls::Channel;
use causes::function;
use cluster::event::BlockReason;
use cluster::rule::Rule;
use cluster::view::{HostStage, MessageFields};
use raft_core::{NONE, NodeId};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrow {
    Propc,
    Recvc,
    Confc,
    Tickc,
    Readyc,
    Advancec,
    /// The call through which the responses of both storage threads reach raft. It has no line.
    Step,
    /// From one box to another.
    Flow(Part, Part),
    /// From the Ready to a storage thread.
    Job(Part),
    /// From a storage thread to raft.
    Response(Part),
    ReplayWal,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ArrowVm {
    pub arrow: Arrow,
    /// The name of a channel or a function, or empty.
    pub name: &'static str,
    /// The name, with the remark that the channel is nil if it is.
    pub label: String,
    pub is_nil: bool,
    /// Whether this step has used it.
    pub is_bold: bool,
}

/// What has moved in the shown part of a step.
#[derive(Default)]
pub(super) struct Movement {
    pub channels: Vec<Channel>,
    /// The arrows other than channels.
    pub flows: Vec<Arrow>,
}

/// Returns the channels, and the ways that the node's current work takes. `lead` is the leader that
/// the node knows.
pub(super) fn of(scene: Scene, node: &Node, lead: NodeId, moved: &Movement) -> Vec<ArrowVm> {
    let Some(internals) = &node.internals else {
        return Vec::new();
    };
    let is_used = |channel| moved.channels.contains(&channel);
    let vm = |arrow, name: &'static str, is_nil, is_bold| {
        let label =
            if is_nil { scene.fill(keys::INSIDE_NIL, args![name]) } else { name.to_owned() };
        ArrowVm { arrow, name, label, is_nil, is_bold }
    };
    let channel = |arrow, channel: Channel, is_nil: bool| {
        vm(arrow, channel.name(), is_nil && !is_used(channel), is_used(channel))
    };
    let awaits_advance = node.ready.is_some() && !node.is_async();
    let has_response = moved.flows.iter().any(|it| matches!(it, Arrow::Response(_)));
    let way_back = if node.is_async() {
        vm(Arrow::Step, function::Step.as_str(), false, has_response)
    } else {
        channel(Arrow::Advancec, Channel::Advance, !awaits_advance)
    };
    let mut arrows = vec![
        channel(Arrow::Recvc, Channel::Recv, false),
        channel(Arrow::Tickc, Channel::Tick, false),
        channel(Arrow::Readyc, Channel::Ready, awaits_advance || !internals.has_ready),
        way_back,
    ];
    // Earlier versions of the simulator also pass on a proposal that would block in etcd.
    let is_nil = lead == NONE || node.view.host.nil_propc == Some(BlockReason::Removed);
    arrows.push(vm(Arrow::Propc, Channel::Prop.name(), is_nil, is_used(Channel::Prop) && !is_nil));
    if is_used(Channel::Conf) {
        arrows.push(channel(Arrow::Confc, Channel::Conf, false));
    }
    let planned =
        node.jobs().flat_map(|job| job.stages.iter().flat_map(move |it| flows(node, job, *it)));
    // The bold arrows come last, so that they lie above the others.
    for arrow in planned.filter(|it| !moved.flows.contains(it)).chain(moved.flows.iter().copied()) {
        if arrows.iter().all(|it| it.arrow != arrow) {
            let name = if arrow == Arrow::ReplayWal { function::replayWAL.as_str() } else { "" };
            arrows.push(vm(arrow, name, false, moved.flows.contains(&arrow)));
        }
    }
    arrows
}

/// Returns the arrows along which a step has moved something.
pub(super) fn flows_of_step(before: &Node, after: &Node) -> Vec<Arrow> {
    if !before.view.up && after.view.up {
        let has_snapshot = after.view.log.machine > 0;
        let restored = if has_snapshot { &[Part::Storage, Part::StateMachine][..] } else { &[] };
        let from_file = restored.iter().map(|to| Arrow::Flow(Part::SnapshotFile, *to));
        return from_file.chain([Arrow::ReplayWal]).collect();
    }
    let of_stage = |stage: &HostStage| {
        // Both threads can be about to respond, but only one has finished its job.
        let has_run = |job: &Job| match job.thread {
            Some(thread) if *stage == HostStage::Respond => {
                before.content(thread) != after.content(thread)
            }
            _ => job.stages.get(job.done) == Some(stage),
        };
        match before.jobs().find(has_run) {
            Some(job) => flows(before, job, *stage),
            None => flows(after, Job { thread: None, stages: &[], done: 0 }, *stage),
        }
    };
    after.completed.iter().flat_map(of_stage).collect()
}

/// Returns the arrows along which one stage of a job moves something.
fn flows(node: &Node, job: Job, stage: HostStage) -> Vec<Arrow> {
    use Arrow::Flow;
    use Part::*;
    let has = |part| node.content(part) != Content::Empty;
    let from_work = |part, to| match job.thread {
        Some(thread) => Some(Flow(thread, to)),
        None => has(part).then_some(Flow(part, to)),
    };
    let is_for_peer = |response: &MessageFields| response.to != node.view.id;
    let arrows = match stage {
        HostStage::TakeReady => return into_ready(node),
        HostStage::SnapSave => vec![from_work(Snapshot, SnapshotFile)],
        HostStage::SnapMark | HostStage::SnapRecord => vec![Some(Flow(SnapshotFile, Wal))],
        HostStage::WalSave => vec![from_work(HardState, Wal), from_work(Entries, Wal)],
        HostStage::SnapInstall if node.is_server() => vec![from_work(Snapshot, Storage)],
        HostStage::SnapInstall => {
            vec![from_work(Snapshot, Storage), from_work(Snapshot, StateMachine)]
        }
        HostStage::StorageAppend => vec![from_work(Entries, Storage)],
        HostStage::Send => {
            let is_early = !node.lab.rules().holds(Rule::PersistBeforeSend)
                && node.ready_responses.iter().flatten().any(is_for_peer);
            vec![
                from_work(Messages, Transport),
                is_early.then_some(Flow(StorageAppend, Transport)),
                has(StorageAppend).then_some(Arrow::Job(AppendThread)),
                (node.is_async() && has(CommittedEntries)).then_some(Arrow::Job(ApplyThread)),
            ]
        }
        HostStage::Apply => vec![from_work(CommittedEntries, StateMachine)],
        HostStage::SnapTake => vec![Some(Flow(StateMachine, SnapshotFile))],
        HostStage::Respond if job.thread == Some(AppendThread) => {
            let responses = node.thread_responses.first().map_or(&[][..], Vec::as_slice);
            vec![
                responses.iter().any(is_for_peer).then_some(Flow(AppendThread, Transport)),
                (!responses.iter().all(is_for_peer)).then_some(Arrow::Response(AppendThread)),
            ]
        }
        HostStage::Respond => vec![job.thread.map(Arrow::Response)],
        _ => Vec::new(),
    };
    arrows.into_iter().flatten().collect()
}

/// Returns the arrows from raft to each part of the Ready. The application takes the reads at once.
fn into_ready(node: &Node) -> Vec<Arrow> {
    use Part::*;
    let has = |part| node.content(part) != Content::Empty;
    let messages = match node.content(Messages) {
        Content::Messages(messages) => messages,
        _ => Vec::new(),
    };
    let waits = |it: &MessageFields| node.waits_for_append(it.kind);
    let ways = [
        (Unstable, Snapshot, has(Snapshot)),
        (Vote, HardState, has(HardState)),
        (Indexes, HardState, has(HardState)),
        (Unstable, Entries, has(Entries)),
        (Msgs, Messages, !messages.iter().all(waits)),
        (MsgsAfterAppend, Messages, messages.iter().any(waits)),
        (MsgsAfterAppend, StorageAppend, node.ready_responses.iter().flatten().any(waits)),
        (ToApply, CommittedEntries, has(CommittedEntries)),
        (CommittedEntries, Applyc, node.is_server() && has(CommittedEntries)),
        (Snapshot, Applyc, node.is_server() && has(Snapshot)),
        (ConfirmedReads, ReadStates, has(ReadStates)),
        (ReadStates, StateMachine, has(ReadStates)),
    ];
    ways.into_iter().filter(|way| way.2).map(|(from, to, _)| Arrow::Flow(from, to)).collect()
}

/// Names the node, the channels that the step has used, and those that are nil.
pub(super) fn description(scene: Scene, node: &str, arrows: &[ArrowVm]) -> String {
    let mut parts = vec![scene.fill(keys::INSIDE_TITLE, args![node])];
    for arrow in arrows.iter().filter(|arrow| !arrow.name.is_empty()) {
        if arrow.is_bold {
            parts.push(scene.fill(keys::INSIDE_USED, args![name = arrow.name]));
        } else if arrow.is_nil {
            parts.push(arrow.label.clone());
        }
    }
    parts.join(" · ")
}
