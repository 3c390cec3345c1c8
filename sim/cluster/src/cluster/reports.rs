//! Transport reports to the senders of messages, as in etcd's rafthttp.
//!
//! * A snapshot travels on its own connection, and its sender gets a report in the step in which the transfer ends:
//!   `ReportSnapshot(Finish)` when it arrived, `ReportSnapshot(Failure)` when it was lost, for whatever reason.
//! * For other messages the sender only notices a broken connection: `ReportUnreachable` follows when a message finds
//!   its receiver down or its link cut. A message that is dropped on the way causes no report.
//!   [`report_unreachable`](super::ClusterConfig::report_unreachable) switches this on.
//! * A sender that is down gets no report; a paused one gets it when it resumes.
use super::{Cluster, Step};
use crate::event::{Event, LossReason, NetworkEvent};
use raft_core::{MessageType, NodeId};

/// A report to the sender of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Report {
    /// The transfer of a snapshot ended.
    Snapshot { peer: NodeId, arrived: bool },
    /// A peer cannot be reached.
    Unreachable { peer: NodeId },
}

impl Cluster {
    /// Reports to the senders which messages arrived or were lost in a step.
    pub(super) fn report(&mut self, step: &mut Step) {
        let unreachable = self.config.report_unreachable;
        let reports: Vec<_> = step
            .events
            .iter()
            .flat_map(|event| reports_of(event, unreachable))
            .collect();
        for (sender, report) in reports {
            if self.running(sender).is_ok() {
                self.touch(sender, step).report(report, &mut step.events);
            }
        }
    }
}

/// The reports that an event causes, each with the node that gets it.
fn reports_of(event: &Event, unreachable: bool) -> Vec<(NodeId, Report)> {
    let (message, lost) = match event {
        Event::Network(NetworkEvent::Delivered { message }) => (message, None),
        Event::Network(NetworkEvent::Lost { message, reason }) => (message, Some(*reason)),
        _ => return Vec::new(),
    };
    let (sender, peer) = (message.from, message.to);
    let mut reports = Vec::new();
    if unreachable && matches!(lost, Some(LossReason::Cut | LossReason::Down)) {
        reports.push((sender, Report::Unreachable { peer }));
    }
    if message.kind == MessageType::MsgSnap {
        let arrived = lost.is_none();
        reports.push((sender, Report::Snapshot { peer, arrived }));
    }
    reports
}
