//! The learner's progress and its storage format.
//!
//! For each lesson and challenge it records the furthest card, which questions were answered
//! correctly on the first try, and how many inputs it took to reach the goal. It also has the
//! attempts at each lesson, path and practice set, and the link to each solved challenge.
mod attempts;

use crate::store::run::task::GoalResult;
use activity::{Attempt, Coursework};
use attempts::{AttemptList, parse_attempt};
use course::legacy_names;
use litemap::LiteMap;
use std::collections::BTreeSet;

/// The first line of the stored text, which names the format and its version.
const HEADER: &str = "raftglass-learned 1";
/// The prefix of the stored line with the number of resets.
const RESETS_PREFIX: &str = "resets=";

/// Returns whether `text` is an exported progress file of any version.
pub(crate) fn is_progress_file(text: &str) -> bool {
    text.trim_start().starts_with("raftglass-learned ")
}

/// The progress in one lesson or challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonRecord {
    /// The one-based number of the furthest card that was shown.
    pub furthest_card: usize,
    /// The number of cards that the lesson had then.
    pub card_count: usize,
    /// Whether the first answer was right, by card name.
    pub answers: LiteMap<String, bool>,
    /// The fewest inputs with which the goal was reached, or `None` if it has not been reached.
    pub fewest_inputs: Option<usize>,
}

impl LessonRecord {
    /// Returns whether the goal was reached or the last card was shown.
    pub(crate) fn is_finished(&self) -> bool {
        self.fewest_inputs.is_some() || self.saw_all_cards()
    }

    fn saw_all_cards(&self) -> bool {
        self.furthest_card > 0 && self.furthest_card == self.card_count
    }

    /// Merges in the progress from another visit. Existing first answers take precedence.
    fn merge(&mut self, other: &LessonRecord) {
        if !self.saw_all_cards()
            && (other.saw_all_cards() || other.furthest_card > self.furthest_card)
        {
            self.furthest_card = other.furthest_card;
            self.card_count = other.card_count;
        }
        for (name, right) in &other.answers {
            self.answers.entry(name.clone()).or_insert(*right);
        }
        self.fewest_inputs = self.fewest_inputs.into_iter().chain(other.fewest_inputs).min();
    }
}

/// The learner's solution of a challenge. A solution with fewer inputs is ordered first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Solution {
    pub inputs: usize,
    /// The fragment of the link to hand in.
    pub link: String,
}

/// The progress in all lessons and challenges, by ID.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonProgress {
    records: LiteMap<String, LessonRecord>,
    attempts: AttemptList,
    /// The solution with the fewest inputs, by the challenge's ID and seed.
    solutions: LiteMap<(String, u64), Solution>,
    /// How often the user has reset the progress in this browser. A tab's copy with a lower count
    /// than the stored one is deleted work.
    resets: u64,
    /// Stored lines that this version does not fully understand. They are written back unchanged.
    unknown_lines: BTreeSet<String>,
}

impl LessonProgress {
    /// Returns the progress in a lesson, or `None` if it was never opened.
    pub fn get(&self, id: &str) -> Option<&LessonRecord> {
        self.records.get(id)
    }

    pub fn is_empty(&self) -> bool {
        *self == Self { resets: self.resets, ..Self::default() }
    }

    pub(crate) fn resets(&self) -> u64 {
        self.resets
    }

    /// Deletes the progress, including the copies that other tabs have.
    pub(crate) fn reset(&mut self) {
        *self = Self { resets: self.resets.saturating_add(1), ..Self::default() };
    }

    /// Returns whether the learner has done more than open a lesson.
    pub(crate) fn has_work(&self) -> bool {
        let has_work = |record: &LessonRecord| {
            record.furthest_card > 1 || !record.answers.is_empty() || record.fewest_inputs.is_some()
        };
        !self.attempts.is_empty() || self.records.values().any(has_work)
    }

    /// Records that the one-based `card` was shown. A lesson that was read to the end stays
    /// finished if it later gains cards.
    pub(crate) fn record_card(&mut self, id: &str, card: usize, card_count: usize) {
        let record = self.records.entry(id.to_owned()).or_default();
        let furthest = if record.saw_all_cards() {
            card_count
        } else {
            record.furthest_card.min(card_count - 1).max(card)
        };
        record.furthest_card = furthest;
        record.card_count = card_count;
    }

    /// Records whether an answer was right. Only the first answer to a question counts.
    pub(crate) fn record_answer(&mut self, id: &str, question: &str, right: bool) {
        let record = self.records.entry(id.to_owned()).or_default();
        record.answers.entry(question.to_owned()).or_insert(right);
    }

    /// Records that the goal was reached. Only the attempt with the fewest inputs counts.
    pub(crate) fn record_goal(&mut self, id: &str, inputs: usize) {
        let record = self.records.entry(id.to_owned()).or_default();
        record.fewest_inputs =
            Some(record.fewest_inputs.map_or(inputs, |before| before.min(inputs)));
    }

