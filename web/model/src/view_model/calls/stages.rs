//! The stages of the Ready loop, which the Calls tab shows while only the application runs.

use crate::action::{Action, Code, Direction};
use crate::i18n::{Key, keys};
use crate::view_model::Scene;
use analysis::calls::StepCalls;
use analysis::origin::{Item, completed_stage};
use inspector::fields::{self, Field, Kind, Status, Value, View};

/// A stage in the list.
#[derive(Clone, Debug, PartialEq)]
pub struct StageRowVm {
    pub name: String,
    /// The text that says whether the stage has run.
    pub status: String,
    /// The CSS class of the ring before the name.
    pub class: &'static str,
    pub is_current: bool,
    /// Opens the stage's line of `serveChannels`. `None` if this Ready skips the stage.
    pub action: Option<Action>,
}

/// Returns a row for each stage of the loop in which the step completed a stage. The list is empty
/// if it completed none.
pub(super) fn rows(scene: Scene, step: &StepCalls) -> Vec<StageRowVm> {
    let completed =
        completed_stage(scene.run.timeline.events()).filter(|_| step.position == scene.position());
    let Some(((node, stage), before)) = completed.zip(step.before.as_ref()) else {
        return Vec::new();
    };
    let [before, after] = [before, scene.lab()].map(|lab| fields::tree(lab, node, View::Etcd));
    let is_next = |field: &&Field| {
        field.kind == Kind::Stage(stage) && field.value == Value::Status(Status::Next)
    };
    // Both storage threads can wait at the same stage, so prefer the thread that the step has
    // advanced.
    let still_waits = |field: &&Field| after.iter().filter(is_next).any(|it| it.path == field.path);
    let Some(current) = before.iter().filter(is_next).min_by_key(still_waits) else {
        return Vec::new();
    };
    let siblings = before.iter().filter(|field| parent(field) == parent(current));
    siblings.filter_map(|field| row(scene, field)).collect()
}

fn parent(field: &Field) -> Option<&str> {
    Some(field.path.rsplit_once('.')?.0)
}

/// Builds a row from a stage's state before the step.
fn row(scene: Scene, field: &Field) -> Option<StageRowVm> {
    let (Kind::Stage(stage), Value::Status(status)) = (field.kind, &field.value) else {
        return None;
    };
    let open = |direction| Some(Code::OpenStage { stage, direction }.into());
    let (key, class, action) = match status {
        Status::Done => (keys::CALLS_STAGE_DONE, "is-done", open(Some(Direction::Previous))),
        Status::Next => (keys::CALLS_STAGE_NOW, "is-done", open(None)),
        Status::Skipped => (keys::CALLS_STAGE_SKIPPED, "is-skipped", None),
        _ => (keys::CALLS_STAGE_PENDING, "is-pending", open(Some(Direction::Next))),
    };
    Some(StageRowVm {
        name: field.name.clone(),
        status: scene.text(key),
        class,
        is_current: *status == Status::Next,
        action,
    })
}

/// Returns the label of the button that opens the call that created the stage's work, such as the
/// `send` that queued a message.
pub(super) fn origin_key(scene: Scene, step: &StepCalls) -> Key {
    let events = scene.run.timeline.events();
    match step.before.as_ref().and_then(|before| Item::first_of_stage(before, events)) {
        Some(Item::Message(..)) => keys::SOURCE_SHOW_SEND,
        Some(Item::Entry(_)) => keys::SOURCE_SHOW_APPEND,
        Some(Item::Committed(_)) => keys::SOURCE_SHOW_COMMIT,
        Some(Item::Snapshot) => keys::SOURCE_SHOW_RESTORE,
        Some(Item::HardState) | None => keys::SOURCE_SHOW_READY,
    }
}
