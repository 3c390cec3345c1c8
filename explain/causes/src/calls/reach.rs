//! How much of one call has run, so that a picture shows nothing before its line.

use super::{Calls, Cursor, FunctionText};

/// The part of a call that has run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reach {
    /// The index of the call in its step.
    pub call: usize,
    /// The line that has run last.
    pub line: u32,
    /// The number of the call's notes that exist by then.
    pub notes: usize,
    /// The number of its comparisons that have run.
    pub comparisons: usize,
    /// Its callees before this index have returned, and the others have not started.
    pub callees_end: usize,
    pub has_returned: bool,
}

impl Calls {
    /// Returns a call after each of its stops. The last one is its return.
    pub fn reaches(&self, index: usize) -> Vec<Reach> {
        let call = &self[index];
        let first_line = call.function.first_line;
        let exit = FunctionText::for_call(call).map_or(first_line, |text| text.exit_line(call));
        let counts = 1..=self.stops(index).len();
        let mut reaches = Vec::from_iter(counts.map(|count| self.reach(index, count)));
        reaches.pop_if(|last| last.line == exit);
        reaches.push(Reach {
            call: index,
            line: exit,
            notes: call.notes.len(),
            comparisons: call.details().comparisons.len(),
            callees_end: self.end_of(index),
            has_returned: true,
        });
        reaches
    }

    /// Returns how far a call has run at a cursor, whose line waits for its callees.
    pub fn reach_at(&self, cursor: Cursor) -> Reach {
        let is_waiting = cursor.returned < self.entered_by(&self.stop_at(cursor)).len();
        self.reach(cursor.call, cursor.stop + usize::from(!is_waiting))
    }

    /// Returns a call after the line of a cursor.
    pub fn reach_through(&self, cursor: Cursor) -> Reach {
        self.reach(cursor.call, cursor.stop + 1)
    }

    /// Returns a call after `count` of its stops.
    fn reach(&self, index: usize, count: usize) -> Reach {
        let (call, mut stops) = (&self[index], self.stops(index));
        stops.truncate(count);
        let trail = &call.details().trail[..stops.last().map_or(0, |stop| stop.trail)];
        // The trail has a line for each note and for each comparison.
        let mut notes = 0;
        for line in trail {
            notes += usize::from(call.notes.get(notes).is_some_and(|note| note.line == *line));
        }
        let last_callee = stops.iter().flat_map(|stop| &stop.callees).max();
        Reach {
            call: index,
            line: stops.last().map_or(call.function.first_line, |stop| stop.line),
            notes,
            comparisons: (trail.len() - notes).min(call.details().comparisons.len()),
            callees_end: last_callee.map_or(index + 1, |callee| self.end_of(*callee)),
            has_returned: false,
        }
    }
}
