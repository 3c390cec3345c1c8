//! Parses a lecturer's own text for the slide and for all exports.
//!
//! The syntax is that of cards, except where Markdown would change what was typed: every line
//! break and space counts, a list keeps its numbers, its levels and mixed signs, and an unindented
//! line ends it.
mod spans;
mod table;
#[cfg(test)]
mod tests;
mod write;

pub use write::{Dialect, write};

use course::lesson::block_starts::{self, Fence};
use course::lesson::{Block, Inline};

/// Deeper items stay at this level, which also bounds the recursion.
const MAX_DEPTH: usize = 5;
const TAB_WIDTH: usize = 4;
/// The bullets in text that is copied from an office program. Word uses the last one.
const PASTED_BULLETS: [char; 6] = ['•', '◦', '▪', '●', '‣', '\u{f0b7}'];

/// A part of a slide's text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TextBlock {
    /// Consecutive plain lines.
    Paragraph(Vec<Inline>),
    /// Bullets, or items with consecutive numbers.
    List {
        /// The number of the first item, or `None` for bullets.
        start: Option<usize>,
        /// At least one item.
        items: Vec<ListItem>,
    },
    /// The content of a fenced code block.
    Code(String),
}

/// An item of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListItem {
    /// The sign that was typed, if the list mixes signs, such as `+` and `-` for pros and cons.
    pub sign: Option<char>,
    /// The text after the marker.
    pub spans: Vec<Inline>,
    /// The lines that are indented under it.
    pub nested: Vec<TextBlock>,
}

impl ListItem {
    /// Returns an item without a sign of its own and without nested blocks.
    pub fn new(spans: Vec<Inline>) -> Self {
        ListItem { sign: None, spans, nested: Vec::new() }
    }
}

impl TextBlock {
    /// Returns a paragraph without markup.
    pub fn plain(text: String) -> Self {
        TextBlock::Paragraph(vec![Inline::Text(text)])
    }

    /// Converts a block of a card, with each of its spans replaced by the result of `convert`.
    pub fn of_card(block: &Block, convert: fn(&Inline) -> Inline) -> Self {
        let line = |spans: &Vec<Inline>| spans.iter().map(convert).collect();
        let item = |spans| ListItem::new(line(spans));
        match block {
            Block::Paragraph(spans) => TextBlock::Paragraph(line(spans)),
            Block::List { numbered, items } => TextBlock::List {
                start: numbered.then_some(1),
                items: items.iter().map(item).collect(),
            },
            Block::Code(code) => TextBlock::Code(code.trim_end().to_owned()),
        }
    }

    /// Returns the text without formatting, with one line per list item.
    pub fn text(&self) -> String {
        let line = |spans: &[Inline]| String::from_iter(spans.iter().map(visible_text));
        let item = |it: &ListItem| {
            it.nested.iter().fold(line(&it.spans), |text, block| text + "\n" + &block.text())
        };
        match self {
            TextBlock::Paragraph(spans) => line(spans),
            TextBlock::List { items, .. } => Vec::from_iter(items.iter().map(item)).join("\n"),
            TextBlock::Code(code) => code.clone(),
        }
    }
}

/// Returns the text of a span, without the backticks that mark code inside bold text.
pub fn visible_text(span: &Inline) -> String {
    match span {
        Inline::Strong(text) => text.replace('`', ""),
        _ => span.text().to_owned(),
    }
}

/// Parses a lecturer's text. HTML stays text.
pub fn read(source: &str) -> Vec<TextBlock> {
    // Other Markdown parsers end a line at a lone carriage return too.
    read_lines(&Vec::from_iter(source.lines().flat_map(|line| line.split('\r'))), 0)
}

