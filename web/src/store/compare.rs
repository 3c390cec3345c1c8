//! Comparisons: the three probe strategies on the same logs, and this run with a branch.
use super::Store;
use super::selection::leader_of;
use super::setup::Setup;
use cluster::event::{Event, LogEvent, NetworkEvent};
use raft_core::ProbeStrategy;
use timeline::Timeline;
use timeline::lab::Lab;

/// Upper limit of inputs for a strategy to repair all logs.
const MAX_REPAIR_INPUTS: usize = 20_000;

/// What one strategy needed to repair the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Repair {
    pub probe: ProbeStrategy,
    /// Rejections that leaders received.
    pub rejections: u64,
    pub appends: u64,
    /// Virtual time until all running followers have the leader's log; `None` if that never happened.
    pub ms: Option<u64>,
}

/// Results of comparisons, kept until another run begins.
#[derive(Clone, Default)]
pub struct Comparison {
    /// One for each strategy, once requested.
    pub repairs: Vec<Repair>,
    /// The branch next to this run, and its timeline at the same position.
    pub branch: Option<(usize, Box<Timeline>)>,
}

impl Store {
    /// Plays the opening of this run under every strategy until the logs agree.
    pub(super) fn compare_strategies(&mut self) -> bool {
        self.run.comparison.repairs = ProbeStrategy::ALL
            .into_iter()
            .filter_map(|probe| repair(&self.run.setup, probe))
            .collect();
        true
    }

    /// Shows a branch next to this run, or none.
    pub(super) fn compare_branch(&mut self, branch: Option<usize>) -> bool {
        self.run.comparison.branch = branch.and_then(|number| {
            let timeline = self.run.timeline.on_branch(number)?;
            Some((number, Box::new(timeline)))
        });
        self.sync_comparison();
        true
    }

    /// Moves the branch next to this run to the current position.
    pub(super) fn sync_comparison(&mut self) {
        let position = self.position();
        if let Some((_, branch)) = &mut self.run.comparison.branch {
            while branch.len() < position && branch.step() {}
            branch.seek(position);
        }
    }
}

fn repair(setup: &Setup, probe: ProbeStrategy) -> Option<Repair> {
    let mut setup = Setup {
        probe,
        ..setup.clone()
    };
    let mut timeline = setup.start().ok()?;
    let start_ms = timeline.lab().now_ms();
    let mut repair = Repair {
        probe,
        rejections: 0,
        appends: 0,
        ms: None,
    };
    for _ in 0..MAX_REPAIR_INPUTS {
        if agree(timeline.lab()) {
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

/// Whether the leader knows that all running nodes have its log.
fn agree(lab: &Lab) -> bool {
    let nodes = lab.nodes();
    let Some(leader) = leader_of(&nodes) else {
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
    fn figure_7_needs_fewer_probes_the_more_a_rejection_says() {
        let mut store = Store::showing("figure-7");
        store.reduce(Run::CompareStrategies);
        let repairs = store.run.comparison.repairs;
        assert_eq!(repairs.len(), 3);
        let is_falling = repairs.is_sorted_by(|a, b| a.rejections > b.rejections);
        assert!(is_falling, "{repairs:?}");
        assert!(repairs.iter().all(|repair| repair.ms.is_some()));
    }

    #[test]
    fn a_compared_branch_follows_the_position() {
        let mut store = Store::showing("first-light");
        let fork = store.position();
        store.reduce(Client::ProposeDraft);
        store.repeat(30, Time::Step);
        store.reduce(Time::Seek(fork));
        store.reduce(Input::Node(2, NodeInput::Crash));
        store.reduce(Run::CompareBranch(Some(0)));
        // Longer than the branch was recorded.
        for _ in 0..90 {
            store.reduce(Time::Step);
            let compared = store.run.comparison.branch.as_ref();
            let (_, branch) = compared.expect("it stands beside");
            assert_eq!(branch.position(), store.position());
        }
    }
}
