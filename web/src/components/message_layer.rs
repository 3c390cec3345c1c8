//! The layer of messages above a diagram.

mod flight;
mod shapes;
mod swarm;

pub(super) use shapes::{ARROWHEAD, CROSS, PAUSE, outline, style_class};

use super::log_diagram::label::label;
use diagram::{AnimationTiming, MessageLayerVm};
use flight::Flight;
use model::action::Action;
use std::rc::Rc;
use swarm::Swarm;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub vm: Rc<MessageLayerVm>,
    pub timing: AnimationTiming,
    pub dispatch: Callback<Action>,
}

#[derive(Default)]
pub(crate) struct MessageLayer {
    /// Whether the latest update is an animated step forward.
    glides: bool,
}

impl Component for MessageLayer {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        let Props { vm, timing, .. } = ctx.props();
        // A marker that leaves the swarm is a new element, which would glide from its sender again.
        let had_swarm = !before.vm.swarm.groups.is_empty();
        self.glides = timing.is_animated && timing.position > before.timing.position && !had_swarm;
        vm != &before.vm
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { vm, dispatch, .. } = ctx.props();
        html! {
            <div class="message-layer" aria-hidden="true">
                <svg class="message-lines" width="1" height="1" viewBox="0 0 1 1">{ for vm.labels.iter().map(label) }</svg>
                if !vm.swarm.groups.is_empty() {
                    <Swarm vm={vm.swarm.clone()} />
                }
                <div>
                    for message in vm.messages.iter() {
                        <Flight key={message.id} vm={message.clone()} glides={self.glides} dispatch={dispatch.clone()} />
                    }
                </div>
                if let Some(label) = &vm.narrated {
                    <Flight key={format!("label-{}", label.id)} vm={label.clone()} glides=false dispatch={dispatch.clone()} />
                }
            </div>
        }
    }
}
