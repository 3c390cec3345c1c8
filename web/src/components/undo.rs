//! The button that takes back the last action.
use super::button::on_click;
use super::props::Props;
use model::action::Run;
use model::view_model::undo::UndoVm;
use yew::prelude::*;

/// Renders the button. It is only marked as disabled, so that it keeps the focus after the last
/// undo.
pub(crate) fn undo(props: &Props<UndoVm>) -> Html {
    let vm = &*props.vm;
    let onclick = vm.title.is_some().then(|| on_click(&props.dispatch, Run::Undo));
    html! {
        <button type="button" class="button undo" data-name="undo" title={vm.title.clone()} aria-disabled={vm.title.is_none().to_string()} {onclick}>
            <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true"><path class="control__line" d="M6 2 2 6l4 4M2 6h8a4 4 0 0 1 0 8H7" /></svg>
            <span>{ vm.label.clone() }</span>
        </button>
    }
}
