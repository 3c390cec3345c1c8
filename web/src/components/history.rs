//! The History tab. It is not a live region, so it does not interrupt a screen reader.

pub(crate) mod chart;

use crate::components::widgets::button::on_click;
use crate::components::widgets::focus::focus_without_scrolling;
use crate::components::widgets::measured::keep_fitted;
use crate::components::widgets::segmented_control::segmented_control;
use crate::components::widgets::size_observer::SizeObserver;
use diagram::style::{Tone, hue_class};
use model::action::{Action, Time};
use model::i18n::{Key, Locale, keys};
use model::view_model::history::{HistoryVm, RecentVm, RequestsRowVm, RowVm};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<HistoryVm>;

/// The selector of the row that the list keeps in view.
const FOLLOWED: &str = ".is-followed";

/// Renders the counts, the switch and the list. The list follows playback, unless the user has
/// scrolled away from the current row or points at the list.
#[component]
pub(crate) fn History(props: &Props) -> Html {
    let (vm, pane) = (&*props.vm, use_node_ref());
    let is_away = use_mut_ref(|| false);
    let followed = vm.rows.iter().rfind(|it| it.is_current).map(|it| it.number);
    let last_request =
        if vm.later.is_none() { vm.requests.last().map(|it| it.first) } else { None };
    use_effect_with((followed, last_request), {
        let (pane, is_away, is_playing) = (pane.clone(), is_away.clone(), vm.is_playing);
        move |_| {
            let Some(pane) = pane.cast::<Element>() else { return };
            let is_in_use = *is_away.borrow() || pane.matches(":hover") == Ok(true);
            if !(is_playing && is_in_use)
                && let Ok(Some(row)) = pane.query_selector(FOLLOWED)
            {
                reveal(&pane, &row);
            }
        }
    });
    use_effect_with((), {
        let (pane, is_away) = (pane.clone(), is_away.clone());
        move |()| {
            let observer = pane.cast().and_then(|pane| follow_on_resize(pane, is_away));
            move || drop(observer)
        }
    });
    let onscroll = move |event: Event| {
        let pane: Element = event.target_unchecked_into();
        let row = pane.query_selector(FOLLOWED).ok().flatten();
        *is_away.borrow_mut() = row.is_none_or(|row| distance(&pane, &row) != 0);
    };
    let tab_stop = followed.or(vm.rows.first().map(|it| it.number));
    html! {
        <>
            <div class="history-head">
                if let Some(vm) = &vm.chart { { chart::buttons(&props.with_vm(vm)) } } else { { tally(&vm.counts, props.locale) } }
                { segmented_control("history-lists", props.text(keys::TAB_HISTORY), &vm.lists, &props.dispatch) }
            </div>
            if let Some(vm) = &vm.chart { { chart::pane(&props.with_vm(vm)) } }
            <div class="history-room" hidden={vm.chart.is_some()}>
                <div ref={pane} class="history-list scrolls" data-name="history-list" {onscroll} tabindex={(!vm.requests.is_empty()).then_some("0")}>
                    { more(props, keys::HISTORY_EARLIER, &vm.earlier) }
                    if !vm.rows.is_empty() {
                        <ol onkeydown={|event| { move_focus(&event); }}>{ for vm.rows.iter().map(|it| row(props, it, Some(it.number) == tab_stop)) }</ol>
                    }
                    if !vm.requests.is_empty() {
                        <table>
                            <thead><tr>{ for [keys::HISTORY_REQUEST, keys::HISTORY_KNOWS, keys::HISTORY_HAPPENED].map(|key| html! { <th scope="col">{ props.text(key) }</th> }) }</tr></thead>
                            <tbody>{ for vm.requests.iter().map(|it| request(props, it, Some(it.first) == last_request)) }</tbody>
                        </table>
                    }
                    { more(props, keys::HISTORY_LATER, &vm.later) }
                    if let Some(note) = &vm.note { <p class="note">{ note.clone() }</p> }
                </div>
            </div>
        </>
    }
}

/// Renders the number of writes with each fate.
pub(super) fn tally(counts: &[(Tone, String)], locale: Locale) -> Html {
    html! {
        <p data-name="fates">
            if !counts.is_empty() { <span>{ locale.get(keys::HISTORY_WRITES).into_owned() }{ " " }</span> }
            { for counts.iter().map(|(tone, text)| html! { <span class={tone.class()}>{ text.clone() }{ " " }</span> }) }
        </p>
    }
}

/// Renders the newest rows that fit as a whole. It never scrolls.
#[component]
pub(super) fn RecentRows(props: &crate::components::widgets::props::Props<RecentVm>) -> Html {
    let (rows, pane) = (&props.vm.rows, use_node_ref());
    use_effect_with(props.vm.rows.clone(), {
        let pane = pane.clone();
        move |_| {
            let watchers = pane.cast().and_then(|pane| keep_fitted(&[pane], hide_older_rows));
            move || drop(watchers)
        }
    });
    let newest = rows.last().map(|it| it.number);
    html! {
        <div ref={pane} class="recent-rows" data-name="recent-rows">
            if !rows.is_empty() {
                <ol>{ for rows.iter().map(|it| row(props, it, Some(it.number) == newest)) }</ol>
            } else if let Some(hint) = &props.vm.hint {
                <p class="note">{ hint.clone() }</p>
            }
        </div>
    }
}

