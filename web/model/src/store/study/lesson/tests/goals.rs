//! Tests what a goal card says about the consequences of the learner's inputs.
use crate::action::{Client, Command, Direction, Select, Shortcut, Study, Time, View};
use crate::store::Store;
use crate::store::base::prefs::{Depth, Motion};
use crate::store::fixture::lesson_files;
use crate::store::screen::sizes::{MeasuredPane, Size};
use crate::subject::Layer;
use crate::view_model::learn::lesson::{GoalVm, card};
use crate::view_model::log_diagram::log_diagram;
use test_support::panes;

fn opened(id: &str, options: &[(&str, &str)]) -> Store {
    let mut store = Store::with_options(&[&[("lesson", id)], options].concat());
    store.reduce(Study::Start(Box::new(lesson_files(id))));
    store
}

fn at_goal(id: &str) -> Store {
    opened(id, &[("mark", "goal")])
}

fn goal(store: &Store) -> GoalVm {
    card(store).and_then(|card| card.goal).expect("the goal card is shown")
}

fn status(store: &Store) -> String {
    goal(store).status.unwrap_or_default()
}

fn act_on(store: &mut Store, node: u64, shortcut: Shortcut) {
    store.reduce(Select::Node(Some(node)));
    store.reduce(Command::OnSelected(shortcut));
}

fn step_until(store: &mut Store, is_done: impl Fn(&Store) -> bool) {
    for _ in 0..3_000 {
        if is_done(store) {
            return;
        }
        store.reduce(Time::Step);
    }
    panic!("it never happens: {}", status(store));
}

#[test]
fn a_goal_is_on_its_way_only_once_no_further_input_is_needed() {
    let mut store = at_goal("01-one-leader-one-log");
    act_on(&mut store, 3, Shortcut::Crash);
    assert!(status(&store).starts_with("Goal not reached yet"), "{}", status(&store));
    store.reduce(Client::ProposeDraft);
    step_until(&mut store, |store| {
        assert!(goal(store).done.is_some() || status(store).starts_with("The goal is on its way"));
        goal(store).done.is_some()
    });
}

#[test]
fn a_goal_that_an_input_reaches_is_announced_after_its_consequences() {
    let mut store = at_goal("06-probe-replicate-inflights");
    store.playback.motion = Motion::Full;
    store.repeat(3, Client::ProposeDraft);
    let start = store.position();
    assert!(store.playback.is_playing() && goal(&store).done.is_none());
    store.watch_playback();
    assert!(goal(&store).done.is_some() && store.position() > start);
    assert!(!store.lab().messages().is_empty(), "the appends have been sent");
}

#[test]
fn a_value_that_the_old_leader_loses_is_reported() {
    let mut store = at_goal("18-your-index-another-command");
    step_until(&mut store, |store| store.run.leader().is_some_and(|leader| leader != 2));
    store.reduce(Select::Node(Some(2)));
    store.reduce(Client::Propose { via: Some(2), text: "q=7".to_owned() });
    store.reduce(Command::Heal);
    step_until(&mut store, |store| status(store).starts_with("q=7 was lost"));
}

#[test]
fn selecting_a_message_runs_until_there_is_one() {
    let mut store = at_goal("09-late-doubled-out-of-order");
    store.reduce(Client::ProposeDraft);
    assert!(store.lab().messages().is_empty());
    store.reduce(Select::NextMessage);
    let messages = store.lab().messages();
    let selected = messages.iter().find(|it| Some(it.id.0) == store.selection.message);
    assert!(selected.is_some_and(|it| it.entries.is_some()) && store.notice_keys().is_empty());
}

#[test]
fn a_reached_goal_stays_reached_in_the_state_of_a_host_page() {
    let id = "02-an-election";
    let mut store = at_goal(id);
    let resumed = |store: &Store| {
        let state = store.study.current_attempt().unwrap().to_link().encode().unwrap();
        goal(&opened(id, &[("state", &state)])).done.is_some()
    };
    assert!(!resumed(&store));
    act_on(&mut store, 2, Shortcut::Campaign);
    step_until(&mut store, |store| goal(store).done.is_some());
    assert!(resumed(&store));
}

#[test]
fn a_phone_offers_the_action_that_the_solution_uses() {
    let mut store = at_goal("02-an-election");
    store.reduce(Select::Node(Some(2)));
    let labels =
        |store: &Store| Vec::from_iter(goal(store).tools.buttons.into_iter().map(|it| it.label));
    assert_eq!(labels(&store), [""; 0]);
    store.reduce(View::Resized(MeasuredPane::Page, Size::new(390.0, 844.0)));
    assert_eq!(labels(&store), ["Time out: n2"]);
}

#[test]
fn the_first_lesson_introduces_its_layers_on_cards_7_to_9() {
    let mut store = opened("01-one-leader-one-log", &[]);
    let mut introductions = Vec::new();
    while !store.study.lesson.as_ref().unwrap().is_on_last_card() {
        let (width, height) = panes::Screen::App.pane(panes::Card::default());
        let (vm, screen) = (log_diagram(&store, Size::new(width, height)), store.screen());
        let shown = [
            ("timeline", screen.shows(Layer::Timeline)),
            ("bars", vm.all(diagram::Role::Bar).count() > 0),
            ("state machine", vm.all(diagram::Role::Machine).count() > 0),
            ("legend", screen.shows(Layer::Legend)),
            ("speed", screen.shows(Layer::Pace)),
        ];
        let lesson = store.study.lesson.as_ref().unwrap();
        for (name, _) in shown.into_iter().filter(|(_, is_shown)| *is_shown) {
            if introductions.iter().all(|(known, _)| *known != name) {
                introductions.push((name, lesson.card_index + 1));
            }
        }
        if lesson.has_open_question() {
            store.reduce(Study::ShowSolution);
        }
        store.reduce(Study::TurnCard(Direction::Next));
    }
    let expected =
        [("bars", 7), ("state machine", 8), ("timeline", 9), ("legend", 9), ("speed", 9)];
    assert_eq!(introductions, expected);
}

#[test]
fn the_path_for_beginners_chooses_the_paper_view() {
    for (path, depth) in [("hour", Depth::Paper), ("etcd", Depth::Etcd)] {
        let mut store = Store::fresh();
        store.reduce(View::Depth(Depth::Etcd));
        store.reduce(Study::OpenPath { path: path.to_owned(), step: None });
        assert_eq!(store.view.prefs.depth, depth);
    }
}
