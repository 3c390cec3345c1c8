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
pub(super) fn blocks(
    source: &str,
    (file, line): (&str, usize),
    problems: &mut Vec<Problem>,
) -> Vec<Block> {
    let mut blocks = Vec::new();
    let mut lines = source.lines().enumerate().peekable();
    while let Some((at, first)) = lines.next() {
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
        match block(&text) {
            Ok(block) => blocks.push(block),
            Err((offset, message)) => {
                let line = line + at + text[..offset].matches('\n').count();
                problems.push(Problem::new(file, line, message));
            }
        }
    }
    blocks
}

/// Delimits a code block.
const FENCE: &str = "```";

type MarkdownError = (usize, String);

/// Parses a run of non-blank lines as a paragraph or a list.
fn block(text: &str) -> Result<Block, MarkdownError> {
    if text.starts_with(['#', '>', '|']) || text.starts_with("---") {
        return Err((0, "a card shows paragraphs, lists and code only".to_owned()));
    }
    let Some(numbered) = marker(text) else {
        return words(text, 0).map(Block::Paragraph);
    };
    let mut items: Vec<(usize, String)> = Vec::new();
    let mut start = 0;
    for line in text.split('\n') {
        match (marker(line), items.last_mut()) {
            (None, Some((_, item))) => *item = format!("{item}\n{}", line.trim_start()),
            _ => {
                let (mark, item) = line.split_once(' ').unwrap_or((line, ""));
                items.push((start + mark.len() + 1, item.to_owned()));
            }
        }
        start += line.len() + 1;
    }
    let items = items.iter().map(|(start, item)| words(item, *start));
    let items = items.collect::<Result<_, _>>()?;
    Ok(Block::List { numbered, items })
}

/// Returns the kind of list if the line starts a list item (`- ` or `1. `).
fn marker(line: &str) -> Option<bool> {
    let (mark, _) = line.split_once(' ')?;
    let number = mark.strip_suffix('.').unwrap_or_default();
    let is_number = !number.is_empty() && number.bytes().all(|digit| digit.is_ascii_digit());
    (mark == "-" || is_number).then_some(is_number)
}

/// Parses the content of a paragraph or list item. `start` is its byte offset in the block.
fn words(text: &str, start: usize) -> Result<Vec<Inline>, MarkdownError> {
    let mut words = Vec::new();
    let mut rest = text;
    while let Some(special) = rest.find(['*', '`', '[', '<']) {
        let (plain, marked) = rest.split_at(special);
        let error = |message: &str| (start + text.len() - marked.len(), message.to_owned());
        push_plain(&mut words, plain);
        let within = |open: &str, close: &str| {
            let (inside, after) = marked.strip_prefix(open)?.split_once(close)?;
            let is_marked = !inside.is_empty() && !inside.starts_with(' ');
            is_marked.then(|| (inside.replace('\n', " "), after))
        };
        let (word, after) = if let Some((code, after)) = within("`", "`") {
            (Inline::Code(code), after)
        } else if let Some((strong, after)) = within("**", "**") {
            (Inline::Strong(strong), after)
        } else if let Some((emphasis, after)) = within("*", "*") {
            (Inline::Emphasis(emphasis), after)
        } else if let Some((link, after)) = within("[", ")")
            && let Some((text, to)) = link.split_once("](")
        {
            if plain.ends_with('!') {
                return Err(error("pictures are drawn by the page itself"));
            }
            if !may_link(to) {
                return Err(error(
                    "a link leads to an https address or to a relative one",
                ));
            }
            let (text, to) = (text.to_owned(), to.to_owned());
            (Inline::Link { text, to }, after)
        } else if marked[1..].starts_with(|c: char| c.is_ascii_alphabetic() || "/!".contains(c))
            && marked.starts_with('<')
        {
            return Err(error("raw HTML is not shown"));
        } else {
            let (mark, after) = marked.split_at(1);
            push_plain(&mut words, mark);
            rest = after;
            continue;
        };
        words.push(word);
        rest = after;
    }
    push_plain(&mut words, rest);
    Ok(words)
}

/// Appends plain text, merging it with preceding plain text.
fn push_plain(words: &mut Vec<Inline>, text: &str) {
    let text = text.replace('\n', " ");
    match words.last_mut() {
        _ if text.is_empty() => {}
        Some(Inline::Text(before)) => before.push_str(&text),
        _ => words.push(Inline::Text(text)),
    }
}

/// Returns whether a link target is an HTTP(S) URL or a relative URL on the same host.
fn may_link(to: &str) -> bool {
    let is_absolute = to.starts_with("https://") || to.starts_with("http://");
    is_absolute || !to.contains(':') && !to.starts_with("//")
}

/// Counts the words outside code blocks. Each Chinese character counts as a word.
pub(super) fn length(blocks: &[Block]) -> usize {
    let count =
        |words: &[Inline]| -> usize { words.iter().map(|word| count_words(word.text())).sum() };
    let block = |block: &Block| match block {
        Block::Paragraph(words) => count(words),
        Block::List { items, .. } => items.iter().map(|item| count(item)).sum(),
        Block::Code(_) => 0,
    };
    blocks.iter().map(block).sum()
}

fn count_words(text: &str) -> usize {
    let wide = |c: &char| ('\u{3000}'..='\u{9fff}').contains(c);
    let letters = text.chars().filter(wide).count();
    let rest = text.replace(|c: char| wide(&c), " ");
    letters + rest.split_whitespace().count()
}

impl Block {
    /// Returns the first link if the block is a paragraph.
    pub fn link(&self) -> Option<&Inline> {
        let Self::Paragraph(words) = self else {
            return None;
        };
        words
            .iter()
            .find(|word| matches!(word, Inline::Link { .. }))
    }

    /// Returns the text without formatting, with one line per list item.
    pub fn text(&self) -> String {
        let plain = |words: &[Inline]| words.iter().map(Inline::text).collect::<String>();
        match self {
            Self::Paragraph(words) => plain(words),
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

    fn read(source: &str) -> (Vec<Block>, Vec<Problem>) {
        let mut problems = Vec::new();
        let blocks = blocks(source, ("en.md", 10), &mut problems);
        (blocks, problems)
    }

    #[test]
    fn paragraphs_lists_and_code_are_parsed() {
        let (blocks, problems) =
            read("One *two* **three** `four` [five](six.md).\n\n- a\n- b `c`\n\n```\ncode\n```\n");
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
        assert_eq!(length(&blocks), 9);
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
            let (_, problems) = read(source);
            assert_eq!(problems.first().map(|p| p.line), Some(12), "{source}");
        }
    }

    #[test]
    fn chinese_is_counted_by_characters() {
        let (blocks, _) = read("领导者 n1 提交 x=1。");
        assert_eq!(length(&blocks), 8);
    }
}
