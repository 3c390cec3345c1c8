//! A segmented control, which shows all of its choices at once.

use super::button::on_click;
use model::action::Action;
use model::view_model::labels::Choice;
use yew::prelude::*;

/// Renders a button for each choice. `name` is the `data-name` attribute of the group.
pub(crate) fn segmented_control(
    name: &'static str,
    label: String,
    choices: &[Choice],
    dispatch: &Callback<Action>,
) -> Html {
    html! {
        <div class="segment" role="group" aria-label={label} data-name={name}>
            { for choices.iter().map(|choice| html! {
                <button type="button" aria-pressed={choice.selected.to_string()} onclick={on_click(dispatch, choice.action.clone())}>{ choice.label.clone() }</button>
            }) }
        </div>
    }
}
