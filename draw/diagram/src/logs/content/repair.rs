//! Finds the [`RepairDemand`] of a picture.
use super::fold_boundaries::differences;
use super::needs::widest_command;
use super::picture::Picture;
use crate::demand::boundaries::Boundaries;
use crate::demand::index_set::IndexSet;
use crate::demand::{LogDemand, RepairDemand};
use timeline::journal::RepairScope;

impl RepairDemand {
    pub(super) fn new(picture: &Picture, scope: &RepairScope) -> Self {
        let logs = &scope.logs;
        let last_entry = logs.bounds.iter().map(|(_, last)| *last).max().unwrap_or(0);
        let agreed = logs.stops.iter().copied().min().unwrap_or(0);
        // A difference that the scope has not foreseen moves the columns, rather than being hidden.
        let mut differences = differences(picture);
        differences.retain(|index| *index <= last_entry && !logs.differences.contains(index));
        differences.extend(&logs.differences);
        let mut essential = IndexSet::default();
        essential.add_all(logs.stops.iter().chain(&differences).copied());
        essential.add_all(logs.bounds.iter().map(|(_, last)| *last).filter(|last| *last > agreed));
        essential.add_all([agreed + 1]);
        let mut unsettled = essential.clone();
        unsettled.add_span((agreed, last_entry));
        let differences = differences.iter().map(|index| (*index, *index));
        let boundaries = Boundaries::around(logs.bounds.iter().copied().chain(differences));
        let log = LogDemand {
            last_entry,
            last_column: last_entry + 1,
            compacted: logs.bounds.iter().map(|(first, _)| first - 1).min().unwrap_or(0),
            unsettled,
            essential,
            reserved: boundaries.clone(),
            boundaries,
            widest_command: widest_command(&logs.newest),
            ..LogDemand::default()
        };
        RepairDemand { log, discards: scope.followers.iter().any(|it| it.has_conflict) }
    }
}
