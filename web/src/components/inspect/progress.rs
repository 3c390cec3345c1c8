//! The Progress panel, which shows each leader's view of its followers.
pub(crate) mod states;

use crate::components::toolbar::node::fields;
use crate::components::widgets::button::{Button, on_click};
use model::action::{Action, Run};
use model::i18n::{Key, Locale, args, keys};
use model::view_model::inspect::progress::{DetailVm, FollowerRowVm, ProgressVm};
use states::state_diagram;
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<Vec<ProgressVm>>;

/// Renders the state diagram and the table of followers for each leader.
pub(crate) fn panel(props: &Props) -> Html {
    if props.vm.is_empty() {
        return html! { <p class="note">{ props.text(keys::TAB_NO_PROGRESS) }</p> };
    }
    let leader = |vm: &ProgressVm| {
        html! {
            <section class="progress" key={vm.title.clone()} aria-label={vm.title.clone()}>
                <p class="tab-summary" data-name="tab-summary"><b>{ vm.title.clone() }</b></p>
                if let Some(diagram) = &vm.diagram {
                    { state_diagram(diagram, &props.dispatch) }
                    { etcd_table(vm, props) }
                } else {
                    { paper_table(vm, props) }
                }
            </section>
        }
    };
    props.vm.iter().map(leader).collect()
}

pub(crate) fn watch_button(locale: Locale, dispatch: &Callback<Action>) -> Html {
    let label = locale.get(keys::PROGRESS_WATCH).into_owned();
    let button = Button::new("watch-transitions", label, "›", Run::WatchTransitions);
    html! { <p class="watch-transitions">{ button.render(dispatch) }</p> }
}

fn paper_table(vm: &ProgressVm, props: &Props) -> Html {
    html! {
        <table class="is-paper">
            <thead>
                <tr><th scope="col">{ props.text(keys::PROGRESS_NODE) }</th><th scope="col">{ "matchIndex" }</th><th scope="col">{ "nextIndex" }</th></tr>
            </thead>
            <tbody>{ for vm.rows.iter().map(|row| html! {
                <tr data-node={row.node.clone()}><th scope="row">{ row.node.clone() }</th><td>{ row.matched }</td><td>{ row.next }</td></tr>
            }) }</tbody>
        </table>
    }
}

fn etcd_table(vm: &ProgressVm, props: &Props) -> Html {
    let locale = props.locale;
    let text = |key: Key| locale.get(key).into_owned();
    html! {
        <>
            <table>
                <thead>
                    <tr>
                        <th scope="col"><span class="hidden">{ text(keys::PROGRESS_NODE) }</span></th>
                        <th scope="col">{ text(keys::PROGRESS_STATE) }</th>
                        <th scope="col">{ "Match" }</th>
                        <th scope="col">{ "Next" }</th>
                        <th scope="col">{ text(keys::PROGRESS_INFLIGHTS) }</th>
                        <th scope="col" title={text(keys::PROGRESS_REJECTED)}>{ text(keys::PROGRESS_REJECTED_SHORT) }</th>
                    </tr>
                </thead>
                <tbody>{ for vm.rows.iter().map(|row| follower_row(row, props)) }</tbody>
            </table>
            <p class="note" data-name="rejections">
                { locale.format(keys::PROGRESS_REJECTIONS, args![count = vm.rejections]) }{ " · " }
                { locale.format(keys::PROGRESS_STRATEGY, args![strategy = vm.strategy]) }
            </p>
        </>
    }
}

/// Renders the table row of a follower and, if it is expanded, a row with its details.
fn follower_row(row: &FollowerRowVm, props: &Props) -> Html {
    let locale = props.locale;
    let onclick = on_click(&props.dispatch, row.toggle.clone());
    let state = format!("chip {}", row.state.to_ascii_lowercase());
    let title = row
        .paused
        .clone()
        .or_else(|| (!row.active).then(|| locale.get(keys::PROGRESS_INACTIVE).into_owned()));
    html! {
        <>
        <tr key={row.node.clone()} data-node={row.node.clone()} title={title}>
            <th scope="row">
                <button type="button" class="follower" data-name={format!("follower-{}", row.node)}
                    aria-expanded={row.detail.is_some().to_string()} {onclick}>{ row.node.clone() }</button>
            </th>
            <td>
                <span class={state}>
                    { row.state }
                    if let Some(cause) = &row.paused {
                        <svg class="paused" aria-label={cause.clone()} role="img" width="8" height="9" viewBox="0 0 8 9">
                            <path d="M0.5 0h2.4v9h-2.4zM5.1 0h2.4v9h-2.4z" />
                        </svg>
                    }
                </span>
            </td>
            <td>{ row.matched }</td>
            <td>{ row.next }</td>
            <td><span class="window" data-filled={row.filled.to_string()}>{ row.inflights.clone() }</span></td>
            <td class={if row.rejections > 0 { "rejected" } else { "" }}>{ row.rejections }</td>
        </tr>
        if let Some(detail) = &row.detail {
            <tr class="progress-details-row" key={format!("{}-detail", row.node)}><td colspan="6">{ details(detail, locale) }</td></tr>
        }
        </>
    }
}

/// Renders the expanded part of a `Progress`: the `Inflights` slots and all fields.
fn details(vm: &DetailVm, locale: Locale) -> Html {
    html! {
        <div class="progress-details" data-name="belief">
            <p class="sending">{ vm.sending.clone() }</p>
            <div class="slots" role="group" aria-label={locale.get(keys::PROGRESS_INFLIGHTS).into_owned()}>
                { for vm.slots.iter().map(|slot| html! { <span class="slot used">{ *slot }</span> }) }
                { for (0..vm.free).map(|_| html! { <span class="slot" aria-hidden="true"></span> }) }
                if vm.more > 0 {
                    <span class="note">{ format!("+{}", vm.more) }</span>
                }
            </div>
            { fields(&vm.fields) }
        </div>
    }
}
