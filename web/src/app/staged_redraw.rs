//! Prepares a redraw during playback over several animation frames: one lays out the diagram, the
//! next builds the rest of the page, and only the third changes the DOM.

use diagram::Marks;
use std::cell::RefCell;
use yew::Html;

enum Stage {
    Diagram(Marks),
    Page(Html),
}

/// The redraw that is being prepared, if there is one.
#[derive(Default)]
pub(crate) struct StagedRedraw(RefCell<Option<Stage>>);

impl StagedRedraw {
    /// Starts a redraw with the diagram that this frame has laid out. It replaces an unfinished
    /// one.
    pub(crate) fn start(&self, diagram: Marks) {
        self.0.replace(Some(Stage::Diagram(diagram)));
    }

    /// Does the work of the next frame, and returns whether that frame should show the page. Call
    /// this before the store advances, so that `render` sees the same step as the diagram.
    pub(crate) fn advance(&self, render: impl FnOnce(Marks) -> Html) -> bool {
        let (page, is_ready) = match self.0.take() {
            None => return false,
            Some(Stage::Diagram(diagram)) => (render(diagram), false),
            Some(Stage::Page(page)) => (page, true),
        };
        self.0.replace(Some(Stage::Page(page)));
        is_ready
    }

    /// Returns whether a redraw has started and has not been shown yet.
    pub(crate) fn is_pending(&self) -> bool {
        self.0.borrow().is_some()
    }

    /// Ends the redraw, and returns the page if it has been built.
    pub(crate) fn take_page(&self) -> Option<Html> {
        match self.0.take()? {
            Stage::Diagram(_) => None,
            Stage::Page(page) => Some(page),
        }
    }

    /// Discards the redraw, and returns whether there was one.
    pub(crate) fn cancel(&self) -> bool {
        self.0.take().is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::store::Store;
    use model::view_model::page::main_pane::main_pane;

    fn started() -> StagedRedraw {
        let (redraw, store) = (StagedRedraw::default(), Store::fresh());
        redraw.start(main_pane(&store, store.view.sizes.logs));
        redraw
    }

    #[test]
    fn the_page_is_built_in_one_frame_and_shown_in_the_next() {
        let redraw = started();
        assert!(!redraw.advance(|_| "page".into()));
        assert!(redraw.advance(|_| panic!("the page is built twice")));
        assert_eq!(redraw.take_page(), Some("page".into()));
        assert!(!redraw.advance(|_| panic!("nothing is left to build")));
    }

    #[test]
    fn a_cancelled_page_is_never_shown() {
        let redraw = started();
        redraw.advance(|_| "page".into());
        assert!(redraw.is_pending() && redraw.cancel());
        assert!(!redraw.is_pending() && !redraw.cancel());
        assert_eq!(redraw.take_page(), None);
    }
}
