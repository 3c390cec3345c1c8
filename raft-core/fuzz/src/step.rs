//! Fuzz target that steps arbitrary messages, interleaved with every other call that an application
//! can make. The node must never panic, and its indexes must stay consistent.
#![no_main]

mod action;
mod message;

use action::{Action, Setup};
use arbitrary::Arbitrary;
use libfuzzer_sys::fuzz_target;

/// One fuzz input: a node's options and the calls to make on it.
#[derive(Arbitrary, Debug)]
struct Scenario {
    setup: Setup,
    actions: Vec<Action>,
}

fuzz_target!(|scenario: Scenario| {
    let mut node = scenario.setup.start_node();
    for action in scenario.actions {
        action.perform(&mut node);
        node.check_invariants();
    }
});
