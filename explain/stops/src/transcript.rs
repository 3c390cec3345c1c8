//! The narration of a whole run as lines, which `raftglass tell` prints.

use crate::load;
use crate::news::repeats_count;
use narration::format::Depth;
use narration::i18n::Locale;
use narration::rich_text::plain;
use narration::{Narrator, NotableHeadline, Report};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use timeline::{EventKinds, Timeline};

/// The number of lines that are held back. The next report can join the last line, which can then
/// join the one before it.
const OPEN_LINES: usize = 2;

/// One report, which can stand for the same event on several nodes.
pub struct Line {
    pub report: Report,
    /// The steps that it tells. It is true after the last of them.
    pub steps: RangeInclusive<usize>,
}

/// Collects the lines of a run, step by step.
pub struct Transcript {
    locale: Locale,
    /// The etcd view also has the outcome of every message, and repeats general rules.
    depth: Depth,
    narrator: Narrator,
    /// An idle cluster repeats the same heartbeats, which are told once until it changes.
    heartbeats: BTreeSet<String>,
    lines: Vec<Line>,
}

impl Transcript {
    pub fn new(locale: Locale, depth: Depth) -> Self {
        let (narrator, heartbeats, lines) = Default::default();
        Transcript { locale, depth, narrator, heartbeats, lines }
    }

    /// Adds the notable reports of the step that has led to the timeline's position.
    pub fn add_step(&mut self, timeline: &Timeline) {
        if load::is_routine(timeline) {
            return;
        }
        let (depth, kinds) = (self.depth, timeline.summary_at(timeline.position()).kinds);
        // Most steps have nothing to report, and are not worth a forecast.
        let step = narration::describe_step(timeline.lab(), timeline.events(), depth);
        let has_outcome = depth == Depth::Etcd && kinds.contains(EventKinds::DELIVERED);
        if step.notable_headline().is_none() && !has_outcome {
            return;
        }
        let step = match depth {
            Depth::Etcd => narration::explain_in_detail(timeline, depth),
            Depth::Paper => {
                self.narrator.abridge(timeline, depth, narration::explain_step(timeline, depth))
            }
        };
        let is_heartbeat =
            timeline.last_input().is_some_and(|it| timeline::is_idle_step(&it, timeline.events()));
        if !is_heartbeat {
            self.heartbeats.clear();
        }
        for report in step.reports_in_order().filter(|it| it.is_event) {
            let is_new = !is_heartbeat || self.heartbeats.insert(self.text(report));
            let is_told = |it: NotableHeadline| has_outcome || !repeats_count(timeline, it.key());
            if is_new && report.notable_headline().is_some_and(is_told) {
                self.add(timeline, report);
            }
        }
    }

    /// Returns the lines that have not been taken.
    pub fn lines(&self) -> &[Line] {
        &self.lines
    }

    /// Takes the lines that later steps cannot change.
    pub fn take_finished(&mut self) -> Vec<Line> {
        self.lines.drain(..self.lines.len().saturating_sub(OPEN_LINES)).collect()
    }

    /// Takes all lines, so that no later report joins them.
    pub fn take_all(&mut self) -> Vec<Line> {
        std::mem::take(&mut self.lines)
    }

    fn text(&self, report: &Report) -> String {
        plain(&report.render_report(self.locale))
    }

    fn add(&mut self, timeline: &Timeline, report: &Report) {
        let is_routine = report.notable_headline().is_some_and(|it| it.is_routine());
        let is_repeated = |last: &Line| self.text(&last.report) == self.text(report);
        if is_routine && self.lines.last().is_some_and(is_repeated) {
            return;
        }
        let now = timeline.position();
        let mut line = Line { report: report.clone(), steps: now..=now };
        while let Some(last) = self.lines.last()
            && let Some(report) = Narrator::join(timeline, self.depth, [&last.report, &line.report])
        {
            if self.text(&report) == self.text(&last.report) {
                return;
            }
            line = Line { report, steps: *last.steps.start()..=now };
            self.lines.pop();
        }
        self.lines.push(line);
    }
}
