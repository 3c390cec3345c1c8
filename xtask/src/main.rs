//! `cargo xtask`: serves, builds and tests Raftglass.

#![forbid(unsafe_code)]

mod apt;
mod browser;
mod commands;
mod compressible;
mod dist;
mod etcd;
mod extras;
#[cfg(test)]
mod hosting;
mod js_lints;
mod licenses;
mod lints;
mod manual;
mod output_dir;
mod page;
mod process;
mod report;
mod scorm_files;
mod serve;
mod short_imports;
mod similar_order;
mod single_file;
mod suite;
#[cfg(all(test, unix))]
mod suite_tests;
mod test_commands;
mod test_output;
#[cfg(test)]
mod tidy;
mod trunk;
mod uniform_frames;
mod workspace;

use std::{env, process::ExitCode};

const HELP: &str = "\
cargo xtask serve [--port N]     serves the web app at http://127.0.0.1:8080 (or port N) and rebuilds it when a file changes
cargo xtask test                 runs the lints, the native tests and the browser tests, with a sample of each sweep
cargo xtask test PART            runs only one of these parts: lints, native or browser
cargo xtask test --all           also runs the full sweeps, and checks Firefox, WebKit, site generators, docs and packages
cargo xtask test --seed N        starts every sweep at the seed N
cargo xtask build [DIR]          builds the static site in dist/ or DIR, which must be empty or contain an earlier build
cargo xtask single-file [PATH]   builds the web app as one HTML file that needs no server, at dist/raftglass.html or PATH
cargo xtask licenses DIR         writes the licence files that must accompany a CLI binary for this system into DIR
cargo xtask conformance PATH...  runs etcd's test scripts (files or directories) and shows the first difference in each
cargo xtask shots [MOMENT...]    saves screenshots of named states of the web app, at four sizes, in target/shots
cargo xtask doc-images           regenerates the pictures in docs/images and the figure in examples (needs img2webp)
cargo xtask bench                measures instructions per proposal, seek times, growth with input size, frame times and latency
cargo xtask bench BASELINE       compares the web app's frame times, processor time per step and latency with those of the built site in the directory BASELINE
cargo xtask bench-raft-rs        downloads tikv's raft-rs and compares its instructions and time per entry with raft-core's
cargo xtask fuzz [SECONDS]       runs coverage-guided fuzzing of raft-core with arbitrary messages";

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
