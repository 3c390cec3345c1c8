//! What the drawing says of one node: its name, its term, and its tag or its head.
use super::head::Head;
use super::head::fault;
use crate::content::labels;
use crate::content::palette::Palette;
use crate::content::style::{Hue, RoleStyle};
use crate::context::Context;
use crate::request::network::NetworkShare;
use cluster::view::NodeView;
use i18n::{args, keys};
use raft_core::{NodeId, StateType, Term};

pub(crate) struct Node {
    pub id: NodeId,
    pub name: String,
    pub term: Term,
    /// The line under the name: the term, or that the node is down.
    pub state: String,
    /// The alternatives for the lines of the tag, longest first. Most nodes have none.
    pub tags: Vec<Vec<String>>,
    /// It replaces the tag if the drawing has the whole pane, and that is large enough.
    pub head: Option<Head>,
    pub style: RoleStyle,
    pub hue: Hue,
    pub is_selected: bool,
    /// The tooltip.
    pub title: String,
}

impl Node {
    pub(super) fn new(context: &Context, node: &NodeView, palette: &Palette) -> Self {
        let role = context.text(context.run.role_key(node));
        let args = args![node = node.id, role, term = node.term];
        let state = if node.up { keys::PICTURE_HEAD_TERM } else { keys::FOLD_DOWN };
        let title = context.fill(keys::PICTURE_RING_NODE, args);
        let has_head = context.network.share == NetworkShare::Everything;
        Node {
            id: node.id,
            name: labels::node(node.id),
            term: node.term,
            state: context.fill(state, args),
            tags: if node.up { tags(context, node) } else { Vec::new() },
            head: has_head.then(|| Head::new(context, node, &title)),
            style: context.role_style(node),
            hue: palette.hue(node.term),
            is_selected: context.selection.node == Some(node.id),
            title,
        }
    }
}

fn tags(context: &Context, node: &NodeView) -> Vec<Vec<String>> {
    let mut tags = match node.role {
        StateType::Leader => vec![vec![context.text(keys::PICTURE_RING_LEADER)]],
        StateType::Candidate | StateType::PreCandidate if context.disclosure.verdicts => {
            counts(context, node)
        }
        _ => Vec::new(),
    };
    if let Some(fault) = fault(context, node) {
        let mut lines = tags.first().cloned().unwrap_or_default();
        lines.push(context.text(fault));
        tags.insert(0, lines);
    }
    tags
}

/// In a joint configuration, the total does not show which half is short.
fn counts(context: &Context, node: &NodeView) -> Vec<Vec<String>> {
    let ballots = labels::ballots(context.look.depth, node);
    let share = |key, voters: &[NodeId]| {
        let have = voters.iter().filter(|voter| ballots.contains(&(**voter, true))).count();
        context.fill(key, args![have, all = voters.len()])
    };
    let short_key = match node.role {
        StateType::PreCandidate => keys::PICTURE_RING_PRE_VOTES,
        _ => keys::PICTURE_RING_VOTES,
    };
    let total = labels::votes(context.locale, context.look.depth, node);
    let short = share(short_key, &Vec::from_iter(status::voters(node)));
    let mut counts = vec![vec![total.clone()], vec![short]];
    if !node.config.voters_outgoing.is_empty() {
        let old = share(keys::PICTURE_COUNT_OF_OLD, &node.config.voters_outgoing);
        let new = share(keys::PICTURE_COUNT_OF_NEW, &node.config.voters);
        counts.insert(0, vec![total, old, new]);
    }
    counts
}
