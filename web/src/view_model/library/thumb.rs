//! Thumbnails of logs.

use crate::view_model::mark::{Hue, hue};

#[derive(Clone, Debug, PartialEq)]
pub struct RowVm {
    /// `*`, `o`, `x` or `?`.
    pub role: char,
    /// Hue of its last term.
    pub hue: Hue,
    /// For each entry the hue of its term, and whether it is on disk.
    pub entries: Vec<(Hue, bool)>,
}

pub fn parse(rows: &str) -> Vec<RowVm> {
    rows.split(' ').map(row).collect()
}

fn row(text: &str) -> RowVm {
    let mut letters = text.chars();
    let role = letters.next().unwrap_or('o');
    let entry = |letter: char| match letter {
        '[' => (0, true),
        '0'..='9' => (hue(u64::from(letter as u8 - b'0')), true),
        _ => (
            hue(u64::from((letter as u8).saturating_sub(b'a') + 1)),
            false,
        ),
    };
    let entries: Vec<(Hue, bool)> = letters.map(entry).collect();
    let hue = entries.iter().map(|(hue, _)| *hue).fold(1, Hue::max);
    RowVm { role, hue, entries }
}
