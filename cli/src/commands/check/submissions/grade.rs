//! Grades one link: the result of a challenge, lesson or path, an exercise or a practice set.
use super::attempt;
use super::library::Library;
use activity::{ChallengeRun, Coursework, PracticeLink, ResultLink};
use course::challenge;
use course::lesson::Kind;
use puzzle::exercise::ExerciseLink;
use puzzle::report::Language;
use serde::{Deserialize, Serialize};

/// The reason for rejecting a link that belongs to no activity.
pub(super) const NO_RESULT: &str =
    "the link is not a result; finish the activity and click \"Copy the link\"";

const NO_ANSWERS: &str = "the link has no answers";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Grade {
    Reached,
    NotReached,
    /// The link is missing or invalid, or its run breaks the rules of the challenge.
    #[default]
    Rejected,
}

impl Grade {
    /// Returns the value of the `result` column.
    pub(super) fn as_str(self) -> &'static str {
        match self {
            Self::Reached => "reached",
            Self::NotReached => "not reached",
            Self::Rejected => "refused",
        }
    }
}

/// Why a grade might not be the one that the student earned.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Flaw {
    /// The link cannot be read or lacks some answers, as if it was cut short.
    Cut,
    /// The URL ends before its first answer.
    NoAnswers,
    /// The grader failed, or lacks the lesson or challenge.
    NotGraded,
}

/// The grade of one link, and the details that are known about it.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Graded {
    pub challenge: String,
    pub grade: Grade,
    pub inputs: String,
    pub par: String,
    /// The reason for a rejection, or remarks on an accepted submission.
    pub reason: String,
    /// The number of correct answers and of questions, if the link has answers.
    pub score: Option<(usize, usize)>,
    /// The seed of a challenge, unless it is the default.
    pub seed: Option<u64>,
    /// If the questions come from a seed, the name of the activity without it, as in `exercise
    /// easy`. Students usually have different variants of such an activity.
    pub variant_of: Option<String>,
    /// Whether the link says that it is not from the student's first attempt.
    pub is_retry: bool,
    pub flaw: Option<Flaw>,
}

impl Graded {
    pub(super) fn rejected(reason: &str) -> Self {
        Self { reason: reason.to_owned(), ..Self::default() }
    }

    pub(super) fn not_graded(reason: &str) -> Self {
        Self { flaw: Some(Flaw::NotGraded), ..Self::rejected(reason) }
    }

    /// Whether the link is rejected, and no repair of the link or the grader would change that.
    pub(super) fn is_certainly_rejected(&self) -> bool {
        self.grade == Grade::Rejected && self.flaw.is_none()
    }

    /// Records a flaw, and returns `reason` as the error that rejects the link.
    pub(super) fn flawed(&mut self, flaw: Flaw, reason: impl ToString) -> String {
        self.flaw = Some(flaw);
        reason.to_string()
    }

    /// Appends a remark to the reason.
    pub(super) fn note(&mut self, remark: &str) {
        let separator = if self.reason.is_empty() { "" } else { "; " };
        self.reason.extend([separator, remark]);
    }

    /// Flags an attempt that is not the student's first.
    pub(super) fn note_attempt(&mut self, number: u32) {
        self.is_retry = number > 1;
        if self.is_retry {
            self.note(&format!("attempt {number}"));
        }
    }
}

/// Grades a link.
pub(super) fn grade(link: &str, library: &mut Library) -> Graded {
    let mut graded = Graded::default();
    let link = ResultLink::parse(link).map_err(|error| graded.flawed(Flaw::Cut, error));
    match link.and_then(|link| grade_result(link, library, &mut graded)) {
        Ok(grade) => graded.grade = grade,
        Err(reason) => graded.reason = reason,
    }
    graded
}

/// Returns the reason for rejecting a link that only opens a lesson or a challenge.
pub(super) fn not_a_result(kind: Kind) -> &'static str {
    match kind {
        Kind::Challenge => {
            "this is the challenge's URL, not a result; reach the goal and click \"Copy the link\""
        }
        Kind::Lesson => "this URL has no answers; go to the last card and click \"Copy the link\"",
    }
}

/// Grades a valid link and fills in `graded`. The error is the reason for rejecting the link.
fn grade_result(
    link: ResultLink,
    library: &mut Library,
    graded: &mut Graded,
) -> Result<Grade, String> {
    match link {
        ResultLink::Practice(link) => grade_practice(&link, graded),
        ResultLink::Exercise(link) => grade_exercise(link, graded),
        ResultLink::Challenge(run) => grade_challenge(run, library, graded),
        ResultLink::Attempt(mut attempt, bundle) => {
            if attempt.subject == Coursework::Lesson(String::new()) {
                attempt = attempt.with_lesson_id(&match &bundle {
                    Some(bundle) => bundle.own_id(),
                    None => assume_id(Kind::Lesson, library, graded)?,
                });
            }
            attempt::grade(&attempt, bundle.as_ref(), library, graded)
        }
        ResultLink::Lesson(bundle) => {
            graded.challenge = bundle.own_id();
            Err(not_a_result(bundle.kind).to_owned())
        }
        ResultLink::Run => Err(NO_RESULT.to_owned()),
    }
}

