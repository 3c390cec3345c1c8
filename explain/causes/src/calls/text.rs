//! The text of a traced function, as the site's build cut it from the source.

use super::call_name;
use crate::tables::{self, Table};
use i18n::Locale;
use raft_core::calls::{Call, Note};

/// The source of a function.
#[derive(Clone, Copy)]
pub struct FunctionText {
    /// The qualified Rust name, such as `Raft::step`.
    pub name: &'static str,
    /// The path of the Rust file.
    pub file: &'static str,
    pub first_line: u32,
    text: &'static str,
}

impl FunctionText {
    /// Returns the function with this name, or `None` if the source has not been fetched yet.
    pub fn named(name: &str) -> Option<Self> {
        let item = tables::get(Table::Source, Locale::EN, name)?;
        let (head, text) = item.split_once('\n')?;
        let mut words = head.split(' ');
        Some(FunctionText {
            name: words.next()?,
            file: words.next()?,
            first_line: words.next()?.parse().ok()?,
            text,
        })
    }

    pub fn for_call(call: &Call) -> Option<Self> {
        Self::named(call_name(call))
    }

    /// Returns each line with its number in the file.
    pub fn lines(self) -> impl Iterator<Item = (u32, &'static str)> {
        (self.first_line..).zip(self.text.split('\n'))
    }

    /// Returns the first line that contains `quote` and ran in `call`, or else the first that
    /// contains it.
    pub fn quoted_line(self, call: &Call, quote: &str) -> Option<u32> {
        let matching = self.lines().filter(|(_, line)| line.contains(quote));
        matching.map(|(number, _)| number).min_by_key(|number| !call.ran(*number))
    }

    /// Returns the lines whose code has `quote`, other than as a part of a longer name.
    pub(crate) fn lines_with(self, quote: &str) -> impl Iterator<Item = u32> {
        let is_in_name = |c: char| c.is_alphanumeric() || c == '_';
        self.lines().filter_map(move |(number, line)| {
            let code = line.split("//").next()?;
            let stands_alone = |(at, _): (usize, &str)| {
                !code[..at].ends_with(is_in_name)
                    && !code[at + quote.len()..].starts_with(is_in_name)
            };
            code.match_indices(quote).any(stands_alone).then_some(number)
        })
    }

    /// Returns the text at the place of a note, such as the name of a binding.
    pub fn place(self, note: &Note) -> &'static str {
        self.slice(note.line, note.column, note.len)
    }

    pub fn slice(self, line: u32, column: u32, len: u32) -> &'static str {
        let line = self.lines().find(|(number, _)| *number == line);
        let range = column as usize..(column + len) as usize;
        line.and_then(|(_, line)| line.get(range)).unwrap_or("")
    }

    /// Returns the line on which the signature ends.
    pub fn signature_end(self) -> u32 {
        let end = self.lines().find(|(_, line)| line.ends_with('{'));
        end.map_or(self.first_line, |(number, _)| number)
    }

    /// Returns the line that produced the result of a call.
    pub fn exit_line(self, call: &Call) -> u32 {
        let is_code = |(number, line): &(u32, &str)| {
            call.ran(*number) && !call.is_folded(*number) && line.contains(char::is_alphanumeric)
        };
        let ran = || self.lines().filter(is_code);
        let returns = ran().find(|(_, line)| line.split_whitespace().any(|word| word == "return"));
        let exit = returns.or_else(|| ran().last());
        exit.map_or(self.first_line, |(number, _)| number)
    }
}
