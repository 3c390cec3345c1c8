//! Shortens a long function by collapsing the branches that did not run.
use super::LineVm;
use crate::i18n::{Locale, args, keys};
use crate::store::screen::SourceLayout;

/// The number of lines that the pane shows on a laptop. A shorter function stays whole.
const LINES_IN_COLUMN: usize = 22;
/// The same for a pane that shares its height with the tree, a card or a diagram.
const LINES_IN_STACK: usize = 14;
/// The fewest lines that are worth replacing by one.
const MIN_COLLAPSED_LINES: usize = 3;

/// Replaces each stretch of lines that did not run by one line that says so. Also returns the
/// number of replaced lines.
pub(super) fn collapse(
    locale: Locale,
    lines: Vec<LineVm>,
    layout: Option<SourceLayout>,
) -> (Vec<LineVm>, usize) {
    let room = match layout {
        Some(SourceLayout::Columns) | None => LINES_IN_COLUMN,
        Some(_) => LINES_IN_STACK,
    };
    if lines.len() <= room {
        return (lines, 0);
    }
    let is_skipped = |line: &LineVm| line.ran == Some(false) && !line.is_cursor;
    let (mut shown, mut replaced) = (Vec::new(), 0);
    for stretch in lines.chunk_by(|a, b| is_skipped(a) && is_skipped(b)) {
        // The comments at the end explain the line that ran next.
        let is_code = |line: &LineVm| !line.text().is_empty() && !line.text().starts_with("//");
        let count = stretch.iter().rposition(is_code).map_or(0, |last| last + 1);
        if count < MIN_COLLAPSED_LINES {
            shown.extend_from_slice(stretch);
            continue;
        }
        shown.push(LineVm {
            number: stretch[0].number,
            level: stretch[0].level,
            ran: Some(false),
            collapsed: Some(locale.format(keys::SOURCE_COLLAPSED, args![count])),
            ..LineVm::default()
        });
        shown.extend_from_slice(&stretch[count..]);
        replaced += count;
    }
    (shown, replaced)
}
