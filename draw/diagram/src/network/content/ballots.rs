//! The responses that the candidates have counted.
use crate::content::labels;
use crate::content::palette::Palette;
use crate::content::style::Hue;
use crate::context::Context;
use crate::request::layers::Layer;
use causes::evidence::{Decision, Outcome, Part};
use cluster::event::{Event, NodeEvent};
use cluster::view::NodeView;
use raft_core::{NodeId, StateType};

/// A vote or a denial that has arrived.
pub(crate) struct Ballot {
    pub voter: NodeId,
    pub candidate: NodeId,
    pub is_granted: bool,
    pub is_pre_vote: bool,
    pub hue: Hue,
}

pub(super) fn ballots(context: &Context, palette: &Palette) -> Vec<Ballot> {
    let mut ballots = Vec::new();
    for node in &context.run.nodes {
        let of_others = responses(context, node).into_iter().filter(|(voter, _)| *voter != node.id);
        ballots.extend(of_others.map(|(voter, is_granted)| Ballot {
            voter,
            candidate: node.id,
            is_granted,
            is_pre_vote: node.role == StateType::PreCandidate,
            hue: palette.hue(node.term),
        }));
    }
    ballots
}

/// Returns the voters that the picture shows for a node, and whether each has granted its vote.
pub(super) fn responses(context: &Context, node: &NodeView) -> Vec<(NodeId, bool)> {
    match node.role {
        _ if !node.up || !context.shows(Layer::Voters) => Vec::new(),
        StateType::Candidate | StateType::PreCandidate => labels::ballots(context.look.depth, node),
        StateType::Leader => winning_votes(context, node),
        StateType::Follower => Vec::new(),
    }
}

/// Returns the votes that have elected a leader, if the picture is about that moment. The leader
/// itself has forgotten them.
fn winning_votes(context: &Context, leader: &NodeView) -> Vec<(NodeId, bool)> {
    let is_win = |event: &Event| matches!(event, Event::Node(NodeEvent::RoleChanged { node, .. }) if *node == leader.id);
    let evidence = &context.run.evidence;
    if !evidence.is_summary && !context.run.events.iter().any(is_win) {
        return Vec::new();
    }
    let election =
        Decision::Election { candidate: leader.id, term: leader.term, is_pre_vote: false };
    let counts = evidence.counts.iter();
    let won =
        counts.filter(|count| (count.decision, count.outcome) == (election, Outcome::Reached));
    let mut voters =
        Vec::from_iter(won.flat_map(|it| &it.sets).flat_map(|it| it.with(Part::Counted)));
    voters.sort_unstable();
    voters.dedup();
    voters.into_iter().map(|voter| (voter, true)).collect()
}
