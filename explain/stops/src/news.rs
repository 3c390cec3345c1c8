//! Weighs the events, headlines and moves of a step against what has been told since the cluster
//! was last at rest.

use crate::episode;
use crate::moves::{has_write, is_write};
use crate::shown::Shown;
use crate::stop::Episode::{self, Election, Fault, Repair, Writes};
use crate::stop::Importance::{self, Detail, Important, Notable, Outcome};
use crate::stop::Routine;
use cluster::event::{
    ClientEvent, Event, LabEvent, LogEvent, LossReason, NetworkEvent, NodeEvent, TruncateReason,
};
use cluster::input::RequestId;
use cluster::view::MessageView;
use i18n::keys::{self, Key};
use narration::format::Depth;
use narration::{Move, NotableHeadline, Stage};
use raft_core::StateType::{Follower, Leader};
use raft_core::{EntryId, Index, NodeId, ProgressState};
use sentences::properties::{Importance as Stated, Row};
use timeline::Timeline;
use timeline::journal::{Fact, Topic};

/// The headlines that only count the votes of an election that is still open.
const VOTE_COUNTS: [Key; 2] = [keys::TOLD_COUNTS, keys::TOLD_PRE_COUNTS];

/// Why a step is a stop. Of several reasons, the greatest counts.
pub(crate) type News = (Importance, Episode);

/// Something that is told only once.
#[derive(PartialEq)]
enum Item {
    Headline(Key),
    Routine(Routine),
    /// A first rejection, with its index and its hint.
    Rejection(Index, EntryId),
    Backoff(NodeId),
    /// The leader checks the log of a follower that has lost entries.
    Check(NodeId),
    /// The leader falls back to a snapshot for this follower.
    Snapshot(NodeId),
    /// The first entry that a follower discards.
    Discard(EntryId),
    Campaign,
    /// A message that is lost.
    Loss,
    /// A message that is dropped manually.
    Drop,
}

/// What has been told since the cluster was last at rest.
#[derive(Default)]
pub(crate) struct Told {
    items: Vec<Item>,
    /// The follower whose markers have stops: the first on which a write moves one.
    witness: Option<NodeId>,
    /// The followers whose repair repeats that of another.
    echoes: Vec<NodeId>,
    /// The nodes whose messages the user has dropped. Their repairs are no echoes.
    targets: Vec<NodeId>,
    /// Whether an election or a repair is in progress, so that a write is not an ordinary one.
    is_disturbed: bool,
    /// The last index before the user's latest write. The entries up to it are only summed up.
    earlier: Index,
}

impl Told {
    pub(crate) fn is_ordinary(&self) -> bool {
        !self.is_disturbed
    }

    /// Makes the write that an action proposes, if any, the one whose stages are told.
    pub(crate) fn turn_to_action(&mut self, run: &Timeline) -> Option<()> {
        let node = run.events().iter().find_map(|event| match event {
            Event::Node(NodeEvent::Proposed { node, .. }) => Some(*node),
            _ => None,
        })?;
        let cluster = run.lab().cluster()?;
        let leader = cluster.raft(node)?.lead();
        let last = cluster.raft(leader)?.log().last_index();
        self.earlier = last.saturating_sub(Index::from(leader == node));
        Some(())
    }

    /// Returns whether a move is only about entries before the user's latest write.
    pub(crate) fn is_earlier(&self, it: Move) -> bool {
        it.entries.1 <= self.earlier
    }

    fn is_first(&mut self, item: Item) -> bool {
        let is_first = !self.items.contains(&item);
        if is_first {
            self.items.push(item);
        }
        is_first
    }

    /// Weighs an event that is a stop of its own, whatever its headline is.
    pub(crate) fn of_event(&mut self, run: &Timeline, event: &Event, shown: Shown) -> Option<News> {
        Some(match *event {
            Event::Machine(_) | Event::Lab(LabEvent::Violated { .. }) => (Important, Fault),
            Event::Network(NetworkEvent::Lost { ref message, reason }) => {
                self.of_loss(message, reason)?
            }
            Event::Network(_) | Event::Lab(_)
                if timeline::is_key_step(run.lab(), std::slice::from_ref(event)) =>
            {
                (Important, Fault)
            }
            Event::Network(NetworkEvent::Delivered { ref message })
                if run.lab().cluster()?.was_disturbed(message.to, message.id) =>
            {
                (Detail, episode::of_message(message))
            }
            Event::Node(NodeEvent::RoleChanged { from, to, .. }) => {
                if to == Leader {
                    *self = Told::default();
                }
                self.is_disturbed = true;
                match (from, to) {
                    (Leader, _) | (_, Leader) => (Important, Election),
                    (_, Follower) => (Detail, Election),
                    (Follower, _) if self.is_first(Item::Campaign) => (Important, Election),
                    _ => (Notable, Election),
                }
            }
            Event::Log(LogEvent::Truncated {
                node,
                ref removed,
                reason: TruncateReason::Conflict { .. },
            }) => {
                let first = removed.first()?;
                let is_first =
                    self.is_first(Item::Discard(EntryId { index: first.index, term: first.term }));
                (if is_first { Important } else { Detail }, Repair(node))
            }
            Event::Log(LogEvent::RejectHandled { follower, stale: false, .. }) => {
                self.items.push(Item::Backoff(follower));
                // The retry and its fate are news again.
                self.items.retain(|it| !matches!(it, Item::Routine(Routine::Sent) | Item::Loss));
                self.of_repair(run, follower).unwrap_or((Detail, Repair(follower)))
            }
            Event::Log(
                LogEvent::AppRejected { follower: node, .. } | LogEvent::Appended { node, .. },
            ) => self.of_repair(run, node)?,
            Event::Log(LogEvent::ProgressChanged { follower, ref before, ref after, .. })
                if before.state != after.state =>
            {
                let of_state = self.of_new_state(follower, before.state, after.state, shown);
                self.of_repair(run, follower).or(of_state)?
            }
            Event::Log(LogEvent::Resumed { leader, follower })
                if checks_in_vain(run, leader, follower) =>
            {
                self.is_first(Item::Check(follower)).then_some((Notable, Repair(follower)))?
            }
            _ => return None,
        })
    }

