//! The markers of the messages, in a layer above a diagram.
pub(crate) mod flight;
mod swarm;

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
        let had_swarm = !before.vm.swarm.is_empty();
        self.glides = timing.is_animated && timing.position > before.timing.position && !had_swarm;
        vm != &before.vm
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { vm, dispatch, .. } = ctx.props();
        html! {
            <div class="message-layer" aria-hidden="true">
                if !vm.swarm.is_empty() {
                    <Swarm groups={vm.swarm.clone()} area={vm.area} scale={vm.scale} />
                }
                <div>
                    for message in vm.messages.iter() {
                        <Flight key={message.id} vm={message.clone()} scale={vm.scale} glides={self.glides} dispatch={dispatch.clone()} />
                    }
                </div>
            </div>
        }
    }
}
