//! The browser's `localStorage` and `sessionStorage`.
use super::window;
use model::store::base::options::Options;
use model::store::storage::arrival::Arrival;
use model::store::storage::tab;
use model::store::storage::{NotSaved, Storage};
use web_sys::PerformanceNavigation;

/// A storage area. It can be blocked, for example in a cross-site iframe, and is then always empty.
pub(crate) struct WebStorage(Option<web_sys::Storage>);

impl WebStorage {
    pub(crate) fn local() -> Self {
        Self(window().and_then(|window| window.local_storage().ok().flatten()))
    }

    pub(crate) fn session() -> Self {
        Self(window().and_then(|window| window.session_storage().ok().flatten()))
    }
}

impl Storage for WebStorage {
    fn keys(&self) -> Vec<String> {
        let Some(storage) = &self.0 else {
            return Vec::new();
        };
        let indexes = 0..storage.length().unwrap_or(0);
        indexes.filter_map(|at| storage.key(at).ok()?).collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.0.as_ref()?.get_item(key).ok()?
    }

    fn set(&self, key: &str, value: &str) -> Result<(), NotSaved> {
        let storage = self.0.as_ref().ok_or(NotSaved)?;
        storage.set_item(key, value).or(Err(NotSaved))
    }

    fn remove(&self, key: &str) {
        if let Some(storage) = &self.0 {
            let _ = storage.remove_item(key);
        }
    }
}

/// Loads what this tab last showed at this URL. Returns `None` for an embed, and when the user has
/// just followed a link that selects a run. Also gives `options` the saved lecture of this URL.
pub(crate) fn open_tab(options: &mut Options) -> Option<String> {
    let window = window().filter(|_| options.is_standalone)?;
    let arrival = match window.performance()?.navigation().type_() {
        PerformanceNavigation::TYPE_NAVIGATE if options.selects_run => Arrival::Link,
        PerformanceNavigation::TYPE_NAVIGATE => Arrival::Visit,
        _ => Arrival::Return,
    };
    tab::open_page(options, [&WebStorage::local(), &WebStorage::session()], &full_url()?, arrival)
}

/// Returns the full URL of the HTML page.
pub(crate) fn full_url() -> Option<String> {
    window()?.location().href().ok()
}

/// Returns the time in milliseconds since the Unix epoch.
pub(crate) fn now_ms() -> u64 {
    js_sys::Date::now() as u64
}
