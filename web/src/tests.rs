//! Tests of the style sheets and the layers.

mod color_contrast;
mod layers;
mod style_sheets;
