//! Tells apart the links that an activity hands out, for the web app and for the grader.
use crate::{Attempt, Bundle, PracticeLink, PracticeLinkError, fields, url};
use course::challenge;
use course::link::{Link, LinkError};
use puzzle::exercise::{self, ExerciseLink};
use puzzle::report::Language;
use std::fmt;

/// The field that marks a run that was made after *Show me*.
const SHOWN: &str = "shown";

/// What a link that is handed in, or a host page's state, turns out to contain.
#[derive(Clone, Debug, PartialEq)]
pub enum ResultLink {
    /// `?practice=…`
    Practice(PracticeLink),
    /// `#exercise=…`
    Exercise(ExerciseLink),
    /// An `#r1.…` link with a learner's run of a challenge.
    Challenge(ChallengeRun),
    /// An `#r1.…` link with answers, and with the custom lesson that they belong to if it fitted.
    Attempt(Attempt, Option<Bundle>),
    /// An `#r1.…` link that only opens a custom lesson or challenge.
    Lesson(Bundle),
    /// An `#r1.…` link with a run that belongs to no activity.
    Run,
}

/// A learner's run of a challenge, which need not have reached the goal.
#[derive(Clone, Debug, PartialEq)]
pub struct ChallengeRun {
    /// The ID of the challenge. Earlier releases left it empty for files without a directory.
    pub id: String,
    /// The link, whose script is the run.
    pub link: Link,
    /// Whether *Show me* has played the solution.
    pub is_shown: bool,
}

/// Why a text is not a valid link. `Display` gives the reason in English.
#[derive(Clone, Debug, PartialEq)]
pub enum ResultLinkError {
    /// It is the link of a practice set.
    Practice(PracticeLinkError),
    /// It is the link of an exercise.
    Exercise(exercise::LinkError),
    /// It is anything else.
    Run(LinkError),
}

impl ResultLink {
    /// Reads a fragment with its `#`, a URL with a fragment, or a query with its `?`.
    pub fn parse(text: &str) -> Result<Self, ResultLinkError> {
        let query = text.strip_prefix('?').unwrap_or_default();
        if let Some(link) = PracticeLink::read(&|name| url::parameter(query, name)) {
            return link.map(Self::Practice).map_err(ResultLinkError::Practice);
        }
        if let Some(link) = ExerciseLink::parse(text) {
            return link.map(Self::Exercise).map_err(ResultLinkError::Exercise);
        }
        let link = Link::parse(text).map_err(ResultLinkError::Run)?;
        Ok(Self::from(&link))
    }

    /// Returns whether the link has a learner's work on a lesson, a path or a challenge.
    pub fn has_lesson_work(&self) -> bool {
        matches!(self, Self::Attempt(..) | Self::Challenge(_))
    }

    /// Returns whether nothing is missing from the link: it answers every question, or it has a
    /// checksum, which was right.
    pub fn is_whole(&self) -> bool {
        match self {
            Self::Practice(link) => link.is_complete(),
            Self::Exercise(link) => link.answers.is_some() && link.open().is_ok(),
            Self::Challenge(_) | Self::Attempt(..) | Self::Lesson(_) | Self::Run => true,
        }
    }
}

impl From<&Link> for ResultLink {
    fn from(link: &Link) -> Self {
        if fields::all(&link.view, "challenge").next().is_some() {
            return Self::Challenge(ChallengeRun {
                id: challenge::challenge_id(link).unwrap_or_default().to_owned(),
                is_shown: link.view.split(';').any(|field| field == SHOWN),
                link: link.clone(),
            });
        }
        match (Attempt::from_fields(&link.view), Bundle::from_link(link)) {
            (Some(attempt), bundle) => Self::Attempt(attempt, bundle),
            (None, Some(bundle)) => Self::Lesson(bundle),
            (None, None) => Self::Run,
        }
    }
}

impl ChallengeRun {
    /// Returns the link to a run of the challenge `id`.
    pub fn link(id: &str, script: String, position: usize, is_shown: bool) -> Link {
        let mut link = challenge::result_link(id, script, position);
        if is_shown {
            fields::push(&mut link.view, SHOWN, &[]);
        }
        link
    }
}

impl fmt::Display for ResultLinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Practice(error) => error.fmt(f),
            Self::Exercise(error) => f.write_str(&error.message(Language::English)),
            Self::Run(error) => error.fmt(f),
        }
    }
}
