//! A log in the Backoff diagram: its snapshot, and a cell for each column.
use super::Placed;
use crate::content::entries::Entry;
use crate::geometry::Rect;
use crate::logs::layout::arrangement::CellSize;
use crate::logs::marks::cell::{Fate, cell};
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Text, ink};
use crate::marks::symbol::Symbol;
use font::Font;
use i18n::keys;
use what_if::strategies::Terms;

impl Placed<'_> {
    /// Draws a log into a band. A fold is one wide cell if all its entries have the same term.
    pub(super) fn draw_log(&self, canvas: &mut Canvas, log: &Terms, band: Rect, row: usize) {
        let mut snapshot: Option<Rect> = None;
        for (column, &(first, last)) in self.columns.spans.iter().enumerate() {
            let area = self.columns.area(column, band);
            if last == 0 || first > log.last {
                continue;
            }
            if last <= log.compacted {
                let x = snapshot.map_or(area.x, |it| it.x);
                snapshot = Some(Rect { x, width: area.right() - x, ..area });
            } else if let Some(term) = log.at(first).filter(|it| log.at(last) == Some(*it)) {
                let entry = Entry { index: first, term, is_synced: true, ..Entry::default() };
                let group = cell(&entry, area, CellSize::Small, Fate::InLog, false);
                canvas.add(group.hue(self.palette.hue(term)).row(row));
            } else {
                let group = Group::new(Role::Fold, first).row(row);
                canvas.add(group.symbol("fold__dots", Symbol::Dots, area.centre()));
            }
        }
        if let Some(area) = snapshot {
            canvas.add(self.snapshot(area).row(row));
        }
    }

    fn snapshot(&self, area: Rect) -> Group {
        let names = [keys::PICTURE_LOGS_SNAPSHOT_SHORT, keys::PICTURE_VALUE_SNAPSHOT];
        let names = names.map(|key| self.probes.fill(key, &[]));
        let group = Group::new(Role::Snapshot, 0).title(&names[0]).rect("snapshot__box", area, 5);
        let mut texts = names.into_iter().map(|it| Text::centred(it, Font::PLAIN, area.centre()));
        match texts.find(|text| text.area.width < area.width) {
            Some(text) => group.text(ink::SOFT, text),
            None => group,
        }
    }
}
