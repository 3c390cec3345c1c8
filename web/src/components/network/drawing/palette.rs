//! Keeps the brushes of the marks on the canvas.
use crate::components::widgets::canvas::{Brush, style_property};
use diagram::paint::Paint;
use diagram::style::Hue;
use diagram::{Group, Mark};
use std::rc::Rc;
use web_sys::HtmlCanvasElement;

/// The variant and the hue of a group, and the class of its mark.
type Look = (&'static str, Option<Hue>, &'static str);

/// It outlives the canvas, which is rebuilt at every step, because reading a colour makes the
/// browser recalculate styles.
#[derive(Default, PartialEq)]
pub(super) struct Palette {
    pub font_family: String,
    /// The colour of the text when the brushes were made. It changes with the theme.
    ink: String,
    brushes: Vec<(Look, Rc<Brush>)>,
}

impl Palette {
    pub(super) fn follow_theme(&mut self, canvas: &HtmlCanvasElement) {
        if let Some(ink) = style_property(canvas, "color").filter(|ink| *ink != self.ink) {
            let font_family = style_property(canvas, "font-family").unwrap_or_default();
            *self = Palette { font_family, ink, brushes: Vec::new() };
        }
    }

    pub(super) fn brush(
        &mut self,
        canvas: &HtmlCanvasElement,
        group: &Group,
        mark: &Mark,
    ) -> Rc<Brush> {
        let look = (group.variant, group.hue, mark.class);
        if let Some((_, brush)) = self.brushes.iter().find(|(known, _)| *known == look) {
            return brush.clone();
        }
        let around = format!("ring {}", group.classes());
        let brush =
            Rc::new(Brush::new(canvas, Paint::of(mark.shape.element_name(), mark.class, &around)));
        self.brushes.push((look, brush.clone()));
        brush
    }
}
