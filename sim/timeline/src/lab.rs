//! The simulator interface: anything that accepts [`Input`]s and whose state can be inspected. It
//! is implemented by a simulated cluster, an etcd test script and a recorded trace.
use cluster::event::{Event, Violation};
use cluster::input::{Input, InputError};
use cluster::invariants;
use cluster::observe::entry_view;
use cluster::rule::Rules;
use cluster::view::{
    Durability, EntryView, Internals, LinkView, MessageView, NetworkFault, NodeView, RequestView,
    StorageView,
};
use cluster::{Cluster, ClusterConfig, SimulatorVersion};
use etcd_scripts::interaction::Interaction;
use raft_core::{ConfState, Index, Message, NodeId, ProbeStrategy, StateType, Term};
use std::ops::RangeInclusive;
use std::sync::Arc;
use trace::recording::Recording;

/// A simulator of one of three kinds. It is a plain value: clones are independent, and equal values
/// react to the same inputs in the same way.
#[derive(Clone, Debug, PartialEq)]
pub enum Lab {
    /// A simulated cluster with disks, a network with delays, and a virtual clock.
    Cluster(Cluster),
    /// An etcd test script, run in small steps.
    Interaction(Interaction),
    /// A trace, played back step by step.
    Recording(Recording),
}

/// Evaluates the same expression for whichever variant of [`Lab`] is present.
macro_rules! dispatch {
    ($self:ident, $lab:ident => $expression:expr) => {
        match $self {
            Self::Cluster($lab) => $expression,
            Self::Interaction($lab) => $expression,
            Self::Recording($lab) => $expression,
        }
    };
}

impl Lab {
    /// Applies an input and returns the resulting events. An input that cannot be applied changes
    /// nothing and returns no events; [`check`](Self::check) reports the reason.
    pub fn apply(&mut self, input: &Input) -> Vec<Event> {
        dispatch!(self, lab => lab.apply(input))
    }

    /// Checks whether an input can be applied now, and returns the reason if it cannot.
    pub fn check(&self, input: &Input) -> Result<(), InputError> {
        dispatch!(self, lab => lab.check(input))
    }

    /// Returns the virtual time since the start of the run, in milliseconds.
    pub fn now_ms(&self) -> u64 {
        dispatch!(self, lab => lab.now_ms())
    }

    /// Returns the virtual time of the next scheduled work in milliseconds, or `None` if nothing is
    /// scheduled.
    pub fn peek(&self) -> Option<u64> {
        dispatch!(self, lab => lab.peek())
    }

    /// Returns a view of every node, ordered by id.
    pub fn nodes(&self) -> Vec<NodeView> {
        dispatch!(self, lab => lab.nodes())
    }

    /// Works like [`nodes`](Self::nodes), but for a cluster or a trace omits the lists that can
    /// grow with the run; see [`Cluster::node_summaries`].
    pub fn node_summaries(&self) -> Vec<NodeView> {
        match self {
            Self::Cluster(cluster) => cluster.node_summaries(),
            Self::Interaction(script) => script.nodes(),
            Self::Recording(recording) => recording.node_summaries(),
        }
    }

