//! The function that a lesson card shows under the diagram.

use super::{fit, go_link, lines, load_button};
use crate::components::inspect::calls::host_tag;
use crate::components::inspect::load_texts::LoadTexts;
use crate::components::widgets::button::Button;
use crate::components::widgets::props::Props;
use model::action::Table;
use model::i18n::keys;
use model::view_model::inspect::source::SkippedRangeVm;
use model::view_model::inspect::source::excerpt::ExcerptVm;
use web_sys::Element;
use yew::prelude::*;

/// The room that an excerpt has. It is fitted again whenever any of this changes.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Room {
    pub width: f64,
    pub page_height: f64,
    pub type_scale: f64,
    /// The number of lines that are shown even if the diagram has to give up height for them.
    pub min_lines: usize,
}

#[derive(Properties, PartialEq)]
pub(crate) struct ExcerptProps {
    pub call: Props<ExcerptVm>,
    pub room: Room,
}

/// Renders the callers and as many lines around the cursor as fit.
#[component]
pub(crate) fn Excerpt(ExcerptProps { call: props, room }: &ExcerptProps) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let excerpt = use_node_ref();
    use_effect_with((props.vm.clone(), *room), {
        let excerpt = excerpt.clone();
        move |(_, room)| {
            if let Some(excerpt) = excerpt.cast::<Element>() {
                fit::fit_excerpt(&excerpt, room.min_lines);
            }
        }
    });
    let summarize = |range: &SkippedRangeVm| {
        html! { <span class="source__collapsed">{ range.summary.clone() }</span> }
    };
    html! {
        <section ref={excerpt} class="excerpt" data-name="excerpt" aria-label={props.text(keys::CALLS_SOURCE)}>
            <LoadTexts table={Table::Source} locale={props.locale} dispatch={dispatch.clone()} />
            <LoadTexts table={Table::Functions} locale={props.locale} dispatch={dispatch.clone()} />
            { head(props) }
            if !vm.hides_lines {
                <div class="excerpt__lines source__code" tabindex="0" role="group" aria-label={vm.name}>
                    if vm.lines.is_empty() { { load_button(props.locale, dispatch) } }
                    { lines::rows(&vm.lines, 0, &vm.skipped_ranges, summarize, dispatch) }
                </div>
            }
        </section>
    }
}

fn head(props: &Props<ExcerptVm>) -> Html {
    let vm = &*props.vm;
    let label = props.text(keys::SOURCE_STEP_THROUGH);
    html! {
        <div class="excerpt__head">
            <b>{ vm.node.clone() }</b>
            <p class="excerpt__path" data-name="callers">
                for caller in &vm.callers {
                    <span class="excerpt__caller">{ format!("{caller} › ") }</span>
                }
                <b>{ vm.name }</b><b class="excerpt__arguments">{ vm.arguments.clone() }</b>
                if vm.is_host { { host_tag(props.locale) } }
            </p>
            { for vm.go_link.iter().map(|link| go_link(link, props.locale)) }
            { Button::new("step-through", label, "", vm.step_through.clone()).render(&props.dispatch) }
        </div>
    }
}
