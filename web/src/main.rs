//! The WebAssembly module that browsers load, which contains the library's JavaScript exports.
//!
//! It is a separate binary so that Cargo can start compiling the library while it is still
//! compiling the simulator.
#![forbid(unsafe_code)]

use raftglass_web as _;

fn main() {}
