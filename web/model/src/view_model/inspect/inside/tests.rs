mod follow;
mod marks;
mod oracle;

use super::*;
use crate::action::Time;
use crate::store::Store;
use crate::store::run::setup::Source;
use expect_test::expect;

fn drawn(store: &Store, node: NodeId) -> InsideVm {
    inside(store.scene(), &store.playback, node, Click::OpensFunction).unwrap()
}

fn at_end(script: &str) -> Store {
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.open_script_text(script);
    assert!(matches!(store.run.setup.source, Source::Custom(_)), "invalid: {script}");
    store.reduce(Time::End);
    store
}

fn content(vm: &BoxVm) -> String {
    let cells = String::from_iter(vm.line.cells.iter().map(|cell| format!("[{}]", cell.index)));
    cells + &vm.line.text
}

/// Lists the bold and the nil arrows, and the boxes that have changed or wait for the disk.
fn highlights(vm: &InsideVm) -> String {
    let arrows =
        vm.arrows.iter().filter(|it| it.is_bold || it.is_nil).map(|it| {
            if it.label.is_empty() { format!("{:?}", it.arrow) } else { it.label.clone() }
        });
    let boxes = vm.boxes.iter().filter(|it| it.has_changed || it.status == Status::Stalled);
    let boxes = boxes.map(|it| format!("  {}: {} ({:?})\n", it.title, content(it), it.status));
    format!("{}\n{}", Vec::from_iter(arrows).join(", "), String::from_iter(boxes))
}

