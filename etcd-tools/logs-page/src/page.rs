//! The state of the page, how it is loaded, and the top-level rendering.
use crate::event_message::event_text;
use crate::lookup::Lookup;
use crate::members::Comparison;
use crate::time::UtcOffset;
use crate::view::View;
use bilingual::{Args, Localized, escape_controls};
use catalogues::logs::page as templates;
use etcd_logs::{
    Analysis, Event, EventKind, Language, LineLocation, LogEnd, Note, ReadProgress, Span, Time,
};
use std::collections::{BTreeMap, BTreeSet};

/// A quoted log line is truncated to this many characters.
const MAX_LINE_CHARS: usize = 400;

/// A shorter member ID is not annotated with a name, because it could be part of other text.
const MIN_ANNOTATED_ID_LENGTH: usize = 12;

/// The screen that the page shows.
pub(crate) enum Screen {
    /// The introduction and the ways to provide files.
    Start,
    /// The progress of reading log files.
    Reading {
        total_bytes: u64,
        /// The name of the file that the latest chunk came from.
        current_file: String,
    },
    /// The analysis of log files.
    Analysis,
    /// The comparison of data directories.
    Comparison(Box<Comparison>),
}

/// The state of the etcd logs page.
pub struct Page {
    /// How much of the log files has been read.
    pub progress: ReadProgress,
    /// Whether the files are the built-in example.
    pub is_example: bool,
    /// Whether the user stopped reading, or a file could not be read to its end.
    pub(crate) is_partly_read: bool,
    pub(crate) screen: Screen,
    pub(crate) analysis: Analysis,
    pub(crate) lookup: Lookup,
    /// The number of files that the events are from.
    pub(crate) log_count: usize,
    /// What the lines mean, if the analysis shows no cause.
    pub(crate) notes: Vec<Note>,
    /// The role spans of each member, in chronological order.
    pub(crate) spans: Vec<Vec<Span>>,
    /// For each member, its last Raft log entry at each time when a line reports it.
    pub(crate) log_ends: Vec<Vec<(Time, LogEnd)>>,
    /// The events that the cursor can visit, as indexes into the events of the analysis.
    pub(crate) listed_events: Vec<u32>,
    pub(crate) view: View,
    pub(crate) utc_offset: UtcOffset,
    /// The text of the lines that have been loaded, by file number and byte offset.
    line_texts: BTreeMap<(u32, u64), String>,
}

impl Page {
    /// Creates a page without files. `language` is a BCP 47 tag. `utc_offset` returns the minutes
    /// by which local time is ahead of UTC at a time in milliseconds since 1970.
    pub fn new(language: &str, utc_offset: fn(i64) -> i64) -> Self {
        let language =
            if language.starts_with("zh") { Language::Chinese } else { Language::English };
        Self {
            progress: ReadProgress::default(),
            is_example: false,
            is_partly_read: false,
            screen: Screen::Start,
            analysis: Analysis::default(),
            lookup: Lookup::default(),
            log_count: 0,
            notes: Vec::new(),
            spans: Vec::new(),
            log_ends: Vec::new(),
            listed_events: Vec::new(),
            view: View::new(language),
            utc_offset,
            line_texts: BTreeMap::new(),
        }
    }

    /// Returns whether the page shows or is reading the user's files, to which new ones are added.
    pub fn has_files(&self) -> bool {
        match &self.screen {
            Screen::Start => false,
            Screen::Reading { .. } | Screen::Analysis => !self.is_example,
            Screen::Comparison(comparison) => comparison.has_cluster(),
        }
    }

    /// Shows the progress bar for reading files with a total size of `bytes`.
    pub fn start_reading(&mut self, bytes: u64) {
        self.screen = Screen::Reading { total_bytes: bytes, current_file: String::new() };
        self.progress = ReadProgress::default();
    }

    /// Updates the progress bar after a chunk of the file called `file_name` has been read.
    pub fn show_progress(&mut self, file_name: &str, progress: ReadProgress) {
        self.progress = progress;
        if let Screen::Reading { current_file, .. } = &mut self.screen {
            file_name.clone_into(current_file);
        }
    }

    /// Shows an analysis, zoomed out, with its most severe finding open and the cursor on that
    /// finding's first evidence line. Shows the start screen instead if there are no events to
    /// list.
    pub fn show_analysis(&mut self, mut analysis: Analysis, progress: ReadProgress) {
        self.is_partly_read = false;
        if let Screen::Reading { total_bytes, current_file } = &self.screen
            && progress.bytes < *total_bytes
        {
            self.is_partly_read = true;
            // The current file ended early although it is not truncated.
            analysis.unreadable.pop_if(|(name, problem)| {
                problem.is_truncation() && name.starts_with(current_file.as_str())
            });
        }
        self.progress = progress;
        self.line_texts.clear();
        self.notes.clear();
        self.spans = vec![Vec::new(); analysis.members.len()];
        for span in &analysis.spans {
            self.spans[span.member].push(span.clone());
        }
        self.log_ends = log_ends_by_member(&analysis);
        self.lookup = Lookup::new(&analysis);
        self.log_count = BTreeSet::from_iter(analysis.events.iter().map(|it| it.place.file)).len();
        self.listed_events = events_to_list(&analysis, &self.lookup);
        self.screen = if self.listed_events.is_empty() { Screen::Start } else { Screen::Analysis };
        self.analysis = analysis;
        self.view.cursor = 0;
        self.view.open_finding = (!self.analysis.findings.is_empty()).then_some(0);
        self.show_all();
        self.go_to_evidence(0);
    }

    /// Adds the notes of [`Reader::notes`](etcd_logs::Reader::notes) to the analysis that is shown.
    pub fn show_notes(&mut self, notes: Vec<Note>) {
        self.notes = notes;
    }

