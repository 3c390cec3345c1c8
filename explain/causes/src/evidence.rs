//! The evidence for what has changed in an interval of a run: counts of nodes, rejections, removed
//! entries, election timers, the clients' history and one message.
//!
//! The evidence is a function of the run, its position and a [`Query`]. It is therefore the same
//! after seeking, stepping back and playing.
mod backoff;
mod count;
mod counting;
mod history;
mod message;
mod narrated;
mod repairs;
#[cfg(test)]
mod tests;

pub use backoff::{BackoffPart, HandledRejection};
pub use count::{Count, Decision, Half, Outcome, Part, VoterSet};
pub use history::{Bar, History, Witness};
pub use message::{Delivery, Effect, deliveries, delivery_of, last_delivery, next_to_arrive};
pub use repairs::{Repair, Struck};
pub use timeline::journal::{Rejection, Removal, Timer};

use cluster::view::NodeView;
use narration::{Matter, StepSubject};
use raft_core::{ConfState, Index, NodeId, StateType};
use sorting::SortWithKey;
use timeline::Timeline;
use timeline::journal::{Fact, Note, Topic};

/// A picture has at most this many kinds of evidence.
const MAX_KINDS: usize = 2;

/// A kind of evidence. If space is short, an earlier kind comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    History,
    Removed,
    Votes,
    Rejections,
    Timers,
    Confirmed,
    Running,
    Stored,
    Message,
    /// The latest election beside the last commit before it.
    Overlap,
    /// Two majorities that share as few nodes as possible.
    Example,
    /// Whichever count the run has, or else that of the running nodes.
    Voters,
}

impl Kind {
    /// The kinds that the events of an interval bring into the picture by themselves.
    pub const AUTOMATIC: [Kind; 8] = [
        Kind::History,
        Kind::Removed,
        Kind::Votes,
        Kind::Rejections,
        Kind::Timers,
        Kind::Confirmed,
        Kind::Running,
        Kind::Stored,
    ];

    /// Returns the kind that a word of the script command `look` names.
    pub fn from_word(word: &str) -> Option<Self> {
        Some(match word {
            "history" => Kind::History,
            "removed" => Kind::Removed,
            "votes" => Kind::Votes,
            "rejections" => Kind::Rejections,
            "timers" => Kind::Timers,
            "confirmed" => Kind::Confirmed,
            "running" => Kind::Running,
            "stored" => Kind::Stored,
            "message" => Kind::Message,
            "overlap" => Kind::Overlap,
            "example" => Kind::Example,
            "voters" => Kind::Voters,
            _ => return None,
        })
    }

    /// Returns the kind that this one counts as. A repair's hops and struck entries are one kind.
    fn group(self) -> Kind {
        if self == Kind::Rejections { Kind::Removed } else { self }
    }

    /// Returns whether the kind is drawn as columns of voters.
    pub fn has_columns(self) -> bool {
        self.is_count() || matches!(self, Kind::Overlap | Kind::Example)
    }

    fn is_count(self) -> bool {
        matches!(self, Kind::Votes | Kind::Confirmed | Kind::Running | Kind::Stored)
    }
}

/// Which evidence to find.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Query {
    /// The interval has the steps after this position, up to the current one.
    pub since: usize,
    /// Whether the picture sums up its interval, as a card does. Otherwise it is about the subject
    /// of the headline.
    pub is_summary: bool,
    /// The kinds that the author or the user has asked for.
    pub shown: Vec<Kind>,
    pub hidden: Vec<Kind>,
    /// Whether to fall back on the present timers while there is no leader.
    pub has_idle_timers: bool,
    /// The message of a card. Finding it takes a replay, so the caller keeps it.
    pub message: Option<Delivery>,
    /// The index of the entry that the narration names. No other entry's replicas are counted.
    pub entry: Option<Index>,
    /// The election or the log that the headline is about.
    pub matter: Matter,
    /// The step that the headline tells. It is before the current one while the headline lingers.
    pub told_at: usize,
}

