//! The application's interface to a node: calls and messages go in, and a [`Ready`]
//! comes out.

use crate::config::Config;
use crate::errors::{ConfChangeError, ConfigError, Error, StorageError};
use crate::event::RaftEvent;
use crate::raft::Raft;
use crate::raftpb::MessageType::{
    MsgBeat, MsgCheckQuorum, MsgForgetLeader, MsgHup, MsgProp, MsgReadIndex, MsgSnapStatus,
    MsgTransferLeader, MsgUnreachable,
};
use crate::raftpb::{
    ConfChangeV2, ConfState, Entry, HardState, IntoConfChangeEntry, Message, MessageType, Payload,
    SnapshotMetadata,
};
use crate::ready::{Ready, SoftState};
use crate::status::{BasicStatus, Status};
use crate::storage::{InitialState, Storage};
use crate::types::{Index, NONE, NodeId, is_local_msg_target};

mod accept;
mod awaited;
mod bootstrap;
mod storage_messages;

use awaited::AwaitedResponses;
pub use bootstrap::Peer;

/// The outcome of sending a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum SnapshotStatus {
    /// The snapshot was delivered.
    Finish,
    /// The snapshot was not delivered.
    Failure,
}

/// One node of a cluster (etcd `RawNode`). The [crate documentation](crate#the-ready-loop) shows
/// the loop that drives it.
///
/// # When the disk fails
///
/// Drop the node, and start a new one from the disk's contents once the disk works again. To Raft
/// this looks like a crash, which it tolerates. Nothing else is safe:
///
/// - *A write failed* between [`ready`](Self::ready) and [`advance`](Self::advance). The node does
///   not return that work again, and `advance` would count it as persisted. Calling `ready` again
///   without `advance` panics.
/// - *The append thread failed* to write. It must deliver no more responses, even if later writes
///   succeed, because each response also acknowledges all earlier writes.
/// - *A read failed* in the application's [`Storage`]. The node panics if it cannot continue
///   without the result.
///
/// Losing synced data or restoring a backup is worse than a crash, and that node must not rejoin
/// under its old id. Remove it from the cluster and add a new node.
#[derive(Clone, Debug, PartialEq)]
pub struct RawNode<S> {
    raft: Raft<S>,
    prev_soft_state: SoftState,
    prev_hard_state: HardState,
    /// The messages that `advance` steps: the node's responses to itself, then the storage
    /// responses (etcd `stepsOnAdvance`).
    steps_on_advance: Vec<Message>,
    /// Responses that the storage threads have yet to deliver. Only these are accepted as reports
    /// about this node's disk, whatever sender a message names.
    awaited_responses: AwaitedResponses,
    /// The last `Ready`, cleared so that the next one can reuse its allocations.
    recycled_ready: Option<Box<Ready>>,
    /// False if nothing changed since the last `Ready`, so that `has_ready` is cheap on an idle
    /// node.
    maybe_has_ready: bool,
}

impl<S: Storage> RawNode<S> {
    /// Starts a node from the state in `storage` (etcd `NewRawNode`). After a restart, the
    /// application must load its state machine first; see [`InitialState`].
    pub fn new(config: Config, storage: S) -> Result<Self, ConfigError> {
        let initial = storage.initial_state()?;
        config.check_initial_config(&initial)?;
        Self::start(&config, storage, initial)
    }

    /// Starts a node of a cluster that was created with
    /// [`MemoryStorage::with_conf_state`](crate::MemoryStorage::with_conf_state). No snapshot or
    /// entry records the initial configuration of such a cluster. [`new`](Self::new) rejects that,
    /// because a node that joins would never learn the configuration. Take a snapshot soon, and use
    /// `new` from then on.
    pub fn reopen(config: Config, storage: S) -> Result<Self, ConfigError> {
        let initial = storage.initial_state()?;
        Self::start(&config, storage, initial)
    }

    /// Creates the node from `initial`, without checking where its configuration is recorded.
    fn start(config: &Config, storage: S, initial: InitialState) -> Result<Self, ConfigError> {
        let raft = Raft::new(config, storage, initial)?;
        Ok(Self {
            prev_soft_state: raft.soft_state(),
            prev_hard_state: raft.hard_state(),
            steps_on_advance: Vec::new(),
            awaited_responses: AwaitedResponses::default(),
            recycled_ready: None,
            maybe_has_ready: true,
            raft,
        })
    }

