//! Lists the branches of a function: the blocks of `if`, `else` and `let … else`, and the arms of
//! `match`. A `?` and an `else` that is not written have no lines, and so are not listed.

use crate::site::{Lines, Origin, line_of};
use proc_macro2::{Span, TokenStream};
use quote::quote;

/// The maximum number of branches in a traced function.
pub(crate) const MAX_BRANCHES: usize = u64::BITS as usize;

pub(crate) struct Branches {
    origin: Origin,
    /// The lines that can be folded. A branch that starts on one is not etcd's.
    foldable: Lines,
    /// The first and the last line of each branch, counted from the line of `fn`.
    lines: Vec<(u8, u8)>,
}

impl Branches {
    pub(crate) fn new(origin: Origin, foldable: Lines) -> Self {
        Self {
            origin,
            foldable,
            lines: Vec::new(),
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.lines.len()
    }

    /// Adds the branch that starts with the `{` or `=>` at `head` and has the `body` lines. Returns
    /// the statement that marks it as taken.
    pub(crate) fn add(&mut self, head: Span, body: Lines) -> TokenStream {
        let first = line_of(head).saturating_sub(self.origin.first_line);
        if self.foldable >> first & 1 == 1 {
            return TokenStream::new();
        }
        let last = body.checked_ilog2().unwrap_or(first);
        let bit = 1_u64.checked_shl(self.len() as u32).unwrap_or(0);
        self.lines.push((first as u8, last as u8));
        quote!(__branches |= #bit;)
    }

    /// Returns the statement that notes the branches, and those that the call has taken.
    pub(crate) fn note(&self) -> TokenStream {
        if self.lines.is_empty() {
            return TokenStream::new();
        }
        let pairs = self
            .lines
            .iter()
            .map(|(first, last)| quote!((#first, #last)));
        quote!(__probe::note_branches(&[#(#pairs),*], __branches);)
    }
}
