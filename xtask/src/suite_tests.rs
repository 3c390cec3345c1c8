//! Runs `cargo xtask test` against a fake cargo, with no other program on PATH.

use std::{
    env, fs,
    os::unix::fs::PermissionsExt,
    process::{self, Command},
};

use anyhow::Result;

use crate::suite::Suite;

/// The variable that tells the test that it runs in the fake environment.
const INNER: &str = "RAFTGLASS_INNER_TEST";

/// A cargo that prints its arguments and the settings of the sweeps. Its subcommand `$FAILS` fails.
const FAKE_CARGO: &str = r#"#!/bin/sh
echo "cargo $* sweep=$RAFTGLASS_SWEEP seeds=$RAFTGLASS_SEED,$PROPTEST_RNG_SEED"
[ "$1" != "$FAILS" ]
"#;

#[test]
fn without_a_browser_every_other_step_runs_even_after_a_failure() -> Result<()> {
    if let Ok(scope) = env::var(INNER) {
        let is_release = scope == "release";
        return Suite { part: None, is_release, seed: is_release.then_some(77) }.run();
    }
    let dir = env::temp_dir().join(format!("raftglass-suite-{}", process::id()));
    let bin = dir.join("checkout/bin");
    fs::create_dir_all(&bin)?;
    for name in ["cargo", "cargo-fmt", "cargo-clippy"] {
        fs::write(bin.join(name), FAKE_CARGO)?;
        fs::set_permissions(bin.join(name), fs::Permissions::from_mode(0o755))?;
    }
    for (scope, ci, fails, passes, expected) in [
        ("change", "", "nothing", true, "skipped: browser tests: install Chromium"),
        ("change", "", "fmt", false, "FAILED: format: "),
        ("change", "", "test", false, "FAILED: native tests: "),
        ("change", "", "nothing", true, "skipped: etcd's scripts: "),
        ("change", "true", "nothing", false, "FAILED: browser tests: "),
        ("change", "true", "nothing", false, "FAILED: etcd's scripts: "),
        ("change", "true", "nothing", false, "FAILED: tests with etcd: "),
        ("release", "", "nothing", false, "FAILED: browser tests: "),
        ("release", "", "nothing", false, "run `cargo xtask test --all --seed 77`"),
    ] {
        let output = Command::new(env::current_exe()?)
            .args(["without_a_browser_every_other_step", "--nocapture"])
            .env_clear()
            .envs([(INNER, scope), ("CI", ci), ("FAILS", fails)])
            .envs([("PATH", &bin), ("CARGO_MANIFEST_DIR", &bin)])
            .output()?;
        let text = String::from_utf8(output.stdout)?;
        let (_, summary) = text.split_once("== summary\n").expect(&text);
        assert_eq!(output.status.success(), passes, "{summary}");
        assert!(summary.contains(expected), "{summary}");
        for step in ["format", "lints", "native tests", "ignored tests"] {
            assert!(summary.contains(&format!("  {step} ")), "{summary}");
        }
        let native = text.lines().find(|line| line.starts_with("cargo test ")).expect(&text);
        let sweeps = if scope == "release" { "sweep=100 seeds=77,77" } else { "sweep= seeds=," };
        assert!(native.ends_with(sweeps), "{native}");
    }
    Ok(fs::remove_dir_all(dir)?)
}
