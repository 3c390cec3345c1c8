//! Lessons and challenges. Each has a script with marks, questions and a goal, and one text per
//! language with a card for each of those.
//!
//! A lesson is a directory with `lesson.raft` and texts such as `en.md` and `zh.md`. A challenge
//! has `challenge.raft` instead. `docs/lessons.md` describes the format, and [`check`](fn@check)
//! validates it.
mod check;
mod inspector_cues;
mod markdown;
mod missing;
#[cfg(test)]
mod tests;
mod text;

pub use check::{Kind, Report, check};
pub use markdown::block_starts;
pub use markdown::{Block, Inline, parse_markdown};
pub use missing::{Missing, describes_absent_leader, unmet_condition_text};
pub use text::{Answer, Card, Meta, Text, ViewRule, chosen_view, read};

use script::{OpenOptions, Run, ScriptError, SelectionCue, SubjectCue};
use sorting::SortWithKey;

/// An error or warning about a file of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The file name within the lesson directory, such as `en.md`.
    pub file: String,
    /// The 1-based line, or 0 if the problem concerns the whole file.
    pub line: usize,
    /// The description of the problem.
    pub message: String,
}

impl Problem {
    fn new(file: &str, line: usize, message: impl Into<String>) -> Self {
        Self { file: file.to_owned(), line, message: message.into() }
    }
}

impl std::fmt::Display for Problem {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.line {
            0 => write!(f, "{}: {}", self.file, self.message),
            line => write!(f, "{}:{line}: {}", self.file, self.message),
        }
    }
}

/// Returns the language tag in the file name of a lesson text, such as `zh` for `zh.md` or
/// `zh.txt`. Returns `None` for other files.
pub fn language(file: &str) -> Option<&str> {
    let tag = file.strip_suffix(".md").or(file.strip_suffix(".txt"))?;
    let (language, rest) = tag.split_at_checked(tag.find('-').unwrap_or(tag.len()))?;
    let is_tag =
        matches!(language.len(), 2 | 3) && language.bytes().all(|byte| byte.is_ascii_lowercase());
    (is_tag && rest.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')).then_some(tag)
}

/// The name of the card for the goal.
pub const GOAL: &str = "goal";
/// The name of the summary card, which ends a lesson. Its `### Left out` section is parsed into
/// [`Card::left_out`].
pub const LEAVES_OUT: &str = "leaves-out";

/// The point in a script and its run that a card belongs to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CardAnchor {
    /// The name of the card in the lesson text.
    pub name: String,
    /// The 1-based line of the command.
    pub line: usize,
    /// The timeline position at which the card is shown.
    pub position: usize,
    /// The last `look` before the card, which determines what the web app selects.
    pub look: Option<SelectionCue>,
}

/// Returns the anchors of the marks, the questions and the first goal in script order. Unless there
/// are none, the anchor of the summary card ([`LEAVES_OUT`]) follows, at the same point as the
/// anchor before it.
pub fn card_anchors(run: &Run) -> Vec<CardAnchor> {
    let anchor = |name: &str, line, position| CardAnchor {
        name: name.to_owned(),
        line,
        position,
        look: run.looks.iter().rfind(|look| look.line < line).copied(),
    };
    let mut anchors = Vec::new();
    for (name, line, position) in &run.marks {
        anchors.push(anchor(name, *line, *position));
    }
    for ask in &run.asks {
        anchors.push(anchor(&ask.id, ask.line, ask.position));
    }
    if let Some(goal) = run.goals.first() {
        anchors.push(anchor(GOAL, goal.line, goal.position));
    }
    anchors.sort_with_key(|anchor| anchor.line);
    if let Some(last) = anchors.last() {
        anchors.push(anchor(LEAVES_OUT, last.line, last.position));
    }
    anchors
}

/// Returns the anchor of a `look outcome=`, as if its question's card were on the next line.
pub fn anchor_after_answer(run: &Run, look: &SubjectCue) -> Option<CardAnchor> {
    Some(CardAnchor {
        name: look.outcome.as_deref()?.to_owned(),
        line: look.line + 1,
        position: look.position,
        look: run.looks.iter().rfind(|it| it.line <= look.line).copied(),
    })
}

/// Returns the script up to and including its first goal, without the reference solution. `run`
/// must be the run of `script`. A script without a goal keeps all its lines.
pub fn without_solution(script: &str, run: &Run) -> String {
    let last = run.goals.first().map_or(usize::MAX, |goal| goal.line);
    let lines: Vec<&str> = script.lines().take(last).collect();
    lines.join("\n")
}

/// Runs the script of a lesson, including the solution.
///
/// # Errors
/// Returns all errors in the script.
pub fn run(script: &str) -> Result<Run, Vec<ScriptError>> {
    script::play(script, &OpenOptions::default())
        .or_else(|errors| script::play_as_written_earlier(script).map(|(_, run)| run).ok_or(errors))
}
