//! The *Run to* control of the Calls tab.
use super::labels::{self, Choice};
use crate::action::Time;
use crate::i18n::{Key, args, keys};
use crate::store::playback::Playback;
use crate::store::run_to::Breakpoint;
use crate::view_model::Scene;
use inspector::catalogue::{FUNCTIONS, Group};

/// The content of the control.
#[derive(Clone, Debug, PartialEq)]
pub struct RunToVm {
    pub breakpoint: Breakpoint,
    pub nodes: Vec<Choice>,
    /// The label of the button that searches forwards.
    pub next: String,
    /// The label of the button that searches backwards.
    pub previous: String,
}

/// Builds the control.
pub fn run_to(scene: Scene, playback: &Playback) -> RunToVm {
    let breakpoint = playback.breakpoint(scene.run);
    let choice = |node: Option<u64>| Choice {
        label: node.map_or_else(|| scene.text(keys::RUN_TO_ANY_NODE), labels::node),
        selected: node == breakpoint.node,
        action: Time::SetBreakpoint(Breakpoint { node, ..breakpoint }).into(),
    };
    let ids = scene.lab().nodes().into_iter().map(|node| Some(node.id));
    let label = |key| {
        scene.fill(
            key,
            args![function = playback.breakpoint(scene.run).describe(scene.locale)],
        )
    };
    RunToVm {
        breakpoint,
        nodes: std::iter::once(None).chain(ids).map(choice).collect(),
        next: label(keys::RUN_TO_NEXT),
        previous: label(keys::RUN_TO_PREVIOUS),
    }
}

/// Returns the heading and the function names of each topic.
pub fn function_groups() -> impl Iterator<Item = (Key, Vec<&'static str>)> {
    let groups = FUNCTIONS.chunk_by(|one, next| one.group == next.group);
    groups.map(|functions| {
        let names = functions.iter().map(|function| function.name);
        (heading(functions[0].group), names.collect())
    })
}

fn heading(group: Group) -> Key {
    match group {
        Group::Dispatch => keys::RUN_TO_GROUP_DISPATCH,
        Group::Election => keys::RUN_TO_GROUP_ELECTION,
        Group::Replication => keys::RUN_TO_GROUP_REPLICATION,
        Group::Log => keys::RUN_TO_GROUP_LOG,
        Group::Progress => keys::RUN_TO_GROUP_PROGRESS,
        Group::Snapshot => keys::RUN_TO_GROUP_SNAPSHOT,
        Group::Membership => keys::RUN_TO_GROUP_MEMBERSHIP,
        Group::Read => keys::RUN_TO_GROUP_READ,
        Group::Ready => keys::RUN_TO_GROUP_READY,
        Group::Host => keys::RUN_TO_GROUP_HOST,
    }
}
