//! Tests the built web app in other browsers and in sites made by generators.
//! `cargo xtask test --all` runs these tests.

mod browsers;
mod generators;
mod package;

use std::io::Write;

/// Reports a skipped test. Writes to stderr directly, because the harness captures the output of
/// passing tests.
fn report_skipped(reason: &str) {
    let _ = writeln!(std::io::stderr(), "skipped: {reason}");
}
