//! The table after crowded logs, which has the values of the four markers for every node.

use crate::bands::MarkerLayout;
use crate::label::{Align, Draft, LabelStyle, LabelVm, Line};
use crate::{Layout, marker_names};

/// The part of a table with two columns that the first one takes, in percent.
const FIRST_COLUMN_PERCENT: i32 = 45;
/// The width of the longest heading.
pub(super) const HEADING_WIDTH: i32 = 70;
const HEADING_STYLES: [LabelStyle; 4] =
    [LabelStyle::Strong, LabelStyle::Strong, LabelStyle::Correct, LabelStyle::Correct];

/// Returns the line of each marker, or `None` if there is no table. `y` returns the centre of a
/// line from its number and the number of lines.
fn lines(layout: &Layout, y: impl Fn(usize, usize) -> i32) -> Option<[Line; 4]> {
    let (table, font) = (layout.geometry.table()?, layout.geometry.font);
    let middle = table.x + table.width * FIRST_COLUMN_PERCENT / 100;
    Some(std::array::from_fn(|at| {
        let (left, right, y) = match layout.geometry.markers {
            MarkerLayout::NarrowTable => (table.x, table.right(), y(at, 4)),
            _ if at < 2 => (table.x, middle, y(at, 2)),
            _ => (middle, table.right(), y(at - 2, 2)),
        };
        Line { left, right, y, font, gap: 0 }
    }))
}

/// Places a node's values, relative to its log. A node that is down lacks some.
pub(super) fn values(layout: &Layout, drafts: [Option<Draft>; 4]) -> Vec<LabelVm> {
    let geometry = layout.geometry;
    let y = |at: usize, count| match count {
        2 => geometry.text_lines::<2>()[at],
        _ => geometry.text_lines::<4>()[at],
    };
    let cells = lines(layout, y).into_iter().flatten().zip(drafts);
    cells
        .filter_map(|(line, draft)| line.pack(&[draft?.at(Align::End, line.right)]).pop())
        .collect()
}

/// Returns the headings, relative to the left edge of the pane.
pub(super) fn headings(layout: &Layout) -> Vec<LabelVm> {
    let (geometry, names) = (layout.geometry, marker_names(layout.context.depth));
    let y = |at: usize, count: usize| geometry.ruler_line((count - 1 - at) as i32);
    let heading = |((line, name), style): ((Line, &&str), LabelStyle)| {
        let (left, right) = (geometry.head_width + line.left, geometry.head_width + line.right);
        // Above the line of the indexes, a heading can be wider than a narrow table.
        let left = left.min(right - HEADING_WIDTH);
        Line { left, right, ..line }.first_fitting(style, &[(*name).to_owned()], Align::End)
    };
    let cells = lines(layout, y).into_iter().flatten().zip(names).zip(HEADING_STYLES);
    cells.filter_map(heading).collect()
}
