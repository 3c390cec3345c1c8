//! The form for the name of a lecture or for the words on a slide.
use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::handlers::filter_map_event;
use crate::components::widgets::props::Props;
use model::action::{Lecture, SlideEdit, TextField};
use model::i18n::keys;
use model::view_model::lecture::form::{FieldVm, FormVm};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Renders the form. Any other action first saves what was typed, so leaving it loses nothing.
#[component]
pub(super) fn TextForm(props: &Props<FormVm>) -> Html {
    let (vm, number) = (&*props.vm, use_node_ref());
    let onsubmit = props.dispatch.reform(|event: SubmitEvent| {
        event.prevent_default();
        Lecture::OpenForm(None).into()
    });
    html! {
        <div class="slide-form">
            <form {onsubmit}>
                { for vm.fields.iter().map(|it| html! { <Field ..props.with_vm(&Rc::new(it.clone())) /> }) }
                if let Some(network) = &vm.network {
                    <label class="setting-switch">
                        <input type="checkbox" data-name="slide-network" checked={network.selected} onclick={on_click(&props.dispatch, network.action.clone())} />
                        <span>{ network.label.clone() }</span>
                    </label>
                }
                <div class="deeds">
                    <button type="submit" class="button" data-name="slide-done">{ props.text(keys::LECTURE_DONE) }</button>
                    if let Some(edit) = &vm.restore {
                        { Button::new("slide-restore", props.text(keys::LECTURE_RESTORE), "", Lecture::Edit(edit.clone())).render(&props.dispatch) }
                    }
                </div>
            </form>
            if let Some((index, label)) = &vm.mover { { mover(props, *index, label, number) } }
        </div>
    }
}

fn mover(props: &Props<FormVm>, index: usize, label: &str, number: NodeRef) -> Html {
    let field = number.clone();
    let onsubmit = filter_map_event(&props.dispatch, move |event: SubmitEvent| {
        event.prevent_default();
        let number = field.cast::<HtmlInputElement>()?.value_as_number() as usize;
        Some(Lecture::Edit(SlideEdit::MoveTo(index, number.checked_sub(1)?)).into())
    });
    html! {
        <form class="slide-form__move" {onsubmit}>
            <label>{ label }<input ref={number} type="number" min="1" required=true data-name="slide-place" /></label>
            <button type="submit" class="button" data-name="slide-place-move">{ props.text(keys::LECTURE_MOVE) }</button>
        </form>
    }
}

/// Renders a field. A `<textarea>` has the same `value` as an `<input>`, so one cast serves both.
#[component]
fn Field(props: &Props<FieldVm>) -> Html {
    let (node, field) = (use_node_ref(), props.vm.field);
    use_effect_with(props.vm.text.clone(), {
        let node = node.clone();
        move |text| {
            // The saved text is trimmed, so it must not replace what is being typed.
            if let Some(input) = node.cast::<HtmlInputElement>()
                && !input.matches(":focus").unwrap_or(false)
            {
                input.set_value(text);
            }
        }
    });
    let oninput = props.dispatch.reform(move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlInputElement>().value();
        Lecture::Type(field, text).into()
    });
    let (name, rows) =
        if field == TextField::Text { ("slide-text", "5") } else { ("slide-note", "2") };
    html! {
        <label>{ props.vm.label.clone() }
            if field == TextField::Heading {
                <input ref={node} data-name="slide-heading" autocomplete="off" {oninput} />
            } else {
                <textarea ref={node} data-name={name} {rows} {oninput} />
            }
            if let Some(warning) = &props.vm.warning { <span class="problem" role="alert">{ warning.clone() }</span> }
        </label>
    }
}
