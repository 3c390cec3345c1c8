//! Events, which report what happened in a step, in the order in which it happened.
//!
//! Events are plain data. `Display` prints one line per event, and the `narration` crate builds
//! the narration from them.
//!
//! The table of events in `docs/command-line.md` is generated from the comments on the variants in
//! the submodules.
mod client;
mod details;
mod lab;
mod log;
mod machine;
mod network;
mod node;

pub use client::ClientEvent;
pub use details::{
    AbortReason, BlockReason, LossReason, RetryReason, SettingEffect, StageWork, StateAtCrash,
    TruncateReason, UnknownReason, Violation,
};
pub use lab::LabEvent;
pub use log::LogEvent;
pub use machine::MachineEvent;
pub use network::NetworkEvent;
pub use node::NodeEvent;

use raft_core::texts;
use serde::Serialize;

texts! {
    /// Something that happened in a step.
    #[derive(Clone, Debug, PartialEq, Serialize)]
    #[serde(untagged)]
    pub enum Event {
        /// An action of a node's Raft instance, or a stage of its Ready loop.
        Node(event: NodeEvent) => "{event}";
        /// A change to a log, or to a leader's `Progress` for a follower.
        Log(event: LogEvent) => "{event}";
        /// Something that happened to a process, a disk or a machine.
        Machine(event: MachineEvent) => "{event}";
        /// Something that happened to a message or to a link.
        Network(event: NetworkEvent) => "{event}";
        /// Something that happened to a client request.
        Client(event: ClientEvent) => "{event}";
        /// A setting, a script command or an invariant violation.
        Lab(event: LabEvent) => "{event}";
    }
}

impl Event {
    /// Returns whether the event is the first of one delivered message, tick, host stage or report
    /// of the transport. A step can have several such calls, as when a node resumes.
    pub fn starts_call(&self) -> bool {
        matches!(
            self,
            Event::Network(NetworkEvent::Delivered { .. })
                | Event::Node(
                    NodeEvent::Ticked { .. }
                        | NodeEvent::StageDone { .. }
                        | NodeEvent::UnreachableReported { .. }
                        | NodeEvent::SnapshotReported { .. }
                )
        )
    }
}
