//! The user hides layers, which give up their room and their stops.
use super::*;
use crate::action::{Command, Select, StartAction, Time, View};
use crate::store::base::prefs::StopAt;
use crate::store::fixture::url_options;
use crate::subject::{Layer, Layers};
use crate::view_model::narration::narration;
use crate::view_model::rich_text::plain;
use diagram::Role;
use diagram::fixture::oracle::drawn_layers;

/// Returns a run in which n2 has eight entries, and the leader n3 has others from the fourth on.
fn repair_script() -> String {
    let writes =
        |node, count| format!("{}stabilize\n", format!("propose {node} x=1\n").repeat(count));
    format!(
        "cluster nodes=3 clock=off\ncampaign 2\nstabilize\n{}isolate 2\n{}\
         campaign 1\nstabilize\n{}heal\ncampaign 3\nstabilize\n",
        writes(2, 2),
        writes(2, 5),
        writes(1, 3)
    )
}

fn headline(store: &Store) -> String {
    plain(&narration(store.scene(), store.screen(), &store.playback, &store.selection).headline)
}

/// Returns the headlines from the start page on, until the cluster rests.
fn stops_of_write(options: &[(&str, &str)]) -> Vec<String> {
    let mut store =
        Store::with_options(&[&[("keys", "page"), ("scenario", "stale-tail")], options].concat());
    store.reduce(Time::Seek(store.run.timeline.named("opening").unwrap()));
    store.reduce(View::StepSize(StopAt::Headline));
    let mut headlines = Vec::new();
    while store.run.node(2).unwrap().log.applied < 7 {
        store.complete(Time::Step);
        headlines.push(headline(&store));
    }
    headlines
}

#[test]
fn the_subject_of_a_repair_fills_two_thirds_of_the_pane_with_cells() {
    for depth in ["etcd", "paper"] {
        let mut store = Store::with_options(&[("depth", depth)]);
        store.open_script_text(&repair_script());
        let is_rejection = |it: &usize| {
            store.run.timeline.summary_at(*it).kinds.contains(timeline::EventKinds::REJECT)
        };
        let rejection = (1..store.run.timeline.len()).find(is_rejection).unwrap();
        store.reduce(Time::Seek(rejection));
        store.reduce(Select::OnlySubject);
        for size in [PaneSize::new(700.0, 480.0), PaneSize::new(1280.0, 540.0)] {
            let vm = checked_diagram(&store, size);
            assert!(drawn_layers(&vm).has(Layer::Progress) && !vm.scrolls);
            for node in [2, 3] {
                let cells = vm.lane(node).all(Role::Cell).map(|it| it.marks[0].shape.boxes()[0]);
                let widths = Vec::from_iter(cells.map(|it| it.width * vm.scale.0 / 100));
                let filled = f64::from(widths.iter().sum::<i32>());
                assert_eq!(widths.len(), 8, "{depth} in {size:?}");
                assert!(filled >= size.width * 2.0 / 3.0, "{filled} of {size:?} in {depth}");
            }
        }
        store.reduce(Select::EveryLayer);
        assert!(drawn_layers(&checked_diagram(&store, SIZE)).has(Layer::Committed));
    }
}

#[test]
fn a_hidden_layer_gives_up_its_stops_but_the_result_is_told() {
    let all = stops_of_write(&[]);
    for (layer, words) in [
        ("applied", "applied to 7"),
        ("unstable", "leaves"),
        ("storage", "to Storage"),
        ("traffic", " sends "),
    ] {
        assert!(all.iter().any(|it| it.contains(words)), "{words}: {all:#?}");
        let fewer = stops_of_write(&[("hide", layer)]);
        assert!(fewer.iter().all(|it| !it.contains(words)), "{layer}: {fewer:#?}");
    }
    let bare = stops_of_write(&[("hide", &Layers::SWITCHABLE.words())]);
    assert!(bare.iter().any(|it| it == "n1 knows that x=1 is committed."), "{bare:#?}");
}

