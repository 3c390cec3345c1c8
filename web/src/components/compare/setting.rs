//! The section of the comparison panel in which one setting is changed.

use super::Props;
use crate::components::history::chart;
use crate::components::widgets::button::Button;
use crate::components::widgets::measured::Measured;
use crate::components::widgets::picker::{Picker, picker};
use model::action::Run;
use model::i18n::keys;
use model::store::screen::sizes::MeasuredPane;
use model::view_model::compare::setting::{ResultVm, SettingVm};
use yew::prelude::*;

pub(super) fn section(vm: &SettingVm, props: &Props) -> Html {
    html! {
        <div class="setting-comparison">
            { picker(Picker::new("compare-setting", props.text(keys::COMPARE_REPLAY_WITH), &vm.choices, &props.dispatch)) }
            if let Some(vm) = &vm.result { { result(vm, props) } }
            <p class="note" role="status">{ vm.notes.join(" ") }</p>
        </div>
    }
}

fn result(vm: &ResultVm, props: &Props) -> Html {
    let open =
        Button::new("open-compared", props.text(keys::COMPARE_OPEN_OTHER), "", Run::OpenCompared);
    html! {
        <>
            <table data-name="compared-figures">
                <thead><tr><td></td>{ for vm.names.iter().map(|name| html! { <th scope="col">{ name.clone() }</th> }) }</tr></thead>
                <tbody>{ for vm.rows.iter().map(|[name, own, other]| html! {
                    <tr><th scope="row">{ name.clone() }</th><td>{ own.clone() }</td><td>{ other.clone() }</td></tr>
                }) }</tbody>
            </table>
            <div class="compared-chart">
                <Measured pane={MeasuredPane::Chart} class="chart-gauge" dispatch={props.dispatch.clone()} />
                { chart::drawing(&vm.drawing) }
            </div>
            <h3>{ props.text(keys::CHART_PERIODS) }</h3>
            <dl data-name="compared-periods">{ for vm.names.iter().zip(&vm.periods).map(|(name, periods)| html! {
                <><dt>{ name.clone() }</dt>{ for periods.iter().map(|it| html! { <dd>{ it.clone() }</dd> }) }</>
            }) }</dl>
            <div class="deeds">{ open.render(&props.dispatch) }</div>
        </>
    }
}
