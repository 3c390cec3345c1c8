//! Commands that act on one node.
//!
//! Source: `rafttest/interaction_env_handler_{campaign,propose,propose_conf_change,tick,…}.go`.
use super::command::{ConfigOverrides, NodeCommand};
use super::env::{CommandError, Env, Node};
use super::{add_nodes, inspect};
use cluster::event::{Event, NodeEvent};
use raft_core::describe::describe_message;
use raft_core::{Error, Message, MessageType, NodeId, Storage};
use std::sync::Arc;

/// Runs a command on the node at `idx`.
pub(super) fn run(env: &mut Env, idx: usize, command: &NodeCommand) -> Result<(), CommandError> {
    match command {
        NodeCommand::Campaign => {
            return to_printed_error(env.with_node(idx, |node| node.raw.campaign()));
        }
        NodeCommand::Propose(data) => return propose(env, idx, data),
        NodeCommand::ProposeConfChange(change) => {
            return to_printed_error(
                env.with_node(idx, |node| node.raw.propose_conf_change(change.clone())),
            );
        }
        NodeCommand::ProposeConfChangeV2(change) => {
            return to_printed_error(
                env.with_node(idx, |node| node.raw.propose_conf_change(change.clone())),
            );
        }
        NodeCommand::TickElection => tick(env, idx, |node| node.config.election_tick),
        NodeCommand::TickHeartbeat => tick(env, idx, |node| node.config.heartbeat_tick),
        NodeCommand::SetRandomizedElectionTimeout(timeout) => env.with_node(idx, |node| {
            let raft = node.raw.raft_mut();
            raft.set_randomized_election_timeout(*timeout);
        }),
        NodeCommand::TransferLeadership(to) => {
            env.node_index(*to)?;
            env.with_node(idx, |node| node.raw.transfer_leader(*to));
        }
        NodeCommand::ForgetLeader => {
            return to_printed_error(env.with_node(idx, |node| node.raw.forget_leader()));
        }
        NodeCommand::ReportUnreachable(peer) => {
            env.node_index(*peer)?;
            env.with_node(idx, |node| node.raw.report_unreachable(*peer));
        }
        NodeCommand::SendSnapshot(to) => return send_snapshot(env, idx, *to),
        NodeCommand::Compact(index) => return inspect::compact(env, idx, *index),
        NodeCommand::RaftLog => return inspect::raft_log(env, idx),
        NodeCommand::Status => inspect::status(env, idx),
        // These three commands are extensions that etcd does not have.
        NodeCommand::ReadIndex(context) => {
            env.with_node(idx, |node| node.raw.read_index(&**context))
        }
        NodeCommand::ReportSnapshot(peer, status) => {
            env.with_node(idx, |node| node.raw.report_snapshot(*peer, *status));
        }
        NodeCommand::Restart => return add_nodes::restart(env, idx),
    }
    Ok(())
}

/// Runs `propose` and records whether the proposal was dropped.
fn propose(env: &mut Env, idx: usize, data: &str) -> Result<(), CommandError> {
    let node = idx as u64 + 1;
    let text: Arc<str> = data.into();
    env.events.push(Event::Node(NodeEvent::Proposed { node, data: text.clone() }));
    let result = env.with_node(idx, |node| node.raw.propose(data));
    if matches!(result, Err(Error::ProposalDropped(_))) {
        env.events.push(Event::Node(NodeEvent::ProposalDropped { node, data: text }));
    }
    to_printed_error(result)
}

/// Runs `tick-election` or `tick-heartbeat`. `ticks` reads the number of ticks from the node's
/// config.
fn tick(env: &mut Env, idx: usize, ticks: impl FnOnce(&Node) -> u64) {
    let count = ticks(&env.nodes[idx]);
    env.events.push(Event::Node(NodeEvent::Ticked { node: idx as u64 + 1 }));
    env.with_node(idx, |node| (0..count).for_each(|_| node.raw.tick()));
}

/// Runs `send-snapshot`: sends the state machine's current state without updating the leader's
/// `Progress`.
fn send_snapshot(env: &mut Env, idx: usize, to: NodeId) -> Result<(), CommandError> {
    let raw = &env.nodes[idx].raw;
    let snapshot = raw.storage().snapshot().map_err(CommandError::printed)?;
    let message = Message {
        msg_type: MessageType::MsgSnap,
        term: raw.raft().term(),
        from: idx as u64 + 1,
        to,
        snapshot: Some(Box::new(snapshot)),
        ..Message::default()
    };
    env.out.print(&describe_message(&message));
    env.send(message);
    Ok(())
}

/// Runs the `ext-config` extension: merges `new` into the overrides for nodes that are added later.
pub(super) fn ext_config(env: &mut Env, new: &ConfigOverrides) {
    let overrides = &mut env.overrides;
    overrides.max_size_per_msg = new.max_size_per_msg.or(overrides.max_size_per_msg);
    overrides.max_uncommitted_size = new.max_uncommitted_size.or(overrides.max_uncommitted_size);
    overrides.max_inflight_bytes = new.max_inflight_bytes.or(overrides.max_inflight_bytes);
    overrides.disable_proposal_forwarding =
        new.disable_proposal_forwarding.or(overrides.disable_proposal_forwarding);
}

/// Turns a Raft error into one that the command prints.
fn to_printed_error(result: Result<(), Error>) -> Result<(), CommandError> {
    result.map_err(CommandError::printed)
}
