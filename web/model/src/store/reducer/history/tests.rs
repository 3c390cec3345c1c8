//! Tests that every command can be undone and redone, in any order.
use crate::action::{Action, Client, Command, Run, Select, Shortcut, Time};
use crate::i18n::keys;
use crate::store::Store;
use crate::view_model::toolbar::undo::undo;
use cluster::input::{Input, NetworkInput, NodeInput};
use raft_core::StateType;
use timeline::lab::Lab;

/// Applies five commands with steps in between. Returns the simulator state before and after each
/// command.
fn apply_commands(store: &mut Store) -> Vec<(Lab, Lab)> {
    let actions: [Action; 5] = [
        Client::ProposeDraft.into(),
        Input::Node(1, NodeInput::Crash).into(),
        Client::ProposeDraft.into(),
        Input::Node(1, NodeInput::Restart).into(),
        Input::Network(NetworkInput::Isolate { node: 2 }).into(),
    ];
    let lab = |store: &Store| store.lab().clone();
    let mut labs = Vec::new();
    for action in actions {
        store.repeat(7, Time::Step);
        let before = lab(store);
        store.reduce(action);
        labs.push((before, lab(store)));
    }
    labs
}

#[test]
fn every_command_can_be_undone_and_redone() {
    let mut store = Store::fresh();
    let labs = apply_commands(&mut store);
    store.repeat(9, Time::Step);
    for round in 0..2 {
        for (at, (before, _)) in labs.iter().enumerate().rev() {
            store.reduce(Run::Undo);
            assert!(store.lab() == before, "round {round}: command {at} is undone");
            assert_eq!(store.position(), store.run.timeline.len());
        }
        for (at, (_, after)) in labs.iter().enumerate() {
            store.reduce(Run::Redo);
            assert!(store.lab() == after, "round {round}: command {at} is redone");
        }
    }
}

#[test]
fn the_undo_button_names_its_action_and_undone_steps_remain_as_a_branch() {
    let title = |store: &Store| undo(store).and_then(|button| button.title);
    let mut store = Store::fresh();
    assert_eq!(title(&store), None);
    store.reduce(Time::Step);
    store.reduce(Run::SetNodes(5));
    store.reduce(Input::Node(2, NodeInput::Crash));
    store.reduce(Command::CauseRejection);
    for expected in ["Undo rejection", "Undo crash (n2)", "Undo new run"] {
        assert_eq!(title(&store).as_deref(), Some(expected));
        store.reduce(Run::Undo);
        assert!(!store.playback.is_playing());
    }
    assert_eq!((title(&store), store.lab().nodes().len()), (None, 3));
    store.reduce(Run::Redo);
    assert!(store.lab().nodes().iter().all(|node| node.up));
    assert!(!store.run.timeline.branches().is_empty());
}

#[test]
fn undone_commands_are_not_replayed() {
    let mut store = Store::fresh();
    store.reduce(Input::Node(1, NodeInput::Crash));
    store.repeat(5, Time::Step);
    store.reduce(Run::Undo);
    store.repeat(40, Time::Step);
    assert!(store.run.node(1).is_some_and(|node| node.up));
    store.reduce(Run::Redo);
    assert!(store.run.node(1).is_some_and(|node| !node.up));
}

#[test]
fn undoing_a_command_that_started_a_branch_restores_the_old_branch() {
    let mut store = Store::fresh();
    let here = store.position();
    store.reduce(Client::ProposeDraft);
    store.repeat(30, Time::Step);
    let len = store.run.timeline.len();
    store.reduce(Time::Seek(here));
    store.reduce(Input::Node(1, NodeInput::Crash));
    store.reduce(Run::Undo);
    assert_eq!((store.position(), store.run.timeline.len()), (here, len));
}

#[test]
fn a_fork_keeps_recorded_inputs_from_being_replayed() {
    let mut store = Store::fresh();
    let here = store.position();
    store.reduce(Input::Node(1, NodeInput::Crash));
    assert_eq!(store.run.next_recorded_input(), None);
    store.reduce(Time::Back);
    assert_eq!(store.position(), here);
    let next_input = |store: &Store| Some(store.run.next_recorded_input()?.text(store.locale()));
    assert_eq!(next_input(&store).as_deref(), Some("crash (n1)"));
    store.reduce(Run::Fork);
    assert_eq!(store.run.next_recorded_input(), None);
    store.repeat(20, Time::Step);
    assert!(store.run.node(1).is_some_and(|node| node.up));
    store.reduce(Run::Undo);
    assert_eq!(next_input(&store).as_deref(), Some("crash (n1)"), "the fork can be undone too");
}

