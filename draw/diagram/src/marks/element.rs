//! The SVG element of a shape, without its colours and its font. The web app and the writer of SVG
//! files both use it.
use super::mark::Shape;
use crate::geometry::Point;
use std::fmt::Write as _;

impl Shape {
    pub fn element_name(&self) -> &'static str {
        match self {
            Shape::Rect { .. } => "rect",
            Shape::Circle { .. } | Shape::Arc { .. } => "circle",
            Shape::Text(_) => "text",
            Shape::Line(_)
            | Shape::Wave(_)
            | Shape::Slope(..)
            | Shape::Curve(_)
            | Shape::Strike(..)
            | Shape::Path(_)
            | Shape::Symbol { .. } => "path",
        }
    }

    /// Passes the name and the value of each attribute to `add`.
    pub fn attributes(&self, add: &mut dyn FnMut(&'static str, String)) {
        let mut numbers = |numbers: &[(&'static str, i32)]| {
            numbers.iter().for_each(|(name, number)| add(name, number.to_string()));
        };
        match self {
            Shape::Rect { area, radius, .. } => {
                numbers(&[("x", area.x), ("y", area.y), ("width", area.width)]);
                numbers(&[("height", area.height), ("rx", *radius)]);
            }
            Shape::Circle { centre, radius } => {
                numbers(&[("cx", centre.x), ("cy", centre.y), ("r", *radius)]);
            }
            Shape::Arc { centre, radius, degrees } => {
                numbers(&[("r", *radius)]);
                // Office programs ignore `pathLength`, so the dash has its length in pixels.
                let length = (f64::from(degrees * radius)).to_radians().round() as i32;
                add("stroke-dasharray", format!("{length} {}", 7 * radius));
                add("transform", placed(*centre, -90));
            }
            Shape::Line(points) => add("d", outline(points, 'L')),
            Shape::Path(data) => add("d", data.clone()),
            Shape::Wave(swings) => add("d", wave(swings)),
            Shape::Curve(controls) => add("d", outline(controls, 'C')),
            Shape::Strike(from, to) | Shape::Slope(from, to) => {
                add("d", outline(&[*from, *to], 'L'));
            }
            Shape::Symbol { symbol, at, degrees } => {
                add("d", symbol.path().to_owned());
                add("transform", placed(*at, *degrees));
            }
            Shape::Text(text) => {
                let x = if text.is_centred { text.area.centre().x } else { text.area.x };
                numbers(&[("x", x), ("y", text.baseline())]);
                if text.is_centred {
                    add("text-anchor", "middle".to_owned());
                }
            }
        }
    }
}

fn placed(at: Point, degrees: i32) -> String {
    format!("translate({} {}) rotate({degrees})", at.x, at.y)
}

/// Returns a path from the first point through the others, which `command` joins.
fn outline(points: &[Point], command: char) -> String {
    let separators = ['M', command].into_iter().chain(std::iter::repeat(' '));
    let mut outline = String::new();
    for (separator, Point { x, y }) in separators.zip(points) {
        let _ = write!(outline, "{separator}{x} {y}");
    }
    outline
}

/// Returns a path of quadratic curves, which have the `swings` as their control points.
fn wave(swings: &[Point]) -> String {
    let half = |sum: i32| format!("{}{}", sum / 2, if sum % 2 == 0 { "" } else { ".5" });
    let mut outline = String::new();
    for &[Point { x, y }, next] in swings.array_windows() {
        let start = if outline.is_empty() { "M".to_owned() } else { format!("Q{x} {y} ") };
        let _ = write!(outline, "{start}{} {}", half(x + next.x), half(y + next.y));
    }
    outline
}