    /// Advances the node's clock by one tick. Ten ticks per second is typical, and all nodes must
    /// tick at about the same rate.
    pub fn tick(&mut self) {
        self.raft_for_update().tick();
    }

    /// Starts an election. Does nothing, and still returns `Ok`, if the node is already the leader
    /// or cannot campaign, for example because it is not a member.
    #[cfg_attr(feature = "calls", traced(etcd = Campaign))]
    pub fn campaign(&mut self) -> Result<(), Error> {
        self.step_local(Message::local(MsgHup, NONE))
    }

    /// Fires a timer directly, as [`tick`](Self::tick) does when one expires. This is for
    /// applications that keep their own clock, such as one that replays a recorded run. Fails
    /// unless `msg_type` is `MsgHup`, `MsgBeat` or `MsgCheckQuorum`.
    pub fn step_timer(&mut self, msg_type: MessageType) -> Result<(), Error> {
        if !matches!(msg_type, MsgHup | MsgBeat | MsgCheckQuorum) {
            return Err(Error::StepLocalMsg);
        }
        self.step_local(Message::local(msg_type, self.raft.id))
    }

    /// Proposes data to append to the log. `Ok` only means that the proposal was submitted; it can
    /// still be lost silently. It is complete when its entry is applied, so the data should
    /// identify the request. A retried proposal can end up in the log twice.
    #[cfg_attr(feature = "calls", traced(etcd = Propose))]
    pub fn propose(&mut self, data: impl Into<Payload>) -> Result<(), Error> {
        self.step_local(Message {
            entries: Entry::normal(data).into(),
            ..Message::local(MsgProp, self.raft.id)
        })
    }

    /// Proposes a [`ConfChange`](crate::ConfChange) or a [`ConfChangeV2`]. As with
    /// [`propose`](Self::propose), `Ok` does not guarantee success. The leader also replaces a
    /// change with a no-op entry if it is not valid in the current configuration or another change
    /// is not applied yet. Check [`conf_state`](Self::conf_state) and retry.
    #[cfg_attr(feature = "calls", traced(etcd = ProposeConfChange))]
    pub fn propose_conf_change(&mut self, change: impl IntoConfChangeEntry) -> Result<(), Error> {
        let (entry_type, data) = change.into_entry();
        self.step_local(Message {
            entries: Entry::with_type(entry_type, data).into(),
            ..Message::local(MsgProp, NONE)
        })
    }

    /// Applies a committed membership change and returns the new configuration. Call this when you
    /// apply the change's entry, before [`advance`](Self::advance); otherwise the node keeps
    /// counting the old members' votes. If the application vetoes a change, it must do so on all
    /// nodes, based only on its state machine. Take a snapshot soon after a node is added.
    ///
    /// # Panics
    ///
    /// Panics if the change is invalid for the current configuration, as etcd does. A change that
    /// passed the leader's check can still be invalid, for example if it removes all voters. Use
    /// [`try_apply_conf_change`](Self::try_apply_conf_change) if proposals are not trusted.
    pub fn apply_conf_change(&mut self, change: impl Into<ConfChangeV2>) -> ConfState {
        self.try_apply_conf_change(change)
            .unwrap_or_else(|error| panic!("cannot apply configuration change: {error}"))
    }

    /// Applies a committed membership change like [`apply_conf_change`](Self::apply_conf_change),
    /// but returns an error for an invalid change and keeps the current configuration. All nodes
    /// reject the same changes.
    ///
    /// If you [`step`](Self::step) messages between [`ready`](Self::ready) and this call, one of
    /// them may be a snapshot that already includes the change. As in etcd, applying the change
    /// again could bring back a removed member. Skip the change if
    /// [`snapshot_metadata`](Self::snapshot_metadata) fails for the index of its entry.
    pub fn try_apply_conf_change(
        &mut self,
        change: impl Into<ConfChangeV2>,
    ) -> Result<ConfState, ConfChangeError> {
        self.raft_for_update().apply_conf_change(&change.into())
    }

    /// Returns the active configuration. It can be ahead of the state machine, because the
    /// configuration of a received snapshot takes effect before the snapshot is persisted. To
    /// create a snapshot, use [`snapshot_metadata`](Self::snapshot_metadata) instead.
    pub fn conf_state(&self) -> ConfState {
        self.raft.trk.conf_state()
    }

