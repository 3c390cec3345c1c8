//! Renders the panel next to the diagram: notices, findings, and the events around the cursor.
use crate::lesson::lesson_for;
use crate::link::script_link;
use crate::markup::{escape, to_html};
use crate::page::Page;
use bilingual::{Args, Localized};
use catalogues::logs::page as templates;
use etcd_logs::{Certainty, Finding, LineLocation, Member, Note};
use std::ops::Range;

/// The number of events that are shown before the one at the cursor.
const EVENTS_BEFORE_CURSOR: usize = 3;

/// The total number of events that are shown.
const EVENTS_SHOWN: usize = 14;

/// The most members or files that a notice names.
const MAX_NAMES: usize = 5;

impl Page {
    pub(crate) fn render_findings_panel(&self) -> String {
        let problems =
            self.render_findings(templates::PROBLEMS, |finding| !finding.kind.is_harmless());
        let harmless =
            self.render_findings(templates::HARMLESS, |finding| finding.kind.is_harmless());
        let verdict = match problems {
            Some(problems) => self.render_other_clusters() + &problems,
            None => self.render_summary(),
        };
        format!(
            "<section class=\"column scrolls\"><div class=\"logs-findings\" data-name=\"findings\">{}{verdict}{}<div class=\"logs-add\">{}</div>{}</div>{}</section>",
            self.render_input_notices(),
            self.render_notes(),
            self.render_add_files(),
            harmless.unwrap_or_default(),
            self.render_events()
        )
    }

    /// Renders the summary that `raftglass logs` prints, unless the notes take its place.
    fn render_summary(&self) -> String {
        if !self.notes.is_empty() {
            return String::new();
        }
        format!("<p class=\"say\">{}</p>", to_html(&self.analysis.summary(self.view.language)))
    }

    /// Renders a notice about the logs that were ignored, which is also part of the summary.
    fn render_other_clusters(&self) -> String {
        let notice = self.analysis.describe_other_clusters(self.view.language);
        notice.map_or(String::new(), |notice| notice_paragraph(&to_html(&notice)))
    }

    /// Renders a notice for each part of the input that the analysis lacks.
    fn render_input_notices(&self) -> String {
        let analysis = &self.analysis;
        let lines = |count: u64| (count > 0).then(|| count.to_string());
        let partly_read = self.is_partly_read.then(|| self.text(templates::PARTLY_READ));
        [
            partly_read.map_or(String::new(), notice_paragraph),
            self.render_notice(templates::MISSING_LOGS, analysis.missing_logs().map(Member::label)),
            self.render_notice(templates::FILES_WITHOUT_ETCD, analysis.other_files.iter().cloned()),
            self.render_unreadable_files(),
            self.render_notice(templates::UNREAD_LINES, lines(self.progress.unread)),
            self.render_notice(templates::SKIPPED_LINES, lines(self.progress.left_out)),
        ]
        .concat()
    }

    /// Renders what the lines of an excerpt mean, or nothing if the analysis has an answer.
    pub(crate) fn render_notes(&self) -> String {
        if self.notes.is_empty() {
            return String::new();
        }
        let render =
            |note: &Note| format!("<p>{}</p>", to_html(&note.describe(self.view.language)));
        let notes: String = self.notes.iter().map(render).collect();
        format!("<div class=\"logs-notes\" data-name=\"notes\" role=\"status\">{notes}</div>")
    }

    /// Renders a notice with advice for each of the first few files that cannot be read.
    pub(crate) fn render_unreadable_files(&self) -> String {
        let files = self.analysis.unreadable.iter().take(MAX_NAMES);
        let notices = files.map(|(name, problem)| {
            let notice = format!("**{name}** {}", problem.describe(self.view.language));
            notice_paragraph(&to_html(&notice))
        });
        notices.collect()
    }

    /// Renders a notice that lists `items`, or nothing if there are none.
    pub(crate) fn render_notice(
        &self,
        template: Localized,
        items: impl IntoIterator<Item = String>,
    ) -> String {
        let items: Vec<String> = items.into_iter().collect();
        if items.is_empty() {
            return String::new();
        }
        let list = self.join_first(items.into_iter(), MAX_NAMES, ", ");
        let notice = self.format(template, Args::new().text("list", list));
        notice_paragraph(&escape(&notice))
    }

    /// Joins the first `max` items, followed by the number of omitted items, if any.
    pub(crate) fn join_first(
        &self,
        items: impl ExactSizeIterator<Item = String>,
        max: usize,
        separator: &str,
    ) -> String {
        let omitted = items.len().saturating_sub(max);
        let list = Vec::from_iter(items.take(max)).join(separator);
        match omitted {
            0 => list,
            more => {
                self.format(templates::AND_MORE, Args::new().text("list", list).text("count", more))
            }
        }
    }

    /// Renders the findings that `is_included` selects under a heading. Returns `None` if there are
    /// none.
    fn render_findings(
        &self,
        heading: Localized,
        is_included: fn(&Finding) -> bool,
    ) -> Option<String> {
        let findings = self.analysis.findings.iter().enumerate();
        let html: String = findings
            .filter(|(_, finding)| is_included(finding))
            .map(|(index, finding)| self.render_finding(index, finding))
            .collect();
        (!html.is_empty()).then(|| format!("<h2>{}</h2>{html}", self.text(heading)))
    }

