//! Compares a tree with the one before the last step.
use super::{Change, Field, Kind, Status, Value};
use cluster::event::{Event, NodeEvent};
use cluster::view::HostStage;
use raft_core::NodeId;

/// Sets the [`Change`] of each of a node's `fields`. `before` is the node's tree before the last
/// step, and `events` are the events of that step.
pub fn mark_changes(fields: &mut [Field], before: &[Field], node: NodeId, events: &[Event]) {
    for field in fields.iter_mut() {
        let old = before.iter().find(|old| old.path == field.path);
        field.change = match (field.kind, old) {
            // A stage is marked only if it ran. The other statuses follow from that.
            (Kind::Stage(stage), _) if has_run(field, old, stage, node, events) => {
                field.status(Status::JustRan);
                Change::New
            }
            (Kind::Stage(_), _) => Change::None,
            (_, Some(old)) if (&old.name, &old.value) == (&field.name, &field.value) => {
                Change::None
            }
            (Kind::Variable, Some(old)) if old.kind == Kind::Variable => {
                Change::From(old.value.clone())
            }
            _ => Change::New,
        };
    }
    let changed = fields.iter().filter(|field| field.change != Change::None);
    let exists = |old: &&Field| fields.iter().any(|field| field.path == old.path);
    let removed = before.iter().filter(|old| !exists(old));
    let paths: Vec<String> = changed.chain(removed).map(|row| row.path.clone()).collect();
    for field in fields {
        if field.change == Change::None && paths.iter().any(|path| field.is_ancestor_of(path)) {
            field.change = Change::Inside;
        }
    }
}

/// Returns whether the stage in the row `field` ran in the step that had these events.
fn has_run(
    field: &Field,
    old: Option<&Field>,
    stage: HostStage,
    node: NodeId,
    events: &[Event],
) -> bool {
    let is_done = |event: &Event| {
        matches!(event, Event::Node(NodeEvent::StageDone { node: at, stage: done, .. })
            if (*at, *done) == (node, stage))
    };
    // Both storage threads end with `Respond`, and the event does not name the thread.
    let next = Value::Status(Status::Next);
    let has_moved_on = old.is_some_and(|old| old.value == next) && field.value != next;
    events.iter().any(is_done) && (stage != HostStage::Respond || has_moved_on)
}
