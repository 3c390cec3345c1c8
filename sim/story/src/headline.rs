//! Chooses the headline of a step, with its reasons and a suggestion for what to try next.
//!
//! The rules in the submodules each propose a [`Draft`]. The first draft whose headline's claims
//! hold is used.

mod clients;
mod cluster_state;
mod commits;
mod elections;
mod faults;
mod leaders;
mod membership;
mod repair;
mod replication;
mod violations;

use crate::arg::Arg::{self, Node, Nodes};
use crate::arg::{IntoArg, typed_args};
use crate::claims::ClaimChecker;
use crate::draft::Draft;
use crate::format::Depth;
use crate::i18n::Locale;
use crate::rich_text::{self, OptionalParts, RichText};
use crate::step_context::{StepContext, VoterCount, voters};
use cluster::event::Event;
use timeline::lab::Lab;

/// A rule that drafts a headline for one event of a step, or returns `None` if it does not apply.
type HeadlineRule = fn(&StepContext, &Event) -> Option<Draft>;

/// The rules for events, most important first.
const HEADLINE_RULES: &[HeadlineRule] = &[
    violations::invariant_violated,
    faults::node_fault,
    faults::network_fault,
    faults::setting_changed,
    faults::self_explanatory_input,
    clients::response_received,
    clients::request_retried_or_failed,
    clients::request_received,
    leaders::leader_elected,
    leaders::leader_steps_down,
    leaders::transfer_started,
    repair::conflict_truncated,
    commits::durable_on_quorum,
    commits::inherited_entry_committed,
    commits::commit_index_advanced,
    commits::entry_applied,
    elections::campaign_or_vote,
    elections::vote_message_delivered,
    elections::starts_following,
    membership::snapshot_event,
    membership::membership_change,
    repair::append_rejected,
    repair::next_lowered,
];

/// The rules for routine replication, which rank below [`HEADLINE_RULES`]. They are skipped while
/// there are two leaders, because that matters more.
const REPLICATION_RULES: &[HeadlineRule] = &[
    replication::progress_changed,
    replication::entry_acknowledged,
    replication::storage_stage_done,
    replication::entries_sent,
    replication::entries_appended,
    replication::message_lost,
];

/// Describes the step that produced `events` and left the simulator in the state `lab`.
pub fn tell(lab: &Lab, events: &[Event], depth: Depth) -> Told {
    let step = &StepContext::new(lab, events, depth);
    let has_one_leader = step.leaders().len() < 2;
    let lesser = if has_one_leader {
        REPLICATION_RULES
    } else {
        &[]
    };
    let of_event =
        |rule: &HeadlineRule| step.find_event(|event| confirm(step, rule(step, event)?, true));
    let of_state = |rule: &cluster_state::StateRule| confirm(step, rule(step)?, false);
    let told = HEADLINE_RULES.iter().chain(lesser).find_map(of_event);
    told.or_else(|| cluster_state::STATE_RULES.iter().find_map(of_state))
        .expect("somebody leads, or nobody does")
}

/// The only way to a [`Told`]: it keeps those sentences of a draft whose claims hold.
fn confirm(step: &StepContext, draft: Draft, is_event: bool) -> Option<Told> {
    if let Some(preferred) = draft.preferred
        && let Some(told) = confirm(step, *preferred, is_event)
    {
        return Some(told);
    }
    let args = &draft.args;
    let holds = |key: &&str| ClaimChecker { step, args }.all_claims_hold(key);
    let headline = Some(draft.headline).filter(holds)?;
    let why = draft.reasons.into_iter();
    // In a trace or a script of etcd's one can only move in time.
    let can_act = step.lab.is_interactive() || draft.is_violation;
    let mut next = draft.suggestions.into_iter();
    let next = next.find(|next| (next.steps_forward || can_act) && holds(&next.sentence));
    Some(Told {
        headline,
        why: why
            .filter_map(|keys| keys.into_iter().find(holds))
            .collect(),
        next: next.map(|next| next.sentence),
        forward: next.is_some_and(|next| next.steps_forward),
        bad: draft.is_violation,
        is_event,
        args: draft.args,
        depth: step.depth,
        guarantees: step.guarantees_hold(),
    })
}

/// What is said of a step: the keys of texts and their arguments. The same in every language.
#[derive(Clone, Debug, PartialEq)]
pub struct Told {
    pub headline: &'static str,
    pub why: Vec<&'static str>,
    /// What to try.
    pub next: Option<&'static str>,
    /// Whether that is a step forward.
    pub forward: bool,
    /// Whether an invariant is violated.
    pub bad: bool,
    /// Whether something happened. Otherwise the sentence is about the state of the cluster.
    pub is_event: bool,
    args: Vec<(&'static str, Arg)>,
    depth: Depth,
    guarantees: bool,
}

impl Told {
    /// One of the texts in a language.
    pub fn prose(&self, locale: Locale, key: &str) -> RichText {
        let shown = OptionalParts {
            details: self.depth == Depth::Etcd,
            guarantees: self.guarantees,
        };
        rich_text::prose(locale, shown, key, &self.values(locale))
    }

    /// The headline without markup.
    pub fn text(&self, locale: Locale) -> String {
        rich_text::plain(&self.prose(locale, self.headline))
    }

    /// The values of all placeholders in a language.
    pub fn values(&self, locale: Locale) -> Vec<(&'static str, String)> {
        let args = self.args.iter();
        args.map(|(name, arg)| (*name, arg.text(locale, self.depth)))
            .collect()
    }

    /// All reasons in a language.
    pub fn reasons(&self, locale: Locale) -> RichText {
        let mut pieces = RichText::new();
        for key in &self.why {
            if !pieces.is_empty() {
                pieces.push(rich_text::space(locale));
            }
            pieces.extend(self.prose(locale, key));
        }
        pieces
    }

    /// Whether it is still worth reading when later steps have taken its place: news, and every commit of a leader.
    pub fn matters(&self) -> bool {
        self.headline == "told.knows" || self.news().is_some_and(|news| !news.is_routine())
    }

    /// The headline if it is worth a stop; `None` for one that only shows the state of the cluster, and for small stages.
    pub fn news(&self) -> Option<NotableHeadline> {
        let is_routine = ROUTINE.contains(&self.headline);
        (self.is_event && !DETAILS.contains(&self.headline)).then(|| NotableHeadline {
            headline: self.headline,
            args: (!is_routine).then(|| self.args.clone()),
        })
    }
}

/// A headline that is worth a stop. Two are equal if they say the same; routine is the same for all nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct NotableHeadline {
    headline: &'static str,
    args: Option<Vec<(&'static str, Arg)>>,
}

impl NotableHeadline {
    pub fn is_routine(&self) -> bool {
        self.args.is_none()
    }
}

/// Stages on the way of an entry that are too small to stop at.
const DETAILS: [&str; 4] = [
    "told.ready",
    "told.written",
    "told.confirmed",
    "told.applies",
];

/// What follows every proposal and every election, once for each node.
const ROUTINE: [&str; 10] = [
    "told.votes",
    "told.counts",
    "told.sends",
    "told.in_memory",
    "told.on_disk",
    "told.on_disk_follower",
    "told.knows",
    "told.learns",
    "told.replicates",
    "told.lost",
];
