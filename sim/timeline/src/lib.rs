//! Time travel through a run. A [`Timeline`] can be stepped in both directions, searched, forked
//! and compared. [`Lab`](lab::Lab) is the common interface of everything that can be run: a
//! cluster, an etcd test script or a trace.
//!
//! Other crates define how these three handle an input and how scripts are parsed.
#![forbid(unsafe_code)]

pub mod diff;
pub mod lab;

mod branch;
mod checkpoints;
mod chronicle;
mod find;
mod inputs;
mod mark;
mod marks;
mod record;
mod requests;
mod timeline;

pub use branch::Branch;
pub use chronicle::{Chronicle, Fate, Flight, Flights, Span};
pub use find::{Direction, Kind};
pub use inputs::Inputs;
pub use mark::{Kinds, StepMark, Stop};
pub use marks::Marks;
pub use requests::{RequestFate, RequestSpan};
pub use timeline::{ACTION_LIMIT, INPUT_LIMIT, SEARCH_LIMIT, Timeline};
