//! The forms that export and print slides.
use crate::components::widgets::button::Button;
use crate::components::widgets::segmented_control::segmented_control;
use model::action::{Action, View};
use model::i18n::{Key, Locale, keys};
use model::store::screen::slides::{SlidesAction, Status};
use model::view_model::share::slides::{PartFormVm, PrintFormVm, SlidesFormVm, StepFieldVm};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Renders the form. One button starts and cancels the export, so that it keeps the focus.
pub(crate) fn form(vm: &SlidesFormVm, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let (name, label, action) = match vm.progress {
        Some(_) => ("slides-cancel", keys::SLIDES_CANCEL, SlidesAction::Report(Status::Cancelled)),
        None => ("slides-start", keys::SLIDES_START, SlidesAction::Start),
    };
    html! {
        <>
            <h3>{ locale.get(keys::SLIDES_TITLE).into_owned() }</h3>
            <p class="note">{ vm.help.clone() }</p>
            { for vm.part.iter().map(|part| part_form(part, locale, dispatch)) }
            <div class="slides-start">
                { Button::new(name, locale.get(label), "", View::Slides(action)).render(dispatch) }
                if let Some((percent, text)) = &vm.progress {
                    <label><progress max="100" value={percent.to_string()} />{ text.clone() }</label>
                }
                <p class={classes!("note", vm.progress.is_some().then_some("hidden"))} data-name="slides-status" role="status">{ vm.status.clone() }</p>
            </div>
        </>
    }
}

/// Renders the form that prints a lecture. As above, one button starts and cancels.
pub(super) fn print_form(vm: &PrintFormVm, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let (name, label, action) = if vm.is_running {
        ("print-cancel", keys::SLIDES_CANCEL, SlidesAction::Report(Status::Cancelled))
    } else {
        ("print-lecture", keys::LECTURE_PRINT, SlidesAction::Print)
    };
    let has_answers = vm.has_answers;
    let onchange =
        dispatch.reform(move |_| View::Slides(SlidesAction::Answers(!has_answers)).into());
    html! {
        <div class="slides-start">
            { Button::new(name, locale.get(label), "", View::Slides(action)).primary(true).render(dispatch) }
            <label class="setting-switch">
                <input type="checkbox" data-name="print-answers" checked={has_answers} {onchange} />
                <span>{ locale.get(keys::LECTURE_ANSWERS).into_owned() }</span>
            </label>
            <p class="note" data-name="print-status" role="status">{ vm.status.clone() }</p>
        </div>
    }
}

fn part_form(vm: &PartFormVm, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let field = |name: &'static str, label: Key, field: &StepFieldVm, edit: fn(String) -> _| {
        let edit = dispatch.reform(move |text| View::Slides(edit(text)).into());
        let oninput = edit
            .reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
        let current = vm.current_step;
        let onclick = edit.reform(move |_| current.to_string());
        let (label, use_current) = (locale.get(label), locale.get(keys::SLIDES_CURRENT));
        html! {
            <div class="slides-field">
                <label><span>{ label.to_string() }</span>
                    <input type="text" inputmode="numeric" autocomplete="off" data-name={name} value={field.text.clone()} placeholder={field.default.to_string()} {oninput} />
                </label>
                <button type="button" class="button" data-name={format!("{name}-current")} aria-label={format!("{label}: {use_current}")} {onclick}>{ use_current.to_string() }</button>
            </div>
        }
    };
    html! {
        <>
            { segmented_control("slides-size", locale.get(keys::SLIDES_SIZE).into_owned(), &vm.sizes, dispatch) }
            { field("slides-from", keys::SLIDES_FROM, &vm.from, SlidesAction::From) }
            { field("slides-to", keys::SLIDES_TO, &vm.to, SlidesAction::To) }
        </>
    }
}
