//! Keeps one row of a scrolling pane in view.

use crate::components::widgets::measured::SizeObserver;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// A row to keep in view.
#[derive(Clone, Copy)]
pub(crate) struct Target {
    /// The CSS selector of the row.
    pub selector: &'static str,
    /// The space that the row keeps from the edges of the pane if there is room, in CSS pixels.
    pub margin: f64,
}

/// Scrolls a pane. Unlike `scrollIntoView`, it never scrolls the host page.
#[derive(Clone, Default)]
pub(crate) struct Scroller {
    /// The pane, which must have a single child that contains the rows.
    pub pane: NodeRef,
    target: Rc<Cell<Option<Target>>>,
}

/// Returns a scroller that reveals its latest target again whenever the pane or its content changes
/// size. Fonts and explanations load after the first rendering, and would push the row out of view.
#[hook]
pub(crate) fn use_scroller() -> Scroller {
    let scroller = Scroller::clone(&use_memo((), |()| Scroller::default()));
    use_effect_with((), {
        let scroller = scroller.clone();
        move |()| {
            let observer = scroller.observe();
            move || drop(observer)
        }
    });
    scroller
}

impl Scroller {
    /// Scrolls by the shortest distance that brings `target` into view, if that row exists.
    pub(crate) fn reveal(&self, target: Target) -> Option<()> {
        let pane = self.pane.cast::<Element>()?;
        let row = pane.query_selector(target.selector).ok()??;
        self.target.set(Some(target));
        let scroll_by = |distance: f64| pane.set_scroll_top(pane.scroll_top() + distance as i32);
        let outer = pane.get_bounding_client_rect();
        let inner = row.get_bounding_client_rect();
        let margin = target.margin.min((outer.height() - inner.height()).max(0.0) / 2.0);
        let below = (inner.bottom() + margin - outer.bottom()).max(0.0);
        scroll_by(below.min(inner.top() - margin - outer.top()));
        // The pane snaps to the start of a row, which can move it by more than the margin.
        let inner = row.get_bounding_client_rect();
        if inner.bottom() > outer.bottom() {
            scroll_by(inner.top() - outer.top());
        }
        Some(())
    }

    fn observe(self) -> Option<SizeObserver> {
        let pane = self.pane.cast::<Element>()?;
        let content = pane.first_element_child()?;
        let on_resize = Callback::from(move |_| {
            if let Some(target) = self.target.get() {
                self.reveal(target);
            }
        });
        SizeObserver::new(&[pane, content], on_resize)
    }
}
