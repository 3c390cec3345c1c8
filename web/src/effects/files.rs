//! Downloads files and copies text to the clipboard.
use crate::components::widgets::focus::focus_without_scrolling;
use gloo_timers::callback::Timeout;
use js_sys::Reflect;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, BlobPropertyBag, Clipboard, Element, HtmlAnchorElement, HtmlDocument,
    HtmlTextAreaElement, Url,
};

/// How long the browser has to start the download of a large file.
const DOWNLOAD_MS: u32 = 60_000;

/// Downloads `text` as a file with this name and MIME type.
pub(crate) fn download_text(root: &Element, name: &str, mime_type: &str, text: &str) {
    let parts = js_sys::Array::of1(&text.into());
    let options = BlobPropertyBag::new();
    options.set_type(mime_type);
    let Ok(blob) = Blob::new_with_str_sequence_and_options(&parts, &options) else {
        return;
    };
    if let Ok(url) = Url::create_object_url_with_blob(&blob) {
        download(root, name, &url);
        let _ = Url::revoke_object_url(&url);
    }
}

/// Downloads a blob as a file with this name. Returns `None` if a DOM call fails.
pub(crate) fn download_blob(name: &str, blob: &Blob) -> Option<()> {
    let url = Url::create_object_url_with_blob(blob).ok()?;
    let started = download(&super::document()?.document_element()?, name, &url);
    Timeout::new(DOWNLOAD_MS, move || drop(Url::revoke_object_url(&url))).forget();
    started
}

/// Downloads the contents of a URL as a file with this name. Returns `None` if a DOM call fails.
pub(crate) fn download(root: &Element, name: &str, url: &str) -> Option<()> {
    let document = root.owner_document()?;
    let link: HtmlAnchorElement = document.create_element("a").ok()?.dyn_into().ok()?;
    link.set_href(url);
    link.set_download(name);
    link.click();
    Some(())
}

/// Copies text to the clipboard and returns whether the browser allowed it. `root` is the app's
/// root element, which the fallback needs.
pub(crate) async fn copy(root: Option<Element>, text: String) -> bool {
    let Some(window) = web_sys::window() else {
        return false;
    };
    // The Clipboard API exists only on HTTPS and localhost. In an iframe it also needs the host
    // page's permission.
    let clipboard = Reflect::get(&window.navigator(), &"clipboard".into());
    if let Ok(clipboard) = clipboard.and_then(JsCast::dyn_into::<Clipboard>)
        && JsFuture::from(clipboard.write_text(&text)).await.is_ok()
    {
        return true;
    }
    root.and_then(|root| copy_via_text_area(&root, &text)) == Some(true)
}

/// Copies text by selecting it in a temporary text area, then moves the focus to `root`. Returns
/// whether the browser copied it, or `None` if a DOM call fails.
fn copy_via_text_area(root: &Element, text: &str) -> Option<bool> {
    let document: HtmlDocument = root.owner_document()?.dyn_into().ok()?;
    let field: HtmlTextAreaElement = document.create_element("textarea").ok()?.dyn_into().ok()?;
    field.set_value(text);
    field.set_class_name("hidden");
    root.append_child(&field).ok()?;
    field.select();
    let is_copied = document.exec_command("copy");
    field.remove();
    focus_without_scrolling(root);
    is_copied.ok()
}
