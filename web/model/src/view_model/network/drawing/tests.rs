use std::assert_matches;

use crate::action::{Command, LinkChoice, Panel, Select, Time, View};
use crate::store::Store;
use crate::store::base::prefs::{Depth, Prefs, Tab};
use crate::store::screen::network::NetworkPlace;
use crate::view_model::log_diagram::log_diagram;
use crate::view_model::network::{ListVm, tab};
use diagram::{Group, Role};

fn free_play(options: &[(&str, &str)]) -> Store {
    let mut store = Store::with_options(&[&[("nodes", "5")], options].concat());
    store.reduce(Time::Step);
    store
}

fn list(store: &Store) -> ListVm {
    tab(store.scene(), &store.playback, &store.selection, store.screen().tab()).list
}

fn side_letters(store: &Store) -> String {
    let network = log_diagram(store, store.view.sizes.logs).network.expect("it is on screen");
    network.labels.all(Role::Side).map(Group::words).collect()
}

#[test]
fn the_tab_has_the_selected_message_or_link_and_otherwise_the_newest_rows() {
    let mut store = free_play(&[]);
    assert_eq!(store.screen().network_place(), Some(NetworkPlace::Tab));
    assert_matches!(list(&store), ListVm::Recent(_));
    store.reduce(Select::NextMessage);
    assert_matches!(list(&store), ListVm::Messages(it) if it.shown.is_some());
    store.reduce(Select::ClickLink(2, 4));
    assert_matches!(list(&store), ListVm::Links(it) if it.directions[0].label == "n2 → n4");
    store.reduce(View::Escape);
    assert_matches!(list(&store), ListVm::Recent(_));
    assert_matches!(list(&free_play(&[("tab", "message")])), ListVm::Messages(_));
}

#[test]
fn only_a_run_that_accepts_input_invites_a_click_on_a_link() {
    let has_hint = |store: &Store| matches!(list(store), ListVm::Recent(it) if it.hint.is_some());
    let mut store = free_play(&[]);
    assert!(has_hint(&store));
    store.open_script_text("add-nodes 1 voters=(1) index=2\n----\nok\n");
    assert!(store.lab().is_script() && !has_hint(&store));
}

#[test]
fn the_partition_editor_marks_its_sides_until_it_is_applied() {
    let mut store = free_play(&[("tab", "history")]);
    assert_eq!(store.screen().network_place(), None);
    store.reduce(View::Open(Panel::Network));
    assert_eq!(side_letters(&store), "AABBA");
    store.reduce(Command::Partition);
    assert_eq!(store.screen().network_place(), None);
}

#[test]
fn a_presenter_turns_the_network_on_and_the_browser_remembers_it() {
    let mut store = free_play(&[]);
    store.reduce(View::TogglePresentation);
    assert_eq!(store.screen().network_place(), None);
    store.reduce(View::ToggleNetwork);
    store.reduce(Select::ClickLink(1, 2));
    assert_eq!(store.view.panel, Some(Panel::Links));
    assert_eq!(store.screen().network_place(), Some(NetworkPlace::BesideLogs));
    let stored = store.view.prefs.encode();
    assert_eq!(Prefs::decode(&stored, store.locale(), Depth::Paper), store.view.prefs);
    assert!(store.view.prefs.presents_network);
}

#[test]
fn an_embed_has_the_network_only_if_it_asks_for_it() {
    let place =
        |option| free_play(&[("home", "https://a.example/"), option]).screen().network_place();
    assert_eq!(place(("controls", "full")), None);
    assert_eq!(place(("panes", "network logs")), Some(NetworkPlace::Pane));
    assert_eq!(place(("tab", "network")), Some(NetworkPlace::Tab));
}

#[test]
fn a_link_whose_node_has_gone_gives_way_to_one_that_exists() {
    let mut store = free_play(&[]);
    let before = store.position();
    store.reduce(cluster::input::Input::AddNode);
    store.reduce(Select::Link(LinkChoice::Between(6, 1)));
    store.reduce(Time::Seek(before));
    assert_eq!(store.screen().tab(), Tab::Network);
    assert_matches!(list(&store), ListVm::Links(it) if it.directions.len() == 2);
}

#[test]
fn an_embed_without_a_toolbar_opens_the_controls_of_a_clicked_link() {
    let mut store = free_play(&[("home", "https://a.example/"), ("panes", "network logs")]);
    store.reduce(Select::ClickLink(1, 2));
    assert_eq!(store.view.panel, Some(Panel::Links));
    assert_eq!(store.screen().network_place(), Some(NetworkPlace::Pane));
}
