//! Prints a lecture. The component builds one page at a time, renders all of them out of sight, and
//! opens the browser's print dialog. Unmounting it cancels that.
use super::slide_export::Job;
use crate::components::share::handout::page;
use crate::effects::print;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use model::slide_export::Advance;
use model::store::screen::slides::Status;
use model::view_model::share::handout::PageVm;
use yew::prelude::*;

pub(super) enum Msg {
    Advance,
    /// The pages are rendered and fitted.
    Ready,
}

#[derive(Default)]
pub(super) struct Handout {
    root: NodeRef,
    pages: Vec<PageVm>,
    is_complete: bool,
    timeout: Option<Timeout>,
    listeners: Vec<EventListener>,
}

impl Component for Handout {
    type Message = Msg;
    type Properties = Job;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_message(Msg::Advance);
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, message: Msg) -> bool {
        match message {
            Msg::Advance => return self.advance(ctx),
            Msg::Ready => self.open_dialog(ctx.props().clone()),
        }
        false
    }

    fn view(&self, _: &Context<Self>) -> Html {
        html! {
            if self.is_complete {
                <div ref={self.root.clone()} class="raftglass-handout" data-name="handout">{ for self.pages.iter().map(page) }</div>
            }
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if let Some(root) = self.root.cast() {
            ctx.link().send_future(async move {
                print::fit_pages(&root).await;
                Msg::Ready
            });
        }
    }
}

impl Handout {
    /// Moves toward the next page, and returns whether all pages are ready to render.
    fn advance(&mut self, ctx: &Context<Self>) -> bool {
        let (job, resume) = (ctx.props(), ctx.link().callback(|()| Msg::Advance));
        match job.advance(resume.clone(), &mut self.timeout) {
            None => {}
            Some(Advance::Page(page)) => {
                self.pages.push(*page);
                self.timeout = Some(Timeout::new(0, move || resume.emit(())));
            }
            Some(Advance::Finished(Status::Done { .. })) => self.is_complete = true,
            Some(_) => job.report(Status::Failed),
        }
        self.is_complete
    }

    /// Keeps the pages until the next input. Not every browser waits in `print`, and some render
    /// the pages again after `afterprint`, when the user chooses other paper.
    fn open_dialog(&mut self, job: Job) {
        let Some(window) = web_sys::window() else {
            return job.report(Status::Failed);
        };
        let report = |(event, status): (&'static str, Status)| {
            let (job, options) = (job.clone(), EventListenerOptions::run_in_capture_phase());
            EventListener::new_with_options(&window, event, options, move |_| job.report(status))
        };
        let ends =
            [("afterprint", Status::Printed), ("click", Status::Idle), ("keydown", Status::Idle)];
        self.listeners = ends.map(report).into();
        // The call can block, so it must not run inside an update.
        self.timeout = Some(Timeout::new(0, move || drop(window.print())));
    }
}