/// Hides the rows that do not fit into `pane`, from the oldest on. The newest always stays.
fn hide_older_rows(pane: &Element) {
    let newest = pane.query_selector("li:last-child").ok().flatten();
    let rows = Vec::from_iter(std::iter::successors(newest, Element::previous_element_sibling));
    for row in &rows {
        let _ = row.remove_attribute("hidden");
    }
    let (mut room, heights) =
        (pane.client_height(), Vec::from_iter(rows.iter().map(Element::client_height)));
    for (age, (row, height)) in rows.iter().zip(heights).enumerate() {
        room -= height;
        if room < 0 && age > 0 {
            let _ = row.set_attribute("hidden", "");
        }
    }
}

fn more(props: &Props, label: Key, action: &Option<Action>) -> Html {
    html! {
        if let Some(action) = action {
            <button type="button" class="history__link is-more" onclick={on_click(&props.dispatch, action.clone())}>{ props.text(label) }</button>
        }
    }
}

/// Only one row is in the tab order, and the arrow keys lead to the others.
fn row<T: PartialEq>(
    props: &crate::components::widgets::props::Props<T>,
    vm: &RowVm,
    is_tab_stop: bool,
) -> Html {
    let class = classes!(
        "history-row",
        vm.tone.class(),
        vm.is_action.then_some("is-action"),
        vm.times.is_some().then_some("is-period"),
        vm.is_later.then_some("is-later"),
        (is_tab_stop && vm.is_current).then_some("is-followed"),
    );
    html! {
        <li key={vm.number}>
            <button type="button" {class} tabindex={if is_tab_stop { "0" } else { "-1" }} aria-current={vm.is_current.then_some("step")}
                onclick={on_click(&props.dispatch, Time::Seek(vm.target))}>
                <span class="history-row__step">{ vm.times.clone().unwrap_or_else(|| vm.position.to_string()) }</span>
                <i class={classes!(vm.hue.map(hue_class), vm.hue.map(|_| "is-term"))} aria-hidden="true">{ vm.symbol.clone() }</i>
                <span class="history-row__text">
                    { vm.text.clone() }
                    if let Some(reason) = &vm.reason { <small>{ reason.clone() }</small> }
                    if vm.is_later { <span class="hidden">{ props.text(keys::HISTORY_IS_LATER) }</span> }
                </span>
            </button>
        </li>
    }
}

fn request(props: &Props, vm: &RequestsRowVm, is_last: bool) -> Html {
    html! {
        <tr key={vm.first} class={classes!(is_last.then_some("is-followed"))}>
            <th scope="row"><b>{ vm.names.clone() }</b>{ " " }{ vm.target.clone() }</th>
            <td>{ vm.knowledge.clone() }</td>
            <td>
                <span class={vm.tone.class()}>{ vm.fate.clone() }{ " " }</span>
                if let Some((position, name)) = &vm.step {
                    <button type="button" class="history__link" onclick={on_click(&props.dispatch, Time::Seek(*position))}>{ name.clone() }</button>
                }
                <small>{ vm.reason.clone() }</small>
            </td>
        </tr>
    }
}

fn move_focus(event: &KeyboardEvent) -> Option<()> {
    let item = event.target_dyn_into::<Element>()?.parent_element()?;
    let next = match event.key().as_str() {
        "ArrowDown" => item.next_element_sibling(),
        "ArrowUp" => item.previous_element_sibling(),
        _ => return None,
    };
    event.prevent_default();
    let button = next?.first_element_child()?;
    focus_without_scrolling(&button);
    reveal(&item.closest(".history-list").ok()??, &button);
    Some(())
}

fn follow_on_resize(pane: Element, is_away: Rc<RefCell<bool>>) -> Option<SizeObserver> {
    let observed = [pane.clone()];
    let follow = move |_| {
        if !*is_away.borrow()
            && let Ok(Some(row)) = pane.query_selector(FOLLOWED)
        {
            reveal(&pane, &row);
        }
    };
    SizeObserver::new(&observed, follow.into())
}

/// Unlike `scrollIntoView`, this never scrolls the page.
fn reveal(pane: &Element, row: &Element) {
    let scroll_by = |pixels: i32| pane.set_scroll_top(pane.scroll_top() + pixels);
    scroll_by(distance(pane, row));
    // A reason must not be in view without the first line of its row.
    let top = pane.get_bounding_client_rect().top();
    let items = std::iter::successors(
        row.closest("li, tr").ok().flatten(),
        Element::previous_element_sibling,
    );
    let offsets = items.map(|it| (it.get_bounding_client_rect().top() - top).round() as i32);
    if pane.scroll_top() > 0
        && let Some(offset) = offsets.take_while(|it| *it >= 0).last()
    {
        scroll_by(offset);
    }
}

/// Returns how far `pane` has to scroll down to show `row`, in CSS pixels.
fn distance(pane: &Element, row: &Element) -> i32 {
    let [pane, row] = [pane, row].map(Element::get_bounding_client_rect);
    let below = (row.bottom() - pane.bottom()).max(0.0);
    below.min(row.top() - pane.top()).round() as i32
}
