//! The form in Share that makes a figure. The preview is in place of the diagram.

use crate::components::share::{Props, export_button, link_warnings, row};
use crate::components::widgets::button::on_click;
use crate::components::widgets::handlers::input_value;
use crate::components::widgets::typed_field::{Target, TypedField};
use model::action::{Action, Export, FigureAction, RangeEnd};
use model::i18n::keys;
use model::view_model::labels::Choice;
use model::view_model::share::figure::{FigureFormVm, RangeEndVm};
use yew::prelude::*;

/// Renders a fold that the store opens, because it also shows the preview.
pub(in crate::components::share) fn fold(props: &Props) -> Html {
    let onclick = props.dispatch.reform(|event: MouseEvent| {
        event.prevent_default();
        FigureAction::ToggleForm.into()
    });
    let form = props.vm.figure_form.as_ref();
    html! {
        <details class="share-fold" open={form.is_some()}>
            <summary data-name="fold-figure" {onclick}>{ props.text(keys::FIGURE_MAKE) }</summary>
            <div>{ for form.map(|vm| fields(props, vm)) }</div>
        </details>
    }
}

fn fields(props: &Props, vm: &FigureFormVm) -> Html {
    let dispatch = &props.dispatch;
    let oninput =
        dispatch.reform(|event: InputEvent| FigureAction::Caption(input_value(&event)).into());
    let checkbox = |name: &'static str, choice: &Choice| {
        html! {
            <label class="setting-switch">
                <input type="checkbox" data-name={name} checked={choice.selected} onclick={on_click(dispatch, choice.action.clone())} />
                <span>{ &choice.label }</span>
            </label>
        }
    };
    html! {
        <>
            { for vm.ends.iter().map(|end| range_end(end, dispatch)) }
            if !vm.nodes.is_empty() {
                <div class="share-field" role="group" aria-label={props.text(keys::FIGURE_NODES)}>
                    <span aria-hidden="true">{ props.text(keys::FIGURE_NODES) }</span>
                    { for vm.nodes.iter().map(|node| checkbox("figure-node", node)) }
                </div>
            }
            <label class="share-field"><span>{ props.text(keys::FIGURE_CAPTION) }</span>
                <input type="text" autocomplete="off" data-name="figure-caption" value={vm.caption.clone()} {oninput} />
            </label>
            if let Some(problem) = &vm.problem { <p class="problem" data-name="figure-problem" role="alert">{ problem }</p> }
            { for vm.link.iter().map(|link| checkbox("figure-link", link)) }
            <div class="deeds">{ export_button(props, "figure-download", keys::FIGURE_DOWNLOAD, Export::Figure) }</div>
            <p class="note" data-name="figure-link-note">{ &vm.link_note }</p>
            { link_warnings(&vm.warnings) }
            <p class="note">{ props.text(keys::FIGURE_HELP) }</p>
            { for props.vm.figure_rows.iter().map(|it| row(it, props)) }
        </>
    }
}

fn range_end(vm: &RangeEndVm, dispatch: &Callback<Action>) -> Html {
    let name = if vm.end == RangeEnd::First { "figure-first" } else { "figure-last" };
    let field = TypedField {
        name: name.to_owned(),
        target: Target::Figure(vm.end),
        value: vm.position.to_string(),
        placeholder: None,
        dispatch: dispatch.clone(),
    };
    let button = |(choice, (suffix, sign)): (&Choice, (&str, &'static str))| {
        html! {
            <button type="button" class="button" data-name={format!("{name}-{suffix}")} aria-label={choice.label.clone()} title={choice.label.clone()}
                onclick={on_click(dispatch, choice.action.clone())}>{ sign }</button>
        }
    };
    html! {
        <div class="slides-field">
            <label><span>{ &vm.label }</span>{ field.render() }</label>
            { for vm.moves.iter().zip([("earlier", "‹"), ("later", "›")]).map(button) }
        </div>
    }
}
