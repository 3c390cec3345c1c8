//! Tests of the values that the labels show, and that they never overlap or disappear.
use super::*;
use crate::legend::LegendSymbol;
use cluster::view::HostStage;
use test_support::sweep;
use timeline::Stop;

const WIDE: PaneSize = PaneSize::new(956.0, 640.0);

fn step_until_stage(run: &mut Timeline, id: u64, wanted: HostStage) {
    step_until_event(
        run,
        |event| matches!(event, Event::Node(NodeEvent::StageDone { node, stage, .. }) if (*node, *stage) == (id, wanted)),
    );
}

fn lane_labels(run: &Timeline, row: usize) -> String {
    label_texts(&from_context(&DiagramContext::of_run(run), WIDE).lanes[row].labels)
}

#[test]
fn an_entry_stays_unstable_until_advance() {
    let mut run = stale_tail();
    expect!["committed 6 | applied 6 | Storage 1–6 | unstable, offset 7*"]
        .assert_eq(&lane_labels(&run, 0));
    step_until_stage(&mut run, 1, HostStage::StorageAppend);
    expect!["committed 6 | applied 6 | Storage 1–7* | unstable, offset 7"]
        .assert_eq(&lane_labels(&run, 0));
    step_until_stage(&mut run, 1, HostStage::Advance);
    expect!["committed 6 | applied 6 | Storage 1–7 | unstable: none*"]
        .assert_eq(&lane_labels(&run, 0));
    step_until_stage(&mut run, 1, HostStage::Apply);
    expect!["committed 7 | applied 6 (→7)* | Storage 1–7 | unstable: none"]
        .assert_eq(&lane_labels(&run, 0));
    step_until_stage(&mut run, 1, HostStage::Advance);
    expect!["committed 7 | applied 6 → 7* | Storage 1–7 | unstable: none"]
        .assert_eq(&lane_labels(&run, 0));
}

#[test]
fn the_labels_of_storage_and_unstable_do_not_run_together() {
    for commands in ["", "campaign 1\nstabilize\n"] {
        let source = format!("cluster clock=off\n{commands}");
        let run = script::open(&source, &Default::default()).expect("the script runs");
        let vm = from_context(&DiagramContext::of_run(&run), WIDE);
        let extent = |name: &str| {
            let mut labels = vm.lanes[0].labels.iter();
            let label = labels.find(|label| label.text.starts_with(name));
            label.expect("the label is shown").extent
        };
        let gap = extent("unstable").x - extent("Storage").right();
        assert!(gap >= 16, "{commands}: {gap}");
    }
}

#[test]
fn an_asynchronous_ready_does_not_apply_an_unstable_entry() {
    let script = include_str!("../../../../lessons/24-async-storage-writes/lesson.raft");
    let mut run = course::lesson::run(script).expect("the lesson runs");
    let mark = run.marks.iter().find(|mark| &*mark.0 == "committed");
    run.timeline.seek(mark.expect("the card exists").2);
    let text = render_as_text(&from_context(&DiagramContext::of_run(&run.timeline), WIDE));
    assert!(text.contains("persist entry 2") && text.contains("committed 1 → 2"), "{text}");
    assert!(!text.contains("apply entry"), "{text}");
}

#[test]
fn storage_keeps_stale_entries_until_the_host_overwrites_them() {
    let mut run = stale_tail();
    push_input(&mut run, Input::Network(NetworkInput::Heal));
    step_until_event(&mut run, |event| {
        matches!(event, Event::Log(LogEvent::Truncated { node: 3, .. }))
    });
    let stale = |run: &Timeline| {
        let vm = from_context(&DiagramContext::of_run(run), WIDE);
        let cells = vm.lanes[2].struck.iter().flat_map(|it| &it.cells);
        Vec::from_iter(cells.map(|entry| format!("{}:{}", entry.term, entry.text)))
    };
    assert_eq!(stale(&run), ["2:∅", "2:z=9"]);
    expect!["committed 2 → 7* | applied 2 | Storage 1–4 | unstable, offset 3* | stale in Storage until raftStorage.Append"].assert_eq(&lane_labels(&run, 2));
    step_until_stage(&mut run, 3, HostStage::StorageAppend);
    assert!(!lane_labels(&run, 2).contains("stale"));
}

