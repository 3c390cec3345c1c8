//! Tests the puzzle solver through its public API.
mod answers;
mod exercises;
mod exhaustive;
mod layouts;
mod proofs;
mod text;
