//! Tests of what a lane says about its node, its log and its `Progress`.
use super::*;
use cluster::view::HostStage;

#[test]
fn a_proposal_is_unstable_at_the_leader_and_counts_in_a_followers_inflights() {
    let vm = draw(&cluster_with_proposal("x=1").0);
    expect![[r#"
        Head: Follower | term 1
        Progress: Replicate | Inflights 1/8* | Match 1 | Next 3*
        Value: Storage 1–1 | unstable none | committed 1 | applied 1
        Cell: 1 no-op
        Head: Leader | term 1
        Value: Storage 1–1 | unstable from 2* | committed 1 | applied 1
        Cell: 1 no-op | 1 x=1
        Ready: Ready: persist entry 2, send 2 MsgApp
    "#]]
    .assert_eq(&(describe(vm.lane(1)) + &describe(vm.lane(2))));
    assert_eq!(
        Vec::from_iter(vm.lane(2).all(Role::Cell).map(|it| it.variant)),
        ["cell--stored", "cell--unstable"]
    );
}

#[test]
fn a_node_that_is_down_has_only_what_is_on_its_disk() {
    let (mut run, node) = cluster_with_proposal("x=1");
    push_input(&mut run, Input::Node(node, NodeInput::Crash));
    expect![[r#"
        Head: Down* | term 1
        Value: on disk 1–1 | committed 0 on disk
        Cell: 1 no-op
        DeletedCell: 1 x=1
        Caption: lost: never fsynced
    "#]]
    .assert_eq(&describe(draw(&run).lane(node)));
    let paper = in_view(&run, Depth::Paper);
    assert_eq!(checked(&paper, APP).lane(node).words(Role::Value), "");
}

#[test]
fn a_fsynced_entry_stays_hatched_until_advance_and_a_note_says_that_it_is_on_disk() {
    let (mut run, node) = cluster_with_proposal("x=1");
    let mut after = |wanted: HostStage| {
        step_until_event(
            &mut run,
            |event| matches!(event, Event::Node(NodeEvent::StageDone { node: id, stage, .. }) if (*id, *stage) == (node, wanted)),
        );
        let vm = draw(&run);
        let (lane, cell) = (vm.lane(node), vm.lane(node).all(Role::Cell).last().unwrap());
        format!("{} | {} | {}\n", cell.variant, lane.words(Role::Value), lane.words(Role::Caption))
    };
    let stages = [HostStage::WalSync, HostStage::StorageAppend, HostStage::Advance];
    expect![[r#"
        cell--unstable is-synced | Storage 1–1 | unstable from 2 | committed 1 | applied 1 | on disk (fsynced)
        cell--unstable is-synced | Storage 1–2* | unstable from 2 | committed 1 | applied 1 | 
        cell--stored | Storage 1–2 | unstable none* | committed 1 | applied 1 | 
    "#]]
    .assert_eq(&stages.map(&mut after).concat());
}

#[test]
fn an_asynchronous_ready_does_not_apply_an_unstable_entry() {
    let run = run_to_end(
        "cluster nodes=3 clock=off async-writes=true\ncampaign 1\nstabilize\npropose 1 x=1\nstabilize 1 2\ndeliver to=3\n",
    );
    let vm = draw(&run);
    assert!(vm.lane(3).words(Role::Value).contains("committed 2"));
    assert!(vm.lane(3).words(Role::Ready).contains("persist entry 2"));
    assert!(!vm.lane(3).words(Role::Ready).contains("apply"));
}

#[test]
fn each_element_of_inflights_is_a_block_between_the_carets() {
    let source = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\nrepeat 3 propose 1 x={n}\n";
    let vm = draw(&run_to_end(source));
    let columns =
        |role, lane| Vec::from_iter(vm.lane(lane).all(role).map(|it| first_box(it).centre().x));
    let cells = columns(Role::Cell, 1);
    assert_eq!(columns(Role::Block, 2), cells[1..]);
    assert_eq!(columns(Role::Caret, 2), [cells[0], 2 * cells[3] - cells[2]]);
    assert_eq!(vm.lane(2).words(Role::Progress), "Replicate | Inflights 3/8* | Match 1 | Next 5*");
}

#[test]
fn blocks_in_a_fold_stay_apart() {
    let source = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\nrepeat 60 propose 1 x={n}\n";
    let vm = draw(&run_to_end(source));
    let blocks = Vec::from_iter(vm.lane(2).all(Role::Block).map(first_box));
    assert_eq!((vm.arrangement.folding, blocks.len()), (Folding::Inessential, 8));
    assert!(blocks.windows(2).all(|pair| pair[0].right() < pair[1].x), "{blocks:?}");
}

#[test]
fn shows_the_progress_of_the_selected_or_else_the_latest_leader() {
    let mut run = elected_cluster(3);
    let isolated = leader(&run);
    push_input(&mut run, Input::Network(NetworkInput::Isolate { node: isolated }));
    step_until_event(&mut run, |event| {
        matches!(
            event,
            Event::Node(NodeEvent::RoleChanged { to: raft_core::StateType::Leader, .. })
        )
    });
    let mut request = of_run(&run);
    let latest = Context::new(&request).run.leaders()[0].id;
    for (selected, shown) in [(None, latest), (Some(isolated), isolated)] {
        request.selection.preferred_leader = selected;
        let vm = checked(&request, APP);
        for follower in (1..=3).filter(|id| *id != shown) {
            assert_eq!(
                vm.lane(follower).words(Role::Key),
                format!("n{shown}’s Progress for n{follower}")
            );
        }
    }
}

#[test]
fn the_paper_view_has_only_the_four_indexes_of_the_paper() {
    let (run, _) = cluster_with_proposal("x=1");
    let vm = checked(&in_view(&run, Depth::Paper), APP);
    expect![[r#"
        Head: Follower | term 1
        Progress: matchIndex 1 | nextIndex 3*
        Value: commitIndex 1 | lastApplied 1
        Cell: 1 no-op
    "#]]
    .assert_eq(&describe(vm.lane(1)));
    assert_eq!(vm.all(Role::Block).chain(vm.all(Role::Shelf)).count(), 0);
}

#[test]
fn lanes_are_grouped_by_the_sides_of_a_partition_and_keep_their_size() {
    let mut run = elected_cluster(7);
    let tops = |vm: &DiagramVm| Vec::from_iter(vm.lanes.iter().map(|lane| lane.top));
    let before = tops(&draw(&run));
    let groups = vec![vec![1, 3], vec![2, 4, 6, 7], vec![5]];
    push_input(&mut run, Input::Network(NetworkInput::Partition { groups }));
    let vm = draw(&run);
    assert_eq!(Vec::from_iter(vm.lanes.iter().map(|it| it.head.node)), [1, 3, 5, 4, 2, 6, 7]);
    assert_eq!(Vec::from_iter(vm.all(Role::Partition).map(|it| it.id)), [2, 3]);
    let cut_off = (1..=7).filter(|id| vm.lane(*id).words(Role::Head).ends_with("partitioned"));
    assert_eq!((Vec::from_iter(cut_off), tops(&vm)), (vec![1, 3, 5], before));
}

#[test]
fn neighbours_that_are_cut_off_keep_their_lanes_and_are_shaded() {
    let mut run = elected_cluster(5);
    let groups = vec![vec![1, 2, 5], vec![3, 4]];
    push_input(&mut run, Input::Network(NetworkInput::Partition { groups }));
    let vm = draw(&run);
    assert_eq!(Vec::from_iter(vm.lanes.iter().map(|it| it.head.node)), [1, 2, 3, 4, 5]);
    // The lane of the headline's node is tinted instead.
    let shaded = vm.lanes.iter().filter(|it| it.head.ground != Ground::Plain);
    assert_eq!(Vec::from_iter(shaded.map(|it| it.head.node)), [3, 4]);
    assert_eq!(Vec::from_iter(vm.all(Role::Partition).map(|it| it.id)), [2, 4]);
}

#[test]
fn a_head_names_each_fault_on_every_screen() {
    let run = run_to_end(
        "cluster nodes=5\ncampaign 1\nrun 1s\ncrash 5\npropose-conf-change 1 r5\nrun 1s\n\
         stall-disk 2 on\npause 3\ncut 4->2\n",
    );
    for (size, depth) in
        [APP, EMBED, PHONE].into_iter().flat_map(|it| Depth::ALL.map(|depth| (it, depth)))
    {
        let vm = checked(&in_view(&run, depth), size);
        let statuses = [2, 3, 4, 5].map(|id| vm.lane(id).all(Role::Head).last().unwrap().words());
        let statuses = statuses.map(|it| it.replace("cannot send to", "cut to"));
        assert_eq!(statuses, ["disk stalled", "paused", "cut to n2", "removed"]);
    }
}

#[test]
fn a_long_command_takes_two_lines_or_shows_its_kind() {
    let cell = |command| {
        let (run, node) = cluster_with_proposal(command);
        draw(&run).lane(node).all(Role::Cell).last().unwrap().clone()
    };
    assert_eq!(
        Vec::from_iter(cell("colour=blue").texts().map(|it| &*it.words)),
        ["1", "colour=", "blue"]
    );
    let markup = "<img src=x onerror=alert(1)>";
    assert_eq!(cell(markup).words(), "1 write");
    assert!(cell(markup).title.contains(markup));
}

#[test]
fn a_client_waits_and_then_has_its_response() {
    let mut run = run_to_end("cluster nodes=3\ncampaign 1\nrun 1s\nput 1 x=1\n");
    let words = |run: &Timeline| {
        [APP, PHONE].map(|size| checked(&of_run(run), size).words(Role::Client).concat())
    };
    assert_eq!(words(&run), ["Client sent x=1: waiting", "Client sent x=1 to n1: waiting"]);
    step_until_event(&mut run, |event| matches!(event, Event::Client(_)));
    assert_eq!(words(&run), ["Client sent x=1: ok", "Client sent x=1 to n1: ok"]);
}

#[test]
fn only_the_lanes_of_the_step_are_tinted_and_only_among_more_than_three() {
    for (nodes, expected) in [(3, &[][..]), (5, &[1, 3])] {
        let source = format!(
            "cluster nodes={nodes} clock=off\ncampaign 1\nstabilize\npropose 1 x=1\nstabilize 1\ndeliver to=3\n"
        );
        let vm = draw(&run_to_end(&source));
        let tinted = vm.lanes.iter().filter(|lane| lane.head.ground == Ground::Tinted);
        assert_eq!(Vec::from_iter(tinted.map(|lane| lane.head.node)), expected);
    }
}

#[test]
fn hovering_an_entry_shades_its_column() {
    let run = figure_7();
    let mut request = of_run(&run);
    request.selection.hovered = Some(crate::request::selection::Hover::Cell { node: 2, index: 5 });
    let vm = checked(&request, APP);
    let cell = first_box(vm.lane(2).all(Role::Cell).nth(4).unwrap());
    assert_eq!(vm.hovered_column.map(|it| it.centre().x), Some(cell.centre().x));
}

#[test]
fn every_text_and_the_legend_are_complete_in_every_language() {
    let run = figure_7();
    for (locale, depth) in Locale::all().flat_map(|it| Depth::ALL.map(|depth| (it, depth))) {
        let request = Request { locale, ..in_view(&run, depth) };
        let all = format!(
            "{:?} {:?}",
            checked(&request, APP),
            legend::Legend::new(&request, request::layers::Layers::SWITCHABLE)
        );
        assert!(!all.contains("%{") && !all.contains("picture."), "{all}");
    }
}

#[test]
fn only_the_value_that_a_card_names_is_yellow() {
    let run = run_to_end("cluster nodes=3 clock=off\ncampaign 1\nstabilize\npropose 1 x=1\n");
    let mut request = of_run(&run);
    let values = |request: &Request| checked(request, APP).lane(1).words(Role::Value);
    assert_eq!(values(&request), "Storage 1–1 | unstable from 2* | committed 1 | applied 1");
    request.highlights.named.add(1, crate::request::inspected::Target::Committed);
    assert_eq!(values(&request), "Storage 1–1 | unstable from 2 | committed 1* | applied 1");
}

#[test]
fn a_fold_with_retained_entries_is_not_drawn_as_compacted() {
    let script = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\npropose 1 x=0\nstabilize\n\
        snapshot 1\nrepeat 20 propose 1 x={n}\nstabilize\npropose 1 y=1\n";
    let vm = draw(&run_to_end(script));
    let [snapshot, fold] =
        [Role::Snapshot, Role::Fold].map(|it| vm.lane(1).all(it).next().unwrap());
    assert_eq!((&*snapshot.title, fold.id), ("snapshot at 2", 3));
    assert!(first_box(snapshot).right() < first_box(fold).x);
}

#[test]
fn a_snapshot_is_unstable_until_advance() {
    let received = "cluster nodes=3 snapshots=2/0 clock=off\ncampaign 1\nstabilize\nisolate 3\n\
        repeat 3 propose 1 x={n}\nstabilize\nheal\ntick 1\n";
    let mut run = run_to_end(&format!("{received}stabilize\n"));
    run.seek(0);
    let mut states = Vec::new();
    while run.position() < run.len() && run.step() {
        let vm = draw(&run);
        let Some(snapshot) = vm.lane(3).all(Role::Snapshot).next() else { continue };
        let unstable = vm.lane(3).all(Role::Value).nth(1).unwrap().words().replace('*', "");
        states.push((unstable, snapshot.variant));
    }
    states.dedup();
    let expected = [("unstable snap 4", "snapshot--unstable"), ("unstable none", "")];
    assert_eq!(states, expected.map(|(words, variant)| (words.to_owned(), variant)));
}
