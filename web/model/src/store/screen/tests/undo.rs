//! Tests Undo and random faults across a reload.
use super::*;
use crate::action::{Select, Shortcut};

fn free_play() -> Tab {
    Browser::default().open("keys=page&nodes=3")
}

fn on_node(tab: &mut Tab, node: u64, shortcut: Shortcut) {
    tab.act(Select::Node(Some(node)));
    play(tab, Command::OnSelected(shortcut), 0);
}

#[test]
fn undo_takes_back_a_whole_reconnection_after_a_reload() {
    let mut tab = free_play();
    on_node(&mut tab, 3, Shortcut::Isolate);
    let isolated = tab.store.lab().clone();
    on_node(&mut tab, 3, Shortcut::Isolate);
    let mut reloaded = reload(&mut tab);
    assert_eq!(undo_label(&reloaded), undo_label(&tab));
    let history = vm::history::history(reloaded.store.scene(), PanelTab::History, false);
    assert!(format!("{history:?}").contains("Reconnect"), "{history:?}");
    reloaded.act(Run::Undo);
    assert!(*reloaded.store.lab() == isolated);
}

#[test]
fn random_faults_go_on_after_a_reload_and_in_a_link() {
    let mut tab = free_play();
    play(&mut tab, Command::ToggleRandomFaults, 0);
    let copies = [receive(&tab), reload(&mut tab)];
    let faults = |tab: &Tab| tab.store.run.timeline.inputs().actions().count();
    let before = faults(&tab);
    play(&mut tab, Time::Skip, 0);
    assert!(faults(&tab) > before + 1);
    for mut copy in copies {
        play(&mut copy, Time::Skip, 0);
        assert!(copy.store.run.random_faults.is_on && copy.store.lab() == tab.store.lab());
    }
}

#[test]
fn undo_offers_only_the_users_own_actions() {
    let mut tab = free_play();
    play(&mut tab, Command::ToggleRandomFaults, 0);
    assert_eq!(undo_label(&tab), None);
    on_node(&mut tab, 2, Shortcut::Campaign);
    let own = undo_label(&tab);
    play(&mut tab, Time::Skip, 0);
    assert!(own.is_some() && undo_label(&tab) == own && undo_label(&reload(&mut tab)) == own);
}

#[test]
fn undo_and_redo_cross_runs_after_a_reload() {
    let mut tab = free_play();
    on_node(&mut tab, 2, Shortcut::Crash);
    let crashed = tab.store.lab().clone();
    tab.act(Run::SetNodes(5));
    tab.reload();
    tab.act(Run::Undo);
    assert!(*tab.store.lab() == crashed);
    tab.act(Run::Redo);
    assert_eq!(tab.store.lab().node_summaries().len(), 5);
}
