//! Finds the branches that did not run, which the pane collapses if it is too short for them.
use super::LineVm;
use crate::i18n::{Locale, args, keys};
use analysis::calls::is_staged;
use analysis::function;
use raft_core::calls::Call;
use std::ops::Range;

/// The fewest lines that are worth replacing by one.
const MIN_COLLAPSED_LINES: usize = 2;

/// Lines that can be replaced by one.
#[derive(Clone, Debug, PartialEq)]
pub struct StretchVm {
    /// The indexes of the lines.
    pub lines: Range<usize>,
    /// The text that says how many lines did not run.
    pub summary: String,
}

/// Returns the stretches in order. A stretch never contains the end of a block that began before
/// it, so the visible braces and `else` lines still match. It ends with the statement or arm that
/// makes it `enough` lines long.
pub(super) fn stretches(
    locale: Locale,
    call: &Call,
    lines: &[LineVm],
    enough: usize,
) -> Vec<StretchVm> {
    // The other stages, and the other cases of `node.run`, are what the reader came to see.
    if is_staged(call.name()) || call.name() == function::node::run {
        return Vec::new();
    }
    let (mut found, mut start) = (Vec::new(), 0);
    while start < lines.len() {
        let count = stretch_length(&lines[start..], enough);
        if count >= MIN_COLLAPSED_LINES {
            let summary = locale.format(keys::SOURCE_COLLAPSED, args![count]);
            found.push(StretchVm { lines: start..start + count, summary });
            start += count;
        } else {
            start += 1;
        }
    }
    found
}

/// Returns the length of the stretch at the start of `lines`.
fn stretch_length(lines: &[LineVm], enough: usize) -> usize {
    let skipped = lines.iter().take_while(|line| line.ran == Some(false) && !line.is_cursor);
    let (mut depth, mut length) = (0_usize, 0);
    for (at, line) in skipped.enumerate() {
        let code = line.code();
        // The comments at the end explain the line that ran next.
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
