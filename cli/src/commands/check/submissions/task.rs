//! Says which task a link opens, in the words that the grade of its result has.
use super::library::{self, Library};
use super::{attempt, grade};
use crate::class_list::PageUrl;
use activity::path::{self, PathStep};
use activity::{Coursework, ResultLink};
use course::lesson;
use std::fmt;

/// The error for a link that opens nothing that can be graded.
pub(super) const NO_TASK: &str =
    "expected the URL of an exercise, practice set, challenge, lesson or path";

/// What a student is asked to do.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Task {
    /// The value of the `challenge` column.
    pub name: String,
    /// The seed of a challenge, unless it is the default.
    pub seed: Option<u64>,
}

impl Task {
    /// Reads the link of an exercise or a practice set, or a link that contains a custom lesson.
    pub(super) fn from_link(link: &str) -> Result<Self, String> {
        let name = match ResultLink::parse(link).map_err(|error| error.to_string())? {
            ResultLink::Practice(link) => grade::practice_name(&link),
            ResultLink::Exercise(link) => grade::exercise_name(&link),
            ResultLink::Lesson(bundle) | ResultLink::Attempt(_, Some(bundle)) => bundle.own_id(),
            _ => return Err(NO_TASK.to_owned()),
        };
        Ok(Self { name, seed: None })
    }

    /// Reads the URL of a lesson, a challenge or a path.
    pub(super) fn from_page_url(url: &PageUrl, library: &Library) -> Result<Self, String> {
        if let Some(steps) = url.parameter("path") {
            path::steps(&steps, &library::built_in).map_err(|part| attempt::unknown_step(&part))?;
            let name = attempt::name(&Coursework::Path(steps));
            return Ok(Self { name, seed: None });
        }
        let name = lesson_id(url).ok_or(NO_TASK)?;
        let seed = match (library.challenge_script(&name), url.parameter("seed")) {
            (Some(script), Some(seed)) => {
                let invalid = |_| format!("expected a whole number as the seed, found `{seed}`");
                custom_seed(script, seed.parse().map_err(invalid)?)
            }
            (None, _) if library.lesson_script(&name).is_none() => {
                return Err(format!(
                    "unknown lesson or challenge {name}; use its full ID, or pass its directory \
                     with --challenges"
                ));
            }
            _ => None,
        };
        Ok(Self { name, seed })
    }
}

impl fmt::Display for Task {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name)?;
        self.seed.map_or(Ok(()), |seed| write!(f, " with seed {seed}"))
    }
}

/// Returns the ID of the lesson or challenge that a URL opens.
pub(super) fn lesson_id(url: &PageUrl) -> Option<String> {
    if let Some(name) = url.parameter("lesson") {
        // The web app reads the number of a renumbered lesson in the original order.
        let is_current = course::legacy_names::lesson(&name).is_none();
        let id = library::built_in(&name).filter(|_| is_current);
        return Some(id.map_or(name, str::to_owned));
    }
    let step = PathStep { target: url.parameter("src")?, cards: Vec::new() };
    step.lesson_id().map(str::to_owned)
}

/// Returns `seed` unless the student gets the challenge's default seed. The web app falls back to
/// the default if the reference solution fails with `seed`.
fn custom_seed(script: &str, seed: u64) -> Option<u64> {
    let seed_of = |script: &str| Some(lesson::run(script).ok()?.timeline.lab().cluster()?.seed());
    seed_of(&::script::with_seed(script, seed)).filter(|seed| Some(*seed) != seed_of(script))
}