#[test]
fn the_demonstration_of_a_write_follows_the_ready_loop_in_one_picture() {
    let mut store = Store::with_options(&[("keys", "page")]);
    store.reduce(Command::Start(StartAction::FollowProposal));
    store.playback.pause();
    store.reduce(View::StepSize(StopAt::Headline));
    let mut told = String::new();
    while store.offers().page.is_demonstrating {
        let vm = checked_diagram(&store, SIZE);
        assert!(!store.screen().shows_tabs() && !drawn_layers(&vm).has(Layer::HardState));
        told += &format!("{} [{}]\n", headline(&store), vm.words(Role::Move).concat());
        store.complete(Time::Step);
    }
    expect_test::expect![[r#"
        n1 appends x=1 to its log as entry 7. []
        n1 has persisted x=1. [fsync entry 7]
        n1 appends x=1 to Storage. [append]
        n1 sends x=1 to n2. []
        x=1 leaves n1’s unstable. []
        n2 appends x=1 in memory (unstable). []
        x=1 is on a quorum of disks in the leader’s term and can no longer be lost, but no node knows that yet. [fsync entry 7]
        n2 appends x=1 to Storage. [append]
        x=1 leaves n2’s unstable. []
        n1 knows that x=1 is committed. []
        n1 moves applied to 7. []
        n2 learns that x=1 is committed. []
    "#]].assert_eq(&told);
    assert!(store.screen().shows_tabs());
    store.complete(Time::Seek(store.position() - 5));
    assert!(store.screen().shows_tabs(), "a step back does not take the tabs away again");
}

#[test]
fn the_demonstration_of_a_crash_shows_the_empty_memory_beside_the_wal() {
    let mut store = Store::with_options(&[("keys", "page")]);
    store.reduce(Command::Start(StartAction::CrashLeader));
    let vm = checked_diagram(&store, SIZE);
    assert_eq!(vm.lane(1).words(Role::Value), "Storage none | unstable none");
    assert!(vm.lane(1).words(Role::Disk).starts_with("WAL 1–6"));
    store.playback.pause();
    store.reduce(View::StepSize(StopAt::Headline));
    while store.run.node(2).unwrap().term < 5 {
        store.complete(Time::Step);
        assert!(checked_diagram(&store, SIZE).lane(2).words(Role::Disk).starts_with("WAL 1–6"));
    }
    assert!(store.offers().page.is_demonstrating);
    store.reduce(Select::ClickNode(2));
    assert!(store.screen().shows_tabs());
}

#[test]
fn the_hard_state_appears_for_a_vote_until_the_user_decides() {
    let mut store = Store::with_options(&[("diagram", "storage")]);
    store.open_script_text("cluster nodes=3\ncampaign 1\nrun 300ms\n");
    store.reduce(Select::Diagram(Diagram::Storage));
    let steps_with_it = |store: &mut Store| {
        let has_it = |position: &usize| {
            store.reduce(Time::Seek(*position));
            drawn_layers(&log_diagram(store, SIZE)).has(Layer::HardState)
        };
        (1..=40).filter(has_it).count()
    };
    assert_eq!(steps_with_it(&mut store), 3);
    store.reduce(Select::Layer(Layer::HardState, true));
    assert_eq!(steps_with_it(&mut store), 40);
    store.reduce(Select::Layer(Layer::HardState, false));
    assert_eq!(steps_with_it(&mut store), 0);
}

#[test]
fn a_link_has_the_layers_but_the_next_scenario_does_not() {
    let mut store = Store::with_options(&[("scenario", "election"), ("hide", "(Applied, ready)")]);
    store.reduce(Select::Layer(Layer::Progress, false));
    let query = store.screen().share_query(&store.playback).unwrap();
    let mut opened = Store::with_options(&url_options(&query));
    assert_eq!(opened.screen().look().hidden.words(), "applied,progress,ready");
    assert_eq!(hidden_layer_count(&opened), 3);
    opened.reduce(crate::action::Run::OpenScenario("partition".into()));
    assert_eq!(hidden_layer_count(&opened), 0);
}

#[test]
fn an_unknown_layer_is_named_and_nothing_is_hidden() {
    let store = Store::with_options(&[("hide", "applied,timeline")]);
    assert_eq!(store.notice_keys(), [crate::i18n::keys::OPTION_HIDE]);
    assert_eq!(hidden_layer_count(&store), 0);
}

#[test]
fn each_switch_of_the_legend_removes_its_layer_and_no_other() {
    let mut store = Store::with_options(&[("keys", "page")]);
    let before = drawn_layers(&log_diagram(&store, SIZE));
    assert_eq!(legend(&store).switches.len(), 13);
    for switch in legend(&store).switches {
        store.reduce(Select::Layer(switch.layer, false));
        let after = drawn_layers(&checked_diagram(&store, SIZE));
        assert_eq!(after, before.without(Layers::of([switch.layer])), "{}", switch.name);
        assert!(legend(&store).switches.iter().all(|it| it.is_shown != (it.layer == switch.layer)));
        store.reduce(Select::Layer(switch.layer, true));
    }
}

#[test]
fn steady_writes_in_a_presentation_leave_the_room_to_the_logs() {
    let mut store = Store::with_options(&[("nodes", "5"), ("present", "")]);
    store.reduce_from_user(Command::Load(100).into());
    store.reduce(Time::Elapsed(500.0));
    assert!(store.run.includes_load() && !store.screen().presents_chart());
}
