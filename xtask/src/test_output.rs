//! Runs `cargo test`, and finds the failed tests, the skipped tests and the times in its output.
//!
//! Rust's test harness cannot skip a test at run time. A compatibility test of `--all` that lacks
//! an optional tool therefore writes a line that starts with [`SKIPPED`] to stderr, and passes.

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

/// The start of the line with which a test reports that it skipped itself.
pub(crate) const SKIPPED: &str = "skipped: ";

/// How long to wait for more output after cargo has exited. A process that a test left behind can
/// keep the pipes open forever.
const LAST_OUTPUT: Duration = Duration::from_secs(5);

/// The number of failed tests that an error names.
const MAX_NAMES: usize = 20;

/// Runs tests and shows their output. Records those that skip themselves and the time of each
/// binary in `report`, and returns an error that names the tests that fail.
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

/// Records the skipped tests and the times in `report`, and returns the failed tests.
fn read_output(lines: impl Iterator<Item = String>, report: &mut Report) -> Vec<String> {
    let (mut binary, mut failed) = (None, Vec::new());
    for line in lines {
        // A test can write this while the harness is in the middle of a line.
        if let Some((_, what)) = line.split_once(SKIPPED) {
            report.record_skipped(what);
        } else if let Some(test) = line.strip_suffix(" ... FAILED") {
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

#[cfg(all(test, unix))]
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

    /// The test runs itself again with captured output. Otherwise the script's lines would end up
    /// in the summary of the real test run.
    #[test]
    fn skipped_and_failed_tests_reach_the_summary() -> Result<()> {
        const INNER: &str = "RAFTGLASS_INNER_TEST";
        if env::var_os(INNER).is_none() {
            let mut inner = Command::new(env::current_exe()?);
            inner.args(["skipped_and_failed_tests_reach_the_summary", "--nocapture"]);
            let output = inner.env(INNER, "1").output()?;
            assert!(output.status.success(), "{output:?}");
            assert!(String::from_utf8(output.stdout)?.contains("1 passed"));
            return Ok(());
        }
        let script = "echo 'test a ... ok'; echo 'test b ... FAILED'; \
                      for i in 1 2; do echo 'skipped: c: install d' >&2; done; exit 101";
        let mut report = Report::default();
        let result = run_tests(Command::new("sh").args(["-c", script]), &mut report);
        let error = result.expect_err("a test failed").to_string();
        assert!(error.ends_with("exit 101\n  test b"), "{error}");
        let summary = report.summary();
        assert_eq!(summary.matches("skipped: c: install d\n").count(), 1);
        Ok(())
    }
}
