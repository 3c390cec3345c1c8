//! Tests that Play tells what follows from the user's fault, and pauses at the worst news.
use super::walk::visible_text;
use super::{FRAME_MS, shown};
use crate::action::{Action, Command, Time};
use crate::store::Store;
use crate::store::base::prefs::Motion;
use cluster::input::{Input, MessageInput, NodeInput};
use raft_core::MessageType;

const LED: &str = "cluster nodes=3 seed=1\nrun 1415ms\n";

fn after(script: &str) -> Store {
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.open_script_text(&format!("{LED}{script}"));
    store.reduce(Time::End);
    store.playback.motion = Motion::Full;
    store
}

/// Returns the texts at which Play waits after an action, and the one at which it pauses.
fn watch(store: &mut Store, action: impl Into<Action>) -> Vec<String> {
    store.reduce_from_user(action.into());
    let mut texts = Vec::new();
    for _ in 0..10_000 {
        if store.playback.is_holding() || !store.playback.is_playing() {
            texts.push(visible_text(store));
        }
        if !store.playback.is_playing() {
            texts.dedup();
            return texts;
        }
        store.reduce(Time::Elapsed(5.0 * FRAME_MS));
    }
    panic!("Play does not pause: {texts:#?}");
}

#[track_caller]
fn assert_tells(texts: &[String], sequence: &[&str]) {
    let mut rest = texts.iter();
    for words in sequence {
        assert!(rest.any(|it| it.contains(words)), "{words}: {texts:#?}");
    }
}

#[test]
fn play_waits_at_snapshot_and_at_the_return_to_replicate() {
    let mut store = after("crash 1\nrepeat 3 put 3 x={n}\nrun 222ms\nsnapshot 3\nrun 100ms");
    let texts = watch(&mut store, Input::Node(1, NodeInput::Restart));
    assert_tells(&texts, &["moves to Snapshot", "installs", "Replicate"]);
}

#[test]
fn play_tells_why_the_leader_checks_a_log_that_has_lost_an_entry() {
    let mut store = after("put 3 x=1\nrun 48ms\ncrash 2\nrun 164ms\nstep");
    let texts = watch(&mut store, Input::Node(2, NodeInput::Restart));
    assert_tells(&texts, &["n2’s MsgHeartbeatResp", "n2 rejects", "n2 lost x=1 from unstable"]);
}

#[test]
fn play_tells_the_rejection_that_a_dropped_append_causes() {
    let mut store = after("put 3 x=1\nput 3 x=2\nrun 11ms\ndrop from=3 to=1 type=MsgApp first");
    let messages = store.lab().messages();
    let last = messages.iter().rfind(|it| (it.kind, it.to) == (MessageType::MsgApp, 2)).unwrap();
    store.reduce(Input::Message(last.id, MessageInput::Deliver));
    store.reduce(Time::TogglePlay);
    let mut texts = Vec::new();
    for _ in 0..900 {
        if store.playback.is_holding() {
            texts.push(visible_text(&store));
        }
        store.reduce(Time::Elapsed(5.0 * FRAME_MS));
    }
    texts.dedup();
    assert_tells(&texts, &["n1 rejects"]);
}

#[test]
fn play_pauses_at_a_violation_which_stays_the_result_until_the_user_acts() {
    let mut store = after("rule up-to-date-vote off\ncrash 1\nput 3 x=1\nrun 225ms\nrestart 1");
    watch(&mut store, Input::Node(1, NodeInput::Campaign));
    assert!(shown(&store).is_violation);
    assert_eq!(store.lab().violations().len(), 1);
    store.repeat(300, Input::Next);
    let result = visible_text(&store);
    assert!(result.starts_with("An invariant was violated: Leader Completeness."), "{result}");
    assert!(result.contains("x=1 was committed, but is replaced."), "{result}");
}

#[test]
fn the_loss_of_an_acknowledged_write_is_the_headline_of_its_step() {
    let mut store =
        after("put 3 x=1\nrun 500ms\ncrash 1\ncrash 2\ncrash 3\nlose-disk 1\nlose-disk 2");
    store.reduce(Input::Node(3, NodeInput::LoseDisk));
    let text = visible_text(&store);
    assert!(text.contains("its last copy was on the disk that n3 lost"), "{text}");
}

#[test]
fn the_writes_that_prepare_a_rejection_are_not_the_users_experiment() {
    let mut store = after("");
    watch(&mut store, Command::CauseRejection);
    store.repeat(200, Input::Next);
    let text = visible_text(&store);
    assert!(text.contains("caught up") && !text.contains("commit"), "{text}");
}
