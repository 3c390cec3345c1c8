//! Runs `cargo xtask test` against a fake cargo, with no other program on PATH.

use std::{
    env, fs,
    os::unix::fs::PermissionsExt,
    process::{self, Command},
};

use anyhow::Result;

use crate::suite::{self, CargoTest, Scope};

/// The variable that tells the test that it runs in the fake environment.
const INNER: &str = "RAFTGLASS_INNER_TEST";

/// A cargo whose subcommand `$FAILS` fails, and whose tests report one skipped test.
const FAKE_CARGO: &str = r#"#!/bin/sh
if [ "$1" = test ]; then echo 'skipped: a test: install a tool' >&2; fi
[ "$1" != "$FAILS" ]
"#;

#[test]
fn without_a_browser_every_other_step_runs_even_after_a_failure() -> Result<()> {
    if env::var_os(INNER).is_some() {
        return suite::test(Scope::Change, CargoTest::Run);
    }
    let dir = env::temp_dir().join(format!("raftglass-suite-{}", process::id()));
    let bin = dir.join("checkout/bin");
    fs::create_dir_all(&bin)?;
    for name in ["cargo", "cargo-fmt", "cargo-clippy"] {
        fs::write(bin.join(name), FAKE_CARGO)?;
        fs::set_permissions(bin.join(name), fs::Permissions::from_mode(0o755))?;
    }
    for (ci, fails, passes, expected) in [
        ("", "nothing", true, "skipped: browser tests: install Chromium"),
        ("", "fmt", false, "FAILED: format: "),
        ("", "nothing", true, "skipped: etcd's scripts: "),
        ("true", "nothing", false, "FAILED: browser tests: "),
        ("true", "nothing", false, "FAILED: etcd's scripts: "),
        ("true", "nothing", false, "FAILED: tests with etcd: "),
    ] {
        let output = Command::new(env::current_exe()?)
            .args(["without_a_browser_every_other_step", "--nocapture"])
            .env_clear()
            .envs([(INNER, "1"), ("CI", ci), ("FAILS", fails)])
            .envs([("PATH", &bin), ("CARGO_MANIFEST_DIR", &bin)])
            .output()?;
        let text = String::from_utf8(output.stdout)?;
        let (_, summary) = text.split_once("== summary\n").expect(&text);
        assert_eq!(output.status.success(), passes, "{summary}");
        assert!(summary.contains(expected), "{summary}");
        assert!(summary.contains("skipped: a test: install a tool\n"));
        for step in ["lints", "native tests", "ignored tests", "tests of pages,", "tests of e2e"] {
            let passed =
                |line: &str| line.starts_with(&format!("  {step} ")) && line.ends_with("passed");
            assert!(summary.lines().any(passed), "{summary}");
        }
    }
    Ok(fs::remove_dir_all(dir)?)
}
