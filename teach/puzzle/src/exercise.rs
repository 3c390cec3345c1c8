//! Exercises for a class: puzzles generated from a seed, a student's answers, and their grading.

mod generate;
mod link;

pub use generate::{Random, random_logs};
pub use link::{ExerciseLink, LinkError};

use crate::{EntryFate, Puzzle, Reachability, Solution};

/// The version of the generator. Links state it, so that a later generator can take a new number
/// and leave the exercises of this one unchanged.
pub const VERSION: u32 = 1;

/// The start of each key in `localStorage` that has a student's answers. The fragment of the
/// exercise follows. Each line of the value is a fragment with answers, and the first one counts.
pub const STORAGE_PREFIX: &str = "raftglass.exercise.1";

/// The number from which an exercise is generated.
pub type Seed = u32;

/// The difficulty of an exercise. At every level, about one exercise in four cannot arise.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Level {
    /// Three nodes, where a longer log is less up to date than a shorter one. Logs that cannot
    /// arise have an inconsistency that shows in a pair of logs.
    Easy,
    /// Five nodes with safe, undecided and lost entries. Logs that cannot arise either have such an
    /// inconsistency or need an impossible election.
    #[default]
    Medium,
    /// Five nodes with an undecided entry that looks safe because a majority has it, or looks lost
    /// because no winner of the next election has it. Logs that cannot arise need an impossible
    /// election.
    Hard,
}

impl Level {
    /// All levels, easiest first.
    pub const ALL: [Self; 3] = [Self::Easy, Self::Medium, Self::Hard];

    /// Returns the name that links and the command line use.
    pub fn name(self) -> &'static str {
        match self {
            Self::Easy => "easy",
            Self::Medium => "medium",
            Self::Hard => "hard",
        }
    }

    /// Returns the level with this [name](Self::name).
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|level| level.name() == name)
    }
}

/// A generated puzzle with its solution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exercise {
    /// The seed.
    pub seed: Seed,
    /// The difficulty.
    pub level: Level,
    /// The logs, labeled `n1`, `n2` and so on, without current terms or commit indexes.
    pub puzzle: Puzzle,
    /// The solution, in which nothing is "unknown".
    pub solution: Solution,
}

/// A student's answers. The default has no question answered.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answers {
    /// Whether Raft can produce the logs. The other answers count only after `Some(true)`.
    pub reachable: Option<bool>,
    /// The nodes that can win the next election, by position and in any order.
    pub winners: Vec<usize>,
    /// The fate of each of [`Exercise::entries`]. [`EntryFate::Unknown`] or a missing item means
    /// that the student gave no answer.
    pub fates: Vec<EntryFate>,
}

/// Which of a student's answers are correct.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grade {
    /// Whether the answer to "Can Raft produce these logs?" is correct.
    pub reachable: bool,
    /// Whether the set of winners is exactly right, or `None` if the logs cannot arise.
    pub winners: Option<bool>,
    /// Whether the fate of each entry is correct. Empty if the logs cannot arise.
    pub fates: Vec<bool>,
}

impl Grade {
    /// Returns the number of correct answers.
    pub fn correct(&self) -> usize {
        self.marks().filter(|&correct| correct).count()
    }

    /// Returns the number of questions, where each entry counts as one.
    pub fn total(&self) -> usize {
        self.marks().count()
    }

    fn marks(&self) -> impl Iterator<Item = bool> {
        let first = [self.reachable].into_iter().chain(self.winners);
        first.chain(self.fates.iter().copied())
    }
}

impl Exercise {
    /// Generates an exercise. The result is the same on every machine and in every release.
    pub fn generate(seed: Seed, level: Level) -> Self {
        let (puzzle, solution) = generate::puzzle(seed, level);
        Self { seed, level, puzzle, solution }
    }

    /// Returns the index and term of each distinct entry, by index and then by term. Ask about
    /// these: the solution has no entries if the logs cannot arise, which would reveal the answer.
    pub fn entries(&self) -> Vec<(crate::Index, crate::Term)> {
        let mut entries = Vec::new();
        for node in &self.puzzle.nodes {
            for entry in (1..).zip(node.log.iter().copied()) {
                if let Err(position) = entries.binary_search(&entry) {
                    entries.insert(position, entry);
                }
            }
        }
        entries
    }

    /// Returns the correct answers.
    pub fn key(&self) -> Answers {
        let solution = &self.solution;
        let winners = solution.elections.iter().filter(|election| election.wins);
        Answers {
            reachable: Some(matches!(solution.reachability, Reachability::Reachable(_))),
            winners: winners.map(|election| election.candidate).collect(),
            fates: solution.entries.iter().map(|entry| entry.fate).collect(),
        }
    }

    /// Compares `answers` with the correct ones. A missing answer is wrong.
    pub fn grade(&self, answers: &Answers) -> Grade {
        let key = self.key();
        let continued = answers.reachable == Some(true);
        let includes = |all: &[usize], some: &[usize]| some.iter().all(|node| all.contains(node));
        let same_winners =
            includes(&key.winners, &answers.winners) && includes(&answers.winners, &key.winners);
        let fates = key.fates.iter().enumerate();
        Grade {
            reachable: answers.reachable == key.reachable,
            winners: (key.reachable == Some(true)).then_some(continued && same_winners),
            fates: fates
                .map(|(entry, fate)| continued && answers.fates.get(entry) == Some(fate))
                .collect(),
        }
    }

    /// Returns the link to this exercise, which is a hand-in link if it has `answers`.
    pub fn link(&self, answers: Option<&Answers>) -> ExerciseLink {
        let complete = |answers: &Answers| {
            let mut answers = answers.clone();
            let entries = self.entries().len();
            answers.fates.resize(entries, EntryFate::Unknown);
            answers
        };
        ExerciseLink { seed: self.seed, level: self.level, answers: answers.map(complete) }
    }
}
