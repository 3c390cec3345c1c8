//! Fetches a table of the inspector's texts when a tab needs it.

use model::action::{Action, Table, View};
use model::i18n::Locale;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct LoadTextsProps {
    pub table: Table,
    pub locale: Locale,
    pub dispatch: Callback<Action>,
}

/// Renders nothing. Requests the table when it appears and when the language changes.
#[component]
pub(crate) fn LoadTexts(props: &LoadTextsProps) -> Html {
    let dispatch = props.dispatch.clone();
    use_effect_with((props.table, props.locale), move |(table, _)| {
        dispatch.emit(View::LoadTexts(*table).into());
    });
    html! {}
}
