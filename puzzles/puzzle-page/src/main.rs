//! The WebAssembly module of `puzzle.html`, which edits and solves log puzzles. The main app also
//! loads it on demand, to check the `disk` lines of a script.
#![forbid(unsafe_code)]

mod analysis;
mod autosave;
mod browser;
mod link;
mod page;
#[cfg(test)]
mod released;
mod state;
mod templates;
mod view;

use puzzle::{Reachability, report};
use wasm_bindgen::prelude::wasm_bindgen;

fn main() {}

/// Shows the page for the current URL in `root`.
#[wasm_bindgen]
pub fn mount(root: web_sys::Element) {
    yew::Renderer::<page::Page>::with_root(root).render();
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
