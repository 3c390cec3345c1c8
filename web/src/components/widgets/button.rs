//! Buttons with a common style and a hint for their keyboard shortcut.

use super::handlers::filter_map_event;
use model::action::Action;
use yew::prelude::*;

/// Returns a click handler that dispatches `action`.
pub(crate) fn on_click(
    dispatch: &Callback<Action>,
    action: impl Into<Action>,
) -> Callback<MouseEvent> {
    let action = action.into();
    dispatch.reform(move |_: MouseEvent| action.clone())
}

/// Works like [`on_click`], but ignores the second half of a double click, which was meant for
/// whatever was under the pointer before.
pub(crate) fn on_single_click(
    dispatch: &Callback<Action>,
    action: impl Into<Action>,
) -> Callback<MouseEvent> {
    let action = action.into();
    filter_map_event(dispatch, move |event: MouseEvent| {
        (event.detail() < 2).then(|| action.clone())
    })
}

/// A button that dispatches an action.
pub(crate) struct Button {
    /// The `data-name` attribute, by which tests find the button.
    pub name: &'static str,
    pub text: String,
    /// The keyboard shortcut, or empty.
    pub shortcut: &'static str,
    pub action: Action,
    /// Whether this is the primary button. Each screen has one.
    pub is_primary: bool,
}

impl Button {
    pub(crate) fn new(
        name: &'static str,
        text: impl Into<std::borrow::Cow<'static, str>>,
        shortcut: &'static str,
        action: impl Into<Action>,
    ) -> Self {
        Button {
            name,
            text: text.into().into_owned(),
            shortcut,
            action: action.into(),
            is_primary: false,
        }
    }

    /// Sets whether this is the primary button.
    pub(crate) fn primary(self, is_primary: bool) -> Self {
        Button { is_primary, ..self }
    }

    pub(crate) fn render(self, dispatch: &Callback<Action>) -> Html {
        let onclick = on_click(dispatch, self.action);
        html! {
            <button type="button" class={classes!("button", self.is_primary.then_some("go"))} data-name={self.name} {onclick}>
                { self.text }
                { shortcut_hint(self.shortcut) }
            </button>
        }
    }
}

/// Renders a keyboard shortcut, or an arrow if the button leads to another panel or page.
pub(crate) fn shortcut_hint(shortcut: &'static str) -> Html {
    match shortcut {
        "" => html! {},
        "›" | "↗" => html! { <span aria-hidden="true">{ shortcut }</span> },
        _ => html! { <kbd aria-hidden="true">{ shortcut }</kbd> },
    }
}
