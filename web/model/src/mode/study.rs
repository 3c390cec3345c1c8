//! How a mode shows cards and questions, and what it does with the answers.

use super::embedding::Pane;
use super::size::SizeClass;
use super::{ActionOffers, Activity, Course, Host, Mode, Slide, Surface};

/// The buttons of a goal card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GoalActions {
    /// A presentation has its own controls.
    None,
    /// The embed options hide the actions, so a note says that they are available in the full app.
    Note { has_link: bool },
    /// The actions that the solution uses. An embed adds *Propose*, because it has no toolbar.
    Buttons { has_proposal: bool },
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StudyOffers {
    /// Whether Predict's card takes the place of the narration and the tabs.
    pub has_predict_card: bool,
    pub has_predict_toggle: bool,
    /// Whether the page uses the layout for cards, regardless of the current card's text.
    pub has_card_layout: bool,
    /// Whether a card is below the logs although the page has room for two columns.
    pub is_card_below: bool,
    /// Whether a card that has only text takes the height that it needs, and the diagram the rest.
    pub puts_text_first: bool,
    /// Whether a question and its diagram share the small space of a phone or an embed.
    pub has_small_question_pane: bool,
    /// Whether a question in that small space takes the height that it needs, and the diagram only
    /// the rest.
    pub puts_question_first: bool,
    /// Whether the card's source excerpt or tabs come after the card's text, instead of under the
    /// diagram.
    pub is_pane_after_card: bool,
    /// Whether the selected message is shown inside the card, like a panel.
    pub is_message_in_card: bool,
    /// Whether the selected message replaces the card, because there is no room for both.
    pub message_replaces_card: bool,
    pub goal_actions: GoalActions,
    /// Whether a goal card prompts the learner to act until the first action.
    pub prompts_to_act: bool,
    /// Whether a card shows the parts that are meant for an individual learner: hints about the
    /// controls, the minutes left, and Predict's score.
    pub addresses_learner: bool,
    /// Whether a class answers by a show of hands. The options then have letters, the clicker
    /// reveals the answer, and a digit selects a node.
    pub has_show_of_hands: bool,
    /// Whether Predict's feedback links to a lesson.
    pub has_lesson_links: bool,
    /// Whether answers are recorded in the learner's attempt, which ends with a result link.
    pub records_attempts: bool,
    /// Whether the learner decides when an attempt ends.
    pub counts_attempts: bool,
    /// Whether the progress in this browser is read and written.
    pub stores_progress: bool,
    /// Whether a host page records the score of this one activity. The learner then has to confirm
    /// each answer, and there are no links to other activities.
    pub is_graded_by_host: bool,
    /// Whether the work in the options is the learner's own, which a host page has kept. Any other
    /// work is a result from a link.
    pub resumes_own_work: bool,
}

impl StudyOffers {
    pub(super) fn of(mode: &Mode, actions: &ActionOffers) -> Self {
        let Mode { surface, activity, options, size, .. } = *mode;
        let is_presenting = surface.is_presenting();
        // A presentation gives a caption less room than a card.
        let has_card_layout = mode.is_studying() || mode.is_on_own_slide() && !is_presenting;
        StudyOffers {
            has_predict_card: activity.has_predict_card(),
            // Lessons and practice sets have their own questions.
            has_predict_toggle: mode.is_simulated && !mode.is_studying(),
            has_card_layout,
            is_card_below: surface == Surface::App
                && size.class == SizeClass::Upright
                && !mode.has_tall_timeline,
            puts_text_first: has_card_layout && puts_text_first(mode),
            has_small_question_pane: has_small_question_pane(mode),
            puts_question_first: has_small_question_pane(mode) && size.has_one_column(),
            is_pane_after_card: !is_presenting && (size.is_small() || !options.shows(Pane::Logs)),
            is_message_in_card: surface.is_embedded(),
            message_replaces_card: size.is_small(),
            goal_actions: goal_actions(mode, actions),
            // On a narrow page, the task needs the room.
            prompts_to_act: !size.has_one_column(),
            addresses_learner: !is_presenting,
            has_show_of_hands: is_presenting,
            // Only the package of a practice set contains the lessons.
            has_lesson_links: mode.host != Host::Package || activity.course() == Course::Practice,
            records_attempts: !is_presenting,
            counts_attempts: !is_presenting && !options.has_host_state,
            stores_progress: !options.has_host_state,
            is_graded_by_host: options.has_host_state,
            resumes_own_work: options.has_host_work,
        }
    }
}

fn puts_text_first(mode: &Mode) -> bool {
    let has_text_under_diagram = match mode.surface {
        Surface::App | Surface::Embed => mode.size.class == SizeClass::Narrow,
        Surface::Presentation | Surface::EmbeddedPresentation => false,
    };
    // The text of a goal changes while the student acts, and must not move the lanes.
    let has_plain_text = !mode.activity.has_question() && mode.activity != Activity::Goal;
    has_text_under_diagram
        && has_plain_text
        && mode.slide != Some(Slide::Title)
        && !mode.has_tall_timeline
}

fn has_small_question_pane(mode: &Mode) -> bool {
    let is_small = match mode.surface {
        Surface::App => mode.size.class == SizeClass::Narrow,
        Surface::Embed => mode.size.class != SizeClass::Zoomed,
        Surface::Presentation | Surface::EmbeddedPresentation => false,
    };
    is_small && mode.activity.has_question() && mode.slide != Some(Slide::Title)
}

fn goal_actions(mode: &Mode, actions: &ActionOffers) -> GoalActions {
    let is_embedded = mode.surface.is_embedded();
    match mode.surface {
        Surface::Presentation | Surface::EmbeddedPresentation => GoalActions::None,
        Surface::App | Surface::Embed if actions.has_panels => {
            GoalActions::Buttons { has_proposal: is_embedded }
        }
        Surface::App | Surface::Embed => GoalActions::Note { has_link: is_embedded },
    }
}
