//! The claims that each sentence makes beyond its event.
//!
//! A sentence is used only if all its claims hold. Claims refer to facts, so they cover the
//! values in the sentence in every language.

mod checker;

pub use checker::ClaimChecker;

use crate::fact::{Fact, kind};
use cluster::rule::Rule;

type NodeArg = Fact<kind::Nodes>;

/// A statement about the cluster after a step. "The entries" are all those in the fact
/// `value`, each identified by its index and term.
pub enum Claim {
    /// The entries are committed.
    Committed,
    /// The view may call them committed. In the etcd view, a node's marker has to reach them first.
    CommittedInView,
    /// None of the entries is committed.
    Uncommitted,
    /// No node and no message has any of the entries.
    Gone,
    /// The nodes have the entries.
    InLog(NodeArg),
    /// The nodes have the entries only in memory.
    OnlyInMemory(NodeArg),
    /// The nodes have written the entries but not fsynced them.
    Written(NodeArg),
    /// The nodes have persisted the entries.
    OnDisk(NodeArg),
    /// A quorum of this node's configuration has persisted the entries.
    OnQuorum(NodeArg),
    /// The entries are from this node's current term.
    FromTermOf(NodeArg),
    /// Enough copies would commit the last of the entries. That is not certain once a node in a
    /// later term has it, because a later leader's copies do not count (Raft paper, Figure 8).
    CopiesCanCommit,
    /// The entries are from a term whose leader was a different node.
    InheritedBy(NodeArg),
    /// The node's process is running.
    IsRunning(NodeArg),
    /// The node considers itself the leader.
    IsLeader(NodeArg),
    /// A message from the node `from` would be delivered to the node `to`.
    CanReceive {
        to: NodeArg,
        from: NodeArg,
    },
    /// This leader is not paused, and it reaches every member.
    HeardByAll(NodeArg),
    /// A quorum of voters could respond to this node.
    ReachesQuorum(NodeArg),
    /// This leader has the highest term, and works together with a quorum.
    LeadsQuorum(NodeArg),
    /// Some leader does.
    SomeNodeLeadsQuorum,
    /// The node has persisted the whole log of the latest leader.
    HasCaughtUp(NodeArg),
    /// The node has persisted every entry that the latest leader has committed.
    KeepsUp(NodeArg),
    /// The node knows the other one as its leader.
    Follows {
        node: NodeArg,
        leader: NodeArg,
    },
    /// The node has applied the entry at this index. In the etcd view, its `applied` says so.
    HasApplied(NodeArg, Fact<kind::Index>),
    /// The view may call the entry at this index committed, given that a quorum has persisted it.
    ShowsCommit(Fact<kind::Index>),
    /// The leader's `Match` for the node is below its last index.
    MatchLags {
        leader: NodeArg,
        node: NodeArg,
    },
    /// Some voter can reach a quorum.
    CanElect,
    SomeLinkIsCut,
    SomeNodeIsDown,
    /// In these three claims, the first value is less than the second.
    Below(Fact<kind::Index>, Fact<kind::Index>),
    Earlier(Fact<kind::Term>, Fact<kind::Term>),
    Fewer(Fact<kind::Count>, Fact<kind::Count>),
    /// The rule is enabled.
    RuleEnabled(Rule),
    /// Raft's guarantees hold: see [`status::guarantees_hold`].
    GuaranteesHold,
    Not(&'static Claim),
}
