//! The title slide of a lecture, and the counter that every slide has.
use super::slide_text::slide_text;
use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::focus::use_focused_heading;
use crate::components::widgets::measured::keep_fitted;
use crate::components::widgets::props::Props;
use model::action::{Action, Direction, Panel, Study, View};
use model::i18n::{Locale, keys};
use model::view_model::lecture::{EntryVm, SlidePlaceVm, TitleSlideVm};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The sizes of the text in percent, in the order in which they are tried.
const TEXT_SIZES: [u32; 7] = [100, 92, 84, 76, 68, 60, 52];

#[derive(Properties, PartialEq)]
pub(crate) struct TitleSlideProps {
    pub slide: Props<TitleSlideVm>,
    pub place: SlidePlaceVm,
    /// Whether there is a button that exits presentation mode.
    pub can_exit: bool,
}

/// Renders a title slide with the buttons that leave it.
#[component]
pub(crate) fn TitleSlide(props: &TitleSlideProps) -> Html {
    let TitleSlideProps { slide, place, can_exit } = props;
    let heading = use_node_ref();
    use_focused_heading(heading.clone(), place.number);
    let page = use_node_ref();
    use_effect_with((page.clone(), slide.vm.clone()), |(page, _)| {
        let watchers = keep_fitted(page.cast::<Element>().as_slice(), fit);
        move || drop(watchers)
    });
    let button =
        |name, key, shortcut, action: Action| Button::new(name, slide.text(key), shortcut, action);
    let turn = |direction| Study::TurnCard(direction).into();
    html! {
        <section class="title-slide" data-name="title-slide" aria-label={slide.vm.heading.clone()}>
            <div ref={page} class="title-slide__page scrolls" tabindex="0" role="group" aria-label={place.text.clone()}>
                { content(&slide.vm, slide.locale, heading) }
            </div>
            <div class="title-slide__actions">
                if *can_exit {
                    { button("exit-presentation", keys::PRESENT_EXIT, "Esc", View::TogglePresentation.into()).render(&slide.dispatch) }
                }
                { counter(&place.text, slide.locale, &slide.dispatch) }
                if place.number > 1 {
                    { button("card-back", keys::LESSON_BACK, "", turn(Direction::Previous)).render(&slide.dispatch) }
                }
                if !place.is_last {
                    { button("card-next", keys::LESSON_NEXT, "Enter", turn(Direction::Next)).primary(true).render(&slide.dispatch) }
                }
            </div>
        </section>
    }
}

/// Shrinks the text until all of it is in view, because an audience cannot scroll.
fn fit(page: &Element) {
    let style = page.unchecked_ref::<HtmlElement>().style();
    for size in TEXT_SIZES {
        let _ = style.set_property("--fitted-size", &format!("{size}%"));
        if page.scroll_height() <= page.client_height() {
            break;
        }
    }
}

/// Renders the heading, the text and the list of a title slide.
pub(crate) fn content(vm: &TitleSlideVm, locale: Locale, heading: NodeRef) -> Html {
    let entry = |entry: &EntryVm| {
        html! {
            <li>
                <span class="slide-number">{ entry.number }</span><span>{ entry.title.clone() }</span>
                if entry.is_question { <small>{ locale.get(keys::LECTURE_QUESTION).into_owned() }</small> }
            </li>
        }
    };
    html! {
        <>
            <div class="title-slide__text">
                // The key makes a new element, because focusing the same one again is silent.
                <h2 key={vm.heading.clone()} ref={heading} tabindex="-1" data-name="card-title">{ vm.heading.clone() }</h2>
                { slide_text(&vm.text) }
            </div>
            if !vm.entries.is_empty() {
                <ol class="title-slide__entries">
                    { for vm.entries.iter().map(entry) }
                    if let Some(more) = &vm.more { <li><small>{ more.clone() }</small></li> }
                </ol>
            }
        </>
    }
}

/// Renders the number of the current slide as the button that opens the slide list.
pub(crate) fn counter(text: &str, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let name = locale.get(keys::LECTURE_SLIDE_LIST).into_owned();
    html! {
        <button type="button" class="button slide-counter" data-name="slide-counter" aria-label={format!("{text}: {name}")} title={name}
            onclick={on_click(dispatch, View::Open(Panel::SlideList))}>
            <span data-name="lesson-step">{ text.to_owned() }</span><kbd aria-hidden="true">{ "#" }</kbd>
        </button>
    }
}

/// Works like [`counter`] in a lesson, where the button takes no more room than its text.
pub(crate) fn card_counter(text: &str, locale: Locale, dispatch: &Callback<Action>) -> Html {
    html! {
        <button type="button" class="note card-counter" data-name="lesson-step" title={locale.get(keys::LECTURE_SLIDE_LIST).into_owned()}
            onclick={on_click(dispatch, View::Open(Panel::SlideList))}>{ text.to_owned() }</button>
    }
}
