//! `raftglass tell`: prints the narration of a run.
use crate::error::CliError;
use crate::outcome::Outcome;
use crate::output;
use crate::script::{check_completed, play_to_end, read_and_play_in};
use clap::Args;
use std::path::PathBuf;
use story::format::{Depth, time};
use story::i18n::Locale;
use story::rich_text::plain;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// A scenario, an etcd interaction test or a trace. You can also pass the name of a built-in
    /// scenario, or `-` for standard input.
    file: PathBuf,
    /// Use etcd's names instead of the paper's, and include etcd-specific mechanisms.
    #[arg(long)]
    details: bool,
}

/// Prints each notable report with its time and reasons. A routine report that repeats the previous
/// line is skipped.
pub(crate) fn run(options: &Options, locale: Locale) -> Result<Outcome, CliError> {
    let (_, run, failure) = read_and_play_in(&options.file, locale)?;
    let mut timeline = run.timeline;
    play_to_end(&mut timeline);
    let (end, mut last) = (timeline.position(), String::new());
    let depth = if options.details {
        Depth::Etcd
    } else {
        Depth::Paper
    };
    timeline.seek(0);
    while timeline.position() < end && !output::is_stdout_closed() {
        timeline.step();
        // Most steps have nothing to report, and are not worth a forecast.
        let step = story::describe_step(timeline.lab(), timeline.events(), depth);
        if step.notable_headline().is_none() {
            continue;
        }
        let at = time(timeline.lab().now_ms());
        for report in story::explain_step(&timeline, depth).reports_in_order() {
            let line = plain(&report.render_report(locale));
            let is_routine = report.notable_headline().is_some_and(|it| it.is_routine());
            if !is_routine || line != last {
                println!("{at}  {}", line.trim_end());
            }
            last = line;
        }
    }
    check_completed(&options.file, failure)?;
    Ok(Outcome::Passed)
}
