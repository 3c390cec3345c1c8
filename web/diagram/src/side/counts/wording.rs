//! What the column of a count says. Every list of texts has the longest first.

use super::{Ink, VoterVm};
use crate::context::DiagramContext;
use crate::durability;
use crate::label::LabelStyle;
use crate::labels;
use crate::side::has_place_of_logs;
use crate::side::heading::joined;
use crate::style::hue;
use analysis::evidence::{Count, Decision, Half, Outcome, Tick, VoterSet};
use i18n::{Key, args, keys};
use raft_core::{ConfState, NodeId, Term};

/// One set of voters.
pub(crate) struct Column {
    /// `None` for an example.
    pub decision: Option<Decision>,
    outcome: Outcome,
    pub titles: Vec<String>,
    pub subtitles: Vec<String>,
    /// `None` while a question is open.
    pub result: Option<Verdict>,
    pub ink: Ink,
    pub ticks: Vec<(NodeId, Tick)>,
    /// Whether the counted voters are the majority that has decided.
    pub has_decided: bool,
}

pub(crate) struct Verdict {
    pub style: LabelStyle,
    pub texts: Vec<String>,
    pub details: Vec<String>,
    /// The numbers alone, for a heading that has no room for a word.
    pub totals: Vec<String>,
}

/// Returns the columns of each count, most important first.
pub(crate) fn groups(context: &DiagramContext) -> Vec<Vec<Column>> {
    let evidence = &context.evidence;
    let columns =
        |count: &Count| count.sets.iter().map(|set| column(context, count, set)).collect();
    let example = evidence.example.iter().map(|config| examples(context, config));
    example.chain(evidence.counts.iter().map(columns)).collect()
}

fn column(context: &DiagramContext, count: &Count, set: &VoterSet) -> Column {
    let is_foretold = context.holds_back_answers && count.outcome == Outcome::Open;
    let is_judged = context.shows_verdicts() && !is_foretold;
    let ink = match count.decision {
        _ if !is_judged => Ink::Neutral,
        Decision::Commit { .. } if is_committed(context, count) => Ink::Committed,
        Decision::Commit { .. } | Decision::Running => Ink::Neutral,
        Decision::Election { term, .. }
        | Decision::Read { term, .. }
        | Decision::QuorumCheck { term, .. } => Ink::Term(hue(term)),
    };
    let (titles, subtitles) = headings(context, count.decision, set);
    Column {
        decision: Some(count.decision),
        outcome: count.outcome,
        titles,
        subtitles: with_half(context, set.half, subtitles),
        result: is_judged.then(|| verdict(context, count, set)),
        ink,
        ticks: set.ticks.clone(),
        has_decided: is_judged
            && count.decision != Decision::Running
            && count.has_deciding_majority(),
    }
}

/// An entry of the leader's term is committed once a majority has it, before the leader knows that.
fn is_committed(context: &DiagramContext, count: &Count) -> bool {
    let Decision::Commit { leader, entry, .. } = count.decision else {
        return false;
    };
    let mut nodes = context.nodes.iter().filter(|node| node.id == leader);
    count.outcome == Outcome::Reached
        || nodes.any(|node| context.last_unknowingly_committed_index(node) >= entry.index)
}

