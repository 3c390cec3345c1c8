//! The question on a lesson card, with its options and its answer.
use crate::action::Action;
use crate::i18n::{Locale, args, keys};
use crate::store::study::lesson::Lesson;
use crate::view_model::{Scene, labels};
use course::lesson::{Block, Card, Inline};
use script::{AnswerKind, Datum, Question, format_node_set, parse_node_set};

/// The question on a card.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct QuestionVm {
    /// Answers to click; empty if the answer is typed.
    pub options: Vec<OptionVm>,
    /// Whether the options come before the input field, because one of them opens it.
    pub options_lead_to_field: bool,
    /// Whether all options stay visible after the answer, not only the chosen and the correct one.
    pub keeps_options: bool,
    /// The prompt of the input field, such as `an index`; `None` if the answer is chosen.
    pub input_prompt: Option<String>,
    /// Says how to fill the input field.
    pub input_hint: Option<String>,
    /// The radio buttons for the `Progress` state, if the answer is a typed value plus a state.
    pub states: Vec<StateVm>,
    /// The text in the input field.
    pub typed: String,
    /// The explanation of the learner's answer; `None` until the question is answered.
    pub explanation: Option<Vec<Block>>,
    /// The label that identifies the learner's answer.
    pub given_label: String,
    /// The correct answer, such as `Answer: 2`, once a question without options is answered.
    pub answer: Option<String>,
    /// Whether the options are nodes, of which the learner selects a set.
    pub is_picking: bool,
    /// The button that submits the selected options.
    pub submit: Option<SubmitVm>,
}

impl QuestionVm {
    /// Selects the option that awaits confirmation, if any, and adds the button that submits it.
    pub(in crate::view_model) fn with_chosen_option(mut self, scene: Scene) -> Self {
        let is_open = self.explanation.is_none() && !self.is_picking;
        let chosen = self.options.iter_mut().find(|it| it.value == self.typed);
        if let Some(option) = chosen.filter(|_| is_open) {
            option.selected = true;
            self.submit = Some(SubmitVm {
                label: scene.text(keys::LESSON_SEND),
                value: std::mem::take(&mut self.typed),
            });
        }
        self
    }
}

/// A radio button for a `Progress` state.
#[derive(Clone, Debug, PartialEq)]
pub struct StateVm {
    pub label: &'static str,
    pub selected: bool,
    pub action: Action,
}

/// The button that submits a set of nodes, or an option that has to be confirmed.
#[derive(Clone, Debug, PartialEq)]
pub struct SubmitVm {
    pub label: String,
    /// The answer to submit, which encodes the selected nodes or option.
    pub value: String,
}

/// One option of a multiple-choice question.
#[derive(Clone, Debug, PartialEq)]
pub struct OptionVm {
    pub label: String,
    /// The digit key that chooses the option.
    pub digit: Option<usize>,
    /// The letter by which an audience votes for the option.
    pub letter: Option<char>,
    /// Whether the learner chose this option.
    pub selected: bool,
    /// Whether this option is correct.
    pub right: bool,
    /// The answer that choosing this option submits.
    pub value: String,
    /// Says what is wrong with this option, once the question is answered.
    pub mistake: Vec<Inline>,
}

pub(super) fn question_vm(
    scene: Scene,
    lesson: &Lesson,
    question: &Question,
    card: &Card,
) -> QuestionVm {
    let locale = scene.locale;
    let given = lesson.given_answer().unwrap_or_default();
    let option = |label: String, answer: String| OptionVm {
        label,
        digit: None,
        letter: None,
        selected: given == answer,
        right: question.is_right(&answer),
        value: answer,
        mistake: Vec::new(),
    };
    let is_picking = question.takes_set() && given.is_empty();
    let mut options: Vec<OptionVm> = match &question.kind {
        _ if is_picking => {
            let nodes = scene.run.timeline.lab().nodes().into_iter();
            let toggle = |id| OptionVm {
                selected: lesson.picked_nodes.contains(&id),
                ..option(labels::node(id), id.to_string())
            };
            nodes.map(|node| toggle(node.id)).collect()
        }
        // An answered set is shown as a whole, followed by the correct set if that differs.
        _ if question.takes_set() => {
            let right = question.right_answer().filter(|_| !question.is_right(given));
            let sets = std::iter::once(given.to_owned()).chain(right);
            let label = |set: &str| nodes_text(locale, &parse_node_set(set).unwrap_or_default());
            sets.map(|set| option(label(&set), set)).collect()
        }
        AnswerKind::Choice(options) => {
            let label = |option: &str| card.answer(option).and_then(|answer| answer.label.clone());
            options
                .iter()
                .map(|each| {
                    option(label(each).unwrap_or_else(|| each.to_string()), each.to_string())
                })
                .collect()
        }
        AnswerKind::Node => {
            let nodes = scene.run.timeline.lab().nodes().into_iter();
            nodes.map(|node| option(labels::node(node.id), node.id.to_string())).collect()
        }
        AnswerKind::Number | AnswerKind::Index => Vec::new(),
    };
    for (number, option) in (1..).zip(&mut options).filter(|_| given.is_empty()) {
        option.digit = Some(number);
    }
    let explanation = lesson.given_answer().map(|given| {
        let text = card.answer_to(question, given).map(|answer| answer.text.clone());
        text.unwrap_or_default()
    });
    let answer =
        right_answer(locale, lesson, card).filter(|_| options.is_empty() && explanation.is_some());
    QuestionVm {
        answer: answer.map(|answer| locale.format(keys::PRESENT_ANSWER, args![answer])),
        input_prompt: match question.kind {
            AnswerKind::Number => Some(locale.get(keys::LESSON_NUMBER).into_owned()),
            AnswerKind::Index => Some(locale.get(keys::LESSON_INDEX).into_owned()),
            _ => None,
        },
        submit: is_picking.then(|| submit_picked_nodes(scene, lesson)),
        is_picking,
        options,
        options_lead_to_field: false,
        keeps_options: false,
        input_hint: None,
        states: Vec::new(),
        typed: lesson.typed_answer.clone(),
        given_label: locale.get(keys::LESSON_YOU).into_owned(),
        explanation,
    }
    .with_chosen_option(scene)
}

fn submit_picked_nodes(scene: Scene, lesson: &Lesson) -> SubmitVm {
    SubmitVm {
        label: scene.text(match lesson.picked_nodes[..] {
            [] => keys::LESSON_NO_NODES,
            _ => keys::LESSON_SEND,
        }),
        value: format_node_set(&lesson.picked_nodes),
    }
}

/// Returns the correct answer to a card's question, using the card's label for it if there is one.
pub(crate) fn right_answer(locale: Locale, lesson: &Lesson, card: &Card) -> Option<String> {
    let question = lesson.question()?;
    let own = card.answer_to(question, &question.right_answer()?);
    let label = own.and_then(|answer| answer.label.clone());
    label.or_else(|| Some(datum_text(locale, question.right.as_ref()?)))
}

pub(super) fn datum_text(locale: Locale, right: &Datum) -> String {
    match right {
        Datum::Node(id) => labels::node(*id),
        Datum::Nodes(nodes) => nodes_text(locale, nodes),
        Datum::Text(text) => text.to_string(),
        other => other.to_string(),
    }
}

fn nodes_text(locale: Locale, nodes: &[u64]) -> String {
    if nodes.is_empty() {
        return locale.get(keys::LESSON_NO_NODES).into_owned();
    }
    let names: Vec<_> = nodes.iter().map(|id| labels::node(*id)).collect();
    names.join(", ")
}
