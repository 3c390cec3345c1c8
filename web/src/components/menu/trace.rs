//! The panel for a trace that another Raft implementation recorded.
use crate::components::widgets::button::on_click;
use diagram::style::Tone;
use model::i18n::keys;
use model::view_model::menu::trace::{FindingVm, TraceVm};
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<TraceVm>;

/// Renders the findings and the records of the current step.
pub(crate) fn panel(props: &Props) -> Html {
    let vm = &*props.vm;
    let verdict_class = match vm.tone {
        Tone::Good => "verdict good",
        Tone::Bad => "verdict bad",
        _ => "verdict",
    };
    html! {
        <section class="trace" aria-label={props.text(keys::TRACE_TITLE)} data-name="trace">
            <h2>{ props.text(keys::TRACE_TITLE) }{ " · " }<span class="place" data-name="trace-place">{ vm.location.clone() }</span></h2>
            <p class={verdict_class} data-name="trace-verdict">{ vm.verdict.clone() }</p>
            if !vm.findings.is_empty() {
                <ol class="findings">{ for vm.findings.iter().map(|finding| self::finding(finding, props)) }</ol>
            }
            if !vm.more.is_empty() {
                <p class="note">{ vm.more.clone() }</p>
            }
            if vm.records.is_empty() {
                <p class="note">{ props.text(keys::TRACE_WAITING) }</p>
            } else {
                <h3>{ props.text(keys::TRACE_RECORDS) }</h3>
                <ol class="problem-lines" tabindex="0" aria-label={props.text(keys::TRACE_RECORDS)}>{ for vm.records.iter().map(|(line, text)| html! {
                    <li><span class="line-number">{ *line }</span><code>{ text.clone() }</code></li>
                }) }</ol>
            }
            if !vm.more_records.is_empty() {
                <p class="note">{ vm.more_records.clone() }</p>
            }
            { for vm.notes.iter().map(|text| html! { <p class="note">{ text.clone() }</p> }) }
        </section>
    }
}

fn finding(vm: &FindingVm, props: &Props) -> Html {
    let onclick = on_click(&props.dispatch, vm.action.clone());
    html! {
        <li>
            <button type="button" class="finding" aria-current={vm.is_current.then_some("step")} {onclick}>
                <span class="place">{ vm.location.clone() }</span>{ " " }{ vm.text.clone() }
            </button>
        </li>
    }
}
