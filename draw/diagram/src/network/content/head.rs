//! What is written beside a node if the network has the whole pane: its role, and its vote or the
//! votes that it has collected.
use super::ballots::responses;
use crate::content::head::answer;
use crate::content::labels;
use crate::content::style::RoleStyle;
use crate::content::values::Value;
use crate::context::Context;
use crate::request::inspected::Target;
use crate::request::layers::Layer;
use causes::why::Variable;
use cluster::event::{Event, NodeEvent};
use cluster::rule::Rule;
use cluster::view::NodeView;
use i18n::{Key, args, keys};
use raft_core::{NONE, NodeId, StateType};

pub(crate) struct Head {
    /// From top to bottom.
    lines: Vec<Line>,
    /// How many of the first lines must be shown, if necessary in place of the role.
    essential: usize,
    /// What a click on the term does, and its tooltip.
    pub term: Value,
    /// The text for screen readers.
    pub summary: String,
}

pub(crate) enum Line {
    Role(Value),
    Slots(Slots),
    /// A fault, or that the node is an answer to a question.
    Status {
        words: String,
        is_lit: bool,
    },
    /// The node's vote, or its count. The alternatives are longest first.
    Votes(Vec<String>),
    /// The denials that a candidate has counted. The alternatives are longest first.
    Denials(Vec<String>),
}

/// One slot for each vote that a candidate needs from a set of voters.
pub(crate) struct Slots {
    /// Names the half of a joint configuration. Otherwise it is empty.
    pub half: String,
    pub needed: usize,
    /// The voters that fill the first slots.
    pub voters: Vec<NodeId>,
    pub is_pre_vote: bool,
}

impl Head {
    pub(super) fn new(context: &Context, node: &NodeView, title: &str) -> Self {
        let disclosure = context.disclosure;
        let responses = responses(context, node);
        let voters = |is_granted: bool| {
            Vec::from_iter(responses.iter().filter(|it| it.1 == is_granted).map(|it| it.0))
        };
        let style = context.role_style(node);
        let campaigns = matches!(style, RoleStyle::Candidate | RoleStyle::PreCandidate);
        let has_slots = disclosure.verdicts
            && context.shows(Layer::Voters)
            && (campaigns || !responses.is_empty());
        let slots = if has_slots { slots(context, node, &voters(true)) } else { Vec::new() };
        let votes = match &slots[..] {
            [all] if campaigns => Some(count(context, all)),
            [] if !campaigns => vote(context, node, style),
            _ => None,
        };
        let mut lines = Vec::from_iter(node.up.then(|| Line::Role(role(context, node))));
        lines.extend(slots.into_iter().map(Line::Slots));
        lines.extend(status(context, node));
        let essential = lines.len();
        lines.extend(votes.map(Line::Votes));
        lines.extend(denials(context, &voters(false)));
        let sentences = lines.iter().filter_map(|line| line.spoken(context));
        Head {
            summary: Vec::from_iter([title.to_owned()].into_iter().chain(sentences)).join(" "),
            term: Value::with_causes(context, node.id, Variable::Term),
            lines,
            essential,
        }
    }

    /// Returns the most important lines, at most `count`.
    pub(crate) fn lines(&self, count: usize) -> &[Line] {
        let lines = &self.lines[self.essential.saturating_sub(count)..];
        &lines[..count.min(lines.len())]
    }
}

impl Line {
    /// Returns the line as a sentence, unless the node's tooltip already says the same.
    fn spoken(&self, context: &Context) -> Option<String> {
        let words = match self {
            Line::Role(_) => return None,
            Line::Slots(Slots { half, needed, voters, .. }) => {
                let nodes = labels::nodes(context.locale, voters);
                let counted = context.fill(keys::SPOKEN_COUNTED, args![nodes]);
                let counted = (!voters.is_empty()).then_some(counted);
                let needs = context.fill(keys::PICTURE_COUNT_NEEDS, args![needed]);
                let half = (!half.is_empty()).then(|| context.sentence(&[half.clone(), needs]));
                return half.into_iter().chain(counted).reduce(|a, b| format!("{a} {b}"));
            }
            Line::Status { words, .. } => words,
            Line::Votes(wordings) | Line::Denials(wordings) => wordings.first()?,
        };
        Some(context.sentence(std::slice::from_ref(words)))
    }
}

