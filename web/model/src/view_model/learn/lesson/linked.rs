//! What a card shows of a result from a link, which might be somebody else's.
use super::CardVm;
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::study::lesson::{Lesson, Verdict};

/// Marks a card as part of a result from a link.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkedResultVm {
    /// On the goal card of a challenge, the grade of the run.
    pub verdict: Option<String>,
    /// Whether the run has reached the challenge's goal.
    pub is_solved: bool,
    pub note: String,
    /// The label of the button that opens the user's own work on the activity.
    pub start_label: String,
}

/// Returns `card` without the parts that call the result the user's own.
pub(super) fn card(store: &Store, card: CardVm) -> CardVm {
    let challenge = store.study.lesson.as_ref().filter(|lesson| lesson.verdict.is_some());
    let verdict = challenge.filter(|it| it.is_on_goal_card()).and_then(|it| verdict(store, it));
    CardVm {
        title: if card.score.is_some() {
            store.text(keys::LESSON_LINKED_TITLE)
        } else {
            card.title
        },
        linked: Some(LinkedResultVm {
            verdict,
            is_solved: challenge
                .is_some_and(|it| matches!(it.verdict, Some(Verdict::Reached { .. }))),
            note: store.text(keys::LESSON_LINKED),
            start_label: store.text(keys::LESSON_LINKED_START),
        }),
        goal: card.goal.filter(|_| challenge.is_none()),
        can_show_solution: card.can_show_solution && challenge.is_none(),
        earlier_result: None,
        offers: Vec::new(),
        result_link: None,
        ..card
    }
}

fn verdict(store: &Store, challenge: &Lesson) -> Option<String> {
    let par = challenge.solution_inputs;
    Some(match challenge.verdict.as_ref()? {
        Verdict::Reached { inputs } => store.fill(keys::LESSON_LINKED_REACHED, args![inputs, par]),
        Verdict::NotReached { inputs } => {
            store.fill(keys::LESSON_LINKED_NOT_REACHED, args![inputs, par])
        }
        Verdict::SolutionShown => store.text(keys::LESSON_LINKED_SHOWN),
        Verdict::Forbidden { command } => store.fill(keys::LESSON_LINKED_FORBIDDEN, args![command]),
        Verdict::OtherRun => store.text(keys::LESSON_LINKED_OTHER_RUN),
    })
}
