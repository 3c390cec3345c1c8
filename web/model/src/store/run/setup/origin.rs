//! How a run was opened.

use super::opening::Opening;
use super::{Setup, Source};
use crate::store::run::compare::variation::Change;
use causes::calls::SourceTarget;

/// The scenario whose followers have the letters of the paper's figure.
const FIGURE_7: &str = "figure-7";

#[derive(Default)]
pub struct Origin {
    /// The state to which *Reset* returns. It is `None` except in an embed.
    pub(super) opening: Option<Opening>,
    /// Where the run starts and ends if it is a script step of a path.
    pub path_span: Option<PathSpan>,
    /// Set if this run is an example that was opened from the source view or its search.
    pub example: Option<OpenExample>,
    pub telling: Telling,
    /// Whether the user has opened the scenario in the app, so that the URL follows its step.
    pub is_in_url: bool,
    /// Whether the user supplied the script, so that the URL alone cannot restore it.
    pub is_user_script: bool,
    /// Whether the user had stepped or acted in the run before this one.
    pub replaces_users_run: bool,
}

impl Origin {
    pub(crate) fn of(setup: &Setup) -> Self {
        let telling = Telling {
            is_told_by_marks: setup.is_told_by_marks(),
            letters_followers: matches!(&setup.source, Source::BuiltIn(id) if id == FIGURE_7),
            ..Telling::default()
        };
        Origin { telling, ..Origin::default() }
    }
}

/// The part of the origin that changes the title or the narration.
#[derive(Clone, Copy, Default)]
pub struct Telling {
    /// Whether the scenario has been rewound to be replayed with its captions.
    pub is_touring: bool,
    /// Whether the run was opened to be played from mark to mark.
    pub is_told_by_marks: bool,
    /// Whether the followers have their letters from Figure 7 of the paper.
    pub letters_followers: bool,
    /// The rule whose story this run repeats with that rule on.
    pub varied_story: Option<cluster::rule::Rule>,
    /// The setting that Compare has changed to get this run.
    pub changed_setting: Option<Change>,
}

#[derive(Clone, Copy)]
pub struct OpenExample {
    /// The position and the function, if it is the example of a branch.
    pub call: Option<(usize, &'static str)>,
    /// The call, line or function that the source view showed before the user left their own run.
    /// Leaving the example restores it.
    pub origin: Option<SourceTarget>,
    /// Whether the search has opened it.
    pub is_found: bool,
    /// The function and the place that the user was reading in the search's example, if this
    /// example was opened from there.
    pub found_origin: Option<(&'static str, SourceTarget)>,
    /// Whether the first of the examples was opened from a lesson.
    pub replaces_lesson: bool,
}

/// The part of a script's run that a path step shows.
#[derive(Clone, Copy)]
pub struct PathSpan {
    /// The first position.
    pub start: usize,
    /// The last position.
    pub end: usize,
}
