use super::{Block, CardVm, Inline};
use crate::action::{Direction, Study, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::view_model::diagram_context::DiagramContext;
use crate::view_model::timeline_pane::timeline;
use predict::Misconception;
use std::collections::BTreeSet;

fn card(store: &Store) -> CardVm {
    super::card(store.scene(), &store.study, &store.view).unwrap()
}

/// Visits every open question of a set, and then reveals its answer.
fn each_question(options: &[(&str, &str)], mut visit: impl FnMut(&mut Store)) -> Store {
    let mut store = Store::with_options(options);
    while store.run.card.is_some() {
        visit(&mut store);
        store.reduce(Study::ShowSolution);
        store.reduce(Study::TurnCard(Direction::Next));
    }
    store
}

#[test]
fn every_misconception_is_named_in_both_languages_with_both_answers_and_a_lesson() {
    let mut sentences = BTreeSet::new();
    for misconception in Misconception::ALL {
        let (mut store, wrong) = Store::practising(misconception);
        store.give(wrong);
        for locale in [Locale::EN, Locale::from_tag("zh").unwrap()] {
            store.reduce(View::Locale(locale));
            let vm = card(&store);
            let question = vm.question.as_ref().unwrap();
            let marks = Vec::from_iter(question.options.iter().map(|it| (it.selected, it.right)));
            assert_eq!(marks, [(true, false), (false, true)], "{misconception:?}");
            let [diagnosis, rule] = &question.explanation.as_ref().unwrap()[..] else {
                panic!("{misconception:?} is not diagnosed");
            };
            assert!(sentences.insert(diagnosis.text()) && !diagnosis.text().is_empty());
            let number = format!("lesson={:02}-", misconception.kind().lesson());
            assert!(matches!(rule.link(), Some(Inline::Link { to, .. }) if to.contains(&number)));
            assert!(!format!("{vm:?}").contains("%{"), "{vm:?}");
        }
    }
}

#[test]
fn an_open_question_shows_nothing_of_its_step() {
    each_question(&[("practice", "3")], |store| {
        let context = DiagramContext::from_store(store);
        let asked = store.question().question.message.as_ref().map(|it| it.id);
        assert_eq!(
            Vec::from_iter(context.messages.iter().map(|it| it.id)),
            Vec::from_iter(asked)
        );
        assert!(context.events.is_empty() && context.backoffs.is_empty());
        for node in &context.nodes {
            assert_eq!(context.last_unknowingly_committed_index(node), 0);
            assert_eq!(context.highlights.in_log(node.id).count(), 0);
        }
        let Store {
            playback,
            selection,
            study,
            view,
            ..
        } = &*store;
        let timeline = timeline(store.scene(), playback, selection, study, view, 300.0, 80.0);
        assert_eq!(timeline.end, store.position());
        assert!(timeline.drawing.overview_bands.is_empty());
        let question = card(store).question.unwrap();
        assert!(question.options.iter().all(|option| !option.right));
        assert!(question.input_prompt.is_some() || question.options.len() == 2);
    });
}

#[test]
fn a_lecture_letters_the_options_and_any_of_them_can_be_clicked() {
    each_question(&[("practice", "3"), ("present", "")], |store| {
        let options = card(store).question.unwrap().options;
        let letters = String::from_iter(options.iter().filter_map(|it| it.letter));
        assert!(options.len() >= 2 && letters == "ABCDE"[..options.len()]);
        let last = options.last().unwrap();
        store.reduce(Study::Answer(last.value.clone()));
        let given = &card(store).question.unwrap().options[0];
        assert_eq!((given.letter, &given.label), (last.letter, &last.label));
    });
}

#[test]
fn the_paper_view_uses_the_names_of_figure_2() {
    each_question(
        &[("practice", "5"), ("predict", "vote,append,commit")],
        |store| {
            store.reduce(Study::ShowSolution);
            let vm = card(store);
            let facts = format!("{:?}", vm.facts);
            let explanation = vm.question.unwrap().explanation.unwrap();
            let text = String::from_iter(explanation.iter().map(Block::text)) + &facts + &vm.title;
            for name in ["Msg", "LogTerm\"", "Match", "Progress"] {
                assert!(
                    !text
                        .replace("prevLogTerm", "")
                        .replace("lastLogTerm", "")
                        .contains(name),
                    "{text}"
                );
            }
        },
    );
}

#[test]
fn the_result_lists_each_misconception_and_each_other_missed_kind() {
    let store = each_question(&[("practice", "5"), ("predict", "vote,hint")], |store| {
        let question = store.question().question.clone();
        let mut wrong = question.misconceptions.iter();
        if let Some((_, answer)) = wrong.find(|(it, _)| *it == Misconception::VotesTwice) {
            store.give(*answer);
        }
    });
    let exam = card(&store).score.unwrap();
    assert_eq!(exam.count, "0 of 6 correct.");
    let topics = Vec::from_iter(exam.wrong.iter().map(|(topic, _)| topic.as_str()));
    assert!(
        topics.iter().any(|it| it.starts_with("You already voted")),
        "{topics:?}"
    );
    assert_eq!(topics.last(), Some(&"The RejectHint"));
}
