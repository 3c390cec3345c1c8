//! The task on a goal card, and how far the learner has come.
use super::tools::{self, ToolsVm};
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::study::lesson::Lesson;
use crate::view_model::Scene;
use course::lesson::{Block, Card, Kind};

/// The task on a card and the learner's progress on it.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalVm {
    /// In a challenge, the number of inputs used and the par.
    pub count: Option<String>,
    /// In a challenge, a warning that a forbidden command was used.
    pub forbidden: Option<String>,
    /// A prompt to act, or the conditions of the goal that are not met yet.
    pub status: Option<String>,
    /// `None` until the goal is reached.
    pub done: Option<GoalDoneVm>,
    /// The hints shown so far.
    pub hints: Vec<Vec<Block>>,
    /// The label of the button for the next hint; `None` if there are no more hints.
    pub hint_label: Option<String>,
    /// The buttons for the actions that the solution uses.
    pub tools: ToolsVm,
}

/// What a card shows once its goal is reached.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalDoneVm {
    pub heading: String,
    pub text: Vec<Block>,
    /// Whether the learner reached the goal without the worked solution.
    pub is_own_work: bool,
}

pub(super) fn goal(store: &Store, lesson: &Lesson, card: &Card) -> GoalVm {
    let scene = store.scene();
    let end = lesson.task.outlook.consequences_end;
    let plays_consequences = end.is_some() && end == store.playback.target_position();
    let heading = match (lesson.task.solution_shown, lesson.is_graded_challenge()) {
        (false, _) => keys::LESSON_REACHED,
        (true, false) => keys::LESSON_SHOWN,
        (true, true) => keys::LESSON_SHOWN_SCORE,
    };
    let hint = if lesson.hints_shown == 0 { keys::LESSON_HINT } else { keys::LESSON_MORE_HINTS };
    let forbidden = lesson.task.forbidden_input.as_ref();
    GoalVm {
        status: plays_consequences
            .then(|| scene.text(keys::LESSON_ON_ITS_WAY))
            .or_else(|| status(store, lesson)),
        done: (lesson.task.result.is_some() && !plays_consequences).then(|| GoalDoneVm {
            heading: scene.text(heading),
            text: card.done.clone(),
            is_own_work: !lesson.task.solution_shown,
        }),
        count: input_count_text(scene, lesson),
        forbidden: forbidden.map(|command| scene.fill(keys::LESSON_FORBIDDEN, args![command])),
        hints: card.hints.iter().take(lesson.hints_shown).cloned().collect(),
        hint_label: (lesson.hints_shown < card.hints.len()).then(|| scene.text(hint)),
        tools: tools::tools(store, lesson),
    }
}

/// Returns the status of an unreached goal. Before the learner's first input this is a prompt to
/// act, which is only shown while playback is paused. Afterwards it says that the goal will be
/// reached without further input, or lists the unmet conditions. It also mentions if playback is
/// paused.
fn status(store: &Store, lesson: &Lesson) -> Option<String> {
    let (scene, is_paused) = (store.scene(), !store.playback.is_playing());
    let timeline = &scene.run.timeline;
    // No status is shown once the goal is reached or while the solution is playing.
    if lesson.task.result.is_some() || lesson.task.solution_shown && !is_paused {
        return None;
    }
    // An audience does not control playback, so its status only lists the unmet conditions.
    if !scene.offers.study.addresses_learner {
        let missing = lesson.describe_unmet_goal(timeline, scene.locale)?;
        let has_begun = lesson.inputs_used(timeline) > 0;
        return has_begun.then(|| scene.fill(keys::LESSON_MISSING_SHORT, args![missing]));
    }
    let play = format!("{} ▶", scene.text(keys::TIME_PLAY));
    if lesson.inputs_used(timeline) == 0 {
        // The prompt is hidden while a panel is open, to leave room for the text of the task.
        let is_waiting =
            is_paused && store.view.panel.is_none() && scene.offers.study.prompts_to_act;
        return is_waiting.then(|| scene.fill(keys::LESSON_YOUR_TURN, args![play]));
    }
    if lesson.task.outlook.is_on_its_way(scene.run) && lesson.task.forbidden_input.is_none() {
        let key = if is_paused { keys::LESSON_ON_ITS_WAY_PAUSED } else { keys::LESSON_ON_ITS_WAY };
        return Some(scene.fill(key, args![play]));
    }
    let missing = lesson.describe_unmet_goal(timeline, scene.locale)?;
    let key = if is_paused { keys::LESSON_MISSING_PAUSED } else { keys::LESSON_MISSING };
    let status = scene.fill(
        key,
        args![missing, play, speed = store.playback.speed(&store.run).name(scene.locale)],
    );
    Some(match lesson.task.outlook.lost_value(scene.run) {
        Some(value) => scene.fill(keys::LESSON_VALUE_LOST, args![value, status]),
        None => status,
    })
}

/// Returns a text that compares the number of inputs used in a challenge with the par; `None` in a
/// lesson, and for the inputs of the worked solution.
fn input_count_text(scene: Scene, lesson: &Lesson) -> Option<String> {
    let locale = scene.locale;
    let par = lesson.solution_inputs;
    match (&lesson.task.result, lesson.kind) {
        (_, Kind::Lesson) => None,
        _ if lesson.task.solution_shown => None,
        (Some(reached), _) => {
            Some(locale.format(keys::LESSON_TOOK, args![inputs = reached.inputs, par]))
        }
        (None, _) => Some(locale.format(
            keys::LESSON_SO_FAR,
            args![inputs = lesson.inputs_used(&scene.run.timeline), par],
        )),
    }
}
