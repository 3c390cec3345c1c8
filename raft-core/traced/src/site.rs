//! Places in a function's source: sets of lines, and the sites at which values are noted.
//!
//! A note has a place instead of a name, which keeps names out of the WebAssembly module.

use proc_macro2::{Span, TokenStream, TokenTree};
use quote::ToTokens;
use syn::{Ident, Type};

/// A set of lines. Bit `n` stands for the `n`th line after that of `fn`.
pub(crate) type Lines = u128;

/// The maximum number of lines in a traced function.
pub(crate) const MAX_LINES: u32 = Lines::BITS;

/// The width of each of a site's line, column and length.
const FIELD_BITS: u32 = 7;

/// The variants of `calls::NoteKind`, in the same order, and then the parts of a comparison.
#[derive(Clone, Copy)]
pub(crate) enum NoteKind {
    Argument,
    Binding,
    Condition,
    Before,
    After,
    Result,
    Operand,
    Outcome,
}

/// What a number means. Node ids, indexes and terms are all `u64`, so only the source can tell.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Unit {
    Number,
    Node,
    Index,
    Term,
}

impl Unit {
    /// Returns the unit that a declared type names, such as `Index` in `Option<Index>`.
    pub(crate) fn from_type(declared: &Type) -> Self {
        let unit = |token: TokenTree| match token.to_string().as_str() {
            "NodeId" => Some(Self::Node),
            "Index" => Some(Self::Index),
            "Term" => Some(Self::Term),
            _ => None,
        };
        let mut tokens = declared.to_token_stream().into_iter();
        tokens.find_map(unit).unwrap_or(Self::Number)
    }

    /// Returns the unit of a variable or field without a declared type, judging by its name. Names
    /// with several meanings, such as `from`, stay plain numbers.
    pub(crate) fn from_name(name: &Ident) -> Self {
        let name = name.to_string();
        match name.as_str() {
            "NONE" | "id" | "lead" | "lead_transferee" | "peer" | "vote" => Self::Node,
            "applied" | "applying" | "commit" | "committed" | "index" | "matched" | "next"
            | "offset_in_progress" | "pending_snapshot" | "sent_commit" => Self::Index,
            "after" | "ci" | "first" | "hi" | "lastnewi" | "li" | "lo" | "new_applied"
            | "next_probe_idx" | "offset" | "old_applied" => Self::Index,
            "term" => Self::Term,
            _ if name.ends_with("_index") => Self::Index,
            _ if name.ends_with("_term") => Self::Term,
            _ => Self::Number,
        }
    }
}

/// Returns the line on which `span` starts, counted from 1.
pub(crate) fn line_of(span: Span) -> u32 {
    span.unwrap().line() as u32
}

/// The start of a function, from which its lines are counted.
#[derive(Clone, Copy)]
pub(crate) struct Origin {
    /// The line of `fn`.
    pub(crate) first_line: u32,
}

impl Origin {
    /// Returns the lines that have a token of `node`. Comments and blank lines have none.
    pub(crate) fn lines(self, node: &impl ToTokens) -> Lines {
        self.token_lines(node.to_token_stream())
    }

    fn token_lines(self, tokens: TokenStream) -> Lines {
        let lines = tokens.into_iter().map(|token| match token {
            TokenTree::Group(group) => {
                let delimiters = self.line(group.span_open()) | self.line(group.span_close());
                delimiters | self.token_lines(group.stream())
            }
            token => self.line(token.span()),
        });
        lines.fold(0, |all, line| all | line)
    }

    /// Returns the line of `span` as a set, which is empty for a token from outside the function.
    fn line(self, span: Span) -> Lines {
        let offset = line_of(span).checked_sub(self.first_line);
        let line = offset.and_then(|offset| Lines::checked_shl(1, offset));
        line.unwrap_or(0)
    }

    /// Packs the kind and unit of a note and the place of `node` into one constant, which
    /// `calls::probe` unpacks.
    pub(crate) fn site(self, kind: NoteKind, unit: Unit, node: &impl ToTokens) -> u32 {
        let header = (kind as u32) << 2 | unit as u32;
        header << (3 * FIELD_BITS) | self.place(node)
    }

    /// Packs the line, column and length of `node`. If `node` spans several lines, the place is its
    /// part of the last.
    pub(crate) fn place(self, node: &impl ToTokens) -> u32 {
        let tokens = node.to_token_stream().into_iter();
        let spans: Vec<_> = tokens.map(|token| token.span().unwrap()).collect();
        let last = spans.last().expect("a noted name or place has a token");
        let start = spans.iter().find(|span| span.line() == last.line());
        let column = start.unwrap_or(last).column();
        let fields = [
            (last.line() as u32).saturating_sub(self.first_line),
            column as u32 - 1,
            last.end().column().saturating_sub(column) as u32,
        ];
        let append = |site: u32, field: u32| site << FIELD_BITS | field.min((1 << FIELD_BITS) - 1);
        fields.into_iter().fold(0, append)
    }
}
