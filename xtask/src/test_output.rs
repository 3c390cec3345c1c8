//! Runs `cargo test`, and finds the failed tests and the times in its output.

use std::{
    env,
    io::{self, BufRead, BufReader, IsTerminal, Read, Write},
    iter,
    process::{Command, Stdio},
    sync::mpsc::{self, Receiver},
    thread,
    time::Duration,
};

use anyhow::{Context, Result, bail};

use crate::{process::command_line, report::Report};

/// How long to wait for more output after cargo has exited. A process that a test left behind can
/// keep the pipes open forever.
const LAST_OUTPUT: Duration = Duration::from_secs(5);

/// The number of failed tests that an error names.
const MAX_NAMES: usize = 20;

/// Runs tests and shows their output. Records the time of each binary in `report`, and returns an
/// error that names the tests that fail.
pub(crate) fn run_tests(command: &mut Command, report: &mut Report) -> Result<()> {
    if io::stdout().is_terminal() && env::var_os("NO_COLOR").is_none() {
        command.env("CARGO_TERM_COLOR", "always");
    }
    let line = command_line(command);
    // One pipe keeps a binary's name, which is on stderr, before its result, which is on stdout.
    let (reader, writer) = io::pipe()?;
    let child = command.stdout(writer.try_clone()?).stderr(writer).spawn();
    // The command would otherwise keep the pipe open.
    command.stdout(Stdio::null()).stderr(Stdio::null());
    let mut child = child.with_context(|| format!("cannot start {line}"))?;
    let lines = forward(reader);
    let status = child.wait()?;
    let mut failed = read_output(iter::from_fn(|| lines.recv_timeout(LAST_OUTPUT).ok()), report);
    if failed.len() > MAX_NAMES {
        let more = failed.split_off(MAX_NAMES).len();
        failed.push(format!("and {more} more"));
    }
    if !status.success() {
        let names = String::from_iter(failed.iter().map(|name| format!("\n  {name}")));
        bail!("this command failed with {status}:\n  {line}{names}");
    }
    Ok(())
}

/// Copies `from` to stdout in a new thread, and returns its lines.
fn forward(from: impl Read + Send + 'static) -> Receiver<String> {
    let (sender, lines) = mpsc::channel();
    thread::spawn(move || {
        for line in BufReader::new(from).split(b'\n').map_while(Result::ok) {
            let line = String::from_utf8_lossy(&line).trim_end().to_owned();
            // Keep reading after an error, because a full pipe would block the tests.
            let _ = writeln!(io::stdout(), "{line}");
            let _ = sender.send(line);
        }
    });
    lines
}

/// Records the times in `report`, and returns the failed tests.
fn read_output(lines: impl Iterator<Item = String>, report: &mut Report) -> Vec<String> {
    let (mut binary, mut failed) = (None, Vec::new());
    for line in lines {
        if let Some(test) = line.strip_suffix(" ... FAILED") {
            failed.push(test.to_owned());
        } else if let Some(name) = started_binary(&line) {
            binary = Some(name);
        } else if let Some((passed, duration)) = binary_result(&line)
            && let Some(name) = binary.take()
        {
            report.record_binary(&format!("{name}, {passed}"), duration);
        }
    }
    failed
}

/// Returns `truth` for `Running tests/truth/main.rs (target/debug/deps/truth-23d996c1)`.
fn started_binary(line: &str) -> Option<String> {
    let (_, paths) = line.split_once("Running")?;
    let file = paths.strip_suffix(')')?.rsplit(['/', '\\']).next()?;
    let (name, _hash) = file.rsplit_once('-')?;
    Some(name.to_owned())
}

/// Returns `14 passed` and the time for `test result: ok. 14 passed; …; finished in 6.71s`.
fn binary_result(line: &str) -> Option<(&str, Duration)> {
    let (_verdict, figures) = line.strip_prefix("test result: ")?.split_once(". ")?;
    let (passed, _) = figures.split_once(';')?;
    let (_, seconds) = figures.strip_suffix('s')?.split_once("finished in ")?;
    Some((passed, Duration::try_from_secs_f64(seconds.parse().ok()?).ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_summary_lists_the_slowest_binary_first() {
        let output = [
            "     Running unittests src/lib.rs (target/debug/deps/story-0a1b)",
            "test result: ok. 11 passed; 0 failed; finished in 0.52s",
            "     Running tests/main.rs (target/debug/deps/crashes-2c3d)",
            "\x1b[1m     Running\x1b[0m tests\\main.rs (target\\debug\\deps\\truth-4e5f.exe)",
            "test result: FAILED. 13 passed; 1 failed; finished in 67.10s",
            "   Doc-tests raft_core",
            "test result: ok. 3 passed; 0 failed; finished in 2.00s",
        ];
        let mut report = Report::default();
        read_output(output.into_iter().map(str::to_owned), &mut report);
        let summary = report.summary();
        let rows = Vec::from_iter(summary.lines().skip(2).map(str::trim));
        assert_eq!(rows, ["67.1 s  truth, 13 passed", "0.5 s  story, 11 passed"]);
    }

    #[test]
    fn only_the_failed_tests_are_named() {
        let output = ["test a ... ok", "test b ... FAILED", "test c ... ignored"];
        let failed = read_output(output.into_iter().map(str::to_owned), &mut Report::default());
        assert_eq!(failed, ["test b"]);
    }
}
