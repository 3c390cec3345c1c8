//! The released public API, as code that compiles only while that API is intact. If a line fails,
//! restore the item that it names. `list-api` generates this file: see `README.md`.
#![allow(warnings, clippy::all)]

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_bench {
const _: () = { fn f(it: &bench::RaftCoreNode) { match *it { bench::RaftCoreNode { .. } => { } } } };
const _: () = { fn needs<'any>() where bench::RaftCoreNode: bench::proposals::Node<Message = raft_core::Message> + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use bench::instructions as _;
const _: () = { fn f(a0: &str, a1: u64, a2: u64) -> u64 { bench::instructions::per_round(a0, a1, a2) } };
const _: () = { fn f() -> std::option::Option<(std::string::String, u64,)> { bench::instructions::requested_task() } };
use bench::proposals as _;
const _: () = { fn f(it: &bench::proposals::Implementation) { match *it { bench::proposals::Implementation { .. } => { } } } };
const _: () = { fn needs<'any>() where bench::proposals::Implementation: std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<N>() -> bench::proposals::Implementation where N: bench::proposals::Node { <bench::proposals::Implementation>::new::<N>() } };
const _: () = { struct Own<T>(T); impl<This> bench::proposals::Node for Own<This> where This: , Self:  {
    const NAME: &'static str = loop {};
    type Message = This;
    fn new(_: u64) -> Self { loop {} }
    fn campaign(self: &mut Self) { loop {} }
    fn propose(self: &mut Self, _: &[u8]) { loop {} }
    fn propose_batch(self: &mut Self, _: (impl std::iter::Iterator<Item = std::vec::Vec<u8>>)) { loop {} }
    fn receiver(_: &Self::Message) -> u64 { loop {} }
    fn step(self: &mut Self, _: Self::Message) { loop {} }
    fn handle_readies(self: &mut Self, _: &mut std::vec::Vec<Self::Message>, _: &mut bench::proposals::StateMachine) { loop {} } } };
const _: () = { fn f<This>(a0: u64) -> This where This: bench::proposals::Node { <This as bench::proposals::Node>::new(a0) } };
const _: () = { fn f<'this, This>(a0: &'this mut This) where This: bench::proposals::Node { <This as bench::proposals::Node>::campaign(a0) } };
const _: () = { fn f<'this, This>(a0: &'this mut This, a1: &[u8]) where This: bench::proposals::Node { <This as bench::proposals::Node>::propose(a0, a1) } };
const _: () = { fn f<'this, This>(a0: &'this mut This, a1: (impl std::iter::Iterator<Item = std::vec::Vec<u8>>)) where This: bench::proposals::Node { <This as bench::proposals::Node>::propose_batch(a0, a1) } };
const _: () = { fn f<This>(a0: &This::Message) -> u64 where This: bench::proposals::Node { <This as bench::proposals::Node>::receiver(a0) } };
const _: () = { fn f<'this, This>(a0: &'this mut This, a1: This::Message) where This: bench::proposals::Node { <This as bench::proposals::Node>::step(a0, a1) } };
const _: () = { fn f<'this, This>(a0: &'this mut This, a1: &mut std::vec::Vec<This::Message>, a2: &mut bench::proposals::StateMachine) where This: bench::proposals::Node { <This as bench::proposals::Node>::handle_readies(a0, a1, a2) } };
const _: () = { fn f(it: &bench::proposals::StateMachine) { match *it { bench::proposals::StateMachine { .. } => { } } } };
const _: () = { fn needs<'any>() where bench::proposals::StateMachine: std::default::Default + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut bench::proposals::StateMachine, a1: &[u8]) { <bench::proposals::StateMachine>::apply(a0, a1) } };
const _: () = { fn f(it: &bench::proposals::Workload) { match *it { 
    bench::proposals::Workload::Single => {}
    bench::proposals::Workload::LargeAppends => {} } } };
const _: () = { fn needs<'any>() where bench::proposals::Workload: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &[bench::proposals::Implementation]) { bench::proposals::main(a0) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_cluster {
const _: () = { fn f(it: &cluster::Cluster) { match *it { cluster::Cluster { .. } => { } } } };
const _: () = { fn needs<'any>() where cluster::Cluster: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<raft_core::NodeId> { <cluster::Cluster>::aborted_transferee(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> (impl std::iter::Iterator<Item = &'this [raft_core::Message]>) { <cluster::Cluster>::append_responses(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> raft_core::Index { <cluster::Cluster>::applied_before_crash(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::Cluster, a1: &cluster::input::Input) -> std::vec::Vec<cluster::event::Event> { <cluster::Cluster>::apply(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> usize { <cluster::Cluster>::backlog(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId, a2: std::ops::RangeInclusive<raft_core::Index>) -> std::vec::Vec<cluster::view::EntryView> { <cluster::Cluster>::cells(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: &cluster::input::Input) -> std::result::Result<(), cluster::input::InputError> { <cluster::Cluster>::check(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> &'this cluster::invariants::Checker { <cluster::Cluster>::checker(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<raft_core::ConfState> { <cluster::Cluster>::conf_state(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> &'this cluster::ClusterConfig { <cluster::Cluster>::config(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<&'this raft_core::ConfState> { <cluster::Cluster>::config_at_crash(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> std::vec::Vec<(raft_core::NodeId, raft_core::NodeId,)> { <cluster::Cluster>::cuts(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId, a2: std::ops::RangeInclusive<raft_core::Index>) -> std::vec::Vec<cluster::view::EntryView> { <cluster::Cluster>::entries(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> (impl std::iter::Iterator<Item = &'this raft_core::Entry>) { <cluster::Cluster>::entries_in_transit(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId, a2: raft_core::Index) -> std::option::Option<&'this raft_core::Entry> { <cluster::Cluster>::entry(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<raft_core::Index> { <cluster::Cluster>::finished_compaction_start(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> usize { <cluster::Cluster>::finished_request_count(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: usize) -> std::vec::Vec<cluster::view::RequestView> { <cluster::Cluster>::finished_requests(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: (impl std::ops::Fn(&cluster::view::MessageView) -> bool)) -> std::option::Option<cluster::input::MessageId> { <cluster::Cluster>::first_message_where(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<raft_core::Index> { <cluster::Cluster>::first_revived(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<(u64, u64,)> { <cluster::Cluster>::fsync_ms(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> bool { <cluster::Cluster>::has_disturbed_message(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: std::ops::Range<u64>) -> bool { <cluster::Cluster>::has_open_steady_write(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> raft_core::Index { <cluster::Cluster>::highest_applied(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<cluster::view::Internals> { <cluster::Cluster>::internals(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: cluster::input::RequestId) -> bool { <cluster::Cluster>::is_request_queued(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> std::option::Option<raft_core::NodeId> { <cluster::Cluster>::leader(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> std::vec::Vec<cluster::view::LinkView> { <cluster::Cluster>::links(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> std::option::Option<(u64, raft_core::NodeId,)> { <cluster::Cluster>::load(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<(raft_core::Index, raft_core::Index,)> { <cluster::Cluster>::markers_before_stage(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: cluster::input::MessageId) -> std::option::Option<cluster::view::MessageView> { <cluster::Cluster>::message(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: usize) -> std::option::Option<cluster::input::MessageId> { <cluster::Cluster>::message_at(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> usize { <cluster::Cluster>::message_count(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> std::vec::Vec<cluster::view::MessageView> { <cluster::Cluster>::messages(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> std::vec::Vec<cluster::view::NetworkFault> { <cluster::Cluster>::network_faults(a0) } };
const _: () = { fn f(a0: cluster::ClusterConfig) -> std::result::Result<cluster::Cluster, cluster::ClusterError> { <cluster::Cluster>::new(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> u64 { <cluster::Cluster>::node_count(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> std::vec::Vec<cluster::view::NodeView> { <cluster::Cluster>::node_summaries(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> std::vec::Vec<cluster::view::NodeView> { <cluster::Cluster>::node_summaries_with_messages(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> std::vec::Vec<cluster::view::NodeView> { <cluster::Cluster>::nodes(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> u64 { <cluster::Cluster>::now_ms(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> std::vec::Vec<cluster::view::RequestView> { <cluster::Cluster>::open_requests(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> &'this cluster::ClusterOptions { <cluster::Cluster>::options(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> &'this [raft_core::Message] { <cluster::Cluster>::outgoing(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> std::option::Option<u64> { <cluster::Cluster>::peek(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId, a2: std::ops::RangeInclusive<raft_core::Index>) -> std::option::Option<cluster::view::PlacesView> { <cluster::Cluster>::places(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> raft_core::ProbeStrategy { <cluster::Cluster>::probe(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> (impl std::iter::Iterator<Item = &'this raft_core::Message>) { <cluster::Cluster>::queued_messages(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<&'this raft_core::Raft<(impl raft_core::Storage)>> { <cluster::Cluster>::raft(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId, a2: cluster::input::MessageId) -> bool { <cluster::Cluster>::relearned_leader_from(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<cluster::view::ReplayView> { <cluster::Cluster>::replay(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: cluster::input::RequestId) -> std::option::Option<&'this cluster::view::RequestView> { <cluster::Cluster>::request(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: cluster::input::RequestId) -> std::option::Option<raft_core::Index> { <cluster::Cluster>::request_commit_index(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: cluster::input::RequestId) -> std::option::Option<cluster::view::RequestWait> { <cluster::Cluster>::request_wait(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> (u64, u32,) { <cluster::Cluster>::retry_policy(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<raft_core::StateType> { <cluster::Cluster>::role(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> cluster::rule::Rules { <cluster::Cluster>::rules(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> u64 { <cluster::Cluster>::seed(a0) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::Cluster, a1: bool) { <cluster::Cluster>::set_clock(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<raft_core::Index> { <cluster::Cluster>::snapshot_lost_in_crash(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<cluster::view::StorageView> { <cluster::Cluster>::storage(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId, a2: raft_core::Index) -> std::option::Option<&'this raft_core::Entry> { <cluster::Cluster>::synced_entry(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> (impl std::iter::Iterator<Item = &'this raft_core::Message>) { <cluster::Cluster>::taken_messages(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId) -> std::option::Option<raft_core::EntryId> { <cluster::Cluster>::torn_entry(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> u64 { <cluster::Cluster>::unchecked_answers(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId, a2: &str) -> std::option::Option<std::sync::Arc<str>> { <cluster::Cluster>::value(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> &'this [cluster::event::Violation] { <cluster::Cluster>::violations(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster, a1: raft_core::NodeId, a2: cluster::input::MessageId) -> bool { <cluster::Cluster>::was_disturbed(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this cluster::Cluster) -> bool { <cluster::Cluster>::was_modified(a0) } };
const _: () = { fn f(a0: cluster::ClusterConfig, a1: cluster::ClusterOptions) -> std::result::Result<cluster::Cluster, cluster::ClusterError> { <cluster::Cluster>::with_options(a0, a1) } };
const _: () = { fn f(it: &cluster::ClusterConfig) { match *it { cluster::ClusterConfig { voters: ref f0, learners: ref f1, seed: ref f2, tick_ms: ref f3, election_tick: ref f4, heartbeat_tick: ref f5, delay_ms: ref f6, loss: ref f7, duplication: ref f8, reorder: ref f9, client_timeout_ms: ref f10, client_retries: ref f11, fsync_ms: ref f12, max_inflight_msgs: ref f13, max_size_per_msg: ref f14, pre_vote: ref f15, check_quorum: ref f16, lease_reads: ref f17, probe: ref f18, async_writes: ref f19, snapshot_every: ref f20, snapshot_keep: ref f21, snapshot_ms_per_kib: ref f22, torn_tail: ref f23, supervisor_ms: ref f24, report_unreachable: ref f25, max_inflight_bytes: ref f26, max_uncommitted_entries_size: ref f27, max_committed_size_per_ready: ref f28, disable_proposal_forwarding: ref f29, step_down_on_removal: ref f30, disable_conf_change_validation: ref f31, rules: ref f32, clock: ref f33, disks: ref f34, } => { let _: *const std::vec::Vec<raft_core::NodeId> = f0; let _: *const std::vec::Vec<raft_core::NodeId> = f1; let _: *const u64 = f2; let _: *const u64 = f3; let _: *const u64 = f4; let _: *const u64 = f5; let _: *const (u64, u64,) = f6; let _: *const u16 = f7; let _: *const u16 = f8; let _: *const bool = f9; let _: *const u64 = f10; let _: *const u32 = f11; let _: *const (u64, u64,) = f12; let _: *const usize = f13; let _: *const u64 = f14; let _: *const bool = f15; let _: *const bool = f16; let _: *const bool = f17; let _: *const raft_core::ProbeStrategy = f18; let _: *const bool = f19; let _: *const u64 = f20; let _: *const u64 = f21; let _: *const u64 = f22; let _: *const bool = f23; let _: *const u64 = f24; let _: *const bool = f25; let _: *const u64 = f26; let _: *const u64 = f27; let _: *const u64 = f28; let _: *const bool = f29; let _: *const bool = f30; let _: *const bool = f31; let _: *const cluster::rule::Rules = f32; let _: *const bool = f33; let _: *const std::vec::Vec<cluster::Disk> = f34; } } } };
const _: () = { fn needs<'any>() where cluster::ClusterConfig: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this cluster::ClusterConfig) -> std::result::Result<(), cluster::ClusterError> { <cluster::ClusterConfig>::validate(a0) } };
const _: () = { fn f(a0: u64, a1: u64) -> cluster::ClusterConfig { <cluster::ClusterConfig>::with_nodes(a0, a1) } };
const _: () = { fn f(it: &cluster::ClusterError) { match *it { 
    cluster::ClusterError::NodeCount { nodes: ref f0, } => { let _: *const usize = f0; }
    cluster::ClusterError::NodeIds { voters: ref f0, } => { let _: *const std::vec::Vec<raft_core::NodeId> = f0; }
    cluster::ClusterError::Range { name: ref f0, range: ref f1, allowed: ref f2, } => { let _: *const &'static str = f0; let _: *const (u64, u64,) = f1; let _: *const (u64, u64,) = f2; }
    cluster::ClusterError::Number { name: ref f0, value: ref f1, allowed: ref f2, } => { let _: *const &'static str = f0; let _: *const u64 = f1; let _: *const (u64, u64,) = f2; }
    cluster::ClusterError::NoVoter => {}
    cluster::ClusterError::Raft(ref f0, ) => { let _: *const raft_core::ConfigError = f0; } } } };
const _: () = { fn needs<'any>() where cluster::ClusterError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::ClusterOptions) { match *it { cluster::ClusterOptions { version: ref f0, pre_vote_nodes: ref f1, disable_no_op: ref f2, .. } => { let _: *const cluster::SimulatorVersion = f0; let _: *const std::vec::Vec<raft_core::NodeId> = f1; let _: *const bool = f2; } } } };
const _: () = { fn needs<'any>() where cluster::ClusterOptions: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::Disk) { match *it { cluster::Disk { node: ref f0, state: ref f1, snapshot: ref f2, entries: ref f3, text: ref f4, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::HardState = f1; let _: *const raft_core::SnapshotMetadata = f2; let _: *const std::vec::Vec<raft_core::Entry> = f3; let _: *const std::sync::Arc<str> = f4; } } } };
const _: () = { fn needs<'any>() where cluster::Disk: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this cluster::Disk) -> std::result::Result<(), (&'static str, &'static str,)> { <cluster::Disk>::check(a0) } };
const _: usize = cluster::MAX_NODES;
const _: () = { fn f(it: &cluster::SimulatorVersion) { match *it { 
    cluster::SimulatorVersion::V1 => {}
    cluster::SimulatorVersion::V2 => {}
    cluster::SimulatorVersion::V3 => {}
    _ => {} } } };
const _: () = { fn needs<'any>() where cluster::SimulatorVersion: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use cluster::arrange as _;
const _: () = { fn f<All, Item>(a0: (impl std::iter::IntoIterator<Item = Item>)) -> All where All: std::default::Default + std::iter::Extend<Item> { cluster::collect_by_insert::<All, Item>(a0) } };
use cluster::event as _;
const _: () = { fn f(it: &cluster::event::ClientEvent) { match *it { 
    cluster::event::ClientEvent::RequestSent { request: ref f0, node: ref f1, text: ref f2, } => { let _: *const cluster::input::RequestId = f0; let _: *const raft_core::NodeId = f1; let _: *const std::sync::Arc<str> = f2; }
    cluster::event::ClientEvent::RequestRetried { request: ref f0, node: ref f1, text: ref f2, reason: ref f3, } => { let _: *const cluster::input::RequestId = f0; let _: *const raft_core::NodeId = f1; let _: *const std::sync::Arc<str> = f2; let _: *const cluster::event::RetryReason = f3; }
    cluster::event::ClientEvent::RequestAnswered { request: ref f0, node: ref f1, text: ref f2, reply: ref f3, index: ref f4, stale: ref f5, } => { let _: *const cluster::input::RequestId = f0; let _: *const raft_core::NodeId = f1; let _: *const std::sync::Arc<str> = f2; let _: *const cluster::kv::Reply = f3; let _: *const raft_core::Index = f4; let _: *const std::option::Option<cluster::view::Stale> = f5; }
    cluster::event::ClientEvent::RequestFailed { request: ref f0, node: ref f1, text: ref f2, } => { let _: *const cluster::input::RequestId = f0; let _: *const raft_core::NodeId = f1; let _: *const std::sync::Arc<str> = f2; }
    cluster::event::ClientEvent::RequestUnknown { request: ref f0, node: ref f1, text: ref f2, reason: ref f3, } => { let _: *const cluster::input::RequestId = f0; let _: *const raft_core::NodeId = f1; let _: *const std::sync::Arc<str> = f2; let _: *const cluster::event::UnknownReason = f3; } } } };
const _: () = { fn needs<'any>() where cluster::event::ClientEvent: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this cluster::event::ClientEvent) -> bool { <cluster::event::ClientEvent>::is_failure(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::event::ClientEvent) -> cluster::input::RequestId { <cluster::event::ClientEvent>::request(a0) } };
const _: () = { fn f(it: &cluster::event::Event) { match *it { 
    cluster::event::Event::Node(ref f0, ) => { let _: *const cluster::event::NodeEvent = f0; }
    cluster::event::Event::Log(ref f0, ) => { let _: *const cluster::event::LogEvent = f0; }
    cluster::event::Event::Machine(ref f0, ) => { let _: *const cluster::event::MachineEvent = f0; }
    cluster::event::Event::Network(ref f0, ) => { let _: *const cluster::event::NetworkEvent = f0; }
    cluster::event::Event::Client(ref f0, ) => { let _: *const cluster::event::ClientEvent = f0; }
    cluster::event::Event::Lab(ref f0, ) => { let _: *const cluster::event::LabEvent = f0; } } } };
const _: () = { fn needs<'any>() where cluster::event::Event: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::LabEvent) { match *it { 
    cluster::event::LabEvent::SettingChanged { setting: ref f0, effect: ref f1, } => { let _: *const cluster::input::Setting = f0; let _: *const cluster::event::SettingEffect = f1; }
    cluster::event::LabEvent::ClientSet { timeout_ms: ref f0, retries: ref f1, } => { let _: *const u64 = f0; let _: *const u32 = f1; }
    cluster::event::LabEvent::ProbeSet { strategy: ref f0, } => { let _: *const raft_core::ProbeStrategy = f0; }
    cluster::event::LabEvent::RuleSet { rule: ref f0, on: ref f1, } => { let _: *const cluster::rule::Rule = f0; let _: *const bool = f1; }
    cluster::event::LabEvent::ClockSet { on: ref f0, } => { let _: *const bool = f0; }
    cluster::event::LabEvent::ScriptCommand { line: ref f0, text: ref f1, caption: ref f2, } => { let _: *const usize = f0; let _: *const std::sync::Arc<str> = f1; let _: *const std::sync::Arc<str> = f2; }
    cluster::event::LabEvent::ScriptOutput { line: ref f0, actual: ref f1, expected: ref f2, matches: ref f3, } => { let _: *const usize = f0; let _: *const std::sync::Arc<str> = f1; let _: *const std::sync::Arc<str> = f2; let _: *const bool = f3; }
    cluster::event::LabEvent::Violated { violation: ref f0, } => { let _: *const cluster::event::Violation = f0; } } } };
const _: () = { fn needs<'any>() where cluster::event::LabEvent: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::LogEvent) { match *it { 
    cluster::event::LogEvent::Appended { node: ref f0, first: ref f1, last: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Index = f2; }
    cluster::event::LogEvent::Truncated { node: ref f0, removed: ref f1, reason: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const std::vec::Vec<cluster::view::EntryView> = f1; let _: *const cluster::event::TruncateReason = f2; }
    cluster::event::LogEvent::AppRejected { follower: ref f0, leader: ref f1, index: ref f2, leader_term: ref f3, follower_term: ref f4, hint: ref f5, hint_term: ref f6, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::Index = f2; let _: *const raft_core::Term = f3; let _: *const std::option::Option<raft_core::Term> = f4; let _: *const raft_core::Index = f5; let _: *const raft_core::Term = f6; }
    cluster::event::LogEvent::RejectHandled { leader: ref f0, follower: ref f1, rejected: ref f2, hint: ref f3, hint_term: ref f4, search: ref f5, state: ref f6, next_before: ref f7, next_after: ref f8, strategy: ref f9, rejections: ref f10, stale: ref f11, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::Index = f2; let _: *const raft_core::Index = f3; let _: *const raft_core::Term = f4; let _: *const raft_core::Index = f5; let _: *const raft_core::ProgressState = f6; let _: *const raft_core::Index = f7; let _: *const raft_core::Index = f8; let _: *const raft_core::ProbeStrategy = f9; let _: *const u64 = f10; let _: *const bool = f11; }
    cluster::event::LogEvent::Resumed { leader: ref f0, follower: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    cluster::event::LogEvent::ProgressChanged { leader: ref f0, follower: ref f1, before: ref f2, after: ref f3, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const cluster::view::ProgressView = f2; let _: *const cluster::view::ProgressView = f3; }
    cluster::event::LogEvent::Committed { node: ref f0, from: ref f1, to: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Index = f2; }
    cluster::event::LogEvent::Applied { node: ref f0, index: ref f1, text: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const cluster::view::EntryText = f2; }
    cluster::event::LogEvent::ConfChangeProposed { node: ref f0, change: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::ConfChangeV2 = f1; }
    cluster::event::LogEvent::ConfChangeDropped { node: ref f0, change: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::ConfChangeV2 = f1; }
    cluster::event::LogEvent::ConfChanged { node: ref f0, index: ref f1, config: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::ConfState = f2; }
    cluster::event::LogEvent::SnapshotTaken { node: ref f0, index: ref f1, term: ref f2, bytes: ref f3, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Term = f2; let _: *const usize = f3; }
    cluster::event::LogEvent::SnapshotInstalled { node: ref f0, index: ref f1, term: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Term = f2; }
    cluster::event::LogEvent::Compacted { node: ref f0, first: ref f1, last: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Index = f2; } } } };
const _: () = { fn needs<'any>() where cluster::event::LogEvent: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::LossReason) { match *it { 
    cluster::event::LossReason::Cut => {}
    cluster::event::LossReason::Down => {}
    cluster::event::LossReason::Dropped => {}
    cluster::event::LossReason::QueueFull => {}
    cluster::event::LossReason::Chance => {}
    cluster::event::LossReason::Unrecorded => {} } } };
const _: () = { fn needs<'any>() where cluster::event::LossReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::MachineEvent) { match *it { 
    cluster::event::MachineEvent::Panicked { node: ref f0, reason: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const std::sync::Arc<str> = f1; }
    cluster::event::MachineEvent::Crashed { node: ref f0, was: ref f1, outbox_lost: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const cluster::event::StateAtCrash = f1; let _: *const usize = f2; }
    cluster::event::MachineEvent::Restarted { node: ref f0, term: ref f1, commit: ref f2, last: ref f3, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::Index = f2; let _: *const raft_core::Index = f3; }
    cluster::event::MachineEvent::TornTailCut { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::event::MachineEvent::CrashArmed { node: ref f0, stage: ref f1, on: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const cluster::view::HostStage = f1; let _: *const bool = f2; }
    cluster::event::MachineEvent::ProcessPaused { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::event::MachineEvent::ProcessResumed { node: ref f0, waiting: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const usize = f1; }
    cluster::event::MachineEvent::DiskLost { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::event::MachineEvent::DiskStalled { node: ref f0, on: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const bool = f1; }
    cluster::event::MachineEvent::NodeAdded { node: ref f0, } => { let _: *const raft_core::NodeId = f0; } } } };
const _: () = { fn needs<'any>() where cluster::event::MachineEvent: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::NetworkEvent) { match *it { 
    cluster::event::NetworkEvent::Sent { message: ref f0, } => { let _: *const cluster::view::MessageView = f0; }
    cluster::event::NetworkEvent::Delivered { message: ref f0, } => { let _: *const cluster::view::MessageView = f0; }
    cluster::event::NetworkEvent::Lost { message: ref f0, reason: ref f1, } => { let _: *const cluster::view::MessageView = f0; let _: *const cluster::event::LossReason = f1; }
    cluster::event::NetworkEvent::Queued { message: ref f0, } => { let _: *const cluster::view::MessageView = f0; }
    cluster::event::NetworkEvent::Held { message: ref f0, } => { let _: *const cluster::view::MessageView = f0; }
    cluster::event::NetworkEvent::Released { message: ref f0, } => { let _: *const cluster::view::MessageView = f0; }
    cluster::event::NetworkEvent::Delayed { message: ref f0, ms: ref f1, } => { let _: *const cluster::view::MessageView = f0; let _: *const u64 = f1; }
    cluster::event::NetworkEvent::Duplicated { message: ref f0, of: ref f1, chance: ref f2, } => { let _: *const cluster::view::MessageView = f0; let _: *const cluster::input::MessageId = f1; let _: *const bool = f2; }
    cluster::event::NetworkEvent::LinkCut { from: ref f0, to: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    cluster::event::NetworkEvent::LinkRestored { from: ref f0, to: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    cluster::event::NetworkEvent::LinkHeld { from: ref f0, to: ref f1, on: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const bool = f2; }
    cluster::event::NetworkEvent::LinkSet { link: ref f0, settings: ref f1, } => { let _: *const std::option::Option<(raft_core::NodeId, raft_core::NodeId,)> = f0; let _: *const cluster::input::LinkSettings = f1; }
    cluster::event::NetworkEvent::Partitioned { groups: ref f0, } => { let _: *const std::vec::Vec<std::vec::Vec<raft_core::NodeId>> = f0; }
    cluster::event::NetworkEvent::Isolated { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::event::NetworkEvent::Healed => {} } } };
const _: () = { fn needs<'any>() where cluster::event::NetworkEvent: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::NodeEvent) { match *it { 
    cluster::event::NodeEvent::Ticked { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::event::NodeEvent::Raft { node: ref f0, event: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::RaftEvent = f1; }
    cluster::event::NodeEvent::Proposed { node: ref f0, data: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const std::sync::Arc<str> = f1; }
    cluster::event::NodeEvent::ProposalDropped { node: ref f0, data: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const std::sync::Arc<str> = f1; }
    cluster::event::NodeEvent::RoleChanged { node: ref f0, term: ref f1, from: ref f2, to: ref f3, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::StateType = f2; let _: *const raft_core::StateType = f3; }
    cluster::event::NodeEvent::TermChanged { node: ref f0, from: ref f1, to: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::Term = f2; }
    cluster::event::NodeEvent::VoteCast { node: ref f0, term: ref f1, candidate: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::NodeId = f2; }
    cluster::event::NodeEvent::StageDone { node: ref f0, stage: ref f1, work: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const cluster::view::HostStage = f1; let _: *const cluster::event::StageWork = f2; }
    cluster::event::NodeEvent::TransferAsked { node: ref f0, to: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    cluster::event::NodeEvent::ForgetAsked { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::event::NodeEvent::UnreachableReported { node: ref f0, peer: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    cluster::event::NodeEvent::SnapshotReported { node: ref f0, peer: ref f1, arrived: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const bool = f2; } } } };
const _: () = { fn needs<'any>() where cluster::event::NodeEvent: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::RetryReason) { match *it { 
    cluster::event::RetryReason::Dropped => {}
    cluster::event::RetryReason::TimedOut => {}
    cluster::event::RetryReason::Crashed => {} } } };
const _: () = { fn needs<'any>() where cluster::event::RetryReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::SettingEffect) { match *it { 
    cluster::event::SettingEffect::Now => {}
    cluster::event::SettingEffect::NextTerm => {}
    cluster::event::SettingEffect::NextStart => {} } } };
const _: () = { fn needs<'any>() where cluster::event::SettingEffect: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::StageWork) { match *it { cluster::event::StageWork { entries: ref f0, hard_state: ref f1, messages: ref f2, snapshot: ref f3, heartbeats_only: ref f4, } => { let _: *const std::option::Option<(raft_core::Index, raft_core::Index,)> = f0; let _: *const bool = f1; let _: *const usize = f2; let _: *const std::option::Option<raft_core::Index> = f3; let _: *const bool = f4; } } } };
const _: () = { fn needs<'any>() where cluster::event::StageWork: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::StateAtCrash) { match *it { cluster::event::StateAtCrash { role: ref f0, term: ref f1, vote: ref f2, commit: ref f3, } => { let _: *const raft_core::StateType = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::NodeId = f2; let _: *const raft_core::Index = f3; } } } };
const _: () = { fn needs<'any>() where cluster::event::StateAtCrash: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::TruncateReason) { match *it { 
    cluster::event::TruncateReason::Conflict { leader: ref f0, index: ref f1, old_term: ref f2, new_term: ref f3, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Term = f2; let _: *const raft_core::Term = f3; }
    cluster::event::TruncateReason::Crash => {}
    cluster::event::TruncateReason::Snapshot { index: ref f0, term: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Term = f1; }
    cluster::event::TruncateReason::DiskLost => {}
    cluster::event::TruncateReason::Unrecorded => {} } } };
const _: () = { fn needs<'any>() where cluster::event::TruncateReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::UnknownReason) { match *it { 
    cluster::event::UnknownReason::TimedOut => {}
    cluster::event::UnknownReason::Crashed => {} } } };
const _: () = { fn needs<'any>() where cluster::event::UnknownReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::event::Violation) { match *it { cluster::event::Violation { invariant: ref f0, section: ref f1, evidence: ref f2, } => { let _: *const &'static str = f0; let _: *const &'static str = f1; let _: *const std::string::String = f2; } } } };
const _: () = { fn needs<'any>() where cluster::event::Violation: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: *mut cluster::event::Was) -> *mut cluster::event::StateAtCrash { it } };
use cluster::function_names as _;
const _: raft_core::calls::name::Name = cluster::function_names::Lookup;
const _: raft_core::calls::name::Name = cluster::function_names::Process;
const _: raft_core::calls::name::Name = cluster::function_names::RestartNode;
const _: raft_core::calls::name::Name = cluster::function_names::ServeHTTP;
const _: raft_core::calls::name::Name = cluster::function_names::compact_to;
const _: raft_core::calls::name::Name = cluster::function_names::entriesToApply;
use cluster::function_names::kvstore as _;
const _: raft_core::calls::name::Name = cluster::function_names::kvstore::Propose;
const _: raft_core::calls::name::Name = cluster::function_names::loadSnapshot;
const _: raft_core::calls::name::Name = cluster::function_names::maybeTriggerSnapshot;
use cluster::function_names::node as _;
const _: raft_core::calls::name::Name = cluster::function_names::node::Propose;
const _: raft_core::calls::name::Name = cluster::function_names::node::Step;
const _: raft_core::calls::name::Name = cluster::function_names::node::run;
const _: raft_core::calls::name::Name = cluster::function_names::processMessages;
const _: raft_core::calls::name::Name = cluster::function_names::publishEntries;
const _: raft_core::calls::name::Name = cluster::function_names::publishSnapshot;
use cluster::function_names::raftStorage as _;
const _: raft_core::calls::name::Name = cluster::function_names::raftStorage::Append;
const _: raft_core::calls::name::Name = cluster::function_names::raftStorage::ApplySnapshot;
const _: raft_core::calls::name::Name = cluster::function_names::raftStorage::Compact;
const _: raft_core::calls::name::Name = cluster::function_names::raftStorage::CreateSnapshot;
const _: raft_core::calls::name::Name = cluster::function_names::raftStorage::SetHardState;
const _: raft_core::calls::name::Name = cluster::function_names::readCommits;
const _: raft_core::calls::name::Name = cluster::function_names::replayWAL;
const _: raft_core::calls::name::Name = cluster::function_names::saveSnap;
const _: raft_core::calls::name::Name = cluster::function_names::serveChannels;
const _: raft_core::calls::name::Name = cluster::function_names::snapshot_now;
use cluster::function_names::snapshotter as _;
const _: raft_core::calls::name::Name = cluster::function_names::snapshotter::SaveSnap;
const _: raft_core::calls::name::Name = cluster::function_names::startRaft;
const _: raft_core::calls::name::Name = cluster::function_names::stepWait;
const _: raft_core::calls::name::Name = cluster::function_names::stepWithWaitOption;
use cluster::function_names::transport as _;
const _: raft_core::calls::name::Name = cluster::function_names::transport::Send;
use cluster::function_names::wal as _;
const _: raft_core::calls::name::Name = cluster::function_names::wal::ReadAll;
const _: raft_core::calls::name::Name = cluster::function_names::wal::Save;
const _: raft_core::calls::name::Name = cluster::function_names::wal::SaveSnapshot;
const _: raft_core::calls::name::Name = cluster::function_names::wal::sync;
use cluster::gather as _;
use cluster::input as _;
const _: usize = cluster::input::ACTION_LIMIT;
const _: () = { fn f(it: &cluster::input::Input) { match *it { 
    cluster::input::Input::Next => {}
    cluster::input::Input::Node(ref f0, ref f1, ) => { let _: *const raft_core::NodeId = f0; let _: *const cluster::input::NodeInput = f1; }
    cluster::input::Input::Message(ref f0, ref f1, ) => { let _: *const cluster::input::MessageId = f0; let _: *const cluster::input::MessageInput = f1; }
    cluster::input::Input::Network(ref f0, ) => { let _: *const cluster::input::NetworkInput = f0; }
    cluster::input::Input::AddNode => {}
    cluster::input::Input::Set(ref f0, ) => { let _: *const cluster::input::Setting = f0; }
    cluster::input::Input::SetClock { on: ref f0, } => { let _: *const bool = f0; } } } };
const _: () = { fn needs<'any>() where cluster::input::Input: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this cluster::input::Input) -> std::option::Option<(u64, std::option::Option<raft_core::NodeId>,)> { <cluster::input::Input>::as_load(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::input::Input) -> bool { <cluster::input::Input>::is_passing_time(a0) } };
const _: () = { fn f(a0: u64, a1: std::option::Option<raft_core::NodeId>) -> cluster::input::Input { <cluster::input::Input>::load(a0, a1) } };
const _: () = { fn f(a0: u64) -> cluster::input::Input { <cluster::input::Input>::wait(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::input::Input) -> std::option::Option<u64> { <cluster::input::Input>::wait_ms(a0) } };
const _: () = { fn f(it: &cluster::input::InputError) { match *it { 
    cluster::input::InputError::UnknownNode { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::input::InputError::NodeDown { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::input::InputError::NodeUp { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::input::InputError::UnknownMessage { message: ref f0, } => { let _: *const cluster::input::MessageId = f0; }
    cluster::input::InputError::NothingToDo { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::input::InputError::EmptyProposal => {}
    cluster::input::InputError::ProposalTooLong { bytes: ref f0, limit: ref f1, } => { let _: *const usize = f0; let _: *const usize = f1; }
    cluster::input::InputError::NothingScheduled => {}
    cluster::input::InputError::RunIsFull { limit: ref f0, } => { let _: *const usize = f0; }
    cluster::input::InputError::ScriptRuns => {}
    cluster::input::InputError::TraceIsOver => {}
    cluster::input::InputError::NotYet => {}
    cluster::input::InputError::NothingToSet => {}
    cluster::input::InputError::NoSuchLink { from: ref f0, to: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    cluster::input::InputError::NodePaused { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::input::InputError::NotPaused { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::input::InputError::DiskStalled { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::input::InputError::NothingToSnapshot { node: ref f0, index: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; }
    cluster::input::InputError::TooManyNodes { limit: ref f0, } => { let _: *const usize = f0; }
    cluster::input::InputError::NoSuchMember { node: ref f0, limit: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const usize = f1; }
    cluster::input::InputError::BadSetting(ref f0, ) => { let _: *const cluster::ClusterError = f0; }
    cluster::input::InputError::MessageHeld { message: ref f0, } => { let _: *const cluster::input::MessageId = f0; }
    cluster::input::InputError::MessageNotHeld { message: ref f0, } => { let _: *const cluster::input::MessageId = f0; }
    cluster::input::InputError::ClockOff => {}
    cluster::input::InputError::EmptyGroup => {}
    cluster::input::InputError::NodeInTwoGroups { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::input::InputError::OutOfRange { name: ref f0, value: ref f1, allowed: ref f2, } => { let _: *const &'static str = f0; let _: *const u64 = f1; let _: *const (u64, u64,) = f2; }
    cluster::input::InputError::NoRange { name: ref f0, range: ref f1, allowed: ref f2, } => { let _: *const &'static str = f0; let _: *const (u64, u64,) = f1; let _: *const (u64, u64,) = f2; }
    cluster::input::InputError::BadKey => {}
    cluster::input::InputError::NoLease => {} } } };
const _: () = { fn needs<'any>() where cluster::input::InputError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::input::LinkSettings) { match *it { cluster::input::LinkSettings { delay_ms: ref f0, loss: ref f1, duplication: ref f2, reorder: ref f3, } => { let _: *const std::option::Option<(u64, u64,)> = f0; let _: *const std::option::Option<u16> = f1; let _: *const std::option::Option<u16> = f2; let _: *const std::option::Option<bool> = f3; } } } };
const _: () = { fn needs<'any>() where cluster::input::LinkSettings: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: u64 = cluster::input::MAX_LOAD_RATE;
const _: () = { fn f(it: &cluster::input::MessageId) { match *it { cluster::input::MessageId(ref f0, ) => { let _: *const u64 = f0; } } } };
const _: () = { fn needs<'any>() where cluster::input::MessageId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this cluster::input::MessageId) -> bool { <cluster::input::MessageId>::is_none(a0) } };
const _: () = { fn f(it: &cluster::input::MessageInput) { match *it { 
    cluster::input::MessageInput::Deliver => {}
    cluster::input::MessageInput::Drop => {}
    cluster::input::MessageInput::Hold => {}
    cluster::input::MessageInput::Release => {}
    cluster::input::MessageInput::Duplicate => {}
    cluster::input::MessageInput::Delay { ms: ref f0, } => { let _: *const u64 = f0; } } } };
const _: () = { fn needs<'any>() where cluster::input::MessageInput: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::input::NetworkInput) { match *it { 
    cluster::input::NetworkInput::Cut { from: ref f0, to: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    cluster::input::NetworkInput::Uncut { from: ref f0, to: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    cluster::input::NetworkInput::Isolate { node: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::input::NetworkInput::Partition { groups: ref f0, } => { let _: *const std::vec::Vec<std::vec::Vec<raft_core::NodeId>> = f0; }
    cluster::input::NetworkInput::HoldLink { from: ref f0, to: ref f1, on: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const bool = f2; }
    cluster::input::NetworkInput::Heal => {} } } };
const _: () = { fn needs<'any>() where cluster::input::NetworkInput: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::input::NodeInput) { match *it { 
    cluster::input::NodeInput::Tick => {}
    cluster::input::NodeInput::Stage => {}
    cluster::input::NodeInput::ThreadStage { thread: ref f0, } => { let _: *const cluster::view::HostThread = f0; }
    cluster::input::NodeInput::Campaign => {}
    cluster::input::NodeInput::Propose { data: ref f0, } => { let _: *const std::sync::Arc<str> = f0; }
    cluster::input::NodeInput::ProposeConfChange { change: ref f0, } => { let _: *const raft_core::ConfChangeV2 = f0; }
    cluster::input::NodeInput::Ask { request: ref f0, } => { let _: *const cluster::input::Request = f0; }
    cluster::input::NodeInput::Crash => {}
    cluster::input::NodeInput::CrashAfter { stage: ref f0, } => { let _: *const cluster::view::HostStage = f0; }
    cluster::input::NodeInput::Restart => {}
    cluster::input::NodeInput::Pause => {}
    cluster::input::NodeInput::Resume => {}
    cluster::input::NodeInput::LoseDisk => {}
    cluster::input::NodeInput::StallDisk { on: ref f0, } => { let _: *const bool = f0; }
    cluster::input::NodeInput::TransferLeader { to: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::input::NodeInput::ForgetLeader => {}
    cluster::input::NodeInput::ReportUnreachable { peer: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    cluster::input::NodeInput::TakeSnapshot => {} } } };
const _: () = { fn needs<'any>() where cluster::input::NodeInput: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: usize = cluster::input::PROPOSAL_LIMIT;
const _: () = { fn f(it: &cluster::input::ReadMode) { match *it { 
    cluster::input::ReadMode::Index => {}
    cluster::input::ReadMode::Lease => {}
    cluster::input::ReadMode::Local => {} } } };
const _: () = { fn needs<'any>() where cluster::input::ReadMode: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use cluster::input::Refusal as _;
const _: () = { fn f(it: &cluster::input::Request) { match *it { 
    cluster::input::Request::Put { key: ref f0, value: ref f1, } => { let _: *const std::sync::Arc<str> = f0; let _: *const std::sync::Arc<str> = f1; }
    cluster::input::Request::Delete { key: ref f0, } => { let _: *const std::sync::Arc<str> = f0; }
    cluster::input::Request::Cas { key: ref f0, expected: ref f1, value: ref f2, } => { let _: *const std::sync::Arc<str> = f0; let _: *const std::option::Option<std::sync::Arc<str>> = f1; let _: *const std::sync::Arc<str> = f2; }
    cluster::input::Request::Get { key: ref f0, mode: ref f1, } => { let _: *const std::sync::Arc<str> = f0; let _: *const cluster::input::ReadMode = f1; } } } };
const _: () = { fn needs<'any>() where cluster::input::Request: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this cluster::input::Request) -> std::result::Result<(), cluster::input::InputError> { <cluster::input::Request>::check(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::input::Request) -> std::option::Option<cluster::kv::Command> { <cluster::input::Request>::command(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::input::Request) -> &'this std::sync::Arc<str> { <cluster::input::Request>::key(a0) } };
const _: () = { fn f(it: &cluster::input::RequestId) { match *it { cluster::input::RequestId(ref f0, ) => { let _: *const u64 = f0; } } } };
const _: () = { fn needs<'any>() where cluster::input::RequestId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: cluster::input::RequestId) -> bool { <cluster::input::RequestId>::is_steady_write(a0) } };
const _: () = { fn f(a0: &raft_core::Entry) -> std::option::Option<cluster::input::RequestId> { <cluster::input::RequestId>::of_write(a0) } };
const _: () = { fn f(it: &cluster::input::Setting) { match *it { 
    cluster::input::Setting::Probe(ref f0, ) => { let _: *const raft_core::ProbeStrategy = f0; }
    cluster::input::Setting::PreVote(ref f0, ) => { let _: *const bool = f0; }
    cluster::input::Setting::CheckQuorum(ref f0, ) => { let _: *const bool = f0; }
    cluster::input::Setting::LeaseReads(ref f0, ) => { let _: *const bool = f0; }
    cluster::input::Setting::AsyncWrites(ref f0, ) => { let _: *const bool = f0; }
    cluster::input::Setting::MaxInflightMsgs(ref f0, ) => { let _: *const usize = f0; }
    cluster::input::Setting::MaxSizePerMsg(ref f0, ) => { let _: *const u64 = f0; }
    cluster::input::Setting::Snapshots { every: ref f0, keep: ref f1, } => { let _: *const u64 = f0; let _: *const u64 = f1; }
    cluster::input::Setting::Fsync { node: ref f0, ms: ref f1, } => { let _: *const std::option::Option<raft_core::NodeId> = f0; let _: *const (u64, u64,) = f1; }
    cluster::input::Setting::Tick { node: ref f0, ms: ref f1, } => { let _: *const std::option::Option<raft_core::NodeId> = f0; let _: *const u64 = f1; }
    cluster::input::Setting::Supervisor(ref f0, ) => { let _: *const u64 = f0; }
    cluster::input::Setting::Client { timeout_ms: ref f0, retries: ref f1, } => { let _: *const u64 = f0; let _: *const u32 = f1; }
    cluster::input::Setting::Rule { rule: ref f0, on: ref f1, } => { let _: *const cluster::rule::Rule = f0; let _: *const bool = f1; }
    cluster::input::Setting::Link { link: ref f0, settings: ref f1, } => { let _: *const std::option::Option<(raft_core::NodeId, raft_core::NodeId,)> = f0; let _: *const cluster::input::LinkSettings = f1; } } } };
const _: () = { fn needs<'any>() where cluster::input::Setting: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<Item, Key>(a0: &mut [Item], a1: (impl std::ops::Fn(&Item) -> Key)) where Key: std::cmp::Ord { cluster::insertion_sort_by_key::<Item, Key>(a0, a1) } };
use cluster::invariants as _;
const _: () = { fn f<'a>(it: &cluster::invariants::Check<'a>) { match *it { cluster::invariants::Check { scene: ref f0, delta: ref f1, before: ref f2, now: ref f3, ledger: ref f4, lost_disks: ref f5, } => { let _: *const &'a (dyn cluster::invariants::ClusterState) = f0; let _: *const &'a cluster::invariants::Delta<'a> = f1; let _: *const std::option::Option<cluster::invariants::NodeState> = f2; let _: *const cluster::invariants::NodeState = f3; let _: *const &'a cluster::invariants::Ledger = f4; let _: *const &'a std::collections::BTreeSet<raft_core::NodeId> = f5; } } } };
const _: () = { fn needs<'a, 'any>() where cluster::invariants::Check<'a>: std::marker::Unpin {} fn f<'a, 'any>() { needs() } };
const _: () = { fn f(it: &cluster::invariants::Checker) { match *it { cluster::invariants::Checker { .. } => { } } } };
const _: () = { fn needs<'any>() where cluster::invariants::Checker: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut cluster::invariants::Checker, a1: &(dyn cluster::invariants::ClusterState), a2: &cluster::invariants::Delta<'_>) -> std::vec::Vec<cluster::event::Violation> { <cluster::invariants::Checker>::check(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::invariants::Checker, a1: &(dyn cluster::invariants::ClusterState), a2: raft_core::NodeId) { <cluster::invariants::Checker>::follow(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this cluster::invariants::Checker) -> &'this cluster::invariants::Ledger { <cluster::invariants::Checker>::ledger(a0) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::invariants::Checker, a1: raft_core::NodeId) { <cluster::invariants::Checker>::lost_disk(a0, a1) } };
const _: () = { fn f(a0: &(dyn cluster::invariants::ClusterState)) -> cluster::invariants::Checker { <cluster::invariants::Checker>::new(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::invariants::Checker) -> (impl std::iter::Iterator<Item = raft_core::NodeId> + 'this) { <cluster::invariants::Checker>::nodes_without_disk(a0) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::invariants::Checker, a1: raft_core::NodeId) { <cluster::invariants::Checker>::record_lost_disk(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::invariants::Checker, a1: &(dyn cluster::invariants::ClusterState), a2: raft_core::NodeId) { <cluster::invariants::Checker>::record_state(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::invariants::Checker, a1: raft_core::Index) { <cluster::invariants::Checker>::start_after(a0, a1) } };
const _: () = { struct Own<T>(T); impl<This> cluster::invariants::ClusterState for Own<This> where Self:  {
    fn node_count(self: &Self) -> u64 { loop {} }
    fn state(self: &Self, _: raft_core::NodeId) -> cluster::invariants::NodeState { loop {} }
    fn entry(self: &Self, _: raft_core::NodeId, _: raft_core::Index) -> std::option::Option<(raft_core::Term, &raft_core::Payload,)> { loop {} }
    fn stores(self: &Self, _: raft_core::NodeId, _: raft_core::Index, _: raft_core::Term) -> bool { loop {} }
    fn voters(self: &Self, _: raft_core::NodeId) -> cluster::invariants::Voters { loop {} }
    fn visit_progress(self: &Self, _: raft_core::NodeId, _: &mut (dyn std::ops::FnMut(raft_core::NodeId, raft_core::Index, raft_core::Index))) { loop {} } } fn f<This>(_: &dyn cluster::invariants::ClusterState) {} };
const _: () = { fn f<'this, This>(a0: &'this This) -> u64 where This: cluster::invariants::ClusterState { <This as cluster::invariants::ClusterState>::node_count(a0) } };
const _: () = { fn f<'this, This>(a0: &'this This, a1: raft_core::NodeId) -> cluster::invariants::NodeState where This: cluster::invariants::ClusterState { <This as cluster::invariants::ClusterState>::state(a0, a1) } };
const _: () = { fn f<'this, This>(a0: &'this This, a1: raft_core::NodeId) -> raft_core::Term where This: cluster::invariants::ClusterState { <This as cluster::invariants::ClusterState>::term(a0, a1) } };
const _: () = { fn f<'this, This>(a0: &'this This, a1: raft_core::NodeId) -> raft_core::Index where This: cluster::invariants::ClusterState { <This as cluster::invariants::ClusterState>::first(a0, a1) } };
const _: () = { fn f<'this, This>(a0: &'this This, a1: raft_core::NodeId) -> raft_core::Index where This: cluster::invariants::ClusterState { <This as cluster::invariants::ClusterState>::last(a0, a1) } };
const _: () = { fn f<'this, This>(a0: &'this This, a1: raft_core::NodeId, a2: raft_core::Index) -> std::option::Option<(raft_core::Term, &'this raft_core::Payload,)> where This: cluster::invariants::ClusterState { <This as cluster::invariants::ClusterState>::entry(a0, a1, a2) } };
const _: () = { fn f<'this, This>(a0: &'this This, a1: raft_core::NodeId, a2: raft_core::Index) -> std::option::Option<raft_core::EntryType> where This: cluster::invariants::ClusterState { <This as cluster::invariants::ClusterState>::entry_type(a0, a1, a2) } };
const _: () = { fn f<'this, This>(a0: &'this This, a1: raft_core::NodeId, a2: raft_core::Index, a3: raft_core::Term) -> bool where This: cluster::invariants::ClusterState { <This as cluster::invariants::ClusterState>::stores(a0, a1, a2, a3) } };
const _: () = { fn f<'this, This>(a0: &'this This, a1: raft_core::NodeId) -> cluster::invariants::Voters where This: cluster::invariants::ClusterState { <This as cluster::invariants::ClusterState>::voters(a0, a1) } };
const _: () = { fn f<'this, This>(a0: &'this This, a1: raft_core::NodeId, a2: &mut (dyn std::ops::FnMut(raft_core::NodeId, raft_core::Index, raft_core::Index))) where This: cluster::invariants::ClusterState { <This as cluster::invariants::ClusterState>::visit_progress(a0, a1, a2) } };
const _: () = { fn f(it: &cluster::invariants::CommittedEntry) { match *it { cluster::invariants::CommittedEntry { term: ref f0, data: ref f1, committed_in: ref f2, } => { let _: *const raft_core::Term = f0; let _: *const raft_core::Payload = f1; let _: *const raft_core::Term = f2; } } } };
const _: () = { fn needs<'any>() where cluster::invariants::CommittedEntry: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'a>(it: &cluster::invariants::Delta<'a>) { match *it { cluster::invariants::Delta { node: ref f0, appended: ref f1, applied: ref f2, installed: ref f3, progress_changed: ref f4, unexplained: ref f5, } => { let _: *const raft_core::NodeId = f0; let _: *const std::option::Option<(raft_core::Index, raft_core::Index,)> = f1; let _: *const &'a [raft_core::Entry] = f2; let _: *const std::option::Option<(raft_core::Index, raft_core::Term,)> = f3; let _: *const bool = f4; let _: *const &'a [std::string::String] = f5; } } } };
const _: () = { fn needs<'a, 'any>() where cluster::invariants::Delta<'a>: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'a, 'any>() { needs() } };
const _: () = { fn f(it: &cluster::invariants::Invariant) { match *it { cluster::invariants::Invariant { name: ref f0, section: ref f1, claim: ref f2, check: ref f3, } => { let _: *const &'static str = f0; let _: *const &'static str = f1; let _: *const &'static str = f2; let _: *const fn(&cluster::invariants::Check<'_>, &mut (dyn std::ops::FnMut(std::string::String))) = f3; } } } };
const _: () = { fn needs<'any>() where cluster::invariants::Invariant: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::invariants::Ledger) { match *it { cluster::invariants::Ledger { .. } => { } } } };
const _: () = { fn needs<'any>() where cluster::invariants::Ledger: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this cluster::invariants::Ledger, a1: raft_core::Index) -> std::option::Option<&'this cluster::invariants::CommittedEntry> { <cluster::invariants::Ledger>::chosen(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::invariants::Ledger) -> raft_core::Index { <cluster::invariants::Ledger>::committed(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::invariants::Ledger, a1: raft_core::Term) -> raft_core::Index { <cluster::invariants::Ledger>::committed_before(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::invariants::Ledger, a1: raft_core::Index) -> std::option::Option<&'this cluster::invariants::CommittedEntry> { <cluster::invariants::Ledger>::committed_entry(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::invariants::Ledger, a1: raft_core::Term) -> std::option::Option<raft_core::NodeId> { <cluster::invariants::Ledger>::leader_of(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::invariants::Ledger, a1: raft_core::Index) -> std::option::Option<raft_core::Entry> { <cluster::invariants::Ledger>::log_entry(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::invariants::Ledger) -> &'this cluster::invariants::Voters { <cluster::invariants::Ledger>::voters(a0) } };
const _: () = { fn f(it: &cluster::invariants::NodeState) { match *it { cluster::invariants::NodeState { up: ref f0, role: ref f1, term: ref f2, first: ref f3, last: ref f4, last_term: ref f5, committed: ref f6, applied: ref f7, stored: ref f8, } => { let _: *const bool = f0; let _: *const raft_core::StateType = f1; let _: *const raft_core::Term = f2; let _: *const raft_core::Index = f3; let _: *const raft_core::Index = f4; let _: *const raft_core::Term = f5; let _: *const raft_core::Index = f6; let _: *const raft_core::Index = f7; let _: *const (raft_core::Index, raft_core::Term,) = f8; } } } };
const _: () = { fn needs<'any>() where cluster::invariants::NodeState: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use cluster::invariants::Scene as _;
const _: [cluster::invariants::Invariant; 11] = cluster::invariants::TABLE;
const _: () = { fn f(it: *mut cluster::invariants::Voters) -> *mut (std::vec::Vec<raft_core::NodeId>, std::vec::Vec<raft_core::NodeId>,) { it } };
const _: () = { fn f(a0: &mut std::vec::Vec<cluster::event::Violation>, a1: std::vec::Vec<cluster::event::Violation>) -> std::vec::Vec<cluster::event::Violation> { cluster::invariants::add_new_violations(a0, a1) } };
const _: () = { fn f(a0: &mut std::vec::Vec<cluster::event::Violation>, a1: std::vec::Vec<cluster::event::Violation>) -> std::vec::Vec<cluster::event::Violation> { cluster::invariants::keep_new(a0, a1) } };
use cluster::kv as _;
const _: () = { fn f(it: &cluster::kv::Command) { match *it { 
    cluster::kv::Command::Put { key: ref f0, value: ref f1, } => { let _: *const std::sync::Arc<str> = f0; let _: *const std::sync::Arc<str> = f1; }
    cluster::kv::Command::Delete { key: ref f0, } => { let _: *const std::sync::Arc<str> = f0; }
    cluster::kv::Command::Cas { key: ref f0, expected: ref f1, value: ref f2, } => { let _: *const std::sync::Arc<str> = f0; let _: *const std::option::Option<std::sync::Arc<str>> = f1; let _: *const std::sync::Arc<str> = f2; } } } };
const _: () = { fn needs<'any>() where cluster::kv::Command: raft_core::calls::ToValue + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &[u8]) -> std::option::Option<(cluster::kv::Tag, cluster::kv::Command,)> { <cluster::kv::Command>::decode(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::kv::Command, a1: cluster::kv::Tag) -> std::vec::Vec<u8> { <cluster::kv::Command>::encode(a0, a1) } };
const _: () = { fn f(a0: &[u8]) -> bool { <cluster::kv::Command>::is_tagged(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::kv::Command) -> &'this std::sync::Arc<str> { <cluster::kv::Command>::key(a0) } };
const _: () = { fn f(it: &cluster::kv::Kv) { match *it { cluster::kv::Kv { .. } => { } } } };
const _: () = { fn needs<'any>() where cluster::kv::Kv: raft_core::calls::ToValue + std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: raft_core::Index) -> cluster::kv::Kv { <cluster::kv::Kv>::after(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::kv::Kv, a1: cluster::kv::Tag) -> std::option::Option<&'this (raft_core::Index, cluster::kv::Reply,)> { <cluster::kv::Kv>::answer(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::kv::Kv) -> raft_core::Index { <cluster::kv::Kv>::applied(a0) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::kv::Kv, a1: &raft_core::Entry) { <cluster::kv::Kv>::apply(a0, a1) } };
const _: () = { fn f(a0: &[u8]) -> std::option::Option<cluster::kv::Kv> { <cluster::kv::Kv>::decode(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::kv::Kv) -> std::vec::Vec<u8> { <cluster::kv::Kv>::encode(a0) } };
const _: () = { fn f(a0: &[u8]) -> std::option::Option<cluster::kv::Kv> { <cluster::kv::Kv>::from_image(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::kv::Kv, a1: &[u8]) -> std::option::Option<&'this [u8]> { <cluster::kv::Kv>::get(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::kv::Kv) -> std::vec::Vec<u8> { <cluster::kv::Kv>::image(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::kv::Kv) -> std::vec::Vec<(std::sync::Arc<str>, std::sync::Arc<str>,)> { <cluster::kv::Kv>::pairs(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::kv::Kv, a1: cluster::kv::Tag) -> std::option::Option<&'this (raft_core::Index, cluster::kv::Reply,)> { <cluster::kv::Kv>::reply(a0, a1) } };
const _: () = { fn f(a0: raft_core::Index) -> cluster::kv::Kv { <cluster::kv::Kv>::starting_after(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::kv::Kv, a1: &str) -> std::option::Option<std::sync::Arc<str>> { <cluster::kv::Kv>::text(a0, a1) } };
const _: () = { fn f(it: &cluster::kv::Reply) { match *it { 
    cluster::kv::Reply::Put => {}
    cluster::kv::Reply::Deleted { existed: ref f0, } => { let _: *const bool = f0; }
    cluster::kv::Reply::Swapped { swapped: ref f0, } => { let _: *const bool = f0; }
    cluster::kv::Reply::Value(ref f0, ) => { let _: *const std::option::Option<std::sync::Arc<str>> = f0; } } } };
const _: () = { fn needs<'any>() where cluster::kv::Reply: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::kv::Tag) { match *it { cluster::kv::Tag { client: ref f0, sequence: ref f1, } => { let _: *const u64 = f0; let _: *const u64 = f1; } } } };
const _: () = { fn needs<'any>() where cluster::kv::Tag: raft_core::calls::ToValue + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: u64 = cluster::kv::WINDOW;
use cluster::log_tail as _;
const _: () = { fn f(it: &cluster::log_tail::LogTail) { match *it { cluster::log_tail::LogTail { .. } => { } } } };
const _: () = { fn needs<'any>() where cluster::log_tail::LogTail: raft_core::calls::ToValue + std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: raft_core::EntryId) -> cluster::log_tail::LogTail { <cluster::log_tail::LogTail>::after(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::log_tail::LogTail) -> raft_core::EntryId { <cluster::log_tail::LogTail>::before(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::log_tail::LogTail, a1: raft_core::EntryId) -> cluster::log_tail::LogTail { <cluster::log_tail::LogTail>::behind(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::log_tail::LogTail, a1: raft_core::Index) -> bool { <cluster::log_tail::LogTail>::compact(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::log_tail::LogTail, a1: raft_core::Index) { <cluster::log_tail::LogTail>::cut(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::log_tail::LogTail) -> raft_core::Index { <cluster::log_tail::LogTail>::first(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::log_tail::LogTail, a1: raft_core::Index) -> std::option::Option<&'this raft_core::Entry> { <cluster::log_tail::LogTail>::get(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::log_tail::LogTail) -> raft_core::Index { <cluster::log_tail::LogTail>::last(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::log_tail::LogTail) -> raft_core::EntryId { <cluster::log_tail::LogTail>::last_id(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::log_tail::LogTail) -> raft_core::EntryId { <cluster::log_tail::LogTail>::prev_id(a0) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::log_tail::LogTail, a1: &raft_core::Entry) { <cluster::log_tail::LogTail>::put(a0, a1) } };
const _: () = { fn f(a0: raft_core::EntryId) -> cluster::log_tail::LogTail { <cluster::log_tail::LogTail>::starting_after(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::log_tail::LogTail, a1: raft_core::EntryId) -> cluster::log_tail::LogTail { <cluster::log_tail::LogTail>::suffix_after(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this cluster::log_tail::LogTail, a1: raft_core::Index) -> std::option::Option<raft_core::Term> { <cluster::log_tail::LogTail>::term(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::log_tail::LogTail, a1: raft_core::Index) { <cluster::log_tail::LogTail>::truncate_after(a0, a1) } };
const _: () = { fn f<T>(a0: &mut imbl::Vector<T>, a1: usize) where T: std::clone::Clone { cluster::log_tail::truncate::<T>(a0, a1) } };
use cluster::observe as _;
const _: usize = cluster::observe::MAX_LISTED_ENTRIES;
const _: () = { fn f(it: &cluster::observe::Observer) { match *it { cluster::observe::Observer { .. } => { } } } };
const _: () = { fn needs<'any>() where cluster::observe::Observer: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this, S>(a0: &'this mut cluster::observe::Observer, a1: &raft_core::RawNode<S>, a2: std::vec::Vec<raft_core::RaftEvent>, a3: std::option::Option<raft_core::NodeId>, a4: (impl std::ops::Fn(&raft_core::Entry) -> cluster::view::Durability), a5: &mut std::vec::Vec<cluster::event::Event>) where S: raft_core::Storage { <cluster::observe::Observer>::after::<S>(a0, a1, a2, a3, a4, a5) } };
const _: () = { fn f<S>(a0: &raft_core::RawNode<S>) -> cluster::observe::Observer where S: raft_core::Storage { <cluster::observe::Observer>::new::<S>(a0) } };
const _: () = { fn f<'this, S>(a0: &'this mut cluster::observe::Observer, a1: &raft_core::RawNode<S>, a2: std::vec::Vec<raft_core::RaftEvent>, a3: std::option::Option<raft_core::NodeId>, a4: (impl std::ops::Fn(&raft_core::Entry) -> cluster::view::Durability), a5: &mut std::vec::Vec<cluster::event::Event>) where S: raft_core::Storage { <cluster::observe::Observer>::observe::<S>(a0, a1, a2, a3, a4, a5) } };
const _: () = { fn f<'this>(a0: &'this cluster::observe::Observer) -> &'this [cluster::view::ProgressView] { <cluster::observe::Observer>::progress(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::observe::Observer, a1: raft_core::NodeId) -> u64 { <cluster::observe::Observer>::rejections(a0, a1) } };
const _: () = { fn f(a0: &raft_core::Entry, a1: cluster::view::Durability) -> cluster::view::EntryView { cluster::observe::cell_view(a0, a1) } };
const _: () = { fn f<S>(a0: &raft_core::RawNode<S>, a1: std::ops::RangeInclusive<raft_core::Index>, a2: (impl std::ops::Fn(&raft_core::Entry) -> cluster::view::Durability)) -> std::vec::Vec<cluster::view::EntryView> where S: raft_core::Storage { cluster::observe::cells::<S>(a0, a1, a2) } };
const _: () = { fn f(a0: &raft_core::Entry) -> std::string::String { cluster::observe::entry_name(a0) } };
const _: () = { fn f(a0: &raft_core::Entry, a1: cluster::view::Durability) -> cluster::view::EntryView { cluster::observe::entry_view(a0, a1) } };
const _: () = { fn f<S>(a0: &raft_core::RawNode<S>, a1: std::ops::RangeInclusive<raft_core::Index>, a2: (impl std::ops::Fn(&raft_core::Entry) -> cluster::view::Durability)) -> std::vec::Vec<cluster::view::EntryView> where S: raft_core::Storage { cluster::observe::entry_views::<S>(a0, a1, a2) } };
const _: () = { fn f(a0: std::sync::Arc<str>) -> std::sync::Arc<str> { cluster::observe::escape_control_chars(a0) } };
const _: () = { fn f(a0: &raft_core::Message) -> std::option::Option<raft_core::NodeId> { cluster::observe::heartbeat_answer(a0) } };
const _: () = { fn f(a0: &raft_core::Message) -> std::option::Option<raft_core::NodeId> { cluster::observe::heartbeat_responder(a0) } };
const _: () = { fn f<S>(a0: &raft_core::RawNode<S>, a1: raft_core::HardState, a2: raft_core::EntryId) -> cluster::view::Internals where S: raft_core::Storage { cluster::observe::internals::<S>(a0, a1, a2) } };
const _: () = { fn f(a0: &[u8]) -> std::sync::Arc<str> { cluster::observe::lossy_text(a0) } };
const _: () = { fn f(a0: cluster::input::MessageId, a1: &raft_core::Message, a2: u64, a3: u64) -> cluster::view::MessageView { cluster::observe::message_view(a0, a1, a2, a3) } };
const _: () = { fn f<S>(a0: &raft_core::RawNode<S>, a1: &cluster::observe::Observer) -> cluster::view::NodeView where S: raft_core::Storage { cluster::observe::node_view::<S>(a0, a1) } };
const _: () = { fn f(a0: &raft_core::Payload) -> std::sync::Arc<str> { cluster::observe::payload_text(a0) } };
const _: () = { fn f<S>(a0: &raft_core::RawNode<S>) -> cluster::view::StorageView where S: raft_core::Storage { cluster::observe::storage_view::<S>(a0) } };
const _: () = { fn f(a0: &raft_core::Payload) -> std::sync::Arc<str> { cluster::observe::text_of(a0) } };
const _: () = { fn f(a0: &[u8]) -> std::sync::Arc<str> { cluster::observe::text_of_bytes(a0) } };
const _: () = { fn f(a0: std::sync::Arc<str>) -> std::sync::Arc<str> { cluster::observe::visible(a0) } };
use cluster::prng as _;
const _: () = { fn f(it: &cluster::prng::Prng) { match *it { cluster::prng::Prng { .. } => { } } } };
const _: () = { fn needs<'any>() where cluster::prng::Prng: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut cluster::prng::Prng, a1: u64) -> u64 { <cluster::prng::Prng>::below(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::prng::Prng, a1: (u64, u64,)) -> u64 { <cluster::prng::Prng>::between(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::prng::Prng) -> u64 { <cluster::prng::Prng>::draw(a0) } };
const _: () = { fn f(a0: u64) -> cluster::prng::Prng { <cluster::prng::Prng>::new(a0) } };
const _: () = { fn f(a0: u64, a1: u64) -> cluster::prng::Prng { <cluster::prng::Prng>::stream(a0, a1) } };
use cluster::rule as _;
const _: [&str; 12] = cluster::rule::MEANINGS;
const _: [&str; 12] = cluster::rule::NAMES;
const _: () = { fn f(it: &cluster::rule::Rule) { match *it { 
    cluster::rule::Rule::Raft(ref f0, ) => { let _: *const raft_core::Rule = f0; }
    cluster::rule::Rule::PersistBeforeSend => {}
    cluster::rule::Rule::PersistVote => {} } } };
const _: () = { fn needs<'any>() where cluster::rule::Rule: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe + std::str::FromStr<Err = cluster::rule::UnknownRule> {} fn f<'any>() { needs() } };
const _: () = { const fn f() { let _: [cluster::rule::Rule; 12] = <cluster::rule::Rule>::ALL; } };
const _: () = { fn f(a0: cluster::rule::Rule) -> &'static str { <cluster::rule::Rule>::name(a0) } };
const _: () = { fn f(it: &cluster::rule::Rules) { match *it { cluster::rule::Rules { .. } => { } } } };
const _: () = { fn needs<'any>() where cluster::rule::Rules: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: cluster::rule::Rules) -> bool { <cluster::rule::Rules>::all_hold(a0) } };
const _: () = { fn f(a0: cluster::rule::Rules, a1: cluster::rule::Rule) -> bool { <cluster::rule::Rules>::holds(a0, a1) } };
const _: () = { fn f(a0: cluster::rule::Rules) -> (impl std::iter::Iterator<Item = cluster::rule::Rule>) { <cluster::rule::Rules>::off(a0) } };
const _: () = { fn f(a0: cluster::rule::Rules) -> raft_core::Rules { <cluster::rule::Rules>::raft(a0) } };
const _: () = { fn f<'this>(a0: &'this mut cluster::rule::Rules, a1: cluster::rule::Rule, a2: bool) { <cluster::rule::Rules>::set(a0, a1, a2) } };
const _: () = { fn f(a0: cluster::rule::Rule) -> cluster::rule::Rules { <cluster::rule::Rules>::without(a0) } };
const _: () = { fn f(it: &cluster::rule::UnknownRule) { match *it { cluster::rule::UnknownRule { name: ref f0, } => { let _: *const std::string::String = f0; } } } };
const _: () = { fn needs<'any>() where cluster::rule::UnknownRule: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use cluster::serialize as _;
const _: () = { fn f<S>(a0: &raft_core::ConfState, a1: S) -> std::result::Result<S::Ok, S::Error> where S: serde::ser::Serializer { cluster::serialize::config::<S>(a0, a1) } };
const _: () = { fn f<T, S>(a0: &T, a1: S) -> std::result::Result<S::Ok, S::Error> where T: std::fmt::Display, S: serde::ser::Serializer { cluster::serialize::text::<T, S>(a0, a1) } };
use cluster::units as _;
const _: () = { fn f(a0: u64) -> std::string::String { cluster::units::millis(a0) } };
const _: () = { fn f(a0: (u64, u64,)) -> std::string::String { cluster::units::millis_range(a0) } };
const _: () = { fn f(a0: u16) -> std::string::String { cluster::units::percent(a0) } };
const _: () = { fn f(a0: u16) -> std::string::String { cluster::units::share(a0) } };
use cluster::view as _;
const _: () = { fn f(it: *mut cluster::view::CellView) -> *mut cluster::view::EntryView { it } };
const _: () = { fn f(it: &cluster::view::Durability) { match *it { 
    cluster::view::Durability::Unstable => {}
    cluster::view::Durability::Written => {}
    cluster::view::Durability::Stored => {} } } };
const _: () = { fn needs<'any>() where cluster::view::Durability: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::Ending) { match *it { cluster::view::Ending { at_ms: ref f0, moment: ref f1, outcome: ref f2, } => { let _: *const u64 = f0; let _: *const u64 = f1; let _: *const cluster::view::RequestOutcome = f2; } } } };
const _: () = { fn needs<'any>() where cluster::view::Ending: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::EntryText) { match *it { cluster::view::EntryText { .. } => { } } } };
const _: () = { fn needs<'any>() where cluster::view::EntryText: std::clone::Clone + std::cmp::PartialEq + std::convert::From<&'any str> + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this cluster::view::EntryText) -> bool { <cluster::view::EntryText>::is_empty(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::view::EntryText) -> std::sync::Arc<str> { <cluster::view::EntryText>::key(a0) } };
const _: () = { fn f(a0: raft_core::Payload) -> cluster::view::EntryText { <cluster::view::EntryText>::new(a0) } };
const _: () = { fn f(it: &cluster::view::EntryView) { match *it { cluster::view::EntryView { index: ref f0, term: ref f1, durability: ref f2, text: ref f3, conf_change: ref f4, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Term = f1; let _: *const cluster::view::Durability = f2; let _: *const std::sync::Arc<str> = f3; let _: *const bool = f4; } } } };
const _: () = { fn needs<'any>() where cluster::view::EntryView: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::HostStage) { match *it { 
    cluster::view::HostStage::TakeReady => {}
    cluster::view::HostStage::SnapSave => {}
    cluster::view::HostStage::SnapMark => {}
    cluster::view::HostStage::WalSave => {}
    cluster::view::HostStage::WalSync => {}
    cluster::view::HostStage::SnapInstall => {}
    cluster::view::HostStage::StorageAppend => {}
    cluster::view::HostStage::Send => {}
    cluster::view::HostStage::Apply => {}
    cluster::view::HostStage::SnapTake => {}
    cluster::view::HostStage::SnapRecord => {}
    cluster::view::HostStage::Compact => {}
    cluster::view::HostStage::Respond => {}
    cluster::view::HostStage::Advance => {} } } };
const _: () = { fn needs<'any>() where cluster::view::HostStage: raft_core::calls::ToValue + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { const fn f() { let _: [cluster::view::HostStage; 14] = <cluster::view::HostStage>::ALL; } };
const _: () = { const fn f() { let _: [&'static str; 14] = <cluster::view::HostStage>::DONE; } };
const _: () = { fn f(a0: cluster::view::HostStage) -> bool { <cluster::view::HostStage>::is_fsync(a0) } };
const _: () = { fn f(a0: cluster::view::HostStage) -> bool { <cluster::view::HostStage>::uses_disk(a0) } };
const _: () = { fn f(it: &cluster::view::HostThread) { match *it { 
    cluster::view::HostThread::Append => {}
    cluster::view::HostThread::Apply => {} } } };
const _: () = { fn needs<'any>() where cluster::view::HostThread: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::HostView) { match *it { cluster::view::HostView { stage: ref f0, stages: ref f1, threads: ref f2, outbox: ref f3, inbox: ref f4, wal_last: ref f5, wal_synced: ref f6, synced_hard_state: ref f7, wal_records: ref f8, wal_torn: ref f9, snapshots: ref f10, disk_stalled: ref f11, crash_after: ref f12, panic: ref f13, } => { let _: *const std::option::Option<cluster::view::HostStage> = f0; let _: *const std::vec::Vec<cluster::view::HostStage> = f1; let _: *const std::vec::Vec<cluster::view::ThreadView> = f2; let _: *const std::vec::Vec<cluster::view::MessageView> = f3; let _: *const std::vec::Vec<cluster::view::MessageView> = f4; let _: *const raft_core::Index = f5; let _: *const raft_core::Index = f6; let _: *const (raft_core::Term, raft_core::NodeId, raft_core::Index,) = f7; let _: *const std::vec::Vec<(cluster::view::WalRecordView, bool,)> = f8; let _: *const bool = f9; let _: *const std::vec::Vec<cluster::view::SnapshotView> = f10; let _: *const bool = f11; let _: *const std::option::Option<cluster::view::HostStage> = f12; let _: *const std::option::Option<std::sync::Arc<str>> = f13; } } } };
const _: () = { fn needs<'any>() where cluster::view::HostView: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::InflightsView) { match *it { cluster::view::InflightsView { slots: ref f0, limit: ref f1, bytes: ref f2, full: ref f3, } => { let _: *const std::vec::Vec<raft_core::Index> = f0; let _: *const u64 = f1; let _: *const u64 = f2; let _: *const bool = f3; } } } };
const _: () = { fn needs<'any>() where cluster::view::InflightsView: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::Internals) { match *it { cluster::view::Internals { msgs: ref f0, msgs_after_append: ref f1, steps_on_advance: ref f2, read_states: ref f3, pending_read_index_messages: ref f4, election_timeout: ref f5, check_quorum: ref f6, pre_vote: ref f7, tracker: ref f8, read_only: ref f9, unstable: ref f10, storage: ref f11, ready: ref f12, has_ready: ref f13, append_queue: ref f14, apply_queue: ref f15, applied_data: ref f16, .. } => { let _: *const std::vec::Vec<cluster::view::MessageFields> = f0; let _: *const std::vec::Vec<cluster::view::MessageFields> = f1; let _: *const std::vec::Vec<cluster::view::MessageFields> = f2; let _: *const std::vec::Vec<raft_core::ReadState> = f3; let _: *const std::vec::Vec<cluster::view::MessageFields> = f4; let _: *const u64 = f5; let _: *const bool = f6; let _: *const bool = f7; let _: *const raft_core::ProgressTracker = f8; let _: *const cluster::view::ReadOnlyView = f9; let _: *const cluster::view::UnstableView = f10; let _: *const cluster::view::MemoryStorageView = f11; let _: *const std::option::Option<cluster::view::ReadyView> = f12; let _: *const bool = f13; let _: *const std::vec::Vec<cluster::view::MessageFields> = f14; let _: *const std::vec::Vec<cluster::view::MessageFields> = f15; let _: *const std::option::Option<std::sync::Arc<str>> = f16; } } } };
const _: () = { fn needs<'any>() where cluster::view::Internals: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::LinkView) { match *it { cluster::view::LinkView { from: ref f0, to: ref f1, cut: ref f2, held: ref f3, delay_ms: ref f4, loss: ref f5, duplication: ref f6, reorder: ref f7, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; let _: *const bool = f2; let _: *const bool = f3; let _: *const (u64, u64,) = f4; let _: *const u16 = f5; let _: *const u16 = f6; let _: *const bool = f7; } } } };
const _: () = { fn needs<'any>() where cluster::view::LinkView: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::LogView) { match *it { cluster::view::LogView { snapshot: ref f0, first: ref f1, last: ref f2, last_term: ref f3, committed: ref f4, applying: ref f5, applied: ref f6, machine: ref f7, unstable_offset: ref f8, } => { let _: *const (raft_core::Index, raft_core::Term,) = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Index = f2; let _: *const raft_core::Term = f3; let _: *const raft_core::Index = f4; let _: *const raft_core::Index = f5; let _: *const raft_core::Index = f6; let _: *const raft_core::Index = f7; let _: *const raft_core::Index = f8; } } } };
const _: () = { fn needs<'any>() where cluster::view::LogView: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::MemoryStorageView) { match *it { cluster::view::MemoryStorageView { hard_state: ref f0, snapshot: ref f1, dummy: ref f2, last_entries: ref f3, .. } => { let _: *const raft_core::HardState = f0; let _: *const raft_core::EntryId = f1; let _: *const raft_core::EntryId = f2; let _: *const std::vec::Vec<cluster::view::EntryView> = f3; } } } };
const _: () = { fn needs<'any>() where cluster::view::MemoryStorageView: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::MessageFields) { match *it { cluster::view::MessageFields { kind: ref f0, from: ref f1, to: ref f2, index: ref f3, log_term: ref f4, commit: ref f5, entries: ref f6, reject: ref f7, reject_hint: ref f8, .. } => { let _: *const raft_core::MessageType = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::NodeId = f2; let _: *const raft_core::Index = f3; let _: *const raft_core::Term = f4; let _: *const raft_core::Index = f5; let _: *const std::option::Option<(raft_core::Index, raft_core::Index,)> = f6; let _: *const bool = f7; let _: *const raft_core::Index = f8; } } } };
const _: () = { fn needs<'any>() where cluster::view::MessageFields: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'any cluster::view::MessageView> + std::convert::From<&'any raft_core::Message> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::MessageText) { match *it { cluster::view::MessageText { .. } => { } } } };
const _: () = { fn needs<'any>() where cluster::view::MessageText: std::clone::Clone + std::cmp::PartialEq + std::convert::From<std::sync::Arc<raft_core::Message>> + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this cluster::view::MessageText) -> std::vec::Vec<cluster::view::EntryView> { <cluster::view::MessageText>::entries(a0) } };
const _: () = { fn f<'this>(a0: &'this cluster::view::MessageText) -> &'this raft_core::Message { <cluster::view::MessageText>::message(a0) } };
const _: () = { fn f(a0: raft_core::Message) -> cluster::view::MessageText { <cluster::view::MessageText>::new(a0) } };
const _: () = { fn f(it: &cluster::view::MessageView) { match *it { cluster::view::MessageView { id: ref f0, kind: ref f1, from: ref f2, to: ref f3, term: ref f4, index: ref f5, log_term: ref f6, commit: ref f7, entries: ref f8, reject: ref f9, reject_hint: ref f10, sent_ms: ref f11, due_ms: ref f12, held: ref f13, text: ref f14, } => { let _: *const cluster::input::MessageId = f0; let _: *const raft_core::MessageType = f1; let _: *const raft_core::NodeId = f2; let _: *const raft_core::NodeId = f3; let _: *const raft_core::Term = f4; let _: *const raft_core::Index = f5; let _: *const raft_core::Term = f6; let _: *const raft_core::Index = f7; let _: *const std::option::Option<(raft_core::Index, raft_core::Index,)> = f8; let _: *const bool = f9; let _: *const raft_core::Index = f10; let _: *const u64 = f11; let _: *const u64 = f12; let _: *const bool = f13; let _: *const cluster::view::MessageText = f14; } } } };
const _: () = { fn needs<'any>() where cluster::view::MessageView: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::NetworkFault) { match *it { 
    cluster::view::NetworkFault::Cut { from: ref f0, to: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    cluster::view::NetworkFault::LinkHeld { from: ref f0, to: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    cluster::view::NetworkFault::MessageHeld { message: ref f0, } => { let _: *const cluster::input::MessageId = f0; }
    cluster::view::NetworkFault::Rules { link: ref f0, settings: ref f1, } => { let _: *const std::option::Option<(raft_core::NodeId, raft_core::NodeId,)> = f0; let _: *const cluster::input::LinkSettings = f1; } } } };
const _: () = { fn needs<'any>() where cluster::view::NetworkFault: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::NodeView) { match *it { cluster::view::NodeView { id: ref f0, up: ref f1, isolated: ref f2, paused: ref f3, role: ref f4, term: ref f5, vote: ref f6, lead: ref f7, log: ref f8, timers: ref f9, progress: ref f10, votes: ref f11, host: ref f12, kv: ref f13, config: ref f14, is_learner: ref f15, pending_conf_index: ref f16, lead_transferee: ref f17, took_over: ref f18, uncommitted_size: ref f19, } => { let _: *const raft_core::NodeId = f0; let _: *const bool = f1; let _: *const bool = f2; let _: *const bool = f3; let _: *const raft_core::StateType = f4; let _: *const raft_core::Term = f5; let _: *const raft_core::NodeId = f6; let _: *const raft_core::NodeId = f7; let _: *const cluster::view::LogView = f8; let _: *const cluster::view::TimersView = f9; let _: *const std::vec::Vec<cluster::view::ProgressView> = f10; let _: *const std::vec::Vec<(raft_core::NodeId, bool,)> = f11; let _: *const cluster::view::HostView = f12; let _: *const std::vec::Vec<(std::sync::Arc<str>, std::sync::Arc<str>,)> = f13; let _: *const raft_core::ConfState = f14; let _: *const bool = f15; let _: *const raft_core::Index = f16; let _: *const raft_core::NodeId = f17; let _: *const bool = f18; let _: *const u64 = f19; } } } };
const _: () = { fn needs<'any>() where cluster::view::NodeView: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::PlacesView) { match *it { cluster::view::PlacesView { unstable: ref f0, storage: ref f1, wal: ref f2, torn: ref f3, .. } => { let _: *const cluster::view::RunView = f0; let _: *const cluster::view::RunView = f1; let _: *const std::vec::Vec<cluster::view::RunView> = f2; let _: *const std::option::Option<raft_core::EntryId> = f3; } } } };
const _: () = { fn needs<'any>() where cluster::view::PlacesView: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::ProgressView) { match *it { cluster::view::ProgressView { follower: ref f0, state: ref f1, matched: ref f2, next: ref f3, sent_commit: ref f4, pending_snapshot: ref f5, recent_active: ref f6, paused: ref f7, inflights: ref f8, rejections: ref f9, is_learner: ref f10, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::ProgressState = f1; let _: *const raft_core::Index = f2; let _: *const raft_core::Index = f3; let _: *const raft_core::Index = f4; let _: *const raft_core::Index = f5; let _: *const bool = f6; let _: *const bool = f7; let _: *const cluster::view::InflightsView = f8; let _: *const u64 = f9; let _: *const bool = f10; } } } };
const _: () = { fn needs<'any>() where cluster::view::ProgressView: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::ReadOnlyView) { match *it { cluster::view::ReadOnlyView { option: ref f0, acks: ref f1, unconfirmed: ref f2, confirmed: ref f3, .. } => { let _: *const raft_core::ReadOnlyOption = f0; let _: *const std::vec::Vec<(raft_core::NodeId, u64,)> = f1; let _: *const std::vec::Vec<(raft_core::NodeId, raft_core::Index,)> = f2; let _: *const u64 = f3; } } } };
const _: () = { fn needs<'any>() where cluster::view::ReadOnlyView: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::ReadyView) { match *it { cluster::view::ReadyView { soft_state: ref f0, hard_state: ref f1, read_states: ref f2, entries: ref f3, snapshot: ref f4, committed_entries: ref f5, messages: ref f6, must_sync: ref f7, stages: ref f8, stages_done: ref f9, .. } => { let _: *const std::option::Option<raft_core::SoftState> = f0; let _: *const std::option::Option<raft_core::HardState> = f1; let _: *const std::vec::Vec<raft_core::ReadState> = f2; let _: *const std::option::Option<(raft_core::Index, raft_core::Index,)> = f3; let _: *const std::option::Option<raft_core::EntryId> = f4; let _: *const std::option::Option<(raft_core::Index, raft_core::Index,)> = f5; let _: *const std::vec::Vec<cluster::view::MessageFields> = f6; let _: *const bool = f7; let _: *const std::vec::Vec<cluster::view::HostStage> = f8; let _: *const usize = f9; } } } };
const _: () = { fn needs<'any>() where cluster::view::ReadyView: std::clone::Clone + std::cmp::PartialEq + std::convert::From<&'any raft_core::Ready> + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::ReplayView) { match *it { cluster::view::ReplayView { snapshot: ref f0, hard_state: ref f1, last_index: ref f2, committed_at_crash: ref f3, .. } => { let _: *const raft_core::EntryId = f0; let _: *const raft_core::HardState = f1; let _: *const raft_core::Index = f2; let _: *const raft_core::Index = f3; } } } };
const _: () = { fn needs<'any>() where cluster::view::ReplayView: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::RequestOutcome) { match *it { 
    cluster::view::RequestOutcome::Answered { reply: ref f0, index: ref f1, stale: ref f2, } => { let _: *const cluster::kv::Reply = f0; let _: *const raft_core::Index = f1; let _: *const std::option::Option<cluster::view::Stale> = f2; }
    cluster::view::RequestOutcome::Failed => {}
    cluster::view::RequestOutcome::Unknown { reason: ref f0, } => { let _: *const cluster::event::UnknownReason = f0; } } } };
const _: () = { fn needs<'any>() where cluster::view::RequestOutcome: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::RequestView) { match *it { cluster::view::RequestView { id: ref f0, node: ref f1, request: ref f2, attempts: ref f3, asked_ms: ref f4, called: ref f5, ending: ref f6, } => { let _: *const cluster::input::RequestId = f0; let _: *const raft_core::NodeId = f1; let _: *const cluster::input::Request = f2; let _: *const u32 = f3; let _: *const u64 = f4; let _: *const u64 = f5; let _: *const std::option::Option<cluster::view::Ending> = f6; } } } };
const _: () = { fn needs<'any>() where cluster::view::RequestView: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::RequestWait) { match *it { 
    cluster::view::RequestWait::Entry => {}
    cluster::view::RequestWait::ReadState => {}
    cluster::view::RequestWait::Applied(ref f0, ) => { let _: *const raft_core::Index = f0; }
    cluster::view::RequestWait::Retry(ref f0, ) => { let _: *const cluster::event::RetryReason = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where cluster::view::RequestWait: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::RunView) { match *it { cluster::view::RunView { follows_snapshot: ref f0, first: ref f1, last: ref f2, entries: ref f3, .. } => { let _: *const bool = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Index = f2; let _: *const std::vec::Vec<cluster::view::EntryView> = f3; } } } };
const _: () = { fn needs<'any>() where cluster::view::RunView: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::SnapshotView) { match *it { cluster::view::SnapshotView { index: ref f0, term: ref f1, bytes: ref f2, counts: ref f3, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Term = f1; let _: *const usize = f2; let _: *const bool = f3; } } } };
const _: () = { fn needs<'any>() where cluster::view::SnapshotView: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::Stale) { match *it { cluster::view::Stale { newest: ref f0, committed: ref f1, } => { let _: *const std::option::Option<std::sync::Arc<str>> = f0; let _: *const raft_core::Index = f1; } } } };
const _: () = { fn needs<'any>() where cluster::view::Stale: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::StorageView) { match *it { cluster::view::StorageView { first: ref f0, last: ref f1, stale: ref f2, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; let _: *const std::vec::Vec<cluster::view::EntryView> = f2; } } } };
const _: () = { fn needs<'any>() where cluster::view::StorageView: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::ThreadView) { match *it { cluster::view::ThreadView { thread: ref f0, stage: ref f1, stages: ref f2, queue: ref f3, } => { let _: *const cluster::view::HostThread = f0; let _: *const std::option::Option<cluster::view::HostStage> = f1; let _: *const std::vec::Vec<cluster::view::HostStage> = f2; let _: *const std::vec::Vec<std::option::Option<(raft_core::Index, raft_core::Index,)>> = f3; } } } };
const _: () = { fn needs<'any>() where cluster::view::ThreadView: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::TimersView) { match *it { cluster::view::TimersView { election_elapsed: ref f0, randomized_election_timeout: ref f1, heartbeat_elapsed: ref f2, heartbeat_timeout: ref f3, last_tick_ms: ref f4, tick_ms: ref f5, } => { let _: *const u64 = f0; let _: *const u64 = f1; let _: *const u64 = f2; let _: *const u64 = f3; let _: *const std::option::Option<u64> = f4; let _: *const u64 = f5; } } } };
const _: () = { fn needs<'any>() where cluster::view::TimersView: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::UnstableView) { match *it { cluster::view::UnstableView { offset_in_progress: ref f0, last_entries: ref f1, snapshot: ref f2, snapshot_in_progress: ref f3, .. } => { let _: *const raft_core::Index = f0; let _: *const std::vec::Vec<cluster::view::EntryView> = f1; let _: *const std::option::Option<raft_core::EntryId> = f2; let _: *const bool = f3; } } } };
const _: () = { fn needs<'any>() where cluster::view::UnstableView: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &cluster::view::WalRecordView) { match *it { 
    cluster::view::WalRecordView::Entry { index: ref f0, term: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Term = f1; }
    cluster::view::WalRecordView::HardState { term: ref f0, vote: ref f1, commit: ref f2, } => { let _: *const raft_core::Term = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::Index = f2; }
    cluster::view::WalRecordView::Snapshot { index: ref f0, term: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Term = f1; } } } };
const _: () = { fn needs<'any>() where cluster::view::WalRecordView: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: raft_core::StateType) -> &'static str { cluster::view::role_name(a0) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_course {
use course::challenge as _;
const _: () = { fn f(it: &course::challenge::Challenge) { match *it { course::challenge::Challenge { id: ref f0, par: ref f1, .. } => { let _: *const std::string::String = f0; let _: *const usize = f1; } } } };
const _: () = { fn needs<'any>() where course::challenge::Challenge: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this course::challenge::Challenge, a1: &course::link::Link) -> std::result::Result<course::challenge::Verdict, course::challenge::Rejection> { <course::challenge::Challenge>::judge(a0, a1) } };
const _: () = { fn f(a0: &str, a1: &str) -> std::result::Result<course::challenge::Challenge, std::vec::Vec<datadriven::ScriptError>> { <course::challenge::Challenge>::read(a0, a1) } };
const _: () = { fn f(it: &course::challenge::Rejection) { match *it { 
    course::challenge::Rejection::NoChallenge => {}
    course::challenge::Rejection::Other { found: ref f0, } => { let _: *const std::string::String = f0; }
    course::challenge::Rejection::Run(ref f0, ) => { let _: *const datadriven::ScriptError = f0; }
    course::challenge::Rejection::DifferentStart => {}
    course::challenge::Rejection::NotAllowed { position: ref f0, command: ref f1, } => { let _: *const usize = f0; let _: *const std::string::String = f1; } } } };
const _: () = { fn needs<'any>() where course::challenge::Rejection: std::clone::Clone + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &course::challenge::Verdict) { match *it { course::challenge::Verdict { reached: ref f0, inputs: ref f1, seed: ref f2, } => { let _: *const std::option::Option<usize> = f0; let _: *const usize = f1; let _: *const std::option::Option<u64> = f2; } } } };
const _: () = { fn needs<'any>() where course::challenge::Verdict: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &course::link::Link) -> std::option::Option<&str> { course::challenge::challenge_id(a0) } };
const _: () = { fn f(a0: &timeline::Timeline, a1: usize, a2: usize) -> usize { course::challenge::count_actions(a0, a1, a2) } };
const _: () = { fn f(a0: &course::link::Link) -> std::option::Option<&str> { course::challenge::named(a0) } };
const _: () = { fn f(a0: &str, a1: std::string::String, a2: usize) -> course::link::Link { course::challenge::result(a0, a1, a2) } };
const _: () = { fn f(a0: &str, a1: std::string::String, a2: usize) -> course::link::Link { course::challenge::result_link(a0, a1, a2) } };
use course::earlier as _;
const _: () = { fn f(it: *mut course::earlier::Earlier) -> *mut course::earlier::LegacyLesson { it } };
const _: () = { fn f(it: &course::earlier::LegacyLesson) { match *it { course::earlier::LegacyLesson { name: ref f0, .. } => { let _: *const &'static str = f0; } } } };
const _: () = { fn needs<'any>() where course::earlier::LegacyLesson: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: course::earlier::LegacyLesson) -> (impl std::iter::Iterator<Item = (&'static str, &'static str,)>) { <course::earlier::LegacyLesson>::cards(a0) } };
const _: () = { fn f(a0: course::earlier::LegacyLesson) -> (impl std::iter::Iterator<Item = &'static str>) { <course::earlier::LegacyLesson>::lessons(a0) } };
const _: () = { fn f() -> (impl std::iter::Iterator<Item = course::earlier::LegacyLesson>) { course::earlier::all() } };
const _: () = { fn f(a0: &str, a1: &str) -> std::option::Option<&'static str> { course::earlier::card(a0, a1) } };
const _: () = { fn f(a0: &str) -> std::option::Option<course::earlier::LegacyLesson> { course::earlier::lesson(a0) } };
use course::legacy_names as _;
use course::legacy_names::Earlier as _;
use course::legacy_names::LegacyLesson as _;
use course::legacy_names::all as _;
use course::legacy_names::card as _;
use course::legacy_names::lesson as _;
use course::lesson as _;
const _: () = { fn f(it: &course::lesson::Answer) { match *it { course::lesson::Answer { given: ref f0, label: ref f1, text: ref f2, line: ref f3, } => { let _: *const std::string::String = f0; let _: *const std::option::Option<std::string::String> = f1; let _: *const std::vec::Vec<course::lesson::Block> = f2; let _: *const usize = f3; } } } };
const _: () = { fn needs<'any>() where course::lesson::Answer: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &course::lesson::Block) { match *it { 
    course::lesson::Block::Paragraph(ref f0, ) => { let _: *const std::vec::Vec<course::lesson::Inline> = f0; }
    course::lesson::Block::List { numbered: ref f0, items: ref f1, } => { let _: *const bool = f0; let _: *const std::vec::Vec<std::vec::Vec<course::lesson::Inline>> = f1; }
    course::lesson::Block::Code(ref f0, ) => { let _: *const std::string::String = f0; } } } };
const _: () = { fn needs<'any>() where course::lesson::Block: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this course::lesson::Block) -> std::option::Option<&'this course::lesson::Inline> { <course::lesson::Block>::link(a0) } };
const _: () = { fn f<'this>(a0: &'this course::lesson::Block) -> std::string::String { <course::lesson::Block>::text(a0) } };
const _: () = { fn f(it: &course::lesson::Card) { match *it { course::lesson::Card { name: ref f0, line: ref f1, title: ref f2, body: ref f3, notes: ref f4, answers: ref f5, hints: ref f6, done: ref f7, missing: ref f8, left_out: ref f9, } => { let _: *const std::string::String = f0; let _: *const usize = f1; let _: *const std::string::String = f2; let _: *const std::vec::Vec<course::lesson::Block> = f3; let _: *const std::vec::Vec<course::lesson::Block> = f4; let _: *const std::vec::Vec<course::lesson::Answer> = f5; let _: *const std::vec::Vec<std::vec::Vec<course::lesson::Block>> = f6; let _: *const std::vec::Vec<course::lesson::Block> = f7; let _: *const std::vec::Vec<course::lesson::Missing> = f8; let _: *const std::vec::Vec<course::lesson::Block> = f9; } } } };
const _: () = { fn needs<'any>() where course::lesson::Card: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this course::lesson::Card, a1: &str) -> std::option::Option<&'this course::lesson::Answer> { <course::lesson::Card>::answer(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this course::lesson::Card, a1: &script::Question, a2: &str) -> std::option::Option<&'this course::lesson::Answer> { <course::lesson::Card>::answer_to(a0, a1, a2) } };
const _: () = { fn f(it: &course::lesson::CardAnchor) { match *it { course::lesson::CardAnchor { name: ref f0, line: ref f1, position: ref f2, look: ref f3, } => { let _: *const std::string::String = f0; let _: *const usize = f1; let _: *const usize = f2; let _: *const std::option::Option<script::SelectionCue> = f3; } } } };
const _: () = { fn needs<'any>() where course::lesson::CardAnchor: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: &str = course::lesson::GOAL;
const _: () = { fn f(it: &course::lesson::Inline) { match *it { 
    course::lesson::Inline::Text(ref f0, ) => { let _: *const std::string::String = f0; }
    course::lesson::Inline::Emphasis(ref f0, ) => { let _: *const std::string::String = f0; }
    course::lesson::Inline::Strong(ref f0, ) => { let _: *const std::string::String = f0; }
    course::lesson::Inline::Code(ref f0, ) => { let _: *const std::string::String = f0; }
    course::lesson::Inline::Link { text: ref f0, to: ref f1, } => { let _: *const std::string::String = f0; let _: *const std::string::String = f1; } } } };
const _: () = { fn needs<'any>() where course::lesson::Inline: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this course::lesson::Inline) -> &'this str { <course::lesson::Inline>::text(a0) } };
const _: () = { fn f(it: &course::lesson::Kind) { match *it { 
    course::lesson::Kind::Lesson => {}
    course::lesson::Kind::Challenge => {} } } };
const _: () = { fn needs<'any>() where course::lesson::Kind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: course::lesson::Kind) -> &'static str { <course::lesson::Kind>::script(a0) } };
const _: &str = course::lesson::LEAVES_OUT;
const _: () = { fn f(it: &course::lesson::Meta) { match *it { course::lesson::Meta { minutes: ref f0, paper: ref f1, functions: ref f2, watch: ref f3, } => { let _: *const u32 = f0; let _: *const std::string::String = f1; let _: *const std::string::String = f2; let _: *const std::string::String = f3; } } } };
const _: () = { fn needs<'any>() where course::lesson::Meta: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &course::lesson::Missing) { match *it { course::lesson::Missing { conditions: ref f0, text: ref f1, line: ref f2, } => { let _: *const std::vec::Vec<std::string::String> = f0; let _: *const std::string::String = f1; let _: *const usize = f2; } } } };
const _: () = { fn needs<'any>() where course::lesson::Missing: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: *mut course::lesson::Place) -> *mut course::lesson::CardAnchor { it } };
const _: () = { fn f(it: &course::lesson::Problem) { match *it { course::lesson::Problem { file: ref f0, line: ref f1, message: ref f2, } => { let _: *const std::string::String = f0; let _: *const usize = f1; let _: *const std::string::String = f2; } } } };
const _: () = { fn needs<'any>() where course::lesson::Problem: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &course::lesson::Report) { match *it { course::lesson::Report { problems: ref f0, remarks: ref f1, texts: ref f2, cards: ref f3, questions: ref f4, par: ref f5, words: ref f6, } => { let _: *const std::vec::Vec<course::lesson::Problem> = f0; let _: *const std::vec::Vec<course::lesson::Problem> = f1; let _: *const std::vec::Vec<(std::string::String, course::lesson::Text,)> = f2; let _: *const usize = f3; let _: *const usize = f4; let _: *const usize = f5; let _: *const std::vec::Vec<(std::string::String, usize,)> = f6; } } } };
const _: () = { fn needs<'any>() where course::lesson::Report: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: usize = course::lesson::SIZE_LIMIT;
const _: () = { fn f(it: &course::lesson::Text) { match *it { course::lesson::Text { meta: ref f0, title: ref f1, cards: ref f2, } => { let _: *const course::lesson::Meta = f0; let _: *const std::string::String = f1; let _: *const std::vec::Vec<course::lesson::Card> = f2; } } } };
const _: () = { fn needs<'any>() where course::lesson::Text: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this course::lesson::Text, a1: &str) -> std::option::Option<&'this course::lesson::Card> { <course::lesson::Text>::card(a0, a1) } };
const _: () = { fn f(it: &course::lesson::View) { match *it { 
    course::lesson::View::Paper => {}
    course::lesson::View::Etcd => {}
    course::lesson::View::PerCard => {} } } };
const _: () = { fn needs<'any>() where course::lesson::View: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: course::lesson::View) -> &'static str { <course::lesson::View>::as_str(a0) } };
const _: () = { fn f(a0: &script::Run, a1: &script::SubjectCue) -> std::option::Option<course::lesson::CardAnchor> { course::lesson::anchor_after_answer(a0, a1) } };
use course::lesson::block_starts as _;
const _: () = { fn f(it: &course::lesson::block_starts::Fence) { match *it { course::lesson::block_starts::Fence { .. } => { } } } };
const _: () = { fn needs<'any>() where course::lesson::block_starts::Fence: std::clone::Clone + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: course::lesson::block_starts::Fence, a1: &str) -> bool { <course::lesson::block_starts::Fence>::is_closed_by(a0, a1) } };
const _: () = { fn f(a0: &str) -> std::option::Option<course::lesson::block_starts::Fence> { <course::lesson::block_starts::Fence>::opened_by(a0) } };
const _: () = { fn f(it: &course::lesson::block_starts::Marker) { match *it { course::lesson::block_starts::Marker { delimiter: ref f0, digits: ref f1, .. } => { let _: *const u8 = f0; let _: *const usize = f1; } } } };
const _: () = { fn needs<'any>() where course::lesson::block_starts::Marker: std::clone::Clone + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &str, a1: usize) -> std::option::Option<(course::lesson::block_starts::Marker, &str,)> { course::lesson::block_starts::split_marker(a0, a1) } };
const _: () = { fn f(a0: &script::Run) -> std::vec::Vec<course::lesson::CardAnchor> { course::lesson::card_anchors(a0) } };
const _: () = { fn f(a0: course::lesson::Kind, a1: &str, a2: &[(std::string::String, std::string::String,)]) -> course::lesson::Report { course::lesson::check(a0, a1, a2) } };
const _: () = { fn f(a0: &str) -> std::option::Option<course::lesson::View> { course::lesson::chosen_view(a0) } };
const _: () = { fn f(a0: &script::Goal, a1: &course::lesson::Card, a2: &timeline::Timeline) -> bool { course::lesson::describes_absent_leader(a0, a1, a2) } };
const _: () = { fn f(a0: &str) -> std::option::Option<&str> { course::lesson::language(a0) } };
const _: () = { fn f(a0: &script::Goal, a1: &course::lesson::Card, a2: &timeline::Timeline) -> std::option::Option<std::string::String> { course::lesson::missing(a0, a1, a2) } };
const _: () = { fn f(a0: &script::Run, a1: &script::SubjectCue) -> std::option::Option<course::lesson::CardAnchor> { course::lesson::outcome_anchor(a0, a1) } };
const _: () = { fn f(a0: &str) -> std::vec::Vec<course::lesson::Block> { course::lesson::parse_markdown(a0) } };
const _: () = { fn f(a0: &script::Run) -> std::vec::Vec<course::lesson::CardAnchor> { course::lesson::places(a0) } };
const _: () = { fn f(a0: &str, a1: &str) -> std::result::Result<course::lesson::Text, std::vec::Vec<course::lesson::Problem>> { course::lesson::read(a0, a1) } };
const _: () = { fn f(a0: &str) -> std::result::Result<script::Run, std::vec::Vec<datadriven::ScriptError>> { course::lesson::run(a0) } };
const _: () = { fn f(a0: &script::Goal, a1: &course::lesson::Card, a2: &timeline::Timeline) -> std::option::Option<std::string::String> { course::lesson::unmet_condition_text(a0, a1, a2) } };
const _: () = { fn f(a0: &str, a1: u64) -> std::string::String { course::lesson::with_seed(a0, a1) } };
const _: () = { fn f(a0: &str, a1: &script::Run) -> std::string::String { course::lesson::without_solution(a0, a1) } };
use course::link as _;
const _: &str = course::link::ENGINE;
const _: usize = course::link::LINK_LIMIT;
const _: () = { fn f(it: &course::link::Link) { match *it { course::link::Link { engine: ref f0, position: ref f1, view: ref f2, script: ref f3, } => { let _: *const std::string::String = f0; let _: *const std::option::Option<usize> = f1; let _: *const std::string::String = f2; let _: *const std::string::String = f3; } } } };
const _: () = { fn needs<'any>() where course::link::Link: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this course::link::Link) -> std::result::Result<std::string::String, course::link::LinkError> { <course::link::Link>::encode(a0) } };
const _: () = { fn f<'this>(a0: &'this course::link::Link) -> bool { <course::link::Link>::is_current_engine(a0) } };
const _: () = { fn f<'this>(a0: &'this course::link::Link) -> std::result::Result<script::Run, std::vec::Vec<datadriven::ScriptError>> { <course::link::Link>::open(a0) } };
const _: () = { fn f(a0: &str) -> std::result::Result<course::link::Link, course::link::LinkError> { <course::link::Link>::parse(a0) } };
const _: () = { fn f(it: &course::link::LinkError) { match *it { 
    course::link::LinkError::NoFragment => {}
    course::link::LinkError::Unknown { found: ref f0, } => { let _: *const std::string::String = f0; }
    course::link::LinkError::Newer { form: ref f0, } => { let _: *const std::string::String = f0; }
    course::link::LinkError::TooLong { length: ref f0, } => { let _: *const usize = f0; }
    course::link::LinkError::Character { place: ref f0, found: ref f1, } => { let _: *const usize = f0; let _: *const char = f1; }
    course::link::LinkError::Damaged => {}
    course::link::LinkError::TooLarge => {} } } };
const _: () = { fn needs<'any>() where course::link::LinkError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: usize = course::link::TEXT_LIMIT;
use course::poster as _;
const _: () = { fn f(it: &course::poster::Contents) { match *it { course::poster::Contents { view: ref f0, hidden: ref f1, } => { let _: *const inspector::fields::View = f0; let _: *const std::vec::Vec<&'static str> = f1; } } } };
const _: () = { fn needs<'any>() where course::poster::Contents: std::clone::Clone + std::fmt::Debug {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: inspector::fields::View) -> course::poster::Contents { <course::poster::Contents>::all(a0) } };
const _: () = { fn f(a0: &timeline::lab::Lab, a1: &str) -> std::string::String { course::poster::svg(a0, a1) } };
const _: () = { fn f(a0: &timeline::lab::Lab, a1: &str, a2: &course::poster::Contents) -> std::string::String { course::poster::svg_with(a0, a1, a2) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_datadriven {
const _: () = { fn f(it: *mut datadriven::Answer) -> *mut datadriven::CommandOutput { it } };
const _: () = { fn f(it: &datadriven::Arg) { match *it { datadriven::Arg { key: ref f0, vals: ref f1, column: ref f2, } => { let _: *const std::string::String = f0; let _: *const std::vec::Vec<std::string::String> = f1; let _: *const usize = f2; } } } };
const _: () = { fn needs<'any>() where datadriven::Arg: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &datadriven::CommandOutput) { match *it { datadriven::CommandOutput { text: ref f0, fault: ref f1, } => { let _: *const std::string::String = f0; let _: *const std::option::Option<datadriven::ScriptError> = f1; } } } };
const _: () = { fn needs<'any>() where datadriven::CommandOutput: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &datadriven::Directive, a1: &str, a2: &[&str]) -> datadriven::CommandOutput { <datadriven::CommandOutput>::error(a0, a1, a2) } };
const _: () = { fn f(a0: std::string::String) -> datadriven::CommandOutput { <datadriven::CommandOutput>::ok(a0) } };
const _: () = { fn f<'this>(a0: &'this datadriven::CommandOutput) -> std::string::String { <datadriven::CommandOutput>::recorded(a0) } };
const _: () = { fn f(a0: std::string::String) -> datadriven::CommandOutput { <datadriven::CommandOutput>::right(a0) } };
const _: () = { fn f(a0: &datadriven::Directive, a1: &str, a2: &[&str]) -> datadriven::CommandOutput { <datadriven::CommandOutput>::to_mistake(a0, a1, a2) } };
const _: () = { fn f(it: &datadriven::DecodeError) { match *it { 
    datadriven::DecodeError::Binary => {}
    datadriven::DecodeError::OldEncoding => {} } } };
const _: () = { fn needs<'any>() where datadriven::DecodeError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &datadriven::Difference) { match *it { datadriven::Difference { line: ref f0, command: ref f1, expected: ref f2, actual: ref f3, error: ref f4, } => { let _: *const usize = f0; let _: *const std::sync::Arc<str> = f1; let _: *const std::sync::Arc<str> = f2; let _: *const std::sync::Arc<str> = f3; let _: *const std::option::Option<datadriven::ScriptError> = f4; } } } };
const _: () = { fn needs<'any>() where datadriven::Difference: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &datadriven::Directive) { match *it { datadriven::Directive { line: ref f0, text: ref f1, command: ref f2, args: ref f3, input: ref f4, expected: ref f5, recorded: ref f6, caption: ref f7, } => { let _: *const usize = f0; let _: *const std::sync::Arc<str> = f1; let _: *const std::string::String = f2; let _: *const std::vec::Vec<datadriven::Arg> = f3; let _: *const std::string::String = f4; let _: *const std::option::Option<std::sync::Arc<str>> = f5; let _: *const std::ops::Range<usize> = f6; let _: *const std::sync::Arc<str> = f7; } } } };
const _: () = { fn needs<'any>() where datadriven::Directive: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: usize = datadriven::ERROR_LIMIT;
const _: () = { fn f(it: &datadriven::Form) { match *it { 
    datadriven::Form::Strict => {}
    datadriven::Form::Loose => {} } } };
const _: () = { fn needs<'any>() where datadriven::Form: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use datadriven::NoText as _;
const _: () = { fn f(it: &datadriven::ParseError) { match *it { datadriven::ParseError { line: ref f0, column: ref f1, problem: ref f2, } => { let _: *const usize = f0; let _: *const std::option::Option<usize> = f1; let _: *const datadriven::Problem = f2; } } } };
const _: () = { fn needs<'any>() where datadriven::ParseError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &datadriven::Problem) { match *it { 
    datadriven::Problem::MissingKey => {}
    datadriven::Problem::Unclosed => {}
    datadriven::Problem::MissingSeparator { command: ref f0, } => { let _: *const std::string::String = f0; }
    datadriven::Problem::UnclosedOutput => {} } } };
const _: () = { fn needs<'any>() where datadriven::Problem: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &datadriven::ScriptError) { match *it { 
    datadriven::ScriptError::Form(ref f0, ) => { let _: *const datadriven::ParseError = f0; }
    datadriven::ScriptError::Argument { line: ref f0, column: ref f1, expected: ref f2, found: ref f3, } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const std::string::String = f2; let _: *const std::option::Option<std::string::String> = f3; }
    datadriven::ScriptError::UnknownCommand { line: ref f0, command: ref f1, similar: ref f2, } => { let _: *const usize = f0; let _: *const std::string::String = f1; let _: *const std::option::Option<std::string::String> = f2; }
    datadriven::ScriptError::UnknownWord { line: ref f0, column: ref f1, word: ref f2, similar: ref f3, } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const std::string::String = f2; let _: *const std::option::Option<std::string::String> = f3; }
    datadriven::ScriptError::Unexpected { line: ref f0, predicate: ref f1, readings: ref f2, } => { let _: *const usize = f0; let _: *const std::string::String = f1; let _: *const std::vec::Vec<(std::string::String, std::string::String,)> = f2; }
    datadriven::ScriptError::UnknownNode { line: ref f0, node: ref f1, nodes: ref f2, } => { let _: *const usize = f0; let _: *const raft_core::NodeId = f1; let _: *const usize = f2; }
    datadriven::ScriptError::Failed { line: ref f0, reason: ref f1, } => { let _: *const usize = f0; let _: *const std::string::String = f1; } } } };
const _: () = { fn needs<'any>() where datadriven::ScriptError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<datadriven::ParseError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: datadriven::ScriptError, a1: usize) -> datadriven::ScriptError { <datadriven::ScriptError>::at(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this datadriven::ScriptError) -> std::option::Option<usize> { <datadriven::ScriptError>::column(a0) } };
const _: () = { fn f(a0: usize, a1: std::string::String, a2: std::vec::Vec<(std::string::String, std::string::String,)>) -> datadriven::ScriptError { <datadriven::ScriptError>::expectation_failed(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this datadriven::ScriptError) -> usize { <datadriven::ScriptError>::line(a0) } };
const _: () = { fn f(a0: usize, a1: (impl std::convert::Into<std::string::String>)) -> datadriven::ScriptError { <datadriven::ScriptError>::new(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this datadriven::ScriptError) -> std::string::String { <datadriven::ScriptError>::reason(a0) } };
const _: () = { fn f(a0: datadriven::ScriptError, a1: usize) -> datadriven::ScriptError { <datadriven::ScriptError>::shifted_up(a0, a1) } };
const _: () = { fn f(a0: usize, a1: usize, a2: &str, a3: std::option::Option<&str>) -> datadriven::ScriptError { <datadriven::ScriptError>::unexpected(a0, a1, a2, a3) } };
const _: () = { fn f(a0: &datadriven::Directive, a1: &[&str]) -> datadriven::ScriptError { <datadriven::ScriptError>::unknown_command(a0, a1) } };
const _: () = { fn f(a0: usize, a1: raft_core::NodeId, a2: usize) -> datadriven::ScriptError { <datadriven::ScriptError>::unknown_node(a0, a1, a2) } };
const _: () = { fn f(a0: usize, a1: &str, a2: std::option::Option<&str>) -> datadriven::ScriptError { <datadriven::ScriptError>::unknown_word(a0, a1, a2) } };
const _: () = { fn f(a0: datadriven::ScriptError, a1: usize) -> datadriven::ScriptError { <datadriven::ScriptError>::up(a0, a1) } };
const _: () = { fn f(a0: datadriven::ScriptError, a1: usize) -> datadriven::ScriptError { <datadriven::ScriptError>::with_column(a0, a1) } };
const _: &str = datadriven::UNKNOWN_COMMAND;
use datadriven::args as _;
const _: () = { fn f<'a>(it: &datadriven::args::Args<'a>) { match *it { datadriven::args::Args { .. } => { } } } };
const _: () = { fn f<'a>(a0: datadriven::args::Args<'a>) -> &'a [datadriven::Arg] { <datadriven::args::Args<'a>>::all(a0) } };
const _: () = { fn f<'a>(a0: datadriven::args::Args<'a>, a1: usize, a2: &str) -> std::result::Result<&'a datadriven::Arg, datadriven::ScriptError> { <datadriven::args::Args<'a>>::at(a0, a1, a2) } };
const _: () = { fn f<'a>(a0: datadriven::args::Args<'a>, a1: usize) -> std::result::Result<(), datadriven::ScriptError> { <datadriven::args::Args<'a>>::at_most(a0, a1) } };
const _: () = { fn f<'a>(a0: datadriven::args::Args<'a>, a1: &datadriven::Arg, a2: &str) -> std::result::Result<bool, datadriven::ScriptError> { <datadriven::args::Args<'a>>::boolean(a0, a1, a2) } };
const _: () = { fn f<'a>(a0: datadriven::args::Args<'a>, a1: usize) -> std::result::Result<(), datadriven::ScriptError> { <datadriven::args::Args<'a>>::expect_at_most(a0, a1) } };
const _: () = { fn f<'a>(a0: datadriven::args::Args<'a>, a1: &str) -> datadriven::ScriptError { <datadriven::args::Args<'a>>::missing(a0, a1) } };
const _: () = { fn f<'a>(a0: &'a datadriven::Directive) -> datadriven::args::Args<'a> { <datadriven::args::Args<'a>>::new(a0) } };
const _: () = { fn f<'a>(a0: datadriven::args::Args<'a>, a1: usize) -> std::result::Result<raft_core::NodeId, datadriven::ScriptError> { <datadriven::args::Args<'a>>::node(a0, a1) } };
const _: () = { fn f<'a>(a0: datadriven::args::Args<'a>) -> std::result::Result<std::vec::Vec<raft_core::NodeId>, datadriven::ScriptError> { <datadriven::args::Args<'a>>::nodes(a0) } };
const _: () = { fn f<'a, T>(a0: datadriven::args::Args<'a>, a1: usize, a2: &str) -> std::result::Result<T, datadriven::ScriptError> where T: std::str::FromStr { <datadriven::args::Args<'a>>::number::<T>(a0, a1, a2) } };
const _: () = { fn f<'a>(a0: &'a datadriven::Directive) -> datadriven::args::Args<'a> { <datadriven::args::Args<'a>>::of(a0) } };
const _: () = { fn f<'a, T>(a0: datadriven::args::Args<'a>, a1: &datadriven::Arg, a2: &str, a3: &str) -> std::result::Result<T, datadriven::ScriptError> where T: std::str::FromStr { <datadriven::args::Args<'a>>::parse::<T>(a0, a1, a2, a3) } };
const _: () = { fn f<'a>(a0: datadriven::args::Args<'a>, a1: usize, a2: &str) -> std::result::Result<&'a datadriven::Arg, datadriven::ScriptError> { <datadriven::args::Args<'a>>::positional(a0, a1, a2) } };
const _: () = { fn f<'a>(a0: datadriven::args::Args<'a>, a1: &datadriven::Arg, a2: &str) -> std::result::Result<bool, datadriven::ScriptError> { <datadriven::args::Args<'a>>::truth(a0, a1, a2) } };
const _: () = { fn f<'a, T>(a0: datadriven::args::Args<'a>, a1: &str, a2: &str) -> std::result::Result<T, datadriven::ScriptError> where T: std::str::FromStr { <datadriven::args::Args<'a>>::value::<T>(a0, a1, a2) } };
const _: () = { fn f<'a>(a0: datadriven::args::Args<'a>, a1: &datadriven::Arg, a2: &str) -> datadriven::ScriptError { <datadriven::args::Args<'a>>::wrong(a0, a1, a2) } };
const _: () = { fn f<'a>(a0: datadriven::args::Args<'a>, a1: &datadriven::Arg, a2: &str, a3: &str) -> datadriven::ScriptError { <datadriven::args::Args<'a>>::wrong_value(a0, a1, a2, a3) } };
const _: () = { fn needs<'a, 'any>() where datadriven::args::Args<'a>: std::clone::Clone + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'a, 'any>() { needs() } };
const _: () = { fn f(a0: &datadriven::Arg) -> std::string::String { datadriven::args::arg_text(a0) } };
const _: () = { fn f(a0: &str) -> std::option::Option<bool> { datadriven::args::parse_bool(a0) } };
const _: () = { fn f<'a>(a0: &str, a1: (impl std::iter::Iterator<Item = &'a str>)) -> std::option::Option<std::string::String> { datadriven::closest_match(a0, a1) } };
const _: () = { fn f(a0: std::vec::Vec<u8>) -> std::result::Result<std::string::String, datadriven::DecodeError> { datadriven::decode(a0) } };
const _: () = { fn f(a0: &datadriven::Directive, a1: usize) -> std::option::Option<datadriven::ScriptError> { datadriven::missing_separator(a0, a1) } };
const _: () = { fn f(a0: &str) -> std::string::String { datadriven::normalize_punctuation(a0) } };
const _: () = { fn f(a0: &str, a1: datadriven::Form) -> std::result::Result<std::vec::Vec<datadriven::Directive>, datadriven::ScriptError> { datadriven::parse(a0, a1) } };
const _: () = { fn f(a0: &str) -> std::result::Result<(std::string::String, std::vec::Vec<datadriven::Arg>,), (usize, &'static str,)> { datadriven::parse_line(a0) } };
const _: () = { fn f(a0: &str, a1: &[datadriven::Directive], a2: &[std::string::String]) -> std::string::String { datadriven::record(a0, a1, a2) } };
const _: () = { fn f<'a>(a0: &str, a1: (impl std::iter::Iterator<Item = &'a str>)) -> std::option::Option<std::string::String> { datadriven::similar(a0, a1) } };
const _: () = { fn f(a0: &str) -> std::string::String { datadriven::straight(a0) } };
const _: () = { fn f(a0: &str, a1: std::option::Option<&str>) -> std::string::String { datadriven::suggest(a0, a1) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_e2e {
const _: &str = e2e::CSP;
const _: () = { fn f(it: &e2e::Error) { match *it { e2e::Error(ref f0, ) => { let _: *const std::string::String = f0; } } } };
const _: () = { fn needs<'any>() where e2e::Error: std::convert::From<thirtyfour::error::WebDriverError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: (impl std::fmt::Display)) -> (impl std::ops::FnOnce(std::io::Error) -> e2e::Error) { <e2e::Error>::io(a0) } };
const _: () = { fn f(it: &e2e::Page) { match *it { e2e::Page { .. } => { } } } };
const _: () = { fn needs<'any>() where e2e::Page: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::ops::Drop {} fn f<'any>() { needs() } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result { <e2e::Page>::add_init_script(a0, a1).await } };
const _: () = { async fn f(a0: &str) -> e2e::Result<e2e::Page> { <e2e::Page>::at(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str, a2: &str) -> e2e::Result<std::option::Option<std::string::String>> { <e2e::Page>::attr(a0, a1, a2).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page) -> e2e::Result<std::vec::Vec<std::string::String>> { <e2e::Page>::axe(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result { <e2e::Page>::block(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str, a2: serde_json::Value) -> e2e::Result<serde_json::Value> { <e2e::Page>::cdp(a0, a1, a2).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result { <e2e::Page>::click(a0, a1).await } };
const _: () = { async fn f(a0: e2e::Page) -> e2e::Result { <e2e::Page>::close(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page) -> e2e::Result<std::vec::Vec<std::string::String>> { <e2e::Page>::console(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result<usize> { <e2e::Page>::count(a0, a1).await } };
const _: () = { fn f<'this>(a0: &'this e2e::Page) -> &'this thirtyfour::WebDriver { <e2e::Page>::driver(a0) } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str, a2: serde_json::Value) -> e2e::Result { <e2e::Page>::emulate(a0, a1, a2).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &[(&str, &str,)]) -> e2e::Result { <e2e::Page>::emulate_media(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str, a2: &str) -> e2e::Result<serde_json::Value> { <e2e::Page>::eval_on(a0, a1, a2).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str, a2: (impl std::convert::Into<serde_json::Value>)) -> e2e::Result { <e2e::Page>::expect(a0, a1, a2).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page) -> e2e::Result { <e2e::Page>::expect_accessible(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page) -> e2e::Result { <e2e::Page>::expect_clean_console(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &e2e::Site) -> e2e::Result { <e2e::Page>::expect_only_requests_to(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str, a2: &str) -> e2e::Result { <e2e::Page>::fill(a0, a1, a2).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result<thirtyfour::WebElement> { <e2e::Page>::find(a0, a1).await } };
const _: () = { async fn f(a0: e2e::Page) -> e2e::Result { <e2e::Page>::finish(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page) -> e2e::Result<std::string::String> { <e2e::Page>::focused(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result { <e2e::Page>::goto(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result<serde_json::Value> { <e2e::Page>::js(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result { <e2e::Page>::keys(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page) -> e2e::Result<std::vec::Vec<std::string::String>> { <e2e::Page>::label_problems(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result<std::vec::Vec<(std::string::String, f64,)>> { <e2e::Page>::label_sizes(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: u32, a2: u32) -> e2e::Result { <e2e::Page>::move_mouse(a0, a1, a2).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str, a2: &str) -> e2e::Result<serde_json::Value> { <e2e::Page>::of(a0, a1, a2).await } };
const _: () = { async fn f(a0: e2e::Size) -> e2e::Result<e2e::Page> { <e2e::Page>::open(a0).await } };
const _: () = { async fn f(a0: &str) -> e2e::Result<e2e::Page> { <e2e::Page>::open_url(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result { <e2e::Page>::prefer_languages(a0, a1).await } };
const _: () = { async fn f<'this, T>(a0: &'this e2e::Page, a1: &str) -> e2e::Result<T> where T: serde::de::DeserializeOwned { <e2e::Page>::read::<T>(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page) -> e2e::Result { <e2e::Page>::reload(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page) -> e2e::Result<std::vec::Vec<std::string::String>> { <e2e::Page>::requests(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: e2e::Size) -> e2e::Result { <e2e::Page>::resize(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result { <e2e::Page>::run_first(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str, a2: &str) -> e2e::Result { <e2e::Page>::says(a0, a1, a2).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result<std::path::PathBuf> { <e2e::Page>::screenshot(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &std::path::Path) -> e2e::Result { <e2e::Page>::screenshot_to(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result { <e2e::Page>::shows(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: usize) -> e2e::Result { <e2e::Page>::shows_lanes(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result { <e2e::Page>::tap(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result<std::string::String> { <e2e::Page>::text(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result<std::vec::Vec<std::string::String>> { <e2e::Page>::texts(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result { <e2e::Page>::type_text(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result<serde_json::Value> { <e2e::Page>::until(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result { <e2e::Page>::visit(a0, a1).await } };
const _: () = { async fn f<'this, T>(a0: &'this e2e::Page, a1: &str, a2: (impl std::ops::AsyncFn() -> e2e::Result<T>), a3: (impl std::ops::Fn(&T) -> bool)) -> e2e::Result<T> where T: std::fmt::Debug { <e2e::Page>::wait_for::<T>(a0, a1, a2, a3).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str) -> e2e::Result { <e2e::Page>::wait_for_element(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: usize) -> e2e::Result { <e2e::Page>::wait_for_lanes(a0, a1).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page) -> e2e::Result { <e2e::Page>::wait_for_layout(a0).await } };
const _: () = { async fn f<'this>(a0: &'this e2e::Page, a1: &str, a2: &str) -> e2e::Result { <e2e::Page>::wait_for_text(a0, a1, a2).await } };
const _: () = { fn f<T>(it: *mut e2e::Result<T>) -> *mut std::result::Result<T, e2e::Error> { it } };
const _: () = { fn f(it: &e2e::Site) { match *it { e2e::Site { .. } => { } } } };
const _: () = { fn needs<'any>() where e2e::Site: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::ops::Drop + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { async fn f(a0: &std::path::Path, a1: &str) -> e2e::Result<e2e::Site> { <e2e::Site>::built(a0, a1).await } };
const _: () = { async fn f() -> e2e::Result<e2e::Site> { <e2e::Site>::compressed().await } };
const _: () = { async fn f(a0: &std::path::Path, a1: bool) -> e2e::Result<e2e::Site> { <e2e::Site>::course(a0, a1).await } };
const _: () = { async fn f(a0: &std::path::Path, a1: &str) -> e2e::Result<e2e::Site> { <e2e::Site>::directory(a0, a1).await } };
const _: () = { async fn f(a0: &str) -> e2e::Result<e2e::Site> { <e2e::Site>::dist(a0).await } };
const _: () = { async fn f(a0: &std::path::Path, a1: &str) -> e2e::Result<e2e::Site> { <e2e::Site>::folder(a0, a1).await } };
const _: () = { async fn f(a0: &std::path::Path, a1: &str) -> e2e::Result<e2e::Site> { <e2e::Site>::lms(a0, a1).await } };
const _: () = { fn f<'this>(a0: &'this e2e::Site) -> std::vec::Vec<std::string::String> { <e2e::Site>::missing_files(a0) } };
const _: () = { async fn f(a0: &std::path::Path) -> e2e::Result<e2e::Site> { <e2e::Site>::open_folder(a0).await } };
const _: () = { async fn f() -> e2e::Result<e2e::Site> { <e2e::Site>::packed().await } };
const _: () = { fn f<'this>(a0: &'this e2e::Site, a1: &str) -> std::string::String { <e2e::Site>::url(a0, a1) } };
const _: () = { async fn f(a0: &std::path::Path) -> e2e::Result<e2e::Site> { <e2e::Site>::without_policy(a0).await } };
const _: () = { fn f(it: &e2e::Size) { match *it { e2e::Size { width: ref f0, height: ref f1, touch: ref f2, } => { let _: *const u32 = f0; let _: *const u32 = f1; let _: *const bool = f2; } } } };
const _: () = { fn needs<'any>() where e2e::Size: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { const fn f() { let _: [e2e::Size; 4] = <e2e::Size>::ALL; } };
const _: () = { const fn f() { let _: e2e::Size = <e2e::Size>::DESKTOP; } };
const _: () = { const fn f() { let _: e2e::Size = <e2e::Size>::OLD_PROJECTOR; } };
const _: () = { const fn f() { let _: e2e::Size = <e2e::Size>::PHONE; } };
const _: () = { const fn f() { let _: e2e::Size = <e2e::Size>::PROJECTOR; } };
const _: () = { const fn f(a0: u32, a1: u32) -> e2e::Size { <e2e::Size>::new(a0, a1) } };
const _: () = { fn f() -> std::string::String { e2e::app() } };
const _: () = { fn f() -> std::string::String { e2e::app_dir_name() } };
const _: () = { fn f(a0: &std::path::Path) -> e2e::Result { e2e::copy_dist(a0) } };
const _: () = { fn f() -> std::path::PathBuf { e2e::dist_dir() } };
use e2e::moments as _;
const _: [e2e::moments::Moment; 23] = e2e::moments::ALL;
const _: [&str; 2] = e2e::moments::LOCALES;
const _: usize = e2e::moments::MAX_STEPS;
const _: () = { fn f(it: &e2e::moments::Moment) { match *it { e2e::moments::Moment { name: ref f0, query: ref f1, first: ref f2, step: ref f3, condition: ref f4, last: ref f5, } => { let _: *const &'static str = f0; let _: *const &'static str = f1; let _: *const &'static str = f2; let _: *const &'static str = f3; let _: *const &'static str = f4; let _: *const &'static str = f5; } } } };
const _: () = { fn needs<'any>() where e2e::moments::Moment: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { async fn f<'this>(a0: &'this e2e::moments::Moment, a1: &e2e::Page, a2: &e2e::Site, a3: &str) -> e2e::Result { <e2e::moments::Moment>::visit(a0, a1, a2, a3).await } };
const _: [usize; 3] = e2e::moments::NODE_COUNTS;
const _: [&str; 3] = e2e::moments::THEMES;
const _: () = { async fn f(a0: &e2e::Page, a1: &e2e::Site, a2: &e2e::moments::Moment, a3: &str) -> e2e::Result<std::vec::Vec<std::string::String>> { e2e::moments::problems(a0, a1, a2, a3).await } };
const _: () = { fn f() -> std::vec::Vec<(e2e::moments::Moment, std::string::String,)> { e2e::moments::variants() } };
const _: () = { fn f() -> e2e::Result<std::path::PathBuf> { e2e::node_modules() } };
const _: () = { fn f<T>(a0: &[T], a1: usize) -> std::vec::Vec<T> where T: std::clone::Clone { e2e::sample::<T>(a0, a1) } };
const _: () = { fn f() -> e2e::Result<std::string::String> { e2e::single_file_url() } };
const _: () = { fn f<T>(a0: &[T], a1: usize) -> std::vec::Vec<T> where T: std::clone::Clone { e2e::some_of::<T>(a0, a1) } };
use e2e::thirtyfour as _;
use e2e::tour as _;
const _: &[e2e::tour::Step] = e2e::tour::STEPS;
const _: () = { fn f(it: &e2e::tour::Step) { match *it { 
    e2e::tour::Step::Click(ref f0, ref f1, ) => { let _: *const &'static str = f0; let _: *const &'static str = f1; }
    e2e::tour::Step::Select(ref f0, ) => { let _: *const u32 = f0; }
    e2e::tour::Step::Ask(ref f0, ) => { let _: *const &'static str = f0; }
    e2e::tour::Step::Keys(ref f0, ) => { let _: *const &'static str = f0; }
    e2e::tour::Step::Forward(ref f0, ) => { let _: *const &'static str = f0; }
    e2e::tour::Step::Back(ref f0, ) => { let _: *const &'static str = f0; }
    e2e::tour::Step::Finish => {}
    e2e::tour::Step::Shows(ref f0, ref f1, ) => { let _: *const &'static str = f0; let _: *const &'static str = f1; }
    e2e::tour::Step::InLane(ref f0, ref f1, ) => { let _: *const u32 = f0; let _: *const &'static [&'static str] = f1; }
    e2e::tour::Step::Screenshot(ref f0, ref f1, ) => { let _: *const &'static str = f0; let _: *const &'static str = f1; } } } };
const _: () = { fn needs<'any>() where e2e::tour::Step: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { async fn f(a0: e2e::tour::Step, a1: &e2e::Page) -> e2e::Result { <e2e::tour::Step>::perform(a0, a1).await } };
const _: () = { fn f(a0: u32) -> std::string::String { e2e::tour::lane(a0) } };
const _: () = { fn f() -> std::path::PathBuf { e2e::workspace() } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_etcd_archive {
const _: () = { fn f(it: &etcd_archive::Completeness) { match *it { 
    etcd_archive::Completeness::Complete => {}
    etcd_archive::Completeness::Incomplete => {} } } };
const _: () = { fn needs<'any>() where etcd_archive::Completeness: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_archive::Error) { match *it { 
    etcd_archive::Error::Truncated => {}
    etcd_archive::Error::Corrupt => {}
    etcd_archive::Error::Encrypted => {}
    etcd_archive::Error::UnsupportedZipMethod => {}
    etcd_archive::Error::Unsupported(ref f0, ) => { let _: *const etcd_archive::UnsupportedFormat = f0; }
    etcd_archive::Error::TooDeep => {}
    etcd_archive::Error::TooManyEntries => {} } } };
const _: () = { fn needs<'any>() where etcd_archive::Error: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_archive::Extractor) { match *it { etcd_archive::Extractor { .. } => { } } } };
const _: () = { fn needs<'any>() where etcd_archive::Extractor: std::default::Default + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: etcd_archive::Extractor, a1: &mut (dyn etcd_archive::Sink)) { <etcd_archive::Extractor>::finish(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this etcd_archive::Extractor) -> bool { <etcd_archive::Extractor>::is_container(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_archive::Extractor) -> bool { <etcd_archive::Extractor>::is_done(a0) } };
const _: () = { fn f<'this>(a0: &'this mut etcd_archive::Extractor, a1: &[u8], a2: &mut (dyn etcd_archive::Sink)) { <etcd_archive::Extractor>::push(a0, a1, a2) } };
const _: () = { fn f() -> etcd_archive::Extractor { <etcd_archive::Extractor>::without_xz() } };
const _: () = { struct Own<T>(T); impl<This> etcd_archive::Sink for Own<This> where Self:  {
    fn start_entry(self: &mut Self, _: &str) { loop {} }
    fn data(self: &mut Self, _: &[u8]) -> std::ops::ControlFlow<()> { loop {} }
    fn end_entry(self: &mut Self, _: etcd_archive::Completeness) { loop {} }
    fn error(self: &mut Self, _: etcd_archive::Error) { loop {} } } fn f<This>(_: &dyn etcd_archive::Sink) {} };
const _: () = { fn f<'this, This>(a0: &'this mut This, a1: &str) where This: etcd_archive::Sink { <This as etcd_archive::Sink>::start_entry(a0, a1) } };
const _: () = { fn f<'this, This>(a0: &'this mut This, a1: &[u8]) -> std::ops::ControlFlow<()> where This: etcd_archive::Sink { <This as etcd_archive::Sink>::data(a0, a1) } };
const _: () = { fn f<'this, This>(a0: &'this mut This, a1: etcd_archive::Completeness) where This: etcd_archive::Sink { <This as etcd_archive::Sink>::end_entry(a0, a1) } };
const _: () = { fn f<'this, This>(a0: &'this mut This, a1: etcd_archive::Error) where This: etcd_archive::Sink { <This as etcd_archive::Sink>::error(a0, a1) } };
const _: () = { fn f(it: &etcd_archive::UnsupportedFormat) { match *it { 
    etcd_archive::UnsupportedFormat::Bzip2 => {}
    etcd_archive::UnsupportedFormat::Rar => {}
    etcd_archive::UnsupportedFormat::SevenZip => {}
    etcd_archive::UnsupportedFormat::Xz => {}
    etcd_archive::UnsupportedFormat::Zstd => {} } } };
const _: () = { fn needs<'any>() where etcd_archive::UnsupportedFormat: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use etcd_archive::builders as _;
const _: () = { fn f(it: *mut etcd_archive::builders::File) -> *mut (std::string::String, std::vec::Vec<u8>,) { it } };
const _: () = { fn f(it: &etcd_archive::builders::TarFormat) { match *it { 
    etcd_archive::builders::TarFormat::V7 => {}
    etcd_archive::builders::TarFormat::Ustar => {}
    etcd_archive::builders::TarFormat::Gnu => {}
    etcd_archive::builders::TarFormat::Pax => {} } } };
const _: () = { fn needs<'any>() where etcd_archive::builders::TarFormat: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_archive::builders::ZipOptions) { match *it { etcd_archive::builders::ZipOptions { deflate: ref f0, zip64: ref f1, data_descriptor: ref f2, } => { let _: *const bool = f0; let _: *const bool = f1; let _: *const bool = f2; } } } };
const _: () = { fn needs<'any>() where etcd_archive::builders::ZipOptions: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &[u8]) -> std::vec::Vec<u8> { etcd_archive::builders::gzip(a0) } };
const _: () = { fn f(a0: etcd_archive::builders::TarFormat, a1: &[etcd_archive::builders::File]) -> std::vec::Vec<u8> { etcd_archive::builders::tar(a0, a1) } };
const _: () = { fn f(a0: &[u8]) -> std::vec::Vec<u8> { etcd_archive::builders::xz(a0) } };
const _: () = { fn f(a0: etcd_archive::builders::ZipOptions, a1: &[etcd_archive::builders::File]) -> std::vec::Vec<u8> { etcd_archive::builders::zip(a0, a1) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_etcd_logs {
const _: () = { fn f(it: &etcd_logs::Analysis) { match *it { etcd_logs::Analysis { files: ref f0, other_files: ref f1, unreadable: ref f2, members: ref f3, start: ref f4, end: ref f5, timers: ref f6, pre_vote: ref f7, leaders: ref f8, gaps: ref f9, findings: ref f10, spans: ref f11, votes: ref f12, silences: ref f13, events: ref f14, } => { let _: *const std::vec::Vec<std::string::String> = f0; let _: *const std::vec::Vec<std::string::String> = f1; let _: *const std::vec::Vec<(std::string::String, etcd_logs::Unreadable,)> = f2; let _: *const std::vec::Vec<etcd_logs::Member> = f3; let _: *const etcd_logs::Time = f4; let _: *const etcd_logs::Time = f5; let _: *const (i64, i64,) = f6; let _: *const bool = f7; let _: *const std::vec::Vec<etcd_logs::Leadership> = f8; let _: *const std::vec::Vec<etcd_logs::Gap> = f9; let _: *const std::vec::Vec<etcd_logs::Finding> = f10; let _: *const std::vec::Vec<etcd_logs::Span> = f11; let _: *const std::vec::Vec<etcd_logs::Vote> = f12; let _: *const std::vec::Vec<etcd_logs::Silence> = f13; let _: *const std::vec::Vec<etcd_logs::Event> = f14; } } } };
const _: () = { fn needs<'any>() where etcd_logs::Analysis: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Analysis, a1: &etcd_logs::Finding, a2: etcd_text::Language) -> etcd_logs::Explanation { <etcd_logs::Analysis>::explain(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Analysis, a1: etcd_logs::LineLocation) -> std::string::String { <etcd_logs::Analysis>::format_location(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Analysis) -> bool { <etcd_logs::Analysis>::has_timestamps(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Analysis) -> (impl std::iter::Iterator<Item = &'this etcd_logs::Member>) { <etcd_logs::Analysis>::missing_logs(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Analysis) -> (impl std::iter::Iterator<Item = &'this etcd_logs::Gap>) { <etcd_logs::Analysis>::outages(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Analysis, a1: etcd_logs::LineLocation) -> std::string::String { <etcd_logs::Analysis>::place(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Analysis, a1: &etcd_logs::Finding, a2: etcd_text::Language) -> etcd_logs::Explanation { <etcd_logs::Analysis>::say(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Analysis, a1: &etcd_logs::Finding) -> std::option::Option<std::string::String> { <etcd_logs::Analysis>::scenario(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Analysis, a1: etcd_text::Language) -> std::string::String { <etcd_logs::Analysis>::summary(a0, a1) } };
use etcd_logs::Answer as _;
const _: () = { fn f(it: &etcd_logs::Certainty) { match *it { 
    etcd_logs::Certainty::Proved => {}
    etcd_logs::Certainty::Likely => {} } } };
const _: () = { fn needs<'any>() where etcd_logs::Certainty: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::ConnectionError) { match *it { 
    etcd_logs::ConnectionError::Closed => {}
    etcd_logs::ConnectionError::Broken => {}
    etcd_logs::ConnectionError::TimedOut => {}
    etcd_logs::ConnectionError::Refused => {}
    etcd_logs::ConnectionError::NoRoute => {}
    etcd_logs::ConnectionError::Certificate => {}
    etcd_logs::ConnectionError::ShuttingDown => {}
    etcd_logs::ConnectionError::Other => {} } } };
const _: () = { fn needs<'any>() where etcd_logs::ConnectionError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::Event) { match *it { etcd_logs::Event { at: ref f0, member: ref f1, kind: ref f2, place: ref f3, } => { let _: *const etcd_logs::Time = f0; let _: *const std::option::Option<usize> = f1; let _: *const etcd_logs::EventKind = f2; let _: *const etcd_logs::LineLocation = f3; } } } };
const _: () = { fn needs<'any>() where etcd_logs::Event: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::EventKind) { match *it { 
    etcd_logs::EventKind::ProcessStarted => {}
    etcd_logs::EventKind::RaftStarted { term: ref f0, last: ref f1, } => { let _: *const u64 = f0; let _: *const etcd_logs::LogEnd = f1; }
    etcd_logs::EventKind::StopRequested => {}
    etcd_logs::EventKind::ProcessFailed(ref f0, ) => { let _: *const etcd_logs::Failure = f0; }
    etcd_logs::EventKind::Voters(ref f0, ) => { let _: *const std::boxed::Box<[u64]> = f0; }
    etcd_logs::EventKind::ElectionStarted { term: ref f0, times: ref f1, } => { let _: *const u64 = f0; let _: *const u32 = f1; }
    etcd_logs::EventKind::RoleChanged { role: ref f0, term: ref f1, } => { let _: *const etcd_logs::Role = f0; let _: *const u64 = f1; }
    etcd_logs::EventKind::VoteRequested { to: ref f0, term: ref f1, last: ref f2, pre: ref f3, } => { let _: *const u64 = f0; let _: *const u64 = f1; let _: *const etcd_logs::LogEnd = f2; let _: *const bool = f3; }
    etcd_logs::EventKind::VoteAnswered { to: ref f0, term: ref f1, last: ref f2, pre: ref f3, answer: ref f4, } => { let _: *const u64 = f0; let _: *const u64 = f1; let _: *const etcd_logs::LogEnd = f2; let _: *const bool = f3; let _: *const etcd_logs::VoteOutcome = f4; }
    etcd_logs::EventKind::AnswerReceived { from: ref f0, term: ref f1, pre: ref f2, granted: ref f3, } => { let _: *const u64 = f0; let _: *const u64 = f1; let _: *const bool = f2; let _: *const bool = f3; }
    etcd_logs::EventKind::HigherTerm { own: ref f0, from: ref f1, term: ref f2, from_leader: ref f3, } => { let _: *const u64 = f0; let _: *const u64 = f1; let _: *const u64 = f2; let _: *const bool = f3; }
    etcd_logs::EventKind::LeaderChanged { leader: ref f0, previous: ref f1, term: ref f2, } => { let _: *const std::option::Option<u64> = f0; let _: *const std::option::Option<u64> = f1; let _: *const u64 = f2; }
    etcd_logs::EventKind::SteppedDown => {}
    etcd_logs::EventKind::HandOverStarted { to: ref f0, } => { let _: *const u64 = f0; }
    etcd_logs::EventKind::TimeoutNow { from: ref f0, term: ref f1, } => { let _: *const u64 = f0; let _: *const u64 = f1; }
    etcd_logs::EventKind::HandOverFailed => {}
    etcd_logs::EventKind::Truncated { index: ref f0, } => { let _: *const u64 = f0; }
    etcd_logs::EventKind::SnapshotRestored { index: ref f0, } => { let _: *const u64 = f0; }
    etcd_logs::EventKind::SnapshotStarted { to: ref f0, bytes: ref f1, } => { let _: *const u64 = f0; let _: *const u64 = f1; }
    etcd_logs::EventKind::LateHeartbeat { to: ref f0, silence: ref f1, } => { let _: *const u64 = f0; let _: *const i64 = f1; }
    etcd_logs::EventKind::SlowSync { took: ref f0, } => { let _: *const i64 = f0; }
    etcd_logs::EventKind::SlowRequest { took: ref f0, } => { let _: *const i64 = f0; }
    etcd_logs::EventKind::StreamLost { peer: ref f0, error: ref f1, } => { let _: *const u64 = f0; let _: *const etcd_logs::ConnectionError = f1; }
    etcd_logs::EventKind::PeerUnreachable { peer: ref f0, error: ref f1, } => { let _: *const u64 = f0; let _: *const etcd_logs::ConnectionError = f1; }
    etcd_logs::EventKind::PeerReachable { peer: ref f0, } => { let _: *const u64 = f0; }
    etcd_logs::EventKind::ClusterMismatch { peer: ref f0, cluster: ref f1, own: ref f2, } => { let _: *const u64 = f0; let _: *const u64 = f1; let _: *const u64 = f2; }
    etcd_logs::EventKind::PeerRemoved { peer: ref f0, } => { let _: *const u64 = f0; }
    etcd_logs::EventKind::Removed => {}
    etcd_logs::EventKind::NoSpace => {}
    etcd_logs::EventKind::ClockDrift { peer: ref f0, drift: ref f1, } => { let _: *const u64 = f0; let _: *const i64 = f1; }
    etcd_logs::EventKind::Defragmented { took: ref f0, } => { let _: *const i64 = f0; }
    etcd_logs::EventKind::Alive => {} } } };
const _: () = { fn needs<'any>() where etcd_logs::EventKind: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::Explanation) { match *it { etcd_logs::Explanation { headline: ref f0, why: ref f1, sure: ref f2, unlike: ref f3, remedy: ref f4, } => { let _: *const std::string::String = f0; let _: *const std::string::String = f1; let _: *const std::string::String = f2; let _: *const std::string::String = f3; let _: *const std::string::String = f4; } } } };
const _: () = { fn needs<'any>() where etcd_logs::Explanation: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::Failure) { match *it { 
    etcd_logs::Failure::Damaged => {}
    etcd_logs::Failure::DiskFull => {}
    etcd_logs::Failure::Membership => {}
    etcd_logs::Failure::OutOfMemory => {}
    etcd_logs::Failure::AddressInUse => {}
    etcd_logs::Failure::Other => {} } } };
const _: () = { fn needs<'any>() where etcd_logs::Failure: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::Finding) { match *it { etcd_logs::Finding { kind: ref f0, sure: ref f1, member: ref f2, from: ref f3, until: ref f4, times: ref f5, values: ref f6, lines: ref f7, missing: ref f8, kept_out: ref f9, } => { let _: *const etcd_logs::FindingKind = f0; let _: *const etcd_logs::Certainty = f1; let _: *const std::option::Option<usize> = f2; let _: *const etcd_logs::Time = f3; let _: *const std::option::Option<etcd_logs::Time> = f4; let _: *const usize = f5; let _: *const std::vec::Vec<(&'static str, etcd_logs::Value,)> = f6; let _: *const std::vec::Vec<etcd_logs::LineLocation> = f7; let _: *const std::option::Option<usize> = f8; let _: *const bool = f9; } } } };
const _: () = { fn needs<'any>() where etcd_logs::Finding: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Finding, a1: &etcd_logs::Gap) -> bool { <etcd_logs::Finding>::includes(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Finding) -> bool { <etcd_logs::Finding>::is_recovery(a0) } };
const _: () = { fn f(it: &etcd_logs::FindingKind) { match *it { 
    etcd_logs::FindingKind::SlowDisk => {}
    etcd_logs::FindingKind::StoodStill => {}
    etcd_logs::FindingKind::Killed => {}
    etcd_logs::FindingKind::Stopped => {}
    etcd_logs::FindingKind::Network => {}
    etcd_logs::FindingKind::HandedOver => {}
    etcd_logs::FindingKind::DisruptiveMember => {}
    etcd_logs::FindingKind::QuorumLost => {}
    etcd_logs::FindingKind::NeverReachable => {}
    etcd_logs::FindingKind::WrongCluster => {}
    etcd_logs::FindingKind::DamagedLog => {}
    etcd_logs::FindingKind::Removed => {}
    etcd_logs::FindingKind::NoLeaderYet => {}
    etcd_logs::FindingKind::EverybodyStopped => {}
    etcd_logs::FindingKind::Unknown => {}
    etcd_logs::FindingKind::DiskFull => {}
    etcd_logs::FindingKind::OutOfMemory => {}
    etcd_logs::FindingKind::FarBehind => {}
    etcd_logs::FindingKind::SpaceExceeded => {}
    etcd_logs::FindingKind::Certificates => {}
    etcd_logs::FindingKind::Defragmented => {}
    etcd_logs::FindingKind::ClocksDiffer => {}
    etcd_logs::FindingKind::LateHeartbeats => {}
    etcd_logs::FindingKind::AllStoodStill => {}
    etcd_logs::FindingKind::LostContact => {}
    etcd_logs::FindingKind::Unheard => {}
    etcd_logs::FindingKind::Mute => {}
    etcd_logs::FindingKind::SlowWrites => {}
    etcd_logs::FindingKind::Failed => {}
    etcd_logs::FindingKind::AllCrashed => {} } } };
const _: () = { fn needs<'any>() where etcd_logs::FindingKind: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: etcd_logs::FindingKind) -> bool { <etcd_logs::FindingKind>::is_harmless(a0) } };
const _: () = { fn f(a0: etcd_logs::FindingKind) -> &'static str { <etcd_logs::FindingKind>::name(a0) } };
const _: () = { fn f(it: &etcd_logs::Gap) { match *it { etcd_logs::Gap { from: ref f0, until: ref f1, cause: ref f2, member: ref f3, sure: ref f4, lines: ref f5, kept_out: ref f6, } => { let _: *const etcd_logs::Time = f0; let _: *const std::option::Option<etcd_logs::Time> = f1; let _: *const etcd_logs::FindingKind = f2; let _: *const std::option::Option<usize> = f3; let _: *const etcd_logs::Certainty = f4; let _: *const std::vec::Vec<etcd_logs::LineLocation> = f5; let _: *const bool = f6; } } } };
const _: () = { fn needs<'any>() where etcd_logs::Gap: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use etcd_logs::Kind as _;
use etcd_logs::Language as _;
const _: () = { fn f(it: *mut etcd_logs::Lead) -> *mut etcd_logs::Leadership { it } };
const _: () = { fn f(it: &etcd_logs::Leadership) { match *it { etcd_logs::Leadership { term: ref f0, leader: ref f1, from: ref f2, until: ref f3, line: ref f4, elected: ref f5, ended: ref f6, } => { let _: *const u64 = f0; let _: *const usize = f1; let _: *const etcd_logs::Time = f2; let _: *const std::option::Option<etcd_logs::Time> = f3; let _: *const etcd_logs::LineLocation = f4; let _: *const bool = f5; let _: *const bool = f6; } } } };
const _: () = { fn needs<'any>() where etcd_logs::Leadership: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::LineLocation) { match *it { etcd_logs::LineLocation { file: ref f0, line: ref f1, offset: ref f2, } => { let _: *const u32 = f0; let _: *const u32 = f1; let _: *const u64 = f2; } } } };
const _: () = { fn needs<'any>() where etcd_logs::LineLocation: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::LogEnd) { match *it { etcd_logs::LogEnd { term: ref f0, index: ref f1, } => { let _: *const u64 = f0; let _: *const u64 = f1; } } } };
const _: () = { fn needs<'any>() where etcd_logs::LogEnd: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::Member) { match *it { etcd_logs::Member { id: ref f0, name: ref f1, has_log: ref f2, foreign: ref f3, clock: ref f4, } => { let _: *const u64 = f0; let _: *const std::option::Option<std::string::String> = f1; let _: *const bool = f2; let _: *const bool = f3; let _: *const i64 = f4; } } } };
const _: () = { fn needs<'any>() where etcd_logs::Member: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Member) -> std::string::String { <etcd_logs::Member>::label(a0) } };
const _: () = { fn f(it: &etcd_logs::Note) { match *it { etcd_logs::Note { .. } => { } } } };
const _: () = { fn needs<'any>() where etcd_logs::Note: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Note, a1: etcd_text::Language) -> std::string::String { <etcd_logs::Note>::describe(a0, a1) } };
const _: () = { fn f(it: *mut etcd_logs::Place) -> *mut etcd_logs::LineLocation { it } };
const _: () = { fn f(it: *mut etcd_logs::Progress) -> *mut etcd_logs::ReadProgress { it } };
const _: () = { fn f(it: &etcd_logs::ReadProgress) { match *it { etcd_logs::ReadProgress { bytes: ref f0, lines: ref f1, etcd: ref f2, unread: ref f3, left_out: ref f4, } => { let _: *const u64 = f0; let _: *const u64 = f1; let _: *const u64 = f2; let _: *const u64 = f3; let _: *const u64 = f4; } } } };
const _: () = { fn needs<'any>() where etcd_logs::ReadProgress: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::Reader) { match *it { etcd_logs::Reader { .. } => { } } } };
const _: () = { fn needs<'any>() where etcd_logs::Reader: std::default::Default + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Reader) -> etcd_logs::Analysis { <etcd_logs::Reader>::analysis(a0) } };
const _: () = { fn f<'this>(a0: &'this mut etcd_logs::Reader) { <etcd_logs::Reader>::close(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Reader, a1: &etcd_logs::Analysis) -> std::vec::Vec<etcd_logs::Note> { <etcd_logs::Reader>::notes(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut etcd_logs::Reader, a1: &str, a2: std::option::Option<i64>) { <etcd_logs::Reader>::open(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Reader) -> etcd_logs::ReadProgress { <etcd_logs::Reader>::progress(a0) } };
const _: () = { fn f<'this>(a0: &'this mut etcd_logs::Reader, a1: &[u8]) { <etcd_logs::Reader>::push(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Reader, a1: u32) -> (u32, bool,) { <etcd_logs::Reader>::source(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this etcd_logs::Reader) -> etcd_logs::Analysis { <etcd_logs::Reader>::story(a0) } };
const _: () = { fn f(it: &etcd_logs::Role) { match *it { 
    etcd_logs::Role::Follower => {}
    etcd_logs::Role::PreCandidate => {}
    etcd_logs::Role::Candidate => {}
    etcd_logs::Role::Leader => {} } } };
const _: () = { fn needs<'any>() where etcd_logs::Role: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::Silence) { match *it { etcd_logs::Silence { member: ref f0, from: ref f1, until: ref f2, line: ref f3, } => { let _: *const usize = f0; let _: *const etcd_logs::Time = f1; let _: *const etcd_logs::Time = f2; let _: *const etcd_logs::LineLocation = f3; } } } };
const _: () = { fn needs<'any>() where etcd_logs::Silence: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::Span) { match *it { etcd_logs::Span { member: ref f0, from: ref f1, until: ref f2, role: ref f3, term: ref f4, leader: ref f5, } => { let _: *const usize = f0; let _: *const etcd_logs::Time = f1; let _: *const std::option::Option<etcd_logs::Time> = f2; let _: *const std::option::Option<etcd_logs::Role> = f3; let _: *const u64 = f4; let _: *const std::option::Option<usize> = f5; } } } };
const _: () = { fn needs<'any>() where etcd_logs::Span: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: *mut etcd_logs::Story) -> *mut etcd_logs::Analysis { it } };
const _: () = { fn f(it: &etcd_logs::Time) { match *it { etcd_logs::Time(ref f0, ) => { let _: *const i64 = f0; } } } };
const _: () = { fn needs<'any>() where etcd_logs::Time: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: etcd_logs::Time) -> i64 { <etcd_logs::Time>::millis(a0) } };
const _: () = { fn f(it: &etcd_logs::Unreadable) { match *it { 
    etcd_logs::Unreadable::Bzip2 => {}
    etcd_logs::Unreadable::Zstd => {}
    etcd_logs::Unreadable::SevenZip => {}
    etcd_logs::Unreadable::Rar => {}
    etcd_logs::Unreadable::SystemdJournal => {}
    etcd_logs::Unreadable::Pdf => {}
    etcd_logs::Unreadable::Image => {}
    etcd_logs::Unreadable::MixedMembers => {}
    etcd_logs::Unreadable::Encrypted => {}
    etcd_logs::Unreadable::Damaged => {}
    etcd_logs::Unreadable::Truncated => {}
    etcd_logs::Unreadable::TruncatedArchive => {}
    etcd_logs::Unreadable::ZipMethod => {}
    etcd_logs::Unreadable::TooDeep => {}
    etcd_logs::Unreadable::TooManyEntries => {}
    etcd_logs::Unreadable::ExportTooLarge => {}
    _ => {} } } };
const _: () = { fn needs<'any>() where etcd_logs::Unreadable: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: etcd_logs::Unreadable, a1: etcd_text::Language) -> &'static str { <etcd_logs::Unreadable>::describe(a0, a1) } };
const _: () = { fn f(a0: etcd_logs::Unreadable) -> bool { <etcd_logs::Unreadable>::is_truncation(a0) } };
const _: () = { fn f(a0: etcd_logs::Unreadable, a1: etcd_text::Language) -> &'static str { <etcd_logs::Unreadable>::say(a0, a1) } };
const _: () = { fn f(it: &etcd_logs::Value) { match *it { 
    etcd_logs::Value::Member(ref f0, ) => { let _: *const usize = f0; }
    etcd_logs::Value::Members(ref f0, ) => { let _: *const std::vec::Vec<usize> = f0; }
    etcd_logs::Value::Duration(ref f0, ) => { let _: *const i64 = f0; }
    etcd_logs::Value::Lasting(ref f0, ) => { let _: *const std::option::Option<i64> = f0; }
    etcd_logs::Value::Count(ref f0, ) => { let _: *const u64 = f0; }
    etcd_logs::Value::Bytes(ref f0, ) => { let _: *const u64 = f0; }
    etcd_logs::Value::Id(ref f0, ) => { let _: *const u64 = f0; }
    etcd_logs::Value::Text(ref f0, ) => { let _: *const std::string::String = f0; } } } };
const _: () = { fn needs<'any>() where etcd_logs::Value: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::Vote) { match *it { etcd_logs::Vote { candidate: ref f0, voter: ref f1, term: ref f2, pre: ref f3, asked: ref f4, answer: ref f5, line: ref f6, } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const u64 = f2; let _: *const bool = f3; let _: *const std::option::Option<etcd_logs::Time> = f4; let _: *const std::option::Option<(etcd_logs::Time, etcd_logs::VoteOutcome,)> = f5; let _: *const etcd_logs::LineLocation = f6; } } } };
const _: () = { fn needs<'any>() where etcd_logs::Vote: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_logs::VoteOutcome) { match *it { 
    etcd_logs::VoteOutcome::Granted => {}
    etcd_logs::VoteOutcome::Refused => {}
    etcd_logs::VoteOutcome::Ignored => {} } } };
const _: () = { fn needs<'any>() where etcd_logs::VoteOutcome: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: i64, a1: etcd_text::Language) -> std::string::String { etcd_logs::duration(a0, a1) } };
const _: () = { fn f(a0: &[u8]) -> std::vec::Vec<u8> { etcd_logs::unpack(a0) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_etcd_text {
const _: () = { fn needs<'any, T>() where T: 'any, [T; 2]: std::convert::From<etcd_text::Localized<T>> {} fn f<'any, T>() where T: 'any { needs::<T>() } };
const _: () = { fn f(it: &etcd_text::Args) { match *it { etcd_text::Args { .. } => { } } } };
const _: () = { fn needs<'any>() where etcd_text::Args: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: etcd_text::Args, a1: &'static str, a2: u64) -> etcd_text::Args { <etcd_text::Args>::count(a0, a1, a2) } };
const _: () = { fn f(a0: etcd_text::Args, a1: &'static str, a2: etcd_text::Localized<(impl std::fmt::Display)>, a3: u64) -> etcd_text::Args { <etcd_text::Args>::counted(a0, a1, a2, a3) } };
const _: () = { fn f(a0: etcd_text::Args, a1: &'static str, a2: bool) -> etcd_text::Args { <etcd_text::Args>::flag(a0, a1, a2) } };
const _: () = { fn f(a0: etcd_text::Args, a1: &'static str, a2: etcd_text::Localized<(impl std::fmt::Display)>) -> etcd_text::Args { <etcd_text::Args>::localized(a0, a1, a2) } };
const _: () = { fn f() -> etcd_text::Args { <etcd_text::Args>::new() } };
const _: () = { fn f(a0: etcd_text::Args, a1: &'static str, a2: (impl std::fmt::Display)) -> etcd_text::Args { <etcd_text::Args>::text(a0, a1, a2) } };
const _: () = { fn f(it: &etcd_text::Language) { match *it { 
    etcd_text::Language::English => {}
    etcd_text::Language::Chinese => {} } } };
const _: () = { fn needs<'any>() where etcd_text::Language: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { const fn f() { let _: [etcd_text::Language; 2] = <etcd_text::Language>::ALL; } };
const _: () = { const fn f(a0: etcd_text::Language) -> &'static str { <etcd_text::Language>::list_separator(a0) } };
const _: () = { const fn f(a0: etcd_text::Language) -> &'static str { <etcd_text::Language>::sentence_separator(a0) } };
const _: () = { fn f<T>(it: &etcd_text::Localized<T>) { match *it { etcd_text::Localized { en: ref f0, zh: ref f1, } => { let _: *const T = f0; let _: *const T = f1; } } } };
const _: () = { fn f<'this>(a0: &'this etcd_text::Localized) -> std::result::Result<(), etcd_text::TemplateError> { <etcd_text::Localized>::check(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_text::Localized, a1: etcd_text::Language, a2: &etcd_text::Args) -> std::string::String { <etcd_text::Localized>::format(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this etcd_text::Localized, a1: &etcd_text::Args) -> etcd_text::Localized<std::string::String> { <etcd_text::Localized>::format_both(a0, a1) } };
const _: () = { fn f<T>(a0: (impl std::ops::FnMut(etcd_text::Language) -> T)) -> etcd_text::Localized<T> { <etcd_text::Localized<T>>::from_fn(a0) } };
const _: () = { fn f<'this, T>(a0: &'this etcd_text::Localized<T>, a1: etcd_text::Language) -> &'this T { <etcd_text::Localized<T>>::get(a0, a1) } };
const _: () = { fn needs<'any, T>() where T: std::clone::Clone, T: 'any, etcd_text::Localized<T>: std::clone::Clone {} fn f<'any, T>() where T: std::clone::Clone, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: std::cmp::Eq, T: 'any, etcd_text::Localized<T>: std::cmp::Eq {} fn f<'any, T>() where T: std::cmp::Eq, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: std::cmp::PartialEq, T: 'any, etcd_text::Localized<T>: std::cmp::PartialEq {} fn f<'any, T>() where T: std::cmp::PartialEq, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: std::default::Default, T: 'any, etcd_text::Localized<T>: std::default::Default {} fn f<'any, T>() where T: std::default::Default, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: std::fmt::Debug, T: 'any, etcd_text::Localized<T>: std::fmt::Debug {} fn f<'any, T>() where T: std::fmt::Debug, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: std::marker::Copy, T: 'any, etcd_text::Localized<T>: std::marker::Copy {} fn f<'any, T>() where T: std::marker::Copy, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: std::marker::Send, T: 'any, etcd_text::Localized<T>: std::marker::Send {} fn f<'any, T>() where T: std::marker::Send, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: std::marker::Sync, T: 'any, etcd_text::Localized<T>: std::marker::Sync {} fn f<'any, T>() where T: std::marker::Sync, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: std::marker::Unpin, T: 'any, etcd_text::Localized<T>: std::marker::Unpin {} fn f<'any, T>() where T: std::marker::Unpin, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: std::panic::RefUnwindSafe, T: 'any, etcd_text::Localized<T>: std::panic::RefUnwindSafe {} fn f<'any, T>() where T: std::panic::RefUnwindSafe, T: 'any { needs::<T>() } };
const _: () = { fn needs<'any, T>() where T: std::panic::UnwindSafe, T: 'any, etcd_text::Localized<T>: std::panic::UnwindSafe {} fn f<'any, T>() where T: std::panic::UnwindSafe, T: 'any { needs::<T>() } };
const _: () = { fn f(it: &etcd_text::TemplateError) { match *it { 
    etcd_text::TemplateError::Syntax(ref f0, ) => { let _: *const etcd_text::Language = f0; }
    etcd_text::TemplateError::UnmatchedPlaceholder(ref f0, ) => { let _: *const &'static str = f0; } } } };
const _: () = { fn needs<'any>() where etcd_text::TemplateError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &str) -> std::string::String { etcd_text::escape_controls(a0) } };
use etcd_text::html as _;
const _: () = { fn f(a0: &str) -> std::string::String { etcd_text::html::escape(a0) } };
use etcd_text::preferences as _;
const _: &str = etcd_text::preferences::KEY;
const _: () = { fn f<'a>(it: &etcd_text::preferences::StoredPreferences<'a>) { match *it { etcd_text::preferences::StoredPreferences { theme: ref f0, locale: ref f1, depth: ref f2, stop: ref f3, text_size: ref f4, tab: ref f5, panel_width: ref f6, character_keys: ref f7, } => { let _: *const &'a str = f0; let _: *const &'a str = f1; let _: *const &'a str = f2; let _: *const &'a str = f3; let _: *const &'a str = f4; let _: *const &'a str = f5; let _: *const &'a str = f6; let _: *const &'a str = f7; } } } };
const _: () = { fn f<'a, 'this>(a0: &'this etcd_text::preferences::StoredPreferences<'a>) -> std::string::String { <etcd_text::preferences::StoredPreferences<'a>>::encode(a0) } };
const _: () = { fn f<'a>(a0: &'a str) -> etcd_text::preferences::StoredPreferences<'a> { <etcd_text::preferences::StoredPreferences<'a>>::parse(a0) } };
const _: () = { fn needs<'a, 'any>() where etcd_text::preferences::StoredPreferences<'a>: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'a, 'any>() { needs() } };
use etcd_text::procedure as _;
const _: etcd_text::procedure::Procedure = etcd_text::procedure::BACK_UP_DIRECTORIES;
const _: etcd_text::procedure::Procedure = etcd_text::procedure::CHECK_AND_BACK_UP;
const _: etcd_text::procedure::Procedure = etcd_text::procedure::CHOOSE_FILE;
const _: etcd_text::procedure::Procedure = etcd_text::procedure::COMPACT;
const _: etcd_text::procedure::Procedure = etcd_text::procedure::CONNECT;
const _: etcd_text::procedure::Procedure = etcd_text::procedure::FORCE_NEW_CLUSTER;
const _: () = { fn f(it: *mut etcd_text::procedure::Procedure) -> *mut &'static [etcd_text::Localized] { it } };
const _: etcd_text::procedure::Procedure = etcd_text::procedure::REPLACE_MEMBERS;
const _: etcd_text::procedure::Procedure = etcd_text::procedure::RESTORE;
const _: etcd_text::procedure::Procedure = etcd_text::procedure::SNAPSHOT_AFTER_FORCE;
const _: etcd_text::procedure::Procedure = etcd_text::procedure::START_ADDED_MEMBER;
const _: () = { fn f(a0: &[&[etcd_text::Localized]]) -> etcd_text::Localized<std::string::String> { etcd_text::procedure::paragraph(a0) } };
use etcd_text::templates as _;
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_etcd_wal {
const _: () = { fn f(it: &etcd_wal::Cluster) { match *it { etcd_wal::Cluster { members: ref f0, agree: ref f1, .. } => { let _: *const std::vec::Vec<etcd_wal::Member> = f0; let _: *const raft_core::Index = f1; } } } };
const _: () = { fn needs<'any>() where etcd_wal::Cluster: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster) -> std::vec::Vec<raft_core::NodeId> { <etcd_wal::Cluster>::absent(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster) -> std::vec::Vec<etcd_text::Localized<std::string::String>> { <etcd_wal::Cluster>::details(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster, a1: &etcd_wal::Member, a2: raft_core::Index) -> std::option::Option<(raft_core::Term, std::string::String,)> { <etcd_wal::Cluster>::entry(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster) -> std::vec::Vec<etcd_text::Localized<std::string::String>> { <etcd_wal::Cluster>::file_problems(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster) -> etcd_wal::Words { <etcd_wal::Cluster>::headline(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster, a1: &etcd_wal::Member) -> std::option::Option<raft_core::Index> { <etcd_wal::Cluster>::lost_from(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster, a1: raft_core::NodeId) -> std::string::String { <etcd_wal::Cluster>::name(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster) -> std::vec::Vec<&'this etcd_wal::Member> { <etcd_wal::Cluster>::newest(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster) -> std::collections::BTreeSet<raft_core::Index> { <etcd_wal::Cluster>::notable_indexes(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster) -> std::vec::Vec<etcd_wal::Words> { <etcd_wal::Cluster>::notes(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster) -> std::string::String { <etcd_wal::Cluster>::script(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster) -> std::collections::BTreeSet<raft_core::Index> { <etcd_wal::Cluster>::shown(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster) -> etcd_text::Localized<std::string::String> { <etcd_wal::Cluster>::summary(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Cluster) -> std::vec::Vec<etcd_wal::Words> { <etcd_wal::Cluster>::troubles(a0) } };
const _: () = { fn f(it: &etcd_wal::Corruption) { match *it { etcd_wal::Corruption { file: ref f0, at: ref f1, why: ref f2, } => { let _: *const std::string::String = f0; let _: *const u64 = f1; let _: *const std::string::String = f2; } } } };
const _: () = { fn needs<'any>() where etcd_wal::Corruption: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &etcd_wal::Member) { match *it { etcd_wal::Member { name: ref f0, id: ref f1, cluster: ref f2, state: ref f3, snapshot: ref f4, torn: ref f5, damage: ref f6, .. } => { let _: *const std::string::String = f0; let _: *const u64 = f1; let _: *const u64 = f2; let _: *const raft_core::HardState = f3; let _: *const raft_core::EntryId = f4; let _: *const std::option::Option<etcd_wal::Corruption> = f5; let _: *const std::option::Option<etcd_wal::Corruption> = f6; } } } };
const _: () = { fn needs<'any>() where etcd_wal::Member: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Member, a1: raft_core::Index) -> std::option::Option<raft_core::ConfState> { <etcd_wal::Member>::config(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Member) -> &'this [(raft_core::Index, std::string::String,)] { <etcd_wal::Member>::entries_after_damage(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Member) -> raft_core::Index { <etcd_wal::Member>::first(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Member) -> raft_core::EntryId { <etcd_wal::Member>::last(a0) } };
const _: () = { fn f(it: &etcd_wal::Reader) { match *it { etcd_wal::Reader { .. } => { } } } };
const _: () = { fn needs<'any>() where etcd_wal::Reader: std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut etcd_wal::Reader, a1: &str, a2: &mut (dyn std::io::Read)) { <etcd_wal::Reader>::add(a0, a1, a2) } };
const _: () = { fn f(a0: etcd_wal::Reader) -> std::result::Result<etcd_wal::Cluster, etcd_wal::Words> { <etcd_wal::Reader>::finish(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Reader) -> bool { <etcd_wal::Reader>::has_values(a0) } };
const _: () = { fn f(a0: etcd_wal::Reader) -> std::result::Result<etcd_wal::Cluster, etcd_text::Localized<std::string::String>> { <etcd_wal::Reader>::into_cluster(a0) } };
const _: () = { fn f<'this>(a0: &'this etcd_wal::Reader) -> bool { <etcd_wal::Reader>::is_empty(a0) } };
const _: () = { fn f(a0: bool) -> etcd_wal::Reader { <etcd_wal::Reader>::new(a0) } };
const _: () = { fn f(it: *mut etcd_wal::Trouble) -> *mut etcd_wal::Corruption { it } };
const _: () = { fn f(it: *mut etcd_wal::Words) -> *mut [std::string::String; 2] { it } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_file_server {
const _: () = { fn f(a0: tiny_http::Request, a1: (impl std::ops::FnOnce(&str) -> std::option::Option<std::vec::Vec<u8>>)) -> std::io::Result<()> { file_server::respond(a0, a1) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_inspector {
use inspector::catalogue as _;
const _: &[inspector::catalogue::GoFunction] = inspector::catalogue::FUNCTIONS;
const _: () = { fn f(it: &inspector::catalogue::GoFunction) { match *it { inspector::catalogue::GoFunction { name: ref f0, group: ref f1, file: ref f2, line: ref f3, } => { let _: *const &'static str = f0; let _: *const inspector::catalogue::Group = f1; let _: *const &'static str = f2; let _: *const u16 = f3; } } } };
const _: () = { fn needs<'any>() where inspector::catalogue::GoFunction: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this inspector::catalogue::GoFunction) -> std::string::String { <inspector::catalogue::GoFunction>::url(a0) } };
const _: () = { fn f(it: &inspector::catalogue::Group) { match *it { 
    inspector::catalogue::Group::Dispatch => {}
    inspector::catalogue::Group::Election => {}
    inspector::catalogue::Group::Replication => {}
    inspector::catalogue::Group::Log => {}
    inspector::catalogue::Group::Progress => {}
    inspector::catalogue::Group::Snapshot => {}
    inspector::catalogue::Group::Membership => {}
    inspector::catalogue::Group::Read => {}
    inspector::catalogue::Group::Ready => {}
    inspector::catalogue::Group::Host => {} } } };
const _: () = { fn needs<'any>() where inspector::catalogue::Group: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: &[inspector::catalogue::GoFunction] = inspector::catalogue::PARTS;
const _: () = { fn f(a0: &str) -> std::option::Option<&'static inspector::catalogue::GoFunction> { inspector::catalogue::find(a0) } };
const _: () = { fn f(a0: &str) -> std::option::Option<&'static inspector::catalogue::GoFunction> { inspector::catalogue::resolve(a0) } };
use inspector::etcd_tree as _;
const _: () = { fn f(a0: &[raft_core::calls::Call]) -> std::vec::Vec<std::string::String> { inspector::etcd_tree::lines(a0) } };
use inspector::fields as _;
const _: () = { fn f(it: &inspector::fields::Change) { match *it { 
    inspector::fields::Change::None => {}
    inspector::fields::Change::Inside => {}
    inspector::fields::Change::New => {}
    inspector::fields::Change::From(ref f0, ) => { let _: *const inspector::fields::Value = f0; } } } };
const _: () = { fn needs<'any>() where inspector::fields::Change: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &inspector::fields::Field) { match *it { inspector::fields::Field { path: ref f0, explanation: ref f1, depth: ref f2, name: ref f3, detail: ref f4, value: ref f5, kind: ref f6, starts_expanded: ref f7, target: ref f8, change: ref f9, .. } => { let _: *const std::string::String = f0; let _: *const std::string::String = f1; let _: *const usize = f2; let _: *const std::string::String = f3; let _: *const std::string::String = f4; let _: *const inspector::fields::Value = f5; let _: *const inspector::fields::Kind = f6; let _: *const bool = f7; let _: *const std::option::Option<inspector::fields::Target> = f8; let _: *const inspector::fields::Change = f9; } } } };
const _: () = { fn needs<'any>() where inspector::fields::Field: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this inspector::fields::Field, a1: &str) -> bool { <inspector::fields::Field>::is_ancestor_of(a0, a1) } };
const _: () = { fn f(it: &inspector::fields::Kind) { match *it { 
    inspector::fields::Kind::Variable => {}
    inspector::fields::Kind::Summary => {}
    inspector::fields::Kind::Stage(ref f0, ) => { let _: *const cluster::view::HostStage = f0; } } } };
const _: () = { fn needs<'any>() where inspector::fields::Kind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: &[cluster::view::HostStage] = inspector::fields::SYNC_STAGES;
const _: () = { fn f(it: &inspector::fields::Status) { match *it { 
    inspector::fields::Status::Idle => {}
    inspector::fields::Status::NotTaken => {}
    inspector::fields::Status::Taken => {}
    inspector::fields::Status::NextStage(ref f0, ) => { let _: *const cluster::view::HostStage = f0; }
    inspector::fields::Status::Done => {}
    inspector::fields::Status::JustRan => {}
    inspector::fields::Status::Next => {}
    inspector::fields::Status::Pending => {}
    inspector::fields::Status::Skipped => {}
    inspector::fields::Status::Written => {}
    inspector::fields::Status::Fsynced => {}
    inspector::fields::Status::Torn => {}
    inspector::fields::Status::Unsynced(ref f0, ) => { let _: *const usize = f0; }
    inspector::fields::Status::LoadedAtRestart => {}
    inspector::fields::Status::Omitted(ref f0, ) => { let _: *const usize = f0; }
    inspector::fields::Status::CommitLost { before: ref f0, after: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; } } } };
const _: () = { fn needs<'any>() where inspector::fields::Status: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &inspector::fields::Target) { match *it { 
    inspector::fields::Target::Committed => {}
    inspector::fields::Target::Applied => {}
    inspector::fields::Target::Unstable => {}
    inspector::fields::Target::Storage => {}
    inspector::fields::Target::Entries(ref f0, ref f1, ) => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; }
    inspector::fields::Target::Match(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    inspector::fields::Target::Next(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    inspector::fields::Target::Inflights(ref f0, ) => { let _: *const raft_core::NodeId = f0; } } } };
const _: () = { fn needs<'any>() where inspector::fields::Target: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &inspector::fields::Value) { match *it { 
    inspector::fields::Value::Code(ref f0, ) => { let _: *const std::string::String = f0; }
    inspector::fields::Value::Status(ref f0, ) => { let _: *const inspector::fields::Status = f0; } } } };
const _: () = { fn needs<'any>() where inspector::fields::Value: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &inspector::fields::View) { match *it { 
    inspector::fields::View::Etcd => {}
    inspector::fields::View::Paper => {} } } };
const _: () = { fn needs<'any>() where inspector::fields::View: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &cluster::view::EntryView) -> &str { inspector::fields::entry_label(a0) } };
const _: () = { fn f(a0: &mut [inspector::fields::Field], a1: &[inspector::fields::Field], a2: raft_core::NodeId, a3: &[cluster::event::Event]) { inspector::fields::mark_changes(a0, a1, a2, a3) } };
const _: () = { fn f(a0: &timeline::lab::Lab, a1: raft_core::NodeId, a2: inspector::fields::View) -> std::vec::Vec<std::string::String> { inspector::fields::paths(a0, a1, a2) } };
const _: () = { fn f(a0: cluster::view::HostStage) -> &'static str { inspector::fields::stage_name(a0) } };
const _: () = { fn f(a0: &timeline::lab::Lab, a1: raft_core::NodeId, a2: inspector::fields::View) -> std::vec::Vec<inspector::fields::Field> { inspector::fields::tree(a0, a1, a2) } };
use inspector::text as _;
const _: () = { fn f(a0: &raft_core::calls::Call) -> std::string::String { inspector::text::arguments(a0) } };
const _: () = { fn f(a0: &str, a1: &str, a2: std::option::Option<&str>) -> std::string::String { inspector::text::format_call(a0, a1, a2) } };
const _: () = { fn f<'a>(a0: (impl std::iter::Iterator<Item = &'a raft_core::calls::Value>)) -> std::string::String { inspector::text::join(a0) } };
const _: () = { fn f(a0: &raft_core::calls::Call) -> &'static str { inspector::text::name(a0) } };
const _: () = { fn f(a0: &raft_core::calls::Call) -> std::option::Option<std::string::String> { inspector::text::result(a0) } };
const _: () = { fn f(a0: &raft_core::calls::Call) -> std::string::String { inspector::text::signature(a0) } };
const _: () = { fn f(a0: &raft_core::calls::Value) -> std::string::String { inspector::text::value(a0) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_puzzle {
const _: () = { fn f(it: &puzzle::Denial) { match *it { 
    puzzle::Denial::LogAhead { node: ref f0, log: ref f1, } => { let _: *const usize = f0; let _: *const std::vec::Vec<puzzle::Term> = f1; }
    puzzle::Denial::TermBehind { node: ref f0, } => { let _: *const usize = f0; } } } };
const _: () = { fn needs<'any>() where puzzle::Denial: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::Election) { match *it { puzzle::Election { candidate: ref f0, votes: ref f1, wins: ref f2, } => { let _: *const usize = f0; let _: *const std::vec::Vec<puzzle::Vote> = f1; let _: *const bool = f2; } } } };
const _: () = { fn needs<'any>() where puzzle::Election: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this puzzle::Election, a1: &puzzle::Puzzle) -> std::option::Option<puzzle::History> { <puzzle::Election>::history(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this puzzle::Election) -> std::vec::Vec<usize> { <puzzle::Election>::voters(a0) } };
const _: () = { fn f(it: &puzzle::EntryFate) { match *it { 
    puzzle::EntryFate::Safe => {}
    puzzle::EntryFate::Undecided => {}
    puzzle::EntryFate::Lost => {}
    puzzle::EntryFate::Unknown => {} } } };
const _: () = { fn needs<'any>() where puzzle::EntryFate: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::EntryOutlook) { match *it { puzzle::EntryOutlook { index: ref f0, term: ref f1, fate: ref f2, committed: ref f3, overwritten: ref f4, } => { let _: *const puzzle::Index = f0; let _: *const puzzle::Term = f1; let _: *const puzzle::EntryFate = f2; let _: *const std::option::Option<puzzle::History> = f3; let _: *const std::option::Option<puzzle::History> = f4; } } } };
const _: () = { fn needs<'any>() where puzzle::EntryOutlook: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::History) { match *it { puzzle::History { rounds: ref f0, } => { let _: *const std::vec::Vec<puzzle::Round> = f0; } } } };
const _: () = { fn needs<'any>() where puzzle::History: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: *mut puzzle::Index) -> *mut usize { it } };
const _: puzzle::Index = puzzle::MAX_ENTRIES;
const _: usize = puzzle::MAX_NODES;
const _: () = { fn f(it: &puzzle::Node) { match *it { puzzle::Node { label: ref f0, log: ref f1, term: ref f2, commit: ref f3, } => { let _: *const std::string::String = f0; let _: *const std::vec::Vec<puzzle::Term> = f1; let _: *const std::option::Option<puzzle::Term> = f2; let _: *const std::option::Option<puzzle::Index> = f3; } } } };
const _: () = { fn needs<'any>() where puzzle::Node: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::Picture) { match *it { puzzle::Picture { .. } => { } } } };
const _: () = { fn needs<'any>() where puzzle::Picture: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<puzzle::Puzzle> + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this puzzle::Picture) -> bool { <puzzle::Picture>::is_complete(a0) } };
const _: () = { fn f<'this>(a0: &'this puzzle::Picture, a1: usize) -> bool { <puzzle::Picture>::is_unknown(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this puzzle::Picture) -> std::string::String { <puzzle::Picture>::next_label(a0) } };
const _: () = { fn f<'this>(a0: &'this mut puzzle::Picture, a1: puzzle::Node) { <puzzle::Picture>::push(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut puzzle::Picture, a1: std::string::String) { <puzzle::Picture>::push_unknown(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this puzzle::Picture) -> &'this puzzle::Puzzle { <puzzle::Picture>::puzzle(a0) } };
const _: () = { fn f<'this>(a0: &'this mut puzzle::Picture, a1: usize) { <puzzle::Picture>::remove(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut puzzle::Picture, a1: usize, a2: puzzle::Node) { <puzzle::Picture>::replace(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this puzzle::Picture) -> puzzle::PictureSolution { <puzzle::Picture>::solve(a0) } };
const _: () = { fn f<'this>(a0: &'this puzzle::Picture) -> &'this [usize] { <puzzle::Picture>::unknown(a0) } };
const _: () = { fn f(it: &puzzle::PictureSolution) { match *it { puzzle::PictureSolution { reachability: ref f0, example: ref f1, elections: ref f2, entries: ref f3, .. } => { let _: *const puzzle::Reachability = f0; let _: *const puzzle::Puzzle = f1; let _: *const std::vec::Vec<puzzle::Tally> = f2; let _: *const std::vec::Vec<puzzle::EntryOutlook> = f3; } } } };
const _: () = { fn needs<'any>() where puzzle::PictureSolution: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::Puzzle) { match *it { puzzle::Puzzle { nodes: ref f0, } => { let _: *const std::vec::Vec<puzzle::Node> = f0; } } } };
const _: () = { fn needs<'any>() where puzzle::Puzzle: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: (impl std::iter::IntoIterator<Item = std::vec::Vec<puzzle::Term>>)) -> puzzle::Puzzle { <puzzle::Puzzle>::from_logs(a0) } };
const _: () = { fn f<'this>(a0: &'this puzzle::Puzzle) -> puzzle::Term { <puzzle::Puzzle>::highest_term(a0) } };
const _: () = { fn f<'this>(a0: &'this puzzle::Puzzle) -> bool { <puzzle::Puzzle>::is_within_limits(a0) } };
const _: () = { fn f<'this>(a0: &'this puzzle::Puzzle) -> usize { <puzzle::Puzzle>::majority(a0) } };
const _: () = { fn f(it: &puzzle::Reachability) { match *it { 
    puzzle::Reachability::Reachable(ref f0, ) => { let _: *const puzzle::History = f0; }
    puzzle::Reachability::Unreachable(ref f0, ) => { let _: *const puzzle::Reason = f0; }
    puzzle::Reachability::Unknown => {} } } };
const _: () = { fn needs<'any>() where puzzle::Reachability: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::Reason) { match *it { 
    puzzle::Reason::ZeroTerm { node: ref f0, index: ref f1, } => { let _: *const usize = f0; let _: *const puzzle::Index = f1; }
    puzzle::Reason::TermsDecrease { node: ref f0, index: ref f1, } => { let _: *const usize = f0; let _: *const puzzle::Index = f1; }
    puzzle::Reason::TermBehindLog { node: ref f0, } => { let _: *const usize = f0; }
    puzzle::Reason::CommitBeyondLog { node: ref f0, } => { let _: *const usize = f0; }
    puzzle::Reason::LogMatching { nodes: ref f0, index: ref f1, differs_at: ref f2, } => { let _: *const [usize; 2] = f0; let _: *const puzzle::Index = f1; let _: *const puzzle::Index = f2; }
    puzzle::Reason::TwoLeaders { term: ref f0, nodes: ref f1, starts: ref f2, } => { let _: *const puzzle::Term = f0; let _: *const [usize; 2] = f1; let _: *const [puzzle::Index; 2] = f2; }
    puzzle::Reason::NoMajority { term: ref f0, candidate_log: ref f1, denials: ref f2, } => { let _: *const puzzle::Term = f0; let _: *const std::vec::Vec<puzzle::Term> = f1; let _: *const std::vec::Vec<puzzle::Denial> = f2; }
    puzzle::Reason::NoOrder => {}
    puzzle::Reason::NotCommitted { node: ref f0, index: ref f1, } => { let _: *const usize = f0; let _: *const puzzle::Index = f1; } } } };
const _: () = { fn needs<'any>() where puzzle::Reason: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::Round) { match *it { puzzle::Round { term: ref f0, leader: ref f1, voters: ref f2, appended: ref f3, received: ref f4, } => { let _: *const puzzle::Term = f0; let _: *const usize = f1; let _: *const std::vec::Vec<usize> = f2; let _: *const usize = f3; let _: *const std::vec::Vec<puzzle::Index> = f4; } } } };
const _: () = { fn needs<'any>() where puzzle::Round: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this puzzle::Round, a1: &mut [std::vec::Vec<puzzle::Term>]) { <puzzle::Round>::apply(a0, a1) } };
const _: () = { fn f(it: &puzzle::Solution) { match *it { puzzle::Solution { reachability: ref f0, elections: ref f1, entries: ref f2, } => { let _: *const puzzle::Reachability = f0; let _: *const std::vec::Vec<puzzle::Election> = f1; let _: *const std::vec::Vec<puzzle::EntryOutlook> = f2; } } } };
const _: () = { fn needs<'any>() where puzzle::Solution: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::Tally) { match *it { puzzle::Tally { candidate: ref f0, votes: ref f1, wins: ref f2, .. } => { let _: *const usize = f0; let _: *const std::vec::Vec<std::option::Option<puzzle::Vote>> = f1; let _: *const std::option::Option<bool> = f2; } } } };
const _: () = { fn needs<'any>() where puzzle::Tally: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this puzzle::Tally) -> usize { <puzzle::Tally>::most_votes(a0) } };
const _: () = { fn f<'this>(a0: &'this puzzle::Tally) -> std::vec::Vec<usize> { <puzzle::Tally>::voters(a0) } };
const _: () = { fn f(it: *mut puzzle::Term) -> *mut u64 { it } };
const _: () = { fn f(it: &puzzle::Vote) { match *it { 
    puzzle::Vote::Own => {}
    puzzle::Vote::GrantedByTerm => {}
    puzzle::Vote::GrantedByLength => {}
    puzzle::Vote::DeniedByTerm => {}
    puzzle::Vote::DeniedByLength => {} } } };
const _: () = { fn needs<'any>() where puzzle::Vote: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: puzzle::Vote) -> bool { <puzzle::Vote>::is_granted(a0) } };
use puzzle::exercise as _;
const _: () = { fn f(it: &puzzle::exercise::Answers) { match *it { puzzle::exercise::Answers { reachable: ref f0, winners: ref f1, fates: ref f2, } => { let _: *const std::option::Option<bool> = f0; let _: *const std::vec::Vec<usize> = f1; let _: *const std::vec::Vec<puzzle::EntryFate> = f2; } } } };
const _: () = { fn needs<'any>() where puzzle::exercise::Answers: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::exercise::Exercise) { match *it { puzzle::exercise::Exercise { seed: ref f0, level: ref f1, puzzle: ref f2, solution: ref f3, } => { let _: *const puzzle::exercise::Seed = f0; let _: *const puzzle::exercise::Level = f1; let _: *const puzzle::Puzzle = f2; let _: *const puzzle::Solution = f3; } } } };
const _: () = { fn needs<'any>() where puzzle::exercise::Exercise: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this puzzle::exercise::Exercise) -> std::vec::Vec<(puzzle::Index, puzzle::Term,)> { <puzzle::exercise::Exercise>::entries(a0) } };
const _: () = { fn f(a0: puzzle::exercise::Seed, a1: puzzle::exercise::Level) -> puzzle::exercise::Exercise { <puzzle::exercise::Exercise>::generate(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this puzzle::exercise::Exercise, a1: &puzzle::exercise::Answers) -> puzzle::exercise::Grade { <puzzle::exercise::Exercise>::grade(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this puzzle::exercise::Exercise) -> puzzle::exercise::Answers { <puzzle::exercise::Exercise>::key(a0) } };
const _: () = { fn f<'this>(a0: &'this puzzle::exercise::Exercise, a1: std::option::Option<&puzzle::exercise::Answers>) -> puzzle::exercise::ExerciseLink { <puzzle::exercise::Exercise>::link(a0, a1) } };
const _: () = { fn f(it: &puzzle::exercise::ExerciseLink) { match *it { puzzle::exercise::ExerciseLink { seed: ref f0, level: ref f1, answers: ref f2, } => { let _: *const puzzle::exercise::Seed = f0; let _: *const puzzle::exercise::Level = f1; let _: *const std::option::Option<puzzle::exercise::Answers> = f2; } } } };
const _: () = { fn needs<'any>() where puzzle::exercise::ExerciseLink: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this puzzle::exercise::ExerciseLink) -> std::result::Result<puzzle::exercise::Exercise, puzzle::exercise::LinkError> { <puzzle::exercise::ExerciseLink>::open(a0) } };
const _: () = { fn f(a0: &str) -> std::option::Option<std::result::Result<puzzle::exercise::ExerciseLink, puzzle::exercise::LinkError>> { <puzzle::exercise::ExerciseLink>::parse(a0) } };
const _: () = { fn f(it: &puzzle::exercise::Grade) { match *it { puzzle::exercise::Grade { reachable: ref f0, winners: ref f1, fates: ref f2, } => { let _: *const bool = f0; let _: *const std::option::Option<bool> = f1; let _: *const std::vec::Vec<bool> = f2; } } } };
const _: () = { fn needs<'any>() where puzzle::exercise::Grade: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this puzzle::exercise::Grade) -> usize { <puzzle::exercise::Grade>::correct(a0) } };
const _: () = { fn f<'this>(a0: &'this puzzle::exercise::Grade) -> bool { <puzzle::exercise::Grade>::is_perfect(a0) } };
const _: () = { fn f<'this>(a0: &'this puzzle::exercise::Grade) -> usize { <puzzle::exercise::Grade>::total(a0) } };
const _: () = { fn f(it: &puzzle::exercise::Level) { match *it { 
    puzzle::exercise::Level::Easy => {}
    puzzle::exercise::Level::Medium => {}
    puzzle::exercise::Level::Hard => {} } } };
const _: () = { fn needs<'any>() where puzzle::exercise::Level: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { const fn f() { let _: [puzzle::exercise::Level; 3] = <puzzle::exercise::Level>::ALL; } };
const _: () = { fn f(a0: &str) -> std::option::Option<puzzle::exercise::Level> { <puzzle::exercise::Level>::from_name(a0) } };
const _: () = { fn f(a0: puzzle::exercise::Level) -> &'static str { <puzzle::exercise::Level>::name(a0) } };
const _: () = { fn f(it: &puzzle::exercise::LinkError) { match *it { 
    puzzle::exercise::LinkError::Invalid { name: ref f0, expected: ref f1, } => { let _: *const &'static str = f0; let _: *const &'static str = f1; }
    puzzle::exercise::LinkError::UnknownVersion => {}
    puzzle::exercise::LinkError::Mismatch => {} } } };
const _: () = { fn needs<'any>() where puzzle::exercise::LinkError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: puzzle::exercise::LinkError, a1: etcd_text::Language) -> std::string::String { <puzzle::exercise::LinkError>::message(a0, a1) } };
const _: () = { fn f(it: &puzzle::exercise::Random) { match *it { puzzle::exercise::Random(ref f0, ) => { let _: *const u64 = f0; } } } };
const _: () = { fn needs<'any>() where puzzle::exercise::Random: std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut puzzle::exercise::Random, a1: usize) -> usize { <puzzle::exercise::Random>::below(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut puzzle::exercise::Random, a1: usize) -> bool { <puzzle::exercise::Random>::one_in(a0, a1) } };
const _: () = { fn f(it: *mut puzzle::exercise::Seed) -> *mut u32 { it } };
const _: u32 = puzzle::exercise::VERSION;
const _: () = { fn f(a0: &mut puzzle::exercise::Random, a1: usize) -> std::vec::Vec<std::vec::Vec<puzzle::Term>> { puzzle::exercise::random_logs(a0, a1) } };
const _: () = { fn f(a0: &puzzle::Puzzle) -> std::vec::Vec<puzzle::EntryOutlook> { puzzle::fates(a0) } };
use puzzle::figure as _;
const _: () = { fn f(a0: &puzzle::Picture, a1: etcd_text::Language) -> std::string::String { puzzle::figure::picture_svg(a0, a1) } };
const _: () = { fn f(a0: &puzzle::Puzzle, a1: etcd_text::Language) -> std::string::String { puzzle::figure::svg(a0, a1) } };
use puzzle::parse as _;
const _: () = { fn f(it: &puzzle::parse::Cause) { match *it { 
    puzzle::parse::Cause::NoLogs => {}
    puzzle::parse::Cause::TooLong => {}
    puzzle::parse::Cause::TooManyLogs => {}
    puzzle::parse::Cause::NotATerm(ref f0, ) => { let _: *const std::string::String = f0; }
    puzzle::parse::Cause::TermZero => {}
    puzzle::parse::Cause::TooLarge(ref f0, ) => { let _: *const std::string::String = f0; }
    puzzle::parse::Cause::Gap => {}
    puzzle::parse::Cause::MissingValue(ref f0, ) => { let _: *const std::string::String = f0; }
    puzzle::parse::Cause::RepeatedField(ref f0, ) => { let _: *const std::string::String = f0; }
    puzzle::parse::Cause::UnknownField(ref f0, ) => { let _: *const std::string::String = f0; }
    puzzle::parse::Cause::EntryAfterField(ref f0, ) => { let _: *const std::string::String = f0; }
    puzzle::parse::Cause::WrongIndex { expected: ref f0, found: ref f1, } => { let _: *const u64 = f0; let _: *const u64 = f1; }
    puzzle::parse::Cause::WrongPair { expected: ref f0, found: ref f1, } => { let _: *const u64 = f0; let _: *const std::string::String = f1; }
    puzzle::parse::Cause::UnclearColumn(ref f0, ) => { let _: *const std::string::String = f0; } } } };
const _: () = { fn needs<'any>() where puzzle::parse::Cause: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::parse::Fault) { match *it { 
    puzzle::parse::Fault::Syntax(ref f0, ) => { let _: *const puzzle::parse::Cause = f0; }
    puzzle::parse::Fault::FieldWithoutNode(ref f0, ) => { let _: *const std::string::String = f0; }
    puzzle::parse::Fault::PartlyUnknown => {}
    puzzle::parse::Fault::ClusterSize { logs: ref f0, } => { let _: *const usize = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where puzzle::parse::Fault: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: usize = puzzle::parse::MAX_BYTES;
const _: usize = puzzle::parse::MAX_LOGS;
const _: () = { fn f<R>(it: &puzzle::parse::Note<R>) { match *it { puzzle::parse::Note { line: ref f0, reading: ref f1, } => { let _: *const usize = f0; let _: *const R = f1; } } } };
const _: () = { fn needs<'any, R>() where R: std::clone::Clone, R: 'any, puzzle::parse::Note<R>: std::clone::Clone {} fn f<'any, R>() where R: std::clone::Clone, R: 'any { needs::<R>() } };
const _: () = { fn needs<'any, R>() where R: std::cmp::Eq, R: 'any, puzzle::parse::Note<R>: std::cmp::Eq {} fn f<'any, R>() where R: std::cmp::Eq, R: 'any { needs::<R>() } };
const _: () = { fn needs<'any, R>() where R: std::cmp::PartialEq, R: 'any, puzzle::parse::Note<R>: std::cmp::PartialEq {} fn f<'any, R>() where R: std::cmp::PartialEq, R: 'any { needs::<R>() } };
const _: () = { fn needs<'any, R>() where R: std::fmt::Debug, R: 'any, puzzle::parse::Note<R>: std::fmt::Debug {} fn f<'any, R>() where R: std::fmt::Debug, R: 'any { needs::<R>() } };
const _: () = { fn needs<'any, R>() where R: std::marker::Send, R: 'any, puzzle::parse::Note<R>: std::marker::Send {} fn f<'any, R>() where R: std::marker::Send, R: 'any { needs::<R>() } };
const _: () = { fn needs<'any, R>() where R: std::marker::Sync, R: 'any, puzzle::parse::Note<R>: std::marker::Sync {} fn f<'any, R>() where R: std::marker::Sync, R: 'any { needs::<R>() } };
const _: () = { fn needs<'any, R>() where R: std::marker::Unpin, R: 'any, puzzle::parse::Note<R>: std::marker::Unpin {} fn f<'any, R>() where R: std::marker::Unpin, R: 'any { needs::<R>() } };
const _: () = { fn needs<'any, R>() where R: std::panic::RefUnwindSafe, R: 'any, puzzle::parse::Note<R>: std::panic::RefUnwindSafe {} fn f<'any, R>() where R: std::panic::RefUnwindSafe, R: 'any { needs::<R>() } };
const _: () = { fn needs<'any, R>() where R: std::panic::UnwindSafe, R: 'any, puzzle::parse::Note<R>: std::panic::UnwindSafe {} fn f<'any, R>() where R: std::panic::UnwindSafe, R: 'any { needs::<R>() } };
const _: () = { fn f<C>(it: &puzzle::parse::ParseError<C>) { match *it { puzzle::parse::ParseError { line: ref f0, column: ref f1, cause: ref f2, } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const C = f2; } } } };
const _: () = { fn needs<'any, C>() where C: std::clone::Clone, C: 'any, puzzle::parse::ParseError<C>: std::clone::Clone {} fn f<'any, C>() where C: std::clone::Clone, C: 'any { needs::<C>() } };
const _: () = { fn needs<'any, C>() where C: std::cmp::Eq, C: 'any, puzzle::parse::ParseError<C>: std::cmp::Eq {} fn f<'any, C>() where C: std::cmp::Eq, C: 'any { needs::<C>() } };
const _: () = { fn needs<'any, C>() where C: std::cmp::PartialEq, C: 'any, puzzle::parse::ParseError<C>: std::cmp::PartialEq {} fn f<'any, C>() where C: std::cmp::PartialEq, C: 'any { needs::<C>() } };
const _: () = { fn needs<'any, C>() where C: std::fmt::Debug, C: 'any, puzzle::parse::ParseError<C>: std::fmt::Debug {} fn f<'any, C>() where C: std::fmt::Debug, C: 'any { needs::<C>() } };
const _: () = { fn needs<'any, C>() where C: std::marker::Send, C: 'any, puzzle::parse::ParseError<C>: std::marker::Send {} fn f<'any, C>() where C: std::marker::Send, C: 'any { needs::<C>() } };
const _: () = { fn needs<'any, C>() where C: std::marker::Sync, C: 'any, puzzle::parse::ParseError<C>: std::marker::Sync {} fn f<'any, C>() where C: std::marker::Sync, C: 'any { needs::<C>() } };
const _: () = { fn needs<'any, C>() where C: std::marker::Unpin, C: 'any, puzzle::parse::ParseError<C>: std::marker::Unpin {} fn f<'any, C>() where C: std::marker::Unpin, C: 'any { needs::<C>() } };
const _: () = { fn needs<'any, C>() where C: std::panic::RefUnwindSafe, C: 'any, puzzle::parse::ParseError<C>: std::panic::RefUnwindSafe {} fn f<'any, C>() where C: std::panic::RefUnwindSafe, C: 'any { needs::<C>() } };
const _: () = { fn needs<'any, C>() where C: std::panic::UnwindSafe, C: 'any, puzzle::parse::ParseError<C>: std::panic::UnwindSafe {} fn f<'any, C>() where C: std::panic::UnwindSafe, C: 'any { needs::<C>() } };
const _: () = { fn needs<'any>() where puzzle::parse::ParseError<puzzle::parse::Fault>: std::convert::From<puzzle::parse::ParseError> {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::parse::Parsed) { match *it { puzzle::parse::Parsed { puzzle: ref f0, notes: ref f1, } => { let _: *const puzzle::Puzzle = f0; let _: *const std::vec::Vec<puzzle::parse::Note> = f1; } } } };
const _: () = { fn needs<'any>() where puzzle::parse::Parsed: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::parse::ParsedPicture) { match *it { puzzle::parse::ParsedPicture { picture: ref f0, notes: ref f1, .. } => { let _: *const puzzle::Picture = f0; let _: *const std::vec::Vec<puzzle::parse::Note<puzzle::parse::Remark>> = f1; } } } };
const _: () = { fn needs<'any>() where puzzle::parse::ParsedPicture: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::parse::Reading) { match *it { 
    puzzle::parse::Reading::Header => {}
    puzzle::parse::Reading::Log => {}
    puzzle::parse::Reading::IndexesFromOne => {}
    puzzle::parse::Reading::Digits => {}
    puzzle::parse::Reading::WholeNumbers => {}
    puzzle::parse::Reading::EmptyLog(ref f0, ) => { let _: *const std::string::String = f0; }
    puzzle::parse::Reading::Renamed(ref f0, ) => { let _: *const std::string::String = f0; }
    puzzle::parse::Reading::Commands => {}
    puzzle::parse::Reading::IndexThenTerm => {}
    puzzle::parse::Reading::TermThenIndex => {} } } };
const _: () = { fn needs<'any>() where puzzle::parse::Reading: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &puzzle::parse::Remark) { match *it { 
    puzzle::parse::Remark::Read(ref f0, ) => { let _: *const puzzle::parse::Reading = f0; }
    puzzle::parse::Remark::Skipped(ref f0, ) => { let _: *const std::string::String = f0; }
    puzzle::parse::Remark::UnusualRow(ref f0, ) => { let _: *const std::string::String = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where puzzle::parse::Remark: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &str) -> std::result::Result<puzzle::parse::Parsed, puzzle::parse::ParseError> { puzzle::parse::parse(a0) } };
const _: () = { fn f(a0: &str) -> std::result::Result<puzzle::parse::ParsedPicture, puzzle::parse::ParseError<puzzle::parse::Fault>> { puzzle::parse::parse_picture(a0) } };
use puzzle::proof as _;
const _: puzzle::Term = puzzle::proof::MAX_TIMEOUTS;
const _: () = { fn f(a0: &puzzle::Puzzle, a1: puzzle::Index, a2: puzzle::Term) -> std::option::Option<std::string::String> { puzzle::proof::committed(a0, a1, a2) } };
const _: () = { fn f(a0: &puzzle::Puzzle, a1: usize) -> std::option::Option<std::string::String> { puzzle::proof::election(a0, a1) } };
const _: () = { fn f(a0: &puzzle::Puzzle, a1: &puzzle::History) -> std::option::Option<std::string::String> { puzzle::proof::from_history(a0, a1) } };
const _: () = { fn f(a0: &puzzle::Puzzle) -> std::option::Option<std::string::String> { puzzle::proof::origin(a0) } };
const _: () = { fn f(a0: &puzzle::Puzzle, a1: puzzle::Index, a2: puzzle::Term) -> std::option::Option<std::string::String> { puzzle::proof::overwritten(a0, a1, a2) } };
const _: () = { fn f(a0: &puzzle::Puzzle) -> std::option::Option<std::string::String> { puzzle::proof::start(a0) } };
const _: () = { fn f(a0: std::string::String, a1: &puzzle::Picture) -> std::string::String { puzzle::proof::with_assumption(a0, a1) } };
const _: () = { fn f(a0: &puzzle::Puzzle) -> puzzle::Reachability { puzzle::reachability(a0) } };
use puzzle::report as _;
use puzzle::report::Language as _;
const _: () = { fn f(a0: &puzzle::Picture, a1: &puzzle::PictureSolution, a2: etcd_text::Language) -> std::vec::Vec<std::string::String> { puzzle::report::assumptions(a0, a1, a2) } };
const _: () = { fn f(a0: &puzzle::parse::Cause, a1: etcd_text::Language) -> std::string::String { puzzle::report::error(a0, a1) } };
const _: () = { fn f(a0: puzzle::EntryFate, a1: etcd_text::Language) -> &'static str { puzzle::report::fate(a0, a1) } };
const _: () = { fn f(a0: &puzzle::parse::Fault, a1: etcd_text::Language) -> std::string::String { puzzle::report::fault(a0, a1) } };
const _: () = { fn f(a0: &puzzle::Puzzle, a1: (impl std::iter::Iterator<Item = usize>), a2: etcd_text::Language) -> std::string::String { puzzle::report::labels(a0, a1, a2) } };
const _: () = { fn f(a0: &puzzle::Puzzle, a1: &puzzle::Reachability, a2: etcd_text::Language) -> std::option::Option<std::string::String> { puzzle::report::larger_cluster(a0, a1, a2) } };
const _: () = { fn f(a0: &puzzle::parse::Reading, a1: etcd_text::Language) -> std::string::String { puzzle::report::note(a0, a1) } };
const _: () = { fn f(a0: &puzzle::Picture, a1: &puzzle::PictureSolution, a2: etcd_text::Language) -> std::string::String { puzzle::report::origin(a0, a1, a2) } };
const _: () = { fn f(a0: &puzzle::Picture, a1: &puzzle::PictureSolution, a2: etcd_text::Language) -> std::string::String { puzzle::report::picture_text(a0, a1, a2) } };
const _: () = { fn f(a0: &puzzle::Puzzle, a1: &puzzle::Reachability, a2: etcd_text::Language) -> std::string::String { puzzle::report::reachability(a0, a1, a2) } };
const _: () = { fn f(a0: etcd_text::Language) -> &'static str { puzzle::report::reachability_question(a0) } };
const _: () = { fn f(a0: &puzzle::Puzzle, a1: &puzzle::Reason, a2: etcd_text::Language) -> std::string::String { puzzle::report::reason(a0, a1, a2) } };
const _: () = { fn f(a0: &puzzle::parse::Remark, a1: etcd_text::Language) -> std::string::String { puzzle::report::remark(a0, a1) } };
const _: () = { fn f(a0: &puzzle::Puzzle, a1: &puzzle::Round, a2: etcd_text::Language) -> std::string::String { puzzle::report::round(a0, a1, a2) } };
const _: () = { fn f(a0: &puzzle::Puzzle, a1: &puzzle::Solution, a2: etcd_text::Language) -> std::string::String { puzzle::report::text(a0, a1, a2) } };
const _: () = { fn f(a0: &puzzle::Picture, a1: &puzzle::PictureSolution, a2: etcd_text::Language) -> std::string::String { puzzle::report::winners(a0, a1, a2) } };
const _: () = { fn f(a0: &puzzle::Puzzle) -> puzzle::Solution { puzzle::solve(a0) } };
const _: () = { fn f(a0: &puzzle::Puzzle) -> std::vec::Vec<puzzle::Election> { puzzle::votes(a0) } };
use puzzle::worksheet as _;
const _: () = { fn f(it: &puzzle::worksheet::Sheet) { match *it { puzzle::worksheet::Sheet { student: ref f0, exercise: ref f1, page_url: ref f2, } => { let _: *const std::option::Option<std::string::String> = f0; let _: *const puzzle::exercise::Exercise = f1; let _: *const std::option::Option<std::string::String> = f2; } } } };
const _: () = { fn needs<'any>() where puzzle::worksheet::Sheet: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &[puzzle::worksheet::Sheet], a1: etcd_text::Language) -> std::string::String { puzzle::worksheet::key(a0, a1) } };
const _: () = { fn f(a0: &[puzzle::worksheet::Sheet], a1: etcd_text::Language) -> std::string::String { puzzle::worksheet::questions(a0, a1) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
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

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_raft_core_traced {
use raft_core_traced::traced as _;
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_raftglass_logs {
const _: () = { fn f(it: &raftglass_logs::Page) { match *it { raftglass_logs::Page { progress: ref f0, .. } => { let _: *const etcd_logs::ReadProgress = f0; } } } };
const _: () = { fn needs<'any>() where raftglass_logs::Page: std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut raftglass_logs::Page, a1: &str, a2: f64, a3: f64) { <raftglass_logs::Page>::act(a0, a1, a2, a3) } };
const _: () = { fn f<'this>(a0: &'this raftglass_logs::Page) -> std::string::String { <raftglass_logs::Page>::draw(a0) } };
const _: () = { fn f<'this>(a0: &'this raftglass_logs::Page) -> std::vec::Vec<etcd_logs::LineLocation> { <raftglass_logs::Page>::missing_lines(a0) } };
const _: () = { fn f(a0: &str, a1: fn(i64) -> i64) -> raftglass_logs::Page { <raftglass_logs::Page>::new(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut raftglass_logs::Page, a1: etcd_logs::LineLocation, a2: &str) { <raftglass_logs::Page>::set_line(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut raftglass_logs::Page, a1: etcd_logs::Analysis, a2: etcd_logs::ReadProgress) { <raftglass_logs::Page>::show_analysis(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut raftglass_logs::Page, a1: etcd_wal::Reader) { <raftglass_logs::Page>::show_members(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut raftglass_logs::Page, a1: std::vec::Vec<etcd_logs::Note>) { <raftglass_logs::Page>::show_notes(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut raftglass_logs::Page, a1: &str, a2: etcd_logs::ReadProgress) { <raftglass_logs::Page>::show_progress(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut raftglass_logs::Page, a1: etcd_logs::Analysis, a2: etcd_logs::ReadProgress) { <raftglass_logs::Page>::show_story(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut raftglass_logs::Page, a1: u64) { <raftglass_logs::Page>::start_reading(a0, a1) } };
}

#[rustfmt::skip]
#[cfg(target_arch = "wasm32")]
mod of_raftglass_web {
const _: () = { fn f(it: &raftglass_web::Handle) { match *it { raftglass_web::Handle { .. } => { } } } };
const _: () = { fn needs<'any>() where raftglass_web::Handle: std::marker::Unpin {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this raftglass_web::Handle, a1: &str, a2: wasm_bindgen::JsValue) -> js_sys::Promise { <raftglass_web::Handle>::call(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this raftglass_web::Handle, a1: bool) { <raftglass_web::Handle>::rest(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut raftglass_web::Handle) { <raftglass_web::Handle>::unmount(a0) } };
const _: () = { fn f<'this>(a0: &'this mut raftglass_web::Handle, a1: &wasm_bindgen::JsValue) -> bool { <raftglass_web::Handle>::update(a0, a1) } };
const _: () = { fn f(a0: &str, a1: &str) -> bool { raftglass_web::learn(a0, a1) } };
const _: () = { fn f(a0: &web_sys::Element, a1: &wasm_bindgen::JsValue, a2: std::option::Option<js_sys::Function>) -> std::result::Result<raftglass_web::Handle, wasm_bindgen::JsValue> { raftglass_web::mount(a0, a1, a2) } };
const _: () = { fn f(a0: &wasm_bindgen::JsValue) -> std::vec::Vec<std::string::String> { raftglass_web::needs(a0) } };
const _: () = { fn f(a0: js_sys::Function) { raftglass_web::set_packager(a0) } };
const _: () = { fn f(a0: js_sys::Function, a1: js_sys::Function, a2: js_sys::Function) { raftglass_web::set_packagers(a0, a1, a2) } };
const _: () = { fn f(a0: js_sys::Function) { raftglass_web::set_solver(a0) } };
const _: () = { fn needs<'any>() where wasm_bindgen::JsValue: std::convert::From<raftglass_web::Handle> {} fn f<'any>() { needs() } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_rafttest {
use rafttest::interaction as _;
const _: () = { fn f(it: &rafttest::interaction::HistoryStorage) { match *it { rafttest::interaction::HistoryStorage { .. } => { } } } };
const _: () = { fn needs<'any>() where rafttest::interaction::HistoryStorage: raft_core::Storage + std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &rafttest::interaction::Interaction) { match *it { rafttest::interaction::Interaction { .. } => { } } } };
const _: () = { fn needs<'any>() where rafttest::interaction::Interaction: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut rafttest::interaction::Interaction, a1: &cluster::input::Input) -> std::vec::Vec<cluster::event::Event> { <rafttest::interaction::Interaction>::apply(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction, a1: raft_core::NodeId, a2: std::ops::RangeInclusive<raft_core::Index>) -> std::vec::Vec<cluster::view::EntryView> { <rafttest::interaction::Interaction>::cells(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction, a1: &cluster::input::Input) -> std::result::Result<(), cluster::input::InputError> { <rafttest::interaction::Interaction>::check(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction, a1: raft_core::NodeId) -> std::option::Option<raft_core::ConfState> { <rafttest::interaction::Interaction>::conf_state(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction) -> std::option::Option<&'this datadriven::Directive> { <rafttest::interaction::Interaction>::current(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction) -> std::vec::Vec<(raft_core::NodeId, raft_core::NodeId,)> { <rafttest::interaction::Interaction>::cuts(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction) -> std::option::Option<&'this datadriven::ScriptError> { <rafttest::interaction::Interaction>::failure(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction, a1: raft_core::NodeId) -> std::option::Option<cluster::view::Internals> { <rafttest::interaction::Interaction>::internals(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction) -> bool { <rafttest::interaction::Interaction>::is_finished(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction) -> std::vec::Vec<cluster::view::MessageView> { <rafttest::interaction::Interaction>::messages(a0) } };
const _: () = { fn f(a0: rafttest::interaction::Script) -> rafttest::interaction::Interaction { <rafttest::interaction::Interaction>::new(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction) -> std::vec::Vec<cluster::view::NodeView> { <rafttest::interaction::Interaction>::nodes(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction) -> u64 { <rafttest::interaction::Interaction>::now_ms(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction, a1: raft_core::NodeId) -> &'this [raft_core::Message] { <rafttest::interaction::Interaction>::outgoing(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction) -> std::option::Option<u64> { <rafttest::interaction::Interaction>::peek(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction) -> raft_core::ProbeStrategy { <rafttest::interaction::Interaction>::probe(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction) -> &'this rafttest::interaction::Script { <rafttest::interaction::Interaction>::script(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction) -> u64 { <rafttest::interaction::Interaction>::seed(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction, a1: raft_core::NodeId) -> std::option::Option<cluster::view::StorageView> { <rafttest::interaction::Interaction>::storage(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Interaction) -> &'this [cluster::event::Violation] { <rafttest::interaction::Interaction>::violations(a0) } };
const _: () = { fn f(a0: rafttest::interaction::Interaction, a1: raft_core::ProbeStrategy) -> rafttest::interaction::Interaction { <rafttest::interaction::Interaction>::with_probe(a0, a1) } };
const _: u64 = rafttest::interaction::STEP_MS;
const _: () = { fn f(it: &rafttest::interaction::Script) { match *it { rafttest::interaction::Script { .. } => { } } } };
const _: () = { fn needs<'any>() where rafttest::interaction::Script: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Script) -> (impl std::iter::Iterator<Item = &'this datadriven::Directive>) { <rafttest::interaction::Script>::directives(a0) } };
const _: () = { fn f(a0: std::vec::Vec<datadriven::Directive>) -> std::result::Result<rafttest::interaction::Script, datadriven::ScriptError> { <rafttest::interaction::Script>::from_directives(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Script) -> bool { <rafttest::interaction::Script>::is_empty(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Script) -> usize { <rafttest::interaction::Script>::len(a0) } };
const _: () = { fn f<'this>(a0: &'this rafttest::interaction::Script, a1: usize) -> std::option::Option<datadriven::ScriptError> { <rafttest::interaction::Script>::mistake(a0, a1) } };
const _: () = { fn f(a0: &str, a1: datadriven::Form) -> std::result::Result<rafttest::interaction::Script, datadriven::ScriptError> { <rafttest::interaction::Script>::parse(a0, a1) } };
const _: () = { fn f() -> std::vec::Vec<&'static str> { rafttest::interaction::command_names() } };
const _: () = { fn f(a0: &str) -> bool { rafttest::interaction::is_command(a0) } };
const _: () = { fn f(a0: &mut rafttest::interaction::Interaction) -> std::result::Result<(), std::boxed::Box<datadriven::Difference>> { rafttest::interaction::judge(a0) } };
const _: () = { fn f() -> std::vec::Vec<&'static str> { rafttest::interaction::names() } };
const _: () = { fn f(a0: &mut rafttest::interaction::Interaction) -> std::result::Result<std::vec::Vec<std::string::String>, datadriven::ScriptError> { rafttest::interaction::outputs(a0) } };
const _: () = { fn f(a0: &mut rafttest::interaction::Interaction) -> std::result::Result<(), std::boxed::Box<datadriven::Difference>> { rafttest::interaction::verify(a0) } };
use rafttest::suites as _;
const _: () = { fn f(it: &rafttest::suites::Suite) { match *it { 
    rafttest::suites::Suite::Quorum => {}
    rafttest::suites::Suite::ConfChange => {} } } };
const _: () = { fn needs<'any>() where rafttest::suites::Suite: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: rafttest::suites::Suite, a1: &[datadriven::Directive]) -> std::result::Result<std::option::Option<std::boxed::Box<datadriven::Difference>>, datadriven::ScriptError> { rafttest::suites::judge(a0, a1) } };
const _: () = { fn f(a0: rafttest::suites::Suite, a1: &[datadriven::Directive]) -> std::result::Result<std::vec::Vec<std::string::String>, datadriven::ScriptError> { rafttest::suites::outputs(a0, a1) } };
const _: () = { fn f(a0: rafttest::suites::Suite, a1: &[datadriven::Directive]) -> std::result::Result<std::option::Option<std::boxed::Box<datadriven::Difference>>, datadriven::ScriptError> { rafttest::suites::verify(a0, a1) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_script {
use script::ACTION_LIMIT as _;
const _: () = { fn f(it: &script::Allowed) { match *it { script::Allowed { rules: ref f0, settings: ref f1, } => { let _: *const bool = f0; let _: *const bool = f1; } } } };
const _: () = { fn needs<'any>() where script::Allowed: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: script::Allowed, a1: &cluster::input::Input) -> bool { <script::Allowed>::permits(a0, a1) } };
const _: () = { fn f(it: &script::AnswerKind) { match *it { 
    script::AnswerKind::Choice(ref f0, ) => { let _: *const std::vec::Vec<std::string::String> = f0; }
    script::AnswerKind::Number => {}
    script::AnswerKind::Node => {}
    script::AnswerKind::Index => {} } } };
const _: () = { fn needs<'any>() where script::AnswerKind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: *mut script::Ask) -> *mut script::Question { it } };
const _: usize = script::CONDITION_LIMIT;
const _: () = { fn f(it: &script::CallSelector) { match *it { script::CallSelector { function: ref f0, occurrence: ref f1, } => { let _: *const std::string::String = f0; let _: *const usize = f1; } } } };
const _: () = { fn needs<'any>() where script::CallSelector: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &str) -> std::option::Option<script::CallSelector> { <script::CallSelector>::parse(a0) } };
const _: () = { fn f(it: &script::Caption) { match *it { script::Caption { line: ref f0, position: ref f1, text: ref f2, others: ref f3, } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const std::sync::Arc<str> = f2; let _: *const std::vec::Vec<(std::sync::Arc<str>, std::sync::Arc<str>,)> = f3; } } } };
const _: () = { fn needs<'any>() where script::Caption: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this script::Caption, a1: &str) -> &'this str { <script::Caption>::text_in(a0, a1) } };
const _: () = { fn f<'a>(it: &script::Captions<'a>) { match *it { script::Captions { opening: ref f0, others: ref f1, mark_lines: ref f2, } => { let _: *const std::option::Option<&'a script::Caption> = f0; let _: *const std::vec::Vec<&'a script::Caption> = f1; let _: *const std::vec::Vec<(&'a str, usize,)> = f2; } } } };
const _: () = { fn needs<'a, 'any>() where script::Captions<'a>: std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'a, 'any>() { needs() } };
const _: () = { fn f(it: &script::Datum) { match *it { 
    script::Datum::Truth(ref f0, ) => { let _: *const bool = f0; }
    script::Datum::Number(ref f0, ) => { let _: *const u64 = f0; }
    script::Datum::Node(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    script::Datum::Nodes(ref f0, ) => { let _: *const std::vec::Vec<raft_core::NodeId> = f0; }
    script::Datum::Time(ref f0, ) => { let _: *const u64 = f0; }
    script::Datum::Word(ref f0, ) => { let _: *const &'static str = f0; }
    script::Datum::Text(ref f0, ) => { let _: *const std::sync::Arc<str> = f0; }
    script::Datum::Log(ref f0, ) => { let _: *const script::Terms = f0; } } } };
const _: () = { fn needs<'any>() where script::Datum: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use script::DecodeError as _;
const _: () = { fn f(it: &script::DiagramCue) { match *it { script::DiagramCue { line: ref f0, shown: ref f1, hidden: ref f2, since: ref f3, .. } => { let _: *const usize = f0; let _: *const std::vec::Vec<&'static str> = f1; let _: *const std::vec::Vec<&'static str> = f2; let _: *const std::option::Option<std::sync::Arc<str>> = f3; } } } };
const _: () = { fn needs<'any>() where script::DiagramCue: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug {} fn f<'any>() { needs() } };
use script::Difference as _;
const _: () = { fn f(it: &script::DrawnValue) { match *it { 
    script::DrawnValue::Role => {}
    script::DrawnValue::Term => {}
    script::DrawnValue::Vote => {}
    script::DrawnValue::Unstable => {}
    script::DrawnValue::Committed => {}
    script::DrawnValue::Applied => {}
    script::DrawnValue::Entry(ref f0, ) => { let _: *const raft_core::Index = f0; }
    script::DrawnValue::StateMachine => {}
    script::DrawnValue::State => {}
    script::DrawnValue::Match => {}
    script::DrawnValue::Next => {}
    script::DrawnValue::Inflights => {}
    script::DrawnValue::Response(ref f0, ) => { let _: *const cluster::input::RequestId = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where script::DrawnValue: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy {} fn f<'any>() { needs() } };
use script::ERROR_LIMIT as _;
const _: () = { fn f(it: &script::Expectation) { match *it { script::Expectation { line: ref f0, position: ref f1, condition: ref f2, } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const script::Predicate = f2; } } } };
const _: () = { fn needs<'any>() where script::Expectation: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &script::Expression) { match *it { script::Expression { .. } => { } } } };
const _: () = { fn needs<'any>() where script::Expression: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this script::Expression, a1: &timeline::lab::Lab) -> std::vec::Vec<(raft_core::NodeId, script::DrawnValue,)> { <script::Expression>::drawn_values(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this script::Expression) -> script::Type { <script::Expression>::kind(a0) } };
const _: () = { fn f(a0: &str) -> std::result::Result<script::Expression, script::PredicateError> { <script::Expression>::parse(a0) } };
const _: () = { fn f<'this>(a0: &'this script::Expression) -> bool { <script::Expression>::refers_to_marks(a0) } };
const _: () = { fn f<'this>(a0: &'this script::Expression, a1: &timeline::lab::Lab, a2: &script::Names) -> std::option::Option<script::Datum> { <script::Expression>::value(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this script::Expression, a1: &timeline::lab::Lab) -> std::vec::Vec<(raft_core::NodeId, script::DrawnValue,)> { <script::Expression>::values_to_highlight(a0, a1) } };
const _: () = { fn f(it: &script::Goal) { match *it { script::Goal { line: ref f0, position: ref f1, condition: ref f2, allowed: ref f3, for_ms: ref f4, } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const script::Predicate = f2; let _: *const script::Allowed = f3; let _: *const u64 = f4; } } } };
const _: () = { fn needs<'any>() where script::Goal: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this script::Goal, a1: &mut timeline::Timeline) -> std::option::Option<usize> { <script::Goal>::first_reached(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this script::Goal, a1: &timeline::lab::Lab, a2: &script::Names, a3: &mut std::option::Option<u64>) -> bool { <script::Goal>::follow(a0, a1, a2, a3) } };
const _: () = { fn f<'this>(a0: &'this script::Goal, a1: &timeline::Timeline) -> bool { <script::Goal>::is_reached(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this script::Goal, a1: &timeline::lab::Lab, a2: &[(std::sync::Arc<str>, usize,)], a3: &mut std::option::Option<u64>) -> bool { <script::Goal>::observe(a0, a1, a2, a3) } };
use script::INPUT_LIMIT as _;
const _: () = { fn f(it: &script::InitialLogs) { match *it { 
    script::InitialLogs::Empty => {}
    script::InitialLogs::Puzzle(ref f0, ) => { let _: *const std::string::String = f0; }
    script::InitialLogs::DifferentCommands { nodes: ref f0, index: ref f1, term: ref f2, } => { let _: *const [raft_core::NodeId; 2] = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::Term = f2; }
    script::InitialLogs::Unsupported => {} } } };
const _: () = { fn needs<'any>() where script::InitialLogs: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &cluster::ClusterConfig) -> script::InitialLogs { <script::InitialLogs>::new(a0) } };
const _: () = { fn f(it: &script::InspectorCue) { match *it { script::InspectorCue { line: ref f0, position: ref f1, node: ref f2, tab: ref f3, is_tab_named: ref f4, call: ref f5, quote: ref f6, field: ref f7, .. } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const std::option::Option<raft_core::NodeId> = f2; let _: *const std::option::Option<&'static str> = f3; let _: *const bool = f4; let _: *const std::option::Option<script::CallSelector> = f5; let _: *const std::option::Option<std::string::String> = f6; let _: *const std::option::Option<std::string::String> = f7; } } } };
const _: () = { fn needs<'any>() where script::InspectorCue: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use script::Kind as _;
const _: () = { fn f(it: *mut script::Look) -> *mut script::SelectionCue { it } };
const _: usize = script::MARK_LIMIT;
const _: () = { fn f(it: *mut script::Names) -> *mut [(std::sync::Arc<str>, usize,)] { it } };
use script::NoText as _;
const _: () = { fn f(it: &script::OpenOptions) { match *it { script::OpenOptions { probe: ref f0, seed: ref f1, nodes: ref f2, } => { let _: *const std::option::Option<raft_core::ProbeStrategy> = f0; let _: *const std::option::Option<u64> = f1; let _: *const std::option::Option<u64> = f2; } } } };
const _: () = { fn needs<'any>() where script::OpenOptions: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &script::Operands) { match *it { script::Operands { indexes: ref f0, texts: ref f1, functions: ref f2, .. } => { let _: *const std::vec::Vec<raft_core::Index> = f0; let _: *const std::vec::Vec<std::sync::Arc<str>> = f1; let _: *const std::vec::Vec<&'static str> = f2; } } } };
const _: () = { fn needs<'any>() where script::Operands: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &script::Predicate) { match *it { script::Predicate { .. } => { } } } };
const _: () = { fn needs<'any>() where script::Predicate: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this script::Predicate, a1: &timeline::lab::Lab, a2: &script::Names) -> bool { <script::Predicate>::holds(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this script::Predicate) -> std::vec::Vec<raft_core::NodeId> { <script::Predicate>::nodes(a0) } };
const _: () = { fn f<'this>(a0: &'this script::Predicate) -> script::Operands { <script::Predicate>::operands(a0) } };
const _: () = { fn f(a0: &str) -> std::result::Result<script::Predicate, script::PredicateError> { <script::Predicate>::parse(a0) } };
const _: () = { fn f<'this>(a0: &'this script::Predicate) -> std::vec::Vec<script::Predicate> { <script::Predicate>::parts(a0) } };
const _: () = { fn f<'this>(a0: &'this script::Predicate, a1: &timeline::lab::Lab, a2: &script::Names) -> std::vec::Vec<(std::string::String, std::string::String,)> { <script::Predicate>::readings(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this script::Predicate) -> bool { <script::Predicate>::refers_to_marks(a0) } };
const _: () = { fn f(it: &script::PredicateError) { match *it { script::PredicateError { column: ref f0, expected: ref f1, } => { let _: *const usize = f0; let _: *const std::string::String = f1; } } } };
const _: () = { fn needs<'any>() where script::PredicateError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &script::Print) { match *it { script::Print { line: ref f0, position: ref f1, text: ref f2, } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const std::string::String = f2; } } } };
const _: () = { fn needs<'any>() where script::Print: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &script::Question) { match *it { script::Question { line: ref f0, position: ref f1, id: ref f2, kind: ref f3, answer: ref f4, at: ref f5, right: ref f6, } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const std::sync::Arc<str> = f2; let _: *const script::AnswerKind = f3; let _: *const script::Expression = f4; let _: *const std::option::Option<std::sync::Arc<str>> = f5; let _: *const std::option::Option<script::Datum> = f6; } } } };
const _: () = { fn needs<'any>() where script::Question: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this script::Question, a1: &str) -> bool { <script::Question>::is_right(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this script::Question) -> std::option::Option<std::string::String> { <script::Question>::right_answer(a0) } };
const _: () = { fn f<'this>(a0: &'this script::Question) -> bool { <script::Question>::takes_set(a0) } };
const _: () = { fn f(it: &script::QuestionKind) { match *it { 
    script::QuestionKind::Run => {}
    script::QuestionKind::Supposition => {}
    script::QuestionKind::Unstated => {}
    _ => {} } } };
const _: () = { fn needs<'any>() where script::QuestionKind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: script::QuestionKind, a1: &script::Question, a2: &timeline::Timeline) -> bool { <script::QuestionKind>::is_answer_true(a0, a1, a2) } };
const _: () = { fn f(it: &script::Replay) { match *it { script::Replay { .. } => { } } } };
const _: () = { fn needs<'any>() where script::Replay: std::marker::Send + std::marker::Unpin + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut script::Replay, a1: usize) -> std::result::Result<bool, datadriven::ScriptError> { <script::Replay>::advance(a0, a1) } };
const _: () = { fn f(a0: script::Replay) -> script::Run { <script::Replay>::finish(a0) } };
const _: () = { fn f(a0: &str) -> std::result::Result<script::Replay, std::vec::Vec<datadriven::ScriptError>> { <script::Replay>::new(a0) } };
const _: () = { fn f<'this>(a0: &'this script::Replay) -> u64 { <script::Replay>::percent(a0) } };
const _: () = { fn f(it: &script::Run) { match *it { script::Run { timeline: ref f0, captions: ref f1, commands: ref f2, marks: ref f3, expectations: ref f4, asks: ref f5, goals: ref f6, looks: ref f7, prints: ref f8, remarks: ref f9, departures: ref f10, } => { let _: *const timeline::Timeline = f0; let _: *const std::vec::Vec<script::Caption> = f1; let _: *const std::vec::Vec<(usize, usize,)> = f2; let _: *const std::vec::Vec<(std::sync::Arc<str>, usize, usize,)> = f3; let _: *const std::vec::Vec<script::Expectation> = f4; let _: *const std::vec::Vec<script::Question> = f5; let _: *const std::vec::Vec<script::Goal> = f6; let _: *const std::vec::Vec<script::SelectionCue> = f7; let _: *const std::vec::Vec<script::Print> = f8; let _: *const std::vec::Vec<datadriven::ScriptError> = f9; let _: *const std::vec::Vec<datadriven::ScriptError> = f10; } } } };
const _: () = { fn needs<'any>() where script::Run: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this script::Run) -> std::option::Option<&'this cluster::event::Violation> { <script::Run>::unexpected_violation(a0) } };
const _: () = { fn f<'this>(a0: &'this script::Run) -> std::vec::Vec<&'this cluster::event::Violation> { <script::Run>::unnamed_violations(a0) } };
use script::ScriptError as _;
const _: () = { fn f(it: &script::ScriptKind) { match *it { 
    script::ScriptKind::Scenario => {}
    script::ScriptKind::Interaction => {}
    script::ScriptKind::Quorum => {}
    script::ScriptKind::ConfChange => {}
    script::ScriptKind::Unknown => {} } } };
const _: () = { fn needs<'any>() where script::ScriptKind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &script::SelectionCue) { match *it { script::SelectionCue { line: ref f0, position: ref f1, node: ref f2, follower: ref f3, index: ref f4, } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const raft_core::NodeId = f2; let _: *const std::option::Option<raft_core::NodeId> = f3; let _: *const std::option::Option<raft_core::Index> = f4; } } } };
const _: () = { fn needs<'any>() where script::SelectionCue: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &script::SubjectCue) { match *it { script::SubjectCue { line: ref f0, position: ref f1, request: ref f2, value: ref f3, outcome: ref f4, .. } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const std::option::Option<cluster::input::RequestId> = f2; let _: *const std::option::Option<script::Expression> = f3; let _: *const std::option::Option<std::sync::Arc<str>> = f4; } } } };
const _: () = { fn needs<'any>() where script::SubjectCue: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this script::SubjectCue, a1: &timeline::Timeline) -> std::option::Option<timeline::Flight> { <script::SubjectCue>::message(a0, a1) } };
const _: () = { fn f(it: &script::SubjectCues) { match *it { script::SubjectCues { looks: ref f0, inspector: ref f1, diagram: ref f2, .. } => { let _: *const std::vec::Vec<script::SubjectCue> = f0; let _: *const std::vec::Vec<script::InspectorCue> = f1; let _: *const std::vec::Vec<script::DiagramCue> = f2; } } } };
const _: () = { fn needs<'any>() where script::SubjectCues: std::clone::Clone + std::default::Default + std::fmt::Debug {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this script::SubjectCues, a1: &script::Question) -> script::QuestionKind { <script::SubjectCues>::kind_of(a0, a1) } };
const _: () = { fn f(a0: &str, a1: &script::Run) -> script::SubjectCues { <script::SubjectCues>::read(a0, a1) } };
const _: () = { fn f(it: &script::Terms) { match *it { script::Terms { before: ref f0, entries: ref f1, } => { let _: *const (raft_core::Index, raft_core::Term,) = f0; let _: *const std::vec::Vec<(raft_core::Index, raft_core::Term,)> = f1; } } } };
const _: () = { fn needs<'any>() where script::Terms: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &script::Type) { match *it { 
    script::Type::Truth => {}
    script::Type::Number => {}
    script::Type::Node => {}
    script::Type::Nodes => {}
    script::Type::Time => {}
    script::Type::Role => {}
    script::Type::State => {}
    script::Type::Stage => {}
    script::Type::Durability => {}
    script::Type::Text => {}
    script::Type::Log => {} } } };
const _: () = { fn needs<'any>() where script::Type: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: script::Type) -> std::string::String { <script::Type>::expected(a0) } };
const _: () = { fn f(a0: script::Type) -> &'static [&'static str] { <script::Type>::keywords(a0) } };
const _: () = { fn f(a0: script::Type) -> &'static [&'static str] { <script::Type>::words(a0) } };
const _: () = { fn f(a0: timeline::Timeline, a1: &str) -> (timeline::Timeline, std::result::Result<(), std::vec::Vec<datadriven::ScriptError>>,) { script::act(a0, a1) } };
use script::closest_match as _;
const _: () = { fn f(a0: &cluster::input::Input) -> std::string::String { script::command_text(a0) } };
use script::decode as _;
const _: () = { fn f(a0: &str, a1: &script::Run) -> std::vec::Vec<script::DiagramCue> { script::diagram_cues(a0, a1) } };
const _: () = { fn f(a0: &str) -> std::result::Result<std::string::String, std::vec::Vec<datadriven::ScriptError>> { script::format(a0) } };
const _: () = { fn f(a0: &[raft_core::NodeId]) -> std::string::String { script::format_node_set(a0) } };
const _: () = { fn f(a0: u64, a1: u64, a2: raft_core::ProbeStrategy) -> std::result::Result<timeline::Timeline, datadriven::ScriptError> { script::fresh(a0, a1, a2) } };
const _: () = { fn f(a0: u64, a1: u64, a2: raft_core::ProbeStrategy) -> std::result::Result<timeline::Timeline, datadriven::ScriptError> { script::fresh_cluster(a0, a1, a2) } };
const _: () = { fn f(a0: &str, a1: &script::Run) -> std::vec::Vec<script::InspectorCue> { script::inspector_cues(a0, a1) } };
const _: () = { fn f(a0: &str) -> bool { script::is_scenario(a0) } };
const _: () = { fn f(a0: &str) -> std::string::String { script::join_released_comments(a0) } };
const _: () = { fn f(a0: &[datadriven::Directive]) -> script::ScriptKind { script::kind_of(a0) } };
use script::library as _;
const _: () = { static _S: &&[&str] = &script::library::ALL; };
const _: u64 = script::library::DEFAULT_NODES;
const _: u64 = script::library::DEFAULT_SEED;
const _: &str = script::library::FIRST_LIGHT;
const _: &str = script::library::FIRST_LIGHT_SCRIPT;
const _: &str = script::library::STALE_TAIL;
const _: &str = script::library::STALE_TAIL_SCRIPT;
const _: () = { static _S: &&[&str] = &script::library::STORIES; };
const _: () = { fn f(a0: &str) -> script::OpenOptions { script::library::default_options(a0) } };
const _: () = { fn f(a0: &str) -> script::OpenOptions { script::library::opening(a0) } };
const _: () = { fn f(a0: &str) -> std::option::Option<&'static str> { script::library::source(a0) } };
const _: () = { fn f(a0: &str, a1: &script::OpenOptions) -> std::result::Result<timeline::Timeline, datadriven::ScriptError> { script::open(a0, a1) } };
const _: () = { fn f(a0: &str) -> std::option::Option<cluster::input::Input> { script::parse_command_text(a0) } };
const _: () = { fn f(a0: &str) -> std::option::Option<std::vec::Vec<raft_core::NodeId>> { script::parse_node_set(a0) } };
const _: () = { fn f(a0: &str) -> std::string::String { script::pin_to_v1(a0) } };
const _: () = { fn f(a0: &str, a1: cluster::SimulatorVersion) -> std::string::String { script::pin_to_version(a0, a1) } };
const _: () = { fn f(a0: &str, a1: &script::OpenOptions) -> std::result::Result<script::Run, std::vec::Vec<datadriven::ScriptError>> { script::play(a0, a1) } };
const _: () = { fn f(a0: timeline::Timeline, a1: &str) -> (timeline::Timeline, std::result::Result<(), std::vec::Vec<datadriven::ScriptError>>,) { script::play_commands(a0, a1) } };
const _: () = { fn f(a0: &str) -> std::result::Result<script::Run, std::vec::Vec<datadriven::ScriptError>> { script::play_lenient(a0) } };
const _: () = { fn f(a0: &str) -> std::result::Result<script::Run, std::vec::Vec<datadriven::ScriptError>> { script::play_on(a0) } };
const _: () = { fn f(a0: &str, a1: &script::OpenOptions) -> std::result::Result<(script::Run, std::option::Option<datadriven::ScriptError>,), std::vec::Vec<datadriven::ScriptError>> { script::play_until_error(a0, a1) } };
const _: () = { fn f(a0: raft_core::NodeId, a1: &[raft_core::Term]) -> std::string::String { script::puzzle_row(a0, a1) } };
const _: () = { fn f() -> std::string::String { script::reference() } };
const _: () = { fn f(a0: &mut cluster::ClusterConfig, a1: &str) { script::reset(a0, a1) } };
const _: () = { fn f(a0: &str, a1: raft_core::ProbeStrategy) -> std::result::Result<std::string::String, datadriven::ScriptError> { script::rewrite(a0, a1) } };
const _: () = { fn f() -> (impl std::iter::Iterator<Item = &'static str>) { script::settings() } };
const _: () = { fn f(a0: &str, a1: &script::Run) -> std::vec::Vec<(usize, &'static str,)> { script::shown_marks(a0, a1) } };
use script::similar as _;
const _: () = { fn f(a0: &str) -> std::string::String { script::without_aliases(a0) } };
const _: () = { fn f(a0: &str) -> std::string::String { script::without_continued_comments(a0) } };
const _: () = { fn f(a0: &timeline::Timeline) -> std::string::String { script::write(a0) } };
const _: () = { fn f(a0: &timeline::Timeline, a1: &script::Captions<'_>) -> std::string::String { script::write_captioned(a0, a1) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_story {
const _: () = { fn f(it: &story::Key) { match *it { story::Key { .. } => { } } } };
const _: () = { fn needs<'any>() where story::Key: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { const fn f(a0: story::Key) -> &'static str { <story::Key>::as_str(a0) } };
const _: () = { fn f(it: &story::Matter) { match *it { 
    story::Matter::Other => {}
    story::Matter::Election { candidate: ref f0, term: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const std::option::Option<raft_core::Term> = f1; }
    story::Matter::Log(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where story::Matter: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &story::Move) { match *it { story::Move { stage: ref f0, node: ref f1, entries: ref f2, } => { let _: *const story::Stage = f0; let _: *const raft_core::NodeId = f1; let _: *const (raft_core::Index, raft_core::Index,) = f2; } } } };
const _: () = { fn needs<'any>() where story::Move: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &story::Narrator) { match *it { story::Narrator { .. } => { } } } };
const _: () = { fn needs<'any>() where story::Narrator: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut story::Narrator, a1: &timeline::Timeline, a2: story::format::Depth, a3: story::StepDescription) -> story::StepDescription { <story::Narrator>::abridge(a0, a1, a2, a3) } };
const _: () = { fn f(a0: &timeline::Timeline, a1: story::format::Depth, a2: [&story::StepDescription; 2]) -> std::option::Option<story::StepDescription> { <story::Narrator>::join(a0, a1, a2) } };
const _: () = { fn f(a0: &timeline::Timeline, a1: story::format::Depth, a2: std::vec::Vec<story::StepDescription>, a3: story::StepDescription) -> story::StepDescription { <story::Narrator>::sum_up(a0, a1, a2, a3) } };
const _: () = { fn f(a0: &timeline::Timeline, a1: story::format::Depth, a2: &[story::Move], a3: story::StepDescription) -> story::StepDescription { <story::Narrator>::tell_moves(a0, a1, a2, a3) } };
const _: () = { fn f(it: *mut story::News) -> *mut story::NotableHeadline { it } };
const _: () = { fn f(it: &story::NotableHeadline) { match *it { story::NotableHeadline { .. } => { } } } };
const _: () = { fn needs<'any>() where story::NotableHeadline: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this story::NotableHeadline, a1: &story::NotableHeadline) -> bool { <story::NotableHeadline>::is_like(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this story::NotableHeadline) -> bool { <story::NotableHeadline>::is_routine(a0) } };
const _: () = { fn f<'this>(a0: &'this story::NotableHeadline) -> story::Key { <story::NotableHeadline>::key(a0) } };
const _: () = { fn f(it: &story::Sentence) { match *it { 
    story::Sentence::Again => {}
    story::Sentence::AgainWhy => {}
    story::Sentence::AlreadyLeader => {}
    story::Sentence::Applies => {}
    story::Sentence::AppliesWhy => {}
    story::Sentence::AutoLeave => {}
    story::Sentence::AutoLeaveFailed => {}
    story::Sentence::AutoLeaveTransfer => {}
    story::Sentence::AutoLeaveWhy => {}
    story::Sentence::Back => {}
    story::Sentence::BackHint => {}
    story::Sentence::BackLimited => {}
    story::Sentence::BackNext => {}
    story::Sentence::BackNone => {}
    story::Sentence::BackOne => {}
    story::Sentence::BackOnePaper => {}
    story::Sentence::BackOneWhy => {}
    story::Sentence::BackSearched => {}
    story::Sentence::BackSnapshot => {}
    story::Sentence::BackSnapshotWhy => {}
    story::Sentence::BackStale => {}
    story::Sentence::BackStaleMatched => {}
    story::Sentence::BackStaleWhy => {}
    story::Sentence::BackSure => {}
    story::Sentence::BackSureWhy => {}
    story::Sentence::Believes => {}
    story::Sentence::BelievesWhy => {}
    story::Sentence::Broken => {}
    story::Sentence::BrokenCause => {}
    story::Sentence::BrokenDisk => {}
    story::Sentence::BrokenNext => {}
    story::Sentence::BrokenStart => {}
    story::Sentence::CannotWin => {}
    story::Sentence::Change => {}
    story::Sentence::ChangeApplied => {}
    story::Sentence::ChangeAppliedAt => {}
    story::Sentence::ChangeKeepsLeader => {}
    story::Sentence::ChangeNotAdvanced => {}
    story::Sentence::ChangePending => {}
    story::Sentence::ChangeRefused => {}
    story::Sentence::ChangeText => {}
    story::Sentence::ChangeUntold => {}
    story::Sentence::ChangeWhy => {}
    story::Sentence::CommitIndex => {}
    story::Sentence::Committed => {}
    story::Sentence::CommittedJoint => {}
    story::Sentence::CommittedNext => {}
    story::Sentence::CommittedWhy => {}
    story::Sentence::Compacted => {}
    story::Sentence::Confirmed => {}
    story::Sentence::ConfirmedWhy => {}
    story::Sentence::CountDisks => {}
    story::Sentence::Counts => {}
    story::Sentence::CountsDenied => {}
    story::Sentence::CrashBlocksElection => {}
    story::Sentence::CrashCopy => {}
    story::Sentence::CrashCopyWhy => {}
    story::Sentence::CrashElection => {}
    story::Sentence::CrashForgot => {}
    story::Sentence::CrashKept => {}
    story::Sentence::CrashLed => {}
    story::Sentence::CrashLedAlone => {}
    story::Sentence::CrashLedNext => {}
    story::Sentence::CrashLoses => {}
    story::Sentence::CrashLosesWhy => {}
    story::Sentence::CrashOtherLeader => {}
    story::Sentence::CrashPartly => {}
    story::Sentence::CrashSafe => {}
    story::Sentence::CrashSnapshot => {}
    story::Sentence::Declines => {}
    story::Sentence::DeclinesCampaigning => {}
    story::Sentence::DeclinesChange => {}
    story::Sentence::DeclinesNotVoter => {}
    story::Sentence::DeclinesSnapshot => {}
    story::Sentence::DeclinesTransfer => {}
    story::Sentence::Deposed => {}
    story::Sentence::DeposedAnswer => {}
    story::Sentence::DeposedVote => {}
    story::Sentence::DeposedVoteWhy => {}
    story::Sentence::DiskLost => {}
    story::Sentence::DiskLostNext => {}
    story::Sentence::DiskLostWhy => {}
    story::Sentence::DisksStalled => {}
    story::Sentence::DisksStalledNext => {}
    story::Sentence::DisksStalledWhy => {}
    story::Sentence::Done => {}
    story::Sentence::DoneNext => {}
    story::Sentence::DoneWhy => {}
    story::Sentence::Drops => {}
    story::Sentence::DropsAllWhy => {}
    story::Sentence::DropsCommittedWhy => {}
    story::Sentence::DropsUnchecked => {}
    story::Sentence::DropsWhy => {}
    story::Sentence::DropsWithoutBackoff => {}
    story::Sentence::Elected => {}
    story::Sentence::ElectedNext => {}
    story::Sentence::ElectedUncounted => {}
    story::Sentence::ElectedWhy => {}
    story::Sentence::ElectedWith => {}
    story::Sentence::Failed => {}
    story::Sentence::FailedWhy => {}
    story::Sentence::Follows => {}
    story::Sentence::FollowsAfterForgetting => {}
    story::Sentence::FollowsWhy => {}
    story::Sentence::Forward => {}
    story::Sentence::Forwards => {}
    story::Sentence::ForwardsDeposed => {}
    story::Sentence::ForwardsLost => {}
    story::Sentence::ForwardsNext => {}
    story::Sentence::ForwardsWhy => {}
    story::Sentence::FromStartNext => {}
    story::Sentence::GaveUp => {}
    story::Sentence::GaveUpAbsent => {}
    story::Sentence::GaveUpCommitted => {}
    story::Sentence::GaveUpHeld => {}
    story::Sentence::GaveUpInFlight => {}
    story::Sentence::GaveUpLate => {}
    story::Sentence::GaveUpReplaced => {}
    story::Sentence::GaveUpUnknown => {}
    story::Sentence::HandsOver => {}
    story::Sentence::HandsOverWhy => {}
    story::Sentence::HealNext => {}
    story::Sentence::Healed => {}
    story::Sentence::HealedNext => {}
    story::Sentence::HealedStepsDown => {}
    story::Sentence::HealedTerm => {}
    story::Sentence::HealedTwo => {}
    story::Sentence::Hint => {}
    story::Sentence::HintLast => {}
    story::Sentence::Ignores => {}
    story::Sentence::IgnoresLeads => {}
    story::Sentence::IgnoresWhy => {}
    story::Sentence::InMemory => {}
    story::Sentence::InMemoryWhy => {}
    story::Sentence::Installed => {}
    story::Sentence::InstalledWhy => {}
    story::Sentence::Isolated => {}
    story::Sentence::IsolatedNoQuorum => {}
    story::Sentence::IsolatedWhy => {}
    story::Sentence::Joint => {}
    story::Sentence::JointQuorum => {}
    story::Sentence::JointShort => {}
    story::Sentence::JointWhy => {}
    story::Sentence::Knows => {}
    story::Sentence::KnowsAll => {}
    story::Sentence::KnowsAllWhy => {}
    story::Sentence::KnowsWhy => {}
    story::Sentence::LeaderCut => {}
    story::Sentence::LeaderCutNext => {}
    story::Sentence::LeaderCutWhy => {}
    story::Sentence::Leads => {}
    story::Sentence::LeadsWithout => {}
    story::Sentence::LeadsWithoutWhy => {}
    story::Sentence::Learners => {}
    story::Sentence::Learns => {}
    story::Sentence::LearnsWhy => {}
    story::Sentence::LinkCut => {}
    story::Sentence::LinkCutBoth => {}
    story::Sentence::LinkCutWhy => {}
    story::Sentence::LinkWhole => {}
    story::Sentence::LosesElection => {}
    story::Sentence::Lost => {}
    story::Sentence::LostApplied => {}
    story::Sentence::LostCommit => {}
    story::Sentence::LostCut => {}
    story::Sentence::LostCuts => {}
    story::Sentence::LostDown => {}
    story::Sentence::LostDropped => {}
    story::Sentence::LostNetwork => {}
    story::Sentence::LostPromise => {}
    story::Sentence::LostQueue => {}
    story::Sentence::MessageAnswer => {}
    story::Sentence::MessageHeartbeat => {}
    story::Sentence::MessageOrder => {}
    story::Sentence::MessageRead => {}
    story::Sentence::MessageValue => {}
    story::Sentence::NeededOfBoth => {}
    story::Sentence::NeedsSnapshot => {}
    story::Sentence::NeedsSnapshotMoves => {}
    story::Sentence::NeedsSnapshotWhy => {}
    story::Sentence::NewTerm => {}
    story::Sentence::NoJoint => {}
    story::Sentence::NoQuorum => {}
    story::Sentence::NoQuorumWhy => {}
    story::Sentence::Nobody => {}
    story::Sentence::NotSwapped => {}
    story::Sentence::NotSwappedWhy => {}
    story::Sentence::OldTerm => {}
    story::Sentence::Older => {}
    story::Sentence::OlderUncheckedWhy => {}
    story::Sentence::OlderWhy => {}
    story::Sentence::OnDisk => {}
    story::Sentence::OnDiskFollower => {}
    story::Sentence::OnDiskLeader => {}
    story::Sentence::OnNext => {}
    story::Sentence::Panicked => {}
    story::Sentence::PanickedWhy => {}
    story::Sentence::Paused => {}
    story::Sentence::PausedLeads => {}
    story::Sentence::PausedWhy => {}
    story::Sentence::Pending => {}
    story::Sentence::PendingApply => {}
    story::Sentence::PendingReadIndex => {}
    story::Sentence::PendingRetry => {}
    story::Sentence::PendingRound => {}
    story::Sentence::Plain => {}
    story::Sentence::PlayNext => {}
    story::Sentence::PreCounts => {}
    story::Sentence::PreStands => {}
    story::Sentence::PreStandsWhy => {}
    story::Sentence::Prepares => {}
    story::Sentence::PreparesWhy => {}
    story::Sentence::ProbeBeforeNext => {}
    story::Sentence::ProbeSent => {}
    story::Sentence::ProbeWhy => {}
    story::Sentence::Quiet => {}
    story::Sentence::QuietBroken => {}
    story::Sentence::QuietBrokenNext => {}
    story::Sentence::QuietNext => {}
    story::Sentence::QuietRunning => {}
    story::Sentence::QuietWhy => {}
    story::Sentence::Read => {}
    story::Sentence::ReadArrives => {}
    story::Sentence::ReadAsked => {}
    story::Sentence::ReadAskedAlone => {}
    story::Sentence::ReadAskedWhy => {}
    story::Sentence::ReadAwaitsRound => {}
    story::Sentence::ReadConfirmed => {}
    story::Sentence::ReadConfirmedWhy => {}
    story::Sentence::ReadDeferred => {}
    story::Sentence::ReadDiscarded => {}
    story::Sentence::ReadForwarded => {}
    story::Sentence::ReadIndexArrives => {}
    story::Sentence::ReadInterrupted => {}
    story::Sentence::ReadLeaderless => {}
    story::Sentence::ReadLease => {}
    story::Sentence::ReadLocal => {}
    story::Sentence::ReadNotVoter => {}
    story::Sentence::ReadOld => {}
    story::Sentence::ReadReturned => {}
    story::Sentence::ReadSoleVoter => {}
    story::Sentence::ReadTooEarly => {}
    story::Sentence::ReadUnchecked => {}
    story::Sentence::ReadWhy => {}
    story::Sentence::Ready => {}
    story::Sentence::ReadyWhy => {}
    story::Sentence::Reconnected => {}
    story::Sentence::Refused => {}
    story::Sentence::RefusedLeaderless => {}
    story::Sentence::RefusedNotLeading => {}
    story::Sentence::RefusedQuota => {}
    story::Sentence::RefusedTold => {}
    story::Sentence::RefusedTransfer => {}
    story::Sentence::RefusedUntold => {}
    story::Sentence::Refuses => {}
    story::Sentence::RefusesAppend => {}
    story::Sentence::RefusesAppendWhy => {}
    story::Sentence::RefusesEmpty => {}
    story::Sentence::RefusesLeader => {}
    story::Sentence::RefusesNext => {}
    story::Sentence::RefusesSelf => {}
    story::Sentence::RefusesShort => {}
    story::Sentence::RefusesTerm => {}
    story::Sentence::RefusesVoted => {}
    story::Sentence::RefusesVotedWhy => {}
    story::Sentence::RefusesWhy => {}
    story::Sentence::RejectionHint => {}
    story::Sentence::RejectionHintIndex => {}
    story::Sentence::RejectionNoHint => {}
    story::Sentence::RejectionSent => {}
    story::Sentence::RejectionSentPaper => {}
    story::Sentence::RejectionWaits => {}
    story::Sentence::Replicates => {}
    story::Sentence::ReplicatesWhy => {}
    story::Sentence::RequestDown => {}
    story::Sentence::RequestPaused => {}
    story::Sentence::ResponsesBlocked => {}
    story::Sentence::RestartAnyNext => {}
    story::Sentence::RestartNext => {}
    story::Sentence::Restarted => {}
    story::Sentence::RestartedEmpty => {}
    story::Sentence::RestartedForgot => {}
    story::Sentence::RestartedWhy => {}
    story::Sentence::Resumed => {}
    story::Sentence::ResumedWhy => {}
    story::Sentence::Retry => {}
    story::Sentence::RetryCrashed => {}
    story::Sentence::RetryLate => {}
    story::Sentence::RetryOnce => {}
    story::Sentence::RetryRefused => {}
    story::Sentence::RuleOff => {}
    story::Sentence::RuleOffWhy => {}
    story::Sentence::SamePlace => {}
    story::Sentence::SamePlaceWhy => {}
    story::Sentence::SameTerm => {}
    story::Sentence::SameTermWhy => {}
    story::Sentence::Script => {}
    story::Sentence::ScriptLeader => {}
    story::Sentence::ScriptNext => {}
    story::Sentence::Sends => {}
    story::Sentence::SendsSeveral => {}
    story::Sentence::Set => {}
    story::Sentence::Snapshot => {}
    story::Sentence::SnapshotForeign => {}
    story::Sentence::SnapshotIgnored => {}
    story::Sentence::SnapshotLost => {}
    story::Sentence::SnapshotLostWhy => {}
    story::Sentence::SnapshotMatches => {}
    story::Sentence::SnapshotOutdated => {}
    story::Sentence::SnapshotRestored => {}
    story::Sentence::SnapshotRestoredWhy => {}
    story::Sentence::SnapshotSent => {}
    story::Sentence::SnapshotWithheld => {}
    story::Sentence::SnapshotWithheldWhy => {}
    story::Sentence::Split => {}
    story::Sentence::SplitLeader => {}
    story::Sentence::SplitNone => {}
    story::Sentence::SplitWhy => {}
    story::Sentence::Stale => {}
    story::Sentence::StaleNext => {}
    story::Sentence::StaleTerm => {}
    story::Sentence::StaleTermResponds => {}
    story::Sentence::StaleWhy => {}
    story::Sentence::Stalled => {}
    story::Sentence::StalledBlocks => {}
    story::Sentence::StalledWhy => {}
    story::Sentence::Stands => {}
    story::Sentence::StandsAlone => {}
    story::Sentence::StandsAsks => {}
    story::Sentence::StandsHanded => {}
    story::Sentence::StandsHandedWhy => {}
    story::Sentence::StandsPre => {}
    story::Sentence::StandsTold => {}
    story::Sentence::StandsWhy => {}
    story::Sentence::StillJoint => {}
    story::Sentence::StopsLeading => {}
    story::Sentence::Stuck => {}
    story::Sentence::StuckNext => {}
    story::Sentence::StuckWhy => {}
    story::Sentence::Survived => {}
    story::Sentence::SurvivedWhy => {}
    story::Sentence::Takes => {}
    story::Sentence::TakesAlone => {}
    story::Sentence::TakesAloneNext => {}
    story::Sentence::TakesAloneWhy => {}
    story::Sentence::TakesDuplicate => {}
    story::Sentence::TakesNext => {}
    story::Sentence::TakesStalled => {}
    story::Sentence::TakesWhy => {}
    story::Sentence::TheChange => {}
    story::Sentence::TheChangeAt => {}
    story::Sentence::TheEmpty => {}
    story::Sentence::TheEmptyOf => {}
    story::Sentence::TicksStopped => {}
    story::Sentence::TicksStoppedLeads => {}
    story::Sentence::TooFew => {}
    story::Sentence::TooFewDisks => {}
    story::Sentence::TooFewDisksWhy => {}
    story::Sentence::TooFewWhy => {}
    story::Sentence::TooShort => {}
    story::Sentence::TooShortWhy => {}
    story::Sentence::Torn => {}
    story::Sentence::TornWhy => {}
    story::Sentence::Trace => {}
    story::Sentence::TraceNext => {}
    story::Sentence::TraceRun => {}
    story::Sentence::TransferAborted => {}
    story::Sentence::TransferDrops => {}
    story::Sentence::TransferForwarded => {}
    story::Sentence::TransferIgnored => {}
    story::Sentence::TransferLate => {}
    story::Sentence::TransferLearner => {}
    story::Sentence::TransferNoLeader => {}
    story::Sentence::TransferNotMember => {}
    story::Sentence::TransferRemoved => {}
    story::Sentence::TransferRepeated => {}
    story::Sentence::TransferReplaced => {}
    story::Sentence::TransferStale => {}
    story::Sentence::TwoLead => {}
    story::Sentence::TwoLeadNext => {}
    story::Sentence::TwoLeadWhy => {}
    story::Sentence::UnderWay => {}
    story::Sentence::UnderWayAcks => {}
    story::Sentence::UnderWayWhy => {}
    story::Sentence::Unreachable => {}
    story::Sentence::UnreachableWhy => {}
    story::Sentence::Voters => {}
    story::Sentence::VotersWhy => {}
    story::Sentence::Votes => {}
    story::Sentence::VotesAgain => {}
    story::Sentence::VotesNext => {}
    story::Sentence::VotesPersisted => {}
    story::Sentence::VotesTwiceWhy => {}
    story::Sentence::VotesUncheckedWhy => {}
    story::Sentence::VotesWhy => {}
    story::Sentence::WaitsAck => {}
    story::Sentence::WaitsApply => {}
    story::Sentence::WaitsCommit => {}
    story::Sentence::WaitsDisk => {}
    story::Sentence::WaitsLink => {}
    story::Sentence::WaitsPaused => {}
    story::Sentence::WaitsTimer => {}
    story::Sentence::Window => {}
    story::Sentence::WindowWhy => {}
    story::Sentence::WouldVote => {}
    story::Sentence::WouldVoteWhy => {}
    story::Sentence::Written => {}
    story::Sentence::WrittenNext => {}
    story::Sentence::WrittenWhy => {} } } };
const _: () = { fn needs<'any>() where story::Sentence: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { const fn f() { let _: &[story::Sentence] = <story::Sentence>::ALL; } };
const _: () = { const fn f(a0: story::Sentence) -> story::Key { <story::Sentence>::key(a0) } };
const _: () = { fn f(it: &story::Stage) { match *it { 
    story::Stage::Appended => {}
    story::Stage::Persisted => {}
    story::Stage::Stored => {}
    story::Stage::Stable => {}
    story::Stage::Committed => {}
    story::Stage::Executed => {}
    story::Stage::Applied => {}
    _ => {} } } };
const _: () = { fn needs<'any>() where story::Stage: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: story::Stage) -> &'static [story::Key] { <story::Stage>::headlines(a0) } };
const _: () = { fn f(it: &story::StepDescription) { match *it { story::StepDescription { headline: ref f0, reasons: ref f1, suggestion: ref f2, suggests_step: ref f3, is_violation: ref f4, is_event: ref f5, .. } => { let _: *const story::Sentence = f0; let _: *const std::vec::Vec<story::Sentence> = f1; let _: *const std::option::Option<story::Sentence> = f2; let _: *const bool = f3; let _: *const bool = f4; let _: *const bool = f5; } } } };
const _: () = { fn needs<'any>() where story::StepDescription: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: story::StepDescription, a1: &[story::StepDescription]) -> story::StepDescription { <story::StepDescription>::after_series(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> &'this [story::StepDescription] { <story::StepDescription>::also(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> (&'this [story::StepDescription], &'this [story::StepDescription],) { <story::StepDescription>::before_and_after(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> bool { <story::StepDescription>::belongs_in_history(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> &'this [usize] { <story::StepDescription>::covered_events(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> std::option::Option<raft_core::Index> { <story::StepDescription>::entry_index(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription, a1: story::i18n::Locale) -> std::string::String { <story::StepDescription>::headline_text(a0, a1) } };
const _: () = { fn f(a0: story::StepDescription) -> story::StepDescription { <story::StepDescription>::in_retrospect(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> bool { <story::StepDescription>::is_quiet(a0) } };
const _: () = { fn f<'this>(a0: &'this mut story::StepDescription, a1: &story::StepDescription) -> bool { <story::StepDescription>::join(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> (impl std::iter::Iterator<Item = story::Key>) { <story::StepDescription>::keys(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription, a1: story::i18n::Locale) -> std::vec::Vec<raft_core::Index> { <story::StepDescription>::named_indexes(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> std::option::Option<story::NotableHeadline> { <story::StepDescription>::notable_headline(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> &'this [story::StepDescription] { <story::StepDescription>::parts(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription, a1: story::i18n::Locale, a2: story::Sentence) -> story::prose::RichText { <story::StepDescription>::render(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription, a1: story::i18n::Locale) -> std::vec::Vec<story::prose::RichText> { <story::StepDescription>::render_each_reason(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription, a1: story::i18n::Locale, a2: story::Key) -> story::prose::RichText { <story::StepDescription>::render_key(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription, a1: story::i18n::Locale) -> story::prose::RichText { <story::StepDescription>::render_omitted_rules(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription, a1: story::i18n::Locale) -> story::prose::RichText { <story::StepDescription>::render_reasons(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription, a1: story::i18n::Locale) -> story::prose::RichText { <story::StepDescription>::render_report(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> (impl std::iter::Iterator<Item = &'this story::StepDescription>) { <story::StepDescription>::reports(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> (impl std::iter::Iterator<Item = &'this story::StepDescription>) { <story::StepDescription>::reports_in_order(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> &'this story::StepSubject { <story::StepDescription>::subject(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription, a1: story::i18n::Locale) -> std::option::Option<raft_core::NodeId> { <story::StepDescription>::suggested_node(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription) -> std::option::Option<story::Key> { <story::StepDescription>::suggestion_key(a0) } };
const _: () = { fn f<'this>(a0: &'this story::StepDescription, a1: story::i18n::Locale) -> std::vec::Vec<(&'static str, std::string::String,)> { <story::StepDescription>::values(a0, a1) } };
const _: () = { fn f(it: &story::StepSubject) { match *it { story::StepSubject { nodes: ref f0, entry: ref f1, indexes: ref f2, message: ref f3, matter: ref f4, new_role: ref f5, .. } => { let _: *const std::vec::Vec<raft_core::NodeId> = f0; let _: *const std::option::Option<raft_core::Index> = f1; let _: *const std::vec::Vec<raft_core::Index> = f2; let _: *const std::option::Option<cluster::input::MessageId> = f3; let _: *const story::Matter = f4; let _: *const std::option::Option<raft_core::StateType> = f5; } } } };
const _: () = { fn needs<'any>() where story::StepSubject: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &story::Told) { match *it { story::Told { headline: ref f0, why: ref f1, next: ref f2, forward: ref f3, bad: ref f4, is_event: ref f5, .. } => { let _: *const &'static str = f0; let _: *const std::vec::Vec<&'static str> = f1; let _: *const std::option::Option<&'static str> = f2; let _: *const bool = f3; let _: *const bool = f4; let _: *const bool = f5; } } } };
const _: () = { fn needs<'any>() where story::Told: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this story::Told) -> bool { <story::Told>::matters(a0) } };
const _: () = { fn f<'this>(a0: &'this story::Told) -> std::option::Option<story::NotableHeadline> { <story::Told>::news(a0) } };
const _: () = { fn f<'this>(a0: &'this story::Told, a1: story::i18n::Locale, a2: &str) -> story::prose::RichText { <story::Told>::prose(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this story::Told, a1: story::i18n::Locale) -> story::prose::RichText { <story::Told>::reasons(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this story::Told, a1: story::i18n::Locale) -> std::string::String { <story::Told>::text(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this story::Told, a1: story::i18n::Locale) -> std::vec::Vec<(&'static str, std::string::String,)> { <story::Told>::values(a0, a1) } };
use story::args as _;
const _: () = { fn f(a0: &timeline::lab::Lab, a1: &[cluster::event::Event]) -> bool { story::can_have_headline(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &[&str]) -> std::string::String { story::commands_text(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &raft_core::ConfState) -> std::string::String { story::config_text(a0, a1) } };
const _: () = { fn f(a0: &timeline::lab::Lab, a1: &[cluster::event::Event], a2: story::format::Depth) -> story::StepDescription { story::describe_step(a0, a1, a2) } };
const _: () = { fn f(a0: &timeline::Timeline, a1: story::format::Depth) -> story::StepDescription { story::explain_in_detail(a0, a1) } };
const _: () = { fn f(a0: &timeline::Timeline, a1: story::format::Depth) -> story::StepDescription { story::explain_step(a0, a1) } };
use story::follow as _;
const _: () = { fn f(it: &story::follow::Ballot) { match *it { story::follow::Ballot { peer: ref f0, term: ref f1, is_pre_vote: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const bool = f2; } } } };
const _: () = { fn needs<'any>() where story::follow::Ballot: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &story::follow::Count) { match *it { story::follow::Count { matches: ref f0, reached: ref f1, term: ref f2, commits: ref f3, } => { let _: *const std::vec::Vec<(raft_core::NodeId, raft_core::Index,)> = f0; let _: *const raft_core::EntryId = f1; let _: *const raft_core::Term = f2; let _: *const bool = f3; } } } };
const _: () = { fn needs<'any>() where story::follow::Count: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'a>(it: &story::follow::Followed<'a>) { match *it { story::follow::Followed { entry: ref f0, command: ref f1, } => { let _: *const std::option::Option<raft_core::EntryId> = f0; let _: *const &'a str = f1; } } } };
const _: () = { fn needs<'a, 'any>() where story::follow::Followed<'a>: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'a, 'any>() { needs() } };
const _: () = { fn f(it: &story::follow::Happening) { match *it { 
    story::follow::Happening::Served => {}
    story::follow::Happening::TakenFromPropc => {}
    story::follow::Happening::Forwarded(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    story::follow::Happening::ProposalDropped => {}
    story::follow::Happening::Appended => {}
    story::follow::Happening::Queued { to: ref f0, previous: ref f1, has_entry: ref f2, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::EntryId = f1; let _: *const bool = f2; }
    story::follow::Happening::MessageLost(ref f0, ) => { let _: *const usize = f0; }
    story::follow::Happening::NeverSent(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    story::follow::Happening::InReady => {}
    story::follow::Happening::Saved => {}
    story::follow::Happening::Stable(ref f0, ) => { let _: *const story::follow::Move = f0; }
    story::follow::Happening::PreviousMatches { leader: ref f0, previous: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::EntryId = f1; }
    story::follow::Happening::Rejected(ref f0, ) => { let _: *const usize = f0; }
    story::follow::Happening::Hinted(ref f0, ) => { let _: *const usize = f0; }
    story::follow::Happening::BackedOff(ref f0, ) => { let _: *const usize = f0; }
    story::follow::Happening::Conflict(ref f0, ) => { let _: *const usize = f0; }
    story::follow::Happening::Accepted => {}
    story::follow::Happening::Acknowledged(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    story::follow::Happening::Matched(ref f0, ref f1, ) => { let _: *const raft_core::NodeId = f0; let _: *const story::follow::Move = f1; }
    story::follow::Happening::Counted(ref f0, ) => { let _: *const story::follow::Count = f0; }
    story::follow::Happening::LearnedOfCommit(ref f0, ) => { let _: *const story::follow::Move = f0; }
    story::follow::Happening::Applied => {}
    story::follow::Happening::Advanced(ref f0, ) => { let _: *const story::follow::Move = f0; }
    story::follow::Happening::Overwritten => {}
    story::follow::Happening::LostInCrash => {}
    story::follow::Happening::ReplacedBySnapshot => {}
    story::follow::Happening::InStorage => {}
    story::follow::Happening::Sent(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    story::follow::Happening::AckQueued(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    story::follow::Happening::TimerExpired => {}
    story::follow::Happening::CampaignStarted => {}
    story::follow::Happening::Campaigned(ref f0, ) => { let _: *const story::follow::Ballot = f0; }
    story::follow::Happening::OwnVoteQueued(ref f0, ) => { let _: *const story::follow::Ballot = f0; }
    story::follow::Happening::VoteRequested(ref f0, ) => { let _: *const story::follow::Ballot = f0; }
    story::follow::Happening::RequestSent(ref f0, ) => { let _: *const story::follow::Ballot = f0; }
    story::follow::Happening::Voted(ref f0, ref f1, ) => { let _: *const story::follow::Ballot = f0; let _: *const bool = f1; }
    story::follow::Happening::VoteSaved(ref f0, ) => { let _: *const story::follow::Ballot = f0; }
    story::follow::Happening::ResponseSent(ref f0, ) => { let _: *const story::follow::Ballot = f0; }
    story::follow::Happening::Polled(ref f0, ref f1, ) => { let _: *const story::follow::Ballot = f0; let _: *const bool = f1; }
    story::follow::Happening::Elected(ref f0, ) => { let _: *const raft_core::Term = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where story::follow::Happening: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &story::follow::Move) { match *it { story::follow::Move { from: ref f0, to: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; } } } };
const _: () = { fn needs<'any>() where story::follow::Move: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use story::format as _;
const _: () = { fn f(it: &story::format::Depth) { match *it { 
    story::format::Depth::Paper => {}
    story::format::Depth::Etcd => {} } } };
const _: () = { fn needs<'any>() where story::format::Depth: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { const fn f() { let _: [story::format::Depth; 2] = <story::format::Depth>::ALL; } };
const _: () = { fn f(a0: story::format::Depth) -> &'static str { <story::format::Depth>::as_str(a0) } };
const _: () = { fn f(it: &story::format::Field) { match *it { story::format::Field { name: ref f0, value: ref f1, } => { let _: *const std::string::String = f0; let _: *const std::string::String = f1; } } } };
const _: () = { fn needs<'any>() where story::format::Field: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: (impl std::convert::Into<std::string::String>), a1: (impl std::string::ToString)) -> story::format::Field { <story::format::Field>::new(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: u64, a2: u64) -> std::string::String { story::format::entries(a0, a1, a2) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: story::format::Depth, a2: &str) -> std::string::String { story::format::event_text(a0, a1, a2) } };
const _: () = { fn f(a0: story::format::Depth, a1: raft_core::MessageType) -> std::string::String { story::format::message(a0, a1) } };
const _: () = { fn f(a0: u64) -> std::string::String { story::format::node(a0) } };
const _: () = { fn f(a0: u64) -> std::string::String { story::format::node_or_none(a0) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &[u64]) -> std::string::String { story::format::nodes(a0, a1) } };
const _: () = { fn f(a0: raft_core::ProgressState) -> &'static str { story::format::progress_state(a0) } };
const _: () = { fn f(a0: (u64, u64,)) -> std::string::String { story::format::range(a0) } };
const _: () = { fn f(a0: story::format::Depth, a1: &str) -> std::string::String { story::format::rename_message_types(a0, a1) } };
const _: () = { fn f(a0: cluster::view::HostStage) -> &'static str { story::format::stage(a0) } };
const _: () = { fn f(a0: u64) -> std::string::String { story::format::time(a0) } };
const _: () = { fn f(a0: story::format::Depth, a1: &str) -> std::string::String { story::format::with_messages(a0, a1) } };
const _: () = { fn f(a0: &timeline::lab::Lab, a1: &[cluster::event::Event], a2: story::format::Depth) -> std::vec::Vec<story::NotableHeadline> { story::headlines(a0, a1, a2) } };
use story::i18n as _;
const _: () = { fn f(it: &story::i18n::Locale) { match *it { story::i18n::Locale { .. } => { } } } };
const _: () = { fn needs<'any>() where story::i18n::Locale: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { const fn f() { let _: story::i18n::Locale = <story::i18n::Locale>::EN; } };
const _: () = { const fn f() { let _: story::i18n::Locale = <story::i18n::Locale>::PSEUDO; } };
const _: () = { const fn f() { let _: story::i18n::Locale = <story::i18n::Locale>::ZH; } };
const _: () = { fn f() -> (impl std::iter::Iterator<Item = story::i18n::Locale>) { <story::i18n::Locale>::all() } };
const _: () = { fn f(a0: story::i18n::Locale) -> std::string::String { <story::i18n::Locale>::file(a0) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &str, a2: &[(&str, std::string::String,)]) -> std::string::String { <story::i18n::Locale>::fill(a0, a1, a2) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &str, a2: &[(&str, std::string::String,)]) -> std::string::String { <story::i18n::Locale>::fill_text(a0, a1, a2) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: story::Key, a2: &[(&str, std::string::String,)]) -> std::string::String { <story::i18n::Locale>::format(a0, a1, a2) } };
const _: () = { fn f(a0: &str) -> std::option::Option<story::i18n::Locale> { <story::i18n::Locale>::from_tag(a0) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: story::Key) -> std::borrow::Cow<'static, str> { <story::i18n::Locale>::get(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale) -> bool { <story::i18n::Locale>::is_loaded(a0) } };
const _: () = { fn f(a0: story::i18n::Locale) -> std::string::String { <story::i18n::Locale>::lang(a0) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &str) -> bool { <story::i18n::Locale>::load(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &str) -> std::option::Option<std::borrow::Cow<'static, str>> { <story::i18n::Locale>::lookup(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale) -> std::string::String { <story::i18n::Locale>::name(a0) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &str) -> std::vec::Vec<std::string::String> { <story::i18n::Locale>::synonyms(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale) -> &'static str { <story::i18n::Locale>::tag(a0) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &str) -> std::borrow::Cow<'static, str> { <story::i18n::Locale>::text(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale) -> &'static std::collections::BTreeMap<std::string::String, std::string::String> { <story::i18n::Locale>::texts(a0) } };
const _: () = { fn f(a0: &str) -> std::option::Option<story::Key> { story::invariant_key(a0) } };
const _: () = { fn f(a0: story::Key) -> bool { story::is_essential(a0) } };
use story::is_key_step as _;
use story::keys as _;
const _: story::Key = story::keys::APP_CLOSE;
const _: story::Key = story::keys::APP_FAILED;
const _: story::Key = story::keys::APP_FAILED_TEXT;
const _: story::Key = story::keys::APP_LABEL;
const _: story::Key = story::keys::APP_LOGS;
const _: story::Key = story::keys::APP_NAME;
const _: story::Key = story::keys::APP_NETWORK;
const _: story::Key = story::keys::APP_PANEL;
const _: story::Key = story::keys::APP_TIME;
const _: story::Key = story::keys::CALLS_EARLIER;
const _: story::Key = story::keys::CALLS_EARLIER_HELP;
const _: story::Key = story::keys::CALLS_ENLARGE;
const _: story::Key = story::keys::CALLS_GO;
const _: story::Key = story::keys::CALLS_LAST_STOP;
const _: story::Key = story::keys::CALLS_LOAD;
const _: story::Key = story::keys::CALLS_NEXT;
const _: story::Key = story::keys::CALLS_NONE;
const _: story::Key = story::keys::CALLS_PAGE;
const _: story::Key = story::keys::CALLS_PLAYING;
const _: story::Key = story::keys::CALLS_PREVIOUS;
const _: story::Key = story::keys::CALLS_SOURCE;
const _: story::Key = story::keys::CALLS_STAGE_DONE;
const _: story::Key = story::keys::CALLS_STAGE_NOW;
const _: story::Key = story::keys::CALLS_STAGE_PENDING;
const _: story::Key = story::keys::CALLS_STAGE_SKIPPED;
const _: story::Key = story::keys::CALLS_TRACE;
const _: story::Key = story::keys::CALLS_TREE;
const _: story::Key = story::keys::CALLS_USES;
const _: story::Key = story::keys::CAUSE_ACKNOWLEDGED;
const _: story::Key = story::keys::CAUSE_COMPACTED;
const _: story::Key = story::keys::CAUSE_ELECTED;
const _: story::Key = story::keys::CAUSE_OTHER;
const _: story::Key = story::keys::CAUSE_REJECTED;
const _: story::Key = story::keys::CAUSE_SNAPSHOT_APPLIED;
const _: story::Key = story::keys::CAUSE_SNAPSHOT_ARRIVED;
const _: story::Key = story::keys::CAUSE_SNAPSHOT_FAILED;
const _: story::Key = story::keys::CAUSE_UNREACHABLE;
const _: story::Key = story::keys::CHECKS_BROKEN;
const _: story::Key = story::keys::CHECKS_INITIAL_LOGS;
const _: story::Key = story::keys::CHECKS_LABEL;
const _: story::Key = story::keys::CHECKS_NONE;
const _: story::Key = story::keys::CHECK_APPLIED_COMMITTED_LAST;
const _: story::Key = story::keys::CHECK_APPLIED_IN_ORDER;
const _: story::Key = story::keys::CHECK_COMMITTED_IS_DURABLE;
const _: story::Key = story::keys::CHECK_COMMIT_HAS_MAJORITY;
const _: story::Key = story::keys::CHECK_COMMIT_NEVER_FALLS;
const _: story::Key = story::keys::CHECK_ELECTION_SAFETY;
const _: story::Key = story::keys::CHECK_LEADER_APPEND_ONLY;
const _: story::Key = story::keys::CHECK_LEADER_COMPLETENESS;
const _: story::Key = story::keys::CHECK_LEADER_HAS_MAJORITY;
const _: story::Key = story::keys::CHECK_LINEARIZABLE_HISTORY;
const _: story::Key = story::keys::CHECK_LOG_MATCHING;
const _: story::Key = story::keys::CHECK_MATCH_BELOW_NEXT;
const _: story::Key = story::keys::CHECK_MATCH_IS_HELD;
const _: story::Key = story::keys::CHECK_OWN_TERM_COMMIT;
const _: story::Key = story::keys::CHECK_STATE_MACHINE_SAFETY;
const _: story::Key = story::keys::CHECK_TERM_NEVER_FALLS;
const _: story::Key = story::keys::CHECK_VOTE_ONCE;
const _: story::Key = story::keys::CLIENT_CLOSED;
const _: story::Key = story::keys::CLIENT_CONFIRMED;
const _: story::Key = story::keys::CLIENT_HINT;
const _: story::Key = story::keys::CLIENT_LABEL;
const _: story::Key = story::keys::CLIENT_MANY_WAIT;
const _: story::Key = story::keys::CLIENT_NO_ANSWER;
const _: story::Key = story::keys::CLIENT_PROPOSE;
const _: story::Key = story::keys::CLIENT_PROPOSE_TO;
const _: story::Key = story::keys::CLIENT_REFUSED;
const _: story::Key = story::keys::CLIENT_VALUE;
const _: story::Key = story::keys::CLIENT_VIA;
const _: story::Key = story::keys::CLIENT_VIA_ANY;
const _: story::Key = story::keys::CLIENT_VIA_LEADER;
const _: story::Key = story::keys::CLIENT_WAITS;
const _: story::Key = story::keys::COMPARE_BACKOFF;
const _: story::Key = story::keys::COMPARE_BESIDE;
const _: story::Key = story::keys::COMPARE_BRANCHES;
const _: story::Key = story::keys::COMPARE_COLUMNS;
const _: story::Key = story::keys::COMPARE_GO;
const _: story::Key = story::keys::COMPARE_HERE;
const _: story::Key = story::keys::COMPARE_INDEX;
const _: story::Key = story::keys::COMPARE_IN_USE;
const _: story::Key = story::keys::COMPARE_LAST;
const _: story::Key = story::keys::COMPARE_NONE;
const _: story::Key = story::keys::COMPARE_NOTHING;
const _: story::Key = story::keys::COMPARE_NOT_SIMULATED;
const _: story::Key = story::keys::COMPARE_NO_BRANCHES;
const _: story::Key = story::keys::COMPARE_NO_DIFFERENCE;
const _: story::Key = story::keys::COMPARE_OFFER;
const _: story::Key = story::keys::COMPARE_PARTS;
const _: story::Key = story::keys::COMPARE_REJECTIONS;
const _: story::Key = story::keys::COMPARE_REPLAY;
const _: story::Key = story::keys::COMPARE_ROUND_TRIPS;
const _: story::Key = story::keys::COMPARE_SAME;
const _: story::Key = story::keys::COMPARE_SNAPSHOT;
const _: story::Key = story::keys::COMPARE_STRATEGIES;
const _: story::Key = story::keys::COMPARE_THERE;
const _: story::Key = story::keys::COMPARE_TITLE;
const _: story::Key = story::keys::COMPARE_UNFINISHED;
const _: story::Key = story::keys::CUTS_LINKS;
const _: story::Key = story::keys::CUTS_SPLIT;
const _: story::Key = story::keys::DEED_ADD_MACHINE;
const _: story::Key = story::keys::DEED_CRASH;
const _: story::Key = story::keys::DEED_FORGET_LEADER;
const _: story::Key = story::keys::DEED_HEAL;
const _: story::Key = story::keys::DEED_ISOLATE;
const _: story::Key = story::keys::DEED_LEAVE_JOINT;
const _: story::Key = story::keys::DEED_LOSE_DISK;
const _: story::Key = story::keys::DEED_MAKE_LEARNER;
const _: story::Key = story::keys::DEED_MAKE_VOTER;
const _: story::Key = story::keys::DEED_PAUSE;
const _: story::Key = story::keys::DEED_PROPOSE_HERE;
const _: story::Key = story::keys::DEED_RECONNECT;
const _: story::Key = story::keys::DEED_REMOVE_MEMBER;
const _: story::Key = story::keys::DEED_RESTART;
const _: story::Key = story::keys::DEED_RESUME;
const _: story::Key = story::keys::DEED_RESUME_DISK;
const _: story::Key = story::keys::DEED_STALL_DISK;
const _: story::Key = story::keys::DEED_TAKE_SNAPSHOT;
const _: story::Key = story::keys::DEED_TICK;
const _: story::Key = story::keys::DEED_TIME_OUT;
const _: story::Key = story::keys::DEED_TITLE_ADD_MACHINE;
const _: story::Key = story::keys::DEED_TITLE_CRASH;
const _: story::Key = story::keys::DEED_TITLE_CRASH_TORN;
const _: story::Key = story::keys::DEED_TITLE_ISOLATE;
const _: story::Key = story::keys::DEED_TITLE_LOSE_DISK;
const _: story::Key = story::keys::DEED_TITLE_MAKE_LEARNER;
const _: story::Key = story::keys::DEED_TITLE_MAKE_VOTER;
const _: story::Key = story::keys::DEED_TITLE_PAUSE;
const _: story::Key = story::keys::DEED_TITLE_PROPOSE_HERE;
const _: story::Key = story::keys::DEED_TITLE_RECONNECT;
const _: story::Key = story::keys::DEED_TITLE_REMOVE_MEMBER;
const _: story::Key = story::keys::DEED_TITLE_STALL_DISK;
const _: story::Key = story::keys::DEED_TITLE_TAKE_SNAPSHOT;
const _: story::Key = story::keys::DEED_TITLE_TICK;
const _: story::Key = story::keys::DEED_TITLE_TIME_OUT;
const _: story::Key = story::keys::DEED_TITLE_TRANSFER_HERE;
const _: story::Key = story::keys::DEED_TRANSFER_HERE;
const _: story::Key = story::keys::DEPTH_ETCD;
const _: story::Key = story::keys::DEPTH_LABEL;
const _: story::Key = story::keys::DEPTH_PAPER;
const _: story::Key = story::keys::EVENT_ADVANCE;
const _: story::Key = story::keys::EVENT_ADVANCE_NONE;
const _: story::Key = story::keys::EVENT_APPENDED;
const _: story::Key = story::keys::EVENT_APPLIED;
const _: story::Key = story::keys::EVENT_APPLIED_EMPTY;
const _: story::Key = story::keys::EVENT_APPLY;
const _: story::Key = story::keys::EVENT_APPLY_NONE;
const _: story::Key = story::keys::EVENT_APP_REJECTED;
const _: story::Key = story::keys::EVENT_APP_REJECTED_SHORT;
const _: story::Key = story::keys::EVENT_BECOMES_CANDIDATE;
const _: story::Key = story::keys::EVENT_BECOMES_FOLLOWER;
const _: story::Key = story::keys::EVENT_BECOMES_LEADER;
const _: story::Key = story::keys::EVENT_BECOMES_PRE_CANDIDATE;
const _: story::Key = story::keys::EVENT_CLIENT_SET;
const _: story::Key = story::keys::EVENT_CLOCK_OFF;
const _: story::Key = story::keys::EVENT_CLOCK_ON;
const _: story::Key = story::keys::EVENT_COMMITTED;
const _: story::Key = story::keys::EVENT_COMMITTED_ONE;
const _: story::Key = story::keys::EVENT_CRASHED;
const _: story::Key = story::keys::EVENT_CRASHED_OUTBOX;
const _: story::Key = story::keys::EVENT_DELAYED;
const _: story::Key = story::keys::EVENT_DELIVERED;
const _: story::Key = story::keys::EVENT_DUPLICATED;
const _: story::Key = story::keys::EVENT_DUPLICATED_CHANCE;
const _: story::Key = story::keys::EVENT_HEALED;
const _: story::Key = story::keys::EVENT_HELD;
const _: story::Key = story::keys::EVENT_HINT;
const _: story::Key = story::keys::EVENT_HINT_WITH_TERM;
const _: story::Key = story::keys::EVENT_HINT_ZERO;
const _: story::Key = story::keys::EVENT_ISOLATED;
const _: story::Key = story::keys::EVENT_LINKS_SET;
const _: story::Key = story::keys::EVENT_LINK_CUT;
const _: story::Key = story::keys::EVENT_LINK_HELD;
const _: story::Key = story::keys::EVENT_LINK_RELEASED;
const _: story::Key = story::keys::EVENT_LINK_RESTORED;
const _: story::Key = story::keys::EVENT_LINK_SET;
const _: story::Key = story::keys::EVENT_LOST_CHANCE;
const _: story::Key = story::keys::EVENT_LOST_CUT;
const _: story::Key = story::keys::EVENT_LOST_DOWN;
const _: story::Key = story::keys::EVENT_LOST_DROPPED;
const _: story::Key = story::keys::EVENT_LOST_UNTOLD;
const _: story::Key = story::keys::EVENT_PARTITIONED;
const _: story::Key = story::keys::EVENT_PART_DELAY;
const _: story::Key = story::keys::EVENT_PART_DUPLICATION;
const _: story::Key = story::keys::EVENT_PART_IN_ORDER;
const _: story::Key = story::keys::EVENT_PART_LOSS;
const _: story::Key = story::keys::EVENT_PART_REORDERS;
const _: story::Key = story::keys::EVENT_PROBE_SET;
const _: story::Key = story::keys::EVENT_PROGRESS_MATCH;
const _: story::Key = story::keys::EVENT_PROGRESS_NEXT;
const _: story::Key = story::keys::EVENT_PROGRESS_OTHER;
const _: story::Key = story::keys::EVENT_PROGRESS_OWN_MATCH;
const _: story::Key = story::keys::EVENT_PROGRESS_PAUSED;
const _: story::Key = story::keys::EVENT_PROGRESS_RESUMED;
const _: story::Key = story::keys::EVENT_PROGRESS_STATE;
const _: story::Key = story::keys::EVENT_PROPOSAL_DROPPED;
const _: story::Key = story::keys::EVENT_PROPOSED;
const _: story::Key = story::keys::EVENT_RAFT;
const _: story::Key = story::keys::EVENT_REJECT_DECREMENT;
const _: story::Key = story::keys::EVENT_REJECT_LAST_INDEX;
const _: story::Key = story::keys::EVENT_REJECT_LIMITED;
const _: story::Key = story::keys::EVENT_REJECT_REPLICATING;
const _: story::Key = story::keys::EVENT_REJECT_STALE;
const _: story::Key = story::keys::EVENT_REJECT_TERM_HINT;
const _: story::Key = story::keys::EVENT_RELEASED;
const _: story::Key = story::keys::EVENT_REQUEST_ANSWERED;
const _: story::Key = story::keys::EVENT_REQUEST_FAILED;
const _: story::Key = story::keys::EVENT_REQUEST_RETRIED_CRASH;
const _: story::Key = story::keys::EVENT_REQUEST_RETRIED_DROPPED;
const _: story::Key = story::keys::EVENT_REQUEST_RETRIED_TIMEOUT;
const _: story::Key = story::keys::EVENT_REQUEST_SENT;
const _: story::Key = story::keys::EVENT_REQUEST_STALE;
const _: story::Key = story::keys::EVENT_REQUEST_UNKNOWN_CRASH;
const _: story::Key = story::keys::EVENT_REQUEST_UNKNOWN_TIMEOUT;
const _: story::Key = story::keys::EVENT_RESPONSE;
const _: story::Key = story::keys::EVENT_RESTARTED;
const _: story::Key = story::keys::EVENT_RESUMED;
const _: story::Key = story::keys::EVENT_RULE_OFF;
const _: story::Key = story::keys::EVENT_RULE_ON;
const _: story::Key = story::keys::EVENT_SCRIPT_CAPTION;
const _: story::Key = story::keys::EVENT_SCRIPT_COMMAND;
const _: story::Key = story::keys::EVENT_SCRIPT_DIFFERS;
const _: story::Key = story::keys::EVENT_SCRIPT_MATCHES;
const _: story::Key = story::keys::EVENT_SEND;
const _: story::Key = story::keys::EVENT_SENT;
const _: story::Key = story::keys::EVENT_STEPS_DOWN;
const _: story::Key = story::keys::EVENT_STORAGE_APPEND;
const _: story::Key = story::keys::EVENT_STORAGE_APPEND_NONE;
const _: story::Key = story::keys::EVENT_TAKE_READY;
const _: story::Key = story::keys::EVENT_TERM_CHANGED;
const _: story::Key = story::keys::EVENT_TICKED;
const _: story::Key = story::keys::EVENT_TRUNCATED;
const _: story::Key = story::keys::EVENT_TRUNCATED_BY_CRASH;
const _: story::Key = story::keys::EVENT_TRUNCATED_UNTOLD;
const _: story::Key = story::keys::EVENT_VIOLATED;
const _: story::Key = story::keys::EVENT_VOTES;
const _: story::Key = story::keys::EVENT_VOTES_FOR_ITSELF;
const _: story::Key = story::keys::EVENT_WAL_SAVE;
const _: story::Key = story::keys::EVENT_WAL_SAVE_STATE;
const _: story::Key = story::keys::EVENT_WAL_SYNC;
const _: story::Key = story::keys::EVENT_WAL_SYNC_STATE;
const _: story::Key = story::keys::EXPLAIN_SECTION;
const _: story::Key = story::keys::FIELD_CHANGED;
const _: story::Key = story::keys::FIELD_HINT_TERM;
const _: story::Key = story::keys::FIELD_REJECTIONS;
const _: story::Key = story::keys::FOLD_ACKNOWLEDGEMENTS;
const _: story::Key = story::keys::FOLD_ALL_COMMITTED;
const _: story::Key = story::keys::FOLD_ALL_HOLD;
const _: story::Key = story::keys::FOLD_ANSWERED;
const _: story::Key = story::keys::FOLD_APPEND;
const _: story::Key = story::keys::FOLD_APPLY;
const _: story::Key = story::keys::FOLD_BROKEN;
const _: story::Key = story::keys::FOLD_CLIENTS;
const _: story::Key = story::keys::FOLD_DOUBTFUL;
const _: story::Key = story::keys::FOLD_DOWN;
const _: story::Key = story::keys::FOLD_FINISH;
const _: story::Key = story::keys::FOLD_FSYNC;
const _: story::Key = story::keys::FOLD_IDLE;
const _: story::Key = story::keys::FOLD_IMPOSSIBLE;
const _: story::Key = story::keys::FOLD_MAJORITY_OF;
const _: story::Key = story::keys::FOLD_NOT_CHECKED;
const _: story::Key = story::keys::FOLD_NO_PROGRESS;
const _: story::Key = story::keys::FOLD_ONE_WAITS;
const _: story::Key = story::keys::FOLD_PAUSED;
const _: story::Key = story::keys::FOLD_READY;
const _: story::Key = story::keys::FOLD_RULES;
const _: story::Key = story::keys::FOLD_SEND;
const _: story::Key = story::keys::FOLD_SNAPSHOT;
const _: story::Key = story::keys::FOLD_STALLED;
const _: story::Key = story::keys::FOLD_UNANSWERED;
const _: story::Key = story::keys::FOLD_VOTES;
const _: story::Key = story::keys::FOLD_WAITING;
const _: story::Key = story::keys::FOLD_WRITE;
const _: story::Key = story::keys::HEADER_CHALLENGE;
const _: story::Key = story::keys::HEADER_CLUSTERS;
const _: story::Key = story::keys::HEADER_FRESH;
const _: story::Key = story::keys::HEADER_LABEL;
const _: story::Key = story::keys::HEADER_LANGUAGE;
const _: story::Key = story::keys::HEADER_LEARN;
const _: story::Key = story::keys::HEADER_LESSON;
const _: story::Key = story::keys::HEADER_OPEN;
const _: story::Key = story::keys::HEADER_PRESENT;
const _: story::Key = story::keys::HEADER_SHARE;
const _: story::Key = story::keys::KEYS_BACK;
const _: story::Key = story::keys::KEYS_BIG;
const _: story::Key = story::keys::KEYS_BLACK;
const _: story::Key = story::keys::KEYS_CARD_BACK;
const _: story::Key = story::keys::KEYS_CARD_NEXT;
const _: story::Key = story::keys::KEYS_CHARACTERS;
const _: story::Key = story::keys::KEYS_COMPARE;
const _: story::Key = story::keys::KEYS_CRASH;
const _: story::Key = story::keys::KEYS_DELIVER;
const _: story::Key = story::keys::KEYS_DROP;
const _: story::Key = story::keys::KEYS_END;
const _: story::Key = story::keys::KEYS_FASTER;
const _: story::Key = story::keys::KEYS_HEAL;
const _: story::Key = story::keys::KEYS_HELP;
const _: story::Key = story::keys::KEYS_HOME;
const _: story::Key = story::keys::KEYS_ISOLATE;
const _: story::Key = story::keys::KEYS_KEYS;
const _: story::Key = story::keys::KEYS_LEAVE;
const _: story::Key = story::keys::KEYS_LEGEND;
const _: story::Key = story::keys::KEYS_LESSONS;
const _: story::Key = story::keys::KEYS_LOGS_ONLY;
const _: story::Key = story::keys::KEYS_MESSAGE;
const _: story::Key = story::keys::KEYS_MESSAGES;
const _: story::Key = story::keys::KEYS_NETWORK;
const _: story::Key = story::keys::KEYS_NEXT;
const _: story::Key = story::keys::KEYS_NEXT_CALL;
const _: story::Key = story::keys::KEYS_NODES;
const _: story::Key = story::keys::KEYS_PAGE;
const _: story::Key = story::keys::KEYS_PART;
const _: story::Key = story::keys::KEYS_PLAY;
const _: story::Key = story::keys::KEYS_PRESENT;
const _: story::Key = story::keys::KEYS_PREV;
const _: story::Key = story::keys::KEYS_PREVIOUS_CALL;
const _: story::Key = story::keys::KEYS_PROPOSE;
const _: story::Key = story::keys::KEYS_REDO;
const _: story::Key = story::keys::KEYS_REMOTE;
const _: story::Key = story::keys::KEYS_REMOTE_BACK;
const _: story::Key = story::keys::KEYS_REQUESTS;
const _: story::Key = story::keys::KEYS_RESTART;
const _: story::Key = story::keys::KEYS_SCRIPT;
const _: story::Key = story::keys::KEYS_SELECT;
const _: story::Key = story::keys::KEYS_SETTINGS;
const _: story::Key = story::keys::KEYS_SHARE;
const _: story::Key = story::keys::KEYS_SLOWER;
const _: story::Key = story::keys::KEYS_SOURCE;
const _: story::Key = story::keys::KEYS_STEP;
const _: story::Key = story::keys::KEYS_TIME;
const _: story::Key = story::keys::KEYS_TIME_BIG;
const _: story::Key = story::keys::KEYS_TIME_OUT;
const _: story::Key = story::keys::KEYS_TITLE;
const _: story::Key = story::keys::KEYS_UNDO;
const _: story::Key = story::keys::KEYS_VALUE;
const _: story::Key = story::keys::KEYS_ZOOM_IN;
const _: story::Key = story::keys::KEYS_ZOOM_OUT;
use story::keys::Key as _;
const _: story::Key = story::keys::LANGUAGE_TAG;
const _: story::Key = story::keys::LESSON_AND;
const _: story::Key = story::keys::LESSON_ATTEMPT;
const _: story::Key = story::keys::LESSON_BACK;
const _: story::Key = story::keys::LESSON_COPY_RESULT;
const _: story::Key = story::keys::LESSON_DISSERTATION;
const _: story::Key = story::keys::LESSON_EXAM;
const _: story::Key = story::keys::LESSON_EXAM_ALL;
const _: story::Key = story::keys::LESSON_FIGURE;
const _: story::Key = story::keys::LESSON_FORBIDDEN;
const _: story::Key = story::keys::LESSON_HAND_IN;
const _: story::Key = story::keys::LESSON_HINT;
const _: story::Key = story::keys::LESSON_INDEX;
const _: story::Key = story::keys::LESSON_LEAVE;
const _: story::Key = story::keys::LESSON_LEAVE_CHALLENGE;
const _: story::Key = story::keys::LESSON_LEFT_OUT;
const _: story::Key = story::keys::LESSON_MINUTES;
const _: story::Key = story::keys::LESSON_MISSING;
const _: story::Key = story::keys::LESSON_MISSING_PAUSED;
const _: story::Key = story::keys::LESSON_MORE_HINTS;
const _: story::Key = story::keys::LESSON_NEXT;
const _: story::Key = story::keys::LESSON_NEXT_LESSON;
const _: story::Key = story::keys::LESSON_NOT_SO;
const _: story::Key = story::keys::LESSON_NO_LEADER;
const _: story::Key = story::keys::LESSON_NO_NODES;
const _: story::Key = story::keys::LESSON_NUMBER;
const _: story::Key = story::keys::LESSON_OPEN_RESULT;
const _: story::Key = story::keys::LESSON_PAPER;
const _: story::Key = story::keys::LESSON_PATH_SCORE;
const _: story::Key = story::keys::LESSON_REACHED;
const _: story::Key = story::keys::LESSON_REVIEW;
const _: story::Key = story::keys::LESSON_RIGHT;
const _: story::Key = story::keys::LESSON_SELECT_ALL;
const _: story::Key = story::keys::LESSON_SEND;
const _: story::Key = story::keys::LESSON_SHOW;
const _: story::Key = story::keys::LESSON_SHOWN;
const _: story::Key = story::keys::LESSON_SOURCES;
const _: story::Key = story::keys::LESSON_SO_FAR;
const _: story::Key = story::keys::LESSON_STEP;
const _: story::Key = story::keys::LESSON_STEP_LEFT;
const _: story::Key = story::keys::LESSON_TOOK;
const _: story::Key = story::keys::LESSON_TO_LIBRARY;
const _: story::Key = story::keys::LESSON_TO_READ;
const _: story::Key = story::keys::LESSON_WARNINGS;
const _: story::Key = story::keys::LESSON_WRONG;
const _: story::Key = story::keys::LESSON_YOU;
const _: story::Key = story::keys::LESSON_YOUR_TURN;
const _: story::Key = story::keys::LIBRARY_ALL_DONE;
const _: story::Key = story::keys::LIBRARY_CHALLENGES;
const _: story::Key = story::keys::LIBRARY_CLIENTS;
const _: story::Key = story::keys::LIBRARY_CONTINUE;
const _: story::Key = story::keys::LIBRARY_DAYS_AGO;
const _: story::Key = story::keys::LIBRARY_ELECTIONS;
const _: story::Key = story::keys::LIBRARY_EXPORT;
const _: story::Key = story::keys::LIBRARY_FAULTS;
const _: story::Key = story::keys::LIBRARY_FIRST;
const _: story::Key = story::keys::LIBRARY_FOLDER;
const _: story::Key = story::keys::LIBRARY_FORGET;
const _: story::Key = story::keys::LIBRARY_FORGET_SURE;
const _: story::Key = story::keys::LIBRARY_FOUND;
const _: story::Key = story::keys::LIBRARY_FOUND_MANY;
const _: story::Key = story::keys::LIBRARY_HANDOVER;
const _: story::Key = story::keys::LIBRARY_HOURS_AGO;
const _: story::Key = story::keys::LIBRARY_IMPORT;
const _: story::Key = story::keys::LIBRARY_INCIDENTS;
const _: story::Key = story::keys::LIBRARY_LEARNED;
const _: story::Key = story::keys::LIBRARY_MEMBERS;
const _: story::Key = story::keys::LIBRARY_MINUTES_AGO;
const _: story::Key = story::keys::LIBRARY_MORE;
const _: story::Key = story::keys::LIBRARY_NOT_FOUND;
const _: story::Key = story::keys::LIBRARY_ONE_DONE;
const _: story::Key = story::keys::LIBRARY_OPEN_SCRIPT;
const _: story::Key = story::keys::LIBRARY_OWN;
const _: story::Key = story::keys::LIBRARY_OWN_HELP;
const _: story::Key = story::keys::LIBRARY_PROGRESS;
const _: story::Key = story::keys::LIBRARY_REACHED;
const _: story::Key = story::keys::LIBRARY_REPLICATION;
const _: story::Key = story::keys::LIBRARY_RUNS;
const _: story::Key = story::keys::LIBRARY_RUNS_KEPT;
const _: story::Key = story::keys::LIBRARY_SCENARIO;
const _: story::Key = story::keys::LIBRARY_SCENARIOS;
const _: story::Key = story::keys::LIBRARY_SEARCH;
const _: story::Key = story::keys::LIBRARY_SEARCHING;
const _: story::Key = story::keys::LIBRARY_SEARCH_EXAMPLE;
const _: story::Key = story::keys::LIBRARY_SNAPSHOTS;
const _: story::Key = story::keys::LIBRARY_SOME_DONE;
const _: story::Key = story::keys::LIBRARY_START;
const _: story::Key = story::keys::LIBRARY_STORAGE;
const _: story::Key = story::keys::LIBRARY_TITLE;
const _: story::Key = story::keys::MACHINE_CHANGED;
const _: story::Key = story::keys::MACHINE_CHANGED_JOINT;
const _: story::Key = story::keys::MACHINE_CHANGED_LEARNERS;
const _: story::Key = story::keys::MACHINE_CHANGE_DROPPED;
const _: story::Key = story::keys::MACHINE_CHANGE_LEARNER;
const _: story::Key = story::keys::MACHINE_CHANGE_LEAVE;
const _: story::Key = story::keys::MACHINE_CHANGE_PROPOSED;
const _: story::Key = story::keys::MACHINE_CHANGE_REMOVE;
const _: story::Key = story::keys::MACHINE_CHANGE_UPDATE;
const _: story::Key = story::keys::MACHINE_CHANGE_VOTER;
const _: story::Key = story::keys::MACHINE_COMPACT;
const _: story::Key = story::keys::MACHINE_COMPACTED;
const _: story::Key = story::keys::MACHINE_CRASH_ARMED;
const _: story::Key = story::keys::MACHINE_CRASH_DISARMED;
const _: story::Key = story::keys::MACHINE_DISK_ANSWERS;
const _: story::Key = story::keys::MACHINE_DISK_LOST;
const _: story::Key = story::keys::MACHINE_DISK_STALLED;
const _: story::Key = story::keys::MACHINE_EFFECT_NEXT_START;
const _: story::Key = story::keys::MACHINE_EFFECT_NEXT_TERM;
const _: story::Key = story::keys::MACHINE_EFFECT_NOW;
const _: story::Key = story::keys::MACHINE_FORGET;
const _: story::Key = story::keys::MACHINE_LOST_QUEUE_FULL;
const _: story::Key = story::keys::MACHINE_NODE_ADDED;
const _: story::Key = story::keys::MACHINE_PANICKED;
const _: story::Key = story::keys::MACHINE_PAUSED;
const _: story::Key = story::keys::MACHINE_QUEUED;
const _: story::Key = story::keys::MACHINE_REFUSED_MEMBER;
const _: story::Key = story::keys::MACHINE_REFUSED_NODES;
const _: story::Key = story::keys::MACHINE_REFUSED_NOT_PAUSED;
const _: story::Key = story::keys::MACHINE_REFUSED_PAUSED;
const _: story::Key = story::keys::MACHINE_REFUSED_SETTING;
const _: story::Key = story::keys::MACHINE_REFUSED_SNAPSHOT;
const _: story::Key = story::keys::MACHINE_REFUSED_STALLED;
const _: story::Key = story::keys::MACHINE_RESPOND;
const _: story::Key = story::keys::MACHINE_RESUMED;
const _: story::Key = story::keys::MACHINE_SETTING;
const _: story::Key = story::keys::MACHINE_SNAPSHOT_ARRIVED;
const _: story::Key = story::keys::MACHINE_SNAPSHOT_FAILED;
const _: story::Key = story::keys::MACHINE_SNAPSHOT_INSTALLED;
const _: story::Key = story::keys::MACHINE_SNAPSHOT_TAKEN;
const _: story::Key = story::keys::MACHINE_SNAP_INSTALL;
const _: story::Key = story::keys::MACHINE_SNAP_MARK;
const _: story::Key = story::keys::MACHINE_SNAP_RECORD;
const _: story::Key = story::keys::MACHINE_SNAP_SAVE;
const _: story::Key = story::keys::MACHINE_SNAP_TAKE;
const _: story::Key = story::keys::MACHINE_STAGE_ADVANCE;
const _: story::Key = story::keys::MACHINE_STAGE_APPLY;
const _: story::Key = story::keys::MACHINE_STAGE_COMPACT;
const _: story::Key = story::keys::MACHINE_STAGE_RESPOND;
const _: story::Key = story::keys::MACHINE_STAGE_SEND;
const _: story::Key = story::keys::MACHINE_STAGE_SNAP_INSTALL;
const _: story::Key = story::keys::MACHINE_STAGE_SNAP_MARK;
const _: story::Key = story::keys::MACHINE_STAGE_SNAP_RECORD;
const _: story::Key = story::keys::MACHINE_STAGE_SNAP_SAVE;
const _: story::Key = story::keys::MACHINE_STAGE_SNAP_TAKE;
const _: story::Key = story::keys::MACHINE_STAGE_STORAGE_APPEND;
const _: story::Key = story::keys::MACHINE_STAGE_TAKE_READY;
const _: story::Key = story::keys::MACHINE_STAGE_WAL_SAVE;
const _: story::Key = story::keys::MACHINE_STAGE_WAL_SYNC;
const _: story::Key = story::keys::MACHINE_TORN_TAIL_CUT;
const _: story::Key = story::keys::MACHINE_TRANSFER;
const _: story::Key = story::keys::MACHINE_TRUNCATED_BY_DISK_LOSS;
const _: story::Key = story::keys::MACHINE_TRUNCATED_BY_SNAPSHOT;
const _: story::Key = story::keys::MACHINE_UNREACHABLE;
const _: story::Key = story::keys::MARKS_ALL;
const _: story::Key = story::keys::MARKS_CHANGED;
const _: story::Key = story::keys::MARKS_COMMIT_UPDATE;
const _: story::Key = story::keys::MARKS_DISKS;
const _: story::Key = story::keys::MARKS_EMPTY;
const _: story::Key = story::keys::MARKS_LOST;
const _: story::Key = story::keys::MARKS_REPLY;
const _: story::Key = story::keys::MARKS_STILL_UNSTABLE;
const _: story::Key = story::keys::MARKS_STORED;
const _: story::Key = story::keys::MARKS_TERM;
const _: story::Key = story::keys::MARKS_TITLE;
const _: story::Key = story::keys::MARKS_UNKNOWN;
const _: story::Key = story::keys::MARKS_UNSTABLE;
const _: story::Key = story::keys::MARKS_WRITTEN;
const _: story::Key = story::keys::MENU_COMPARE;
const _: story::Key = story::keys::MENU_FRESH;
const _: story::Key = story::keys::MENU_KEYS;
const _: story::Key = story::keys::MENU_LOCALE;
const _: story::Key = story::keys::MENU_LOOK;
const _: story::Key = story::keys::MENU_MARKS;
const _: story::Key = story::keys::MENU_MORE;
const _: story::Key = story::keys::MENU_NETWORK;
const _: story::Key = story::keys::MENU_NODES;
const _: story::Key = story::keys::MENU_NODES_LABEL;
const _: story::Key = story::keys::MENU_NODES_NEW;
const _: story::Key = story::keys::MENU_ONE_NODE;
const _: story::Key = story::keys::MENU_PRESENT;
const _: story::Key = story::keys::MENU_PROBE;
const _: story::Key = story::keys::MENU_REQUESTS;
const _: story::Key = story::keys::MENU_RUN;
const _: story::Key = story::keys::MENU_SCRIPT;
const _: story::Key = story::keys::MENU_SEED;
const _: story::Key = story::keys::MENU_SEED_TITLE;
const _: story::Key = story::keys::MENU_SETTINGS;
const _: story::Key = story::keys::MENU_THEME;
const _: story::Key = story::keys::MENU_TITLE;
const _: story::Key = story::keys::MESSAGES_DELAY;
const _: story::Key = story::keys::MESSAGES_DELIVER;
const _: story::Key = story::keys::MESSAGES_DELIVERED;
const _: story::Key = story::keys::MESSAGES_DROP;
const _: story::Key = story::keys::MESSAGES_DUE;
const _: story::Key = story::keys::MESSAGES_DUPLICATE;
const _: story::Key = story::keys::MESSAGES_ETCD_ONLY;
const _: story::Key = story::keys::MESSAGES_HELD;
const _: story::Key = story::keys::MESSAGES_HOLD;
const _: story::Key = story::keys::MESSAGES_IN_FLIGHT;
const _: story::Key = story::keys::MESSAGES_LABEL;
const _: story::Key = story::keys::MESSAGES_LOST;
const _: story::Key = story::keys::MESSAGES_MORE;
const _: story::Key = story::keys::MESSAGES_NONE;
const _: story::Key = story::keys::MESSAGES_QUEUED;
const _: story::Key = story::keys::MESSAGES_RELEASE;
const _: story::Key = story::keys::MESSAGES_SELECT;
const _: story::Key = story::keys::MESSAGES_SENT;
const _: story::Key = story::keys::MESSAGE_FIELD_ACKED_INDEX;
const _: story::Key = story::keys::MESSAGE_FIELD_APPEND_NOTHING;
const _: story::Key = story::keys::MESSAGE_FIELD_APPEND_RESULT;
const _: story::Key = story::keys::MESSAGE_FIELD_APPEND_SUCCESS;
const _: story::Key = story::keys::MESSAGE_FIELD_COMMIT;
const _: story::Key = story::keys::MESSAGE_FIELD_ENTRIES;
const _: story::Key = story::keys::MESSAGE_FIELD_HEARTBEAT_COMMIT;
const _: story::Key = story::keys::MESSAGE_FIELD_HINT;
const _: story::Key = story::keys::MESSAGE_FIELD_HINT_TERM;
const _: story::Key = story::keys::MESSAGE_FIELD_LAST_INDEX;
const _: story::Key = story::keys::MESSAGE_FIELD_LAST_TERM;
const _: story::Key = story::keys::MESSAGE_FIELD_PREV_INDEX;
const _: story::Key = story::keys::MESSAGE_FIELD_PREV_TERM;
const _: story::Key = story::keys::MESSAGE_FIELD_PRE_VOTE_TERM;
const _: story::Key = story::keys::MESSAGE_FIELD_READ_INDEX;
const _: story::Key = story::keys::MESSAGE_FIELD_REJECTED_INDEX;
const _: story::Key = story::keys::MESSAGE_FIELD_ROUTE;
const _: story::Key = story::keys::MESSAGE_FIELD_TERM;
const _: story::Key = story::keys::MESSAGE_FIELD_TYPE;
const _: story::Key = story::keys::MESSAGE_FIELD_VOTE_GRANTED;
const _: story::Key = story::keys::MESSAGE_FIELD_VOTE_RESULT;
const _: story::Key = story::keys::MISCONCEPTION_ALWAYS_TRUNCATES;
const _: story::Key = story::keys::MISCONCEPTION_COPIES_COMMIT;
const _: story::Key = story::keys::MISCONCEPTION_COUNTS_OLD_TERMS;
const _: story::Key = story::keys::MISCONCEPTION_DECREMENTS;
const _: story::Key = story::keys::MISCONCEPTION_IGNORES_LOG;
const _: story::Key = story::keys::MISCONCEPTION_IGNORES_PAUSE;
const _: story::Key = story::keys::MISCONCEPTION_INDEX_ONLY;
const _: story::Key = story::keys::MISCONCEPTION_KEEPS_TAIL;
const _: story::Key = story::keys::MISCONCEPTION_LAST_INDEX;
const _: story::Key = story::keys::MISCONCEPTION_LONGER_LOG;
const _: story::Key = story::keys::MISCONCEPTION_MEMORY_SURVIVES;
const _: story::Key = story::keys::MISCONCEPTION_ONE_ACK;
const _: story::Key = story::keys::MISCONCEPTION_ONE_BACK;
const _: story::Key = story::keys::MISCONCEPTION_ONLY_COMMITTED;
const _: story::Key = story::keys::MISCONCEPTION_REJECTS_CONFLICT;
const _: story::Key = story::keys::MISCONCEPTION_RESENDS;
const _: story::Key = story::keys::MISCONCEPTION_SEES_LEADER_LOG;
const _: story::Key = story::keys::MISCONCEPTION_STAYS_IN_PROBE;
const _: story::Key = story::keys::MISCONCEPTION_STOP_AND_WAIT;
const _: story::Key = story::keys::MISCONCEPTION_STORAGE_IS_DISK;
const _: story::Key = story::keys::MISCONCEPTION_STORAGE_IS_DISK_PAPER;
const _: story::Key = story::keys::MISCONCEPTION_TRUSTS_HINT;
const _: story::Key = story::keys::MISCONCEPTION_VOTES_TWICE;
const _: story::Key = story::keys::MISCONCEPTION_WAITS_FOR_ACK;
const _: story::Key = story::keys::MISCONCEPTION_WAITS_FOR_ALL;
const _: story::Key = story::keys::MISCONCEPTION_WRITTEN_IS_DURABLE;
const _: story::Key = story::keys::NETWORK_ALL_LINKS;
const _: story::Key = story::keys::NETWORK_DIVIDE;
const _: story::Key = story::keys::NETWORK_FAULTS;
const _: story::Key = story::keys::NETWORK_FAULT_CUT;
const _: story::Key = story::keys::NETWORK_FAULT_HELD;
const _: story::Key = story::keys::NETWORK_FAULT_MESSAGE;
const _: story::Key = story::keys::NETWORK_FROM_TO;
const _: story::Key = story::keys::NETWORK_HEAL;
const _: story::Key = story::keys::NETWORK_HOLD;
const _: story::Key = story::keys::NETWORK_LINKS;
const _: story::Key = story::keys::NETWORK_LINKS_HELP;
const _: story::Key = story::keys::NETWORK_LINK_CUT;
const _: story::Key = story::keys::NETWORK_LINK_HELD;
const _: story::Key = story::keys::NETWORK_LINK_LOSSY;
const _: story::Key = story::keys::NETWORK_LINK_WHOLE;
const _: story::Key = story::keys::NETWORK_NO_FAULTS;
const _: story::Key = story::keys::NETWORK_ONE_LINK;
const _: story::Key = story::keys::NETWORK_OPEN;
const _: story::Key = story::keys::NETWORK_PARTITION;
const _: story::Key = story::keys::NETWORK_PARTITION_HELP;
const _: story::Key = story::keys::NETWORK_RELEASE;
const _: story::Key = story::keys::NETWORK_RESTORE;
const _: story::Key = story::keys::NETWORK_RULE_DELAY;
const _: story::Key = story::keys::NETWORK_RULE_DUPLICATION;
const _: story::Key = story::keys::NETWORK_RULE_FIXED_DELAY;
const _: story::Key = story::keys::NETWORK_RULE_LOSS;
const _: story::Key = story::keys::NETWORK_RULE_REORDER;
const _: story::Key = story::keys::NETWORK_SIDE;
const _: story::Key = story::keys::NETWORK_TITLE;
const _: story::Key = story::keys::NODE_ALL_FSYNCED;
const _: story::Key = story::keys::NODE_CHANGED_INSIDE;
const _: story::Key = story::keys::NODE_CHANGES;
const _: story::Key = story::keys::NODE_CHANGES_TITLE;
const _: story::Key = story::keys::NODE_CHOOSE;
const _: story::Key = story::keys::NODE_COMMIT_LOST;
const _: story::Key = story::keys::NODE_FOLLOW;
const _: story::Key = story::keys::NODE_FSYNCED;
const _: story::Key = story::keys::NODE_HELP;
const _: story::Key = story::keys::NODE_IS_DOWN;
const _: story::Key = story::keys::NODE_IS_LEARNER;
const _: story::Key = story::keys::NODE_IS_NO_MEMBER;
const _: story::Key = story::keys::NODE_IS_OUTGOING;
const _: story::Key = story::keys::NODE_IS_PAUSED;
const _: story::Key = story::keys::NODE_IS_VOTER;
const _: story::Key = story::keys::NODE_LABEL;
const _: story::Key = story::keys::NODE_LOADED_AT_RESTART;
const _: story::Key = story::keys::NODE_LOOP;
const _: story::Key = story::keys::NODE_MEMBERS;
const _: story::Key = story::keys::NODE_MORE;
const _: story::Key = story::keys::NODE_NEXT_STAGE;
const _: story::Key = story::keys::NODE_NONE;
const _: story::Key = story::keys::NODE_NONE_READ_ONLY;
const _: story::Key = story::keys::NODE_NOTE_DOWN;
const _: story::Key = story::keys::NODE_NOTE_SCRIPT;
const _: story::Key = story::keys::NODE_NOTE_TRACE;
const _: story::Key = story::keys::NODE_NOT_TAKEN;
const _: story::Key = story::keys::NODE_OMITTED;
const _: story::Key = story::keys::NODE_PANICKED;
const _: story::Key = story::keys::NODE_STAGE_CRASH;
const _: story::Key = story::keys::NODE_STAGE_DONE;
const _: story::Key = story::keys::NODE_STAGE_JUST_RAN;
const _: story::Key = story::keys::NODE_STAGE_NEXT;
const _: story::Key = story::keys::NODE_STAGE_PENDING;
const _: story::Key = story::keys::NODE_STAGE_RUN;
const _: story::Key = story::keys::NODE_STAGE_SKIPPED;
const _: story::Key = story::keys::NODE_STATE_MACHINE;
const _: story::Key = story::keys::NODE_TAKEN;
const _: story::Key = story::keys::NODE_THREAD_APPEND;
const _: story::Key = story::keys::NODE_THREAD_APPLY;
const _: story::Key = story::keys::NODE_TORN;
const _: story::Key = story::keys::NODE_UNSYNCED;
const _: story::Key = story::keys::NODE_WRITTEN;
const _: story::Key = story::keys::NOTICE_ANSWER_FIRST;
const _: story::Key = story::keys::NOTICE_CANNOT_START;
const _: story::Key = story::keys::NOTICE_CHANGES;
const _: story::Key = story::keys::NOTICE_COPIED;
const _: story::Key = story::keys::NOTICE_DISMISS;
const _: story::Key = story::keys::NOTICE_EARLIER_LESSON;
const _: story::Key = story::keys::NOTICE_FILE;
const _: story::Key = story::keys::NOTICE_FILE_ENCODING;
const _: story::Key = story::keys::NOTICE_FILE_ETCD;
const _: story::Key = story::keys::NOTICE_FILE_EXTENSION;
const _: story::Key = story::keys::NOTICE_FILE_LONG;
const _: story::Key = story::keys::NOTICE_FILE_NONE;
const _: story::Key = story::keys::NOTICE_FORKED;
const _: story::Key = story::keys::NOTICE_FROM_START;
const _: story::Key = story::keys::NOTICE_GOES_ON;
const _: story::Key = story::keys::NOTICE_IMPORTED;
const _: story::Key = story::keys::NOTICE_IMPORTED_PARTLY;
const _: story::Key = story::keys::NOTICE_LABEL;
const _: story::Key = story::keys::NOTICE_LEADS_ALREADY;
const _: story::Key = story::keys::NOTICE_LEFT_LESSON;
const _: story::Key = story::keys::NOTICE_LESSON;
const _: story::Key = story::keys::NOTICE_LESSON_TEXT;
const _: story::Key = story::keys::NOTICE_LINK;
const _: story::Key = story::keys::NOTICE_LINK_DEPARTS;
const _: story::Key = story::keys::NOTICE_LINK_ENGINE;
const _: story::Key = story::keys::NOTICE_LINK_RESULT;
const _: story::Key = story::keys::NOTICE_MAY_NOT_STAND;
const _: story::Key = story::keys::NOTICE_NEW_RUN;
const _: story::Key = story::keys::NOTICE_NOBODY_UP;
const _: story::Key = story::keys::NOTICE_NONE_AHEAD;
const _: story::Key = story::keys::NOTICE_NONE_BEFORE;
const _: story::Key = story::keys::NOTICE_NOTHING_CUT;
const _: story::Key = story::keys::NOTICE_NOTHING_FOUND;
const _: story::Key = story::keys::NOTICE_NOTHING_TO_REDO;
const _: story::Key = story::keys::NOTICE_NOTHING_TO_UNDO;
const _: story::Key = story::keys::NOTICE_NOT_COPIED;
const _: story::Key = story::keys::NOTICE_NOT_FETCHED;
const _: story::Key = story::keys::NOTICE_NOT_KEPT;
const _: story::Key = story::keys::NOTICE_NOT_PACKAGED;
const _: story::Key = story::keys::NOTICE_NO_EFFECT;
const _: story::Key = story::keys::NOTICE_NO_FUTURE;
const _: story::Key = story::keys::NOTICE_NO_LESSON;
const _: story::Key = story::keys::NOTICE_NO_MESSAGE;
const _: story::Key = story::keys::NOTICE_NO_PICTURE;
const _: story::Key = story::keys::NOTICE_NO_PROGRESS;
const _: story::Key = story::keys::NOTICE_NO_SEED;
const _: story::Key = story::keys::NOTICE_NO_SOURCE;
const _: story::Key = story::keys::NOTICE_NO_WINDOW;
const _: story::Key = story::keys::NOTICE_ONE_SIDE;
const _: story::Key = story::keys::NOTICE_ONLY_OPENED;
const _: story::Key = story::keys::NOTICE_OPEN_LIBRARY;
const _: story::Key = story::keys::NOTICE_PACKAGED;
const _: story::Key = story::keys::NOTICE_PACKAGING;
const _: story::Key = story::keys::NOTICE_PREVIOUS_NOT_SAVED;
const _: story::Key = story::keys::NOTICE_PROGRESS_NOT_SAVED;
const _: story::Key = story::keys::NOTICE_RESTORED;
const _: story::Key = story::keys::NOTICE_RETURN;
const _: story::Key = story::keys::NOTICE_RUN_DELETED;
const _: story::Key = story::keys::NOTICE_RUN_NOT_SAVED;
const _: story::Key = story::keys::NOTICE_SCRIPT_ENDED;
const _: story::Key = story::keys::NOTICE_SELECT_MESSAGE;
const _: story::Key = story::keys::NOTICE_SELECT_NODE;
const _: story::Key = story::keys::NOTICE_STAGE_FAR;
const _: story::Key = story::keys::NOTICE_START_NODE_FIRST;
const _: story::Key = story::keys::NOTICE_START_OVER;
const _: story::Key = story::keys::NOTICE_TOO_BIG;
const _: story::Key = story::keys::NOTICE_TOO_LONG;
const _: story::Key = story::keys::NOTICE_TOO_LONG_TO_KEEP;
const _: story::Key = story::keys::NOTICE_TRACE_ENDED;
const _: story::Key = story::keys::NOTICE_UNDO;
const _: story::Key = story::keys::NOTICE_UNKNOWN_SCENARIO;
const _: story::Key = story::keys::OPTION_ANSWERS;
const _: story::Key = story::keys::OPTION_ANSWER_COUNT;
const _: story::Key = story::keys::OPTION_CALL;
const _: story::Key = story::keys::OPTION_CALL_NOT_RUN;
const _: story::Key = story::keys::OPTION_CHOICE;
const _: story::Key = story::keys::OPTION_FIELD;
const _: story::Key = story::keys::OPTION_NODES;
const _: story::Key = story::keys::OPTION_PRACTICE;
const _: story::Key = story::keys::OPTION_PRACTICE_VERSION;
const _: story::Key = story::keys::OPTION_SCENARIO;
const _: story::Key = story::keys::OPTION_SEED;
const _: story::Key = story::keys::OPTION_SPEED;
const _: story::Key = story::keys::OPTION_START;
const _: story::Key = story::keys::OPTION_STATE;
const _: story::Key = story::keys::OPTION_STEP;
const _: story::Key = story::keys::OPTION_UNKNOWN;
const _: story::Key = story::keys::PATH_ETCD;
const _: story::Key = story::keys::PATH_ETCD_ABOUT;
const _: story::Key = story::keys::PATH_HOUR;
const _: story::Key = story::keys::PATH_HOUR_ABOUT;
const _: story::Key = story::keys::PATH_WRONG;
const _: story::Key = story::keys::PATH_WRONG_ABOUT;
const _: story::Key = story::keys::PAUSED_PROBE;
const _: story::Key = story::keys::PAUSED_REPLICATE;
const _: story::Key = story::keys::PAUSED_SNAPSHOT;
const _: story::Key = story::keys::PICTURE_BELIEF_INFLIGHTS;
const _: story::Key = story::keys::PICTURE_BELIEF_PAUSED;
const _: story::Key = story::keys::PICTURE_BELIEF_TITLE;
const _: story::Key = story::keys::PICTURE_CELL_CONF;
const _: story::Key = story::keys::PICTURE_CELL_EMPTY;
const _: story::Key = story::keys::PICTURE_CELL_STILL_UNSTABLE;
const _: story::Key = story::keys::PICTURE_CELL_STORED;
const _: story::Key = story::keys::PICTURE_CELL_TITLE;
const _: story::Key = story::keys::PICTURE_CELL_UNSTABLE;
const _: story::Key = story::keys::PICTURE_CELL_WRITTEN;
const _: story::Key = story::keys::PICTURE_DOTS;
const _: story::Key = story::keys::PICTURE_FLIGHT_HELD;
const _: story::Key = story::keys::PICTURE_FLIGHT_LOST;
const _: story::Key = story::keys::PICTURE_FLIGHT_TERM_ONLY;
const _: story::Key = story::keys::PICTURE_HEAD_BOTH_VOTER;
const _: story::Key = story::keys::PICTURE_HEAD_BOTH_VOTER_SHORT;
const _: story::Key = story::keys::PICTURE_HEAD_ISOLATED;
const _: story::Key = story::keys::PICTURE_HEAD_NEW_VOTER;
const _: story::Key = story::keys::PICTURE_HEAD_NEW_VOTER_SHORT;
const _: story::Key = story::keys::PICTURE_HEAD_NO_VOTE;
const _: story::Key = story::keys::PICTURE_HEAD_OLD_VOTER;
const _: story::Key = story::keys::PICTURE_HEAD_OLD_VOTER_SHORT;
const _: story::Key = story::keys::PICTURE_HEAD_OUTSIDE;
const _: story::Key = story::keys::PICTURE_HEAD_REMOVED;
const _: story::Key = story::keys::PICTURE_HEAD_STALLED;
const _: story::Key = story::keys::PICTURE_HEAD_STALLED_SHORT;
const _: story::Key = story::keys::PICTURE_HEAD_TERM;
const _: story::Key = story::keys::PICTURE_HEAD_TITLE;
const _: story::Key = story::keys::PICTURE_HEAD_VOTE;
const _: story::Key = story::keys::PICTURE_HEAD_VOTED;
const _: story::Key = story::keys::PICTURE_HEAD_VOTED_SHORT;
const _: story::Key = story::keys::PICTURE_JOINT;
const _: story::Key = story::keys::PICTURE_JOINT_COUNTS;
const _: story::Key = story::keys::PICTURE_JOINT_COUNTS_SHORT;
const _: story::Key = story::keys::PICTURE_JOINT_SHORT;
const _: story::Key = story::keys::PICTURE_LANE_EMPTY;
const _: story::Key = story::keys::PICTURE_LANE_ENTRY;
const _: story::Key = story::keys::PICTURE_LANE_EXTENT;
const _: story::Key = story::keys::PICTURE_LANE_PREFIXES;
const _: story::Key = story::keys::PICTURE_LANE_SENTENCE;
const _: story::Key = story::keys::PICTURE_LEGEND_APPLIED;
const _: story::Key = story::keys::PICTURE_LEGEND_BRACKETS;
const _: story::Key = story::keys::PICTURE_LEGEND_CANDIDATE;
const _: story::Key = story::keys::PICTURE_LEGEND_COMMITTED;
const _: story::Key = story::keys::PICTURE_LEGEND_COMMIT_UPDATE;
const _: story::Key = story::keys::PICTURE_LEGEND_COMPARED;
const _: story::Key = story::keys::PICTURE_LEGEND_CONF;
const _: story::Key = story::keys::PICTURE_LEGEND_CONNECTED;
const _: story::Key = story::keys::PICTURE_LEGEND_DOTS;
const _: story::Key = story::keys::PICTURE_LEGEND_DOWN;
const _: story::Key = story::keys::PICTURE_LEGEND_EMPTY;
const _: story::Key = story::keys::PICTURE_LEGEND_ENTRY;
const _: story::Key = story::keys::PICTURE_LEGEND_FOLD;
const _: story::Key = story::keys::PICTURE_LEGEND_FOLLOWER;
const _: story::Key = story::keys::PICTURE_LEGEND_FOUND;
const _: story::Key = story::keys::PICTURE_LEGEND_FOUND_PAPER;
const _: story::Key = story::keys::PICTURE_LEGEND_GHOST;
const _: story::Key = story::keys::PICTURE_LEGEND_HEARTBEAT;
const _: story::Key = story::keys::PICTURE_LEGEND_INSPECTED;
const _: story::Key = story::keys::PICTURE_LEGEND_LEADER;
const _: story::Key = story::keys::PICTURE_LEGEND_LIT;
const _: story::Key = story::keys::PICTURE_LEGEND_LOST_MESSAGE;
const _: story::Key = story::keys::PICTURE_LEGEND_MATCH;
const _: story::Key = story::keys::PICTURE_LEGEND_MISMATCH;
const _: story::Key = story::keys::PICTURE_LEGEND_NEXT;
const _: story::Key = story::keys::PICTURE_LEGEND_NEXT_BACK;
const _: story::Key = story::keys::PICTURE_LEGEND_PARTITION;
const _: story::Key = story::keys::PICTURE_LEGEND_PAUSED;
const _: story::Key = story::keys::PICTURE_LEGEND_PRE_CANDIDATE;
const _: story::Key = story::keys::PICTURE_LEGEND_REJECTED;
const _: story::Key = story::keys::PICTURE_LEGEND_REQUEST;
const _: story::Key = story::keys::PICTURE_LEGEND_SKIPPED;
const _: story::Key = story::keys::PICTURE_LEGEND_SKIPPED_PAPER;
const _: story::Key = story::keys::PICTURE_LEGEND_SNAPSHOT;
const _: story::Key = story::keys::PICTURE_LEGEND_STALE;
const _: story::Key = story::keys::PICTURE_LEGEND_STILL_UNSTABLE;
const _: story::Key = story::keys::PICTURE_LEGEND_STORED;
const _: story::Key = story::keys::PICTURE_LEGEND_UNKNOWN;
const _: story::Key = story::keys::PICTURE_LEGEND_UNSTABLE;
const _: story::Key = story::keys::PICTURE_LEGEND_WRITTEN;
const _: story::Key = story::keys::PICTURE_LOGS_CAPTION;
const _: story::Key = story::keys::PICTURE_LOGS_COLUMNS_BELIEFS;
const _: story::Key = story::keys::PICTURE_LOGS_COLUMNS_ENTRIES;
const _: story::Key = story::keys::PICTURE_LOGS_COLUMNS_NODE;
const _: story::Key = story::keys::PICTURE_LOGS_COLUMNS_PREFIXES;
const _: story::Key = story::keys::PICTURE_LOGS_COLUMNS_ROLE;
const _: story::Key = story::keys::PICTURE_LOGS_COLUMNS_TERM;
const _: story::Key = story::keys::PICTURE_LOGS_COMPACTED;
const _: story::Key = story::keys::PICTURE_LOGS_COMPACTED_SHORT;
const _: story::Key = story::keys::PICTURE_LOGS_EXPAND;
const _: story::Key = story::keys::PICTURE_LOGS_FOLD_TITLE;
const _: story::Key = story::keys::PICTURE_LOGS_INDEX;
const _: story::Key = story::keys::PICTURE_LOGS_LABEL;
const _: story::Key = story::keys::PICTURE_LOGS_PARTITIONED;
const _: story::Key = story::keys::PICTURE_LOGS_SIDE;
const _: story::Key = story::keys::PICTURE_LOGS_SNAPSHOT;
const _: story::Key = story::keys::PICTURE_LOGS_SNAPSHOT_AT;
const _: story::Key = story::keys::PICTURE_LOGS_SNAPSHOT_SHORT;
const _: story::Key = story::keys::PICTURE_LOST_CHANCE;
const _: story::Key = story::keys::PICTURE_LOST_CUT;
const _: story::Key = story::keys::PICTURE_LOST_DOWN;
const _: story::Key = story::keys::PICTURE_LOST_DROPPED;
const _: story::Key = story::keys::PICTURE_LOST_QUEUE_FULL;
const _: story::Key = story::keys::PICTURE_LOST_UNTOLD;
const _: story::Key = story::keys::PICTURE_MARKER_NO_STORAGE;
const _: story::Key = story::keys::PICTURE_MARKER_NO_UNSTABLE;
const _: story::Key = story::keys::PICTURE_MARKER_ON_DISK;
const _: story::Key = story::keys::PICTURE_MARKER_STALE;
const _: story::Key = story::keys::PICTURE_MARKER_STALE_LONG;
const _: story::Key = story::keys::PICTURE_PAUSED_FULL;
const _: story::Key = story::keys::PICTURE_PAUSED_PROBE;
const _: story::Key = story::keys::PICTURE_PAUSED_REPLICATE;
const _: story::Key = story::keys::PICTURE_PAUSED_SNAPSHOT;
const _: story::Key = story::keys::PICTURE_PROGRESS_FOR;
const _: story::Key = story::keys::PICTURE_PROGRESS_NO_LEADER;
const _: story::Key = story::keys::PICTURE_PROGRESS_OF;
const _: story::Key = story::keys::PICTURE_PROGRESS_PAUSED;
const _: story::Key = story::keys::PICTURE_RAIL_APPLIED;
const _: story::Key = story::keys::PICTURE_RAIL_COMMITTED;
const _: story::Key = story::keys::PICTURE_RAIL_UNKNOWN;
const _: story::Key = story::keys::PICTURE_READY_ADVANCE;
const _: story::Key = story::keys::PICTURE_READY_APPLY;
const _: story::Key = story::keys::PICTURE_READY_BUSY;
const _: story::Key = story::keys::PICTURE_READY_IDLE;
const _: story::Key = story::keys::PICTURE_READY_NOT_TAKEN;
const _: story::Key = story::keys::PICTURE_READY_PERSIST;
const _: story::Key = story::keys::PICTURE_READY_SEND;
const _: story::Key = story::keys::PICTURE_READY_SEND_TYPE;
const _: story::Key = story::keys::PICTURE_READY_THEN;
const _: story::Key = story::keys::PICTURE_REJECT_MISSING;
const _: story::Key = story::keys::PICTURE_REJECT_MISSING_AT;
const _: story::Key = story::keys::PICTURE_REJECT_NUMBER;
const _: story::Key = story::keys::PICTURE_REJECT_SEARCH;
const _: story::Key = story::keys::PICTURE_REJECT_SKIPS;
const _: story::Key = story::keys::PICTURE_REJECT_STOPS;
const _: story::Key = story::keys::PICTURE_REJECT_TERM;
const _: story::Key = story::keys::PICTURE_RING_CUT;
const _: story::Key = story::keys::PICTURE_RING_LABEL;
const _: story::Key = story::keys::PICTURE_RING_NODE;
const _: story::Key = story::keys::PICTURE_RING_RESTORE;
const _: story::Key = story::keys::PICTURE_RING_SIDE;
const _: story::Key = story::keys::PICTURE_STRIP_LABEL;
const _: story::Key = story::keys::PICTURE_STRIP_THINNED;
const _: story::Key = story::keys::PICTURE_STRIP_VALUE;
const _: story::Key = story::keys::PRACTICE_ANOTHER;
const _: story::Key = story::keys::PRACTICE_HELP;
const _: story::Key = story::keys::PRACTICE_LEAVE;
const _: story::Key = story::keys::PRACTICE_RESULT;
const _: story::Key = story::keys::PRACTICE_SAVED;
const _: story::Key = story::keys::PRACTICE_SET;
const _: story::Key = story::keys::PRACTICE_START;
const _: story::Key = story::keys::PRACTICE_TITLE;
const _: story::Key = story::keys::PREDICT_ANSWER_ACCEPT;
const _: story::Key = story::keys::PREDICT_ANSWER_APPEND;
const _: story::Key = story::keys::PREDICT_ANSWER_COMMIT;
const _: story::Key = story::keys::PREDICT_ANSWER_CRASH;
const _: story::Key = story::keys::PREDICT_ANSWER_DENY;
const _: story::Key = story::keys::PREDICT_ANSWER_FIRST;
const _: story::Key = story::keys::PREDICT_ANSWER_GRANT;
const _: story::Key = story::keys::PREDICT_ANSWER_HINT;
const _: story::Key = story::keys::PREDICT_ANSWER_NEXT;
const _: story::Key = story::keys::PREDICT_ANSWER_NOTHING;
const _: story::Key = story::keys::PREDICT_ANSWER_PROBE;
const _: story::Key = story::keys::PREDICT_ANSWER_REJECT;
const _: story::Key = story::keys::PREDICT_ANSWER_REPLICATE;
const _: story::Key = story::keys::PREDICT_ANSWER_SNAPSHOT;
const _: story::Key = story::keys::PREDICT_ANSWER_STAYS;
const _: story::Key = story::keys::PREDICT_CHOOSE_STATE;
const _: story::Key = story::keys::PREDICT_CLICK_INDEX;
const _: story::Key = story::keys::PREDICT_ENTRIES_OF_TERM;
const _: story::Key = story::keys::PREDICT_FIELD_APPEND;
const _: story::Key = story::keys::PREDICT_FIELD_COMMIT;
const _: story::Key = story::keys::PREDICT_FIELD_CRASH;
const _: story::Key = story::keys::PREDICT_FIELD_HINT;
const _: story::Key = story::keys::PREDICT_FIELD_NEXT;
const _: story::Key = story::keys::PREDICT_FIELD_SEND;
const _: story::Key = story::keys::PREDICT_KIND_APPEND;
const _: story::Key = story::keys::PREDICT_KIND_COMMIT;
const _: story::Key = story::keys::PREDICT_KIND_CRASH;
const _: story::Key = story::keys::PREDICT_KIND_HINT;
const _: story::Key = story::keys::PREDICT_KIND_NEXT;
const _: story::Key = story::keys::PREDICT_KIND_SEND;
const _: story::Key = story::keys::PREDICT_KIND_VOTE;
const _: story::Key = story::keys::PREDICT_MATCHES;
const _: story::Key = story::keys::PREDICT_MESSAGE_FROM;
const _: story::Key = story::keys::PREDICT_NONE;
const _: story::Key = story::keys::PREDICT_PAUSED;
const _: story::Key = story::keys::PREDICT_PROMPT_APPEND;
const _: story::Key = story::keys::PREDICT_PROMPT_COMMIT;
const _: story::Key = story::keys::PREDICT_PROMPT_CRASH;
const _: story::Key = story::keys::PREDICT_PROMPT_HINT;
const _: story::Key = story::keys::PREDICT_PROMPT_NEXT;
const _: story::Key = story::keys::PREDICT_PROMPT_NEXT_PAPER;
const _: story::Key = story::keys::PREDICT_PROMPT_SEND;
const _: story::Key = story::keys::PREDICT_PROMPT_VOTE;
const _: story::Key = story::keys::PREDICT_RESPONSE_FROM;
const _: story::Key = story::keys::PREDICT_RULE_APPEND;
const _: story::Key = story::keys::PREDICT_RULE_COMMIT;
const _: story::Key = story::keys::PREDICT_RULE_CRASH;
const _: story::Key = story::keys::PREDICT_RULE_HINT;
const _: story::Key = story::keys::PREDICT_RULE_NEXT;
const _: story::Key = story::keys::PREDICT_RULE_NEXT_PAPER;
const _: story::Key = story::keys::PREDICT_RULE_SEND;
const _: story::Key = story::keys::PREDICT_RULE_VOTE;
const _: story::Key = story::keys::PREDICT_SCORE;
const _: story::Key = story::keys::PREDICT_SHOW_HARM;
const _: story::Key = story::keys::PREDICT_START;
const _: story::Key = story::keys::PREDICT_START_ASK;
const _: story::Key = story::keys::PREDICT_STATE;
const _: story::Key = story::keys::PREDICT_TITLE_APPEND;
const _: story::Key = story::keys::PREDICT_TITLE_COMMIT;
const _: story::Key = story::keys::PREDICT_TITLE_CRASH;
const _: story::Key = story::keys::PREDICT_TITLE_HINT;
const _: story::Key = story::keys::PREDICT_TITLE_NEXT;
const _: story::Key = story::keys::PREDICT_TITLE_NEXT_PAPER;
const _: story::Key = story::keys::PREDICT_TITLE_SEND;
const _: story::Key = story::keys::PREDICT_TITLE_VOTE;
const _: story::Key = story::keys::PREDICT_TOGGLE;
const _: story::Key = story::keys::PREDICT_TOGGLE_HELP;
const _: story::Key = story::keys::PREDICT_YOUR_PROGRESS;
const _: story::Key = story::keys::PREDICT_YOUR_STATE;
const _: story::Key = story::keys::PREDICT_YOUR_VIEW;
const _: story::Key = story::keys::PREDICT_YOU_ARE;
const _: story::Key = story::keys::PRESENT_ANSWER;
const _: story::Key = story::keys::PRESENT_BIG;
const _: story::Key = story::keys::PRESENT_BLACK;
const _: story::Key = story::keys::PRESENT_CARD_BACK;
const _: story::Key = story::keys::PRESENT_CARD_NEXT;
const _: story::Key = story::keys::PRESENT_CLOCK;
const _: story::Key = story::keys::PRESENT_CONTROLS;
const _: story::Key = story::keys::PRESENT_EXIT;
const _: story::Key = story::keys::PRESENT_FRESH;
const _: story::Key = story::keys::PRESENT_HELP;
const _: story::Key = story::keys::PRESENT_LOGS_ONLY;
const _: story::Key = story::keys::PRESENT_LOST;
const _: story::Key = story::keys::PRESENT_NEXT;
const _: story::Key = story::keys::PRESENT_NOTES;
const _: story::Key = story::keys::PRESENT_NO_NOTES;
const _: story::Key = story::keys::PRESENT_PNG;
const _: story::Key = story::keys::PRESENT_RETURN;
const _: story::Key = story::keys::PRESENT_SHARE;
const _: story::Key = story::keys::PRESENT_SHOW;
const _: story::Key = story::keys::PRESENT_SPEAKER;
const _: story::Key = story::keys::PRESENT_SPEAKER_TITLE;
const _: story::Key = story::keys::PRESENT_SVG;
const _: story::Key = story::keys::PRESENT_TAKE;
const _: story::Key = story::keys::PRESENT_TEXT;
const _: story::Key = story::keys::PRESENT_TIME_BIG;
const _: story::Key = story::keys::PRESENT_TITLE;
const _: story::Key = story::keys::PRESENT_WHITE;
const _: story::Key = story::keys::PRESENT_WORK;
const _: story::Key = story::keys::PRESENT_WORK_HELP;
const _: story::Key = story::keys::PROBE_DECREMENT;
const _: story::Key = story::keys::PROBE_LAST_INDEX;
const _: story::Key = story::keys::PROBE_TERM_HINT;
const _: story::Key = story::keys::PROGRESS_CAUSE_UNSEEN;
const _: story::Key = story::keys::PROGRESS_GRAPH;
const _: story::Key = story::keys::PROGRESS_INACTIVE;
const _: story::Key = story::keys::PROGRESS_INFLIGHTS;
const _: story::Key = story::keys::PROGRESS_NODE;
const _: story::Key = story::keys::PROGRESS_REJECTED;
const _: story::Key = story::keys::PROGRESS_REJECTED_SHORT;
const _: story::Key = story::keys::PROGRESS_REJECTIONS;
const _: story::Key = story::keys::PROGRESS_SENDS;
const _: story::Key = story::keys::PROGRESS_STATE;
const _: story::Key = story::keys::PROGRESS_STRATEGY;
const _: story::Key = story::keys::PROGRESS_WINDOW;
const _: story::Key = story::keys::PUZZLE_DIFFERENT_COMMANDS;
const _: story::Key = story::keys::PUZZLE_EDIT;
const _: story::Key = story::keys::PUZZLE_FIX;
const _: story::Key = story::keys::PUZZLE_IMPOSSIBLE;
const _: story::Key = story::keys::PUZZLE_NOT_RAFT;
const _: story::Key = story::keys::PUZZLE_OPEN;
const _: story::Key = story::keys::PUZZLE_SHORTENED;
const _: story::Key = story::keys::QUORUM_ALL_COMMITTED;
const _: story::Key = story::keys::QUORUM_COMMIT;
const _: story::Key = story::keys::QUORUM_CONFIG;
const _: story::Key = story::keys::QUORUM_COUNT;
const _: story::Key = story::keys::QUORUM_GRANTED;
const _: story::Key = story::keys::QUORUM_INCOMING;
const _: story::Key = story::keys::QUORUM_JOINT;
const _: story::Key = story::keys::QUORUM_LABEL;
const _: story::Key = story::keys::QUORUM_LEARNERS;
const _: story::Key = story::keys::QUORUM_LEARNERS_NEXT;
const _: story::Key = story::keys::QUORUM_LEAVES_ALONE;
const _: story::Key = story::keys::QUORUM_LEAVES_WHEN_TOLD;
const _: story::Key = story::keys::QUORUM_MATCH_TITLE;
const _: story::Key = story::keys::QUORUM_MORE_VOTES;
const _: story::Key = story::keys::QUORUM_OLDER_TERM;
const _: story::Key = story::keys::QUORUM_OUTGOING;
const _: story::Key = story::keys::QUORUM_OUTSIDE;
const _: story::Key = story::keys::QUORUM_PENDING;
const _: story::Key = story::keys::QUORUM_PRE_VOTE;
const _: story::Key = story::keys::QUORUM_REJECTED;
const _: story::Key = story::keys::QUORUM_SILENT;
const _: story::Key = story::keys::QUORUM_VOTE;
const _: story::Key = story::keys::QUORUM_WAITS;
const _: story::Key = story::keys::QUORUM_WON;
const _: story::Key = story::keys::READ_INDEX;
const _: story::Key = story::keys::READ_LEASE;
const _: story::Key = story::keys::READ_LOCAL;
const _: story::Key = story::keys::REFUSAL_BAD_KEY;
const _: story::Key = story::keys::REFUSAL_CLOCK_OFF;
const _: story::Key = story::keys::REFUSAL_EMPTY_GROUP;
const _: story::Key = story::keys::REFUSAL_EMPTY_PROPOSAL;
const _: story::Key = story::keys::REFUSAL_MESSAGE_HELD;
const _: story::Key = story::keys::REFUSAL_MESSAGE_NOT_HELD;
const _: story::Key = story::keys::REFUSAL_NODE_DOWN;
const _: story::Key = story::keys::REFUSAL_NODE_IN_TWO_GROUPS;
const _: story::Key = story::keys::REFUSAL_NODE_UP;
const _: story::Key = story::keys::REFUSAL_NOTHING_SCHEDULED;
const _: story::Key = story::keys::REFUSAL_NOTHING_TO_DO;
const _: story::Key = story::keys::REFUSAL_NOTHING_TO_SET;
const _: story::Key = story::keys::REFUSAL_NOT_YET;
const _: story::Key = story::keys::REFUSAL_NO_LEASE;
const _: story::Key = story::keys::REFUSAL_NO_RANGE;
const _: story::Key = story::keys::REFUSAL_NO_SUCH_LINK;
const _: story::Key = story::keys::REFUSAL_OUT_OF_RANGE;
const _: story::Key = story::keys::REFUSAL_PROPOSAL_TOO_LONG;
const _: story::Key = story::keys::REFUSAL_READONLY;
const _: story::Key = story::keys::REFUSAL_RUN_IS_FULL;
const _: story::Key = story::keys::REFUSAL_SCRIPT_RUNS;
const _: story::Key = story::keys::REFUSAL_TOO_MANY_ACTIONS;
const _: story::Key = story::keys::REFUSAL_TRACE_IS_OVER;
const _: story::Key = story::keys::REFUSAL_UNKNOWN_MESSAGE;
const _: story::Key = story::keys::REFUSAL_UNKNOWN_NODE;
const _: story::Key = story::keys::REJECTION_CAUSE;
const _: story::Key = story::keys::REJECTION_CAUSE_HELP;
const _: story::Key = story::keys::REJECTION_DONE;
const _: story::Key = story::keys::REJECTION_FAILED;
const _: story::Key = story::keys::REJECTION_FAULTS_ENDED;
const _: story::Key = story::keys::REJECTION_LAGGING;
const _: story::Key = story::keys::REJECTION_NOT_SIMULATED;
const _: story::Key = story::keys::REJECTION_NO_FOLLOWER;
const _: story::Key = story::keys::REJECTION_REPAIRED;
const _: story::Key = story::keys::REJECTION_REPAIRED_ELECTED;
const _: story::Key = story::keys::REJECTION_SKIP;
const _: story::Key = story::keys::REJECTION_STALE_TAIL;
const _: story::Key = story::keys::REJECTION_TIP;
const _: story::Key = story::keys::REJECTION_UNDO;
const _: story::Key = story::keys::REPLY_DELETED;
const _: story::Key = story::keys::REPLY_NONE;
const _: story::Key = story::keys::REPLY_NOT_SWAPPED;
const _: story::Key = story::keys::REPLY_NOT_THERE;
const _: story::Key = story::keys::REPLY_PUT;
const _: story::Key = story::keys::REPLY_SWAPPED;
const _: story::Key = story::keys::REPORT_ALREADY_COMMITTED;
const _: story::Key = story::keys::REPORT_ALREADY_QUEUED;
const _: story::Key = story::keys::REPORT_ALSO_ABSENT;
const _: story::Key = story::keys::REPORT_COMMIT_BEYOND_LOG;
const _: story::Key = story::keys::REPORT_CRASHES;
const _: story::Key = story::keys::REPORT_CRASH_REPLACED;
const _: story::Key = story::keys::REPORT_CRASH_TEARS;
const _: story::Key = story::keys::REPORT_EARLY_ACKNOWLEDGEMENT;
const _: story::Key = story::keys::REPORT_ENTERS_PROBE;
const _: story::Key = story::keys::REPORT_ENTERS_SNAPSHOT;
const _: story::Key = story::keys::REPORT_FIRST_ENTERS_PROBE;
const _: story::Key = story::keys::REPORT_FIRST_RESUMES;
const _: story::Key = story::keys::REPORT_FORGET_LEADER;
const _: story::Key = story::keys::REPORT_FORGET_LEASE;
const _: story::Key = story::keys::REPORT_FORGET_NOTHING;
const _: story::Key = story::keys::REPORT_GROUP_CONNECTED;
const _: story::Key = story::keys::REPORT_HEARTBEAT_KEEPS_PAUSE;
const _: story::Key = story::keys::REPORT_HEARTBEAT_PROMPTS;
const _: story::Key = story::keys::REPORT_JOINT_ELECTION_LOST;
const _: story::Key = story::keys::REPORT_LATE_REJECTION;
const _: story::Key = story::keys::REPORT_MATCH_BEHIND;
const _: story::Key = story::keys::REPORT_OLD_APPEND;
const _: story::Key = story::keys::REPORT_OLD_APPEND_WHY;
const _: story::Key = story::keys::REPORT_OLD_WRITE;
const _: story::Key = story::keys::REPORT_OLD_WRITE_WHY;
const _: story::Key = story::keys::REPORT_PAUSED_FULL;
const _: story::Key = story::keys::REPORT_PAUSED_PROBING;
const _: story::Key = story::keys::REPORT_PAUSED_SNAPSHOT;
const _: story::Key = story::keys::REPORT_PROBE_PAUSES;
const _: story::Key = story::keys::REPORT_PROBE_PAUSES_AGAIN;
const _: story::Key = story::keys::REPORT_QUOTA_RESTARTS;
const _: story::Key = story::keys::REPORT_REJECTED_EMPTY;
const _: story::Key = story::keys::REPORT_REQUESTS_WAIT;
const _: story::Key = story::keys::REPORT_RESUMES;
const _: story::Key = story::keys::REPORT_SENDS_EMPTY;
const _: story::Key = story::keys::REPORT_SENDS_FROM;
const _: story::Key = story::keys::REPORT_SENT_BEFORE_CRASH;
const _: story::Key = story::keys::REPORT_SNAPSHOT_ACKNOWLEDGED;
const _: story::Key = story::keys::REPORT_SNAPSHOT_ARRIVED;
const _: story::Key = story::keys::REPORT_SNAPSHOT_ARRIVED_WHY;
const _: story::Key = story::keys::REPORT_SNAPSHOT_DISCARDS;
const _: story::Key = story::keys::REPORT_SNAPSHOT_DISCARDS_TAIL;
const _: story::Key = story::keys::REPORT_SNAPSHOT_KEEPS_NEXT;
const _: story::Key = story::keys::REPORT_SNAPSHOT_REFRESHED;
const _: story::Key = story::keys::REPORT_STALLED_SENDS_FIRST;
const _: story::Key = story::keys::REPORT_STARTS_PROBING;
const _: story::Key = story::keys::REPORT_SURVIVES_CRASHES;
const _: story::Key = story::keys::REPORT_TERM_LOST;
const _: story::Key = story::keys::REPORT_VOTE_LOST;
const _: story::Key = story::keys::REPORT_WINDOW_BYTES;
const _: story::Key = story::keys::REPORT_WINDOW_BYTES_WHY;
const _: story::Key = story::keys::REPORT_WRITE_IN_APPEND;
const _: story::Key = story::keys::REQUESTS_ANSWERED;
const _: story::Key = story::keys::REQUESTS_ASK;
const _: story::Key = story::keys::REQUESTS_ATTEMPTS;
const _: story::Key = story::keys::REQUESTS_BROKEN;
const _: story::Key = story::keys::REQUESTS_CAS;
const _: story::Key = story::keys::REQUESTS_DELETE;
const _: story::Key = story::keys::REQUESTS_EXPECTED;
const _: story::Key = story::keys::REQUESTS_FAILED;
const _: story::Key = story::keys::REQUESTS_GET;
const _: story::Key = story::keys::REQUESTS_KEY;
const _: story::Key = story::keys::REQUESTS_NODE_DIED;
const _: story::Key = story::keys::REQUESTS_NONE;
const _: story::Key = story::keys::REQUESTS_NOT_JUDGED;
const _: story::Key = story::keys::REQUESTS_NO_VALUE;
const _: story::Key = story::keys::REQUESTS_OPEN;
const _: story::Key = story::keys::REQUESTS_OPERATION;
const _: story::Key = story::keys::REQUESTS_PROMISE_INDEX;
const _: story::Key = story::keys::REQUESTS_PROMISE_LEASE;
const _: story::Key = story::keys::REQUESTS_PROMISE_LOCAL;
const _: story::Key = story::keys::REQUESTS_PUT;
const _: story::Key = story::keys::REQUESTS_READ;
const _: story::Key = story::keys::REQUESTS_READ_INDEX;
const _: story::Key = story::keys::REQUESTS_READ_LEASE;
const _: story::Key = story::keys::REQUESTS_READ_LOCAL;
const _: story::Key = story::keys::REQUESTS_STALE;
const _: story::Key = story::keys::REQUESTS_TIMED_OUT;
const _: story::Key = story::keys::REQUESTS_TITLE;
const _: story::Key = story::keys::REQUESTS_TOOK;
const _: story::Key = story::keys::REQUESTS_VALUE;
const _: story::Key = story::keys::ROLE_CANDIDATE;
const _: story::Key = story::keys::ROLE_DOWN;
const _: story::Key = story::keys::ROLE_FOLLOWER;
const _: story::Key = story::keys::ROLE_LEADER;
const _: story::Key = story::keys::ROLE_LEARNER;
const _: story::Key = story::keys::ROLE_OUTSIDE;
const _: story::Key = story::keys::ROLE_PRE_CANDIDATE;
const _: story::Key = story::keys::ROUTE_LABEL;
const _: story::Key = story::keys::ROUTE_LOST;
const _: story::Key = story::keys::ROUTE_NOT_YET;
const _: story::Key = story::keys::ROUTE_NOW;
const _: story::Key = story::keys::RULE_HEARTBEAT_COMMIT_LIMIT;
const _: story::Key = story::keys::RULE_JOINT_QUORUM;
const _: story::Key = story::keys::RULE_LOG_MATCHING_CHECK;
const _: story::Key = story::keys::RULE_ONE_VOTE_PER_TERM;
const _: story::Key = story::keys::RULE_OWN_TERM_COMMIT;
const _: story::Key = story::keys::RULE_PERSIST_BEFORE_SEND;
const _: story::Key = story::keys::RULE_PERSIST_VOTE;
const _: story::Key = story::keys::RULE_QUORUM_SIZE;
const _: story::Key = story::keys::RULE_READ_AFTER_OWN_COMMIT;
const _: story::Key = story::keys::RULE_READ_QUORUM_ROUND;
const _: story::Key = story::keys::RULE_TRUNCATE_ONLY_ON_CONFLICT;
const _: story::Key = story::keys::RULE_UP_TO_DATE_VOTE;
const _: story::Key = story::keys::RUN_TO_ANY_NODE;
const _: story::Key = story::keys::RUN_TO_FUNCTION;
const _: story::Key = story::keys::RUN_TO_FURTHER;
const _: story::Key = story::keys::RUN_TO_GROUP_DISPATCH;
const _: story::Key = story::keys::RUN_TO_GROUP_ELECTION;
const _: story::Key = story::keys::RUN_TO_GROUP_HOST;
const _: story::Key = story::keys::RUN_TO_GROUP_LOG;
const _: story::Key = story::keys::RUN_TO_GROUP_MEMBERSHIP;
const _: story::Key = story::keys::RUN_TO_GROUP_PROGRESS;
const _: story::Key = story::keys::RUN_TO_GROUP_READ;
const _: story::Key = story::keys::RUN_TO_GROUP_READY;
const _: story::Key = story::keys::RUN_TO_GROUP_REPLICATION;
const _: story::Key = story::keys::RUN_TO_GROUP_SNAPSHOT;
const _: story::Key = story::keys::RUN_TO_LABEL;
const _: story::Key = story::keys::RUN_TO_NEXT;
const _: story::Key = story::keys::RUN_TO_NODE;
const _: story::Key = story::keys::RUN_TO_NONE_AHEAD;
const _: story::Key = story::keys::RUN_TO_NONE_BEFORE;
const _: story::Key = story::keys::RUN_TO_NOT_WITHIN;
const _: story::Key = story::keys::RUN_TO_ON_NODE;
const _: story::Key = story::keys::RUN_TO_PREVIOUS;
const _: story::Key = story::keys::SCENARIO_ASYNC_WRITES;
const _: story::Key = story::keys::SCENARIO_CHECK_QUORUM;
const _: story::Key = story::keys::SCENARIO_COMPACTION;
const _: story::Key = story::keys::SCENARIO_CRASH_AT;
const _: story::Key = story::keys::SCENARIO_DEAF_CANDIDATE;
const _: story::Key = story::keys::SCENARIO_DEMOTION;
const _: story::Key = story::keys::SCENARIO_EAGER_LAGGARD;
const _: story::Key = story::keys::SCENARIO_ELECTION;
const _: story::Key = story::keys::SCENARIO_EMPTY_FOLDER;
const _: story::Key = story::keys::SCENARIO_FIGURE_7;
const _: story::Key = story::keys::SCENARIO_FIGURE_8;
const _: story::Key = story::keys::SCENARIO_FIRST_LIGHT;
const _: story::Key = story::keys::SCENARIO_FLAKY_NETWORK;
const _: story::Key = story::keys::SCENARIO_FOLLOWER_INTO_SNAPSHOT;
const _: story::Key = story::keys::SCENARIO_FORGET_LEADER;
const _: story::Key = story::keys::SCENARIO_HALF_A_SWITCH;
const _: story::Key = story::keys::SCENARIO_INFLIGHTS;
const _: story::Key = story::keys::SCENARIO_JOINT_AUTO_LEAVE;
const _: story::Key = story::keys::SCENARIO_LEASE_READ;
const _: story::Key = story::keys::SCENARIO_LIFE_OF_AN_ENTRY;
const _: story::Key = story::keys::SCENARIO_LOST_DISK;
const _: story::Key = story::keys::SCENARIO_LOST_TAIL;
const _: story::Key = story::keys::SCENARIO_MEMBERSHIP;
const _: story::Key = story::keys::SCENARIO_OWN;
const _: story::Key = story::keys::SCENARIO_PARTITION;
const _: story::Key = story::keys::SCENARIO_PAUSE;
const _: story::Key = story::keys::SCENARIO_PREVOTE;
const _: story::Key = story::keys::SCENARIO_REMOVED_MEMBER;
const _: story::Key = story::keys::SCENARIO_RESTART;
const _: story::Key = story::keys::SCENARIO_RETRY_ONCE;
const _: story::Key = story::keys::SCENARIO_SPLIT_VOTE;
const _: story::Key = story::keys::SCENARIO_STALE_LEADER;
const _: story::Key = story::keys::SCENARIO_STALE_READ;
const _: story::Key = story::keys::SCENARIO_STALE_TAIL;
const _: story::Key = story::keys::SCENARIO_STALLED_DISK;
const _: story::Key = story::keys::SCENARIO_THREE_OF_FOUR;
const _: story::Key = story::keys::SCENARIO_TORN_TAIL;
const _: story::Key = story::keys::SCENARIO_TRACE;
const _: story::Key = story::keys::SCENARIO_TRANSFER;
const _: story::Key = story::keys::SCENARIO_TRANSFER_LAGGING;
const _: story::Key = story::keys::SCENARIO_TWO_LEADERS;
const _: story::Key = story::keys::SCENARIO_UNKNOWN_ANSWER;
const _: story::Key = story::keys::SCENARIO_UNREPORTED_SNAPSHOT;
const _: story::Key = story::keys::SCRIPT_DIFFERS;
const _: story::Key = story::keys::SCRIPT_EXPECTED;
const _: story::Key = story::keys::SCRIPT_FILE;
const _: story::Key = story::keys::SCRIPT_HELP;
const _: story::Key = story::keys::SCRIPT_LINE;
const _: story::Key = story::keys::SCRIPT_MATCHES;
const _: story::Key = story::keys::SCRIPT_OPEN;
const _: story::Key = story::keys::SCRIPT_OURS;
const _: story::Key = story::keys::SCRIPT_OUTPUT;
const _: story::Key = story::keys::SCRIPT_PROBLEM;
const _: story::Key = story::keys::SCRIPT_PROBLEM_COLUMN;
const _: story::Key = story::keys::SCRIPT_PROBLEM_LINE;
const _: story::Key = story::keys::SCRIPT_SAVE;
const _: story::Key = story::keys::SCRIPT_TAKE;
const _: story::Key = story::keys::SCRIPT_TEXT;
const _: story::Key = story::keys::SCRIPT_TITLE;
const _: story::Key = story::keys::SCRIPT_WAITING;
const _: story::Key = story::keys::SEARCH_CALLS;
const _: story::Key = story::keys::SEARCH_CASE_OF;
const _: story::Key = story::keys::SEARCH_CONTINUE;
const _: story::Key = story::keys::SEARCH_EARLIER;
const _: story::Key = story::keys::SEARCH_FIELD;
const _: story::Key = story::keys::SEARCH_FILTERED;
const _: story::Key = story::keys::SEARCH_FORMERLY;
const _: story::Key = story::keys::SEARCH_FOR_MESSAGE;
const _: story::Key = story::keys::SEARCH_LABEL;
const _: story::Key = story::keys::SEARCH_LATER;
const _: story::Key = story::keys::SEARCH_NEAREST_TO;
const _: story::Key = story::keys::SEARCH_NO_CALLS;
const _: story::Key = story::keys::SEARCH_NO_NAME;
const _: story::Key = story::keys::SEARCH_OPEN_EXAMPLE;
const _: story::Key = story::keys::SEARCH_OPEN_SCENARIO;
const _: story::Key = story::keys::SEARCH_READ;
const _: story::Key = story::keys::SEARCH_SHOW_FIELD;
const _: story::Key = story::keys::SELECT_ABOUT;
const _: story::Key = story::keys::SELECT_ADVANCEC_NIL;
const _: story::Key = story::keys::SELECT_CALLS;
const _: story::Key = story::keys::SELECT_CASE;
const _: story::Key = story::keys::SELECT_DIFFERS;
const _: story::Key = story::keys::SELECT_DIFFERS_BLOCK;
const _: story::Key = story::keys::SELECT_DIFFERS_FROM;
const _: story::Key = story::keys::SELECT_DIFFERS_ORDER;
const _: story::Key = story::keys::SELECT_DIFFERS_READY;
const _: story::Key = story::keys::SELECT_DIFFERS_TICKS;
const _: story::Key = story::keys::SELECT_NEVER;
const _: story::Key = story::keys::SELECT_NIL;
const _: story::Key = story::keys::SELECT_PROPC_CALLS;
const _: story::Key = story::keys::SELECT_PROPC_NIL;
const _: story::Key = story::keys::SELECT_READYC_NIL;
const _: story::Key = story::keys::SELECT_RECVC_CALLS;
const _: story::Key = story::keys::SELECT_STATE;
const _: story::Key = story::keys::SELECT_TAKEN;
const _: story::Key = story::keys::SELECT_WOULD_BLOCK;
const _: story::Key = story::keys::SETTINGS_BAD_NUMBER;
const _: story::Key = story::keys::SETTINGS_BAD_RANGE;
const _: story::Key = story::keys::SETTINGS_CLIENT;
const _: story::Key = story::keys::SETTINGS_CLOSED;
const _: story::Key = story::keys::SETTINGS_DIFFER;
const _: story::Key = story::keys::SETTINGS_HELP;
const _: story::Key = story::keys::SETTINGS_HOST;
const _: story::Key = story::keys::SETTINGS_LINKS_DIFFER;
const _: story::Key = story::keys::SETTINGS_MODIFIED;
const _: story::Key = story::keys::SETTINGS_MODIFIED_TITLE;
const _: story::Key = story::keys::SETTINGS_NETWORK;
const _: story::Key = story::keys::SETTINGS_NO_LIMIT;
const _: story::Key = story::keys::SETTINGS_RAFT;
const _: story::Key = story::keys::SETTINGS_RULES;
const _: story::Key = story::keys::SETTINGS_RULES_NOTE;
const _: story::Key = story::keys::SETTINGS_SHOWN;
const _: story::Key = story::keys::SETTINGS_TITLE;
const _: story::Key = story::keys::SETTING_ASYNC_WRITES;
const _: story::Key = story::keys::SETTING_CHECK_QUORUM;
const _: story::Key = story::keys::SETTING_DELAY;
const _: story::Key = story::keys::SETTING_DUPLICATION;
const _: story::Key = story::keys::SETTING_FSYNC;
const _: story::Key = story::keys::SETTING_HELP_ASYNC_WRITES;
const _: story::Key = story::keys::SETTING_HELP_CHECK_QUORUM;
const _: story::Key = story::keys::SETTING_HELP_DELAY;
const _: story::Key = story::keys::SETTING_HELP_DUPLICATION;
const _: story::Key = story::keys::SETTING_HELP_FSYNC;
const _: story::Key = story::keys::SETTING_HELP_LEASE_READS;
const _: story::Key = story::keys::SETTING_HELP_LOSS;
const _: story::Key = story::keys::SETTING_HELP_MAX_INFLIGHT_MSGS;
const _: story::Key = story::keys::SETTING_HELP_MAX_SIZE_PER_MSG;
const _: story::Key = story::keys::SETTING_HELP_PRE_VOTE;
const _: story::Key = story::keys::SETTING_HELP_PROBE;
const _: story::Key = story::keys::SETTING_HELP_REORDER;
const _: story::Key = story::keys::SETTING_HELP_RETRIES;
const _: story::Key = story::keys::SETTING_HELP_SNAPSHOT_EVERY;
const _: story::Key = story::keys::SETTING_HELP_SNAPSHOT_KEEP;
const _: story::Key = story::keys::SETTING_HELP_SUPERVISOR;
const _: story::Key = story::keys::SETTING_HELP_TICK;
const _: story::Key = story::keys::SETTING_HELP_TIMEOUT;
const _: story::Key = story::keys::SETTING_LEASE_READS;
const _: story::Key = story::keys::SETTING_LOSS;
const _: story::Key = story::keys::SETTING_MAX_INFLIGHT_MSGS;
const _: story::Key = story::keys::SETTING_MAX_SIZE_PER_MSG;
const _: story::Key = story::keys::SETTING_OFF;
const _: story::Key = story::keys::SETTING_ON;
const _: story::Key = story::keys::SETTING_PRE_VOTE;
const _: story::Key = story::keys::SETTING_PROBE;
const _: story::Key = story::keys::SETTING_REORDER;
const _: story::Key = story::keys::SETTING_RETRIES;
const _: story::Key = story::keys::SETTING_SNAPSHOT_EVERY;
const _: story::Key = story::keys::SETTING_SNAPSHOT_KEEP;
const _: story::Key = story::keys::SETTING_SUPERVISOR;
const _: story::Key = story::keys::SETTING_TICK;
const _: story::Key = story::keys::SETTING_TIMEOUT;
const _: story::Key = story::keys::SHARE_CODE;
const _: story::Key = story::keys::SHARE_COPY;
const _: story::Key = story::keys::SHARE_FRAME;
const _: story::Key = story::keys::SHARE_HOLDS_LESSON;
const _: story::Key = story::keys::SHARE_HOLDS_LOGS;
const _: story::Key = story::keys::SHARE_HOLDS_OWN_LESSON;
const _: story::Key = story::keys::SHARE_HOLDS_PRACTICE;
const _: story::Key = story::keys::SHARE_HOLDS_RUN;
const _: story::Key = story::keys::SHARE_LESSON_TOO_LONG;
const _: story::Key = story::keys::SHARE_LINK;
const _: story::Key = story::keys::SHARE_LINKS;
const _: story::Key = story::keys::SHARE_LOCAL;
const _: story::Key = story::keys::SHARE_NO_PACKAGE;
const _: story::Key = story::keys::SHARE_PACKAGE;
const _: story::Key = story::keys::SHARE_PACKAGE_HELP;
const _: story::Key = story::keys::SHARE_SCRIPT;
const _: story::Key = story::keys::SHARE_TAG;
const _: story::Key = story::keys::SHARE_TITLE;
const _: story::Key = story::keys::SOUGHT_ALL;
const _: story::Key = story::keys::SOUGHT_APP;
const _: story::Key = story::keys::SOUGHT_APP_RESP;
const _: story::Key = story::keys::SOUGHT_CLIENT;
const _: story::Key = story::keys::SOUGHT_COMMIT;
const _: story::Key = story::keys::SOUGHT_CRASH;
const _: story::Key = story::keys::SOUGHT_ELECTION;
const _: story::Key = story::keys::SOUGHT_FAULT;
const _: story::Key = story::keys::SOUGHT_HEARTBEAT;
const _: story::Key = story::keys::SOUGHT_HELP;
const _: story::Key = story::keys::SOUGHT_LABEL;
const _: story::Key = story::keys::SOUGHT_MEMBERSHIP;
const _: story::Key = story::keys::SOUGHT_REJECTION;
const _: story::Key = story::keys::SOUGHT_RESTART;
const _: story::Key = story::keys::SOUGHT_SNAP;
const _: story::Key = story::keys::SOUGHT_SNAPSHOT;
const _: story::Key = story::keys::SOUGHT_TRUNCATION;
const _: story::Key = story::keys::SOUGHT_VIOLATION;
const _: story::Key = story::keys::SOUGHT_VOTE;
const _: story::Key = story::keys::SOURCE_AFTER_STEP;
const _: story::Key = story::keys::SOURCE_AFTER_STEP_OTHER;
const _: story::Key = story::keys::SOURCE_AFTER_STEP_OTHERS;
const _: story::Key = story::keys::SOURCE_ANSWERED_BY;
const _: story::Key = story::keys::SOURCE_AT;
const _: story::Key = story::keys::SOURCE_CLOSE;
const _: story::Key = story::keys::SOURCE_CONDITION;
const _: story::Key = story::keys::SOURCE_HIDE_FOLDS;
const _: story::Key = story::keys::SOURCE_INTO;
const _: story::Key = story::keys::SOURCE_INTO_BACK;
const _: story::Key = story::keys::SOURCE_INTO_NEXT;
const _: story::Key = story::keys::SOURCE_IN_PLACE_OF;
const _: story::Key = story::keys::SOURCE_IS;
const _: story::Key = story::keys::SOURCE_NOT_RUN;
const _: story::Key = story::keys::SOURCE_OUT;
const _: story::Key = story::keys::SOURCE_OUT_BACK;
const _: story::Key = story::keys::SOURCE_OUT_NEXT;
const _: story::Key = story::keys::SOURCE_OVER;
const _: story::Key = story::keys::SOURCE_OVER_BACK;
const _: story::Key = story::keys::SOURCE_OVER_NEXT;
const _: story::Key = story::keys::SOURCE_PORT;
const _: story::Key = story::keys::SOURCE_SHOW;
const _: story::Key = story::keys::SOURCE_SHOW_APPEND;
const _: story::Key = story::keys::SOURCE_SHOW_COMMIT;
const _: story::Key = story::keys::SOURCE_SHOW_FOLDS;
const _: story::Key = story::keys::SOURCE_SHOW_READY;
const _: story::Key = story::keys::SOURCE_SHOW_RESTORE;
const _: story::Key = story::keys::SOURCE_SHOW_SEND;
const _: story::Key = story::keys::SOURCE_STAND_IN;
const _: story::Key = story::keys::SPOKEN_BACKOFF;
const _: story::Key = story::keys::SPOKEN_BLACK_SCREEN;
const _: story::Key = story::keys::SPOKEN_CANNOT_RECEIVE;
const _: story::Key = story::keys::SPOKEN_CANNOT_SEND;
const _: story::Key = story::keys::SPOKEN_COMMITTED_ELSEWHERE;
const _: story::Key = story::keys::SPOKEN_COMPACTED;
const _: story::Key = story::keys::SPOKEN_CUT_OFF;
const _: story::Key = story::keys::SPOKEN_ENTRY;
const _: story::Key = story::keys::SPOKEN_ENTRY_IN_MEMORY;
const _: story::Key = story::keys::SPOKEN_ENTRY_WRITTEN;
const _: story::Key = story::keys::SPOKEN_GOAL;
const _: story::Key = story::keys::SPOKEN_LEADERS_VIEW;
const _: story::Key = story::keys::SPOKEN_MANY_MESSAGES;
const _: story::Key = story::keys::SPOKEN_MARKERS;
const _: story::Key = story::keys::SPOKEN_MESSAGE;
const _: story::Key = story::keys::SPOKEN_MESSAGES;
const _: story::Key = story::keys::SPOKEN_MESSAGE_SELECTED;
const _: story::Key = story::keys::SPOKEN_NODES;
const _: story::Key = story::keys::SPOKEN_NODE_SELECTED;
const _: story::Key = story::keys::SPOKEN_NOTES;
const _: story::Key = story::keys::SPOKEN_NO_ENTRY;
const _: story::Key = story::keys::SPOKEN_PAPER_PROGRESS;
const _: story::Key = story::keys::SPOKEN_PAUSED;
const _: story::Key = story::keys::SPOKEN_REMOVED;
const _: story::Key = story::keys::SPOKEN_RESPONSE;
const _: story::Key = story::keys::SPOKEN_RIGHT_ANSWER;
const _: story::Key = story::keys::SPOKEN_STALE;
const _: story::Key = story::keys::SPOKEN_STALLED;
const _: story::Key = story::keys::SPOKEN_TIMER;
const _: story::Key = story::keys::SPOKEN_YOUR_ANSWER;
const _: story::Key = story::keys::START_AGAIN;
const _: story::Key = story::keys::START_ASK_LEARN;
const _: story::Key = story::keys::START_ASK_LOGS;
const _: story::Key = story::keys::START_ASK_TRACE;
const _: story::Key = story::keys::START_CRASH;
const _: story::Key = story::keys::START_CRASH_DONE;
const _: story::Key = story::keys::START_CRASH_MORE;
const _: story::Key = story::keys::START_CRASH_MORE_PAPER;
const _: story::Key = story::keys::START_FOLLOW;
const _: story::Key = story::keys::START_FOLLOW_DONE;
const _: story::Key = story::keys::START_FOLLOW_MORE;
const _: story::Key = story::keys::START_FOLLOW_MORE_PAPER;
const _: story::Key = story::keys::START_LOGS;
const _: story::Key = story::keys::START_REJECT;
const _: story::Key = story::keys::START_REJECT_DONE;
const _: story::Key = story::keys::START_REJECT_MORE;
const _: story::Key = story::keys::START_REJECT_MORE_PAPER;
const _: story::Key = story::keys::START_TEXT;
const _: story::Key = story::keys::START_TITLE;
const _: story::Key = story::keys::START_TRACE;
const _: story::Key = story::keys::STOP_CHOICE;
const _: story::Key = story::keys::STOP_COMMAND;
const _: story::Key = story::keys::STOP_EVENT;
const _: story::Key = story::keys::STOP_INPUT;
const _: story::Key = story::keys::STOP_LABEL;
const _: story::Key = story::keys::STOP_MESSAGE;
const _: story::Key = story::keys::STOP_NEWS;
const _: story::Key = story::keys::STOP_STAGE;
const _: story::Key = story::keys::STORY_PART;
const _: story::Key = story::keys::STORY_PAUSED;
const _: story::Key = story::keys::STORY_REPEATS;
const _: story::Key = story::keys::STORY_SELECT_FIRST;
const _: story::Key = story::keys::STORY_TITLE;
use story::keys::Sentence as _;
const _: story::Key = story::keys::TAB_CALLS;
const _: story::Key = story::keys::TAB_CLIENTS;
const _: story::Key = story::keys::TAB_EARLIER;
const _: story::Key = story::keys::TAB_EVENTS;
const _: story::Key = story::keys::TAB_FOLLOWERS;
const _: story::Key = story::keys::TAB_FOLLOWERS_OF;
const _: story::Key = story::keys::TAB_LABEL;
const _: story::Key = story::keys::TAB_MAJORITY;
const _: story::Key = story::keys::TAB_MESSAGE;
const _: story::Key = story::keys::TAB_NODE;
const _: story::Key = story::keys::TAB_NO_EVENTS;
const _: story::Key = story::keys::TAB_NO_NODE;
const _: story::Key = story::keys::TAB_NO_PROGRESS;
const _: story::Key = story::keys::TAB_PROGRESS;
const _: story::Key = story::keys::TAB_PROGRESS_OF;
const _: story::Key = story::keys::TAB_QUORUM;
const _: story::Key = story::keys::TAB_QUORUM_OF;
const _: story::Key = story::keys::TAB_RESIZE;
const _: story::Key = story::keys::TAB_SAFETY;
const _: story::Key = story::keys::TEXT_APPLIED;
const _: story::Key = story::keys::TEXT_COMMITTED;
const _: story::Key = story::keys::THEME_AUTO;
const _: story::Key = story::keys::THEME_DARK;
const _: story::Key = story::keys::THEME_LIGHT;
const _: story::Key = story::keys::THEME_PROJECTOR;
const _: story::Key = story::keys::TIME_BACK;
const _: story::Key = story::keys::TIME_BRANCH;
const _: story::Key = story::keys::TIME_BRANCHES;
const _: story::Key = story::keys::TIME_BRANCH_PICK;
const _: story::Key = story::keys::TIME_BRANCH_QUIET;
const _: story::Key = story::keys::TIME_CLIENT;
const _: story::Key = story::keys::TIME_END;
const _: story::Key = story::keys::TIME_EVENT;
const _: story::Key = story::keys::TIME_HOME;
const _: story::Key = story::keys::TIME_LABEL;
const _: story::Key = story::keys::TIME_NEXT;
const _: story::Key = story::keys::TIME_PACE;
const _: story::Key = story::keys::TIME_PAUSE;
const _: story::Key = story::keys::TIME_PLAY;
const _: story::Key = story::keys::TIME_POSITION;
const _: story::Key = story::keys::TIME_PREV;
const _: story::Key = story::keys::TIME_SEQUENCE;
const _: story::Key = story::keys::TIME_SPEED;
const _: story::Key = story::keys::TIME_STEP;
const _: story::Key = story::keys::TIME_STEP_NUMBER;
const _: story::Key = story::keys::TIME_STEP_TITLE;
const _: story::Key = story::keys::TIME_WHOLE;
const _: story::Key = story::keys::TOLD_AGAIN;
const _: story::Key = story::keys::TOLD_AGAIN_WHY;
const _: story::Key = story::keys::TOLD_ALREADY_LEADER;
const _: story::Key = story::keys::TOLD_APPLIES;
const _: story::Key = story::keys::TOLD_APPLIES_WHY;
const _: story::Key = story::keys::TOLD_AUTO_LEAVE;
const _: story::Key = story::keys::TOLD_AUTO_LEAVE_FAILED;
const _: story::Key = story::keys::TOLD_AUTO_LEAVE_TRANSFER;
const _: story::Key = story::keys::TOLD_AUTO_LEAVE_WHY;
const _: story::Key = story::keys::TOLD_BACK;
const _: story::Key = story::keys::TOLD_BACK_HINT;
const _: story::Key = story::keys::TOLD_BACK_LIMITED;
const _: story::Key = story::keys::TOLD_BACK_NEXT;
const _: story::Key = story::keys::TOLD_BACK_NONE;
const _: story::Key = story::keys::TOLD_BACK_ONE;
const _: story::Key = story::keys::TOLD_BACK_ONE_PAPER;
const _: story::Key = story::keys::TOLD_BACK_ONE_WHY;
const _: story::Key = story::keys::TOLD_BACK_SEARCHED;
const _: story::Key = story::keys::TOLD_BACK_SNAPSHOT;
const _: story::Key = story::keys::TOLD_BACK_SNAPSHOT_WHY;
const _: story::Key = story::keys::TOLD_BACK_STALE;
const _: story::Key = story::keys::TOLD_BACK_STALE_MATCHED;
const _: story::Key = story::keys::TOLD_BACK_STALE_WHY;
const _: story::Key = story::keys::TOLD_BACK_SURE;
const _: story::Key = story::keys::TOLD_BACK_SURE_WHY;
const _: story::Key = story::keys::TOLD_BELIEVES;
const _: story::Key = story::keys::TOLD_BELIEVES_WHY;
const _: story::Key = story::keys::TOLD_BROKEN;
const _: story::Key = story::keys::TOLD_BROKEN_CAUSE;
const _: story::Key = story::keys::TOLD_BROKEN_DISK;
const _: story::Key = story::keys::TOLD_BROKEN_NEXT;
const _: story::Key = story::keys::TOLD_BROKEN_START;
const _: story::Key = story::keys::TOLD_CANNOT_WIN;
const _: story::Key = story::keys::TOLD_CHANGE;
const _: story::Key = story::keys::TOLD_CHANGE_APPLIED;
const _: story::Key = story::keys::TOLD_CHANGE_APPLIED_AT;
const _: story::Key = story::keys::TOLD_CHANGE_KEEPS_LEADER;
const _: story::Key = story::keys::TOLD_CHANGE_NOT_ADVANCED;
const _: story::Key = story::keys::TOLD_CHANGE_PENDING;
const _: story::Key = story::keys::TOLD_CHANGE_REFUSED;
const _: story::Key = story::keys::TOLD_CHANGE_TEXT;
const _: story::Key = story::keys::TOLD_CHANGE_UNTOLD;
const _: story::Key = story::keys::TOLD_CHANGE_WHY;
const _: story::Key = story::keys::TOLD_COMMITTED;
const _: story::Key = story::keys::TOLD_COMMITTED_JOINT;
const _: story::Key = story::keys::TOLD_COMMITTED_NEXT;
const _: story::Key = story::keys::TOLD_COMMITTED_WHY;
const _: story::Key = story::keys::TOLD_COMMIT_INDEX;
const _: story::Key = story::keys::TOLD_COMPACTED;
const _: story::Key = story::keys::TOLD_CONFIRMED;
const _: story::Key = story::keys::TOLD_CONFIRMED_WHY;
const _: story::Key = story::keys::TOLD_COUNTS;
const _: story::Key = story::keys::TOLD_COUNTS_DENIED;
const _: story::Key = story::keys::TOLD_COUNT_DISKS;
const _: story::Key = story::keys::TOLD_CRASH_BLOCKS_ELECTION;
const _: story::Key = story::keys::TOLD_CRASH_COPY;
const _: story::Key = story::keys::TOLD_CRASH_COPY_WHY;
const _: story::Key = story::keys::TOLD_CRASH_ELECTION;
const _: story::Key = story::keys::TOLD_CRASH_FORGOT;
const _: story::Key = story::keys::TOLD_CRASH_KEPT;
const _: story::Key = story::keys::TOLD_CRASH_LED;
const _: story::Key = story::keys::TOLD_CRASH_LED_ALONE;
const _: story::Key = story::keys::TOLD_CRASH_LED_NEXT;
const _: story::Key = story::keys::TOLD_CRASH_LOSES;
const _: story::Key = story::keys::TOLD_CRASH_LOSES_WHY;
const _: story::Key = story::keys::TOLD_CRASH_OTHER_LEADER;
const _: story::Key = story::keys::TOLD_CRASH_PARTLY;
const _: story::Key = story::keys::TOLD_CRASH_SAFE;
const _: story::Key = story::keys::TOLD_CRASH_SNAPSHOT;
const _: story::Key = story::keys::TOLD_DECLINES;
const _: story::Key = story::keys::TOLD_DECLINES_CAMPAIGNING;
const _: story::Key = story::keys::TOLD_DECLINES_CHANGE;
const _: story::Key = story::keys::TOLD_DECLINES_NOT_VOTER;
const _: story::Key = story::keys::TOLD_DECLINES_SNAPSHOT;
const _: story::Key = story::keys::TOLD_DECLINES_TRANSFER;
const _: story::Key = story::keys::TOLD_DEPOSED;
const _: story::Key = story::keys::TOLD_DEPOSED_ANSWER;
const _: story::Key = story::keys::TOLD_DEPOSED_VOTE;
const _: story::Key = story::keys::TOLD_DEPOSED_VOTE_WHY;
const _: story::Key = story::keys::TOLD_DISKS_STALLED;
const _: story::Key = story::keys::TOLD_DISKS_STALLED_NEXT;
const _: story::Key = story::keys::TOLD_DISKS_STALLED_WHY;
const _: story::Key = story::keys::TOLD_DISK_LOST;
const _: story::Key = story::keys::TOLD_DISK_LOST_NEXT;
const _: story::Key = story::keys::TOLD_DISK_LOST_WHY;
const _: story::Key = story::keys::TOLD_DONE;
const _: story::Key = story::keys::TOLD_DONE_NEXT;
const _: story::Key = story::keys::TOLD_DONE_WHY;
const _: story::Key = story::keys::TOLD_DROPS;
const _: story::Key = story::keys::TOLD_DROPS_ALL_WHY;
const _: story::Key = story::keys::TOLD_DROPS_COMMITTED_WHY;
const _: story::Key = story::keys::TOLD_DROPS_UNCHECKED;
const _: story::Key = story::keys::TOLD_DROPS_WHY;
const _: story::Key = story::keys::TOLD_DROPS_WITHOUT_BACKOFF;
const _: story::Key = story::keys::TOLD_ELECTED;
const _: story::Key = story::keys::TOLD_ELECTED_NEXT;
const _: story::Key = story::keys::TOLD_ELECTED_UNCOUNTED;
const _: story::Key = story::keys::TOLD_ELECTED_WHY;
const _: story::Key = story::keys::TOLD_ELECTED_WITH;
const _: story::Key = story::keys::TOLD_FAILED;
const _: story::Key = story::keys::TOLD_FAILED_WHY;
const _: story::Key = story::keys::TOLD_FOLLOWS;
const _: story::Key = story::keys::TOLD_FOLLOWS_AFTER_FORGETTING;
const _: story::Key = story::keys::TOLD_FOLLOWS_WHY;
const _: story::Key = story::keys::TOLD_FORWARD;
const _: story::Key = story::keys::TOLD_FORWARDS;
const _: story::Key = story::keys::TOLD_FORWARDS_DEPOSED;
const _: story::Key = story::keys::TOLD_FORWARDS_LOST;
const _: story::Key = story::keys::TOLD_FORWARDS_NEXT;
const _: story::Key = story::keys::TOLD_FORWARDS_WHY;
const _: story::Key = story::keys::TOLD_FROM_START_NEXT;
const _: story::Key = story::keys::TOLD_GAVE_UP;
const _: story::Key = story::keys::TOLD_GAVE_UP_ABSENT;
const _: story::Key = story::keys::TOLD_GAVE_UP_COMMITTED;
const _: story::Key = story::keys::TOLD_GAVE_UP_HELD;
const _: story::Key = story::keys::TOLD_GAVE_UP_IN_FLIGHT;
const _: story::Key = story::keys::TOLD_GAVE_UP_LATE;
const _: story::Key = story::keys::TOLD_GAVE_UP_REPLACED;
const _: story::Key = story::keys::TOLD_GAVE_UP_UNKNOWN;
const _: story::Key = story::keys::TOLD_HANDS_OVER;
const _: story::Key = story::keys::TOLD_HANDS_OVER_WHY;
const _: story::Key = story::keys::TOLD_HEALED;
const _: story::Key = story::keys::TOLD_HEALED_NEXT;
const _: story::Key = story::keys::TOLD_HEALED_STEPS_DOWN;
const _: story::Key = story::keys::TOLD_HEALED_TERM;
const _: story::Key = story::keys::TOLD_HEALED_TWO;
const _: story::Key = story::keys::TOLD_HEAL_NEXT;
const _: story::Key = story::keys::TOLD_HINT;
const _: story::Key = story::keys::TOLD_HINT_LAST;
const _: story::Key = story::keys::TOLD_IGNORES;
const _: story::Key = story::keys::TOLD_IGNORES_LEADS;
const _: story::Key = story::keys::TOLD_IGNORES_WHY;
const _: story::Key = story::keys::TOLD_INSTALLED;
const _: story::Key = story::keys::TOLD_INSTALLED_WHY;
const _: story::Key = story::keys::TOLD_IN_MEMORY;
const _: story::Key = story::keys::TOLD_IN_MEMORY_WHY;
const _: story::Key = story::keys::TOLD_ISOLATED;
const _: story::Key = story::keys::TOLD_ISOLATED_NO_QUORUM;
const _: story::Key = story::keys::TOLD_ISOLATED_WHY;
const _: story::Key = story::keys::TOLD_JOINT;
const _: story::Key = story::keys::TOLD_JOINT_QUORUM;
const _: story::Key = story::keys::TOLD_JOINT_SHORT;
const _: story::Key = story::keys::TOLD_JOINT_WHY;
const _: story::Key = story::keys::TOLD_KNOWS;
const _: story::Key = story::keys::TOLD_KNOWS_ALL;
const _: story::Key = story::keys::TOLD_KNOWS_ALL_WHY;
const _: story::Key = story::keys::TOLD_KNOWS_WHY;
const _: story::Key = story::keys::TOLD_LEADER_CUT;
const _: story::Key = story::keys::TOLD_LEADER_CUT_NEXT;
const _: story::Key = story::keys::TOLD_LEADER_CUT_WHY;
const _: story::Key = story::keys::TOLD_LEADS;
const _: story::Key = story::keys::TOLD_LEADS_WITHOUT;
const _: story::Key = story::keys::TOLD_LEADS_WITHOUT_WHY;
const _: story::Key = story::keys::TOLD_LEARNERS;
const _: story::Key = story::keys::TOLD_LEARNS;
const _: story::Key = story::keys::TOLD_LEARNS_WHY;
const _: story::Key = story::keys::TOLD_LINK_CUT;
const _: story::Key = story::keys::TOLD_LINK_CUT_BOTH;
const _: story::Key = story::keys::TOLD_LINK_CUT_WHY;
const _: story::Key = story::keys::TOLD_LINK_WHOLE;
const _: story::Key = story::keys::TOLD_LOSES_ELECTION;
const _: story::Key = story::keys::TOLD_LOST;
const _: story::Key = story::keys::TOLD_LOST_APPLIED;
const _: story::Key = story::keys::TOLD_LOST_COMMIT;
const _: story::Key = story::keys::TOLD_LOST_CUT;
const _: story::Key = story::keys::TOLD_LOST_CUTS;
const _: story::Key = story::keys::TOLD_LOST_DOWN;
const _: story::Key = story::keys::TOLD_LOST_DROPPED;
const _: story::Key = story::keys::TOLD_LOST_NETWORK;
const _: story::Key = story::keys::TOLD_LOST_PROMISE;
const _: story::Key = story::keys::TOLD_LOST_QUEUE;
const _: story::Key = story::keys::TOLD_MESSAGE_ANSWER;
const _: story::Key = story::keys::TOLD_MESSAGE_HEARTBEAT;
const _: story::Key = story::keys::TOLD_MESSAGE_ORDER;
const _: story::Key = story::keys::TOLD_MESSAGE_READ;
const _: story::Key = story::keys::TOLD_MESSAGE_VALUE;
const _: story::Key = story::keys::TOLD_NEEDED_OF_BOTH;
const _: story::Key = story::keys::TOLD_NEEDS_SNAPSHOT;
const _: story::Key = story::keys::TOLD_NEEDS_SNAPSHOT_MOVES;
const _: story::Key = story::keys::TOLD_NEEDS_SNAPSHOT_WHY;
const _: story::Key = story::keys::TOLD_NEW_TERM;
const _: story::Key = story::keys::TOLD_NOBODY;
const _: story::Key = story::keys::TOLD_NOT_SWAPPED;
const _: story::Key = story::keys::TOLD_NOT_SWAPPED_WHY;
const _: story::Key = story::keys::TOLD_NO_JOINT;
const _: story::Key = story::keys::TOLD_NO_QUORUM;
const _: story::Key = story::keys::TOLD_NO_QUORUM_WHY;
const _: story::Key = story::keys::TOLD_OLDER;
const _: story::Key = story::keys::TOLD_OLDER_UNCHECKED_WHY;
const _: story::Key = story::keys::TOLD_OLDER_WHY;
const _: story::Key = story::keys::TOLD_OLD_TERM;
const _: story::Key = story::keys::TOLD_ON_DISK;
const _: story::Key = story::keys::TOLD_ON_DISK_FOLLOWER;
const _: story::Key = story::keys::TOLD_ON_DISK_LEADER;
const _: story::Key = story::keys::TOLD_ON_NEXT;
const _: story::Key = story::keys::TOLD_PANICKED;
const _: story::Key = story::keys::TOLD_PANICKED_WHY;
const _: story::Key = story::keys::TOLD_PAUSED;
const _: story::Key = story::keys::TOLD_PAUSED_LEADS;
const _: story::Key = story::keys::TOLD_PAUSED_WHY;
const _: story::Key = story::keys::TOLD_PENDING;
const _: story::Key = story::keys::TOLD_PENDING_APPLY;
const _: story::Key = story::keys::TOLD_PENDING_READ_INDEX;
const _: story::Key = story::keys::TOLD_PENDING_RETRY;
const _: story::Key = story::keys::TOLD_PENDING_ROUND;
const _: story::Key = story::keys::TOLD_PLAIN;
const _: story::Key = story::keys::TOLD_PLAY_NEXT;
const _: story::Key = story::keys::TOLD_PREPARES;
const _: story::Key = story::keys::TOLD_PREPARES_WHY;
const _: story::Key = story::keys::TOLD_PRE_COUNTS;
const _: story::Key = story::keys::TOLD_PRE_STANDS;
const _: story::Key = story::keys::TOLD_PRE_STANDS_WHY;
const _: story::Key = story::keys::TOLD_PROBE_BEFORE_NEXT;
const _: story::Key = story::keys::TOLD_PROBE_SENT;
const _: story::Key = story::keys::TOLD_PROBE_WHY;
const _: story::Key = story::keys::TOLD_QUIET;
const _: story::Key = story::keys::TOLD_QUIET_BROKEN;
const _: story::Key = story::keys::TOLD_QUIET_BROKEN_NEXT;
const _: story::Key = story::keys::TOLD_QUIET_NEXT;
const _: story::Key = story::keys::TOLD_QUIET_RUNNING;
const _: story::Key = story::keys::TOLD_QUIET_WHY;
const _: story::Key = story::keys::TOLD_READ;
const _: story::Key = story::keys::TOLD_READY;
const _: story::Key = story::keys::TOLD_READY_WHY;
const _: story::Key = story::keys::TOLD_READ_ARRIVES;
const _: story::Key = story::keys::TOLD_READ_ASKED;
const _: story::Key = story::keys::TOLD_READ_ASKED_ALONE;
const _: story::Key = story::keys::TOLD_READ_ASKED_WHY;
const _: story::Key = story::keys::TOLD_READ_AWAITS_ROUND;
const _: story::Key = story::keys::TOLD_READ_CONFIRMED;
const _: story::Key = story::keys::TOLD_READ_CONFIRMED_WHY;
const _: story::Key = story::keys::TOLD_READ_DEFERRED;
const _: story::Key = story::keys::TOLD_READ_DISCARDED;
const _: story::Key = story::keys::TOLD_READ_FORWARDED;
const _: story::Key = story::keys::TOLD_READ_INDEX_ARRIVES;
const _: story::Key = story::keys::TOLD_READ_INTERRUPTED;
const _: story::Key = story::keys::TOLD_READ_LEADERLESS;
const _: story::Key = story::keys::TOLD_READ_LEASE;
const _: story::Key = story::keys::TOLD_READ_LOCAL;
const _: story::Key = story::keys::TOLD_READ_NOT_VOTER;
const _: story::Key = story::keys::TOLD_READ_OLD;
const _: story::Key = story::keys::TOLD_READ_RETURNED;
const _: story::Key = story::keys::TOLD_READ_SOLE_VOTER;
const _: story::Key = story::keys::TOLD_READ_TOO_EARLY;
const _: story::Key = story::keys::TOLD_READ_UNCHECKED;
const _: story::Key = story::keys::TOLD_READ_WHY;
const _: story::Key = story::keys::TOLD_RECONNECTED;
const _: story::Key = story::keys::TOLD_REFUSED;
const _: story::Key = story::keys::TOLD_REFUSED_LEADERLESS;
const _: story::Key = story::keys::TOLD_REFUSED_NOT_LEADING;
const _: story::Key = story::keys::TOLD_REFUSED_QUOTA;
const _: story::Key = story::keys::TOLD_REFUSED_TOLD;
const _: story::Key = story::keys::TOLD_REFUSED_TRANSFER;
const _: story::Key = story::keys::TOLD_REFUSED_UNTOLD;
const _: story::Key = story::keys::TOLD_REFUSES;
const _: story::Key = story::keys::TOLD_REFUSES_APPEND;
const _: story::Key = story::keys::TOLD_REFUSES_APPEND_WHY;
const _: story::Key = story::keys::TOLD_REFUSES_EMPTY;
const _: story::Key = story::keys::TOLD_REFUSES_LEADER;
const _: story::Key = story::keys::TOLD_REFUSES_NEXT;
const _: story::Key = story::keys::TOLD_REFUSES_SELF;
const _: story::Key = story::keys::TOLD_REFUSES_SHORT;
const _: story::Key = story::keys::TOLD_REFUSES_TERM;
const _: story::Key = story::keys::TOLD_REFUSES_VOTED;
const _: story::Key = story::keys::TOLD_REFUSES_VOTED_WHY;
const _: story::Key = story::keys::TOLD_REFUSES_WHY;
const _: story::Key = story::keys::TOLD_REJECTION_HINT;
const _: story::Key = story::keys::TOLD_REJECTION_HINT_INDEX;
const _: story::Key = story::keys::TOLD_REJECTION_NO_HINT;
const _: story::Key = story::keys::TOLD_REJECTION_SENT;
const _: story::Key = story::keys::TOLD_REJECTION_SENT_PAPER;
const _: story::Key = story::keys::TOLD_REJECTION_WAITS;
const _: story::Key = story::keys::TOLD_REPLICATES;
const _: story::Key = story::keys::TOLD_REPLICATES_WHY;
const _: story::Key = story::keys::TOLD_REQUEST_DOWN;
const _: story::Key = story::keys::TOLD_REQUEST_PAUSED;
const _: story::Key = story::keys::TOLD_RESPONSES_BLOCKED;
const _: story::Key = story::keys::TOLD_RESTARTED;
const _: story::Key = story::keys::TOLD_RESTARTED_EMPTY;
const _: story::Key = story::keys::TOLD_RESTARTED_FORGOT;
const _: story::Key = story::keys::TOLD_RESTARTED_WHY;
const _: story::Key = story::keys::TOLD_RESTART_ANY_NEXT;
const _: story::Key = story::keys::TOLD_RESTART_NEXT;
const _: story::Key = story::keys::TOLD_RESUMED;
const _: story::Key = story::keys::TOLD_RESUMED_WHY;
const _: story::Key = story::keys::TOLD_RETRY;
const _: story::Key = story::keys::TOLD_RETRY_CRASHED;
const _: story::Key = story::keys::TOLD_RETRY_LATE;
const _: story::Key = story::keys::TOLD_RETRY_ONCE;
const _: story::Key = story::keys::TOLD_RETRY_REFUSED;
const _: story::Key = story::keys::TOLD_RULE_OFF;
const _: story::Key = story::keys::TOLD_RULE_OFF_WHY;
const _: story::Key = story::keys::TOLD_SAME_PLACE;
const _: story::Key = story::keys::TOLD_SAME_PLACE_WHY;
const _: story::Key = story::keys::TOLD_SAME_TERM;
const _: story::Key = story::keys::TOLD_SAME_TERM_WHY;
const _: story::Key = story::keys::TOLD_SCRIPT;
const _: story::Key = story::keys::TOLD_SCRIPT_LEADER;
const _: story::Key = story::keys::TOLD_SCRIPT_NEXT;
const _: story::Key = story::keys::TOLD_SENDS;
const _: story::Key = story::keys::TOLD_SENDS_SEVERAL;
const _: story::Key = story::keys::TOLD_SET;
const _: story::Key = story::keys::TOLD_SNAPSHOT;
const _: story::Key = story::keys::TOLD_SNAPSHOT_FOREIGN;
const _: story::Key = story::keys::TOLD_SNAPSHOT_IGNORED;
const _: story::Key = story::keys::TOLD_SNAPSHOT_LOST;
const _: story::Key = story::keys::TOLD_SNAPSHOT_LOST_WHY;
const _: story::Key = story::keys::TOLD_SNAPSHOT_MATCHES;
const _: story::Key = story::keys::TOLD_SNAPSHOT_OUTDATED;
const _: story::Key = story::keys::TOLD_SNAPSHOT_RESTORED;
const _: story::Key = story::keys::TOLD_SNAPSHOT_RESTORED_WHY;
const _: story::Key = story::keys::TOLD_SNAPSHOT_SENT;
const _: story::Key = story::keys::TOLD_SNAPSHOT_WITHHELD;
const _: story::Key = story::keys::TOLD_SNAPSHOT_WITHHELD_WHY;
const _: story::Key = story::keys::TOLD_SPLIT;
const _: story::Key = story::keys::TOLD_SPLIT_LEADER;
const _: story::Key = story::keys::TOLD_SPLIT_NONE;
const _: story::Key = story::keys::TOLD_SPLIT_WHY;
const _: story::Key = story::keys::TOLD_STALE;
const _: story::Key = story::keys::TOLD_STALE_NEXT;
const _: story::Key = story::keys::TOLD_STALE_TERM;
const _: story::Key = story::keys::TOLD_STALE_TERM_RESPONDS;
const _: story::Key = story::keys::TOLD_STALE_WHY;
const _: story::Key = story::keys::TOLD_STALLED;
const _: story::Key = story::keys::TOLD_STALLED_BLOCKS;
const _: story::Key = story::keys::TOLD_STALLED_WHY;
const _: story::Key = story::keys::TOLD_STANDS;
const _: story::Key = story::keys::TOLD_STANDS_ALONE;
const _: story::Key = story::keys::TOLD_STANDS_ASKS;
const _: story::Key = story::keys::TOLD_STANDS_HANDED;
const _: story::Key = story::keys::TOLD_STANDS_HANDED_WHY;
const _: story::Key = story::keys::TOLD_STANDS_PRE;
const _: story::Key = story::keys::TOLD_STANDS_TOLD;
const _: story::Key = story::keys::TOLD_STANDS_WHY;
const _: story::Key = story::keys::TOLD_STILL_JOINT;
const _: story::Key = story::keys::TOLD_STOPS_LEADING;
const _: story::Key = story::keys::TOLD_STUCK;
const _: story::Key = story::keys::TOLD_STUCK_NEXT;
const _: story::Key = story::keys::TOLD_STUCK_WHY;
const _: story::Key = story::keys::TOLD_SURVIVED;
const _: story::Key = story::keys::TOLD_SURVIVED_WHY;
const _: story::Key = story::keys::TOLD_TAKES;
const _: story::Key = story::keys::TOLD_TAKES_ALONE;
const _: story::Key = story::keys::TOLD_TAKES_ALONE_NEXT;
const _: story::Key = story::keys::TOLD_TAKES_ALONE_WHY;
const _: story::Key = story::keys::TOLD_TAKES_DUPLICATE;
const _: story::Key = story::keys::TOLD_TAKES_NEXT;
const _: story::Key = story::keys::TOLD_TAKES_STALLED;
const _: story::Key = story::keys::TOLD_TAKES_WHY;
const _: story::Key = story::keys::TOLD_THE_CHANGE;
const _: story::Key = story::keys::TOLD_THE_CHANGE_AT;
const _: story::Key = story::keys::TOLD_THE_EMPTY;
const _: story::Key = story::keys::TOLD_THE_EMPTY_OF;
const _: story::Key = story::keys::TOLD_TICKS_STOPPED;
const _: story::Key = story::keys::TOLD_TICKS_STOPPED_LEADS;
const _: story::Key = story::keys::TOLD_TOO_FEW;
const _: story::Key = story::keys::TOLD_TOO_FEW_DISKS;
const _: story::Key = story::keys::TOLD_TOO_FEW_DISKS_WHY;
const _: story::Key = story::keys::TOLD_TOO_FEW_WHY;
const _: story::Key = story::keys::TOLD_TOO_SHORT;
const _: story::Key = story::keys::TOLD_TOO_SHORT_WHY;
const _: story::Key = story::keys::TOLD_TORN;
const _: story::Key = story::keys::TOLD_TORN_WHY;
const _: story::Key = story::keys::TOLD_TRACE;
const _: story::Key = story::keys::TOLD_TRACE_NEXT;
const _: story::Key = story::keys::TOLD_TRACE_RUN;
const _: story::Key = story::keys::TOLD_TRANSFER_ABORTED;
const _: story::Key = story::keys::TOLD_TRANSFER_DROPS;
const _: story::Key = story::keys::TOLD_TRANSFER_FORWARDED;
const _: story::Key = story::keys::TOLD_TRANSFER_IGNORED;
const _: story::Key = story::keys::TOLD_TRANSFER_LATE;
const _: story::Key = story::keys::TOLD_TRANSFER_LEARNER;
const _: story::Key = story::keys::TOLD_TRANSFER_NOT_MEMBER;
const _: story::Key = story::keys::TOLD_TRANSFER_NO_LEADER;
const _: story::Key = story::keys::TOLD_TRANSFER_REMOVED;
const _: story::Key = story::keys::TOLD_TRANSFER_REPEATED;
const _: story::Key = story::keys::TOLD_TRANSFER_REPLACED;
const _: story::Key = story::keys::TOLD_TRANSFER_STALE;
const _: story::Key = story::keys::TOLD_TWO_LEAD;
const _: story::Key = story::keys::TOLD_TWO_LEAD_NEXT;
const _: story::Key = story::keys::TOLD_TWO_LEAD_WHY;
const _: story::Key = story::keys::TOLD_UNDER_WAY;
const _: story::Key = story::keys::TOLD_UNDER_WAY_ACKS;
const _: story::Key = story::keys::TOLD_UNDER_WAY_WHY;
const _: story::Key = story::keys::TOLD_UNREACHABLE;
const _: story::Key = story::keys::TOLD_UNREACHABLE_WHY;
const _: story::Key = story::keys::TOLD_VOTERS;
const _: story::Key = story::keys::TOLD_VOTERS_WHY;
const _: story::Key = story::keys::TOLD_VOTES;
const _: story::Key = story::keys::TOLD_VOTES_AGAIN;
const _: story::Key = story::keys::TOLD_VOTES_NEXT;
const _: story::Key = story::keys::TOLD_VOTES_PERSISTED;
const _: story::Key = story::keys::TOLD_VOTES_TWICE_WHY;
const _: story::Key = story::keys::TOLD_VOTES_UNCHECKED_WHY;
const _: story::Key = story::keys::TOLD_VOTES_WHY;
const _: story::Key = story::keys::TOLD_WAITS_ACK;
const _: story::Key = story::keys::TOLD_WAITS_APPLY;
const _: story::Key = story::keys::TOLD_WAITS_COMMIT;
const _: story::Key = story::keys::TOLD_WAITS_DISK;
const _: story::Key = story::keys::TOLD_WAITS_LINK;
const _: story::Key = story::keys::TOLD_WAITS_PAUSED;
const _: story::Key = story::keys::TOLD_WAITS_TIMER;
const _: story::Key = story::keys::TOLD_WINDOW;
const _: story::Key = story::keys::TOLD_WINDOW_WHY;
const _: story::Key = story::keys::TOLD_WOULD_VOTE;
const _: story::Key = story::keys::TOLD_WOULD_VOTE_WHY;
const _: story::Key = story::keys::TOLD_WRITTEN;
const _: story::Key = story::keys::TOLD_WRITTEN_NEXT;
const _: story::Key = story::keys::TOLD_WRITTEN_WHY;
const _: story::Key = story::keys::TRACE_DOUBTFUL;
const _: story::Key = story::keys::TRACE_FINDINGS;
const _: story::Key = story::keys::TRACE_MORE;
const _: story::Key = story::keys::TRACE_NOTHING_COMMITTED;
const _: story::Key = story::keys::TRACE_ONE_FINDING;
const _: story::Key = story::keys::TRACE_PLACE;
const _: story::Key = story::keys::TRACE_RECORDS;
const _: story::Key = story::keys::TRACE_SOUND;
const _: story::Key = story::keys::TRACE_STALLED;
const _: story::Key = story::keys::TRACE_TITLE;
const _: story::Key = story::keys::TRACE_UNCHECKED;
const _: story::Key = story::keys::TRACE_WAITING;
const _: story::Key = story::keys::UNIT_BYTES;
const _: story::Key = story::keys::UNIT_ENTRIES;
const _: story::Key = story::keys::UNIT_MESSAGES;
const _: story::Key = story::keys::UNIT_MS;
const _: story::Key = story::keys::UNIT_THOUSANDTHS;
const _: story::Key = story::keys::UNIT_TIMES;
const _: story::Key = story::keys::WATCH_ASYNC_WRITES;
const _: story::Key = story::keys::WATCH_CHECK_QUORUM;
const _: story::Key = story::keys::WATCH_COMPACTION;
const _: story::Key = story::keys::WATCH_CRASH_AT;
const _: story::Key = story::keys::WATCH_DEAF_CANDIDATE;
const _: story::Key = story::keys::WATCH_DEMOTION;
const _: story::Key = story::keys::WATCH_EAGER_LAGGARD;
const _: story::Key = story::keys::WATCH_ELECTION;
const _: story::Key = story::keys::WATCH_EMPTY_FOLDER;
const _: story::Key = story::keys::WATCH_FIGURE_7;
const _: story::Key = story::keys::WATCH_FIGURE_8;
const _: story::Key = story::keys::WATCH_FIRST_LIGHT;
const _: story::Key = story::keys::WATCH_FLAKY_NETWORK;
const _: story::Key = story::keys::WATCH_FOLLOWER_INTO_SNAPSHOT;
const _: story::Key = story::keys::WATCH_FORGET_LEADER;
const _: story::Key = story::keys::WATCH_HALF_A_SWITCH;
const _: story::Key = story::keys::WATCH_INFLIGHTS;
const _: story::Key = story::keys::WATCH_JOINT_AUTO_LEAVE;
const _: story::Key = story::keys::WATCH_LEASE_READ;
const _: story::Key = story::keys::WATCH_LIFE_OF_AN_ENTRY;
const _: story::Key = story::keys::WATCH_LOST_DISK;
const _: story::Key = story::keys::WATCH_LOST_TAIL;
const _: story::Key = story::keys::WATCH_MEMBERSHIP;
const _: story::Key = story::keys::WATCH_PARTITION;
const _: story::Key = story::keys::WATCH_PAUSE;
const _: story::Key = story::keys::WATCH_PREVOTE;
const _: story::Key = story::keys::WATCH_REMOVED_MEMBER;
const _: story::Key = story::keys::WATCH_RESTART;
const _: story::Key = story::keys::WATCH_RETRY_ONCE;
const _: story::Key = story::keys::WATCH_SPLIT_VOTE;
const _: story::Key = story::keys::WATCH_STALE_LEADER;
const _: story::Key = story::keys::WATCH_STALE_READ;
const _: story::Key = story::keys::WATCH_STALE_TAIL;
const _: story::Key = story::keys::WATCH_STALLED_DISK;
const _: story::Key = story::keys::WATCH_THREE_OF_FOUR;
const _: story::Key = story::keys::WATCH_TORN_TAIL;
const _: story::Key = story::keys::WATCH_TRANSFER;
const _: story::Key = story::keys::WATCH_TRANSFER_LAGGING;
const _: story::Key = story::keys::WATCH_TWO_LEADERS;
const _: story::Key = story::keys::WATCH_UNKNOWN_ANSWER;
const _: story::Key = story::keys::WATCH_UNREPORTED_SNAPSHOT;
const _: story::Key = story::keys::WELCOME_GO_ON;
const _: story::Key = story::keys::WELCOME_LEARN;
const _: story::Key = story::keys::WELCOME_LOGS;
const _: story::Key = story::keys::WELCOME_NEXT;
const _: story::Key = story::keys::WELCOME_PROPOSE;
const _: story::Key = story::keys::WELCOME_PROPOSE_MORE;
const _: story::Key = story::keys::WELCOME_RUN;
const _: story::Key = story::keys::WELCOME_TEXT;
const _: story::Key = story::keys::WELCOME_TITLE;
const _: story::Key = story::keys::WELCOME_TITLE_ANY;
const _: story::Key = story::keys::WHY_ABSENT;
const _: story::Key = story::keys::WHY_ASK;
const _: story::Key = story::keys::WHY_CAUSES;
const _: story::Key = story::keys::WHY_COMPACTED;
const _: story::Key = story::keys::WHY_EARLIER;
const _: story::Key = story::keys::WHY_EARLIER_VALUE;
const _: story::Key = story::keys::WHY_FIRST_APPEND;
const _: story::Key = story::keys::WHY_FOLLOWING;
const _: story::Key = story::keys::WHY_HINT;
const _: story::Key = story::keys::WHY_LATER;
const _: story::Key = story::keys::WHY_LATER_VALUE;
const _: story::Key = story::keys::WHY_MORE;
const _: story::Key = story::keys::WHY_NEEDED_LINK;
const _: story::Key = story::keys::WHY_NEXT;
const _: story::Key = story::keys::WHY_OF_TERM;
const _: story::Key = story::keys::WHY_ON_NODE;
const _: story::Key = story::keys::WHY_SEARCHING;
const _: story::Key = story::keys::WHY_TITLE;
const _: story::Key = story::keys::WHY_TITLE_ENTRY;
const _: story::Key = story::keys::WHY_TITLE_ROLE;
const _: story::Key = story::keys::WHY_TITLE_TERM;
const _: story::Key = story::keys::WHY_TRACE;
const _: story::Key = story::keys::WHY_UNCHANGED;
const _: story::Key = story::keys::WHY_UNRECORDED;
const _: story::Key = story::keys::WORD_BOTH_HALVES;
const _: story::Key = story::keys::WORD_ENTRIES;
const _: story::Key = story::keys::WORD_ENTRY;
const _: story::Key = story::keys::WORD_HINT;
const _: story::Key = story::keys::WORD_LIST;
const _: story::Key = story::keys::WORD_NEW_VOTERS;
const _: story::Key = story::keys::WORD_NO;
const _: story::Key = story::keys::WORD_OLD_VOTERS;
const _: story::Key = story::keys::WORD_PRE_VOTE;
const _: story::Key = story::keys::WORD_SPACE;
const _: story::Key = story::keys::WORD_VOTE;
const _: story::Key = story::keys::WORD_YES;
const _: () = { fn f(a0: &timeline::lab::Lab, a1: raft_core::NodeId, a2: (raft_core::Index, raft_core::Index,)) -> std::option::Option<raft_core::Index> { story::last_committed_by_fsync(a0, a1, a2) } };
const _: () = { fn f(a0: &[cluster::view::NodeView], a1: fn(raft_core::StateType) -> bool) -> std::vec::Vec<&cluster::view::NodeView> { story::latest(a0, a1) } };
const _: () = { fn f(a0: &cluster::event::Event) -> std::option::Option<&cluster::view::MessageView> { story::message_of(a0) } };
const _: () = { fn f(a0: &timeline::lab::Lab) -> std::option::Option<u64> { story::ms_until_election(a0) } };
use story::narration as _;
const _: u8 = story::narration::DETAIL;
const _: u8 = story::narration::DETAIL_THRESHOLD;
const _: () = { fn f(it: &story::narration::EventDescription) { match *it { story::narration::EventDescription { text: ref f0, weight: ref f1, fields: ref f2, source: ref f3, } => { let _: *const std::string::String = f0; let _: *const u8 = f1; let _: *const std::vec::Vec<story::format::Field> = f2; let _: *const std::option::Option<story::narration::Source> = f3; } } } };
const _: () = { fn needs<'any>() where story::narration::EventDescription: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: *mut story::narration::Sentence) -> *mut story::narration::EventDescription { it } };
const _: () = { fn f(it: &story::narration::Source) { match *it { story::narration::Source { section: ref f0, function: ref f1, } => { let _: *const &'static str = f0; let _: *const &'static str = f1; } } } };
const _: () = { fn needs<'any>() where story::narration::Source: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &raft_core::ConfChangeV2) -> std::string::String { story::narration::change_text(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &cluster::event::Event) -> story::narration::EventDescription { story::narration::describe_event(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &[cluster::event::Event]) -> std::vec::Vec<story::narration::EventDescription> { story::narration::describe_events(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &[cluster::event::Event]) -> std::vec::Vec<story::narration::EventDescription> { story::narration::describe_events_in_order(a0, a1) } };
const _: () = { fn f(a0: &[story::narration::EventDescription]) -> std::option::Option<usize> { story::narration::main_event(a0) } };
const _: () = { fn f(a0: &cluster::view::MessageView) -> std::vec::Vec<story::format::Field> { story::narration::message_fields(a0) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &cluster::kv::Reply) -> std::string::String { story::narration::reply_text(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &str) -> std::string::String { story::narration::request_text(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &cluster::event::Event) -> story::narration::EventDescription { story::narration::sentence(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &[cluster::event::Event]) -> std::vec::Vec<story::narration::EventDescription> { story::narration::step(a0, a1) } };
const _: () = { fn f(a0: raft_core::ProbeStrategy) -> &'static str { story::probe_key(a0) } };
const _: () = { fn f(a0: raft_core::ProbeStrategy) -> story::Key { story::probe_strategy_key(a0) } };
use story::prose as _;
const _: () = { fn f(it: &story::prose::OptionalParts) { match *it { story::prose::OptionalParts { details: ref f0, guarantees: ref f1, } => { let _: *const bool = f0; let _: *const bool = f1; } } } };
const _: () = { fn needs<'any>() where story::prose::OptionalParts: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use story::prose::Piece as _;
const _: () = { fn f(it: *mut story::prose::Prose) -> *mut story::prose::RichText { it } };
const _: () = { fn f(it: *mut story::prose::RichText) -> *mut std::vec::Vec<story::prose::Segment> { it } };
const _: () = { fn f(it: &story::prose::Segment) { match *it { 
    story::prose::Segment::Plain(ref f0, ) => { let _: *const std::string::String = f0; }
    story::prose::Segment::Strong(ref f0, ) => { let _: *const std::string::String = f0; }
    story::prose::Segment::Code(ref f0, ) => { let _: *const std::string::String = f0; }
    story::prose::Segment::Key(ref f0, ) => { let _: *const std::string::String = f0; } } } };
const _: () = { fn needs<'any>() where story::prose::Segment: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: *mut story::prose::Shown) -> *mut story::prose::OptionalParts { it } };
const _: () = { fn f(it: &story::prose::ValueKind) { match *it { 
    story::prose::ValueKind::Literal => {}
    story::prose::ValueKind::Phrase => {} } } };
const _: () = { fn needs<'any>() where story::prose::ValueKind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &str, a1: &str, a2: &str) -> std::string::String { story::prose::close_up(a0, a1, a2) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: (impl std::iter::Iterator<Item = story::prose::RichText>)) -> story::prose::RichText { story::prose::join_sentences(a0, a1) } };
const _: () = { fn f(a0: &[story::prose::Segment]) -> std::string::String { story::prose::plain(a0) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: story::prose::OptionalParts, a2: &str, a3: &[(&str, std::string::String,)]) -> story::prose::RichText { story::prose::prose(a0, a1, a2, a3) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: story::prose::OptionalParts, a2: story::Key, a3: &[(&str, std::string::String,)], a4: &(dyn std::ops::Fn(&str) -> story::prose::ValueKind)) -> story::prose::RichText { story::prose::render(a0, a1, a2, a3, a4) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: story::prose::OptionalParts, a2: &str, a3: &[(&str, std::string::String,)], a4: &(dyn std::ops::Fn(&str) -> story::prose::ValueKind)) -> story::prose::RichText { story::prose::render_template(a0, a1, a2, a3, a4) } };
const _: () = { fn f(a0: story::i18n::Locale) -> story::prose::Segment { story::prose::space(a0) } };
use story::rich_text as _;
use story::rich_text::OptionalParts as _;
use story::rich_text::Piece as _;
use story::rich_text::Prose as _;
use story::rich_text::RichText as _;
use story::rich_text::Segment as _;
use story::rich_text::Shown as _;
use story::rich_text::ValueKind as _;
use story::rich_text::close_up as _;
use story::rich_text::join_sentences as _;
use story::rich_text::plain as _;
use story::rich_text::prose as _;
use story::rich_text::render as _;
use story::rich_text::render_template as _;
use story::rich_text::space as _;
const _: () = { fn f(a0: cluster::rule::Rule) -> std::option::Option<story::Key> { story::rule_key(a0) } };
const _: () = { fn f(a0: &[cluster::view::NodeView], a1: fn(raft_core::StateType) -> bool) -> std::vec::Vec<&cluster::view::NodeView> { story::running_nodes_by_term(a0, a1) } };
const _: () = { fn f(a0: story::i18n::Locale, a1: &cluster::input::Setting) -> std::string::String { story::setting_text(a0, a1) } };
const _: () = { fn f(a0: &timeline::lab::Lab, a1: &[cluster::event::Event], a2: story::format::Depth) -> std::option::Option<story::NotableHeadline> { story::stop_headline(a0, a1, a2) } };
const _: () = { fn f(a0: &timeline::lab::Lab, a1: &[cluster::event::Event], a2: story::format::Depth) -> story::Told { story::tell(a0, a1, a2) } };
use story::texts as _;
use story::texts::Locale as _;
use story::why as _;
const _: () = { fn f(it: &story::why::Ending) { match *it { story::why::Ending { peer: ref f0, position: ref f1, report: ref f2, .. } => { let _: *const raft_core::NodeId = f0; let _: *const usize = f1; let _: *const story::StepDescription = f2; } } } };
const _: () = { fn needs<'any>() where story::why::Ending: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &story::why::Explanation) { match *it { story::why::Explanation { report: ref f0, condition: ref f1, } => { let _: *const story::StepDescription = f0; let _: *const std::option::Option<story::StepDescription> = f1; } } } };
const _: () = { fn needs<'any>() where story::why::Explanation: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: story::why::Explanation) -> story::why::Explanation { <story::why::Explanation>::in_retrospect(a0) } };
const _: () = { fn f<'this>(a0: &'this story::why::Explanation, a1: story::i18n::Locale) -> story::prose::RichText { <story::why::Explanation>::render_reason(a0, a1) } };
const _: () = { fn f<'a>(it: &story::why::Step<'a>) { match *it { story::why::Step { before: ref f0, after: ref f1, events: ref f2, depth: ref f3, } => { let _: *const &'a timeline::lab::Lab = f0; let _: *const &'a timeline::lab::Lab = f1; let _: *const &'a [cluster::event::Event] = f2; let _: *const story::format::Depth = f3; } } } };
const _: () = { fn f<'any>(a0: story::why::Step<'any>) -> story::why::Explanation { <story::why::Step<'any>>::explain(a0) } };
const _: () = { fn f<'any>(a0: story::why::Step<'any>, a1: raft_core::NodeId, a2: raft_core::Index) -> std::option::Option<story::StepDescription> { <story::why::Step<'any>>::explain_creation(a0, a1, a2) } };
const _: () = { fn f<'any>(a0: story::why::Step<'any>, a1: raft_core::NodeId, a2: story::follow::Followed<'_>, a3: &story::follow::Happening) -> std::option::Option<story::StepDescription> { <story::why::Step<'any>>::explain_happening(a0, a1, a2, a3) } };
const _: () = { fn f<'any>(a0: story::why::Step<'any>, a1: raft_core::MessageType, a2: raft_core::NodeId, a3: raft_core::NodeId) -> std::option::Option<story::StepDescription> { <story::why::Step<'any>>::explain_link(a0, a1, a2, a3) } };
const _: () = { fn f<'any>(a0: story::why::Step<'any>, a1: raft_core::NodeId, a2: &cluster::view::MessageView) -> story::why::Explanation { <story::why::Step<'any>>::explain_message(a0, a1, a2) } };
const _: () = { fn f<'any>(a0: story::why::Step<'any>, a1: raft_core::NodeId, a2: timeline::Variable) -> story::why::Explanation { <story::why::Step<'any>>::explain_value(a0, a1, a2) } };
const _: () = { fn needs<'a, 'any>() where story::why::Step<'a>: std::clone::Clone + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'a, 'any>() { needs() } };
const _: () = { fn f(it: &story::why::Waiting) { match *it { story::why::Waiting { report: ref f0, endings: ref f1, .. } => { let _: *const story::StepDescription = f0; let _: *const std::vec::Vec<story::why::Ending> = f1; } } } };
const _: () = { fn needs<'any>() where story::why::Waiting: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &timeline::lab::Lab, a1: raft_core::NodeId, a2: timeline::Variable, a3: story::format::Depth) -> std::option::Option<story::StepDescription> { story::why::explain_wait(a0, a1, a2, a3) } };
const _: () = { fn f(a0: &timeline::Timeline, a1: raft_core::NodeId, a2: timeline::Variable, a3: story::format::Depth) -> std::option::Option<story::why::Waiting> { story::why::explain_waiting(a0, a1, a2, a3) } };
use story::words as _;
use story::words::Depth as _;
use story::words::Field as _;
use story::words::entries as _;
use story::words::event_text as _;
use story::words::message as _;
use story::words::node as _;
use story::words::node_or_none as _;
use story::words::nodes as _;
use story::words::progress_state as _;
use story::words::range as _;
use story::words::rename_message_types as _;
use story::words::stage as _;
use story::words::time as _;
use story::words::with_messages as _;
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_swarm {
const _: () = { fn f(it: &swarm::Found) { match *it { swarm::Found { seed: ref f0, config: ref f1, inputs: ref f2, } => { let _: *const u64 = f0; let _: *const cluster::ClusterConfig = f1; let _: *const std::vec::Vec<cluster::input::Input> = f2; } } } };
const _: () = { fn needs<'any>() where swarm::Found: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &swarm::Hunt) { match *it { swarm::Hunt { rule: ref f0, invariant: ref f1, .. } => { let _: *const cluster::rule::Rule = f0; let _: *const &'static str = f1; } } } };
const _: () = { fn needs<'any>() where swarm::Hunt: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: cluster::rule::Rule) -> swarm::Hunt { <swarm::Hunt>::for_rule(a0) } };
const _: usize = swarm::RUN_LENGTH;
const _: () = { fn f(it: &swarm::RandomRun) { match *it { swarm::RandomRun { .. } => { } } } };
const _: () = { fn needs<'any>() where swarm::RandomRun: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this swarm::RandomRun) -> &'this cluster::Cluster { <swarm::RandomRun>::cluster(a0) } };
const _: () = { fn f<'this>(a0: &'this swarm::RandomRun) -> &'this cluster::ClusterConfig { <swarm::RandomRun>::config(a0) } };
const _: () = { fn f<'this>(a0: &'this swarm::RandomRun) -> u64 { <swarm::RandomRun>::event_count(a0) } };
const _: () = { fn f<'this>(a0: &'this swarm::RandomRun) -> u64 { <swarm::RandomRun>::events(a0) } };
const _: () = { fn f<'this>(a0: &'this swarm::RandomRun) -> &'this [cluster::input::Input] { <swarm::RandomRun>::inputs(a0) } };
const _: () = { fn f(a0: u64, a1: swarm::Recipe, a2: std::option::Option<cluster::rule::Rule>) -> swarm::RandomRun { <swarm::RandomRun>::new(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut swarm::RandomRun, a1: usize) { <swarm::RandomRun>::play(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut swarm::RandomRun, a1: &script::Predicate, a2: usize) -> bool { <swarm::RandomRun>::play_until(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut swarm::RandomRun, a1: &str, a2: usize) -> bool { <swarm::RandomRun>::play_until_broken(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut swarm::RandomRun, a1: &str, a2: usize) -> bool { <swarm::RandomRun>::play_until_violated(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut swarm::RandomRun) -> std::vec::Vec<cluster::event::Event> { <swarm::RandomRun>::step(a0) } };
const _: () = { fn f<'this>(a0: &'this swarm::RandomRun) -> std::option::Option<&'this cluster::event::Violation> { <swarm::RandomRun>::violation(a0) } };
const _: () = { fn f(it: &swarm::Recipe) { match *it { 
    swarm::Recipe::Everything => {}
    swarm::Recipe::Hunt(ref f0, ) => { let _: *const swarm::Hunt = f0; }
    swarm::Recipe::Search(ref f0, ) => { let _: *const swarm::SearchSpace = f0; } } } };
const _: () = { fn needs<'any>() where swarm::Recipe: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &swarm::Search) { match *it { swarm::Search { condition: ref f0, space: ref f1, fewer_nodes: ref f2, } => { let _: *const script::Predicate = f0; let _: *const swarm::SearchSpace = f1; let _: *const bool = f2; } } } };
const _: () = { fn needs<'any>() where swarm::Search: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &script::Predicate) -> u64 { <swarm::Search>::default_nodes(a0) } };
const _: () = { fn f<'this>(a0: &'this swarm::Search, a1: &str) -> bool { <swarm::Search>::replays(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this swarm::Search, a1: &swarm::Found) -> std::string::String { <swarm::Search>::script(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this swarm::Search, a1: &swarm::Found) -> swarm::Found { <swarm::Search>::shorten(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this swarm::Search, a1: u64) -> (std::option::Option<swarm::Found>, u64,) { <swarm::Search>::try_seed(a0, a1) } };
const _: () = { fn f(it: &swarm::SearchSpace) { match *it { swarm::SearchSpace { nodes: ref f0, faults: ref f1, rule_off: ref f2, } => { let _: *const u64 = f0; let _: *const bool = f1; let _: *const std::option::Option<cluster::rule::Rule> = f2; } } } };
const _: () = { fn needs<'any>() where swarm::SearchSpace: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &cluster::Cluster, a1: &str) -> bool { swarm::breaks(a0, a1) } };
const _: () = { fn f(a0: cluster::rule::Rule) -> swarm::Hunt { swarm::hunt_of(a0) } };
const _: () = { fn f(a0: &[cluster::event::Event], a1: u64) -> u64 { swarm::last_message_id(a0, a1) } };
const _: () = { fn f(a0: &[cluster::event::Event], a1: u64) -> u64 { swarm::last_sent(a0, a1) } };
const _: () = { fn f(a0: &mut cluster::prng::Prng, a1: u64) -> cluster::ClusterConfig { swarm::machines_config(a0, a1) } };
const _: () = { fn f(a0: &mut cluster::prng::Prng, a1: u64, a2: u64, a3: u64) -> cluster::input::Input { swarm::random_input(a0, a1, a2, a3) } };
const _: () = { fn f(a0: &mut cluster::prng::Prng, a1: &cluster::Cluster) -> cluster::input::Input { swarm::random_machine_input(a0, a1) } };
const _: () = { fn f(a0: &cluster::Cluster) -> std::vec::Vec<cluster::input::Input> { swarm::recovery(a0) } };
const _: () = { fn f(a0: &cluster::ClusterConfig, a1: &[cluster::input::Input], a2: &str) -> bool { swarm::run_breaks(a0, a1, a2) } };
const _: () = { fn f(a0: &cluster::ClusterConfig, a1: &[cluster::input::Input], a2: &str) -> bool { swarm::run_violates(a0, a1, a2) } };
const _: () = { fn f(a0: &cluster::ClusterConfig, a1: &[cluster::input::Input]) -> std::string::String { swarm::script(a0, a1) } };
const _: () = { fn f(a0: &cluster::ClusterConfig, a1: &[cluster::input::Input], a2: (impl std::ops::Fn(&cluster::ClusterConfig, &[cluster::input::Input]) -> bool)) -> (cluster::ClusterConfig, std::vec::Vec<cluster::input::Input>,) { swarm::shrink(a0, a1, a2) } };
const _: () = { fn f(a0: &cluster::Cluster, a1: &str) -> bool { swarm::violates(a0, a1) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_timeline {
const _: usize = timeline::ACTION_LIMIT;
const _: () = { fn f(it: &timeline::Backoff) { match *it { timeline::Backoff { position: ref f0, leader: ref f1, follower: ref f2, hint: ref f3, state: ref f4, next_before: ref f5, next_after: ref f6, } => { let _: *const usize = f0; let _: *const raft_core::NodeId = f1; let _: *const raft_core::NodeId = f2; let _: *const raft_core::Index = f3; let _: *const raft_core::ProgressState = f4; let _: *const raft_core::Index = f5; let _: *const raft_core::Index = f6; } } } };
const _: () = { fn needs<'any>() where timeline::Backoff: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::Branch) { match *it { timeline::Branch { name: ref f0, at: ref f1, left_at: ref f2, .. } => { let _: *const std::sync::Arc<str> = f0; let _: *const usize = f1; let _: *const usize = f2; } } } };
const _: () = { fn needs<'any>() where timeline::Branch: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this timeline::Branch) -> std::option::Option<&'this cluster::input::Input> { <timeline::Branch>::first_action(a0) } };
const _: () = { fn f(a0: std::sync::Arc<str>, a1: usize, a2: usize, a3: std::vec::Vec<(std::sync::Arc<str>, usize,)>, a4: timeline::Inputs) -> std::option::Option<timeline::Branch> { <timeline::Branch>::from_parts(a0, a1, a2, a3, a4) } };
const _: () = { fn f<'this>(a0: &'this timeline::Branch) -> &'this timeline::Inputs { <timeline::Branch>::inputs(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Branch) -> usize { <timeline::Branch>::len(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Branch) -> &'this [(std::sync::Arc<str>, usize,)] { <timeline::Branch>::names(a0) } };
const _: () = { fn f(it: &timeline::Chronicle) { match *it { timeline::Chronicle { .. } => { } } } };
const _: () = { fn needs<'any>() where timeline::Chronicle: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this timeline::Chronicle) -> (impl std::iter::DoubleEndedIterator<Item = timeline::RequestSpan> + 'this) { <timeline::Chronicle>::asked(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Chronicle, a1: usize) -> &'this [timeline::Backoff] { <timeline::Chronicle>::backoffs_until(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Chronicle) -> timeline::Flights<'this> { <timeline::Chronicle>::flights(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Chronicle, a1: raft_core::NodeId, a2: usize) -> bool { <timeline::Chronicle>::is_paused(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this timeline::Chronicle) -> raft_core::Index { <timeline::Chronicle>::longest_log(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Chronicle, a1: usize) -> raft_core::Index { <timeline::Chronicle>::longest_log_until(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Chronicle, a1: usize) -> (impl std::iter::Iterator<Item = &'this timeline::Loss>) { <timeline::Chronicle>::losses_until(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Chronicle) -> (impl std::iter::Iterator<Item = raft_core::NodeId> + 'this) { <timeline::Chronicle>::nodes(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Chronicle, a1: raft_core::NodeId, a2: usize) -> &'this [usize] { <timeline::Chronicle>::pause_changes_until(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this timeline::Chronicle, a1: raft_core::NodeId, a2: timeline::Variable, a3: std::ops::Range<usize>) -> (impl std::iter::DoubleEndedIterator<Item = usize>) { <timeline::Chronicle>::possible_changes(a0, a1, a2, a3) } };
const _: () = { fn f<'this>(a0: &'this timeline::Chronicle) -> (impl std::iter::DoubleEndedIterator<Item = timeline::RequestSpan> + 'this) { <timeline::Chronicle>::requests(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Chronicle, a1: raft_core::NodeId) -> &'this [timeline::Span] { <timeline::Chronicle>::spans(a0, a1) } };
const _: () = { fn f(it: &timeline::Direction) { match *it { 
    timeline::Direction::Next => {}
    timeline::Direction::Previous => {} } } };
const _: () = { fn needs<'any>() where timeline::Direction: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::EventFilter) { match *it { 
    timeline::EventFilter::Election => {}
    timeline::EventFilter::Commit => {}
    timeline::EventFilter::Rejection => {}
    timeline::EventFilter::Truncation => {}
    timeline::EventFilter::Crash => {}
    timeline::EventFilter::Restart => {}
    timeline::EventFilter::Snapshot => {}
    timeline::EventFilter::Membership => {}
    timeline::EventFilter::Fault => {}
    timeline::EventFilter::Client => {}
    timeline::EventFilter::Violation => {}
    timeline::EventFilter::Message(ref f0, ) => { let _: *const raft_core::MessageType = f0; } } } };
const _: () = { fn needs<'any>() where timeline::EventFilter: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: timeline::EventFilter) -> std::option::Option<timeline::EventKinds> { <timeline::EventFilter>::kinds(a0) } };
const _: () = { fn f(it: &timeline::EventKinds) { match *it { timeline::EventKinds(ref f0, ) => { let _: *const u32 = f0; } } } };
const _: () = { fn needs<'any>() where timeline::EventKinds: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::ops::BitOr<Output = timeline::EventKinds> + std::ops::BitOrAssign + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::APPLY; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::CLIENT; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::COMMIT; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::CONFIG; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::CRASH; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::DELIVERED; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::ELECTION; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::FAULT; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::HEARTBEAT; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::INTERESTING; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::LOST; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::MEMBERS; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::PROGRESS; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::QUIET; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::REJECT; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::RESTART; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::ROLE; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::SCRIPT; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::SENT; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::SNAPSHOT; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::STAGE; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::STATE; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::TICK; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::TRANSFER; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::TRUNCATE; } };
const _: () = { const fn f() { let _: timeline::EventKinds = <timeline::EventKinds>::VIOLATION; } };
const _: () = { fn f(a0: timeline::EventKinds, a1: timeline::EventKinds) -> bool { <timeline::EventKinds>::contains(a0, a1) } };
const _: () = { const fn f() -> timeline::EventKinds { <timeline::EventKinds>::empty() } };
const _: () = { fn f(a0: timeline::EventKinds, a1: timeline::EventKinds) -> bool { <timeline::EventKinds>::intersects(a0, a1) } };
use timeline::Fate as _;
const _: () = { fn f(it: &timeline::Flight) { match *it { timeline::Flight { id: ref f0, kind: ref f1, from: ref f2, to: ref f3, reject: ref f4, sent: ref f5, end: ref f6, } => { let _: *const cluster::input::MessageId = f0; let _: *const raft_core::MessageType = f1; let _: *const raft_core::NodeId = f2; let _: *const raft_core::NodeId = f3; let _: *const bool = f4; let _: *const usize = f5; let _: *const std::option::Option<(usize, timeline::MessageOutcome,)> = f6; } } } };
const _: () = { fn needs<'any>() where timeline::Flight: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'a>(it: &timeline::Flights<'a>) { match *it { timeline::Flights { .. } => { } } } };
const _: () = { fn f<'a, 'this>(a0: &'this timeline::Flights<'a>) -> bool { <timeline::Flights<'a>>::is_empty(a0) } };
const _: () = { fn f<'a, 'this>(a0: &'this timeline::Flights<'a>) -> (impl std::iter::DoubleEndedIterator<Item = timeline::Flight> + use<'a>) { <timeline::Flights<'a>>::iter(a0) } };
const _: () = { fn f<'a, 'this>(a0: &'this timeline::Flights<'a>) -> usize { <timeline::Flights<'a>>::len(a0) } };
const _: () = { fn f<'a, 'this>(a0: &'this timeline::Flights<'a>, a1: (impl std::ops::Fn(&timeline::Flight) -> bool)) -> usize { <timeline::Flights<'a>>::partition_point(a0, a1) } };
const _: () = { fn f<'a, 'this>(a0: &'this timeline::Flights<'a>, a1: std::ops::Range<usize>) -> (impl std::iter::DoubleEndedIterator<Item = timeline::Flight> + use<'a>) { <timeline::Flights<'a>>::range(a0, a1) } };
const _: () = { fn needs<'a, 'any>() where timeline::Flights<'a>: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'a, 'any>() { needs() } };
const _: usize = timeline::INPUT_LIMIT;
const _: () = { fn f(it: &timeline::Inputs) { match *it { timeline::Inputs { .. } => { } } } };
const _: () = { fn needs<'any>() where timeline::Inputs: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this timeline::Inputs) -> (impl std::iter::ExactSizeIterator<Item = (usize, &'this cluster::input::Input,)> + std::iter::DoubleEndedIterator) { <timeline::Inputs>::actions(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Inputs, a1: &timeline::Inputs) -> usize { <timeline::Inputs>::common_prefix(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Inputs, a1: usize) -> std::option::Option<cluster::input::Input> { <timeline::Inputs>::get(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Inputs) -> (impl std::iter::DoubleEndedIterator<Item = (usize, &'this cluster::input::Input,)>) { <timeline::Inputs>::interventions(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Inputs) -> bool { <timeline::Inputs>::is_empty(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Inputs) -> (impl std::iter::Iterator<Item = cluster::input::Input> + 'this) { <timeline::Inputs>::iter(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Inputs) -> usize { <timeline::Inputs>::len(a0) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Inputs, a1: cluster::input::Input) { <timeline::Inputs>::push(a0, a1) } };
use timeline::Kind as _;
use timeline::Kinds as _;
const _: () = { fn f(it: &timeline::Loss) { match *it { timeline::Loss { position: ref f0, message: ref f1, reason: ref f2, } => { let _: *const usize = f0; let _: *const cluster::view::MessageView = f1; let _: *const cluster::event::LossReason = f2; } } } };
const _: () = { fn needs<'any>() where timeline::Loss: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug {} fn f<'any>() { needs() } };
use timeline::Marks as _;
const _: () = { fn f(it: &timeline::MessageOutcome) { match *it { 
    timeline::MessageOutcome::Delivered => {}
    timeline::MessageOutcome::Lost(ref f0, ) => { let _: *const cluster::event::LossReason = f0; } } } };
const _: () = { fn needs<'any>() where timeline::MessageOutcome: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use timeline::RequestFate as _;
const _: () = { fn f(it: &timeline::RequestResult) { match *it { 
    timeline::RequestResult::Answered => {}
    timeline::RequestResult::Stale => {}
    timeline::RequestResult::Failed => {}
    timeline::RequestResult::Unknown => {} } } };
const _: () = { fn needs<'any>() where timeline::RequestResult: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::RequestSpan) { match *it { timeline::RequestSpan { id: ref f0, node: ref f1, from: ref f2, end: ref f3, } => { let _: *const cluster::input::RequestId = f0; let _: *const raft_core::NodeId = f1; let _: *const usize = f2; let _: *const std::option::Option<(usize, timeline::RequestResult,)> = f3; } } } };
const _: () = { fn needs<'any>() where timeline::RequestSpan: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: usize = timeline::SEARCH_LIMIT;
const _: () = { fn f(it: &timeline::Span) { match *it { timeline::Span { from: ref f0, role: ref f1, term: ref f2, up: ref f3, } => { let _: *const usize = f0; let _: *const raft_core::StateType = f1; let _: *const raft_core::Term = f2; let _: *const bool = f3; } } } };
const _: () = { fn needs<'any>() where timeline::Span: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: *mut timeline::StepMark) -> *mut timeline::StepSummary { it } };
const _: () = { fn f(it: &timeline::StepSummaries) { match *it { timeline::StepSummaries { .. } => { } } } };
const _: () = { fn needs<'any>() where timeline::StepSummaries: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this timeline::StepSummaries, a1: usize) -> timeline::StepSummary { <timeline::StepSummaries>::at(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::StepSummaries) -> (impl std::iter::DoubleEndedIterator<Item = timeline::StepSummary>) { <timeline::StepSummaries>::iter(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::StepSummaries) -> timeline::StepSummary { <timeline::StepSummaries>::last(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::StepSummaries) -> usize { <timeline::StepSummaries>::len(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::StepSummaries, a1: (impl std::ops::Fn(&timeline::StepSummary) -> bool)) -> usize { <timeline::StepSummaries>::partition_point(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::StepSummaries, a1: std::ops::Range<usize>) -> (impl std::iter::DoubleEndedIterator<Item = timeline::StepSummary>) { <timeline::StepSummaries>::range(a0, a1) } };
const _: () = { fn f(it: &timeline::StepSummary) { match *it { timeline::StepSummary { at_ms: ref f0, node: ref f1, kinds: ref f2, ordinal: ref f3, } => { let _: *const u64 = f0; let _: *const raft_core::NodeId = f1; let _: *const timeline::EventKinds = f2; let _: *const usize = f3; } } } };
const _: () = { fn needs<'any>() where timeline::StepSummary: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::Stop) { match *it { 
    timeline::Stop::Input => {}
    timeline::Stop::Event => {}
    timeline::Stop::Message => {}
    timeline::Stop::Stage => {}
    timeline::Stop::Interesting => {} } } };
const _: () = { fn needs<'any>() where timeline::Stop: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: timeline::Stop, a1: &timeline::StepSummary) -> bool { <timeline::Stop>::at(a0, a1) } };
const _: () = { fn f(a0: timeline::Stop, a1: &timeline::StepSummary) -> bool { <timeline::Stop>::matches(a0, a1) } };
const _: () = { fn f(it: &timeline::Timeline) { match *it { timeline::Timeline { .. } => { } } } };
const _: () = { fn needs<'any>() where timeline::Timeline: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline) -> bool { <timeline::Timeline>::back(a0) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: timeline::Stop) -> bool { <timeline::Timeline>::back_until(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> &'this std::sync::Arc<str> { <timeline::Timeline>::branch_name(a0) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline) -> bool { <timeline::Timeline>::branch_off(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> &'this [timeline::Branch] { <timeline::Timeline>::branches(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> std::vec::Vec<raft_core::calls::Call> { <timeline::Timeline>::calls(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline, a1: usize) -> (usize, &'this timeline::lab::Lab,) { <timeline::Timeline>::checkpoint(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> &'this timeline::Chronicle { <timeline::Timeline>::chronicle(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> &'this [cluster::event::Event] { <timeline::Timeline>::events(a0) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: timeline::EventFilter, a2: timeline::Direction) -> bool { <timeline::Timeline>::find(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: &str, a2: std::option::Option<raft_core::NodeId>, a3: timeline::Direction, a4: usize) -> std::option::Option<usize> { <timeline::Timeline>::find_call(a0, a1, a2, a3, a4) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: &str, a2: &(dyn std::ops::Fn(&[raft_core::calls::Call]) -> bool), a3: timeline::Direction, a4: usize) -> std::option::Option<usize> { <timeline::Timeline>::find_call_where(a0, a1, a2, a3, a4) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> &'this timeline::Inputs { <timeline::Timeline>::inputs(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> bool { <timeline::Timeline>::is_empty(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> &'this timeline::journal::Journal { <timeline::Timeline>::journal(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> &'this timeline::lab::Lab { <timeline::Timeline>::lab(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> std::option::Option<cluster::input::Input> { <timeline::Timeline>::last_input(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> usize { <timeline::Timeline>::len(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> &'this std::sync::Arc<str> { <timeline::Timeline>::line(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline, a1: usize) -> timeline::StepSummary { <timeline::Timeline>::mark_at(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> &'this timeline::StepSummaries { <timeline::Timeline>::marks(a0) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: &str) { <timeline::Timeline>::name_position(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline, a1: &str) -> std::option::Option<usize> { <timeline::Timeline>::named(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> &'this [(std::sync::Arc<str>, usize,)] { <timeline::Timeline>::names(a0) } };
const _: () = { fn f(a0: timeline::lab::Lab) -> timeline::Timeline { <timeline::Timeline>::new(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline, a1: usize) -> std::option::Option<timeline::Timeline> { <timeline::Timeline>::on_branch(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> &'this timeline::lab::Lab { <timeline::Timeline>::origin(a0) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline) -> bool { <timeline::Timeline>::part(a0) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: usize) { <timeline::Timeline>::play_to(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> usize { <timeline::Timeline>::position(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> std::option::Option<timeline::lab::Lab> { <timeline::Timeline>::previous_lab(a0) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: cluster::input::Input) -> std::result::Result<(), cluster::input::InputError> { <timeline::Timeline>::push(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: usize) { <timeline::Timeline>::reach(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: std::sync::Arc<str>, a2: std::vec::Vec<timeline::Branch>) { <timeline::Timeline>::restore_branches(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: (impl std::ops::Fn(&[cluster::event::Event]) -> bool)) -> bool { <timeline::Timeline>::search(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: usize) { <timeline::Timeline>::seek(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: usize) { <timeline::Timeline>::set_checkpoint_gap(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline) -> bool { <timeline::Timeline>::step(a0) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: timeline::Stop) -> bool { <timeline::Timeline>::step_until(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline) -> &'this timeline::StepSummaries { <timeline::Timeline>::summaries(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::Timeline, a1: usize) -> timeline::StepSummary { <timeline::Timeline>::summary_at(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: usize) -> bool { <timeline::Timeline>::switch(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: usize, a2: usize) -> trace::Trace { <timeline::Timeline>::trace(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this mut timeline::Timeline, a1: usize) -> bool { <timeline::Timeline>::was_step_due(a0, a1) } };
const _: () = { fn f(it: &timeline::Variable) { match *it { 
    timeline::Variable::Role => {}
    timeline::Variable::Term => {}
    timeline::Variable::Entry(ref f0, ) => { let _: *const raft_core::Index = f0; }
    timeline::Variable::Committed => {}
    timeline::Variable::Applied => {}
    timeline::Variable::LastApplied => {}
    timeline::Variable::Match(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    timeline::Variable::Next(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    timeline::Variable::State(ref f0, ) => { let _: *const raft_core::NodeId = f0; } } } };
const _: () = { fn needs<'any>() where timeline::Variable: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use timeline::diff as _;
const _: () = { fn f(it: &timeline::diff::FirstDifference) { match *it { timeline::diff::FirstDifference { position: ref f0, left: ref f1, right: ref f2, } => { let _: *const usize = f0; let _: *const std::vec::Vec<cluster::event::Event> = f1; let _: *const std::vec::Vec<cluster::event::Event> = f2; } } } };
const _: () = { fn needs<'any>() where timeline::diff::FirstDifference: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &timeline::Timeline, a1: &timeline::Timeline) -> std::option::Option<timeline::diff::FirstDifference> { timeline::diff::first_difference(a0, a1) } };
const _: () = { fn f(a0: &timeline::Timeline, a1: &timeline::Timeline) -> std::option::Option<timeline::diff::FirstDifference> { timeline::diff::runs(a0, a1) } };
const _: () = { fn f(a0: &timeline::lab::Lab, a1: &[cluster::event::Event]) -> bool { timeline::is_key_step(a0, a1) } };
use timeline::journal as _;
const _: () = { fn f(it: &timeline::journal::Commit) { match *it { timeline::journal::Commit { term: ref f0, entry: ref f1, config: ref f2, counted: ref f3, .. } => { let _: *const raft_core::Term = f0; let _: *const raft_core::EntryId = f1; let _: *const raft_core::ConfState = f2; let _: *const std::vec::Vec<raft_core::NodeId> = f3; } } } };
const _: () = { fn needs<'any>() where timeline::journal::Commit: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::journal::Fact) { match *it { 
    timeline::journal::Fact::Occurred => {}
    timeline::journal::Fact::Campaigned { term: ref f0, is_pre_vote: ref f1, config: ref f2, } => { let _: *const raft_core::Term = f0; let _: *const bool = f1; let _: *const std::sync::Arc<raft_core::ConfState> = f2; }
    timeline::journal::Fact::ReadStarted { term: ref f0, number: ref f1, index: ref f2, } => { let _: *const raft_core::Term = f0; let _: *const u64 = f1; let _: *const raft_core::Index = f2; }
    timeline::journal::Fact::CheckStarted => {}
    timeline::journal::Fact::Responded { node: ref f0, is_granted: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const bool = f1; }
    timeline::journal::Fact::Counted { node: ref f0, is_granted: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const bool = f1; }
    timeline::journal::Fact::ElectionEnded { is_won: ref f0, } => { let _: *const bool = f0; }
    timeline::journal::Fact::ReadConfirmed { config: ref f0, } => { let _: *const std::sync::Arc<raft_core::ConfState> = f0; }
    timeline::journal::Fact::Reconfigured => {}
    timeline::journal::Fact::CheckFailed { term: ref f0, config: ref f1, } => { let _: *const raft_core::Term = f0; let _: *const std::sync::Arc<raft_core::ConfState> = f1; }
    timeline::journal::Fact::Committed(ref f0, ) => { let _: *const std::sync::Arc<timeline::journal::Commit> = f0; }
    timeline::journal::Fact::TimerDue { timeout: ref f0, } => { let _: *const u64 = f0; }
    timeline::journal::Fact::TimerExpired(ref f0, ) => { let _: *const std::sync::Arc<[timeline::journal::Timer]> = f0; }
    timeline::journal::Fact::Rejected(ref f0, ) => { let _: *const std::sync::Arc<timeline::journal::Rejection> = f0; }
    timeline::journal::Fact::BackedOff { next_before: ref f0, next_after: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; }
    timeline::journal::Fact::Matched { index: ref f0, } => { let _: *const raft_core::Index = f0; }
    timeline::journal::Fact::Acknowledged => {}
    timeline::journal::Fact::Superseded => {}
    timeline::journal::Fact::Removed(ref f0, ) => { let _: *const std::sync::Arc<timeline::journal::Removal> = f0; }
    timeline::journal::Fact::TornRecordCut => {}
    timeline::journal::Fact::Transition(ref f0, ) => { let _: *const std::sync::Arc<timeline::journal::Transition> = f0; }
    timeline::journal::Fact::ProgressDiscarded => {}
    _ => {} } } };
const _: () = { fn needs<'any>() where timeline::journal::Fact: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this timeline::journal::Fact) -> bool { <timeline::journal::Fact>::starts_round(a0) } };
const _: () = { fn f(it: &timeline::journal::Journal) { match *it { timeline::journal::Journal { .. } => { } } } };
const _: () = { fn needs<'any>() where timeline::journal::Journal: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this timeline::journal::Journal, a1: timeline::journal::Topic, a2: usize) -> std::option::Option<usize> { <timeline::journal::Journal>::latest(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this timeline::journal::Journal, a1: raft_core::NodeId, a2: raft_core::NodeId, a3: usize) -> std::option::Option<(usize, std::vec::Vec<timeline::journal::Transition>,)> { <timeline::journal::Journal>::latest_transitions(a0, a1, a2, a3) } };
const _: () = { fn f<'this>(a0: &'this timeline::journal::Journal, a1: usize) -> std::option::Option<&'this std::sync::Arc<timeline::journal::RepairScope>> { <timeline::journal::Journal>::repair_scope(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::journal::Journal, a1: usize) -> (impl std::iter::Iterator<Item = &'this std::sync::Arc<timeline::journal::Retreat>>) { <timeline::journal::Journal>::retreats_at(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::journal::Journal, a1: timeline::journal::Topic, a2: usize) -> (impl std::iter::Iterator<Item = &'this timeline::journal::Note> + std::clone::Clone) { <timeline::journal::Journal>::until(a0, a1, a2) } };
const _: () = { fn f(it: &timeline::journal::LogsAtProbe) { match *it { timeline::journal::LogsAtProbe { bounds: ref f0, differences: ref f1, stops: ref f2, newest: ref f3, } => { let _: *const std::vec::Vec<(raft_core::Index, raft_core::Index,)> = f0; let _: *const std::vec::Vec<raft_core::Index> = f1; let _: *const std::vec::Vec<raft_core::Index> = f2; let _: *const std::vec::Vec<cluster::view::EntryView> = f3; } } } };
const _: () = { fn needs<'any>() where timeline::journal::LogsAtProbe: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::journal::Mismatch) { match *it { timeline::journal::Mismatch { follower: ref f0, has_conflict: ref f1, .. } => { let _: *const raft_core::NodeId = f0; let _: *const bool = f1; } } } };
const _: () = { fn needs<'any>() where timeline::journal::Mismatch: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::journal::Note) { match *it { timeline::journal::Note { position: ref f0, fact: ref f1, .. } => { let _: *const usize = f0; let _: *const timeline::journal::Fact = f1; } } } };
const _: () = { fn needs<'any>() where timeline::journal::Note: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::journal::Rejection) { match *it { timeline::journal::Rejection { leader: ref f0, term: ref f1, index: ref f2, log_end: ref f3, terms: ref f4, hint: ref f5, strategy: ref f6, .. } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Term = f1; let _: *const raft_core::Index = f2; let _: *const std::option::Option<raft_core::Index> = f3; let _: *const std::option::Option<(raft_core::Term, raft_core::Term,)> = f4; let _: *const raft_core::EntryId = f5; let _: *const std::option::Option<raft_core::ProbeStrategy> = f6; } } } };
const _: () = { fn needs<'any>() where timeline::journal::Rejection: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::journal::Removal) { match *it { timeline::journal::Removal { entries: ref f0, last: ref f1, reason: ref f2, is_torn: ref f3, .. } => { let _: *const std::vec::Vec<cluster::view::EntryView> = f0; let _: *const raft_core::Index = f1; let _: *const cluster::event::TruncateReason = f2; let _: *const bool = f3; } } } };
const _: () = { fn needs<'any>() where timeline::journal::Removal: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::journal::RepairScope) { match *it { timeline::journal::RepairScope { leader: ref f0, followers: ref f1, logs: ref f2, .. } => { let _: *const raft_core::NodeId = f0; let _: *const std::vec::Vec<timeline::journal::Mismatch> = f1; let _: *const std::sync::Arc<timeline::journal::LogsAtProbe> = f2; } } } };
const _: () = { fn needs<'any>() where timeline::journal::RepairScope: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this timeline::journal::RepairScope) -> std::vec::Vec<raft_core::NodeId> { <timeline::journal::RepairScope>::nodes(a0) } };
const _: () = { fn f(it: &timeline::journal::Retreat) { match *it { timeline::journal::Retreat { follower: ref f0, rejected: ref f1, hint: ref f2, state: ref f3, strategy: ref f4, search: ref f5, next_before: ref f6, next_after: ref f7, next_after_snapshot: ref f8, .. } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::EntryId = f2; let _: *const raft_core::ProgressState = f3; let _: *const raft_core::ProbeStrategy = f4; let _: *const raft_core::Index = f5; let _: *const raft_core::Index = f6; let _: *const raft_core::Index = f7; let _: *const std::option::Option<raft_core::Index> = f8; } } } };
const _: () = { fn needs<'any>() where timeline::journal::Retreat: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::journal::Timer) { match *it { timeline::journal::Timer { node: ref f0, elapsed_ms: ref f1, timeout_ms: ref f2, .. } => { let _: *const raft_core::NodeId = f0; let _: *const u64 = f1; let _: *const u64 = f2; } } } };
const _: () = { fn needs<'any>() where timeline::journal::Timer: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(a0: &cluster::view::NodeView) -> std::option::Option<timeline::journal::Timer> { <timeline::journal::Timer>::of(a0) } };
const _: () = { fn f(it: &timeline::journal::Topic) { match *it { 
    timeline::journal::Topic::Election(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    timeline::journal::Topic::Timer(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    timeline::journal::Topic::Commit(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    timeline::journal::Topic::Read(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    timeline::journal::Topic::QuorumCheck(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    timeline::journal::Topic::Repair(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    timeline::journal::Topic::Removal(ref f0, ) => { let _: *const raft_core::NodeId = f0; }
    timeline::journal::Topic::Progress { leader: ref f0, follower: ref f1, } => { let _: *const raft_core::NodeId = f0; let _: *const raft_core::NodeId = f1; }
    timeline::journal::Topic::KeyStep => {}
    timeline::journal::Topic::Replication => {}
    timeline::journal::Topic::RequestEnd => {}
    timeline::journal::Topic::Action => {}
    timeline::journal::Topic::SteadyWriteFailure => {}
    _ => {} } } };
const _: () = { fn needs<'any>() where timeline::journal::Topic: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::journal::Transition) { match *it { timeline::journal::Transition { from: ref f0, to: ref f1, cause: ref f2, .. } => { let _: *const std::option::Option<raft_core::ProgressState> = f0; let _: *const raft_core::ProgressState = f1; let _: *const timeline::journal::TransitionCause = f2; } } } };
const _: () = { fn needs<'any>() where timeline::journal::Transition: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &timeline::journal::TransitionCause) { match *it { 
    timeline::journal::TransitionCause::Elected => {}
    timeline::journal::TransitionCause::Added => {}
    timeline::journal::TransitionCause::Acknowledged => {}
    timeline::journal::TransitionCause::Rejected { next_before: ref f0, next_after: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; }
    timeline::journal::TransitionCause::Unreachable => {}
    timeline::journal::TransitionCause::Compacted { index: ref f0, } => { let _: *const raft_core::Index = f0; }
    timeline::journal::TransitionCause::SnapshotReported { has_arrived: ref f0, } => { let _: *const bool = f0; }
    _ => {} } } };
const _: () = { fn needs<'any>() where timeline::journal::TransitionCause: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
use timeline::lab as _;
const _: () = { fn f(it: &timeline::lab::Lab) { match *it { 
    timeline::lab::Lab::Cluster(ref f0, ) => { let _: *const cluster::Cluster = f0; }
    timeline::lab::Lab::Interaction(ref f0, ) => { let _: *const rafttest::interaction::Interaction = f0; }
    timeline::lab::Lab::Recording(ref f0, ) => { let _: *const trace::recording::Recording = f0; } } } };
const _: () = { fn needs<'any>() where timeline::lab::Lab: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut timeline::lab::Lab, a1: &cluster::input::Input) -> std::vec::Vec<cluster::event::Event> { <timeline::lab::Lab>::apply(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab, a1: raft_core::NodeId, a2: std::ops::RangeInclusive<raft_core::Index>) -> std::vec::Vec<cluster::view::CellView> { <timeline::lab::Lab>::cells(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab, a1: &cluster::input::Input) -> std::result::Result<(), cluster::input::InputError> { <timeline::lab::Lab>::check(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::vec::Vec<&'static str> { <timeline::lab::Lab>::checked(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::vec::Vec<&'static str> { <timeline::lab::Lab>::checked_invariants(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab, a1: raft_core::Index) -> std::option::Option<(raft_core::Term, std::sync::Arc<str>,)> { <timeline::lab::Lab>::chosen(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::option::Option<&'this cluster::Cluster> { <timeline::lab::Lab>::cluster(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::option::Option<raft_core::Index> { <timeline::lab::Lab>::committed(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab, a1: raft_core::Index) -> std::option::Option<(raft_core::Term, std::sync::Arc<str>,)> { <timeline::lab::Lab>::committed_entry(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab, a1: raft_core::NodeId) -> std::option::Option<raft_core::ConfState> { <timeline::lab::Lab>::conf_state(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::option::Option<&'this cluster::ClusterConfig> { <timeline::lab::Lab>::config(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::vec::Vec<(raft_core::NodeId, raft_core::NodeId,)> { <timeline::lab::Lab>::cuts(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab, a1: raft_core::NodeId, a2: std::ops::RangeInclusive<raft_core::Index>) -> std::vec::Vec<cluster::view::EntryView> { <timeline::lab::Lab>::entries(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> usize { <timeline::lab::Lab>::finished_request_count(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab, a1: usize) -> std::vec::Vec<cluster::view::RequestView> { <timeline::lab::Lab>::finished_requests(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab, a1: raft_core::NodeId) -> std::option::Option<cluster::view::Internals> { <timeline::lab::Lab>::internals(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> bool { <timeline::lab::Lab>::is_interactive(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> bool { <timeline::lab::Lab>::is_open(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> bool { <timeline::lab::Lab>::is_script(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::vec::Vec<cluster::view::LinkView> { <timeline::lab::Lab>::links(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::vec::Vec<cluster::view::MessageView> { <timeline::lab::Lab>::messages(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::vec::Vec<cluster::view::NetworkFault> { <timeline::lab::Lab>::network_faults(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::vec::Vec<cluster::view::NodeView> { <timeline::lab::Lab>::node_summaries(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::vec::Vec<cluster::view::NodeView> { <timeline::lab::Lab>::nodes(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::vec::Vec<raft_core::NodeId> { <timeline::lab::Lab>::nodes_without_disk(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> u64 { <timeline::lab::Lab>::now_ms(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::vec::Vec<cluster::view::RequestView> { <timeline::lab::Lab>::open_requests(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab, a1: raft_core::NodeId) -> &'this [raft_core::Message] { <timeline::lab::Lab>::outgoing(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::option::Option<u64> { <timeline::lab::Lab>::peek(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> raft_core::ProbeStrategy { <timeline::lab::Lab>::probe(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::option::Option<&'this trace::recording::Recording> { <timeline::lab::Lab>::recording(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> std::option::Option<(u64, u32,)> { <timeline::lab::Lab>::retry_policy(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> cluster::rule::Rules { <timeline::lab::Lab>::rules(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> u64 { <timeline::lab::Lab>::seed(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab, a1: raft_core::NodeId) -> std::option::Option<cluster::view::StorageView> { <timeline::lab::Lab>::storage(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> u64 { <timeline::lab::Lab>::unchecked_answers(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> cluster::SimulatorVersion { <timeline::lab::Lab>::version(a0) } };
const _: () = { fn f<'this>(a0: &'this timeline::lab::Lab) -> &'this [cluster::event::Violation] { <timeline::lab::Lab>::violations(a0) } };
}

#[rustfmt::skip]
#[cfg(not(target_arch = "wasm32"))]
mod of_trace {
const _: () = { fn f(it: &trace::NodeAtStart) { match *it { trace::NodeAtStart { node: ref f0, up: ref f1, term: ref f2, vote: ref f3, role: ref f4, last: ref f5, commit: ref f6, } => { let _: *const raft_core::NodeId = f0; let _: *const bool = f1; let _: *const raft_core::Term = f2; let _: *const raft_core::NodeId = f3; let _: *const raft_core::StateType = f4; let _: *const raft_core::Index = f5; let _: *const raft_core::Index = f6; } } } };
const _: () = { fn needs<'any>() where trace::NodeAtStart: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &trace::ParsedTrace) { match *it { trace::ParsedTrace { trace: ref f0, lines: ref f1, texts: ref f2, timed: ref f3, remarks: ref f4, is_doubtful: ref f5, } => { let _: *const trace::Trace = f0; let _: *const std::vec::Vec<usize> = f1; let _: *const std::vec::Vec<std::sync::Arc<str>> = f2; let _: *const bool = f3; let _: *const std::vec::Vec<datadriven::ScriptError> = f4; let _: *const bool = f5; } } } };
const _: () = { fn needs<'any>() where trace::ParsedTrace: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: usize = trace::RECORD_LIMIT;
const _: () = { fn f(it: &trace::Record) { match *it { trace::Record { position: ref f0, ms: ref f1, node: ref f2, term: ref f3, what: ref f4, } => { let _: *const usize = f0; let _: *const u64 = f1; let _: *const raft_core::NodeId = f2; let _: *const raft_core::Term = f3; let _: *const trace::RecordKind = f4; } } } };
const _: () = { fn needs<'any>() where trace::Record: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &trace::RecordKind) { match *it { 
    trace::RecordKind::Start { commit: ref f0, last: ref f1, vote: ref f2, entries: ref f3, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; let _: *const raft_core::NodeId = f2; let _: *const std::vec::Vec<cluster::view::EntryView> = f3; }
    trace::RecordKind::Crash => {}
    trace::RecordKind::Term => {}
    trace::RecordKind::Role { role: ref f0, } => { let _: *const raft_core::StateType = f0; }
    trace::RecordKind::Vote { candidate: ref f0, } => { let _: *const raft_core::NodeId = f0; }
    trace::RecordKind::Append { entries: ref f0, } => { let _: *const std::vec::Vec<cluster::view::EntryView> = f0; }
    trace::RecordKind::Truncate { first: ref f0, last: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; }
    trace::RecordKind::Commit { index: ref f0, } => { let _: *const raft_core::Index = f0; }
    trace::RecordKind::Apply { index: ref f0, data: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const std::sync::Arc<str> = f1; }
    trace::RecordKind::Send { message: ref f0, } => { let _: *const cluster::view::MessageView = f0; }
    trace::RecordKind::Receive { message: ref f0, } => { let _: *const cluster::view::MessageView = f0; }
    trace::RecordKind::Lose { message: ref f0, reason: ref f1, } => { let _: *const cluster::view::MessageView = f0; let _: *const cluster::event::LossReason = f1; }
    trace::RecordKind::Duplicate { message: ref f0, of: ref f1, } => { let _: *const cluster::view::MessageView = f0; let _: *const cluster::input::MessageId = f1; }
    trace::RecordKind::Snapshot { index: ref f0, log_term: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Term = f1; }
    trace::RecordKind::Restore { index: ref f0, log_term: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Term = f1; }
    trace::RecordKind::Install { index: ref f0, log_term: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Term = f1; }
    trace::RecordKind::Compact { first: ref f0, last: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::Index = f1; }
    trace::RecordKind::Config { index: ref f0, config: ref f1, } => { let _: *const raft_core::Index = f0; let _: *const raft_core::ConfState = f1; }
    trace::RecordKind::Violated { invariant: ref f0, evidence: ref f1, } => { let _: *const &'static str = f0; let _: *const std::string::String = f1; } } } };
const _: () = { fn needs<'any>() where trace::RecordKind: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this trace::RecordKind) -> std::option::Option<&'this cluster::view::MessageView> { <trace::RecordKind>::message(a0) } };
const _: () = { fn f(it: *mut trace::Source) -> *mut trace::ParsedTrace { it } };
const _: () = { fn f(it: &trace::Trace) { match *it { trace::Trace { nodes: ref f0, records: ref f1, } => { let _: *const std::vec::Vec<trace::NodeAtStart> = f0; let _: *const std::vec::Vec<trace::Record> = f1; } } } };
const _: () = { fn needs<'any>() where trace::Trace: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this trace::Trace) -> std::vec::Vec<raft_core::NodeId> { <trace::Trace>::ids(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::Trace) -> std::vec::Vec<raft_core::NodeId> { <trace::Trace>::node_ids(a0) } };
const _: () = { fn f(a0: trace::Trace) -> trace::Trace { <trace::Trace>::without_heartbeats(a0) } };
const _: () = { fn f(it: *mut trace::TraceEntry) -> *mut cluster::view::EntryView { it } };
const _: () = { fn f(it: *mut trace::TraceMessage) -> *mut cluster::view::MessageView { it } };
const _: u32 = trace::VERSION;
use trace::What as _;
const _: () = { fn f(a0: &str) -> bool { trace::is_trace(a0) } };
const _: () = { fn f(a0: &trace::Trace) -> std::string::String { trace::jsonl(a0) } };
const _: () = { fn f(a0: &str) -> std::result::Result<trace::ParsedTrace, std::vec::Vec<datadriven::ScriptError>> { trace::read(a0) } };
use trace::recording as _;
const _: [&str; 10] = trace::recording::CHECKED;
const _: [&str; 11] = trace::recording::CHECKED_INVARIANTS;
const _: () = { fn f(it: &trace::recording::Finding) { match *it { trace::recording::Finding { line: ref f0, position: ref f1, violation: ref f2, .. } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const cluster::event::Violation = f2; } } } };
const _: () = { fn needs<'any>() where trace::recording::Finding: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f(it: &trace::recording::Liveness) { match *it { 
    trace::recording::Liveness::NothingCommitted => {}
    trace::recording::Liveness::Stalled { first_line: ref f0, last_line: ref f1, ms: ref f2, } => { let _: *const usize = f0; let _: *const usize = f1; let _: *const u64 = f2; }
    trace::recording::Liveness::Live => {}
    _ => {} } } };
const _: () = { fn needs<'any>() where trace::recording::Liveness: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: [&str; 2] = trace::recording::MAJORITY_INVARIANTS;
const _: () = { fn f(it: &trace::recording::Recording) { match *it { trace::recording::Recording { .. } => { } } } };
const _: () = { fn needs<'any>() where trace::recording::Recording: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: () = { fn f<'this>(a0: &'this mut trace::recording::Recording, a1: &cluster::input::Input) -> std::vec::Vec<cluster::event::Event> { <trace::recording::Recording>::apply(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> usize { <trace::recording::Recording>::backlog(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording, a1: raft_core::NodeId, a2: std::ops::RangeInclusive<raft_core::Index>) -> std::vec::Vec<cluster::view::EntryView> { <trace::recording::Recording>::cells(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording, a1: &cluster::input::Input) -> std::result::Result<(), cluster::input::InputError> { <trace::recording::Recording>::check(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> &'this [&'static str] { <trace::recording::Recording>::checked_invariants(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording, a1: raft_core::NodeId) -> std::option::Option<raft_core::ConfState> { <trace::recording::Recording>::conf_state(a0, a1) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording, a1: raft_core::NodeId, a2: std::ops::RangeInclusive<raft_core::Index>) -> std::vec::Vec<cluster::view::EntryView> { <trace::recording::Recording>::entries(a0, a1, a2) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> &'this [trace::recording::Finding] { <trace::recording::Recording>::findings(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> bool { <trace::recording::Recording>::has_likely_typos(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> bool { <trace::recording::Recording>::is_doubtful(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> bool { <trace::recording::Recording>::is_timed(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> std::vec::Vec<(usize, std::sync::Arc<str>,)> { <trace::recording::Recording>::last_step(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> trace::recording::Liveness { <trace::recording::Recording>::liveness(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> std::vec::Vec<cluster::view::MessageView> { <trace::recording::Recording>::messages(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> std::vec::Vec<cluster::view::NodeView> { <trace::recording::Recording>::node_summaries(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> std::vec::Vec<cluster::view::NodeView> { <trace::recording::Recording>::nodes(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> u64 { <trace::recording::Recording>::now_ms(a0) } };
const _: () = { fn f(a0: &str) -> std::result::Result<trace::recording::Recording, std::vec::Vec<datadriven::ScriptError>> { <trace::recording::Recording>::open(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> std::option::Option<u64> { <trace::recording::Recording>::peek(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> &'this [datadriven::ScriptError] { <trace::recording::Recording>::remarks(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> std::option::Option<trace::recording::RunBoundary> { <trace::recording::Recording>::run_boundary(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> usize { <trace::recording::Recording>::steps(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> &'this [cluster::event::Violation] { <trace::recording::Recording>::violations(a0) } };
const _: () = { fn f<'this>(a0: &'this trace::recording::Recording) -> &'this [datadriven::ScriptError] { <trace::recording::Recording>::warnings(a0) } };
const _: () = { fn f(it: &trace::recording::RunBoundary) { match *it { trace::recording::RunBoundary { run: ref f0, reset_events: ref f1, .. } => { let _: *const usize = f0; let _: *const usize = f1; } } } };
const _: () = { fn needs<'any>() where trace::recording::RunBoundary: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::panic::RefUnwindSafe + std::panic::UnwindSafe {} fn f<'any>() { needs() } };
const _: u64 = trace::recording::STEP_MS;
const _: () = { fn f(a0: &trace::Trace) -> std::string::String { trace::shiviz(a0) } };
}
