//! A lane: the ground that selects its node, and the marks over it.
use super::drawing::{Canvas, canvas, rect, svg};
use super::focus_sign::FocusSign;
use super::pointer::click_on_lane;
use crate::components::widgets::handlers::{filter_map_event, on_hover};
use diagram::{LaneVm, Rect};
use model::action::{Action, Hover};
use std::rc::Rc;
use yew::prelude::*;

/// The width of the bar at the left edge of the selected lane.
const SELECTION_WIDTH: i32 = 3;

#[derive(PartialEq)]
pub(super) struct LaneProps {
    pub lane: Rc<LaneVm>,
    /// Whether the Tab key stops here. The arrow keys reach the other lanes.
    pub is_tab_stop: bool,
    /// `None` if the focus cannot be changed.
    pub sign: Option<FocusSign>,
    pub dispatch: Callback<Action>,
}

/// Renders a lane as an option in the list of nodes.
pub(super) fn lane(LaneProps { lane, is_tab_stop, sign, dispatch }: &LaneProps) -> Html {
    let (head, node) = (&lane.head, lane.head.node);
    let opens = *sign == Some(FocusSign::ThinLine { opens: true });
    // The option is centred on the disc, where assistive technology clicks. Its ground overflows.
    let around_disc = Canvas {
        width: 2 * head.disc.x,
        height: (2 * head.disc.y).min(head.area.height),
        scale: lane.drawing.scale,
    };
    let grounds = html! {
        <>
            { rect("lane__ground", head.area) }
            if head.is_selected { { rect("lane__selection", Rect { width: SELECTION_WIDTH, ..head.area }) } }
        </>
    };
    html! {
        <div class={classes!("lane", head.role.class(), head.ground.class(), head.is_selected.then_some("is-selected"), head.is_thin.then_some("is-thin"))} data-lane={node.to_string()} data-opens={opens.then_some("")}>
            <div role="option" tabindex={if *is_tab_stop { "0" } else { "-1" }} class="lane__head" aria-selected={head.is_selected.to_string()} title={head.title.clone()}
                data-node={node.to_string()} onclick={filter_map_event(dispatch, |event: MouseEvent| click_on_lane(&event))}
                onpointerenter={on_hover(dispatch, Some(Hover::Node(node)))} onpointerleave={on_hover(dispatch, None)}>
                { canvas("", around_disc, grounds) }
                <span class="hidden">{ &head.summary }</span>
            </div>
            { svg("lane__log", &lane.drawing) }
            { for sign.iter().map(|sign| sign.render(node, dispatch)) }
        </div>
    }
}