    /// Weighs a `Progress` that changes its state.
    fn of_new_state(
        &mut self,
        follower: NodeId,
        before: ProgressState,
        after: ProgressState,
        shown: Shown,
    ) -> Option<News> {
        use ProgressState::{Probe, Replicate, Snapshot};
        if after == Snapshot {
            self.items.push(Item::Snapshot(follower));
        }
        // A new leader moves every follower to Replicate.
        let is_usual = (before, after) == (Probe, Replicate);
        let ends_repair = after == Replicate && self.items.contains(&Item::Backoff(follower));
        let is_news = ends_repair || shown.depth == Depth::Etcd && !is_usual;
        let is_about_snapshot = [before, after].contains(&Snapshot)
            || ends_repair && self.items.contains(&Item::Snapshot(follower));
        let is_notable = is_about_snapshot && !self.echoes.contains(&follower);
        (is_news && (shown.progress || is_notable))
            .then_some((if is_notable { Notable } else { Detail }, Repair(follower)))
    }

    /// Weighs the loss of a single message. A cut link or a crashed node loses all of them.
    fn of_loss(&mut self, message: &MessageView, reason: LossReason) -> Option<News> {
        let is_notable = match reason {
            LossReason::Dropped => {
                self.targets.push(message.to);
                self.is_first(Item::Drop)
            }
            LossReason::Chance if !message.kind.is_heartbeat() => message.entries.is_some(),
            _ => return None,
        };
        Some((if is_notable { Notable } else { Detail }, episode::of_message(message)))
    }

    /// Weighs what the journal has recorded of a follower's repair in this step. It records no
    /// duplicates.
    fn of_repair(&mut self, run: &Timeline, follower: NodeId) -> Option<News> {
        let mut notes = run.journal().until(Topic::Repair(follower), run.position());
        let fact = &notes.next().filter(|note| note.position == run.position())?.fact;
        let is_open = |fact: &&Fact| matches!(fact, Fact::Rejected(_) | Fact::BackedOff(_));
        let mut earlier = notes.map(|note| &note.fact).take_while(is_open);
        self.is_disturbed = true;
        let importance = match fact {
            Fact::Rejected(_) if earlier.next().is_some() => Detail,
            Fact::Rejected(rejection) => {
                self.echoes.retain(|id| *id != follower);
                let is_first = self.is_first(Item::Rejection(rejection.index, rejection.hint));
                if !is_first && !self.targets.contains(&follower) {
                    self.echoes.push(follower);
                }
                Important
            }
            Fact::BackedOff(_) if earlier.all(|it| matches!(it, Fact::Rejected(_))) => Important,
            _ => Notable,
        };
        Some((if self.echoes.contains(&follower) { Detail } else { importance }, Repair(follower)))
    }

    /// Weighs a headline. Returns `None` if it is routine and has been told.
    pub(crate) fn of_headline(
        &mut self,
        run: &Timeline,
        headline: &NotableHeadline,
        shown: Shown,
    ) -> Option<News> {
        let row = Row::of(headline.key());
        let importance = match row.importance {
            Stated::Minor => return None,
            _ if repeats_count(run, headline.key()) => return None,
            _ if !shown.counts && VOTE_COUNTS.contains(&headline.key()) => return None,
            Stated::Sending if !shown.messages => return None,
            Stated::OnQuorum if !shown.counts => return None,
            Stated::Sending | Stated::OnQuorum if !has_write_after(run, 0) => return None,
            Stated::Sending | Stated::OnQuorum if !has_write_after(run, self.earlier) => {
                self.of_recurring(run, headline, Detail, None)?
            }
            Stated::Sending => self.of_routine(Routine::Sent)?,
            Stated::OnQuorum => self.of_routine(Routine::OnQuorum)?,
            Stated::Loss => self.is_first(Item::Loss).then_some(Detail)?,
            Stated::Detail => Detail,
            Stated::Outcome => Outcome,
            Stated::Important => Important,
            Stated::DetailOnce => self.of_recurring(run, headline, Detail, None)?,
            Stated::NotableOnce => self.of_recurring(run, headline, Notable, None)?,
            Stated::Notable => self.of_recurring(run, headline, Notable, Some(Detail))?,
        };
        Some((importance, episode::of_step(run, row.starts_repair)))
    }

