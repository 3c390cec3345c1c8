//! The `cargo test` commands of `cargo xtask test`.
//!
//! Each selection of packages has its own features, and would compile the simulator again. All
//! commands therefore select the whole workspace.

use std::{env, path::PathBuf, process::Command, thread};

use crate::{browser::Browser, page::target_dir, process::cargo};

/// The environment variable that sizes the sweeps, in percent.
const SWEEP: &str = "RAFTGLASS_SWEEP";

/// The value of [`SWEEP`] for sweeps of their full size.
const FULL: &str = "100";

/// The environment variables that make the sweeps and the property tests start at another seed.
const SEEDS: [&str; 2] = ["RAFTGLASS_SEED", "PROPTEST_RNG_SEED"];

/// Limits the memory of the tests that each start a browser or an etcd cluster.
const MAX_WAITING_TESTS: usize = 24;

/// Which cases the sweeps try.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Sweeps {
    /// Whether they have their full size. Otherwise they are a sample, as in a plain `cargo test`.
    pub(crate) is_full: bool,
    pub(crate) first_seed: Option<u64>,
}

impl Sweeps {
    /// Returns the command that tests every package but `e2e`, whose dependencies enable a feature
    /// of `serde_json` that changes the order of keys.
    pub(crate) fn native_tests(self) -> Command {
        let mut command = self.cargo_test();
        command.arg("--exclude=e2e").args(self.is_full.then_some("--profile=sweep"));
        command
    }

    /// Returns the directory of the binaries that [`native_tests`](Self::native_tests) builds.
    pub(crate) fn binaries_dir(self) -> PathBuf {
        target_dir().join(if self.is_full { "sweep" } else { "debug" })
    }

    /// Returns the command that opens every sample of the releases, whatever the size of sweeps.
    pub(crate) fn released_tests(self) -> Command {
        let mut command = self.native_tests();
        command.args(["--tests", "released"]).env(SWEEP, FULL);
        command
    }

    /// Returns the command for the tests that a plain `cargo test` ignores. Further arguments go to
    /// the test binaries.
    pub(crate) fn ignored_tests(self) -> Command {
        let mut command = self.native_tests();
        command.args(["--tests", "--", "--ignored", &threads_for_waiting_tests()]);
        command
    }

    /// Returns the command for the test target `target` of `e2e`. Further arguments go to its
    /// binary. With full sweeps, it also runs the ignored tests.
    pub(crate) fn browser_tests(self, browser: &Browser, target: &str) -> Command {
        let mut command = self.cargo_test();
        command
            .args(["--features=e2e/browser", "--test", target, "--", &threads_for_waiting_tests()])
            .args(self.is_full.then_some("--include-ignored"));
        browser.set_env(&mut command);
        command
    }

    /// Returns `cargo test` with these sweeps. A size that the user has set stays.
    fn cargo_test(self) -> Command {
        let mut command = cargo();
        command.args(["test", "--no-fail-fast", "--workspace"]);
        if self.is_full {
            command.env(SWEEP, env::var_os(SWEEP).unwrap_or_else(|| FULL.into()));
        }
        if let Some(seed) = self.first_seed {
            command.envs(SEEDS.map(|name| (name, seed.to_string())));
        }
        command
    }
}

/// Returns the option that keeps every core busy with tests that often wait for another process.
fn threads_for_waiting_tests() -> String {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let threads = cores + cores.div_ceil(2);
    format!("--test-threads={}", threads.min(MAX_WAITING_TESTS))
}
