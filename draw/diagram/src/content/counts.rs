//! The content of a count's column: its heading, each voter's status, and the result.
use super::labels;
use super::style::Tone;
use crate::context::Context;
use crate::request::layers::Layer;
use causes::evidence::{Count, Decision, Half, Kind, Outcome, Part, VoterSet};
use i18n::{Key, args, keys};
use raft_core::{ConfChangeType, ConfState, NodeId};
use sorting::SortWithKey;

pub(crate) struct CountColumn {
    /// What is being counted. `None` for a column that shows an example majority.
    pub decision: Option<Decision>,
    /// Up to three lines.
    pub heading: Vec<String>,
    /// An item for every node, including those that are not voters.
    pub voters: Vec<(NodeId, Voter)>,
    /// `None` while a question is open.
    pub verdict: Option<Verdict>,
    /// The tooltip, and the text for screen readers.
    pub description: String,
}

/// What a count shows for one node.
pub(crate) enum Voter {
    /// A check mark.
    Counted,
    /// A check mark for a node that is in both of two majorities, with a text that says so.
    Shared(String),
    /// A member of an example majority, which has not actually voted or acknowledged anything.
    Example,
    Words(String, Tone),
}

pub(crate) struct Verdict {
    /// One or two lines.
    pub lines: Vec<String>,
    pub tone: Tone,
}

impl CountColumn {
    /// Returns the nodes that are shown with a symbol instead of text.
    pub(crate) fn marked(&self) -> Vec<NodeId> {
        let marked = self.voters.iter().filter(|(_, voter)| !matches!(voter, Voter::Words(..)));
        marked.map(|(node, _)| *node).collect()
    }
}

/// Returns the columns of each panel of counts, most important first.
pub(crate) fn panels(context: &Context) -> Vec<Vec<CountColumn>> {
    let evidence = &context.run.evidence;
    let shown = evidence.counts.iter().filter(|count| is_shown(context, count));
    let mut panels = Vec::from_iter(shown.map(|count| columns(context, &in_view(context, count))));
    if evidence.kinds.contains(&Kind::Overlap) {
        panels = vec![panels.into_iter().flatten().collect()];
    }
    panels.splice(0..0, evidence.example.iter().map(|config| examples(context, config)));
    panels.retain(|columns| !columns.is_empty());
    panels
}

/// In the Paper view, a candidate has its own vote at once.
fn in_view(context: &Context, count: &Count) -> Count {
    let mut count = count.clone();
    if let Decision::Election { candidate, .. } = count.decision
        && count.outcome == Outcome::Open
        && !context.is_etcd_view()
    {
        let parts = count.sets.iter_mut().flat_map(|set| &mut set.parts);
        for (_, part) in parts.filter(|(voter, _)| *voter == candidate) {
            *part = Part::Counted;
        }
    }
    count
}

/// Returns whether to show a count. In free play, a count of acknowledgements is hidden during a
/// backoff, because it would distract from the backoff.
fn is_shown(context: &Context, count: &Count) -> bool {
    let evidence = &context.run.evidence;
    let is_about_backoff = !context.details.is_about_subject
        && count.decision.kind() == Kind::Stored
        && evidence.kinds.contains(&Kind::Rejections);
    !is_about_backoff && context.shows(Layer::Voters)
}

/// Returns a column for each set of voters. Free play has room for only one column, which the two
/// sets of a joint configuration share.
fn columns(context: &Context, count: &Count) -> Vec<CountColumn> {
    if context.details.is_about_subject {
        count.sets.chunks(1).map(|set| column(context, count, set)).collect()
    } else {
        vec![column(context, count, &count.sets)]
    }
}

