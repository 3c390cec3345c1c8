//! Exports the visible diagrams as one SVG image, or as a PNG drawn from it.
//!
//! Styles and fonts are inlined, so the image needs nothing from the app and looks the same in any
//! browser. Office programs support only a part of SVG, so the image avoids the rest.
mod slide;

pub(crate) use slide::slide;

use super::lessons::{fetch_bytes, fetch_text};
use bilingual::html::escape;
use cluster::observe::escape_control_chars;
use diagram::Font;
use js_sys::Promise;
use model::tenths::Tenths;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, CanvasRenderingContext2d, CssStyleDeclaration, Element, HtmlCanvasElement,
    HtmlImageElement, Window,
};

/// The CSS properties that the diagrams use.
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
/// The padding around the image, in CSS pixels.
const MARGIN: f64 = 16.0;
/// The font of the first caption line. The others are not bold, and therefore narrower.
const CAPTION_FONT: Font = Font { size: 14, is_bold: true };
/// The height of a caption line, in CSS pixels.
const LINE_HEIGHT: f64 = 22.0;
/// The position of a caption's baseline, as a fraction of the line height.
const BASELINE: f64 = 0.6;
/// No cell or state machine is wider than this, in CSS pixels.
const MAX_MARK_WIDTH: f64 = 300.0;
/// Selects the marks without the borders of the lanes, which can be short after a label.
const MARKS: &str = "text, rect, circle, path:not(.lane-border, .partition-border)";
/// Selects the marks that only invite a click.
const CONTROLS: &str = ".thin__sign";
/// PNG pixels per CSS pixel.
const PNG_SCALE: f64 = 2.0;

/// Returns the `@font-face` rules with the fonts as `data:` URLs.
async fn font_rules(base: &str) -> Option<String> {
    let sheet = fetch_text(format!("{base}fonts.css")).await?;
    let mut parts = sheet.split("url(\"fonts/");
    let mut rules = parts.next()?.to_owned();
    for part in parts {
        let (name, rest) = part.split_once('"')?;
        let (_, font) = fetch_bytes(&format!("{base}fonts/{name}")).await?;
        let font = web_sys::window()?.btoa(&String::from_iter(font.into_iter().map(char::from)));
        rules += &format!("url(\"data:font/woff2;base64,{}\"{rest}", font.ok()?);
    }
    Some(rules)
}

/// Where an image ends on the right.
#[derive(Clone, Copy)]
pub(crate) enum Width {
    /// At the edge of the pane, so that the images of all steps have one size.
    OfPane,
    /// After the last mark or word.
    OfContent,
}

/// Combines the diagrams inside `root` into one image, with the caption `lines` above them. Returns
/// `None` if there are no diagrams.
pub(crate) fn svg(root: &Element, lines: &[String], width: Width) -> Option<SvgImage> {
    let window = root.owner_document()?.default_view()?;
    let diagrams = find_diagrams(root);
    let boxes: Vec<_> = diagrams.iter().map(Element::get_bounding_client_rect).collect();
    let min_of =
        |edge: fn(&web_sys::DomRect) -> f64| boxes.iter().map(edge).fold(f64::MAX, f64::min);
    let max_of =
        |edge: fn(&web_sys::DomRect) -> f64| boxes.iter().map(edge).fold(f64::MIN, f64::max);
    let (left, top) = (min_of(|rect| rect.left()), min_of(|rect| rect.top()));
    if boxes.is_empty() {
        return None;
    }
    let caption_height = MARGIN + LINE_HEIGHT * lines.len() as f64;
    let pane_right = max_of(|rect| rect.right());
    let right = match width {
        Width::OfPane => pane_right,
        Width::OfContent => {
            let caption_width = lines.iter().map(|line| CAPTION_FONT.width(line)).max();
            let caption_right = left + f64::from(caption_width.unwrap_or(0));
            end_of_marks(&diagrams, pane_right).max(caption_right).min(pane_right)
        }
    };
    let width = right - left + 2.0 * MARGIN;
    let height = max_of(|rect| rect.bottom()) - top + caption_height + MARGIN;
    let mut text = String::new();
    let style = |element: &Element, property: &str| computed_style(&window, element, property);
    let background = style(root, "--card");
    let (ink, font) = (style(root, "color"), style(root, "font-family"));
    for (at, line) in lines.iter().enumerate() {
        let weight = if at == 0 { 700 } else { 400 };
        text.push_str(&format!(
            "<text x=\"{}\" y=\"{}\" fill=\"{ink}\" font-family=\"{font}\" font-size=\"{}\" font-weight=\"{weight}\">{}</text>\n",
            Tenths(MARGIN),
            Tenths(MARGIN + LINE_HEIGHT * (at as f64 + BASELINE)),
            CAPTION_FONT.size,
            escape(line),
        ));
    }
    for diagram in &diagrams {
        let frame = Frame::of(diagram);
        let frame = frame.at(frame.left - left + MARGIN, frame.top - top + caption_height);
        text.push_str(&copy_diagram(&window, diagram, frame)?);
    }
    Some(SvgImage::new(width, height, background.trim(), &text))
}

/// Returns the right edge of the last mark. A long shape that runs to the pane's edge is the
/// ground or the strip of a lane, and can be cut.
fn end_of_marks(diagrams: &[Element], pane_right: f64) -> f64 {
    let mut end: f64 = 0.0;
    for mark in diagrams.iter().flat_map(|it| find_all(it, MARKS)) {
        let Frame { left, width, .. } = Frame::of(&mark);
        let is_ground = left + width > pane_right - MARGIN && width > MAX_MARK_WIDTH;
        if mark.tag_name() == "text" || !is_ground {
            end = end.max(left + width);
        }
    }
    end
}

