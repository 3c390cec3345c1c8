//! `cargo xtask`: serves, builds and tests Raftglass.

#![forbid(unsafe_code)]

mod browser;
mod commands;
mod dist;
mod extras;
mod function_order;
#[cfg(test)]
mod hosting;
mod js_lints;
mod licenses;
mod lints;
mod output_dir;
mod page;
mod process;
mod released_sources;
mod report;
mod serve;
mod single_file;
mod suite;
#[cfg(all(test, unix))]
mod suite_tests;
mod test_output;
#[cfg(test)]
mod tidy;
mod traced_sources;
mod trunk;

use std::{env, process::ExitCode};

const HELP: &str = "\
cargo xtask serve [--port N]     the page at http://127.0.0.1:8080 (or port N), built again when a file changes
cargo xtask test                 format, lints, native tests, scripts, and the browser tests in Chromium
cargo xtask test --all           also Firefox and WebKit, site generators, documentation, packages, released sources, weight
cargo xtask build [FOLDER]       the page as static files in dist/ or FOLDER, which must be empty or an earlier build
cargo xtask single-file [PATH]   the page as one file that opens from a disk: dist/raftglass.html, or PATH
cargo xtask licenses DIR         writes the licence files that must accompany a CLI binary for this system into DIR
cargo xtask conformance PATH...  runs etcd's test scripts (files or folders) and shows the first difference of each
cargo xtask shots [MOMENT...]    pictures of the page at its named moments, at four sizes, in target/shots
cargo xtask bench                instructions per proposal, seeks, growth with the input, and frames of the page
cargo xtask bench BASELINE       frames of the page, side by side with those of the built site in the directory BASELINE
cargo xtask bench-raft-rs        instructions and time per entry of raft-core and of tikv's raft-rs, which it downloads
cargo xtask fuzz [SECONDS]       steps arbitrary messages through raft-core, guided by coverage";

fn main() -> ExitCode {
    let args = pico_args::Arguments::from_env();
    if env::args().len() == 1 {
        eprintln!("{HELP}");
        return ExitCode::from(2);
    }
    commands::run(args).unwrap_or_else(|error| {
        eprintln!("\nxtask: {error:#}");
        ExitCode::FAILURE
    })
}
