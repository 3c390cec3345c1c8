//! Finds out what the state machine makes of each committed request.

use super::History;
use super::copies::Owners;
use super::happening::Happening;
use super::operation::{Effect, Fate, Milestone};
use super::replay::Step;
use cluster::kv::{Command, Kv, Reply};
use raft_core::Entry;

/// A state machine that applies each entry as soon as it is committed. A node's own cannot serve,
/// because its session can forget a reply within the step that produces it.
#[derive(Clone, Default)]
pub(super) struct Effects(Kv);

impl Effects {
    /// Applies the newly committed entries, and records what the first copy of each write does.
    pub(super) fn apply_committed(
        &mut self,
        step: &Step,
        owners: &Owners,
        history: &mut History,
        happenings: &mut Vec<Happening>,
    ) {
        let Some(ledger) = step.lab.cluster().map(|it| it.checker().ledger()) else {
            return;
        };
        while self.0.applied() < ledger.committed() {
            let index = self.0.applied() + 1;
            let Some(entry) = ledger.log_entry(index) else {
                // The run has started from a snapshot, which has no keys.
                self.0 = Kv::starting_after(index);
                continue;
            };
            let (Some(effect), Some(id)) = (self.apply(&entry), owners.of(&entry)) else {
                continue;
            };
            let operation = &mut history.operations[id];
            let is_first_copy = matches!(operation.verdicts.last().map(|it| &it.fate),
                Some(Fate::Committed { entries, .. }) if entries[0].index == index);
            if is_first_copy {
                operation.milestones.push((step.position, Milestone::Effect(effect.clone())));
                happenings.push(Happening::Effect(id, effect));
            }
        }
    }

    fn apply(&mut self, entry: &Entry) -> Option<Effect> {
        let request = Command::decode(entry.data.as_slice());
        let found = match &request {
            Some((_, Command::Cas { key, .. })) => self.0.text(key),
            _ => None,
        };
        self.0.apply(entry);
        let (tag, _) = request?;
        match self.0.reply(tag) {
            None => Some(Effect::OutsideWindow),
            Some((_, Reply::Swapped { swapped: true })) => Some(Effect::Swapped),
            Some((_, Reply::Swapped { swapped: false })) => Some(Effect::NotSwapped(found)),
            Some(_) => None,
        }
    }
}
