//! The evidence for a headline, which replaces the marks of earlier steps.
use super::{Content, Found, Interval, Kind, Query, Struck};
use cluster::event::TruncateReason;
use cluster::view::NodeView;
use narration::Matter;
use std::slice;
use std::sync::Arc;

impl Interval<'_> {
    /// Returns the evidence for the subject of `query`, most important first.
    pub(super) fn narrated(self, query: &Query) -> Vec<Found> {
        let told = Interval { since: query.told_at.saturating_sub(1).max(self.since), ..self };
        let mut found = vec![self.stale_read()];
        match query.matter {
            Matter::Election { candidate, term } => {
                found.extend([self.votes_for(candidate, term), told.expiry()]);
                return found.into_iter().flatten().collect();
            }
            Matter::Log(id) => {
                let node = self.node(id).map(slice::from_ref).unwrap_or_default();
                found.extend([told.uncovered(node), told.repairs(node)]);
            }
            _ => {}
        }
        found.push(told.find(Kind::Running));
        if query.entry.is_some() {
            found.push(told.stored());
        }
        found.push(told.confirmations());
        // The election of a partitioned node stays open forever, while a leader carries on.
        if !self.has_connected_leader() {
            found.push(self.open_votes());
        }
        found.into_iter().flatten().collect()
    }

    /// Returns the removed entries of these nodes, apart from those that a snapshot covers.
    fn uncovered(self, nodes: &[NodeView]) -> Option<Found> {
        let mut found = self.struck(nodes)?;
        if let Content::Struck(struck) = &mut found.content {
            struck.iter_mut().for_each(forget_covered_entries);
            struck.retain(|it| !it.removal.entries.is_empty());
        }
        Some(found)
    }
}

fn forget_covered_entries(struck: &mut Struck) {
    if let TruncateReason::Snapshot { index, .. } = struck.removal.reason {
        Arc::make_mut(&mut struck.removal).entries.retain(|entry| entry.index > index);
    }
}
