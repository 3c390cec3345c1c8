//! The page as a whole: its state, and what is around the picture and the findings.
use crate::markup::{escape, plain, rich};
use crate::members::Members;
use crate::sentence::sentence;
use crate::time::{UtcOffset, Zone};
use crate::view::View;
use crate::words::{self, Words, fill};
use etcd_logs::{
    Event, EventKind, Kind, Language, LogEnd, Place, Progress, Span, Story, Time, duration,
};
use std::collections::{BTreeMap, BTreeSet};

/// What the page shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Stage {
    /// Ways to provide files.
    Start,
    /// The progress of reading files with this total size.
    Reading(u64),
    /// The story.
    Loaded,
}

pub struct Page {
    pub progress: Progress,
    pub(crate) stage: Stage,
    pub(crate) story: Story,
    /// The spans of each member, in order of time.
    pub(crate) spans: Vec<Vec<Span>>,
    /// The last log entry of each member, at each time when a line shows it.
    pub(crate) log_ends: Vec<Vec<(Time, LogEnd)>>,
    /// The events that are shown: indexes into those of the story.
    pub(crate) listed: Vec<u32>,
    pub(crate) view: View,
    pub(crate) utc_offset: UtcOffset,
    lines: BTreeMap<(u32, u64), String>,
    pub(crate) members: Members,
}

impl Page {
    /// Creates a page without files, in the language of a BCP 47 tag. `utc_offset` returns the minutes by which local time is ahead
    /// of UTC at a time in milliseconds since 1970.
    pub fn new(language: &str, utc_offset: fn(i64) -> i64) -> Self {
        let language = match language.starts_with("zh") {
            true => Language::Chinese,
            false => Language::English,
        };
        Self {
            progress: Progress::default(),
            stage: Stage::Start,
            story: Story::default(),
            spans: Vec::new(),
            log_ends: Vec::new(),
            listed: Vec::new(),
            view: View {
                language,
                zone: Zone(None),
                size: (0.0, 0.0),
                letter: 13.5,
                from: 0,
                until: 1,
                cursor: 0,
                finding: None,
            },
            utc_offset,
            lines: BTreeMap::new(),
            members: Members::default(),
        }
    }

    /// Shows the progress of reading files with this total size.
    pub fn start_reading(&mut self, bytes: u64) {
        self.stage = Stage::Reading(bytes);
        self.members = Members::default();
        self.progress = Progress::default();
    }

    /// Shows a story, beginning with its worst finding.
    pub fn show_story(&mut self, story: Story, progress: Progress) {
        self.progress = progress;
        self.lines.clear();
        self.spans = vec![Vec::new(); story.members.len()];
        for span in &story.spans {
            self.spans[span.member].push(span.clone());
        }
        self.log_ends = vec![Vec::new(); story.members.len()];
        for event in &story.events {
            if let (
                Some(member),
                EventKind::RaftStarted { last, .. }
                | EventKind::VoteRequested { last, .. }
                | EventKind::VoteAnswered { last, .. },
            ) = (event.member, &event.kind)
            {
                self.log_ends[member].push((event.at, *last));
            }
        }
        let findings = story.findings.iter();
        let proofs: BTreeSet<Place> = findings.flat_map(|finding| finding.lines.clone()).collect();
        // A connection has two streams, and a leader several followers: repeated sentences are shown once.
        let mut previous = None;
        self.listed.clear();
        for (at, event) in story.events.iter().enumerate() {
            let sentence = sentence(&story, event, Language::English);
            let is_new = sentence.is_some() && sentence != previous;
            if is_new || proofs.contains(&event.place) {
                self.listed.push(at as u32);
            }
            previous = sentence;
        }
        self.stage = match self.listed.is_empty() {
            true => Stage::Start,
            false => Stage::Loaded,
        };
        self.story = story;
        self.view.cursor = 0;
        self.view.finding = (!self.story.findings.is_empty()).then_some(0);
        self.show_all();
        self.go_to_proof(0);
    }

    pub fn set_line(&mut self, place: Place, text: &str) {
        let text: String = text.chars().take(400).collect();
        let text = self.name_ids(text);
        self.lines.insert((place.file, place.offset), text);
    }

    /// Adds the name of a member after its id, which etcd prints in hexadecimal, and in decimal among the voters.
    fn name_ids(&self, mut text: String) -> String {
        for member in &self.story.members {
            let Some(name) = &member.name else { continue };
            let ids = [format!("{:x}", member.id), member.id.to_string()];
            // Ids of real members are long; a short one would be found in other words.
            for id in ids.iter().filter(|id| id.len() >= 12) {
                text = text.replace(id, &format!("{id} ({name})"));
            }
        }
        text
    }

