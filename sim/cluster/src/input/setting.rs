//! The settings that can change while a cluster is running.
use crate::rule::Rule;
use crate::units::{millis, millis_range, percent};
use raft_core::{NO_LIMIT, NodeId, ProbeStrategy};
use serde::Serialize;
use std::fmt;

/// A setting with its new value. Running processes apply it immediately where raft allows that.
/// Otherwise the event's [`SettingEffect`](crate::event::SettingEffect) says when it applies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub enum Setting {
    /// The strategy that every leader uses to find the last matching entry.
    Probe(#[serde(serialize_with = "crate::serialize::text")] ProbeStrategy),
    /// Whether nodes run a pre-vote before they campaign (`PreVote`).
    PreVote(bool),
    /// Whether a leader that loses contact with a quorum steps down (`CheckQuorum`).
    CheckQuorum(bool),
    /// Whether reads rely on the leader's lease (`ReadOnlyLeaseBased`). Requires `CheckQuorum`.
    LeaseReads(bool),
    /// Whether separate threads append and apply (`AsyncStorageWrites`). It takes effect when a
    /// process next starts.
    AsyncWrites(bool),
    /// The maximum number of appends in flight to one follower (`MaxInflightMsgs`), at least 1.
    MaxInflightMsgs(usize),
    /// The maximum size of the entries in one append, in bytes (`MaxSizePerMsg`). 0 means one entry
    /// per append.
    MaxSizePerMsg(u64),
    /// The policy for automatic snapshots and compaction.
    Snapshots {
        /// The number of applied entries between two snapshots. 0 disables automatic snapshots.
        every: u64,
        /// The number of entries before a snapshot that compaction keeps (raftexample's catch-up
        /// entries).
        keep: u64,
    },
    /// The duration of an fsync.
    Fsync {
        /// The node to change, or `None` for all nodes.
        node: Option<NodeId>,
        /// The inclusive range of the duration, in ms. The minimum is 1.
        ms: (u64, u64),
    },
    /// The length of a tick.
    Tick {
        /// The node to change, or `None` for all nodes.
        node: Option<NodeId>,
        /// The length in ms, at least 1.
        ms: u64,
    },
    /// The delay after which a supervisor restarts a process that panicked, in ms. 0 means never.
    Supervisor(u64),
    /// The timeout and the retries of clients. Timers that are already running are not changed.
    Client {
        /// How long a client waits for a reply, in ms. 0 means forever.
        timeout_ms: u64,
        /// How many times a client retries, each time through the next node.
        retries: u32,
    },
    /// Switches a rule on or off on every node.
    Rule {
        /// The rule to switch.
        #[serde(serialize_with = "crate::serialize::text")]
        rule: Rule,
        /// Whether the rule is in force from now on.
        on: bool,
    },
    /// Link settings, which apply to messages that are sent from now on.
    Link {
        /// The link as `(from, to)`, or `None` for all links.
        link: Option<(NodeId, NodeId)>,
        /// The values to change.
        settings: LinkSettings,
    },
}

/// Changes to the settings of a link. `None` leaves a value unchanged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LinkSettings {
    /// The inclusive range of the one-way delay, in ms.
    pub delay_ms: Option<(u64, u64)>,
    /// The number of messages per 1,000 that the link loses.
    pub loss: Option<u16>,
    /// The number of messages per 1,000 that the link duplicates.
    pub duplication: Option<u16>,
    /// Whether later messages may overtake earlier ones.
    pub reorder: Option<bool>,
}

/// Formats the setting as a script command. A link setting without values gives an empty string.
impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let node_arg =
            |node: &Option<u64>| node.map_or(String::new(), |node| format!(" node={node}"));
        match self {
            Self::Probe(probe) => write!(f, "set probe={probe}"),
            Self::PreVote(on) => write!(f, "set prevote={on}"),
            Self::CheckQuorum(on) => write!(f, "set checkquorum={on}"),
            Self::LeaseReads(on) => write!(f, "set lease-reads={on}"),
            Self::AsyncWrites(on) => write!(f, "set async-writes={on}"),
            Self::MaxInflightMsgs(count) => write!(f, "set inflight={count}"),
            Self::MaxSizePerMsg(NO_LIMIT) => f.write_str("set max-size-per-msg=unlimited"),
            Self::MaxSizePerMsg(bytes) => write!(f, "set max-size-per-msg={bytes}"),
            Self::Snapshots { every: 0, keep: 0 } => f.write_str("set snapshots=off"),
            Self::Snapshots { every, keep } => write!(f, "set snapshots={every}/{keep}"),
            Self::Client {
                timeout_ms,
                retries,
            } => {
                let timeout = millis(*timeout_ms);
                write!(f, "set client-timeout={timeout} client-retries={retries}")
            }
            Self::Fsync { node, ms } => {
                write!(f, "set fsync={}{}", millis_range(*ms), node_arg(node))
            }
            Self::Supervisor(ms) => write!(f, "set supervisor={}", millis(*ms)),
            Self::Tick { node, ms } => write!(f, "set tick={}{}", millis(*ms), node_arg(node)),
            Self::Rule { rule, on } => {
                write!(f, "rule {rule} {}", if *on { "on" } else { "off" })
            }
            Self::Link { settings, .. } if *settings == LinkSettings::default() => Ok(()),
            Self::Link { link, settings } => match link {
                Some((from, to)) => write!(f, "link {from}->{to}{settings}"),
                None => write!(f, "set{settings}"),
            },
        }
    }
}

/// Formats the values as command arguments, each preceded by a space.
impl fmt::Display for LinkSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = [
            self.delay_ms
                .map(|ms| format!(" delay={}", millis_range(ms))),
            self.loss.map(|loss| format!(" loss={}", percent(loss))),
            self.duplication
                .map(|chance| format!(" duplication={}", percent(chance))),
            self.reorder.map(|on| format!(" reorder={on}")),
        ];
        parts
            .iter()
            .flatten()
            .try_for_each(|part| f.write_str(part))
    }
}
