//! The stops of a proposal, from the application that makes it to the leader's `appendEntry`.

use super::{Ending, Happening, Line, Walk};
use crate::blocked::{self, EndOfWait};
use crate::calls::Calls;
use crate::function;
use crate::origin::{CallRef, message_argument};
use crate::route::{Place, Route};
use crate::why::cause::{Cause, Effect};
use crate::why::conditions::first_append;
use cluster::event::{Event, NetworkEvent};
use cluster::view::MessageFields;
use raft_core::calls::Value;
use raft_core::{EntryId, MessageType};

/// What becomes of a proposal.
pub(super) enum Outcome {
    /// This call of `appendEntry` makes it an entry.
    Appended(EntryId, CallRef),
    Ended(Ending),
}

impl Walk<'_> {
    /// Adds the stops up to the creation of an entry, by following its causes backward. Returns
    /// the call of `appendEntry`.
    pub(super) fn proposal_of(
        &mut self,
        entry: EntryId,
        command: &str,
        position: usize,
    ) -> Option<CallRef> {
        let mut effect =
            first_append(self.past, (entry.index, entry.term), Some(command), position)?;
        let append = CallRef { position: effect.position, index: effect.call? };
        self.add(append, Line::Calling(function::append), Happening::Appended);
        while let Some(call) = self.part_of_proposal(effect) {
            self.add_application(call);
            let Cause::Earlier(earlier, id @ Some(_)) = effect.cause(self.past) else {
                break;
            };
            let send = CallRef { position: earlier.position, index: earlier.call? };
            let route = Route::follow(self.past, send, id)?;
            self.add_forwarding(send, &route);
            effect = earlier;
        }
        Some(append)
    }

    /// Adds the stops of the proposal that was made in the step to `position`, by following it
    /// forward.
    pub(super) fn proposal_at(&mut self, position: usize) -> Option<Outcome> {
        let mut arrival = match blocked::start_of_wait(self.past, position) {
            Some(call) => self.around(call, function::ServeHTTP)?,
            None => {
                let calls = &self.past.step(position).calls;
                let index = calls.named(function::ServeHTTP).find(|at| {
                    calls.inside(*at).any(|it| calls[it].name() == function::node::Propose)
                })?;
                CallRef { position, index }
            }
        };
        loop {
            if let Some((call, end)) = blocked::wait_within(self.past, arrival) {
                self.add_wait(call);
                match end {
                    EndOfWait::Taken(run) => arrival = run,
                    EndOfWait::Lost(position) => {
                        let node = self.past.step(call.position).calls[call.index].node;
                        self.add_without_call(position, node, Happening::WaitEnded);
                        return Some(Outcome::Ended(Ending::Lost));
                    }
                    EndOfWait::Open => return Some(Outcome::Ended(Ending::Open)),
                }
            }
            let step = self.inside(arrival, function::Step);
            self.add_application(step.unwrap_or(arrival));
            let append = self.inside(arrival, function::appendEntry);
            if let Some((entry, call)) = append.and_then(|it| Some((self.created_by(it)?, it))) {
                self.add(call, Line::Calling(function::append), Happening::Appended);
                return Some(Outcome::Appended(entry, call));
            }
            let Some(send) = self.inside(arrival, function::send) else {
                self.add_drop(arrival);
                return Some(Outcome::Ended(Ending::Lost));
            };
            let route = Route::follow(self.past, send, None)?;
            let Some(next) = self.add_forwarding(send, &route) else {
                let ending = if route.has_ended() { Ending::Lost } else { Ending::Open };
                return Some(Outcome::Ended(ending));
            };
            arrival = next;
        }
    }

    /// Returns the call of an effect, if it ran for a `MsgProp`. A no-op entry has no proposal.
    fn part_of_proposal(&mut self, effect: Effect) -> Option<CallRef> {
        let call = CallRef { position: effect.position, index: effect.call? };
        let step = self.around(call, function::Step)?;
        let calls = &self.past.step(step.position).calls;
        let message = message_argument(&calls[step.index], function::Step)?;
        (message.msg_type == MessageType::MsgProp).then_some(call)
    }

    /// Adds the application's calls around `inner`, if the proposal was made on this node.
    fn add_application(&mut self, inner: CallRef) {
        // raft itself proposes to leave a joint configuration, once it has applied that.
        let is_own = self.around(inner, function::appliedTo).is_some();
        if is_own || self.around(inner, function::Process).is_some() {
            return;
        }
        if let Some(call) = blocked::start_of_wait(self.past, inner.position) {
            self.add_wait(call);
        }
        for (name, callee, happening) in [
            (function::ServeHTTP, function::node::Propose, Happening::Served),
            (function::node::run, function::Step, Happening::TakenFromPropc),
        ] {
            if let Some(call) = self.around(inner, name) {
                self.add(call, Line::Calling(callee), happening);
            }
        }
    }

    /// Adds the stops up to the call in which a proposal is blocked.
    fn add_wait(&mut self, blocking: CallRef) {
        self.add_application(blocking);
        self.add(blocking, Line::Opening, Happening::Blocked);
    }

    /// Adds the stops of a forwarded proposal, and returns the call that receives it.
    fn add_forwarding(&mut self, send: CallRef, route: &Route) -> Option<CallRef> {
        let forward = self.around(send, function::forward_proposal)?;
        self.add(forward, Line::Calling(function::send), Happening::Forwarded(route.message.to));
        self.add_route(route)
    }

    /// Adds the innermost call that returned the error, which is the one that decided.
    fn add_drop(&mut self, arrival: CallRef) {
        let calls = &self.past.step(arrival.position).calls;
        let failed = |at: &usize| matches!(calls[*at].result(), Some(Value::Error(_)));
        let index = calls.inside(arrival.index).filter(failed).last().unwrap_or(arrival.index);
        self.add(CallRef { index, ..arrival }, Line::Opening, Happening::ProposalDropped);
    }

    /// Returns the entry that a call of `appendEntry` appended, unless it dropped the proposal.
    fn created_by(&mut self, call: CallRef) -> Option<EntryId> {
        let append = self.inside(call, function::append)?;
        let append = &self.past.step(call.position).calls[append.index];
        let index = append.result()?.number()?;
        let spans = self.past.timeline().chronicle().spans(append.node);
        // A node that resumes can step down later in the step, but it has led in the earlier term.
        Some(EntryId { term: spans.iter().rfind(|span| span.from < call.position)?.term, index })
    }

    /// Returns the call that receives a message, or adds the stop at which it is lost.
    pub(super) fn add_route(&mut self, route: &Route) -> Option<CallRef> {
        let (from, end) = (route.stops[0].node, route.stops.last()?);
        let (fields, sent) = (MessageFields::from(&route.message), route.message.text.message());
        if end.place == Place::Lost {
            let is_loss = |event: &Event| {
                matches!(event, Event::Network(NetworkEvent::Lost { message, .. })
                    if MessageFields::from(message) == fields)
            };
            let loss = self.past.step(end.position).events.iter().position(is_loss);
            let happening = loss.map_or(Happening::NeverSent(fields.to), Happening::MessageLost);
            self.add_without_call(end.position, from, happening);
        }
        let is_this = |calls: &Calls, at: usize| {
            let message = message_argument(&calls[at], function::Process);
            let key = |it: &raft_core::Message| (it.msg_type, it.from, it.index);
            message.is_some_and(|it| key(it) == key(sent) && it.entries == sent.entries)
        };
        let place = (end.place == Place::Step).then_some((end.position, end.node))?;
        // A proposal that has waited was received in an earlier step.
        match blocked::start_of_wait(self.past, end.position) {
            Some(_) => self.find(place, function::node::run, &|_, _| true),
            None => self.find(place, function::Process, &is_this),
        }
    }
}
