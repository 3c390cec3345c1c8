//! The panel with all keyboard shortcuts.
use model::i18n::{Locale, keys};
use model::keyboard::{Binding, BindingGroup, groups};
use yew::prelude::*;

type Props = super::props::Props<()>;

/// Renders the panel with all keyboard shortcuts.
pub(crate) fn panel(props: &Props) -> Html {
    let body = html! {
        <>
            <p class="note">{ props.text(keys::KEYS_HELP) }</p>
            <div class="key-groups">
            { for groups().iter().map(|BindingGroup { heading_key, bindings }| html! {
                <div class="key-group">
                    <h3>{ props.text(*heading_key) }</h3>
                    <dl class="key-list">
                        { for bindings.iter().map(|binding| row(binding, props.locale)) }
                    </dl>
                </div>
            }) }
            </div>
        </>
    };
    props.panel("keys", "keys-dialog", keys::KEYS_TITLE, body)
}

fn row(binding: &Binding, locale: Locale) -> Html {
    html! {
        <div class="key-row">
            <dt>{ for binding.key_labels().map(|key| html! { <kbd>{ key }</kbd> }) }</dt>
            <dd>{ locale.get(binding.label_key).into_owned() }</dd>
        </div>
    }
}
