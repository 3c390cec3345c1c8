//! What the drawing of the network shows: the nodes, the faults of the links, and the messages.
pub(crate) mod ballots;
pub(crate) mod chip;
pub(crate) mod faults;
pub(crate) mod head;
pub(crate) mod movement;
pub(crate) mod node;

use crate::content::counts::{self, CountColumn};
use crate::content::palette::Palette;
use crate::content::partition::{is_shaded, node_order, partition_sides};
use crate::context::Context;
use crate::request::network::NetworkChoices;
use crate::request::network::NetworkShare;
use ballots::{Ballot, ballots};
use causes::evidence::Kind;
use faults::{Direction, Faults};
use i18n::keys;
use movement::Movement;
use node::Node;
use raft_core::NodeId;

/// With more nodes, a link is drawn only while it has a message, a fault, a vote or a denial.
const MAX_NODES_WITH_ALL_LINKS: usize = 5;

pub(crate) struct Network {
    /// In the order of the lanes, so the nodes of one side are neighbours around the ring.
    pub nodes: Vec<Node>,
    /// The nodes on one side, if the cuts form exactly two sides. Empty otherwise.
    pub first_side: Vec<NodeId>,
    /// The sides that have no quorum.
    pub shaded_sides: Vec<Vec<NodeId>>,
    pub faults: Faults,
    pub ballots: Vec<Ballot>,
    pub movement: Movement,
    /// The count of acknowledgements or confirmations, if the logs have no column for it.
    pub count: Option<CountColumn>,
    /// Tells screen readers the count that the logs leave to this drawing, which can be of votes.
    pub description: String,
    /// The name of the ring around a node, if the drawing has the whole pane.
    pub timer_label: Option<String>,
    pub editing: NetworkChoices,
    pub display_ms: f64,
}

impl Network {
    pub(crate) fn new(context: &Context) -> Self {
        let palette = Palette::new(context);
        let node = |at: &usize| Node::new(context, &context.run.nodes[*at], &palette);
        let mut movement = Movement::of_context(context, &palette);
        if context.network.has_replication_as_dots {
            movement = movement.with_replication_as_dots();
        }
        let sides = partition_sides(context);
        let ids =
            |side: &Vec<usize>| Vec::from_iter(side.iter().map(|at| context.run.nodes[*at].id));
        let count = count(context);
        let is_of_responses = |count: &CountColumn| {
            count.decision.is_some_and(|it| matches!(it.kind(), Kind::Stored | Kind::Confirmed))
        };
        Network {
            nodes: node_order(&sides).iter().map(node).collect(),
            first_side: match &sides[..] {
                [first, _] => ids(first),
                _ => Vec::new(),
            },
            shaded_sides: sides
                .iter()
                .map(ids)
                .filter(|side| is_shaded(context, side[0]))
                .collect(),
            faults: Faults::new(context),
            ballots: ballots(context, &palette),
            movement,
            description: count.as_ref().map(|it| it.description.clone()).unwrap_or_default(),
            count: count.filter(is_of_responses),
            timer_label: (context.network.share == NetworkShare::Everything)
                .then(|| context.text(keys::PICTURE_RING_TIMER)),
            editing: context.network.clone(),
            display_ms: context.run.display_ms,
        }
    }

    pub(crate) fn has_room_for_count(&self) -> bool {
        self.editing.share == NetworkShare::MessagesAndCount
    }

    pub(crate) fn has_whole_pane(&self) -> bool {
        self.editing.share == NetworkShare::Everything
    }

    /// Returns the links that are drawn only while they have a message.
    pub(crate) fn links_on_demand(&self) -> Vec<Direction> {
        if self.nodes.len() <= MAX_NODES_WITH_ALL_LINKS {
            return Vec::new();
        }
        let mut pairs = self.pairs_within_sides();
        let has_ballot = |(a, b): Direction| {
            self.ballots.iter().any(|it| [(a, b), (b, a)].contains(&(it.voter, it.candidate)))
        };
        pairs.retain(|pair| !self.faults.affects(*pair) && !has_ballot(*pair));
        pairs
    }

    /// Returns the pairs of nodes that no partition separates.
    pub(crate) fn pairs_within_sides(&self) -> Vec<(NodeId, NodeId)> {
        let mut pairs = self.pairs();
        pairs.retain(|(a, b)| self.first_side.contains(a) == self.first_side.contains(b));
        pairs
    }

    /// Returns each pair of nodes once, with the lower ID first.
    pub(crate) fn pairs(&self) -> Vec<(NodeId, NodeId)> {
        let all = self.nodes.iter().flat_map(|a| self.nodes.iter().map(move |b| (a.id, b.id)));
        all.filter(|(a, b)| a < b).collect()
    }
}

fn count(context: &Context) -> Option<CountColumn> {
    let panels = || counts::panels(context).into_iter();
    let columns = match context.network.share {
        NetworkShare::MessagesAndCount => panels().next()?,
        _ if context.leaves_elections_to_network() => panels().find(|it| counts::are_votes(it))?,
        _ => return None,
    };
    columns.into_iter().next()
}
