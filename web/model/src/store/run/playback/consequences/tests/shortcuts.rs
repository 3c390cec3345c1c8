//! Tests that each keyboard shortcut has the same effect as its button.
use crate::action::{Action, Client, Command, Select, Time};
use crate::keyboard::{self, Focus};
use crate::store::Store;
use crate::view_model::network::messages;
use crate::view_model::toolbar::node;
use std::collections::BTreeSet;

/// Each key, the name of its button, and the keys to press first so that the button exists.
const ACTIONS: [(&str, &str, &str); 9] = [
    ("p", "propose", ""),
    ("c", "crash", ""),
    ("r", "restart", "c"),
    ("t", "time-out", "1"),
    ("x", "isolate", ""),
    ("x", "reconnect", "x"),
    ("h", "heal", "x 1"),
    ("d", "deliver", "m"),
    ("Delete", "drop", "m"),
];

fn press(store: &mut Store, key: &str) {
    let action = keyboard::action(key, Focus::Other).expect("the key is bound");
    assert!(keyboard::is_applicable(store, &action), "{key}");
    store.reduce_from_user(action);
}

fn button(store: &Store, name: &str) -> Action {
    let node = node::node(store.scene(), store.screen());
    let message = messages::selected(store.scene(), &store.playback, &store.selection);
    let buttons = [node.actions, node.overflow, message.map(|it| it.actions).unwrap_or_default()];
    match name {
        // No view model provides the actions of these two buttons.
        "propose" => Client::ProposeDraft.into(),
        "heal" => Command::Heal.into(),
        _ => buttons.into_iter().flatten().find(|it| it.name == name).expect(name).action,
    }
}

#[test]
fn the_actions_table_has_every_key_that_acts_on_the_cluster() {
    let acts = |key: &String| {
        matches!(keyboard::action(key, Focus::Other), Some(Action::Command(_) | Action::Client(_)))
    };
    let keys = keyboard::bindings().filter_map(|it| it.key_labels().next()).filter(acts);
    assert_eq!(
        BTreeSet::from_iter(keys.map(|key| key.to_lowercase())),
        BTreeSet::from(ACTIONS.map(|(key, ..)| key.to_lowercase()))
    );
}

#[test]
fn a_key_and_its_button_give_the_same_run_and_playback() {
    let (paused, playing, stepping) = (&["End"][..], &["End", " "][..], &["ArrowLeft", "End"][..]);
    for place in [("keys", "page"), ("present", ""), ("home", "https://a.example/")] {
        for mode in [paused, playing, stepping] {
            for (key, name, preparation) in ACTIONS {
                let [mut pressed, mut clicked] = [(); 2].map(|()| {
                    let mut store = Store::with_options(&[place, ("nodes", "3")]);
                    for key in preparation.split_whitespace().chain(mode.iter().copied()) {
                        press(&mut store, key);
                    }
                    store
                });
                let (before, case) = (pressed.position(), format!("{name}, {place:?}, {mode:?}"));
                press(&mut pressed, key);
                clicked.reduce_from_user(button(&clicked, name));
                assert!(pressed.position() > before && pressed.lab() == clicked.lab(), "{case}");
                assert_eq!(pressed.playback, clicked.playback, "{case}");
                assert_eq!(pressed.selection, clicked.selection, "{case}");
                if mode != paused {
                    assert_eq!(pressed.playback.is_playing(), mode == playing, "{case}");
                }
            }
        }
    }
}

#[test]
fn the_key_that_selects_a_message_pauses_as_a_click_on_its_marker_does() {
    let mut store = Store::fresh();
    store.reduce(Select::NextMessage);
    store.reduce(Time::TogglePlay);
    press(&mut store, "m");
    assert!(!store.playback.is_playing());
}
