//! The reports that the cluster's transport passes to a host.
use raft_core::NodeId;

/// A report from the transport to the sender of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TransportReport {
    /// The transfer of a snapshot ended.
    Snapshot { peer: NodeId, arrived: bool },
    /// A peer cannot be reached.
    Unreachable { peer: NodeId },
}
