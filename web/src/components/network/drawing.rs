//! The drawing of the network. Its messages and timers are SVG while they do not move, and are
//! painted on a canvas while the clock moves them.
mod moving;
mod painter;
mod palette;

use super::gliding_nodes::GlidingNodes;
use crate::animation::{Animation, Keyframes};
use crate::components::log_diagram::drawing::{scaled, svg};
use crate::components::log_diagram::message_layer::flight::GLIDE_MS;
use crate::components::log_diagram::{on_selection_key, pointer};
use crate::components::widgets::handlers::filter_map_event;
use crate::components::widgets::memo::memo;
use crate::components::widgets::px::{px, view_box};
use diagram::{Drawing, NetworkVm, NodeOptionVm, Point, Scale, Spot, TrafficVm};
use model::action::{Action, Select};
use model::i18n::keys;
use moving::MovingTraffic;
use palette::Palette;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<NetworkVm>;

/// Where the messages are on screen right now.
type Spots = Rc<RefCell<Vec<Spot>>>;

#[derive(Default)]
pub(crate) struct NetworkDiagram {
    root: NodeRef,
    spots: Spots,
    palette: Rc<RefCell<Palette>>,
    /// Whether the latest update is an animated step forward between two still pictures.
    glides: bool,
    animations: Vec<Animation>,
}

impl Component for NetworkDiagram {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        let (vm, before) = (&ctx.props().vm, &before.vm);
        self.glides = vm.timing.is_animated
            && vm.timing.position > before.timing.position
            && matches!(before.traffic, TrafficVm::Still(..));
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { vm, dispatch, .. } = ctx.props();
        let (root, spots, scale) = (self.root.clone(), self.spots.clone(), vm.ground.scale);
        let onclick = filter_map_event(dispatch, move |event: MouseEvent| {
            on_click(&event, &root.cast()?, &spots.borrow(), scale)
        });
        let role = if vm.options.is_empty() { "img" } else { "group" };
        html! {
            <div ref={&self.root} class={classes!("ring", self.glides.then_some("is-gliding"))} data-name="network" {role} aria-label={vm.description.clone()} {onclick}>
                { memo(Layer(vm.ground.clone()), layer) }
                { match &vm.traffic {
                    TrafficVm::Still(drawing, _) => memo(Layer(drawing.clone()), layer),
                    TrafficVm::Moving(..) => html! { <MovingTraffic vm={vm.clone()} spots={self.spots.clone()} palette={self.palette.clone()} /> },
                } }
                { memo(Layer(vm.labels.clone()), layer) }
                if !vm.options.is_empty() { { options(ctx.props()) } }
                <GlidingNodes places={vm.centres.clone()} selector="[data-ring-node='#']" is_animated={vm.timing.is_animated} />
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.animations.clear();
        let TrafficVm::Still(_, spots) = &ctx.props().vm.traffic else {
            return;
        };
        let before = self.spots.replace(spots.clone());
        if self.glides
            && let Some(root) = self.root.cast()
        {
            self.animations.extend(spots.iter().filter_map(|spot| glide(&root, spot, &before)));
        }
    }
}

#[derive(PartialEq)]
struct Layer(Rc<Drawing>);

fn layer(Layer(drawing): &Layer) -> Html {
    svg("ring__layer", drawing)
}

/// Renders the nodes as a list, which the keyboard and screen readers use like the lanes.
fn options(props: &Props) -> Html {
    let vm = &props.vm;
    let tab_stop = vm.options.iter().position(|it| it.is_selected).unwrap_or(0);
    let option = |(at, option): (usize, &NodeOptionVm)| {
        let NodeOptionVm { node, centre, radius, is_selected, summary } = option;
        html! {
            <circle key={*node} role="option" class="ring__option" cx={px(centre.x)} cy={px(centre.y)} r={px(radius)} tabindex={if at == tab_stop { "0" } else { "-1" }}
                aria-label={summary.clone()} aria-selected={is_selected.to_string()} data-node={node.to_string()} data-ring-node={node.to_string()} />
        }
    };
    let Drawing { width, height, scale, .. } = *vm.ground;
    html! {
        <svg class="ring__layer" width={scaled(width, scale)} height={scaled(height, scale)} viewBox={view_box(width, height)}
            role="listbox" aria-label={props.text(keys::SPOKEN_NODES)} onkeydown={filter_map_event(&props.dispatch, on_selection_key)}>
            { for vm.options.iter().enumerate().map(option) }
        </svg>
    }
}

/// A message is found by its place, because a moving one is not an element. It comes before the
/// link that it is on.
fn on_click(event: &MouseEvent, root: &Element, spots: &[Spot], scale: Scale) -> Option<Action> {
    let of_element = pointer::action(event);
    if !matches!(of_element, None | Some(Action::Select(Select::ClickLink(..)))) {
        return of_element;
    }
    let corner = root.get_bounding_client_rect();
    let unscaled = |client: i32, origin: f64| (client - origin as i32) * 100 / scale.0;
    let at = Point::new(
        unscaled(event.client_x(), corner.left()),
        unscaled(event.client_y(), corner.top()),
    );
    let spot = spots.iter().find(|spot| spot.is_at(at));
    spot.map(|it| Select::Message(Some(it.id)).into()).or(of_element)
}

/// Moves a message from where it was, or else from its sender. It keeps its ID only on its own
/// link, so it never glides to another.
fn glide(root: &Element, spot: &Spot, before: &[Spot]) -> Option<Animation> {
    let from = before.iter().find(|it| it.id == spot.id).map_or(spot.start, |it| it.area.centre());
    let to = spot.area.centre();
    if from == to {
        return None;
    }
    let element = root.query_selector(&format!("[data-message='{}']", spot.id)).ok()??;
    let offset = format!("translate({}px, {}px)", from.x - to.x, from.y - to.y);
    Some(Animation::start(
        &Keyframes { element, values: vec![offset, "none".to_owned()] },
        GLIDE_MS,
    ))
}