fn column(context: &Context, count: &Count, sets: &[VoterSet]) -> CountColumn {
    let disclosure = context.disclosure;
    let mut heading = heading(context, count, &sets[0]);
    if let [VoterSet { half: Some(half), .. }] = sets {
        heading.truncate(2);
        heading.push(half_name(context, *half));
    }
    let mut parts = Vec::from_iter(sets.iter().flat_map(|set| &set.parts).copied());
    parts.sort_with_key(|(node, _)| *node);
    parts.dedup();
    let voter = |node: NodeId| {
        let part = parts.iter().find(|(voter, _)| *voter == node).map(|(_, part)| *part);
        (node, voter(context, count, node, part))
    };
    let is_judged =
        if count.outcome == Outcome::Open { disclosure.open_totals } else { disclosure.verdicts };
    let verdict = is_judged.then(|| verdict(context, count, sets));
    CountColumn {
        decision: Some(count.decision),
        voters: context.run.nodes.iter().map(|node| voter(node.id)).collect(),
        description: describe(context, &heading, &parts, keys::SPOKEN_COUNTED, verdict.as_ref()),
        heading,
        verdict,
    }
}

fn half_name(context: &Context, half: Half) -> String {
    context.text(match half {
        Half::Old => keys::PICTURE_COUNT_OLD_VOTERS,
        Half::New => keys::PICTURE_COUNT_NEW_VOTERS,
    })
}

fn heading(context: &Context, count: &Count, set: &VoterSet) -> Vec<String> {
    use keys::PICTURE_COUNT_IN_TERM as IN_TERM;
    let (owner, term) = count.decision.owner().unwrap_or_default();
    let (keys, index, term): (&[Key], _, _) = match count.decision {
        Decision::Election { is_pre_vote: false, .. } => {
            (&[keys::PICTURE_COUNT_VOTES, IN_TERM], 0, term)
        }
        Decision::Election { is_pre_vote: true, .. } => {
            (&[keys::PICTURE_COUNT_PRE_VOTES, keys::PICTURE_COUNT_FOR, IN_TERM], 0, term)
        }
        Decision::Commit { entry, .. } => {
            let keys = &[
                keys::PICTURE_COUNT_ACKNOWLEDGED,
                keys::PICTURE_COUNT_FOR_ENTRY,
                keys::PICTURE_COUNT_OF_TERM,
            ];
            (keys, entry.index, entry.term)
        }
        Decision::Read { index, .. } => {
            let keys = &[
                keys::PICTURE_COUNT_CONFIRMATIONS,
                keys::PICTURE_COUNT_READ,
                keys::PICTURE_COUNT_READ_INDEX,
            ];
            (keys, index, term)
        }
        Decision::QuorumCheck { .. } => {
            (&[keys::PICTURE_COUNT_HEARD, keys::PICTURE_COUNT_IN_TIMEOUT], 0, term)
        }
        Decision::Running => (&[keys::PICTURE_COUNT_RUNNING, keys::PICTURE_COUNT_OF_VOTERS], 0, 0),
    };
    let args = args![node = labels::node(owner), index, term, all = set.parts.len()];
    keys.iter().map(|key| context.fill(*key, args)).collect()
}

/// With a rule off, two logs can have different commands at the same index and term.
fn has_other_command(context: &Context, nodes: [NodeId; 2], id: raft_core::EntryId) -> bool {
    let copy = |node| context.run.entry(node, id.index).filter(|it| it.term == id.term);
    matches!(nodes.map(copy), [Some(one), Some(other)] if one.text != other.text)
}

