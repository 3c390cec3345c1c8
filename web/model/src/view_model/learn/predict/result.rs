//! The last card of a practice set: the score, and the questions that were missed.
use super::wording::Wording;
use crate::action::{Action, Predict};
use crate::i18n::{args, keys};
use crate::store::screen::view::ViewState;
use crate::store::study::StudyState;
use crate::store::study::predict::Practice;
use crate::view_model::Scene;
use crate::view_model::learn::lesson::{CardVm, Inline, OfferVm, ScoreVm, start_again};

/// A missed question, with the link back to its feedback.
#[derive(Clone, Debug, PartialEq)]
pub struct MissVm {
    /// Such as `Question 3`.
    pub label: String,
    pub question: String,
    pub mistake: Vec<Inline>,
    pub action: Action,
}

pub(super) fn card(
    scene: Scene,
    study: &StudyState,
    view: &ViewState,
    practice: &Practice,
) -> CardVm {
    let (set, link) = (&practice.set, &practice.link);
    let miss = |index: usize| {
        let wording = Wording::of_item(scene.locale, set.view, &set.items[index].question);
        let mistake = link.answers[index].and_then(|given| wording.mistake(given));
        MissVm {
            label: scene.fill(keys::PRACTICE_QUESTION, args![number = index + 1]),
            question: wording.title(),
            mistake: mistake
                .unwrap_or_else(|| vec![Inline::Text(scene.text(keys::PRACTICE_REVEALED))]),
            action: Predict::Review(index).into(),
        }
    };
    let misses = Vec::from_iter(practice.missed().into_iter().map(miss));
    let retry = (!misses.is_empty()).then(|| OfferVm {
        name: "retry",
        label: scene.text(keys::PRACTICE_RETRY),
        action: Predict::Retry.into(),
    });
    // A host page records the score of one set.
    let another = (!scene.offers.study.is_graded_by_host).then(|| OfferVm {
        name: "another-set",
        label: scene.text(keys::PRACTICE_ANOTHER),
        action: Predict::Practice(set.seed.wrapping_add(1), set.kinds).into(),
    });
    let grade = set.grade(&link.answers);
    let score = ScoreVm::new(scene.locale, (grade.right, grade.count), Vec::new());
    CardVm {
        title: scene.text(keys::PRACTICE_RESULT),
        score: Some(score.with_attempt(scene.locale, &practice.attempt)),
        misses,
        // A lecture is not an attempt.
        result_link: scene.offers.study.records_attempts.then(|| format!("{}{link}", view.app_url)),
        offers: Vec::from_iter(start_again(scene, study, &practice.attempt)),
        pinned_offers: another.into_iter().chain(retry).collect(),
        ..CardVm::default()
    }
}
