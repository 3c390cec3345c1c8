//! The drawing of a tab, which a slide has below its text.
use crate::store::Store;
use crate::store::lectures::stored_view::TabDrawing;
use crate::view_model::inside::{Click, InsideVm, inside};
use crate::view_model::progress::diagram_of_slide;
use crate::view_model::progress::states::StateDiagramVm;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub enum SlideDrawingVm {
    States(Rc<StateDiagramVm>),
    Inside(Rc<InsideVm>),
}

/// Returns the drawing of the slide on screen, for the current step.
pub fn slide_drawing(store: &Store) -> Option<SlideDrawingVm> {
    let (scene, (lecture, index)) = (store.scene(), store.current_slide()?);
    Some(match lecture.tab_drawing(index)? {
        TabDrawing::States(leader) => {
            SlideDrawingVm::States(diagram_of_slide(scene, &store.selection, leader)?.into())
        }
        TabDrawing::Inside(node) => {
            SlideDrawingVm::Inside(inside(scene, &store.playback, node, Click::Nothing)?.into())
        }
    })
}
