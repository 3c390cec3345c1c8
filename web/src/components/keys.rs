//! The panel with all keyboard shortcuts.
use crate::i18n::Locale;
use crate::keyboard::{BINDINGS, Binding, Group};
use yew::prelude::*;

type Props = super::props::Props<()>;

pub fn panel(props: &Props) -> Html {
    let body = html! {
        <>
            <p class="note">{ props.text("keys.help") }</p>
            <div class="key-groups">
            { for Group::ALL.into_iter().map(|group| html! {
                <div class="key-group">
                    <h3>{ props.text(group.key()) }</h3>
                    <dl class="key-list">
                        { for BINDINGS.iter().filter(|binding| binding.group == group).map(|binding| row(binding, props.locale)) }
                    </dl>
                </div>
            }) }
            </div>
        </>
    };
    props.panel("keys", "keys-dialog", "keys.title", body)
}

fn row(binding: &Binding, locale: Locale) -> Html {
    html! {
        <div class="key-row">
            <dt>{ for binding.shown.iter().map(|key| html! { <kbd>{ *key }</kbd> }) }</dt>
            <dd>{ locale.text(binding.text).into_owned() }</dd>
        </div>
    }
}
