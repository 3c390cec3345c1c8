//! The cursor of the source view, and how it steps into, over and out of the calls of one step.

use super::{Calls, FunctionText, is_dispatcher, main_change};
use raft_core::calls::NoteKind;
use timeline::Direction;

/// How far the cursor moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stride {
    /// To the adjacent line that ran, even in a callee.
    Into,
    /// To the adjacent line of the same call.
    Over,
    /// To the calling line.
    Out,
}

/// A moment within a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cursor {
    /// The index of the call in its step.
    pub call: usize,
    /// The index among the call's [stops](Calls::stops).
    pub(super) stop: usize,
    /// How many of that stop's callees have returned.
    pub(super) returned: usize,
    /// The line that is shown in place of the stop's, because it has no value and no callee.
    other_line: Option<u32>,
}

impl Cursor {
    fn new(call: usize, stop: usize, returned: usize) -> Self {
        Cursor { call, stop, returned, other_line: None }
    }
}

/// A visit to a line that has a value or a traced callee.
pub struct Stop {
    pub line: u32,
    /// The calls that the line made, including lookups.
    pub callees: Vec<usize>,
    /// The length of the call's trail when the line has run.
    pub(super) trail: usize,
}

impl Calls {
    /// Returns the stops of a call in the order in which they ran. There is at least one.
    pub fn stops(&self, index: usize) -> Vec<Stop> {
        let call = &self[index];
        let (first_line, trail) = (call.function.first_line, &call.details().trail);
        let exit = FunctionText::for_call(call).map_or(first_line, |text| text.exit_line(call));
        let mut stops: Vec<Stop> = Vec::new();
        let mut visit = |line, callee: Option<usize>, trail| match stops.last_mut() {
            Some(stop) if stop.line == line => {
                stop.callees.extend(callee);
                stop.trail = trail;
            }
            _ if call.is_folded(line) => {}
            _ => stops.push(Stop { line, callees: Vec::from_iter(callee), trail }),
        };
        let sites = self.callees(index).filter_map(|at| Some((at, self[at].details().site?)));
        let mut sites = sites.peekable();
        let arguments = call.arguments().count();
        for at in 0..=trail.len() {
            while let Some((callee, site)) = sites.next_if(|(_, site)| site.after == at) {
                visit(site.name.line, Some(callee), at);
            }
            let line = match trail.get(at) {
                Some(_) if at < arguments => first_line,
                Some(_) if at + 1 == trail.len() && call.result().is_some() => exit,
                Some(line) => *line,
                None => break,
            };
            visit(line, None, at + 1);
        }
        if stops.is_empty() {
            stops.push(Stop { line: first_line, callees: Vec::new(), trail: 0 });
        }
        stops
    }

    /// Returns the stop at which a cursor is.
    pub fn stop_at(&self, cursor: Cursor) -> Stop {
        let mut stops = self.stops(cursor.call);
        let stop = stops.swap_remove(cursor.stop.min(stops.len() - 1));
        Stop { line: cursor.other_line.unwrap_or(stop.line), ..stop }
    }

    /// Iterates over the callees of the cursor's call that have returned.
    pub(super) fn returned_at(&self, cursor: Cursor) -> impl Iterator<Item = usize> {
        let earlier = self.stops(cursor.call).into_iter().take(cursor.stop);
        let of_line = self.entered_by(&self.stop_at(cursor)).into_iter().take(cursor.returned);
        earlier.flat_map(|stop| stop.callees).chain(of_line)
    }

    /// Returns the cursor at a call's last change, or else at its last condition or its last stop.
    /// A dispatcher opens at its last stop, where it passes the message on.
    pub fn opening(&self, index: usize) -> Cursor {
        let call = &self[index];
        let mut conditions = call.notes.iter().filter(|note| note.kind == NoteKind::Condition);
        let note = main_change(call).map(|change| change.after);
        let note = note.or_else(|| conditions.rfind(|note| !call.is_folded(note.line)));
        let note = note.filter(|_| !is_dispatcher(call.name()));
        self.at_line(index, note.map(|note| note.line))
    }

    /// Returns the cursor at the last visit to a line, or else at the last stop of the call.
    pub(crate) fn at_line(&self, call: usize, line: Option<u32>) -> Cursor {
        let stops = self.stops(call);
        let stop = stops.iter().rposition(|stop| Some(stop.line) == line);
        Cursor::new(call, stop.unwrap_or(stops.len() - 1), 0)
    }

    /// Returns the cursor at a line, or at the nearest stop above it if the line is not a stop.
    pub fn at_or_above(&self, call: usize, line: u32) -> Cursor {
        let stops = self.stops(call).into_iter().map(|stop| stop.line);
        self.at_line(call, stops.filter(|stop| *stop <= line).max())
    }

