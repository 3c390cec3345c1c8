//! The Backoff diagram: one follower's backoff under each probe strategy.
pub(crate) mod content;
mod layout;
pub(crate) mod marks;

pub use content::{Probes, StrategyKeys};

use crate::logs::vm::DiagramVm;
use crate::request::Request;
use content::ProbesContext;

pub(crate) fn draw(request: &Request) -> DiagramVm {
    marks::draw(&ProbesContext::new(request), &request.look, request.size)
}
