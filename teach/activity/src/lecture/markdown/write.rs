//! Writes a slide's text as Markdown.
use super::{ListItem, TextBlock, is_http, split_marker, visible_text};
use course::lesson::Inline;

/// MkDocs would print a backslash before these characters, so an export has their entities.
const ENTITIES: &str = "<&|~$";
/// Some Markdown parsers need this indentation for a nested list.
const MIN_INDENT: usize = 4;
const MIN_FENCE: usize = 3;

/// The reader of the Markdown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Dialect {
    /// A lecturer, who edits it, and then [`read`](super::read).
    Own,
    /// Another site's parser, which also knows headings, tables and HTML.
    Export,
}

/// Returns the source from which a lecturer starts to reword a text.
pub fn write(blocks: &[TextBlock]) -> String {
    Dialect::Own.write(blocks)
}

impl Dialect {
    /// Returns Markdown that reads like `blocks`.
    pub fn write(self, blocks: &[TextBlock]) -> String {
        let mut parts = Vec::new();
        let mut delimiter = '.';
        for block in blocks {
            parts.push(match block {
                TextBlock::Paragraph(spans) => self.line(spans),
                TextBlock::List { start, items } => self.list(*start, delimiter, items),
                TextBlock::Code(code) => {
                    let fence = fence_around(code);
                    format!("{fence}\n{code}\n{fence}")
                }
            });
            // With the same delimiter, another parser would continue the numbers in the next list.
            let is_numbered = matches!(block, TextBlock::List { start: Some(_), .. });
            let would_continue = self == Dialect::Export && is_numbered && delimiter == '.';
            delimiter = if would_continue { ')' } else { '.' };
        }
        parts.join("\n\n")
    }

    fn list(self, start: Option<usize>, delimiter: char, items: &[ListItem]) -> String {
        let item = |(at, item): (usize, &ListItem)| {
            let (marker, kept_sign) = match (start, item.sign) {
                (Some(first), _) => (format!("{}{delimiter} ", first + at), String::new()),
                // Another parser would draw every sign as the same bullet.
                (None, Some(sign)) if self == Dialect::Export => {
                    ("- ".to_owned(), format!("\\{sign} "))
                }
                (None, sign) => (format!("{} ", sign.unwrap_or('-')), String::new()),
            };
            // Only these lists can interrupt a paragraph.
            let gap = match item.nested.first() {
                None => "",
                Some(TextBlock::List { start: None | Some(1), .. }) => "\n",
                Some(_) => "\n\n",
            };
            let text = kept_sign + &self.line(&item.spans) + gap + &self.write(&item.nested);
            let new_line = format!("\n{}", " ".repeat(marker.len().max(MIN_INDENT)));
            marker + &text.replace('\n', &new_line)
        };
        Vec::from_iter(items.iter().enumerate().map(item)).join("\n")
    }

    fn line(self, spans: &[Inline]) -> String {
        let text = String::from_iter(spans.iter().map(|span| self.span(span)));
        let lines = Vec::from_iter(text.split(['\n', '\r']).map(|it| self.escape_block_start(it)));
        lines.join(if self == Dialect::Own { "\n" } else { "  \n" })
    }

    /// Keeps a line from becoming a heading, a rule or a list item.
    fn escape_block_start(self, line: &str) -> String {
        let line = line.trim_ascii();
        let (digits, rest) = line.split_at(line.bytes().take_while(u8::is_ascii_digit).count());
        let starts_block = match self {
            Dialect::Own => split_marker(line).is_some(),
            Dialect::Export if digits.is_empty() => rest.starts_with(['#', '-', '+']),
            Dialect::Export => matches!(rest.split(' ').next(), Some("." | ")")),
        };
        match line.strip_prefix('=') {
            Some(rest) if self == Dialect::Export => format!("&#61;{rest}"),
            _ if starts_block => format!("{digits}\\{rest}"),
            _ => line.to_owned(),
        }
    }

    fn span(self, span: &Inline) -> String {
        let escaped = self.escape(&visible_text(span));
        match span {
            Inline::Emphasis(_) => emphasize(&escaped, "*"),
            Inline::Strong(text) if self == Dialect::Own => emphasize(text, "**"),
            Inline::Strong(_) => emphasize(&escaped, "**"),
            Inline::Code(text) if !text.contains('`') => format!("`{text}`"),
            Inline::Link { text, to } if is_http(to) && *text == encode(to) => format!("<{text}>"),
            Inline::Link { to, .. } if is_http(to) => format!("[{escaped}]({})", encode(to)),
            // A relative link would lead nowhere from another site.
            Inline::Text(_) | Inline::Code(_) | Inline::Link { .. } => escaped,
        }
    }

    /// Escapes the characters that have a meaning inside a line.
    pub fn escape(self, text: &str) -> String {
        let syntax = if self == Dialect::Own { "\\`*_[" } else { "\\`*_[]>" };
        let mut escaped = String::new();
        for (at, character) in text.char_indices() {
            let joins_words = character == '_'
                && text[..at].ends_with(char::is_alphanumeric)
                && text[at + 1..].starts_with(char::is_alphanumeric);
            if self == Dialect::Export && ENTITIES.contains(character) {
                escaped += &format!("&#{};", u32::from(character));
            } else {
                escaped.extend((syntax.contains(character) && !joins_words).then_some('\\'));
                escaped.push(character);
            }
        }
        escaped
    }
}

/// Leaves spaces outside the stars, where Markdown needs them.
fn emphasize(text: &str, stars: &str) -> String {
    match text.trim() {
        "" => text.to_owned(),
        words => text.replace(words, &format!("{stars}{words}{stars}")),
    }
}

/// Returns a fence that no line of `code` can close.
fn fence_around(code: &str) -> String {
    let longest = code.split(|it| it != '`').map(str::len).max().unwrap_or(0);
    "`".repeat(MIN_FENCE.max(longest + 1))
}

/// Percent-encodes the characters that could end a link's target.
fn encode(url: &str) -> String {
    let encoded = |it: char| {
        if it <= ' ' || "()<>\\`\"".contains(it) {
            percent_encoding::percent_encode_byte(it as u8).to_owned()
        } else {
            it.to_string()
        }
    };
    url.chars().map(encoded).collect()
}
