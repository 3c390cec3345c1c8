//! The start page, which replaces the narration until the user does something.

use super::library;
use crate::i18n::{args, keys};
use crate::store::{Store, catalogue};
use ::script::library::DEFAULT_NODES;

/// The content of the welcome page.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct StartVm {
    pub title: String,
    /// The label of the first button, such as `Propose x=1`.
    pub propose: String,
    /// The lesson to start or continue.
    pub lesson: LessonOfferVm,
    /// The most recently saved run.
    pub run: Option<library::RunVm>,
}

/// The button on the welcome page that starts or continues a lesson.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LessonOfferVm {
    /// The name of the learning path to follow.
    pub path: &'static str,
    pub label: String,
    /// The duration of the lesson, or the learner's progress in it.
    pub details: String,
}

/// Builds the welcome page. Returns `None` once the user has done anything, and in an embed or any
/// run other than the default one.
pub(crate) fn start(store: &Store) -> Option<StartVm> {
    let locale = store.view.prefs.locale;
    let title = match store.run.setup.nodes {
        DEFAULT_NODES => keys::WELCOME_TITLE,
        _ => keys::WELCOME_TITLE_ANY,
    };
    store.is_first_visit().then(|| StartVm {
        title: locale.get(title).into_owned(),
        propose: locale.format(
            keys::WELCOME_PROPOSE,
            args![value = store.suggested_proposal()],
        ),
        lesson: lesson_offer(store),
        run: store
            .saved_runs
            .first()
            .map(|run| library::saved_run(store, run)),
    })
}

/// Returns the offer for the first lesson or for the one that the learner should continue with.
fn lesson_offer(store: &Store) -> LessonOfferVm {
    let locale = store.view.prefs.locale;
    let (path, next) = library::next_lesson(store);
    let (id, minutes) = next.map_or(("", 0), |entry| (entry.id, entry.minutes));
    let title = catalogue::title(id, locale).unwrap_or_default();
    let progress = store
        .study
        .lesson_progress
        .get(id)
        .map(|record| (record.furthest_card, record.card_count));
    let (text, details) = match progress {
        Some((at, count)) if at < count => (
            locale.format(keys::WELCOME_GO_ON, args![title]),
            locale.format(keys::LESSON_STEP, args![at, all = count]),
        ),
        _ if store.study.lesson_progress.is_empty() => (
            locale.get(keys::WELCOME_LEARN).into_owned(),
            locale.format(keys::WELCOME_LEARN_MORE, args![minutes]),
        ),
        _ => (
            locale.format(keys::WELCOME_NEXT, args![title]),
            locale.format(keys::LESSON_MINUTES, args![minutes]),
        ),
    };
    LessonOfferVm {
        path,
        label: text,
        details,
    }
}
