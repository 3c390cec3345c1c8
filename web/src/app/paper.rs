//! Redraws the logs of an embed for paper, where no tab takes half of their room.
use super::{App, Msg, flush_messages};
use diagram::PaneSize;
use gloo_events::EventListener;
use yew::prelude::*;

/// The width of the text on a sheet, and a height that leaves a frame room for the tab's drawing.
const PRINTED_LOGS: PaneSize = PaneSize::new(686.0, 370.0);

impl App {
    pub(super) fn listen_for_printing(ctx: &Context<Self>) -> Option<[EventListener; 2]> {
        let window = web_sys::window()?;
        Some([("beforeprint", true), ("afterprint", false)].map(|(event, is_printing)| {
            let link = ctx.link().clone();
            EventListener::new(&window, event, move |_| {
                link.send_message(Msg::Printing(is_printing));
                // The browser lays out the pages before it runs another task.
                flush_messages();
            })
        }))
    }

    /// Returns whether the logs have to be redrawn.
    pub(super) fn set_printing(&mut self, is_printing: bool) -> bool {
        let is_beside_tabs =
            self.store.view.shows_embedded_tabs && !self.store.screen().is_studying();
        let size = (is_printing && is_beside_tabs).then_some(PRINTED_LOGS);
        if size == self.printed_logs {
            return false;
        }
        self.printed_logs = size;
        self.staged_redraw.cancel();
        true
    }
}