impl Query {
    /// Returns the query for a headline about the current step. The latest key step stays in the
    /// interval until the next one, or a history would move the lanes for a single step.
    pub fn of_step(run: &Timeline, subject: &StepSubject) -> Self {
        let key_step = |until: usize| run.journal().latest(Topic::KeyStep, until);
        let since = match key_step(run.position()) {
            Some(latest) if latest == run.position() => key_step(latest - 1).unwrap_or(0),
            Some(latest) => latest - 1,
            None => 0,
        };
        Query {
            since,
            has_idle_timers: true,
            entry: subject.entry,
            matter: subject.matter,
            told_at: run.position(),
            ..Query::default()
        }
    }
}

/// Election timers on one scale.
#[derive(Clone, Debug, PartialEq)]
pub struct Timers {
    /// The node whose timer had just expired, or `None` if these are the present timers.
    pub expired: Option<NodeId>,
    pub timers: Vec<Timer>,
}

/// What a picture shows beside the present state.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Evidence {
    /// The kinds that it has, most important first.
    pub kinds: Vec<Kind>,
    /// See [`Query::is_summary`].
    pub is_summary: bool,
    /// The most important count comes first.
    pub counts: Vec<Count>,
    /// The nodes that are in the majorities of both counts of an overlap.
    pub shared: Vec<NodeId>,
    /// The configuration for which example majorities are drawn.
    pub example: Option<ConfState>,
    pub repairs: Vec<Repair>,
    pub struck: Vec<Struck>,
    pub timers: Option<Timers>,
    pub history: Option<History>,
    pub message: Option<Delivery>,
    /// Whether a client request has ended in the interval.
    pub has_ended_request: bool,
}

impl Evidence {
    /// Finds the evidence at the run's current position.
    pub fn find(run: &Timeline, query: &Query) -> Self {
        let nodes = run.lab().node_summaries();
        let interval = Interval { run, nodes: &nodes, since: query.since, entry: query.entry };
        let mut evidence = Evidence {
            is_summary: query.is_summary,
            has_ended_request: interval.notes(Topic::RequestEnd).next().is_some(),
            ..Evidence::default()
        };
        for found in choose(interval, query) {
            evidence.add(found);
        }
        let allows = |kind| !query.hidden.contains(&kind);
        if evidence.kinds.is_empty()
            && query.has_idle_timers
            && allows(Kind::Timers)
            && let Some(timers) = interval.idle_timers()
        {
            evidence.add(timers);
        }
        let is_wanted = evidence.kinds.is_empty() || query.shown.contains(&Kind::Message);
        if let Some(message) = query.message.as_ref().filter(|_| is_wanted && allows(Kind::Message))
        {
            evidence.kinds.push(Kind::Message);
            evidence.message = Some(message.clone());
        }
        evidence
    }

    fn add(&mut self, found: Found) {
        self.kinds.push(found.kind);
        match found.content {
            Content::Counts(counts) => self.counts.extend(counts),
            Content::Overlap(counts) => {
                self.shared = count::shared_nodes(&counts);
                self.counts.extend(counts);
            }
            Content::Example(config) => self.example = Some(config),
            Content::Repairs(repairs) => self.repairs = repairs,
            Content::Struck(struck) => self.struck = struck,
            Content::Timers(timers) => self.timers = Some(timers),
            Content::History(history) => self.history = Some(history),
        }
    }

