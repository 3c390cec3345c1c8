//! Follows one entry through the code: from its proposal to the leader's state machine, and on to
//! that of one follower. It also follows an election, from the tick to `becomeLeader`.
//!
//! The events of the run say in which steps a node handled the entry. Only those steps are
//! replayed with their calls.

mod commit;
mod election;
mod proposal;
mod replication;
mod sightings;
mod target;
#[cfg(test)]
mod tests;

pub use narration::follow::Happening;
pub use target::{Election, Target};

use crate::calls::{Calls, Interval, SourceTarget};
use crate::function::{self, Name};
use crate::origin::CallRef;
use crate::past::Past;
use crate::why::conditions::first_append;
use narration::Report;
use narration::follow::Followed;
use proposal::Outcome;
use raft_core::calls::Value;
use raft_core::{EntryId, NodeId};
use std::sync::Arc;
use timeline::{SEARCH_LIMIT, Timeline};

/// A place at which Follow stops.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    pub position: usize,
    pub node: NodeId,
    pub happening: Happening,
    /// The index of the call. A crash and the network have none.
    pub call: Option<usize>,
    /// The line that handles the entry, unless the call opens on it anyway.
    line: Option<u32>,
}

impl Stop {
    /// Returns what the source pane shows, given the calls of the stop's step.
    pub fn subject(&self, calls: &Calls) -> Option<SourceTarget> {
        let call = self.call?;
        let at_line = |line| calls.on_line(call, line).unwrap_or(calls.at_line(call, Some(line)));
        Some(SourceTarget::Line(self.line.map_or_else(|| calls.opening(call), at_line)))
    }

    /// Returns the part of its step that the stop's sentence is about.
    pub fn interval(&self, calls: &Calls) -> Option<Interval> {
        let call = self.call?;
        match self.happening {
            // These pass their work on, and later stops tell it.
            Happening::Served
            | Happening::TakenFromPropc
            | Happening::TimerExpired
            | Happening::CampaignStarted => calls.interval(self.subject(calls)?),
            // The rest of `appendEntry` queues the leader's acknowledgement to itself.
            Happening::Appended => {
                let append = calls.inside(call).find(|at| calls[*at].name() == function::append);
                Some(calls.whole(append?))
            }
            // The append thread goes on to deliver the responses for its own node.
            Happening::Acknowledged(_) | Happening::RequestSent(_) | Happening::ResponseSent(_) => {
                Some(calls.start_of(call))
            }
            _ => Some(calls.whole(call)),
        }
    }

    /// Returns a key by which stops are in the order in which they happen.
    pub fn order(&self) -> (usize, usize) {
        // A vote is decided at the end of its call, after the check of the log inside that call.
        let call = if matches!(self.happening, Happening::Voted(..)) { None } else { self.call };
        (self.position, call.unwrap_or(usize::MAX))
    }
}

/// What has become of the entry or the election after the last stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Applied,
    /// No node has it, and no message carries it.
    Lost,
    /// The run ends before a follower has applied it, or before the election is decided.
    Open,
    Elected,
    /// The candidate has given up, or has started another election.
    NotElected,
}

/// How far past its recorded steps a run is followed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    /// The steps after this position must not be shown.
    Until(usize),
    /// The run goes on as stepping forward would continue it.
    Ahead { starts_clock: bool },
}

/// The stops of an entry or of an election.
#[derive(Clone, Debug, PartialEq)]
pub struct Journey {
    /// `None` for an election, and for a proposal that no leader appends.
    pub entry: Option<EntryId>,
    command: Arc<str>,
    /// There is at least one.
    pub stops: Vec<Stop>,
    pub ending: Ending,
}

impl Journey {
    /// Returns `None` if the run does not record where the entry comes from, as for one that the
    /// logs start with.
    pub fn of(timeline: &Timeline, target: &Target, reach: Reach) -> Option<Self> {
        let mut run = timeline.clone();
        if let Reach::Until(end) = reach {
            run.seek(end);
            run.branch_off();
        }
        let mut past = Past::new(&run);
        let journey = Self::recorded(&mut past, target, timeline.position());
        // The next election need not have started yet.
        let is_open =
            journey.as_ref().map_or(target.election.is_some(), |it| it.ending == Ending::Open);
        match reach {
            Reach::Ahead { starts_clock } if is_open && past.extend(SEARCH_LIMIT, starts_clock) => {
                Self::recorded(&mut past, target, timeline.position())
            }
            _ => journey,
        }
    }

