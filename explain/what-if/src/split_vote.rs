//! Finds ordinary inputs after which two candidates have equal votes, and neither can win.
//!
//! That takes an even number of running voters. Two of them time out together, and a request is
//! delayed if it would reach the other candidate's half of the voters first. Every attempt is
//! rehearsed, because a heartbeat, a timeout or a shorter log can change the result.

use crate::rehearsal::Rehearsal;
use crate::rejection::{Obstacle, are_all_in_sync, has_faults, repair};
use cluster::event::{Event, NetworkEvent};
use cluster::input::{Input, MessageInput, NodeInput};
use cluster::view::MessageView;
use raft_core::{MessageType, NodeId, StateType};
use status::Status;
use timeline::lab::Lab;

/// The number of attempts among which the clearest split is chosen.
const ATTEMPTS: usize = 24;

/// The inputs that prepare a split vote.
pub struct Plan {
    pub inputs: Vec<Input>,
    pub set_up: SetUp,
    /// The number of steps from the end of `inputs` until both candidates have their votes.
    pub steps_to_split: usize,
    /// The number of vote requests and denials that are still in flight then.
    stragglers: usize,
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
    let search = |rehearsal: &Rehearsal, set_up| {
        clearest(rehearsal.clone(), set_up)
            .or_else(|| clearest(rehearsal.clone(), SetUp { has_restarts: true, ..set_up }))
    };
    let plan = search(&rehearsal, SetUp::default()).or_else(|| {
        repair(&mut rehearsal);
        rehearsal.run_until(&are_all_in_sync)?;
        search(&rehearsal, SetUp { has_ended_faults: has_faults(lab), ..SetUp::default() })
    });
    plan.ok_or(Obstacle::Faults)
}

/// Returns the split with the fewest stragglers, because its picture is the clearest.
fn clearest(mut waiting: Rehearsal, set_up: SetUp) -> Option<Plan> {
    let config = waiting.lab.config()?;
    let heartbeat_ms = config.tick_ms * config.heartbeat_tick;
    let mut best: Option<Plan> = None;
    for number in 0..ATTEMPTS {
        let plan = attempt(waiting.clone(), set_up, number);
        best = best.into_iter().chain(plan).min_by_key(|plan| plan.stragglers);
        if best.as_ref().is_some_and(|plan| plan.stragglers == 0) {
            break;
        }
        // A round of heartbeats changes the random delays. Without a leader, waiting would only
        // start an election.
        if status::leader(&waiting.lab.node_summaries()).is_some() {
            let next_ms = waiting.lab.now_ms() + heartbeat_ms;
            waiting.run_until(&|lab| lab.now_ms() >= next_ms);
        }
    }
    best
}

