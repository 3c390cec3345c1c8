//! The built-in scenarios. The id of a scenario is also its file name and its name in links.
use super::OpenOptions;
use raft_core::ProbeStrategy;

/// The id of the default scenario, in which a cluster has just elected a leader.
pub const FIRST_LIGHT: &str = "first-light";

/// The source text of the scenario [`FIRST_LIGHT`].
pub const FIRST_LIGHT_SCRIPT: &str = include_str!("../../scenarios/first-light.raft");

/// The id of the scenario on the start page, in which a partitioned follower has a stale tail.
pub const STALE_TAIL: &str = "stale-tail";

/// The source text of the scenario [`STALE_TAIL`].
pub const STALE_TAIL_SCRIPT: &str = include_str!("../../scenarios/stale-tail.raft");

/// The default number of nodes for [`FIRST_LIGHT`], whose script does not specify it.
pub const DEFAULT_NODES: u64 = 3;

/// The default seed for scenarios that are opened for viewing.
pub const DEFAULT_SEED: u64 = 1;

macro_rules! scenarios {
    ($($id:literal)* ; $($story:literal)*) => {
        /// The ids of all built-in scenarios, in the order in which the CLI lists them.
        pub static ALL: &[&str] = &[$($id),*];

        /// The ids of the scenarios in which one rule is off and does harm. They are not in
        /// [`ALL`], whose scenarios violate no invariant.
        pub static STORIES: &[&str] = &[$($story),*];

        /// Returns the source text of a built-in scenario. The web app fetches scripts on demand
        /// instead, which keeps them out of the WebAssembly module.
        pub fn source(id: &str) -> Option<&'static str> {
            match id {
                $($id => Some(include_str!(concat!("../../scenarios/", $id, ".raft"))),)*
                $($story => Some(include_str!(concat!("../../scenarios/", $story, ".raft"))),)*
                _ => None,
            }
        }
    };
}

scenarios! {
    "first-light"
    "election"
    "split-vote"
    "life-of-an-entry"
    "lost-tail"
    "crash-at"
    "torn-tail"
    "inflights"
    "stale-tail"
    "figure-7"
    "figure-8"
    "compaction"
    "follower-into-snapshot"
    "restart"
    "two-leaders"
    "partition"
    "prevote"
    "check-quorum"
    "flaky-network"
    "pause"
    "stalled-disk"
    "lost-disk"
    "stale-leader"
    "stale-read"
    "lease-read"
    "membership"
    "joint-auto-leave"
    "demotion"
    "transfer"
    "transfer-lagging"
    "forget-leader"
    "unknown-answer"
    "retry-once"
    "async-writes"
    "half-a-switch"
    "three-of-four"
    "eager-laggard"
    "unreported-snapshot"
    "removed-member"
    "empty-folder"
    "deaf-candidate"
    "progress-transitions"
    "pipelining"
    "slow-node"
    "failover"
    "partial-switch-failure"
    "lagging-candidate"
    "disruptive-server"
    "first-start"
    "etcd-server"
    ;
    "without-one-vote-per-term"
    "without-persist-vote"
    "without-up-to-date-vote"
    "without-quorum-size"
    "without-log-matching-check"
    "without-own-term-commit"
    "without-persist-before-send"
    "without-truncate-only-on-conflict"
    "without-heartbeat-commit-limit"
    "without-read-quorum-round"
    "without-read-after-own-commit"
    "without-joint-quorum"
    "without-persist-before-campaign"
    "without-one-unapplied-change"
}

/// Returns the default options for viewing the scenario `id`.
pub fn default_options(id: &str) -> OpenOptions {
    OpenOptions {
        probe: Some(ProbeStrategy::default()),
        seed: Some(DEFAULT_SEED),
        nodes: (id == FIRST_LIGHT).then_some(DEFAULT_NODES),
    }
}
