//! The quorum panel, which shows how close each election or commit is to a majority.
use model::i18n::{Locale, args, keys};
use model::view_model::inspect::quorum::{MajorityVm, MemberVm, MeterVm, QuorumVm, Response};
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<QuorumVm>;

/// Renders the quorum panel.
pub(crate) fn panel(props: &Props) -> Html {
    let title = props.text(keys::QUORUM_LABEL);
    let vm = &*props.vm;
    html! {
        <section class="quorum" data-name="quorum" aria-label={title.clone()}>
            { for vm.meters.iter().map(|meter| self::meter(meter, props.locale)) }
            <p class="note">{ vm.config.clone() }</p>
            if let Some(change) = &vm.change {
                <p class="note change" data-name="change">{ change.clone() }</p>
            }
        </section>
    }
}

fn meter(vm: &MeterVm, locale: Locale) -> Html {
    html! {
        <div class={classes!("meter", vm.reached.then_some("won"))} key={vm.title.clone()} role="group" aria-label={vm.title.clone()}>
            <p class="meter-title">{ vm.title.clone() }</p>
            { for vm.majorities.iter().map(|majority| self::majority(majority, locale)) }
            if !vm.learners.is_empty() {
                <p class="majority learners">
                    <span class="majority-label">{ locale.get(keys::QUORUM_OUTSIDE).into_owned() }</span>
                    { for vm.learners.iter().map(member) }
                </p>
            }
            <p class="verdict-line">{ vm.status.clone() }</p>
        </div>
    }
}

fn majority(vm: &MajorityVm, locale: Locale) -> Html {
    html! {
        <p class="majority">
            if !vm.label.is_empty() {
                <span class="majority-label">{ vm.label.clone() }</span>
            }
            <span class={classes!("count", (vm.have >= vm.needed).then_some("enough"))}>
                { locale.format(keys::QUORUM_COUNT, args![have = vm.have, all = vm.members.len(), needed = vm.needed]) }
            </span>
            { for vm.members.iter().map(member) }
        </p>
    }
}

fn member(vm: &MemberVm) -> Html {
    let (class, symbol) = match vm.response {
        Response::Yes => ("member yes", "✓"),
        Response::No => ("member no", "✗"),
        Response::Pending => ("member", "·"),
    };
    html! {
        <span {class} title={vm.title.clone()}>
            <span class="hidden">{ vm.title.clone() }</span>
            <span aria-hidden="true">{ vm.node.clone() }{ " " }{ vm.value.clone() }{ symbol }</span>
        </span>
    }
}
