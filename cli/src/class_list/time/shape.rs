//! Recognizes a cell that might be a time, whether or not it can be read.
//!
//! A wrong yes can cost a warning, but a wrong no can cost a grade. So these tests are generous,
//! and need no word of any language.
use super::{DAY_NUMBERS, DateOrder, Time, decimal, named_month, numbers};
use std::ops::Range;
use unicode_normalization::UnicodeNormalization;

/// The seconds from 1970 to the years of [`DAY_NUMBERS`].
const UNIX_TIMES: Range<f64> = 1.5e9..2.5e9;

pub(in super::super) fn looks_like_time(cell: &str) -> bool {
    let cell = String::from_iter(cell.nfkc());
    if cell.contains('@') || cell.contains("://") {
        return false;
    }
    match decimal(&cell) {
        Some(number) => is_time_as_number(&cell, number),
        None => has_clock(&cell) || has_date(&cell),
    }
}

/// Whether a number counts days, seconds or milliseconds, or is a date such as `20261201`.
fn is_time_as_number(cell: &str, number: f64) -> bool {
    let is_compact_date = || {
        let date = format!("{}-{}-{}", &cell[..4], &cell[4..6], &cell[6..8]);
        cell.starts_with("20") && Time::parse(&date, DateOrder::Ymd).is_some()
    };
    DAY_NUMBERS.contains(&number)
        || [number, number / 1000.0].iter().any(|seconds| UNIX_TIMES.contains(seconds))
        || (matches!(cell.len(), 8 | 12 | 14) && is_compact_date())
}

fn has_clock(cell: &str) -> bool {
    let is_between_digits = |(at, _): (usize, &str)| {
        cell[..at].ends_with(char::is_numeric) && cell[at + 1..].starts_with(char::is_numeric)
    };
    cell.match_indices(':').any(is_between_digits)
}

fn has_date(cell: &str) -> bool {
    let lengths = Vec::from_iter(numbers(cell).iter().map(|number| number.chars().count()));
    let from_first_number = cell.trim_start_matches(|c: char| !c.is_numeric());
    let inner = from_first_number.trim_end_matches(|c: char| !c.is_numeric());
    let has_inner_word = inner.contains(char::is_alphabetic);
    match lengths[..] {
        // `30/11/26`, `2026年12月1日` and `20261201T1305`
        [1 | 2, 1 | 2, 1 | 2 | 4, ..] | [4, 1 | 2, 1 | 2, ..] | [8, 4 | 6, ..] => true,
        // `1 décembre 2026` and `2026. december 1.`, but not the semester `2026/27`
        [1 | 2, 4, ..] => true,
        [4, 1 | 2] => has_inner_word,
        // `12/1`, `12月1日` and `1 déc. 26`, but not `7 / 10`, `CS 1-2` or `5 mins 3 secs`
        [1 | 2, 1 | 2] if has_inner_word => cell.ends_with(inner) || !cell.contains(' '),
        [1 | 2, 1 | 2] => !cell.contains(' ') && cell.starts_with(inner),
        // `1-Dec`
        [1 | 2] => named_month(cell).is_some(),
        _ => false,
    }
}
