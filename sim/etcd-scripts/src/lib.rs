//! Parses and runs etcd's test scripts.
//!
//! Their file format is CockroachDB's `datadriven`. Each directive has a command with arguments, an
//! input, the separator `----` and the recorded output.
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
//! An output that contains blank lines is enclosed in double separators. The parser never panics:
//! any text yields directives or an error.
//!
//! Two drivers reproduce the recorded output byte for byte: [`interaction`] for etcd's `rafttest`,
//! and [`suites`] for the small quorum and confchange suites. Like etcd's harness, they do not
//! simulate the stages or the timing of a host. The harness's quirks are reproduced, not fixed.
//!
//! Scenarios and traces share [`ScriptError`] and [`decode`] with these scripts.
#![forbid(unsafe_code)]

pub mod args;
mod diff;
mod encoding;
mod error;
mod expected;
pub mod interaction;
mod line;
mod punctuation;
mod reader;
mod record;
mod suggest;
pub mod suites;

pub use diff::{CommandOutput, Difference};
use diff::{UNKNOWN_COMMAND, missing_separator};
pub use encoding::{DecodeError, decode};
pub use error::{ERROR_LIMIT, Reason, ScriptError};
pub use expected::Expected;
pub use line::{Arg, parse_line};
pub use punctuation::normalize_punctuation;
pub use reader::parse;
pub use record::record;
pub use suggest::{closest_match, suggest};

use std::ops::Range;
use std::sync::Arc;

/// How strictly a script is parsed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The format of etcd's tests: `----` is required, and everything before it is input.
    Strict,
    /// Like `Strict`, but `----` is optional. If a paragraph (a run of non-blank lines) neither
    /// contains `----` nor is followed by it, each of its lines is a directive without input or
    /// recorded output.
    Loose,
}

/// One command of a script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Directive {
    /// The 1-based line where the directive starts.
    pub line: usize,
    /// The directive as written, with continuation lines joined.
    pub text: Arc<str>,
    /// The first word of the directive.
    pub command: String,
    /// The arguments after the first word.
    pub args: Vec<Arg>,
    /// The lines between the command and `----`, trimmed at both ends.
    pub input: String,
    /// The recorded output, including the last line feed, or `None` if the directive has no `----`.
    pub expected: Option<Arc<str>>,
    /// The 0-based lines that hold the recorded output: everything after the first `----`,
    /// including double separators.
    pub recorded: Range<usize>,
    /// The last block of comment lines before the directive, without `#`.
    pub caption: Arc<str>,
}

#[cfg(test)]
mod tests;
