//! The WebAssembly module of `puzzle.html`, which edits and solves log puzzles. The main app also
//! loads it on demand, to check the `disk` lines of a script.
#![forbid(unsafe_code)]

mod analysis;
mod autosave;
mod browser;
mod host;
mod link;
mod page;
#[cfg(test)]
mod released;
mod state;
mod view;

use js_sys::Function;
use puzzle::{Reachability, report};
use wasm_bindgen::prelude::wasm_bindgen;

fn main() {}

/// A mounted page.
#[wasm_bindgen]
#[expect(missing_debug_implementations, reason = "only JavaScript holds it")]
pub struct Handle(yew::AppHandle<page::Page>);

#[wasm_bindgen]
impl Handle {
    /// Continues the exercise from a `state` that arrived after [`mount`].
    pub fn resume(&self, state: String) {
        self.0.send_message(page::Message::Resume(state));
    }
}

/// Shows the page for the current URL in `root`.
///
/// With a `state`, even an empty one, the host page keeps the work on an exercise instead of the
/// browser. `on_result` gets each new result of that exercise. `packager` downloads the SCORM
/// package of an activity in JSON, and `measurer` finds its size in bytes. Both return a promise.
#[wasm_bindgen]
pub fn mount(
    root: web_sys::Element,
    state: Option<String>,
    on_result: Option<Function>,
    packager: Option<Function>,
    measurer: Option<Function>,
) -> Handle {
    let host = host::Host { state, on_result, packager, measurer };
    Handle(yew::Renderer::with_root_and_props(root, host).render())
}

/// Returns the version of Raftglass, for the `ready` event of an embed.
#[wasm_bindgen]
pub fn version() -> String {
    env!("CARGO_PKG_VERSION").to_owned()
}

/// Returns why Raft cannot produce the logs in `text`, or an empty string if no reason is known.
/// `locale` is a BCP 47 tag.
#[wasm_bindgen(js_name = checkLogs)]
pub fn check_logs(text: &str, locale: &str) -> String {
    let Ok(parsed) = puzzle::parse::parse(text) else {
        return String::new();
    };
    let Reachability::Unreachable(reason) = puzzle::reachability(&parsed.puzzle) else {
        return String::new();
    };
    let language = browser::language_from_tag(locale);
    report::reason(&parsed.puzzle, &reason, language).replace('\n', language.sentence_separator())
}
