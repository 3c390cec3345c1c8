//! Makes the browser's Back button return from an example.
//!
//! An example gets a history entry with the same address. A page cannot remove an entry, so the
//! next example reuses it, and Back skips it while no example is open.

use gloo_events::EventListener;
use wasm_bindgen::JsValue;
use web_sys::History;

// The states of the two entries.
const BEFORE_EXAMPLE: &str = "before-example";
const IN_EXAMPLE: &str = "in-example";
const AFTER_EXAMPLE: &str = "after-example";

/// Returns the history and the state of its current entry. A frame shares the history with its
/// host page, so it gets `None`.
fn history() -> Option<(History, String)> {
    let window = web_sys::window()?;
    if window.top().ok()?? != window {
        return None;
    }
    let history = window.history().ok()?;
    let state = history.state().ok()?.as_string().unwrap_or_default();
    Some((history, state))
}

pub(super) fn is_in_example() -> bool {
    history().is_some_and(|(_, state)| state == IN_EXAMPLE)
}

/// Records in the history whether an example is open.
pub(crate) fn update(has_example: bool) -> Option<()> {
    let (history, state) = history()?;
    let mark = |state: &str| history.replace_state(&state.into(), "").ok();
    match (has_example, state.as_str()) {
        (false, IN_EXAMPLE) => mark(AFTER_EXAMPLE),
        (false, _) | (true, IN_EXAMPLE) => None,
        (true, AFTER_EXAMPLE) => mark(IN_EXAMPLE),
        (true, _) => {
            mark(BEFORE_EXAMPLE)?;
            history.push_state(&IN_EXAMPLE.into(), "").ok()
        }
    }
}

/// Listens for Back. `leave_example` returns whether there was an example to leave.
pub(crate) fn listen(leave_example: impl Fn() -> bool + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "popstate", move |_| {
        if let Some((history, _)) = history().filter(|(_, state)| state == BEFORE_EXAMPLE) {
            let _ = history.replace_state(&JsValue::NULL, "");
            if !leave_example() {
                let _ = history.back();
            }
        }
    }))
}
