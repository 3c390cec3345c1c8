//! Hands the messages and the timers of each step to the drawing of the network. A redraw of the
//! page is too rare for them: a message would appear halfway along its link.

use diagram::Movement;
use std::cell::RefCell;
use std::rc::Rc;

/// Has the latest step that playback has reached.
#[derive(Clone, Default)]
pub(crate) struct TrafficFeed(Rc<RefCell<Option<Step>>>);

#[derive(Clone)]
struct Step {
    position: usize,
    movement: Rc<Movement>,
}

impl PartialEq for TrafficFeed {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl TrafficFeed {
    pub(crate) fn set(&self, position: usize, movement: Option<Movement>) {
        self.0.replace(movement.map(|it| Step { position, movement: Rc::new(it) }));
    }

    pub(crate) fn clear(&self) {
        self.0.take();
    }

    /// Returns the latest movement, unless it is that of the step at `drawn_position`.
    pub(crate) fn newer_than(&self, drawn_position: usize) -> Option<Rc<Movement>> {
        let Step { position, movement } = self.0.borrow().clone()?;
        (position != drawn_position).then_some(movement)
    }
}
