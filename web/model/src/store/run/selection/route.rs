//! The route of the message that the Network tab shows.

use crate::store::run::RunState;
use causes::route::Route;
use cluster::input::MessageId;
use std::cell::RefCell;

/// The route of the message that the Network tab showed last. Finding it replays steps, which is
/// too slow to repeat for every redraw.
#[derive(Default)]
pub(crate) struct ShownRoute(RefCell<Option<(MessageId, Option<Route>)>>);

impl RunState {
    /// Returns the route of a message up to the current step, or `None` if it is not recorded.
    pub(crate) fn route(&self, id: MessageId) -> Option<Route> {
        let mut shown = self.panels.shown_route.0.borrow_mut();
        shown.take_if(|(shown, _)| *shown != id);
        let find = || (id, Route::so_far(&self.timeline, id));
        shown.get_or_insert_with(find).1.clone()
    }
}