fn read_lines(mut lines: &[&str], depth: usize) -> Vec<TextBlock> {
    let mut blocks = Vec::new();
    while let [first, rest @ ..] = lines {
        let count = |test: &dyn Fn(&str) -> bool| rest.iter().take_while(|it| test(it)).count();
        let mut length = 1;
        if let Some(fence) = fence(first) {
            let (code, after) = rest.split_at(count(&|it| !fence.is_closed_by(it.trim_start())));
            length = lines.len().min(2 + code.len());
            add_code(&mut blocks, first, code, after.first().unwrap_or(&""));
        } else if let Some((number, text)) = split_marker(first) {
            if depth < MAX_DEPTH {
                length += count(&|line| is_blank(line) || indent(line) > indent(first));
            }
            let nested = read_lines(&lines[1..length], depth + 1);
            let sign = first.trim_start().chars().next().filter(char::is_ascii_punctuation);
            add_item(&mut blocks, number, ListItem { sign, spans: spans::read(&[text]), nested });
        } else if let Some(rows) = table::rows(lines) {
            length = rows.len();
            blocks.push(TextBlock::Code(table::align(rows)));
        } else if !is_blank(first) {
            let continues =
                |at: &usize| is_plain(lines[*at]) && table::rows(&lines[*at..]).is_none();
            length += (1..lines.len()).take_while(continues).count();
            blocks.push(TextBlock::Paragraph(spans::read(&lines[..length])));
        }
        lines = &lines[length..];
    }
    blocks.iter_mut().for_each(drop_uniform_signs);
    blocks
}

/// Turns a list in which all items have the same sign into ordinary bullets.
fn drop_uniform_signs(block: &mut TextBlock) {
    if let TextBlock::List { items, .. } = block
        && items.iter().all(|item| item.sign == items[0].sign)
    {
        items.iter_mut().for_each(|item| item.sign = None);
    }
}

/// Adds a code block. Markdown drops any text beside a fence. Here that text becomes a paragraph,
/// unless it could be the name of the code's language.
fn add_code(blocks: &mut Vec<TextBlock>, opening: &str, lines: &[&str], closing: &str) {
    let [before, after] = [opening, closing].map(|it| it.trim().trim_start_matches(['`', '~']));
    if !before.trim().bytes().all(|it| it.is_ascii_graphic()) {
        blocks.push(TextBlock::Paragraph(spans::read(&[before])));
    }
    let mut code = String::new();
    for line in lines {
        code.extend([&line[run_of(' ', line).len().min(indent(opening))..], "\n"]);
    }
    blocks.push(TextBlock::Code(code.trim_end().to_owned()));
    if !after.is_empty() {
        blocks.push(TextBlock::Paragraph(spans::read(&[after])));
    }
}

/// Continues the last list if that gives the item its number. A repeated `1.` counts up, because
/// earlier releases wrote the lists of cards in that way.
fn add_item(blocks: &mut Vec<TextBlock>, number: Option<usize>, item: ListItem) {
    if let Some(TextBlock::List { start, items }) = blocks.last_mut()
        && (number == start.map(|it| it + items.len()) || number == Some(1) && *start == number)
    {
        items.push(item);
    } else {
        blocks.push(TextBlock::List { start: number, items: vec![item] });
    }
}

fn is_plain(line: &str) -> bool {
    !is_blank(line) && fence(line).is_none() && split_marker(line).is_none()
}

fn is_blank(line: &str) -> bool {
    line.trim().is_empty()
}

fn indent(line: &str) -> usize {
    let spaces = line.chars().take_while(|it| it.is_whitespace());
    spaces.map(|it| if it == '\t' { TAB_WIDTH } else { 1 }).sum()
}

/// Returns the repetitions of `character` at the start of `text`.
fn run_of(character: char, text: &str) -> &str {
    &text[..text.len() - text.trim_start_matches(character).len()]
}

/// Returns the number, if any, and the text of a line that starts a list item. A browser would
/// show `4)` and `04.` as `4.`, so those are not markers.
fn split_marker(line: &str) -> Option<(Option<usize>, &str)> {
    let line = line.trim();
    if let Some(text) = line.strip_prefix(PASTED_BULLETS).filter(|text| !text.is_empty()) {
        return Some((None, text));
    }
    let (marker, text) = block_starts::split_marker(line, 0)?;
    let has_leading_zero = marker.digits > 1 && line.starts_with('0');
    if text.is_empty() || marker.delimiter == b')' || has_leading_zero {
        return None;
    }
    Some((line[..marker.digits].parse().ok(), text))
}

fn fence(line: &str) -> Option<Fence> {
    Fence::opened_by(line.trim_start())
}

fn is_http(url: &str) -> bool {
    url.starts_with("https://") || url.starts_with("http://")
}