    /// Renders the headline of a finding, and its details if it is open.
    fn render_finding(&self, index: usize, finding: &Finding) -> String {
        let explanation = self.analysis.explain(finding, self.view.language);
        let is_open = self.view.open_finding == Some(index);
        let heading = format!(
            "<h3 class=\"logs-head\"><button type=\"button\" data-act=\"finding\" data-first=\"{index}\" aria-expanded=\"{is_open}\">{}<small>{}</small></button></h3>",
            to_html(&explanation.headline),
            self.format_occurrences(finding)
        );
        if !is_open {
            return format!("<article class=\"logs-finding\">{heading}</article>");
        }
        let replay = self.analysis.scenario(finding).map_or(String::new(), |script| {
            format!(
                "<a class=\"button\" data-name=\"replay\" href=\"./?autoplay=true{}\" target=\"_blank\" rel=\"noopener\">{}</a>",
                script_link(&script),
                self.text(templates::REPLAY)
            )
        });
        let lesson = lesson_for(finding.kind).filter(|_| !finding.is_recovery());
        let lesson = lesson.map_or(String::new(), |lesson| {
            format!(
                "<p class=\"note\">{} <a data-name=\"lesson\" href=\"./?lesson={}\" target=\"_blank\" rel=\"noopener\">{}</a></p>",
                self.text(lesson.summary),
                lesson.directory,
                self.format(templates::LESSON, Args::new().text("minutes", lesson.minutes))
            )
        });
        let alternatives = if explanation.unlike.is_empty() {
            String::new()
        } else {
            format!(
                "<details><summary>{}</summary><p class=\"note\">{}</p></details>",
                self.text(match finding.sure {
                    Certainty::Proved => templates::OPEN_QUESTIONS,
                    Certainty::Likely => templates::ALTERNATIVES,
                }),
                to_html(&explanation.unlike)
            )
        };
        let copy = if finding.kind.is_harmless() {
            String::new()
        } else {
            format!(
                "<button type=\"button\" class=\"button go\" data-copy=\"{}\" data-done=\"{}\">{}</button>",
                escape(&self.plain_text_report(finding, &explanation)),
                self.text(templates::COPIED),
                self.text(templates::COPY_REPORT)
            )
        };
        format!(
            "<article class=\"logs-finding is-open\" data-name=\"finding\">{heading}<p class=\"why\">{}{}{}</p>\
             <p class=\"try\"><b>{}</b> {}</p>\
             <div class=\"deeds\">{copy}{replay}</div>{lesson}\
             {alternatives}{}</article>",
            to_html(&explanation.why),
            self.view.language.sentence_separator(),
            to_html(&explanation.sure),
            self.text(templates::REMEDY),
            to_html(&explanation.remedy),
            self.render_evidence(finding)
        )
    }

    /// Renders the lines that support a finding, as buttons that move the cursor to them.
    fn render_evidence(&self, finding: &Finding) -> String {
        let buttons = finding.lines.iter().enumerate().map(|(index, location)| {
            format!(
                "<button type=\"button\" class=\"logs-evidence\" data-act=\"proof\" data-first=\"{index}\">{}</button>",
                self.render_quote(*location)
            )
        });
        format!(
            "<details data-name=\"proof\"><summary>{} ({})</summary>{}</details>",
            self.text(templates::EVIDENCE),
            finding.lines.len(),
            buttons.collect::<String>()
        )
    }

    /// Renders the file name and number of a line, and its text once that is loaded.
    fn render_quote(&self, location: LineLocation) -> String {
        let file_and_line = self.analysis.format_location(location);
        let file = file_and_line.rsplit_once(':').map_or("", |(file, _)| file);
        let label = self
            .format(templates::LINE, Args::new().text("file", file).text("line", location.line));
        let text = self.line_text(location).map_or(String::new(), escape);
        format!("<code>{}<br>{text}</code>", escape(&label))
    }

    fn render_events(&self) -> String {
        let events: String =
            self.visible_events().filter_map(|index| self.render_event(index)).collect();
        format!(
            "<details class=\"logs-events\"><summary>{}</summary><ol data-name=\"events\">{events}</ol></details>",
            self.text(templates::EVENTS)
        )
    }

    /// Returns the indexes of the listed events around the cursor.
    fn visible_events(&self) -> Range<usize> {
        let first = self.view.cursor.saturating_sub(EVENTS_BEFORE_CURSOR);
        first..(first + EVENTS_SHOWN).min(self.listed_events.len())
    }

    /// Returns the lines of the visible events that have no description, and so are quoted instead.
    pub(crate) fn lines_without_description(&self) -> impl Iterator<Item = LineLocation> {
        let events = self.visible_events().filter_map(|index| self.listed_event(index));
        events.filter(|event| self.describe_event(event).is_none()).map(|event| event.place)
    }

    /// Renders one listed event. Its line is quoted if it is at the cursor or has no description.
    fn render_event(&self, index: usize) -> Option<String> {
        let event = self.listed_event(index)?;
        let is_current = index == self.view.cursor;
        let description = self.describe_event(event);
        let description = description.map_or(String::new(), |text| to_html(&text));
        let quote = if is_current || description.is_empty() {
            self.render_quote(event.place)
        } else {
            String::new()
        };
        let aria_current = if is_current { " aria-current=\"true\"" } else { "" };
        let time = if self.analysis.has_timestamps() {
            format!("<time>{}</time>", self.view.zone.clock_without_hour(event.at.0))
        } else {
            String::new()
        };
        Some(format!(
            "<li><button type=\"button\" class=\"logs-event\" data-act=\"event\" data-first=\"{index}\"{aria_current}>{time}<span>{description}{quote}</span></button></li>"
        ))
    }
}

pub(crate) fn notice_paragraph(html: &str) -> String {
    format!("<p class=\"note logs-notice\">{html}</p>")
}
