//! The stops of an entry after its creation, on the leader and on one follower.

use super::commit::{first_move, passes};
use super::sightings::{Sight, Sighting, Sightings};
use super::{Ending, Happening, Line, Walk};
use crate::calls::{Calls, Change};
use crate::function;
use crate::origin::{CallRef, send_of};
use crate::route::Route;
use cluster::event::{Event, LogEvent, TruncateReason};
use cluster::input::MessageId;
use narration::follow::Move;
use raft_core::calls::Value;
use raft_core::{EntryId, NodeId};
use std::mem::discriminant;

impl Walk<'_> {
    /// Adds the stops after `append`, and returns how they end. They go to the `chosen` node, if
    /// that is a follower.
    pub(super) fn replication(
        &mut self,
        entry: EntryId,
        append: CallRef,
        chosen: Option<NodeId>,
    ) -> Ending {
        let leader = self.past.step(append.position).calls[append.index].node;
        let seen = Sightings::collect(self.past, entry, leader, chosen, append.position);
        let (follower, committer) = (seen.follower(), seen.committer());
        let mut shown: Vec<Sighting> = Vec::new();
        for sighting in &seen.all {
            let Sighting { node, sight, .. } = *sighting;
            let is_wanted = match sight {
                Sight::Matched { follower: other } | Sight::BackedOff { follower: other, .. } => {
                    Some(other) == follower
                }
                Sight::Committed if Some(node) == committer => true,
                // The follower's Ready would repeat the leader's.
                Sight::InReady | Sight::InStorage | Sight::OwnMatch => node == leader,
                Sight::Acknowledged { .. } => Some(node) == follower,
                Sight::Rejected { .. } => Some(node) == follower && seen.is_decisive(sighting),
                _ => node == leader || Some(node) == follower,
            };
            // A retry or a restart repeats what has been shown, but each backoff is a new decision.
            let is_same = |it: &Sighting| {
                (it.node, discriminant(&it.sight)) == (node, discriminant(&sight))
                    && !matches!(sight, Sight::Rejected { .. } | Sight::BackedOff { .. })
            };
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
        let is_applied = |it: &Happening| matches!(it, Happening::Applied | Happening::Advanced(_));
        if let Some(last) = self.stops.iter().rposition(|it| is_applied(&it.happening))
            && seen.ending == Ending::Applied
        {
            self.stops.truncate(last + 1);
        }
        seen.ending
    }

    /// Adds the stops for a sighting. Returns `None` if no call handles the entry there.
    fn add_sighting(&mut self, entry: EntryId, sighting: Sighting, seen: &Sightings) -> Option<()> {
        let Sighting { position, node, event, sight } = sighting;
        let place = (position, node);
        let is_open =
            !seen.all.iter().any(|it| it.sight == Sight::Committed && it.position <= position);
        match sight {
            Sight::Addressed(id) => {
                self.add_append(id, position, entry, seen);
                if let Some(leader) = self.past.flight(id, position).map(|it| it.from) {
                    self.add_send((position, leader), node, Happening::Sent(node));
                }
            }
            Sight::Appended(id) => self.add_acceptance(id, sighting, entry, seen)?,
            Sight::Rejected { id, .. } => self.add_rejection(id, sighting, entry, seen)?,
            Sight::BackedOff { .. } => {
                let lowers =
                    |calls: &Calls, at: usize| calls[at].result() == Some(&Value::Bool(true));
                let call = self.find(place, function::MaybeDecrTo, &lowers)?;
                self.add(call, Line::Opening, Happening::BackedOff(event));
            }
            Sight::InReady => {
                let has_entry = |value: &Value| matches!(value, Value::Entries(it) if it.contains(&entry.index));
                let call = self.find(place, function::readyWithoutAccept, &|_, _| true)?;
                self.add(call, Line::Noting(&has_entry), Happening::InReady);
            }
            Sight::Saved => {
                let call =
                    self.find(place, function::wal::Save, &|calls, at| notes(calls, at, entry))?;
                self.add(call, Line::Noting(&|it| *it == Value::EntryId(entry)), Happening::Saved);
            }
            Sight::InStorage => {
                let call = self.find(place, function::raftStorage::Append, &|_, _| true)?;
                self.add(call, Line::Opening, Happening::InStorage);
            }
            Sight::Stable => self.add_stable(place, entry)?,
            Sight::Acknowledged { leader } => {
                self.add_send(place, leader, Happening::Acknowledged(leader));
            }
            Sight::Matched { follower } => self.add_match(place, follower, entry, is_open)?,
            Sight::OwnMatch => self.add_match(place, node, entry, is_open)?,
            Sight::Committed => self.add_commit(place, entry)?,
            Sight::Applied => self.add_application_of(place, entry)?,
            Sight::Advanced => {
                let raises = |calls: &Calls, at| passes(calls, at, entry.index).is_some();
                let call = self.find(place, function::raftLog::appliedTo, &raises)?;
                let applied = first_move(&self.past.step(position).calls, call.index)?;
                self.add(call, Line::Opening, Happening::Advanced(applied));
            }
            Sight::Removed(TruncateReason::Conflict { index, .. }) => {
                let finds = |calls: &Calls, at: usize| {
                    calls[at].result().and_then(Value::number) == Some(index)
                };
                let search = self.find(place, function::findConflict, &finds);
                search.inspect(|call| self.add(*call, Line::Opening, Happening::Conflict(event)));
                let is_later = |_: &Calls, at| search.is_none_or(|it| it.index < at);
                let call = self.find(place, function::truncateAndAppend, &is_later)?;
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

    /// Adds the stops of a `MsgApp` that was sent up to `position`, and returns the call of
    /// `maybeAppend` that checks it.
    fn add_append(
        &mut self,
        id: MessageId,
        position: usize,
        entry: EntryId,
        seen: &Sightings,
    ) -> Option<CallRef> {
        let send = send_of(self.past, id, position)?;
        let queue = self.around(send, function::maybeSendAppend)?;
        let route = Route::follow(self.past, send, Some(id))?;
        let message = &route.message;
        if send.position >= seen.start {
            let previous = EntryId { term: message.log_term, index: message.index };
            let has_entry =
                message.entries.is_some_and(|(first, last)| (first..=last).contains(&entry.index));
            let happening = Happening::Queued { to: message.to, previous, has_entry };
            self.add(queue, Line::Calling(function::send), happening);
        }
        let received = self.add_route(&route)?;
        self.inside(received, function::maybeAppend)
    }

    /// Adds the stops at which a follower checks and appends the message that carries the entry.
    fn add_acceptance(
        &mut self,
        id: MessageId,
        sighting: Sighting,
        entry: EntryId,
        seen: &Sightings,
    ) -> Option<()> {
        let check = self.add_append(id, sighting.position, entry, seen)?;
        let step = self.past.step(check.position);
        let comparison = self.inside(check, function::matchTerm)?;
        let call = &step.calls[comparison.index];
        let leader = self.past.flight(id, check.position)?.from;
        if let (Some(&Value::EntryId(previous)), Some(Value::Bool(true))) =
            (call.arguments().next(), call.result())
        {
            self.add(comparison, Line::Opening, Happening::PreviousMatches { leader, previous });
        }
        let search = self.inside(check, function::findConflict)?;
        let found = step.calls[search.index].result().and_then(Value::number);
        let is_conflict = |event: &Event| {
            matches!(event, Event::Log(LogEvent::Truncated { reason: TruncateReason::Conflict { index, .. }, .. })
                if Some(*index) == found)
        };
        if let Some(event) = step.events[..sighting.event].iter().rposition(is_conflict) {
            self.add(search, Line::Opening, Happening::Conflict(event));
        }
        let append = self.inside(check, function::truncateAndAppend)?;
        self.add(append, Line::Opening, Happening::Accepted);
        let handler = self.around(check, function::handleAppendEntries)?;
        if let Some(send) = self.inside(handler, function::send) {
            self.add(send, Line::Quoting("push(m)"), Happening::AckQueued(leader));
        }
        Some(())
    }

    /// Adds the stops at which a follower rejects a message, and chooses its hint.
    fn add_rejection(
        &mut self,
        id: MessageId,
        sighting: Sighting,
        entry: EntryId,
        seen: &Sightings,
    ) -> Option<()> {
        let check = self.add_append(id, sighting.position, entry, seen)?;
        let comparison = self.inside(check, function::matchTerm)?;
        self.add(comparison, Line::Opening, Happening::Rejected(sighting.event));
        let handler = self.around(check, function::handleAppendEntries)?;
        let search = self.inside(handler, function::findConflictByTerm);
        let hint = search.or_else(|| self.inside(handler, function::send))?;
        self.add(hint, Line::Opening, Happening::Hinted(sighting.event));
        Some(())
    }

    fn add_stable(&mut self, place: (usize, NodeId), entry: EntryId) -> Option<()> {
        let offset = |calls: &Calls, at: usize| {
            let mut changes = Change::among(&calls[at].notes);
            let change = changes.find(|it| calls[at].target(it.after) == Some("self.offset"))?;
            let (from, to) = change.before.value.number().zip(change.after.value.number())?;
            (from..to).contains(&entry.index).then_some((Move { from, to }, change.after.line))
        };
        let call =
            self.find(place, function::stableTo, &|calls, at| offset(calls, at).is_some())?;
        let (moved, line) = offset(&self.past.step(call.position).calls, call.index)?;
        self.add(call, Line::Number(line), Happening::Stable(moved));
        Some(())
    }

    /// Adds the call of `transport.Send` in a step. A storage thread responds without one.
    pub(super) fn add_send(&mut self, place: (usize, NodeId), to: NodeId, happening: Happening) {
        let is_message = |value: &Value| matches!(value, Value::Message(it) if it.to == to);
        if let Some(send) = self.find(place, function::transport::Send, &|_, _| true) {
            self.add(send, Line::Noting(&is_message), happening);
        } else if let Some(stage) = self.find(place, function::serveChannels, &|_, _| true) {
            self.add(stage, Line::Opening, happening);
        }
    }

    /// Adds the stop at which a node's state machine applies the entry.
    fn add_application_of(&mut self, place: (usize, NodeId), entry: EntryId) -> Option<()> {
        let is_entry = |value: &Value| *value == Value::EntryId(entry);
        let publish =
            self.find(place, function::publishEntries, &|calls, at| notes(calls, at, entry))?;
        let read = self.inside(publish, function::readCommits);
        let calls = &self.past.step(publish.position).calls;
        // A no-op entry and a membership change do not reach the state machine.
        let Some(read) = read.filter(|it| notes(calls, it.index, entry)) else {
            self.add(publish, Line::Noting(&is_entry), Happening::Applied);
            return Some(());
        };
        let notes = calls[read.index].notes.iter().skip_while(|it| !is_entry(&it.value));
        let round = notes.skip(1).take_while(|it| !matches!(it.value, Value::EntryId(_)));
        self.add(read, Line::Number(round.last()?.line), Happening::Applied);
        Some(())
    }
}

/// Returns whether a call has noted the entry.
fn notes(calls: &Calls, at: usize, entry: EntryId) -> bool {
    calls[at].notes.iter().any(|it| it.value == Value::EntryId(entry))
}
