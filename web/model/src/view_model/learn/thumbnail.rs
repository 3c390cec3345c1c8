//! Thumbnails of logs.

use diagram::style::{Hue, RoleStyle, hue};

/// One node in a thumbnail.
#[derive(Clone, Debug, PartialEq)]
pub struct ThumbnailRowVm {
    pub role: RoleStyle,
    /// The highest hue among the node's entries.
    pub hue: Hue,
    pub entries: Vec<EntryVm>,
}

/// One entry in a thumbnail.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct EntryVm {
    pub hue: Hue,
    pub persisted: bool,
}

/// Parses the text form of a thumbnail, which `store::thumbnail` writes, such as `*122 o12b x11`.
pub fn parse(rows: &str) -> Vec<ThumbnailRowVm> {
    rows.split(' ').map(parse_row).collect()
}

fn parse_row(text: &str) -> ThumbnailRowVm {
    let mut symbols = text.chars();
    let role = match symbols.next() {
        Some('*') => RoleStyle::Leader,
        Some('?') => RoleStyle::Candidate,
        Some('x') => RoleStyle::Down,
        _ => RoleStyle::Follower,
    };
    let entry = |symbol: char| {
        let (term, persisted) = match symbol {
            // A snapshot has no term.
            '[' => (0, true),
            // Earlier releases stored the last digit of the term.
            '0' => (10, true),
            '`' => (10, false),
            '1'..='9' => (symbol as u8 - b'0', true),
            _ => ((symbol as u8).saturating_sub(b'a') + 1, false),
        };
        EntryVm { hue: hue(term.into()), persisted }
    };
    let entries: Vec<EntryVm> = symbols.map(entry).collect();
    let hue = entries.iter().map(|entry| entry.hue).fold(1, Hue::max);
    ThumbnailRowVm { role, hue, entries }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::{Store, storage::thumbnail};

    #[test]
    fn an_entry_has_the_hue_of_its_term_beyond_term_9() {
        let mut store = Store::fresh();
        let elections = "campaign 1\nrun 400ms\ncampaign 2\nrun 400ms\n".repeat(6);
        store.open_script_text(&format!("cluster nodes=3\n{elections}"));
        let row = parse_row(&thumbnail::rows(store.lab())[0]);
        let hues = Vec::from_iter(row.entries.iter().map(|entry| entry.hue));
        assert_eq!(hues, [1, 2, 3, 4, 5, 6, 7, 8, 1, 2, 3, 4]);
        assert!(parse_row("o0`").entries.iter().all(|entry| entry.hue == 2));
    }
}
