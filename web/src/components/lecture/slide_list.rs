//! The slide list of a lecture.
mod cards;
mod form;

pub(crate) use cards::CardList;

use crate::components::widgets::button::{Button, on_click, on_single_click};
use crate::components::widgets::focus::{focus_without_scrolling, reveal_in};
use form::TextForm;
use model::action::{Direction, EditedText, Lecture, SlideEdit, View};
use model::i18n::{Key, keys};
use model::view_model::lecture::list::{RowVm, SlideListVm};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<SlideListVm>;

/// The paths of the icons, in a square of 16 units.
const PENCIL: &str = "M3 13l1-4 7-7 3 3-7 7zM9.5 3.5l3 3";
const ARROW_UP: &str = "M8 14V2M3 7l5-5 5 5";
const ARROW_DOWN: &str = "M8 2v12M3 9l5 5 5-5";
const CROSS: &str = "M3 3l10 10M13 3L3 13";
const BIN: &str = "M2 4h12M6 4V2h4v2M4 4l.5 10h7L12 4";
const CHEVRON: &str = "M6 3l5 5-5 5";

/// Renders the slide list, and takes the focus when it opens.
#[component]
pub(crate) fn SlideList(props: &Props) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let list = use_node_ref();
    // The name of the button that was used last, so that a slide can be moved several times.
    let last_button = use_mut_ref(String::new);
    use_effect_with(vm.focus, {
        let (list, last_button) = (list.clone(), last_button.clone());
        move |(index, _)| {
            if let Some(list) = list.cast() {
                move_focus(&list, *index, &last_button.take());
            }
        }
    });
    let onclick = Callback::from(move |event: MouseEvent| {
        let tool = event.target_unchecked_into::<Element>().closest("[data-name^=slide-move]");
        let name = tool.ok().flatten().and_then(|tool| tool.get_attribute("data-name"));
        last_button.replace(name.unwrap_or_default());
    });
    let button = |name, key, action: Lecture| Button::new(name, props.text(key), "", action);
    let rename = Lecture::OpenForm(Some(EditedText::Name));
    html! {
        <section ref={list} tabindex="-1" class="panel slide-list" data-name="slide-list" aria-label={props.text(keys::LECTURE_SLIDE_LIST)} {onclick}>
            <div class="slide-list__head">
                <div><h2>{ vm.name.clone() }</h2><p class="note" data-name="lecture-status">{ vm.status.clone() }</p></div>
                if vm.can_edit { { tool(props, "lecture-rename", props.text(keys::LECTURE_RENAME), PENCIL, rename) } }
                if vm.can_delete { { tool(props, "lecture-delete", props.text(keys::LECTURE_DELETE), BIN, Lecture::Delete) } }
                { Button::new("close", props.text(keys::APP_CLOSE), "Esc", View::Close).render(dispatch) }
            </div>
            if let Some(form) = &vm.name_form { <TextForm ..props.with_vm(&Rc::new(form.clone())) /> }
            if let Some(open) = &vm.open_current {
                <div class="slide-list__outdated">
                    <p>{ props.text(keys::LECTURE_OUTDATED) }</p>
                    { button("lecture-current", keys::LECTURE_OPEN_CURRENT, open.clone()).render(dispatch) }
                </div>
            }
            if vm.rows.is_empty() { <p class="note slide-list__empty">{ props.text(keys::LECTURE_EMPTY) }</p> }
            <ol class="slide-list__rows scrolls" onkeydown={on_arrow_key}>{ for vm.rows.iter().map(|it| row(props, it)) }</ol>
            if vm.can_edit {
                <div class="slide-list__foot">
                    if vm.can_delete { <p class="note">{ props.text(keys::LECTURE_KEEP_LINK) }</p> }
                    { button("add-title-slide", keys::LECTURE_ADD_TITLE, Lecture::Edit(SlideEdit::AddTitle)).render(dispatch) }
                    { button("new-lecture", keys::LECTURE_NEW, Lecture::New).render(dispatch) }
                    if vm.can_share { { button("lecture-share", keys::LECTURE_SHARE, Lecture::Share).primary(true).render(dispatch) } }
                </div>
            }
        </section>
    }
}