    /// Returns the nodes in whose logs something has happened.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> {
        self.repairs.iter().map(|it| it.follower).chain(self.struck.iter().map(|it| it.node))
    }

    /// Returns the first and the last index of each thing that has happened in a log.
    pub fn indexes(&self) -> impl Iterator<Item = Index> {
        let hops = self
            .repairs
            .iter()
            .flat_map(|it| [it.end(), Some(it.last().index), Some(it.first().index)]);
        let removals = self.struck.iter().map(|it| &it.removal);
        let struck = removals.flat_map(|it| [it.entries.first(), it.entries.last()]).flatten();
        let counted = self.counts.iter().filter_map(|count| match count.decision {
            Decision::Commit { entry, .. } => Some(entry.index),
            _ => None,
        });
        hops.flatten().chain(struck.map(|entry| entry.index)).chain(counted)
    }

    pub fn repair(&self, follower: NodeId) -> Option<&Repair> {
        self.repairs.iter().find(|it| it.follower == follower)
    }

    pub fn struck(&self, node: NodeId) -> Option<&Struck> {
        self.struck.iter().find(|it| it.node == node)
    }
}

/// Returns the kinds that the author has asked for, followed by the most important other ones.
fn choose(interval: Interval, query: &Query) -> Vec<Found> {
    let asked = query.shown.iter().filter(|kind| **kind != Kind::Voters);
    let mut chosen = Vec::from_iter(asked.filter_map(|kind| interval.find_wanted(*kind)));
    let is_new = |kind: &Kind| !query.hidden.contains(kind) && !query.shown.contains(kind);
    let mut others = Vec::new();
    if query.is_summary {
        let kinds = Kind::AUTOMATIC.into_iter().filter(is_new);
        others.extend(kinds.filter_map(|kind| interval.find(kind)));
        // An entry that has waited for a majority since an earlier card is no news.
        others.retain(|it| it.kind != Kind::Stored || it.changed_at > interval.since);
    } else {
        others.extend(interval.narrated(query).into_iter().filter(|it| is_new(&it.kind)));
    }
    if query.shown.contains(&Kind::Voters) && !chosen.iter().any(|it| it.kind.is_count()) {
        let found = others.iter().position(|it| it.kind.is_count()).map(|at| others.remove(at));
        chosen.extend(found.or_else(|| interval.find(Kind::Stored)).or_else(|| interval.running()));
    }
    for found in others {
        if has_room(&chosen, found.kind) {
            chosen.push(found);
        }
    }
    chosen
}

fn has_room(chosen: &[Found], kind: Kind) -> bool {
    let mut groups = Vec::from_iter(chosen.iter().map(|it| it.kind.group()).chain([kind.group()]));
    groups.sort_with_key(Clone::clone);
    groups.dedup();
    // A history takes a part of every lane's height, and the other two have two columns each.
    let stands_alone = |it: &Kind| matches!(it, Kind::History | Kind::Overlap | Kind::Example);
    groups.len() <= if groups.iter().any(stands_alone) { 1 } else { MAX_KINDS }
}

enum Content {
    Counts(Vec<Count>),
    Overlap(Vec<Count>),
    Example(ConfState),
    Repairs(Vec<Repair>),
    Struck(Vec<Struck>),
    Timers(Timers),
    History(History),
}

/// One kind of evidence.
struct Found {
    kind: Kind,
    content: Content,
    /// The position of the latest step that has changed it.
    changed_at: usize,
}

/// The steps after `since`, up to the run's current position.
#[derive(Clone, Copy)]
struct Interval<'a> {
    run: &'a Timeline,
    /// The nodes at the current position.
    nodes: &'a [NodeView],
    since: usize,
    /// See [`Query::entry`].
    entry: Option<Index>,
}

impl<'a> Interval<'a> {
    /// Returns the evidence of a kind that reaches into the interval.
    fn find(self, kind: Kind) -> Option<Found> {
        match kind {
            Kind::History => self.stale_read(),
            Kind::Removed => self.struck(self.nodes),
            Kind::Votes => self.votes(),
            Kind::Rejections => self.repairs(self.nodes),
            Kind::Timers => self.expiry(),
            Kind::Confirmed => self.confirmations(),
            Kind::Running => self.running().filter(|it| it.changed_at > self.since),
            Kind::Stored => self.stored(),
            Kind::Overlap => self.overlap(),
            Kind::Example => {
                let content = Content::Example(self.config()?.clone());
                Some(Found { kind, content, changed_at: 0 })
            }
            Kind::Message | Kind::Voters => None,
        }
    }

