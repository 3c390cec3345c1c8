//! The headings of the side columns on the ruler.

use crate::bands::TWO_LINE_RULER;
use crate::label::{Align, LabelStyle, LabelVm, Line};
use crate::style::proportional_width;
use crate::{Extent, Layout};
use std::cmp::Reverse;

/// Returns every text that has one of `first` and one of `second`, longest first.
pub(super) fn joined(first: &[String], separator: &str, second: &[String]) -> Vec<String> {
    /// Any size gives the same order.
    const FONT: i32 = 12;
    let pairs = first.iter().flat_map(|a| second.iter().map(move |b| format!("{a}{separator}{b}")));
    let mut texts = Vec::from_iter(pairs);
    texts.sort_by_cached_key(|text| Reverse(proportional_width(text, FONT)));
    texts
}

/// Returns the heading of a column, on two lines if the ruler is tall enough.
pub(super) fn heading_labels(
    layout: &Layout,
    extent: Extent,
    align: Align,
    two_lines: &[(LabelStyle, Vec<String>); 2],
    one_line: &[String],
) -> Vec<LabelVm> {
    let (height, font) = (layout.geometry.ruler_height, layout.geometry.font);
    let line = |y| Line { left: extent.x, right: extent.right(), y, font, gap: 0 };
    if height < TWO_LINE_RULER {
        return Vec::from_iter(line(height / 2).first_fitting(LabelStyle::Strong, one_line, align));
    }
    let lines = [1, 0].map(|at| layout.geometry.ruler_line(at)).into_iter().zip(two_lines);
    lines.filter_map(|(y, (style, texts))| line(y).first_fitting(*style, texts, align)).collect()
}
