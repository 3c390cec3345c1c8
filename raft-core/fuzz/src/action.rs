//! The node under test, and the calls that an application can make on it.

use crate::message::arbitrary_message;
use arbitrary::{Arbitrary, Result, Unstructured};
use raft_core::{
    ConfChange, ConfChangeV2, ConfState, Config, MemoryStorage, Message, ProbeStrategy, RawNode,
    ReadOnlyOption, SnapshotStatus, Storage, conf_changes_from_str,
};

/// The options that the node under test starts with.
#[derive(Arbitrary, Debug)]
pub(crate) struct Setup {
    is_async: bool,
    check_quorum: bool,
    pre_vote: bool,
    lease: bool,
    probe: u8,
    one_entry_per_message: bool,
    /// Whether the size and inflight limits are as small as possible.
    tight_limits: bool,
    step_down_on_removal: bool,
    no_validation: bool,
    learners: bool,
    single_voter: bool,
    seed: u64,
}

/// A node under test.
pub(crate) struct Node {
    raw: RawNode<MemoryStorage>,
    is_async: bool,
    /// The commit index at the last check.
    committed: u64,
}

/// One call on the node.
#[derive(Debug)]
pub(crate) enum Action {
    Step(Box<Message>),
    Tick,
    Campaign,
    /// Proposes this many bytes.
    Propose(u8),
    ProposeConfChange {
        /// The operations, in etcd's notation.
        changes: String,
        /// Whether a single operation is proposed in the V1 format.
        v1: bool,
    },
    Ready,
    /// Starts a read with this one-byte context.
    ReadIndex(u8),
    TransferLeader(u64),
    ForgetLeader,
    ReportUnreachable(u64),
    ReportSnapshot {
        peer: u64,
        finished: bool,
    },
    Compact,
}

impl<'a> Arbitrary<'a> for Action {
    fn arbitrary(u: &mut Unstructured<'a>) -> Result<Self> {
        let peer = |u: &mut Unstructured<'a>| u.int_in_range(0..=5u64);
        Ok(match u.int_in_range(0..=19)? {
            0..=6 => Self::Step(Box::new(arbitrary_message(u)?)),
            7 | 8 => Self::Tick,
            9 => Self::Campaign,
            10 => Self::Propose(u8::arbitrary(u)?),
            11 => {
                let text = *u.choose(&["v2", "l3", "r1", "r2 v4", "v4 l5 r2", "u1", "", "l1"])?;
                Self::ProposeConfChange {
                    changes: text.to_owned(),
                    v1: bool::arbitrary(u)?,
                }
            }
            12..=14 => Self::Ready,
            15 => Self::ReadIndex(u8::arbitrary(u)?),
            16 => Self::TransferLeader(peer(u)?),
            17 => {
                if bool::arbitrary(u)? {
                    Self::ForgetLeader
                } else {
                    Self::ReportUnreachable(peer(u)?)
                }
            }
            18 => Self::ReportSnapshot {
                peer: peer(u)?,
                finished: bool::arbitrary(u)?,
            },
            _ => Self::Compact,
        })
    }
}

impl Setup {
    /// Starts node 1 with these options.
    pub(crate) fn start_node(&self) -> Node {
        let conf_state = ConfState {
            learners: if self.learners { vec![4] } else { Vec::new() },
            ..ConfState::from_voters(if self.single_voter { 1..=1 } else { 1..=3 })
        };
        let config = Config {
            id: 1,
            election_tick: 3,
            heartbeat_tick: 1,
            async_storage_writes: self.is_async,
            check_quorum: self.check_quorum || self.lease,
            pre_vote: self.pre_vote,
            read_only_option: if self.lease {
                ReadOnlyOption::LeaseBased
            } else {
                ReadOnlyOption::Safe
            },
            probe_strategy: ProbeStrategy::ALL[usize::from(self.probe) % 3],
            max_size_per_msg: if self.one_entry_per_message {
                0
            } else {
                1 << 20
            },
            max_committed_size_per_ready: if self.tight_limits { 1 } else { 1 << 20 },
            max_inflight_msgs: if self.tight_limits { 1 } else { 16 },
            max_uncommitted_entries_size: if self.tight_limits { 3 } else { 0 },
            step_down_on_removal: self.step_down_on_removal,
            disable_conf_change_validation: self.no_validation,
            election_seed: self.seed,
            founders_outside_log: true,
            record_events: true,
            ..Config::default()
        };
        let storage = MemoryStorage::with_conf_state(conf_state);
        let raw = RawNode::new(config, storage).expect("the configuration is valid");
        Node {
            raw,
            is_async: self.is_async,
            committed: 0,
        }
    }
}

