//! Turns the marks of a drawing into SVG. Every element has a key, so that a step updates the
//! elements of the previous one.
use super::pointer::target_attribute;
use crate::components::log_diagram::hatches::hatch_fill;
use crate::components::widgets::px::{px, view_box};
use diagram::{Drawing, Font, Group, Layer, Mark, Rect, Role, Scale, Shape, Target, Text};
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
    let mut tag = element(&Shape::Rect { area, radius: 0, is_hatched: false });
    tag.add_attribute("class", class);
    tag.into()
}

/// Renders groups that have no identity, so that each updates the elements at its place.
pub(in crate::components) fn parts(groups: &[Group]) -> Html {
    groups.iter().map(|it| Html::from(group_without_key(it))).collect()
}

pub(in crate::components) fn layers(layers: &[Layer]) -> Html {
    layers
        .iter()
        .map(|it| html! { <g class={it.class.clone()}>{ parts(&it.groups) }</g> })
        .collect()
}

pub(in crate::components) fn group(group: &Group) -> VTag {
    let mut tag = group_without_key(group);
    tag.key = Some(format!("{}{} {}", group.role.class(), group.id, group.row).into());
    tag
}

fn group_without_key(group: &Group) -> VTag {
    let mut tag = VTag::new("g");
    tag.add_attribute("class", group.classes());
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
    let mut tag = element(&mark.shape);
    match &mark.shape {
        Shape::Rect { is_hatched: true, .. } => {
            tag.add_attribute("fill", hatch_fill(group.hue.unwrap_or(0)));
        }
        Shape::Text(Text { words, font, .. }) => {
            if font.size != Font::PLAIN.size {
                tag.add_attribute("font-size", px(font.size));
            }
            if font.is_bold {
                tag.add_attribute("font-weight", BOLD_WEIGHT);
            }
            tag.add_child(words.clone().into());
        }
        _ => {}
    }
    tag.add_attribute("class", mark.class);
    tag
}

fn element(shape: &Shape) -> VTag {
    let mut tag = VTag::new(shape.element_name());
    shape.attributes(&mut |name, value| tag.add_attribute(name, value));
    tag
}
