//! Parses the content of a paragraph or list item by CommonMark's rules.
//!
//! A `*` or `[` is markup only if a later character closes it. So the text is first scanned into
//! cells, whose roles change as pairs are found, and the cells are then joined into spans.
use super::block_starts::run_length;
use super::emphasis::{Run, pair_runs};
use super::syntax::{autolink, is_allowed_link, is_tag, link_target, literal};
use super::{Finding, Inline, Unsupported};

/// A character with its meaning and its line.
pub(super) struct Cell {
    character: char,
    pub role: Role,
    pub line: usize,
}

/// The meaning of a cell.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Role {
    Text,
    Code,
    /// A delimiter that changes the depth of emphasis by this amount.
    Emphasis(i32),
    /// A delimiter that changes the depth of strong emphasis by this amount.
    Strong(i32),
    /// The start of a link, with the index of its URL.
    LinkStart(usize),
    LinkEnd,
}

/// A `[` that is not closed yet.
struct Bracket {
    cell: usize,
    /// The number of runs before the bracket.
    runs: usize,
    is_image: bool,
}

struct Scanner<'a> {
    text: &'a str,
    line: usize,
    findings: &'a mut Vec<Finding>,
    cells: Vec<Cell>,
    runs: Vec<Run>,
    brackets: Vec<Bracket>,
    urls: Vec<String>,
    /// The lengths of backtick runs that the rest of the text lacks, so none is searched twice.
    unclosed_backticks: Vec<usize>,
}

/// Parses a text that starts at `line` of its file. Its lines must not be indented.
pub(in crate::lesson) fn parse_inlines(
    text: &str,
    line: usize,
    findings: &mut Vec<Finding>,
) -> Vec<Inline> {
    // A list item can start on the line after its marker.
    let line = line + run_length(text, b'\n');
    let text = text.trim_ascii();
    let mut scanner = Scanner {
        text,
        line,
        findings,
        cells: Vec::new(),
        runs: Vec::new(),
        brackets: Vec::new(),
        urls: Vec::new(),
        unclosed_backticks: Vec::new(),
    };
    let mut rest = text;
    while !rest.is_empty() {
        let after = scanner.scan_markup(rest).unwrap_or_else(|| scanner.scan_literal(rest));
        let scanned = &rest.as_bytes()[..rest.len() - after.len()];
        scanner.line += scanned.iter().filter(|&&byte| byte == b'\n').count();
        rest = after;
    }
    pair_runs(&scanner.runs, &mut scanner.cells, scanner.findings);
    join(&scanner.cells, &scanner.urls, scanner.findings)
}

impl<'a> Scanner<'a> {
    fn report(&mut self, unsupported: Unsupported) {
        self.findings.push((self.line, unsupported));
    }

    fn push(&mut self, character: char, role: Role) {
        let line = self.line;
        self.cells.push(Cell { character, role, line });
    }

    fn push_str(&mut self, text: &str, role: Role) {
        for character in text.chars() {
            self.push(if character == '\n' { ' ' } else { character }, role);
        }
    }

