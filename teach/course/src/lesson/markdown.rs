//! The subset of CommonMark that cards use: paragraphs, lists, code, emphasis and links. A full
//! Markdown parser would add about 5% to the size of the web app.
//!
//! Parsing never fails. Anything outside the subset is shown in a simpler form, and is recorded
//! with its line for `check`.
pub mod block_starts;
mod blocks;
mod emphasis;
mod inlines;
mod syntax;
#[cfg(test)]
mod tests;
mod unsupported;

pub(super) use block_starts::Fence;
pub(super) use blocks::parse_blocks;
pub(super) use inlines::parse_inlines;
pub(super) use unsupported::{Finding, Unsupported};

/// A block-level Markdown element.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    /// A paragraph with its inline content.
    Paragraph(Vec<Inline>),
    /// A list without nesting.
    List {
        /// Whether the items are numbered rather than bulleted.
        numbered: bool,
        /// The inline content of each item.
        items: Vec<Vec<Inline>>,
    },
    /// The content of a fenced code block.
    Code(String),
}

/// A span of text within a block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Inline {
    /// Plain text. A newline is a hard line break.
    Text(String),
    /// `*emphasized*` text.
    Emphasis(String),
    /// `**strong**` text. Code spans inside it are enclosed in single backticks.
    Strong(String),
    /// A code span.
    Code(String),
    /// A link written as `[text](target)`.
    Link {
        /// The visible text.
        text: String,
        /// The target, which is an HTTP(S) URL or is relative to the page.
        to: String,
    },
}

/// Parses the Markdown that a card's text can have. HTML stays text.
pub fn parse_markdown(source: &str) -> Vec<Block> {
    parse_blocks(source, 1, &mut Vec::new())
}

/// Counts the words outside code blocks. Each Chinese character counts as a word.
pub(super) fn word_count(blocks: &[Block]) -> usize {
    let count = |inlines: &[Inline]| -> usize {
        inlines.iter().map(|inline| count_words(inline.text())).sum()
    };
    let block = |block: &Block| match block {
        Block::Paragraph(inlines) => count(inlines),
        Block::List { items, .. } => items.iter().map(|item| count(item)).sum(),
        Block::Code(_) => 0,
    };
    blocks.iter().map(block).sum()
}

/// Counts each Chinese character or punctuation mark as a word, and splits the remaining text at
/// whitespace.
fn count_words(text: &str) -> usize {
    let is_chinese = |c: &char| ('\u{3000}'..='\u{9fff}').contains(c);
    let characters = text.chars().filter(is_chinese).count();
    let rest = text.replace(|c: char| is_chinese(&c), " ");
    characters + rest.split_whitespace().count()
}

impl Block {
    /// Returns the first link if the block is a paragraph.
    pub fn link(&self) -> Option<&Inline> {
        let Self::Paragraph(inlines) = self else {
            return None;
        };
        inlines.iter().find(|inline| matches!(inline, Inline::Link { .. }))
    }

    /// Returns the text without formatting, with one line per list item.
    pub fn text(&self) -> String {
        let plain = |inlines: &[Inline]| inlines.iter().map(Inline::text).collect::<String>();
        match self {
            Self::Paragraph(inlines) => plain(inlines),
            Self::List { items, .. } => {
                items.iter().map(|item| plain(item)).collect::<Vec<_>>().join("\n")
            }
            Self::Code(code) => code.clone(),
        }
    }
}

impl Inline {
    /// Returns the visible text without formatting.
    pub fn text(&self) -> &str {
        match self {
            Self::Text(text) | Self::Emphasis(text) | Self::Strong(text) | Self::Code(text) => text,
            Self::Link { text, .. } => text,
        }
    }
}
