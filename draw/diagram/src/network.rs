//! The Network diagram: the nodes on a ring, their links and the messages.
pub(crate) mod content;
mod layout;
pub(crate) mod marks;

use crate::context::Context;
use crate::geometry::PaneSize;
use content::Network;
use marks::NetworkVm;

pub(crate) fn draw(context: &Context, size: PaneSize) -> NetworkVm {
    let traffic = &context.run.traffic;
    let is_moving = traffic.is_moving && traffic.now_ms.is_some();
    marks::draw(Network::new(context), size, context.audience, is_moving)
}
