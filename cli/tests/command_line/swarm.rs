//! `raftglass swarm`.
use crate::support::{Printed, TestDir, assert_like, exits};
use std::path::Path;

fn count_files(dir: &Path) -> usize {
    dir.read_dir().expect("the directory exists").count()
}

#[test]
fn seeds_without_violations_are_counted() {
    let Printed { out, err } = exits(0, "swarm --seeds 0..3 --jobs 2");
    assert_like(&out, "3 seeds, … events, 0 violations\n");
    assert_like(&err, "running seeds 0..3, 2 at a time\n…");
    // The result does not depend on the number of threads.
    assert_eq!(exits(0, "swarm --seeds 0..3 --jobs 1").out, out);
}

#[test]
fn a_failure_is_shrunk_written_and_replayed() {
    let dir = TestDir::new("swarm-failure");
    let swarm = "swarm --seeds 0..50 --rule-off quorum-size --jobs 1 --out made/here";
    let Printed { out, err } = dir.exits(1, swarm);
    let report = "seed 0: committed-is-durable is violated: …\
                  seed-0.raft; replayed: committed-is-durable is violated again\n\
                  1 seeds, … events, 1 violations\n";
    assert_like(&out, report);
    assert_like(&err, "…stopped early; continue with --seeds 1..50\n");
    let written = dir.read("made/here/seed-0.raft");
    assert_like(&written, "# Seed 0: committed-is-durable is violated: …");
    assert_like(&written, "…expect violated(committed-is-durable)\n");
    dir.exits(0, "check made/here/seed-0.raft");
    assert_eq!(count_files(&dir.0.join("made/here")), 1);
}

#[test]
fn a_swarm_ends_at_its_time_limit() {
    let end = u64::MAX;
    let Printed { out, err } = exits(0, &format!("swarm --seeds 5..{end} --minutes 0.001"));
    assert_like(&out, "… events, 0 violations\n");
    assert_like(&err, &format!("…stopped early; continue with --seeds …..{end}\n"));
}

#[test]
fn invalid_options_are_usage_errors() {
    let dir = TestDir::new("swarm-misuse");
    dir.write("file", "");
    for (options, expected) in [
        ("0..1 --out file", "expected a directory, found a file\n"),
        ("5..5", "expected a range such as 0..1000, with the smaller number first"),
        ("0..1 --minutes -1", "unexpected argument '-1'"),
        ("0..1 --minutes soon", "expected a number of minutes from 0 to 525600"),
        ("0..1 --jobs 0", "invalid value '0' for '--jobs <N>'"),
        ("0..1 --rule-off gravity", "invalid value 'gravity'"),
    ] {
        let err = dir.exits(2, &format!("swarm --seeds {options}")).err;
        assert!(err.contains(expected), "{err}");
    }
}

#[cfg(unix)]
mod interrupts {
    use super::count_files;
    use crate::support::{assert_like, command, empty_dir, path_str};
    use std::io::{self, BufRead, BufReader};
    use std::process::{Child, Command, Stdio};

    /// A running swarm. Dropping it kills the process, so that a failed test leaves none behind.
    struct Swarm(Child);

    impl Drop for Swarm {
        fn drop(&mut self) {
            let _ = self.0.kill();
            let _ = self.0.wait();
        }
    }

    /// Starts a long swarm and waits until its interrupt handler is installed. Returns the
    /// process and the remaining lines of its stderr.
    fn start_swarm(args: &[&str]) -> (Swarm, impl Iterator<Item = String> + use<>) {
        let child = command(&["swarm", "--jobs", "2", "--seeds", "0..1000000000"])
            // The limit ends the swarm even if the test process is killed.
            .args(["--minutes", "5"])
            .args(args)
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("the binary runs");
        let mut swarm = Swarm(child);
        let stderr = BufReader::new(swarm.0.stderr.take().expect("it is piped"));
        let mut lines = stderr.lines().map_while(Result::ok);
        assert_like(&lines.next().expect("it prints a line"), "running seeds …");
        (swarm, lines)
    }

    fn interrupt(swarm: &Swarm) {
        // The shell's `kill` also exists on systems without procps.
        let kill = format!("kill -INT {}", swarm.0.id());
        let done = Command::new("sh").args(["-c", &kill]).status();
        assert!(done.expect("`kill` runs").success());
    }

    #[test]
    fn the_first_interrupt_ends_a_swarm_after_the_current_runs() {
        let (mut swarm, lines) = start_swarm(&[]);
        interrupt(&swarm);
        let out = io::read_to_string(swarm.0.stdout.take().expect("it is piped"));
        assert_eq!(swarm.0.wait().expect("the process exits").code(), Some(130));
        assert_like(&out.expect("it is text"), "… events, 0 violations\n");
        let rest: String = lines.collect();
        assert_like(&rest, "…interrupted: finishing the current runs…");
        assert_like(&rest, "…stopped early; continue with --seeds …");
    }

    #[test]
    fn failures_are_written_before_they_are_reported() {
        let out = empty_dir("swarm-interrupted");
        // Shrinking this violation takes a while.
        let (mut swarm, mut lines) =
            start_swarm(&["--rule-off", "log-matching-check", "--out", path_str(&out)]);
        assert!(lines.any(|line| line.contains("is violated")));
        let written = count_files(&out);
        assert!(written > 0, "it is written before it is reported");
        interrupt(&swarm);
        // Wait until the first interrupt was handled.
        lines.find(|line| line.starts_with("interrupted"));
        interrupt(&swarm);
        let code = swarm.0.wait().expect("the process exits").code();
        std::assert_matches!(code, Some(1 | 130));
        assert!(count_files(&out) >= written);
    }
}
