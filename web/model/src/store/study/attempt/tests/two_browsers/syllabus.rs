//! The cards of the lessons and paths, read from the lessons' files without the app's code.
use crate::store::fixture::lesson_files;
use std::sync::LazyLock;

/// The ID of a lesson and the name of a card.
pub(super) type Card = (String, String);

/// The cards and the questions of a lesson or an excerpt.
pub(super) struct Step {
    pub lesson: &'static str,
    pub cards: Vec<Card>,
    pub questions: Vec<Card>,
}

impl Step {
    /// Reads a lesson, without the cards in `omitted`.
    pub(super) fn read(lesson: &'static str, omitted: &[&str]) -> Self {
        let files = lesson_files(lesson);
        let headings = files.texts[0].1.lines().filter_map(|line| line.strip_prefix("## "));
        let names = headings.filter_map(|heading| Some(heading.split_once(':')?.0));
        let names = names.filter(|name| !omitted.contains(name));
        let cards = Vec::from_iter(names.map(|name| (lesson.to_owned(), name.to_owned())));
        let is_asked = |(_, name): &&Card| files.script.contains(&format!("\nask {name} "));
        Step { lesson, questions: cards.iter().filter(is_asked).cloned().collect(), cards }
    }
}

pub(super) const DISAGREE: &str = "07-when-logs-disagree";

/// The steps of "Raft in an hour".
pub(super) static HOUR: LazyLock<[Step; 8]> = LazyLock::new(|| {
    [
        Step::read("01-one-leader-one-log", &[]),
        Step::read("26-how-many-may-fail", &[]),
        Step::read("02-an-election", &[]),
        Step::read("04-the-life-of-an-entry", &[]),
        Step::read("27-who-may-win", &[]),
        Step::read(DISAGREE, &["last-index-hint", "last-index", "with-terms", "hint", "term-hint"]),
        Step::read("08-only-the-own-term", &[]),
        Step::read("exam-heart", &[]),
    ]
});

/// The index of [`HINTS`] on the path "Inside etcd".
pub(super) const HINTS_STEP: usize = 4;

/// The other excerpt of the lesson that "Raft in an hour" shortens.
pub(super) static HINTS: LazyLock<Step> =
    LazyLock::new(|| Step::read(DISAGREE, &["probe", "takes"]));
