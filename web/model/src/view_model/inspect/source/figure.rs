//! The function in the figure of a call, at one of its lines.

use super::lines::Listing;
use super::{LineVm, ValueVm, collapse, go_link};
use crate::i18n::{Locale, args, keys};
use causes::calls::{FunctionText, Reach, StepCalls, call_name};
use etcd_map::catalogue;

/// The most callers that are named.
const MAX_CALLERS: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub struct CodeVm {
    /// etcd's name for the function.
    pub name: &'static str,
    /// Says that the code is a port, where it runs, and which functions have called it.
    pub origin: String,
    /// The label and the URL of the link to the Go source.
    pub go_link: Option<(String, String)>,
    pub lines: Vec<CodeLineVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CodeLineVm {
    pub indentation: String,
    /// The code, or the number of collapsed lines.
    pub code: String,
    /// The values that the line has had so far.
    pub values: String,
    pub has_run: bool,
    pub is_cursor: bool,
}

/// Returns `None` until the source has been fetched. A function of more than `max_lines` collapses
/// the lines that do not run.
pub(crate) fn code(
    locale: Locale,
    step: &StepCalls,
    reach: Reach,
    max_lines: usize,
) -> Option<CodeVm> {
    let (calls, call) = (&step.calls, &step.calls[reach.call]);
    let listing =
        Listing::new(locale, step, calls.opening(reach.call), FunctionText::for_call(call)?);
    let all = listing.up_to(reach).lines(false);
    // A loop returns to lines above those that have already run.
    let noted = call.notes[..reach.notes].iter().map(|note| note.line);
    let furthest = if reach.has_returned { u32::MAX } else { noted.fold(reach.line, u32::max) };
    let line = |line: &LineVm| CodeLineVm {
        indentation: "  ".repeat(line.level),
        code: line.code(),
        values: Vec::from_iter(line.values.iter().map(ValueVm::full_text)).join(" · "),
        has_run: line.ran == Some(true) && line.number <= furthest,
        is_cursor: line.is_cursor,
    };
    let mut lines = Vec::from_iter(all.iter().map(line));
    if lines.len() > max_lines {
        for range in collapse::ranges(locale, call, &all, usize::MAX).into_iter().rev() {
            let summary = CodeLineVm { code: range.summary, ..lines[range.lines.start].clone() };
            lines.splice(range.lines, [summary]);
        }
    }
    lines.retain(|line| !line.code.is_empty());

    let mut origin = vec![locale.format(keys::FIGURE_PORT, args![node = call.node])];
    let callers = calls.callers(reach.call).map(|at| &calls[at]);
    let callers = callers.filter(|it| !it.function.etcd.is_empty()).take(MAX_CALLERS);
    let path = callers.map(|it| call_name(it).to_owned()).reduce(|inner, it| it + " › " + &inner);
    origin.extend(path.map(|name| locale.format(keys::FIGURE_CALLER, args![name])));
    let name = call_name(call);
    Some(CodeVm {
        name,
        origin: origin.join(" · "),
        go_link: catalogue::find(name).map(go_link),
        lines,
    })
}
