//! The tokens of a function in source order, and the stretches of source that they cover.

use crate::site::line_of;
use proc_macro2::{Span, TokenTree};
use quote::ToTokens;
use std::ops::RangeInclusive;
use syn::Ident;

/// The line and the column at which a token starts.
type Point = (u32, usize);

fn start_of(span: Span) -> Point {
    (line_of(span), span.unwrap().column())
}

/// A word, a literal, a punctuation mark or a delimiter.
pub(super) struct Token {
    start: Point,
    /// Empty for a delimiter.
    pub(super) text: String,
}

impl Token {
    pub(super) fn line(&self) -> u32 {
        self.start.0
    }
}

pub(super) fn flatten(node: &impl ToTokens) -> Vec<Token> {
    let token = |span, text| Token {
        start: start_of(span),
        text,
    };
    let mut tokens = Vec::new();
    for tree in node.to_token_stream() {
        if let TokenTree::Group(group) = tree {
            tokens.push(token(group.span_open(), String::new()));
            tokens.extend(flatten(&group.stream()));
            // A group that `syn` prints has only the span of the whole, even for its delimiters.
            let end = group.span().unwrap().end();
            tokens.push(Token {
                start: (end.line() as u32, end.column() - 1),
                text: String::new(),
            });
        } else {
            tokens.push(token(tree.span(), tree.to_string()));
        }
    }
    tokens
}

/// Returns the tokens that might read a variable. A variable that shadows it counts too.
pub(super) fn reads<'a>(tokens: &'a [Token], name: &Ident) -> Vec<&'a Token> {
    let is = |at: Option<usize>, text: &str| {
        at.and_then(|at| tokens.get(at))
            .is_some_and(|it| it.text == text)
    };
    let placeholder = format!("{{{name}");
    let is_read = |(at, token): &(usize, &Token)| {
        let follows_dot = is(at.checked_sub(1), ".") && !is(at.checked_sub(2), ".");
        let is_field = follows_dot || is(Some(at + 1), ":");
        *name == token.text && !is_field || token.text.contains(&placeholder)
    };
    let found = tokens.iter().enumerate().filter(is_read);
    found.map(|(_, token)| token).collect()
}

/// The source from one token up to and including another.
#[derive(PartialEq)]
pub(super) struct Extent(RangeInclusive<Point>);

impl Extent {
    pub(super) fn of(node: &impl ToTokens) -> Self {
        let tokens = flatten(node);
        Self(tokens[0].start..=tokens[tokens.len() - 1].start)
    }

    pub(super) fn between(first: Span, last: Span) -> Self {
        Self(start_of(first)..=start_of(last))
    }

    /// Returns the extent from the token `first` to the end of `node`.
    pub(super) fn starting_at(first: Span, node: &impl ToTokens) -> Self {
        Self(start_of(first)..=*Self::of(node).0.end())
    }

    pub(super) fn contains(&self, token: &Token) -> bool {
        self.0.contains(&token.start)
    }

    pub(super) fn precedes(&self, token: &Token) -> bool {
        *self.0.end() < token.start
    }

    pub(super) fn lines(&self) -> RangeInclusive<u32> {
        self.0.start().0..=self.0.end().0
    }
}
