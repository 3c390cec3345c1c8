//! Splits the text of a scenario into blank lines, comments and commands, and joins the lines of a
//! continued command. A comment ends with its line, with one exception: see [`is_prose`].
use super::{commands, is_scenario};
use std::fmt::Write;
use std::iter::{Peekable, Zip};
use std::ops::RangeFrom;
use std::str;

/// Starts a comment after a command.
const TRAILING_COMMENT: &str = " # ";

/// The characters that start a comment on a line of its own.
const COMMENT_STARTS: [char; 2] = ['#', '＃'];

/// A line of a scenario, together with its continuation lines.
pub(super) enum Line<'a> {
    Blank,
    /// The text of a comment, without `#` and the space after it.
    Comment(&'a str),
    Command(CommandText),
}

/// A command that is not parsed yet.
#[derive(Default)]
pub(super) struct CommandText {
    /// The joined lines, without the comment.
    pub(super) text: String,
    /// Where each line starts in `text`. There is at least one.
    pub(super) line_starts: Vec<LineStart>,
    /// The comment after the command, without `#`.
    pub(super) comment: Option<String>,
    /// The number of lines after the command that were joined to its comment.
    pub(super) comment_lines: usize,
}

/// The start of one source line within a command that can continue over several lines.
pub(super) struct LineStart {
    /// The byte offset where this line starts in the joined command.
    pub(super) offset: usize,
    /// The 1-based line in the file.
    pub(super) line: usize,
}

impl CommandText {
    /// Returns the 1-based line on which the command ends and its comment starts.
    pub(super) fn last_line(&self) -> usize {
        self.line_starts[self.line_starts.len() - 1].line
    }
}

/// An iterator over the lines of a scenario.
pub(super) struct Lines<'a> {
    lines: Peekable<Zip<str::Lines<'a>, RangeFrom<usize>>>,
    /// Decides whether a line belongs to the comment before it, which ends with a backslash.
    continues_comment: fn(&str) -> bool,
}

impl<'a> Lines<'a> {
    pub(super) fn new(source: &'a str) -> Self {
        Self { lines: source.lines().zip(1..).peekable(), continues_comment: is_prose }
    }

    /// Reads the command that starts with the line `first`.
    fn read_command(&mut self, first: (&'a str, usize)) -> CommandText {
        let mut command = CommandText::default();
        let mut quotes = Quotes::default();
        let mut next = Some(first);
        while let Some((text, line)) = next {
            let (text, offset) = (text.trim_end(), command.text.len());
            command.line_starts.push(LineStart { offset, line });
            let continued = text.strip_suffix('\\');
            command.text.push_str(continued.unwrap_or(text));
            command.text.extend(continued.map(|_| ' '));
            if let Some(hash) = quotes.find_comment(&command.text, offset) {
                command.text.truncate(hash - 1);
                self.read_comment(&text[hash - offset + 1..], &mut command);
                break;
            }
            next = continued.and_then(|_| self.lines.next());
        }
        command
    }

    /// Reads the comment of `command`, which starts with the text `first`.
    fn read_comment(&mut self, first: &str, command: &mut CommandText) {
        let mut comment = first.to_owned();
        while comment.ends_with('\\')
            && let Some((next, _)) = self.lines.next_if(|(it, _)| (self.continues_comment)(it))
        {
            comment.pop();
            comment.push(' ');
            comment.push_str(next.trim_end());
            command.comment_lines += 1;
        }
        command.comment = Some(comment);
    }
}

impl<'a> Iterator for Lines<'a> {
    type Item = Line<'a>;

    fn next(&mut self) -> Option<Line<'a>> {
        let (text, line) = self.lines.next()?;
        let trimmed = text.trim();
        Some(if trimmed.is_empty() {
            Line::Blank
        } else if let Some(comment) = trimmed.strip_prefix(COMMENT_STARTS) {
            let comment = comment.trim_start_matches('#');
            Line::Comment(comment.strip_prefix(' ').unwrap_or(comment))
        } else {
            Line::Command(self.read_command((text, line)))
        })
    }
}

