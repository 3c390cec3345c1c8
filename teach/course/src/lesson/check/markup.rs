//! Reports the Markdown of a lesson text that is not shown as CommonMark would show it.
use crate::lesson::markdown::{Finding, Unsupported, parse_inlines};
use crate::lesson::{Inline, Problem, Text};
use sorting::SortWithKey;

/// Returns the errors and the warnings for the `findings` in the cards of `text` and for its
/// headings, in line order.
pub(super) fn problems(
    file: &str,
    source: &str,
    text: &Text,
    mut findings: Vec<Finding>,
) -> (Vec<Problem>, Vec<Problem>) {
    let is_title = |line: &str| line.strip_prefix('#').map(str::trim) == Some(&text.title);
    let title_line = source.lines().position(is_title).map_or(0, |at| at + 1);
    let mut headings = vec![(title_line, &text.title)];
    for card in &text.cards {
        headings.push((card.line, &card.title));
        let answers = card.answers.iter();
        headings.extend(answers.filter_map(|it| Some((it.line, it.label.as_ref()?))));
    }
    headings.retain(|(_, heading)| has_markup(heading));
    findings.extend(headings.iter().map(|(line, _)| (*line, Unsupported::MarkupInHeading)));
    findings.sort_with_key(|&(line, unsupported)| (line, unsupported as u8));
    findings.dedup();
    let (mut errors, mut warnings) = (Vec::new(), Vec::new());
    for (line, unsupported) in findings {
        let list = if unsupported.is_error() { &mut errors } else { &mut warnings };
        list.push(Problem::new(file, line, unsupported.message()));
    }
    (errors, warnings)
}

/// Returns whether CommonMark would show a heading differently from how it is typed.
fn has_markup(heading: &str) -> bool {
    let mut findings = Vec::new();
    let inlines = parse_inlines(heading, 0, &mut findings);
    let has_closing_hashes = heading.trim_end_matches('#').ends_with(' ');
    let is_plain = heading.is_empty() || inlines == [Inline::Text(heading.to_owned())];
    has_closing_hashes || !is_plain || !findings.is_empty()
}
