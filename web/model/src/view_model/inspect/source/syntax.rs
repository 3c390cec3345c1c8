//! Splits a line of Rust into tokens for syntax highlighting.

const KEYWORDS: &str = "as break const continue crate else fn for if impl in let loop match move \
                        mut pub ref return self super use where while";

/// The category of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TokenKind {
    Plain,
    Keyword,
    /// A type, a variant or a constant.
    Type,
    /// A function, a method or a macro.
    Function,
    /// A number, a string or a boolean.
    Literal,
    Comment,
}

/// Returns the tokens of a line. Together they are the whole line.
pub fn tokens(line: &str) -> Vec<(TokenKind, &str)> {
    let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    let (mut tokens, mut rest) = (Vec::new(), line);
    while let Some(first) = rest.chars().next() {
        let after = &rest[first.len_utf8()..];
        let until = |end: Option<usize>| end.map_or(rest.len(), |end| first.len_utf8() + end);
        let (kind, length) = if rest.starts_with("//") {
            (TokenKind::Comment, rest.len())
        } else if first == '"' {
            (TokenKind::Literal, until(after.find('"').map(|end| end + 1)))
        } else if is_word(first) {
            let (word, next) = rest.split_at(until(after.find(|c| !is_word(c))));
            (word_kind(word, next), word.len())
        } else {
            let end = after.find(|c| is_word(c) || c == '"' || c == '/');
            (TokenKind::Plain, until(end))
        };
        tokens.push((kind, &rest[..length]));
        rest = &rest[length..];
    }
    tokens
}

/// Classifies a word. `next` is the rest of its line.
fn word_kind(word: &str, next: &str) -> TokenKind {
    let first = word.as_bytes()[0];
    if KEYWORDS.split(' ').any(|keyword| keyword == word) {
        TokenKind::Keyword
    } else if first.is_ascii_digit() || word == "true" || word == "false" {
        TokenKind::Literal
    } else if first.is_ascii_uppercase() {
        TokenKind::Type
    } else if next.starts_with('(') || next.starts_with("!(") {
        TokenKind::Function
    } else {
        TokenKind::Plain
    }
}
