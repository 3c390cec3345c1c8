//! `raftglass tell`: prints the narration of a run.
use crate::error::CliError;
use crate::outcome::Outcome;
use crate::script::{check_completed, play_file};
use clap::Args;
use std::path::PathBuf;
use story::prose::plain;
use story::texts::Locale;
use story::words::{Depth, time};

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
        let told = story::tell(timeline.lab(), timeline.events(), depth);
        let news = told.news();
        if news.is_none() || news == last {
            continue;
        }
        last = news;
        let (headline, why) = (told.text(locale), plain(&told.reasons(locale)));
        let at = time(timeline.lab().now_ms());
        println!("{at}  {}", [headline, why].join(" ").trim_end());
    }
    check_completed(&options.file, failure)?;
    Ok(Outcome::Passed)
}
