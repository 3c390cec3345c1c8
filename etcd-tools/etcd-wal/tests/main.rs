//! Tests the comparison of data directories through its public API.
mod advice;
mod archives;
mod builder;
mod histories;
mod incomplete_copies;
mod recordings;
mod recoveries;
mod shared_cases;
