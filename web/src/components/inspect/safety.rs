//! The invariants and their violations.
use model::i18n::keys;
use model::view_model::inspect::safety::ChecksVm;
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<ChecksVm>;

/// Renders the violations, or the list of checked invariants if there are none.
pub(crate) fn checks(props: &Props) -> Html {
    let vm = &*props.vm;
    html! {
        <section class="checks" aria-label={props.text(keys::CHECKS_LABEL)} data-broken={vm.violations.len().to_string()}>
            if vm.violations.is_empty() && vm.checked.is_empty() {
                <p class="note">{ props.text(keys::CHECKS_NONE) }</p>
            } else if vm.violations.is_empty() {
                <ul>{ for vm.checked.iter().map(|check| html! { <li>{ check.clone() }</li> }) }</ul>
            } else {
                <ul class="broken">{ for vm.violations.iter().map(|(name, text)| html! {
                    <li><strong><span class="hidden">{ props.text(keys::CHECKS_BROKEN) }{ " " }</span>{ name.clone() }</strong><br />{ text.clone() }</li>
                }) }</ul>
            }
            if let Some(note) = &vm.unchecked_note { <p class="note">{ note.clone() }</p> }
            if vm.has_initial_logs { <p class="note">{ props.text(keys::CHECKS_INITIAL_LOGS) }</p> }
        </section>
    }
}