    /// Returns the metadata for a snapshot of the state machine, whose last applied index is
    /// `applied`. Call this when you copy the state, before you apply anything else.
    ///
    /// Fails with [`SnapshotTemporarilyUnavailable`](StorageError::SnapshotTemporarilyUnavailable)
    /// while a received snapshot is being installed, or if a later index was reported as applied;
    /// take the snapshot later. Fails with [`Unavailable`](StorageError::Unavailable) if no `Ready`
    /// has returned that entry as committed.
    pub fn snapshot_metadata(&self, applied: Index) -> Result<SnapshotMetadata, StorageError> {
        let log = &self.raft.log;
        if log.has_unstable_snapshot() || applied < log.applied {
            return Err(StorageError::SnapshotTemporarilyUnavailable);
        }
        if applied > log.applying {
            return Err(StorageError::Unavailable);
        }
        Ok(SnapshotMetadata {
            conf_state: self.conf_state(),
            index: applied,
            term: log.term(applied)?,
        })
    }

    /// Handles a message from another node or a storage thread (etcd `RawNode.Step`). Rejects
    /// messages addressed to other nodes, local-only messages, and responses from nodes that are
    /// not members. An error is not fatal: log it and continue.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn step(&mut self, mut message: Message) -> Result<(), Error> {
        self.check_endpoints(&message)?;
        let raft = self.raft_for_update();
        raft.check_well_formed(&message)?;
        if let Err(error) = raft.step(&mut message) {
            return Err(raft.report_error(&message, error));
        }
        message.release();
        std::mem::forget(message);
        Ok(())
    }

    /// Steps a message that the node itself created, which needs no checks.
    fn step_local(&mut self, mut m: Message) -> Result<(), Error> {
        let raft = self.raft_for_update();
        let stepped = raft.step(&mut m);
        stepped.map_err(|error| raft.report_error(&m, error))
    }

    /// Checks that a message is addressed to this node and that its sender may send it. An awaited
    /// storage response passes once and is then no longer awaited.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn check_endpoints(&mut self, message: &Message) -> Result<(), Error> {
        let id = self.raft.id;
        if message.to != id && message.to != NONE {
            return Err(Error::WrongReceiver { to: message.to });
        }
        let from_thread = is_local_msg_target(message.from);
        let is_own = from_thread || message.from == id;
        let is_awaited = is_own && self.awaited_responses.take(message);
        if !is_awaited {
            if from_thread || message.msg_type.is_local() {
                return Err(Error::StepLocalMsg);
            }
            if message.from == id {
                self.raft.check_self_addressed(message)?;
            }
        }
        let trk = &self.raft.trk;
        let is_member = || {
            let is_asked = message.msg_type.is_vote_or_response()
                && trk
                    .implied_voters()
                    .is_some_and(|it| it.contains(message.from));
            is_asked || trk.progress.contains(message.from)
        };
        if message.msg_type.is_response() && !from_thread && !is_member() {
            return Err(Error::StepPeerNotFound);
        }
        Ok(())
    }

    /// Returns whether [`ready`](Self::ready) would return any work (etcd `HasReady`).
    pub fn has_ready(&self) -> bool {
        debug_assert!(
            self.maybe_has_ready || !self.has_pending_work(),
            "there is work, but maybe_has_ready is false"
        );
        self.maybe_has_ready && self.has_pending_work()
    }

    /// Compares the node's state with the last `Ready` and returns whether there is new work.
    fn has_pending_work(&self) -> bool {
        let raft = &self.raft;
        let hard_state = raft.hard_state();
        !raft.msgs.is_empty()
            || !raft.msgs_after_append.is_empty()
            || raft.soft_state() != self.prev_soft_state
            || (hard_state != self.prev_hard_state && !hard_state.is_empty())
            || raft.log.next_unstable_snapshot().is_some()
            || raft.log.unstable.has_next_entries()
            || raft
                .log
                .has_next_committed_entries(self.apply_unstable_entries())
            || !raft.read_states.is_empty()
    }

    /// Returns the node's state, its configuration and, on a leader, each member's `Progress`.
    pub fn status(&self) -> Status {
        Status::from_raft(&self.raft)
    }

    /// Returns the node's state without the configuration and `Progress`, which need allocation.
    pub fn basic_status(&self) -> BasicStatus {
        BasicStatus::from_raft(&self.raft)
    }

    /// Reports that a message to `id` could not be sent. The leader then probes that follower, with
    /// one `MsgApp` at a time, until it responds.
    #[cfg_attr(feature = "calls", traced(etcd = ReportUnreachable))]
    pub fn report_unreachable(&mut self, id: NodeId) {
        let _ = self.step_local(Message::local(MsgUnreachable, id));
    }

    /// Reports the outcome of sending a snapshot to `id`. Call this for every
    /// [`MsgSnap`](MessageType::MsgSnap), even a lost one, because the leader pauses replication to
    /// `id` until then. If the outcome is unknown, report [`Failure`](SnapshotStatus::Failure)
    /// after a timeout.
    #[cfg_attr(feature = "calls", traced(etcd = ReportSnapshot))]
    pub fn report_snapshot(&mut self, id: NodeId, status: SnapshotStatus) {
        let reject = status == SnapshotStatus::Failure;
        let _ = self.step_local(Message {
            reject,
            ..Message::local(MsgSnapStatus, id)
        });
    }

    /// Requests a leadership transfer to `transferee`. The transfer can fail silently, so watch for
    /// a change of leader.
    #[cfg_attr(feature = "calls", traced(etcd = TransferLeader))]
    pub fn transfer_leader(&mut self, transferee: NodeId) {
        let m = Message::local(MsgTransferLeader, transferee);
        let _ = self.step_local(m);
    }

    /// Makes a follower forget its leader, so that it can vote for another candidate at once.
    #[cfg_attr(feature = "calls", traced(etcd = ForgetLeader))]
    pub fn forget_leader(&mut self) -> Result<(), Error> {
        self.step_local(Message::local(MsgForgetLeader, NONE))
    }

    /// Requests the index for a linearizable read. The index is returned with `context` in
    /// [`Ready::read_states`](crate::Ready::read_states). Once it is applied, the state machine
    /// reflects every write committed before this call.
    ///
    /// The request is dropped silently if there is no leader, the leader changes or a message is
    /// lost. Retry after an election timeout.
    ///
    /// Every call needs a `context` that this node has never used, not even before a restart. For
    /// example, start at a random number and count up. Otherwise a late response to an earlier read
    /// is mistaken for the response to this one, and the client reads stale data. Discard responses
    /// that no client is waiting for.
    #[cfg_attr(feature = "calls", traced(etcd = ReadIndex))]
    pub fn read_index(&mut self, context: impl Into<Payload>) {
        // The read is queued, served or silently dropped.
        let _ = self.step_local(Message {
            entries: Entry::normal(context).into(),
            ..Message::local(MsgReadIndex, NONE)
        });
    }

    /// Returns the messages that [`advance`](Self::advance) will step, in order: the node's
    /// responses to itself, `MsgStorageAppendResp` and `MsgStorageApplyResp`.
    pub fn steps_on_advance(&self) -> &[Message] {
        &self.steps_on_advance
    }

    /// Returns the Raft state machine, for inspection.
    pub fn raft(&self) -> &Raft<S> {
        &self.raft
    }

    /// Returns the Raft state machine, for changing options at runtime.
    pub fn raft_mut(&mut self) -> &mut Raft<S> {
        self.raft_for_update()
    }

    /// Returns the storage.
    pub fn storage(&self) -> &S {
        &self.raft.log.storage
    }

    /// Returns the storage, for persisting the contents of a [`Ready`].
    pub fn storage_mut(&mut self) -> &mut S {
        &mut self.raft.log.storage
    }

    /// Returns the events since the last call, in order. Only the first 100 are kept unless
    /// [`record_events`](crate::Config::record_events) is set.
    pub fn take_events(&mut self) -> Vec<RaftEvent> {
        self.raft.events.take()
    }

    /// Enables or disables the recording of all events
    /// ([`Config::record_events`](crate::Config::record_events)). Disabling it discards the
    /// buffered events and keeps no new ones at all.
    pub fn set_event_recording(&mut self, on: bool) {
        self.raft.events.set_recording(on);
    }

    /// Returns the Raft state machine for a call that might produce work for the next `Ready`, and
    /// sets `maybe_has_ready`.
    fn raft_for_update(&mut self) -> &mut Raft<S> {
        self.maybe_has_ready = true;
        &mut self.raft
    }

    /// Returns whether committed entries may be applied while still unstable (etcd
    /// `applyUnstableEntries`). This is safe with synchronous writes, where the application
    /// persists a `Ready`'s entries before it applies any.
    fn apply_unstable_entries(&self) -> bool {
        !self.raft.async_storage_writes
    }
}
