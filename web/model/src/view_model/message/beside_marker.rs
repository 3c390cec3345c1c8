//! The actions that appear beside the marker of the selected message.
use super::actions;
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::view_model::labels;
use crate::view_model::node::ActionVm;
use diagram::{DiagramVm, Role};

/// The Message tab has the other actions.
const ACTION_COUNT: usize = 3;
/// The height of the buttons with their margin, in CSS pixels.
const HEIGHT: i32 = 40;

#[derive(Clone, Debug, PartialEq)]
pub struct MarkerActionsVm {
    /// The accessible name of the group.
    pub label: String,
    /// The distances from the left and from the top of the logs, in CSS pixels.
    pub left: i32,
    pub top: i32,
    pub actions: Vec<ActionVm>,
}

/// Builds the actions. Returns `None` during playback, or if no selected message has a marker.
pub fn marker_actions(store: &Store, logs: &DiagramVm) -> Option<MarkerActionsVm> {
    let (scene, id) = (store.scene(), store.selection.message?);
    if !scene.accepts_input || store.playback.playing {
        return None;
    }
    let message = scene.lab().messages().into_iter().find(|it| it.id.0 == id)?;
    let marker = logs.messages.messages.iter().find(|it| it.id == id)?.area();
    let pixels = |length: i32| logs.scale.hundredths(length) / 100;
    let mut top = pixels(marker.centre().y) - HEIGHT / 2;
    // The message's label shows the result of an action, so it has to stay in view.
    let label = logs.overlay.groups.iter().find(|it| it.role == Role::MessageLabel);
    if let Some(label) = label.and_then(|it| it.texts().next())
        && top < pixels(label.area.bottom())
        && pixels(label.area.y) < top + HEIGHT
    {
        top = pixels(label.area.bottom() + 2);
    }
    let mut actions = actions(scene, &store.selection, &message);
    actions.truncate(ACTION_COUNT);
    let label = labels::message_label(scene.locale, scene.depth, &message);
    Some(MarkerActionsVm {
        label: scene.fill(keys::MESSAGES_ACTIONS, args![label]),
        left: pixels(marker.right() + 4),
        top: pixels(logs.ruler.height) + top.min(pixels(logs.overlay.height) - HEIGHT).max(0),
        actions,
    })
}
