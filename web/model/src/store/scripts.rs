//! A cache of built-in scenario scripts, which are fetched on demand.
use super::setup::{DEFAULT_SCENARIO, START_SCENARIO, is_built_in_scenario};
use script::library;
use std::cell::RefCell;
use std::collections::BTreeMap;

thread_local! {
    static FETCHED: RefCell<BTreeMap<String, String>> = const { RefCell::new(BTreeMap::new()) };
}

/// Returns the script of a scenario that is part of the module, so that opening needs no fetch.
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
pub fn get(id: &str) -> String {
    if let Some(script) = bundled(id) {
        return script.to_owned();
    }
    #[cfg(any(test, feature = "fixtures"))]
    if let Some(script) = library::source(id) {
        return script.to_owned();
    }
    FETCHED.with_borrow(|all| all.get(id).cloned().unwrap_or_default())
}
