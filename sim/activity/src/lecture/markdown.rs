//! The Markdown of a lecturer's own text. It is that of cards, except that every line break counts
//! and that a link must be an HTTP(S) URL.
use course::lesson::{Block, Inline, parse_markdown};

/// The characters that could start markup inside a line.
const SYNTAX: &str = "\\`*_[";

/// Parses a lecturer's text.
pub fn read(source: &str) -> Vec<Block> {
    let mut blocks = parse_markdown(&source.replace('\n', "  \n"));
    for block in &mut blocks {
        match block {
            Block::Paragraph(spans) => spans.iter_mut().for_each(unlink_unless_http),
            Block::List { items, .. } => items.iter_mut().flatten().for_each(unlink_unless_http),
            Block::Code(code) => *code = code.replace("  \n", "\n").trim_end().to_owned(),
        }
    }
    blocks
}

fn is_http(url: &str) -> bool {
    url.starts_with("https://") || url.starts_with("http://")
}

fn unlink_unless_http(span: &mut Inline) {
    if matches!(span, Inline::Link { to, .. } if !is_http(to)) {
        *span = Inline::Text(span.text().to_owned());
    }
}

/// Returns a card's text as the source from which a lecturer starts to reword it.
pub fn write(blocks: &[Block]) -> String {
    let line = |spans: &Vec<Inline>| String::from_iter(spans.iter().map(write_span));
    let block = |block: &Block| match block {
        Block::Paragraph(spans) => line(spans),
        Block::List { numbered, items } => {
            let marker = if *numbered { "1." } else { "-" };
            Vec::from_iter(items.iter().map(|item| format!("{marker} {}", line(item)))).join("\n")
        }
        Block::Code(code) => format!("```\n{}\n```", code.trim_end()),
    };
    Vec::from_iter(blocks.iter().map(block)).join("\n\n")
}

fn write_span(span: &Inline) -> String {
    match span {
        Inline::Emphasis(text) => format!("*{text}*"),
        Inline::Strong(text) => format!("**{text}**"),
        Inline::Code(text) => format!("`{text}`"),
        Inline::Link { text, to } if is_http(to) => format!("[{text}]({to})"),
        Inline::Text(text) | Inline::Link { text, .. } => {
            let escape = |it| SYNTAX.contains(it).then_some('\\').into_iter().chain([it]);
            text.chars().flat_map(escape).collect()
        }
    }
}
