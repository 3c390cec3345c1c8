//! Recognizes the columns of a second student in a row, who gets no entry.

use super::heading_words::words;

/// Whether `heading` is like *Partner*, or like *Name 2* in a table that also has *Name 1*.
/// Microsoft Forms has *Name* and *Name2* for the same student.
pub(super) fn is_partner_heading(heading: &str, headings: &[String]) -> bool {
    let is_first = |other: &String| number(other) == Some(1) && words(other) == words(heading);
    let is_later = number(heading) > Some(1) && headings.iter().any(is_first);
    is_later || words(heading).split(' ').any(|word| word == "partner")
}

/// Returns the number at the end of a heading.
fn number(heading: &str) -> Option<u32> {
    let text = heading.trim_end_matches(|c: char| c.is_ascii_digit());
    heading[text.len()..].parse().ok()
}
