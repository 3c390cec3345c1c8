//! The cards of Predict: a question, its feedback, and the result of a practice set.
mod facts;
#[cfg(test)]
mod tests;
mod wording;

pub use facts::FactsVm;

use super::Scene;
use super::lesson::{
    Block, CardVm, Inline, OfferVm, OptionVm, QuestionVm, ScoreVm, StateVm, start_again,
};
use crate::action::Predict;
use crate::i18n::{args, keys};
use crate::store::catalogue::LESSONS;
use crate::store::lesson::StudyState;
use crate::store::predict::{Practice, QuestionCard, Reply};
use crate::store::view::ViewState;
use predict::{Answer, Choice, Kind};
use wording::Wording;

/// Builds the card of the question or the result. Returns `None` if neither is on screen.
pub fn card(scene: Scene, study: &StudyState, view: &ViewState) -> Option<CardVm> {
    let practice = scene.run.practice.as_ref();
    let mut vm = match scene.run.shown_question() {
        Some(card) => question_card(scene, view, card),
        None => result_card(scene, study, view, practice.filter(|it| it.is_finished())?),
    };
    match practice {
        Some(practice) => {
            let all = practice.set.items.len();
            vm.lesson = scene.text(keys::PRACTICE_TITLE);
            (vm.number, vm.card_count) = (practice.index + 1, all);
            vm.progress_text = scene.fill(keys::LESSON_STEP, args![at = vm.number.min(all), all]);
        }
        None => {
            let outcomes = study.predict.outcomes.iter().filter(|it| !it.is_practice);
            let (right, all) = (
                outcomes.clone().filter(|it| it.is_right).count(),
                outcomes.count(),
            );
            vm.lesson = scene.text(keys::PREDICT_TOGGLE);
            vm.number = all + usize::from(vm.can_show_solution);
            // In a lecture, the audience keeps its own score.
            vm.progress_text = if all == 0 || view.presentation.presenting {
                vm.lesson.clone()
            } else {
                scene.fill(keys::PREDICT_SCORE, args![right, all])
            };
        }
    }
    Some(vm)
}

/// Returns the question and its answer for the speaker window.
pub(crate) fn speaker_notes(scene: Scene) -> Option<String> {
    let card = scene.run.shown_question()?;
    let wording = Wording::new(scene, card);
    let answer = wording.answer(card.question.answer);
    let answer = scene.fill(keys::PRESENT_ANSWER, args![answer]);
    Some([wording.title(), answer, wording.rule().text()].join("\n"))
}

fn question_card(scene: Scene, view: &ViewState, card: &QuestionCard) -> CardVm {
    let (wording, question) = (Wording::new(scene, card), &card.question);
    let nodes = scene.lab().node_summaries();
    let lane = nodes.iter().position(|node| node.id == question.node);
    let vm = CardVm {
        title: wording.title(),
        facts: facts::facts(scene, card),
        lane: lane.and_then(|lane| lane.try_into().ok()),
        ..CardVm::default()
    };
    let Some(reply) = card.reply else {
        return CardVm {
            body: Vec::from_iter(wording.prompt()),
            question: Some(open_question(scene, view, card, &wording).with_chosen_option(scene)),
            can_show_solution: true,
            ..vm
        };
    };
    let verdict = reply.given().map(|given| {
        if question.is_right(given) {
            scene.text(keys::LESSON_RIGHT)
        } else {
            scene.text(keys::LESSON_NOT_SO)
        }
    });
    let repeated_title = Block::Paragraph(vec![Inline::Text(vm.title.clone())]);
    CardVm {
        body: Vec::from_iter(verdict.is_some().then_some(repeated_title)),
        title: verdict.unwrap_or(vm.title.clone()),
        question: Some(feedback(scene, view, card, reply, &wording)),
        offers: Vec::from_iter(offer(scene, view, card, reply)),
        next: Some(scene.text(keys::LESSON_NEXT)),
        ..vm
    }
}

/// Builds the controls for an answer. A lecture gets lettered options for a show of hands.
fn open_question(
    scene: Scene,
    view: &ViewState,
    card: &QuestionCard,
    wording: &Wording,
) -> QuestionVm {
    if view.presentation.presenting {
        let options = card.question.options().into_iter();
        return QuestionVm {
            options: Vec::from_iter(options.map(|it| option(view, card, wording, it))),
            ..QuestionVm::default()
        };
    }
    // Only a leader that has compacted its log can fall back to a snapshot.
    let has_snapshot = (scene.run.node(card.question.node)).is_some_and(|it| it.log.first > 1);
    let choices = card.plain_choices().iter();
    let choices = choices.filter(|choice| **choice != Choice::Snapshot || has_snapshot);
    let button = |(number, choice): (usize, &Choice)| OptionVm {
        // If there is a field, the digits go there.
        digit: (!card.takes_index()).then_some(number),
        ..option(view, card, wording, choice.alone())
    };
    let state = |(label, choice)| StateVm {
        label,
        selected: card.state == Some(choice),
        action: Predict::ChooseState(choice).into(),
    };
    let states = [("Probe", Choice::Probe), ("Replicate", Choice::Replicate)];
    QuestionVm {
        options: (1..).zip(choices).map(button).collect(),
        states: Vec::from_iter(states.into_iter().filter(|_| card.takes_state()).map(state)),
        input_prompt: wording.field(),
        input_hint: (card.takes_index()).then(|| scene.text(keys::PREDICT_CLICK_INDEX)),
        typed: card.typed.clone(),
        ..QuestionVm::default()
    }
}