fn headings(
    context: &DiagramContext,
    decision: Decision,
    set: &VoterSet,
) -> (Vec<String>, Vec<String>) {
    let node = decision.owner().map(|(node, _)| labels::node(node)).unwrap_or_default();
    let named = |key| context.fill(key, args![node = node]);
    let terms =
        |term: Term| vec![context.fill(keys::PICTURE_HEAD_TERM, args![term]), format!("t{term}")];
    match decision {
        Decision::Election { term, is_pre_vote: false, .. } => {
            let titles = [keys::PICTURE_COUNT_VOTES, keys::PICTURE_COUNT_VOTES_SHORT].map(named);
            ([&titles[..], std::slice::from_ref(&node)].concat(), terms(term))
        }
        Decision::Election { term, is_pre_vote: true, .. } => {
            let titles = [keys::PICTURE_COUNT_PRE_VOTES, keys::PICTURE_COUNT_PRE_VOTES_SHORT];
            (titles.map(named).to_vec(), terms(term))
        }
        Decision::Commit { term, entry, .. } => {
            let titles = [keys::PICTURE_COUNT_STORED, keys::PICTURE_COUNT_STORED_SHORT];
            let mut titles =
                titles.map(|key| context.fill(key, args![index = entry.index])).to_vec();
            titles.push(format!("#{}", entry.index));
            let has_old_entry = context.evidence.counts.iter().any(|other| {
                matches!(other.decision, Decision::Commit { term: own, entry, .. } if own == term && entry.term < term)
            });
            let key = if entry.term < term {
                keys::PICTURE_COUNT_OLD_TERM
            } else {
                keys::PICTURE_COUNT_OWN_TERM
            };
            let compared = context.fill(key, args![term = entry.term, node = node]);
            let compared = (has_old_entry && context.shows_verdicts()).then_some(compared);
            (titles, compared.into_iter().chain(terms(entry.term)).collect())
        }
        Decision::Read { index, .. } => (
            vec![named(keys::PICTURE_COUNT_READ), node.clone()],
            vec![context.fill(keys::PICTURE_COUNT_READ_INDEX, args![index]), format!("#{index}")],
        ),
        Decision::QuorumCheck { term, .. } => {
            (vec![named(keys::PICTURE_COUNT_HEARD), node.clone()], terms(term))
        }
        Decision::Running => {
            let all = set.ticks.len();
            let subtitles =
                vec![context.fill(keys::PICTURE_COUNT_OF_VOTERS, args![all]), format!("/{all}")];
            (vec![context.text(keys::PICTURE_COUNT_RUNNING)], subtitles)
        }
    }
}

/// Adds the name of a set of a joint configuration, which outlasts the other words.
fn with_half(context: &DiagramContext, half: Option<Half>, subtitles: Vec<String>) -> Vec<String> {
    let name = [context.text(match half {
        Some(Half::Old) => keys::PICTURE_HEAD_OLD_VOTER_SHORT,
        Some(Half::New) => keys::PICTURE_HEAD_NEW_VOTER_SHORT,
        None => return subtitles,
    })];
    [joined(&name, " · ", &subtitles), name.to_vec()].concat()
}

fn verdict(context: &DiagramContext, count: &Count, set: &VoterSet) -> Verdict {
    let all = set.ticks.len();
    let share =
        |key, have: usize| vec![context.fill(key, args![have, all]), format!("{have}/{all}")];
    let totals = || share(keys::PICTURE_VOTERS_COUNT, set.ticked());
    let word = |style, key, details| Verdict {
        style,
        texts: vec![context.text(key)],
        details,
        totals: totals(),
    };
    let total = |have| Verdict {
        style: LabelStyle::Strong,
        texts: share(keys::PICTURE_VOTERS_COUNT, have),
        details: vec![context.fill(keys::PICTURE_COUNT_NEEDS, args![needed = set.needed()])],
        totals: Vec::new(),
    };
    let decided = |style, key| {
        let by =
            count.has_deciding_majority().then(|| share(keys::PICTURE_COUNT_BY, set.counted()));
        let mut verdict = word(style, key, by.unwrap_or_default());
        verdict.texts.push("✓".to_owned());
        verdict
    };
    match (count.decision, count.outcome) {
        (Decision::Election { .. }, Outcome::Reached) => {
            decided(LabelStyle::Strong, keys::PICTURE_COUNT_ELECTED)
        }
        (Decision::Read { .. }, Outcome::Reached) => {
            decided(LabelStyle::Strong, keys::PICTURE_COUNT_CONFIRMED)
        }
        (Decision::Commit { .. }, Outcome::Reached) => {
            decided(LabelStyle::Correct, keys::PICTURE_COUNT_COMMITTED)
        }
        (Decision::Commit { .. }, _) if !count.is_on_quorum() => total(set.ticked()),
        (Decision::Commit { .. }, _) if is_committed(context, count) => {
            word(LabelStyle::Correct, keys::PICTURE_COUNT_COMMITTED, totals())
        }
        (Decision::Commit { term, entry, .. }, _) => {
            let reason = context.fill(keys::PICTURE_COUNT_BUT_OLD, args![have = set.ticked(), all]);
            let details = (entry.term < term).then_some(reason).into_iter().chain(totals());
            let mut verdict =
                word(LabelStyle::Strong, keys::PICTURE_COUNT_NOT_COMMITTED, details.collect());
            verdict.texts.push(context.text(keys::PICTURE_COUNT_NOT_COMMITTED_SHORT));
            verdict
        }
        _ => total(set.counted()),
    }
}

