//! Parses the markup inside a line. It escapes what only looks like markup, such as `2*f` or
//! `log[i](x)`, and leaves the rest to the parser of cards.
use super::{TAB_WIDTH, indent, is_http, run_of};
use course::lesson::{Block, Inline, parse_markdown};

/// Chinese has no spaces, so its emphasis starts inside what looks like a word.
pub(super) const FIRST_CHINESE: char = '\u{2e80}';
/// HTML, SVG and Markdown all collapse ordinary spaces, but keep this one.
const NO_BREAK_SPACE: &str = "\u{a0}";

pub(super) fn read(lines: &[&str]) -> Vec<Inline> {
    let margin = lines.iter().map(|line| indent(line)).min().unwrap_or(0);
    let lines = Vec::from_iter(lines.iter().map(|line| keep_spaces(line, margin)));
    // The result is one paragraph, whatever the lines look like. The period starts it, and is
    // removed again below. No list can interrupt it, because the other lines are indented.
    let source = format!(".{}", protect(&lines.join("  \n    ")));
    let Some(Block::Paragraph(mut spans)) = parse_markdown(&source).into_iter().next() else {
        return Vec::new();
    };
    if let Some(Inline::Text(text)) = spans.first_mut() {
        text.remove(0);
    }
    spans.retain(|span| !span.text().is_empty());
    spans
}

/// Keeps the indentation beyond `margin`, and the width of each gap. A gap ends with an ordinary
/// space, at which the line can wrap.
fn keep_spaces(line: &str, margin: usize) -> String {
    let mut kept = NO_BREAK_SPACE.repeat(indent(line) - margin);
    for character in line.trim().replace('\t', &" ".repeat(TAB_WIDTH)).chars() {
        if character == ' ' && kept.ends_with(' ') {
            kept.insert_str(kept.len() - 1, NO_BREAK_SPACE);
        } else {
            kept.push(character);
        }
    }
    kept
}

fn protect(mut rest: &str) -> String {
    let mut source = String::new();
    // Whether italic and bold text have started.
    let mut open_styles = [false; 2];
    while let Some(first) = rest.chars().next() {
        let token = next_token(first, rest);
        rest = &rest[token.len()..];
        let sides = [source.chars().next_back(), rest.chars().next()].map(|it| it.unwrap_or(' '));
        let is_open = &mut open_styles[usize::from(token.len() > 1)];
        let target = rest.strip_prefix('(').map(|it| it.trim_start_matches(['<', ' ']));
        if first == '*' && is_operator(token, sides, *is_open) {
            source += &token.replace('*', "\\*");
        } else if first == '&' || first == ']' && target.is_some_and(|it| !is_http(it)) {
            source.extend(['\\', first]);
        } else if is_http(token) && !source.ends_with(['<', '[', '\\']) && !source.ends_with("](") {
            source += &format!("<{token}>");
        } else {
            if first == '*' && !sides.iter().all(|it| it.is_whitespace()) {
                *is_open = !*is_open && !sides[1].is_whitespace();
            }
            source += token;
        }
    }
    source
}

/// Returns the escape, the code span, the stars, the URL or else the character that starts `text`.
fn next_token(first: char, text: &str) -> &str {
    match first {
        '\\' if text.as_bytes().get(1).is_some_and(u8::is_ascii_punctuation) => &text[..2],
        '`' => {
            let ticks = run_of('`', text);
            text[ticks.len()..].find(ticks).map_or(ticks, |at| &text[..at + 2 * ticks.len()])
        }
        '*' => run_of('*', text),
        _ if is_http(text) => leading_url(text),
        _ => &text[..first.len_utf8()],
    }
}

/// Leaves out the punctuation of the sentence around the URL.
fn leading_url(text: &str) -> &str {
    let ends = |it: char| {
        it.is_whitespace() || it.is_control() || "<>[]`\"”\\".contains(it) || it >= FIRST_CHINESE
    };
    let word = &text[..text.find(ends).unwrap_or(text.len())];
    let has_parentheses = word.contains('(');
    word.trim_end_matches(|it| ".,;:!?*_'".contains(it) || it == ')' && !has_parentheses)
}

/// Returns whether the stars are part of a formula, as in `n*m` or `2**8` but not `**L**eader`.
fn is_operator(stars: &str, [before, after]: [char; 2], is_open: bool) -> bool {
    let has_operands = (before.is_alphanumeric() || ")]".contains(before))
        && (after.is_alphanumeric() || after == '(');
    let has_digit = before.is_ascii_digit() || after.is_ascii_digit();
    let is_in_word = before.max(after) < FIRST_CHINESE;
    has_operands
        && match (stars, is_open) {
            ("*", false) => is_in_word || has_digit,
            ("*", true) | (_, false) => is_in_word && has_digit,
            (_, true) => false,
        }
}
