//! Reports the fate of messages to their senders, as etcd's rafthttp does.
//!
//! * A snapshot uses its own connection, and its sender gets a report in the step in which the
//!   transfer ends: `ReportSnapshot(Finish)` if it arrived, or `ReportSnapshot(Failure)` if it was
//!   lost for any reason.
//! * For other messages the sender only notices a broken connection. It gets `ReportUnreachable` if
//!   the receiver is down or the link is cut, but no report if the message is dropped in flight.
//!   [`report_unreachable`](crate::ClusterConfig::report_unreachable) enables these reports.
//! * A sender that is down gets no report. A paused sender gets its reports when it resumes.
use super::{Cluster, Step};
use crate::event::{Event, LossReason, NetworkEvent};
use crate::transport_report::TransportReport;
use raft_core::{MessageType, NodeId};

impl Cluster {
    /// Sends the transport reports for the messages that arrived or were lost in this step.
    pub(super) fn send_transport_reports(&mut self, step: &mut Step) {
        let unreachable = self.config.report_unreachable;
        let reports: Vec<_> = step
            .events
            .iter()
            .flat_map(|event| transport_reports(event, unreachable))
            .collect();
        for (sender, report) in reports {
            if self.running_host(sender).is_ok() {
                self.touch_host(sender, step)
                    .handle_report(report, &mut step.events);
            }
        }
    }
}

/// Returns the reports that an event causes, each paired with the node that receives it.
/// `unreachable` enables the reports of unreachable peers.
fn transport_reports(event: &Event, unreachable: bool) -> Vec<(NodeId, TransportReport)> {
    let (message, lost) = match event {
        Event::Network(NetworkEvent::Delivered { message }) => (message, None),
        Event::Network(NetworkEvent::Lost { message, reason }) => (message, Some(*reason)),
        _ => return Vec::new(),
    };
    let (sender, peer) = (message.from, message.to);
    let mut reports = Vec::new();
    if unreachable && matches!(lost, Some(LossReason::Cut | LossReason::Down)) {
        reports.push((sender, TransportReport::Unreachable { peer }));
    }
    if message.kind == MessageType::MsgSnap {
        let arrived = lost.is_none();
        reports.push((sender, TransportReport::Snapshot { peer, arrived }));
    }
    reports
}
