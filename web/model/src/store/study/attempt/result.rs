//! The result of an activity, in the same form for all activities: a score, a link to hand in, and
//! a state to resume from.
use crate::store::base::catalogue;
use crate::store::run::RunState;
use crate::store::study::StudyState;
use crate::store::study::lesson::Lesson;
use crate::store::study::part::Part;
use crate::store::study::predict::Practice;
use activity::{Attempt, ChallengeRun, Coursework};

/// The learner's score so far. It is cheap to compute, unlike the rest of `ActivityResult`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Score {
    /// The number of questions whose first answer was right. A challenge counts as one question.
    pub right: usize,
    /// The number of questions in the whole activity.
    pub count: usize,
    pub is_complete: bool,
}

impl Score {
    /// Returns the score from 0 to 1. An activity without questions only has to be completed.
    pub fn fraction(self) -> f64 {
        match self.count {
            0 => f64::from(u8::from(self.is_complete)),
            count => self.right as f64 / count as f64,
        }
    }
}

/// The result of the open lesson, exam, path, challenge or practice set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActivityResult {
    pub score: Score,
    /// The query or the fragment that `check --links` grades. An unsolved challenge has none.
    pub link: Option<String>,
    /// The value of the `state` option that resumes the activity.
    pub state: String,
}

impl Lesson {
    /// Returns the score of an attempt at this lesson or its path.
    pub(crate) fn score_of(&self, attempt: &Attempt) -> Score {
        let questions = questions(attempt, self);
        let is_right = |(id, card): &&(&str, &str)| {
            attempt.answer(id, card).is_some_and(|answer| answer.is_right)
        };
        Score {
            right: questions.iter().filter(is_right).count(),
            count: questions.len(),
            is_complete: attempt.is_complete,
        }
    }

    /// Counts the questions of this lesson or its path that have no answer in an attempt.
    pub(crate) fn open_questions(&self, attempt: &Attempt) -> usize {
        let questions = questions(attempt, self);
        questions.iter().filter(|(id, card)| attempt.answer(id, card).is_none()).count()
    }

    /// Returns the URL fragment that records an attempt. It includes the files of a custom lesson
    /// if they fit, so that the link opens in any browser.
    pub(crate) fn link_to(&self, attempt: &Attempt) -> Option<String> {
        let bundle = self.bundle_link().filter(|_| self.path_position.is_none());
        let with_lesson = bundle.and_then(|mut link| {
            attempt.write(&mut link);
            link.encode().ok()
        });
        with_lesson.or_else(|| attempt.to_link().encode().ok())
    }
}

/// Returns the lesson ID and the card name of each question in an attempt, without duplicates. For
/// a custom lesson on a path, only the answered questions are known unless that lesson is `open`.
pub(super) fn questions<'a>(attempt: &'a Attempt, open: &'a Lesson) -> Vec<(&'a str, &'a str)> {
    let mut found = Vec::from_iter(open.question_names().map(|card| (open.id.as_str(), card)));
    if let Coursework::Path(path) = &attempt.subject {
        for step in catalogue::path_steps(path).unwrap_or_default() {
            match catalogue::lesson(&step.target).zip(Part::of_step(&step)) {
                Some((entry, part)) => found.extend(part.questions().map(|card| (entry.id, card))),
                None => {
                    let answers = attempt.answers().iter();
                    let own = answers.filter(|it| step.lesson_id() == Some(&it.lesson));
                    found.extend(own.map(|it| (it.lesson.as_str(), it.card.as_str())));
                }
            }
        }
    }
    let mut unique = Vec::new();
    for question in found {
        if !unique.contains(&question) {
            unique.push(question);
        }
    }
    unique
}

fn practice_result(practice: &Practice) -> ActivityResult {
    let grade = practice.set.grade(&practice.link.answers);
    ActivityResult {
        score: Score {
            right: grade.right,
            count: grade.count,
            is_complete: practice.link.answers.len() == grade.count,
        },
        link: Some(practice.link.to_string()),
        state: practice.link.to_string(),
    }
}

impl StudyState {
    /// Returns the result of the open activity, if there is one.
    pub fn activity_result(&self, run: &RunState) -> Option<ActivityResult> {
        if let Some(practice) = &self.practice {
            return Some(practice_result(practice));
        }
        let lesson = self.lesson.as_ref()?;
        let Some(attempt) = self.current_attempt() else {
            return Some(challenge_result(run, lesson));
        };
        Some(ActivityResult {
            score: lesson.score_of(attempt),
            link: lesson.link_to(attempt),
            state: attempt.to_link().encode().unwrap_or_default(),
        })
    }
}

fn challenge_result(run: &RunState, lesson: &Lesson) -> ActivityResult {
    let solved = if lesson.task.solution_shown { None } else { lesson.task.result.as_ref() };
    let link = solved.and_then(|result| result.link.clone());
    let unsolved_state = || {
        let (script, is_shown) = (run.to_bare_script(), lesson.task.solution_shown);
        let state = ChallengeRun::link(&lesson.id, script, run.position(), is_shown);
        state.encode().unwrap_or_default()
    };
    ActivityResult {
        score: Score {
            right: solved.iter().count(),
            count: 1,
            is_complete: lesson.task.result.is_some(),
        },
        state: link.clone().unwrap_or_else(unsolved_state),
        link,
    }
}
