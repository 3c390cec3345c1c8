//! Splits Markdown into paragraphs, lists and fenced code by CommonMark's rules.
use super::block_starts::{
    CODE_INDENT, Fence, MIN_RUN, Marker, run_length, split_indent, split_marker,
};
use super::inlines::parse_inlines;
use super::{Block, Finding, Unsupported};

/// Parses Markdown that starts at `first_line` of its file.
pub(in crate::lesson) fn parse_blocks(
    source: &str,
    first_line: usize,
    findings: &mut Vec<Finding>,
) -> Vec<Block> {
    let mut parser = Parser {
        blocks: Vec::new(),
        findings,
        line: first_line,
        text: String::new(),
        text_line: None,
        list: None,
    };
    let mut lines = source.lines();
    while let Some(line) = lines.next() {
        match Fence::opened_by(line) {
            Some(fence) => parser.add_code(fence, &mut lines),
            None => parser.add_line(line),
        }
        parser.line += 1;
    }
    parser.finish_text();
    parser.blocks
}

struct Parser<'a> {
    blocks: Vec<Block>,
    findings: &'a mut Vec<Finding>,
    /// The number of the current line.
    line: usize,
    /// The lines of the open paragraph or list item, without their indentation.
    text: String,
    /// The first line of `text`, or `None` if no paragraph or list item is open.
    text_line: Option<usize>,
    /// The latest item of the open list, which is the last block.
    list: Option<Marker>,
}

impl Parser<'_> {
    fn report(&mut self, unsupported: Unsupported) {
        self.findings.push((self.line, unsupported));
    }

    /// Reports a block that CommonMark would put into a list item, or read as indented code.
    fn check_indent(&mut self, indent: usize) {
        if self.list.is_some_and(|item| indent >= item.content_indent) {
            self.report(Unsupported::NestedBlock);
        } else if indent >= CODE_INDENT {
            self.report(Unsupported::IndentedCode);
        }
    }

    /// Adds the code block that `fence` opens, and consumes its lines.
    fn add_code(&mut self, fence: Fence, lines: &mut std::str::Lines<'_>) {
        self.finish_text();
        self.check_indent(fence.indent);
        self.list = None;
        let (first_line, mut code) = (self.line, String::new());
        loop {
            let Some(line) = lines.next() else {
                self.findings.push((first_line, Unsupported::UnclosedFence));
                break;
            };
            self.line += 1;
            if fence.is_closed_by(line) {
                if line.trim_ascii().bytes().any(|it| it != fence.character) {
                    self.report(Unsupported::TextAfterFence);
                }
                break;
            }
            code.push_str(&line[run_length(line, b' ').min(fence.indent)..]);
            code.push('\n');
        }
        self.blocks.push(Block::Code(code));
    }

    /// Adds a line that is outside code blocks.
    fn add_line(&mut self, line: &str) {
        let (indent, mut text) = split_indent(line, 0);
        if text.trim().is_empty() {
            return self.finish_text();
        }
        let is_open = self.text_line.is_some();
        let in_paragraph = is_open && self.list.is_none();
        let item = split_marker(text, indent).filter(|(marker, content)| {
            let interrupts = marker.is_first && !content.is_empty() && indent < CODE_INDENT;
            !is_rule(text) && (interrupts || !in_paragraph)
        });
        // An empty item has no paragraph that an unindented line could continue.
        let is_outside = self.list.is_some_and(|item| indent < item.content_indent);
        if let Some((marker, content)) = item {
            self.start_item(marker, indent);
            if split_marker(content, 0).is_some() || Fence::opened_by(content).is_some() {
                self.report(Unsupported::NestedBlock);
            }
            text = content;
        } else if is_open && !(self.text.is_empty() && is_outside) {
            let underline = text.trim_ascii_end();
            if run_length(text, b'=').max(run_length(text, b'-')) == underline.len() {
                self.report(Unsupported::Block);
            }
            let item = self.list.filter(|_| self.text.is_empty());
            if item.is_some_and(|item| indent >= item.content_indent + CODE_INDENT) {
                self.report(Unsupported::IndentedCode);
            }
            self.text.push('\n');
        } else {
            self.finish_text();
            self.check_indent(indent);
            self.list = None;
            self.text_line = Some(self.line);
        }
        if let Some(unsupported) = unsupported_block(text) {
            self.report(unsupported);
        }
        self.text.push_str(text);
    }

    /// Opens a list item, and a new list unless the item continues the open one.
    fn start_item(&mut self, marker: Marker, indent: usize) {
        self.finish_text();
        self.check_indent(indent);
        if self.list.is_none_or(|it| it.delimiter != marker.delimiter) {
            if !marker.is_first {
                self.report(Unsupported::ListStart);
            }
            self.blocks.push(Block::List {
                numbered: matches!(marker.delimiter, b'.' | b')'),
                items: Vec::new(),
            });
        }
        if marker.has_code {
            self.report(Unsupported::IndentedCode);
        }
        self.list = Some(marker);
        self.text_line = Some(self.line);
    }

    /// Ends the open paragraph or list item, if there is one.
    fn finish_text(&mut self) {
        let Some(line) = self.text_line.take() else {
            return;
        };
        let inlines = parse_inlines(&self.text, line, self.findings);
        self.text.clear();
        match self.blocks.last_mut() {
            Some(Block::List { items, .. }) if self.list.is_some() => items.push(inlines),
            _ => self.blocks.push(Block::Paragraph(inlines)),
        }
    }
}

/// Returns whether the line is a thematic break, such as `---` or `* * *`.
fn is_rule(text: &str) -> bool {
    let mut marks = text.bytes().filter(|byte| !byte.is_ascii_whitespace());
    let first = marks.next().filter(|it| matches!(it, b'-' | b'*' | b'_'));
    marks.clone().count() + 1 >= MIN_RUN && marks.all(|byte| Some(byte) == first)
}

/// Returns the kind of block that `text` starts, if cards do not have that kind.
fn unsupported_block(text: &str) -> Option<Unsupported> {
    let after_hashes = text.as_bytes().get(run_length(text, b'#'));
    match text.as_bytes() {
        [b'>' | b'|', ..] => Some(Unsupported::Block),
        [b'#', ..] if after_hashes.is_none_or(u8::is_ascii_whitespace) => Some(Unsupported::Block),
        _ => is_rule(text).then_some(Unsupported::Block),
    }
}
