//! Splits the first line of a directive into its command and arguments.

/// An argument: `key`, `key=value`, `key=` (one empty value) or `key=(value, value)`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Arg {
    /// The part before `=`, or the whole argument.
    pub key: String,
    /// The values, or an empty list if the argument has no `=`.
    pub vals: Vec<String>,
    /// The 1-based column where the argument starts, in characters.
    pub column: usize,
}

/// The 1-based column of a syntax error and its message.
type LineError = (usize, &'static str);

const MISSING_KEY: &str = "expected the name of an argument, found `=`";
const UNCLOSED_PARENTHESIS: &str = "expected `)` before the end of the line";

/// Splits a directive into its command and arguments. An empty line has an empty command.
///
/// Ported from `ParseLine` of `datadriven` 1.0.2.
pub fn parse_line(text: &str) -> Result<(String, Vec<Arg>), LineError> {
    let mut rest = Cursor {
        text,
        offset: text.len() - text.trim_start().len(),
        end: text.trim_end().len(),
        counted_bytes: 0,
        counted_chars: 0,
    };
    let command = rest.take_until(&[' ']).to_string();
    rest.skip_whitespace();
    let mut args = Vec::new();
    while !rest.is_empty() {
        args.push(parse_arg(&mut rest)?);
        rest.skip_whitespace();
    }
    Ok((command, args))
}

fn parse_arg(rest: &mut Cursor<'_>) -> Result<Arg, LineError> {
    let column = rest.column();
    let key = rest.take_until(&[' ', '=']).to_string();
    if key.is_empty() {
        return Err((column, MISSING_KEY));
    }
    let vals = if rest.take('=') { parse_values(rest)? } else { Vec::new() };
    Ok(Arg { key, vals, column })
}

/// Parses the part after `=`: one value, or a list in parentheses, which can nest.
fn parse_values(rest: &mut Cursor<'_>) -> Result<Vec<String>, LineError> {
    let column = rest.column();
    if !rest.take('(') {
        return Ok(vec![rest.take_until(&[' ']).to_string()]);
    }
    let mut vals = Vec::new();
    let mut value = String::new();
    let mut depth = 1;
    while let Some(c) = rest.next() {
        match c {
            ',' if depth == 1 => {
                vals.push(std::mem::take(&mut value));
                while rest.take(' ') {}
                continue;
            }
            '(' => depth += 1,
            ')' => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            vals.push(value);
            return Ok(vals);
        }
        value.push(c);
    }
    Err((column, UNCLOSED_PARENTHESIS))
}

/// The unread part of a line.
struct Cursor<'a> {
    text: &'a str,
    /// The byte offset where the unread part starts.
    offset: usize,
    /// The byte offset where the unread part ends, exclusive.
    end: usize,
    /// The byte offset up to which characters have been counted. Resuming the count from here keeps
    /// long lines linear.
    counted_bytes: usize,
    /// The number of characters before `counted_bytes`.
    counted_chars: usize,
}

impl<'a> Cursor<'a> {
    fn rest(&self) -> &'a str {
        self.text.get(self.offset..self.end).unwrap_or("")
    }

    fn is_empty(&self) -> bool {
        self.rest().is_empty()
    }

    /// Returns the 1-based column where the unread part starts.
    fn column(&mut self) -> usize {
        self.counted_chars += self.text[self.counted_bytes..self.offset].chars().count();
        self.counted_bytes = self.offset;
        self.counted_chars + 1
    }

    /// Consumes and returns the text before the first of `stops`, or all remaining text.
    fn take_until(&mut self, stops: &[char]) -> &'a str {
        let rest = self.rest();
        let taken = &rest[..rest.find(stops).unwrap_or(rest.len())];
        self.offset += taken.len();
        taken
    }

    /// Consumes `c` if it comes next, and returns whether it did.
    fn take(&mut self, c: char) -> bool {
        let found = self.rest().starts_with(c);
        if found {
            self.offset += c.len_utf8();
        }
        found
    }

    fn next(&mut self) -> Option<char> {
        let c = self.rest().chars().next()?;
        self.offset += c.len_utf8();
        Some(c)
    }

    fn skip_whitespace(&mut self) {
        let rest = self.rest();
        self.offset += rest.len() - rest.trim_start().len();
    }
}