    /// Weighs a headline that has one importance the `first` time, and another one `later`.
    fn of_recurring(
        &mut self,
        run: &Timeline,
        headline: &NotableHeadline,
        first: Importance,
        later: Option<Importance>,
    ) -> Option<Importance> {
        if Row::of(headline.key()).is_side_effect && self.is_telling_write() {
            return later;
        }
        if !headline.is_routine() && run.events().iter().any(is_request_or_response) {
            return Some(Outcome);
        }
        if self.is_first(Item::Headline(headline.key())) { Some(first) } else { later }
    }

    fn is_telling_write(&self) -> bool {
        let is_sent = self.is_ordinary() && self.items.contains(&Item::Routine(Routine::Sent));
        is_sent || self.witness.is_some()
    }

    /// Weighs a move. Returns `None` for another follower's, or for that of another write.
    pub(crate) fn of_move(&mut self, run: &Timeline, it: Move, is_leader: bool) -> Option<News> {
        if self.is_earlier(it) && !catches_up(run, it) {
            return None;
        }
        if !is_leader {
            if *self.witness.get_or_insert(it.node) != it.node {
                return None;
            }
            let importance = self.of_routine(Routine::Follower(it.stage))?;
            return Some(if self.is_ordinary() && catches_up(run, it) {
                (Notable, Repair(it.node))
            } else {
                (importance, Writes)
            });
        }
        let importance = self.of_routine(Routine::Leader(it.stage))?;
        Some((if is_result(run, it) { Outcome } else { importance }, Writes))
    }

    fn of_routine(&mut self, routine: Routine) -> Option<Importance> {
        let importance = if self.is_disturbed { Detail } else { Importance::Routine(routine) };
        self.is_first(Item::Routine(routine)).then_some(importance)
    }
}

/// Returns whether a headline only repeats a candidate's count, because the step's responses deny
/// the vote. The voter's decision has been told already.
pub(crate) fn repeats_count(run: &Timeline, headline: Key) -> bool {
    let is_grant = |event: &Event| matches!(event, Event::Network(NetworkEvent::Delivered { message }) if !message.reject);
    VOTE_COUNTS.contains(&headline) && !run.events().iter().any(is_grant)
}

/// Returns whether a leader's move is the result of a write. For a client's, that is the response.
pub(crate) fn is_result(run: &Timeline, it: Move) -> bool {
    let is_awaited = || {
        let cluster = run.lab().cluster()?;
        cluster.request_wait(RequestId::of_write(cluster.entry(it.node, it.entries.1)?)?)
    };
    it.stage == Stage::Committed && is_awaited().is_none()
}

/// Returns whether a leader checks for entries that it has sent, but that the follower has lost in
/// a crash. Nothing else explains the rejection that follows.
fn checks_in_vain(run: &Timeline, leader: NodeId, follower: NodeId) -> bool {
    let mut removals = run.journal().until(Topic::Removal(follower), run.position());
    let Some(Fact::Removed(removal)) = removals.next().map(|note| &note.fact) else {
        return false;
    };
    let nodes = run.lab().node_summaries();
    let view = |id| nodes.iter().find(|it| it.id == id);
    let row = view(leader).and_then(|it| it.progress.iter().find(|row| row.follower == follower));
    removal.reason == TruncateReason::Crash
        && view(follower).is_some_and(|it| it.log.last < removal.last)
        && row.is_some_and(|it| it.next > removal.last)
}

/// Returns whether a follower appends entries that have been committed without it.
fn catches_up(run: &Timeline, it: Move) -> bool {
    let raft = run.lab().cluster().and_then(|cluster| cluster.raft(it.node));
    it.stage == Stage::Appended && raft.is_some_and(|raft| it.entries.0 <= raft.log().committed())
}

fn is_request_or_response(event: &Event) -> bool {
    match event {
        Event::Client(event) => !matches!(event, ClientEvent::RequestRetried { .. }),
        Event::Node(
            NodeEvent::Proposed { .. }
            | NodeEvent::ProposalDropped { .. }
            | NodeEvent::ProposalBlocked { .. },
        )
        | Event::Log(LogEvent::ConfChangeProposed { .. }) => true,
        _ => false,
    }
}

/// Returns whether the step sends or persists an entry after `index` that is more than a no-op.
fn has_write_after(run: &Timeline, index: Index) -> bool {
    let Some(cluster) = run.lab().cluster() else {
        return true;
    };
    run.events().iter().any(|event| match event {
        Event::Network(NetworkEvent::Sent { message }) => {
            message.text.message().entries.iter().any(|it| it.index > index && is_write(it))
        }
        Event::Node(NodeEvent::StageDone { node, work, .. }) => work
            .entries
            .is_some_and(|entries| entries.1 > index && has_write(cluster, *node, entries)),
        _ => false,
    })
}
