//! The cards of Predict: a question, its feedback, and the result of a practice set.
mod facts;
mod outcome;
mod result;
#[cfg(test)]
mod tests;
mod wording;

pub use facts::FactsVm;
pub(crate) use outcome::outcome;
pub use result::MissVm;

use super::lesson::{Block, CardVm, Inline, OfferVm, OptionVm, QuestionVm, StateVm};
use crate::action::{Panel, Predict};
use crate::i18n::{args, keys};
use crate::store::base::catalogue::LESSONS;
use crate::store::screen::view::ViewState;
use crate::store::study::StudyState;
use crate::store::study::predict::{Pass, Practice, QuestionCard, Reply};
use crate::view_model::Scene;
use predict::{Answer, Choice, Kind};
use wording::Wording;

/// Builds the card of the current question, or of a finished practice set's result. Returns `None`
/// if neither is on screen.
pub fn card(scene: Scene, study: &StudyState, view: &ViewState) -> Option<CardVm> {
    let practice = scene.practice;
    let mut vm = match scene.question {
        Some(card) => question_card(scene, view, card),
        None => result::card(scene, study, view, practice.filter(|it| it.is_finished())?),
    };
    match practice {
        Some(practice) => place_in_set(scene, &mut vm, practice),
        None => {
            let outcomes = study.predict.outcomes.iter().filter(|it| !it.is_practice);
            let (right, all) =
                (outcomes.clone().filter(|it| it.is_right).count(), outcomes.count());
            vm.lesson = scene.text(keys::PREDICT_TOGGLE);
            vm.number = all + usize::from(vm.can_show_solution);
            // A lecture shows no score, because the answers are not those of a single learner.
            vm.progress_text = if all == 0 || !scene.offers.study.addresses_learner {
                vm.lesson.clone()
            } else {
                scene.fill(keys::PREDICT_SCORE, args![right, all])
            };
        }
    }
    Some(vm)
}

/// Adds the card's number and the learner's progress in the practice set to `vm`.
fn place_in_set(scene: Scene, vm: &mut CardVm, practice: &Practice) {
    let (all, missed) = (practice.set.items.len(), practice.missed());
    vm.lesson = scene.text(keys::PRACTICE_TITLE);
    (vm.number, vm.card_count) = (practice.index + 1, all);
    vm.progress_text = match practice.pass {
        Pass::Retry => {
            let at = missed.partition_point(|index| *index <= practice.index);
            scene.fill(keys::PRACTICE_RETRYING, args![at, all = missed.len()])
        }
        _ => scene.fill(keys::LESSON_STEP, args![at = vm.number.min(all), all]),
    };
    if practice.pass == Pass::Review {
        vm.next = Some(scene.text(keys::PRACTICE_BACK));
    }
    (vm.done_count, vm.missed_cards) = (practice.link.answers.len(), missed);
}

/// Returns the question and its answer for the speaker window.
pub(crate) fn speaker_notes(scene: Scene) -> Option<String> {
    let card = scene.question?;
    let wording = Wording::new(scene, card);
    let answer = wording.answer(card.question.answer);
    let answer = scene.fill(keys::PRESENT_ANSWER, args![answer]);
    Some([wording.title(), answer, wording.facts().text()].join("\n"))
}

fn question_card(scene: Scene, view: &ViewState, card: &QuestionCard) -> CardVm {
    let (wording, question) = (Wording::new(scene, card), &card.question);
    let vm =
        CardVm { title: wording.title(), facts: facts::facts(scene, card), ..CardVm::default() };
    let Some(reply) = card.reply else {
        return CardVm {
            body: Vec::from_iter(wording.prompt()),
            question: Some(open_question(scene, card, &wording).with_chosen_option(scene)),
            can_show_solution: true,
            ..vm
        };
    };
    let vm = CardVm {
        question: Some(feedback(scene, view, card, reply, &wording)),
        pinned_offers: Vec::from_iter(offer(scene, card, reply)),
        next: Some(scene.text(keys::PREDICT_NEXT)),
        ..vm
    };
    // In a lecture, the title and the prompt stay on screen when the answer is revealed.
    if scene.offers.study.has_show_of_hands {
        return CardVm { body: Vec::from_iter(wording.prompt()), ..vm };
    }
    let Some(given) = reply.given() else {
        return CardVm { body: Vec::new(), ..vm };
    };
    CardVm {
        body: vec![Block::Paragraph(vec![Inline::Text(vm.title.clone())])],
        title: scene.text(if question.is_right(given) {
            keys::LESSON_RIGHT
        } else {
            keys::LESSON_NOT_SO
        }),
        ..vm
    }
}

