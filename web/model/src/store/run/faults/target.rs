//! The parts of a cluster that a fault changes, and that its repair changes back.

use cluster::Cluster;
use cluster::input::{Input, NetworkInput, NodeInput, Setting};
use cluster::view::NetworkFault;
use raft_core::NodeId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Target {
    Process(NodeId),
    Disk(NodeId),
    /// Whether the link from the first node to the second is cut or held.
    Link(NodeId, NodeId),
    /// The delay, loss and duplication of that link.
    LinkSettings(NodeId, NodeId),
}

impl Target {
    /// Returns what an input sets in a cluster of `count` nodes.
    pub(crate) fn all_of(input: &Input, count: u64) -> Vec<Target> {
        use NodeInput::{Crash, CrashAfter, LoseDisk, Pause, Restart, Resume, StallDisk};
        let pairs =
            || (1..=count).flat_map(|a| (1..=count).filter(move |b| a != *b).map(move |b| (a, b)));
        let links = |test: &dyn Fn(NodeId, NodeId) -> bool| {
            Vec::from_iter(pairs().filter(|(a, b)| test(*a, *b)).map(|(a, b)| Target::Link(a, b)))
        };
        let all_settings = || Vec::from_iter(pairs().map(|(a, b)| Target::LinkSettings(a, b)));
        match *input {
            Input::Node(node, Crash | CrashAfter { .. } | Restart | Pause | Resume | LoseDisk) => {
                vec![Target::Process(node)]
            }
            Input::Node(node, StallDisk { .. })
            | Input::Set(Setting::Fsync { node: Some(node), .. }) => vec![Target::Disk(node)],
            Input::Set(Setting::Fsync { node: None, .. }) => {
                (1..=count).map(Target::Disk).collect()
            }
            Input::Set(Setting::Link { link: Some((from, to)), .. }) => {
                vec![Target::LinkSettings(from, to)]
            }
            Input::Set(Setting::Link { link: None, settings }) if settings.delay_ms.is_some() => {
                all_settings()
            }
            Input::Network(ref input) => match *input {
                NetworkInput::Cut { from, to }
                | NetworkInput::Uncut { from, to }
                | NetworkInput::HoldLink { from, to, .. } => vec![Target::Link(from, to)],
                NetworkInput::Isolate { node } => links(&|a, b| a == node || b == node),
                NetworkInput::Partition { ref groups } => {
                    let listed = groups.concat();
                    links(&|a, b| listed.contains(&a) && listed.contains(&b))
                }
                NetworkInput::Heal => [links(&|_, _| true), all_settings()].concat(),
            },
            _ => Vec::new(),
        }
    }

    /// Returns the parts that have a fault or a setting of their own.
    pub(crate) fn faulty(cluster: &Cluster) -> Vec<Target> {
        let of_network = cluster.network_faults().into_iter().filter_map(|fault| match fault {
            NetworkFault::Cut { from, to } | NetworkFault::LinkHeld { from, to } => {
                Some(Target::Link(from, to))
            }
            NetworkFault::Rules { link, .. } => {
                link.map(|(from, to)| Target::LinkSettings(from, to))
            }
            NetworkFault::MessageHeld { .. } => None,
        });
        let mut targets = Vec::from_iter(of_network);
        for node in cluster.node_summaries() {
            if !status::is_responsive(&node) || node.host.crash_after.is_some() {
                targets.push(Target::Process(node.id));
            }
            if node.host.disk_stalled
                || cluster.fsync_ms(node.id) != Some(cluster.config().fsync_ms)
            {
                targets.push(Target::Disk(node.id));
            }
        }
        targets
    }

    /// Returns whether two parts belong to the same node, or to the same link.
    pub(super) fn is_beside(self, other: Target) -> bool {
        let ends = |target| match target {
            Target::Process(node) | Target::Disk(node) => (node, node),
            Target::Link(from, to) | Target::LinkSettings(from, to) => (from, to),
        };
        ends(self) == ends(other)
    }
}
