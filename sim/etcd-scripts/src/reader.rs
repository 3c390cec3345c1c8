//! Splits a file into directives.
use super::line::parse_line;
use super::{Directive, Form, ScriptError};

const SEPARATOR: &str = "----";

/// Parses a script into directives. `subtest` lines only group directives and are skipped.
///
/// Ported from `testDataReader.Next` of `datadriven` 1.0.2.
pub fn parse(source: &str, form: Form) -> Result<Vec<Directive>, ScriptError> {
    let mut reader = Reader {
        // Trailing whitespace is invisible, so it is tolerated after a separator.
        lines: source
            .lines()
            .map(|line| if line.trim_end() == SEPARATOR { SEPARATOR } else { line })
            .collect(),
        next_index: 0,
        form,
        comment: CommentBlock::default(),
        no_separator_until: 0,
    };
    let mut directives = Vec::new();
    while let Some(directive) = reader.next_directive()? {
        directives.push(directive);
    }
    Ok(directives)
}

struct Reader<'a> {
    lines: Vec<&'a str>,
    /// The index of the next line to read.
    next_index: usize,
    form: Form,
    comment: CommentBlock,
    /// The index of the line after the last paragraph found to have no separator. Remembering it
    /// avoids scanning the paragraph again for each of its lines.
    no_separator_until: usize,
}

/// The most recent block of comment lines since the last directive.
#[derive(Default)]
struct CommentBlock {
    lines: Vec<String>,
    /// Whether a blank line has ended the block, so that the next comment line replaces it.
    closed: bool,
}

impl CommentBlock {
    /// Appends a comment line without its `#`. If the block is closed, the line starts a new block.
    fn push(&mut self, line: &str) {
        if std::mem::take(&mut self.closed) {
            self.lines.clear();
        }
        let text = line.trim_start_matches('#');
        self.lines.push(text.strip_prefix(' ').unwrap_or(text).trim_end().to_string());
    }

    /// Returns the text of the block and clears it.
    fn take(&mut self) -> String {
        self.closed = false;
        std::mem::take(&mut self.lines).join("\n").trim_matches('\n').to_string()
    }
}

impl<'a> Reader<'a> {
    fn next_line(&mut self) -> Option<&'a str> {
        let line = self.lines.get(self.next_index).copied();
        self.next_index += usize::from(line.is_some());
        line
    }

    /// Parses the next directive, with the comment block before it as its caption. Returns `None`
    /// at the end of the file.
    fn next_directive(&mut self) -> Result<Option<Directive>, ScriptError> {
        while let Some(raw) = self.next_line() {
            let line = self.next_index;
            let trimmed = raw.trim();
            if trimmed.starts_with('#') {
                self.comment.push(trimmed);
                continue;
            }
            let text = self.join_continued(trimmed);
            let (command, args) = parse_line(&text)
                .map_err(|(column, reason)| ScriptError::new(line, reason).with_column(column))?;
            if command.is_empty() {
                self.comment.closed = true;
                continue;
            }
            if command == "subtest" {
                continue;
            }
            let caption = self.comment.take().into();
            let directive = Directive {
                line,
                text: text.into(),
                command,
                args,
                caption,
                ..Directive::default()
            };
            return self.read_input_and_output(directive).map(Some);
        }
        Ok(None)
    }

    /// Joins `first` with the following lines for as long as it ends in a backslash.
    fn join_continued(&mut self, first: &str) -> String {
        let mut text = first.to_string();
        while let Some(start) = text.strip_suffix('\\') {
            let Some(next) = self.next_line() else { break };
            text.truncate(start.len());
            text.push(' ');
            text.push_str(next.trim());
        }
        text
    }

    /// Reads the input and the recorded output that follow the command line of `directive`. In the
    /// loose form, reads nothing if the paragraph has no separator.
    fn read_input_and_output(
        &mut self,
        mut directive: Directive,
    ) -> Result<Directive, ScriptError> {
        if self.form == Form::Loose && !self.separator_in_paragraph() {
            return Ok(directive);
        }
        let mut input = String::new();
        loop {
            match self.next_line() {
                Some(SEPARATOR) => break,
                Some(text) => push_line(&mut input, text),
                None => {
                    let command = directive.command;
                    let reason =
                        format!("expected `----` after `{command}`, found the end of the file");
                    return Err(ScriptError::new(directive.line, reason));
                }
            }
        }
        directive.input = input.trim().to_string();
        let begin = self.next_index;
        directive.expected = Some(self.read_output()?.into());
        directive.recorded = begin..self.next_index;
        Ok(directive)
    }

    /// Returns whether the current paragraph contains a separator or is followed by one, with only
    /// blank lines in between. Consumes no lines, but caches a negative result in
    /// `no_separator_until`.
    fn separator_in_paragraph(&mut self) -> bool {
        if self.next_index < self.no_separator_until {
            return false;
        }
        let rest = self.lines.get(self.next_index..).unwrap_or(&[]);
        let is_text = |line: &&str| !line.trim().is_empty();
        let ends = |line: &&str| *line == SEPARATOR || !is_text(line);
        let plain = rest.iter().position(ends).unwrap_or(rest.len());
        let found = rest[plain..].iter().find(|line| is_text(line)) == Some(&SEPARATOR);
        if !found {
            self.no_separator_until = self.next_index + plain;
        }
        found
    }

    /// Reads the recorded output after a separator.
    fn read_output(&mut self) -> Result<String, ScriptError> {
        let mut expected = String::new();
        let mut line = self.next_line();
        if line == Some(SEPARATOR) {
            return self.read_enclosed_output();
        }
        while let Some(text) = line {
            if text.trim().is_empty() {
                self.next_index -= 1;
                break;
            }
            push_line(&mut expected, text);
            line = self.next_line();
        }
        Ok(expected)
    }

    /// Reads an output enclosed in double separators. A single `----` is part of the output.
    fn read_enclosed_output(&mut self) -> Result<String, ScriptError> {
        let line = self.next_index;
        let mut expected = String::new();
        while let Some(text) = self.next_line() {
            if text == SEPARATOR {
                match self.next_line() {
                    Some(SEPARATOR) => return Ok(expected),
                    Some(second) => {
                        push_line(&mut expected, text);
                        push_line(&mut expected, second);
                        continue;
                    }
                    None => break,
                }
            }
            push_line(&mut expected, text);
        }
        let reason = "expected two `----` lines after the output, found the end of the file";
        Err(ScriptError::new(line, reason))
    }
}

fn push_line(text: &mut String, line: &str) {
    text.push_str(line);
    text.push('\n');
}
