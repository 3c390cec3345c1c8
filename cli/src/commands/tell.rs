//! `raftglass tell`: prints the narration of a run.

use crate::error::CliError;
use crate::outcome::Outcome;
use crate::output;
use crate::script::{check_completed, play_to_end, print_seed_note, read_and_play_in};
use clap::Args;
use history::HistoryReader;
use narration::format::{Depth, time};
use narration::i18n::Locale;
use narration::rich_text::plain;
use std::path::PathBuf;
use stops::load::{self, Tally};
use stops::{Line, Transcript};
use timeline::Timeline;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// A scenario, an etcd interaction test or a trace. You can also pass the name of a built-in
    /// scenario, or `-` for standard input.
    file: PathBuf,
    /// Use etcd's names instead of the paper's, include etcd-specific mechanisms and the outcome of
    /// every message, and repeat each general rule wherever it applies.
    #[arg(long)]
    details: bool,
    /// Print only the actions and their outcomes, with their steps, the fate of every write, the
    /// figures of the chart and the result of the last actions.
    #[arg(long)]
    history: bool,
}

/// Prints each notable report with its time and reasons, and each mark.
pub(crate) fn run(options: &Options, locale: Locale) -> Result<Outcome, CliError> {
    let (_, run, failure) = read_and_play_in(&options.file, locale)?;
    let mut timeline = run.timeline;
    print_seed_note(&options.file, &timeline);
    play_to_end(&mut timeline);
    let depth = if options.details { Depth::Etcd } else { Depth::Paper };
    if options.history {
        print_history(&timeline, locale, depth);
        check_completed(&options.file, failure)?;
        return Ok(Outcome::Passed);
    }
    let end = timeline.position();
    let mut transcript = Transcript::new(locale, depth);
    let mut marks = run.marks.iter().peekable();
    timeline.seek(0);
    let mut tally = Tally::default();
    loop {
        while let Some((name, ..)) = marks.next_if(|(.., at)| *at == timeline.position()) {
            print(&transcript.take_all(), &timeline, locale);
            print_now(tally.take(locale), &timeline);
            // The line quotes the script's command, so it is the same in every language.
            println!("{}  mark {name}", time(timeline.lab().now_ms()));
        }
        if timeline.position() == end || output::is_stdout_closed() {
            break;
        }
        timeline.step();
        tally.add(timeline.events());
        let switch = load::switch_text(&timeline, locale);
        let summary = if load::is_turning_point(&timeline) { tally.take(locale) } else { None };
        if summary.is_some() || switch.is_some() {
            print(&transcript.take_all(), &timeline, locale);
            print_now(summary, &timeline);
            print_now(switch, &timeline);
        }
        transcript.add_step(&timeline);
        print(&transcript.take_finished(), &timeline, locale);
    }
    print(&transcript.take_all(), &timeline, locale);
    print_now(tally.take(locale), &timeline);
    check_completed(&options.file, failure)?;
    Ok(Outcome::Passed)
}

/// Prints the rows of the History tab. Only a simulated cluster has a result, and fates to count.
fn print_history(timeline: &Timeline, locale: Locale, depth: Depth) {
    let (mut reader, end) = (HistoryReader::default(), timeline.len());
    let history = reader.read(timeline, depth, end);
    let view = history.view(timeline, locale, depth);
    let width = end.to_string().len();
    for (_, row) in view.rows(0..history.rows_until(end), end) {
        let times = row.times.map_or_else(String::new, |times| format!("{times}: "));
        println!("{:width$}  {} {times}{}", row.position, row.kind.symbol(), row.text);
        if let Some(reason) = row.reason {
            println!("{:width$}    {reason}", "");
        }
    }
    if timeline.lab().is_interactive() {
        if let Some(period) = history.measurements.period() {
            println!("{}", history.measurements.figures(period).line(locale));
        }
        println!("{}", view.result_line());
        println!("{}", history.counts_at(end).text(locale));
    }
}

fn print(lines: &[Line], timeline: &Timeline, locale: Locale) {
    for Line { report, steps } in lines {
        let at_ms = timeline.summary_at(*steps.end()).at_ms;
        println!("{}  {}", time(at_ms), plain(&report.render_report(locale)).trim_end());
    }
}

fn print_now(line: Option<String>, timeline: &Timeline) {
    if let Some(line) = line {
        println!("{}  {line}", time(timeline.lab().now_ms()));
    }
}
