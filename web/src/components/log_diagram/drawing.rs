//! Turns the marks of a drawing into SVG. Every element has a key, so that a step updates the
//! elements of the previous one.
use super::pointer::target_attribute;
use crate::components::log_diagram::hatches::hatch_fill;
use crate::components::widgets::px::{px, view_box};
use diagram::style::hue_class;
use diagram::{Drawing, Font, Group, Mark, Point, Rect, Role, Scale, Shape, Target, Text};
use model::tenths::Tenths;
use std::fmt::Write as _;
use yew::prelude::*;
use yew::virtual_dom::{VList, VTag};

/// The weight of a bold text. `diagram::Font` has the widths of its characters.
pub(in crate::components) const BOLD_WEIGHT: &str = "620";

/// The size of an `svg` element.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Canvas {
    pub width: i32,
    pub height: i32,
    pub scale: Scale,
}

impl Canvas {
    pub(crate) fn of(drawing: &Drawing) -> Self {
        Canvas { width: drawing.width, height: drawing.height, scale: drawing.scale }
    }
}

/// Formats a length of the diagram in CSS pixels.
pub(crate) fn scaled(length: i32, scale: Scale) -> String {
    let hundredths = scale.to_hundredths_of_pixel(length);
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}

pub(crate) fn canvas(
    class: &'static str,
    Canvas { width, height, scale }: Canvas,
    content: Html,
) -> Html {
    html! {
        <svg {class} width={scaled(width, scale)} height={scaled(height, scale)} viewBox={view_box(width, height)} aria-hidden="true">{ content }</svg>
    }
}

pub(crate) fn svg(class: &'static str, drawing: &Drawing) -> Html {
    canvas(
        class,
        Canvas::of(drawing),
        drawing.groups.iter().map(|it| Html::from(group(it))).collect(),
    )
}

/// Like [`svg`], but the keyboard and screen readers reach the folds and the drawn buttons.
pub(super) fn svg_with_buttons(class: &'static str, drawing: &Drawing) -> Html {
    let Canvas { width, height, scale } = Canvas::of(drawing);
    let accessible = |it: &Group| {
        let mut tag = group(it);
        let name = match it.target {
            Some(Target::Expand(..)) => "expand",
            Some(Target::CauseRejection) => "offer-rejection",
            Some(Target::Follower(_)) => {
                tag.add_attribute("aria-pressed", (!it.variant.is_empty()).to_string());
                "backoff-of"
            }
            _ => {
                tag.add_attribute("aria-hidden", "true");
                return Html::from(tag);
            }
        };
        tag.add_attribute("role", "button");
        tag.add_attribute("tabindex", "0");
        tag.add_attribute("aria-label", it.title.clone());
        tag.add_attribute("data-name", name);
        Html::from(tag)
    };
    html! {
        <svg {class} width={scaled(width, scale)} height={scaled(height, scale)} viewBox={view_box(width, height)} role="none">
            { for drawing.groups.iter().map(accessible) }
        </svg>
    }
}

pub(super) fn rect(class: &'static str, area: Rect) -> Html {
    let mut tag = rect_tag(area);
    tag.add_attribute("class", class);
    tag.into()
}

pub(in crate::components) fn classes(group: &Group) -> String {
    [group.role.class(), group.variant, group.hue.map_or("", hue_class)].join(" ")
}

fn group(group: &Group) -> VTag {
    let mut tag = VTag::new("g");
    tag.key = Some(format!("{}{} {}", group.role.class(), group.id, group.row).into());
    tag.add_attribute("class", classes(group));
    if let Some((name, value)) = group.target.map(target_attribute) {
        tag.add_attribute(name, value);
    }
    if group.role == Role::Cell {
        tag.add_attribute("data-index", group.id.to_string());
    }
    let mut children = Vec::new();
    if !group.title.is_empty() {
        children.push(html! { <title key="title">{ &group.title }</title> });
    }
    // A mark is known by its element's name, and by how many of those precede it.
    let mut names = Vec::new();
    for it in &group.marks {
        let mut child = mark(it, group);
        let name = child.tag().as_bytes()[0];
        let ordinal = names.iter().filter(|earlier| **earlier == name).count();
        names.push(name);
        child.key = Some((ordinal << 8 | usize::from(name)).into());
        children.push(child.into());
    }
    tag.add_child(VList::with_children(children, None).into());
    tag
}