    /// Returns the learner's best solution of the challenge `id` with this seed.
    pub(crate) fn solution(&self, id: &str, seed: u64) -> Option<&Solution> {
        self.solutions.get(&(id.to_owned(), seed))
    }

    /// Records the result of a challenge, if it has a link to hand in.
    pub(crate) fn record_solution(&mut self, id: &str, seed: u64, result: &GoalResult) {
        if let Some(link) = result.link.clone() {
            let inputs = result.inputs;
            self.keep_better_solution((id.to_owned(), seed), Solution { inputs, link });
        }
    }

    fn keep_better_solution(&mut self, challenge: (String, u64), new: Solution) {
        if self.solutions.get(&challenge).is_none_or(|known| new < *known) {
            self.solutions.insert(challenge, new);
        }
    }

    /// Returns the current attempt at a lesson, a path or a practice set.
    pub(crate) fn attempt(&self, subject: &Coursework) -> Option<&Attempt> {
        self.attempts.current(subject)
    }

    /// Returns the earlier and the imported attempts at the subject of `shown`, except for `shown`.
    pub(crate) fn other_attempts(&self, shown: &Attempt) -> Vec<&Attempt> {
        let others = self.attempts.others().iter();
        others.filter(|it| it.subject == shown.subject && !it.continues(shown)).collect()
    }

    /// Records an attempt, or a later version of one.
    pub(crate) fn record_attempt(&mut self, new: &Attempt) {
        self.attempts.add(new);
    }

    /// Merges a tab's copy into the stored progress, unless that has been reset since.
    pub(crate) fn merge_copy(&mut self, copy: &LessonProgress) {
        if copy.resets >= self.resets {
            self.resets = copy.resets;
            self.merge(copy);
        }
    }

    /// Merges in other progress, such as that from an imported file.
    pub fn merge(&mut self, other: &LessonProgress) {
        self.attempts.add_all(&other.attempts);
        for (challenge, solution) in &other.solutions {
            self.keep_better_solution(challenge.clone(), solution.clone());
        }
        for (id, record) in &other.records {
            self.records.entry(id.clone()).or_default().merge(record);
        }
        self.unknown_lines.extend(other.unknown_lines.iter().cloned());
    }

    /// Serializes the progress, one line per lesson, attempt and solution.
    pub fn serialize(&self) -> String {
        let records = self.records.iter().map(|(id, record)| format_record(id, record));
        let lines = std::iter::once(HEADER.to_owned()).chain(records);
        let lines = lines.chain(self.attempts.lines());
        let lines = lines.chain(self.solutions.iter().map(format_solution));
        let lines =
            lines.chain((self.resets > 0).then(|| format!("{RESETS_PREFIX}{}", self.resets)));
        let lines = lines.chain(self.unknown_lines.iter().cloned());
        lines.map(|line| line + "\n").collect()
    }

    /// Parses the stored text. A lesson that was finished under a former name also finishes the
    /// lessons that replaced it.
    pub fn parse(text: &str) -> Self {
        let mut progress = Self::default();
        for stored in text.lines().filter(|line| !["", HEADER].contains(line)) {
            if let Some(resets) = parse_resets(stored) {
                progress.resets = resets;
                continue;
            }
            if let Some(attempt) = parse_attempt(stored) {
                progress.record_attempt(&attempt);
                continue;
            }
            if let Some((challenge, solution)) = parse_solution(stored) {
                progress.keep_better_solution(challenge, solution);
                continue;
            }
            let parsed = parse_record(stored);
            if let Some((id, record)) = &parsed {
                let legacy = legacy_names::lesson(id).filter(|_| record.is_finished());
                let successors = legacy.into_iter().flat_map(|legacy| legacy.lessons());
                for id in successors.map(str::to_owned).chain([(*id).to_owned()]) {
                    progress.records.entry(id).or_default().merge(record);
                }
            }
            if parsed.is_none_or(|(id, record)| format_record(id, &record) != stored) {
                progress.unknown_lines.insert(stored.to_owned());
            }
        }
        progress
    }

    /// Parses an exported file, which an editor or a mail program may have changed. Returns the
    /// progress and the number of lines that are not a record. Those lines are left out.
    pub fn import(text: &str) -> (Self, usize) {
        let lines = text.lines().map(str::trim_end);
        let lines = lines.filter(|line| !line.is_empty() && !is_progress_file(line));
        let (records, others): (Vec<_>, Vec<_>) = lines.partition(|line| {
            parse_record(line).is_some()
                || parse_attempt(line).is_some()
                || parse_solution(line).is_some()
                || parse_resets(line).is_some()
        });
        (Self::parse(&records.join("\n")), others.len())
    }
}

fn parse_resets(line: &str) -> Option<u64> {
    line.strip_prefix(RESETS_PREFIX)?.parse().ok()
}

/// Formats a line such as `solved=4711 2 #r1.… 01-two-leaders`. The ID can contain spaces.
fn format_solution(((id, seed), solution): (&(String, u64), &Solution)) -> String {
    format!("solved={seed} {} {} {id}", solution.inputs, solution.link)
}

