//! The room that a series of pictures shares, so that nothing moves between them.
use super::picture::Picture;
use super::thin::Bystanders;
use crate::context::Context;
use crate::demand::{Demand, Digits, LaneDemand, LogDemand, SideDemand};
use crate::request::Request;

impl Demand {
    /// Returns the room that the lanes of a request need, together with that of the `earlier`
    /// pictures. The series has a side panel only if one of its pictures is about that.
    pub fn of_series(request: &Request, earlier: Option<Demand>) -> Self {
        let mut all = Demand::of_picture(&Picture::new(&Context::new(request), Bystanders::Full));
        all.side.panels.truncate(usize::from(all.side.is_required));
        let Some(earlier) = earlier else { return all };
        for lane in earlier.lanes {
            match all.lanes.iter_mut().find(|it| it.nodes == lane.nodes) {
                Some(own) => own.include(lane),
                None => all.lanes.push(lane),
            }
        }
        all.log.include(&earlier.log);
        all.side.include(earlier.side);
        all.digits.include(earlier.digits);
        all.has_client |= earlier.has_client;
        all
    }
}

impl LaneDemand {
    fn include(&mut self, other: LaneDemand) {
        self.wal_rows = self.wal_rows.max(other.wal_rows);
        self.quoted_width = self.quoted_width.max(other.quoted_width);
        self.label_above |= other.label_above;
        self.starts_side |= other.starts_side;
        self.progress |= other.progress;
        self.track |= other.track;
        self.deleted |= other.deleted;
        self.foot |= other.foot;
    }
}

impl LogDemand {
    fn include(&mut self, other: &LogDemand) {
        self.last_entry = self.last_entry.max(other.last_entry);
        self.last_column = self.last_column.max(other.last_column);
        self.compacted = self.compacted.min(other.compacted);
        self.widest_command = self.widest_command.max(other.widest_command);
        self.unsettled.add_set(&other.unsettled);
        self.essential.add_set(&other.essential);
        self.reserved.include(&other.reserved);
    }
}

impl SideDemand {
    fn include(&mut self, other: SideDemand) {
        if other.panels.first() > self.panels.first() {
            self.panels = other.panels;
        }
        self.count_lines = self.count_lines.max(other.count_lines);
        self.is_required |= other.is_required;
        self.fills_corners |= other.fills_corners;
    }
}

impl Digits {
    fn include(&mut self, other: Digits) {
        self.index = self.index.max(other.index);
        self.first_index = self.first_index.max(other.first_index);
        self.term = self.term.max(other.term);
        self.entry_term = self.entry_term.max(other.entry_term);
    }
}
