//! Finds ordinary inputs after which two candidates have equal votes, and neither can win.
//!
//! That takes an even number of running voters. Two of them time out together, and each one's
//! requests to the other's half of the voters are delayed. Every attempt is rehearsed, because a
//! heartbeat, a timeout or a shorter log can change the result.

use crate::rehearsal::{MAX_WAIT_STEPS, Rehearsal};
use crate::rejection::{Obstacle, are_all_in_sync, has_faults, repair};
use cluster::event::{Event, NetworkEvent};
use cluster::input::{Input, MessageInput, NodeInput};
use raft_core::{MessageType, NodeId, StateType};
use status::Status;
use timeline::lab::Lab;

/// The number of times at which the two timeouts are tried, and how many of those are in one tick.
const TIMINGS: (usize, u64) = (12, 3);

/// The inputs that prepare a split vote.
pub struct Plan {
    pub inputs: Vec<Input>,
    pub set_up: SetUp,
    /// The number of steps from the end of `inputs` until both candidates have their votes.
    pub steps_to_split: usize,
}

/// What the inputs of a plan do.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SetUp {
    pub candidates: [NodeId; 2],
    /// The node that crashes and stays down, or `NONE`.
    pub crashed: NodeId,
    /// Whether nodes restart, so that they forget their leader.
    pub has_restarts: bool,
    pub has_delays: bool,
    pub has_ended_faults: bool,
}

/// Returns the inputs that prepare a split vote from the state of `lab`. It ends the user's faults
/// only if it must.
pub fn plan(lab: &Lab) -> Result<Plan, Obstacle> {
    let config = lab.config().filter(|_| lab.is_interactive());
    let config = config.ok_or(Obstacle::NotSimulated)?;
    if lab.node_summaries().iter().all(|node| status::voters(node).len() < 2) {
        return Err(Obstacle::NoFollower);
    }
    let mut rehearsal = Rehearsal::new(lab);
    if !config.clock {
        rehearsal.apply(Input::SetClock { on: true });
    }
    let attempt = |rehearsal: &Rehearsal, set_up| {
        split(rehearsal.clone(), set_up)
            .or_else(|| split(rehearsal.clone(), SetUp { has_restarts: true, ..set_up }))
    };
    let plan = attempt(&rehearsal, SetUp::default()).or_else(|| {
        repair(&mut rehearsal);
        rehearsal.run_until(&are_all_in_sync)?;
        attempt(&rehearsal, SetUp { has_ended_faults: has_faults(lab), ..SetUp::default() })
    });
    plan.ok_or(Obstacle::Faults)
}

fn split(mut rehearsal: Rehearsal, mut set_up: SetUp) -> Option<Plan> {
    let mut voters = running_voters(&rehearsal.lab)?;
    if !voters.len().is_multiple_of(2) {
        set_up.crashed = voters.pop()?;
        crash(&mut rehearsal, set_up.crashed)?;
    }
    if set_up.has_restarts {
        forget_leader(&mut rehearsal, &voters)?;
    }
    let (first, second) = voters.split_at(voters.len() / 2);
    set_up.candidates = [*first.first()?, *second.first()?];
    set_up.has_delays = first.len() > 1;
    let (timings, per_tick) = TIMINGS;
    let wait_ms = rehearsal.lab.config()?.tick_ms.div_ceil(per_tick);
    for _ in 0..timings {
        let mut attempt = rehearsal.clone();
        if campaign(&mut attempt, [first, second]).is_some()
            && let Some(steps_to_split) = steps_to_split(attempt.lab, set_up.candidates)
        {
            return Some(Plan { inputs: attempt.inputs, set_up, steps_to_split });
        }
        let next_ms = rehearsal.lab.now_ms() + wait_ms;
        rehearsal.run_until(&|lab| lab.now_ms() >= next_ms)?;
    }
    None
}

