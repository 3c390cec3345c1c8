//! Tests the analysis of etcd logs through its public API.
mod advice;
mod archives;
mod certainty;
mod compat;
mod corrupt_input;
mod envelopes;
mod excerpts;
mod external_cases;
mod formats;
mod incomplete_logs;
mod interventions;
mod live;
mod misleading_lines;
mod partial_logs;
mod recordings;
mod recoveries;
mod support;
