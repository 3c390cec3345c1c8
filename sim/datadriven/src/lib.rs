//! The text form of etcd's tests (cockroachdb's `datadriven`): directives with arguments, an input, a separator
//! `----` and the recorded output.
//!
//! ```text
//! # A comment becomes the caption of the directive after it.
//! command argument key=value key=(value, value) \
//!     continued
//! input
//! ----
//! output up to a blank line
//! ```
//!
//! An output that contains blank lines is enclosed in doubled separators. Any text gives directives or an error.
//!
//! Out of scope: the meaning of commands. The caller reads the arguments of its commands with [`args`] and reports
//! mistakes as [`ScriptError`], the common error of scripts of etcd's, scenarios and traces.
#![forbid(unsafe_code)]

pub mod args;
mod compat;
mod decode;
mod difference;
mod error;
mod line;
mod reader;
mod record;
mod similar;
mod straight;

#[allow(deprecated)]
pub use compat::{ParseError, Problem};
pub use decode::{NoText, decode};
pub use difference::{Answer, Difference, UNKNOWN_COMMAND, missing_separator};
pub use error::{ERROR_LIMIT, ScriptError, suggest};
pub use line::{Arg, parse_line};
pub use reader::parse;
pub use record::record;
pub use similar::similar;
pub use straight::straight;

use std::ops::Range;
use std::sync::Arc;

/// How strictly a text is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// As etcd's tests are read: everything up to `----` is input, and `----` is required.
    Strict,
    /// In a paragraph (lines without a blank line between) that neither contains `----` nor is followed by it, every
    /// line is a directive without input and without a recorded output. Paragraphs with `----` are read as in `Strict`.
    Loose,
}

/// One command of a script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Directive {
    /// Line of the file where it starts, from 1.
    pub line: usize,
    /// The directive as written, continuation lines joined.
    pub text: Arc<str>,
    /// Its first word.
    pub command: String,
    /// The arguments after the first word.
    pub args: Vec<Arg>,
    /// The lines before `----`, joined, blanks at both ends removed.
    pub input: String,
    /// The recorded output, every line with its line feed; `None` when the directive has no `----`.
    pub expected: Option<Arc<str>>,
    /// The lines of the file with the recorded output, counted from 0 and half-open: everything after the first `----`,
    /// including doubled separators.
    pub recorded: Range<usize>,
    /// The last block of comment lines before the directive, without `#`.
    pub caption: Arc<str>,
}

#[cfg(test)]
mod tests;
