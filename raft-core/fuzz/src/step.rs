//! Fuzz target that steps arbitrary messages, interleaved with every other call that an application
//! can make. The node must never panic, and its indexes must stay consistent.
#![no_main]

mod act;
mod message;

use act::{Act, Setup};
use arbitrary::Arbitrary;
use libfuzzer_sys::fuzz_target;

/// One fuzz input: a node's options and the calls to make on it.
#[derive(Arbitrary, Debug)]
struct Story {
    setup: Setup,
    acts: Vec<Act>,
}

fuzz_target!(|story: Story| {
    let mut node = story.setup.node();
    for act in story.acts {
        act.perform(&mut node);
        node.check();
    }
});