fn voter(context: &Context, count: &Count, node: NodeId, part: Option<Part>) -> Voter {
    let is_up = context.run.node(node).is_some_and(|it| it.up);
    let is_open = count.outcome == Outcome::Open;
    let is_reached = count.outcome == Outcome::Reached;
    let key = match (part, count.decision) {
        (None, _) => keys::PICTURE_VOTER_NONE,
        (Some(Part::Counted), _) => {
            let is_shared =
                context.disclosure.verdicts && context.run.evidence.shared.contains(&node);
            if is_shared {
                return Voter::Shared(context.text(keys::PICTURE_VOTER_SHARED));
            }
            return Voter::Counted;
        }
        (Some(Part::Denied), _) => {
            return Voter::Words(context.text(keys::PICTURE_FLIGHT_DENIED), Tone::Bad);
        }
        (Some(Part::Unreported), Decision::Commit { .. }) if is_open => keys::PICTURE_VOTER_STORED,
        (Some(Part::Unreported), Decision::Commit { .. }) if is_reached => {
            keys::PICTURE_VOTER_STORED_TOO
        }
        (Some(Part::Unreported), Decision::Commit { .. }) => keys::PICTURE_VOTER_STORED_LATE,
        (Some(Part::Unreported), Decision::Election { .. }) if is_open => {
            keys::PICTURE_VOTER_GRANTED
        }
        (Some(Part::Unreported), Decision::Election { .. }) if is_reached => {
            keys::PICTURE_VOTER_GRANTED_TOO
        }
        (Some(Part::Unreported), Decision::Election { .. }) => keys::PICTURE_VOTER_GRANTED_LATE,
        (Some(Part::Unreported), _) => keys::PICTURE_VOTER_RESPONDED,
        (Some(Part::Missing), _) if !is_up => keys::FOLD_DOWN,
        (Some(Part::Missing), Decision::Commit { leader, entry, .. })
            if has_other_command(context, [node, leader], entry) =>
        {
            keys::PICTURE_VOTER_OTHER_ENTRY
        }
        (Some(Part::Missing), Decision::Commit { .. }) => keys::PICTURE_VOTER_NOT_STORED,
        (Some(Part::Missing), Decision::Running) => keys::FOLD_PAUSED,
        (Some(Part::Missing), _) if is_open => keys::PICTURE_VOTER_AWAITED,
        (Some(Part::Missing), _) => keys::PICTURE_CLIENT_UNKNOWN,
    };
    Voter::Words(context.text(key), Tone::Neutral)
}

fn verdict(context: &Context, count: &Count, sets: &[VoterSet]) -> Verdict {
    let share =
        |key, set: &VoterSet, have: usize| context.fill(key, args![have, all = set.parts.len()]);
    let word = |key, tone, details: Option<String>| Verdict {
        lines: [context.text(key)].into_iter().chain(details).collect(),
        tone,
    };
    // The deciding majority is given only if it is known. A trace can lack the deciding messages.
    let by = match sets {
        [set] if count.has_deciding_majority() => {
            Some(share(keys::PICTURE_COUNT_BY, set, set.counted()))
        }
        _ => None,
    };
    match (count.decision, count.outcome, sets) {
        (Decision::Election { .. }, Outcome::Reached, _) => {
            word(keys::PICTURE_COUNT_ELECTED, Tone::Neutral, by)
        }
        (Decision::Read { .. }, Outcome::Reached, _) => {
            word(keys::PICTURE_COUNT_CONFIRMED, Tone::Good, by)
        }
        (Decision::Commit { .. }, Outcome::Reached, _) => {
            word(keys::PICTURE_COUNT_COMMITTED, Tone::Good, by)
        }
        (Decision::Commit { .. }, _, [set]) if is_committed_unknowingly(context, count) => {
            let stored = share(keys::PICTURE_COUNT_STORED_ON, set, set.done());
            word(keys::PICTURE_COUNT_COMMITTED, Tone::Good, Some(stored))
        }
        (Decision::Commit { term, entry, .. }, _, _)
            if entry.term < term && count.is_on_quorum() =>
        {
            let reason = context.text(keys::PICTURE_COUNT_BUT_OLD);
            word(keys::PICTURE_COUNT_NOT_COMMITTED, Tone::Neutral, Some(reason))
        }
        (decision, _, [set]) => {
            // The Paper view can call an entry committed while few acknowledgements have arrived.
            let is_commit = matches!(decision, Decision::Commit { .. });
            let key = if is_commit { keys::PICTURE_COUNT_ACKS } else { keys::PICTURE_VOTERS_COUNT };
            let total = share(key, set, set.counted());
            let needs = context.fill(keys::PICTURE_COUNT_NEEDS, args![needed = set.needed]);
            Verdict { lines: vec![total, needs], tone: Tone::Neutral }
        }
        _ => {
            let keys = [keys::PICTURE_COUNT_OF_OLD, keys::PICTURE_COUNT_OF_NEW];
            let totals =
                keys.into_iter().zip(sets).map(|(key, set)| share(key, set, set.counted()));
            Verdict { lines: totals.collect(), tone: Tone::Neutral }
        }
    }
}

