//! The search field with its list of results.

use super::calls::{host_tag, use_id_prefix};
use super::load_texts::LoadTexts;
use crate::components::widgets::button::on_click;
use crate::components::widgets::focus::{focus_without_scrolling, reveal_in};
use crate::components::widgets::handlers::{filter_map_event, input_value};
use crate::components::widgets::props::Props;
use model::action::{Code, Table};
use model::i18n::keys;
use model::view_model::inspect::search::{NameVm, ResultVm, SearchVm};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// Renders the search. It is open while its field has the focus.
#[component]
pub(crate) fn Search(props: &Props<SearchVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let (field, id) = (use_node_ref(), use_id_prefix());
    use_effect_with(vm.is_open, {
        let field = field.clone();
        move |is_open| sync_focus(&field, *is_open).unwrap_or_default()
    });
    use_effect_with(vm.submitted.clone(), {
        let dispatch = dispatch.clone();
        move |submitted| {
            if let Some(open) = submitted {
                // An example is fetched first, which can take a while or fail.
                dispatch.emit(Code::CloseSearch.into());
                dispatch.emit(open.clone());
            }
        }
    });
    let list = use_node_ref();
    use_effect({
        let list = list.clone();
        move || reveal_selected(&list).unwrap_or_default()
    });
    let onkeydown = filter_map_event(dispatch, {
        let vm = props.vm.clone();
        move |event: KeyboardEvent| {
            let action = match event.key().as_str() {
                _ if event.is_composing() => return None,
                "ArrowUp" => vm.previous.clone(),
                "ArrowDown" => vm.next.clone(),
                "Enter" => Some(Code::SubmitSearch.into()),
                "Escape" => Some(Code::CloseSearch.into()),
                _ => return None,
            };
            event.prevent_default();
            action
        }
    });
    let is_open = vm.is_open;
    let onfocus = filter_map_event(dispatch, move |_: FocusEvent| {
        (!is_open).then(|| Code::Search(None).into())
    });
    let label = props.text(keys::SEARCH_LABEL);
    html! {
        <div class={classes!("search", is_open.then_some("is-open"))}>
            <LoadTexts table={Table::Names} locale={props.locale} dispatch={dispatch.clone()} />
            <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true"><circle cx="7" cy="7" r="4.8" /><path d="M10.6 10.6l3.9 3.9" /></svg>
            <input ref={field} type="text" role="combobox" data-name="search" value={vm.query.clone()} placeholder={label.clone()} aria-label={label.clone()}
                autocomplete="off" autocapitalize="off" spellcheck="false" aria-autocomplete="list" aria-expanded={is_open.to_string()}
                aria-controls={is_open.then(|| id.clone())} aria-activedescendant={vm.choose.is_some().then(|| format!("{id}-selected"))}
                oninput={dispatch.reform(|event: InputEvent| Code::Search(Some(input_value(&event))).into())}
                onblur={dispatch.reform(|_| Code::CloseSearch.into())} {onfocus} {onkeydown} />
            <kbd aria-hidden="true">{ "/" }</kbd>
            if is_open {
                // Pressing the mouse button would move the focus, which closes the list.
                <div class="search__results" data-name="search-results" onmousedown={|event: MouseEvent| event.prevent_default()}>
                    if let Some(note) = &vm.note { <p class="note" role="status">{ note.clone() }</p> }
                    <div ref={list} id={id.clone()} role="listbox" aria-label={label}>{ for vm.names.iter().map(|it| name(props, it, &id)) }</div>
                </div>
            }
        </div>
    }
}

/// Moves the focus into the field when the search opens, and on to the source when it closes.
fn sync_focus(field: &NodeRef, is_open: bool) -> Option<()> {
    let field: HtmlInputElement = field.cast()?;
    if is_open {
        focus_without_scrolling(&field);
        field.select();
    } else if field.matches(":focus").ok()? {
        let app = field.closest(".raftglass").ok()??;
        focus_without_scrolling(&app.query_selector(".source__lines").ok()??);
    }
    Some(())
}

/// Scrolls to the selected result. The browser does not, because the focus stays in the field.
fn reveal_selected(list: &NodeRef) -> Option<()> {
    let list: Element = list.cast()?;
    let selected = list.query_selector("[aria-selected=true]").ok()??;
    reveal_in(&list, &selected, 0.0);
    Some(())
}

fn name(props: &Props<SearchVm>, vm: &NameVm, id: &str) -> Html {
    let [before, matched, after] = vm.alias.clone();
    let head = html! {
        <>
            <b>{ vm.name }</b>
            if vm.is_host { { host_tag(props.locale) } }
            <span class="search__text">{ before }<u>{ matched }</u>{ after }</span>
            <span class="search__count">{ vm.count.clone() }</span>
        </>
    };
    if vm.rows.is_empty() {
        return html! { <div class="search__row search__name" role="option" aria-selected="false" onclick={on_click(&props.dispatch, vm.action.clone())}>{ head }</div> };
    }
    let row = |row: &ResultVm| {
        html! {
            <div id={row.is_selected.then(|| format!("{id}-selected"))} class={classes!("search__row", row.place.is_none().then_some("is-offer"))} role="option"
                aria-selected={row.is_selected.to_string()} onclick={on_click(&props.dispatch, row.action.clone())}>
                if let Some((time, node)) = &row.place { <time>{ time.clone() }</time><b>{ node.clone() }</b> }
                <span class="search__text">{ row.text.clone() }</span>
                if let Some(result) = &row.result { <span class="search__result">{ format!("→ {result}") }</span> }
                if row.place.is_none() { <span class="search__count" aria-hidden="true">{ "›" }</span> }
            </div>
        }
    };
    let omitted = |text: &Option<String>| html! { if let Some(text) = text { <div class="search__omitted" aria-hidden="true">{ text.clone() }</div> } };
    let (hits, offers) = vm.rows.split_at(vm.rows.partition_point(|row| row.place.is_some()));
    html! {
        <div role="group" aria-label={format!("{}, {}", vm.name, vm.count)}>
            <div class="search__row search__name" aria-hidden="true">{ head }</div>
            { omitted(&vm.earlier) }{ for hits.iter().map(row) }{ omitted(&vm.later) }{ for offers.iter().map(row) }
        </div>
    }
}
