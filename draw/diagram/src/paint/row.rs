//! One row of the table of paints.

/// The attributes that make up a paint.
#[derive(Clone, Copy)]
pub(super) enum Property {
    Fill,
    FillOpacity,
    Stroke,
    StrokeWidth,
    StrokeOpacity,
    Dashes,
    Cap,
    Join,
    Opacity,
    Order,
    Decoration,
}

impl Property {
    /// The name of each in SVG and in CSS.
    pub(super) const NAMES: [&str; 11] = [
        "fill",
        "fill-opacity",
        "stroke",
        "stroke-width",
        "stroke-opacity",
        "stroke-dasharray",
        "stroke-linecap",
        "stroke-linejoin",
        "opacity",
        "paint-order",
        "text-decoration",
    ];
}

/// Some values of the paint of some marks. Commas separate alternatives.
pub(super) struct Row {
    /// The classes that a mark must have. `rect` and `text` stand for the kind of its element.
    pub marks: &'static str,
    /// The classes that must be around it, outermost first. A dot joins those of one element.
    pub within: &'static str,
    /// The value of each [`Property`] that the row sets. The others are empty.
    pub values: [&'static str; Property::NAMES.len()],
}

pub(super) const fn mark(marks: &'static str) -> Row {
    Row { marks, within: "", values: [""; _] }
}

impl Row {
    pub(super) const fn within(self, within: &'static str) -> Self {
        Row { within, ..self }
    }

    pub(super) const fn with(mut self, property: Property, value: &'static str) -> Self {
        self.values[property as usize] = value;
        self
    }

    pub(super) const fn fill(self, colour: &'static str) -> Self {
        self.with(Property::Fill, colour)
    }

    pub(super) const fn stroke(self, colour: &'static str) -> Self {
        self.with(Property::Stroke, colour)
    }

    pub(super) const fn width(self, pixels: &'static str) -> Self {
        self.with(Property::StrokeWidth, pixels)
    }

    /// Paints only the outline.
    pub(super) const fn line(self, colour: &'static str) -> Self {
        self.fill("none").stroke(colour)
    }

    /// Paints the inside and the outline in one colour.
    pub(super) const fn solid(self, colour: &'static str) -> Self {
        self.fill(colour).stroke(colour)
    }

    /// Takes the lengths of a dash and of a gap.
    pub(super) const fn dashes(self, lengths: &'static str) -> Self {
        self.with(Property::Dashes, lengths)
    }

    pub(super) const fn round_ends(self) -> Self {
        self.with(Property::Cap, "round")
    }

    pub(super) const fn round_corners(self) -> Self {
        self.with(Property::Join, "round")
    }

    pub(super) const fn opacity(self, opacity: &'static str) -> Self {
        self.with(Property::Opacity, opacity)
    }

    /// Clears the ground around the letters of a text, in the colour of that ground.
    pub(super) const fn halo(self, ground: &'static str) -> Self {
        self.with(Property::Order, "stroke").stroke(ground).width("3")
    }
}
