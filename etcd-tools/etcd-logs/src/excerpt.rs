//! Says what the lines of an excerpt mean when they are too few to show a cause.
mod topics;

use crate::analysis::Analysis;
use crate::collector::MAX_EXCERPT_LINES;
use crate::event::{Event, EventKind, LineLocation};
use crate::finding::{Finding, FindingKind};
use crate::message::contains;
use bilingual::{Args, Language, Localized};
use catalogues::logs::topics as templates;
use std::mem::discriminant;
use topics::TOPICS;

/// How many bytes of each line are kept.
const MAX_LINE_BYTES: usize = 1_000;

/// A statement about lines that show no cause: what they mean, or which lines are needed.
#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    template: Localized,
    /// The first line that the note is about, formatted as `m1.log:74`.
    line: Option<String>,
}

impl Note {
    /// Returns the note as text. Commands are enclosed in backticks.
    pub fn describe(&self, language: Language) -> String {
        let mut args = Args::new().text("text", self.template.get(language));
        if let Some(line) = &self.line {
            args = args.text("line", line);
        }
        templates::NOTE.format(language, &args)
    }
}

/// The first lines of the input. They are searched only if the analysis finds no cause, so they do
/// not slow down reading.
#[derive(Default)]
pub(crate) struct Excerpt {
    lines: Vec<(LineLocation, Box<[u8]>)>,
}

impl Excerpt {
    /// Keeps the start of a line, unless enough lines have been kept.
    pub(crate) fn add(&mut self, location: LineLocation, line: &[u8]) {
        if self.lines.len() < MAX_EXCERPT_LINES {
            let start = &line[..line.len().min(MAX_LINE_BYTES)];
            self.lines.push((location, start.into()));
        }
    }

    /// Returns one note for each topic in the lines, then a note that says which lines are needed.
    /// Returns nothing if `analysis` has an answer, or if nothing in the input concerns etcd.
    pub(crate) fn notes(&self, analysis: &Analysis, has_etcd_lines: bool) -> Vec<Note> {
        let general = |template| Note { template, line: None };
        if !analysis.leaders.is_empty() && !analysis.has_timestamps() {
            return vec![general(templates::NO_TIMESTAMPS)];
        }
        if !analysis.leaders.is_empty() || analysis.findings.iter().any(names_a_cause) {
            return Vec::new();
        }
        let mut notes: Vec<Note> = Vec::new();
        let reported = reported_lines(analysis);
        for (location, line) in &self.lines {
            let topic = TOPICS.iter().find(|topic| {
                (has_etcd_lines || topic.is_specific_to_etcd)
                    && topic.phrases.iter().any(|phrase| contains(line, phrase))
            });
            if let Some(topic) = topic
                && !(topic.meaning == templates::OTHER_SERVER_LINE && reported.contains(location))
                && !notes.iter().any(|note| note.template == topic.meaning)
            {
                notes.push(Note {
                    template: topic.meaning,
                    line: Some(analysis.format_location(*location)),
                });
            }
        }
        if notes.is_empty() && !has_etcd_lines {
            return notes;
        }
        if notes.is_empty() && analysis.findings.is_empty() {
            notes.push(general(templates::NOTHING_RECOGNIZED));
        }
        notes.push(general(templates::NEEDED_LINES));
        notes
    }
}

/// Keeps only the findings that a single line states, if the input has no timestamps. All others
/// are inferred from the time between lines.
pub(crate) fn drop_findings_that_need_time(analysis: &mut Analysis) {
    use FindingKind as Kind;
    if analysis.has_timestamps() {
        return;
    }
    let is_stated = |kind| {
        matches!(
            kind,
            Kind::Certificates
                | Kind::ClocksDiffer
                | Kind::DamagedLog
                | Kind::Defragmented
                | Kind::DiskFull
                | Kind::Failed
                | Kind::FarBehind
                | Kind::LateHeartbeats
                | Kind::OutOfMemory
                | Kind::Removed
                | Kind::SlowWrites
                | Kind::SpaceExceeded
                | Kind::WrongCluster
        )
    };
    analysis.findings.retain(|finding| is_stated(finding.kind));
    analysis.gaps.retain(|gap| gap.kept_out && is_stated(gap.cause));
}

/// Returns the lines of the excerpt that a finding cites, or that are of the same kind as a cited
/// line. A finding cites only its first occurrence.
fn reported_lines(analysis: &Analysis) -> Vec<LineLocation> {
    let is_cited = |event: &&Event| {
        let mut findings = analysis.findings.iter();
        event.kind != EventKind::Alive
            && findings.any(|finding| finding.lines.contains(&event.place))
    };
    let cited = analysis.events.iter().filter(is_cited);
    let kinds: Vec<_> = cited.map(|event| discriminant(&event.kind)).collect();
    let is_reported = |event: &&Event| {
        event.place.line as usize <= MAX_EXCERPT_LINES && kinds.contains(&discriminant(&event.kind))
    };
    let reported = analysis.events.iter().filter(is_reported);
    reported.map(|event| event.place).collect()
}

/// Returns whether a finding explains a problem, as opposed to only reporting a symptom.
fn names_a_cause(finding: &Finding) -> bool {
    let is_symptom = matches!(finding.kind, FindingKind::Unknown | FindingKind::LostContact);
    !is_symptom && !finding.kind.is_harmless() && !finding.is_warning()
}
