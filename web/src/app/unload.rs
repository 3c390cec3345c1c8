//! Saves the user's work when the page is left.

use super::{App, typing};
use gloo_events::{EventListener, EventListenerOptions};
use model::store::Store;
use yew::prelude::*;

impl App {
    /// Notifies the speaker window and saves the run when the tab is closed or reloaded. Returns
    /// `None` in an embed, which does neither.
    pub(super) fn listen_for_page_hide(
        ctx: &Context<Self>,
        store: &Store,
    ) -> Option<EventListener> {
        let window = web_sys::window().filter(|_| store.view.is_standalone)?;
        let link = ctx.link().clone();
        // A queued message could be lost here. After slow work, Yew's scheduler continues from a
        // timer, and no timer fires once the page has been unloaded.
        Some(EventListener::new(&window, "pagehide", move |_| {
            typing::save_now(&link);
            let Some(app) = link.get_component() else {
                return;
            };
            if let Some(speaker) = &app.speaker {
                speaker.notify_closing();
            }
            app.autosave.save_if_changed(&app.store);
        }))
    }

    /// Saves the last changes before the user leaves the page. If that leads to a notice, makes the
    /// browser ask for confirmation, because the user would otherwise never see it. It also asks
    /// while a lecture is not saved.
    pub(super) fn listen_for_before_unload(
        ctx: &Context<Self>,
        store: &Store,
    ) -> Option<EventListener> {
        let window = web_sys::window().filter(|_| store.view.is_standalone)?;
        let link = ctx.link().clone();
        let save = move |event: &Event| {
            typing::save_now(&link);
            let app = link.get_component();
            if app.is_some_and(|app| {
                app.autosave.save_if_changed(&app.store) || app.store.lectures.has_unsaved_changes()
            }) {
                event.prevent_default();
                // Chrome before version 119 asks only if this is set too.
                let _ = js_sys::Reflect::set(event, &"returnValue".into(), &true.into());
            }
        };
        let options = EventListenerOptions::enable_prevent_default();
        Some(EventListener::new_with_options(&window, "beforeunload", options, save))
    }
}
