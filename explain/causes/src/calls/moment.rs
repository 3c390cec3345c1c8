//! The moments within a step, so that a view can show the state at one call.

use super::{Calls, Cursor, SourceTarget};

/// How far the calls of a step have run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The number of calls that have started.
    started: usize,
    /// The calls that have not returned, each with its first line that has not run.
    running: Vec<(usize, u32)>,
}

impl Moment {
    /// A line that a call has passed only when it has returned.
    pub const RETURN: u32 = u32::MAX;

    /// Returns whether a call has run up to and including `line`. Line 0 means its start.
    pub fn has_run(&self, call: usize, line: u32) -> bool {
        let next_line = self.running.iter().find(|(it, _)| *it == call).map(|(_, line)| *line);
        call < self.started && next_line.is_none_or(|next| line < next.max(1))
    }

    pub fn is_running(&self, call: usize) -> bool {
        self.running.iter().any(|(it, _)| *it == call)
    }
}

/// The part of a step that a selection stands for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Interval {
    pub start: Moment,
    pub end: Moment,
}

impl Interval {
    /// Returns whether a line of a call runs within the interval.
    pub fn contains(&self, call: usize, line: u32) -> bool {
        self.end.has_run(call, line) && !self.start.has_run(call, line)
    }
}

impl Calls {
    /// Returns the selected call up to its cursor, or up to its return if it has no cursor.
    pub fn interval(&self, target: SourceTarget) -> Option<Interval> {
        match target {
            SourceTarget::Call(call) => Some(self.whole(call)),
            SourceTarget::Line(cursor) => Some(Interval {
                start: self.around(cursor.call, cursor.call),
                end: self.at(cursor),
            }),
            SourceTarget::Function(_) => None,
        }
    }

    pub(crate) fn whole(&self, call: usize) -> Interval {
        Interval { start: self.around(call, call), end: self.around(call, self.end_of(call)) }
    }

    /// Returns a call without its lines and its callees.
    pub(crate) fn start_of(&self, call: usize) -> Interval {
        let mut end = self.around(call, call + 1);
        end.running.push((call, 0));
        Interval { start: self.around(call, call), end }
    }

    /// Returns the number of calls that have started when a call returns.
    pub(super) fn end_of(&self, call: usize) -> usize {
        self.inside(call).last().unwrap_or(call) + 1
    }

    /// Returns a moment at which the callers of `call` wait for it.
    fn around(&self, call: usize, started: usize) -> Moment {
        let mut callee = call;
        let waiting = self.callers(call).map(|caller| {
            let site = self[std::mem::replace(&mut callee, caller)].details().site;
            (caller, site.map_or(0, |site| site.name.line))
        });
        Moment { started, running: waiting.collect() }
    }

    fn at(&self, cursor: Cursor) -> Moment {
        let last_returned = self.returned_at(cursor).max();
        let started = last_returned.map_or(cursor.call + 1, |callee| self.end_of(callee));
        let mut moment = self.around(cursor.call, started);
        moment.running.push((cursor.call, self.stop_at(cursor).line + 1));
        moment
    }
}
