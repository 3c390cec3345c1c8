use super::*;
use crate::action::{Client, Panel, Select, Time, View};
use crate::store::Store;
use crate::store::base::prefs::{Depth, Tab};

/// Steps until the tab shows a message that satisfies `predicate`.
fn step_until(store: &mut Store, predicate: impl Fn(&InspectorVm) -> bool) -> InspectorVm {
    for _ in 0..2_000 {
        if let Some(shown) =
            messages(store.scene(), &store.playback, &store.selection).shown.filter(&predicate)
        {
            return shown;
        }
        store.run.timeline.step();
    }
    panic!("no such message is ever shown");
}

/// Returns a store whose last step sent a proposal to the followers.
fn store_after_broadcast() -> Store {
    let mut store = Store::fresh();
    store.reduce(Client::ProposeDraft);
    step_until(&mut store, |shown| shown.label.starts_with("MsgApp "));
    store
}

/// Formats the fields after the type and the route as `name/other name=value`.
fn rows(shown: &InspectorVm) -> String {
    let row = |field: &FieldVm| format!("{}/{}={}", field.name, field.other_name, field.value);
    shown.fields[2..].iter().map(row).collect::<Vec<_>>().join(" ")
}

fn run_action(store: &mut Store, name: &str) {
    let actions = messages(store.scene(), &store.playback, &store.selection)
        .shown
        .expect("a message is shown")
        .actions;
    let action = actions.into_iter().find(|action| action.name == name);
    store.reduce(action.expect("the action is offered").action);
}

#[test]
fn the_message_of_the_step_has_the_names_of_both_views() {
    let mut store = store_after_broadcast();
    let shown = |store: &Store| {
        rows(
            &messages(store.scene(), &store.playback, &store.selection)
                .shown
                .expect("the step sent a message"),
        )
    };
    assert_eq!(
        shown(&store),
        "Term/=1 Index/prevLogIndex=1 LogTerm/prevLogTerm=1 Entries/=[2] Commit/leaderCommit=1"
    );
    store.reduce(View::Depth(Depth::Paper));
    assert_eq!(
        shown(&store),
        "term/=1 prevLogIndex/Index=1 prevLogTerm/LogTerm=1 entries/=[2] leaderCommit/Commit=1"
    );
}

#[test]
fn a_rejection_has_its_hint_and_is_a_failure_in_the_paper_view() {
    let mut store = Store::with_scenario("figure-7");
    let shown = step_until(&mut store, |shown| rows(shown).contains("Reject/!success=true"));
    assert!(rows(&shown).contains("RejectHint/="), "{shown:?}");
    store.reduce(View::Depth(Depth::Paper));
    let paper = rows(
        &messages(store.scene(), &store.playback, &store.selection)
            .shown
            .expect("the step is the same"),
    );
    assert!(paper.contains("success/!Reject=false Index/etcd only="), "{paper}");
}

#[test]
fn selecting_a_message_opens_it_and_it_stays_until_the_step_after_its_delivery() {
    let mut store = store_after_broadcast();
    store.reduce(View::Open(Panel::Menu));
    let last = messages(store.scene(), &store.playback, &store.selection)
        .list
        .pop()
        .expect("messages are in flight");
    store.reduce(Select::Message(Some(last.id)));
    assert_eq!((store.screen().tab(), store.view.panel), (Tab::Network, None));
    let status = |store: &Store| {
        selected(store.scene(), &store.playback, &store.selection)
            .map(|shown| (shown.label, shown.status))
    };
    let (label, _) = last.label.split_once(" · ").expect("the list names the entries");
    run_action(&mut store, "hold");
    assert_eq!(status(&store), Some((label.to_owned(), "held".to_owned())));
    run_action(&mut store, "deliver");
    assert_eq!(status(&store), Some((label.to_owned(), "delivered in this step".to_owned())));
    assert_eq!(
        selected(store.scene(), &store.playback, &store.selection).map(|shown| shown.actions),
        Some(Vec::new())
    );
    store.reduce(Time::Step);
    assert_eq!(status(&store), None);
}

