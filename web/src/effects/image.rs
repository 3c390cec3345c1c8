//! Exports the visible diagrams as one SVG image, or as a PNG drawn from it.
//!
//! Styles are inlined, so the image needs neither the app's style sheets nor its fonts and looks
//! the same in any viewer.
use cluster::observe::escape_control_chars;
use etcd_text::html::escape;
use model::tenths::Tenths;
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
/// The padding around the image, in CSS pixels.
const MARGIN: f64 = 16.0;
/// The height of a caption line, in CSS pixels.
const LINE_HEIGHT: f64 = 22.0;
/// The position of a caption's baseline, as a fraction of the line height.
const BASELINE: f64 = 0.6;
/// PNG pixels per CSS pixel.
const PNG_SCALE: f64 = 2.0;

/// Combines the diagrams inside `root` into one image, with the caption `lines` above them. Returns
/// `None` if there are no diagrams.
pub(crate) fn svg(root: &Element, lines: &[String]) -> Option<SvgImage> {
    let window = root.owner_document()?.default_view()?;
    let found = root.query_selector_all(".logs svg, .ring svg").ok()?;
    let diagrams: Vec<Element> = (0..found.length())
        .filter_map(|at| found.get(at)?.dyn_into().ok())
        // Keep the SVG that defines the hatch patterns for unpersisted entries, although it has no
        // size.
        .filter(|svg: &Element| {
            svg.get_bounding_client_rect().width() > 0.0
                || svg.query_selector("pattern").is_ok_and(|it| it.is_some())
        })
        .collect();
    let boxes: Vec<_> = diagrams
        .iter()
        .map(Element::get_bounding_client_rect)
        .collect();
    let min_of =
        |edge: fn(&web_sys::DomRect) -> f64| boxes.iter().map(edge).fold(f64::MAX, f64::min);
    let max_of =
        |edge: fn(&web_sys::DomRect) -> f64| boxes.iter().map(edge).fold(f64::MIN, f64::max);
    let (left, top) = (min_of(|rect| rect.left()), min_of(|rect| rect.top()));
    if boxes.is_empty() {
        return None;
    }
    let caption_height = MARGIN + LINE_HEIGHT * lines.len() as f64;
    let width = max_of(|rect| rect.right()) - left + 2.0 * MARGIN;
    let height = max_of(|rect| rect.bottom()) - top + caption_height + MARGIN;
    let (right, bottom) = (width.round() as i32, height.round() as i32);
    let mut text = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{right}\" height=\"{bottom}\" viewBox=\"0 0 {right} {bottom}\">\n"
    );
    let style = |element: &Element, property: &str| computed_style(&window, element, property);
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
            Tenths(MARGIN + LINE_HEIGHT * (at as f64 + BASELINE)),
            escape(line),
        ));
    }
    for (diagram, rect) in diagrams.iter().zip(&boxes) {
        let copy: Element = diagram.clone_node_with_deep(true).ok()?.dyn_into().ok()?;
        inline_styles(&window, diagram, &copy);
        let set = |name: &str, value: f64| copy.set_attribute(name, &Tenths(value).to_string());
        set("x", rect.left() - left + MARGIN).ok()?;
        set("y", rect.top() - top + caption_height).ok()?;
        set("width", rect.width()).ok()?;
        set("height", rect.height()).ok()?;
        // A line of labels can extend from a lane's head to its log.
        copy.set_attribute("overflow", "visible").ok()?;
        copy.set_attribute("xmlns", "http://www.w3.org/2000/svg")
            .ok()?;
        text.push_str(&copy.outer_html());
        text.push('\n');
    }
    text.push_str("</svg>\n");
    Some(SvgImage {
        text: html_to_xml(&text),
        width,
        height,
    })
}

/// SVG source text and its size in CSS pixels.
pub(crate) struct SvgImage {
    pub text: String,
    width: f64,
    height: f64,
}

