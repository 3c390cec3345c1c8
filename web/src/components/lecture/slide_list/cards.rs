//! The slide list of a lesson.
use super::{move_focus, on_arrow_key};
use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::props::Props;
use model::action::{Addition, Lecture, View};
use model::i18n::keys;
use model::view_model::lecture::cards::{CardListVm, CardRowVm};
use yew::prelude::*;

/// Renders the cards of a lesson, and takes the focus when it opens.
#[component]
pub(crate) fn CardList(props: &Props<CardListVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let list = use_node_ref();
    use_effect_with((), {
        let (list, current) = (list.clone(), vm.current);
        move |()| {
            if let Some(list) = list.cast() {
                move_focus(&list, current, "");
            }
        }
    });
    html! {
        <section ref={list} tabindex="-1" class="panel slide-list" data-name="slide-list" aria-label={props.text(keys::LECTURE_SLIDE_LIST)}>
            <div class="slide-list__head">
                <div><h2>{ vm.name.clone() }</h2></div>
                { Button::new("close", props.text(keys::APP_CLOSE), "Esc", View::Close).render(dispatch) }
            </div>
            <ol class="slide-list__rows scrolls" onkeydown={on_arrow_key}>{ for vm.rows.iter().map(|it| row(props, it)) }</ol>
            <div class="slide-list__foot">
                if let Some(label) = &vm.add_label {
                    { Button::new("add-picked", label.clone(), "", Lecture::Add(Addition::PickedCards)).primary(true).render(dispatch) }
                } else if vm.rows.iter().any(|it| it.is_picked.is_some()) {
                    <p class="note">{ props.text(keys::LECTURE_PICK_HELP) }</p>
                }
            </div>
        </section>
    }
}

fn row(props: &Props<CardListVm>, vm: &CardRowVm) -> Html {
    let (entry, index) = (&vm.entry, vm.entry.number - 1);
    let is_current = index == props.vm.current;
    html! {
        <li class={classes!("slide-row", is_current.then_some("is-current"))} data-slide={entry.number.to_string()}>
            <button type="button" class="slide-row__jump" data-name="slide-jump" aria-current={is_current.then_some("true")}
                aria-disabled={(!vm.may_open).then_some("true")} onclick={on_click(&props.dispatch, Lecture::ShowCard(index))}>
                <span class="slide-number">{ entry.number }</span>{ " " }<span>{ entry.title.clone() }</span>{ " " }
                if entry.is_question { <small>{ props.text(keys::LECTURE_QUESTION) }</small> }
            </button>
            if let Some(checked) = vm.is_picked {
                <input type="checkbox" data-name="card-pick" {checked} aria-label={format!("{}: {}", props.text(keys::LECTURE_PICK), entry.title)}
                    onclick={on_click(&props.dispatch, Lecture::Pick(index))} />
            }
        </li>
    }
}
