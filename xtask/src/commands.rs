//! Parses the arguments and runs the commands.

use crate::workspace::root;
use std::{
    ffi::OsString,
    path::{Path, PathBuf},
    process::{Command, ExitCode},
};

use anyhow::{Context, Result, bail, ensure};
use pico_args::Arguments;

use crate::{
    HELP,
    browser::Browser,
    dist,
    licenses::{Licenses, Product},
    page::target_dir,
    process::{Binaries, cargo, exit_code, output, run as run_command},
    serve, single_file,
    suite::Suite,
    trunk,
};

/// Runs a command. Unknown arguments are an error.
pub(crate) fn run(mut args: Arguments) -> Result<ExitCode> {
    if args.contains(["-h", "--help"]) {
        println!("{HELP}");
        return Ok(ExitCode::SUCCESS);
    }
    let command = args.subcommand()?.unwrap_or_default();
    match command.as_str() {
        "help" => println!("{HELP}"),
        "serve" => {
            let port = args.opt_value_from_str("--port")?.unwrap_or(serve::PORT);
            reject_extra_args(args)?;
            serve::serve(port)?;
        }
        "test" => {
            let (is_release, seed) = (args.contains("--all"), args.opt_value_from_str("--seed")?);
            let part = args.opt_free_from_str()?;
            reject_extra_args(args)?;
            Suite { part, is_release, seed }.run()?;
        }
        "build" => {
            let to = args.opt_free_from_os_str(|path| Ok::<_, &str>(PathBuf::from(path)))?;
            reject_extra_args(args)?;
            let dir = dist::build(to, Binaries::BuildOnDemand)?;
            println!("The site is in {}.", dir.display());
        }
        // Called by trunk, see Trunk.toml.
        "trunk-hook" => trunk::run_hook()?,
        "single-file" => {
            let to = args.opt_free_from_os_str(|path| Ok::<_, &str>(PathBuf::from(path)))?;
            reject_extra_args(args)?;
            single_file::write(&dist::build(None, Binaries::BuildOnDemand)?, to)?;
        }
        "licenses" => {
            let to = args.opt_free_from_os_str(|path| Ok::<_, &str>(PathBuf::from(path)))?;
            reject_extra_args(args)?;
            let to = to.context("expected a directory: cargo xtask licenses DIR")?;
            Licenses::collect(Product::Cli)?.write(&to)?;
        }
        "conformance" => return conformance(args.finish()),
        "shots" => shots(args.finish())?,
        "doc-images" => {
            reject_extra_args(args)?;
            doc_images()?;
        }
        "bench" => {
            let baseline = args.opt_free_from_os_str(|path| Ok::<_, &str>(PathBuf::from(path)))?;
            reject_extra_args(args)?;
            match baseline {
                Some(dir) => compare_frames(&dir)?,
                None => bench()?,
            }
        }
        "bench-raft-rs" => {
            reject_extra_args(args)?;
            compare_with_raft_rs()?;
        }
        "fuzz" => {
            let seconds = args.opt_free_from_str()?.unwrap_or(60);
            reject_extra_args(args)?;
            fuzz(seconds)?;
        }
        other => bail!("there is no command {other:?}\n\n{HELP}"),
    }
    Ok(ExitCode::SUCCESS)
}

/// Fails if an argument was not consumed.
fn reject_extra_args(args: Arguments) -> Result<()> {
    match args.finish().first() {
        None => Ok(()),
        Some(rest) => bail!("{rest:?} is not an argument of this command\n\n{HELP}"),
    }
}

/// Runs `raftglass conformance` in the current directory, because `paths` may be relative to it.
fn conformance(paths: Vec<OsString>) -> Result<ExitCode> {
    let manifest = root().join("Cargo.toml");
    let mut command = Command::new(cargo().get_program());
    command
        .args(["run", "--quiet", "--release", "--package=raftglass"])
        .arg("--no-default-features")
        .arg("--manifest-path")
        .arg(manifest)
        .args(["--", "conformance"])
        .args(paths);
    exit_code(&mut command)
}

/// Builds the site and takes screenshots of the named moments, or of all if none is named.
fn shots(moments: Vec<OsString>) -> Result<()> {
    let browser = Browser::find_or_install()?;
    dist::build(None, Binaries::BuildOnDemand)?;
    let mut shots = e2e_binary("shots");
    run_command(browser.set_env(shots.arg("target/shots").args(moments)))
}