fn mark(mark: &Mark, group: &Group) -> VTag {
    let mut tag = match &mark.shape {
        Shape::Rect { area, radius, is_hatched } => {
            let mut tag = rect_tag(*area);
            tag.add_attribute("rx", px(radius));
            if *is_hatched {
                tag.add_attribute("fill", hatch_fill(group.hue.unwrap_or(0)));
            }
            tag
        }
        Shape::Circle { centre, radius } => {
            element("circle", &[("cx", centre.x), ("cy", centre.y), ("r", *radius)])
        }
        Shape::Arc { centre, radius, degrees } => {
            let mut tag = element("circle", &[("r", *radius), ("pathLength", 360)]);
            tag.add_attribute("stroke-dasharray", format!("{degrees} 360"));
            tag.add_attribute(
                "transform",
                format!("translate({} {}) rotate(-90)", centre.x, centre.y),
            );
            tag
        }
        Shape::Line(points) => path(points, 'L'),
        Shape::Wave(swings) => wave(swings),
        Shape::Curve(controls) => path(controls, 'C'),
        Shape::Strike(from, to) | Shape::Slope(from, to) => path(&[*from, *to], 'L'),
        Shape::Symbol { symbol, at, degrees } => {
            let mut tag = VTag::new("path");
            tag.add_attribute("d", symbol.path());
            tag.add_attribute(
                "transform",
                format!("translate({} {}) rotate({degrees})", at.x, at.y),
            );
            tag
        }
        Shape::Text(words) => text(words),
    };
    tag.add_attribute("class", mark.class);
    tag
}

fn element(name: &'static str, numbers: &[(&'static str, i32)]) -> VTag {
    let mut tag = VTag::new(name);
    for (attribute, number) in numbers {
        tag.add_attribute(attribute, px(number));
    }
    tag
}

fn rect_tag(Rect { x, y, width, height }: Rect) -> VTag {
    element("rect", &[("x", x), ("y", y), ("width", width), ("height", height)])
}

/// Returns a path from the first point through the others, which `command` joins.
fn path(points: &[Point], command: char) -> VTag {
    let mut outline = String::new();
    for (separator, Point { x, y }) in
        ['M', command].into_iter().chain(std::iter::repeat(' ')).zip(points)
    {
        let _ = write!(outline, "{separator}{x} {y}");
    }
    let mut tag = VTag::new("path");
    tag.add_attribute("d", outline);
    tag
}

/// Returns a path of quadratic curves, which have the `swings` as their control points.
fn wave(swings: &[Point]) -> VTag {
    let mut outline = String::new();
    for pair in swings.windows(2) {
        let (Point { x, y }, next) = (pair[0], pair[1]);
        let start = if outline.is_empty() { "M".to_owned() } else { format!("Q{x} {y} ") };
        let [end_x, end_y] = [x + next.x, y + next.y].map(|sum| Tenths(f64::from(sum) / 2.0));
        let _ = write!(outline, "{start}{end_x} {end_y}");
    }
    let mut tag = VTag::new("path");
    tag.add_attribute("d", outline);
    tag
}

fn text(text: &Text) -> VTag {
    let x = if text.is_centred { text.area.centre().x } else { text.area.x };
    let mut tag = element("text", &[("x", x), ("y", text.baseline())]);
    if text.is_centred {
        tag.add_attribute("text-anchor", "middle");
    }
    if text.font.size != Font::PLAIN.size {
        tag.add_attribute("font-size", px(text.font.size));
    }
    if text.font.is_bold {
        tag.add_attribute("font-weight", BOLD_WEIGHT);
    }
    tag.add_child(text.words.clone().into());
    tag
}
