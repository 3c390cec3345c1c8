//! Fills a template with values.
//!
//! | Syntax | Meaning |
//! |---|---|
//! | `%{name}` | The value of `name`. It is inserted as is, and never read as a template. |
//! | `%{name\|one\|other}` | `one` if the value of `name` is singular, otherwise `other`. |
//! | `%[text]` | An optional part, which is left out if a value that it uses is missing. |
//!
//! Plural forms and optional parts can contain placeholders.
use std::collections::BTreeSet;

/// What a placeholder inserts.
#[derive(Clone, Copy, Debug)]
pub struct Value<'a> {
    /// The inserted text.
    pub text: &'a str,
    /// Whether it selects the first of two plural forms.
    pub is_singular: bool,
}

/// Returns `template` with the values that `value_of` finds by name. Outside an optional part, a
/// placeholder without a value stays in the text. A template with an open bracket stays as it is.
pub fn fill<'a>(template: &str, value_of: &dyn Fn(&str) -> Option<Value<'a>>) -> String {
    let filled = Reader { rest: template, value_of }.part(None);
    filled.map_or_else(|| template.to_owned(), |it| it.text)
}

/// Returns the names whose values a template inserts, or `None` if it leaves a bracket open. A name
/// that only selects a plural form does not count, because Chinese has no plural forms.
pub fn placeholders(template: &str) -> Option<BTreeSet<&str>> {
    Reader { rest: template, value_of: &|_| None }.part(None)?;
    let names = template.split("%{").skip(1).filter_map(|rest| {
        let end = rest.find(['|', '}'])?;
        rest[end..].starts_with('}').then(|| &rest[..end])
    });
    Some(names.collect())
}

/// Returns whether a character is Chinese, including Chinese punctuation. It is also true for the
/// scripts and symbols that follow Chinese in Unicode, such as emoji.
pub fn is_chinese(character: char) -> bool {
    // The CJK blocks start here. Earlier characters include English punctuation, such as ’.
    character >= '\u{2e80}'
}

/// A filled part of a template.
struct Filled {
    text: String,
    /// Whether it has every value that it needs.
    is_complete: bool,
}

struct Reader<'r, 'a> {
    /// The part of the template that has not been read yet.
    rest: &'r str,
    value_of: &'r dyn Fn(&str) -> Option<Value<'a>>,
}

impl<'r> Reader<'r, '_> {
    /// Reads up to and including the character `end`, or else to the end of the template. Returns
    /// `None` if that character never comes.
    fn part(&mut self, end: Option<char>) -> Option<Filled> {
        let mut filled = Filled { text: String::new(), is_complete: true };
        loop {
            let (literal, special) = self.take_until(&|it| it == '%' || Some(it) == end);
            filled.push(literal);
            if special != Some('%') {
                return (special == end).then_some(filled);
            } else if self.skip('{') {
                self.placeholder(&mut filled)?;
            } else if self.skip('[') {
                let optional = self.part(Some(']'))?;
                filled.push(if optional.is_complete { &optional.text } else { "" });
            } else {
                filled.push("%");
            }
        }
    }

    /// Reads a placeholder from its name on, and adds its value or its plural form to `filled`.
    fn placeholder(&mut self, filled: &mut Filled) -> Option<()> {
        let (name, separator) = self.take_until(&|it| matches!(it, '|' | '}'));
        let value = (self.value_of)(name);
        filled.is_complete &= value.is_some();
        if separator? == '}' {
            match value {
                Some(value) => filled.push(value.text),
                None => filled.text.extend(["%{", name, "}"]),
            }
        } else {
            let (one, other) = (self.part(Some('|'))?, self.part(Some('}'))?);
            let form = if value.is_some_and(|it| it.is_singular) { one } else { other };
            filled.is_complete &= form.is_complete;
            filled.push(&form.text);
        }
        Some(())
    }

    /// Reads up to and including the first delimiter. Returns the text before it, and the delimiter
    /// unless the template has ended first.
    fn take_until(&mut self, is_delimiter: &dyn Fn(char) -> bool) -> (&'r str, Option<char>) {
        let end = self.rest.find(is_delimiter).unwrap_or(self.rest.len());
        let (text, mut after) = (&self.rest[..end], self.rest[end..].chars());
        let delimiter = after.next();
        self.rest = after.as_str();
        (text, delimiter)
    }

    /// Reads the next character if it is `expected`, and returns whether it was.
    fn skip(&mut self, expected: char) -> bool {
        self.rest.strip_prefix(expected).map(|rest| self.rest = rest).is_some()
    }
}

impl Filled {
    /// Appends a piece. A Chinese template has spaces around a placeholder for the sake of Latin
    /// letters and digits, but none belongs between two Chinese characters.
    fn push(&mut self, piece: &str) {
        let (start, end) = (self.text.trim_end_matches(' '), piece.trim_start_matches(' '));
        if start.ends_with(is_chinese) && end.starts_with(is_chinese) {
            self.text.truncate(start.len());
            self.text.push_str(end);
        } else {
            self.text.push_str(piece);
        }
    }
}