/// Returns whether a line starts with a word that is not a command. Released versions continued a
/// comment after a backslash, so such a line must not become an error.
fn is_prose(line: &str) -> bool {
    let word = line.split_whitespace().next();
    word.is_some_and(|word| !word.starts_with(COMMENT_STARTS) && commands::find(word).is_none())
}

/// Tracks whether the text read so far ends inside a quoted string.
#[derive(Default)]
struct Quotes {
    quoted: bool,
    escaped: bool,
}

impl Quotes {
    /// Reads `text` from the byte offset `from`, and returns the offset of the `#` in the first
    /// [`TRAILING_COMMENT`] outside quotes.
    fn find_comment(&mut self, text: &str, from: usize) -> Option<usize> {
        let bytes = text.as_bytes();
        let starts_comment = |at: usize| bytes[at - 1..].starts_with(TRAILING_COMMENT.as_bytes());
        for (at, byte) in bytes.iter().enumerate().skip(from) {
            match byte {
                _ if self.escaped => self.escaped = false,
                b'\\' => self.escaped = self.quoted,
                b'"' => self.quoted = !self.quoted,
                b'#' if !self.quoted && at > 0 && starts_comment(at) => return Some(at),
                _ => {}
            }
        }
        None
    }
}

/// Copies a scenario while some of its commands are replaced. All line numbers stay the same.
pub(super) struct Rewriter<'a> {
    /// The lines that have not been copied or replaced yet.
    rest: Peekable<Zip<str::SplitInclusive<'a, char>, RangeFrom<usize>>>,
    text: String,
}

impl<'a> Rewriter<'a> {
    pub(super) fn new(source: &'a str) -> Self {
        Self { rest: source.split_inclusive('\n').zip(1..).peekable(), text: String::new() }
    }

    /// Writes `text` and the comment on the last line of `command`. Its earlier lines only
    /// continue, and the further lines of its comment become blank. Call this in script order.
    pub(super) fn replace(&mut self, command: &CommandText, text: &str) {
        let (first, last) = (command.line_starts[0].line, command.last_line());
        let end = last + command.comment_lines;
        let comment = command.comment.as_deref().map_or("", str::trim);
        while let Some((original, line)) = self.rest.next_if(|(_, line)| *line <= end) {
            let (content, ending) = original.split_at(original.trim_end().len());
            let _infallible = match line {
                _ if line < first => write!(self.text, "{content}"),
                _ if line < last => write!(self.text, "\\"),
                _ if line > last => Ok(()),
                _ if comment.is_empty() => write!(self.text, "{text}"),
                _ => write!(self.text, "{text}{TRAILING_COMMENT}{comment}"),
            };
            self.text.push_str(ending);
        }
    }

    pub(super) fn finish(mut self) -> String {
        self.text.extend(self.rest.map(|(line, _)| line));
        self.text
    }
}

/// Converts a scenario that a released version has run, so that it replays exactly. In those
/// versions, a backslash at the end of a command's comment made the next line part of the comment.
/// Any other kind of script is returned unchanged.
pub fn join_released_comments(source: &str) -> String {
    if !is_scenario(source) {
        return source.to_owned();
    }
    let lines = Lines { continues_comment: |_| true, ..Lines::new(source) };
    let mut rewriter = Rewriter::new(source);
    for line in lines {
        if let Line::Command(mut command) = line
            && let Some(comment) = &mut command.comment
            && (command.comment_lines > 0 || comment.ends_with('\\'))
        {
            let end = comment.trim_end_matches(|c: char| c == '\\' || c.is_whitespace());
            comment.truncate(end.len());
            rewriter.replace(&command, &command.text);
        }
    }
    rewriter.finish()
}
