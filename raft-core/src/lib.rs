// Ported from etcd-io/raft: translated to Rust and changed. See NOTICE. Copyright 2015-2026 The
// etcd Authors. Licensed under the Apache License, Version 2.0; see LICENSE.

//! A faithful port of [etcd-io/raft], etcd's Raft library, that performs no I/O.
//!
//! A [`RawNode`] is one node. It has no clock, thread, network or disk. The application calls
//! [`tick`](RawNode::tick), passes in messages from other nodes with [`step`](RawNode::step), and
//! does the work that [`ready`](RawNode::ready) returns. The same calls always have the same
//! outcome, on every platform.
//!
//! # Getting started
//!
//! ```text
//! cargo run -p raft-core --example counter
//! ```
//!
//! This runs a counter replicated across three nodes, each with its own log file. Use [its
//! source](mod@example) as the starting point for a service.
//!
//! # The Ready loop
//!
//! In this example three nodes share a message queue. Persist first and advance last. In between,
//! send and apply in any order.
//!
//! ```
//! use raft_core::{Config, MemoryStorage, Message, MessageType, RawNode, SnapshotStatus};
//! use std::collections::VecDeque;
//!
//! type Node = RawNode<MemoryStorage>;
//!
//! /// Handles one `Ready`. After an error, the node must be dropped.
//! fn handle_ready(
//!     node: &mut Node,
//!     network: &mut VecDeque<Message>,
//!     text: &mut Vec<u8>,
//! ) -> Result<(), Box<dyn std::error::Error>> {
//!     let mut ready = node.ready();
//!     // A real service writes and syncs all of this to disk before it continues.
//!     let storage = node.storage_mut();
//!     if let Some(snapshot) = ready.snapshot.take() {
//!         *text = snapshot.data.as_slice().to_vec();
//!         storage.apply_snapshot(*snapshot)?;
//!     }
//!     storage.append(&ready.entries)?;
//!     if let Some(hard_state) = ready.hard_state {
//!         storage.set_hard_state(hard_state);
//!     }
//!     network.extend(ready.messages.drain(..));
//!     for entry in &ready.committed_entries {
//!         match entry.conf_change()? {
//!             // All nodes reject an invalid change alike. Take a snapshot after a valid one.
//!             Some(change) => drop(node.try_apply_conf_change(change)),
//!             None => text.extend_from_slice(entry.data.as_slice()),
//!         }
//!     }
//!     node.advance(ready);
//!     Ok(())
//! }
//!
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let mut nodes = Vec::new();
//! for id in [1, 2, 3] {
//!     let config = Config {
//!         id,
//!         check_quorum: true,
//!         pre_vote: true,
//!         step_down_on_removal: true,
//!         ..Config::default()
//!     };
//!     nodes.push(RawNode::new(config, MemoryStorage::for_founders([1, 2, 3]))?);
//! }
//! let (mut network, mut texts) = (VecDeque::new(), vec![Vec::new(); 3]);
//! for round in 0..100 {
//!     if round == 80 {
//!         nodes[0].propose("hello")?;
//!     }
//!     for (node, text) in nodes.iter_mut().zip(&mut texts) {
//!         node.tick();
//!         while node.has_ready() {
//!             handle_ready(node, &mut network, text)?;
//!         }
//!     }
//!     for message in network.drain(..) {
//!         let (from, to) = (message.from, message.to);
//!         let is_snapshot = message.msg_type == MessageType::MsgSnap;
//!         let _ = nodes[to as usize - 1].step(message);
//!         if is_snapshot {
//!             nodes[from as usize - 1].report_snapshot(to, SnapshotStatus::Finish);
//!         }
//!     }
//! }
//! assert_eq!(texts, [b"hello"; 3]);
//! # Ok(())
//! # }
//! ```
//!
//! # Application responsibilities
//!
//! Raft's guarantees hold only if the application follows these rules.
//!
//! **The disk**
//!
//! - **Persist before you send.** Sync the entries, hard state and snapshot of a [`Ready`] before
//!   you send its messages. Otherwise a crash can lose an entry that other nodes count as
//!   persisted, and with it committed data.
//! - **Persist the term and vote.** A node that forgets its vote can vote twice, which allows two
//!   leaders in one term. Write the hard state after the entries or together with them, because its
//!   commit index may refer to them.
//! - **Drop the node when the disk fails**, and start a new one from the disk
//!   ([details](RawNode#when-the-disk-fails)). Otherwise the node counts data as persisted that is
//!   not.
//! - **Treat a lost disk as a lost node.** A node that lost synced data, or was restored from a
//!   backup, has forgotten votes and entries that it acknowledged. Remove it and add a new node.
//!   Never reuse an id.
//! - **Restart from a consistent state.** The state machine, its applied index and the
//!   configuration at that index belong together ([`InitialState`]). With a different
//!   configuration, two halves of a cluster can both commit.
//!
//! **The state machine**
//!
//! - **Apply each committed entry once, in order.** A new leader's no-op entry has no data. A
//!   received snapshot replaces the state, and the entries that it covers are never delivered.
//! - **Apply deterministically.** Use no clock and no randomness, or the nodes diverge. Never fail
//!   because of an entry's content, because the failure would repeat after every restart.
//! - **Pass every membership change to the node**
//!   ([`try_apply_conf_change`](RawNode::try_apply_conf_change)) when you apply its entry, before
//!   `advance`. Otherwise the node elects leaders and commits with an outdated set of members.
//! - **Take and sync a snapshot before you [compact](MemoryStorage::compact)**, because nothing
//!   else holds the discarded entries. Take another snapshot after a membership change, because a
//!   new member cannot use an older one.
//!
//! **The cluster**
//!
//! - **Bootstrap only once.** The initial members start with the same voters
//!   ([`MemoryStorage::for_founders`]). Every later node starts with an empty log and is added
//!   through the leader. Bootstrapping again creates a second cluster.
//! - **Enable [`pre_vote`](Config::pre_vote), [`check_quorum`](Config::check_quorum) and
//!   [`step_down_on_removal`](Config::step_down_on_removal)**, which are off by default, as in
//!   etcd. Without them, a partitioned node disrupts a healthy leader when it rejoins, and a
//!   partitioned or removed leader does not step down.
//! - **Stop a removed node yourself.** It might never learn of its removal and would campaign
//!   forever.
//! - **Add a node as a learner first.** Promote it when its [`matched`](Progress::matched) index in
//!   the leader's [`status`](RawNode::status) is close to the leader's own. A voter that is far
//!   behind can delay commits.
//! - **Report the outcome of every snapshot you send**
//!   ([`report_snapshot`](RawNode::report_snapshot)), even if it was lost. Until then, the leader
//!   sends that follower no entries. Any other message may be lost, duplicated or reordered.
//! - **Tick all nodes at the same rate.** A leader that was paused still believes it is the leader,
//!   and with lease-based reads it returns stale data.
//!
//! **The clients**
//!
//! - **Retry.** Proposals, membership changes and reads can be lost silently, even after `Ok`.
//! - **Make retries idempotent.** A request that is sent twice can be in the log twice. Have each
//!   client number its requests and wait for one before it sends the next. Record each client's
//!   last number in the state machine, and so in its snapshots.
//! - **Read through [`read_index`](RawNode::read_index)**, with a new context each time. A deposed
//!   leader might not know that it was replaced, and its state machine returns stale data.
//!
//! # Asynchronous storage writes
//!
//! With [`Config::async_storage_writes`], a node does not wait for the disk before it produces the
//! next [`Ready`]. It sends the work as messages to an append thread and an apply thread, and
//! `advance` is not called. Each thread processes its messages in order and delivers a message's
//! responses after processing it. The responses include a candidate's vote requests, which must not
//! be sent before its log is persisted. The application can also do a thread's work inline:
//!
//! ```
//! use raft_core::{Entry, MemoryStorage, Message, RawNode};
//! use raft_core::{LOCAL_APPEND_THREAD, LOCAL_APPLY_THREAD};
//!
//! fn handle_ready(
//!     node: &mut RawNode<MemoryStorage>,
//!     apply: &mut dyn FnMut(&mut RawNode<MemoryStorage>, &Entry),
//! ) -> Result<Vec<Message>, Box<dyn std::error::Error>> {
//!     let mut to_send = Vec::new();
//!     for mut message in node.ready().messages {
//!         match message.to {
//!             LOCAL_APPEND_THREAD => {
//!                 let storage = node.storage_mut();
//!                 if let Some(snapshot) = message.snapshot.take() {
//!                     // Also load it, once all earlier committed entries are applied.
//!                     storage.apply_snapshot(*snapshot)?;
//!                 }
//!                 storage.append(&message.entries)?;
//!                 // Most messages have no hard state, and the stored one stays valid.
//!                 if let Some(hard_state) = message.hard_state() {
//!                     storage.set_hard_state(hard_state);
//!                 }
//!             }
//!             LOCAL_APPLY_THREAD => message.entries.iter().for_each(|entry| apply(node, entry)),
//!             _ => {
//!                 to_send.push(message);
//!                 continue;
//!             }
//!         }
//!         for response in message.responses {
//!             if response.to == node.raft().id() {
//!                 // This fails if the node was removed meanwhile, which is harmless.
//!                 let _ = node.step(response);
//!             } else {
//!                 to_send.push(response);
//!             }
//!         }
//!     }
//!     Ok(to_send)
//! }
//! ```
//!
//! After a failed write, a thread must not deliver any more responses. The [example](mod@example)
//! uses a real append thread.
//!
//! The apply thread may be behind when a snapshot arrives. Queue the snapshot for that thread too,
//! or it will apply old entries to the new state. [Skip](RawNode::try_apply_conf_change) membership
//! changes that the snapshot already includes.
//!
//! # Encoding
//!
//! [`Message`], [`Entry`], [`HardState`], [`Snapshot`] and membership changes have `encode` and
//! `decode` methods that match the protobuf of etcd 3.4 byte for byte. The `serde` feature
//! implements `Serialize` and `Deserialize` for these types and for the status types.
//!
//! # Logging
//!
//! [`take_events`](RawNode::take_events) returns the messages that etcd would have logged, as
//! values that display as etcd's log lines. With [`Config::record_events`], no event is dropped
//! however rarely you call it. The functions in [`describe`] format messages and states as etcd's
//! tools do.
//!
//! # Trust model
//!
//! A node trusts the application but not the network. It returns an [`Error`] for a message that no
//! correct node could have sent, where etcd would panic. It accepts a claim about its own disk only
//! from its storage threads, and only in a response that it created itself. However, anyone who can
//! send messages can forge votes, so allow only members to connect.
//!
//! A heartbeat response with a malformed read context is not an error. If the context is not 8
//! bytes long, it confirms no read, whereas etcd panics on a shorter one and uses the start of a
//! longer one. If its read number was never sent, it confirms only the reads that are already
//! waiting, whereas etcd reads past the end of its queue.
//!
//! # Compatibility
//!
//! - The behaviour matches etcd-io/raft at the commit named in the README, with the later fixes
//!   that the README lists. Moving to a later commit is a new minor version.
//! - Data written by `encode` stays readable. Data written with `serde` is only for programs that
//!   use the same version.
//! - Code that compiles keeps compiling and behaving the same. An item is deprecated at least one
//!   release before it is removed, and `CHANGELOG.md` names its replacement. Any version may add
//!   variants to errors and events, and fields to [`Config`], [`InitialState`] and [`Message`], so
//!   write `..Config::default()`.
//! - The state that [`RawNode::raft`] exposes is for inspection and may change in any version.
//! - The minimum supported Rust version is 1.100. `CHANGELOG.md` says when it rises.
//!
//! Terms such as Progress, Ready or Inflights are etcd's; "paper" is Ongaro and Ousterhout, *In
//! Search of an Understandable Consensus Algorithm (Extended Version)*, 2014, and "thesis"
//! Ongaro, *Consensus: Bridging Theory and Practice*, 2014.
//!
//! [etcd-io/raft]: https://github.com/etcd-io/raft

