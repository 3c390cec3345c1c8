//! The shapes and texts of a chart, which is drawn from top to bottom.

use super::axis::{Axis, seconds};
use diagram::style::Hue;
use diagram::{Font, Group, Layer, Point, Rect, Still, Text, ink};
use history::Period;
use std::fmt::Write;

/// The height of a line of text.
pub(super) const LINE: i32 = 16;

/// The space between two texts in a line.
pub(super) const TEXT_GAP: i32 = 12;

const SWATCH_WIDTH: i32 = 14;

/// The top and the bottom of a plot.
pub(super) type Band = (i32, i32);

/// The class and the thickness of a bar.
pub(super) type Swatch = (&'static str, i32);

#[derive(Clone, Debug, PartialEq)]
pub struct DrawingVm {
    pub width: i32,
    pub height: i32,
    pub axis: Axis,
    /// From back to front.
    pub(super) layers: Vec<Series>,
    pub(super) texts: Vec<Text>,
    pub faults: Vec<FaultVm>,
    /// The part in which the horizontal position stands for a time.
    pub plot: Rect,
    /// The text for screen readers.
    pub description: String,
}

/// The tick of the faults and repairs at one place of the axis.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultVm {
    /// The area that the pointer can hover over.
    pub target: Rect,
    /// Their time and their names, which appear on hover and on focus.
    pub tip: Text,
}

/// All shapes with one look. They become one element, because there can be thousands.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Series {
    pub class: &'static str,
    pub hue: Option<Hue>,
    pub form: Form,
    pub shapes: Vec<Rect>,
}

/// How the rectangle of a shape is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Form {
    Area,
    /// From the top left to the bottom right corner. Without a size, it is a dot.
    Line,
    Cross,
}

/// Returns a text with its top left corner at this place.
pub(super) fn text(x: i32, top: i32, font: Font, words: String) -> Text {
    Text::start(words, font, Point::new(x, top + font.ascent() - font.baseline_drop()))
}

impl Series {
    fn group(&self) -> Group {
        let mut outline = String::new();
        for Rect { x, y, width, height } in &self.shapes {
            let _ = match self.form {
                Form::Area => write!(outline, "M{x} {y}h{width}v{height}H{x}z"),
                Form::Line => write!(outline, "M{x} {y}l{width} {height}"),
                Form::Cross => {
                    write!(outline, "M{x} {y}l{width} {height}m0-{height}l-{width} {height}")
                }
            };
        }
        Group { hue: self.hue, ..Group::part() }.path(self.class, outline)
    }
}

impl DrawingVm {
    pub(super) fn new(width: i32, period: Period) -> Self {
        let (layers, texts, faults, plot, description) = Default::default();
        let axis = Axis::new(width, period);
        DrawingVm { width, height: 0, axis, layers, texts, faults, plot, description }
    }

    /// Returns the marks, without the tips of the faults.
    pub fn still(&self) -> Still {
        let words = self.texts.iter().fold(Group::part(), |group, text| {
            group.text(if text.font.is_bold { ink::STRONG } else { ink::SOFT }, text.clone())
        });
        let groups = self.layers.iter().map(Series::group).chain([words]).collect();
        Still::new((self.width, self.height), vec![Layer::of("", groups)], self.description.clone())
    }

    pub fn is_in_plot(&self, Point { x, y }: Point) -> bool {
        (self.plot.x..=self.plot.right()).contains(&x)
            && (self.plot.y..=self.plot.bottom()).contains(&y)
    }

    /// Makes a band a part of the plot, with everything between it and the earlier bands.
    pub(super) fn extend_plot(&mut self, (top, bottom): Band) {
        let top = if self.plot.height == 0 { top } else { self.plot.y };
        self.plot = Rect::new(self.axis.left, top, self.axis.right - self.axis.left, bottom - top);
    }