/// Returns a majority of each set of voters, such that the two share as few nodes as possible.
fn examples(context: &DiagramContext, config: &ConfState) -> Vec<Column> {
    let is_joint = !config.voters_outgoing.is_empty();
    let (old, new) =
        (if is_joint { &config.voters_outgoing } else { &config.voters }, &config.voters);
    let majority = |voters: &[NodeId], avoided: &[NodeId]| {
        let mut chosen = voters.to_vec();
        chosen.sort_by_key(|voter| avoided.contains(voter));
        chosen.truncate(voters.len() / 2 + 1);
        chosen
    };
    let first = majority(old, new);
    let second = majority(new, &first);
    let example = |(half, voters, chosen): (Half, &Vec<NodeId>, Vec<NodeId>)| {
        let (have, all) = (chosen.len(), voters.len());
        let sizes = vec![context.fill(keys::PICTURE_VOTERS_COUNT, args![have, all])];
        let tick = |voter| if chosen.contains(voter) { Tick::Counted } else { Tick::Missing };
        let titles = [keys::PICTURE_COUNT_EXAMPLE, keys::PICTURE_COUNT_EXAMPLE_SHORT];
        Column {
            decision: None,
            outcome: Outcome::Open,
            titles: titles.map(|key| context.text(key)).to_vec(),
            subtitles: with_half(context, is_joint.then_some(half), sizes),
            result: None,
            ink: Ink::Example,
            ticks: voters.iter().map(|voter| (*voter, tick(voter))).collect(),
            has_decided: true,
        }
    };
    [(Half::Old, old, first), (Half::New, new, second)].map(example).into()
}

impl Column {
    /// Says why a tick is hollow, or why a node that is down has one.
    pub(super) fn remark(&self, context: &DiagramContext, voter: &VoterVm) -> Vec<String> {
        let Some((owner, _)) = self.decision.and_then(Decision::owner) else {
            return Vec::new();
        };
        // A lane without a log has no line for this note.
        if matches!(self.decision, Some(Decision::Election { .. }))
            && has_place_of_logs(context)
            && let Some(node) = context.nodes.iter().find(|node| node.id == voter.node)
            && let Some(texts) = durability::vote_texts(context, node)
        {
            return texts.into_iter().chain([context.text(keys::MARKS_UNSTABLE)]).collect();
        }
        let keys: &[Key] = match (voter.tick, self.outcome) {
            (Tick::Counted, _) if voter.is_down => {
                &[keys::PICTURE_COUNT_BEFORE_CRASH, keys::PICTURE_COUNT_NOW_DOWN]
            }
            (Tick::Unreported, Outcome::Reached) => &[keys::PICTURE_COUNT_LATER],
            (Tick::Unreported, Outcome::Open) if voter.node != owner => {
                &[keys::PICTURE_COUNT_UNTOLD, keys::PICTURE_COUNT_UNTOLD_SHORT]
            }
            _ => &[],
        };
        keys.iter().map(|key| context.fill(*key, args![node = labels::node(owner)])).collect()
    }
}

/// Describes a column in full, for the tooltip and for screen readers.
pub(crate) fn describe(context: &DiagramContext, column: &Column) -> String {
    let counted =
        if column.decision.is_some() { keys::SPOKEN_COUNTED } else { keys::SPOKEN_EXAMPLE };
    let parts = [
        (Tick::Counted, counted),
        (Tick::Unreported, keys::SPOKEN_UNREPORTED),
        (Tick::Denied, keys::SPOKEN_DENIED),
        (Tick::Missing, keys::SPOKEN_OTHER_VOTERS),
    ];
    let list = |(tick, key)| {
        let ids = Vec::from_iter(column.ticks.iter().filter(|it| it.1 == tick).map(|it| it.0));
        (!ids.is_empty())
            .then(|| context.fill(key, args![nodes = labels::nodes(context.locale, &ids)]))
    };
    let sentence = |first: &[String], second: &[String]| {
        let words = Vec::from_iter(first.first().into_iter().chain(second.first()).cloned());
        context.sentence(&words)
    };
    let mut sentences = vec![sentence(&column.titles, &column.subtitles)];
    sentences.extend(parts.into_iter().filter_map(list));
    sentences.extend(column.result.iter().map(|it| sentence(&it.texts, &it.details)));
    sentences.join(" ")
}
