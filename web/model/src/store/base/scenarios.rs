//! The built-in scenarios. Their scripts are fetched on demand, and then cached.

use script::library::{self, FIRST_LIGHT, STALE_TAIL};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The ID of the scenario that embeds open with, and that the option `nodes` applies to.
pub(crate) const DEFAULT_SCENARIO: &str = FIRST_LIGHT;

/// The ID of the scenario that the page opens with if its URL has no parameters.
pub(crate) const START_SCENARIO: &str = STALE_TAIL;

/// The ID of the scenario that *Watch every transition* plays.
pub(crate) const TRANSITIONS_SCENARIO: &str = "progress-transitions";

/// The cluster sizes that the user can choose.
pub(crate) const NODE_COUNTS: std::ops::RangeInclusive<u64> = 1..=9;

thread_local! {
    static FETCHED: RefCell<BTreeMap<String, String>> = const { RefCell::new(BTreeMap::new()) };
}

/// Returns the script of a scenario that is compiled into the WebAssembly module, and so needs no
/// fetch.
fn bundled(id: &str) -> Option<&'static str> {
    match id {
        DEFAULT_SCENARIO => Some(library::FIRST_LIGHT_SCRIPT),
        START_SCENARIO => Some(library::STALE_TAIL_SCRIPT),
        _ => None,
    }
}

/// Caches the fetched script of a scenario.
pub(crate) fn insert(id: &str, text: &str) {
    FETCHED.with_borrow_mut(|all| all.insert(id.to_owned(), text.to_owned()));
}

/// Returns whether the scenario is built in and its script has not been fetched yet.
pub(crate) fn needs_fetch(id: &str) -> bool {
    is_built_in_scenario(id)
        && bundled(id).is_none()
        && !FETCHED.with_borrow(|all| all.contains_key(id))
}

/// Returns the script of a scenario, or an empty string if it has not been fetched.
pub fn script(id: &str) -> String {
    if let Some(script) = bundled(id) {
        return script.to_owned();
    }
    #[cfg(any(test, feature = "fixtures"))]
    if let Some(script) = library::source(id) {
        return script.to_owned();
    }
    FETCHED.with_borrow(|all| all.get(id).cloned().unwrap_or_default())
}

pub fn is_built_in_scenario(id: &str) -> bool {
    library::ALL.contains(&id) || library::STORIES.contains(&id)
}
