//! The source of the example service, `cargo run -p raft-core --example counter`. It is not part of
//! the library.
//!
//! - [`server`]: one member and its `Ready` loop. Start here.
//! - [`disk`]: the member's log file.
//! - [`writer`]: synchronous writes, and asynchronous writes on an append thread.
//! - [`main`]: the scenario that the cluster runs through, and clients that retry.

macro_rules! source {
    ($name:ident, $file:literal) => {
        #[doc = concat!("```rust\n", include_str!(concat!("../examples/counter/", $file)), "\n```")]
        pub mod $name {}
    };
}

source!(server, "server.rs");
source!(disk, "disk.rs");
source!(writer, "writer.rs");
source!(main, "main.rs");