fn option(view: &ViewState, card: &QuestionCard, wording: &Wording, answer: Answer) -> OptionVm {
    let mut lettered = ('A'..='Z').zip(card.question.options());
    let letter = lettered.find(|(_, it)| *it == answer && view.presentation.presenting);
    OptionVm {
        label: wording.answer(answer),
        digit: None,
        letter: letter.map(|(letter, _)| letter),
        selected: false,
        right: card.reply.is_some() && card.question.is_right(answer),
        value: answer.to_string(),
    }
}

/// Builds both answers, the diagnosis, and the rule with the link to its lesson.
fn feedback(
    scene: Scene,
    view: &ViewState,
    card: &QuestionCard,
    reply: Reply,
    wording: &Wording,
) -> QuestionVm {
    let question = &card.question;
    let given = reply.given().map(|it| question.with_implied_choice(it));
    let own = given.map(|given| OptionVm {
        selected: true,
        ..option(view, card, wording, given)
    });
    let right = (!own.as_ref().is_some_and(|own| own.right))
        .then(|| option(view, card, wording, question.answer));
    let diagnosis = given.and_then(|given| question.diagnose(given));
    let diagnosis = diagnosis.map(|it| Block::Paragraph(wording.misconception(it)));
    let mut rule = wording.rule();
    if let Block::Paragraph(spans) = &mut rule {
        spans.extend([
            Inline::Text(" ".to_owned()),
            lesson_link(scene, view, question.kind),
        ]);
    }
    QuestionVm {
        options: own.into_iter().chain(right).collect(),
        explanation: Some(diagnosis.into_iter().chain([rule]).collect()),
        given_label: scene.text(keys::LESSON_YOU),
        ..QuestionVm::default()
    }
}

/// Returns the button that shows the consequences of a wrong answer, if they can be shown.
fn offer(scene: Scene, view: &ViewState, card: &QuestionCard, reply: Reply) -> Option<OfferVm> {
    let question = &card.question;
    let is_wrong = reply.given().is_some_and(|given| !question.is_right(given));
    let is_backoff = question.kind == Kind::Hint
        || question.kind == Kind::Next && question.message.as_ref().is_some_and(|it| it.reject);
    let has_panels = !view.embed.is_embedded && !view.presentation.presenting;
    let (name, key, action) = if card.harm.is_some() {
        ("show-harm", keys::PREDICT_SHOW_HARM, Predict::ShowHarm)
    } else if is_wrong && is_backoff && has_panels {
        ("compare-strategies", keys::COMPARE_OFFER, Predict::Compare)
    } else {
        return None;
    };
    Some(OfferVm {
        name,
        label: scene.text(key),
        action: action.into(),
    })
}

fn lesson_link(scene: Scene, view: &ViewState, kind: Kind) -> Inline {
    let number = kind.lesson();
    let id = LESSONS.get(number as usize - 1).map_or("", |it| it.id);
    Inline::Link {
        text: scene.fill(keys::HEADER_LESSON, args![number]),
        to: format!("{}?lesson={id}&locale={}", view.app_url, scene.locale.tag()),
    }
}

fn result_card(scene: Scene, study: &StudyState, view: &ViewState, practice: &Practice) -> CardVm {
    let grade = practice.set.grade(&practice.link.answers);
    // A miss that matches no misconception still has a lesson to read.
    let missed_kinds = Kind::ALL.into_iter().filter(|kind| {
        let mut answered = practice.set.items.iter().zip(&practice.link.answers);
        let is_diagnosed = grade.misconceptions.iter().any(|it| it.kind() == *kind);
        !is_diagnosed
            && answered.any(|(item, answer)| {
                item.question.kind == *kind && !answer.is_some_and(|it| item.question.is_right(it))
            })
    });
    let diagnosed = (grade.misconceptions.iter())
        .map(|it| (wording::misconception_name(scene, *it), it.kind()));
    let topics = diagnosed.chain(missed_kinds.map(|kind| (wording::kind_name(scene, kind), kind)));
    let wrong = topics.map(|(name, kind)| (name, lesson_link(scene, view, kind)));
    // A host page records the score of one set.
    let another = (!view.embed.has_host_state).then(|| OfferVm {
        name: "another-set",
        label: scene.text(keys::PRACTICE_ANOTHER),
        action: Predict::Practice(practice.set.seed.wrapping_add(1)).into(),
    });
    let again = start_again(scene.locale, study, view, &practice.attempt);
    let score = ScoreVm::new(scene.locale, (grade.right, grade.count), wrong.collect());
    CardVm {
        title: scene.text(keys::PRACTICE_RESULT),
        score: Some(score.with_attempt(scene.locale, practice.link.attempt)),
        // A lecture is not an attempt.
        result_link: (!view.presentation.presenting)
            .then(|| format!("{}{}", view.app_url, practice.link)),
        offers: another.into_iter().chain(again).collect(),
        ..CardVm::default()
    }
}
