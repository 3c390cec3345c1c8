//! `raftglass tell`: prints the narration of a run.
use crate::error::CliError;
use crate::outcome::Outcome;
use crate::script::{check_completed, play_file};
use clap::Args;
use std::path::PathBuf;
use story::format::{Depth, time};
use story::i18n::Locale;
use story::rich_text::plain;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The script: a scenario of our own, the name of a built-in one, or a trace.
    file: PathBuf,
    /// The language: en or zh.
    #[arg(long, default_value = "en", value_parser = parse_locale)]
    locale: Locale,
    /// Also what only etcd's raft has.
    #[arg(long)]
    details: bool,
}

fn parse_locale(tag: &str) -> Result<Locale, String> {
    let known = || Locale::all().find(|locale| locale.tag() == tag);
    known().ok_or_else(|| "expected en or zh".to_owned())
}

/// Prints each notable headline with its time and reasons, skipping repetitions.
pub(crate) fn run(options: &Options) -> Result<Outcome, CliError> {
    let (run, failure) = play_file(&options.file)?;
    let (mut timeline, locale) = (run.timeline, options.locale);
    let (end, mut last) = (timeline.position(), None);
    let depth = if options.details {
        Depth::Etcd
    } else {
        Depth::Paper
    };
    timeline.seek(0);
    while timeline.position() < end {
        timeline.step();
        let step = story::describe_step(timeline.lab(), timeline.events(), depth);
        let notable = step.notable_headline();
        if notable.is_none() || notable == last {
            continue;
        }
        last = notable;
        let (headline, reasons) = (
            step.headline_text(locale),
            plain(&step.render_reasons(locale)),
        );
        let at = time(timeline.lab().now_ms());
        println!("{at}  {}", [headline, reasons].join(" ").trim_end());
    }
    check_completed(&options.file, failure)?;
    Ok(Outcome::Passed)
}
