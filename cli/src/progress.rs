//! Reports the progress of a search on stderr: as a bar on a terminal, otherwise as a line every
//! few seconds.
use indicatif::{ProgressBar, ProgressStyle};
use std::io::{self, IsTerminal};
use std::sync::Mutex;
use std::time::{Duration, Instant};

/// The time between two progress lines when stderr is not a terminal.
const INTERVAL: Duration = Duration::from_secs(5);

const TEMPLATE: &str = "{elapsed_precise} {wide_bar} {pos}/{len} seeds, {msg}, {eta} left";

/// The progress display of a search over a range of seeds.
pub(crate) struct Progress {
    /// The progress bar, which is drawn only if stderr is a terminal.
    bar: ProgressBar,
    seeds: u64,
    last_line: Mutex<Instant>,
}

impl Progress {
    pub(crate) fn new(seeds: u64) -> Self {
        let style = ProgressStyle::with_template(TEMPLATE).expect("the template is valid");
        Self {
            bar: ProgressBar::new(seeds).with_style(style),
            seeds,
            last_line: Mutex::new(Instant::now()),
        }
    }

    /// Shows the number of finished seeds, the number of events, and a summary of what was `found`.
    pub(crate) fn update(&self, seeds: u64, events: u64, found: &str) {
        if io::stderr().is_terminal() {
            self.bar.set_message(format!("{events} events, {found}"));
            self.bar.set_position(seeds);
        } else if let Ok(mut last_line) = self.last_line.lock()
            && last_line.elapsed() >= INTERVAL
        {
            *last_line = Instant::now();
            eprintln!("{seeds} of {} seeds, {events} events, {found}", self.seeds);
        }
    }

    /// Prints a message above the bar.
    pub(crate) fn message(&self, text: &str) {
        self.bar.suspend(|| eprintln!("{text}"));
    }

    /// Prints a result to stdout.
    pub(crate) fn result(&self, text: &str) {
        self.bar.suspend(|| println!("{text}"));
    }

    /// Removes the bar.
    pub(crate) fn finish(&self) {
        self.bar.finish_and_clear();
    }
}
