//! Tries out inputs on a copy of the simulator, so that a command of many inputs changes the run
//! only once it is known to work.

use cluster::event::Event;
use cluster::input::Input;
use raft_core::NodeId;
use timeline::lab::Lab;

/// Maximum number of steps that a rehearsal waits for one condition.
pub const MAX_WAIT_STEPS: usize = 4_000;

/// A copy of the simulator, and the inputs that were applied to it.
#[derive(Clone)]
pub struct Rehearsal {
    pub lab: Lab,
    pub inputs: Vec<Input>,
}

impl Rehearsal {
    pub fn new(lab: &Lab) -> Self {
        Rehearsal { lab: lab.clone(), inputs: Vec::new() }
    }

    /// Applies an input and returns its events, or `None` if the simulator rejects it.
    pub fn apply(&mut self, input: Input) -> Option<Vec<Event>> {
        self.lab.check(&input).ok()?;
        let events = self.lab.apply(&input);
        self.inputs.push(input);
        Some(events)
    }

    /// Lets virtual time pass until `is_done` returns true. Returns `None` if that takes more than
    /// [`MAX_WAIT_STEPS`].
    pub fn run_until(&mut self, is_done: &dyn Fn(&Lab) -> bool) -> Option<()> {
        for _ in 0..MAX_WAIT_STEPS {
            if is_done(&self.lab) {
                return Some(());
            }
            self.apply(Input::Next)?;
        }
        None
    }
}

/// Returns whether the leader's `Match` for `follower` has reached the leader's last index.
pub fn has_acknowledged_all(lab: &Lab, follower: NodeId) -> bool {
    let nodes = lab.node_summaries();
    status::leader(&nodes).is_some_and(|leader| status::has_acknowledged(follower, leader))
}
