//! Handlers of DOM events that several components have: pointers, fields, chosen files.
use crate::action::{Action, Hover, Select};
use crate::effects::dropped::{self, PathAndFile};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A handler for events of which only some are an action.
pub fn handler<E>(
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

/// Says what the pointer rests on.
pub fn hover(dispatch: &Callback<Action>, on: Option<Hover>) -> Callback<PointerEvent> {
    dispatch.reform(move |_| Select::Hover(on).into())
}

/// The text of the field in which an event happened.
pub fn value_of(event: &Event) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// For a value that may be refused: returns what was typed, and resets the field to the current value until that changes.
pub fn typed(event: &Event, current: &str) -> String {
    let field: HtmlInputElement = event.target_unchecked_into();
    let typed = field.value();
    field.set_value(current);
    typed
}

/// Emits the files of an `<input type="file">` and clears it, so that the same files can be chosen again.
pub fn chosen(files: &Callback<Vec<PathAndFile>>) -> Callback<Event> {
    let files = files.clone();
    Callback::from(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let chosen = input.files().map(|list| dropped::of_list(&list));
        input.set_value("");
        if let Some(chosen) = chosen.filter(|chosen| !chosen.is_empty()) {
            files.emit(chosen);
        }
    })
}
