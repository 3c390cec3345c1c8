//! The controls of a stage of the Ready loop: running up to it, and crashing after it.
use crate::action::{Action, Time};
use crate::i18n::{args, keys};
use crate::view_model::{Scene, labels};
use cluster::input::{Input, NodeInput};
use cluster::view::{HostStage, NodeView};
use etcd_map::fields::stage_name;

/// The controls of one stage.
#[derive(Clone, Debug, PartialEq)]
pub struct StageVm {
    /// The buttons that run until the stage is complete and that crash the node after it. There are
    /// none if the run accepts no input.
    pub buttons: Option<[StageButtonVm; 2]>,
    /// Whether the process will crash after this stage.
    pub crashes_after: bool,
}

/// A button that has only an icon.
#[derive(Clone, Debug, PartialEq)]
pub struct StageButtonVm {
    /// The `data-name` attribute.
    pub name: String,
    /// The tooltip and accessible name.
    pub label: String,
    pub action: Action,
}

pub(super) fn stage(scene: Scene, view: &NodeView, stage: HostStage) -> StageVm {
    let node = view.id;
    let button = |prefix: &str, key, action| StageButtonVm {
        name: format!("{prefix}-{stage:?}"),
        label: scene.fill(key, args![node = labels::node(node), stage = stage_name(stage)]),
        action,
    };
    let run = Time::RunToStage { node, stage }.into();
    let crash = Input::Node(node, NodeInput::CrashAfter { stage }).into();
    StageVm {
        buttons: scene.accepts_input.then(|| {
            [
                button("stage", keys::NODE_STAGE_RUN, run),
                button("crash-after", keys::NODE_STAGE_CRASH, crash),
            ]
        }),
        crashes_after: view.host.crash_after == Some(stage),
    }
}