#![forbid(unsafe_code)]
#![deny(missing_docs)]

#[macro_use]
mod texts;
#[cfg(feature = "calls")]
#[macro_use]
extern crate traced;

#[cfg(feature = "calls")]
pub mod calls;
pub mod confchange;
mod config;
pub mod describe;
mod errors;
mod event;
#[cfg(all(doc, not(doctest)))]
pub mod example;
#[cfg_attr(not(feature = "laboratory"), allow(dead_code, unreachable_pub))]
mod fixes;
#[cfg(feature = "calls")]
#[doc(hidden)]
pub mod function_names;
mod log;
mod prng;
pub mod quorum;
mod raft;
pub mod raftpb;
mod raw_node;
mod read_only;
mod ready;
#[cfg_attr(not(feature = "laboratory"), allow(dead_code, unreachable_pub))]
mod rules;
mod status;
mod storage;
pub mod tracker;
mod types;
mod unstable;

pub use config::{Config, ProbeStrategy, ReadOnlyOption};
pub use errors::{
    ConfChangeError, ConfigError, DropReason, Error, Malformed, ParseConfChangeError,
    ParseOptionError, StorageError,
};
pub use event::{
    ConfChangeRefusal, IgnoredConfChange, LogLevel, LogSummary, RaftEvent, VoteRequest,
};
#[cfg(feature = "laboratory")]
pub use fixes::Fix;
pub use log::RaftLog;
pub use prng::Prng;
pub use raft::Raft;
pub use raftpb::{
    ConfChange, ConfChangeSingle, ConfChangeTransition, ConfChangeType, ConfChangeV2, ConfState,
    Entries, Entry, EntryType, HardState, IntoConfChangeEntry, Message, MessageType, Payload,
    Responses, Snapshot, SnapshotMetadata, StoredVote, conf_changes_from_str,
    conf_changes_to_string,
};
pub use raw_node::{Peer, RawNode, SnapshotStatus};
pub use read_only::ReadState;
pub use ready::{Ready, SoftState, StateType};
#[cfg(feature = "laboratory")]
pub use rules::{Rule, Rules};
pub use status::{BasicStatus, Status};
pub use storage::{InitialState, MemoryStorage, Storage};
pub use tracker::{Inflight, Inflights, Progress, ProgressMap, ProgressState, ProgressTracker};
pub use types::{
    EntryId, Index, LOCAL_APPEND_THREAD, LOCAL_APPLY_THREAD, NO_LIMIT, NONE, NodeId, Term,
    is_local_msg_target,
};
pub use unstable::Unstable;

#[cfg(feature = "calls")]
use calls::unrecorded;

/// Runs `work`. Without the feature `calls`, there is no recording to suspend.
#[cfg(not(feature = "calls"))]
fn unrecorded<T>(work: impl FnOnce() -> T) -> T {
    work()
}
