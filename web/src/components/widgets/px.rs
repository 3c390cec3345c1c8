//! Helpers for SVG attributes that are given in pixels.
use std::fmt::Display;
use yew::AttrValue;

/// How far below a centre line to put the baseline of small text.
pub(crate) const SMALL_TEXT_BASELINE: i32 = 4;

/// Formats a number as an attribute value.
pub(crate) fn px(number: impl Display) -> AttrValue {
    number.to_string().into()
}

/// Returns the `viewBox` of an SVG whose unit is one pixel. It is scaled down only in print.
pub(crate) fn view_box(width: impl Display, height: impl Display) -> AttrValue {
    format!("0 0 {width} {height}").into()
}
