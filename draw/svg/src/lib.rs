//! Writes the marks of a drawing as SVG text, for figures, exported pictures and posters.
//!
//! It needs no browser. Every colour is an attribute, and the text avoids the parts of SVG that
//! office programs lack.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
#![forbid(unsafe_code)]

#[cfg(test)]
mod tests;

use bilingual::html::xml_text;
use diagram::paint::{Paint, Theme};
use diagram::{Font, Group, Mark, Shape, Still};
use std::fmt::Write as _;

/// The layout has measured the texts in Inter. Arial is no wider. resvg draws no text unless one of
/// the named fonts is installed, so Linux needs the other two.
pub const FONT_FAMILY: &str =
    "'Raftglass Sans',Inter,Arial,'Liberation Sans','DejaVu Sans',sans-serif";

/// Writes the pictures of one document.
pub struct Writer {
    theme: Theme,
    /// The properties and colours that a class can turn dark. `None` if the theme is fixed.
    dark_classes: Option<Vec<(&'static str, &'static str)>>,
    /// The paint of each mark so far, after the classes around it, its element and its classes.
    paints: Vec<((String, &'static str, &'static str), Paint)>,
    /// The number of pictures so far, which makes the IDs of their patterns differ.
    pictures: usize,
}

impl Writer {
    pub fn new(theme: Theme) -> Self {
        Writer { theme, dark_classes: None, paints: Vec::new(), pictures: 0 }
    }

    /// Creates a writer of light pictures that [`dark_rules`](Self::dark_rules) can turn dark.
    pub fn light_or_dark() -> Self {
        Writer { dark_classes: Some(Vec::new()), ..Writer::new(Theme::Light) }
    }

    /// Returns the style sheet that turns the pictures so far dark, inside the element that `scope`
    /// selects, if the reader prefers that.
    pub fn dark_rules(&self, scope: &str) -> String {
        let mut css = "@media screen and (prefers-color-scheme:dark){".to_owned();
        for (number, (property, name)) in self.dark_classes.iter().flatten().enumerate() {
            let colour = Theme::Dark.colour(name).unwrap_or_default();
            let _ = write!(css, "{scope} .c{number}{{{property}:{colour}}}");
        }
        css + "}"
    }

    /// Returns a rectangle in the colour on which the app draws its diagrams.
    pub fn background(&mut self, width: i32, height: i32) -> String {
        let paint = self.attributes(&[("fill", "card")]);
        format!(r#"<rect width="{width}" height="{height}"{paint}/>"#)
    }

    /// Returns a `g` element whose unit is one CSS pixel. It leaves `text-rendering` to the
    /// document, because CairoSVG garbles text that has `geometricPrecision`.
    pub fn picture(&mut self, still: &Still) -> String {
        self.pictures += 1;
        let (mut body, mut hatched) = (String::new(), Vec::new());
        for layer in still.layers.iter().filter(|layer| !layer.groups.is_empty()) {
            let _ = write!(
                body,
                r#"<g class="{}" transform="translate(0 {})">"#,
                layer.class, layer.top
            );
            for group in &layer.groups {
                let around = [still.class, &layer.class, &group.classes()].join(" ");
                let _ = write!(body, r#"<g class="{}">"#, group.classes());
                for mark in &group.marks {
                    body += &self.mark(&around, group, mark, &mut hatched);
                }
                body += "</g>";
            }
            body += "</g>\n";
        }
        let patterns = String::from_iter(hatched.into_iter().map(|hue| self.hatch_pattern(hue)));
        let (whole, hundredths, size) =
            (still.scale.0 / 100, still.scale.0 % 100, Font::PLAIN.size);
        format!(
            r#"<g transform="scale({whole}.{hundredths:02})" font-family="{FONT_FAMILY}" font-size="{size}" font-weight="500" xml:space="preserve"><defs>{patterns}</defs>{body}</g>"#
        )
    }

    /// Writes a mark, and adds its hue to `hatched` if it needs that pattern.
    fn mark(&mut self, around: &str, group: &Group, mark: &Mark, hatched: &mut Vec<u8>) -> String {
        let name = mark.shape.element_name();
        let (mut start, mut paint) = (format!("<{name}"), self.paint(name, mark.class, around));
        mark.shape.attributes(&mut |name, value| start += &format!(r#" {name}="{value}""#));
        if let Shape::Rect { is_hatched: true, .. } = mark.shape {
            let hue = group.hue.unwrap_or(0);
            hatched.extend((!hatched.contains(&hue)).then_some(hue));
            let _ = write!(start, r#" fill="url(#hatch-{}-{hue})""#, self.pictures);
            paint.retain(|(name, _)| *name != "fill");
        }
        let Shape::Text(text) = &mark.shape else {
            return format!("{start}{}/>", self.attributes(&paint));
        };
        if text.font.size != Font::PLAIN.size {
            let _ = write!(start, r#" font-size="{}""#, text.font.size);
        }
        if text.font.is_bold {
            start += r#" font-weight="600""#;
        }
        let words = xml_text(&text.words);
        // A viewer that ignores `paint-order` would paint a halo over the letters, so the halo is a
        // copy of the text underneath it.
        let mut halo = String::new();
        if paint.contains(&("paint-order", "stroke")) {
            paint.retain(|(name, _)| *name != "paint-order");
            if !paint.contains(&("stroke", "none")) {
                halo = format!("{start}{}>{words}</text>", self.attributes(&paint));
            }
            paint.retain(|(name, _)| !name.starts_with("stroke"));
        }
        format!("{halo}{start}{}>{words}</text>", self.attributes(&paint))
    }

    fn hatch_pattern(&mut self, hue: u8) -> String {
        let [ground, line] = ["hatch__background", "hatch__line"].map(|class| {
            let paint = self.paint("rect", class, diagram::style::hue_class(hue));
            self.attributes(&paint)
        });
        format!(
            r#"<pattern id="hatch-{}-{hue}" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="7" height="7"{ground}/><rect width="2.6" height="7"{line}/></pattern>"#,
            self.pictures
        )
    }

    /// Returns the attributes of [`Paint::of`], which searches the whole table.
    fn paint(
        &mut self,
        element: &'static str,
        classes: &'static str,
        around: &str,
    ) -> Vec<(&'static str, &'static str)> {
        let is_same = |it: &(String, _, _)| (&*it.0, it.1, it.2) == (around, element, classes);
        if let Some((_, paint)) = self.paints.iter().find(|(key, _)| is_same(key)) {
            return paint.attributes().collect();
        }
        let paint = Paint::of(element, classes, around);
        self.paints.push(((around.to_owned(), element, classes), paint));
        paint.attributes().collect()
    }

    /// Returns a paint as attributes, each with a space before it.
    fn attributes(&mut self, paint: &[(&'static str, &'static str)]) -> String {
        let (mut text, mut classes) = (String::new(), Vec::new());
        for &(property, value) in paint {
            let colour = self.theme.colour(value);
            // SVG 1.1 has no transparent colour.
            let plain = if value == "transparent" { "none" } else { value };
            let _ = write!(text, r#" {property}="{}""#, colour.unwrap_or(plain));
            if let Some(known) = self.dark_classes.as_mut().filter(|_| colour.is_some()) {
                let number = known.iter().position(|it| *it == (property, value));
                classes.push(format!("c{}", number.unwrap_or(known.len())));
                known.extend(number.is_none().then_some((property, value)));
            }
        }
        if classes.is_empty() { text } else { format!(r#"{text} class="{}""#, classes.join(" ")) }
    }
}
