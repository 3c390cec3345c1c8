//! Chooses a picture and its layout. Each [`Policy`] lists its candidates, and takes the best.
use super::content::picture::Picture;
use super::content::thin::Bystanders;
use super::layout::Layout;
use super::layout::scale::MAX_LARGE_LANES;
use super::layout::stretch::{Pane, Stretch};
use crate::context::Context;
use crate::context::policy::Policy;
use crate::demand::{Demand, SideDemand};
use crate::geometry::PaneSize;
use crate::geometry::scale::Scale;
use crate::request::Audience;
use crate::request::room::Fit;
use raft_core::NodeId;
use std::cmp::Reverse;
use timeline::journal::RepairScope;

pub(crate) struct Candidate<'a> {
    pub picture: Picture<'a>,
    pub layout: Layout,
}

pub(crate) fn best<'a>(context: &'a Context<'a>, size: PaneSize) -> Candidate<'a> {
    let room = context.room;
    let pane = Pane { size, audience: context.audience, is_shared: room.is_pane_shared };
    let chooser = Chooser { context, size, stretch: Stretch::new(pane, &room.same_scale) };
    match context.policy {
        Policy::GrowingLogs => chooser.of_growing_logs(),
        Policy::SteadyWrites | Policy::Composed => chooser.laid_out(chooser.usual()),
        Policy::Repair => chooser.of_repair(context.repair_scope().expect("a repair has a scope")),
        Policy::Anchored => chooser.anchored(),
        Policy::Tight => chooser.tight(),
        Policy::Natural => chooser.natural(),
        Policy::Storage => chooser.of_storage(),
    }
}

struct Chooser<'a> {
    context: &'a Context<'a>,
    size: PaneSize,
    stretch: Stretch,
}

