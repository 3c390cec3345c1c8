//! The links from a branch that did not run to an example run in which it does, and the ways back.

use super::LineVm;
use super::lines::BranchVm;
use crate::action::{Action, Code};
use crate::i18n::{args, keys};
use crate::view_model::Scene;
use causes::calls::call_name;
use causes::examples;
use raft_core::calls::Call;

/// Adds a link to the first line of each branch that `call` did not take, if it has an example.
pub(super) fn add_offers(scene: Scene, call: &Call, lines: &mut [LineVm]) {
    let function = call_name(call);
    for (index, branch) in call.branches().enumerate().filter(|(_, branch)| !branch.ran) {
        let number = *branch.lines.start();
        if let Some(line) = lines.iter_mut().find(|line| line.number == number)
            && examples::of_branch(function, index).is_some()
        {
            line.branches.push(BranchVm {
                label: scene.text(keys::SOURCE_EXAMPLE),
                description: scene.fill(keys::SOURCE_EXAMPLE_OF, args![line = number]),
                action: Code::OpenBranch { function, index }.into(),
            });
        }
    }
}

/// Returns the name, the label and the action of each button that leads back from an example.
pub(super) fn ways_back(scene: Scene) -> Vec<(&'static str, String, Action)> {
    let Some(example) = scene.run.origin.example else { return Vec::new() };
    let to_found = example.found_origin.map(|(function, _)| {
        let label = scene.fill(keys::SOURCE_RETURN_TO_FOUND, args![function]);
        ("return-to-found", label, Code::ReturnToFound.into())
    });
    let to_own =
        ("leave-example", scene.text(keys::SOURCE_LEAVE_EXAMPLE), Code::LeaveExample.into());
    to_found.into_iter().chain([to_own]).collect()
}