/// Returns the running voters in the order of the ring, with the leader last: it is the one to
/// crash, and it cannot start an election.
fn running_voters(lab: &Lab) -> Option<Vec<NodeId>> {
    let status = Status::of(lab);
    let leader = status::leader(&status.nodes);
    let members = status::voters(leader.or(status.nodes.iter().find(|node| node.up))?);
    let mut voters = status.node_ids_where(&|node| node.up && members.contains(&node.id));
    let place = leader.and_then(|leader| voters.iter().position(|id| *id == leader.id));
    voters.rotate_left(place.map_or(0, |place| place + 1));
    Some(voters)
}

/// Crashes a node, and waits until its last messages have arrived.
fn crash(rehearsal: &mut Rehearsal, node: NodeId) -> Option<()> {
    rehearsal.apply(Input::Node(node, NodeInput::Crash))?;
    rehearsal.run_until(&|lab| lab.messages().iter().all(|it| it.from != node || it.held))
}

/// Restarts the leader among `voters`. With CheckQuorum, it also restarts the others, because a
/// follower ignores vote requests while it has a leader.
fn forget_leader(rehearsal: &mut Rehearsal, voters: &[NodeId]) -> Option<()> {
    let leader = status::leader(&rehearsal.lab.node_summaries()).map(|leader| leader.id);
    if let Some(leader) = leader.filter(|leader| voters.contains(leader)) {
        crash(rehearsal, leader)?;
        rehearsal.apply(Input::Node(leader, NodeInput::Restart))?;
    }
    if rehearsal.lab.config()?.check_quorum {
        for voter in voters.iter().filter(|voter| Some(**voter) != leader) {
            rehearsal.apply(Input::Node(*voter, NodeInput::Crash))?;
            rehearsal.apply(Input::Node(*voter, NodeInput::Restart))?;
        }
    }
    Some(())
}

/// Lets the first node of each half time out, and delays its requests to the voters of the other
/// half until those have had the request of their own candidate.
fn campaign(rehearsal: &mut Rehearsal, halves: [&[NodeId]; 2]) -> Option<()> {
    let config = rehearsal.lab.config()?;
    let longest_delay_ms = rehearsal.lab.links().iter().map(|link| link.delay_ms.1).max()?;
    let delay = MessageInput::Delay { ms: longest_delay_ms + config.fsync_ms.1 };
    let deadline_ms = rehearsal.lab.now_ms() + config.tick_ms * config.election_tick;
    let mut late = Vec::new();
    for [own, other] in [halves, [halves[1], halves[0]]] {
        rehearsal.apply(Input::Node(own[0], NodeInput::Campaign))?;
        late.extend(other[1..].iter().map(|voter| (own[0], *voter)));
    }
    while !late.is_empty() && rehearsal.lab.now_ms() < deadline_ms {
        for event in rehearsal.apply(Input::Next)? {
            if let Event::Network(NetworkEvent::Sent { message }) = event
                && message.kind == MessageType::MsgVote
                && late.contains(&(message.from, message.to))
            {
                late.retain(|link| *link != (message.from, message.to));
                rehearsal.apply(Input::Message(message.id, delay))?;
            }
        }
    }
    late.is_empty().then_some(())
}

/// Returns the number of steps until the votes are split evenly between the `candidates`, if that
/// happens before another election, and before either of them gives up.
fn steps_to_split(mut lab: Lab, candidates: [NodeId; 2]) -> Option<usize> {
    let config = lab.config()?;
    let deadline_ms = lab.now_ms() + config.tick_ms * config.election_tick;
    for steps in 0..MAX_WAIT_STEPS {
        if let Some(split) = Status::of(&lab).split_vote() {
            let [(a, of_a), (b, of_b)] = &split.candidates[..] else { return None };
            let are_planned = [a, b]
                .iter()
                .all(|it| it.role == StateType::Candidate && candidates.contains(&it.id));
            return (are_planned && of_a.len() == of_b.len()).then_some(steps);
        }
        if lab.now_ms() >= deadline_ms || lab.check(&Input::Next).is_err() {
            break;
        }
        lab.apply(&Input::Next);
    }
    None
}
