//! DOM event handlers that several components share.
use crate::effects::dropped::{self, DroppedFile};
use model::action::{Action, Hover, Select};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Returns a handler that dispatches the result of `action`, or ignores the event if that is
/// `None`.
pub(crate) fn filter_map_event<E>(
    dispatch: &Callback<Action>,
    action: impl Fn(E) -> Option<Action> + 'static,
) -> Callback<E> {
    let dispatch = dispatch.clone();
    Callback::from(move |event| {
        if let Some(action) = action(event) {
            dispatch.emit(action);
        }
    })
}

/// Returns a handler that reports `target` as hovered. `None` clears the hover.
pub(crate) fn on_hover(
    dispatch: &Callback<Action>,
    target: Option<Hover>,
) -> Callback<PointerEvent> {
    dispatch.reform(move |_| Select::Hover(target).into())
}

/// Returns the value of the input field that an event targets.
pub(crate) fn input_value(event: &Event) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// Returns a handler that emits the files of an `<input type="file">`. It clears the input, so that
/// the same files can be picked again.
pub(crate) fn on_files_picked(files: &Callback<Vec<DroppedFile>>) -> Callback<Event> {
    let files = files.clone();
    Callback::from(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let picked = input.files().map(|list| dropped::from_file_list(&list));
        input.set_value("");
        if let Some(picked) = picked {
            files.emit(picked);
        }
    })
}

/// Returns a handler that dispatches `action` on Enter or Space, for an element with the role of a
/// button.
pub(crate) fn on_activation_key(
    dispatch: &Callback<Action>,
    action: Action,
) -> Callback<KeyboardEvent> {
    filter_map_event(dispatch, move |event: KeyboardEvent| {
        matches!(&*event.key(), "Enter" | " ").then(|| {
            event.prevent_default();
            event.stop_propagation();
            action.clone()
        })
    })
}
