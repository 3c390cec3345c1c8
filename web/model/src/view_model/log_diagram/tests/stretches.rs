//! Tests of how cards fill their pane.
use super::checked_diagram;
use super::direction::{own_lesson, pictures, start};
use crate::action::Time;
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::fixture::lesson_files;
use crate::store::screen::sizes::Size;
use cluster::input::{Input, NodeInput};
use diagram::{DiagramVm, Role, Scale};

const APP: Size = Size::new(903.0, 644.0);
const SLIDE: Size = Size::new(860.0, 720.0);

fn lesson(id: &str) -> Store {
    start(lesson_files(id), Locale::EN)
}

fn diagrams(store: Store, size: Size) -> Vec<DiagramVm> {
    pictures(store, |store, _| checked_diagram(store, size))
}

#[test]
fn a_long_log_limits_the_scale_of_only_the_cards_with_the_same_lanes() {
    let scales = |change: &str| {
        let script = format!(
            "stabilize\nmark a\nmark b\n{change}\nrepeat 8 propose 1 x=1\nstabilize\nmark c\n"
        );
        Vec::from_iter(diagrams(own_lesson(&script, "Text."), APP).iter().map(|vm| vm.scale))
    };
    let same_lanes = scales("");
    assert!(
        same_lanes.iter().all(|it| *it == same_lanes[2] && *it == Scale(125)),
        "{same_lanes:?}"
    );
    assert_eq!(scales("add-node")[..2], [Scale(150); 2]);
}

#[test]
fn three_nodes_have_thin_lines_only_if_their_lanes_do_not_fit() {
    let store = own_lesson("stabilize\nlook 1\nmark a\nmark b\nmark c\n", "Text.");
    let thin = |height| {
        let vm = checked_diagram(&store, Size::new(903.0, height));
        Vec::from_iter(vm.lanes.iter().map(|lane| lane.head.is_thin))
    };
    assert_eq!(thin(644.0), [false; 3]);
    assert_eq!(thin(160.0), [false, true]);
}

#[test]
fn a_card_can_hold_back_the_commands() {
    let script = "stabilize\nlook hide=(commands)\nmark a\nmark b\nlook show=(commands)\nmark c\n";
    let cells = pictures(own_lesson(script, "Text."), |_, vm| vm.lane(1).words(Role::Cell));
    assert_eq!(cells, ["1", "1", "1 no-op"]);
}

#[test]
fn a_history_takes_up_to_half_of_a_slide() {
    let mut store = lesson("21-is-this-linearizable");
    store.view.presentation.presenting = true;
    let share =
        |vm: &DiagramVm| Some(f64::from(vm.history.as_ref()?.height * vm.scale.0) / SLIDE.height);
    let percents = Vec::from_iter(diagrams(store, SLIDE).iter().filter_map(share));
    assert!(percents.iter().all(|it| *it <= 50.0), "{percents:?}");
    assert!(percents.iter().filter(|it| **it >= 40.0).count() >= 6, "{percents:?}");
}

#[test]
fn a_card_with_a_call_shows_storage_but_a_card_with_an_unrelated_field_does_not() {
    let cards = pictures(lesson("10-how-far-may-a-follower-commit"), |store, vm| {
        let has_storage = vm.lane(3).words(Role::Value).contains("Storage");
        (store.study.lesson.as_ref().unwrap().anchor().name.clone(), has_storage)
    });
    assert!(cards.contains(&("one-more".to_owned(), true)));
    assert!(cards.contains(&("caught-up".to_owned(), false)));
}

#[test]
fn the_cards_name_a_transfer_a_lease_and_an_unacknowledged_append() {
    for (id, role, words) in [
        ("23-handing-over", Role::Head, "transfers to n2"),
        ("20-followers-and-leases", Role::Head, "trusts its lease"),
        ("06-probe-replicate-inflights", Role::Block, "no ack"),
    ] {
        let has_words = |vm: &DiagramVm| vm.words(role).iter().any(|it| it == words);
        let cards = diagrams(lesson(id), APP);
        assert!(!has_words(&cards[0]) && cards.iter().any(has_words), "{id}");
    }
}

#[test]
fn a_crash_during_a_presentation_keeps_the_arrangement_of_the_slide() {
    for id in ["14-a-leader-that-is-cut-off", "17-a-key-value-store"] {
        let mut store = lesson(id);
        store.view.presentation.presenting = true;
        let before = checked_diagram(&store, SLIDE).arrangement;
        store.reduce(Input::Node(1, NodeInput::Crash));
        for _ in 0..20 {
            assert!(store.study.has_left_card(&store.run));
            assert_eq!(checked_diagram(&store, SLIDE).arrangement, before, "{id}");
            store.reduce(Time::Step);
        }
    }
}
