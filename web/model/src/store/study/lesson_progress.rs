//! The learner's progress and its storage format.
//!
//! It has the cards that were shown, the attempts at each lesson, path and practice set with their
//! first answers, and the solutions of challenges. Ticks and scores both come from these.
mod attempts;
mod reading;
#[cfg(test)]
mod tests;

use crate::store::run::task::GoalResult;
use activity::{Attempt, Coursework, fields};
use attempts::{AttemptList, parse_attempt};
use course::legacy_names;
use litemap::LiteMap;
use std::collections::BTreeSet;

/// The first line of the stored text, which names the format and its version.
const HEADER: &str = "raftglass-learned 1";
/// The prefix of the stored line with the number of resets.
const RESETS_PREFIX: &str = "resets=";
/// The name of the stored field with a lesson's ID and the cards that were shown.
const SHOWN_FIELD: &str = "cards";

/// A finished lesson or excerpt, or a solved challenge. Earlier releases also recorded unfinished
/// lessons, paths and answers in this form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonRecord {
    /// The one-based number of the furthest card that was shown.
    pub furthest_card: usize,
    /// The number of cards that the lesson had then.
    pub card_count: usize,
    /// Whether the first answer in an earlier release was right, by card name.
    pub answers: LiteMap<String, bool>,
    /// The fewest inputs with which the challenge was solved. For a lesson, an earlier release has
    /// set it, and has given the lesson its tick.
    pub fewest_inputs: Option<usize>,
}

impl LessonRecord {
    fn is_finished(&self) -> bool {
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
    /// The names of the cards that were shown, by the lesson's ID.
    shown_cards: LiteMap<String, BTreeSet<String>>,
    attempts: AttemptList,
    /// The solutions in their order, by the challenge's ID and seed.
    solutions: LiteMap<(String, u64), Vec<Solution>>,
    /// How often the user has reset the progress in this browser. A tab's copy with a lower count
    /// than the stored one is deleted work.
    resets: u64,
    /// Stored lines that this version does not fully understand. They are written back unchanged.
    unknown_lines: BTreeSet<String>,
}

impl LessonProgress {
    /// Returns the record with this ID, if there is one.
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
        !self.attempts.is_empty()
            || self.shown_cards.values().any(|names| names.len() > 1)
            || self.records.values().any(has_work)
    }

    /// Returns the learner's solutions of the challenge `id` with this seed, the best one first.
    pub(crate) fn solutions(&self, id: &str, seed: u64) -> &[Solution] {
        self.solutions.get(&(id.to_owned(), seed)).map_or(&[], Vec::as_slice)
    }

    /// Records that a challenge is solved, and its link to hand in, if it has one.
    pub(crate) fn record_solution(&mut self, id: &str, seed: u64, result: &GoalResult) {
        let inputs = result.inputs;
        let solved = LessonRecord { fewest_inputs: Some(inputs), ..LessonRecord::default() };
        self.records.entry(id.to_owned()).or_default().merge(&solved);
        if let Some(link) = result.link.clone() {
            self.add_solution((id.to_owned(), seed), Solution { inputs, link });
        }
    }

    fn add_solution(&mut self, challenge: (String, u64), new: Solution) {
        let known = self.solutions.entry(challenge).or_default();
        if let Err(at) = known.binary_search(&new) {
            known.insert(at, new);
        }
    }

    /// Returns whether any attempt has an answer to the question on a card.
    pub(super) fn is_answered(&self, lesson: &str, card: &str) -> bool {
        self.attempts.all().any(|attempt| attempt.answer(lesson, card).is_some())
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
            self.attempts.add_copy(&copy.attempts);
            self.merge_all_but_attempts(copy);
        }
    }

    /// Merges in the progress from an imported file.
    pub fn merge(&mut self, imported: &LessonProgress) {
        self.attempts.add_imported(&imported.attempts);
        self.merge_all_but_attempts(imported);
    }

    fn merge_all_but_attempts(&mut self, other: &LessonProgress) {
        for (challenge, solution) in other.all_solutions() {
            self.add_solution(challenge.clone(), solution.clone());
        }
        for (id, names) in &other.shown_cards {
            self.shown_cards.entry(id.clone()).or_default().extend(names.iter().cloned());
        }
        for (id, record) in &other.records {
            self.records.entry(id.clone()).or_default().merge(record);
        }
        self.unknown_lines.extend(other.unknown_lines.iter().cloned());
    }

    fn all_solutions(&self) -> impl Iterator<Item = (&(String, u64), &Solution)> {
        self.solutions.iter().flat_map(|(challenge, all)| all.iter().map(move |it| (challenge, it)))
    }

    /// Returns the text to store.
    pub fn serialize(&self) -> String {
        format!("{HEADER}\n{}", self.lines())
    }

    /// Returns the stored text without its header: one line per record, lesson, attempt and
    /// solution.
    pub(in crate::store) fn lines(&self) -> String {
        let lines = self.records.iter().map(|(id, record)| format_record(id, record));
        let lines = lines.chain(self.shown_cards.iter().map(format_shown_cards));
        let lines = lines.chain(self.attempts.lines());
        let lines = lines.chain(self.all_solutions().map(format_solution));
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
            if progress.attempts.read_line(stored) {
                continue;
            }
            if let Some((id, names)) = parse_shown_cards(stored) {
                progress.shown_cards.entry(id).or_default().extend(names);
                continue;
            }
            if let Some((challenge, solution)) = parse_solution(stored) {
                progress.add_solution(challenge, solution);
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

    /// Parses the lines of an exported file. Returns the progress and the number of lines that are
    /// not a record. Those lines are left out.
    pub(in crate::store) fn import(lines: Vec<&str>) -> (Self, usize) {
        let (records, others): (Vec<_>, Vec<_>) = lines.into_iter().partition(|line| {
            parse_record(line).is_some()
                || parse_attempt(line).is_some()
                || parse_shown_cards(line).is_some()
                || parse_solution(line).is_some()
                || parse_resets(line).is_some()
        });
        (Self::parse(&records.join("\n")), others.len())
    }
}

fn parse_resets(line: &str) -> Option<u64> {
    line.strip_prefix(RESETS_PREFIX)?.parse().ok()
}

/// Formats a line such as `cards=01-a:one-log:start`.
fn format_shown_cards((id, names): (&String, &BTreeSet<String>)) -> String {
    let parts = Vec::from_iter(std::iter::once(id).chain(names).map(String::as_str));
    let mut line = String::new();
    fields::push(&mut line, SHOWN_FIELD, &parts);
    line
}

fn parse_shown_cards(line: &str) -> Option<(String, impl Iterator<Item = String>)> {
    let mut parts = fields::all(line, SHOWN_FIELD).next()?.into_iter();
    Some((parts.next()?, parts))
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
