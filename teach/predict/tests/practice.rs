//! Practice sets, their grades and their links.
use crate::support::{answer, before, describe};
use cluster::SimulatorVersion;
use expect_test::expect_file;
use predict::{
    Depth, Grade, Kind, Kinds, Misconception, PracticeSet, Question, VERSION, questions,
};
use test_support::sweep;

fn kinds(text: &str) -> Kinds {
    text.parse().expect("these are kinds")
}

/// Returns whether `misconception` is the only one that predicts its wrong answer.
fn singles_out(question: &Question, misconception: Misconception) -> bool {
    let all = &question.misconceptions;
    let is_unique = |own| all.iter().filter(|(_, answer)| answer == own).count() == 1;
    all.iter().any(|(it, own)| *it == misconception && is_unique(own))
}

/// Describes some sets of one version.
fn describe_sets(version: u32) -> String {
    let mut text = String::new();
    for (seed, kinds) in [
        (4711, Kinds::ALL),
        (u64::MAX, Kinds::ALL),
        (1, kinds("hint,next")),
        (2, kinds("vote,append,commit")),
    ] {
        text += &format!("practice={seed} predict={kinds}\n");
        for item in PracticeSet::new(version, seed, kinds).items {
            let script = Vec::from_iter(item.script.lines()).join("; ");
            let question = describe(&item.question);
            text += &format!("  step {}, {question}\n    {script}\n", item.step);
        }
    }
    text
}

/// Students' links depend on these sets. If they change, restore them and add a new version.
#[test]
fn the_sets_of_a_version_never_change() {
    expect_file!["sets-v1.txt"].assert_eq(&describe_sets(1));
    expect_file!["sets-v2.txt"].assert_eq(&describe_sets(VERSION));
}

#[test]
fn the_latest_sets_have_two_crashes_and_no_kind_twice_in_a_row() {
    for (seed, (kinds, count, crashes)) in (0..2 * sweep::size(6))
        .zip([(Kinds::ALL, 25, 2), (Kinds::PAPER, 11, 0)].into_iter().cycle())
    {
        let items = PracticeSet::new(VERSION, seed, kinds).items;
        let asked = Vec::from_iter(items.iter().map(|item| item.question.kind));
        assert_eq!(asked.len(), count);
        assert_eq!(asked.iter().filter(|it| **it == Kind::Crash).count(), crashes);
        assert!(asked.windows(2).all(|pair| pair[0] != pair[1]), "{asked:?}");
    }
    assert_eq!(PracticeSet::new(VERSION, 1, kinds("crash")).items.len(), 4);
}

#[test]
fn every_run_pins_simulator_version_3() {
    for item in PracticeSet::new(1, 4711, Kinds::ALL).items {
        assert!(item.script.contains(" simulator=3 "), "{}", item.script);
        assert_eq!(before(&item).lab().version(), SimulatorVersion::V3);
    }
}

#[test]
fn each_question_is_asked_in_its_run_whose_logs_fit_the_diagram() {
    for seed in sweep::seeds(10) {
        let set = PracticeSet::new(1, seed, Kinds::ALL);
        for item in &set.items {
            let mut timeline = before(item);
            timeline.step();
            assert!(questions(&timeline, set.view).contains(&item.question));
            while timeline.position() < timeline.len() {
                let nodes = timeline.lab().node_summaries();
                assert!(nodes.iter().all(|it| it.log.last <= 10), "{}", item.script);
                timeline.step();
            }
            assert_eq!(timeline.lab().violations(), [], "{}", item.script);
        }
    }
}

#[test]
fn a_limited_set_singles_out_each_misconception_of_its_kinds() {
    for (text, count, view) in [
        ("vote", 3, Depth::Paper),
        ("append", 4, Depth::Paper),
        ("hint", 3, Depth::Etcd),
        ("next", 4, Depth::Etcd),
        ("commit", 4, Depth::Paper),
        ("crash", 4, Depth::Etcd),
        ("send", 3, Depth::Etcd),
        ("vote,append,commit", 11, Depth::Paper),
        ("vote,crash", 7, Depth::Etcd),
    ] {
        let set = PracticeSet::new(1, 7, kinds(text));
        assert_eq!((set.items.len(), set.view), (count, view), "{text}");
        let asked = || set.items.iter().map(|item| &item.question);
        assert!(asked().all(|it| set.kinds.contains(it.kind)), "{text}");
        for wanted in set.kinds.misconceptions() {
            assert!(asked().any(|it| singles_out(it, wanted)), "{wanted:?}");
        }
    }
}

#[test]
fn the_kinds_of_a_set_are_shuffled() {
    let items = PracticeSet::new(1, 4711, Kinds::ALL).items;
    let order: Vec<Kind> = items.iter().map(|item| item.question.kind).collect();
    assert!(!order.is_sorted() && !order.iter().rev().is_sorted());
}

#[test]
fn revealed_missing_and_unexplained_answers_are_wrong_without_a_diagnosis() {
    let set = PracticeSet::new(1, 7, kinds("crash"));
    let answers = [Some(set.items[0].question.answer), None, Some(answer("99"))];
    let expected = Grade { right: 1, count: 4, misconceptions: Vec::new() };
    assert_eq!(set.grade(&answers), expected);
}
