//! `raftglass tell`: prints the narration of a run.
use crate::error::CliError;
use crate::outcome::Outcome;
use crate::script::{check_completed, play_file, play_to_end};
use clap::Args;
use std::path::PathBuf;
use story::format::{Depth, time};
use story::i18n::Locale;
use story::rich_text::plain;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// A scenario file, the name of a built-in scenario, or a trace.
    file: PathBuf,
    /// The language of the narration: en or zh.
    #[arg(long, visible_alias = "language", default_value = "en", value_parser = parse_locale)]
    locale: Locale,
    /// Use etcd's names instead of the paper's, and include etcd-specific mechanisms.
    #[arg(long)]
    details: bool,
}

fn parse_locale(tag: &str) -> Result<Locale, String> {
    let known = || Locale::all().find(|locale| locale.tag() == tag);
    known().ok_or_else(|| "expected en or zh".to_owned())
}

/// Prints each notable report with its time and reasons. A routine report that repeats the previous
/// line is skipped.
pub(crate) fn run(options: &Options) -> Result<Outcome, CliError> {
    let (run, failure) = play_file(&options.file)?;
    let (mut timeline, locale) = (run.timeline, options.locale);
    play_to_end(&mut timeline);
    let (end, mut last) = (timeline.position(), String::new());
    let depth = if options.details {
        Depth::Etcd
    } else {
        Depth::Paper
    };
    timeline.seek(0);
    while timeline.position() < end {
        timeline.step();
        // Most steps have nothing to report, and are not worth a forecast.
        let step = story::describe_step(timeline.lab(), timeline.events(), depth);
        if step.notable_headline().is_none() {
            continue;
        }
        let at = time(timeline.lab().now_ms());
        for report in story::explain_step(&timeline, depth).reports() {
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
