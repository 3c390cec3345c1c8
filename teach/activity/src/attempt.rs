//! A learner's way through a lesson, an exam, a path or a practice set. It is both the state to
//! resume from and the result to hand in.
use crate::fields;
use course::link::Link;

/// What is attempted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Coursework {
    /// The lesson or exam with this ID.
    Lesson(String),
    /// The path with this name or list of steps.
    Path(String),
    /// The practice set with this [name](crate::PracticeLink::set_name). Only stored progress has
    /// such an attempt, because a practice set has a link format of its own.
    Practice(String),
}

/// The first answer to a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GivenAnswer {
    /// The ID of the lesson.
    pub lesson: String,
    /// The name of the card with the question.
    pub card: String,
    /// `None` if the answer was revealed, which counts as wrong.
    pub given: Option<String>,
    /// What the app found, so that it can score a path without loading all of its lessons. A grader
    /// must not trust it.
    pub is_right: bool,
}

/// One attempt at a [`Coursework`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// What is attempted.
    pub subject: Coursework,
    /// Counts the attempts at this subject in one browser, from 1.
    pub number: u32,
    /// The index of the current step of a path.
    pub step: usize,
    /// The name of the current card. It is empty if the step has shown none.
    pub card: String,
    /// Whether the last card was reached.
    pub is_complete: bool,
    answers: Vec<GivenAnswer>,
    /// The ID of each lesson whose goal was reached, with the number of inputs that this took.
    goals: Vec<(String, usize)>,
}

impl Attempt {
    /// Returns an attempt that has not begun.
    pub fn new(subject: Coursework, number: u32) -> Self {
        Self {
            subject,
            number,
            step: 0,
            card: String::new(),
            is_complete: false,
            answers: Vec::new(),
            goals: Vec::new(),
        }
    }

    /// Returns the answers, of which there is at most one per question.
    pub fn answers(&self) -> &[GivenAnswer] {
        &self.answers
    }

    /// Returns the answer to the question on a card.
    pub fn answer(&self, lesson: &str, card: &str) -> Option<&GivenAnswer> {
        self.answers.iter().find(|it| it.lesson == lesson && it.card == card)
    }

    /// Records an answer, unless its question has one.
    pub fn record(&mut self, answer: GivenAnswer) {
        if self.answer(&answer.lesson, &answer.card).is_none() {
            self.answers.push(answer);
        }
    }

    /// Returns the number of inputs with which the goal of a lesson was reached, if it was.
    pub fn goal(&self, lesson: &str) -> Option<usize> {
        self.goals.iter().find(|(id, _)| id == lesson).map(|(_, inputs)| *inputs)
    }

    /// Records that the goal of a lesson is reached, unless it was before. It does not count
    /// towards the score.
    pub fn record_goal(&mut self, lesson: &str, inputs: usize) {
        if self.goal(lesson).is_none() {
            self.goals.push((lesson.to_owned(), inputs));
        }
    }

    /// Records the goals that were reached in `other`.
    pub fn adopt_goals(&mut self, other: &Self) {
        other.goals.iter().for_each(|(lesson, inputs)| self.record_goal(lesson, *inputs));
    }

    /// Returns whether this is the attempt `earlier`, possibly with more answers.
    pub fn continues(&self, earlier: &Self) -> bool {
        let has = |answer: &GivenAnswer| self.answers.contains(answer);
        (&self.subject, self.number) == (&earlier.subject, earlier.number)
            && earlier.answers.iter().all(has)
    }

    /// Returns whether no question has one answer here and another in `other`.
    pub fn agrees_with(&self, other: &Self) -> bool {
        let agrees =
            |it: &GivenAnswer| self.answer(&it.lesson, &it.card).is_none_or(|own| own == it);
        other.answers.iter().all(agrees)
    }

    /// Returns whether the attempt has no result: it has no answer, and is not complete.
    pub fn is_blank(&self) -> bool {
        self.answers.is_empty() && !self.is_complete
    }

    /// Gives `id` to an attempt at a lesson whose ID is empty, as earlier releases recorded it for
    /// files without a directory. Any other attempt stays as it is.
    pub fn with_lesson_id(mut self, id: &str) -> Self {
        if self.subject == Coursework::Lesson(String::new()) {
            self.subject = Coursework::Lesson(id.to_owned());
            for answer in &mut self.answers {
                id.clone_into(&mut answer.lesson);
            }
        }
        self
    }

    /// Adds the attempt to a link, which may already contain a [`Bundle`](crate::Bundle).
    pub fn write(&self, link: &mut Link) {
        let view = &mut link.view;
        let (kind, name) = match &self.subject {
            Coursework::Lesson(id) => ("lesson", id),
            Coursework::Path(path) => ("path", path),
            Coursework::Practice(set) => ("practice", set),
        };
        fields::push(view, "attempt", &[kind, name, &self.number.to_string()]);
        let state = if self.is_complete { "complete" } else { "open" };
        fields::push(view, "at", &[&self.step.to_string(), &self.card, state]);
        for answer in &self.answers {
            let (lesson, card) = (answer.lesson.as_str(), answer.card.as_str());
            let verdict = if answer.is_right { "right" } else { "wrong" };
            match &answer.given {
                Some(given) => fields::push(view, "answer", &[lesson, card, given, verdict]),
                None => fields::push(view, "answer", &[lesson, card]),
            }
        }
        for (lesson, inputs) in &self.goals {
            fields::push(view, "goal", &[lesson, &inputs.to_string()]);
        }
    }

    /// Returns a link with nothing but the attempt.
    pub fn to_link(&self) -> Link {
        let mut link = Link::default();
        self.write(&mut link);
        link
    }

    /// Reads the attempt in the `view` of a link, or in a line of stored progress. Returns `None`
    /// if there is none or it is malformed.
    pub fn from_fields(view: &str) -> Option<Self> {
        let field = |name| fields::all(view, name).next()?.try_into().ok();
        let [kind, name, number]: [String; 3] = field("attempt")?;
        let [step, card, state] = field("at")?;
        let subject = match kind.as_str() {
            "lesson" => Coursework::Lesson(name),
            "path" => Coursework::Path(name),
            "practice" => Coursework::Practice(name),
            _ => return None,
        };
        let mut attempt = Self {
            step: step.parse().ok()?,
            card,
            is_complete: state == "complete",
            ..Self::new(subject, number.parse().ok()?)
        };
        for parts in fields::all(view, "answer") {
            let mut parts = parts.into_iter();
            attempt.record(GivenAnswer {
                lesson: parts.next()?,
                card: parts.next()?,
                given: parts.next(),
                is_right: parts.next().is_some_and(|verdict| verdict == "right"),
            });
        }
        for parts in fields::all(view, "goal") {
            let [lesson, inputs]: [String; 2] = parts.try_into().ok()?;
            attempt.record_goal(&lesson, inputs.parse().ok()?);
        }
        Some(attempt)
    }
}
