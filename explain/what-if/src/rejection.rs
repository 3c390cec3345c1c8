//! Finds ordinary inputs after which a follower rejects a `MsgApp` and the leader uses the hint.
//!
//! A leader uses the hint only in the Probe state, in which it starts after an election. So every
//! preparation ends with a new leader and a follower whose log differs by several entries. Each one
//! is rehearsed, because timeouts, lost messages and snapshots can all change the result.

use crate::rehearsal::{MAX_WAIT_STEPS, Rehearsal, has_acknowledged_all};
use cluster::event::{Event, LogEvent, NetworkEvent};
use cluster::input::{Input, MessageInput, NetworkInput, NodeInput};
use cluster::view::{NetworkFault, NodeView};
use raft_core::{MessageType, NodeId, ProbeStrategy, ProgressState};
use timeline::lab::Lab;

/// The proposals that only the old leader appends. They extend its log to the probed index, which
/// comes after a no-op entry and [`MISSED_VALUES`], so the probe finds a term mismatch.
const LONG_TAIL: &[&str] = &["y=1", "y=2", "y=3", "y=4"];
/// Fewer proposals for the old leader, so that the probe finds its log too short. Then even a hint
/// without a term skips entries.
const SHORT_TAIL: &[&str] = &["y=1", "y=2"];
/// The proposals that the follower misses.
const MISSED_VALUES: [&str; 3] = ["z=1", "z=2", "z=3"];
/// The number of times, one heartbeat interval apart, at which reconnecting the follower is tried.
const TIMINGS: usize = 24;
/// Maximum number of requests for a leadership transfer, whose messages can be lost.
const TRANSFER_ATTEMPTS: usize = 5;

/// The inputs that prepare a rejection. They end with the rejected `MsgApp` in flight.
pub struct Plan {
    pub inputs: Vec<Input>,
    /// The node that will reject.
    pub follower: NodeId,
    pub preparation: Preparation,
    /// The number of steps from the end of `inputs` until the leader moves `Next` back.
    pub steps_to_backoff: usize,
    /// The number of steps until the leader knows that the follower has caught up.
    pub steps_to_end: usize,
    /// Whether the rejection is easy to follow, without duplicate probes or other replication.
    is_undisturbed: bool,
}

/// How the logs come to differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preparation {
    /// The logs already differ, so it is enough to end the current faults.
    Repair,
    /// An isolated leader appends entries and is then replaced.
    StaleTail { old_leader: NodeId },
    /// A follower misses entries. With fewer than three voters, logs cannot be made to conflict.
    Lag,
}

/// The reason why no rejection or split vote can be prepared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The run is a trace or an etcd test script.
    NotSimulated,
    NoFollower,
    /// Every rehearsal failed, for example because the network loses most messages.
    Faults,
}

/// Returns the inputs that prepare a rejection from the state of `lab`.
pub fn plan(lab: &Lab) -> Result<Plan, Obstacle> {
    let config = lab.config().filter(|_| lab.is_interactive());
    let config = config.ok_or(Obstacle::NotSimulated)?;
    let is_alone = |leader: NodeView| leader.progress.iter().all(|row| row.follower == leader.id);
    if lab.nodes().len() < 2 || leader(lab).is_some_and(is_alone) {
        return Err(Obstacle::NoFollower);
    }
    let mut rehearsal = Rehearsal::new(lab);
    if !config.clock {
        rehearsal.apply(Input::SetClock { on: true });
    }
    let repaired = has_faults(lab).then(|| best_return(&rehearsal, Preparation::Repair));
    let tries_mismatch = config.probe == ProbeStrategy::TermHint && !has_faults(lab);
    let tails: &[_] = if tries_mismatch { &[LONG_TAIL, SHORT_TAIL] } else { &[SHORT_TAIL] };
    let diverged = || {
        repair(&mut rehearsal);
        rehearsal.run_until(&are_all_in_sync)?;
        tails.iter().find_map(|tail| stale_tail(rehearsal.clone(), tail)).or_else(|| lag(rehearsal))
    };
    repaired.flatten().or_else(diverged).ok_or(Obstacle::Faults)
}

/// Gives the leader entries that no other node has, and then changes the leader twice. The first
/// successor would probe at an index where the logs still match, so only the second successor's
/// probe is rejected.
fn stale_tail(mut rehearsal: Rehearsal, tail: &[&str]) -> Option<Plan> {
    let old = leader(&rehearsal.lab)?;
    if old.config.voters.len() < 3 {
        return None;
    }
    rehearsal.apply(Input::Network(NetworkInput::Isolate { node: old.id }))?;
    append_and_crash(&mut rehearsal, old.id, tail)?;
    let candidate = other_running_voter(&rehearsal.lab, &old)?;
    rehearsal.apply(Input::Node(candidate, NodeInput::Campaign))?;
    rehearsal.run_until(&are_all_in_sync)?;
    for value in MISSED_VALUES {
        let via = leader(&rehearsal.lab)?.id;
        rehearsal.apply(proposal(via, value))?;
        rehearsal.run_until(&are_all_in_sync)?;
    }
    transfer_leadership(&mut rehearsal)?;
    let mut at_election = rehearsal.clone();
    rehearsal.run_until(&are_all_in_sync)?;
    let preparation = Preparation::StaleTail { old_leader: old.id };
    best_return(&rehearsal, preparation).or_else(|| {
        // Fallback if the new leader compacts its log so early that only its first probe can be
        // rejected: reconnect the follower right at the election.
        repair(&mut at_election);
        verify(at_election, preparation)
    })
}

