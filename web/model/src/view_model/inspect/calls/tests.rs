//! Tests the Calls tab on real runs.

use super::*;
use crate::action::{Client, Hover, Select, Time, View};
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::store::fixture::{at_backoff, each_step};
use diagram::request::inspected::{Inspected, Target};
use expect_test::expect;
use raft_core::calls::Value;
use std::rc::Rc;

fn tab(store: &Store, size: TreeSize) -> CallsVm {
    calls(store.scene(), &store.playback, size)
}

fn tree(store: &Store, size: TreeSize) -> String {
    let line = |row: &CallRowVm| {
        let mut line = format!(
            "{}{}{}{}",
            if row.is_selected { '>' } else { '|' },
            " ".repeat(row.depth),
            row.name,
            row.arguments
        );
        line.extend(row.channel.map(|it| format!(" [{it}]")));
        line.extend(row.result.iter().map(|it| format!(" → {it}")));
        line.extend(row.change.iter().map(|it| format!(" «{it}»")));
        line + "\n"
    };
    let rows: String = tab(store, size).rows.iter().map(line).collect();
    rows.replace('\u{a0}', " ").replace('\u{2060}', "")
}

fn inspected(store: &Store) -> Inspected {
    crate::view_model::log_diagram::inspected::of_open_tab(
        store.scene(),
        store.screen(),
        &store.playback,
        &store.selection,
    )
}

