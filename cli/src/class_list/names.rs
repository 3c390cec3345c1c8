//! Extracts a student's name from the text around a link.
use super::records::{DELIMITERS, first_cell};
use super::time::looks_like_time;

/// Punctuation that can come between a name and a link, in either order.
const SEPARATORS: &str = ",;|:，；、：-–—*_`";

/// Returns the name in the text before a link.
pub(super) fn before_link(text: &str) -> String {
    let text = text.trim_end_matches(['"', '\'']);
    let text = text.rfind("<a href=").map_or(text, |at| &text[..at]);
    let markdown = text.strip_suffix("](").and_then(|it| it.rsplit_once('['));
    let (text, link_text) = markdown.unwrap_or((text, ""));
    let text = text.trim_end_matches(|c| is_separator(c) || "([{<（【「“‘«".contains(c));
    let name = from_cells(text);
    if name.is_empty() { from_cells(link_text) } else { name }
}

/// Returns the name in the text after a link.
pub(super) fn after_link(text: &str) -> String {
    let text = text.strip_prefix(['"', '\'']).unwrap_or(text);
    let text = text.trim_start_matches(|c| is_separator(c) || ")]}>.!?）】」”’»。！".contains(c));
    let text = text.split("</a>").next().unwrap_or_default();
    from_cells(text.trim_end_matches(|c| is_separator(c) || c == '<'))
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || SEPARATORS.contains(c)
}

/// Returns `text` without its quotes, list marker and empty cells. Dates, mail addresses and URLs
/// are dropped too, unless nothing else is left.
pub(super) fn from_cells(text: &str) -> String {
    let text = text.trim_start_matches(['>', ' ']);
    let bullets = ["- ", "* ", "• "].iter();
    let mut rest = bullets.filter_map(|bullet| text.strip_prefix(bullet)).next().unwrap_or(text);
    let (mut name, mut metadata, mut delimiter) = (String::new(), String::new(), "");
    while !rest.is_empty() {
        let (cell, length) = first_cell(rest, &DELIMITERS);
        let is_time_with_words =
            cell.starts_with(char::is_numeric) && cell.contains(':') && looks_like_time(&cell);
        if is_metadata(&cell) || is_time_with_words {
            if metadata.is_empty() || cell.contains('@') {
                metadata = cell;
            }
        } else if !cell.is_empty() {
            name += if name.is_empty() { "" } else { delimiter };
            // An odd quote belongs to a cell that continues with the link.
            let is_open = cell.matches('"').count() % 2 == 1;
            name += cell.strip_prefix('"').filter(|_| is_open).unwrap_or(&cell);
        }
        let mut after = rest[length..].chars();
        after.next();
        let next = after.as_str().trim_start_matches(' ');
        (delimiter, rest) = (&rest[length..rest.len() - next.len()], next);
    }
    single_line(if name.is_empty() { &metadata } else { &name })
}

/// Whether a cell is a date, a time, a mail address or a URL.
pub(super) fn is_metadata(cell: &str) -> bool {
    let is_address = !cell.contains(' ') && (cell.contains("://") || cell.find('@') > Some(0));
    let is_time_word = |word: &str| {
        let is_zone = word.len() <= 4 && word.chars().all(|c| c.is_ascii_uppercase());
        is_zone || word.contains(|c: char| c.is_ascii_digit())
    };
    let is_time = cell.starts_with(|c: char| c.is_ascii_digit())
        && (cell.contains(':') || cell.matches(['/', '-', '.']).count() == 2)
        && cell.split_whitespace().all(is_time_word);
    is_address || is_time
}

/// Replaces each run of white space by one space.
pub(super) fn single_line(text: &str) -> String {
    Vec::from_iter(text.split_whitespace()).join(" ")
}

/// Whether a character is text, rather than a command to a terminal or to the text's direction.
pub(super) fn is_printable(c: char) -> bool {
    !c.is_control() && !matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

pub(super) fn is_chinese(c: char) -> bool {
    matches!(c, '\u{3400}'..='\u{9fff}')
}

/// Joins the parts of a name. A Chinese name starts with the family name and has no space.
pub(super) fn join(first: &str, last: &str) -> String {
    if first.chars().chain(last.chars()).all(is_chinese) {
        format!("{last}{first}")
    } else {
        format!("{first} {last}")
    }
}
