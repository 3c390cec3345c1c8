//! The arrows of the drawing: the channels of `node.run`, and the ways of a Ready's parts.

use super::Part;
use super::contents::{Content, Node};
use crate::i18n::{args, keys};
use crate::view_model::Scene;
use analysis::calls::{Channel, StepCalls};
use analysis::function;
use cluster::view::HostStage;
use raft_core::NONE;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrow {
    Propc,
    Recvc,
    Confc,
    Tickc,
    Readyc,
    Advancec,
    /// `advancec` with asynchronous writes, where it leads nowhere.
    UnusedAdvancec,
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

/// Returns the arrows of a node. `step` has the calls of the step and the node before it.
pub(super) fn of(scene: Scene, node: &Node, step: Option<(&StepCalls, &Node)>) -> Vec<ArrowVm> {
    let Some(internals) = &node.internals else {
        return Vec::new();
    };
    let calls =
        || step.iter().flat_map(|(it, _)| it.calls.iter()).filter(|it| it.node == node.view.id);
    let is_used = |channel| calls().any(|call| Channel::of(call) == Some(channel));
    let vm = |arrow, name: &'static str, is_nil, is_bold| {
        let label =
            if is_nil { scene.fill(keys::INSIDE_NIL, args![name]) } else { name.to_owned() };
        ArrowVm { arrow, name, label, is_nil, is_bold }
    };
    let channel = |arrow, channel: Channel, is_nil: bool| {
        vm(arrow, channel.name(), is_nil && !is_used(channel), is_used(channel))
    };
    let awaits_advance = node.taken_ready().is_some() && !node.is_async();
    let advancec = if node.is_async() { Arrow::UnusedAdvancec } else { Arrow::Advancec };
    let mut arrows = vec![
        channel(Arrow::Recvc, Channel::Recv, false),
        channel(Arrow::Tickc, Channel::Tick, false),
        channel(Arrow::Readyc, Channel::Ready, awaits_advance || !internals.has_ready),
        channel(advancec, Channel::Advance, !awaits_advance),
    ];
    // The state of a removed node does not show whether its `propc` is nil, so that is left out.
    if node.view.lead == NONE || node.is_member() {
        // The simulator also passes on a proposal that would block in etcd.
        let is_nil = node.view.lead == NONE;
        arrows.push(vm(
            Arrow::Propc,
            Channel::Prop.name(),
            is_nil,
            is_used(Channel::Prop) && !is_nil,
        ));
    }
    if is_used(Channel::Conf) {
        arrows.push(channel(Arrow::Confc, Channel::Conf, false));
    }
    if calls().any(|call| call.name() == function::replayWAL) {
        arrows.push(vm(Arrow::ReplayWal, function::replayWAL.as_str(), false, true));
    }
    arrows.extend(flows(node).into_iter().map(|arrow| {
        vm(arrow, "", false, step.is_some_and(|(_, before)| has_carried(arrow, before, node)))
    }));
    arrows
}

fn flows(node: &Node) -> Vec<Arrow> {
    use Arrow::{Flow, Job, Response};
    use Part::*;
    let mut flows = Vec::new();
    if node.is_async() {
        flows.extend([
            Job(AppendThread),
            Job(ApplyThread),
            Response(AppendThread),
            Response(ApplyThread),
        ]);
        flows.extend([Wal, Storage, Transport].map(|to| Flow(AppendThread, to)));
        flows.push(Flow(ApplyThread, StateMachine));
    }
    if node.taken_ready().is_some() {
        flows.extend([
            Flow(Unstable, Entries),
            Flow(Msgs, Messages),
            Flow(MsgsAfterAppend, Messages),
            Flow(ToApply, CommittedEntries),
        ]);
        if !node.is_async() {
            flows.extend([
                Flow(HardState, Wal),
                Flow(Entries, Wal),
                Flow(Entries, Storage),
                Flow(Messages, Transport),
                Flow(CommittedEntries, StateMachine),
            ]);
        }
    }
    flows
}

/// Returns whether the step has moved something along an arrow.
fn has_carried(arrow: Arrow, before: &Node, node: &Node) -> bool {
    let Some(stage) = node.completed else {
        return false;
    };
    let has_content = |node: &Node, part| node.content(part) != Content::Empty;
    let has_changed = |part| before.content(part) != node.content(part);
    match (arrow, stage) {
        // A response to the node itself goes to `stepsOnAdvance` instead.
        (Arrow::Flow(Part::MsgsAfterAppend, _), HostStage::TakeReady) => {
            let mut responses = before.internals.iter().flat_map(|it| &it.msgs_after_append);
            responses.any(|response| node.is_async() || response.to != node.view.id)
        }
        (Arrow::Flow(from, to), HostStage::TakeReady) => {
            to.stages().is_empty() && has_content(before, from) && has_content(node, to)
        }
        (Arrow::Flow(Part::AppendThread, Part::Transport), _) => {
            stage == HostStage::Respond && has_content(node, Part::Transport)
        }
        (Arrow::Flow(Part::HardState, _), HostStage::SnapSave | HostStage::SnapMark) => false,
        (Arrow::Flow(_, Part::StateMachine), _) => stage == HostStage::Apply,
        (Arrow::Flow(from, to), _) => to.stages().contains(&stage) && has_content(before, from),
        (Arrow::Job(thread), HostStage::Send) | (Arrow::Response(thread), HostStage::Respond) => {
            has_changed(thread)
        }
        _ => false,
    }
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
