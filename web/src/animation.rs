//! The browser's animations, and the clock that makes them follow virtual time. The browser moves
//! the messages between two redraws, which costs the app nothing in those frames.

use diagram::context::traffic::Schedule;
use js_sys::{Array, Object, Reflect};
use std::cell::{OnceCell, RefCell};
use std::rc::{Rc, Weak};
use wasm_bindgen::prelude::*;
use web_sys::Element;

/// A smaller difference between two virtual times is a rounding error.
const TOLERANCE_MS: f64 = 0.001;

// web-sys has no stable binding for the Web Animations API.
#[wasm_bindgen]
extern "C" {
    type Animatable;
    #[wasm_bindgen(method)]
    fn animate(this: &Animatable, keyframes: &Object, options: &Object) -> Handle;

    type Handle;
    #[wasm_bindgen(method)]
    fn cancel(this: &Handle);
    #[wasm_bindgen(method, setter = currentTime)]
    fn set_current_time(this: &Handle, ms: f64);
    #[wasm_bindgen(method, setter = playbackRate)]
    fn set_playback_rate(this: &Handle, rate: f64);
}

/// The values that an element's `transform` takes, at equal intervals.
pub(crate) struct Keyframes {
    pub element: Element,
    pub values: Vec<String>,
}

/// A moving element. Dropping it cancels the animation.
pub(crate) struct Animation(Handle);

impl Animation {
    /// Starts an animation in real time.
    pub(crate) fn start(part: &Keyframes, duration_ms: f64) -> Self {
        let (options, keyframes) = (Object::new(), Object::new());
        let _ = Reflect::set(&options, &"duration".into(), &duration_ms.into());
        let _ = Reflect::set(&options, &"fill".into(), &"both".into());
        let values = Array::from_iter(part.values.iter().map(JsValue::from));
        let _ = Reflect::set(&keyframes, &"transform".into(), &values);
        Animation(part.element.unchecked_ref::<Animatable>().animate(&keyframes, &options))
    }
}

impl Drop for Animation {
    fn drop(&mut self) {
        self.0.cancel();
    }
}

/// An animation in virtual time. It starts only once that time moves, so that the first paint after
/// a key does not wait for dozens of animations.
pub(crate) struct ScheduledAnimation {
    schedule: Schedule,
    /// The virtual time that the element shows without the animation.
    drawn_ms: f64,
    keyframes: Box<dyn Fn() -> Keyframes>,
    started: OnceCell<Animation>,
}

impl ScheduledAnimation {
    fn follow(&self, pace: Pace) {
        if self.started.get().is_none() && pace.stands_at(self.drawn_ms) {
            return;
        }
        let Schedule { start_ms, duration_ms } = self.schedule;
        let start = || Animation::start(&(self.keyframes)(), duration_ms as f64);
        let Animation(handle) = self.started.get_or_init(start);
        handle.set_playback_rate(pace.rate);
        handle.set_current_time(pace.now_ms - start_ms as f64);
    }
}

/// The virtual time, and how fast it passes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Pace {
    now_ms: f64,
    /// Virtual milliseconds per real millisecond.
    rate: f64,
}

impl Pace {
    /// Returns whether virtual time is paused less than a millisecond from `at_ms`.
    fn stands_at(self, at_ms: f64) -> bool {
        self.rate == 0.0 && (self.now_ms - at_ms).abs() < 1.0
    }

    /// Records the virtual time after `real_ms` have passed. Returns whether it is not the time
    /// that the old rate leads to.
    fn advance(&mut self, real_ms: f64, now_ms: f64) -> bool {
        let passed = now_ms - std::mem::replace(&mut self.now_ms, now_ms);
        let has_changed = (passed - self.rate * real_ms).abs() > TOLERANCE_MS;
        if has_changed {
            self.rate = if real_ms > 0.0 { (passed / real_ms).max(0.0) } else { 0.0 };
        }
        has_changed
    }
}

/// The virtual time on display. Its rate is measured, so the animations follow every way in which
/// playback speeds up, waits or jumps.
#[derive(Clone, Default)]
pub(crate) struct VirtualClock(Rc<RefCell<Followers>>);

/// Receives the virtual time whenever it changes, until it is dropped.
pub(crate) type FrameListener = Rc<dyn Fn(f64)>;

#[derive(Default)]
struct Followers {
    pace: Pace,
    animations: Vec<Weak<ScheduledAnimation>>,
    listeners: Vec<Weak<dyn Fn(f64)>>,
}

impl PartialEq for VirtualClock {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl VirtualClock {
    /// Sets the virtual time after `real_ms` of real time have passed.
    pub(crate) fn advance(&self, real_ms: f64, now_ms: f64) {
        let Followers { pace, animations, listeners } = &mut *self.0.borrow_mut();
        animations.retain(|animation| animation.strong_count() > 0);
        listeners.retain(|listener| listener.strong_count() > 0);
        if now_ms != pace.now_ms {
            listeners.iter().filter_map(Weak::upgrade).for_each(|listener| listener(now_ms));
        }
        if pace.advance(real_ms, now_ms) {
            animations.iter().filter_map(Weak::upgrade).for_each(|it| it.follow(*pace));
        }
    }

    /// Calls `draw` with the virtual time now, and in every frame in which it has changed.
    pub(crate) fn on_each_frame(&self, draw: impl Fn(f64) + 'static) -> FrameListener {
        let (listener, mut followers): (FrameListener, _) = (Rc::new(draw), self.0.borrow_mut());
        listener(followers.pace.now_ms);
        followers.listeners.push(Rc::downgrade(&listener));
        listener
    }

    /// Animates an element that is drawn at `progress` of its schedule.
    pub(crate) fn animate(
        &self,
        schedule: Schedule,
        progress: f64,
        keyframes: impl Fn() -> Keyframes + 'static,
    ) -> Rc<ScheduledAnimation> {
        let Followers { pace, animations, .. } = &mut *self.0.borrow_mut();
        let animation = Rc::new(ScheduledAnimation {
            schedule,
            drawn_ms: schedule.start_ms as f64 + progress * schedule.duration_ms as f64,
            keyframes: Box::new(keyframes),
            started: OnceCell::new(),
        });
        animation.follow(*pace);
        animations.push(Rc::downgrade(&animation));
        animation
    }
}

#[cfg(test)]
mod tests {
    use super::Pace;

    #[test]
    fn animations_are_only_adjusted_when_the_pace_changes() {
        let mut pace = Pace::default();
        assert!(pace.advance(16.0, 1.0), "playback starts");
        assert!(!pace.advance(32.0, 3.0), "a frame is skipped");
        assert_eq!(pace, Pace { now_ms: 3.0, rate: 1.0 / 16.0 });
        assert!(pace.advance(16.0, 3.0), "a headline is held");
        assert!(!pace.advance(16.0, 3.0));
        assert!(pace.advance(0.0, 500.0), "a seek");
        assert_eq!(pace, Pace { now_ms: 500.0, rate: 0.0 });
    }
}
