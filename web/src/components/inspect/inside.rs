//! Renders the inside of a node, whose boxes can be buttons.

use crate::components::log_diagram::drawing::parts;
use crate::components::widgets::button::on_click;
use crate::components::widgets::handlers::filter_map_event;
use crate::components::widgets::props::Props;
use crate::components::widgets::px::view_box;
use diagram::Group;
use model::action::Action;
use model::i18n::Locale;
use model::view_model::inspect::inside::{BoxVm, InsideVm};
use yew::prelude::*;

pub(crate) fn drawing(props: &Props<InsideVm>) -> Html {
    inside(&props.vm, props.locale, &props.dispatch)
}

pub(crate) fn inside(vm: &InsideVm, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let (width, height) = vm.size();
    html! {
        <div class={classes!("inside", vm.has_reads().then_some("has-reads"))} data-name="inside-drawing">
            <svg viewBox={view_box(width, height)} role="group" aria-label={vm.description.clone()}>
                <g aria-hidden="true">{ parts(&vm.background(locale)) }</g>
                { for vm.boxes.iter().map(|it| part(it, &vm.marks_of(it), dispatch)) }
            </svg>
            if let Some(note) = &vm.note { <p class="note" data-name="node-note">{ note.clone() }</p> }
        </div>
    }
}

fn part(vm: &BoxVm, marks: &[Group], dispatch: &Callback<Action>) -> Html {
    let onkeydown = vm.action.clone().map(|action| {
        filter_map_event(dispatch, move |event: KeyboardEvent| {
            if !matches!(event.key().as_str(), "Enter" | " ") {
                return None;
            }
            event.prevent_default();
            Some(action.clone())
        })
    });
    let (role, tabindex) = match vm.action {
        // The keyboard selects a field in the tree below, which is one stop for the Tab key.
        Some(Action::Select(_)) => ("button", Some("-1")),
        Some(_) => ("button", Some("0")),
        None => ("img", None),
    };
    html! {
        <g key={vm.part as usize} data-part={format!("{:?}", vm.part)} {role} {tabindex} {onkeydown}
            onclick={vm.action.clone().map(|action| on_click(dispatch, action))}>
            <title>{ vm.description.clone() }</title>
            { parts(marks) }
        </g>
    }
}