/// Builds the site and regenerates the screenshots and the animation in `docs/images/`.
fn doc_images() -> Result<()> {
    // Report a missing encoder now, not after minutes of compiling.
    ensure!(
        output(Command::new("img2webp").arg("-version")).is_ok(),
        "cannot run img2webp: install libwebp's tools (the package `webp` in Debian and Homebrew)"
    );
    let browser = Browser::find_or_install()?;
    dist::build(None, Binaries::BuildOnDemand)?;
    run_command(browser.set_env(&mut e2e_binary("doc-images")))
}

/// Runs the benchmarks of `raft-core`, the simulator, the puzzle solver, growth and the web app.
fn bench() -> Result<()> {
    let browser = Browser::find_or_install()?;
    let run_release = ["run", "--release", "--package=bench"];
    run_command(cargo().args(["run", "--profile=lto", "--package=bench", "--bin=core"]))?;
    run_command(cargo().args(run_release).args(["--bin=seeks", "--features=simulator"]))?;
    run_command(cargo().args(run_release).arg("--bin=solve"))?;
    run_command(cargo().args(run_release).args(["--bin=growth", "--features=simulator"]))?;
    dist::build(None, Binaries::BuildOnDemand)?;
    run_command(browser.set_env(&mut e2e_binary("figures")))?;
    run_command(browser.set_env(&mut e2e_binary("latency")))
}

/// Measures `raft-core` and tikv's raft-rs on the same work.
fn compare_with_raft_rs() -> Result<()> {
    let mut command = cargo();
    command.args([
        "run",
        "--release",
        "--locked",
        "--manifest-path=tests/bench/raft-rs/Cargo.toml",
    ]);
    run_command(command.arg("--target-dir").arg(target_dir().join("raft-rs")))
}

/// Measures the web app side by side with the built site in `baseline`.
fn compare_frames(baseline: &Path) -> Result<()> {
    // Report a wrong directory now, not after minutes of compiling.
    ensure!(
        baseline.join("index.html").is_file(),
        "{}: expected a site from `cargo xtask build`, found no index.html",
        baseline.display()
    );
    let baseline = baseline.canonicalize()?;
    ensure!(
        root().join("dist").canonicalize().ok().as_ref() != Some(&baseline),
        "the benchmark rebuilds dist/, so copy the baseline to another directory first"
    );
    let browser = Browser::find_or_install()?;
    dist::build(None, Binaries::BuildOnDemand)?;
    run_command(browser.set_env(e2e_binary("figures").arg(&baseline)))?;
    run_command(browser.set_env(e2e_binary("latency").arg(baseline)))
}

/// Returns a command that runs a binary of the `e2e` crate.
fn e2e_binary(program: &str) -> Command {
    let mut command = cargo();
    command.args(["run", "--package=e2e", "--features=browser", "--bin"]);
    command.args([program, "--"]);
    command
}

/// Fuzzes `raft-core` as cargo-fuzz would, but with the stable compiler: libFuzzer is a dependency,
/// and compiler flags add the coverage instrumentation.
fn fuzz(seconds: u32) -> Result<()> {
    const COVERAGE_FLAGS: &str = "-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 \
        -Cllvm-args=-sanitizer-coverage-inline-8bit-counters -Cllvm-args=-sanitizer-coverage-pc-table \
        --cfg fuzzing -Ccodegen-units=1";
    let version = output(Command::new("rustc").args(["--version", "--verbose"]))?;
    let host = version
        .lines()
        .find_map(|line| line.strip_prefix("host: "))
        .context("rustc does not name its host")?;
    let dir = root().join("raft-core/fuzz");
    std::fs::create_dir_all(dir.join("target/corpus"))?;
    let mut command = cargo();
    command
        .current_dir(dir)
        .env("RUSTFLAGS", COVERAGE_FLAGS)
        // With an explicit target, the flags do not apply to build scripts.
        .args(["run", "--quiet", "--release", "--bin=step", "--target", host])
        .args(["--", &format!("-max_total_time={seconds}")])
        .args(["-max_len=4096", "-artifact_prefix=target/", "target/corpus"]);
    run_command(&mut command)
}
