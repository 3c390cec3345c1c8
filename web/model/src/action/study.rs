//! The actions of a learner in a lesson, on a path and in Predict.
use super::Direction;
use crate::store::study::lesson::LessonFiles;
use crate::store::study::lesson_progress::LessonProgress;

/// Actions for lessons, challenges and paths.
#[derive(Clone, Debug, PartialEq)]
pub enum Study {
    /// Fetches and starts the built-in lesson or challenge with this ID.
    Open(String),
    /// Opens the step of a path with this index. With `None`, a built-in path continues at its
    /// first unfinished step, and any other path starts at its first step.
    OpenPath { path: String, step: Option<usize> },
    /// Starts a lesson or challenge whose files have been loaded.
    Start(Box<LessonFiles>),
    /// Opens the lesson or challenge that a link contains.
    OpenLinked(Box<LessonFiles>),
    /// Starts a lesson or challenge that its author has dropped, and lists its problems.
    StartDropped(Box<LessonFiles>),
    /// Opens a card of a built-in lesson or challenge.
    OpenCard { lesson: String, card: String },
    /// The files of the lesson with this ID could not be fetched.
    Missing(String),
    /// The Markdown `text` of lesson `id` has been fetched in the language `tag`.
    Translated { id: String, tag: &'static str, text: String },
    /// Shows the next or the previous card.
    TurnCard(Direction),
    /// Replaces the text of the answer field.
    TypeAnswer(String),
    /// Answers the question on the current card.
    Answer(String),
    /// Shows one more hint.
    Hint,
    /// Reveals the right answer, or plays the worked solution.
    ShowSolution,
    /// Plays the worked solution of a graded challenge, after the learner has confirmed it.
    GiveUp,
    /// Closes the lesson but keeps its run.
    Leave,
    /// Returns to the lesson that was closed last.
    Return,
    /// Restores the current card's position after the user has left it.
    ReturnToCard,
    /// Begins the next attempt at the lesson, path or practice set. In place of a result from a
    /// link, opens the user's own work on that activity.
    StartAgain,
    /// Shows the last card of a finished lesson or path.
    ShowResult,
    /// Shows the first question that the attempt at the lesson or its path has skipped.
    ShowOpenQuestion,
    /// The stored progress has been read, which another tab might have changed.
    ProgressLoaded(LessonProgress),
    /// Deletes saved work. The first time, it only asks the user to confirm.
    Delete(Deletion),
}

/// The saved work to delete.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Deletion {
    /// The lesson progress and all saved runs.
    Progress,
    /// The saved run with this name.
    Run(String),
}

/// Actions for Predict. A question's card also responds to the card actions in [`Study`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Predict {
    Toggle,
    /// Turns Predict on, and plays the start page's rejection.
    Start,
    /// Runs to the next question.
    SeekQuestion,
    /// Opens the practice set with this seed and these kinds of question.
    Practice(u64, predict::Kinds),
    /// Shows the feedback on the question with this index of a finished set.
    Review(usize),
    /// Asks the missed questions of a finished set again.
    Retry,
    /// Selects the first part of an answer, such as Accept or Probe. An index is the second part.
    ChooseState(predict::Choice),
    /// Plays the invariant violation that the misconception behind a wrong answer would cause.
    ShowHarm,
    /// Compares the probe strategies on the question's backoff.
    Compare,
}