    /// Like [`find`](Self::find), but falls back on the present state or on earlier steps.
    fn find_wanted(self, kind: Kind) -> Option<Found> {
        match kind {
            Kind::History => self.requests(),
            Kind::Timers => self.expiry().or_else(|| self.present_timers()),
            Kind::Running => self.running(),
            _ => self.find(kind).or_else(|| Interval { since: 0, ..self }.find(kind)),
        }
    }

    /// Iterates over the notes on a topic up to the current position, newest first.
    fn past(self, topic: Topic) -> impl Iterator<Item = &'a Note> + Clone {
        self.run.journal().until(topic, self.run.position())
    }

    /// Iterates over the notes on a topic within the interval, newest first.
    fn notes(self, topic: Topic) -> impl Iterator<Item = &'a Note> + Clone {
        self.past(topic).take_while(move |note| note.position > self.since)
    }

    fn node(self, id: NodeId) -> Option<&'a NodeView> {
        self.nodes.iter().find(|node| node.id == id)
    }

    fn leaders(self) -> impl Iterator<Item = &'a NodeView> {
        self.nodes.iter().filter(|node| node.up && node.role == StateType::Leader)
    }

    /// Returns whether a node is running as the leader of this term.
    fn leads(self, id: NodeId, term: u64) -> bool {
        self.leaders().any(|node| (node.id, node.term) == (id, term))
    }

    /// Returns the configuration of the latest leader, or else of the running node that has applied
    /// most. A crashed node knows only the configuration in its snapshot.
    fn config(self) -> Option<&'a ConfState> {
        let running = self.nodes.iter().filter(|node| node.up && !node.config.voters.is_empty());
        let leader = self.leaders().max_by_key(|node| node.term);
        leader.or_else(|| running.max_by_key(|node| node.log.machine)).map(|node| &node.config)
    }

    fn expiry(self) -> Option<Found> {
        let latest = |node: &NodeView| {
            self.notes(Topic::Timer(node.id)).find_map(|note| match &note.fact {
                Fact::TimerExpired(timers) => Some((note.position, node.id, timers)),
                _ => None,
            })
        };
        let (changed_at, node, timers) =
            self.nodes.iter().filter_map(latest).max_by_key(|it| it.0)?;
        let content = Content::Timers(Timers { expired: Some(node), timers: timers.to_vec() });
        Some(Found { kind: Kind::Timers, content, changed_at })
    }

    fn present_timers(self) -> Option<Found> {
        let timers = Vec::from_iter(self.nodes.iter().filter_map(Timer::of));
        let content =
            (!timers.is_empty()).then_some(Content::Timers(Timers { expired: None, timers }))?;
        Some(Found { kind: Kind::Timers, content, changed_at: 0 })
    }

    /// Returns the present timers if they will decide what happens next: time passes, and no leader
    /// reaches a majority.
    fn idle_timers(self) -> Option<Found> {
        let (lab, nodes) = (self.run.lab(), self.nodes);
        let has_clock = lab.config().is_some_and(|config| config.clock);
        let is_ticked =
            nodes.iter().any(|it| it.role != StateType::Leader && it.timers.election_elapsed > 0);
        let is_race = (has_clock || is_ticked) && !self.has_connected_leader();
        if is_race { self.present_timers() } else { None }
    }

    /// Returns whether a leader reaches a majority, whose timers it then resets.
    fn has_connected_leader(self) -> bool {
        let links = status::Links::of(&self.run.lab().links());
        self.leaders().any(|leader| {
            let voters = &leader.config.voters;
            let reached = voters.iter().filter(|to| links.reaches(leader.id, **to));
            reached.count() >= status::majority(voters.len())
        })
    }
}