fn role(context: &Context, node: &NodeView) -> Value {
    let is_change = |event: &Event| matches!(event, Event::Node(NodeEvent::RoleChanged { node: id, .. }) if *id == node.id);
    Value {
        text: context.text(context.run.role_key(node)),
        is_lit: context.is_lit(node.id, Target::Role, context.run.events.iter().any(is_change)),
        ..Value::with_causes(context, node.id, Variable::Role)
    }
}

/// Returns a row of slots for each set of voters of which a candidate needs a quorum.
fn slots(context: &Context, node: &NodeView, granted: &[NodeId]) -> Vec<Slots> {
    let (config, rules) = (&node.config, context.run.kind.rules);
    let row = |half: String, members: &[NodeId]| {
        // The candidate's own vote comes first, so that it keeps its slot.
        let own = granted.iter().filter(|it| **it == node.id);
        let others = granted.iter().filter(|it| **it != node.id);
        Slots {
            half,
            needed: status::quorum_size(rules, members),
            voters: own.chain(others).filter(|it| members.contains(it)).copied().collect(),
            is_pre_vote: node.role == StateType::PreCandidate,
        }
    };
    if config.voters_outgoing.is_empty() || !rules.holds(Rule::Raft(raft_core::Rule::JointQuorum)) {
        return vec![row(String::new(), &config.voters)];
    }
    vec![
        row(context.text(keys::PICTURE_RING_OLD), &config.voters_outgoing),
        row(context.text(keys::PICTURE_RING_NEW), &config.voters),
    ]
}

fn count(context: &Context, slots: &Slots) -> Vec<String> {
    let key = if slots.is_pre_vote {
        keys::PICTURE_RING_HAS_PRE_VOTES
    } else {
        keys::PICTURE_RING_HAS_VOTES
    };
    let args = args![have = slots.voters.len(), needed = slots.needed];
    vec![context.fill(key, args), context.fill(keys::PICTURE_COUNT_NEEDS, args)]
}

fn vote(context: &Context, node: &NodeView, style: RoleStyle) -> Option<Vec<String>> {
    let keys: &[_] = match node.vote {
        _ if !node.up || !context.shows(Layer::Voters) => return None,
        NONE if style == RoleStyle::Learner => return None,
        NONE => &[keys::PICTURE_HEAD_NOT_VOTED],
        vote if vote == node.id => &[keys::PICTURE_RING_OWN_VOTE],
        _ => &[keys::PICTURE_HEAD_VOTED, keys::PICTURE_HEAD_VOTED_SHORT],
    };
    Some(keys.iter().map(|key| context.fill(*key, args![vote = node.vote])).collect())
}

fn status(context: &Context, node: &NodeView) -> Option<Line> {
    if let Some(mut answer) = answer(context, node.id) {
        return Some(Line::Status { words: answer.wordings.pop()?, is_lit: answer.is_lit });
    }
    let words = context.text(fault(context, node).filter(|_| node.up)?);
    Some(Line::Status { words, is_lit: false })
}

fn denials(context: &Context, voters: &[NodeId]) -> Option<Line> {
    let args = args![nodes = labels::nodes(context.locale, voters), count = voters.len()];
    let keys = [keys::PICTURE_RING_DENIED_BY, keys::PICTURE_RING_DENIALS];
    (!voters.is_empty()).then(|| Line::Denials(keys.map(|key| context.fill(key, args)).to_vec()))
}

/// Returns the name of the fault that slows a running node, if it has one.
pub(super) fn fault(context: &Context, node: &NodeView) -> Option<Key> {
    if node.paused {
        Some(keys::FOLD_PAUSED)
    } else if node.host.disk_stalled {
        Some(keys::PICTURE_HEAD_STALLED)
    } else if context.run.impairments.slow_disks.contains(&node.id) {
        Some(keys::PICTURE_HEAD_SLOW_DISK)
    } else {
        None
    }
}
