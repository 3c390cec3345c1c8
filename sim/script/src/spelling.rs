//! Brings a command into its usual spelling: ASCII punctuation, lower case and double quotes.
//!
//! A command that is valid as written stays as it is, so released scripts keep their meaning.
use super::command;
use super::lex::TokenStream;
use super::scope::Scope;
use super::statement::Statement;
use std::ops::Range;

/// The most words of a command whose case is considered, because each costs one parse.
const MAX_WORDS: usize = 40;

/// Returns the text that is parsed in place of a command in a cluster of `nodes` nodes. If no
/// spelling is valid, that is the one whose error comes later.
pub(super) fn usual(written: &str, nodes: Option<u64>) -> String {
    let text = if written.is_ascii() || parses_as_written(written, nodes) {
        written.to_owned()
    } else {
        etcd_scripts::normalize_punctuation(written)
    };
    if !text.contains(|c: char| c == '\'' || c.is_ascii_uppercase()) {
        return text;
    }
    let Some(offset) = error_offset(&text, nodes) else {
        return text;
    };
    let mut closest = (offset, text.clone());
    for quoted in [text.clone(), with_double_quotes(&text)] {
        let respelled = with_lower_case(&quoted, nodes);
        match error_offset(&respelled, nodes) {
            None => return respelled,
            Some(offset) if offset > closest.0 => closest = (offset, respelled),
            Some(_) => {}
        }
    }
    closest.1
}

/// Returns whether a command parses without normalizing its punctuation and does not enclose a
/// value in typographic quotes.
fn parses_as_written(text: &str, nodes: Option<u64>) -> bool {
    let quotes = [" “", "=“", "(“", ",“"];
    let is_quoted = !text.contains('"') && quotes.iter().any(|quote| text.contains(quote));
    !is_quoted && Statement::parse(&mut TokenStream::new(text), &Scope::new(nodes)).is_ok()
}

/// Returns the place of a command's error, or `None` if it is valid.
fn error_offset(text: &str, nodes: Option<u64>) -> Option<usize> {
    let scope = Scope::new(nodes);
    let checked = Statement::parse(&mut TokenStream::new(text), &scope).and_then(|statement| {
        match statement.spec.name {
            // These are compiled into the setup of the cluster.
            "cluster" | "disk" => Ok(()),
            _ => command::compile(&statement, &scope).map(drop),
        }
    });
    checked.err().map(|error| error.offset)
}

/// Replaces single quotes, unless the command has double quotes or a backslash.
fn with_double_quotes(text: &str) -> String {
    if text.contains(['"', '\\']) { text.to_owned() } else { text.replace('\'', "\"") }
}

/// Puts into lower case only the words that need it, so keys, values and names keep their case.
fn with_lower_case(text: &str, nodes: Option<u64>) -> String {
    let words = words_with_capitals(text);
    let mut lower = text.to_owned();
    for word in &words {
        lower[word.clone()].make_ascii_lowercase();
    }
    let offset = error_offset(&lower, nodes);
    for word in words {
        let mut restored = lower.clone();
        restored.replace_range(word.clone(), &text[word]);
        if error_offset(&restored, nodes) == offset {
            lower = restored;
        }
    }
    lower
}

/// Returns the runs of ASCII letters that have a capital.
fn words_with_capitals(text: &str) -> Vec<Range<usize>> {
    let (mut words, mut start) = (Vec::new(), 0);
    for word in text.as_bytes().split(|byte| !byte.is_ascii_alphabetic()) {
        if word.iter().any(u8::is_ascii_uppercase) && words.len() < MAX_WORDS {
            words.push(start..start + word.len());
        }
        start += word.len() + 1;
    }
    words
}