fn row(props: &Props, vm: &RowVm) -> Html {
    let index = vm.index;
    let label = |key: Key| format!("{}: {}", props.text(key), vm.entry.title);
    let edit = |name, key, icon, edit| tool(props, name, label(key), icon, Lecture::Edit(edit));
    let open_form = Lecture::OpenForm(Some(EditedText::Slide(index)));
    let class = classes!(
        "slide-row",
        vm.is_unfolded.map(|_| "is-title"),
        vm.is_current.then_some("is-current"),
        props.vm.can_edit.then_some("has-tools"),
    );
    html! {
        <li key={index} {class} data-slide={vm.entry.number.to_string()}>
            <button type="button" class="slide-row__jump" data-name="slide-jump" aria-current={vm.is_current.then_some("true")} onclick={on_click(&props.dispatch, Lecture::Show(index))}>
                <span class="slide-number">{ vm.entry.number }</span>{ " " }<span>{ vm.entry.title.clone() }</span>{ " " }<small>{ vm.note.clone() }</small>
            </button>
            if props.vm.can_edit {
                <span class="slide-row__tools">
                    { tool(props, "slide-edit", label(keys::LECTURE_EDIT), PENCIL, open_form) }
                    { edit("slide-move-up", keys::LECTURE_MOVE_UP, ARROW_UP, SlideEdit::Move(index, Direction::Previous)) }
                    { edit("slide-move-down", keys::LECTURE_MOVE_DOWN, ARROW_DOWN, SlideEdit::Move(index, Direction::Next)) }
                    { edit("slide-remove", keys::LECTURE_REMOVE, CROSS, SlideEdit::Remove(index)) }
                </span>
            }
            if let Some(is_unfolded) = vm.is_unfolded {
                <button type="button" class="slide-row__fold" data-name="slide-fold" aria-label={label(keys::LECTURE_SECTION)} aria-expanded={is_unfolded.to_string()}
                    onclick={on_click(&props.dispatch, Lecture::Fold(index))}>{ icon(CHEVRON) }</button>
            }
            if let Some(form) = &vm.form { <TextForm ..props.with_vm(&Rc::new(form.clone())) /> }
        </li>
    }
}

fn tool(
    props: &Props,
    name: &'static str,
    label: String,
    path: &'static str,
    action: Lecture,
) -> Html {
    let is_removal = matches!(action, Lecture::Delete | Lecture::Edit(SlideEdit::Remove(_)));
    let onclick = if is_removal {
        on_single_click(&props.dispatch, action)
    } else {
        on_click(&props.dispatch, action)
    };
    html! {
        <button type="button" class="button slide-tool" data-name={name} aria-label={label.clone()} title={label} {onclick}>{ icon(path) }</button>
    }
}

fn icon(path: &'static str) -> Html {
    html! { <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true"><path d={path} /></svg> }
}

/// Focuses the form if there is one, and otherwise the row of the slide at `index`.
fn move_focus(list: &Element, index: usize, button: &str) {
    let find = |css: &str| list.query_selector(css).ok().flatten();
    let in_row = |name: &str| find(&format!("[data-slide='{}'] [data-name='{name}']", index + 1));
    if let Some(first) = find("[data-name=slide-heading]") {
        let _ = first.unchecked_ref::<HtmlElement>().focus();
        first.unchecked_ref::<HtmlInputElement>().select();
        if let Some((rows, form)) = find("ol").zip(find("ol .slide-form")) {
            reveal_in(&rows, &form, 0.0);
        }
        return;
    }
    // A row shows its other buttons only once it has the focus.
    let jump = in_row("slide-jump");
    focus_without_scrolling(jump.as_ref().unwrap_or(list));
    if let Some(button) = in_row(button) {
        focus_without_scrolling(&button);
    }
    if let Some((rows, row)) = find("ol").zip(jump.and_then(|it| it.parent_element())) {
        reveal_in(&rows, &row, f64::from(rows.client_height()) / 4.0);
    }
}

/// Moves the focus to the adjacent row, which saves tabbing through the buttons of each.
fn on_arrow_key(event: KeyboardEvent) {
    let row = event.target_unchecked_into::<Element>().closest("form, li").ok().flatten();
    let next =
        row.filter(|row| row.has_attribute("data-slide")).and_then(|row| match &*event.key() {
            "ArrowDown" => row.next_element_sibling(),
            "ArrowUp" => row.previous_element_sibling(),
            _ => None,
        });
    if let Some(jump) = next.and_then(|row| row.first_element_child()) {
        event.prevent_default();
        let _ = jump.unchecked_into::<HtmlElement>().focus();
    }
}
