//! The paint of every mark. The SVG writer and the canvases look it up here, and the style sheets
//! are generated from it.
mod colours;
mod row;
#[cfg(test)]
mod style_sheets;
mod table;

pub use colours::Theme;

use row::Property;
use table::{ROWS, STAND_INS};

/// The value of each [`Property`], or an empty text if it has SVG's default. A colour is its name.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Paint([&'static str; Property::NAMES.len()]);

impl Paint {
    /// Returns the paint of an SVG element, such as `rect`, that has these `classes`. `around` has
    /// the classes of its group, its layer and its drawing.
    pub fn of(element: &str, classes: &str, around: &str) -> Self {
        let own = format!("{element} {classes}");
        let mut paint = Paint::default();
        for row in ROWS.iter().filter(|it| matches(it.marks, &own) && matches(it.within, around)) {
            for (value, new) in paint.0.iter_mut().zip(row.values) {
                if !new.is_empty() {
                    *value = new;
                }
            }
        }
        for property in [Property::Fill, Property::Stroke] {
            paint.0[property as usize] = resolve(paint.0[property as usize], around);
        }
        paint
    }

    /// Iterates over the name and the value of each SVG attribute.
    pub fn attributes(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        Property::NAMES.into_iter().zip(self.0).filter(|(_, value)| !value.is_empty())
    }

    /// Returns the name of the colour that fills the mark, if it is filled.
    pub fn fill(self) -> Option<&'static str> {
        self.visible(Property::Fill)
    }

    /// Returns the name of the colour and the width of the outline, if the mark has one.
    pub fn stroke(self) -> Option<(&'static str, &'static str)> {
        Some((self.visible(Property::Stroke)?, self.visible(Property::StrokeWidth).unwrap_or("1")))
    }

    fn visible(self, property: Property) -> Option<&'static str> {
        Some(self.0[property as usize]).filter(|it| !matches!(*it, "" | "none" | "transparent"))
    }
}

/// Returns whether `classes` has all classes of one of the comma-separated `alternatives`.
fn matches(alternatives: &str, classes: &str) -> bool {
    let has = |wanted: &str| wanted.is_empty() || classes.split(' ').any(|it| it == wanted);
    alternatives.split(',').any(|alternative| alternative.split([' ', '.']).all(has))
}

/// Replaces a stand-in, such as `hue`, with the colour that it has among the classes `around`.
fn resolve(colour: &'static str, around: &str) -> &'static str {
    let applying = STAND_INS.iter().filter(|(within, _)| matches(within, around));
    let latest = applying.flat_map(|(_, colours)| *colours).rfind(|(name, _)| *name == colour);
    latest.map_or(colour, |(_, colour)| resolve(colour, around))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_gets_the_hue_of_its_group() {
        let paint = Paint::of("rect", "cell__box", "logs cell term-3");
        assert_eq!(
            (paint.fill(), paint.stroke()),
            (Some("term-3-fill"), Some(("term-3-line", "1.3")))
        );
    }

    #[test]
    fn a_request_has_the_colour_of_its_term_or_else_is_ink() {
        let fill = |around| Paint::of("path", "marker", around).fill();
        assert_eq!(
            ["is-request term-2", "is-request"].map(fill),
            [Some("term-2-solid"), Some("ink")]
        );
    }

    #[test]
    fn a_later_row_replaces_only_its_own_values() {
        let leader = Paint::of("circle", "badge__disc", "logs badge is-leader term-1");
        assert_eq!(
            (leader.fill(), leader.stroke()),
            (Some("term-1-solid"), Some(("term-1-solid", "1.7")))
        );
    }

    #[test]
    fn every_colour_in_the_table_exists() {
        let stand_ins = Vec::from_iter(STAND_INS.iter().flat_map(|(_, colours)| *colours));
        let of_rows = ROWS
            .iter()
            .flat_map(|it| [Property::Fill, Property::Stroke].map(|at| it.values[at as usize]));
        for name in of_rows.chain(stand_ins.iter().map(|(_, colour)| *colour)) {
            let is_known =
                Theme::Light.colour(name).is_some() || stand_ins.iter().any(|it| it.0 == name);
            assert!(is_known || ["", "none", "transparent"].contains(&name), "{name}");
        }
    }
}
