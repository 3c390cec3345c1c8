//! The link to a practice set, with or without a learner's answers.
use crate::{Attempt, Coursework, GivenAnswer, url};
use predict::{Answer, Kinds, PracticeSet, REVEALED, VERSION, parse_answers};
use std::fmt;

/// The content of a query such as `?practice=4711&v=1&answers=4,probe3,-&predict=hint,next`.
///
/// `Display` writes the query with its `?`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PracticeLink {
    /// The version of the generator.
    pub version: u32,
    /// The number from which the set is generated.
    pub seed: u64,
    /// The kinds of its questions.
    pub kinds: Kinds,
    /// Counts the attempts at this set in one browser, from 1.
    pub attempt: u32,
    /// At most one answer per question. `None` is an answer that was revealed.
    pub answers: Vec<Option<Answer>>,
}

/// Why a link does not open a practice set. Each text is the value that is at fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PracticeLinkError {
    /// `practice` is not a whole number.
    Seed(String),
    /// `v` names no generator of this release.
    Version(String),
    /// `predict` names an unknown kind.
    Kind(String),
    /// `attempt` is not a whole number from 1.
    Attempt(String),
    /// `answers` has a word that is not an answer.
    Answer(String),
    /// The link has more answers than the set has questions.
    AnswerCount {
        /// The number of answers in the link.
        answers: usize,
        /// The number of questions in the set.
        questions: usize,
    },
}

impl PracticeLink {
    /// Returns the link to a set of the latest version, without answers.
    pub fn new(seed: u64, kinds: Kinds) -> Self {
        Self { version: VERSION, seed, kinds, attempt: 1, answers: Vec::new() }
    }

    /// Reads the parameters whose values `parameter` returns. Returns `None` without `practice`.
    pub fn read(
        parameter: &dyn Fn(&str) -> Option<String>,
    ) -> Option<Result<Self, PracticeLinkError>> {
        let seed = parameter("practice")?;
        Some(Self::read_set(seed, parameter))
    }

    fn read_set(
        seed: String,
        parameter: &dyn Fn(&str) -> Option<String>,
    ) -> Result<Self, PracticeLinkError> {
        // A later version might also have other seeds, kinds or answers.
        let text = parameter("v").unwrap_or_else(|| "1".to_owned());
        let version = text.parse().ok().filter(|it| (1..=VERSION).contains(it));
        let version = version.ok_or(PracticeLinkError::Version(text))?;
        let seed = seed.parse().map_err(|_| PracticeLinkError::Seed(seed))?;
        // As a switch, `predict` names no kinds, so the set has all of them.
        let kinds = match parameter("predict").filter(|it| url::switch("predict", it).is_none()) {
            Some(kinds) => kinds.parse().map_err(PracticeLinkError::Kind)?,
            None => Kinds::ALL,
        };
        let mut link = Self { version, ..Self::new(seed, kinds) };
        if let Some(text) = parameter("attempt") {
            let number = text.parse().ok().filter(|number| *number > 0);
            link.attempt = number.ok_or(PracticeLinkError::Attempt(text))?;
        }
        let answers = parameter("answers").unwrap_or_default();
        link.answers = parse_answers(&answers).map_err(PracticeLinkError::Answer)?;
        let (answers, questions) = (link.answers.len(), link.question_count());
        if answers > questions {
            return Err(PracticeLinkError::AnswerCount { answers, questions });
        }
        Ok(link)
    }

    /// Generates the set.
    pub fn to_set(&self) -> PracticeSet {
        PracticeSet::new(self.version, self.seed, self.kinds)
    }

    /// Returns the link to the same set, before its first attempt.
    #[must_use]
    pub fn unanswered(&self) -> Self {
        Self { version: self.version, ..Self::new(self.seed, self.kinds) }
    }

    fn question_count(&self) -> usize {
        self.kinds.misconceptions().len()
    }

    /// Returns whether the link has an answer for every question.
    pub fn is_complete(&self) -> bool {
        self.answers.len() == self.question_count()
    }

    /// Returns the set without its answers, as in `4711` or `4711 v2 vote,append`.
    pub fn set_name(&self) -> String {
        let version = (self.version > 1).then(|| format!("v{}", self.version));
        let kinds = (self.kinds != Kinds::ALL).then(|| self.kinds.to_string());
        let parts = [Some(self.seed.to_string()), version, kinds];
        Vec::from_iter(parts.into_iter().flatten()).join(" ")
    }

    /// Returns the answers as an attempt. The card of each answer is the index of its question.
    pub fn to_attempt(&self) -> Attempt {
        let mut attempt = Attempt::new(Coursework::Practice(self.set_name()), self.attempt);
        attempt.is_complete = self.is_complete();
        for (index, answer) in self.answers.iter().enumerate() {
            attempt.record(GivenAnswer {
                lesson: String::new(),
                card: index.to_string(),
                given: answer.map(|it| it.to_string()),
                // A set is graded from its seed, so nothing reads this verdict.
                is_right: false,
            });
        }
        attempt
    }

    /// Takes the number and the answers of an attempt, up to its first open question.
    pub fn restore(&mut self, attempt: &Attempt) {
        let indexes = 0..self.question_count();
        let answers = indexes.map_while(|index| attempt.answer("", &index.to_string()));
        self.answers = answers.map(|it| it.given.as_ref()?.parse().ok()).collect();
        self.attempt = attempt.number;
    }
}

impl fmt::Display for PracticeLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "?practice={}&v={}", self.seed, self.version)?;
        // This precedes the answers, so that a link that is cut short cannot lose it unnoticed.
        if self.attempt > 1 {
            write!(f, "&attempt={}", self.attempt)?;
        }
        for (index, answer) in self.answers.iter().enumerate() {
            f.write_str(if index == 0 { "&answers=" } else { "," })?;
            match answer {
                Some(answer) => write!(f, "{answer}")?,
                None => f.write_str(REVEALED)?,
            }
        }
        if self.kinds != Kinds::ALL {
            write!(f, "&predict={}", self.kinds)?;
        }
        Ok(())
    }
}

impl fmt::Display for PracticeLinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, expected, found) = match self {
            Self::Version(text) if text.parse().is_ok_and(|it: u32| it > VERSION) => {
                let advice = "which needs a newer version of Raftglass";
                return write!(f, "the practice set has version {text}, {advice}");
            }
            Self::AnswerCount { answers, questions } => {
                return write!(
                    f,
                    "the link has {answers} answers, but the set has only {questions} questions"
                );
            }
            Self::Version(text) => ("v", format!("a version from 1 to {VERSION}"), text),
            Self::Seed(text) => ("practice", "a whole number".to_owned(), text),
            Self::Kind(text) => ("predict", format!("some of {}", Kinds::ALL), text),
            Self::Attempt(text) => ("attempt", "a whole number from 1".to_owned(), text),
            Self::Answer(text) => {
                let expected = "an answer like deny, accept7, 4 or -";
                ("answers", expected.to_owned(), text)
            }
        };
        write!(f, "the link has an invalid `{name}`: expected {expected}, ")?;
        match found.as_str() {
            "" => f.write_str("found nothing"),
            found => write!(f, "found `{found}`"),
        }
    }
}