    /// Stores the text of a line that [`missing_lines`](Self::missing_lines) asked for. Truncates a
    /// long line, and adds names after member IDs.
    pub fn set_line(&mut self, place: LineLocation, text: &str) {
        let text: String = text.trim_end().chars().take(MAX_LINE_CHARS).collect();
        let text = self.annotate_member_ids(escape_controls(&text.replace('\t', " ")));
        self.line_texts.insert((place.file, place.offset), text);
    }

    /// Inserts a member's name after each occurrence of its ID. etcd prints IDs in hexadecimal, but
    /// in decimal in lists of voters.
    fn annotate_member_ids(&self, mut text: String) -> String {
        for member in &self.analysis.members {
            let Some(name) = &member.name else { continue };
            let ids = [format!("{:x}", member.id), member.id.to_string()];
            for id in ids.iter().filter(|id| id.len() >= MIN_ANNOTATED_ID_LENGTH) {
                text = text.replace(id, &format!("{id} ({name})"));
            }
        }
        text
    }

    /// Returns the locations of the lines that the page quotes but whose text is not loaded yet.
    pub fn missing_lines(&self) -> Vec<LineLocation> {
        if !matches!(self.screen, Screen::Analysis) {
            return Vec::new();
        }
        let at_cursor = self.listed_event(self.view.cursor).map(|event| event.place);
        let evidence = self.open_finding().into_iter().flat_map(|finding| finding.lines.clone());
        let quoted = at_cursor.into_iter().chain(evidence).chain(self.lines_without_description());
        quoted.filter(|location| self.line_text(*location).is_none()).collect()
    }

    /// Returns the text of a line, if it has been loaded.
    pub(crate) fn line_text(&self, location: LineLocation) -> Option<&str> {
        self.line_texts.get(&(location.file, location.offset)).map(String::as_str)
    }

    /// Returns the event at `index` in [`listed_events`](Self::listed_events).
    pub(crate) fn listed_event(&self, index: usize) -> Option<&Event> {
        Some(&self.analysis.events[*self.listed_events.get(index)? as usize])
    }

    /// Describes an event in the page's language, or returns `None` if it is not worth showing.
    pub(crate) fn describe_event(&self, event: &Event) -> Option<String> {
        event_text(&self.analysis, &self.lookup, event, self.view.language)
    }

    /// Returns the end of a period in microseconds. An open period lasts until the logs end.
    pub(crate) fn end_time(&self, until: Option<Time>) -> i64 {
        until.unwrap_or(self.analysis.end).0
    }

    /// Returns a text without placeholders in the page's language.
    pub(crate) fn text(&self, template: Localized) -> &'static str {
        template.get(self.view.language)
    }

    /// Fills in a template in the page's language. The result is not HTML-escaped.
    pub(crate) fn format(&self, template: Localized, args: Args) -> String {
        template.format(self.view.language, &args)
    }

    /// Returns whether there is a diagram to draw, which needs members and times.
    fn has_timeline(&self) -> bool {
        !self.analysis.members.is_empty() && self.analysis.has_timestamps()
    }

    /// Renders the findings without the diagram and its controls.
    fn render_excerpt(&self) -> String {
        let totals =
            if self.analysis.leaders.is_empty() { String::new() } else { self.render_totals() };
        format!(
            "<div class=\"logs-excerpt\">{totals}{}<p class=\"note\">{}</p></div>",
            self.render_findings_panel(),
            self.text(templates::PRIVACY)
        )
    }

    /// Renders the page as HTML.
    pub fn draw(&self) -> String {
        let body = match &self.screen {
            Screen::Start => self.render_start(),
            Screen::Reading { total_bytes, .. } => self.render_progress(*total_bytes),
            Screen::Comparison(comparison) => self.render_comparison(comparison),
            Screen::Analysis if !self.has_timeline() => self.render_excerpt(),
            Screen::Analysis => format!(
                "<div class=\"bench\"><section class=\"sheet\">{}{}{}</section>{}</div>{}",
                self.render_totals(),
                self.render_diagram(),
                self.render_legend(),
                self.render_findings_panel(),
                self.render_footer()
            ),
        };
        let tag = self.text(templates::LANGUAGE_TAG);
        format!("<div lang=\"{tag}\">{}{body}</div>", self.render_header())
    }
}

/// Collects, for each member, the last Raft log entries that its lines report.
fn log_ends_by_member(analysis: &Analysis) -> Vec<Vec<(Time, LogEnd)>> {
    let mut log_ends = vec![Vec::new(); analysis.members.len()];
    for event in &analysis.events {
        if let Some(member) = event.member
            && let EventKind::RaftStarted { last, .. }
            | EventKind::VoteRequested { last, .. }
            | EventKind::VoteAnswered { last, .. } = &event.kind
        {
            log_ends[member].push((event.at, *last));
        }
    }
    log_ends
}

/// Returns the indexes of the events that have a description or are evidence for a finding.
fn events_to_list(analysis: &Analysis, lookup: &Lookup) -> Vec<u32> {
    let findings = analysis.findings.iter();
    let evidence: BTreeSet<LineLocation> =
        findings.flat_map(|finding| finding.lines.clone()).collect();
    let mut listed = Vec::new();
    // A description is listed once even if it repeats, for example for both streams of a
    // connection.
    let mut previous = None;
    for (index, event) in (0..).zip(&analysis.events) {
        let text = event_text(analysis, lookup, event, Language::English);
        if (text.is_some() && text != previous) || evidence.contains(&event.place) {
            listed.push(index);
        }
        previous = text;
    }
    listed
}