#[test]
fn a_backoff_is_summed_up_by_maybe_decr_to_under_node_run() {
    let store = at_backoff();
    expect![[r#"
        |node.run [recvc]
        | Step(MsgAppResp from n3)
        |  stepLeader
        |   findConflictByTerm(4, 2) → {index 2, term 1}
        >   MaybeDecrTo(5, 2) «Next 6 → 3»
        |   sendAppend(n3)
        |    send(MsgApp to n3 [3–7])
    "#]]
    .assert_eq(&tree(&store, TreeSize::Summary));
    expect![[r#"
        |Process(MsgAppResp from n3 to n1 Reject Index 5 RejectHint 4 LogTerm 2)
        | node.Step
        |  stepWithWaitOption
        |node.run [recvc]
        | Step(MsgAppResp from n3 to n1 Reject Index 5 RejectHint 4 LogTerm 2)
        |  stepLeader
        |   handle_append_rejection
        |    findConflictByTerm(index 4, term 2) → {index 2, term 1}
        >    MaybeDecrTo(rejected 5, match_hint 2) → true
        |    sendAppend(n3)
        |     maybeSendAppend(n3, send_if_empty true) → true
        |      send(MsgApp to n3 Index 2 LogTerm 1 Commit 7 [3–7])
        |      SentEntries(entries 5, bytes 9)
    "#]]
    .assert_eq(&tree(&store, TreeSize::Full));
}

#[test]
fn each_goroutine_is_a_root_and_has_its_own_callees_below_it() {
    let host_rows = |scenario, step| {
        let store = Store::with_options(&[("scenario", scenario), ("step", step)]);
        let rows = tab(&store, TreeSize::Full).rows;
        let rows = rows.iter().filter(|row| is_host_function(&row.name) || row.depth == 0);
        String::from_iter(rows.map(|row| {
            let channel = row.channel.unwrap_or_default();
            let line = format!("|{}{} {channel}", " ".repeat(row.depth), row.name);
            line.trim_end().to_owned() + "\n"
        }))
    };
    expect![[r#"
        |ServeHTTP
        | kvstore.Propose
        |node.Propose proposeC
        | stepWait
        |  stepWithWaitOption
        |node.run propc
    "#]]
    .assert_eq(&host_rows("life-of-an-entry", "62"));
    expect![[r#"
        |serveChannels
        | entriesToApply
        | publishEntries
        | maybeTriggerSnapshot
        |readCommits commitC
    "#]]
    .assert_eq(&host_rows("life-of-an-entry", "80"));
    expect![[r#"
        |startRaft
        | replayWAL
        |  loadSnapshot
        |  wal.ReadAll
        |  raftStorage.ApplySnapshot
        |  raftStorage.SetHardState
        | RestartNode
    "#]]
    .assert_eq(&host_rows("restart", "157"));
}

#[test]
fn messages_of_one_type_share_a_row() {
    let mut store = Store::with_options(&[("nodes", "7")]);
    store.reduce(Client::ProposeDraft);
    expect![[r#"
        |node.run [propc]
        | Propose
        |  Step(MsgProp from n3)
        |   stepLeader
        >    appendEntry(1 entry) → true
        |     send(MsgAppResp to n3)
        |    bcastAppend
        |     send(6 × MsgApp)
    "#]]
    .assert_eq(&tree(&store, TreeSize::Summary));
}

#[test]
fn every_summary_has_at_most_eight_rows_and_selects_the_library_if_it_ran() {
    for scenario in ["election", "follower-into-snapshot", "membership", "async-writes", "restart"]
    {
        each_step(&mut Store::with_scenario(scenario), |store| {
            let (rows, position) = (tab(store, TreeSize::Summary).rows, store.position());
            assert!(rows.len() <= 8, "{scenario} at {position}");
            let is_host_only = store.run.step_calls().is_host_only();
            assert!(
                is_host_only
                    || !rows.iter().any(|row| row.is_selected && is_host_function(&row.name)),
                "{scenario} at {position}"
            );
        });
    }
}

#[test]
fn a_stage_step_draws_the_node_and_its_button_opens_the_call_that_created_the_work() {
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.reduce(Client::ProposeDraft);
    let proposed = store.position();
    for (stage, origin) in
        [(cluster::view::HostStage::WalSync, "append"), (cluster::view::HostStage::Send, "send")]
    {
        let node = store.screen().inspected_node().expect("the leader acted");
        store.reduce(Time::RunToStage { node, stage });
        let vm = tab(&store, TreeSize::Summary);
        assert!(vm.rows.is_empty() && vm.inside.is_some());
        store.reduce(vm.button.expect("a summary has a button").action);
        assert_eq!((store.position(), store.selected_name()), (proposed, origin));
        store.reduce(Code::Close);
    }
}

#[test]
fn entries_are_shown_as_an_index_an_unbreakable_range_or_a_count() {
    use raft_core::calls::ToValue;
    use raft_core::{Entry, Message, MessageType};
    let text = |indexes: &[u64]| {
        let entry = |&index: &u64| Entry { index, ..Entry::default() };
        let message = Message {
            msg_type: MessageType::MsgProp,
            from: 2,
            entries: indexes.iter().map(entry).collect(),
            ..Message::default()
        };
        value_text(&message.to_value())
    };
    assert_eq!(text(&[0]), "MsgProp from n2, 1 entry");
    assert_eq!(text(&[2]), "MsgProp from n2 [2]");
    assert_eq!(value_text(&Value::Entries(2..=22)), "[2–\u{2060}22]");
}

#[test]
fn the_diagram_outlines_a_call_only_while_its_row_is_pointed_at() {
    let mut store = at_backoff();
    store.view.prefs.tabs.choose(crate::store::base::prefs::Tab::Calls);
    assert_eq!(inspected(&store), Inspected::default());
    store.reduce(Select::Hover(Some(Hover::Call(None))));
    // A `Progress` is drawn in the lane of its follower.
    assert!(inspected(&store).has(3, Target::Next) && !inspected(&store).has(1, Target::Next));
    let row = store.run.step_calls().calls.named(function::findConflictByTerm).next();
    store.reduce(Select::Hover(Some(Hover::Call(row))));
    assert_eq!(Vec::from_iter(inspected(&store).entries(1)), [(4, 4), (2, 2)]);
    store.reduce(View::OpenTab(Tab::Safety));
    assert_eq!(inspected(&store), Inspected::default());
}

#[test]
fn fast_playback_records_nothing_until_it_pauses() {
    let mut store = at_backoff();
    let before = store.run.step_calls();
    store.repeat(4, Time::Faster);
    store.reduce(Time::TogglePlay);
    store.repeat(5, Time::Elapsed(100.0));
    assert!(store.position() > before.position);
    assert!(
        store.playback.shown_calls(&store.run).is_some_and(|shown| Rc::ptr_eq(&shown, &before))
    );
    assert_eq!(inspected(&store), Inspected::default());
    store.reduce(Time::TogglePlay);
    assert_eq!(
        store.playback.shown_calls(&store.run).map(|it| it.position),
        Some(store.position())
    );
}

#[test]
fn an_etcd_script_has_calls_without_node_run_and_a_trace_has_none() {
    let mut store = Store::fresh();
    store.open_script_text("add-nodes 1 voters=(1) index=2\n----\nok\n\ncampaign 1\n----\nok\n");
    store.repeat(2, Time::Step);
    let mut names = Vec::new();
    each_step(&mut store, |store| {
        names.extend(tab(store, TreeSize::Full).rows.into_iter().map(|row| row.name))
    });
    let has = |name| names.iter().any(|it| it == name);
    assert!(has("newRaft") && has("becomeCandidate") && !has("node.run"), "{names:?}");

    store.open_script_text(include_str!(
        "../../../../../../tests/released/5858931/traces/elected.jsonl"
    ));
    store.reduce(Time::Step);
    let vm = tab(&store, TreeSize::Summary);
    assert!(vm.is_empty());
    assert_eq!(vm.note, Some(store.text(keys::CALLS_TRACE)));
}

#[test]
fn only_a_root_has_the_simulators_badge() {
    let store = Store::with_options(&[("scenario", "life-of-an-entry"), ("step", "62")]);
    let rows = calls(store.scene(), &store.playback, TreeSize::Full).rows;
    let marked = Vec::from_iter(rows.iter().filter(|row| row.is_host).map(|row| &*row.name));
    assert_eq!(marked, ["ServeHTTP", "node.Propose", "node.run"]);
}
