//! Fits the content of printed pages to their fixed size.
use super::find_all;
use js_sys::{Promise, Reflect};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, HtmlElement};

/// The font sizes of a page in CSS pixels, in the order in which they are tried.
const FONT_SIZES: [u32; 10] = [26, 24, 22, 20, 18, 17, 15, 13, 11, 9];
/// The font size of a text that continues on further pages.
const LONG_TEXT_SIZE: &str = "15px";
/// The size of the logs as a percentage of their size on a slide, which has no margins or footer.
const LOGS_PERCENT: i32 = 90;

/// Fits the text and the logs of each page. A text that is too long continues on further pages. The
/// logs have one scale on all pages, unless they would scroll on a slide.
pub(crate) async fn fit_pages(root: &Element) {
    // The browser requests a font only once it has laid out a text in it.
    root.scroll_height();
    wait_for_fonts().await;
    for page in find_all(root, ".handout-page") {
        if !fit_text(&page) {
            if let Some(sheet) = page.parent_element() {
                let _ = sheet.set_attribute("data-is-long", "");
            }
            set_style(&page, "font-size", LONG_TEXT_SIZE);
        }
        for frame in find_all(&page, ".handout-page__logs") {
            scale_logs(&frame);
        }
    }
}

/// Gives a page the largest font with which its text fits, and returns whether there is one.
fn fit_text(page: &Element) -> bool {
    let boxes = find_all(page, ".handout-page__text, .title-slide__page");
    let fits = |it: &Element| it.scroll_height() <= it.client_height();
    for size in FONT_SIZES {
        set_style(page, "font-size", &format!("{size}px"));
        if boxes.iter().chain([page]).all(fits) {
            return true;
        }
    }
    false
}

fn scale_logs(frame: &Element) -> Option<()> {
    let logs = frame.first_element_child()?;
    let width = logs.get_bounding_client_rect().width();
    let width = width.ceil() as i32;
    let height = logs.get_bounding_client_rect().height().ceil() as i32;
    let percent = |room: i32, needed: i32| 100 * room / needed.max(1);
    let scale = percent(frame.client_width(), width).min(percent(frame.client_height(), height));
    set_style(&logs, "scale", &format!("{}%", scale.min(LOGS_PERCENT)));
    Some(())
}

async fn wait_for_fonts() -> Option<()> {
    let fonts = Reflect::get(&super::document()?.into(), &"fonts".into()).ok()?;
    let ready: Promise = Reflect::get(&fonts, &"ready".into()).ok()?.unchecked_into();
    JsFuture::from(ready).await.ok().map(drop)
}

fn set_style(element: &Element, property: &str, value: &str) {
    let _ = element.unchecked_ref::<HtmlElement>().style().set_property(property, value);
}
