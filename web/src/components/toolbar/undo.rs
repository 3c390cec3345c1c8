//! The buttons that take back the last action, and all actions.
use crate::components::widgets::button::on_click;
use crate::components::widgets::props::Props;
use model::action::Run;
use model::i18n::keys;
use model::view_model::toolbar::undo::UndoVm;
use yew::prelude::*;

pub(crate) fn undo(props: &Props<UndoVm>) -> Html {
    let vm = &*props.vm;
    let onclick = vm.title.is_some().then(|| on_click(&props.dispatch, Run::Undo));
    button("undo", "M6 2 2 6l4 4M2 6h8a4 4 0 0 1 0 8H7", vm, onclick)
}

/// Renders *Reset*, given whether it has anything to discard.
pub(crate) fn reset(props: &Props<bool>) -> Html {
    let texts = UndoVm {
        label: props.text(keys::TIME_RESET),
        title: Some(props.text(keys::TIME_RESET_TITLE)),
    };
    let onclick = props.vm.then(|| on_click(&props.dispatch, Run::ReturnToOpening));
    button("reset-embed", "M2 2v4h4M2.5 6a6 6 0 1 1 0 4", &texts, onclick)
}

/// A button without an action is only marked as disabled, so that it keeps the focus after its
/// last click.
fn button(
    name: &'static str,
    icon: &'static str,
    texts: &UndoVm,
    onclick: Option<Callback<MouseEvent>>,
) -> Html {
    let is_disabled = onclick.is_none();
    html! {
        <button type="button" class="button undo" data-name={name} title={texts.title.clone().unwrap_or_else(|| texts.label.clone())} aria-disabled={is_disabled.to_string()} {onclick}>
            <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true"><path class="control__line" d={icon} /></svg>
            <span>{ texts.label.clone() }</span>
        </button>
    }
}
