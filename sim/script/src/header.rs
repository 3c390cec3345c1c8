//! Reads and changes the `cluster` command that starts a scenario, in any accepted spelling.

use super::lex::TokenStream;
use super::lines::{CommandText, Line, Lines, Rewriter};
use super::scope::Scope;
use super::statement::Statement;
use super::{is_scenario, spelling};

const CLUSTER: &str = "cluster";

pub(super) struct Header {
    written: CommandText,
    statement: Statement,
}

impl Header {
    /// Returns `None` unless `source` is a scenario that starts with a valid `cluster` command.
    pub(super) fn read(source: &str) -> Option<Self> {
        let written = Lines::new(source).find_map(|line| match line {
            Line::Command(command) => Some(command),
            Line::Blank | Line::Comment(_) => None,
        })?;
        let text = spelling::usual(&written.text, None);
        let statement = Statement::parse(&mut TokenStream::new(&text), &Scope::new(None)).ok()?;
        (statement.spec.name == CLUSTER && is_scenario(source))
            .then_some(Header { written, statement })
    }

    pub(super) fn has(&self, argument: &str) -> bool {
        self.statement.get(argument).is_some()
    }

    /// Returns the byte offset in `source` that follows the word `cluster`.
    pub(super) fn end_of_name(&self, source: &str) -> Option<usize> {
        let earlier = source.split_inclusive('\n').take(self.written.line_starts[0].line - 1);
        let start: usize = earlier.map(str::len).sum();
        let mut words = source.as_bytes()[start..].windows(CLUSTER.len());
        let indent = words.position(|word| word.eq_ignore_ascii_case(CLUSTER.as_bytes()))?;
        Some(start + indent + CLUSTER.len())
    }
}

/// Returns whether `source` is a scenario that chooses its own seed.
pub fn names_seed(source: &str) -> bool {
    Header::read(source).is_some_and(|header| header.has("seed"))
}

/// Returns a scenario with another seed and the same line numbers. Any other text is returned
/// unchanged.
pub fn with_seed(source: &str, seed: u64) -> String {
    let mut rewriter = Rewriter::new(source);
    if let Some(Header { written, statement }) = Header::read(source) {
        rewriter.replace(&written, &statement.with_number("seed", seed).to_string());
    }
    rewriter.finish()
}

/// Returns a scenario whose `cluster` command lacks an argument. Any other text is returned
/// unchanged.
pub(super) fn without_argument(source: &str, name: &str) -> String {
    let mut rewriter = Rewriter::new(source);
    if let Some(Header { written, statement }) = Header::read(source) {
        rewriter.replace(&written, &statement.without(name).to_string());
    }
    rewriter.finish()
}
