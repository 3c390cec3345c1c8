//! The learner's earlier and imported attempts, which the first and the last card list, and the
//! other solutions of a challenge, which its goal card lists.
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::study::lesson::Lesson;
use crate::store::study::lesson_progress::Solution;
use crate::store::study::predict::Practice;
use activity::Attempt;
use course::lesson::Kind;

/// An attempt other than the one on screen.
#[derive(Clone, Debug, PartialEq)]
pub struct OtherAttemptVm {
    /// Its number and its score, or the length of a solution.
    pub label: String,
    /// Its result link.
    pub url: String,
}

pub(super) fn other_attempts(store: &Store) -> Vec<OtherAttemptVm> {
    match (&store.study.lesson, &store.study.practice) {
        _ if !store.offers().study.counts_attempts => Vec::new(),
        (Some(lesson), _) if lesson.kind == Kind::Challenge && lesson.is_on_goal_card() => {
            of_challenge(store, lesson)
        }
        (Some(lesson), _) if lesson.card_index == 0 || lesson.is_at_end_of_activity() => {
            of_lesson(store, lesson)
        }
        (_, Some(practice)) if practice.index == 0 || practice.is_finished() => {
            of_practice(store, practice)
        }
        _ => Vec::new(),
    }
}

fn of_lesson(store: &Store, lesson: &Lesson) -> Vec<OtherAttemptVm> {
    let Some(shown) = store.study.current_attempt() else {
        return Vec::new();
    };
    let listed = |attempt: &Attempt| {
        let score = lesson.score_of(attempt);
        Some(item(store, attempt, (score.right, score.count), &lesson.link_to(attempt)?))
    };
    store.study.lesson_progress.other_attempts(shown).into_iter().filter_map(listed).collect()
}

fn of_challenge(store: &Store, lesson: &Lesson) -> Vec<OtherAttemptVm> {
    let shown = super::result::link(store.scene(), &store.study, lesson);
    let solutions = store.study.lesson_progress.solutions(&lesson.id, store.run.setup.seed);
    let listed = |Solution { inputs, link }: &Solution| OtherAttemptVm {
        label: store.fill(keys::LESSON_OTHER_SOLUTION, args![inputs]),
        url: store.view.app_url.clone() + link,
    };
    solutions.iter().filter(|it| Some(&it.link) != shown.as_ref()).map(listed).collect()
}

fn of_practice(store: &Store, practice: &Practice) -> Vec<OtherAttemptVm> {
    let listed = |attempt: &Attempt| {
        let mut link = practice.link.clone();
        link.restore(attempt);
        let grade = practice.set.grade(&link.answers);
        item(store, attempt, (grade.right, grade.count), &link.to_string())
    };
    let others = store.study.lesson_progress.other_attempts(&practice.attempt.attempt);
    others.into_iter().map(listed).collect()
}

fn item(
    store: &Store,
    attempt: &Attempt,
    (right, all): (usize, usize),
    link: &str,
) -> OtherAttemptVm {
    let key = if attempt.is_complete {
        keys::LESSON_OTHER_ATTEMPT
    } else {
        keys::LESSON_OTHER_ATTEMPT_OPEN
    };
    OtherAttemptVm {
        label: store.fill(key, args![number = attempt.number, right, all]),
        url: store.view.app_url.clone() + link,
    }
}