/// Returns the first and the last index under each bracket of a lane.
fn bracketed(lane: &LaneVm) -> Vec<(u64, u64)> {
    let range = |bracket: &BracketVm| {
        let is_under = |cell: &&CellVm| bracket.extent.contains(cell.x);
        let under = Vec::from_iter(lane.cells.iter().filter(is_under));
        (under[0].index, under[under.len() - 1].index)
    };
    lane.brackets.iter().map(range).collect()
}

#[test]
fn brackets_and_cells_show_an_entry_that_is_in_both_storage_and_unstable() {
    let lane = |run: &Timeline, row: usize| {
        from_context(&DiagramContext::of_run(run), WIDE).lanes[row].clone()
    };
    let marked = |lane: &LaneVm| {
        let cells = lane.cells.iter().filter(|cell| cell.is_still_unstable);
        Vec::from_iter(cells.map(|cell| cell.index))
    };
    let mut run = stale_tail();
    assert_eq!(bracketed(&lane(&run, 0)), [(1, 6), (7, 7)]);
    assert!(!lane(&run, 0).brackets[0].is_lowered && marked(&lane(&run, 0)).is_empty());
    step_until_stage(&mut run, 1, HostStage::StorageAppend);
    assert_eq!(bracketed(&lane(&run, 0)), [(1, 7), (7, 7)]);
    assert!(lane(&run, 0).brackets[0].is_lowered);
    assert_eq!(marked(&lane(&run, 0)), [7]);
    step_until_stage(&mut run, 1, HostStage::Advance);
    assert_eq!(bracketed(&lane(&run, 0)), [(1, 7)]);
    assert!(marked(&lane(&run, 0)).is_empty());

    let mut run = stale_tail();
    push_input(&mut run, Input::Network(NetworkInput::Heal));
    step_until_event(&mut run, |event| {
        matches!(event, Event::Log(LogEvent::Truncated { node: 3, .. }))
    });
    assert_eq!(bracketed(&lane(&run, 2)), [(1, 4), (3, 7)]);
}

#[test]
fn a_ready_lists_its_messages_before_and_after_the_host_takes_it() {
    let mut run = stale_tail();
    let ready = |run: &Timeline| {
        label_texts(&from_context(&DiagramContext::of_run(run), WIDE).lanes[0].head.labels)
    };
    assert_eq!(ready(&run), "Ready | persist entry 7 | send 1 MsgApp");
    step_until_stage(&mut run, 1, HostStage::TakeReady);
    assert_eq!(ready(&run), "Ready | persist entry 7 | send 1 MsgApp");
}

#[test]
fn the_legend_explains_the_dashed_bar_and_the_dots_whenever_they_are_visible() {
    let (mut run, mut has_seen_both) = (cluster_with_proposal("x=1").0, false);
    for _ in 0..60 {
        for width in [756.0, 846.0, 956.0] {
            // The dots are drawn only if there is no count.
            let context =
                DiagramContext { evidence: Default::default(), ..DiagramContext::of_run(&run) };
            let vm = from_context(&context, PaneSize::new(width, 640.0));
            let mut bars = vm.lanes.iter().flat_map(|lane| &lane.prefix_bars);
            let drawn = [
                bars.any(|bar| bar.kind == PrefixKind::CommittedElsewhere),
                vm.lanes.iter().any(|lane| !lane.dots.is_empty()),
            ];
            let explained = [LegendSymbol::CommittedElsewhere, LegendSymbol::QuorumDots]
                .map(|symbol| vm.legend.iter().any(|item| item.0 == symbol));
            assert_eq!(explained, [true, true], "{width}");
            has_seen_both |= drawn == [true, true];
        }
        // A new entry has dots while the followers have yet to learn of the last commit.
        let node = leader(&run);
        let log = run.lab().nodes().swap_remove(node as usize - 1).log;
        if log.committed == log.last {
            propose(&mut run, node, "y=2");
            continue;
        }
        run.step_until(Stop::Event);
    }
    assert!(has_seen_both);
}

