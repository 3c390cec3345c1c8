//! The library's search field and its results.
use crate::components::inspect::load_texts::LoadTexts;
use crate::components::widgets::button::on_click;
use crate::components::widgets::handlers::input_value;
use crate::components::widgets::props::Props;
use model::action::{Table, View};
use model::i18n::keys;
use model::view_model::learn::LibraryVm;
use model::view_model::learn::search::ResultVm;
use yew::prelude::*;

pub(super) fn search(props: &Props<LibraryVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let oninput =
        dispatch.reform(|event: InputEvent| View::SearchLibrary(input_value(&event)).into());
    let result = |result: &ResultVm| {
        html! {
            <li><button type="button" onclick={on_click(dispatch, result.action.clone())}>
                <b>{ result.title.clone() }</b><span>{ result.place.clone() }</span><small>{ result.excerpt.clone() }</small>
            </button></li>
        }
    };
    html! {
        <div class="library-search" role="search">
            <label>{ props.text(keys::LIBRARY_SEARCH) }
                <input type="search" data-name="library-search" autocomplete="off" value={vm.query.clone()} placeholder={props.text(keys::LIBRARY_SEARCH_EXAMPLE)} {oninput} />
            </label>
            <p class="note" role="status">{ for vm.found.iter().map(|found| found.status.clone()) }</p>
            if let Some(found) = &vm.found {
                <LoadTexts table={Table::Library} locale={props.locale} dispatch={dispatch.clone()} />
                <ul class="item-list" data-name="library-results">{ for found.results.iter().map(result) }</ul>
            }
        </div>
    }
}
