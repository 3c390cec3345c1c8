//! Parses the subset of Markdown that cards use: paragraphs, lists, code, emphasis and links. A
//! full Markdown parser would add about 5% to the size of the web app.
use super::Problem;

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
    /// Plain text.
    Text(String),
    /// `*emphasized*` text.
    Emphasis(String),
    /// `**strong**` text.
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

/// Parses Markdown that starts at `line` of `file`. A block with unsupported syntax is omitted and
/// reported in `problems`.
pub(super) fn parse_blocks(
    source: &str,
    (file, line): (&str, usize),
    problems: &mut Vec<Problem>,
) -> Vec<Block> {
    let mut blocks = Vec::new();
    let mut lines = source.lines().enumerate().peekable();
    while let Some((line_index, first)) = lines.next() {
        if first.trim().is_empty() {
            continue;
        }
        if first.starts_with(FENCE) {
            let code = lines.by_ref().map(|(_, line)| line);
            let code = code.take_while(|line| !line.starts_with(FENCE));
            blocks.push(Block::Code(code.map(|line| format!("{line}\n")).collect()));
            continue;
        }
        let mut text = first.to_owned();
        let continues =
            |(_, line): &(usize, &str)| !line.trim().is_empty() && !line.starts_with(FENCE);
        while let Some((_, next)) = lines.next_if(continues) {
            text = text + "\n" + next;
        }
        match parse_block(&text) {
            Ok(block) => blocks.push(block),
            Err(MarkdownError { offset, message }) => {
                let line = line + line_index + text[..offset].matches('\n').count();
                problems.push(Problem::new(file, line, message));
            }
        }
    }
    blocks
}

/// Delimits a code block.
const FENCE: &str = "```";

/// Unsupported syntax in a block.
struct MarkdownError {
    /// The byte offset in the block.
    offset: usize,
    message: &'static str,
}

#[derive(PartialEq)]
enum ListKind {
    Bulleted,
    Numbered,
}

/// Parses a run of non-blank lines as a paragraph or a list.
fn parse_block(text: &str) -> Result<Block, MarkdownError> {
    if text.starts_with(['#', '>', '|']) || text.starts_with("---") {
        return Err(MarkdownError {
            offset: 0,
            message: "a card can contain only paragraphs, lists and code",
        });
    }
    let Some(kind) = list_kind(text) else {
        return parse_inlines(text, 0).map(Block::Paragraph);
    };
    let mut items: Vec<(usize, String)> = Vec::new();
    let mut start = 0;
    for line in text.split('\n') {
        match (list_kind(line), items.last_mut()) {
            (None, Some((_, item))) => *item = format!("{item}\n{}", line.trim_start()),
            _ => {
                let (marker, item) = line.split_once(' ').unwrap_or((line, ""));
                items.push((start + marker.len() + 1, item.to_owned()));
            }
        }
        start += line.len() + 1;
    }
    let items = items
        .iter()
        .map(|(start, item)| parse_inlines(item, *start));
    let items = items.collect::<Result<_, _>>()?;
    let numbered = kind == ListKind::Numbered;
    Ok(Block::List { numbered, items })
}

/// Returns the kind of list if the line starts a list item (`- ` or `1. `).
fn list_kind(line: &str) -> Option<ListKind> {
    let (marker, _) = line.split_once(' ')?;
    let number = marker.strip_suffix('.').unwrap_or_default();
    let is_number = !number.is_empty() && number.bytes().all(|digit| digit.is_ascii_digit());
    if is_number {
        Some(ListKind::Numbered)
    } else {
        (marker == "-").then_some(ListKind::Bulleted)
    }
}

