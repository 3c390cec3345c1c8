//! Finds the ranges of lines that did not run. The pane collapses them if the function does not
//! fit.
use super::LineVm;
use crate::i18n::{Locale, args, keys};
use causes::calls::is_staged;
use causes::function;
use raft_core::calls::Call;
use std::ops::Range;

/// The minimum number of lines that are worth replacing with a summary line.
const MIN_COLLAPSED_LINES: usize = 2;

/// Consecutive lines that did not run and can be collapsed into one summary line.
#[derive(Clone, Debug, PartialEq)]
pub struct SkippedRangeVm {
    /// The indexes of the lines.
    pub lines: Range<usize>,
    /// The text that says how many lines did not run.
    pub summary: String,
}

/// Returns the collapsible ranges of `lines`, in order. A range never contains the end of a block
/// that began before the range, so the visible braces and `else` lines still match. A range ends at
/// the latest with the statement or match arm that makes it `enough` lines long.
pub(super) fn ranges(
    locale: Locale,
    call: &Call,
    lines: &[LineVm],
    enough: usize,
) -> Vec<SkippedRangeVm> {
    // Collapse nothing here, because the reader wants to see all stages of the Ready loop and all
    // cases of `node.run`, including those that did not run.
    if is_staged(call.name()) || call.name() == function::node::run {
        return Vec::new();
    }
    let (mut found, mut start) = (Vec::new(), 0);
    while start < lines.len() {
        let count = range_length(&lines[start..], enough);
        if count >= MIN_COLLAPSED_LINES {
            let summary = locale.format(keys::SOURCE_COLLAPSED, args![count]);
            found.push(SkippedRangeVm { lines: start..start + count, summary });
            start += count;
        } else {
            start += 1;
        }
    }
    found
}

/// Returns the number of lines at the start of `lines` that can be collapsed together.
fn range_length(lines: &[LineVm], enough: usize) -> usize {
    let skipped = lines.iter().take_while(|line| line.ran == Some(false) && !line.is_cursor);
    let (mut depth, mut length) = (0_usize, 0);
    for (at, line) in skipped.enumerate() {
        let code = line.code();
        // A range never ends with a comment, because a comment explains the line after it.
        if code.is_empty() || code.starts_with("//") {
            continue;
        }
        for bracket in code.chars() {
            match bracket {
                '{' | '(' | '[' => depth += 1,
                '}' | ')' | ']' if depth == 0 => return length,
                '}' | ')' | ']' => depth -= 1,
                _ => {}
            }
        }
        if depth == 0 {
            length = at + 1;
        }
        if length >= enough {
            break;
        }
    }
    length
}
