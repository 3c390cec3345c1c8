//! Reads the logs of etcd's members and reports who led when, when there was no leader, and why.
//!
//! [`Reader`] takes files in chunks, in any format in which etcd's lines are collected, and returns a [`Story`] at any time.
//! [`Story::say`] explains a finding in words. Nothing here opens a file, reads a clock or uses the network.
#![forbid(unsafe_code)]

mod collector;
mod compat;
mod envelope;
mod event;
mod explanation;
mod finding;
mod json;
mod majority;
mod message;
mod prune;
mod reader;
mod scenario;
mod story;
mod summary;
mod text;
mod time;
mod unpack;
mod words;

pub use etcd_text::Language;
pub use event::{Answer, ConnectionError, Event, EventKind, Failure, LogEnd, Place, Role};
pub use explanation::{Explanation, duration};
pub use finding::{Certainty, Finding, Kind, Value};
pub use reader::{Progress, Reader};
pub use story::{Gap, Lead, Member, Silence, Span, Story, Vote};
pub use time::Time;
pub use unpack::{Unreadable, unpack};