fn parse_solution(line: &str) -> Option<((String, u64), Solution)> {
    let mut words = line.strip_prefix("solved=")?.splitn(4, ' ');
    let (seed, inputs) = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
    let (link, id) = (words.next()?.to_owned(), words.next()?.to_owned());
    Some(((id, seed), Solution { inputs, link }))
}

/// Formats one line of the stored text, such as `01-a 3/10 who=wrong,why=right -`.
fn format_record(id: &str, record: &LessonRecord) -> String {
    let answers = record.answers.iter();
    let answers =
        answers.map(|(name, right)| format!("{name}={}", if *right { "right" } else { "wrong" }));
    let answers: Vec<String> = answers.collect();
    let answers = if answers.is_empty() { "-".to_owned() } else { answers.join(",") };
    let inputs = record.fewest_inputs.map_or("-".to_owned(), |inputs| inputs.to_string());
    let (card, card_count) = (record.furthest_card, record.card_count);
    format!("{id} {card}/{card_count} {answers} {inputs}")
}

/// Parses one line of the stored text into a lesson ID and its record. The ID of a lesson that was
/// dragged into the app is the name of its folder, so it can contain spaces but no slash.
fn parse_record(line: &str) -> Option<(&str, LessonRecord)> {
    let (before, after) = line.split_once('/')?;
    let (id, card) = before.rsplit_once(' ')?;
    let mut words = after.split(' ');
    let (card_count, answers, inputs) = (words.next()?, words.next()?, words.next()?);
    let answers = answers.split(',').filter_map(|answer| {
        let (name, right) = answer.split_once('=')?;
        Some((name.to_owned(), right == "right"))
    });
    let record = LessonRecord {
        furthest_card: card.parse().ok()?,
        card_count: card_count.parse().ok()?,
        answers: answers.collect(),
        fewest_inputs: inputs.parse().ok(),
    };
    Some((id, record))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn example() -> LessonProgress {
        let mut progress = LessonProgress::default();
        progress.record_card("01-a", 3, 10);
        progress.record_card("01-a", 2, 10);
        progress.record_answer("01-a", "who", false);
        progress.record_answer("01-a", "who", true);
        progress.record_answer("01-a", "why", true);
        progress.record_goal("02-b", 7);
        progress.record_goal("02-b", 5);
        progress.record_goal("02-b", 9);
        progress
    }

    #[test]
    fn the_furthest_card_the_first_answer_and_the_fewest_inputs_count() {
        let progress = example();
        let first = progress.get("01-a").expect("the lesson has a record");
        assert_eq!((first.furthest_card, first.card_count), (3, 10));
        assert!(!first.answers[&"who".to_owned()]);
        assert_eq!(progress.get("02-b").expect("the lesson has a record").fewest_inputs, Some(5));
    }

    #[test]
    fn progress_round_trips_and_keeps_unknown_lines() {
        let progress = example();
        assert_eq!(LessonProgress::parse(&progress.serialize()), progress);
        let foreign = "01-a 3/ten - -\n02-b 1/2 - 4 7s\n{}\nnonsense\n";
        let mut parsed = LessonProgress::parse(&format!("{HEADER}\n{foreign}"));
        assert_eq!(parsed.get("01-a"), None);
        assert_eq!(parsed.get("02-b").expect("the lesson has a record").fewest_inputs, Some(4));
        parsed.record_card("03-c", 1, 9);
        parsed.record_goal("02-b", 3);
        let written = parsed.serialize();
        assert!(foreign.lines().all(|line| written.contains(line)));
        let again = LessonProgress::parse(&written);
        assert_eq!(again.get("02-b").expect("the lesson has a record").fewest_inputs, Some(3));
        for cut in 0..progress.serialize().len() {
            drop(LessonProgress::parse(&progress.serialize()[..cut]));
        }
    }

    #[test]
    fn the_progress_in_a_folder_with_spaces_in_its_name_round_trips() {
        let mut progress = LessonProgress::default();
        progress.record_card("Week 3 quiz", 2, 5);
        assert_eq!(LessonProgress::parse(&progress.serialize()), progress);
    }

    #[test]
    fn a_finished_lesson_stays_finished_when_its_cards_change() {
        for (cards, is_finished) in [((10, 10), true), ((9, 10), false)] {
            for card_count in [8, 12] {
                let mut progress = LessonProgress::default();
                progress.record_card("01-a", cards.0, cards.1);
                progress.record_card("01-a", 1, card_count);
                let record = progress.get("01-a").expect("the lesson has a record");
                assert_eq!(record.is_finished(), is_finished, "{cards:?}, then {card_count}");
            }
        }
    }

    #[test]
    fn merging_keeps_the_progress_of_both_tabs() {
        let (mut first, mut second) = (example(), example());
        first.record_card("01-a", 10, 10);
        second.record_card("01-a", 4, 10);
        second.record_answer("03-c", "why", true);
        first.merge(&second);
        let record = first.get("01-a").expect("the lesson has a record");
        assert!(record.is_finished() && !record.answers[&"who".to_owned()]);
        assert!(first.get("03-c").is_some());
    }
}
