//! Counts instructions with valgrind. Unlike times, the counts do not depend on the machine's load.

use std::process::Command;

/// Returns the instructions that one round of `task` takes. This program is run under valgrind with
/// `task` and a number of rounds as its arguments, and must pass them to [`requested_task`].
///
/// The result is the difference between a run of `short` rounds and one of `long` rounds, which
/// excludes startup and shutdown.
pub fn per_round(task: &str, short: u64, long: u64) -> u64 {
    (count(task, long) - count(task, short)) / (long - short)
}

/// Returns the task and the number of rounds in this program's arguments, or `None` if it has none.
pub fn requested_task() -> Option<(String, u64)> {
    let mut arguments = std::env::args().skip(1);
    let task = arguments.next()?;
    let rounds = arguments.next().and_then(|rounds| rounds.parse().ok());
    Some((task, rounds.expect("a number of rounds follows the task")))
}

fn count(task: &str, rounds: u64) -> u64 {
    let output = Command::new("valgrind")
        .args(["--tool=callgrind", "--callgrind-out-file=/dev/null"])
        .arg(std::env::current_exe().expect("the program has a path"))
        .args([task, &rounds.to_string()])
        .output()
        .expect("valgrind is installed");
    let report = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{task} failed: {report}");
    let mut lines = report.lines();
    let count = lines.find_map(|line| line.split_once("Collected : "));
    let (_, count) = count.unwrap_or_else(|| panic!("valgrind counted nothing: {report}"));
    count.parse().expect("valgrind gives a number")
}
