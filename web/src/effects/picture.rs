//! Exports the visible diagrams as one SVG image, or as a PNG drawn from it.
//!
//! Styles are inlined, so the image needs neither the app's style sheets nor its fonts and looks
//! the same in any viewer.
use crate::tenths::Tenths;
use cluster::observe::visible;
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlImageElement, Window};

/// The CSS properties that the diagrams use.
const PROPERTIES: [&str; 18] = [
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "stroke-opacity",
    "opacity",
    "font-family",
    "font-size",
    "font-weight",
    "font-style",
    "text-anchor",
    "dominant-baseline",
    "letter-spacing",
    "paint-order",
    "visibility",
];
/// Selects the HTML labels that belong to the diagrams: roles and the followers' Progress.
const LABELS: &str = ".logs .lane__role, .logs .lane__meta, .logs .chip";
/// The padding around the image, in CSS pixels.
const MARGIN: f64 = 16.0;
/// The height of a caption line, in CSS pixels.
const LINE: f64 = 22.0;
/// PNG pixels per CSS pixel.
const SCALE: f64 = 2.0;

/// Combines the diagrams inside `root` into one image, with the caption `lines` above them. Returns
/// `None` if there are no diagrams.
pub(crate) fn svg(root: &Element, lines: &[String]) -> Option<Picture> {
    let window = root.owner_document()?.default_view()?;
    let found = root.query_selector_all(".logs svg, .ring svg").ok()?;
    let pictures: Vec<Element> = (0..found.length())
        .filter_map(|at| found.get(at)?.dyn_into().ok())
        // Keep the SVG that defines the hatch patterns for unpersisted entries, although it has no
        // size.
        .filter(|svg: &Element| {
            svg.get_bounding_client_rect().width() > 0.0
                || svg.query_selector("pattern").is_ok_and(|it| it.is_some())
        })
        .collect();
    let boxes: Vec<_> = pictures
        .iter()
        .map(Element::get_bounding_client_rect)
        .collect();
    let min_of = |of: fn(&web_sys::DomRect) -> f64| boxes.iter().map(of).fold(f64::MAX, f64::min);
    let max_of = |of: fn(&web_sys::DomRect) -> f64| boxes.iter().map(of).fold(f64::MIN, f64::max);
    let (left, top) = (min_of(|rect| rect.left()), min_of(|rect| rect.top()));
    if boxes.is_empty() {
        return None;
    }
    let head = MARGIN + LINE * lines.len() as f64;
    let width = max_of(|rect| rect.right()) - left + 2.0 * MARGIN;
    let height = max_of(|rect| rect.bottom()) - top + head + MARGIN;
    let (right, bottom) = (width.round() as i32, height.round() as i32);
    let mut text = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{right}\" height=\"{bottom}\" viewBox=\"0 0 {right} {bottom}\">\n"
    );
    let style = |element: &Element, property: &str| style_of(&window, element, property);
    let background = style(root, "background-color");
    let ink = style(root, "color");
    text.push_str(&format!(
        "<rect width=\"100%\" height=\"100%\" fill=\"{background}\"/>\n"
    ));
    for (at, line) in lines.iter().enumerate() {
        let weight = if at == 0 { 700 } else { 400 };
        text.push_str(&format!(
            "<text x=\"{}\" y=\"{}\" fill=\"{ink}\" font-family=\"sans-serif\" font-size=\"14\" font-weight=\"{weight}\">{}</text>\n",
            Tenths(MARGIN),
            Tenths(MARGIN + LINE * (at as f64 + 0.6)),
            escaped(line),
        ));
    }
    for (picture, rect) in pictures.iter().zip(&boxes) {
        let copy: Element = picture.clone_node_with_deep(true).ok()?.dyn_into().ok()?;
        write_styles(&window, picture, &copy);
        let set = |name: &str, value: f64| copy.set_attribute(name, &Tenths(value).to_string());
        set("x", rect.left() - left + MARGIN).ok()?;
        set("y", rect.top() - top + head).ok()?;
        set("width", rect.width()).ok()?;
        set("height", rect.height()).ok()?;
        copy.set_attribute("xmlns", "http://www.w3.org/2000/svg")
            .ok()?;
        // XML has no `&nbsp;` entity and does not allow control characters.
        let html = copy.outer_html().replace("&nbsp;", "&#160;");
        text.push_str(&visible(html.into()));
        text.push('\n');
    }
    let labels = root.query_selector_all(LABELS).ok()?;
    let labels = (0..labels.length()).filter_map(|at| labels.get(at)?.dyn_into::<Element>().ok());
    for label in labels {
        let rect = label.get_bounding_client_rect();
        let content = label.text_content().unwrap_or_default();
        // The label is scaled with the diagram, which its computed font size does not reflect.
        let zoom = label.parent_element().map_or(1.0, |parent| {
            parent.get_bounding_client_rect().height() / f64::from(parent.client_height().max(1))
        });
        let size = js_sys::parse_float(&style(&label, "font-size"));
        if rect.width() > 0.0 && !content.trim().is_empty() {
            text.push_str(&format!(
                "<text x=\"{}\" y=\"{}\" dominant-baseline=\"central\" fill=\"{}\" font-family=\"sans-serif\" font-size=\"{}\" font-weight=\"{}\">{}</text>\n",
                Tenths(rect.left() - left + MARGIN),
                Tenths(rect.top() - top + head + rect.height() / 2.0),
                style(&label, "color"),
                Tenths(size * zoom),
                style(&label, "font-weight"),
                escaped(content.trim()),
            ));
        }
    }
    text.push_str("</svg>\n");
    Some(Picture {
        text,
        width,
        height,
    })
}

