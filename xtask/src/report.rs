//! Reports the steps of a test run: a heading for each, and a table at the end.

use std::{
    fmt::Write as _,
    time::{Duration, Instant},
};

use anyhow::{Context, Result};

/// The steps of a test run that finished or were skipped.
#[derive(Debug, Default)]
pub(crate) struct Report {
    steps: Vec<FinishedStep>,
    skipped: Vec<String>,
}

#[derive(Debug)]
struct FinishedStep {
    name: String,
    duration: Duration,
    passed: bool,
}

impl Report {
    /// Runs `action` under a heading, and records its duration and result.
    pub(crate) fn step<T>(&mut self, name: &str, action: impl FnOnce() -> Result<T>) -> Result<T> {
        println!("\n== {name}");
        let start = Instant::now();
        let result = action();
        self.steps.push(FinishedStep {
            name: name.to_owned(),
            duration: start.elapsed(),
            passed: result.is_ok(),
        });
        result.with_context(|| format!("in the step {name:?}"))
    }

    /// Records that something was skipped, for the summary.
    pub(crate) fn record_skipped(&mut self, what: impl Into<String>) {
        self.skipped.push(what.into());
    }

    /// Formats the summary: one row per step, the total time, and what was skipped.
    pub(crate) fn table(&self) -> String {
        let mut text = String::new();
        let mut line = |name: &str, time: Duration, result: &str| {
            let _ = writeln!(text, "  {name:<18}{:7.1} s  {result}", time.as_secs_f64());
        };
        for step in &self.steps {
            line(
                &step.name,
                step.duration,
                if step.passed { "passed" } else { "FAILED" },
            );
        }
        line(
            "total",
            self.steps.iter().map(|step| step.duration).sum(),
            "",
        );
        for what in &self.skipped {
            let _ = writeln!(text, "  skipped: {what}");
        }
        text
    }
}