#[test]
fn selecting_a_past_message_returns_to_the_step_that_sent_it() {
    let mut store = store_after_broadcast();
    let (sent, id) =
        (store.position(), messages(store.scene(), &store.playback, &store.selection).list[0].id);
    for _ in 0..100 {
        store.run.timeline.step();
    }
    store.reduce(Select::SentMessage { id, sent });
    assert_eq!(store.position(), sent);
    assert_eq!(
        selected(store.scene(), &store.playback, &store.selection)
            .map(|shown| shown.status)
            .as_deref(),
        Some("in flight")
    );
}

#[test]
fn the_list_tells_equal_messages_apart() {
    let mut store = Store::fresh();
    store.repeat(3, Client::ProposeDraft);
    step_until(&mut store, |shown| shown.label.starts_with("MsgApp "));
    run_action(&mut store, "duplicate");
    let list = messages(store.scene(), &store.playback, &store.selection).list;
    let labels = std::collections::BTreeSet::from_iter(list.iter().map(|it| it.label.as_str()));
    assert_eq!(labels.len(), list.len());
    assert!(labels.iter().any(|label| label.ends_with("entry 2 (2)")), "{labels:#?}");
}

#[test]
fn a_click_on_a_marker_pauses_and_offers_the_faults_beside_it() {
    let names = |store: &Store| {
        let size = diagram::PaneSize::new(903.0, 596.0);
        let logs = crate::view_model::log_diagram::log_diagram(store, size);
        let actions = marker_actions(store, &logs).map(|it| it.actions).unwrap_or_default();
        Vec::from_iter(actions.iter().map(|action| action.name))
    };
    let mut store = store_after_broadcast();
    store.reduce(Time::TogglePlay);
    assert!(names(&store).is_empty());
    let message = store.lab().messages().pop().expect("an append is in flight");
    store.reduce(Select::Message(Some(message.id.0)));
    assert!(!store.playback.is_playing());
    assert_eq!(names(&store), ["drop", "delay", "duplicate"]);
}

#[test]
fn clicks_reach_every_message_of_a_pile_and_the_buttons_leave_its_sender_in_view() {
    for (nodes, width, height) in [("3", 903.0, 596.0), ("5", 686.0, 430.0), ("3", 358.0, 330.0)] {
        let mut store = Store::with_options(&[("nodes", nodes), ("depth", "etcd")]);
        store.reduce(Client::ProposeDraft);
        step_until(&mut store, |shown| shown.label.starts_with("MsgApp "));
        let mut unreached = store.lab().messages();
        let clicks = unreached.len();
        unreached.retain(|it| !it.kind.is_heartbeat());
        let sender = unreached[0].from;
        store.reduce(Select::Message(Some(unreached[0].id.0)));
        run_action(&mut store, "drop");
        for _ in 0..clicks {
            // The gutter has all messages only while the network is out of view.
            store.reduce(View::OpenTab(Tab::History));
            let size = diagram::PaneSize::new(width, height);
            let logs = crate::view_model::log_diagram::log_diagram(&store, size);
            if let Some(buttons) = marker_actions(&store, &logs) {
                let lane = logs.lanes.iter().find(|it| it.head.node == sender).unwrap();
                let disc = logs
                    .scale
                    .to_hundredths_of_pixel(logs.ruler.height + lane.top + lane.head.disc.y);
                let covered = buttons.top - 10..buttons.top + beside_marker::HEIGHT + 10;
                assert!(!covered.contains(&(disc / 100)), "{width}");
            }
            let marker = logs.messages.messages.iter().find(|it| it.look.is_selected).unwrap();
            store.reduce(Select::Message(marker.selects));
            unreached.retain(|it| Some(it.id.0) != marker.selects);
        }
        assert_eq!(unreached, [], "{width}");
    }
}
