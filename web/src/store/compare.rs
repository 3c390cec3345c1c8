//! Compares the three probe strategies on the same logs, and the current run with another branch.
use super::Store;
use super::selection::current_leader;
use super::setup::Setup;
use cluster::event::{Event, LogEvent, NetworkEvent};
use raft_core::ProbeStrategy;
use timeline::Timeline;
use timeline::lab::Lab;

/// Maximum number of inputs that a strategy gets to repair all logs.
const MAX_REPAIR_INPUTS: usize = 20_000;

/// The cost of repairing the logs with one probe strategy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RepairStats {
    pub probe: ProbeStrategy,
    /// The number of rejections that leaders handled, excluding stale ones.
    pub rejections: u64,
    /// The number of `MsgApp` messages sent.
    pub appends: u64,
    /// Virtual time until all running followers had the leader's log, or `None` if they never did.
    pub ms: Option<u64>,
}

/// The results of comparisons. They are discarded when the run or the branch changes.
#[derive(Clone, Default)]
pub(crate) struct Comparison {
    /// One result per strategy. Empty until the user asks for the comparison.
    pub repairs: Vec<RepairStats>,
    /// The branch that is shown next to the current run.
    pub branch: Option<ComparedBranch>,
}

/// A branch that is shown next to the current run.
#[derive(Clone)]
pub(crate) struct ComparedBranch {
    /// The index among the branches of the current run.
    pub index: usize,
    /// The branch's own timeline, which follows the current position.
    pub timeline: Box<Timeline>,
}

impl Store {
    /// Measures how each probe strategy repairs the logs, each in a separate run from the current
    /// setup, and stores the results. The current run does not move.
    pub(super) fn compare_strategies(&mut self) -> bool {
        self.run.comparison.repairs = ProbeStrategy::ALL
            .into_iter()
            .filter_map(|probe| measure_repair(&self.run.setup, probe))
            .collect();
        true
    }

    /// Shows the branch with this index next to the current run. `None` ends the comparison.
    pub(super) fn compare_branch(&mut self, branch: Option<usize>) -> bool {
        self.run.comparison.branch = branch.and_then(|index| {
            let timeline = Box::new(self.run.timeline.on_branch(index)?);
            Some(ComparedBranch { index, timeline })
        });
        self.sync_comparison();
        true
    }

    /// Moves the compared branch to the current position, simulating further if necessary.
    pub(super) fn sync_comparison(&mut self) {
        let position = self.position();
        if let Some(ComparedBranch { timeline, .. }) = &mut self.run.comparison.branch {
            while timeline.len() < position && timeline.step() {}
            timeline.seek(position);
        }
    }
}

/// Runs `setup` with one probe strategy until the logs match, for at most [`MAX_REPAIR_INPUTS`]
/// inputs. Returns `None` if the run cannot be started.
fn measure_repair(setup: &Setup, probe: ProbeStrategy) -> Option<RepairStats> {
    let mut setup = Setup {
        probe,
        ..setup.clone()
    };
    let mut timeline = setup.start().ok()?;
    let start_ms = timeline.lab().now_ms();
    let mut repair = RepairStats {
        probe,
        rejections: 0,
        appends: 0,
        ms: None,
    };
    for _ in 0..MAX_REPAIR_INPUTS {
        if logs_match(timeline.lab()) {
            repair.ms = Some(timeline.lab().now_ms() - start_ms);
            break;
        }
        if !timeline.step() {
            break;
        }
        for event in timeline.events() {
            match event {
                Event::Log(LogEvent::RejectHandled { stale: false, .. }) => repair.rejections += 1,
                Event::Network(NetworkEvent::Sent { message })
                    if message.kind == raft_core::MessageType::MsgApp =>
                {
                    repair.appends += 1;
                }
                _ => {}
            }
        }
    }
    Some(repair)
}

/// Returns whether there is a leader and its Match for every running node equals its own last
/// index.
fn logs_match(lab: &Lab) -> bool {
    let nodes = lab.nodes();
    let Some(leader) = current_leader(&nodes) else {
        return false;
    };
    let is_up = |id: u64| nodes.iter().any(|node| node.id == id && node.up);
    leader
        .progress
        .iter()
        .filter(|row| is_up(row.follower))
        .all(|row| row.matched == leader.log.last)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Client, Run, Time};
    use cluster::input::{Input, NodeInput};

    #[test]
    fn better_reject_hints_repair_figure_7_with_fewer_rejections() {
        let mut store = Store::with_scenario("figure-7");
        store.reduce(Run::CompareStrategies);
        let repairs = store.run.comparison.repairs;
        assert_eq!(repairs.len(), 3);
        let is_falling = repairs.is_sorted_by(|a, b| a.rejections > b.rejections);
        assert!(is_falling, "{repairs:?}");
        assert!(repairs.iter().all(|repair| repair.ms.is_some()));
    }

    #[test]
    fn a_compared_branch_follows_the_position() {
        let mut store = Store::with_scenario("first-light");
        let fork = store.position();
        store.reduce(Client::ProposeDraft);
        store.repeat(30, Time::Step);
        store.reduce(Time::Seek(fork));
        store.reduce(Input::Node(2, NodeInput::Crash));
        store.reduce(Run::CompareBranch(Some(0)));
        // Step past the recorded end of the compared branch.
        for _ in 0..90 {
            store.reduce(Time::Step);
            let compared = store.run.comparison.branch.as_ref();
            let branch = compared.expect("a branch is being compared");
            assert_eq!(branch.timeline.position(), store.position());
        }
    }
}
