//! The panel with all keyboard shortcuts.
use model::action::View;
use model::i18n::{Locale, keys};
use model::keyboard::{Binding, BindingGroup, groups};
use yew::prelude::*;

/// The view model says whether the shortcuts are on that consist of one character.
type Props = crate::components::widgets::props::Props<bool>;

/// Renders the panel with all keyboard shortcuts.
pub(crate) fn panel(props: &Props) -> Html {
    let body = html! {
        <>
            <label class="setting-switch">
                <input type="checkbox" data-name="character-keys" checked={*props.vm} onchange={props.dispatch.reform(|_| View::ToggleCharacterKeys.into())} />
                <span>{ props.text(keys::KEYS_CHARACTERS) }</span>
            </label>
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
