//! What Raftglass's source view needs to know about a call, besides its notes.

use super::probe::Syntax;
use super::{Call, Function, Note, Value};
use std::ops::RangeInclusive;

/// The width of each of a place's line, column and length, as the macro packs them.
pub(super) const FIELD_BITS: u32 = 7;

/// A piece of one line of a function's file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The line, counted from 1.
    pub line: u32,
    /// The number of characters before the piece.
    pub column: u32,
    /// The length, in characters.
    pub len: u32,
}

impl Place {
    pub(super) fn unpack(function: &Function, packed: u32) -> Self {
        let field = |position: u32| packed >> (position * FIELD_BITS) & ((1 << FIELD_BITS) - 1);
        Self {
            line: function.first_line + field(2),
            column: field(1),
            len: field(0),
        }
    }
}

/// One evaluation of a comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The place of the operator.
    pub operator: Place,
    /// The left and the right operand.
    pub operands: [Value; 2],
    /// The outcome.
    pub holds: bool,
}

/// Where and when a call was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CallSite {
    /// The name that the caller called. It belongs to a helper if the call was made through one.
    pub name: Place,
    /// The length of the caller's [trail](Details::trail) at the time.
    pub after: usize,
}

/// A block of `if`, `else` or `let … else`, or an arm of `match`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    /// Its lines in the file. The first has its `{` or `=>`.
    pub lines: RangeInclusive<u32>,
    /// Whether the call took it.
    pub ran: bool,
}

/// The details of a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Details {
    pub(super) syntax: &'static Syntax,
    /// The packed place of the call that this function is making.
    pub(super) calling: u32,
    /// The first and the last line of each branch, counted from the line of `fn`.
    pub(super) branches: &'static [(u8, u8)],
    /// Bit `n` is set if the call took branch `n` of its function.
    pub(super) taken: u64,
    /// `None` for an outermost call.
    pub site: Option<CallSite>,
    /// The comparisons in the order in which they ran.
    pub comparisons: Vec<Comparison>,
    /// The line of each note and comparison, in the order in which they ran.
    pub trail: Vec<u32>,
}

impl Details {
    /// Returns whether the function only looks up indexes or terms.
    pub fn is_lookup(&self) -> bool {
        self.syntax.is_lookup
    }
}

#[doc(hidden)]
impl Call {
    /// Returns the details for the source view.
    pub fn details(&self) -> &Details {
        &self.details
    }

    /// Returns whether a line has only Raftglass's code, and did not affect this call.
    pub fn is_folded(&self, line: u32) -> bool {
        let syntax = self.details.syntax;
        let skipped = syntax
            .switches
            .iter()
            .filter(|(_, branch)| self.lines & branch == 0);
        let folded = skipped.fold(syntax.folded, |all, (lines, _)| all | lines);
        self.function.includes(folded, line)
    }

    /// Iterates over the branches of the function in order, except those that etcd does not have.
    pub fn branches(&self) -> impl Iterator<Item = Branch> {
        let line = |offset: u8| self.function.first_line + u32::from(offset);
        let branches = self.details.branches.iter().enumerate();
        branches.map(move |(index, &(first, last))| Branch {
            lines: line(first)..=line(last),
            ran: self.details.taken >> index & 1 == 1,
        })
    }

    /// Returns the target of the assignment that a note belongs to, such as `self.next`.
    pub fn target(&self, note: &Note) -> Option<&'static str> {
        let mut assignments = self.details.syntax.assignments.iter();
        assignments.find_map(|(line, target)| (*line == note.line).then_some(*target))
    }

    /// Returns the expressions that etcd does not have, in lines that also have etcd's code.
    pub fn extras(&self) -> impl Iterator<Item = Place> {
        let extras = self.details.syntax.extras.iter();
        extras.map(|packed| Place::unpack(self.function, *packed))
    }
}
