//! Time travel through a run. A [`Timeline`] can be stepped in both directions, searched, forked
//! and compared. [`Lab`](lab::Lab) is the common interface of everything that can be run: a
//! cluster, an etcd test script or a trace.
//!
//! Other crates define how these three handle an input and how scripts are parsed.
#![forbid(unsafe_code)]

pub mod diff;
pub mod journal;
pub mod lab;

mod branch;
mod calls;
mod changes;
mod checkpoints;
mod chronicle;
mod event_kinds;
mod find;
mod inputs;
mod key_steps;
mod requests;
mod step_summaries;
mod step_summary;
mod timeline;
mod trace_export;

pub use branch::Branch;
pub use changes::Variable;
pub use chronicle::Loss;
pub use chronicle::{Chronicle, Flight, Flights, MessageOutcome, Span};
pub use event_kinds::EventKinds;
pub use find::{Direction, EventFilter};
pub use inputs::Inputs;
pub use key_steps::is_key_step;
pub use requests::{RequestResult, RequestSpan};
pub use step_summaries::StepSummaries;
pub use step_summary::{StepSummary, Stop, is_idle_step};
pub use timeline::{ACTION_LIMIT, INPUT_LIMIT, SEARCH_LIMIT, Timeline};
