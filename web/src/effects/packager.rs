//! Calls the script that builds a SCORM package, which `load.js` fetches on first use.
use js_sys::{Function, Promise};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

/// The functions of `load.js`. Each takes an activity as JSON, and returns a promise.
#[derive(Clone)]
struct Packager {
    download: Function,
    measure: Function,
}

thread_local! {
    /// The single-file version has no packager.
    static PACKAGER: RefCell<Option<Packager>> = const { RefCell::new(None) };
}

/// Sets the functions that build a package. `download` resolves once the download has started, and
/// `measure` resolves to the size in bytes.
#[wasm_bindgen(js_name = setPackager)]
pub fn set_packager(download: Function, measure: Function) {
    PACKAGER.set(Some(Packager { download, measure }));
}

pub(crate) fn is_available() -> bool {
    PACKAGER.with_borrow(Option::is_some)
}

/// Builds and downloads the package. Returns `None` if that fails.
pub(crate) async fn download(activity: &str) -> Option<()> {
    let packager = PACKAGER.with_borrow(Clone::clone)?;
    call(&packager.download, activity).await.map(drop)
}

/// Returns the size of the package in bytes, or `None` if it cannot be built.
pub(crate) async fn measure(activity: &str) -> Option<u32> {
    let packager = PACKAGER.with_borrow(Clone::clone)?;
    Some(call(&packager.measure, activity).await?.as_f64()? as u32)
}

async fn call(function: &Function, activity: &str) -> Option<JsValue> {
    let promise = function.call1(&JsValue::NULL, &activity.into()).ok()?;
    JsFuture::from(promise.unchecked_into::<Promise>())
        .await
        .ok()
}
