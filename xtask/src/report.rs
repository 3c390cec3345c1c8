//! Reports the steps of a test run: a heading for each, and a summary at the end.

use std::{
    cmp::Reverse,
    collections::BTreeSet,
    fmt::Write as _,
    time::{Duration, Instant},
};

use anyhow::{Result, ensure};

/// The number of test binaries that the summary lists.
const SLOWEST_BINARIES: usize = 10;

/// How a step is reported if a tool that it needs is missing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum MissingTool {
    /// The step is skipped.
    #[default]
    Skip,
    /// The step fails, because a release needs every check, and nobody reads the summary of a CI
    /// run that passed.
    Fail,
}

impl MissingTool {
    /// Returns the policy for this value of the environment variable `CI`.
    pub(crate) fn from_ci(value: Option<&str>) -> Self {
        match value.unwrap_or_default().to_ascii_lowercase().as_str() {
            "" | "0" | "false" => Self::Skip,
            _ => Self::Fail,
        }
    }
}

/// The steps of a test run that finished or were skipped.
#[derive(Debug, Default)]
pub(crate) struct Report {
    missing_tool: MissingTool,
    steps: Vec<FinishedStep>,
    /// The name and the running time of each test binary, slowest first.
    binaries: Vec<(String, Duration)>,
    skipped: BTreeSet<String>,
}

#[derive(Debug)]
struct FinishedStep {
    name: String,
    duration: Duration,
    /// The error message, if the step failed.
    error: Option<String>,
}

impl Report {
    /// Creates an empty report.
    pub(crate) fn new(missing_tool: MissingTool) -> Self {
        Self { missing_tool, ..Self::default() }
    }

    /// Runs `action` under a heading, and records its duration and result. Returns `None` if it
    /// failed. The action receives the report, so that it can record the parts that it skips.
    pub(crate) fn step<T>(
        &mut self,
        name: &str,
        action: impl FnOnce(&mut Self) -> Result<T>,
    ) -> Option<T> {
        println!("\n== {name}");
        let start = Instant::now();
        let result = action(self);
        self.steps.push(FinishedStep {
            name: name.to_owned(),
            duration: start.elapsed(),
            error: result.as_ref().err().map(|error| format!("{error:#}")),
        });
        result.ok()
    }

    /// Returns the `tool` that the step `name` needs. If the tool is missing, records the step as
    /// skipped or failed, with the error as advice.
    pub(crate) fn require<T>(&mut self, name: &str, tool: Result<T>) -> Option<T> {
        match (&tool, self.missing_tool) {
            (Ok(_), _) => {}
            (Err(advice), MissingTool::Skip) => self.record_skipped(format!("{name}: {advice:#}")),
            (Err(advice), MissingTool::Fail) => self.steps.push(FinishedStep {
                name: name.to_owned(),
                duration: Duration::ZERO,
                error: Some(format!("cannot be skipped in CI or with --all: {advice:#}")),
            }),
        }
        tool.ok()
    }

    /// Records what was skipped and how to enable it, for the summary.
    pub(crate) fn record_skipped(&mut self, what: impl Into<String>) {
        self.skipped.insert(what.into());
    }

    /// Records how long the tests of one binary ran, without compiling them.
    pub(crate) fn record_binary(&mut self, name: &str, duration: Duration) {
        self.binaries.push((name.to_owned(), duration));
        self.binaries.sort_by_key(|(_, duration)| Reverse(*duration));
    }

    /// Formats one row per step, the total time and the slowest test binaries, then what was
    /// skipped and what failed.
    pub(crate) fn summary(&self) -> String {
        let mut text = String::new();
        let mut line = |name: &str, time: Duration, result: &str| {
            let _ = writeln!(text, "  {name:<24}{:7.1} s  {result}", time.as_secs_f64());
        };
        for step in &self.steps {
            let result = step.error.as_ref().map_or("passed", |_| "FAILED");
            line(&step.name, step.duration, result);
        }
        let total = self.steps.iter().map(|step| step.duration).sum();
        line("total", total, "");
        if !self.binaries.is_empty() {
            text += "  slowest test binaries:\n";
        }
        for (name, duration) in self.binaries.iter().take(SLOWEST_BINARIES) {
            let _ = writeln!(text, "  {:7.1} s  {name}", duration.as_secs_f64());
        }
        let skipped = self.skipped.iter().map(|what| format!("skipped: {what}"));
        let failed = self.failures();
        let failed = failed.map(|(name, error)| format!("FAILED: {name}: {error}"));
        for note in skipped.chain(failed) {
            let _ = writeln!(text, "  {}", note.replace('\n', "\n    "));
        }
        text
    }

    /// Returns an error that names the failed steps, if there are any.
    pub(crate) fn result(&self) -> Result<()> {
        let names: Vec<_> = self.failures().map(|(name, _)| name).collect();
        ensure!(names.is_empty(), "failed steps: {}", names.join(", "));
        Ok(())
    }

    /// Returns the name and error message of each failed step.
    fn failures(&self) -> impl Iterator<Item = (&str, &str)> {
        let steps = self.steps.iter();
        steps.filter_map(|step| Some((step.name.as_str(), step.error.as_deref()?)))
    }
}

#[cfg(test)]
mod tests {
    use anyhow::anyhow;

    use super::*;

    #[test]
    fn steps_run_after_a_failure_and_every_failure_is_listed() {
        let mut report = Report::default();
        report.step("format", |_| Err::<(), _>(anyhow!("a.rs differs")));
        assert_eq!(report.step("lints", |_| Ok(7)), Some(7));
        report.step("page", |_| Err::<(), _>(anyhow!("no space")));
        let failures = "  FAILED: format: a.rs differs\n  FAILED: page: no space\n";
        assert!(report.summary().ends_with(failures), "{}", report.summary());
        let error = report.result().expect_err("two steps failed");
        assert_eq!(error.to_string(), "failed steps: format, page");
    }

    #[test]
    fn a_missing_browser_is_skipped_with_advice_except_in_ci() {
        for (ci, label) in [
            (None, "skipped"),
            (Some(""), "skipped"),
            (Some("false"), "skipped"),
            (Some("true"), "FAILED"),
            (Some("1"), "FAILED"),
        ] {
            let mut report = Report::new(MissingTool::from_ci(ci));
            assert_eq!(report.require("lints", Ok(1)), Some(1));
            let browser = Err::<(), _>(anyhow!("install Chromium"));
            assert_eq!(report.require("browser tests", browser), None);
            let summary = report.summary();
            assert!(summary.contains(&format!("{label}: browser tests: ")));
            assert!(summary.ends_with("install Chromium\n"), "{summary}");
            assert_eq!(report.result().is_ok(), label == "skipped", "{ci:?}");
        }
    }
}
