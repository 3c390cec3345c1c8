//! Lessons and challenges: a script with marks, questions and a goal, and a text per language with a card for each of them.
//!
//! A lesson is a folder with `lesson.raft` and `en.md`, `zh.md`, …; a challenge has `challenge.raft` instead.
//! `docs/lessons.md` describes the format, and [`check`](fn@check) finds mistakes.
mod check;
mod markdown;
mod missing;
#[cfg(test)]
mod tests;
mod text;

pub use check::{Kind, Report, check};
pub use markdown::{Block, Inline};
pub use missing::{Missing, missing};
pub use text::{Answer, Card, Meta, SIZE_LIMIT, Text, read};

use script::{Look, OpenOptions, Run, ScriptError};

/// A mistake in a file of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The file's name within the folder: `en.md`.
    pub file: String,
    /// Line, from 1; 0 for the whole file.
    pub line: usize,
    /// What was found and what was expected.
    pub message: String,
}

impl Problem {
    fn new(file: &str, line: usize, message: impl Into<String>) -> Self {
        Self {
            file: file.to_owned(),
            line,
            message: message.into(),
        }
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

/// The language of a file with the text of a lesson: `zh` of `zh.md`. Other files of a folder have none.
pub fn language(file: &str) -> Option<&str> {
    let tag = file.strip_suffix(".md").or(file.strip_suffix(".txt"))?;
    let (language, rest) = tag.split_at_checked(tag.find('-').unwrap_or(tag.len()))?;
    let is_tag =
        matches!(language.len(), 2 | 3) && language.bytes().all(|byte| byte.is_ascii_lowercase());
    (is_tag
        && rest
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-'))
    .then_some(tag)
}

/// Name of the card for the goal.
pub const GOAL: &str = "goal";
/// Name of the last card: what the learner knows now, and what the lesson leaves out.
pub const LEAVES_OUT: &str = "leaves-out";

/// The place of a card in the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// Its name, as in the text.
    pub name: String,
    /// Line of the command, from 1.
    pub line: usize,
    pub position: usize,
    /// The last `look` before it, which decides what the page shows.
    pub look: Option<Look>,
}

/// The cards of a script in order: marks, questions, the goal, and what the lesson leaves out.
pub fn places(run: &Run) -> Vec<Place> {
    let place = |name: &str, line, position| Place {
        name: name.to_owned(),
        line,
        position,
        look: run.looks.iter().rfind(|look| look.line < line).copied(),
    };
    let mut places = Vec::new();
    for (name, line, position) in &run.marks {
        places.push(place(name, *line, *position));
    }
    for ask in &run.asks {
        places.push(place(&ask.id, ask.line, ask.position));
    }
    if let Some(goal) = run.goals.first() {
        places.push(place(GOAL, goal.line, goal.position));
    }
    cluster::arrange(&mut places, |place| place.line);
    if let Some(last) = places.last() {
        places.push(place(LEAVES_OUT, last.line, last.position));
    }
    places
}

/// The script up to the goal, without the worked solution.
pub fn without_solution(script: &str, run: &Run) -> String {
    let last = run.goals.first().map_or(usize::MAX, |goal| goal.line);
    let lines: Vec<&str> = script.lines().take(last).collect();
    lines.join("\n")
}

/// The script with another seed, so that each student can have a start of their own.
pub fn with_seed(script: &str, seed: u64) -> String {
    let line = |line: &str| {
        let Some(options) = line.strip_prefix("cluster ") else {
            return line.to_owned();
        };
        let others = options.split(' ').filter(|word| !word.starts_with("seed="));
        format!(
            "cluster seed={seed} {}",
            others.collect::<Vec<_>>().join(" ")
        )
    };
    script.lines().map(line).collect::<Vec<_>>().join("\n")
}

/// Runs the script of a lesson, including the solution.
///
/// # Errors
/// All errors of the script.
pub fn run(script: &str) -> Result<Run, Vec<ScriptError>> {
    script::play(script, &OpenOptions::default())
}
