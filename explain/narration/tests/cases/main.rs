//! Tests of the narration of particular situations.

mod brevity;
mod decisions;
mod etcd_scripts;
mod faults;
mod growth;
mod limits;
mod misleading;
mod outcomes;
mod precision;
mod protocol;
mod reasons;
mod reports;
mod requests;
mod waiting;
mod wording;