    /// Lines on the page whose text is missing.
    pub fn missing_lines(&self) -> Vec<Place> {
        if self.stage != Stage::Loaded {
            return Vec::new();
        }
        let finding = self.view.finding.and_then(|at| self.story.findings.get(at));
        let proofs = finding.map_or(Vec::new(), |finding| finding.lines.clone());
        let here = self.event(self.view.cursor).map(|event| event.place);
        let shown = here.into_iter().chain(proofs).chain(self.unexplained());
        shown.filter(|place| self.line(*place).is_none()).collect()
    }

    pub(crate) fn line(&self, place: Place) -> Option<&str> {
        self.lines
            .get(&(place.file, place.offset))
            .map(String::as_str)
    }

    /// An event, by its index in `listed`.
    pub(crate) fn event(&self, index: usize) -> Option<&Event> {
        self.listed
            .get(index)
            .map(|event| &self.story.events[*event as usize])
    }

    /// `m1.log, line 101`
    pub(crate) fn place(&self, place: Place) -> String {
        let name = self.story.place(place);
        let name = name.rsplit_once(':').map_or("", |(name, _)| name);
        escape(&fill(self.text(words::LINE), &[&name, &place.line]))
    }

    pub(crate) fn text(&self, words: Words) -> &'static str {
        words[self.view.language as usize]
    }

    /// Draws the page as markup.
    pub fn draw(&self) -> String {
        let body = match self.stage {
            Stage::Start if let Some(read) = &self.members.read => self.members(read),
            Stage::Start => self.start(),
            Stage::Reading(bytes) => self.reading(bytes),
            Stage::Loaded => format!(
                "<div class=\"bench\"><section class=\"sheet\">{}{}{}</section>{}</div>{}",
                self.totals(),
                self.lanes(),
                self.legend(),
                self.column(),
                self.footer()
            ),
        };
        let tag = match self.view.language {
            Language::English => "en",
            Language::Chinese => "zh-Hans",
        };
        format!("<div lang=\"{tag}\">{}{body}</div>", self.header())
    }

    fn header(&self) -> String {
        let is_loaded = self.stage == Stage::Loaded;
        let zone = &self.view.zone;
        let (from, until) = (self.story.start.0, self.story.end.0);
        let (date, last) = (zone.date(from), zone.date(until));
        let begins = format!("{date} {}", zone.clock(from));
        let ends = match date == last {
            true => zone.clock(until),
            false => format!("{last} {}", zone.clock(until)),
        };
        let files = match self.story.files.len() {
            1 => fill(self.text(words::FILE), &[&begins, &ends]),
            count => fill(self.text(words::FILES), &[&count, &begins, &ends]),
        };
        let name = match is_loaded {
            true => format!(
                "<h1 class=\"name\">{}<small> · {files}</small></h1>",
                self.text(words::CLUSTER)
            ),
            false => String::new(),
        };
        let zone_button = |value: u8, text: &str| {
            let pressed = zone.0.is_some() == (value == 1);
            format!(
                "<button type=\"button\" data-act=\"zone\" data-first=\"{value}\" aria-pressed=\"{pressed}\">{text}</button>"
            )
        };
        let tools = match is_loaded {
            true => format!(
                "<div class=\"segment\" role=\"group\" aria-label=\"{}\">{}{}</div>\
                 <button type=\"button\" class=\"top\" data-act=\"home\" data-name=\"other-files\">{}</button>",
                self.text(words::ZONE),
                zone_button(0, "UTC"),
                zone_button(1, self.text(words::LOCAL)),
                self.text(words::OTHER_FILES)
            ),
            false => String::new(),
        };
        format!(
            "<header class=\"header\"><a class=\"logo\" href=\"./\" aria-label=\"{}\">{LOGO}<span aria-hidden=\"true\">Raftglass</span></a>{name}\
             <nav>{tools}<a class=\"top learn\" href=\"./\">{}</a>\
             <button type=\"button\" class=\"top\" data-act=\"language\">{}</button></nav></header>",
            self.text(words::HOME),
            self.text(words::LEARN),
            self.text(words::LANGUAGE)
        )
    }

    /// The most important numbers.
    fn totals(&self) -> String {
        let story = &self.story;
        let members = story.members.iter().filter(|member| !member.foreign);
        // A leader from the very beginning was elected before.
        let elections = story.leaders.iter().filter(|lead| lead.from > story.start);
        let gaps = story.gaps.iter();
        let gaps = gaps.filter(|gap| !gap.kept_out && gap.cause != Kind::EverybodyStopped);
        let leaderless: i64 = gaps
            .map(|gap| gap.until.unwrap_or(story.end).0 - gap.from.0)
            .sum();
        let last = story.leaders.last().filter(|lead| lead.until.is_none());
        let shutdown = story.gaps.iter().rfind(|gap| gap.until.is_none());
        let shutdown = shutdown.filter(|gap| gap.cause == Kind::EverybodyStopped);
        let is_unknown = story.leaders.is_empty() && story.gaps.is_empty();
        // Without all logs, the others may have had a leader when a member had none.
        let is_partial =
            story.missing_logs().next().is_some() && story.gaps.iter().any(|gap| gap.kept_out);
        let leaderless = match is_unknown || (is_partial && leaderless == 0) {
            true => self.text(words::UNKNOWN).to_owned(),
            false => duration(leaderless, self.view.language),
        };
        let total = |value: &str, name: &str| format!("<div><dd>{value}</dd><dt>{name}</dt></div>");
        // The logs name the last leader, but not when it stopped leading.
        let is_open = story.leaders.last().is_some_and(|lead| !lead.ended);
        let at_the_end = match (last, shutdown) {
            (Some(lead), _) => total(
                &escape(&story.members[lead.leader].label()),
                &fill(self.text(words::LEADS_NOW), &[&lead.term]),
            ),
            (None, Some(gap)) => total(
                &self.view.zone.clock(gap.from.0),
                self.text(words::ALL_STOPPED),
            ),
            _ if is_unknown || is_open => {
                total(self.text(words::UNKNOWN), self.text(words::NOBODY_NOW))
            }
            _ => total(self.text(words::NOBODY), self.text(words::NOBODY_NOW)),
        };
        let count = |count: usize, one, many| {
            let name = if count == 1 { one } else { many };
            total(&count.to_string(), self.text(name))
        };
        format!(
            "<dl class=\"sums\">{}{}{}{at_the_end}</dl>",
            count(members.count(), words::MEMBER, words::MEMBERS),
            count(elections.count(), words::ELECTION, words::ELECTIONS),
            total(&leaderless, self.text(words::LEADERLESS)),
        )
    }

    fn footer(&self) -> String {
        let button = |(act, first): (&str, &str), name: &str, label, path: &str, off: bool| {
            let label = self.text(label);
            format!(
                "<button type=\"button\" class=\"control\" data-act=\"{act}\" data-first=\"{first}\" data-name=\"{name}\" \
                 aria-label=\"{label}\" title=\"{label}\"{}><svg width=\"20\" height=\"20\" aria-hidden=\"true\">\
                 <path class=\"control__line\" d=\"{path}\"/></svg></button>",
                if off { " disabled" } else { "" }
            )
        };
        let (cursor, count) = (self.view.cursor, self.listed.len());
        let (is_first, is_last) = (cursor == 0, cursor + 1 >= count);
        format!(
            "<footer class=\"logs-foot\"><div class=\"transport\">{}{}\
             <p class=\"when\"><b data-name=\"now\">{}</b>{}</p></div>\
             <div class=\"transport\">{}{}<button type=\"button\" class=\"top\" data-act=\"whole\">{}</button></div>\
             <p class=\"logs-now\">{}</p><p class=\"note\">{}</p></footer>",
            button(("step", "-1"), "back", words::BACK, LEFT, is_first),
            button(("step", "1"), "forward", words::FORWARD, RIGHT, is_last),
            self.view.zone.exact(self.now()),
            fill(self.text(words::POSITION), &[&(cursor + 1), &count]),
            button(("zoom", "0.5"), "zoom-out", words::ZOOM_OUT, MINUS, false),
            button(("zoom", "2"), "zoom-in", words::ZOOM_IN, PLUS, false),
            self.text(words::WHOLE),
            rich(&self.cursor_sentence()),
            self.text(words::PRIVATE)
        )
    }

    /// The event at the cursor in one line, for screen readers.
    pub(crate) fn cursor_text(&self) -> String {
        let time = self.view.zone.exact(self.now());
        format!("{time} {}", plain(&self.cursor_sentence()))
    }

    fn cursor_sentence(&self) -> String {
        let event = self.event(self.view.cursor);
        let sentence = event.and_then(|event| sentence(&self.story, event, self.view.language));
        sentence.unwrap_or_default()
    }
}

// The paths of the icons in the footer.
const LEFT: &str = "M13 4 7 10l6 6";
const RIGHT: &str = "m7 4 6 6-6 6";
const MINUS: &str = "M4 10h12";
const PLUS: &str = "M4 10h12M10 4v12";

const LOGO: &str = "<svg width=\"20\" height=\"20\" aria-hidden=\"true\"><circle cx=\"10\" cy=\"4\" r=\"3\" fill=\"currentColor\"/>\
    <circle cx=\"4\" cy=\"15\" r=\"3\"/><circle cx=\"16\" cy=\"15\" r=\"3\"/><path d=\"M8.6 6.6 5.3 12.4M11.4 6.6l3.3 5.8\"/></svg>";
