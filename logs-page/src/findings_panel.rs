//! The column next to the picture: the findings, and the events around the cursor.
use crate::lesson::lesson;
use crate::markup::{escape, rich};
use crate::page::Page;
use crate::sentence::sentence;
use crate::words::{self, fill};
use etcd_logs::{Finding, Member, Place};
use std::ops::Range;

/// Events listed before the one at the cursor, and in total.
const EVENTS_BEFORE: usize = 3;
const EVENTS_SHOWN: usize = 14;

const MAX_NAMES: usize = 5;

impl Page {
    pub(crate) fn column(&self) -> String {
        let list = |title, harmless: bool| {
            let all = self.story.findings.iter().enumerate();
            let drawn: String = all
                .filter(|(_, finding)| finding.kind.is_harmless() == harmless)
                .map(|(at, finding)| self.finding(at, finding))
                .collect();
            (!drawn.is_empty()).then(|| format!("<h2>{}</h2>{drawn}", self.text(title)))
        };
        let nothing = self.text(match self.story.leaders.is_empty() {
            true => words::NO_LEADER_NAMED,
            false => words::NOTHING_WRONG,
        });
        let wrong = list(words::WRONG, false).unwrap_or(format!("<p class=\"say\">{nothing}</p>"));
        let harmless = list(words::HARMLESS, true).unwrap_or_default();
        let unread = Some(self.progress.unread).filter(|lines| *lines > 0);
        let unread = unread.map(|lines| lines.to_string());
        format!(
            "<section class=\"column scrolls\"><div class=\"logs-findings\" data-name=\"findings\">{}{}{}{}{wrong}{harmless}</div>{}</section>",
            self.names(words::MISSING, self.story.missing_logs().map(Member::label)),
            self.names(words::OTHER_FILE, self.story.other_files.iter().cloned()),
            self.problems(),
            self.names(words::UNREAD, unread),
            self.events()
        )
    }

    /// Files that cannot be read, and what to do.
    pub(crate) fn problems(&self) -> String {
        let problems = self.story.unreadable.iter().take(MAX_NAMES);
        let notes = problems.map(|(name, problem)| {
            let note = format!("**{name}** {}", problem.say(self.view.language));
            format!("<p class=\"note logs-names\">{}</p>", rich(&note))
        });
        notes.collect()
    }

    /// A note about some names or numbers; empty without any.
    fn names(&self, note: words::Words, names: impl IntoIterator<Item = String>) -> String {
        let names: Vec<String> = names.into_iter().collect();
        if names.is_empty() {
            return String::new();
        }
        let shown = names[..names.len().min(MAX_NAMES)].join(", ");
        let list = match names.len().saturating_sub(MAX_NAMES) {
            0 => shown,
            more => fill(self.text(words::AND_MORE), &[&shown, &more]),
        };
        let note = fill(self.text(note), &[&list]);
        format!("<p class=\"note logs-names\">{}</p>", escape(&note))
    }

    fn finding(&self, at: usize, finding: &Finding) -> String {
        let explanation = self.story.say(finding, self.view.language);
        let open = self.view.finding == Some(at);
        let head = format!(
            "<h3 class=\"logs-head\"><button type=\"button\" data-act=\"finding\" data-first=\"{at}\" aria-expanded=\"{open}\">{}<small>{}</small></button></h3>",
            rich(&explanation.headline),
            self.when(finding)
        );
        if !open {
            return format!("<article class=\"logs-finding\">{head}</article>");
        }
        let replay = self.story.scenario(finding).map_or(String::new(), |script| {
            format!(
                "<a class=\"button\" data-name=\"replay\" href=\"./?autoplay=true{}\" target=\"_blank\" rel=\"noopener\">{}</a>",
                crate::link::link(&script),
                self.text(words::REPLAY)
            )
        });
        let lesson = lesson(finding.kind).map_or(String::new(), |lesson| {
            format!(
                "<p class=\"note\">{} <a data-name=\"lesson\" href=\"./?lesson={}\" target=\"_blank\" rel=\"noopener\">{}</a></p>",
                self.text(lesson.summary),
                lesson.folder,
                fill(self.text(words::LESSON), &[&lesson.minutes])
            )
        });
        let copy = match finding.kind.is_harmless() {
            true => String::new(),
            false => format!(
                "<button type=\"button\" class=\"button go\" data-copy=\"{}\" data-done=\"{}\">{}</button>",
                escape(&self.report(finding, &explanation)),
                self.text(words::COPIED),
                self.text(words::COPY)
            ),
        };
        let proofs = finding.lines.iter().enumerate();
        let proofs: String = proofs
            .map(|(line, place)| self.proof(line, *place))
            .collect();
        format!(
            "<article class=\"logs-finding is-open\" data-name=\"finding\">{head}<p class=\"why\">{} {}</p>\
             <p class=\"try\"><b>{}</b> {}</p>\
             <div class=\"deeds\">{copy}{replay}</div>{lesson}\
             <details><summary>{}</summary><p class=\"note\">{}</p></details>\
             <details data-name=\"proof\"><summary>{} ({})</summary>{proofs}</details></article>",
            rich(&explanation.why),
            rich(&explanation.sure),
            self.text(words::REMEDY),
            rich(&explanation.remedy),
            self.text(words::UNLIKE),
            rich(&explanation.unlike),
            self.text(words::PROOF),
            finding.lines.len()
        )
    }

    fn proof(&self, line: usize, place: Place) -> String {
        format!(
            "<button type=\"button\" class=\"logs-proof\" data-act=\"proof\" data-first=\"{line}\">{}</button>",
            self.quote(place)
        )
    }

    /// The position of a line, and its text once it is available.
    fn quote(&self, place: Place) -> String {
        let text = self.line(place).map_or(String::new(), escape);
        format!("<code>{}<br>{text}</code>", self.place(place))
    }

    fn events(&self) -> String {
        let events: String = self
            .visible_events()
            .map(|at| self.event_item(at))
            .collect();
        format!(
            "<details class=\"logs-events\"><summary>{}</summary><ol data-name=\"events\">{events}</ol></details>",
            self.text(words::WROTE)
        )
    }

    fn visible_events(&self) -> Range<usize> {
        let first = self.view.cursor.saturating_sub(EVENTS_BEFORE);
        first..(first + EVENTS_SHOWN).min(self.listed.len())
    }

    /// The lines of events without a sentence: for these the line itself is shown.
    pub(crate) fn unexplained(&self) -> impl Iterator<Item = Place> {
        let events = self.visible_events().filter_map(|at| self.event(at));
        events
            .filter(|event| sentence(&self.story, event, self.view.language).is_none())
            .map(|event| event.place)
    }

    fn event_item(&self, at: usize) -> String {
        let Some(event) = self.event(at) else {
            return String::new();
        };
        let is_here = at == self.view.cursor;
        let sentence = sentence(&self.story, event, self.view.language);
        let sentence = sentence.map_or(String::new(), |sentence| rich(&sentence));
        let quote = match is_here || sentence.is_empty() {
            true => self.quote(event.place),
            false => String::new(),
        };
        format!(
            "<li><button type=\"button\" class=\"logs-event\" data-act=\"event\" data-first=\"{at}\"{}><time>{}</time><span>{sentence}{quote}</span></button></li>",
            if is_here {
                " aria-current=\"true\""
            } else {
                ""
            },
            &self.view.zone.exact(event.at.0)[3..]
        )
    }
}
