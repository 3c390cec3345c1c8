//! The story column: what just happened in one sentence, why, and what to try next. The crate `story` chooses the sentences.

#[cfg(test)]
mod tests;

use super::library;
use super::source::{self, SourceVm};
use super::words::{self, Field, time};
use crate::action::{Action, Time};
use crate::i18n::args;
use crate::store::prefs::Depth;
use crate::store::{Store, catalogue};
use ::script::library::DEFAULT_NODES;
use ::story::narration::{self, DETAIL, Sentence};
use ::story::prose::{Piece, Prose};

/// Number of earlier steps that are listed.
const MAX_PAST: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub struct StoryVm {
    pub headline: Prose,
    pub why: Prose,
    /// What to try.
    pub next: Prose,
    /// Whether `next` is a step forward.
    pub forward: bool,
    /// The next recorded input, which playing on repeats.
    pub repeats: Option<String>,
    /// Whether an invariant is violated.
    pub bad: bool,
    /// Numbers and source behind the sentence.
    pub facts: FactsVm,
    /// Earlier steps, newest first.
    pub past: Vec<PastVm>,
}

/// What the opening page offers.
#[derive(Clone, Debug, PartialEq)]
pub struct WelcomeVm {
    pub title: String,
    /// `Propose x=1`.
    pub propose: String,
    /// The lesson to begin or continue: its path, label and details.
    pub lesson: (String, String, String),
    /// The last saved run: its name and its title.
    pub run: Option<(String, String)>,
}

/// `None` once anything was done.
pub fn welcome(store: &Store) -> Option<WelcomeVm> {
    let locale = store.view.prefs.locale;
    let title = match store.run.setup.nodes {
        DEFAULT_NODES => "welcome.title",
        _ => "welcome.title_any",
    };
    store.is_first_visit().then(|| WelcomeVm {
        title: locale.text(title).into_owned(),
        propose: locale.fill("welcome.propose", args![value = store.suggestion()]),
        lesson: next_lesson(store),
        run: store
            .saved_runs
            .first()
            .map(|run| (run.name.clone(), library::run(store, run).title)),
    })
}

/// The first lesson, or the next one.
fn next_lesson(store: &Store) -> (String, String, String) {
    let locale = store.view.prefs.locale;
    let (path, next) = library::next(store);
    let (id, minutes) = next.map_or(("", 0), |one| (one.0, one.1));
    let title = catalogue::title(id, locale).unwrap_or_default();
    let progress = store
        .study
        .lesson_progress
        .of(id)
        .map(|record| record.cards);
    let (text, details) = match progress {
        Some((at, count)) if at < count => (
            locale.fill("welcome.go_on", args![title]),
            locale.fill("lesson.step", args![at, all = count]),
        ),
        _ if store.study.lesson_progress.is_empty() => (
            locale.text("welcome.learn").into_owned(),
            locale.fill("welcome.learn_more", args![minutes]),
        ),
        _ => (
            locale.fill("welcome.next", args![title]),
            locale.fill("lesson.minutes", args![minutes]),
        ),
    };
    (path.to_owned(), text, details)
}

/// The details behind the sentence.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FactsVm {
    /// Fields of the most important event.
    pub fields: Vec<Field>,
    /// Section of the Raft paper.
    pub section: Option<String>,
    /// The responsible function of `raft-core`.
    pub source: Option<SourceVm>,
    /// All other events of the step.
    pub others: Vec<String>,
}

/// An earlier step.
#[derive(Clone, Debug, PartialEq)]
pub struct PastVm {
    /// Virtual time, seconds.
    pub time: String,
    pub text: String,
    /// Seeks to it.
    pub action: Action,
}

/// The story column.
pub fn story(store: &Store) -> StoryVm {
    let (mut told, locale) = (store.told(), store.view.prefs.locale);
    let is_at_end = store.run.timeline.position() == store.run.timeline.len();
    if store.is_to_be_told() {
        (told.forward, told.next) = (true, Some("told.from_start_next"));
    } else if store.next_stop().is_some() {
        (told.forward, told.next) = (true, Some("told.on_next"));
    } else if told.forward
        && is_at_end
        && !store.run.changed
        && store.run.timeline.lab().peek().is_none()
    {
        (told.forward, told.next) = (false, None);
    }
    let text = |key: &str| told.prose(locale, key);
    let starts_time = |key: &&str| ["told.play_next", "told.crash_led_next"].contains(key);
    let is_running = store.playback.playing;
    let next = told.next.filter(|key| !is_running || !starts_time(key));
    // The author of a scenario knows better, except why a promise is broken.
    let why = match super::script::caption(store).filter(|_| !told.bad) {
        Some(caption) => vec![Piece::Plain(caption)],
        None => told.reasons(locale),
    };
    StoryVm {
        headline: text(told.headline),
        why,
        next: next.map(text).unwrap_or_default(),
        forward: told.forward,
        repeats: store
            .next_input()
            .map(|input| locale.fill("story.repeats", args![deed = input])),
        bad: told.bad,
        facts: facts(store),
        // Open sections need the space.
        past: match store.view.folds[..] {
            [] => past(store),
            _ => Vec::new(),
        },
    }
}

/// The headline alone, for the speaker's window and for exported texts.
pub fn headline(store: &Store) -> String {
    store.told().text(store.view.prefs.locale)
}

fn facts(store: &Store) -> FactsVm {
    let locale = store.view.prefs.locale;
    let is_deep = store.depth() == Depth::Etcd;
    let mut sentences = narration::step(locale, store.run.timeline.events()).into_iter();
    let Some(first) = sentences.next() else {
        return FactsVm::default();
    };
    let is_relevant =
        |sentence: &Sentence| sentence.weight > 5 && (is_deep || sentence.weight >= DETAIL);
    let (section, function) = first
        .source
        .map_or(("", ""), |source| (source.section, source.function));
    FactsVm {
        section: (!section.is_empty()).then(|| locale.fill("explain.section", args![section])),
        source: source::source(function).filter(|_| is_deep),
        others: std::iter::once(first.text)
            .chain(sentences.filter(is_relevant).map(|other| other.text))
            .map(|text| words::with_messages(store.depth(), &text))
            .collect(),
        fields: first.fields,
    }
}

/// Earlier headlines. Of several of one kind in a row the last is enough.
fn past(store: &Store) -> Vec<PastVm> {
    let mut later = "";
    let steps = store.run.recent.headlines.iter().rev();
    steps
        .filter(|(position, _)| *position < store.position())
        .filter(|(_, told)| std::mem::replace(&mut later, told.headline) != told.headline)
        .take(MAX_PAST)
        .map(|(position, told)| {
            let at = time(store.run.timeline.mark_at(*position).at_ms);
            PastVm {
                time: at.trim_end_matches(" s").to_owned(),
                text: told.text(store.locale()),
                action: Action::Time(Time::Seek(*position)),
            }
        })
        .collect()
}
