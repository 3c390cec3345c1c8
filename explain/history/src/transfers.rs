//! Follows each leadership transfer to its end. One that succeeds ends with an election, which has
//! its own row.

use super::happening::Happening;
use super::replay::Step;
use cluster::event::{Event, NodeEvent};
use raft_core::StateType::{Candidate, Leader};
use raft_core::{MessageType, NodeId};
use status::Status;
use std::collections::BTreeSet;

#[derive(Clone, Copy)]
pub(super) enum TransferEnd {
    TimedOut,
    /// Its target was the leader before.
    Needless,
    Failed,
}

/// The targets of the transfers in progress.
#[derive(Clone, Default)]
pub(super) struct Transfers(BTreeSet<NodeId>);

impl Transfers {
    pub(super) fn read(&mut self, step: &Step, happenings: &mut Vec<Happening>) {
        let Some(cluster) = step.lab.cluster() else {
            return;
        };
        for event in step.events {
            match *event {
                Event::Node(NodeEvent::TransferAsked { to, .. }) => {
                    self.0.insert(to);
                }
                Event::Node(NodeEvent::RoleChanged { node, to: Leader, .. }) => {
                    self.0.remove(&node);
                }
                Event::Node(NodeEvent::Ticked { node }) if !self.0.is_empty() => {
                    if let Some(target) = cluster.aborted_transferee(node)
                        && self.0.remove(&target)
                    {
                        happenings.push(Happening::TransferEnded(target, TransferEnd::TimedOut));
                    }
                }
                _ => {}
            }
        }
        if self.0.is_empty() || step.is_quiet {
            return;
        }
        let status = Status::with_messages(step.lab);
        for target in self.0.extract_if(.., |target| !is_in_progress(step, &status, *target)) {
            let leads = status.latest_leader().is_some_and(|it| it.id == target);
            let end = if leads { TransferEnd::Needless } else { TransferEnd::Failed };
            happenings.push(Happening::TransferEnded(target, end));
        }
    }
}

fn is_in_progress(step: &Step, status: &Status, target: NodeId) -> bool {
    let has_lost = |event: &Event| {
        matches!(*event, Event::Node(NodeEvent::RoleChanged { node, from: Candidate, .. })
            if node == target)
    };
    let campaigns = status.node(target).is_some_and(|it| it.role == Candidate)
        && !step.events.iter().any(has_lost);
    let message = status.find_message(&|message| match message.msg_type {
        // The `From` field of this message names the target.
        MessageType::MsgTransferLeader => message.from == target,
        MessageType::MsgTimeoutNow => message.to == target,
        _ => false,
    });
    campaigns || message.is_some() || status.nodes.iter().any(|it| it.lead_transferee == target)
}