/// Builds the controls for answering an open question. In a lecture, these are options with
/// letters, so that the audience can vote by a show of hands.
fn open_question(scene: Scene, card: &QuestionCard, wording: &Wording) -> QuestionVm {
    if scene.offers.study.has_show_of_hands {
        let options = card.question.options().into_iter();
        return QuestionVm {
            options: Vec::from_iter(options.map(|it| option(scene, card, wording, it))),
            keeps_options: true,
            ..QuestionVm::default()
        };
    }
    // Only a leader that has compacted its log can fall back to a snapshot.
    let has_snapshot = scene.run.node(card.question.node).is_some_and(|it| it.log.first > 1);
    let choices = card.choices().iter();
    let choices = choices.filter(|choice| **choice != Choice::Snapshot || has_snapshot);
    let button = |(number, choice): (usize, &Choice)| {
        let vm = option(scene, card, wording, choice.alone());
        let needs_index = card.indexed_choice() == Some(*choice);
        OptionVm {
            // While the index field is shown, digit keys type into it instead of choosing an
            // option.
            digit: (!card.shows_field()).then_some(number),
            label: if needs_index { wording.choice(*choice) } else { vm.label.clone() },
            selected: needs_index && card.shows_field(),
            ..vm
        }
    };
    let hint = match card.question.kind {
        Kind::Next => keys::PREDICT_CLICK_INDEX,
        _ => keys::PREDICT_CLICK_INDEX_OR_ZERO,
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
        input_prompt: wording.field().filter(|_| card.shows_field()),
        options_lead_to_field: card.indexed_choice().is_some(),
        input_hint: card.shows_field().then(|| scene.text(hint)),
        typed: card.typed.clone(),
        ..QuestionVm::default()
    }
}

fn option(scene: Scene, card: &QuestionCard, wording: &Wording, answer: Answer) -> OptionVm {
    let mut lettered = ('A'..='Z').zip(card.question.options());
    let letter = lettered.find(|(_, it)| *it == answer && scene.offers.study.has_show_of_hands);
    OptionVm {
        label: wording.answer(answer),
        digit: None,
        letter: letter.map(|(letter, _)| letter),
        selected: false,
        right: card.reply.is_some() && card.question.is_right(answer),
        value: answer.to_string(),
        mistake: Vec::new(),
    }
}

/// Builds the feedback on a closed question: the given and the right answer (in a lecture, all
/// options), the deciding facts, the mistake, and the Raft rule with a link to its lesson.
fn feedback(
    scene: Scene,
    view: &ViewState,
    card: &QuestionCard,
    reply: Reply,
    wording: &Wording,
) -> QuestionVm {
    let question = &card.question;
    let given = reply.given().map(|it| question.with_implied_choice(it));
    let keeps_options = scene.offers.study.has_show_of_hands;
    let answers = match given {
        _ if keeps_options => question.options(),
        Some(given) if question.is_right(given) => vec![given],
        _ => given.into_iter().chain([question.answer]).collect(),
    };
    let option = |answer| OptionVm {
        selected: Some(answer) == given,
        mistake: wording.mistake(answer).filter(|_| keeps_options).unwrap_or_default(),
        ..option(scene, card, wording, answer)
    };
    // A lecture shows each mistake beside its option. A separate paragraph is needed only for an
    // answer that is not among the options, because it was given before the lecture began.
    let mistake = given.filter(|given| !keeps_options || !answers.contains(given));
    let mistake = mistake.and_then(|given| wording.mistake(given));
    let link = [Inline::Text(" ".to_owned()), lesson_link(scene, view, question.lesson())];
    let link = scene.offers.study.has_lesson_links.then_some(link);
    let rule = wording.rule().into_iter().chain(link.into_iter().flatten());
    let rule = Block::Paragraph(rule.collect());
    let explanation = [Some(wording.facts()), mistake.map(Block::Paragraph), Some(rule)];
    QuestionVm {
        options: answers.into_iter().map(option).collect(),
        keeps_options,
        explanation: Some(explanation.into_iter().flatten().collect()),
        given_label: scene.text(keys::LESSON_YOU),
        ..QuestionVm::default()
    }
}

/// Returns the button that shows the consequences of a wrong answer, if they can be shown.
fn offer(scene: Scene, card: &QuestionCard, reply: Reply) -> Option<OfferVm> {
    let question = &card.question;
    let is_wrong = reply.given().is_some_and(|given| !question.is_right(given));
    let is_backoff = question.kind == Kind::Hint
        || question.kind == Kind::Next && question.message.as_ref().is_some_and(|it| it.reject);
    let can_compare = scene.offers.panels.offered.has(Panel::Compare);
    let (name, key, action) = if card.harm.is_some() {
        ("show-harm", keys::PREDICT_SHOW_HARM, Predict::ShowHarm)
    } else if is_wrong && is_backoff && can_compare {
        ("compare-strategies", keys::COMPARE_OFFER, Predict::Compare)
    } else {
        return None;
    };
    Some(OfferVm { name, label: scene.text(key), action: action.into() })
}

fn lesson_link(scene: Scene, view: &ViewState, number: u32) -> Inline {
    let lesson = &LESSONS[number as usize - 1];
    Inline::Link {
        text: lesson.title(scene.locale).to_owned(),
        to: format!("{}?lesson={}&locale={}", view.app_url, lesson.id, scene.locale.tag()),
    }
}
