//! Causes and repairs random faults while the run plays. They are ordinary actions, and each
//! follows from the seed, the virtual time and the state of the cluster.

mod choice;
#[cfg(test)]
mod tests;

use super::target::Target;
use crate::store::base::lines::{LineWriter, Lines};
use crate::store::run::player::Player;
use crate::store::run::undo::placed::PlacedInputs;
use cluster::input::{Input, NetworkInput};
use raft_core::NodeId;
use timeline::Timeline;

/// A fault starts or ends at every multiple of this virtual time.
const TURN_MS: u64 = 3_000;

/// The first fault starts with the switch, and so within a turn. It must outlast an election.
const MIN_DURATION_MS: u64 = 2_000;

#[derive(Clone, Default)]
pub(crate) struct RandomFaults {
    pub is_on: bool,
    /// The inputs of the faults.
    pub(in crate::store::run) caused: PlacedInputs,
}

impl RandomFaults {
    /// Returns the virtual time of the latest fault on this branch, and the repairs that it still
    /// needs. A later action on the same part, whether a repair or the user's, takes their place.
    fn open_fault(&self, run: &Timeline) -> Option<(u64, Vec<Input>)> {
        let caused = || self.caused.on_branch(run);
        let last = caused().map(|(at, _)| *at).max()?;
        let is_caused = |position: &usize| caused().any(|(at, _)| at == position);
        let first = (0..=last).rev().take_while(is_caused).last()?;
        let inputs = caused().filter(|(at, _)| *at >= first);
        let count = run.lab().cluster()?.node_count();
        let later = run.inputs().interventions().rev().take_while(|(at, _)| *at > last);
        let changed = Vec::from_iter(later.flat_map(|(_, input)| Target::all_of(input, count)));
        let mut repairs = Vec::from_iter(inputs.flat_map(|(_, input)| choice::repairs(input)));
        repairs
            .retain(|repair| Target::all_of(repair, count).iter().all(|it| !changed.contains(it)));
        let cuts = run.lab().cuts();
        let is_restored = |&(from, to): &(NodeId, NodeId)| {
            repairs.contains(&Input::Network(NetworkInput::Uncut { from, to }))
        };
        // One step restores all links, so that it is told as the end of the partition.
        if !cuts.is_empty() && cuts.iter().all(is_restored) {
            let groups = vec![Vec::from_iter(1..=count)];
            repairs = vec![Input::Network(NetworkInput::Partition { groups })];
        }
        (!repairs.is_empty()).then(|| (run.summary_at(first).at_ms, repairs))
    }

    pub(crate) fn write(&self, lines: &mut LineWriter) {
        lines.flag("random-faults", self.is_on);
        self.caused.write("fault", lines);
    }

    pub(crate) fn read(lines: Lines) -> Self {
        RandomFaults {
            is_on: lines.flag("random-faults"),
            caused: PlacedInputs::read("fault", lines),
        }
    }
}

impl Player<'_> {
    pub(crate) fn toggle_random_faults(&mut self) {
        self.run.random_faults.is_on ^= true;
        self.run.user.is_received = false;
        self.take_turn();
    }

    /// Causes or repairs a fault if the last step has started a turn. Returns whether it has acted.
    /// A fault is repaired even after the switch has been turned off.
    pub(crate) fn act_randomly(&mut self) -> bool {
        let (run, here) = (&self.run.timeline, self.run.position());
        let turn_at = |position| run.summary_at(position).at_ms / TURN_MS;
        if turn_at(here.saturating_sub(1)) < turn_at(here) {
            self.take_turn();
        }
        self.run.position() > here
    }

    fn take_turn(&mut self) {
        let (run, faults) = (&self.run.timeline, &mut self.run.random_faults);
        // Recorded steps have had their faults.
        if run.position() < run.len() {
            return;
        }
        let now_ms = run.lab().now_ms();
        let inputs = match faults.open_fault(run) {
            Some((since_ms, repairs)) if now_ms >= since_ms + MIN_DURATION_MS => repairs,
            None if faults.is_on => {
                let Some(fault) = choice::choose(run.lab(), now_ms / TURN_MS) else { return };
                for (position, input) in (run.position()..).zip(&fault) {
                    faults.caused.add(position, input.clone());
                }
                fault
            }
            _ => return,
        };
        if !self.try_apply_own_inputs(inputs) {
            self.run.random_faults.is_on = false;
            self.pause_here();
        }
    }
}
