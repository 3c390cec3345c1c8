use super::{Block, CardVm, Inline};
use crate::action::{Command, Direction, Predict, Study, Time, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::screen::sizes::Size;
use crate::view_model::log_diagram::log_diagram;
use crate::view_model::log_diagram::request;
use crate::view_model::narration::narration;
use crate::view_model::playback::timeline::timeline;
use causes::evidence::Decision;
use diagram::context::Context;
use diagram::fixture::overlaps;
use predict::{Answer, Misconception};
use std::assert_matches;
use std::collections::BTreeSet;
use test_support::panes::LEAST_QUESTION_PANE;
use test_support::sweep;

fn card(store: &Store) -> CardVm {
    super::card(store.scene(), &store.study, &store.view).unwrap()
}

/// Visits every open question of a set, and then reveals its answer.
fn each_question(options: &[(&str, &str)], mut visit: impl FnMut(&mut Store)) -> Store {
    let mut store = Store::with_options(options);
    while store.study.question.is_some() {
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
            let [_, diagnosis, rule] = &question.explanation.as_ref().unwrap()[..] else {
                panic!("{misconception:?} is not diagnosed");
            };
            assert!(sentences.insert(diagnosis.text()) && !diagnosis.text().is_empty());
            let number = format!("lesson={:02}-", store.question().question.lesson());
            assert_matches!(rule.link(), Some(Inline::Link { to, .. }) if to.contains(&number));
            assert!(!format!("{vm:?}").contains("%{"), "{vm:?}");
        }
    }
}

#[test]
fn an_open_question_shows_nothing_of_its_step() {
    each_question(&[("practice", "3")], |store| {
        let request = request(store, diagram::PaneSize::new(956.0, 640.0));
        let context = Context::new(&request);
        let asked = store.question().question.message.as_ref().map(|it| it.id);
        assert_eq!(
            Vec::from_iter(context.run.messages.iter().map(|it| it.id)),
            Vec::from_iter(asked)
        );
        assert!(context.run.events.is_empty() && context.run.deliveries.is_empty());
        let marks = diagram::draw(&request);
        let vm = marks.lanes().unwrap();
        assert_eq!(vm.all(diagram::Role::Result).count(), 0);
        assert_eq!(request.highlights.focus, None);
        for node in &context.run.nodes {
            assert_eq!(context.last_unknowingly_committed_index(node), 0);
        }
        let Store { playback, selection, study, view, .. } = &*store;
        let timeline = timeline(store.scene(), playback, selection, study, view, 300.0, 80.0);
        assert_eq!(timeline.end, store.position());
        assert!(timeline.drawing.overview_bands.is_empty());
        let question = card(store).question.unwrap();
        assert!(question.options.iter().all(|option| !option.right));
        assert!(question.input_prompt.is_some() || question.options.len() == 2);
    });
}

#[test]
fn on_a_phone_nothing_overlaps_and_only_bystanders_become_thin_lines() {
    let (width, least_height) = LEAST_QUESTION_PANE;
    let sets = [("7", "en"), ("8", "zh"), ("9", "en"), ("10", "zh")];
    sweep::for_each(sweep::sample(sets), |(seed, locale)| {
        let mut thin_lines = 0;
        let mut check = |store: &Store| {
            let question = &store.question().question;
            for height in [least_height, 400.0] {
                let vm = log_diagram(store, Size::new(width, height));
                assert_eq!(overlaps::faults(&vm), [""; 0], "{question:?}");
                let is_full =
                    |node| vm.lanes.iter().any(|it| it.head.node == node && !it.head.is_thin);
                assert!(is_full(question.node) && question.peer.is_none_or(is_full));
                thin_lines += vm.lanes.iter().filter(|lane| lane.head.is_thin).count();
            }
        };
        each_question(&[("practice", seed), ("v", "2"), ("locale", locale)], |store| {
            store.view.sizes.page = Size::new(width, 640.0);
            check(store);
            store.reduce(Study::ShowSolution);
            check(store);
        });
        assert!(thin_lines > 0);
    });
}

#[test]
fn a_lecture_letters_the_options_and_keeps_them_after_an_answer() {
    each_question(&[("practice", "3"), ("present", "")], |store| {
        let options = card(store).question.unwrap().options;
        let letters = String::from_iter(options.iter().filter_map(|it| it.letter));
        assert!(options.len() >= 2 && letters == "ABCDE"[..options.len()]);
        let last = options.last().unwrap();
        let open = card(store);
        store.reduce(Study::Answer(last.value.clone()));
        let revealed = card(store);
        assert_eq!((revealed.title, revealed.body), (open.title, open.body));
        let kept = revealed.question.unwrap().options;
        assert!(kept.len() == options.len() && kept.last().unwrap().selected);
        for (kept, open) in kept.iter().zip(&options) {
            assert_eq!((kept.letter, &kept.label), (open.letter, &open.label));
            assert!(open.mistake.is_empty() && kept.mistake.is_empty() == kept.right);
        }
    });
}