/// Rehearses one split. The `number` of the attempt chooses the candidates, and whether a delay is
/// as short as possible. With an even number of voters, a candidate gives up at its last denial, so
/// a longer delay can be needed for it to count its votes first.
fn attempt(mut rehearsal: Rehearsal, mut set_up: SetUp, number: usize) -> Option<Plan> {
    let mut voters = running_voters(&rehearsal.lab)?;
    if !voters.len().is_multiple_of(2) {
        set_up.crashed = voters.pop()?;
        crash(&mut rehearsal, set_up.crashed)?;
    }
    if set_up.has_restarts {
        forget_leader(&mut rehearsal, &voters)?;
    }
    let turn = (number / 2).checked_rem(voters.len())?;
    voters.rotate_left(turn);
    let (first, second) = voters.split_at(voters.len() / 2);
    set_up.candidates = [first[0], second[0]];
    let gap_ms =
        if number.is_multiple_of(2) { 1 } else { rehearsal.lab.config()?.delay_ms.1.max(1) };
    set_up.has_delays = campaign(&mut rehearsal, [first, second], gap_ms)?;
    verify(rehearsal, set_up, first.len())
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

/// Crashes a node, and waits until no message from or to it is in flight.
fn crash(rehearsal: &mut Rehearsal, node: NodeId) -> Option<()> {
    rehearsal.apply(Input::Node(node, NodeInput::Crash))?;
    let is_idle =
        |lab: &Lab| lab.messages().iter().all(|it| it.held || it.from != node && it.to != node);
    wait_for(rehearsal, &is_idle)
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

/// Lets the first node of each half time out, so that its request is the first to reach the rest of
/// that half. The other candidate's request arrives at least `gap_ms` later. Returns whether any
/// request has to be delayed for that.
fn campaign(rehearsal: &mut Rehearsal, halves: [&[NodeId]; 2], gap_ms: u64) -> Option<bool> {
    let newest = rehearsal.lab.messages().last().map(|message| message.id);
    let request = |lab: &Lab, from, to| {
        let is_request =
            |it: &MessageView| (it.kind, it.from, it.to) == (MessageType::MsgVote, from, to);
        lab.messages().into_iter().find(|it| is_request(it) && Some(it.id) > newest)
    };
    let mut has_delays = false;
    for half in halves {
        rehearsal.apply(Input::Node(half[0], NodeInput::Campaign))?;
    }
    for [own, rival] in [halves, [halves[1], halves[0]]] {
        for voter in &own[1..] {
            let requests =
                |lab: &Lab| request(lab, own[0], *voter).zip(request(lab, rival[0], *voter));
            wait_for(rehearsal, &|lab| requests(lab).is_some())?;
            let (first, second) = requests(&rehearsal.lab)?;
            let ms = (first.due_ms + gap_ms).saturating_sub(second.due_ms);
            if ms > 0 {
                rehearsal.apply(Input::Message(second.id, MessageInput::Delay { ms }))?;
                has_delays = true;
            }
        }
    }
    Some(has_delays)
}

/// Simulates on from `prepared`. Returns a plan if both of its candidates get this many `votes`
/// before another election starts, and before either of them gives up.
fn verify(prepared: Rehearsal, set_up: SetUp, votes: usize) -> Option<Plan> {
    let mut played = Rehearsal::new(&prepared.lab);
    wait_for(&mut played, &|lab| Status::of(lab).split_vote().is_some())?;
    let status = Status::of(&played.lab);
    let is_planned = status.split_vote()?.candidates.iter().all(|(node, voters)| {
        set_up.candidates.contains(&node.id)
            && (node.role, voters.len()) == (StateType::Candidate, votes)
    });
    let is_straggler =
        |it: &&MessageView| matches!(it.kind, MessageType::MsgVote | MessageType::MsgVoteResp);
    (is_planned && is_undisturbed(prepared.lab, &played.inputs)).then(|| Plan {
        inputs: prepared.inputs,
        set_up,
        steps_to_split: played.inputs.len(),
        stragglers: played.lab.messages().iter().filter(is_straggler).count(),
    })
}

/// Returns whether no vote or denial is duplicated or overtaken during some `inputs`. The narration
/// does not report a split vote for such a response.
fn is_undisturbed(mut lab: Lab, inputs: &[Input]) -> bool {
    inputs.iter().all(|input| {
        lab.apply(input).iter().all(|event| match event {
            Event::Network(NetworkEvent::Delivered { message })
                if message.kind == MessageType::MsgVoteResp =>
            {
                lab.cluster().is_none_or(|it| !it.was_disturbed(message.to, message.id))
            }
            _ => true,
        })
    })
}

/// Lets time pass until `is_done` returns true. Returns `None` if that takes a whole election
/// timeout, in which other nodes can start elections.
fn wait_for(rehearsal: &mut Rehearsal, is_done: &dyn Fn(&Lab) -> bool) -> Option<()> {
    let config = rehearsal.lab.config()?;
    let deadline_ms = rehearsal.lab.now_ms() + config.tick_ms * config.election_tick;
    rehearsal.run_until(&|lab| lab.now_ms() >= deadline_ms || is_done(lab))?;
    (rehearsal.lab.now_ms() < deadline_ms).then_some(())
}
