//! Copies a drawing that is not made of marks from the page: the inside of a node, the states of a
//! `Progress`, the chart or the sequence diagram.
use crate::effects::find_all;
use cluster::observe::escape_control_chars;
use model::tenths::Tenths;
use wasm_bindgen::JsCast;
use web_sys::{CssStyleDeclaration, Element, Window};

/// The CSS properties that those drawings use.
const PROPERTIES: [&str; 19] = [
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
    "text-rendering",
    "dominant-baseline",
    "letter-spacing",
    "paint-order",
    "visibility",
];

/// A rectangle in CSS pixels.
#[derive(Clone, Copy)]
pub(super) struct Frame {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}

impl Frame {
    /// Returns the place of an element in the window.
    pub(super) fn of(element: &Element) -> Self {
        let rect = element.get_bounding_client_rect();
        Frame { left: rect.left(), top: rect.top(), width: rect.width(), height: rect.height() }
    }

    /// Returns the `viewBox` of an SVG element, if it has one.
    fn view_box(svg: &Element) -> Option<Self> {
        let text = svg.get_attribute("viewBox")?;
        let mut numbers = text.split(' ').map(js_sys::parse_float);
        Some(Frame {
            left: numbers.next()?,
            top: numbers.next()?,
            width: numbers.next()?,
            height: numbers.next()?,
        })
    }

    pub(super) fn at(self, left: f64, top: f64) -> Self {
        Frame { left, top, ..self }
    }
}

/// Returns the markup that draws `diagram` in `frame`. It is a group, because some viewers clip a
/// nested `<svg>`, and labels and curves extend beyond their diagram.
pub(super) fn copy(diagram: &Element, frame: Frame) -> Option<String> {
    let window = &diagram.owner_document()?.default_view()?;
    let copy: Element = diagram.clone_node_with_deep(true).ok()?.dyn_into().ok()?;
    inline_styles(window, diagram, &copy);
    let (mut left, mut top, mut scale) = (frame.left, frame.top, 1.0);
    if let Some(view) = Frame::view_box(diagram).filter(|it| it.width > 0.0 && it.height > 0.0) {
        scale = (frame.width / view.width).min(frame.height / view.height);
        left += (frame.width - view.width * scale) / 2.0 - view.left * scale;
        top += (frame.height - view.height * scale) / 2.0 - view.top * scale;
    }
    Some(format!(
        "<g transform=\"translate({} {}) scale({scale:.3})\" opacity=\"{}\">{}</g>\n",
        Tenths(left),
        Tenths(top),
        computed_style(window, diagram, "opacity"),
        html_to_xml(&copy.inner_html()),
    ))
}

/// Recursively copies the computed styles of `shown` to attributes on `copy`. It removes classes,
/// tooltips, labels and hidden elements, because they can have values that the picture lacks.
fn inline_styles(window: &Window, shown: &Element, copy: &Element) {
    let style = window.get_computed_style(shown).ok().flatten();
    if shown.tag_name() == "title" || attribute_value(style.as_ref(), "display") == "none" {
        return copy.remove();
    }
    for property in PROPERTIES {
        let value = attribute_value(style.as_ref(), property);
        if !value.is_empty() && value != "normal" {
            let _ = copy.set_attribute(property, &portable_value(property, value));
        }
    }
    for name in ["class", "aria-label"] {
        let _ = copy.remove_attribute(name);
    }
    // Go backward, because a halo is inserted before its text.
    let (children, copies) = (shown.children(), copy.children());
    for at in (0..children.length()).rev() {
        if let (Some(shown), Some(copy)) = (children.item(at), copies.item(at)) {
            inline_styles(window, &shown, &copy);
        }
    }
    separate_halo(copy);
}

/// Rewrites a computed value in the form of SVG 1.1, which has nine weights and no quotes in URLs.
fn portable_value(property: &str, value: String) -> String {
    match value.parse::<u32>() {
        Ok(weight) if property == "font-weight" => ((weight + 49) / 100 * 100).to_string(),
        _ if value.starts_with("url(") => value.replace('\'', ""),
        _ => value,
    }
}

/// Moves the halo of a text to a copy underneath it. A viewer that ignores `paint-order` would
/// paint the halo over the letters.
fn separate_halo(text: &Element) -> Option<()> {
    let has_halo = text.tag_name() == "text"
        && text.get_attribute("paint-order")?.starts_with("stroke")
        && text.get_attribute("stroke")? != "none";
    if has_halo {
        let halo = text.clone_node_with_deep(true).ok()?;
        text.before_with_node_1(&halo).ok()?;
        for part in find_all(text, "tspan").iter().chain([text]) {
            part.set_attribute("stroke", "none").ok()?;
        }
    }
    Some(())
}

/// Returns the computed value of a CSS property, quoted for use in an XML attribute.
pub(super) fn computed_style(window: &Window, element: &Element, property: &str) -> String {
    attribute_value(window.get_computed_style(element).ok().flatten().as_ref(), property)
}

fn attribute_value(style: Option<&CssStyleDeclaration>, property: &str) -> String {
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
