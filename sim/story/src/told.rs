//! Chooses the headline of a step, with its reasons and a suggestion for what to try next.
//!
//! The rules in the submodules each propose a [`Draft`]. The first draft whose headline's claims
//! hold is used.

mod clients;
mod commits;
mod elections;
mod entries;
mod faults;
mod leaders;
mod members;
mod quiet;
mod repair;
mod violations;

use crate::arg::Arg::{self, Node, Nodes};
use crate::arg::{IntoArg, facts};
use crate::claims::Subject;
use crate::draft::Draft;
use crate::moment::{Count, Moment, voters};
use crate::prose::{self, Prose, Shown};
use crate::texts::Locale;
use crate::words::Depth;
use cluster::event::Event;
use timeline::lab::Lab;

/// A rule that drafts a headline for one event of a step, or returns `None` if it does not apply.
type Teller = fn(&Moment, &Event) -> Option<Draft>;

/// The rules for events, most important first.
const TELLERS: &[Teller] = &[
    violations::violated,
    faults::machine,
    faults::network,
    faults::setting,
    faults::plain,
    clients::answered,
    clients::ended,
    clients::asked,
    leaders::elected,
    leaders::steps_down,
    leaders::hands_over,
    repair::replaced,
    commits::on_majority,
    commits::survived,
    commits::known,
    commits::applied,
    elections::stands_or_votes,
    elections::answers,
    elections::follows,
    members::snapshots,
    members::changes,
    repair::refused,
    repair::next_moved,
];

/// The rules for routine replication, which rank below [`HEADLINE_RULES`]. They are skipped while
/// there are two leaders, because that matters more.
const LESSER_TELLERS: &[Teller] = &[
    entries::progress,
    entries::confirmed,
    entries::stage,
    entries::sent,
    entries::arrived,
    entries::lost,
];

/// Describes the step that produced `events` and left the simulator in the state `lab`.
pub fn tell(lab: &Lab, events: &[Event], depth: Depth) -> Told {
    let step = &Moment::new(lab, events, depth);
    let has_one_leader = step.leaders().len() < 2;
    let lesser = if has_one_leader { LESSER_TELLERS } else { &[] };
    let of_event = |teller: &Teller| step.find(|event| confirm(step, teller(step, event)?, true));
    let of_state = |teller: &quiet::Teller| confirm(step, teller(step)?, false);
    let told = TELLERS.iter().chain(lesser).find_map(of_event);
    told.or_else(|| quiet::TELLERS.iter().find_map(of_state))
        .expect("somebody leads, or nobody does")
}

/// The only way to a [`Told`]: it keeps those sentences of a draft whose claims hold.
fn confirm(step: &Moment, draft: Draft, is_event: bool) -> Option<Told> {
    if let Some(preferred) = draft.preferred
        && let Some(told) = confirm(step, *preferred, is_event)
    {
        return Some(told);
    }
    let args = &draft.args;
    let holds = |key: &&str| Subject { step, args }.confirms(key);
    let headline = Some(draft.headline).filter(holds)?;
    let why = draft.why.into_iter();
    // In a trace or a script of etcd's one can only move in time.
    let can_act = step.lab.is_open() || draft.bad;
    let mut next = draft.next.into_iter();
    let next = next.find(|(key, forward)| (*forward || can_act) && holds(key));
    Some(Told {
        headline,
        why: why
            .filter_map(|keys| keys.into_iter().find(holds))
            .collect(),
        next: next.map(|(key, _)| key),
        forward: next.is_some_and(|(_, forward)| forward),
        bad: draft.bad,
        is_event,
        args: draft.args,
        depth: step.depth,
        guarantees: step.keeps_guarantees(),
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
    pub fn prose(&self, locale: Locale, key: &str) -> Prose {
        let shown = Shown {
            details: self.depth == Depth::Etcd,
            guarantees: self.guarantees,
        };
        prose::prose(locale, shown, key, &self.values(locale))
    }

    /// The headline without markup.
    pub fn text(&self, locale: Locale) -> String {
        prose::plain(&self.prose(locale, self.headline))
    }

    /// The values of all placeholders in a language.
    pub fn values(&self, locale: Locale) -> Vec<(&'static str, String)> {
        let args = self.args.iter();
        args.map(|(name, arg)| (*name, arg.text(locale, self.depth)))
            .collect()
    }

    /// All reasons in a language.
    pub fn reasons(&self, locale: Locale) -> Prose {
        let mut pieces = Prose::new();
        for key in &self.why {
            if !pieces.is_empty() {
                pieces.push(prose::space(locale));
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
    pub fn news(&self) -> Option<News> {
        let is_routine = ROUTINE.contains(&self.headline);
        (self.is_event && !DETAILS.contains(&self.headline)).then(|| News {
            headline: self.headline,
            args: (!is_routine).then(|| self.args.clone()),
        })
    }
}

/// A headline that is worth a stop. Two are equal if they say the same; routine is the same for all nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct News {
    headline: &'static str,
    args: Option<Vec<(&'static str, Arg)>>,
}

impl News {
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
