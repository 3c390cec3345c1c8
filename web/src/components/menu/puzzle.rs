//! The link to the log editor, and the warning about initial logs that Raft cannot produce.
use model::i18n::{Locale, keys};
use model::view_model::menu::puzzle::{EditLink, WarningVm};
use yew::prelude::*;

/// Renders a link to the puzzle page.
pub(crate) fn link(class: &'static str, name: &'static str, url: String, text: String) -> Html {
    html! { <a {class} data-name={name} href={url}>{ text }</a> }
}

/// Renders *Edit logs*, or the reason why the logs cannot be edited.
pub(crate) fn edit_link(vm: EditLink, locale: Locale) -> Html {
    let text = |key| locale.get(key).into_owned();
    match vm {
        EditLink::Url(url) => link("button", "edit-logs", url, text(keys::PUZZLE_EDIT)),
        EditLink::Unavailable => html! { <p class="note">{ text(keys::PUZZLE_CANNOT_EDIT) }</p> },
    }
}

/// Renders the warning. It cannot be dismissed, because it applies to every step of the run.
pub(crate) fn warning(vm: WarningVm, locale: Locale) -> Html {
    let text = |key| locale.get(key).into_owned();
    let link = vm.url.map(|url| link("", "edit-initial-logs", url, text(keys::PUZZLE_FIX)));
    html! {
        <p class="impossible-logs" data-name="impossible-logs" role="alert" tabindex="0">
            <strong>{ text(keys::PUZZLE_IMPOSSIBLE) }</strong>{ " " }{ vm.text.replace('`', "") }{ " " }{ for link }
        </p>
    }
}
