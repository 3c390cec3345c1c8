//! The status and the actions of a goal. They are outside the card's text, which scrolls.

use crate::components::widgets::button::{Button, on_click, shortcut_hint};
use model::action::{Action, Study};
use model::view_model::learn::lesson::{GoalVm, ToolVm};
use yew::prelude::*;

/// Renders the status, the actions that the solution uses, and the button for the next hint.
pub(super) fn tools(vm: &GoalVm, dispatch: &Callback<Action>) -> Html {
    let button = |tool: &ToolVm| {
        html! {
            <button key={[tool.name, tool.shortcut].concat()} type="button" class="button" data-name={tool.name} aria-expanded={tool.is_open.map(|is_open| is_open.to_string())}
                onclick={on_click(dispatch, tool.action.clone())}>{ tool.label.clone() }{ shortcut_hint(tool.shortcut) }</button>
        }
    };
    html! {
        <div class="deeds goal-tools">
            if let Some(status) = &vm.status { <p class="goal-state" data-name="goal-state">{ status.clone() }</p> }
            if let Some(note) = &vm.tools.note { <p class="note">{ note.clone() }</p> }
            <>{ for vm.tools.buttons.iter().map(button) }</>
            if let (Some(label), None) = (&vm.hint_label, &vm.done) {
                { Button::new("hint", label.clone(), "", Study::Hint).render(dispatch) }
            }
        </div>
    }
}
