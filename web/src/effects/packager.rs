//! Calls the scripts that build a SCORM package or another archive, which `load.js` fetches on
//! first use.
use js_sys::{Array, Function, Promise};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

/// The functions of `load.js`. Each returns a promise.
#[derive(Clone)]
struct Packager {
    download: Function,
    measure: Function,
    archive: Function,
}

thread_local! {
    /// The single-file version has no packager.
    static PACKAGER: RefCell<Option<Packager>> = const { RefCell::new(None) };
}

/// Sets the functions that build archives. `download` and `measure` take an activity as JSON, and
/// resolve once the download has started and to the size in bytes. `archive` resolves to a blob.
#[wasm_bindgen(js_name = setPackager)]
pub fn set_packagers(download: Function, measure: Function, archive: Function) {
    PACKAGER.set(Some(Packager { download, measure, archive }));
}

pub(crate) fn is_available() -> bool {
    PACKAGER.with_borrow(Option::is_some)
}

/// Builds and downloads the package. Returns `None` if that fails.
pub(crate) async fn download(activity: &str) -> Option<()> {
    let packager = PACKAGER.with_borrow(Clone::clone)?;
    call(&packager.download, &activity.into()).await.map(drop)
}

/// Returns the size of the package in bytes, or `None` if it cannot be built.
pub(crate) async fn measure(activity: &str) -> Option<u32> {
    let packager = PACKAGER.with_borrow(Clone::clone)?;
    Some(call(&packager.measure, &activity.into()).await?.as_f64()? as u32)
}

/// Returns a ZIP archive of `files`, which are pairs of a path and a string or blob.
pub(crate) async fn archive(files: &Array) -> Option<Blob> {
    let packager = PACKAGER.with_borrow(Clone::clone)?;
    call(&packager.archive, files).await?.dyn_into().ok()
}

async fn call(function: &Function, argument: &JsValue) -> Option<JsValue> {
    let promise = function.call1(&JsValue::NULL, argument).ok()?;
    JsFuture::from(promise.unchecked_into::<Promise>()).await.ok()
}
