//! Causes and repairs random faults while the run plays. They are ordinary actions, and each
//! follows from the seed, the virtual time and the state of the cluster.

mod choice;
#[cfg(test)]
mod tests;

use super::fault_target::Target;
use super::player::Player;
use choice::Fault;
use cluster::input::Input;
use timeline::Timeline;

/// A fault starts or ends at every multiple of this virtual time.
const TURN_MS: u64 = 3_000;

/// The first fault starts with the switch, and so within a turn. It must outlast an election.
const MIN_DURATION_MS: u64 = 2_000;

#[derive(Default)]
pub(crate) struct RandomFaults {
    pub is_on: bool,
    /// The faults of all branches, each with the position before it.
    caused: Vec<(usize, Fault)>,
}

impl RandomFaults {
    /// Returns the virtual time of the latest fault on this branch, and the repairs that it still
    /// needs. A later action on the same part, whether a repair or the user's, takes their place.
    fn open_fault(&self, run: &Timeline) -> Option<(u64, Vec<Input>)> {
        let is_recorded =
            |(at, fault): &&(usize, Fault)| run.inputs().get(*at).as_ref() == fault.inputs.first();
        let (at, fault) = self.caused.iter().filter(is_recorded).max_by_key(|(at, _)| *at)?;
        let count = run.lab().cluster()?.node_count();
        let later =
            run.inputs().interventions().rev().take_while(|(it, _)| *it >= at + fault.inputs.len());
        let changed = Vec::from_iter(later.flat_map(|(_, input)| Target::all_of(input, count)));
        let mut repairs = fault.repairs.clone();
        repairs
            .retain(|repair| Target::all_of(repair, count).iter().all(|it| !changed.contains(it)));
        (!repairs.is_empty()).then(|| (run.summary_at(*at).at_ms, repairs))
    }
}

impl Player<'_> {
    pub(super) fn toggle_random_faults(&mut self) {
        self.run.random_faults.is_on ^= true;
        self.take_turn();
    }

    /// Causes or repairs a fault if the last step has started a turn. Returns whether it has acted.
    /// A fault is repaired even after the switch has been turned off.
    pub(super) fn act_randomly(&mut self) -> bool {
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
                faults.caused.push((run.position(), fault.clone()));
                fault.inputs
            }
            _ => return,
        };
        if !self.try_apply_inputs(inputs) {
            self.run.random_faults.is_on = false;
            self.pause_here();
        }
    }
}
