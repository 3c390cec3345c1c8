//! The height of each lane. All are equal, unless a lesson needs room for the evidence in some of
//! them.

use super::bands::Band;
use super::fit::Fit;
use super::{Geometry, Point};
use analysis::evidence::{Evidence, Struck};
use cluster::event::TruncateReason;
use raft_core::NodeId;

/// The evidence for which a lane has room above its log throughout a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Headroom {
    Struck,
    Hops,
    /// Hops above struck entries.
    Both,
}

impl Headroom {
    /// Returns what the lane of `node` needs for this evidence.
    pub(crate) fn for_evidence(evidence: &Evidence, node: NodeId) -> Option<Self> {
        let is_replaced =
            |it: &Struck| matches!(it.removal.reason, TruncateReason::Conflict { .. });
        match (evidence.repair(node).is_some(), evidence.struck(node).is_some_and(is_replaced)) {
            (true, true) => Some(Headroom::Both),
            (true, false) => Some(Headroom::Hops),
            (false, true) => Some(Headroom::Struck),
            (false, false) => None,
        }
    }

    pub(super) fn height(self) -> i32 {
        match self {
            Headroom::Struck => 12,
            Headroom::Hops => 20,
            Headroom::Both => 44,
        }
    }
}

/// The place of a lane and of its parts, relative to the first lane.
#[derive(Clone, Copy, Debug)]
pub(super) struct Frame {
    pub lane: Band,
    pub cells: Band,
    pub disc: Point,
    /// The dimensions of the lane, with its headroom.
    pub geometry: Geometry,
}

/// Returns the frames of the lanes from top to bottom.
pub(super) fn frames(pane: &Geometry, fit: &Fit) -> Vec<Frame> {
    let mut bottom = 0;
    let frame = |headroom: &i32| {
        let low = fit.low_height.filter(|_| *headroom == 0).map(|height| pane.low(height));
        let (top, geometry) = (bottom, low.unwrap_or_else(|| pane.with_headroom(*headroom)));
        bottom += geometry.lane_height;
        Frame {
            lane: Band { top, height: geometry.lane_height },
            cells: Band { top: top + geometry.cell_top, height: geometry.cell_height },
            disc: Point { y: top + geometry.disc.y, ..geometry.disc },
            geometry,
        }
    };
    fit.headroom.iter().map(frame).collect()
}
