//! Exports the visible diagrams as one SVG image, or as a PNG drawn from it.
//!
//! The image needs nothing from the app, and looks the same in any browser.
mod slide;

pub(crate) use slide::slide;

use super::fonts;
use bilingual::html::xml_text;
use diagram::paint::Theme;
use diagram::{Font, Still};
use js_sys::Promise;
use model::store::base::prefs;
use std::fmt::Write as _;
use svg::{FONT_FAMILY, Writer};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};

/// The padding around the image, and between two of its diagrams, in CSS pixels.
const MARGIN: i32 = 16;
/// The font of the first caption line. The others are not bold, and therefore narrower.
const CAPTION_FONT: Font = Font { size: 14, is_bold: true };
/// The height of a caption line, and the distance from its top to its baseline.
const CAPTION_LINE: (i32, i32) = (22, 13);
/// PNG pixels per CSS pixel.
const PNG_SCALE: f64 = 2.0;

/// Returns the colours in which the browser shows the chosen theme.
fn colours(theme: prefs::Theme) -> Theme {
    let prefers_dark = || {
        let query = web_sys::window()?.match_media("(prefers-color-scheme: dark)").ok()??;
        Some(query.matches())
    };
    match theme {
        prefs::Theme::Projector => Theme::Projector,
        prefs::Theme::Dark => Theme::Dark,
        prefs::Theme::Auto if prefers_dark() == Some(true) => Theme::Dark,
        prefs::Theme::Auto | prefs::Theme::Light => Theme::Light,
    }
}

/// Puts `diagrams` side by side, with the caption `lines` above them. Returns `None` if there is
/// nothing to draw.
pub(crate) fn svg(theme: prefs::Theme, diagrams: &[Still], lines: &[String]) -> Option<SvgImage> {
    let theme = colours(theme);
    let (mut writer, mut content) = (Writer::new(theme), String::new());
    let (mut right, mut top) = (MARGIN, MARGIN);
    for (at, line) in lines.iter().enumerate() {
        let _ = writeln!(
            content,
            r#"<text x="{MARGIN}" y="{}" fill="{}" font-family="{FONT_FAMILY}" font-size="{}" font-weight="{}">{}</text>"#,
            top + CAPTION_LINE.1,
            theme.colour("ink")?,
            CAPTION_FONT.size,
            if at == 0 { 700 } else { 400 },
            xml_text(line),
        );
        top += CAPTION_LINE.0;
    }
    for still in diagrams {
        content += &placed(&mut writer, still, right, top);
        right += still.size().0 + MARGIN;
    }
    let height = top + diagrams.iter().map(|it| it.size().1).max()? + MARGIN;
    let caption_width = lines.iter().map(|line| CAPTION_FONT.width(line)).max().unwrap_or(0);
    Some(SvgImage::new(&mut writer, right.max(caption_width + 2 * MARGIN), height, &content))
}

/// Writes a diagram with its top left corner at this place.
fn placed(writer: &mut Writer, still: &Still, left: i32, top: i32) -> String {
    format!("<g transform=\"translate({left} {top})\">{}</g>\n", writer.picture(still))
}

/// SVG source text and its size in CSS pixels.
pub(crate) struct SvgImage {
    pub text: String,
    width: i32,
    height: i32,
}

impl SvgImage {
    fn new(writer: &mut Writer, width: i32, height: i32, content: &str) -> Self {
        let text = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"0 0 {width} {height}\" text-rendering=\"geometricPrecision\">\n{}\n{content}</svg>\n",
            writer.background(width, height),
        );
        SvgImage { text, width, height }
    }

    /// Adds the fonts that the image uses, because it cannot load any other file. `base` is the URL
    /// of the app's assets. If they cannot be fetched, the viewer uses its own fonts.
    pub(crate) async fn with_fonts(mut self, base: &str) -> Self {
        let rules = fonts::rules(base, self.text.contains(fonts::MONO)).await;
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
        let (width, height) = (f64::from(self.width) * scale, f64::from(self.height) * scale);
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
