//! The released API of `raft-core`, as code that compiles only while that API is intact. If a line
//! fails, restore the item that it names.
#![allow(warnings, clippy::all)]

#[rustfmt::skip]
mod of_raft_core {
const _: () = { fn needs<'a, 'any>() where &'a raft_core::Entries: std::iter::IntoIterator<Item = &'a raft_core::Entry, IntoIter = std::slice::Iter<'a, raft_core::Entry>> {} fn f<'a, 'any>() { needs() } };
const _: () = { fn needs<'a, 'any>() where &'a raft_core::Responses: std::iter::IntoIterator<Item = &'a raft_core::Message, IntoIter = std::slice::Iter<'a, raft_core::Message>> {} fn f<'a, 'any>() { needs() } };
const _: () = { fn needs<'any, T>() where T: raft_core::calls::OnNode + ?std::marker::Sized, T: 'any, &'any T: raft_core::calls::OnNode {} fn f<'any, T>() where T: raft_core::calls::OnNode + ?std::marker::Sized, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: raft_core::calls::ToValue + ?std::marker::Sized, T: 'any, &'any T: raft_core::calls::ToValue {} fn f<'any, T>() where T: raft_core::calls::ToValue + ?std::marker::Sized, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: raft_core::calls::OnNode + ?std::marker::Sized, T: 'any, &'any mut T: raft_core::calls::OnNode {} fn f<'any, T>() where T: raft_core::calls::OnNode + ?std::marker::Sized, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: raft_core::calls::ToValue + ?std::marker::Sized, T: 'any, &'any mut T: raft_core::calls::ToValue {} fn f<'any, T>() where T: raft_core::calls::ToValue + ?std::marker::Sized, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: ?std::marker::Sized, T: 'any, &'any raft_core::calls::probe::Probe<'any, T>: raft_core::calls::probe::Fallback {} fn f<'any, T>() where T: ?std::marker::Sized, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any>() where (): raft_core::calls::ToValue {} fn f<'any>() { needs() } };
const _: () = { fn needs<'any, A, B>() where A: raft_core::calls::ToValue, B: raft_core::calls::ToValue, A: 'any, B: 'any, (A, B,): raft_core::calls::ToValue {} fn f<'any, A, B>() where A: raft_core::calls::ToValue, B: raft_core::calls::ToValue, A: 'any, B: 'any { needs::<A, B>() } };
const _: () = { fn needs<'any>() where [raft_core::Entry]: raft_core::calls::ToValue {} fn f<'any>() { needs() } };
const _: () = { fn needs<'any>() where [raft_core::Message]: raft_core::calls::ToValue {} fn f<'any>() { needs() } };
const _: () = { fn needs<'any>() where bool: raft_core::calls::ToValue {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::BasicStatus) { match *it { raft_core::BasicStatus { id: ref f0, hard_state: ref f1, soft_state: ref f2, applied: ref f3, lead_transferee: ref f4, .. } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::HardState = f1; let _: *const raft_core::SoftState = f2; let _: *const raft_core::Index = f3; let _: *const raft_core::NodeId = f4; } } } };
const _: () = { fn needs<'any>() where raft_core::BasicStatus: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::BasicStatus: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::ConfChange) { match *it { raft_core::ConfChange { change_type: ref f0, node_id: ref f1, context: ref f2, id: ref f3, } => { let _: *const raft_core::ConfChangeType = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::Payload = f2; let _: *const std::option::Option<u64> = f3; } } } };
const _: () = { fn needs<'any>() where raft_core::ConfChange: raft_core::IntoConfChangeEntry + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::ConfChange: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(a0: &[u8]) -> std::result::Result<raft_core::ConfChange, raft_core::raftpb::DecodeError> { <raft_core::ConfChange>::decode(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ConfChange) -> std::vec::Vec<u8> { <raft_core::ConfChange>::encode(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ConfChange) -> raft_core::ConfChangeV2 { <raft_core::ConfChange>::to_v2(a0) } };
const _: () = { fn f(it: &raft_core::ConfChangeError) { match *it { 
    raft_core::ConfChangeError::AlreadyJoint => {}
    raft_core::ConfChangeError::ZeroVoterJoint => {}
    raft_core::ConfChangeError::NotJoint => {}
    raft_core::ConfChangeError::SimpleInJoint => {}
    raft_core::ConfChangeError::MoreThanOneVoter => {}
    raft_core::ConfChangeError::RemovedAllVoters => {}
    raft_core::ConfChangeError::Invariant { id: ref f0, problem: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const &'static str = f1; }
    raft_core::ConfChangeError::NotEquivalent => {}
    _ => {} } } };
const _: () = { fn needs<'any>() where raft_core::ConfChangeError: raft_core::calls::ToValue + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::ConfChangeRefusal) { match *it { 
    raft_core::ConfChangeRefusal::PossiblyUnapplied { pending: ref f0, applied: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; }
    raft_core::ConfChangeRefusal::MustLeaveJointFirst => {}
    raft_core::ConfChangeRefusal::NotInJoint => {}
    _ => {} } } };
const _: () = { fn needs<'any>() where raft_core::ConfChangeRefusal: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::ConfChangeSingle) { match *it { raft_core::ConfChangeSingle { change_type: ref f0, node_id: ref f1, } => { let _: *const raft_core::ConfChangeType = f0; let _: *const raft_core::NodeId = f1; } } } };
const _: () = { fn needs<'any>() where raft_core::ConfChangeSingle: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::ConfChangeSingle: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::ConfChangeTransition) { match *it { 
    raft_core::ConfChangeTransition::ConfChangeTransitionAuto => {}
    raft_core::ConfChangeTransition::ConfChangeTransitionJointImplicit => {}
    raft_core::ConfChangeTransition::ConfChangeTransitionJointExplicit => {} } } };
const _: () = { fn needs<'any>() where raft_core::ConfChangeTransition: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::ConfChangeTransition: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(a0: raft_core::ConfChangeTransition) -> &'static str { <raft_core::ConfChangeTransition>::name(a0) } };
const _: () = { fn f(it: &raft_core::ConfChangeType) { match *it { 
    raft_core::ConfChangeType::ConfChangeAddNode => {}
    raft_core::ConfChangeType::ConfChangeRemoveNode => {}
    raft_core::ConfChangeType::ConfChangeUpdateNode => {}
    raft_core::ConfChangeType::ConfChangeAddLearnerNode => {} } } };
const _: () = { fn needs<'any>() where raft_core::ConfChangeType: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::ConfChangeType: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::ConfChangeV2) { match *it { raft_core::ConfChangeV2 { transition: ref f0, changes: ref f1, context: ref f2, } => { let _: *const raft_core::ConfChangeTransition = f0; let _: *const std::vec::Vec<raft_core::ConfChangeSingle> = f1; let _: *const raft_core::Payload = f2; } } } };
const _: () = { fn needs<'any>() where raft_core::ConfChangeV2: raft_core::IntoConfChangeEntry + raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<raft_core::ConfChange> + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::ConfChangeV2: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(a0: &[u8]) -> std::result::Result<raft_core::ConfChangeV2, raft_core::raftpb::DecodeError> { <raft_core::ConfChangeV2>::decode(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ConfChangeV2) -> std::vec::Vec<u8> { <raft_core::ConfChangeV2>::encode(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ConfChangeV2) -> std::option::Option<bool> { <raft_core::ConfChangeV2>::enter_joint(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ConfChangeV2) -> bool { <raft_core::ConfChangeV2>::leave_joint(a0) } };
const _: () = { fn f(it: &raft_core::ConfState) { match *it { raft_core::ConfState { voters: ref f0, learners: ref f1, voters_outgoing: ref f2, learners_next: ref f3, auto_leave: ref f4, } => { let _: *const std::vec::Vec<raft_core::NodeId> = f0; let _: *const std::vec::Vec<raft_core::NodeId> = f1; let _: *const std::vec::Vec<raft_core::NodeId> = f2; let _: *const std::vec::Vec<raft_core::NodeId> = f3; let _: *const bool = f4; } } } };
const _: () = { fn needs<'any>() where raft_core::ConfState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::ConfState: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(a0: (impl std::iter::IntoIterator<Item = raft_core::NodeId>)) -> raft_core::ConfState { <raft_core::ConfState>::from_voters(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ConfState, a1: &raft_core::ConfState) -> bool { <raft_core::ConfState>::is_equivalent(a0, a1) } };
const _: () = { fn f(it: &raft_core::Config) { match *it { raft_core::Config { id: ref f0, election_tick: ref f1, heartbeat_tick: ref f2, async_storage_writes: ref f3, max_size_per_msg: ref f4, max_committed_size_per_ready: ref f5, max_uncommitted_entries_size: ref f6, max_inflight_msgs: ref f7, max_inflight_bytes: ref f8, check_quorum: ref f9, pre_vote: ref f10, read_only_option: ref f11, disable_proposal_forwarding: ref f12, disable_conf_change_validation: ref f13, step_down_on_removal: ref f14, probe_strategy: ref f15, rules: ref f16, founders_outside_log: ref f17, record_events: ref f18, election_seed: ref f19, } => { let _: *const raft_core::NodeId = f0; let _: *const u64 = f1; let _: *const u64 = f2; let _: *const bool = f3; let _: *const u64 = f4; let _: *const u64 = f5; let _: *const u64 = f6; let _: *const usize = f7; let _: *const u64 = f8; let _: *const bool = f9; let _: *const bool = f10; let _: *const raft_core::ReadOnlyOption = f11; let _: *const bool = f12; let _: *const bool = f13; let _: *const bool = f14; let _: *const raft_core::ProbeStrategy = f15; let _: *const raft_core::Rules = f16; let _: *const bool = f17; let _: *const bool = f18; let _: *const u64 = f19; } } } };
const _: () = { fn needs<'any>() where raft_core::Config: raft_core::calls::OnNode + serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Config: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::Config) -> std::result::Result<(), raft_core::ConfigError> { <raft_core::Config>::validate(a0) } };
const _: () = { fn f(it: &raft_core::ConfigError) { match *it { 
    raft_core::ConfigError::NoneAsId => {}
    raft_core::ConfigError::LocalTargetAsId => {}
    raft_core::ConfigError::HeartbeatTick => {}
    raft_core::ConfigError::ElectionTick => {}
    raft_core::ConfigError::MaxInflightMsgs => {}
    raft_core::ConfigError::MaxInflightBytes => {}
    raft_core::ConfigError::LeaseWithoutCheckQuorum => {}
    raft_core::ConfigError::FoundersOutsideLog => {}
    raft_core::ConfigError::ConfState(ref f0, ) => { let _: *const raft_core::ConfChangeError = f0; }
    raft_core::ConfigError::CommitOutOfRange { commit: ref f0, last: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; }
    raft_core::ConfigError::AppliedOutOfRange { applied: ref f0, first: ref f1, last: ref f2, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Index = f2; }
    raft_core::ConfigError::Storage(ref f0, ) => { let _: *const raft_core::StorageError = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where raft_core::ConfigError: raft_core::calls::ToValue + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<raft_core::StorageError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::DropReason) { match *it { 
    raft_core::DropReason::NoLeader => {}
    raft_core::DropReason::NotForwarding { lead: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    raft_core::DropReason::Transfer { to: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    raft_core::DropReason::Removed => {}
    raft_core::DropReason::QuotaUsedUp => {}
    _ => {} } } };
const _: () = { fn needs<'any>() where raft_core::DropReason: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::Entries) { match *it { raft_core::Entries { .. } => { } } } };
const _: () = { fn needs<'any>() where raft_core::Entries: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'any [raft_core::Entry]> + std::convert::From<raft_core::Entry> + std::convert::From<std::vec::Vec<raft_core::Entry>> + std::default::Default + std::fmt::Debug + std::iter::FromIterator<raft_core::Entry> + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::ops::Deref<Target = [raft_core::Entry]> + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Entries: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::Entries) -> &'this [raft_core::Entry] { <raft_core::Entries>::as_slice(a0) } };
const _: () = { fn f(it: &raft_core::Entry) { match *it { raft_core::Entry { entry_type: ref f0, type_set: ref f1, term: ref f2, index: ref f3, data: ref f4, } => { let _: *const raft_core::EntryType = f0; let _: *const bool = f1; let _: *const raft_core::Term = f2; let _: *const raft_core::Index = f3; let _: *const raft_core::Payload = f4; } } } };
const _: () = { fn needs<'any>() where raft_core::Entry: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Entry: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::Entry) -> std::result::Result<std::option::Option<raft_core::ConfChangeV2>, raft_core::raftpb::DecodeError> { <raft_core::Entry>::conf_change(a0) } };
const _: () = { fn f(a0: &[u8]) -> std::result::Result<raft_core::Entry, raft_core::raftpb::DecodeError> { <raft_core::Entry>::decode(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Entry) -> std::vec::Vec<u8> { <raft_core::Entry>::encode(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Entry) -> u64 { <raft_core::Entry>::encoded_size(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Entry) -> raft_core::EntryId { <raft_core::Entry>::id(a0) } };
const _: () = { fn f(a0: (impl std::convert::Into<raft_core::Payload>)) -> raft_core::Entry { <raft_core::Entry>::normal(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Entry) -> u64 { <raft_core::Entry>::payload_size(a0) } };
const _: () = { fn f(a0: raft_core::EntryType, a1: (impl std::convert::Into<raft_core::Payload>)) -> raft_core::Entry { <raft_core::Entry>::with_type(a0, a1) } };
const _: () = { fn f(it: &raft_core::EntryId) { match *it { raft_core::EntryId { term: ref f0, index: ref f1, } => { let _: *const raft_core::Term = f0; let _: *const raft_core::Index = f1; } } } };
const _: () = { fn needs<'any>() where raft_core::EntryId: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::EntryId: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::EntryType) { match *it { 
    raft_core::EntryType::EntryNormal => {}
    raft_core::EntryType::EntryConfChange => {}
    raft_core::EntryType::EntryConfChangeV2 => {} } } };
const _: () = { fn needs<'any>() where raft_core::EntryType: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::EntryType: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::Error) { match *it { 
    raft_core::Error::ProposalDropped(ref f0, ) => { let _: *const raft_core::DropReason = f0; }
    raft_core::Error::StepLocalMsg => {}
    raft_core::Error::StepPeerNotFound => {}
    raft_core::Error::WrongReceiver { to: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    raft_core::Error::MalformedConfChange(ref f0, ) => { let _: *const raft_core::raftpb::DecodeError = f0; }
    raft_core::Error::MalformedMessage { msg_type: ref f0, from: ref f1, reason: ref f2, } => { let _: *const raft_core::MessageType = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::Malformed = f2; }
    raft_core::Error::NoPeers => {}
    raft_core::Error::StorageNotEmpty => {}
    raft_core::Error::Storage(ref f0, ) => { let _: *const raft_core::StorageError = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where raft_core::Error: raft_core::calls::ToValue + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<raft_core::StorageError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::Error) -> std::option::Option<std::string::String> { <raft_core::Error>::panic(a0) } };
const _: () = { fn f(it: &raft_core::HardState) { match *it { raft_core::HardState { term: ref f0, vote: ref f1, commit: ref f2, } => { let _: *const raft_core::Term = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::Index = f2; } } } };
const _: () = { fn needs<'any>() where raft_core::HardState: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::HardState: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(a0: &[u8]) -> std::result::Result<raft_core::HardState, raft_core::raftpb::DecodeError> { <raft_core::HardState>::decode(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::HardState) -> std::vec::Vec<u8> { <raft_core::HardState>::encode(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::HardState) -> bool { <raft_core::HardState>::is_empty(a0) } };
const _: () = { fn f(it: &raft_core::IgnoredConfChange) { match *it { raft_core::IgnoredConfChange { id: ref f0, change: ref f1, config: ref f2, reason: ref f3, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::ConfChangeV2 = f1; let _: *const raft_core::tracker::TrackerConfig = f2; let _: *const raft_core::ConfChangeRefusal = f3; } } } };
const _: () = { fn needs<'any>() where raft_core::IgnoredConfChange: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: *mut raft_core::Index) -> *mut u64 { it } };
const _: () = { fn f(it: &raft_core::Inflight) { match *it { raft_core::Inflight { index: ref f0, bytes: ref f1, } => { let _: *const u64 = f0; let _: *const u64 = f1; } } } };
const _: () = { fn needs<'any>() where raft_core::Inflight: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Inflight: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::Inflights) { match *it { raft_core::Inflights { .. } => { } } } };
const _: () = { fn needs<'any>() where raft_core::Inflights: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Inflights: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::Inflights, a1: u64, a2: u64) { <raft_core::Inflights>::add(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Inflights) -> u64 { <raft_core::Inflights>::bytes(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Inflights) -> usize { <raft_core::Inflights>::count(a0) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::Inflights, a1: u64) { <raft_core::Inflights>::free_le(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Inflights) -> bool { <raft_core::Inflights>::full(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Inflights) -> (impl std::iter::ExactSizeIterator<Item = raft_core::Inflight> + 'this) { <raft_core::Inflights>::iter(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Inflights) -> u64 { <raft_core::Inflights>::max_bytes(a0) } };
const _: () = { fn f(a0: usize, a1: u64) -> raft_core::Inflights { <raft_core::Inflights>::new(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Inflights) -> usize { <raft_core::Inflights>::size(a0) } };
const _: () = { fn f(it: &raft_core::InitialState) { match *it { raft_core::InitialState { hard_state: ref f0, applied: ref f1, conf_state: ref f2, } => { let _: *const raft_core::HardState = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::ConfState = f2; } } } };
const _: () = { fn needs<'any>() where raft_core::InitialState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::InitialState: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { struct Own<T>(T); impl<This> raft_core::IntoConfChangeEntry for Own<This> where Self:  {
    fn into_entry(self: Self) -> (raft_core::EntryType, raft_core::Payload,) { loop {} } } fn f<This>(_: &dyn raft_core::IntoConfChangeEntry) {} };
const _: () = { fn f<This>(a0: This) -> (raft_core::EntryType, raft_core::Payload,) where This: raft_core::IntoConfChangeEntry { <This as raft_core::IntoConfChangeEntry>::into_entry(a0) } };
const _: raft_core::NodeId = raft_core::LOCAL_APPEND_THREAD;
const _: raft_core::NodeId = raft_core::LOCAL_APPLY_THREAD;
const _: () = { fn f(it: &raft_core::LogLevel) { match *it { 
    raft_core::LogLevel::Debug => {}
    raft_core::LogLevel::Info => {}
    raft_core::LogLevel::Warn => {}
    raft_core::LogLevel::Error => {}
    raft_core::LogLevel::Fatal => {} } } };
const _: () = { fn needs<'any>() where raft_core::LogLevel: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: raft_core::LogLevel) -> &'static str { <raft_core::LogLevel>::as_str(a0) } };
const _: () = { fn f(it: &raft_core::LogSummary) { match *it { raft_core::LogSummary { committed: ref f0, applied: ref f1, applying: ref f2, unstable_offset: ref f3, unstable_offset_in_progress: ref f4, unstable_len: ref f5, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Index = f2; let _: *const raft_core::Index = f3; let _: *const raft_core::Index = f4; let _: *const usize = f5; } } } };
const _: () = { fn needs<'any>() where raft_core::LogSummary: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::Malformed) { match *it { 
    raft_core::Malformed::FromSelf => {}
    raft_core::Malformed::LeaderIsSelf => {}
    raft_core::Malformed::NoTerm => {}
    raft_core::Malformed::NoTermToRefuseIn => {}
    raft_core::Malformed::EntryCount(ref f0, ) => { let _: *const usize = f0; }
    raft_core::Malformed::InconsistentEntries => {}
    raft_core::Malformed::ConflictsWithCommitted { index: ref f0, committed: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; }
    raft_core::Malformed::CommitOutOfRange { commit: ref f0, last_index: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; }
    raft_core::Malformed::AppliedOutOfRange { applied: ref f0, prev_applied: ref f1, committed: ref f2, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Index = f2; }
    raft_core::Malformed::InvalidConfState(ref f0, ) => { let _: *const raft_core::ConfChangeError = f0; }
    raft_core::Malformed::IndexTooLarge(ref f0, ) => { let _: *const raft_core::Index = f0; }
    raft_core::Malformed::TermTooLarge(ref f0, ) => { let _: *const raft_core::Term = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where raft_core::Malformed: raft_core::calls::ToValue + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::MemoryStorage) { match *it { raft_core::MemoryStorage { .. } => { } } } };
const _: () = { fn needs<'any>() where raft_core::MemoryStorage: raft_core::Storage + std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::MemoryStorage) -> &'this [raft_core::Entry] { <raft_core::MemoryStorage>::all_entries(a0) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::MemoryStorage, a1: &[raft_core::Entry]) -> std::result::Result<(), raft_core::StorageError> { <raft_core::MemoryStorage>::append(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::MemoryStorage, a1: &mut std::vec::Vec<raft_core::Entry>) -> std::result::Result<(), raft_core::StorageError> { <raft_core::MemoryStorage>::append_from(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::MemoryStorage, a1: raft_core::Snapshot) -> std::result::Result<(), raft_core::StorageError> { <raft_core::MemoryStorage>::apply_snapshot(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::MemoryStorage, a1: raft_core::Index) -> std::result::Result<(), raft_core::StorageError> { <raft_core::MemoryStorage>::compact(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::MemoryStorage, a1: raft_core::Index) -> std::result::Result<(), raft_core::StorageError> { <raft_core::MemoryStorage>::compact_unchecked(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::MemoryStorage, a1: raft_core::SnapshotMetadata, a2: (impl std::convert::Into<raft_core::Payload>)) -> std::result::Result<&'this raft_core::Snapshot, raft_core::StorageError> { <raft_core::MemoryStorage>::create_snapshot(a0, a1, a2) } };
const _: () = { fn f(a0: (impl std::iter::IntoIterator<Item = raft_core::NodeId>)) -> raft_core::MemoryStorage { <raft_core::MemoryStorage>::for_founders(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::MemoryStorage) -> raft_core::HardState { <raft_core::MemoryStorage>::hard_state(a0) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::MemoryStorage, a1: raft_core::Snapshot) -> std::result::Result<(), raft_core::StorageError> { <raft_core::MemoryStorage>::load_snapshot(a0, a1) } };
const _: () = { fn f() -> raft_core::MemoryStorage { <raft_core::MemoryStorage>::new() } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::MemoryStorage, a1: raft_core::HardState) { <raft_core::MemoryStorage>::set_hard_state(a0, a1) } };
const _: () = { fn f(a0: raft_core::ConfState) -> raft_core::MemoryStorage { <raft_core::MemoryStorage>::with_conf_state(a0) } };
const _: () = { fn f(it: &raft_core::Message) { match *it { raft_core::Message { msg_type: ref f0, to: ref f1, from: ref f2, term: ref f3, log_term: ref f4, index: ref f5, entries: ref f6, commit: ref f7, vote: ref f8, snapshot: ref f9, reject: ref f10, reject_hint: ref f11, context: ref f12, responses: ref f13, } => { let _: *const raft_core::MessageType = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::NodeId = f2; let _: *const raft_core::Term = f3; let _: *const raft_core::Term = f4; let _: *const raft_core::Index = f5; let _: *const raft_core::Entries = f6; let _: *const raft_core::Index = f7; let _: *const raft_core::StoredVote = f8; let _: *const std::option::Option<std::boxed::Box<raft_core::Snapshot>> = f9; let _: *const bool = f10; let _: *const raft_core::Index = f11; let _: *const raft_core::Payload = f12; let _: *const raft_core::Responses = f13; } } } };
const _: () = { fn needs<'any>() where raft_core::Message: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Message: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(a0: &[u8]) -> std::result::Result<raft_core::Message, raft_core::raftpb::DecodeError> { <raft_core::Message>::decode(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Message) -> std::vec::Vec<u8> { <raft_core::Message>::encode(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Message) -> std::option::Option<raft_core::HardState> { <raft_core::Message>::hard_state(a0) } };
const _: () = { fn f(it: &raft_core::MessageType) { match *it { 
    raft_core::MessageType::MsgHup => {}
    raft_core::MessageType::MsgBeat => {}
    raft_core::MessageType::MsgProp => {}
    raft_core::MessageType::MsgApp => {}
    raft_core::MessageType::MsgAppResp => {}
    raft_core::MessageType::MsgVote => {}
    raft_core::MessageType::MsgVoteResp => {}
    raft_core::MessageType::MsgSnap => {}
    raft_core::MessageType::MsgHeartbeat => {}
    raft_core::MessageType::MsgHeartbeatResp => {}
    raft_core::MessageType::MsgUnreachable => {}
    raft_core::MessageType::MsgSnapStatus => {}
    raft_core::MessageType::MsgCheckQuorum => {}
    raft_core::MessageType::MsgTransferLeader => {}
    raft_core::MessageType::MsgTimeoutNow => {}
    raft_core::MessageType::MsgReadIndex => {}
    raft_core::MessageType::MsgReadIndexResp => {}
    raft_core::MessageType::MsgPreVote => {}
    raft_core::MessageType::MsgPreVoteResp => {}
    raft_core::MessageType::MsgStorageAppend => {}
    raft_core::MessageType::MsgStorageAppendResp => {}
    raft_core::MessageType::MsgStorageApply => {}
    raft_core::MessageType::MsgStorageApplyResp => {}
    raft_core::MessageType::MsgForgetLeader => {} } } };
const _: () = { fn needs<'any>() where raft_core::MessageType: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::MessageType: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { const fn f() { let _: [raft_core::MessageType; 24] = <raft_core::MessageType>::ALL; } };
const _: () = { fn f(a0: raft_core::MessageType) -> bool { <raft_core::MessageType>::is_heartbeat(a0) } };
const _: () = { fn f(a0: raft_core::MessageType) -> bool { <raft_core::MessageType>::is_local(a0) } };
const _: () = { fn f(a0: raft_core::MessageType) -> bool { <raft_core::MessageType>::is_response(a0) } };
const _: raft_core::NodeId = raft_core::NONE;
const _: u64 = raft_core::NO_LIMIT;
const _: () = { fn f(it: *mut raft_core::NodeId) -> *mut u64 { it } };
const _: () = { fn f(it: &raft_core::ParseConfChangeError) { match *it { 
    raft_core::ParseConfChangeError::UnknownToken(ref f0, ) => { let _: *const std::string::String = f0; }
    raft_core::ParseConfChangeError::UnknownInput(ref f0, ) => { let _: *const std::string::String = f0; }
    raft_core::ParseConfChangeError::InvalidSyntax(ref f0, ) => { let _: *const std::string::String = f0; }
    raft_core::ParseConfChangeError::ValueOutOfRange(ref f0, ) => { let _: *const std::string::String = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where raft_core::ParseConfChangeError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::ParseOptionError) { match *it { raft_core::ParseOptionError { found: ref f0, expected: ref f1, } => { let _: *const std::string::String = f0; let _: *const &'static [&'static str] = f1; } } } };
const _: () = { fn needs<'any>() where raft_core::ParseOptionError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::Payload) { match *it { raft_core::Payload { .. } => { } } } };
const _: () = { fn needs<'any, const N: usize>() where raft_core::Payload: std::convert::From<&'any [u8; N]> + std::convert::From<[u8; N]> {} fn f<'any, const N: usize>() { needs::<N>() } };
const _: () = { fn needs<'any>() where raft_core::Payload: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::AsRef<[u8]> + std::convert::From<&'any [u8]> + std::convert::From<&'any str> + std::convert::From<std::string::String> + std::convert::From<std::vec::Vec<u8>> + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Payload: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::Payload) -> &'this [u8] { <raft_core::Payload>::as_slice(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Payload) -> bool { <raft_core::Payload>::is_empty(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Payload) -> bool { <raft_core::Payload>::is_nil(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Payload) -> usize { <raft_core::Payload>::len(a0) } };
const _: () = { const fn f() -> raft_core::Payload { <raft_core::Payload>::nil() } };
const _: () = { fn f(it: &raft_core::Peer) { match *it { raft_core::Peer { id: ref f0, context: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Payload = f1; } } } };
const _: () = { fn needs<'any>() where raft_core::Peer: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::Prng) { match *it { raft_core::Prng { .. } => { } } } };
const _: () = { fn needs<'any>() where raft_core::Prng: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::Prng, a1: u64) -> u64 { <raft_core::Prng>::below(a0, a1) } };
const _: () = { fn f(a0: u64, a1: u64) -> raft_core::Prng { <raft_core::Prng>::new(a0, a1) } };
const _: () = { fn f(it: &raft_core::ProbeStrategy) { match *it { 
    raft_core::ProbeStrategy::Decrement => {}
    raft_core::ProbeStrategy::LastIndex => {}
    raft_core::ProbeStrategy::TermHint => {} } } };
const _: () = { fn needs<'any>() where raft_core::ProbeStrategy: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe + std::str::FromStr<Err = raft_core::ParseOptionError> {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::ProbeStrategy: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { const fn f() { let _: [raft_core::ProbeStrategy; 3] = <raft_core::ProbeStrategy>::ALL; } };
const _: () = { fn f(it: &raft_core::Progress) { match *it { raft_core::Progress { matched: ref f0, next: ref f1, sent_commit: ref f2, state: ref f3, pending_snapshot: ref f4, recent_active: ref f5, msg_app_flow_paused: ref f6, inflights: ref f7, is_learner: ref f8, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Index = f2; let _: *const raft_core::ProgressState = f3; let _: *const raft_core::Index = f4; let _: *const bool = f5; let _: *const bool = f6; let _: *const raft_core::Inflights = f7; let _: *const bool = f8; } } } };
const _: () = { fn needs<'any>() where raft_core::Progress: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Progress: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::Progress) { <raft_core::Progress>::become_probe(a0) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::Progress) { <raft_core::Progress>::become_replicate(a0) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::Progress, a1: raft_core::Index) { <raft_core::Progress>::become_snapshot(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Progress, a1: raft_core::Index) -> bool { <raft_core::Progress>::can_bump_commit(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Progress) -> bool { <raft_core::Progress>::is_paused(a0) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::Progress, a1: raft_core::Index, a2: raft_core::Index) -> bool { <raft_core::Progress>::maybe_decr_to(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::Progress, a1: raft_core::Index) -> bool { <raft_core::Progress>::maybe_update(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::Progress, a1: raft_core::Index) { <raft_core::Progress>::sent_commit(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::Progress, a1: u64, a2: u64) { <raft_core::Progress>::sent_entries(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Progress) -> raft_core::tracker::ProgressSummary { <raft_core::Progress>::summary(a0) } };
const _: () = { fn f(it: &raft_core::ProgressMap) { match *it { raft_core::ProgressMap { .. } => { } } } };
const _: () = { fn needs<'any>() where raft_core::ProgressMap: raft_core::quorum::AckedIndexer + serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::ProgressMap: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressMap, a1: raft_core::NodeId) -> bool { <raft_core::ProgressMap>::contains(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressMap, a1: raft_core::NodeId) -> std::option::Option<&'this raft_core::Progress> { <raft_core::ProgressMap>::get(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressMap) -> bool { <raft_core::ProgressMap>::is_empty(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressMap) -> (impl std::iter::ExactSizeIterator<Item = (raft_core::NodeId, &'this raft_core::Progress,)> + std::clone::Clone + 'this) { <raft_core::ProgressMap>::iter(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressMap) -> usize { <raft_core::ProgressMap>::len(a0) } };
const _: () = { fn f(it: &raft_core::ProgressState) { match *it { 
    raft_core::ProgressState::Probe => {}
    raft_core::ProgressState::Replicate => {}
    raft_core::ProgressState::Snapshot => {} } } };
const _: () = { fn needs<'any>() where raft_core::ProgressState: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::ProgressState: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::ProgressTracker) { match *it { raft_core::ProgressTracker { .. } => { } } } };
const _: () = { fn needs<'any>() where raft_core::ProgressTracker: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressTracker) -> raft_core::Index { <raft_core::ProgressTracker>::committed(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressTracker) -> raft_core::ConfState { <raft_core::ProgressTracker>::conf_state(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressTracker) -> &'this raft_core::tracker::TrackerConfig { <raft_core::ProgressTracker>::config(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressTracker) -> bool { <raft_core::ProgressTracker>::is_singleton(a0) } };
const _: () = { fn f(a0: usize, a1: u64) -> raft_core::ProgressTracker { <raft_core::ProgressTracker>::new(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressTracker) -> &'this raft_core::ProgressMap { <raft_core::ProgressTracker>::progress(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressTracker) -> bool { <raft_core::ProgressTracker>::quorum_active(a0) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::ProgressTracker, a1: raft_core::tracker::TrackerConfig, a2: raft_core::ProgressMap) { <raft_core::ProgressTracker>::set_config(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressTracker) -> raft_core::tracker::Tally { <raft_core::ProgressTracker>::tally_votes(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressTracker) -> std::vec::Vec<raft_core::NodeId> { <raft_core::ProgressTracker>::voter_nodes(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::ProgressTracker) -> &'this std::collections::BTreeMap<raft_core::NodeId, bool> { <raft_core::ProgressTracker>::votes(a0) } };
const _: () = { fn f<S>(it: &raft_core::Raft<S>) { match *it { raft_core::Raft { .. } => { } } } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> u64 where S: raft_core::Storage { <raft_core::Raft<S>>::confirmed_reads(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> u64 where S: raft_core::Storage { <raft_core::Raft<S>>::election_elapsed(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> u64 where S: raft_core::Storage { <raft_core::Raft<S>>::election_timeout(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> bool where S: raft_core::Storage { <raft_core::Raft<S>>::has_check_quorum(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> bool where S: raft_core::Storage { <raft_core::Raft<S>>::has_pre_vote(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> u64 where S: raft_core::Storage { <raft_core::Raft<S>>::heartbeat_elapsed(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> u64 where S: raft_core::Storage { <raft_core::Raft<S>>::heartbeat_timeout(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> raft_core::NodeId where S: raft_core::Storage { <raft_core::Raft<S>>::id(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> bool where S: raft_core::Storage { <raft_core::Raft<S>>::is_learner(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> bool where S: raft_core::Storage { <raft_core::Raft<S>>::is_promotable(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> raft_core::NodeId where S: raft_core::Storage { <raft_core::Raft<S>>::lead(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> raft_core::NodeId where S: raft_core::Storage { <raft_core::Raft<S>>::lead_transferee(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> &'this raft_core::RaftLog<S> where S: raft_core::Storage { <raft_core::Raft<S>>::log(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> &'this [raft_core::Message] where S: raft_core::Storage { <raft_core::Raft<S>>::msgs_after_append(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> &'this [raft_core::Message] where S: raft_core::Storage { <raft_core::Raft<S>>::outgoing(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> raft_core::Index where S: raft_core::Storage { <raft_core::Raft<S>>::pending_conf_index(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> usize where S: raft_core::Storage { <raft_core::Raft<S>>::pending_messages(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> &'this [raft_core::Message] where S: raft_core::Storage { <raft_core::Raft<S>>::pending_read_index_messages(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> raft_core::ProbeStrategy where S: raft_core::Storage { <raft_core::Raft<S>>::probe_strategy(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> u64 where S: raft_core::Storage { <raft_core::Raft<S>>::randomized_election_timeout(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> (impl std::iter::Iterator<Item = (raft_core::NodeId, u64,)>) where S: raft_core::Storage { <raft_core::Raft<S>>::read_acks(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> raft_core::ReadOnlyOption where S: raft_core::Storage { <raft_core::Raft<S>>::read_only_option(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> &'this [raft_core::ReadState] where S: raft_core::Storage { <raft_core::Raft<S>>::read_states(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> raft_core::Rules where S: raft_core::Storage { <raft_core::Raft<S>>::rules(a0) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::Raft<S>, a1: bool) where S: raft_core::Storage { <raft_core::Raft<S>>::set_appends_no_op(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::Raft<S>, a1: bool) where S: raft_core::Storage { <raft_core::Raft<S>>::set_check_quorum(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::Raft<S>, a1: usize) where S: raft_core::Storage { <raft_core::Raft<S>>::set_max_inflight_msgs(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::Raft<S>, a1: u64) where S: raft_core::Storage { <raft_core::Raft<S>>::set_max_size_per_msg(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::Raft<S>, a1: bool) where S: raft_core::Storage { <raft_core::Raft<S>>::set_pre_vote(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::Raft<S>, a1: raft_core::ProbeStrategy) where S: raft_core::Storage { <raft_core::Raft<S>>::set_probe_strategy(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::Raft<S>, a1: u64) where S: raft_core::Storage { <raft_core::Raft<S>>::set_randomized_election_timeout(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::Raft<S>, a1: raft_core::ReadOnlyOption) where S: raft_core::Storage { <raft_core::Raft<S>>::set_read_only_option(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::Raft<S>, a1: raft_core::Rules) where S: raft_core::Storage { <raft_core::Raft<S>>::set_rules(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> raft_core::StateType where S: raft_core::Storage { <raft_core::Raft<S>>::state(a0) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::Raft<S>) where S: raft_core::Storage { <raft_core::Raft<S>>::stop_applying(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> raft_core::Term where S: raft_core::Storage { <raft_core::Raft<S>>::term(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> &'this raft_core::ProgressTracker where S: raft_core::Storage { <raft_core::Raft<S>>::trk(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> u64 where S: raft_core::Storage { <raft_core::Raft<S>>::uncommitted_size(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> (impl std::iter::DoubleEndedIterator<Item = (&'this raft_core::Message, raft_core::Index,)> + std::iter::ExactSizeIterator) where S: raft_core::Storage { <raft_core::Raft<S>>::unconfirmed_reads(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::Raft<S>) -> raft_core::NodeId where S: raft_core::Storage { <raft_core::Raft<S>>::vote(a0) } };
const _: () = { fn needs<'any, S>() where S: 'any, raft_core::Raft<S>: raft_core::calls::OnNode {} fn f<'any, S>() where S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::clone::Clone, S: 'any, raft_core::Raft<S>: std::clone::Clone {} fn f<'any, S>() where S: std::clone::Clone, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::cmp::PartialEq, S: 'any, raft_core::Raft<S>: std::cmp::PartialEq {} fn f<'any, S>() where S: std::cmp::PartialEq, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::fmt::Debug, S: 'any, raft_core::Raft<S>: std::fmt::Debug {} fn f<'any, S>() where S: std::fmt::Debug, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::marker::Send, S: 'any, raft_core::Raft<S>: std::marker::Send {} fn f<'any, S>() where S: std::marker::Send, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::marker::Sync, S: 'any, raft_core::Raft<S>: std::marker::Sync {} fn f<'any, S>() where S: std::marker::Sync, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::marker::Unpin, S: 'any, raft_core::Raft<S>: std::marker::Unpin {} fn f<'any, S>() where S: std::marker::Unpin, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::panic::RefUnwindSafe, S: 'any, raft_core::Raft<S>: std::panic::RefUnwindSafe {} fn f<'any, S>() where S: std::panic::RefUnwindSafe, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::panic::UnwindSafe, S: 'any, raft_core::Raft<S>: std::panic::UnwindSafe {} fn f<'any, S>() where S: std::panic::UnwindSafe, S: 'any { needs::<S>() } };
const _: () = { fn f(it: &raft_core::RaftEvent) { match *it { 
    raft_core::RaftEvent::NewRaft { id: ref f0, peers: ref f1, term: ref f2, commit: ref f3, applied: ref f4, last: ref f5, } => { let _: *const raft_core::NodeId = f0; let _: *const std::vec::Vec<raft_core::NodeId> = f1; let _: *const raft_core::Term = f2; let _: *const raft_core::Index = f3; let _: *const raft_core::Index = f4; let _: *const raft_core::EntryId = f5; }
    raft_core::RaftEvent::BecameFollower { id: ref f0, term: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; }
    raft_core::RaftEvent::BecameCandidate { id: ref f0, term: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; }
    raft_core::RaftEvent::BecamePreCandidate { id: ref f0, term: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; }
    raft_core::RaftEvent::BecameLeader { id: ref f0, term: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; }
    raft_core::RaftEvent::StartingElection { id: ref f0, term: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; }
    raft_core::RaftEvent::SentVoteRequest { id: ref f0, last: ref f1, vote_type: ref f2, to: ref f3, term: ref f4, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::EntryId = f1; let _: *const raft_core::MessageType = f2; let _: *const raft_core::NodeId = f3; let _: *const raft_core::Term = f4; }
    raft_core::RaftEvent::ReceivedVote { id: ref f0, response: ref f1, from: ref f2, term: ref f3, granted: ref f4, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::MessageType = f1; let _: *const raft_core::NodeId = f2; let _: *const raft_core::Term = f3; let _: *const bool = f4; }
    raft_core::RaftEvent::VoteTally { id: ref f0, granted: ref f1, response: ref f2, rejected: ref f3, } => { let _: *const raft_core::NodeId = f0; let _: *const usize = f1; let _: *const raft_core::MessageType = f2; let _: *const usize = f3; }
    raft_core::RaftEvent::HigherTerm { id: ref f0, term: ref f1, msg_type: ref f2, from: ref f3, msg_term: ref f4, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::MessageType = f2; let _: *const raft_core::NodeId = f3; let _: *const raft_core::Term = f4; }
    raft_core::RaftEvent::LowerTermIgnored { id: ref f0, term: ref f1, msg_type: ref f2, from: ref f3, msg_term: ref f4, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::MessageType = f2; let _: *const raft_core::NodeId = f3; let _: *const raft_core::Term = f4; }
    raft_core::RaftEvent::LowerTermAppendIgnored { id: ref f0, term: ref f1, msg_type: ref f2, msg_term: ref f3, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::MessageType = f2; let _: *const raft_core::Term = f3; }
    raft_core::RaftEvent::LeaseNotExpired { request: ref f0, remaining: ref f1, } => { let _: *const raft_core::VoteRequest = f0; let _: *const u64 = f1; }
    raft_core::RaftEvent::CastVote(ref f0, ) => { let _: *const raft_core::VoteRequest = f0; }
    raft_core::RaftEvent::RejectedVote(ref f0, ) => { let _: *const raft_core::VoteRequest = f0; }
    raft_core::RaftEvent::IgnoredHup { id: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    raft_core::RaftEvent::Unpromotable { id: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    raft_core::RaftEvent::CampaignUnpromotable { id: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    raft_core::RaftEvent::CannotCampaign { id: ref f0, term: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; }
    raft_core::RaftEvent::SteppedDown { id: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    raft_core::RaftEvent::ProposalDuringTransfer { id: ref f0, term: ref f1, transferee: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::NodeId = f2; }
    raft_core::RaftEvent::UncommittedLimit { id: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    raft_core::RaftEvent::NoLeaderForProposal { id: ref f0, term: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; }
    raft_core::RaftEvent::NotForwarding { id: ref f0, lead: ref f1, term: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::Term = f2; }
    raft_core::RaftEvent::NoLeaderForTransfer { id: ref f0, term: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; }
    raft_core::RaftEvent::NoLeaderForRead { id: ref f0, term: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; }
    raft_core::RaftEvent::IgnoringConfChange(ref f0, ) => { let _: *const std::boxed::Box<raft_core::IgnoredConfChange> = f0; }
    raft_core::RaftEvent::SwitchedConfig { id: ref f0, config: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const std::boxed::Box<raft_core::tracker::TrackerConfig> = f1; }
    raft_core::RaftEvent::AutoLeave { config: ref f0, } => { let _: *const std::boxed::Box<raft_core::tracker::TrackerConfig> = f0; }
    raft_core::RaftEvent::AutoLeaveFailed { config: ref f0, error: ref f1, } => { let _: *const std::boxed::Box<raft_core::tracker::TrackerConfig> = f0; let _: *const raft_core::Error = f1; }
    raft_core::RaftEvent::InvalidConfChange { id: ref f0, error: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::ConfChangeError = f1; }
    raft_core::RaftEvent::NoProgress { id: ref f0, from: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    raft_core::RaftEvent::AppendRejected { id: ref f0, hint: ref f1, from: ref f2, index: ref f3, search: ref f4, next_before: ref f5, next_after: ref f6, stale: ref f7, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::EntryId = f1; let _: *const raft_core::NodeId = f2; let _: *const raft_core::Index = f3; let _: *const raft_core::Index = f4; let _: *const raft_core::Index = f5; let _: *const raft_core::Index = f6; let _: *const bool = f7; }
    raft_core::RaftEvent::DecreasedProgress { id: ref f0, peer: ref f1, progress: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::tracker::ProgressSummary = f2; }
    raft_core::RaftEvent::RejectedAppend { id: ref f0, local_term: ref f1, prev: ref f2, from: ref f3, hint: ref f4, } => { let _: *const raft_core::NodeId = f0; let _: *const std::option::Option<raft_core::Term> = f1; let _: *const raft_core::EntryId = f2; let _: *const raft_core::NodeId = f3; let _: *const raft_core::EntryId = f4; }
    raft_core::RaftEvent::SnapshotToInactive { to: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    raft_core::RaftEvent::SnapshotUnavailable { id: ref f0, to: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    raft_core::RaftEvent::SentSnapshot { id: ref f0, first_index: ref f1, commit: ref f2, snapshot: ref f3, to: ref f4, progress: ref f5, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Index = f2; let _: *const raft_core::EntryId = f3; let _: *const raft_core::NodeId = f4; let _: *const raft_core::tracker::ProgressSummary = f5; }
    raft_core::RaftEvent::PausedReplication { id: ref f0, to: ref f1, progress: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::tracker::ProgressSummary = f2; }
    raft_core::RaftEvent::RecoveredFromSnapshot { id: ref f0, to: ref f1, progress: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::tracker::ProgressSummary = f2; }
    raft_core::RaftEvent::SnapshotReported { id: ref f0, succeeded: ref f1, to: ref f2, progress: ref f3, } => { let _: *const raft_core::NodeId = f0; let _: *const bool = f1; let _: *const raft_core::NodeId = f2; let _: *const raft_core::tracker::ProgressSummary = f3; }
    raft_core::RaftEvent::Unreachable { id: ref f0, to: ref f1, progress: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::tracker::ProgressSummary = f2; }
    raft_core::RaftEvent::TransferToLearner { id: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    raft_core::RaftEvent::TransferToSelf { id: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    raft_core::RaftEvent::TransferInProgress { id: ref f0, term: ref f1, to: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::NodeId = f2; }
    raft_core::RaftEvent::TransferAborted { id: ref f0, term: ref f1, to: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::NodeId = f2; }
    raft_core::RaftEvent::TransferStarted { id: ref f0, term: ref f1, to: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::NodeId = f2; }
    raft_core::RaftEvent::TimeoutNowSent { id: ref f0, to: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    raft_core::RaftEvent::TimeoutNowAfterAppend { id: ref f0, to: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    raft_core::RaftEvent::TimeoutNowReceived { id: ref f0, term: ref f1, from: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::NodeId = f2; }
    raft_core::RaftEvent::TimeoutNowIgnored { id: ref f0, term: ref f1, state: ref f2, from: ref f3, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::StateType = f2; let _: *const raft_core::NodeId = f3; }
    raft_core::RaftEvent::ForgettingLeader { id: ref f0, lead: ref f1, term: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::Term = f2; }
    raft_core::RaftEvent::ForgetLeaderRefused => {}
    raft_core::RaftEvent::ReadReleasedTooEarly => {}
    raft_core::RaftEvent::InvalidReadIndexResp { id: ref f0, from: ref f1, entries: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const usize = f2; }
    raft_core::RaftEvent::FoundConflict { index: ref f0, existing_term: ref f1, conflicting_term: ref f2, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::Term = f2; }
    raft_core::RaftEvent::ReplacedUnstable { from: ref f0, offset: ref f1, removed: ref f2, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; let _: *const std::vec::Vec<raft_core::Entry> = f2; }
    raft_core::RaftEvent::TruncatedUnstable { before: ref f0, removed: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const std::vec::Vec<raft_core::Entry> = f1; }
    raft_core::RaftEvent::StableEntryMissing { index: ref f0, } => { let _: *const raft_core::Index = f0; }
    raft_core::RaftEvent::StableMatchedSnapshot { index: ref f0, } => { let _: *const raft_core::Index = f0; }
    raft_core::RaftEvent::StableMismatched { acked: ref f0, unstable_term: ref f1, } => { let _: *const raft_core::EntryId = f0; let _: *const raft_core::Term = f1; }
    raft_core::RaftEvent::StartsRestore { log: ref f0, snapshot: ref f1, first_index: ref f2, removed: ref f3, } => { let _: *const raft_core::LogSummary = f0; let _: *const raft_core::EntryId = f1; let _: *const raft_core::Index = f2; let _: *const std::vec::Vec<raft_core::Entry> = f3; }
    raft_core::RaftEvent::Restored { id: ref f0, commit: ref f1, last: ref f2, snapshot: ref f3, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::EntryId = f2; let _: *const raft_core::EntryId = f3; }
    raft_core::RaftEvent::FastForwarded { id: ref f0, commit: ref f1, last: ref f2, snapshot: ref f3, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::EntryId = f2; let _: *const raft_core::EntryId = f3; }
    raft_core::RaftEvent::RestoredSnapshot { id: ref f0, commit: ref f1, snapshot: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::EntryId = f2; }
    raft_core::RaftEvent::IgnoredSnapshot { id: ref f0, commit: ref f1, snapshot: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::EntryId = f2; }
    raft_core::RaftEvent::NotInConfState { id: ref f0, conf_state: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const std::boxed::Box<raft_core::ConfState> = f1; }
    raft_core::RaftEvent::MalformedMessage(ref f0, ) => { let _: *const std::boxed::Box<raft_core::Error> = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where raft_core::RaftEvent: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::RaftEvent) -> raft_core::LogLevel { <raft_core::RaftEvent>::level(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::RaftEvent) -> std::option::Option<std::string::String> { <raft_core::RaftEvent>::panic(a0) } };
const _: () = { fn f<S>(it: &raft_core::RaftLog<S>) { match *it { raft_core::RaftLog { .. } => { } } } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>) -> raft_core::Index where S: raft_core::Storage { <raft_core::RaftLog<S>>::applied(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>) -> raft_core::Index where S: raft_core::Storage { <raft_core::RaftLog<S>>::applying(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>) -> raft_core::Index where S: raft_core::Storage { <raft_core::RaftLog<S>>::committed(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>, a1: raft_core::Index, a2: raft_core::Term) -> raft_core::EntryId where S: raft_core::Storage { <raft_core::RaftLog<S>>::find_conflict_by_term(a0, a1, a2) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>) -> raft_core::Index where S: raft_core::Storage { <raft_core::RaftLog<S>>::first_index(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>, a1: bool) -> bool where S: raft_core::Storage { <raft_core::RaftLog<S>>::has_next_committed_entries(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>, a1: raft_core::EntryId) -> bool where S: raft_core::Storage { <raft_core::RaftLog<S>>::is_up_to_date(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>) -> raft_core::EntryId where S: raft_core::Storage { <raft_core::RaftLog<S>>::last_entry_id(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>) -> raft_core::Index where S: raft_core::Storage { <raft_core::RaftLog<S>>::last_index(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>, a1: raft_core::Index, a2: raft_core::Index, a3: u64) -> std::result::Result<std::vec::Vec<raft_core::Entry>, raft_core::StorageError> where S: raft_core::Storage { <raft_core::RaftLog<S>>::slice(a0, a1, a2, a3) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>) -> &'this S where S: raft_core::Storage { <raft_core::RaftLog<S>>::storage(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>) -> raft_core::LogSummary where S: raft_core::Storage { <raft_core::RaftLog<S>>::summary(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>, a1: raft_core::Index) -> std::result::Result<raft_core::Term, raft_core::StorageError> where S: raft_core::Storage { <raft_core::RaftLog<S>>::term(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RaftLog<S>) -> &'this raft_core::Unstable where S: raft_core::Storage { <raft_core::RaftLog<S>>::unstable(a0) } };
const _: () = { fn needs<'any, S>() where S: std::clone::Clone, S: 'any, raft_core::RaftLog<S>: std::clone::Clone {} fn f<'any, S>() where S: std::clone::Clone, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::cmp::PartialEq, S: 'any, raft_core::RaftLog<S>: std::cmp::PartialEq {} fn f<'any, S>() where S: std::cmp::PartialEq, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::fmt::Debug, S: 'any, raft_core::RaftLog<S>: std::fmt::Debug {} fn f<'any, S>() where S: std::fmt::Debug, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::marker::Send, S: 'any, raft_core::RaftLog<S>: std::marker::Send {} fn f<'any, S>() where S: std::marker::Send, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::marker::Sync, S: 'any, raft_core::RaftLog<S>: std::marker::Sync {} fn f<'any, S>() where S: std::marker::Sync, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::marker::Unpin, S: 'any, raft_core::RaftLog<S>: std::marker::Unpin {} fn f<'any, S>() where S: std::marker::Unpin, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::panic::RefUnwindSafe, S: 'any, raft_core::RaftLog<S>: std::panic::RefUnwindSafe {} fn f<'any, S>() where S: std::panic::RefUnwindSafe, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::panic::UnwindSafe, S: 'any, raft_core::RaftLog<S>: std::panic::UnwindSafe {} fn f<'any, S>() where S: std::panic::UnwindSafe, S: 'any { needs::<S>() } };
const _: () = { fn f<S>(it: &raft_core::RawNode<S>) { match *it { raft_core::RawNode { .. } => { } } } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: std::boxed::Box<raft_core::Ready>) where S: raft_core::Storage { <raft_core::RawNode<S>>::advance(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: (impl std::convert::Into<raft_core::ConfChangeV2>)) -> raft_core::ConfState where S: raft_core::Storage { <raft_core::RawNode<S>>::apply_conf_change(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RawNode<S>) -> raft_core::BasicStatus where S: raft_core::Storage { <raft_core::RawNode<S>>::basic_status(a0) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: &[raft_core::NodeId]) -> std::result::Result<(), raft_core::Error> where S: raft_core::Storage { <raft_core::RawNode<S>>::bootstrap(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: std::vec::Vec<raft_core::Peer>) -> std::result::Result<(), raft_core::Error> where S: raft_core::Storage { <raft_core::RawNode<S>>::bootstrap_peers(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>) -> std::result::Result<(), raft_core::Error> where S: raft_core::Storage { <raft_core::RawNode<S>>::campaign(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RawNode<S>) -> raft_core::ConfState where S: raft_core::Storage { <raft_core::RawNode<S>>::conf_state(a0) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>) -> std::result::Result<(), raft_core::Error> where S: raft_core::Storage { <raft_core::RawNode<S>>::forget_leader(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RawNode<S>) -> bool where S: raft_core::Storage { <raft_core::RawNode<S>>::has_ready(a0) } };
const _: () = { fn f<S>(a0: raft_core::Config, a1: S) -> std::result::Result<raft_core::RawNode<S>, raft_core::ConfigError> where S: raft_core::Storage { <raft_core::RawNode<S>>::new(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: (impl std::convert::Into<raft_core::Payload>)) -> std::result::Result<(), raft_core::Error> where S: raft_core::Storage { <raft_core::RawNode<S>>::propose(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: (impl raft_core::IntoConfChangeEntry)) -> std::result::Result<(), raft_core::Error> where S: raft_core::Storage { <raft_core::RawNode<S>>::propose_conf_change(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RawNode<S>) -> &'this raft_core::Raft<S> where S: raft_core::Storage { <raft_core::RawNode<S>>::raft(a0) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>) -> &'this mut raft_core::Raft<S> where S: raft_core::Storage { <raft_core::RawNode<S>>::raft_mut(a0) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: (impl std::convert::Into<raft_core::Payload>)) where S: raft_core::Storage { <raft_core::RawNode<S>>::read_index(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>) -> std::boxed::Box<raft_core::Ready> where S: raft_core::Storage { <raft_core::RawNode<S>>::ready(a0) } };
const _: () = { fn f<S>(a0: raft_core::Config, a1: S) -> std::result::Result<raft_core::RawNode<S>, raft_core::ConfigError> where S: raft_core::Storage { <raft_core::RawNode<S>>::reopen(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: raft_core::NodeId, a2: raft_core::SnapshotStatus) where S: raft_core::Storage { <raft_core::RawNode<S>>::report_snapshot(a0, a1, a2) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: raft_core::NodeId) where S: raft_core::Storage { <raft_core::RawNode<S>>::report_unreachable(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: bool) where S: raft_core::Storage { <raft_core::RawNode<S>>::set_event_recording(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RawNode<S>, a1: raft_core::Index) -> std::result::Result<raft_core::SnapshotMetadata, raft_core::StorageError> where S: raft_core::Storage { <raft_core::RawNode<S>>::snapshot_metadata(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RawNode<S>) -> raft_core::Status where S: raft_core::Storage { <raft_core::RawNode<S>>::status(a0) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: raft_core::Message) -> std::result::Result<(), raft_core::Error> where S: raft_core::Storage { <raft_core::RawNode<S>>::step(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: raft_core::MessageType) -> std::result::Result<(), raft_core::Error> where S: raft_core::Storage { <raft_core::RawNode<S>>::step_timer(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RawNode<S>) -> &'this [raft_core::Message] where S: raft_core::Storage { <raft_core::RawNode<S>>::steps_on_advance(a0) } };
const _: () = { fn f<'this, S>(a0: &'this raft_core::RawNode<S>) -> &'this S where S: raft_core::Storage { <raft_core::RawNode<S>>::storage(a0) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>) -> &'this mut S where S: raft_core::Storage { <raft_core::RawNode<S>>::storage_mut(a0) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>) -> std::vec::Vec<raft_core::RaftEvent> where S: raft_core::Storage { <raft_core::RawNode<S>>::take_events(a0) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>) where S: raft_core::Storage { <raft_core::RawNode<S>>::tick(a0) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: raft_core::NodeId) where S: raft_core::Storage { <raft_core::RawNode<S>>::transfer_leader(a0, a1) } };
const _: () = { fn f<'this, S>(a0: &'this mut raft_core::RawNode<S>, a1: (impl std::convert::Into<raft_core::ConfChangeV2>)) -> std::result::Result<raft_core::ConfState, raft_core::ConfChangeError> where S: raft_core::Storage { <raft_core::RawNode<S>>::try_apply_conf_change(a0, a1) } };
const _: () = { fn needs<'any, S>() where S: raft_core::Storage, S: 'any, raft_core::RawNode<S>: raft_core::calls::OnNode {} fn f<'any, S>() where S: raft_core::Storage, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::clone::Clone, S: 'any, raft_core::RawNode<S>: std::clone::Clone {} fn f<'any, S>() where S: std::clone::Clone, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::cmp::PartialEq, S: 'any, raft_core::RawNode<S>: std::cmp::PartialEq {} fn f<'any, S>() where S: std::cmp::PartialEq, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::fmt::Debug, S: 'any, raft_core::RawNode<S>: std::fmt::Debug {} fn f<'any, S>() where S: std::fmt::Debug, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::marker::Send, S: 'any, raft_core::RawNode<S>: std::marker::Send {} fn f<'any, S>() where S: std::marker::Send, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::marker::Sync, S: 'any, raft_core::RawNode<S>: std::marker::Sync {} fn f<'any, S>() where S: std::marker::Sync, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::marker::Unpin, S: 'any, raft_core::RawNode<S>: std::marker::Unpin {} fn f<'any, S>() where S: std::marker::Unpin, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::panic::RefUnwindSafe, S: 'any, raft_core::RawNode<S>: std::panic::RefUnwindSafe {} fn f<'any, S>() where S: std::panic::RefUnwindSafe, S: 'any { needs::<S>() } };
const _: () = { fn needs<'any, S>() where S: std::panic::UnwindSafe, S: 'any, raft_core::RawNode<S>: std::panic::UnwindSafe {} fn f<'any, S>() where S: std::panic::UnwindSafe, S: 'any { needs::<S>() } };
const _: () = { fn f(it: &raft_core::ReadOnlyOption) { match *it { 
    raft_core::ReadOnlyOption::Safe => {}
    raft_core::ReadOnlyOption::LeaseBased => {} } } };
const _: () = { fn needs<'any>() where raft_core::ReadOnlyOption: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::ReadOnlyOption: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::ReadState) { match *it { raft_core::ReadState { index: ref f0, request_ctx: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Payload = f1; } } } };
const _: () = { fn needs<'any>() where raft_core::ReadState: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::ReadState: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::Ready) { match *it { raft_core::Ready { soft_state: ref f0, hard_state: ref f1, read_states: ref f2, entries: ref f3, snapshot: ref f4, committed_entries: ref f5, messages: ref f6, must_sync: ref f7, } => { let _: *const std::option::Option<raft_core::SoftState> = f0; let _: *const std::option::Option<raft_core::HardState> = f1; let _: *const std::vec::Vec<raft_core::ReadState> = f2; let _: *const std::vec::Vec<raft_core::Entry> = f3; let _: *const std::option::Option<std::boxed::Box<raft_core::Snapshot>> = f4; let _: *const std::vec::Vec<raft_core::Entry> = f5; let _: *const std::vec::Vec<raft_core::Message> = f6; let _: *const bool = f7; } } } };
const _: () = { fn needs<'any>() where raft_core::Ready: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Ready: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::Ready) -> bool { <raft_core::Ready>::is_empty(a0) } };
const _: () = { fn f(it: &raft_core::Responses) { match *it { raft_core::Responses { .. } => { } } } };
const _: () = { fn needs<'any>() where raft_core::Responses: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<std::vec::Vec<raft_core::Message>> + std::default::Default + std::fmt::Debug + std::iter::IntoIterator<Item = raft_core::Message, IntoIter = std::vec::IntoIter<raft_core::Message>> + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::ops::Deref<Target = [raft_core::Message]> + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Responses: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::Rule) { match *it { 
    raft_core::Rule::OwnTermCommit => {}
    raft_core::Rule::LogMatchingCheck => {}
    raft_core::Rule::UpToDateVote => {}
    raft_core::Rule::OneVotePerTerm => {}
    raft_core::Rule::QuorumSize => {}
    raft_core::Rule::JointQuorum => {}
    raft_core::Rule::ReadQuorumRound => {}
    raft_core::Rule::ReadAfterOwnCommit => {}
    raft_core::Rule::HeartbeatCommitLimit => {}
    raft_core::Rule::AppendCommitLimit => {}
    raft_core::Rule::TruncateOnlyOnConflict => {} } } };
const _: () = { fn needs<'any>() where raft_core::Rule: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe + std::str::FromStr<Err = raft_core::ParseOptionError> {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Rule: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { const fn f() { let _: [raft_core::Rule; 11] = <raft_core::Rule>::ALL; } };
const _: () = { fn f(a0: raft_core::Rule) -> &'static str { <raft_core::Rule>::name(a0) } };
const _: () = { fn f(it: &raft_core::Rules) { match *it { raft_core::Rules { .. } => { } } } };
const _: () = { fn needs<'any>() where raft_core::Rules: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Rules: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(a0: raft_core::Rules) -> bool { <raft_core::Rules>::all_hold(a0) } };
const _: () = { fn f(a0: raft_core::Rules, a1: raft_core::Rule) -> bool { <raft_core::Rules>::holds(a0, a1) } };
const _: () = { fn f(a0: raft_core::Rules) -> (impl std::iter::Iterator<Item = raft_core::Rule>) { <raft_core::Rules>::off(a0) } };
const _: () = { fn f<'this>(a0: &'this mut raft_core::Rules, a1: raft_core::Rule, a2: bool) { <raft_core::Rules>::set(a0, a1, a2) } };
const _: () = { fn f(a0: raft_core::Rule) -> raft_core::Rules { <raft_core::Rules>::without(a0) } };
const _: () = { fn f(it: &raft_core::Snapshot) { match *it { raft_core::Snapshot { data: ref f0, metadata: ref f1, } => { let _: *const raft_core::Payload = f0; let _: *const raft_core::SnapshotMetadata = f1; } } } };
const _: () = { fn needs<'any>() where raft_core::Snapshot: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Snapshot: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(a0: &[u8]) -> std::result::Result<raft_core::Snapshot, raft_core::raftpb::DecodeError> { <raft_core::Snapshot>::decode(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Snapshot) -> std::vec::Vec<u8> { <raft_core::Snapshot>::encode(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Snapshot) -> raft_core::EntryId { <raft_core::Snapshot>::id(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Snapshot) -> bool { <raft_core::Snapshot>::is_empty(a0) } };
const _: () = { fn f(it: &raft_core::SnapshotMetadata) { match *it { raft_core::SnapshotMetadata { conf_state: ref f0, index: ref f1, term: ref f2, } => { let _: *const raft_core::ConfState = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Term = f2; } } } };
const _: () = { fn needs<'any>() where raft_core::SnapshotMetadata: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::SnapshotMetadata: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::SnapshotStatus) { match *it { 
    raft_core::SnapshotStatus::Finish => {}
    raft_core::SnapshotStatus::Failure => {} } } };
const _: () = { fn needs<'any>() where raft_core::SnapshotStatus: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::SnapshotStatus: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::SoftState) { match *it { raft_core::SoftState { lead: ref f0, state: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::StateType = f1; } } } };
const _: () = { fn needs<'any>() where raft_core::SoftState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::SoftState: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::StateType) { match *it { 
    raft_core::StateType::Follower => {}
    raft_core::StateType::Candidate => {}
    raft_core::StateType::Leader => {}
    raft_core::StateType::PreCandidate => {} } } };
const _: () = { fn needs<'any>() where raft_core::StateType: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::StateType: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: &raft_core::Status) { match *it { raft_core::Status { basic: ref f0, config: ref f1, progress: ref f2, .. } => { let _: *const raft_core::BasicStatus = f0; let _: *const raft_core::tracker::TrackerConfig = f1; let _: *const raft_core::ProgressMap = f2; } } } };
const _: () = { fn needs<'any>() where raft_core::Status: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::Status: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { struct Own<T>(T); impl<This> raft_core::Storage for Own<This> where Self:  {
    fn initial_state(self: &Self) -> std::result::Result<raft_core::InitialState, raft_core::StorageError> { loop {} }
    fn entries(self: &Self, _: raft_core::Index, _: raft_core::Index, _: u64) -> std::result::Result<std::borrow::Cow<'_, [raft_core::Entry]>, raft_core::StorageError> { loop {} }
    fn term(self: &Self, _: raft_core::Index) -> std::result::Result<raft_core::Term, raft_core::StorageError> { loop {} }
    fn last_index(self: &Self) -> std::result::Result<raft_core::Index, raft_core::StorageError> { loop {} }
    fn first_index(self: &Self) -> std::result::Result<raft_core::Index, raft_core::StorageError> { loop {} }
    fn snapshot(self: &Self) -> std::result::Result<raft_core::Snapshot, raft_core::StorageError> { loop {} } } fn f<This>(_: &dyn raft_core::Storage) {} };
const _: () = { fn f<'this, This>(a0: &'this This) -> std::result::Result<raft_core::InitialState, raft_core::StorageError> where This: raft_core::Storage { <This as raft_core::Storage>::initial_state(a0) } };
const _: () = { fn f<'this, This>(a0: &'this This, a1: raft_core::Index, a2: raft_core::Index, a3: u64) -> std::result::Result<std::borrow::Cow<'this, [raft_core::Entry]>, raft_core::StorageError> where This: raft_core::Storage { <This as raft_core::Storage>::entries(a0, a1, a2, a3) } };
const _: () = { fn f<'this, This>(a0: &'this This, a1: raft_core::Index) -> std::result::Result<raft_core::Term, raft_core::StorageError> where This: raft_core::Storage { <This as raft_core::Storage>::term(a0, a1) } };
const _: () = { fn f<'this, This>(a0: &'this This) -> std::result::Result<raft_core::Index, raft_core::StorageError> where This: raft_core::Storage { <This as raft_core::Storage>::last_index(a0) } };
const _: () = { fn f<'this, This>(a0: &'this This) -> std::result::Result<raft_core::Index, raft_core::StorageError> where This: raft_core::Storage { <This as raft_core::Storage>::first_index(a0) } };
const _: () = { fn f<'this, This>(a0: &'this This) -> std::result::Result<raft_core::Snapshot, raft_core::StorageError> where This: raft_core::Storage { <This as raft_core::Storage>::snapshot(a0) } };
const _: () = { fn f(it: &raft_core::StorageError) { match *it { 
    raft_core::StorageError::Compacted => {}
    raft_core::StorageError::Unavailable => {}
    raft_core::StorageError::SnapOutOfDate => {}
    raft_core::StorageError::NotInSnapshot { index: ref f0, snapshot: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; }
    raft_core::StorageError::SnapshotTemporarilyUnavailable => {}
    raft_core::StorageError::OutOfBound { what: ref f0, index: ref f1, last_index: ref f2, } => { let _: *const &'static str = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Index = f2; }
    raft_core::StorageError::Io(ref f0, ) => { let _: *const std::io::ErrorKind = f0; }
    raft_core::StorageError::MissingEntries { last_index: ref f0, append_at: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; }
    _ => {} } } };
const _: () = { fn needs<'any>() where raft_core::StorageError: raft_core::calls::ToValue + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<std::io::Error> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::StoredVote) { match *it { raft_core::StoredVote { .. } => { } } } };
const _: () = { fn needs<'any>() where raft_core::StoredVote: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<u64> + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::StoredVote: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f(it: *mut raft_core::Term) -> *mut u64 { it } };
const _: () = { fn f(it: &raft_core::Unstable) { match *it { raft_core::Unstable { .. } => { } } } };
const _: () = { fn needs<'any>() where raft_core::Unstable: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::Unstable) -> &'this [raft_core::Entry] { <raft_core::Unstable>::entries(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Unstable) -> raft_core::Index { <raft_core::Unstable>::offset(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Unstable) -> raft_core::Index { <raft_core::Unstable>::offset_in_progress(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Unstable) -> std::option::Option<&'this raft_core::Snapshot> { <raft_core::Unstable>::snapshot(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::Unstable) -> bool { <raft_core::Unstable>::snapshot_in_progress(a0) } };
const _: () = { fn f(it: &raft_core::VoteRequest) { match *it { raft_core::VoteRequest { id: ref f0, last: ref f1, vote: ref f2, msg_type: ref f3, from: ref f4, candidate_last: ref f5, term: ref f6, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::EntryId = f1; let _: *const raft_core::NodeId = f2; let _: *const raft_core::MessageType = f3; let _: *const raft_core::NodeId = f4; let _: *const raft_core::EntryId = f5; let _: *const raft_core::Term = f6; } } } };
const _: () = { fn needs<'any>() where raft_core::VoteRequest: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use raft_core::calls as _;
const _: () = { fn f(it: &raft_core::calls::Call) { match *it { raft_core::calls::Call { function: ref f0, node: ref f1, depth: ref f2, notes: ref f3, .. } => { let _: *const &'static raft_core::calls::Function = f0; let _: *const raft_core::NodeId = f1; let _: *const usize = f2; let _: *const std::vec::Vec<raft_core::calls::Note> = f3; } } } };
const _: () = { fn needs<'any>() where raft_core::calls::Call: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::calls::Call) -> (impl std::iter::Iterator<Item = &'this raft_core::calls::Value>) { <raft_core::calls::Call>::arguments(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::calls::Call) -> (impl std::iter::Iterator<Item = raft_core::calls::source::Branch>) { <raft_core::calls::Call>::branches(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::calls::Call) -> &'this raft_core::calls::source::Details { <raft_core::calls::Call>::details(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::calls::Call) -> (impl std::iter::Iterator<Item = raft_core::calls::source::Place>) { <raft_core::calls::Call>::extras(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::calls::Call, a1: u32) -> bool { <raft_core::calls::Call>::is_folded(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::calls::Call) -> raft_core::calls::name::Name { <raft_core::calls::Call>::name(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::calls::Call, a1: u32) -> bool { <raft_core::calls::Call>::ran(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::calls::Call) -> std::option::Option<&'this raft_core::calls::Value> { <raft_core::calls::Call>::result(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::calls::Call, a1: &raft_core::calls::Note) -> std::option::Option<&'static str> { <raft_core::calls::Call>::target(a0, a1) } };
const _: () = { fn f(it: &raft_core::calls::Function) { match *it { raft_core::calls::Function { name: ref f0, etcd: ref f1, file: ref f2, first_line: ref f3, last_line: ref f4, } => { let _: *const &'static str = f0; let _: *const &'static str = f1; let _: *const &'static str = f2; let _: *const u32 = f3; let _: *const u32 = f4; } } } };
const _: () = { fn needs<'any>() where raft_core::calls::Function: std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: usize = raft_core::calls::MAX_NOTES;
const _: () = { fn f(it: &raft_core::calls::Note) { match *it { raft_core::calls::Note { kind: ref f0, line: ref f1, column: ref f2, len: ref f3, value: ref f4, } => { let _: *const raft_core::calls::NoteKind = f0; let _: *const u32 = f1; let _: *const u32 = f2; let _: *const u32 = f3; let _: *const raft_core::calls::Value = f4; } } } };
const _: () = { fn needs<'any>() where raft_core::calls::Note: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::calls::NoteKind) { match *it { 
    raft_core::calls::NoteKind::Argument => {}
    raft_core::calls::NoteKind::Binding => {}
    raft_core::calls::NoteKind::Condition => {}
    raft_core::calls::NoteKind::Before => {}
    raft_core::calls::NoteKind::After => {}
    raft_core::calls::NoteKind::Result => {} } } };
const _: () = { fn needs<'any>() where raft_core::calls::NoteKind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { struct Own<T>(T); impl<This> raft_core::calls::OnNode for Own<This> where Self:  {
    fn node(self: &Self) -> raft_core::NodeId { loop {} } } fn f<This>(_: &dyn raft_core::calls::OnNode) {} };
const _: () = { fn f<'this, This>(a0: &'this This) -> raft_core::NodeId where This: raft_core::calls::OnNode { <This as raft_core::calls::OnNode>::node(a0) } };
const _: () = { struct Own<T>(T); impl<This> raft_core::calls::ToValue for Own<This> where Self:  {
    fn to_value(self: &Self) -> raft_core::calls::Value { loop {} } } fn f<This>(_: &dyn raft_core::calls::ToValue) {} };
const _: () = { fn f<'this, This>(a0: &'this This) -> raft_core::calls::Value where This: raft_core::calls::ToValue { <This as raft_core::calls::ToValue>::to_value(a0) } };
const _: () = { fn f<'this, This>(a0: &'this This, a1: u32) where This: raft_core::calls::ToValue { <This as raft_core::calls::ToValue>::note(a0, a1) } };
const _: () = { fn f(it: &raft_core::calls::Value) { match *it { 
    raft_core::calls::Value::Bool(ref f0, ) => { let _: *const bool = f0; }
    raft_core::calls::Value::Number(ref f0, ) => { let _: *const u64 = f0; }
    raft_core::calls::Value::Node(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    raft_core::calls::Value::Index(ref f0, ) => { let _: *const raft_core::Index = f0; }
    raft_core::calls::Value::Term(ref f0, ) => { let _: *const raft_core::Term = f0; }
    raft_core::calls::Value::EntryId(ref f0, ) => { let _: *const raft_core::EntryId = f0; }
    raft_core::calls::Value::Entries(ref f0, ) => { let _: *const std::ops::RangeInclusive<raft_core::Index> = f0; }
    raft_core::calls::Value::Snapshot(ref f0, ) => { let _: *const raft_core::EntryId = f0; }
    raft_core::calls::Value::Message(ref f0, ) => { let _: *const std::boxed::Box<raft_core::Message> = f0; }
    raft_core::calls::Value::Tuple(ref f0, ) => { let _: *const std::vec::Vec<raft_core::calls::Value> = f0; }
    raft_core::calls::Value::List(ref f0, ) => { let _: *const std::vec::Vec<raft_core::calls::Value> = f0; }
    raft_core::calls::Value::Struct(ref f0, ) => { let _: *const std::vec::Vec<(&'static str, raft_core::calls::Value,)> = f0; }
    raft_core::calls::Value::Text(ref f0, ) => { let _: *const std::string::String = f0; }
    raft_core::calls::Value::None => {}
    raft_core::calls::Value::Error(ref f0, ) => { let _: *const std::string::String = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where raft_core::calls::Value: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { const fn f() { let _: &str = <raft_core::calls::Value>::PROPOSAL_DROPPED; } };
const _: () = { fn f<'this>(a0: &'this raft_core::calls::Value) -> std::option::Option<u64> { <raft_core::calls::Value>::number(a0) } };
use raft_core::calls::name as _;
const _: () = { fn f(it: &raft_core::calls::name::Name) { match *it { raft_core::calls::name::Name { .. } => { } } } };
const _: () = { fn needs<'any>() where raft_core::calls::name::Name: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { const fn f(a0: raft_core::calls::name::Name) -> &'static str { <raft_core::calls::name::Name>::as_str(a0) } };
const _: () = { const fn f(a0: &'static str) -> raft_core::calls::name::Name { <raft_core::calls::name::Name>::declare(a0) } };
const _: () = { fn f<T>(a0: raft_core::NodeId, a1: (impl std::ops::FnOnce() -> T)) -> T { raft_core::calls::on_node::<T>(a0, a1) } };
use raft_core::calls::probe as _;
const _: () = { struct Own<T>(T); impl<This> raft_core::calls::probe::Fallback for Own<This> where Self:  { } fn f<This>(_: &dyn raft_core::calls::probe::Fallback) {} };
const _: () = { fn f<'this, This>(a0: &'this This, a1: u32) where This: raft_core::calls::probe::Fallback { <This as raft_core::calls::probe::Fallback>::note(a0, a1) } };
const _: () = { fn f<'this, This>(a0: &'this This) where This: raft_core::calls::probe::Fallback { <This as raft_core::calls::probe::Fallback>::set_node(a0) } };
const _: () = { struct Own<T>(T); impl<This> raft_core::calls::probe::Noted for Own<This> where Self:  {
    fn note(self: &Self, _: u32) { loop {} } } fn f<This>(_: &dyn raft_core::calls::probe::Noted) {} };
const _: () = { fn f<'this, This>(a0: &'this This, a1: u32) where This: raft_core::calls::probe::Noted { <This as raft_core::calls::probe::Noted>::note(a0, a1) } };
const _: () = { struct Own<T>(T); impl<This> raft_core::calls::probe::Owned for Own<This> where Self:  {
    fn set_node(self: &Self) { loop {} } } fn f<This>(_: &dyn raft_core::calls::probe::Owned) {} };
const _: () = { fn f<'this, This>(a0: &'this This) where This: raft_core::calls::probe::Owned { <This as raft_core::calls::probe::Owned>::set_node(a0) } };
const _: () = { fn f<'a, T>(it: &raft_core::calls::probe::Probe<'a, T>) where T: ?std::marker::Sized { match *it { raft_core::calls::probe::Probe(ref f0, ) => { let _: *const &'a T = f0; } } } };
const _: () = { fn needs<'a, 'any, T>() where T: ?std::marker::Sized, T: 'a, T: 'any, raft_core::calls::probe::Probe<'a, T>: std::marker::Unpin {} fn f<'a, 'any, T>() where T: ?std::marker::Sized, T: 'a, T: 'any { needs::<T>() } };
const _: () = { fn needs<'a, 'any, T>() where T: std::marker::Sync + ?std::marker::Sized, T: 'a, T: 'any, raft_core::calls::probe::Probe<'a, T>: std::marker::Send + std::marker::Sync {} fn f<'a, 'any, T>() where T: std::marker::Sync + ?std::marker::Sized, T: 'a, T: 'any { needs::<T>() } };
const _: () = { fn needs<'a, 'any, T>() where T: std::panic::RefUnwindSafe + ?std::marker::Sized, T: 'a, T: 'any, raft_core::calls::probe::Probe<'a, T>: std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'a, 'any, T>() where T: std::panic::RefUnwindSafe + ?std::marker::Sized, T: 'a, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: raft_core::calls::OnNode + ?std::marker::Sized, T: 'any, raft_core::calls::probe::Probe<'any, T>: raft_core::calls::probe::Owned {} fn f<'any, T>() where T: raft_core::calls::OnNode + ?std::marker::Sized, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: raft_core::calls::ToValue + ?std::marker::Sized, T: 'any, raft_core::calls::probe::Probe<'any, T>: raft_core::calls::probe::Noted {} fn f<'any, T>() where T: raft_core::calls::ToValue + ?std::marker::Sized, T: 'any { needs::<T>() } };
const _: () = { fn f(it: &raft_core::calls::probe::Syntax) { match *it { raft_core::calls::probe::Syntax { is_lookup: ref f0, folded: ref f1, switches: ref f2, extras: ref f3, assignments: ref f4, } => { let _: *const bool = f0; let _: *const u128 = f1; let _: *const &'static [(u128, u128,)] = f2; let _: *const &'static [u32] = f3; let _: *const &'static [(u32, &'static str,)] = f4; } } } };
const _: () = { fn needs<'any>() where raft_core::calls::probe::Syntax: std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<T>(a0: (), a1: T, a2: ()) -> T { raft_core::calls::probe::between::<T>(a0, a1, a2) } };
const _: () = { fn f(a0: u32) { raft_core::calls::probe::call_from(a0) } };
const _: () = { fn f(a0: &'static raft_core::calls::Function, a1: &'static raft_core::calls::probe::Syntax) -> bool { raft_core::calls::probe::enter(a0, a1) } };
const _: () = { fn f(a0: u128) { raft_core::calls::probe::leave(a0) } };
const _: () = { fn f(a0: &'static [(u8, u8,)], a1: u64) { raft_core::calls::probe::note_branches(a0, a1) } };
const _: () = { fn f<T>(a0: (impl std::ops::FnOnce() -> T)) -> T { raft_core::calls::probe::run::<T>(a0) } };
const _: () = { fn f<T>(a0: (impl std::ops::FnOnce() -> T)) -> T { raft_core::calls::probe::run_out_of_line::<T>(a0) } };
const _: () = { fn f() -> bool { raft_core::calls::probe::runs_instrumented_copy() } };
const _: () = { fn f(a0: bool) { raft_core::calls::probe::set_recording(a0) } };
const _: () = { fn f<T>(a0: (impl std::ops::FnOnce() -> T)) -> (T, std::vec::Vec<raft_core::calls::Call>,) { raft_core::calls::record::<T>(a0) } };
const _: () = { fn f<T>(a0: (impl std::ops::FnOnce() -> T)) -> (T, std::vec::Vec<raft_core::calls::Call>,) { raft_core::calls::record_with_lookups::<T>(a0) } };
use raft_core::calls::source as _;
const _: () = { fn f(it: &raft_core::calls::source::Branch) { match *it { raft_core::calls::source::Branch { lines: ref f0, ran: ref f1, } => { let _: *const std::ops::RangeInclusive<u32> = f0; let _: *const bool = f1; } } } };
const _: () = { fn needs<'any>() where raft_core::calls::source::Branch: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::calls::source::CallSite) { match *it { raft_core::calls::source::CallSite { name: ref f0, after: ref f1, } => { let _: *const raft_core::calls::source::Place = f0; let _: *const usize = f1; } } } };
const _: () = { fn needs<'any>() where raft_core::calls::source::CallSite: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::calls::source::Comparison) { match *it { raft_core::calls::source::Comparison { operator: ref f0, operands: ref f1, holds: ref f2, } => { let _: *const raft_core::calls::source::Place = f0; let _: *const [raft_core::calls::Value; 2] = f1; let _: *const bool = f2; } } } };
const _: () = { fn needs<'any>() where raft_core::calls::source::Comparison: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::calls::source::Details) { match *it { raft_core::calls::source::Details { site: ref f0, comparisons: ref f1, trail: ref f2, .. } => { let _: *const std::option::Option<raft_core::calls::source::CallSite> = f0; let _: *const std::vec::Vec<raft_core::calls::source::Comparison> = f1; let _: *const std::vec::Vec<u32> = f2; } } } };
const _: () = { fn needs<'any>() where raft_core::calls::source::Details: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::calls::source::Details) -> bool { <raft_core::calls::source::Details>::is_lookup(a0) } };
const _: () = { fn f(it: &raft_core::calls::source::Place) { match *it { raft_core::calls::source::Place { line: ref f0, column: ref f1, len: ref f2, } => { let _: *const u32 = f0; let _: *const u32 = f1; let _: *const u32 = f2; } } } };
const _: () = { fn needs<'any>() where raft_core::calls::source::Place: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<T>(a0: (impl std::ops::FnOnce() -> T)) -> T { raft_core::calls::unrecorded::<T>(a0) } };
const _: () = { fn f(a0: &str) -> std::result::Result<std::vec::Vec<raft_core::ConfChangeSingle>, raft_core::ParseConfChangeError> { raft_core::conf_changes_from_str(a0) } };
const _: () = { fn f(a0: &[raft_core::ConfChangeSingle]) -> std::string::String { raft_core::conf_changes_to_string(a0) } };
use raft_core::confchange as _;
const _: () = { fn f(it: *mut raft_core::confchange::Change) -> *mut (raft_core::tracker::TrackerConfig, raft_core::ProgressMap,) { it } };
const _: () = { fn f<'a>(it: &raft_core::confchange::Changer<'a>) { match *it { raft_core::confchange::Changer { tracker: ref f0, last_index: ref f1, } => { let _: *const &'a raft_core::ProgressTracker = f0; let _: *const raft_core::Index = f1; } } } };
const _: () = { fn f<'any, 'this>(a0: &'this raft_core::confchange::Changer<'any>, a1: &raft_core::ConfChangeV2) -> std::result::Result<raft_core::confchange::Change, raft_core::ConfChangeError> { <raft_core::confchange::Changer<'any>>::change(a0, a1) } };
const _: () = { fn f<'any, 'this>(a0: &'this raft_core::confchange::Changer<'any>, a1: bool, a2: &[raft_core::ConfChangeSingle]) -> std::result::Result<raft_core::confchange::Change, raft_core::ConfChangeError> { <raft_core::confchange::Changer<'any>>::enter_joint(a0, a1, a2) } };
const _: () = { fn f<'any, 'this>(a0: &'this raft_core::confchange::Changer<'any>) -> std::result::Result<raft_core::confchange::Change, raft_core::ConfChangeError> { <raft_core::confchange::Changer<'any>>::leave_joint(a0) } };
const _: () = { fn f<'any, 'this>(a0: &'this raft_core::confchange::Changer<'any>, a1: &[raft_core::ConfChangeSingle]) -> std::result::Result<raft_core::confchange::Change, raft_core::ConfChangeError> { <raft_core::confchange::Changer<'any>>::simple(a0, a1) } };
const _: () = { fn needs<'a, 'any>() where raft_core::confchange::Changer<'a>: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'a, 'any>() { needs() } };
const _: () = { fn f(a0: &[raft_core::ConfChangeSingle]) -> std::string::String { raft_core::confchange::describe(a0) } };
const _: () = { fn f(a0: &raft_core::ProgressTracker, a1: raft_core::Index, a2: &raft_core::ConfState) -> std::result::Result<raft_core::confchange::Change, raft_core::ConfChangeError> { raft_core::confchange::restore(a0, a1, a2) } };
use raft_core::describe as _;
const _: () = { fn f(a0: &raft_core::ConfChangeV2) -> std::string::String { raft_core::describe::describe_conf_change(a0) } };
const _: () = { fn f(a0: &raft_core::ConfState) -> std::string::String { raft_core::describe::describe_conf_state(a0) } };
const _: () = { fn f(a0: &[raft_core::Entry]) -> std::string::String { raft_core::describe::describe_entries(a0) } };
const _: () = { fn f(a0: &raft_core::Entry) -> std::string::String { raft_core::describe::describe_entry(a0) } };
const _: () = { fn f(a0: &raft_core::HardState) -> std::string::String { raft_core::describe::describe_hard_state(a0) } };
const _: () = { fn f(a0: &raft_core::Message) -> std::string::String { raft_core::describe::describe_message(a0) } };
const _: () = { fn f(a0: &[raft_core::ReadState]) -> std::string::String { raft_core::describe::describe_read_states(a0) } };
const _: () = { fn f(a0: &raft_core::Ready) -> std::string::String { raft_core::describe::describe_ready(a0) } };
const _: () = { fn f(a0: &raft_core::Snapshot) -> std::string::String { raft_core::describe::describe_snapshot(a0) } };
const _: () = { fn f(a0: &raft_core::SoftState) -> std::string::String { raft_core::describe::describe_soft_state(a0) } };
const _: () = { fn f(a0: raft_core::NodeId) -> std::string::String { raft_core::describe::describe_target(a0) } };
const _: () = { fn f(a0: &[u8]) -> std::string::String { raft_core::describe::quote(a0) } };
use raft_core::function_names as _;
const _: raft_core::calls::name::Name = raft_core::function_names::Advance;
const _: raft_core::calls::name::Name = raft_core::function_names::BecomeProbe;
const _: raft_core::calls::name::Name = raft_core::function_names::BecomeReplicate;
const _: raft_core::calls::name::Name = raft_core::function_names::BecomeSnapshot;
const _: raft_core::calls::name::Name = raft_core::function_names::Bootstrap;
const _: raft_core::calls::name::Name = raft_core::function_names::Campaign;
const _: raft_core::calls::name::Name = raft_core::function_names::Committed;
const _: raft_core::calls::name::Name = raft_core::function_names::EnterJoint;
const _: raft_core::calls::name::Name = raft_core::function_names::ForgetLeader;
use raft_core::function_names::Inflights as _;
const _: raft_core::calls::name::Name = raft_core::function_names::Inflights::Add;
const _: raft_core::calls::name::Name = raft_core::function_names::Inflights::FreeLE;
const _: raft_core::calls::name::Name = raft_core::function_names::LeaveJoint;
const _: raft_core::calls::name::Name = raft_core::function_names::MaybeDecrTo;
const _: raft_core::calls::name::Name = raft_core::function_names::MaybeUpdate;
use raft_core::function_names::MemoryStorage as _;
const _: raft_core::calls::name::Name = raft_core::function_names::MemoryStorage::Append;
const _: raft_core::calls::name::Name = raft_core::function_names::MemoryStorage::ApplySnapshot;
const _: raft_core::calls::name::Name = raft_core::function_names::MemoryStorage::Compact;
const _: raft_core::calls::name::Name = raft_core::function_names::MemoryStorage::CreateSnapshot;
const _: raft_core::calls::name::Name = raft_core::function_names::MustSync;
const _: raft_core::calls::name::Name = raft_core::function_names::Propose;
const _: raft_core::calls::name::Name = raft_core::function_names::ProposeConfChange;
const _: raft_core::calls::name::Name = raft_core::function_names::QuorumActive;
const _: raft_core::calls::name::Name = raft_core::function_names::ReadIndex;
const _: raft_core::calls::name::Name = raft_core::function_names::Ready;
const _: raft_core::calls::name::Name = raft_core::function_names::ReportSnapshot;
const _: raft_core::calls::name::Name = raft_core::function_names::ReportUnreachable;
const _: raft_core::calls::name::Name = raft_core::function_names::ResetState;
const _: raft_core::calls::name::Name = raft_core::function_names::SentEntries;
const _: raft_core::calls::name::Name = raft_core::function_names::Simple;
const _: raft_core::calls::name::Name = raft_core::function_names::Step;
const _: raft_core::calls::name::Name = raft_core::function_names::TallyVotes;
const _: raft_core::calls::name::Name = raft_core::function_names::TransferLeader;
const _: raft_core::calls::name::Name = raft_core::function_names::abortLeaderTransfer;
const _: raft_core::calls::name::Name = raft_core::function_names::acceptApplying;
const _: raft_core::calls::name::Name = raft_core::function_names::acceptInProgress;
const _: raft_core::calls::name::Name = raft_core::function_names::acceptReady;
const _: raft_core::calls::name::Name = raft_core::function_names::addRequest;
const _: raft_core::calls::name::Name = raft_core::function_names::append;
const _: raft_core::calls::name::Name = raft_core::function_names::appendEntry;
const _: raft_core::calls::name::Name = raft_core::function_names::appliedSnap;
const _: raft_core::calls::name::Name = raft_core::function_names::appliedTo;
const _: raft_core::calls::name::Name = raft_core::function_names::applyConfChange;
const _: raft_core::calls::name::Name = raft_core::function_names::bcastAppend;
const _: raft_core::calls::name::Name = raft_core::function_names::bcastHeartbeat;
const _: raft_core::calls::name::Name = raft_core::function_names::becomeCandidate;
const _: raft_core::calls::name::Name = raft_core::function_names::becomeFollower;
const _: raft_core::calls::name::Name = raft_core::function_names::becomeLeader;
const _: raft_core::calls::name::Name = raft_core::function_names::becomePreCandidate;
const _: raft_core::calls::name::Name = raft_core::function_names::campaign;
const _: raft_core::calls::name::Name = raft_core::function_names::check_conf_changes;
const _: raft_core::calls::name::Name = raft_core::function_names::check_quorum;
const _: raft_core::calls::name::Name = raft_core::function_names::commitTo;
const _: raft_core::calls::name::Name = raft_core::function_names::committedEntryInCurrentTerm;
const _: raft_core::calls::name::Name = raft_core::function_names::count_vote;
const _: raft_core::calls::name::Name = raft_core::function_names::findConflict;
const _: raft_core::calls::name::Name = raft_core::function_names::findConflictByTerm;
const _: raft_core::calls::name::Name = raft_core::function_names::firstIndex;
const _: raft_core::calls::name::Name = raft_core::function_names::forget_leader;
const _: raft_core::calls::name::Name = raft_core::function_names::forward_proposal;
const _: raft_core::calls::name::Name = raft_core::function_names::handleAppendEntries;
const _: raft_core::calls::name::Name = raft_core::function_names::handleHeartbeat;
const _: raft_core::calls::name::Name = raft_core::function_names::handleSnapshot;
const _: raft_core::calls::name::Name = raft_core::function_names::handle_append_acceptance;
const _: raft_core::calls::name::Name = raft_core::function_names::handle_append_rejection;
const _: raft_core::calls::name::Name = raft_core::function_names::handle_heartbeat_response;
const _: raft_core::calls::name::Name = raft_core::function_names::handle_snap_status;
const _: raft_core::calls::name::Name = raft_core::function_names::handle_unreachable;
const _: raft_core::calls::name::Name = raft_core::function_names::hasUnappliedConfChanges;
const _: raft_core::calls::name::Name = raft_core::function_names::hup;
const _: raft_core::calls::name::Name = raft_core::function_names::increaseUncommittedSize;
const _: raft_core::calls::name::Name = raft_core::function_names::isUpToDate;
const _: raft_core::calls::name::Name = raft_core::function_names::lastIndex;
const _: raft_core::calls::name::Name = raft_core::function_names::loadState;
const _: raft_core::calls::name::Name = raft_core::function_names::matchTerm;
const _: raft_core::calls::name::Name = raft_core::function_names::maybeAdvance;
const _: raft_core::calls::name::Name = raft_core::function_names::maybeAppend;
const _: raft_core::calls::name::Name = raft_core::function_names::maybeSendAppend;
const _: raft_core::calls::name::Name = raft_core::function_names::maybeSendSnapshot;
const _: raft_core::calls::name::Name = raft_core::function_names::newLog;
const _: raft_core::calls::name::Name = raft_core::function_names::newRaft;
const _: raft_core::calls::name::Name = raft_core::function_names::newStorageAppendMsg;
const _: raft_core::calls::name::Name = raft_core::function_names::newStorageAppendRespMsg;
const _: raft_core::calls::name::Name = raft_core::function_names::newStorageApplyMsg;
const _: raft_core::calls::name::Name = raft_core::function_names::newStorageApplyRespMsg;
const _: raft_core::calls::name::Name = raft_core::function_names::nextCommittedEnts;
const _: raft_core::calls::name::Name = raft_core::function_names::poll;
use raft_core::function_names::raft as _;
const _: raft_core::calls::name::Name = raft_core::function_names::raft::maybeCommit;
use raft_core::function_names::raftLog as _;
const _: raft_core::calls::name::Name = raft_core::function_names::raftLog::appliedTo;
const _: raft_core::calls::name::Name = raft_core::function_names::raftLog::maybeCommit;
const _: raft_core::calls::name::Name = raft_core::function_names::raftLog::restore;
const _: raft_core::calls::name::Name = raft_core::function_names::readyWithoutAccept;
const _: raft_core::calls::name::Name = raft_core::function_names::recvAck;
const _: raft_core::calls::name::Name = raft_core::function_names::reduceUncommittedSize;
const _: raft_core::calls::name::Name = raft_core::function_names::releasePendingReadIndexMessages;
const _: raft_core::calls::name::Name = raft_core::function_names::reset;
const _: raft_core::calls::name::Name = raft_core::function_names::responseToReadIndexReq;
const _: raft_core::calls::name::Name = raft_core::function_names::restore;
const _: raft_core::calls::name::Name = raft_core::function_names::send;
const _: raft_core::calls::name::Name = raft_core::function_names::sendAppend;
const _: raft_core::calls::name::Name = raft_core::function_names::sendHeartbeat;
const _: raft_core::calls::name::Name = raft_core::function_names::sendMsgReadIndexResponse;
const _: raft_core::calls::name::Name = raft_core::function_names::sendTimeoutNow;
const _: raft_core::calls::name::Name = raft_core::function_names::stableSnapTo;
const _: raft_core::calls::name::Name = raft_core::function_names::stableTo;
const _: raft_core::calls::name::Name = raft_core::function_names::stepCandidate;
const _: raft_core::calls::name::Name = raft_core::function_names::stepFollower;
const _: raft_core::calls::name::Name = raft_core::function_names::stepLeader;
const _: raft_core::calls::name::Name = raft_core::function_names::step_higher_term;
const _: raft_core::calls::name::Name = raft_core::function_names::step_lower_term;
const _: raft_core::calls::name::Name = raft_core::function_names::step_proposal;
const _: raft_core::calls::name::Name = raft_core::function_names::step_read_index;
const _: raft_core::calls::name::Name = raft_core::function_names::step_read_index_resp;
const _: raft_core::calls::name::Name = raft_core::function_names::step_storage_apply_resp;
const _: raft_core::calls::name::Name = raft_core::function_names::step_transfer_leader;
const _: raft_core::calls::name::Name = raft_core::function_names::step_vote;
const _: raft_core::calls::name::Name = raft_core::function_names::switchToConfig;
const _: raft_core::calls::name::Name = raft_core::function_names::term;
const _: raft_core::calls::name::Name = raft_core::function_names::tickElection;
const _: raft_core::calls::name::Name = raft_core::function_names::tickHeartbeat;
const _: raft_core::calls::name::Name = raft_core::function_names::truncateAndAppend;
use raft_core::function_names::unstable as _;
const _: raft_core::calls::name::Name = raft_core::function_names::unstable::restore;
const _: () = { fn f(a0: raft_core::NodeId) -> bool { raft_core::is_local_msg_target(a0) } };
use raft_core::quorum as _;
const _: () = { struct Own<T>(T); impl<This> raft_core::quorum::AckedIndexer for Own<This> where Self:  {
    fn acked_index(self: &Self, _: raft_core::NodeId) -> std::option::Option<raft_core::Index> { loop {} } } fn f<This>(_: &dyn raft_core::quorum::AckedIndexer) {} };
const _: () = { fn f<'this, This>(a0: &'this This, a1: raft_core::NodeId) -> std::option::Option<raft_core::Index> where This: raft_core::quorum::AckedIndexer { <This as raft_core::quorum::AckedIndexer>::acked_index(a0, a1) } };
const _: () = { fn f(it: &raft_core::quorum::JointConfig) { match *it { raft_core::quorum::JointConfig { incoming: ref f0, outgoing: ref f1, } => { let _: *const raft_core::quorum::MajorityConfig = f0; let _: *const raft_core::quorum::MajorityConfig = f1; } } } };
const _: () = { fn needs<'any>() where raft_core::quorum::JointConfig: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::quorum::JointConfig: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::JointConfig, a1: &(impl raft_core::quorum::AckedIndexer)) -> raft_core::Index { <raft_core::quorum::JointConfig>::committed_index(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::JointConfig, a1: raft_core::NodeId) -> bool { <raft_core::quorum::JointConfig>::contains(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::JointConfig, a1: &(impl raft_core::quorum::AckedIndexer)) -> std::string::String { <raft_core::quorum::JointConfig>::describe(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::JointConfig) -> raft_core::quorum::MajorityConfig { <raft_core::quorum::JointConfig>::ids(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::JointConfig) -> bool { <raft_core::quorum::JointConfig>::is_joint(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::JointConfig, a1: &std::collections::BTreeMap<raft_core::NodeId, bool>) -> raft_core::quorum::VoteResult { <raft_core::quorum::JointConfig>::vote_result(a0, a1) } };
const _: () = { fn f(it: &raft_core::quorum::MajorityConfig) { match *it { raft_core::quorum::MajorityConfig { .. } => { } } } };
const _: () = { fn needs<'any>() where raft_core::quorum::MajorityConfig: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::iter::FromIterator<u64> + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::quorum::MajorityConfig: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::MajorityConfig, a1: &(impl raft_core::quorum::AckedIndexer)) -> raft_core::Index { <raft_core::quorum::MajorityConfig>::committed_index(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::MajorityConfig, a1: raft_core::NodeId) -> bool { <raft_core::quorum::MajorityConfig>::contains(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::MajorityConfig, a1: &(impl raft_core::quorum::AckedIndexer)) -> std::string::String { <raft_core::quorum::MajorityConfig>::describe(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::MajorityConfig) -> bool { <raft_core::quorum::MajorityConfig>::is_empty(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::MajorityConfig) -> (impl std::iter::ExactSizeIterator<Item = raft_core::NodeId> + 'this) { <raft_core::quorum::MajorityConfig>::iter(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::MajorityConfig) -> usize { <raft_core::quorum::MajorityConfig>::len(a0) } };
const _: () = { fn f<'this>(a0: &'this raft_core::quorum::MajorityConfig, a1: &std::collections::BTreeMap<raft_core::NodeId, bool>) -> raft_core::quorum::VoteResult { <raft_core::quorum::MajorityConfig>::vote_result(a0, a1) } };
const _: () = { fn f(it: &raft_core::quorum::VoteResult) { match *it { 
    raft_core::quorum::VoteResult::VotePending => {}
    raft_core::quorum::VoteResult::VoteLost => {}
    raft_core::quorum::VoteResult::VoteWon => {} } } };
const _: () = { fn needs<'any>() where raft_core::quorum::VoteResult: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::quorum::VoteResult: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
use raft_core::raftpb as _;
use raft_core::raftpb::ConfChange as _;
use raft_core::raftpb::ConfChangeSingle as _;
use raft_core::raftpb::ConfChangeTransition as _;
use raft_core::raftpb::ConfChangeType as _;
use raft_core::raftpb::ConfChangeV2 as _;
use raft_core::raftpb::ConfState as _;
const _: () = { fn f(it: &raft_core::raftpb::DecodeError) { match *it { 
    raft_core::raftpb::DecodeError::UnexpectedEnd { at: ref f0, } => { let _: *const usize = f0; }
    raft_core::raftpb::DecodeError::VarintTooLong { at: ref f0, } => { let _: *const usize = f0; }
    raft_core::raftpb::DecodeError::WrongWireType { field: ref f0, wire_type: ref f1, } => { let _: *const u64 = f0; let _: *const u8 = f1; }
    raft_core::raftpb::DecodeError::UnknownVariant { of: ref f0, value: ref f1, } => { let _: *const &'static str = f0; let _: *const u64 = f1; }
    raft_core::raftpb::DecodeError::NestedTooDeep => {}
    _ => {} } } };
const _: () = { fn needs<'any>() where raft_core::raftpb::DecodeError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use raft_core::raftpb::Entries as _;
use raft_core::raftpb::Entry as _;
use raft_core::raftpb::EntryType as _;
use raft_core::raftpb::HardState as _;
use raft_core::raftpb::IntoConfChangeEntry as _;
use raft_core::raftpb::Message as _;
use raft_core::raftpb::MessageType as _;
use raft_core::raftpb::Payload as _;
use raft_core::raftpb::Responses as _;
use raft_core::raftpb::Snapshot as _;
use raft_core::raftpb::SnapshotMetadata as _;
use raft_core::raftpb::StoredVote as _;
use raft_core::raftpb::conf_changes_from_str as _;
use raft_core::raftpb::conf_changes_to_string as _;
const _: () = { fn f(a0: &[raft_core::Entry]) -> u64 { raft_core::raftpb::entries_size(a0) } };
const _: () = { fn f(a0: &[raft_core::Entry], a1: u64) -> &[raft_core::Entry] { raft_core::raftpb::limit_size(a0, a1) } };
const _: () = { fn f(a0: &[raft_core::Entry]) -> u64 { raft_core::raftpb::payloads_size(a0) } };
use raft_core::texts as _;
use raft_core::tracker as _;
use raft_core::tracker::Inflight as _;
use raft_core::tracker::Inflights as _;
use raft_core::tracker::Progress as _;
use raft_core::tracker::ProgressMap as _;
use raft_core::tracker::ProgressState as _;
const _: () = { fn f(it: &raft_core::tracker::ProgressSummary) { match *it { raft_core::tracker::ProgressSummary { state: ref f0, matched: ref f1, next: ref f2, is_learner: ref f3, paused: ref f4, pending_snapshot: ref f5, recent_active: ref f6, inflight: ref f7, inflight_full: ref f8, } => { let _: *const raft_core::ProgressState = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Index = f2; let _: *const bool = f3; let _: *const bool = f4; let _: *const raft_core::Index = f5; let _: *const bool = f6; let _: *const usize = f7; let _: *const bool = f8; } } } };
const _: () = { fn needs<'any>() where raft_core::tracker::ProgressSummary: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use raft_core::tracker::ProgressTracker as _;
const _: () = { fn f(it: &raft_core::tracker::Tally) { match *it { raft_core::tracker::Tally { granted: ref f0, rejected: ref f1, result: ref f2, } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const raft_core::quorum::VoteResult = f2; } } } };
const _: () = { fn needs<'any>() where raft_core::tracker::Tally: raft_core::calls::ToValue + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &raft_core::tracker::TrackerConfig) { match *it { raft_core::tracker::TrackerConfig { voters: ref f0, auto_leave: ref f1, learners: ref f2, learners_next: ref f3, } => { let _: *const raft_core::quorum::JointConfig = f0; let _: *const bool = f1; let _: *const std::collections::BTreeSet<raft_core::NodeId> = f2; let _: *const std::collections::BTreeSet<raft_core::NodeId> = f3; } } } };
const _: () = { fn needs<'any>() where raft_core::tracker::TrackerConfig: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn needs<'de, 'any>() where raft_core::tracker::TrackerConfig: serde::de::Deserialize<'de> {} fn f<'de, 'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raft_core::tracker::TrackerConfig) -> raft_core::tracker::TrackerConfig { <raft_core::tracker::TrackerConfig>::clone_without_auto_leave(a0) } };
const _: () = { fn needs<'any, T>() where T: raft_core::calls::OnNode + ?std::marker::Sized, T: 'any, std::boxed::Box<T>: raft_core::calls::OnNode {} fn f<'any, T>() where T: raft_core::calls::OnNode + ?std::marker::Sized, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: raft_core::calls::ToValue + ?std::marker::Sized, T: 'any, std::boxed::Box<T>: raft_core::calls::ToValue {} fn f<'any, T>() where T: raft_core::calls::ToValue + ?std::marker::Sized, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any>() where std::collections::BTreeMap<raft_core::NodeId, raft_core::Index>: raft_core::quorum::AckedIndexer {} fn f<'any>() { needs() } };
const _: () = { fn needs<'any, T>() where T: raft_core::calls::ToValue, T: 'any, std::option::Option<T>: raft_core::calls::ToValue {} fn f<'any, T>() where T: raft_core::calls::ToValue, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T, E>() where T: raft_core::calls::ToValue, E: raft_core::calls::ToValue, T: 'any, E: 'any, std::result::Result<T, E>: raft_core::calls::ToValue {} fn f<'any, T, E>() where T: raft_core::calls::ToValue, E: raft_core::calls::ToValue, T: 'any, E: 'any { needs::<T, E>() } };
const _: () = { fn needs<'any>() where std::sync::Arc<str>: raft_core::calls::ToValue {} fn f<'any>() { needs() } };
const _: () = { fn needs<'any>() where std::vec::Vec<raft_core::Entry>: raft_core::calls::ToValue {} fn f<'any>() { needs() } };
const _: () = { fn needs<'any>() where std::vec::Vec<raft_core::Message>: raft_core::calls::ToValue {} fn f<'any>() { needs() } };
const _: () = { fn needs<'any>() where u64: raft_core::calls::ToValue {} fn f<'any>() { needs() } };
const _: () = { fn needs<'any>() where usize: raft_core::calls::ToValue {} fn f<'any>() { needs() } };
}
