//! The links in the network diagram.
use crate::components::button::on_click;
use crate::components::props::Props;
use model::action::Action;
use model::view_model::network_diagram::{DirectionVm, LinksVm, Point};
use yew::prelude::*;

/// Renders a healthy link as a thin line, and a link with a cut as two separate directions.
pub(super) fn links(props: &Props<LinksVm>) -> Html {
    let vm = &*props.vm;
    let lines: String = vm.healthy.iter().map(|(a, b)| line(*a, *b)).collect();
    html! {
        <g class="links">
            <path class="link" d={lines} />
            { for vm.directions.iter().map(direction) }
            { for vm.click_targets.iter().map(|target| click_target(target, &props.dispatch)) }
        </g>
    }
}

fn line(a: Point, b: Point) -> String {
    format!("M{a}L{b}")
}

/// Renders one direction of a link: crossed by two bars if it is cut, and otherwise with an
/// arrowhead.
fn direction(vm: &DirectionVm) -> Html {
    let transform = format!("translate({}) rotate({})", vm.middle, vm.degrees);
    if vm.cut {
        return html! {
            <g class="link-cut">
                <path class="link-cut__line" d={line(vm.start, vm.end)} />
                <path class="link-cut__symbol" d="M-3 -6v12M3 -6v12" transform={transform} />
            </g>
        };
    }
    html! {
        <g class="link-open">
            <path class="link" d={line(vm.start, vm.end)} />
            <path class="link-open__head" d="M0 -3.5l6 3.5l-6 3.5z" transform={transform} />
        </g>
    }
}

/// Renders a wide invisible line that cuts or restores a direction when it is clicked.
fn click_target(target: &DirectionVm, dispatch: &Callback<Action>) -> Html {
    html! {
        <path class="link-target" d={line(target.start, target.end)} onclick={on_click(dispatch, target.toggle.clone())}>
            <title>{ &target.title }</title>
        </path>
    }
}