/// Parses the content of a paragraph or list item. `start` is its byte offset in the block.
fn parse_inlines(text: &str, start: usize) -> Result<Vec<Inline>, MarkdownError> {
    let mut inlines = Vec::new();
    let mut rest = text;
    while let Some(special) = rest.find(['*', '`', '[', '<']) {
        let (plain, markup) = rest.split_at(special);
        let error = |message| MarkdownError {
            offset: start + text.len() - markup.len(),
            message,
        };
        push_plain(&mut inlines, plain);
        let delimited = |open: &str, close: &str| {
            let (inside, after) = markup.strip_prefix(open)?.split_once(close)?;
            let is_valid = !inside.is_empty() && !inside.starts_with(' ');
            is_valid.then(|| (inside.replace('\n', " "), after))
        };
        let (inline, after) = if let Some((code, after)) = delimited("`", "`") {
            (Inline::Code(code), after)
        } else if let Some((strong, after)) = delimited("**", "**") {
            (Inline::Strong(strong), after)
        } else if let Some((emphasis, after)) = delimited("*", "*") {
            (Inline::Emphasis(emphasis), after)
        } else if let Some((link, after)) = delimited("[", ")")
            && let Some((text, to)) = link.split_once("](")
        {
            if plain.ends_with('!') {
                return Err(error("images are not supported"));
            }
            if !is_allowed_link(to) {
                return Err(error("a link must be an https URL or a relative URL"));
            }
            let (text, to) = (text.to_owned(), to.to_owned());
            (Inline::Link { text, to }, after)
        } else if markup[1..].starts_with(|c: char| c.is_ascii_alphabetic() || "/!".contains(c))
            && markup.starts_with('<')
        {
            return Err(error("raw HTML is not supported"));
        } else {
            let (marker, after) = markup.split_at(1);
            push_plain(&mut inlines, marker);
            rest = after;
            continue;
        };
        inlines.push(inline);
        rest = after;
    }
    push_plain(&mut inlines, rest);
    Ok(inlines)
}

/// Appends plain text, merging it with preceding plain text.
fn push_plain(inlines: &mut Vec<Inline>, text: &str) {
    let text = text.replace('\n', " ");
    match inlines.last_mut() {
        _ if text.is_empty() => {}
        Some(Inline::Text(before)) => before.push_str(&text),
        _ => inlines.push(Inline::Text(text)),
    }
}

/// Returns whether a link target is an HTTP(S) URL or a relative URL on the same host.
fn is_allowed_link(to: &str) -> bool {
    let is_absolute = to.starts_with("https://") || to.starts_with("http://");
    is_absolute || !to.contains(':') && !to.starts_with("//")
}

/// Counts the words outside code blocks. Each Chinese character counts as a word.
pub(super) fn word_count(blocks: &[Block]) -> usize {
    let count = |inlines: &[Inline]| -> usize {
        inlines
            .iter()
            .map(|inline| count_words(inline.text()))
            .sum()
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
        inlines
            .iter()
            .find(|inline| matches!(inline, Inline::Link { .. }))
    }

    /// Returns the text without formatting, with one line per list item.
    pub fn text(&self) -> String {
        let plain = |inlines: &[Inline]| inlines.iter().map(Inline::text).collect::<String>();
        match self {
            Self::Paragraph(inlines) => plain(inlines),
            Self::List { items, .. } => items
                .iter()
                .map(|item| plain(item))
                .collect::<Vec<_>>()
                .join("\n"),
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

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_source(source: &str) -> (Vec<Block>, Vec<Problem>) {
        let mut problems = Vec::new();
        let blocks = parse_blocks(source, ("en.md", 10), &mut problems);
        (blocks, problems)
    }

    #[test]
    fn paragraphs_lists_and_code_are_parsed() {
        let (blocks, problems) = parse_source(
            "One *two* **three** `four` [five](six.md).\n\n- a\n- b `c`\n\n```\ncode\n```\n",
        );
        assert_eq!(problems, []);
        let text = |text: &str| Inline::Text(text.to_owned());
        assert_eq!(
            blocks,
            [
                Block::Paragraph(vec![
                    text("One "),
                    Inline::Emphasis("two".to_owned()),
                    text(" "),
                    Inline::Strong("three".to_owned()),
                    text(" "),
                    Inline::Code("four".to_owned()),
                    text(" "),
                    Inline::Link {
                        text: "five".to_owned(),
                        to: "six.md".to_owned()
                    },
                    text("."),
                ]),
                Block::List {
                    numbered: false,
                    items: vec![
                        vec![text("a")],
                        vec![text("b "), Inline::Code("c".to_owned())]
                    ],
                },
                Block::Code("code\n".to_owned()),
            ]
        );
        assert_eq!(word_count(&blocks), 9);
    }

    #[test]
    fn unsupported_markdown_is_reported_with_its_line() {
        for source in [
            "a\n\n<b>c</b>",
            "a\n\n<script>\nalert(1)\n</script>",
            "a\n\n![p](x.png)",
            "a\n\n[x](javascript:alert(1))",
            "a\n\n[x](//elsewhere/y)",
        ] {
            let (_, problems) = parse_source(source);
            assert_eq!(problems.first().map(|p| p.line), Some(12), "{source}");
        }
    }

    #[test]
    fn chinese_is_counted_by_characters() {
        let (blocks, _) = parse_source("领导者 n1 提交 x=1。");
        assert_eq!(word_count(&blocks), 8);
    }
}