#[test]
fn running_to_a_stage_in_the_past_does_not_repeat_the_crash() {
    let mut store = Store::fresh();
    let leader = store.run.leader().expect("the default scenario has a leader");
    store.reduce(Client::ProposeDraft);
    store.repeat(2, Time::Step);
    store.reduce(Input::Node(leader, NodeInput::Crash));
    store.reduce(Time::Back);
    store.reduce(Time::RunToStage { node: leader, stage: cluster::view::HostStage::WalSync });
    let node = store.run.node(leader).expect("the node exists");
    assert!(node.up && node.host.wal_synced == node.log.last);
    assert!(!store.notice_keys().contains(&keys::NOTICE_STAGE_FAR));
}

#[test]
fn a_run_that_was_replaced_twice_can_be_restored() {
    let mut store = Store::fresh();
    store.reduce(Client::ProposeDraft);
    let before = store.lab().clone();
    store.reduce(Run::LoadScenario("partition".to_owned()));
    store.reduce(Time::Step);
    store.reduce(Run::LoadScenario("check-quorum".to_owned()));
    let effects = store.take_effects();
    store.reduce(Run::Undo);
    assert_eq!(store.lab().nodes().len(), 5);
    let source = |id: &str| crate::store::run::setup::Source::BuiltIn(id.to_owned());
    assert_eq!(store.run.setup.source, source("partition"));
    store.reduce(Run::Undo);
    assert!(store.lab() == &before, "{effects:?}");
    store.reduce(Run::Undo);
    assert!(store.lab() != &before, "the next undo reverts the proposal");
    store.repeat(3, Run::Redo);
    assert_eq!(store.run.setup.source, source("check-quorum"));
}

#[test]
fn the_isolate_key_reconnects_an_isolated_node_as_one_command() {
    let mut store = Store::fresh();
    for node in [1, 2] {
        store.reduce(Select::Node(Some(node)));
        store.reduce(Command::OnSelected(Shortcut::Isolate));
    }
    store.reduce(Command::OnSelected(Shortcut::Isolate));
    assert!(!store.run.is_isolated(2) && store.run.is_isolated(1));
    store.reduce(Run::Undo);
    assert!(store.run.is_isolated(2));
}

#[test]
fn an_input_without_effect_is_rejected_with_a_reason() {
    let mut store = Store::fresh();
    let leader = store.run.leader().expect("the default scenario has a leader");
    let len = store.run.timeline.len();
    for (input, key) in [
        (Input::Network(NetworkInput::Heal), keys::NOTICE_NOTHING_CUT),
        (Input::Node(leader, NodeInput::Campaign), keys::NOTICE_LEADS_ALREADY),
    ] {
        store.reduce(input);
        let last = store.view.notices.list().last().map(|notice| notice.key);
        assert_eq!((store.run.timeline.len(), last), (len, Some(key)));
    }
}

#[test]
fn playback_is_fast_without_a_leader_until_a_node_campaigns() {
    let mut store = Store::fresh();
    let leader = store.run.leader().expect("the default scenario has a leader");
    store.reduce(Input::Node(leader, NodeInput::Crash));
    store.reduce(Time::TogglePlay);
    let candidate = |store: &Store| {
        let nodes = store.lab().nodes();
        nodes.iter().any(|node| node.role == StateType::Candidate)
    };
    let mut waited_ms = 0.0;
    while !candidate(&store) {
        store.reduce(Time::Elapsed(16.0));
        waited_ms += 16.0;
    }
    assert!((1_000.0..6_000.0).contains(&waited_ms), "{waited_ms} ms");
    let before = store.playback.display_ms;
    store.reduce(Time::Elapsed(16.0));
    let passed = store.playback.display_ms - before;
    assert!(passed <= 1.0, "the election plays at the selected speed, or is held for reading");
}

#[test]
fn running_to_an_unreachable_stage_records_no_steps() {
    let mut store = Store::fresh();
    let len = store.run.timeline.len();
    let stage = cluster::view::HostStage::SnapInstall;
    store.reduce(Time::RunToStage { node: 1, stage });
    assert_eq!(store.run.timeline.len(), len);
}

#[test]
fn the_suggested_value_follows_undo_and_redo() {
    let mut store = Store::fresh();
    store.repeat(2, Client::ProposeDraft);
    let suggestions = [Run::Undo, Run::Undo, Run::Redo, Run::Redo, Run::Undo].map(|action| {
        store.reduce(action);
        store.run.suggested_proposal()
    });
    assert_eq!(suggestions, ["x=2", "x=1", "x=2", "x=3", "x=2"]);
}

#[test]
fn a_new_run_in_a_presentation_has_no_notice_but_can_be_undone() {
    let mut store = Store::with_options(&[("nodes", "3"), ("present", "")]);
    store.reduce(Client::ProposeDraft);
    store.reduce(Run::SetNodes(5));
    assert_eq!(store.notice_keys(), []);
    store.reduce(Run::Undo);
    assert_eq!(store.lab().nodes().len(), 3);
}