/// Returns the ID to grade against if a link from an earlier release has neither an ID nor the
/// files to derive one from.
fn assume_id(kind: Kind, library: &Library, graded: &mut Graded) -> Result<String, String> {
    let advice =
        "the link has no ID; pass only the directory of its lesson or challenge with --challenges";
    let id = library.only_custom(kind).ok_or_else(|| graded.flawed(Flaw::NotGraded, advice))?;
    graded.note("the link has no ID");
    Ok(id)
}

/// Replays the run in a link and fills in `graded`. The error is the reason for rejecting the link.
fn grade_challenge(
    run: ChallengeRun,
    library: &mut Library,
    graded: &mut Graded,
) -> Result<Grade, String> {
    let (mut id, mut link) = (run.id, run.link);
    if id.is_empty() {
        id = assume_id(Kind::Challenge, library, graded)?;
        link.view = challenge::result_link(&id, String::new(), 0).view;
    }
    graded.challenge.clone_from(&id);
    let challenge = library.challenge(&id).map_err(|it| graded.flawed(Flaw::NotGraded, it))?;
    graded.par = challenge.par.to_string();
    if run.is_shown {
        return Err("the link was made after \"Show me\" played the solution".to_owned());
    }
    let verdict = challenge.judge(&link).map_err(|rejection| rejection.to_string())?;
    graded.inputs = verdict.inputs.to_string();
    graded.seed = verdict.seed;
    if let Some(seed) = verdict.seed {
        graded.note(&format!("seed {seed}"));
    }
    if !link.is_current_engine() {
        graded.note(&format!("created with engine {}", link.engine));
    }
    Ok(if verdict.reached.is_some() { Grade::Reached } else { Grade::NotReached })
}

/// Returns the value of an exercise's `challenge` column.
pub(super) fn exercise_name(link: &ExerciseLink) -> String {
    format!("exercise {} {}", link.seed, link.level.name())
}

/// Returns the value of a practice set's `challenge` column.
pub(super) fn practice_name(link: &PracticeLink) -> String {
    format!("practice {}", link.set_name())
}

/// Grades the answers to an exercise and fills in `graded`. The error is the reason for rejecting
/// the link.
fn grade_exercise(link: ExerciseLink, graded: &mut Graded) -> Result<Grade, String> {
    graded.challenge = exercise_name(&link);
    let exercise = link.open().map_err(|error| error.message(Language::English));
    let exercise = exercise.map_err(|reason| graded.flawed(Flaw::Cut, reason))?;
    let answers = link.answers.ok_or_else(|| graded.flawed(Flaw::NoAnswers, NO_ANSWERS))?;
    let grade = exercise.grade(&answers);
    graded.variant_of = Some(format!("exercise {}", link.level.name()));
    graded.score = Some((grade.correct(), grade.total()));
    let mut mistakes = Vec::new();
    if grade.reachable {
        mistakes.extend((grade.winners == Some(false)).then(|| "winners".to_owned()));
        let entries = exercise.entries().into_iter().zip(&grade.fates);
        let wrong = entries.filter(|(_, correct)| !**correct);
        mistakes.extend(wrong.map(|((index, term), _)| format!("entry {index}:{term}")));
    } else {
        mistakes.push("whether the logs can arise".to_owned());
    }
    if mistakes.is_empty() {
        return Ok(Grade::Reached);
    }
    graded.reason = format!("wrong: {}", mistakes.join(", "));
    Ok(Grade::NotReached)
}

/// Grades the answers to a practice set and fills in `graded`. The error is the reason for
/// rejecting the link.
fn grade_practice(link: &PracticeLink, graded: &mut Graded) -> Result<Grade, String> {
    graded.challenge = practice_name(link);
    if link.answers.is_empty() {
        return Err(graded.flawed(Flaw::NoAnswers, NO_ANSWERS));
    }
    let grade = link.to_set().grade(&link.answers);
    graded.variant_of = Some(format!("practice v{} {}", link.version, link.kinds));
    graded.score = Some((grade.right, grade.count));
    graded.note_attempt(link.attempt);
    if grade.right == grade.count {
        return Ok(Grade::Reached);
    }
    if !link.is_complete() {
        graded.flaw = Some(Flaw::Cut);
        let (answered, count) = (link.answers.len(), grade.count);
        graded.note(&format!("the link ends after {answered} of {count} answers"));
    }
    let names = Vec::from_iter(grade.misconceptions.iter().map(|it| it.name()));
    if names.is_empty() {
        graded.note("no misconception matches");
    } else {
        graded.note(&format!("misconceptions: {}", names.join(", ")));
    }
    Ok(Grade::NotReached)
}