#[test]
fn the_paper_view_uses_the_names_of_figure_2() {
    each_question(&[("practice", "5"), ("predict", "vote,append,commit")], |store| {
        store.reduce(Study::ShowSolution);
        let vm = card(store);
        let facts = format!("{:?}", vm.facts);
        let explanation = vm.question.unwrap().explanation.unwrap();
        let text = String::from_iter(explanation.iter().map(Block::text)) + &facts + &vm.title;
        for name in ["Msg", "LogTerm\"", "Match", "Progress"] {
            assert!(
                !text.replace("prevLogTerm", "").replace("lastLogTerm", "").contains(name),
                "{text}"
            );
        }
    });
}

#[test]
fn the_result_links_to_each_missed_question() {
    let mut store = each_question(&[("practice", "5"), ("predict", "vote")], |store| {
        let question = store.question().question.clone();
        match store.study.practice.as_ref().unwrap().index {
            0 => store.give(question.misconceptions[0].1),
            1 => store.give(question.answer),
            _ => {}
        }
    });
    let result = card(&store);
    assert_eq!(result.missed_cards, [0, 2]);
    let labels = Vec::from_iter(result.misses.iter().map(|it| it.label.as_str()));
    assert_eq!(labels, ["Question 1", "Question 3"]);
    store.reduce(result.misses[0].action.clone());
    assert_eq!((card(&store).number, &*card(&store).title), (1, "Not quite"));
    store.reduce(Study::TurnCard(Direction::Next));
    assert_eq!(card(&store), result);
}

#[test]
fn every_wrong_answer_has_a_text_that_explains_the_mistake() {
    each_question(&[("practice", "4"), ("v", "2")], |store| {
        let wording = super::Wording::new(store.scene(), store.question());
        let question = &store.question().question;
        let choices = question.options().into_iter().map(|it| it.choice);
        let with_each_index =
            |choice| (0..12).map(move |index| Answer { choice, index: Some(index) });
        for given in choices.flat_map(with_each_index).chain(question.options()) {
            let is_offered = given.index.is_none()
                || question.answer.index.is_some()
                || question.options().contains(&given);
            if is_offered && !question.is_right(given) {
                let text = Block::Paragraph(wording.mistake(given).expect("it has a text")).text();
                assert!(!text.contains("%{"), "{text}");
            }
        }
    });
}

#[test]
fn the_feedback_on_a_reject_hint_that_is_too_low_says_it_went_too_far() {
    let mut store = Store::with_options(&[("practice", "39904"), ("answers", "-,-")]);
    store.reduce(Study::Answer("2".to_owned()));
    let explanation = card(&store).question.unwrap().explanation.unwrap();
    let texts = Vec::from_iter(explanation.iter().map(Block::text));
    expect_test::expect![[r#"
        Your entry 3 has term 2, which is at most LogTerm 3, so the hint is 3.
        One entry back? That is too far: the hint stays at an entry whose term is low enough.
        The hint is the last entry up to Index whose term is at most LogTerm. When logs disagree"#]]
    .assert_eq(&texts.join("\n"));
}

#[test]
fn the_diagram_shows_the_outcome_but_not_that_of_a_later_question() {
    let mut store = Store::with_options(&[("depth", "etcd"), ("predict", "append,commit")]);
    store.open_script_text("cluster nodes=3 clock=off\ncampaign 1\nstabilize\n");
    store.reduce(Time::End);
    let shown = |store: &Store| {
        let (request, node) = (request(store, Default::default()), store.question().question.node);
        let context = Context::new(&request);
        context.run.nodes[node as usize - 1].log.committed
    };
    // The last MsgApp has no entries, and announces the commit index 1.
    let is_last_append = |store: &Store| {
        let questions = predict::questions(&store.run.timeline, predict::Depth::Etcd);
        questions.len() == 2 && questions[1].answer.index == Some(1)
    };
    while !is_last_append(&store) {
        store.reduce(Time::Seek(store.position() - 1));
    }
    store.reduce(Time::Seek(store.position() - 1));
    store.reduce(Predict::SeekQuestion);
    store.reduce(Study::ShowSolution);
    assert_eq!(shown(&store), 0);
    store.reduce(Study::TurnCard(Direction::Next));
    store.reduce(Study::ShowSolution);
    assert_eq!(shown(&store), 1);
}

#[test]
fn the_narration_does_not_foretell_the_next_decision() {
    let foretells = |predict| {
        let mut store = Store::with_options(&[("scenario", "stale-tail"), ("predict", predict)]);
        store.reduce(Command::Heal);
        (0..40).any(|_| {
            store.reduce(Time::Step);
            let (scene, screen) = (store.scene(), store.screen());
            let vm = narration(scene, screen, &store.playback, &store.selection);
            ::narration::rich_text::plain(&vm.explanation).contains("accepts the message only if")
        })
    };
    assert!(foretells("off") && !foretells("on"));
}

#[test]
fn acknowledgements_are_counted_only_above_a_question_about_a_commit() {
    for seed in ["1", "2", "3"] {
        each_question(&[("practice", seed), ("v", "2")], |store| {
            let kind = store.study.question.as_ref().unwrap().question.kind;
            let counts = store.screen().illustration().evidence(&store.playback).counts;
            let has_replicas =
                counts.iter().any(|it| matches!(it.decision, Decision::Commit { .. }));
            assert!(!has_replicas || kind == predict::Kind::Commit, "{seed}: {kind:?}");
        });
    }
}
