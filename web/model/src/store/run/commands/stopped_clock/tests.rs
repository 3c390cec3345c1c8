use crate::action::{Action, Client, Run, Time};
use crate::store::Store;
use crate::view_model::toolbar::steady_writes::switches;
use cluster::input::{Input, NodeInput};

fn toggle(store: &mut Store) {
    let action = switches(store.scene()).expect("free play has the switches").toggle_timers;
    store.reduce_from_user(action);
}

fn act(store: &mut Store, action: impl Into<Action>) {
    store.reduce_from_user(action.into());
    store.watch_playback();
}

#[test]
fn with_stopped_timers_messages_are_delivered_but_only_the_user_starts_an_election() {
    let mut store = Store::with_options(&[("keys", "page"), ("nodes", "5")]);
    toggle(&mut store);
    let old = store.run.leader().expect("the run opens with a leader");
    act(&mut store, Input::Node(old, NodeInput::Crash));
    store.repeat(30, Time::Step);
    act(&mut store, Time::TogglePlay);
    assert!(store.run.has_stopped_timers());
    assert!(store.lab().nodes().iter().all(|node| node.term == 1));

    let new = old % 5 + 1;
    act(&mut store, Input::Node(new, NodeInput::Campaign));
    assert_eq!((store.run.leader(), store.run.next_recorded_input()), (Some(new), None));
    let before = store.position();
    act(&mut store, Client::ProposeDraft);
    assert!(store.lab().nodes().iter().all(|node| !node.up || node.log.committed == 3));
    store.reduce(Run::Undo);
    assert_eq!(store.position(), before);

    toggle(&mut store);
    assert!(!store.run.has_stopped_timers() && store.lab().peek().is_some());
}
