//! Calls the script that builds a SCORM package, which `load.js` fetches on first use.
use js_sys::{Function, Promise};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

thread_local! {
    /// The single-file version has no packager.
    static PACKAGER: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Sets the function that builds a package. It takes the activity as JSON, and resolves once the
/// download has started.
#[wasm_bindgen(js_name = setPackager)]
pub fn set_packager(packager: Function) {
    PACKAGER.set(Some(packager));
}

pub(crate) fn is_available() -> bool {
    PACKAGER.with_borrow(Option::is_some)
}

/// Builds and downloads the package. Returns `None` if that fails.
pub(crate) async fn download(activity: &str) -> Option<()> {
    let packager = PACKAGER.with_borrow(Clone::clone)?;
    let promise = packager.call1(&JsValue::NULL, &activity.into()).ok()?;
    let started = JsFuture::from(promise.unchecked_into::<Promise>()).await;
    started.ok().map(drop)
}
