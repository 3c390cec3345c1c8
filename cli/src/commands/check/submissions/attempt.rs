//! Grades an attempt at a lesson, an exam or a path.
use super::grade::{Flaw, Grade, Graded, NO_RESULT};
use super::library::{self, Library};
use activity::path::{self, PathStep};
use activity::{Attempt, Bundle, Coursework};

/// The most wrong cards that a reason names. A path can have dozens.
const MAX_LISTED_CARDS: usize = 5;

const NO_CHALLENGE_RUN: &str =
    "the link has no run of the challenge; reach the goal and click \"Copy the link\"";

/// The verdict on one question.
struct Marked {
    lesson: String,
    card: String,
    is_right: bool,
}

/// Returns the value of the `challenge` column.
pub(super) fn name(subject: &Coursework) -> String {
    match subject {
        Coursework::Lesson(id) => id.clone(),
        Coursework::Path(path) => format!("path {path}"),
        Coursework::Practice(set) => format!("practice {set}"),
    }
}

/// Returns the reason for rejecting a path with this part.
pub(super) fn unknown_step(part: &str) -> String {
    format!("the path has an unknown step `{part}`")
}

/// Grades the answers and fills in `graded`. `bundle` is the lesson in the link, if any. The error
/// is the reason for rejecting the link.
pub(super) fn grade(
    attempt: &Attempt,
    bundle: Option<&Bundle>,
    library: &mut Library,
    graded: &mut Graded,
) -> Result<Grade, String> {
    graded.challenge = name(&attempt.subject);
    // A challenge has no questions, so the link's claim to be complete would give full marks.
    if matches!(&attempt.subject, Coursework::Lesson(id) if is_challenge(id, library)) {
        return Err(NO_CHALLENGE_RUN.to_owned());
    }
    let questions = mark(attempt, library).map_err(|it| graded.flawed(Flaw::NotGraded, it))?;
    let wrong = Vec::from_iter(questions.iter().filter(|question| !question.is_right));
    let (correct, total) = match questions.len() {
        0 => (usize::from(attempt.is_complete), 1),
        total => (total - wrong.len(), total),
    };
    graded.score = Some((correct, total));
    graded.note_attempt(attempt.number);
    if !attempt.is_complete {
        graded.note("unfinished");
    }
    if bundle.is_some_and(|bundle| is_other_version(bundle, library)) {
        graded.note("the link contains a different version of the lesson");
    }
    if !wrong.is_empty() {
        graded.note(&format!("wrong: {}", list(&wrong, &attempt.subject)));
    }
    Ok(if correct == total { Grade::Reached } else { Grade::NotReached })
}

fn is_challenge(id: &str, library: &Library) -> bool {
    library.lesson_script(id).is_none() && library.challenge_script(id).is_some()
}

/// Returns the steps that can have questions, each with the ID of its lesson as the target. A
/// lesson is like a path with one step.
fn lesson_steps(subject: &Coursework, library: &Library) -> Result<Vec<PathStep>, String> {
    let step =
        |id: &str, cards: &[String]| PathStep { target: id.to_owned(), cards: cards.to_vec() };
    match subject {
        Coursework::Lesson(id) => Ok(vec![step(id, &[])]),
        Coursework::Practice(_) => Err(NO_RESULT.to_owned()),
        Coursework::Path(path) => {
            let steps =
                path::steps(path, &library::built_in).map_err(|part| unknown_step(&part))?;
            let lessons = steps.iter().filter_map(|it| {
                let id = it.lesson_id().filter(|id| !is_challenge(id, library))?;
                Some(step(id, &it.cards))
            });
            Ok(lessons.collect())
        }
    }
}

/// Returns the verdict on each question of the activity. A card that a path repeats counts once.
fn mark(attempt: &Attempt, library: &mut Library) -> Result<Vec<Marked>, String> {
    let mut marked: Vec<Marked> = Vec::new();
    for step in lesson_steps(&attempt.subject, library)? {
        let lesson = step.target.as_str();
        let cards = library.cards(lesson)?;
        let names = Vec::from_iter(cards.iter().map(|(name, _)| name.as_str()));
        let shown = step
            .shown_cards(lesson, &names)
            .map_err(|card| format!("the lesson {lesson} has no card `{card}`"))?;
        for ((card, question), is_shown) in cards.iter().zip(shown) {
            let is_new = !marked.iter().any(|it| it.lesson == lesson && it.card == *card);
            if let Some(question) = question.as_ref().filter(|_| is_shown && is_new) {
                let given = attempt.answer(lesson, card).and_then(|it| it.given.as_deref());
                marked.push(Marked {
                    lesson: lesson.to_owned(),
                    card: card.clone(),
                    is_right: given.is_some_and(|given| question.is_right(given)),
                });
            }
        }
    }
    Ok(marked)
}

/// Whether the student saw a script other than the grader's, which can explain wrong answers.
fn is_other_version(bundle: &Bundle, library: &Library) -> bool {
    let own = library.lesson_script(&bundle.own_id());
    let seen = script::unpin(&bundle.script);
    own.is_some_and(|own| !script::unpin(own).split_whitespace().eq(seen.split_whitespace()))
}

/// Lists the first cards. In a path, a card is written as in a step: `01:whose-log`.
fn list(cards: &[&Marked], subject: &Coursework) -> String {
    let name = |Marked { lesson, card, .. }: &Marked| {
        let number = lesson.get(..2);
        let number = number.filter(|number| library::built_in(number) == Some(lesson));
        match subject {
            Coursework::Lesson(_) | Coursework::Practice(_) => card.clone(),
            Coursework::Path(_) => format!("{}:{card}", number.unwrap_or(lesson)),
        }
    };
    let (listed, rest) = cards.split_at(cards.len().min(MAX_LISTED_CARDS));
    let listed = Vec::from_iter(listed.iter().copied().map(name)).join(", ");
    match rest.len() {
        0 => listed,
        more => format!("{listed} and {more} more"),
    }
}
