//! Commands that act on one node.
//!
//! Source: `rafttest/interaction_env_handler_{campaign,propose,propose_conf_change,tick,…}.go`.
use super::command::{Limits, NodeCommand};
use super::env::{Env, Halt, Node};
use super::{add_nodes, inspect};
use cluster::event::{Event, NodeEvent};
use raft_core::describe::describe_message;
use raft_core::{Error, Message, MessageType, NodeId, Storage};
use std::sync::Arc;

/// Runs a command on the node at `idx`.
pub(super) fn run(env: &mut Env, at: usize, command: &NodeCommand) -> Result<(), Halt> {
    match command {
        NodeCommand::Campaign => return answer(env.act(at, |node| node.raw.campaign())),
        NodeCommand::Propose(data) => return propose(env, at, data),
        NodeCommand::ProposeConfChange(change) => {
            return answer(env.act(at, |node| node.raw.propose_conf_change(change.clone())));
        }
        NodeCommand::ProposeConfChangeV2(change) => {
            return answer(env.act(at, |node| node.raw.propose_conf_change(change.clone())));
        }
        NodeCommand::TickElection => tick(env, at, |node| node.config.election_tick),
        NodeCommand::TickHeartbeat => tick(env, at, |node| node.config.heartbeat_tick),
        NodeCommand::SetRandomizedElectionTimeout(timeout) => env.act(at, |node| {
            let raft = node.raw.raft_mut();
            raft.set_randomized_election_timeout(*timeout);
        }),
        NodeCommand::TransferLeadership(to) => {
            env.index(*to)?;
            env.act(at, |node| node.raw.transfer_leader(*to));
        }
        NodeCommand::ForgetLeader => return answer(env.act(at, |node| node.raw.forget_leader())),
        NodeCommand::ReportUnreachable(peer) => {
            env.index(*peer)?;
            env.act(at, |node| node.raw.report_unreachable(*peer));
        }
        NodeCommand::SendSnapshot(to) => return send_snapshot(env, at, *to),
        NodeCommand::Compact(index) => return inspect::compact(env, at, *index),
        NodeCommand::RaftLog => return inspect::raft_log(env, at),
        NodeCommand::Status => inspect::status(env, at),
        // These three commands are extensions that etcd does not have.
        NodeCommand::ReadIndex(context) => env.act(at, |node| node.raw.read_index(&**context)),
        NodeCommand::ReportSnapshot(peer, status) => {
            env.act(at, |node| node.raw.report_snapshot(*peer, *status));
        }
        NodeCommand::Restart => return add_nodes::restart(env, at),
    }
    Ok(())
}

/// Runs `propose` and records whether the proposal was dropped.
fn propose(env: &mut Env, at: usize, data: &str) -> Result<(), Halt> {
    let node = at as u64 + 1;
    let text: Arc<str> = data.into();
    env.events.push(Event::Node(NodeEvent::Proposed {
        node,
        data: text.clone(),
    }));
    let result = env.act(at, |node| node.raw.propose(data));
    if matches!(result, Err(Error::ProposalDropped(_))) {
        env.events
            .push(Event::Node(NodeEvent::ProposalDropped { node, data: text }));
    }
    answer(result)
}

/// Runs `tick-election` or `tick-heartbeat`. `ticks` reads the number of ticks from the node's
/// config.
fn tick(env: &mut Env, at: usize, ticks: impl FnOnce(&Node) -> u64) {
    let count = ticks(&env.nodes[at]);
    env.events.push(Event::Node(NodeEvent::Ticked {
        node: at as u64 + 1,
    }));
    env.act(at, |node| (0..count).for_each(|_| node.raw.tick()));
}

/// Runs `send-snapshot`: sends the state machine's current state without updating the leader's
/// `Progress`.
fn send_snapshot(env: &mut Env, at: usize, to: NodeId) -> Result<(), Halt> {
    let raw = &env.nodes[at].raw;
    let snapshot = raw.storage().snapshot().map_err(Halt::answer)?;
    let message = Message {
        msg_type: MessageType::MsgSnap,
        term: raw.raft().term(),
        from: at as u64 + 1,
        to,
        snapshot: Some(Box::new(snapshot)),
        ..Message::default()
    };
    env.out.print(&describe_message(&message));
    env.send(message);
    Ok(())
}

/// Runs the `ext-config` extension: merges `new` into the overrides for nodes that are added later.
pub(super) fn ext_config(env: &mut Env, new: &Limits) {
    let limits = &mut env.limits;
    limits.max_size_per_msg = new.max_size_per_msg.or(limits.max_size_per_msg);
    limits.max_uncommitted_size = new.max_uncommitted_size.or(limits.max_uncommitted_size);
    limits.max_inflight_bytes = new.max_inflight_bytes.or(limits.max_inflight_bytes);
    limits.disable_proposal_forwarding = new
        .disable_proposal_forwarding
        .or(limits.disable_proposal_forwarding);
}

/// Turns a Raft error into one that the command prints.
fn answer(result: Result<(), Error>) -> Result<(), Halt> {
    result.map_err(Halt::answer)
}
