//! Collects a command's output: Raft log lines and the harness's own text, in one buffer.
//!
//! Source: `rafttest/interaction_env_logger.go`.
use raft_core::{LogLevel, RaftEvent};
use std::fmt::Write;

/// The lowest log level that is printed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Threshold {
    #[default]
    Debug,
    Info,
    Warn,
    Error,
    Fatal,
    /// Only the errors of commands are printed.
    None,
}

impl Threshold {
    const NAMES: [(&'static str, Self); 6] = [
        ("DEBUG", Self::Debug),
        ("INFO", Self::Info),
        ("WARN", Self::Warn),
        ("ERROR", Self::Error),
        ("FATAL", Self::Fatal),
        ("NONE", Self::None),
    ];

    /// Parses a level name, ignoring case. The error is the text that etcd prints.
    pub(crate) fn parse(name: &str) -> Result<Self, String> {
        let found = Self::NAMES.iter().find(|(known, _)| known.eq_ignore_ascii_case(name));
        found.map(|(_, threshold)| *threshold).ok_or_else(|| {
            let names: Vec<_> = Self::NAMES.iter().map(|(name, _)| *name).collect();
            format!("log levels must be either of [{}]", names.join(" "))
        })
    }
}

/// The output of the current command.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Output {
    /// The current log level, which persists between commands.
    pub(crate) threshold: Threshold,
    text: String,
    /// The text of the open indented section, if there is one.
    section: Option<String>,
}

impl Output {
    /// Prints the harness's own text, unless the log level is `None`.
    pub(crate) fn print(&mut self, text: &str) {
        if self.threshold != Threshold::None {
            self.section.as_mut().unwrap_or(&mut self.text).push_str(text);
        }
    }

    /// Prints the harness's own text followed by a newline.
    pub(crate) fn print_line(&mut self, text: &str) {
        self.print(text);
        self.print("\n");
    }

    /// Prints a Raft log line if its level reaches the threshold.
    pub(crate) fn log(&mut self, event: &RaftEvent) {
        let (level, name) = match event.level() {
            LogLevel::Debug => (Threshold::Debug, "DEBUG"),
            LogLevel::Info => (Threshold::Info, "INFO"),
            LogLevel::Warn => (Threshold::Warn, "WARN"),
            LogLevel::Error => (Threshold::Error, "ERROR"),
            LogLevel::Fatal => (Threshold::Fatal, "FATAL"),
        };
        if self.threshold <= level {
            let text = self.section.as_mut().unwrap_or(&mut self.text);
            writeln!(text, "{name} {event}").expect("writing to a String cannot fail");
        }
    }

    /// Indents everything that is printed until [`close_section`](Self::close_section).
    pub(crate) fn open_section(&mut self) {
        self.section = Some(String::new());
    }

    /// Appends the text of the open section, if there is one, to the output with its lines
    /// indented.
    pub(crate) fn close_section(&mut self) {
        for line in self.section.take().unwrap_or_default().lines() {
            self.text.push_str("  ");
            self.text.push_str(line);
            self.text.push('\n');
        }
    }

    /// Ends a command and returns its output followed by `error`, or `ok` if both are empty. At log
    /// level `None`, an error replaces the output.
    pub(crate) fn take(&mut self, error: Option<&str>) -> String {
        self.close_section();
        let mut text = std::mem::take(&mut self.text);
        if error.is_some() && self.threshold == Threshold::None {
            text.clear();
        }
        text.push_str(error.unwrap_or(""));
        if text.is_empty() { "ok".to_string() } else { text }
    }
}