    /// Returns whether [`of`](Self::of) finds a journey, but at a fraction of its cost.
    pub fn exists(timeline: &Timeline, target: &Target, reach: Reach) -> bool {
        let position = timeline.position();
        match (target.election, target.entry) {
            (Some(Election::Next), _) => Self::of(timeline, target, reach).is_some(),
            (Some(Election::Of(candidate)), _) => election::has_campaigned(timeline, candidate),
            (None, Some(EntryId { index, term })) => {
                let past = &mut Past::new(timeline);
                let append = first_append(past, (index, term), Some(&target.command), position);
                append.is_some_and(|it| it.call.is_some())
            }
            (None, None) => true,
        }
    }

    fn recorded(past: &mut Past, target: &Target, position: usize) -> Option<Self> {
        let mut walk = Walk { past, stops: Vec::new() };
        if let Some(election) = target.election {
            let ending = walk.election(election, position)?;
            return Some(Journey {
                entry: None,
                command: Arc::default(),
                stops: walk.stops,
                ending,
            });
        }
        let outcome = match target.entry {
            Some(entry) => {
                Outcome::Appended(entry, walk.proposal_of(entry, &target.command, position)?)
            }
            None => walk.proposal_at(position)?,
        };
        let (entry, ending) = match outcome {
            Outcome::Appended(entry, append) => {
                (Some(entry), walk.replication(entry, append, target.node))
            }
            Outcome::Ended(ending) => (None, ending),
        };
        Some(Journey { entry, command: target.command.clone(), stops: walk.stops, ending })
    }

    /// Says what happens at a stop. `step` is the one that leads to its position.
    pub fn explain(&self, stop: &Stop, step: narration::why::Step) -> Option<Report> {
        let followed = Followed { entry: self.entry, command: &self.command };
        step.explain_happening(stop.node, followed, &stop.happening)
    }
}

/// The stops so far, in order.
struct Walk<'a> {
    past: &'a mut Past,
    stops: Vec<Stop>,
}

/// Chooses the line of a stop.
#[derive(Clone, Copy)]
enum Line<'a> {
    /// The call's last change or condition.
    Opening,
    /// The last line that made a call of this function, directly or not.
    Calling(Name),
    /// The first line that noted such a value, other than as an argument.
    Noting(&'a dyn Fn(&Value) -> bool),
    Number(u32),
    /// The first line that ran and has this text.
    Quoting(&'static str),
}

impl Walk<'_> {
    fn add(&mut self, CallRef { position, index }: CallRef, line: Line, happening: Happening) {
        let step = self.past.step(position);
        let (calls, call) = (&step.calls, &step.calls[index]);
        let line = match line {
            Line::Opening => None,
            Line::Calling(name) => {
                let target = calls.inside(index).filter(|at| calls[*at].name() == name).last();
                let callee = calls.callees(index).take_while(|at| Some(*at) <= target).last();
                callee.and_then(|at| Some(calls[at].details().site?.name.line))
            }
            Line::Noting(accepts) => {
                let mut notes = call.notes.iter().skip(call.arguments().count());
                notes.find(|note| accepts(&note.value)).map(|note| note.line)
            }
            Line::Number(line) => Some(line),
            Line::Quoting(text) => calls.on_quote(index, text).map(|it| calls.stop_at(it).line),
        };
        self.insert(Stop { position, node: call.node, happening, call: Some(index), line });
    }

    fn add_without_call(&mut self, position: usize, node: NodeId, happening: Happening) {
        self.insert(Stop { position, node, happening, call: None, line: None });
    }

    fn insert(&mut self, stop: Stop) {
        if !self.stops.contains(&stop) {
            self.stops.insert(self.stops.partition_point(|it| it.order() <= stop.order()), stop);
        }
    }

    /// Returns the first call of a function on `node` that `accepts` takes.
    fn find(
        &mut self,
        (position, node): (usize, NodeId),
        name: Name,
        accepts: &dyn Fn(&Calls, usize) -> bool,
    ) -> Option<CallRef> {
        let calls = &self.past.step(position).calls;
        let index = calls.named(name).find(|at| calls[*at].node == node && accepts(calls, *at))?;
        Some(CallRef { position, index })
    }

    /// Returns the first call of a function that `outer` made, directly or not.
    fn inside(&mut self, outer: CallRef, name: Name) -> Option<CallRef> {
        let calls = &self.past.step(outer.position).calls;
        let index = calls.inside(outer.index).find(|at| calls[*at].name() == name)?;
        Some(CallRef { index, ..outer })
    }

    /// Returns the innermost call of a function around `inner`.
    fn around(&mut self, inner: CallRef, name: Name) -> Option<CallRef> {
        let calls = &self.past.step(inner.position).calls;
        let index = calls.callers(inner.index).find(|at| calls[*at].name() == name)?;
        Some(CallRef { index, ..inner })
    }
}
