//! The test's own record of what a student has done in one browser, or has imported into it.
use super::syllabus::{Card, Step};
use activity::{Attempt, Coursework};
use std::collections::{BTreeMap, BTreeSet};

/// Whether the first answer was right, by question.
pub(super) type Answers = BTreeMap<Card, bool>;

#[derive(Default)]
pub(super) struct Diary {
    pub seen: BTreeSet<Card>,
    /// The attempt that new answers go to, by the ID of the lesson or the name of the path.
    pub current: BTreeMap<String, Answers>,
    /// The attempts that the student has left or imported.
    earlier: Vec<(String, Answers)>,
}

/// An attempt in an exported file.
struct Exported {
    activity: String,
    answers: Answers,
    is_current: bool,
}

fn exported_attempts(file: &str) -> Vec<Exported> {
    let read = |line: &str| {
        let attempt = Attempt::from_fields(line.trim_start_matches("other "))?;
        let answers = attempt.answers().iter();
        let answers = answers.map(|it| ((it.lesson.clone(), it.card.clone()), it.is_right));
        let (Coursework::Lesson(name) | Coursework::Path(name) | Coursework::Practice(name)) =
            &attempt.subject;
        let is_current = !line.starts_with("other ");
        Some(Exported { activity: name.clone(), answers: answers.collect(), is_current })
    };
    file.lines().filter_map(read).collect()
}

fn is_subset(some: &Answers, all: &Answers) -> bool {
    some.iter().all(|(question, right)| all.get(question) == Some(right))
}

impl Diary {
    fn attempts(&self) -> impl Iterator<Item = (&String, &Answers)> {
        self.current.iter().chain(self.earlier.iter().map(|(name, answers)| (name, answers)))
    }

    pub(super) fn has_done(&self, step: &Step) -> bool {
        let is_answered = |card| self.attempts().any(|(_, answers)| answers.contains_key(card));
        step.cards.iter().all(|card| self.seen.contains(card))
            && step.questions.iter().all(is_answered)
    }

    /// Returns whether the current attempt has a right first answer, or `None` if it has none.
    pub(super) fn answer(&self, activity: &str, question: &Card) -> Option<bool> {
        self.current.get(activity)?.get(question).copied()
    }

    pub(super) fn start_again(&mut self, activity: &str) {
        self.earlier.extend(self.current.remove_entry(activity));
    }

    pub(super) fn import(&mut self, other: &Diary) {
        self.seen.extend(other.seen.iter().cloned());
        for (activity, answers) in other.attempts() {
            let attempt = (activity.clone(), answers.clone());
            if !self.earlier.contains(&attempt) {
                self.earlier.push(attempt);
            }
        }
    }

    /// Continues the attempts that the app has chosen after an import or a new start. Each must
    /// consist of the student's answers, and must not replace an attempt that `is_under_way`.
    pub(super) fn follow_choice(
        &mut self,
        file: &str,
        is_under_way: impl Fn(&str, &Answers) -> bool,
    ) {
        for Exported { activity, answers, .. } in
            exported_attempts(file).into_iter().filter(|it| it.is_current)
        {
            for (question, right) in &answers {
                let mut own = self.attempts().filter(|(name, _)| **name == activity);
                let is_given = own.any(|(_, given)| given.get(question) == Some(right));
                assert!(is_given, "{activity} has an answer to {question:?} that was not given");
            }
            if let Some(before) = self.current.insert(activity.clone(), answers.clone())
                && !is_subset(&before, &answers)
            {
                assert!(!is_under_way(&activity, &before), "{activity} is displaced");
                self.earlier.push((activity, before));
            }
        }
    }

    /// Checks that the answers of each attempt are together in one attempt of the exported `file`.
    pub(super) fn assert_kept_in(&self, file: &str) {
        let exported = exported_attempts(file);
        for (activity, answers) in self.attempts().filter(|(_, answers)| !answers.is_empty()) {
            let mut own = exported.iter().filter(|it| it.activity == *activity);
            let is_kept = own.any(|it| is_subset(answers, &it.answers));
            assert!(is_kept, "{activity} has lost some of {answers:?}");
        }
    }
}
