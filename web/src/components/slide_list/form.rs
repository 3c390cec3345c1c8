//! The form for the name of a lecture, the text of a title slide or a caption.
use crate::components::button::Button;
use crate::components::props::Props;
use model::action::{EditedText, Lecture, SlideEdit};
use model::i18n::keys;
use model::view_model::lecture::list::FormVm;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Maximum number of characters in a field. More would not fit on a slide.
const MAX_LENGTH: &str = "300";

/// Renders the form. The fields keep the typed text until it is saved, so the store has no draft.
#[component]
pub(super) fn TextForm(props: &Props<FormVm>) -> Html {
    let vm = &*props.vm;
    let (text, line) = (use_node_ref(), use_node_ref());
    use_effect_with(vm.clone(), {
        let (text, line) = (text.clone(), line.clone());
        move |vm| {
            for (field, value) in [(line, vm.line.as_ref()), (text, Some(&vm.text))] {
                if let Some((field, value)) = field.cast::<HtmlInputElement>().zip(value) {
                    field.set_value(value);
                    field.select();
                }
            }
        }
    });
    let onsubmit = props.dispatch.reform({
        let (target, text, line) = (vm.target, text.clone(), line.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let value = |field: &NodeRef| {
                field.cast().map_or_else(String::new, |it: HtmlInputElement| it.value())
            };
            Lecture::Edit(SlideEdit::Write { target, text: value(&text), line: value(&line) })
                .into()
        }
    });
    let cancel =
        Button::new("slide-cancel", props.text(keys::SLIDES_CANCEL), "", Lecture::OpenForm(None));
    html! {
        <form class="slide-form" {onsubmit}>
            <label>{ vm.label.clone() }
                <input ref={text} data-name="slide-text" autocomplete="off" maxlength={MAX_LENGTH} required={vm.target != EditedText::Name} />
            </label>
            if vm.line.is_some() {
                <label>{ props.text(keys::LECTURE_LINE) }
                    <input ref={line} data-name="slide-line" autocomplete="off" maxlength={MAX_LENGTH} />
                </label>
            }
            <div class="deeds">
                <button type="submit" class="button" data-name="slide-save">{ props.text(keys::LECTURE_SAVE) }</button>
                { cancel.render(&props.dispatch) }
            </div>
        </form>
    }
}