/// Lets a follower miss entries, and then restarts and re-elects the leader.
fn lag(mut rehearsal: Rehearsal) -> Option<Plan> {
    let old = leader(&rehearsal.lab)?;
    let mut members = old.progress.iter().map(|row| row.follower);
    let node = members.rfind(|id| *id != old.id)?;
    rehearsal.apply(Input::Network(NetworkInput::Isolate { node }))?;
    append_and_crash(&mut rehearsal, old.id, &MISSED_VALUES)?;
    rehearsal.run_until(&|lab| lab.messages().iter().all(|message| message.from != old.id))?;
    repair(&mut rehearsal);
    rehearsal.apply(Input::Node(old.id, NodeInput::Campaign))?;
    rehearsal.run_until(&|lab| leader(lab).is_some())?;
    verify(rehearsal, Preparation::Lag)
}

/// Proposes values through a leader, and crashes it once it has persisted them.
fn append_and_crash(rehearsal: &mut Rehearsal, leader: NodeId, values: &[&str]) -> Option<()> {
    for value in values {
        rehearsal.apply(proposal(leader, value))?;
    }
    let is_persisted =
        |node: &NodeView| node.id == leader && node.log.unstable_offset > node.log.last;
    rehearsal.run_until(&|lab| lab.nodes().iter().any(is_persisted))?;
    rehearsal.apply(Input::Node(leader, NodeInput::Crash)).map(drop)
}

/// Transfers the leadership to another voter, and runs until there is a leader in a later term.
fn transfer_leadership(rehearsal: &mut Rehearsal) -> Option<()> {
    let old = leader(&rehearsal.lab)?;
    let to = other_running_voter(&rehearsal.lab, &old)?;
    for _ in 0..TRANSFER_ATTEMPTS {
        rehearsal.apply(Input::Node(old.id, NodeInput::TransferLeader { to }))?;
        rehearsal.run_until(&|lab| leader(lab).is_some_and(|now| now.lead_transferee == 0))?;
        if leader(&rehearsal.lab)?.term > old.term {
            return Some(());
        }
    }
    None
}

/// Ends the faults at the first time that gives an undisturbed rejection, or else at the first time
/// that gives any rejection. One disturbance is a heartbeat response that arrives during the
/// backoff, because it makes the leader repeat its probe.
fn best_return(rehearsal: &Rehearsal, preparation: Preparation) -> Option<Plan> {
    let config = rehearsal.lab.config()?;
    let heartbeat_ms = config.tick_ms * config.heartbeat_tick;
    let (mut waiting, mut fallback) = (rehearsal.clone(), None);
    for _ in 0..TIMINGS {
        let mut attempt = waiting.clone();
        repair(&mut attempt);
        match verify(attempt, preparation) {
            Some(plan) if plan.is_undisturbed => return Some(plan),
            plan => fallback = fallback.or(plan),
        }
        let next_ms = waiting.lab.now_ms() + heartbeat_ms;
        waiting.run_until(&|lab| lab.now_ms() >= next_ms);
    }
    fallback
}

/// Simulates on from `prepared`. Returns a plan if a follower rejects a `MsgApp`, the leader backs
/// off using the hint, and the follower then catches up.
fn verify(prepared: Rehearsal, preparation: Preparation) -> Option<Plan> {
    let (mut lab, mut steps) = (prepared.lab.clone(), Vec::new());
    let mut backoff = None;
    while steps.len() < MAX_WAIT_STEPS && lab.check(&Input::Next).is_ok() {
        steps.push(lab.apply(&Input::Next));
        backoff = backoff.or_else(|| Some((rejected_probe(&steps)?, steps.len())));
        match backoff {
            None if are_all_in_sync(&lab) => return None,
            Some(((follower, probe), backoff)) if has_acknowledged_all(&lab, follower) => {
                return Some(Plan {
                    inputs: [prepared.inputs, vec![Input::Next; probe]].concat(),
                    follower,
                    preparation,
                    steps_to_backoff: backoff - probe,
                    steps_to_end: steps.len() - probe,
                    is_undisturbed: is_undisturbed(&steps),
                });
            }
            _ => {}
        }
    }
    None
}