impl<'a> Chooser<'a> {
    /// The usual picture. Once a log has outgrown the room beside the side panel, one without it.
    fn of_growing_logs(&self) -> Candidate<'a> {
        let (picture, demand) = self.usual();
        let (demand, scale) = self.stretch.fit(demand);
        let demand =
            if self.gives_up_side(&demand, scale) { demand.without_side() } else { demand };
        let layout =
            Layout::new(&demand, self.size, scale, self.context.selection.expanded.clone());
        Candidate { picture, layout }
    }

    /// The usual picture, at the scale that it has without the side panel. It has that panel only
    /// if the rows lose nothing by it.
    fn of_storage(&self) -> Candidate<'a> {
        let (picture, demand) = self.usual();
        let no_side = SideDemand { is_given_up: true, ..SideDemand::default() };
        let (bare, scale) = self.stretch.fit(Demand { side: no_side, ..demand.clone() });
        let with_side = Demand { side: demand.side, ..bare.clone() };
        let frame = |demand: &Demand| {
            let layout = Layout::new(&demand.with_entries(0), self.size, scale, None);
            (layout.arrangement.lane, layout.arrangement.cell, layout.scrolls, layout.sides > 0)
        };
        let (lane, cell, scrolls, _) = frame(&bare);
        let demand = if frame(&with_side) != (lane, cell, scrolls, true) {
            bare
        } else if self.gives_up_side(&with_side, scale) {
            with_side.without_side()
        } else {
            with_side
        };
        let layout =
            Layout::new(&demand, self.size, scale, self.context.selection.expanded.clone());
        Candidate { picture, layout }
    }

    /// All shown nodes have full lanes. The side panel is dropped if the commands need its width.
    fn natural(&self) -> Candidate<'a> {
        let (picture, demand) = with_demand(Picture::new(self.context, Bystanders::Full));
        let without_side = self.lay_out(demand.without_side());
        let usual = self.lay_out(demand);
        let has_commands = |layout: &Layout| layout.arrangement.cell.has_command();
        let gives_way = has_commands(&without_side) && !has_commands(&usual);
        Candidate { picture, layout: if gives_way { without_side } else { usual } }
    }

    /// The usual picture. If that would scroll, one with only the essential nodes.
    fn tight(&self) -> Candidate<'a> {
        let usual = self.laid_out(self.usual());
        match &self.context.room.essential_nodes {
            Some(nodes) if usual.layout.scrolls => self.laid_out(self.featuring(nodes)),
            _ => usual,
        }
    }

    /// The usual picture. If that would scroll at the anchor, or have small text in a room, one
    /// with only the nodes of the anchor.
    fn anchored(&self) -> Candidate<'a> {
        let (picture, demand) = self.usual();
        let is_crowded = |entries| {
            let is_projected = self.context.audience == Audience::Room;
            is_projected && demand.lanes.len() > MAX_LARGE_LANES
                || self.lay_out(demand.with_entries(entries)).scrolls
        };
        match &self.context.room.fit {
            Fit::Anchored(anchor) if !anchor.nodes.is_empty() && is_crowded(anchor.entries) => {
                self.laid_out(self.featuring(&anchor.nodes))
            }
            _ => self.laid_out((picture, demand)),
        }
    }

    /// All lanes, or thin lines for the other nodes, or those without the side panel: whichever
    /// shows most of the repair. The scale stays that of the full lanes.
    fn of_repair(&self, scope: &RepairScope) -> Candidate<'a> {
        let full = Picture::featuring(self.context, None, Bystanders::Full);
        let of_full = Demand::of_picture(&full);
        let (thin, of_thin) = self.featuring(&scope.nodes());
        let (_, scale) = self.stretch.fit(of_full.reserved().unwrap_or_else(|| of_full.clone()));
        let without_side = (true, of_thin.without_side());
        let candidates = if self.gives_up_side(&of_full, scale) {
            vec![(false, of_full.without_side()), without_side]
        } else {
            vec![(false, of_full), (true, of_thin), without_side]
        };
        let ranked = candidates.into_iter().map(|(is_thin, demand)| {
            let layout = Layout::new(&demand, self.size, scale, None);
            (Reverse(demand.repair.map(|repair| layout.worth_for(&repair))), is_thin, layout)
        });
        let (_, is_thin, layout) =
            ranked.min_by(|a, b| a.0.cmp(&b.0)).expect("there are candidates");
        Candidate { picture: if is_thin { thin } else { full }, layout }
    }

    /// It depends on the longest log so far, so the panel does not return after a truncation.
    fn gives_up_side(&self, demand: &Demand, scale: Scale) -> bool {
        let length = self.context.run.recent.longest;
        !demand.keeps_side && Layout::is_outgrown(demand, self.size, scale, length)
    }

    /// Returns the picture in which the bystanders have thin lines, unless the stretch has room for
    /// their lanes.
    fn usual(&self) -> (Picture<'a>, Demand) {
        let picture = Picture::new(self.context, Bystanders::Thin);
        let demand = Demand::with_alternative(&picture);
        let reserved = self.context.room.reserved.as_ref().unwrap_or(&demand);
        if self.context.composition().is_none() && self.stretch.takes_full_lanes(reserved) {
            with_demand(Picture::new(self.context, Bystanders::Full))
        } else {
            (picture, demand)
        }
    }

    fn featuring(&self, nodes: &[NodeId]) -> (Picture<'a>, Demand) {
        with_demand(Picture::featuring(self.context, Some(nodes), Bystanders::Thin))
    }

    fn laid_out(&self, (picture, demand): (Picture<'a>, Demand)) -> Candidate<'a> {
        Candidate { picture, layout: self.lay_out(demand) }
    }

    fn lay_out(&self, demand: Demand) -> Layout {
        let (demand, scale) = self.stretch.fit(demand);
        Layout::new(&demand, self.size, scale, self.context.selection.expanded.clone())
    }
}

fn with_demand(picture: Picture<'_>) -> (Picture<'_>, Demand) {
    let demand = Demand::of_picture(&picture);
    (picture, demand)
}
