//! The URL fragment of an exercise, with or without a student's answers.

use super::{Answers, Exercise, Level, Seed, VERSION};
use crate::{EntryFate, MAX_NODES};
use bilingual::{Args, Language};
use catalogues::puzzle::exercise_link as templates;
use std::fmt;

/// The letter of each fate in a link.
const FATE_LETTERS: [(char, EntryFate); 4] = [
    ('s', EntryFate::Safe),
    ('u', EntryFate::Undecided),
    ('l', EntryFate::Lost),
    ('x', EntryFate::Unknown),
];

/// The content of a fragment such as `#exercise=7&level=easy&v=1`. A hand-in link continues with
/// `&reachable=no`, or with `&reachable=yes&winners=13&fates=ssul`: one digit per node and one
/// letter per entry. It has no character that a CSV file or a mail client treats specially.
///
/// `Display` writes the fragment with its `#`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExerciseLink {
    /// The seed of the exercise.
    pub seed: Seed,
    /// Its difficulty.
    pub level: Level,
    /// The student's answers, if this is a hand-in link.
    pub answers: Option<Answers>,
}

/// Why a link does not open an exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// A parameter has an invalid value.
    Invalid {
        /// The name of the parameter.
        name: &'static str,
        /// The valid values, in a notation that needs no translation.
        expected: &'static str,
    },
    /// The link is for a generator that this release does not have.
    UnknownVersion,
    /// The answers name a node that the exercise lacks, or have the wrong number of entries.
    Mismatch,
}

impl LinkError {
    /// Returns the message for the user.
    pub fn message(self, language: Language) -> String {
        let args = Args::new();
        match self {
            Self::Invalid { name, expected } => {
                let args = args.text("name", name).text("expected", expected);
                templates::INVALID.format(language, &args)
            }
            Self::UnknownVersion => templates::UNKNOWN_VERSION.format(language, &args),
            Self::Mismatch => templates::MISMATCH.format(language, &args),
        }
    }
}

impl ExerciseLink {
    /// Reads a URL or its fragment, with or without the `#`. Returns `None` if the fragment has no
    /// `exercise` parameter. The default level is medium, and the default version is 1.
    pub fn parse(url: &str) -> Option<Result<Self, LinkError>> {
        let fragment = url.split_once('#').map_or(url, |(_, fragment)| fragment);
        let seed = parameter(fragment, "exercise")?;
        Some(Self::read(seed, fragment))
    }

    /// Generates the exercise, and checks that the answers fit it.
    pub fn open(&self) -> Result<Exercise, LinkError> {
        let exercise = Exercise::generate(self.seed, self.level);
        let answers = self.answers.as_ref();
        if let Some(answers) = answers.filter(|answers| answers.reachable == Some(true)) {
            let nodes = exercise.puzzle.nodes.len();
            let has_unknown_node = answers.winners.iter().any(|&node| node >= nodes);
            if has_unknown_node || answers.fates.len() != exercise.entries().len() {
                return Err(LinkError::Mismatch);
            }
        }
        Ok(exercise)
    }

    fn read(seed: &str, fragment: &str) -> Result<Self, LinkError> {
        match parameter(fragment, "v").map_or(Ok(1), str::parse) {
            Ok(VERSION) => {}
            Ok(1..) => return Err(LinkError::UnknownVersion),
            _ => return Err(invalid("v", "1")),
        }
        let level = parameter(fragment, "level").map_or(Some(Level::Medium), Level::from_name);
        Ok(Self {
            seed: seed.parse().ok().ok_or(invalid("exercise", "0…4294967295"))?,
            level: level.ok_or(invalid("level", "easy | medium | hard"))?,
            answers: read_answers(fragment)?,
        })
    }
}

fn invalid(name: &'static str, expected: &'static str) -> LinkError {
    LinkError::Invalid { name, expected }
}

fn parameter<'a>(fragment: &'a str, name: &str) -> Option<&'a str> {
    let mut pairs = fragment.split('&');
    pairs.find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}

fn read_answers(fragment: &str) -> Result<Option<Answers>, LinkError> {
    let reachable = match parameter(fragment, "reachable") {
        None => return Ok(None),
        Some("yes") => Some(true),
        Some("no") => Some(false),
        Some("x") => None,
        Some(_) => return Err(invalid("reachable", "yes | no | x")),
    };
    let mut answers = Answers { reachable, ..Answers::default() };
    for digit in parameter(fragment, "winners").unwrap_or_default().chars() {
        let node = digit.to_digit(10).and_then(|number| number.checked_sub(1));
        let node = node.ok_or(invalid("winners", "1…9"))?;
        answers.winners.push(node as usize);
    }
    for letter in parameter(fragment, "fates").unwrap_or_default().chars() {
        let known = FATE_LETTERS.iter().find(|(known, _)| *known == letter);
        let (_, fate) = known.ok_or(invalid("fates", "s | u | l | x"))?;
        answers.fates.push(*fate);
    }
    Ok(Some(answers))
}

impl fmt::Display for ExerciseLink {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (seed, level) = (self.seed, self.level.name());
        write!(out, "#exercise={seed}&level={level}&v={VERSION}")?;
        let Some(answers) = &self.answers else {
            return Ok(());
        };
        match answers.reachable {
            None => return out.write_str("&reachable=x"),
            Some(false) => return out.write_str("&reachable=no"),
            Some(true) => out.write_str("&reachable=yes&winners=")?,
        }
        for node in (0..MAX_NODES).filter(|node| answers.winners.contains(node)) {
            write!(out, "{}", node + 1)?;
        }
        out.write_str("&fates=")?;
        for fate in &answers.fates {
            for (letter, _) in FATE_LETTERS.iter().filter(|(_, known)| known == fate) {
                write!(out, "{letter}")?;
            }
        }
        Ok(())
    }
}
