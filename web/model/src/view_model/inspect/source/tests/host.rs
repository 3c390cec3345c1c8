//! Tests how the source pane shows the simulator's versions of `node.go` and raftexample.

use super::{lines, listing, move_cursor, pane};
use crate::action::{Direction, Table};
use crate::i18n::Locale;
use crate::store::Store;
use causes::calls::{FunctionText, Stride};
use causes::tables;
use expect_test::expect;

fn at(scenario: &str, step: &str, call: &str) -> Store {
    Store::with_options(&[("scenario", scenario), ("step", step), ("call", call)])
}

fn after_search(query: &str) -> String {
    let mut store = Store::fresh();
    store.choose_result(query);
    listing(&store)
}

#[test]
fn the_ready_loop_reads_straight_through_and_marks_the_stage_that_ran() {
    expect![[r#"
        | fn serve_channels(&mut self, rd: &mut Job, stage: HostStage) { «rd = {HardState {Term 1, Vote n1, Commit 2}, CommittedEntries [2], Messages 2}» «stage = Apply»
        .   *rd = self.node.run(Readyc).into();
        .   if let Some(snap) = rd.snapshot() {
        .     self.save_snap(snap, SaveFile);
        .   }
        .   let st = self.state_to_save(rd);
        .   self.wal.save(st, rd.entries());
        .   self.wal.sync();
        .   if let Some(snap) = rd.snapshot() {
        .     self.node.storage().apply_snapshot(snap.clone());
        .     self.publish_snapshot(snap);
        .   }
        .   self.node.storage().append(rd.entries());
        .   let ms = self.process_messages(rd.take_messages());
        .   self.send(ms, rd.must_sync());
        |   let ents = self.entries_to_apply(rd.take_committed()); «ents = [2]»
        |   self.publish_entries(&ents); «applied 1 → 2»
        >   self.maybe_trigger_snapshot(rd, Decide);
        .   self.node.run(Advancec(rd.take_ready()));
        | }
    "#]].assert_eq(&listing(&at("life-of-an-entry", "80", "serveChannels")));
}

#[test]
fn node_run_shows_its_case_and_whether_readyc_is_armed() {
    expect![[r#"
        | fn run(&mut self, case: Case) -> Answer { «case = propc»
        |   let rn = &mut *self.raw;
        .   // No Ready is offered until the last one is advanced.
        |   let readyc = !*self.advancec && rn.has_ready(); «readyc = false»
        |   match case {
        >     Propc(Msg::Prop(data)) => rn.propose(data.0).into(), «data = "x=1"» «→ Ok»
        .     Propc(m) => step(rn, m).into(),
        .     Recvc(m) => step(rn, m).into(),
        .     Confc(cc) => rn.try_apply_conf_change(cc).into(),
        .     Tickc => rn.tick().into(),
        .     Readyc => {
        .       assert!(readyc, "readyc is nil");
        .       *self.advancec = !self.async_writes;
        .       rn.ready().into()
        .     }
        .     Advancec(rd) => {
        .       *self.advancec = false;
        .       rn.advance(rd.0).into()
        .     }
        |   }
        | }
    "#]]
    .assert_eq(&listing(&at("life-of-an-entry", "62", "node.run")));
}

#[test]
fn the_search_opens_the_calls_that_take_a_snapshot_and_that_publish_a_command() {
    expect![[r#"
        | fn maybe_trigger_snapshot(&mut self, rd: &mut Job, stage: SnapshotStage) { «rd = {HardState {Term 1, Vote n1, Commit 4}, CommittedEntries [4], Messages 2}»
        .   let snap_count = self.config.snapshot_every;
        .   if snap_count == 0 || self.cannot_snapshot() {
        .     return;
        .   }
        .   let snapshot_index = self.node.storage().snapshot_index();
        .   if self.kv.applied - snapshot_index < snap_count {
        .     return;
        .   }
        |   let data = self.get_snapshot(); «data = {Bytes 15}»
        |   let (applied, cs) = (self.kv.applied, &*self.conf_state); «applied = 4» «cs = {Voters n1, n2, n3}»
        |   let storage = self.node.storage(); «storage = {hardState {Term 0, Vote None, Commit 0}, snapshot 0, ents [1–4]}»
        >   if let Some(snap) = storage.create_snapshot(applied, &cs.0, data) { «true» «snap = Snapshot{index 4, term 1}» «snapshot Snapshot{index 0, term 0} → Snapshot{index 4, term 1}»
        |     self.save_snap(&snap, SaveFile);
        |   }
        .   // Lagging followers can catch up from the rest.
        .   let keep = self.config.snapshot_keep;
        .   let newest = self.node.storage().snapshot_index();
        .   let compact_index = newest.saturating_sub(keep);
        .   self.compact_to(compact_index);
        | }
    "#]].assert_eq(&after_search("maybeTriggerSnapshot"));
    expect![[r#"
        | fn publish_entries(&mut self, ents: &[Entry]) { «ents = [2]»
        |   let mut data = Vec::new();
        |   let mut applied = self.kv.applied; «applied = 1»
        |   for entry in ents { «entry = {index 2, term 1}»
        |     applied = entry.index;
        |     if entry.entry_type == EntryNormal { «true»
        .       // A new leader's no-op entry has no data.
        |       if !entry.data.is_empty() { «true»
        |         data.push(entry);
        |       }
        .     } else if let Some(cc) = self.change_in(entry) {
        .       let answer = self.node.run(Confc(cc));
        .       self.set_conf_state(answer, entry.index);
        .     }
        |   }
        |   if !data.is_empty() { «true»
        |     self.kv.read_commits(Commit(&data)); [commitC ← ["x=1"]]
        |   }
        .   // Raft's own applied index follows in Advance.
        >   self.kv.applied = applied; «1 → 2»
        | }
    "#]]
    .assert_eq(&after_search("publishEntries"));
}

#[test]
fn a_restart_shows_the_storage_calls_and_the_configuration() {
    expect![[r#"
        | fn replay_wal(&self) -> HostStorage {
        |   let snap = self.load_snapshot(); «snap = Snapshot{index 3, term 1}»
        |   let (st, ents) = self.wal.read_all(); «st = {Term 1, Vote n1, Commit 3}» «ents = [4]»
        |   let mut storage = HostStorage::new(&self.members_outside_log()); «storage = {hardState {Term 0, Vote None, Commit 0}, snapshot 0, ents []}»
        >   if !snap.is_empty() { «true»
        |     storage.apply_snapshot(snap); «snapshot Snapshot{index 0, term 0} → Snapshot{index 3, term 1}»
        |   }
        |   storage.set_hard_state(st); «hardState {Term 0, Vote None, Commit 0} → {Term 1, Vote n1, Commit 3}»
        |   storage.append_shared(ents);
        |   storage «→ {hardState {Term 1, Vote n1, Commit 3}, snapshot 3, ents [4]}»
        | }
    "#]].assert_eq(&after_search("replayWAL"));
    expect![[r#"
        | fn start_node(c: NodeConfig, storage: HostStorage, peers: &[NodeId]) -> RawNode<HostStorage> { «c = {ID n1, ElectionTick 10, HeartbeatTick 1, MaxSizePerMsg MaxUint64, MaxInflightMsgs 8}» «storage = {hardState {Term 0, Vote None, Commit 0}, snapshot 0, ents []}»
        |   let id = c.0.id; «id = n1»
        |   let rn = RawNode::new(c.0, storage);
        |   let mut rn = rn.unwrap_or_else(|error| panic!("n{id}: {error}"));
        >   let result = rn.bootstrap(peers); «committed 0 → 3»
        |   result.unwrap_or_else(|error| panic!("n{id}: {error}"));
        |   rn
        | }
    "#]].assert_eq(&after_search("StartNode"));
}

#[test]
fn a_channel_links_to_its_receiver_and_back() {
    for (step, sender, channel, receiver) in [
        ("62", "kvstore.Propose", "proposeC", "node.Propose"),
        ("62", "stepWithWaitOption", "propc", "node.run"),
        ("63", "serveChannels", "readyc", "node.run"),
        ("69", "stepWithWaitOption", "recvc", "node.run"),
        ("80", "publishEntries", "commitC", "readCommits"),
    ] {
        let mut store = at("life-of-an-entry", step, sender);
        let send = lines(&store).into_iter().find(|it| it.channel.is_some());
        let send = send.expect("a line uses a channel");
        let (text, open) = send.channel.expect("it was checked");
        assert!(text.starts_with(channel), "{text}");
        store.reduce(open);
        assert_eq!(store.selected_name(), receiver);
        store.reduce(pane(&store).related.expect("it links back").1);
        let cursor = lines(&store).into_iter().find(|line| line.is_cursor);
        assert_eq!(
            (store.selected_name(), cursor.map(|line| line.number)),
            (sender, Some(send.number))
        );
    }
}

#[test]
fn stepping_over_walks_through_the_stages_of_a_ready() {
    let mut store = at("life-of-an-entry", "63", "serveChannels");
    let mut visited = String::new();
    while store.position() <= 68 {
        let cursor = lines(&store).into_iter().find(|line| line.is_cursor);
        visited += &cursor.expect("there is a cursor").text();
        move_cursor(&mut store, Stride::Over, Direction::Next);
    }
    let stages = ["Readyc", "wal.save", "wal.sync", ".append", ".send", "Advancec"];
    let places = stages.map(|code| visited.find(code).expect(code));
    assert!(places.is_sorted(), "{visited}");
}

#[test]
fn a_local_read_steps_into_lookup() {
    let mut store = at("stale-read", "171", "ServeHTTP");
    let pieces = lines(&store).into_iter().flat_map(|line| line.pieces);
    let (_, open) = pieces.filter_map(|it| it.link).next().expect("it has a link");
    store.reduce(open);
    expect![[r#"
        | fn lookup(&self, key: &Arc<str>) -> Option<Arc<str>> { «key = "x"»
        >   self.kv.text(key) «→ "1"»
        | }
    "#]]
    .assert_eq(&listing(&store));
}

#[test]
fn each_note_on_a_difference_from_etcd_matches_one_line_and_is_in_both_languages() {
    let keys = |locale| {
        let texts = tables::texts(Table::Functions, locale).expect("the table is loaded");
        Vec::from_iter(texts.keys())
    };
    assert_eq!(keys(Locale::EN), keys(Locale::ZH));
    for (name, code) in keys(Locale::EN)
        .iter()
        .filter_map(|it| it.split_once(" at ").or(it.split_once(" formerly ")))
    {
        let text = FunctionText::named(name).expect("the function is traced");
        let count = text.lines().filter(|(_, line)| line.contains(code)).count();
        assert_eq!(count, 1, "{name} at {code}");
    }
    let shown = lines(&at("life-of-an-entry", "65", "serveChannels"));
    let cursor = shown.iter().find(|line| line.is_cursor);
    assert!(cursor.is_some_and(|line| line.difference.is_some()));
    assert!(shown.iter().all(|line| line.ran == Some(true) || line.difference.is_none()));
}

#[test]
fn no_value_is_left_over_from_a_recycled_buffer_or_an_overwritten_struct() {
    let ready = listing(&at("life-of-an-entry", "77", "readyWithoutAccept"));
    assert!(!ready.contains("true → false"), "{ready}");
    assert!(ready.contains("rd.must_sync = "), "{ready}");
    let advance = lines(&at("life-of-an-entry", "81", "Advance"));
    assert_eq!(advance[0].values, []);
    // `reset` clears the leader's own Match and then restores it.
    let mut store = Store::fresh();
    store.open_script_text("cluster clock=off\ncampaign 1\nstabilize\ncampaign 2\nstabilize\n");
    store.choose_result("becomeLeader n2");
    assert!(listing(&store).contains("self.reset("));
    assert!(!listing(&store).contains("«Match"), "{}", listing(&store));
}
