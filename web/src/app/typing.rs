//! Saves the text in a lecture's form after a pause, so that a key costs the same in any lecture.

use super::{App, Msg, flush_messages};
use crate::effects::storage::WebStorage;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use model::action::Action;
use model::store::storage::lecture_url;
use yew::Context;
use yew::html::Scope;

/// Each save changes the URL, which Safari allows 100 times in 30 seconds.
const PAUSE_MS: u32 = 400;

/// Saves the typed text after a pause. Dropping it cancels that.
pub(super) struct PendingSave {
    _pause: Timeout,
    /// A phone can discard a hidden page without another event.
    _hidden: Option<EventListener>,
}

/// Saves the typed text before returning, because the page might be about to unload.
pub(super) fn save_now(link: &Scope<App>) {
    if link.get_component().is_some_and(|app| app.store.lectures.has_unsaved_changes()) {
        link.send_message(Msg::SaveTyped);
        flush_messages();
    }
}

impl App {
    /// Gives the store a key, without reading the storage or redrawing.
    pub(super) fn hold_key(&mut self, ctx: &Context<Self>, key: Action) {
        self.store.reduce(key);
        let link = ctx.link().clone();
        let save = move || save_now(&link);
        self.pending_save = Some(PendingSave {
            _pause: Timeout::new(PAUSE_MS, save.clone()),
            _hidden: web_sys::window()
                .map(|window| EventListener::new(&window, "visibilitychange", move |_| save())),
        });
    }

    /// Saves the typed text unless the `next` action continues it. Returns whether to redraw.
    pub(super) fn save_typed(&mut self, ctx: &Context<Self>, next: Option<&Action>) -> bool {
        let Some(edit) = self.store.lectures.take_typed(next) else {
            return false;
        };
        let before = self.store.lectures.link();
        self.apply(ctx, edit);
        lecture_url::record_typing(&WebStorage::session(), &before, &self.store.lectures.link());
        true
    }
}
