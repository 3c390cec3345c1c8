//! `raftglass tell`: prints the narration of a run.
use crate::error::CliError;
use crate::outcome::Outcome;
use crate::output;
use crate::script::{check_completed, play_to_end, print_seed_note, read_and_play_in};
use clap::Args;
use std::collections::BTreeSet;
use std::path::PathBuf;
use story::format::{Depth, time};
use story::i18n::Locale;
use story::rich_text::plain;
use story::{Narrator, StepDescription};
use timeline::EventKinds;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// A scenario, an etcd interaction test or a trace. You can also pass the name of a built-in
    /// scenario, or `-` for standard input.
    file: PathBuf,
    /// Use etcd's names instead of the paper's, include etcd-specific mechanisms and the outcome of
    /// every message, and repeat each general rule wherever it applies.
    #[arg(long)]
    details: bool,
}

/// Prints each notable report with its time and reasons, and each mark.
pub(crate) fn run(options: &Options, locale: Locale) -> Result<Outcome, CliError> {
    let (_, run, failure) = read_and_play_in(&options.file, locale)?;
    let mut timeline = run.timeline;
    print_seed_note(&options.file, &timeline);
    play_to_end(&mut timeline);
    let end = timeline.position();
    let depth = if options.details { Depth::Etcd } else { Depth::Paper };
    let (mut narrator, mut printer) = (Narrator::default(), Printer { locale, last: None });
    // An idle cluster repeats the same heartbeats, which are printed once until it changes.
    let mut heartbeats = BTreeSet::new();
    let mut marks = run.marks.iter().peekable();
    timeline.seek(0);
    loop {
        while let Some((name, ..)) = marks.next_if(|(.., at)| *at == timeline.position()) {
            printer.add_mark(timeline.lab().now_ms(), name);
        }
        if timeline.position() == end || output::is_stdout_closed() {
            break;
        }
        timeline.step();
        let kinds = timeline.summary_at(timeline.position()).kinds;
        // Most steps have nothing to report, and are not worth a forecast.
        let step = story::describe_step(timeline.lab(), timeline.events(), depth);
        let has_outcome = options.details && kinds.contains(EventKinds::DELIVERED);
        if step.notable_headline().is_none() && !has_outcome {
            continue;
        }
        let step = if options.details {
            story::explain_in_detail(&timeline, depth)
        } else {
            narrator.abridge(&timeline, depth, story::explain_step(&timeline, depth))
        };
        let is_heartbeat = kinds.contains(EventKinds::QUIET);
        if !is_heartbeat {
            heartbeats.clear();
        }
        for report in step.reports_in_order().filter(|it| it.is_event) {
            let is_new = !is_heartbeat || heartbeats.insert(plain(&report.render_report(locale)));
            if is_new && report.notable_headline().is_some() {
                printer.add(timeline.lab().now_ms(), report);
            }
        }
    }
    printer.flush();
    check_completed(&options.file, failure)?;
    Ok(Outcome::Passed)
}

/// Prints one report per line. It holds each back until the next one, which might tell the same
/// event on another node.
struct Printer {
    locale: Locale,
    /// The report that is held back, with its time in ms.
    last: Option<(u64, StepDescription)>,
}

impl Printer {
    /// A routine report that repeats the previous line is skipped.
    fn add(&mut self, now_ms: u64, report: &StepDescription) {
        if let Some((at_ms, last)) = &mut self.last {
            let text = last.render_report(self.locale);
            let is_routine = report.notable_headline().is_some_and(|it| it.is_routine());
            if is_routine && text == report.render_report(self.locale) {
                return;
            }
            if last.join(report) {
                // The line is true only once it has happened on every node.
                if text != last.render_report(self.locale) {
                    *at_ms = now_ms;
                }
                return;
            }
        }
        self.flush();
        self.last = Some((now_ms, report.clone()));
    }

    /// The line quotes the script's command, so it is the same in every language.
    fn add_mark(&mut self, now_ms: u64, name: &str) {
        self.flush();
        println!("{}  mark {name}", time(now_ms));
    }

    fn flush(&mut self) {
        if let Some((at_ms, report)) = self.last.take() {
            let line = plain(&report.render_report(self.locale));
            println!("{}  {}", time(at_ms), line.trim_end());
        }
    }
}