/// If the leader backs off in the last of `steps`, returns the follower and the number of steps
/// after which the rejected `MsgApp` was sent. Returns `None` if that was before the first step.
fn rejected_probe(steps: &[Vec<Event>]) -> Option<(NodeId, usize)> {
    let backoff = steps.last()?.iter().find(|event| backed_off(event).is_some())?;
    let Event::Log(LogEvent::RejectHandled { follower, rejected, .. }) = *backoff else {
        return None;
    };
    let is_probe = |event: &Event| {
        matches!(event, Event::Network(NetworkEvent::Sent { message })
            if (message.kind, message.to, message.index) == (MessageType::MsgApp, follower, rejected))
    };
    let is_rejection = |event: &Event| match *event {
        Event::Log(LogEvent::AppRejected { follower: node, index, .. }) => {
            (node, index) == (follower, rejected)
        }
        _ => false,
    };
    let sent = steps.iter().position(|events| events.iter().any(is_probe))?;
    let handled = steps.iter().position(|events| events.iter().any(is_rejection))?;
    (sent < handled).then_some((follower, sent + 1))
}

/// Returns whether only one `MsgApp` is sent before the backoff, and no rejection is stale.
fn is_undisturbed(steps: &[Vec<Event>]) -> bool {
    let events = || steps.iter().flatten();
    let is_append = |event: &&Event| match event {
        Event::Network(NetworkEvent::Sent { message }) => message.kind == MessageType::MsgApp,
        _ => false,
    };
    let is_stale =
        |event: &Event| matches!(event, Event::Log(LogEvent::RejectHandled { stale: true, .. }));
    let before_backoff = events().take_while(|event| backed_off(event).is_none());
    before_backoff.filter(is_append).count() == 1 && !events().any(is_stale)
}

/// Returns whether a link is cut or held, a message is held, or a member is down, paused or has a
/// stalled disk.
pub fn has_faults(lab: &Lab) -> bool {
    !repairs(lab).is_empty()
}

/// Returns the follower whose `Next` the event moves back by more than one because of a hint. The
/// Decrement strategy has no hints, so there any backoff counts.
fn backed_off(event: &Event) -> Option<NodeId> {
    match *event {
        Event::Log(LogEvent::RejectHandled {
            follower,
            state: ProgressState::Probe,
            next_before,
            next_after,
            strategy,
            ..
        }) if next_before > next_after + 1 || strategy == ProbeStrategy::Decrement => {
            Some(follower)
        }
        _ => None,
    }
}

pub(crate) fn repair(rehearsal: &mut Rehearsal) {
    for input in repairs(&rehearsal.lab) {
        rehearsal.apply(input);
    }
}

/// Returns the inputs that restore all links and bring all members back. The user's delays and loss
/// rates stay as they are.
fn repairs(lab: &Lab) -> Vec<Input> {
    let faults = lab.network_faults();
    let undo = |fault: &NetworkFault| match *fault {
        NetworkFault::Cut { from, to } => Some(Input::Network(NetworkInput::Uncut { from, to })),
        NetworkFault::LinkHeld { from, to } => {
            Some(Input::Network(NetworkInput::HoldLink { from, to, on: false }))
        }
        NetworkFault::MessageHeld { message } => {
            Some(Input::Message(message, MessageInput::Release))
        }
        NetworkFault::Rules { .. } => None,
    };
    let mut inputs: Vec<Input> = faults.iter().filter_map(undo).collect();
    if !inputs.is_empty() && inputs.len() == faults.len() {
        inputs = vec![Input::Network(NetworkInput::Heal)];
    }
    let nodes = lab.nodes();
    let is_member = |node: &&NodeView| {
        status::leader(&nodes).is_none_or(|leader| status::is_member(node.id, leader))
    };
    for node in nodes.iter().filter(is_member) {
        let needed = [
            (node.host.disk_stalled, NodeInput::StallDisk { on: false }),
            (node.paused, NodeInput::Resume),
            (!node.up, NodeInput::Restart),
        ];
        let needed = needed.into_iter().filter(|(is_needed, _)| *is_needed);
        inputs.extend(needed.map(|(_, input)| Input::Node(node.id, input)));
    }
    inputs
}

/// Returns whether there is a leader, and all running members follow it and have applied its log.
pub(crate) fn are_all_in_sync(lab: &Lab) -> bool {
    let status = status::Status::of(lab);
    status::leader(&status.nodes).is_some_and(|leader| {
        let mut running = status.members(leader).filter(|node| node.up);
        leader.lead_transferee == 0 && running.all(|node| status::is_in_sync(node, leader))
    })
}

pub fn leader(lab: &Lab) -> Option<NodeView> {
    status::leader(&lab.nodes()).cloned()
}

fn other_running_voter(lab: &Lab, leader: &NodeView) -> Option<NodeId> {
    let mut running = lab.nodes().into_iter().filter(|node| node.up);
    let voter =
        running.find(|node| node.id != leader.id && leader.config.voters.contains(&node.id));
    voter.map(|node| node.id)
}

fn proposal(via: NodeId, value: &str) -> Input {
    Input::Node(via, NodeInput::Propose { data: value.into() })
}
