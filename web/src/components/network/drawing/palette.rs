//! Takes the look of each mark on the canvas from a sample element with the same classes, so the
//! style sheets stay the only source of colours.
use diagram::style::Hue;
use diagram::{Group, Mark};
use std::rc::Rc;
use web_sys::{CssStyleDeclaration, Element};

const SVG_NAMESPACE: &str = "http://www.w3.org/2000/svg";

/// The variant and the hue of a group, and the class of its mark.
type Look = (&'static str, Option<Hue>, &'static str);

#[derive(PartialEq)]
pub(super) struct Brush {
    pub fill: Option<String>,
    pub stroke: Option<String>,
    pub stroke_width: f64,
    pub font_family: String,
}

/// It outlives the canvas, which is rebuilt at every step, because each sample makes the browser
/// recalculate styles.
#[derive(Default, PartialEq)]
pub(super) struct Palette {
    /// The colour of the text when the brushes were made. It changes with the theme.
    ink: String,
    brushes: Vec<(Look, Rc<Brush>)>,
}

impl Palette {
    pub(super) fn follow_theme(&mut self, samples: &Element) {
        let ink = computed_style(samples).and_then(|it| it.get_property_value("color").ok());
        if let Some(ink) = ink.filter(|ink| *ink != self.ink) {
            *self = Palette { ink, brushes: Vec::new() };
        }
    }

    /// Returns the brush of a mark. A new look is sampled inside `samples`.
    pub(super) fn brush(
        &mut self,
        samples: &Element,
        group: &Group,
        mark: &Mark,
    ) -> Option<Rc<Brush>> {
        let look = (group.variant, group.hue, mark.class);
        if let Some((_, brush)) = self.brushes.iter().find(|(known, _)| *known == look) {
            return Some(brush.clone());
        }
        let brush = Rc::new(sample(samples, group, mark)?);
        self.brushes.push((look, brush.clone()));
        Some(brush)
    }
}

fn sample(samples: &Element, group: &Group, mark: &Mark) -> Option<Brush> {
    let add = |parent: &Element, name, class: &str| {
        let child = parent.owner_document()?.create_element_ns(Some(SVG_NAMESPACE), name).ok()?;
        child.set_attribute("class", class).ok()?;
        parent.append_child(&child).ok()?;
        Some(child)
    };
    let parent = add(samples, "g", &group.classes())?;
    let style = computed_style(&add(&parent, "path", mark.class)?)?;
    let property = |name| style.get_property_value(name).unwrap_or_default();
    let colour = |name| Some(property(name)).filter(|value| value != "none");
    let brush = Brush {
        fill: colour("fill"),
        stroke: colour("stroke"),
        stroke_width: js_sys::parse_float(&property("stroke-width")),
        font_family: property("font-family"),
    };
    parent.remove();
    Some(brush)
}

fn computed_style(element: &Element) -> Option<CssStyleDeclaration> {
    web_sys::window()?.get_computed_style(element).ok()?
}