    /// Returns the shapes of a layer, and adds that layer if it is new.
    pub(super) fn layer(
        &mut self,
        class: &'static str,
        hue: Option<Hue>,
        form: Form,
    ) -> &mut Vec<Rect> {
        let found = self.layers.iter().position(|it| (it.class, it.hue) == (class, hue));
        let at = found.unwrap_or_else(|| {
            self.layers.push(Series { class, hue, form, shapes: Vec::new() });
            self.layers.len() - 1
        });
        &mut self.layers[at].shapes
    }

    /// Adds an area, or widens the previous one if it continues that.
    pub(super) fn fill(&mut self, class: &'static str, area: Rect) {
        let shapes = self.layer(class, None, Form::Area);
        match shapes.last_mut() {
            Some(last) if (last.right(), last.y, last.height) == (area.x, area.y, area.height) => {
                last.width += area.width
            }
            _ => shapes.push(area),
        }
    }

    pub(super) fn draw_time(&mut self, class: &'static str, at_ms: u64, (top, bottom): Band) {
        let line = Rect::new(self.axis.x(at_ms), top, 0, bottom - top);
        self.layer(class, None, Form::Line).push(line);
    }

    /// Marks an area behind everything else.
    pub(super) fn shade(&mut self, class: &'static str, (left, right): (i32, i32), band: Band) {
        if self.layers.iter().all(|it| it.class != class) {
            self.layers
                .insert(0, Series { class, hue: None, form: Form::Area, shapes: Vec::new() });
        }
        let (top, bottom) = band;
        self.layer(class, None, Form::Area).push(Rect::new(left, top, right - left, bottom - top));
    }

    pub(super) fn write(&mut self, x: i32, top: i32, font: Font, words: String) {
        self.texts.push(text(x, top, font, words));
    }

    /// Writes a text unless it would meet an earlier one. Returns whether it has.
    pub(super) fn write_if_free(&mut self, x: i32, top: i32, font: Font, words: String) -> bool {
        let (right, bottom) = (x + font.width(&words), top + font.ascent() + font.descent());
        let meets = |Text { area, .. }: &Text| {
            area.x < right + TEXT_GAP / 2
                && x < area.right() + TEXT_GAP / 2
                && area.y < bottom
                && top < area.bottom()
        };
        let is_free = !self.texts.iter().any(meets);
        if is_free {
            self.write(x, top, font, words);
        }
        is_free
    }

    /// Writes a label to the left of the plots, centred on `y`. Returns whether it had room.
    pub(super) fn write_label(&mut self, y: i32, words: String) -> bool {
        let x = self.axis.left - 6 - Font::PLAIN.width(&words);
        self.write_if_free(x.max(0), y - 6, Font::PLAIN, words)
    }

    pub(super) fn write_heading(&mut self, words: String) {
        for line in Font::BOLD.wrap(&words, self.width) {
            self.write(0, self.height + 3, Font::BOLD, line);
            self.height += LINE;
        }
    }

    /// Writes some items on as few lines as they need.
    pub(super) fn write_flowing(
        &mut self,
        items: impl Iterator<Item = (Option<Swatch>, String)>,
        font: Font,
    ) {
        let mut x = 0;
        for (swatch, words) in items {
            let indent = if swatch.is_some() { SWATCH_WIDTH + 4 } else { 0 };
            let width = indent + font.width(&words);
            if x > 0 && x + width > self.width {
                (x, self.height) = (0, self.height + LINE);
            }
            if let Some((class, thickness)) = swatch {
                self.fill(class, Rect::new(x, self.height + 5, SWATCH_WIDTH, thickness));
            }
            self.write(x + indent, self.height + 1, font, words);
            x += width + TEXT_GAP;
        }
        self.height += LINE;
    }

    pub(super) fn write_axis(&mut self) {
        for at_ms in self.axis.ticks() {
            let words = seconds(at_ms);
            let width = Font::PLAIN.width(&words);
            let x = (self.axis.x(at_ms) - width / 2).min(self.width - width);
            self.write_if_free(x, self.height + 2, Font::PLAIN, words);
        }
        self.height += LINE;
    }
}