pub(super) fn find_all(root: &Element, selector: &str) -> Vec<Element> {
    let Ok(found) = root.query_selector_all(selector) else {
        return Vec::new();
    };
    let elements = (0..found.length()).filter_map(|at| found.get(at)?.dyn_into().ok());
    elements.collect()
}

/// Returns the visible parts of the logs and of the network diagram, and the SVG that defines the
/// hatch patterns for unpersisted entries, although it has no size.
fn find_diagrams(root: &Element) -> Vec<Element> {
    let mut diagrams = find_all(root, ".logs svg:not(.focus-sign svg), .ring svg, .chart-pane svg");
    diagrams.retain(|svg| {
        Frame::of(svg).width > 0.0 || svg.query_selector("pattern").is_ok_and(|it| it.is_some())
    });
    diagrams
}

/// A rectangle in CSS pixels.
#[derive(Clone, Copy)]
struct Frame {
    left: f64,
    top: f64,
    width: f64,
    height: f64,
}

impl Frame {
    /// Returns the place of an element in the window.
    fn of(element: &Element) -> Self {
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

    fn at(self, left: f64, top: f64) -> Self {
        Frame { left, top, ..self }
    }
}

/// Returns the markup that draws `diagram` in `frame`. It is a group, because some viewers clip a
/// nested `<svg>`, and labels and curves extend beyond their diagram.
fn copy_diagram(window: &Window, diagram: &Element, frame: Frame) -> Option<String> {
    let copy: Element = diagram.clone_node_with_deep(true).ok()?.dyn_into().ok()?;
    let controls = find_all(&copy, CONTROLS);
    inline_styles(window, diagram, &copy);
    controls.iter().for_each(Element::remove);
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
        copy.inner_html(),
    ))
}

/// SVG source text and its size in CSS pixels.
pub(crate) struct SvgImage {
    pub text: String,
    width: f64,
    height: f64,
}

impl SvgImage {
    /// Creates an image of `content`, which is markup from the browser's HTML serializer.
    fn new(width: f64, height: f64, background: &str, content: &str) -> Self {
        let (right, bottom) = (width.round() as i32, height.round() as i32);
        let size = format!("width=\"{right}\" height=\"{bottom}\"");
        let text = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" {size} viewBox=\"0 0 {right} {bottom}\">\n\
             <rect {size} fill=\"{background}\"/>\n{content}</svg>\n"
        );
        SvgImage { text: html_to_xml(&text), width, height }
    }

    /// Adds the app's fonts, because an SVG image cannot load any other file. `base` is the URL of
    /// the app's assets. If they cannot be fetched, the viewer uses its own fonts.
    pub(crate) async fn with_fonts(mut self, base: &str) -> Self {
        let rules = font_rules(base).await;
        if let (Some(rules), Some(end)) = (rules, self.text.find('>')) {
            self.text.insert_str(end + 1, &format!("<style>{rules}</style>"));
        }
        self
    }

    /// Renders the image as a PNG, and returns its `data:` URL.
    pub(crate) async fn to_png_url(&self) -> Option<String> {
        self.draw(PNG_SCALE).await?.to_data_url().ok()
    }

    /// Renders the image as a PNG with `scale` pixels per CSS pixel.
    pub(crate) async fn to_png(&self, scale: f64) -> Option<Blob> {
        let canvas = self.draw(scale).await?;
        let encoded = Promise::new(&mut |resolve, reject| {
            if let Err(error) = canvas.to_blob(&resolve) {
                let _ = reject.call1(&canvas, &error);
            }
        });
        JsFuture::from(encoded).await.ok()?.dyn_into().ok()
    }

    async fn draw(&self, scale: f64) -> Option<HtmlCanvasElement> {
        let image = HtmlImageElement::new().ok()?;
        let loaded = Promise::new(&mut |resolve, reject| {
            image.set_onload(Some(&resolve));
            image.set_onerror(Some(&reject));
        });
        let code = String::from(js_sys::encode_uri_component(&self.text));
        image.set_src(&format!("data:image/svg+xml;charset=utf-8,{code}"));
        JsFuture::from(loaded).await.ok()?;
        let canvas = super::document()?.create_element("canvas").ok()?;
        let canvas: HtmlCanvasElement = canvas.dyn_into().ok()?;
        let (width, height) = (self.width * scale, self.height * scale);
        canvas.set_width(width as u32);
        canvas.set_height(height as u32);
        let context: CanvasRenderingContext2d =
            canvas.get_context("2d").ok().flatten()?.dyn_into().ok()?;
        context
            .draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)
            .ok()?;
        Some(canvas)
    }
}

/// Recursively copies the computed styles of `shown` to attributes on `copy`, and removes the
/// classes of `copy`.
fn inline_styles(window: &Window, shown: &Element, copy: &Element) {
    let style = window.get_computed_style(shown).ok().flatten();
    for property in PROPERTIES {
        let value = attribute_value(style.as_ref(), property);
        if !value.is_empty() && value != "normal" {
            let _ = copy.set_attribute(property, &portable_value(property, value));
        }
    }
    if attribute_value(style.as_ref(), "display") == "none" {
        let _ = copy.set_attribute("display", "none");
    }
    let _ = copy.remove_attribute("class");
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
fn computed_style(window: &Window, element: &Element, property: &str) -> String {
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
