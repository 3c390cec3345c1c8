//! The invariants and their violations.
use crate::view_model::checks::ChecksVm;
use yew::prelude::*;

type Props = super::props::Props<ChecksVm>;

pub fn checks(props: &Props) -> Html {
    let vm = &*props.vm;
    html! {
        <section class="checks" aria-label={props.text("checks.label")} data-broken={vm.broken.len().to_string()}>
            if vm.broken.is_empty() && vm.checked.is_empty() {
                <p class="note">{ props.text("checks.none") }</p>
            } else if vm.broken.is_empty() {
                <ul>{ for vm.checked.iter().map(|check| html! { <li>{ check.clone() }</li> }) }</ul>
            } else {
                <ul class="broken">{ for vm.broken.iter().map(|violation| html! {
                    <li><strong>{ props.text("checks.broken") }</strong>{ " " }{ violation.clone() }</li>
                }) }</ul>
            }
        </section>
    }
}
