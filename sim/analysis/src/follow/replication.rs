//! The stops of an entry after its creation, on the leader and on one follower.

use super::sightings::{Sight, Sighting, Sightings};
use super::{Ending, Happening, Line, Walk};
use crate::calls::{Calls, Change};
use crate::function;
use crate::origin::{CallRef, send_of};
use crate::route::Route;
use cluster::event::TruncateReason;
use cluster::input::MessageId;
use raft_core::calls::Value;
use raft_core::{EntryId, NodeId};
use std::mem::discriminant;

impl Walk<'_> {
    /// Adds the stops after `append`, and returns how they end.
    pub(super) fn replication(&mut self, entry: EntryId, append: CallRef) -> Ending {
        let leader = self.past.step(append.position).calls[append.index].node;
        let seen = Sightings::collect(self.past, entry, leader, append.position);
        let (follower, committer) = (seen.follower(), seen.committer());
        let mut shown: Vec<Sighting> = Vec::new();
        for sighting in &seen.all {
            let Sighting { node, sight, .. } = *sighting;
            let is_wanted = match sight {
                Sight::Matched { follower: matched } => Some(matched) == follower,
                Sight::Committed if Some(node) == committer => true,
                // The follower's Ready would repeat the leader's.
                Sight::InReady => node == leader,
                Sight::Acknowledged { .. } => Some(node) == follower,
                _ => node == leader || Some(node) == follower,
            };
            // A retry or a restart repeats what has been shown.
            let is_same =
                |it: &Sighting| it.node == node && discriminant(&it.sight) == discriminant(&sight);
            if is_wanted
                && !shown.iter().any(is_same)
                && self.add_sighting(entry, *sighting, &seen).is_some()
            {
                shown.push(*sighting);
            }
        }
        if let Some(last) = seen.all.iter().rfind(|it| matches!(it.sight, Sight::Removed(_)))
            && seen.ending == Ending::Lost
        {
            self.add_sighting(entry, *last, &seen);
        }
        if let Some(last) = self.stops.iter().rposition(|it| it.happening == Happening::Applied)
            && seen.ending == Ending::Applied
        {
            self.stops.truncate(last + 1);
        }
        seen.ending
    }

    /// Adds the stops for a sighting. Returns `None` if no call handles the entry there.
    fn add_sighting(&mut self, entry: EntryId, sighting: Sighting, seen: &Sightings) -> Option<()> {
        let Sighting { position, node, sight } = sighting;
        let place = (position, node);
        let is_entry = |value: &Value| *value == Value::EntryId(entry);
        let has_entry =
            |value: &Value| matches!(value, Value::Entries(it) if it.contains(&entry.index));
        let notes_entry =
            |calls: &Calls, at: usize| calls[at].notes.iter().any(|it| is_entry(&it.value));
        let passes_entry = |calls: &Calls, at: usize| {
            Change::among(&calls[at].notes).next().is_some_and(|Change { before, after }| {
                before.value.number() < Some(entry.index)
                    && Some(entry.index) <= after.value.number()
            })
        };
        match sight {
            Sight::Addressed(id) => self.add_append(id, position, node, seen)?,
            Sight::Delivered(_) => {}
            Sight::Appended => {
                let mut delivered = seen.all.iter().filter(|it| (it.position, it.node) == place);
                let id = delivered.find_map(|it| match it.sight {
                    Sight::Delivered(id) => Some(id),
                    _ => None,
                })?;
                self.add_append(id, position, node, seen)?;
            }
            Sight::InReady => {
                let call = self.find(place, function::readyWithoutAccept, &|_, _| true)?;
                self.add(call, Line::Noting(&has_entry), Happening::InReady);
            }
            Sight::Saved => {
                let call = self.find(place, function::wal::Save, &notes_entry)?;
                self.add(call, Line::Noting(&is_entry), Happening::Saved);
            }
            Sight::Acknowledged { leader } => self.add_send(place, Happening::Acknowledged(leader)),
            Sight::Matched { follower } => {
                let call = self.find(place, function::MaybeUpdate, &passes_entry)?;
                self.add(call, Line::Opening, Happening::Matched(follower));
            }
            Sight::Committed => {
                let call = self.find(place, function::commitTo, &passes_entry)?;
                let has_counted = self.around(call, function::raft::maybeCommit).is_some();
                let happening =
                    if has_counted { Happening::Committed } else { Happening::LearnedOfCommit };
                self.add(call, Line::Opening, happening);
            }
            Sight::Applied => {
                let publish = self.find(place, function::publishEntries, &notes_entry)?;
                let read = self.inside(publish, function::readCommits);
                let calls = &self.past.step(position).calls;
                // A no-op entry and a membership change do not reach the state machine.
                let Some(read) = read.filter(|it| notes_entry(calls, it.index)) else {
                    self.add(publish, Line::Noting(&is_entry), Happening::Applied);
                    return Some(());
                };
                if node == seen.leader {
                    self.add(publish, Line::Calling(function::readCommits), Happening::Published);
                }
                let notes = calls[read.index].notes.iter().skip_while(|it| !is_entry(&it.value));
                let round = notes.skip(1).take_while(|it| !matches!(it.value, Value::EntryId(_)));
                self.add(read, Line::Number(round.last()?.line), Happening::Applied);
            }
            Sight::Removed(TruncateReason::Conflict { .. }) => {
                let call = self.find(place, function::truncateAndAppend, &|_, _| true)?;
                self.add(call, Line::Opening, Happening::Overwritten);
            }
            Sight::Removed(TruncateReason::Snapshot { .. }) => {
                let call = self.find(place, function::raftLog::restore, &|_, _| true)?;
                self.add(call, Line::Opening, Happening::ReplacedBySnapshot);
            }
            Sight::Removed(_) => self.add_without_call(position, node, Happening::LostInCrash),
        }
        Some(())
    }

    /// Adds the stops of a `MsgApp` that carries the entry to `follower`, and was sent up to
    /// `position`.
    fn add_append(
        &mut self,
        id: MessageId,
        position: usize,
        follower: NodeId,
        seen: &Sightings,
    ) -> Option<()> {
        let send = send_of(self.past, id, position)?;
        let queue = self.around(send, function::maybeSendAppend)?;
        self.add(queue, Line::Calling(function::send), Happening::Queued(follower));
        let route = Route::follow(self.past, send, Some(id))?;
        let received = self.add_route(&route);
        let Some(check) = received.and_then(|it| self.inside(it, function::maybeAppend)) else {
            return Some(());
        };
        let is_appended =
            |it: &Sighting| (it.position, it.sight) == (check.position, Sight::Appended);
        if self.past.step(check.position).calls[check.index].result() == Some(&Value::None) {
            self.add(check, Line::Opening, Happening::Rejected);
        } else if seen.first(is_appended).is_some() {
            self.add(check, Line::Calling(function::append), Happening::Accepted);
        }
        Some(())
    }
}
