//! Integration tests for every kind of script.
#[path = "../../tests/allocations.rs"]
mod allocations;
#[path = "../../rafttest/tests/corpus.rs"]
mod corpus;
mod figure_7;
mod growth;
mod hostile_scripts;
mod proofs;
#[path = "../../tests/recorded_errors.rs"]
mod recorded_errors;
mod scenarios;
mod scripts_fuzz;
mod suites;