/// Returns whether a card in the Paper view calls the counted entry committed before the leader
/// knows it. In the paper, an entry of the leader's term is committed once a majority has stored
/// it. Without a card's text to explain that, a count says only what the leader knows.
fn is_committed_unknowingly(context: &Context, count: &Count) -> bool {
    let Decision::Commit { leader, entry, .. } = count.decision else {
        return false;
    };
    let last =
        context.run.node(leader).map_or(0, |it| context.last_unknowingly_committed_index(it));
    let is_paper_card = !context.is_etcd_view() && context.details.is_about_subject;
    is_paper_card && count.is_on_quorum() && last >= entry.index
}

/// Returns the voters before a membership change: the outgoing voters of a joint configuration, or
/// else the current voters without the node that the card's entry adds.
fn earlier_voters(context: &Context, config: &ConfState) -> Vec<NodeId> {
    if !config.voters_outgoing.is_empty() {
        return config.voters_outgoing.clone();
    }
    let named = context.highlights.focus;
    let change = named.and_then(|(node, index)| context.run.entries.conf_change(node, index));
    let mut voters = config.voters.clone();
    if let Some([added]) = change.as_ref().map(|it| &it.changes[..])
        && added.change_type == ConfChangeType::ConfChangeAddNode
    {
        voters.retain(|voter| *voter != added.node_id);
    }
    voters
}

/// Returns columns for an example majority of the old voters and a majority of the new voters,
/// chosen so that the two majorities share as few nodes as possible.
fn examples(context: &Context, config: &ConfState) -> Vec<CountColumn> {
    let (old, new) = (&earlier_voters(context, config), &config.voters);
    let majority = |voters: &[NodeId], avoided: &[NodeId]| {
        let mut chosen = voters.to_vec();
        chosen.sort_with_key(|voter| avoided.contains(voter));
        chosen.truncate(status::majority(voters.len()));
        chosen
    };
    let first = majority(old, new);
    let second = majority(new, &first);
    let example = |(half, voters, chosen): (Half, &Vec<NodeId>, Vec<NodeId>)| {
        let size = args![have = chosen.len(), all = voters.len()];
        let mut heading = vec![context.text(keys::PICTURE_COUNT_EXAMPLE)];
        if old != new {
            heading.push(half_name(context, half));
        } else {
            heading.push(context.fill(keys::PICTURE_VOTERS_COUNT, size));
        }
        let voter = |node: NodeId| match (chosen.contains(&node), voters.contains(&node)) {
            (true, _) => (node, Voter::Example),
            (false, true) => (node, Voter::Words(String::new(), Tone::Neutral)),
            (false, false) => {
                (node, Voter::Words(context.text(keys::PICTURE_VOTER_NONE), Tone::Neutral))
            }
        };
        let part =
            |id: &NodeId| (*id, if chosen.contains(id) { Part::Counted } else { Part::Missing });
        let parts = Vec::from_iter(voters.iter().map(part));
        CountColumn {
            decision: None,
            voters: context.run.nodes.iter().map(|node| voter(node.id)).collect(),
            verdict: None,
            description: describe(context, &heading, &parts, keys::SPOKEN_EXAMPLE, None),
            heading,
        }
    };
    [(Half::Old, old, first), (Half::New, new, second)].map(example).into()
}

/// Describes a count in sentences. `counted` is the text that lists the counted voters.
fn describe(
    context: &Context,
    heading: &[String],
    parts: &[(NodeId, Part)],
    counted: Key,
    verdict: Option<&Verdict>,
) -> String {
    let lists = [
        (Part::Counted, counted),
        (Part::Unreported, keys::SPOKEN_UNREPORTED),
        (Part::Denied, keys::SPOKEN_DENIED),
        (Part::Missing, keys::SPOKEN_OTHER_VOTERS),
    ];
    let mut sentences = vec![context.sentence(&[heading.join(" ")])];
    for (part, key) in lists {
        let ids = Vec::from_iter(parts.iter().filter(|it| it.1 == part).map(|it| it.0));
        if !ids.is_empty() {
            sentences.push(context.fill(key, args![nodes = labels::nodes(context.locale, &ids)]));
        }
    }
    sentences.extend(verdict.map(|it| context.sentence(&it.lines)));
    sentences.join(" ")
}

/// Returns whether the columns of a panel count the votes of an election.
pub(crate) fn are_votes(columns: &[CountColumn]) -> bool {
    columns.iter().any(|it| matches!(it.decision, Some(Decision::Election { .. })))
}
