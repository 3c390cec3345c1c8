//! Reads the logs of etcd members and reports who was the leader when, when there was no leader,
//! and why.
//!
//! A [`Reader`] accepts files in chunks, in any common log format, and can return an [`Analysis`]
//! at any time. [`Analysis::explain`] turns a finding into text. This crate never opens a file,
//! reads a clock or uses the network.
#![forbid(unsafe_code)]

mod analysis;
mod anomaly;
mod caveat;
mod collector;
mod envelope;
mod event;
mod excerpt;
mod finding;
mod json;
mod message;
mod placeholder;
mod prune;
mod reader;
mod scenario;
mod text;
mod time;
mod unpack;

pub use analysis::{Analysis, ClusterFiles, Leadership, Member, Silence, Span, Vote};
pub use bilingual::Language;
pub use event::{
    ConnectionError, Event, EventKind, Failure, LineLocation, LogEnd, Role, VoteOutcome,
};
pub use excerpt::Note;
pub use finding::{Certainty, Finding, FindingKind, Gap, Value};
pub use reader::{ReadProgress, Reader};
pub use text::{Downtime, Explanation, duration};
pub use time::Time;
pub use unpack::{Unreadable, unpack};