    /// Returns the entries that a node's log holds within `range`, ordered by index.
    pub fn entries(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView> {
        match self {
            Self::Cluster(cluster) => cluster.entries(node, range),
            Self::Interaction(script) => script.cells(node, range),
            Self::Recording(recording) => recording.entries(node, range),
        }
    }

    /// Returns the contents of a node's `Storage`. Returns `None` if the node is down or does not
    /// exist, and for a trace, which does not record them.
    pub fn storage(&self, node: NodeId) -> Option<StorageView> {
        match self {
            Self::Cluster(cluster) => cluster.storage(node),
            Self::Interaction(script) => script.storage(node),
            Self::Recording(_) => None,
        }
    }

    /// Returns the messages that a node has queued for its next `Ready`, except for vote responses
    /// and `MsgAppResp`. A trace does not record them.
    pub fn outgoing(&self, node: NodeId) -> &[Message] {
        match self {
            Self::Cluster(cluster) => cluster.outgoing(node),
            Self::Interaction(script) => script.outgoing(node),
            Self::Recording(_) => &[],
        }
    }

    /// Returns the state inside a node. Returns `None` if the node is down or does not exist, and
    /// for a trace, which does not record it.
    pub fn internals(&self, node: NodeId) -> Option<Internals> {
        match self {
            Self::Cluster(cluster) => cluster.internals(node),
            Self::Interaction(script) => script.internals(node),
            Self::Recording(_) => None,
        }
    }

    /// Returns the configuration that a node uses, or `None` if the node is down or does not exist.
    pub fn conf_state(&self, node: NodeId) -> Option<ConfState> {
        dispatch!(self, lab => lab.conf_state(node))
    }

    /// Returns whether a node is running as a leader.
    pub(crate) fn is_leader(&self, node: NodeId) -> bool {
        let role = match self.cluster() {
            Some(cluster) => cluster.role(node),
            None => self.node_summary(node).map(|it| it.role),
        };
        role == Some(StateType::Leader)
    }

    /// Returns one of the [`node_summaries`](Self::node_summaries).
    pub fn node_summary(&self, node: NodeId) -> Option<NodeView> {
        self.node_summaries().into_iter().find(|it| it.id == node)
    }

    /// Returns the messages in flight, in the order in which they were sent.
    pub fn messages(&self) -> Vec<MessageView> {
        dispatch!(self, lab => lab.messages())
    }

    /// Returns the directed links that are cut, as sorted `(from, to)` pairs.
    pub fn cuts(&self) -> Vec<(NodeId, NodeId)> {
        self.cluster().map_or_else(Vec::new, Cluster::cuts)
    }

    /// Returns every directed link in sorted order. Only a cluster has links.
    pub fn links(&self) -> Vec<LinkView> {
        self.cluster().map_or_else(Vec::new, Cluster::links)
    }

    /// Returns the faults that healing the network would remove. Only a cluster has faults.
    pub fn network_faults(&self) -> Vec<NetworkFault> {
        self.cluster().map_or_else(Vec::new, Cluster::network_faults)
    }

    /// Returns the client requests that have not finished, oldest first.
    pub fn open_requests(&self) -> Vec<RequestView> {
        self.cluster().map_or_else(Vec::new, Cluster::open_requests)
    }

    /// Returns the number of client requests that have finished.
    pub fn finished_request_count(&self) -> usize {
        self.cluster().map_or(0, Cluster::finished_request_count)
    }

    /// Returns at most `last` of the most recently finished requests, in the order in which they
    /// finished.
    pub fn finished_requests(&self, last: usize) -> Vec<RequestView> {
        let finished = |cluster: &Cluster| cluster.finished_requests(last);
        self.cluster().map_or_else(Vec::new, finished)
    }

    /// Returns the number of responses that were not checked for linearizability; see
    /// `cluster::linearizability`.
    pub fn unchecked_answers(&self) -> u64 {
        self.cluster().map_or(0, Cluster::unchecked_answers)
    }

    /// Returns the strategy that leaders use to find the last entry that matches a follower's log.
    pub fn probe(&self) -> ProbeStrategy {
        match self {
            Self::Cluster(cluster) => cluster.probe(),
            Self::Interaction(script) => script.probe(),
            Self::Recording(_) => ProbeStrategy::default(),
        }
    }

    /// Returns which Raft rules are enabled. An etcd test script and a trace report all of them as
    /// enabled.
    pub fn rules(&self) -> Rules {
        self.cluster().map(Cluster::rules).unwrap_or_default()
    }

    /// Returns the cluster's settings, including later changes, or `None` if this is not a cluster.
    pub fn config(&self) -> Option<&ClusterConfig> {
        self.cluster().map(|cluster| cluster.config())
    }

    /// Returns the version of the simulator's behavior, which only a cluster can choose.
    pub fn version(&self) -> SimulatorVersion {
        let version = self.cluster().map(|cluster| cluster.config().version);
        version.unwrap_or_default()
    }

    /// Returns the client timeout in milliseconds (0 means none) and the number of retries, or
    /// `None` if this is not a cluster.
    pub fn retry_policy(&self) -> Option<(u64, u32)> {
        self.cluster().map(|cluster| cluster.retry_policy())
    }

    /// Returns the cluster's random seed, or 0 if this is not a cluster.
    pub fn seed(&self) -> u64 {
        self.cluster().map_or(0, Cluster::seed)
    }

    /// Returns the invariant violations so far, oldest first.
    pub fn violations(&self) -> &[Violation] {
        dispatch!(self, lab => lab.violations())
    }

    /// Returns the highest index that any node has committed, or `None` if this is not a cluster.
    pub fn committed(&self) -> Option<Index> {
        self.cluster().map(|cluster| cluster.checker().ledger().committed())
    }

    /// Returns the term and the data of the first entry that was committed at `index`. Returns
    /// `None` if no such entry is known or this is not a cluster. A membership change has no text.
    pub fn committed_entry(&self, index: Index) -> Option<(Term, Arc<str>)> {
        let entry = self.cluster()?.checker().ledger().log_entry(index)?;
        Some((entry.term, entry_view(&entry, Durability::Stored).text))
    }

    /// Returns the nodes whose disk was replaced by an empty one, ordered by id.
    pub fn nodes_without_disk(&self) -> Vec<NodeId> {
        let replaced = |cluster: &Cluster| cluster.checker().nodes_without_disk().collect();
        self.cluster().map_or_else(Vec::new, replaced)
    }

    /// Returns the names of the invariants that are checked. An etcd test script has none, because
    /// it is compared with its expected output instead.
    pub fn checked_invariants(&self) -> Vec<&'static str> {
        match self {
            Self::Cluster(_) => invariants::TABLE.iter().map(|entry| entry.name).collect(),
            Self::Interaction(_) => Vec::new(),
            Self::Recording(recording) => recording.checked_invariants().to_vec(),
        }
    }

    /// Returns the cluster, or `None` for an etcd test script or a trace.
    pub fn cluster(&self) -> Option<&Cluster> {
        match self {
            Self::Cluster(cluster) => Some(cluster),
            _ => None,
        }
    }

    /// Returns whether the user's inputs decide what happens next. An etcd test script and a trace
    /// can only be played.
    pub fn is_interactive(&self) -> bool {
        self.cluster().is_some()
    }

    /// Returns the recording, or `None` if this is not a trace.
    pub fn recording(&self) -> Option<&Recording> {
        match self {
            Self::Recording(recording) => Some(recording),
            _ => None,
        }
    }

    /// Returns whether this is an etcd test script.
    pub fn is_script(&self) -> bool {
        matches!(self, Self::Interaction(_))
    }
}