    /// Returns the cursor on a line, even if that is not a stop. Returns `None` unless it ran.
    pub fn on_line(&self, call: usize, line: u32) -> Option<Cursor> {
        let cursor = Cursor { other_line: Some(line), ..self.at_or_above(call, line) };
        self[call].ran(line).then_some(cursor)
    }

    /// Returns the cursor on the first line that has `quote` and ran. A folded line comes last.
    pub fn on_quote(&self, call: usize, quote: &str) -> Option<Cursor> {
        let lines = FunctionText::for_call(&self[call])?.lines_with(quote);
        let ran = lines.filter(|line| self[call].ran(*line));
        self.on_line(call, ran.min_by_key(|line| self[call].is_folded(*line))?)
    }

    /// Returns the cursor on the first line that ran inside the branch at `index`, or on the line
    /// that starts the branch if it shows no other.
    pub fn in_branch(&self, call: usize, index: usize) -> Option<Cursor> {
        let (head, end) = self[call].branches().nth(index)?.lines.into_inner();
        let is_shown = |line: &u32| self[call].ran(*line) && !self[call].is_folded(*line);
        self.on_line(call, (head + 1..=end).find(is_shown).unwrap_or(head))
    }

    /// Returns the first or the last moment of a call, for a cursor that arrives in `direction`.
    pub fn entrance(&self, call: usize, direction: Direction) -> Cursor {
        match direction {
            Direction::Next => Cursor::new(call, 0, 0),
            Direction::Previous => self.end_of_stop(call, self.stops(call).len() - 1),
        }
    }

    /// Returns where a cursor moves, or `None` if it leaves the step.
    pub fn advance(&self, cursor: Cursor, stride: Stride, direction: Direction) -> Option<Cursor> {
        let Cursor { call, stop, returned, .. } = cursor;
        let callees = self.entered_by(&self.stop_at(cursor));
        let (callee, adjacent) = match direction {
            Direction::Next => (Some(returned), Some(stop + 1)),
            Direction::Previous => (returned.checked_sub(1), stop.checked_sub(1)),
        };
        let callee = callee.and_then(|at| callees.get(at));
        let adjacent = adjacent.filter(|at| *at < self.stops(call).len());
        match (stride, callee, adjacent) {
            (Stride::Into, Some(callee), _) => Some(self.entrance(*callee, direction)),
            (Stride::Into, _, Some(stop)) if direction == Direction::Previous => {
                Some(self.end_of_stop(call, stop))
            }
            (Stride::Into | Stride::Over, _, Some(stop)) => Some(Cursor::new(call, stop, 0)),
            _ => self.leave(call, direction),
        }
    }

    /// Returns the adjacent outermost call, or the first or last one if `from` is `None`.
    pub fn adjacent_outermost(&self, from: Option<usize>, direction: Direction) -> Option<usize> {
        let mut outermost = self.listed().filter(|at| self[*at].depth == 0);
        match direction {
            Direction::Next => outermost.find(|at| from.is_none_or(|from| *at > from)),
            Direction::Previous => outermost.rfind(|at| from.is_none_or(|from| *at < from)),
        }
    }

    /// Returns the calling line just before a call, or `None` for an outermost call.
    pub fn calling_line(&self, index: usize) -> Option<Cursor> {
        (self[index].depth > 0).then(|| self.leave(index, Direction::Previous))?
    }

    /// Returns the calling line after or before a call. An outermost call has none, so it is left
    /// for the adjacent one.
    fn leave(&self, index: usize, direction: Direction) -> Option<Cursor> {
        let Some(call) = self.callers(index).next() else {
            let adjacent = self.adjacent_outermost(Some(index), direction)?;
            return Some(self.entrance(adjacent, direction));
        };
        let stops = self.stops(call);
        let stop = stops.iter().position(|stop| stop.callees.contains(&index))?;
        let end = index + usize::from(direction == Direction::Next);
        let returned = self.entered_by(&stops[stop]).partition_point(|at| *at < end);
        Some(Cursor::new(call, stop, returned))
    }

    fn end_of_stop(&self, call: usize, stop: usize) -> Cursor {
        let returned = self.entered_by(&self.stops(call)[stop]).len();
        Cursor::new(call, stop, returned)
    }

    /// Returns the callees that stepping enters. Only a link opens a lookup.
    pub(super) fn entered_by(&self, stop: &Stop) -> Vec<usize> {
        let callees = stop.callees.iter().copied();
        callees.filter(|at| !self[*at].details().is_lookup()).collect()
    }
}
