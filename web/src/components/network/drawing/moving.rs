//! The messages and the timers while the clock runs. As elements, they would make the browser
//! restyle and repaint the page in every frame.
use super::Spots;
use super::painter::Painter;
use super::palette::Palette;
use crate::animation::{FrameListener, VirtualClock};
use crate::traffic_feed::TrafficFeed;
use diagram::{NetworkVm, TrafficVm};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub vm: Rc<NetworkVm>,
    /// Receives the places of the messages in each frame.
    pub spots: Spots,
    pub palette: Rc<RefCell<Palette>>,
}

#[derive(Default)]
pub(super) struct MovingTraffic {
    canvas: NodeRef,
    painter: Option<Rc<RefCell<Painter>>>,
    listener: Option<FrameListener>,
}

impl Component for MovingTraffic {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn view(&self, _: &Context<Self>) -> Html {
        html! {
            <div class="ring__layer">
                <canvas ref={&self.canvas} />
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.listener = self.listen(ctx);
    }
}

impl MovingTraffic {
    fn listen(&mut self, ctx: &Context<Self>) -> Option<FrameListener> {
        let Props { vm, spots, palette } = ctx.props().clone();
        let TrafficVm::Moving(stage, own) = vm.traffic.clone() else {
            return None;
        };
        let (clock, _) = ctx.link().context::<VirtualClock>(Callback::noop())?;
        let (feed, _) = ctx.link().context::<TrafficFeed>(Callback::noop())?;
        if self.painter.is_none() {
            let painter = Painter::new(self.canvas.cast()?, palette)?;
            self.painter = Some(Rc::new(painter.into()));
        }
        let painter = self.painter.clone()?;
        painter.borrow_mut().fit(&vm.ground);
        Some(clock.on_each_frame(move |now_ms| {
            let newer = feed.newer_than(vm.timing.position);
            let frame = stage.draw(newer.as_ref().unwrap_or(&own), now_ms);
            painter.borrow_mut().paint(&frame.groups);
            spots.replace(frame.spots);
        }))
    }
}