    /// Scans one character of text, and returns the text after it.
    fn scan_literal(&mut self, rest: &'a str) -> &'a str {
        let Some(literal) = literal(rest) else {
            return "";
        };
        if literal.is_unknown_entity {
            self.report(Unsupported::Entity);
        }
        self.push(literal.character, Role::Text);
        literal.rest
    }

    /// Scans the markup at the start of `rest`, and returns the text after it. Returns `None` if
    /// the first character is text.
    fn scan_markup(&mut self, rest: &'a str) -> Option<&'a str> {
        let before = self.text[..self.text.len() - rest.len()].chars().next_back();
        let before = before.unwrap_or('\n');
        let first = rest.bytes().next()?;
        match first {
            b'`' => Some(self.scan_code(rest)),
            b'*' | b'_' => {
                let (run, after) = rest.split_at(run_length(rest, first));
                let neighbors = [before, after.chars().next().unwrap_or('\n')];
                self.runs.push(Run::new(first, self.cells.len(), run.len(), neighbors));
                self.push_str(run, Role::Text);
                Some(after)
            }
            b'!' | b'[' => {
                let is_image = first == b'!';
                let after = rest[usize::from(is_image)..].strip_prefix('[')?;
                let (cell, runs) = (self.cells.len(), self.runs.len());
                self.brackets.push(Bracket { cell, runs, is_image });
                self.push_str(&rest[..rest.len() - after.len()], Role::Text);
                Some(after)
            }
            b']' => self.close_link(&rest[1..]),
            b'<' => self.scan_autolink(rest),
            b'\\' => {
                let after = rest[1..].strip_prefix('\n')?;
                self.push('\n', Role::Text);
                Some(after)
            }
            b' ' | b'\t' | b'\n' => {
                let after = rest.trim_ascii_start();
                match &rest.as_bytes()[..rest.len() - after.len()] {
                    [.., b' ', b' ', b'\n'] => self.push('\n', Role::Text),
                    _ => self.push(' ', Role::Text),
                }
                Some(after)
            }
            _ => None,
        }
    }

    /// Scans a code span, or a run of backticks that no run of the same length closes.
    fn scan_code(&mut self, rest: &'a str) -> &'a str {
        let (opener, inside) = rest.split_at(run_length(rest, b'`'));
        if !self.unclosed_backticks.contains(&opener.len()) {
            let mut end = 0;
            while let Some(distance) = inside[end..].find('`') {
                let mut code = &inside[..end + distance];
                end = code.len() + run_length(&inside[code.len()..], b'`');
                if end - code.len() == opener.len() {
                    let is_padded = matches!(code.as_bytes(), [b' ' | b'\n', .., b' ' | b'\n']);
                    if is_padded && !code.trim_ascii().is_empty() {
                        code = &code[1..code.len() - 1];
                    }
                    self.push_str(code, Role::Code);
                    return &inside[end..];
                }
            }
            self.unclosed_backticks.push(opener.len());
        }
        self.push_str(opener, Role::Text);
        inside
    }

    /// Scans `<URL>`. Reports any other tag, which stays text.
    fn scan_autolink(&mut self, rest: &'a str) -> Option<&'a str> {
        let Some((url, after)) = autolink(rest) else {
            if is_tag(&rest[1..]) {
                self.report(Unsupported::Html);
            }
            return None;
        };
        self.push('<', Role::LinkStart(self.urls.len()));
        self.push_str(url, Role::Text);
        self.push('>', Role::LinkEnd);
        self.urls.push(url.to_owned());
        Some(after)
    }

    /// Makes a link from the latest bracket if `rest`, the text after a `]`, starts with a target.
    fn close_link(&mut self, rest: &'a str) -> Option<&'a str> {
        let bracket = self.brackets.pop()?;
        if bracket.cell == 0 && !bracket.is_image && rest.starts_with(':') {
            self.report(Unsupported::LinkDefinition);
        }
        let target = link_target(rest)?;
        if bracket.is_image {
            self.report(Unsupported::Image);
            return None;
        }
        if !is_allowed_link(&target.url) {
            self.report(Unsupported::LinkTarget);
            return None;
        }
        if let Some(unsupported) = target.unsupported {
            self.report(unsupported);
        }
        pair_runs(&self.runs[bracket.runs..], &mut self.cells, self.findings);
        self.runs.truncate(bracket.runs);
        // A link cannot contain a link, so the earlier brackets are text.
        if self.brackets.iter().any(|outer| outer.is_image) {
            self.report(Unsupported::NestedSpan);
        }
        self.brackets.clear();
        self.cells[bracket.cell].role = Role::LinkStart(self.urls.len());
        self.push(']', Role::LinkEnd);
        self.urls.push(target.url);
        Some(target.rest)
    }
}

/// The style in which a cell is shown.
#[derive(Clone, Copy, PartialEq)]
enum Style {
    Text,
    Emphasis,
    Strong,
    Code,
    Link(usize),
}

/// Joins cells of the same style into spans. Spans cannot nest, so a cell with several styles gets
/// the most significant one. Only code inside strong text keeps both.
fn join(cells: &[Cell], urls: &[String], findings: &mut Vec<Finding>) -> Vec<Inline> {
    let mut inlines = Vec::new();
    let (mut emphasis, mut strong, mut link) = (0, 0, None);
    let (mut text, mut text_style, mut in_strong_code) = (String::new(), Style::Text, false);
    let mut finish = |text: &mut String, style| {
        let text = std::mem::take(text);
        inlines.push(match style {
            _ if text.is_empty() => return,
            Style::Text => Inline::Text(text),
            Style::Emphasis => Inline::Emphasis(text),
            Style::Strong => Inline::Strong(text),
            Style::Code => Inline::Code(text),
            Style::Link(url) => Inline::Link { text, to: urls[url].clone() },
        });
    };
    for cell in cells {
        let is_code = cell.role == Role::Code;
        // In strong text, a backtick would be taken for the start of code.
        let is_strong = strong > 0 && cell.character != '`';
        let style = match link {
            Some(url) => Style::Link(url),
            None if is_strong => Style::Strong,
            None if is_code => Style::Code,
            None if emphasis > 0 => Style::Emphasis,
            None => Style::Text,
        };
        let is_strong_code = is_code && style == Style::Strong;
        if in_strong_code && !is_strong_code {
            text.push('`');
        }
        let mut is_nested = false;
        match cell.role {
            Role::Emphasis(change) => emphasis += change,
            Role::Strong(change) => strong += change,
            Role::LinkStart(url) => is_nested = link.replace(url).is_some(),
            Role::LinkEnd => link = None,
            Role::Text | Role::Code => {
                let styles = [emphasis > 0, strong > 0, link.is_some(), is_code && !is_strong_code];
                is_nested =
                    styles.iter().filter(|&&is_on| is_on).count() > 1 || strong > 0 && !is_strong;
                if style != text_style {
                    finish(&mut text, text_style);
                    text_style = style;
                }
                if is_strong_code && !in_strong_code {
                    text.push('`');
                }
                text.push(cell.character);
            }
        }
        in_strong_code = is_strong_code;
        if is_nested {
            findings.push((cell.line, Unsupported::NestedSpan));
        }
    }
    finish(&mut text, text_style);
    inlines
}