#[test]
fn the_labels_of_the_bars_keep_clear_of_the_arrowheads() {
    const ARROWHEAD_WITH_MARGIN: i32 = 8;
    let (mut run, mut checked) = (stale_tail(), 0);
    push_input(&mut run, Input::Network(NetworkInput::Heal));
    step_until_event(&mut run, |event| matches!(event, Event::Log(LogEvent::AppRejected { .. })));
    for width in (600..1000).step_by(10) {
        let vm = from_context(&DiagramContext::of_run(&run), PaneSize::new(width.into(), 500.0));
        let lane = &vm.lanes[2];
        let is_committed = |label: &&LabelVm| label.style == LabelStyle::Committed;
        let label = lane.labels.iter().find(is_committed).expect("a label");
        for pointer in &lane.pointers {
            let head =
                Extent { x: pointer.to - ARROWHEAD_WITH_MARGIN, width: 2 * ARROWHEAD_WITH_MARGIN };
            assert!(!head.overlaps(label.extent), "{width}");
            checked += 1;
        }
    }
    assert!(checked > 0);
}

#[test]
fn the_legend_always_names_the_four_markers() {
    let run = stale_tail();
    for width in [360.0, 956.0] {
        let vm = from_context(&DiagramContext::of_run(&run), PaneSize::new(width, 640.0));
        let names = Vec::from_iter(vm.legend.iter().take(4).map(|(_, name)| &**name));
        assert_eq!(names, marker_names(Depth::Etcd));
    }
}

/// Checks one position at many sizes, in both views and in every language.
fn check_everywhere(mut context: DiagramContext) {
    let sizes = [
        (340.0, 272.0),
        (370.0, 460.0),
        (500.0, 640.0),
        (630.0, 540.0),
        (860.0, 470.0),
        (956.0, 640.0),
    ];
    for (width, height) in sizes {
        for (depth, locale) in
            [(Depth::Etcd, Locale::EN), (Depth::Etcd, Locale::ZH), (Depth::Paper, Locale::EN)]
        {
            (context.depth, context.locale) = (depth, locale);
            let vm = from_context(&context, PaneSize { width, height });
            assert_no_overlap(&vm);
            if depth == Depth::Etcd {
                assert_complete(&vm);
            }
        }
    }
}

#[test]
fn labels_never_overlap_and_the_markers_never_disappear() {
    let mut healed = stale_tail();
    push_input(&mut healed, Input::Network(NetworkInput::Heal));
    for mut run in [healed, figure_7(), elected_cluster(5), elected_cluster(9)] {
        for step in 0..sweep::size(90) {
            if step % 30 < 4 {
                let node = leader(&run);
                propose(&mut run, node, "y=2");
            }
            run.step_until(Stop::Event);
            check_everywhere(DiagramContext::of_run(&run));
        }
    }
    check_everywhere(long_logs_context(&long_logs()));
}

#[test]
fn a_received_snapshot_is_unstable_until_it_is_in_storage() {
    let source = script::library::source("follower-into-snapshot").expect("it is built in");
    let mut run = script::open(source, &Default::default()).expect("the scenario runs");
    run.seek(0);
    step_until_event(
        &mut run,
        |event| matches!(event, Event::Network(cluster::event::NetworkEvent::Delivered { message }) if message.kind == raft_core::MessageType::MsgSnap),
    );
    assert!(lane_labels(&run, 2).contains("unstable.snapshot 3"), "{}", lane_labels(&run, 2));
    step_until_stage(&mut run, 3, HostStage::SnapInstall);
    assert!(lane_labels(&run, 2).contains("Storage: snapshot 3*"), "{}", lane_labels(&run, 2));
}