/// SVG source text and its size in CSS pixels.
pub(crate) struct Picture {
    pub text: String,
    width: f64,
    height: f64,
}

impl Picture {
    /// Renders the image as a PNG and passes its `data:` URL to `done`. Does not call `done` if the
    /// browser fails to render it.
    pub(crate) fn draw_png(self, done: impl FnOnce(String) + 'static) -> Option<()> {
        let canvas = super::document()?.create_element("canvas").ok()?;
        let canvas: HtmlCanvasElement = canvas.dyn_into().ok()?;
        canvas.set_width((self.width * SCALE) as u32);
        canvas.set_height((self.height * SCALE) as u32);
        let context: CanvasRenderingContext2d =
            canvas.get_context("2d").ok().flatten()?.dyn_into().ok()?;
        let image = HtmlImageElement::new().ok()?;
        let (drawn, width, height) = (image.clone(), self.width * SCALE, self.height * SCALE);
        let onload = Closure::once_into_js(move || {
            let result = context
                .draw_image_with_html_image_element_and_dw_and_dh(&drawn, 0.0, 0.0, width, height);
            if let Some(address) = result.ok().and_then(|()| canvas.to_data_url().ok()) {
                done(address);
            }
        });
        image.set_onload(Some(onload.unchecked_ref()));
        let code = String::from(js_sys::encode_uri_component(&self.text));
        image.set_src(&format!("data:image/svg+xml;charset=utf-8,{code}"));
        Some(())
    }
}

/// Recursively copies the computed styles of `shown` to attributes on `copy`.
fn write_styles(window: &Window, shown: &Element, copy: &Element) {
    for property in PROPERTIES {
        let value = style_of(window, shown, property);
        if !value.is_empty() && value != "normal" {
            let _ = copy.set_attribute(property, &value);
        }
    }
    if style_of(window, shown, "display") == "none" {
        let _ = copy.set_attribute("display", "none");
    }
    let _ = copy.remove_attribute("class");
    let (shown, copies) = (shown.children(), copy.children());
    for at in 0..shown.length() {
        if let (Some(shown), Some(copy)) = (shown.item(at), copies.item(at)) {
            write_styles(window, &shown, &copy);
        }
    }
}

/// Returns the computed value of a CSS property, quoted for use in an XML attribute.
fn style_of(window: &Window, element: &Element, property: &str) -> String {
    let style = window.get_computed_style(element).ok().flatten();
    let value = style.and_then(|style| style.get_property_value(property).ok());
    value.unwrap_or_default().replace('"', "'")
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
}