#[test]
fn an_entry_goes_round_twice() {
    let mut store = Store::with_options(&[("scenario", "life-of-an-entry"), ("depth", "etcd")]);
    let steps = (62..=68).chain(76..=81).map(|position| {
        store.reduce(Time::Seek(position));
        format!("{position} {}", highlights(&drawn(&store, 1)))
    });
    expect![[r#"
        62 advancec is nil, propc
          unstable: [2]x=1 (Plain)
          msgs: MsgApp→n2, n3 (Plain)
          msgsAfterAppend: MsgAppResp→n1 (Plain)
        63 readyc, Flow(Unstable, Entries), Flow(Msgs, Messages)
          Entries: [2]x=1 (Plain)
          Messages: MsgApp→n2, n3 (Plain)
          stepsOnAdvance: MsgAppResp +1 (Plain)
        64 readyc is nil, Flow(Entries, Wal)
          WAL: written to #2 (Plain)
        65 readyc is nil
          WAL: fsynced to #2 (Done)
        66 readyc is nil, Flow(Entries, Storage)
          Storage: [1][2] (Done)
        67 readyc is nil, Flow(Messages, Transport)
          transport: MsgApp→n2, n3 (Done)
        68 readyc is nil, advancec
          trk: Match n1=2 (Plain)
          unstable: – (Plain)
          Advance: – (Plain)
          stepsOnAdvance: – (Plain)
        76 recvc, advancec is nil
          trk: Match n2=2 (Plain)
          committed 2: applied 1 (Plain)
          msgs: MsgApp→n2, n3 (Plain)
          to apply: [2]x=1 (Plain)
        77 readyc, Flow(Vote, HardState), Flow(Indexes, HardState), Flow(Msgs, Messages), Flow(ToApply, CommittedEntries)
          HardState: Commit 2 (Plain)
          Messages: MsgApp→n2, n3 (Plain)
          CommittedEntries: [2]x=1 (Plain)
          stepsOnAdvance: appliedTo(2) (Plain)
        78 readyc is nil, Flow(HardState, Wal)
          WAL: Commit 2 written (Done)
        79 readyc is nil, Flow(Messages, Transport)
          transport: MsgApp→n2, n3 (Done)
        80 readyc is nil, Flow(CommittedEntries, StateMachine)
          kvstore: x=1 (Done)
        81 readyc is nil, advancec
          committed 2: applied 2 (Plain)
          Advance: – (Plain)
          stepsOnAdvance: – (Plain)
    "#]]
    .assert_eq(&String::from_iter(steps));
}

#[test]
fn faults_and_settings_change_the_drawing() {
    let cases = [
        ("", "stall-disk 1 on\npropose 1 x=1\nstage 1\npropose 1 x=2"),
        ("", "crash 1\nrestart 1"),
        ("", "propose-conf-change 1 r3\nstabilize 1\nstabilize 2\ndeliver to=1\nstage 1 4"),
        ("async-writes=true", "propose 1 x=1\nstage 1 2"),
        ("async-writes=true", "propose 1 x=1\nstage 1 6"),
    ];
    let drawings = cases.map(|(settings, commands)| {
        let script =
            format!("cluster nodes=3 clock=off {settings}\ncampaign 1\nstabilize\n{commands}");
        let vm = drawn(&at_end(&script), 1);
        format!("{}{}\n", highlights(&vm), vm.note.unwrap_or_default())
    });
    expect![[r#"
        readyc is nil, propc
          unstable: [2][3] (Plain)
          msgs: MsgApp→n2, n3 (Plain)
          msgsAfterAppend: MsgAppResp→n1 (Plain)
          WAL: fsynced to #1 (Stalled)
        n1’s disk is stalled, so the red stage waits. raft still accepts messages, and new work piles up.
        readyc is nil, advancec is nil, propc is nil, replayWAL
          raft: Term 1, Vote n1 (Plain)
          committed 0: applied 0 (Plain)
          Storage: [1] (Plain)
        n1 knows no leader, so propc is nil, and a proposal would block.
        readyc is nil, confc, Flow(CommittedEntries, StateMachine)
          trk: Match n1=2, n2=2 (Plain)
          kvstore: applied to #2 (Done)

        readyc is nil, Flow(Messages, Transport), Job(AppendThread)
          transport: MsgApp→n2, n3 (Done)
          Append thread: #2 + AppResp (Plain)

        recvc, readyc is nil, Step, Response(AppendThread)
          trk: Match n1=2 (Plain)
          unstable: – (Plain)

    "#]]
    .assert_eq(&drawings.concat());
}

/// Lists some boxes and the bold arrows at each of these calls of the last step.
fn at_calls(script: &str, names: &[&str], watched: &[Part]) -> String {
    let mut store = at_end(script);
    let lines = names.iter().map(|name| {
        let index = store.run.step_calls().calls.spelled(name).next().expect(name);
        let subject = causes::calls::SourceTarget::Call(index);
        store.reduce(Code::Open { position: store.position(), subject });
        let node = store.run.step_calls().calls[index].node;
        let vm = beside_source(store.scene(), &store.playback, node, Click::Nothing).unwrap();
        let bold = vm.arrows.iter().filter(|it| it.is_bold).map(|it| format!("{:?}", it.arrow));
        let boxes = vm.boxes.iter().filter(|it| watched.contains(&it.part));
        let boxes = boxes.map(|it| content(it) + if it.has_changed { "*" } else { "" });
        format!("{name}: {}\n", Vec::from_iter(boxes.chain(bold)).join(" | "))
    });
    lines.collect()
}

#[test]
fn a_restart_fills_the_boxes_call_by_call() {
    let script = "cluster clock=off\ncampaign 1\nstabilize\npropose 1 x=1\nstabilize\nsnapshot 3\n\
        propose 1 y=2\nstabilize\ncrash 3\nrestart 3";
    let names = [
        "loadSnapshot",
        "wal.ReadAll",
        "raftStorage.ApplySnapshot",
        "replayWAL",
        "newLog",
        "loadState",
    ];
    let watched = [Part::Vote, Part::Indexes, Part::Storage, Part::StateMachine];
    expect![[r#"
        loadSnapshot: – | – | – | – | Flow(SnapshotFile, Storage)
        wal.ReadAll: – | – | – | – | ReplayWal
        raftStorage.ApplySnapshot: – | – | snapshot 2* | – | Flow(SnapshotFile, Storage)
        replayWAL: – | – | snapshot 2 + 3* | – | Flow(SnapshotFile, Storage) | ReplayWal
        newLog: Term 0, Vote – | applied 2* | snapshot 2 + 3 | x=1
        loadState: Term 1, Vote n1* | applied 2 | snapshot 2 + 3 | x=1
    "#]]
    .assert_eq(&at_calls(script, &names, &watched));
}

#[test]
fn what_a_ready_takes_is_in_a_box_at_every_call() {
    let start = "cluster clock=off\ncampaign 1\nstabilize";
    let names = ["readyWithoutAccept", "acceptReady"];
    let write = format!("{start}\npropose 1 x=1\nstage 1");
    let read = format!(
        "{start}\nget 2 x\nstabilize 2\ndeliver to=1\nstabilize 1\ndeliver to=3\nstabilize 3\n\
        deliver to=1\nstabilize 1\ndeliver to=2 type=MsgReadIndexResp"
    );
    let reads = [Part::ConfirmedReads, Part::ReadStates];
    let drawings = [
        at_calls(&write, &names, &[Part::MsgsAfterAppend, Part::StepsOnAdvance]),
        at_calls(&read, &["step_read_index_resp"], &reads),
        at_calls(&format!("{read}\nstage 2"), &names, &reads),
    ];
    expect![[r#"
        readyWithoutAccept: MsgAppResp→n1 | – | Readyc | Flow(Unstable, Entries) | Flow(Msgs, Messages)
        acceptReady: – | MsgAppResp +1* | Readyc
        step_read_index_resp: Index 1* | Recvc
        readyWithoutAccept: Index 1 | Index 1* | Readyc | Flow(ConfirmedReads, ReadStates) | Flow(ReadStates, StateMachine)
        acceptReady: – | Index 1 | Readyc
    "#]].assert_eq(&drawings.concat());
}

#[test]
fn a_click_on_a_stage_opens_its_function() {
    let mut store =
        Store::with_options(&[("scenario", "life-of-an-entry"), ("depth", "etcd"), ("step", "66")]);
    for (part, position) in [(Part::Wal, 64), (Part::Transport, 67)] {
        let clicked = drawn(&store, 1).boxes.into_iter().find(|it| it.part == part);
        store.reduce(clicked.unwrap().action.unwrap());
        assert_eq!((store.position(), store.selected_name()), (position, "serveChannels"));
    }
}

#[test]
fn the_paper_view_and_a_trace_have_no_drawing() {
    let trace = at_end(r#"{"node":1,"term":1,"what":"role","role":"StateLeader"}"#);
    for store in [Store::with_options(&[("depth", "paper")]), trace] {
        assert_eq!(inside(store.scene(), &store.playback, 1, Click::Nothing), None);
    }
}
