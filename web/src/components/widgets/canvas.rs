//! Prepares a canvas for painting.
use crate::components::log_diagram::drawing::scaled;
use diagram::Scale;
use diagram::paint::Paint;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

pub(crate) fn context(canvas: &HtmlCanvasElement) -> Option<CanvasRenderingContext2d> {
    canvas.get_context("2d").ok()??.dyn_into().ok()
}

/// Gives a canvas the size of a drawing, and returns the device pixels per pixel of that drawing.
pub(crate) fn fit(canvas: &HtmlCanvasElement, (width, height): (i32, i32), scale: Scale) -> f64 {
    let device = web_sys::window().map_or(1.0, |it| it.device_pixel_ratio());
    let ratio = device * f64::from(scale.to_hundredths_of_pixel(1)) / 100.0;
    let pixels = [width, height].map(|it| (f64::from(it) * ratio) as u32);
    // Setting a size clears the canvas, even if it is the same.
    if [canvas.width(), canvas.height()] != pixels {
        canvas.set_width(pixels[0]);
        canvas.set_height(pixels[1]);
    }
    let _ = canvas.style().set_property("width", &format!("{}px", scaled(width, scale)));
    ratio
}

/// A paint with the colours that the browser has for it now.
#[derive(PartialEq)]
pub(crate) struct Brush {
    pub fill: Option<String>,
    pub stroke: Option<String>,
    pub stroke_width: f64,
}

impl Brush {
    pub(crate) fn new(canvas: &HtmlCanvasElement, paint: Paint) -> Self {
        let colour = |name| style_property(canvas, &format!("--{name}"));
        let (stroke, width) = paint.stroke().unzip();
        Brush {
            fill: paint.fill().and_then(colour),
            stroke: stroke.and_then(colour),
            stroke_width: width.map_or(0.0, js_sys::parse_float),
        }
    }
}

/// Returns the computed value of a CSS property, which follows the theme and forced colours.
pub(crate) fn style_property(canvas: &HtmlCanvasElement, name: &str) -> Option<String> {
    web_sys::window()?.get_computed_style(canvas).ok()??.get_property_value(name).ok()
}