impl Action {
    /// Makes the call and ignores any error. Then takes the node's events and formats them, to
    /// check that formatting does not panic.
    pub(crate) fn perform(self, node: &mut Node) {
        let raw = &mut node.raw;
        match self {
            Self::Step(message) => drop(raw.step(*message)),
            Self::Tick => raw.tick(),
            Self::Campaign => drop(raw.campaign()),
            Self::Propose(len) => drop(raw.propose(vec![b'x'; len.into()])),
            Self::ProposeConfChange { changes, v1 } => {
                let changes = conf_changes_from_str(&changes).expect("the operations are valid");
                let _ = match (v1, &changes[..]) {
                    (true, [change]) => raw.propose_conf_change(ConfChange {
                        change_type: change.change_type,
                        node_id: change.node_id,
                        ..ConfChange::default()
                    }),
                    _ => raw.propose_conf_change(ConfChangeV2 {
                        changes,
                        ..ConfChangeV2::default()
                    }),
                };
            }
            Self::Ready => node.handle_ready(),
            Self::ReadIndex(context) => raw.read_index(vec![context]),
            Self::TransferLeader(to) => raw.transfer_leader(to),
            Self::ForgetLeader => drop(raw.forget_leader()),
            Self::ReportUnreachable(peer) => raw.report_unreachable(peer),
            Self::ReportSnapshot { peer, finished } => raw.report_snapshot(
                peer,
                if finished {
                    SnapshotStatus::Finish
                } else {
                    SnapshotStatus::Failure
                },
            ),
            Self::Compact => node.compact(),
        }
        for event in node.raw.take_events() {
            let _ = event.to_string();
        }
    }
}

impl Node {
    /// Persists and applies the pending `Ready`, if any, ignoring a snapshot that the storage
    /// rejects. Storage responses to this node are stepped at once. Messages to other nodes are
    /// discarded.
    fn handle_ready(&mut self) {
        let raw = &mut self.raw;
        if !raw.has_ready() {
            return;
        }
        let mut ready = raw.ready();
        let snapshot = ready.snapshot.take();
        if let Some(hard_state) = ready.hard_state {
            raw.storage_mut().set_hard_state(hard_state);
        }
        if let Some(snapshot) = snapshot {
            let _ = raw.storage_mut().apply_snapshot(*snapshot);
        }
        raw.storage_mut()
            .append(&ready.entries)
            .expect("entries are consecutive");
        for entry in &ready.committed_entries {
            if let Ok(Some(change)) = entry.conf_change() {
                let _ = raw.try_apply_conf_change(change);
            }
        }
        let messages = std::mem::take(&mut ready.messages);
        if !self.is_async {
            raw.advance(ready);
        }
        for response in messages.into_iter().flat_map(|message| message.responses) {
            if response.to == 1 {
                let _ = raw.step(response);
            }
        }
    }

    /// Takes a snapshot at the applied index and compacts the log up to it. Does nothing if no
    /// snapshot can be taken at that index.
    fn compact(&mut self) {
        let applied = self.raw.raft().log().applied();
        let Ok(metadata) = self.raw.snapshot_metadata(applied) else {
            return;
        };
        let storage = self.raw.storage_mut();
        if storage.create_snapshot(metadata, "state").is_ok() {
            let _ = storage.compact(applied);
        }
    }

    /// Asserts the invariants that hold after any input, and records the commit index for the next
    /// check. `Match < Next` is not asserted: as in etcd, a leader trusts an acknowledgement of
    /// entries that it does not have.
    pub(crate) fn check_invariants(&mut self) {
        let raft = self.raw.raft();
        let log = raft.log();
        assert!(log.applied() <= log.committed() && log.committed() <= log.last_index());
        assert!(
            self.committed <= log.committed(),
            "the commit index never falls"
        );
        self.committed = log.committed();
        for (_, progress) in raft.trk().progress().iter() {
            assert!(progress.inflights.count() <= progress.inflights.size());
        }
        assert!(log.storage().first_index().is_ok());
    }
}