impl SvgImage {
    /// Starts rendering the image as a PNG, and later passes its `data:` URL to `done`. Returns
    /// `None` if no canvas can be created. Does not call `done` if rendering fails.
    pub(crate) fn draw_png(self, done: impl FnOnce(String) + 'static) -> Option<()> {
        let canvas = super::document()?.create_element("canvas").ok()?;
        let canvas: HtmlCanvasElement = canvas.dyn_into().ok()?;
        canvas.set_width((self.width * PNG_SCALE) as u32);
        canvas.set_height((self.height * PNG_SCALE) as u32);
        let context: CanvasRenderingContext2d =
            canvas.get_context("2d").ok().flatten()?.dyn_into().ok()?;
        let image = HtmlImageElement::new().ok()?;
        let (drawn, width, height) = (
            image.clone(),
            self.width * PNG_SCALE,
            self.height * PNG_SCALE,
        );
        let onload = Closure::once_into_js(move || {
            let result = context
                .draw_image_with_html_image_element_and_dw_and_dh(&drawn, 0.0, 0.0, width, height);
            if let Some(url) = result.ok().and_then(|()| canvas.to_data_url().ok()) {
                done(url);
            }
        });
        image.set_onload(Some(onload.unchecked_ref()));
        let code = String::from(js_sys::encode_uri_component(&self.text));
        image.set_src(&format!("data:image/svg+xml;charset=utf-8,{code}"));
        Some(())
    }
}

/// Recursively copies the computed styles of `shown` to attributes on `copy`, and removes the
/// classes of `copy`.
fn inline_styles(window: &Window, shown: &Element, copy: &Element) {
    for property in PROPERTIES {
        let value = computed_style(window, shown, property);
        if !value.is_empty() && value != "normal" {
            let _ = copy.set_attribute(property, &value);
        }
    }
    if computed_style(window, shown, "display") == "none" {
        let _ = copy.set_attribute("display", "none");
    }
    let _ = copy.remove_attribute("class");
    let (shown, copies) = (shown.children(), copy.children());
    for at in 0..shown.length() {
        if let (Some(shown), Some(copy)) = (shown.item(at), copies.item(at)) {
            inline_styles(window, &shown, &copy);
        }
    }
}

/// Returns the computed value of a CSS property, quoted for use in an XML attribute.
fn computed_style(window: &Window, element: &Element, property: &str) -> String {
    let style = window.get_computed_style(element).ok().flatten();
    let value = style.and_then(|style| style.get_property_value(property).ok());
    value.unwrap_or_default().replace('"', "'")
}

/// Makes markup from the browser's HTML serializer well-formed XML. XML has no `&nbsp;`, and allows
/// neither control characters, U+FFFE and U+FFFF nor a `<` in an attribute value.
fn html_to_xml(html: &str) -> String {
    let mut xml = String::new();
    let (mut in_tag, mut in_value) = (false, false);
    for c in escape_control_chars(html.replace("&nbsp;", "&#160;").into()).chars() {
        match c {
            '"' if in_tag => in_value = !in_value,
            '<' | '>' if !in_value => in_tag = c == '<',
            _ => {}
        }
        match c {
            '<' if in_value => xml.push_str("&lt;"),
            '\u{fffe}' | '\u{ffff}' => xml.push(char::REPLACEMENT_CHARACTER),
            _ => xml.push(c),
        }
    }
    xml
}

#[cfg(test)]
mod tests {
    use super::html_to_xml;

    #[test]
    fn characters_that_xml_forbids_are_replaced() {
        assert_eq!(
            html_to_xml("<g id=\"a>b<c\u{fffe}\">\"\u{ffff}\u{1}&nbsp;&amp;nbsp;</g>\n"),
            "<g id=\"a>b&lt;c\u{fffd}\">\"\u{fffd}␁&#160;&amp;nbsp;</g>\n"
        );
    }
}
