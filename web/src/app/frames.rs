//! Advances playback and background work in each animation frame.

use super::{App, Msg};
use crate::components::widgets::deferred::Redraw;
use model::action::Time;
use model::store::Store;
use model::view_model::network::drawing::movement;
use yew::Context;

/// How long background work may delay a frame.
const WORK_MS_PER_FRAME: f64 = 12.0;

impl App {
    /// Continues a search or an answer for one frame's share of time, and returns whether to
    /// redraw.
    pub(super) fn work_for_a_frame(&mut self, ctx: &Context<Self>) -> bool {
        let (before, deadline) = (self.store.revision, js_sys::Date::now() + WORK_MS_PER_FRAME);
        while let Some(work) =
            self.store.background_work().filter(|_| js_sys::Date::now() < deadline)
        {
            self.store.reduce(work);
        }
        // This forgets the frame that has just arrived, so that the next one can be requested.
        self.clock.stop();
        self.after_update(ctx, before, Vec::new())
    }

    /// Uses a frame of a paused run to make the next step back quick. Nothing needs a redraw.
    pub(super) fn prepare(&mut self, ctx: &Context<Self>) -> bool {
        let deadline = js_sys::Date::now() + WORK_MS_PER_FRAME;
        while self.store.can_prepare_step_back() && js_sys::Date::now() < deadline {
            self.store.prepare_step_back();
        }
        self.clock.stop();
        self.update_clock(ctx);
        false
    }

    /// Advances playback, reports events to the host page, and returns whether to redraw. Most
    /// frames need no redraw, because the browser animates what is already drawn. While playback
    /// continues, a redraw is spread over several frames.
    pub(super) fn on_animation_frame(&mut self, ctx: &Context<Self>, at_ms: f64) -> bool {
        let elapsed = self.clock.record_frame(at_ms);
        // While playback holds a step, nothing moves, so its sentence comes with its picture.
        let is_holding = self.store.playback.is_holding();
        let redraw =
            if is_holding { Redraw::AtOnce } else { self.unless_speaker_is_open(Redraw::InParts) };
        let is_ready = self.staged_redraw.advance(|logs| self.render(ctx, logs, redraw));
        let snapshot = |store: &Store| (store.revision, store.playback.display_ms);
        let (before, position) = (snapshot(&self.store), self.store.position());
        // The time for reading a headline starts when its step is drawn.
        if !(self.store.playback.is_holding() && self.staged_redraw.is_pending()) {
            self.store.reduce(Time::Elapsed(elapsed));
        }
        let changed = snapshot(&self.store) != before;
        if self.store.position() != position {
            self.traffic_feed.set(self.store.position(), movement(&self.store));
        }
        self.virtual_clock.advance(elapsed, self.store.playback.display_ms);
        self.update_clock(ctx);
        self.host_events.report(&self.store);
        let revision = self.store.revision;
        if !self.store.playback.is_playing() {
            self.redraw_throttle.record_immediate(revision);
            return self.staged_redraw.cancel() || changed;
        }
        let is_due = if self.store.playback.is_holding() {
            self.redraw_throttle.record_immediate(revision);
            changed
        } else {
            let has_turn = || self.frame_turn.request_turn(at_ms);
            changed && self.redraw_throttle.should_redraw(revision, has_turn)
        };
        if is_due {
            self.staged_redraw.start(self.diagram());
        }
        is_ready && !is_due
    }

    /// Requests animation frames while the app is visible and is playing or has background work.
    pub(super) fn update_clock(&mut self, ctx: &Context<Self>) {
        let is_busy = self.store.playback.is_playing()
            || self.store.background_work().is_some()
            || self.store.can_prepare_step_back();
        if is_busy && !self.is_hidden {
            let link = ctx.link().clone();
            self.clock.request_frame(move |at_ms| link.send_message(Msg::AnimationFrame(at_ms)));
        } else {
            self.clock.stop();
        }
    }
}
