//! Tests of the logs pane at key positions of real runs.
mod client;
mod evidence;
mod labels;
mod messages;
mod random;
mod rejection;
mod side;
mod sizing;

use super::*;
use crate::fixture::checks::{assert_complete, assert_no_overlap, label_texts, marker_text};
use crate::fixture::{
    cluster_with_proposal, elected_cluster, figure_7, leader, long_logs, long_logs_context,
    propose, push_input, step_until_event,
};
use crate::geometry::ZoomRange;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::input::{Input, NetworkInput, NodeInput};
use expect_test::{Expect, expect};
use i18n::Locale;
use std::fmt::Write;
use story::format::Depth;
use timeline::Timeline;

const SIZE: PaneSize = PaneSize::new(756.0, 640.0);
const NO_ZOOM: ZoomRange = ZoomRange { wanted: 100, max: 100 };

/// Returns the geometry of `lanes` lanes in the etcd view, without zoom.
fn unzoomed(size: PaneSize, lanes: usize) -> Geometry {
    Geometry::new(size, lanes, Depth::Etcd, NO_ZOOM, 0)
}

/// Returns the nodes whose discs the curve of a message starts and ends at.
fn route(vm: &DiagramVm, message: &MessageVm) -> (u64, u64) {
    let (geometry, curve) = (&vm.geometry, &message.track.curve);
    let node_at = |point: Point| {
        let (dx, dy) =
            (point.x - geometry.disc.x, point.y % geometry.lane_height - geometry.disc.y);
        let distance = (dx * dx + dy * dy).isqrt();
        assert!(distance.abs_diff(geometry.radius) <= 2, "{point:?} is not on a disc");
        vm.lanes[(point.y / geometry.lane_height) as usize].id
    };
    (node_at(curve.point(0.0)), node_at(curve.point(curve.length())))
}

/// Returns what a message says: its full label if it has one, and otherwise its marker.
fn message_text(vm: &DiagramVm, message: &MessageVm) -> String {
    marker_text(vm.messages.narrated.as_deref().filter(|it| it.id == message.id).unwrap_or(message))
}

/// Returns the run of the start page: n1 has just appended x=1, and n3 has a stale tail.
fn stale_tail() -> Timeline {
    let source = script::library::source("stale-tail").expect("the scenario is built in");
    let mut run = script::open(source, &Default::default()).expect("the scenario runs");
    run.seek(run.named("opening").expect("the opening has a mark"));
    run
}

/// Renders the lanes as text: the role, then each entry as `term:value`. The suffix `?` means
/// unstable, `~` means written, and `*` means highlighted.
fn render_as_text(vm: &DiagramVm) -> String {
    let mut text = String::new();
    for lane in &vm.lanes {
        let head = &lane.head;
        let _ = write!(text, "{} {} {}", head.name, head.role_label, head.detail);
        let _ = write!(text, " |");
        for cell in &lane.cells {
            let durability = match cell.durability {
                Durability::Unstable => "?",
                Durability::Written => "~",
                Durability::Stored => "",
            };
            let highlighted = if cell.highlighted { "*" } else { "" };
            let _ = write!(text, " {}:{}{durability}{highlighted}", cell.term, cell.text);
        }
        let _ = writeln!(text);
        for line in annotations(lane) {
            let _ = writeln!(text, "   {line}");
        }
    }
    text
}

/// Returns a line for the labels of the head and of the log, and for each bar and removed range.
fn annotations(lane: &LaneVm) -> Vec<String> {
    let mut annotations =
        vec![label_texts(&lane.head.labels), label_texts(&lane.table), label_texts(&lane.labels)];
    annotations.retain(|line| !line.is_empty());
    annotations.extend(lane.prefix_bars.iter().map(|bar| bar.title.clone()));
    if let Some(removed) = &lane.struck {
        let cell = |entry: &RemovedEntryVm| format!(" {}:{}", entry.term, entry.text);
        let cells: String = removed.cells.iter().map(cell).collect();
        let replaced = if removed.place == StruckPlace::InPlace { "" } else { ", replaced" };
        annotations.push(format!("gone{cells}{replaced}"));
    }
    annotations
}

fn assert_lanes(run: &Timeline, expected: Expect) {
    expected.assert_eq(&render_as_text(&from_context(&DiagramContext::of_run(run), SIZE)));
}

#[test]
fn an_idle_cluster_has_one_committed_and_applied_entry_everywhere() {
    assert_lanes(
        &elected_cluster(3),
        expect![[r#"
            n1 Follower term 1 | 1:no-op
               n2’s Progress for n1 | Replicate | Match 1 | Next 2 | Inflights 0/8
               committed 1 | applied 1 | Storage 1 | unstable: none
               committed up to 1
               applied up to 1
            n2 Leader term 1 | 1:no-op
               Ready | idle
               committed 1 | applied 1 | Storage 1 | unstable: none
               committed up to 1
               applied up to 1
            n3 Follower term 1 | 1:no-op
               n2’s Progress for n3 | Replicate | Match 1 | Next 2 | Inflights 0/8
               committed 1 | applied 1 | Storage 1 | unstable: none
               committed up to 1
               applied up to 1
        "#]],
    );
}

#[test]
fn a_proposal_is_unstable_at_the_leader_and_highlighted() {
    assert_lanes(
        &cluster_with_proposal("x=1").0,
        expect![[r#"
            n1 Follower term 1 | 1:no-op
               n2’s Progress for n1 | Replicate | Match 1 | Next 2 → 3* | Inflights 1/8*
               committed 1 | applied 1 | Storage 1–1 | unstable: none
               committed up to 1
               applied up to 1
            n2 Leader term 1 | 1:no-op 1:x=1?*
               Ready | persist entry 2 | send 2 MsgApp
               committed 1 | applied 1 | Storage 1–1 | unstable, offset 2*
               committed up to 1
               applied up to 1
            n3 Follower term 1 | 1:no-op
               n2’s Progress for n3 | Replicate | Match 1 | Next 2 → 3* | Inflights 1/8*
               committed 1 | applied 1 | Storage 1–1 | unstable: none
               committed up to 1
               applied up to 1
        "#]],
    );
}

#[test]
fn a_crash_shows_the_lost_unstable_tail() {
    let (mut run, node) = cluster_with_proposal("x=1");
    push_input(&mut run, Input::Node(node, NodeInput::Crash));
    assert_lanes(
        &run,
        expect![[r#"
            n1 Follower term 1 | 1:no-op
               Ready | idle
               committed 1 | applied 1 | Storage 1–1 | unstable: none
               committed up to 1
               applied up to 1
            n2 Down term 1 | 1:no-op
               committed 0 (on disk) | Storage 1–1 | lost: never fsynced
               gone 1:x=1
            n3 Follower term 1 | 1:no-op
               Ready | idle
               committed 1 | applied 1 | Storage 1–1 | unstable: none
               committed up to 1
               applied up to 1
        "#]],
    );
}

#[test]
fn overwritten_entries_are_shown_as_replaced() {
    let mut run = figure_7();
    step_until_event(&mut run, |event| {
        matches!(event, Event::Log(LogEvent::Truncated { node: 7, .. }))
    });
    let vm = from_context(&DiagramContext::of_run(&run), SIZE);
    expect![[r#"
        Probe ‖ | 0/8
        1–11 | 4–11* | 9* | 3
        stale in Storage
        committed up to 9
        applied up to 3
        gone 2: 2: 2: 3: 3: 3: 3: 3:, replaced"#]]
    .assert_eq(&annotations(&vm.lanes[6]).join("\n"));
}

#[test]
fn shows_the_progress_of_the_selected_or_else_the_latest_leader() {
    let mut run = elected_cluster(5);
    let isolated = leader(&run);
    push_input(&mut run, Input::Network(NetworkInput::Isolate { node: isolated }));
    let is_elected = |event: &Event| matches!(event, Event::Node(NodeEvent::RoleChanged { to, .. }) if *to == raft_core::StateType::Leader);
    step_until_event(&mut run, is_elected);
    let mut context = DiagramContext::of_run(&run);
    let latest = context.leaders()[0].id;
    for (selected, shown) in [(None, latest), (Some(isolated), isolated)] {
        context.selected = selected;
        let vm = from_context(&context, SIZE);
        let (leader, followers): (Vec<_>, _) = vm.lanes.iter().partition(|lane| lane.id == shown);
        for lane in followers {
            let hue = lane.carets.as_ref().map(|carets| carets.hue);
            assert_eq!(hue, Some(leader[0].head.hue));
            let texts = label_texts(&lane.head.labels) + &label_texts(&vm.ruler.headings);
            assert!(texts.contains(&format!("n{shown}’s Progress")), "{texts}");
        }
    }
}

#[test]
fn lanes_are_grouped_by_the_side_of_a_partition() {
    let mut run = elected_cluster(5);
    let groups = vec![vec![1, 4], vec![2, 3, 5]];
    push_input(&mut run, Input::Network(NetworkInput::Partition { groups }));
    let vm = from_context(&DiagramContext::of_run(&run), SIZE);
    let ids: Vec<_> = vm.lanes.iter().map(|lane| lane.id).collect();
    assert_eq!(ids, [1, 4, 2, 3, 5]);
    assert_eq!(vm.dividers, [2]);
}

#[test]
fn a_partition_can_have_any_number_of_sides_and_does_not_resize_the_lanes() {
    let mut run = elected_cluster(7);
    let before = from_context(&DiagramContext::of_run(&run), SIZE).geometry;
    let groups = vec![vec![1, 3], vec![2, 4, 6, 7], vec![5]];
    push_input(&mut run, Input::Network(NetworkInput::Partition { groups }));
    let vm = from_context(&DiagramContext::of_run(&run), SIZE);
    let cut_off = vm.lanes.iter().filter(|lane| lane.is_cut_off);
    assert_eq!(Vec::from_iter(cut_off.map(|lane| lane.id)), [1, 3, 5]);
    assert_eq!((&vm.dividers[..], vm.geometry), (&[2, 6][..], before));
    let paper = DiagramContext { depth: Depth::Paper, ..DiagramContext::of_run(&run) };
    assert!(
        label_texts(&from_context(&paper, SIZE).lanes[1].labels).contains("partitioned: n1, n3")
    );
}

#[test]
fn the_paper_view_hides_the_progress() {
    let run = elected_cluster(3);
    let mut context = DiagramContext::of_run(&run);
    context.depth = Depth::Paper;
    for lane in from_context(&context, SIZE).lanes {
        assert!(lane.carets.is_none() && lane.head.labels.is_empty());
        let expected = if lane.id == leader(&run) { "commitIndex 1 | lastApplied 1" } else { "" };
        assert_eq!(label_texts(&lane.labels), expected, "followers repeat no values");
    }
}

#[test]
fn a_follower_crash_changes_only_its_own_lane() {
    let mut run = elected_cluster(3);
    let node = leader(&run) % 3 + 1;
    step_until_event(&mut run, |event| matches!(event, Event::Node(NodeEvent::Ticked { .. })));
    let state = |run: &Timeline| {
        from_context(
            &DiagramContext { evidence: Default::default(), ..DiagramContext::of_run(run) },
            SIZE,
        )
    };
    let before = state(&run);
    push_input(&mut run, Input::Node(node, NodeInput::Crash));
    let after = state(&run);
    for (before, after) in before.lanes.iter().zip(&after.lanes) {
        assert_eq!(before == after, before.id != node, "n{}", before.id);
    }
}

#[test]
fn markup_in_a_value_stays_text() {
    let value = "<img src=x onerror=alert(1)>";
    let (run, node) = cluster_with_proposal(value);
    let vm = from_context(&DiagramContext::of_run(&run), SIZE);
    let cell = &vm.lanes[node as usize - 1].cells[1];
    let start = cell.text.strip_suffix('…').expect("it is too long");
    assert!(value.starts_with(start), "{start}");
    assert!(cell.title.contains(value));
}

#[test]
fn long_logs_read_few_entries_and_show_the_important_ones() {
    let logs = long_logs();
    let context = long_logs_context(&logs);
    let geometry = unzoomed(PaneSize::new(956.0, 640.0), 3);
    let columns =
        Columns::choose(&context, &CellWidths::new(&context, &geometry), geometry.log_width);
    for index in [59_980, 59_990, 60_000, 100_000, 100_001] {
        assert!(columns.shows(index), "{index} in {:?}", columns.spans);
    }
    let right = columns.left(columns.last_covered_index() + 1);
    assert!(right <= geometry.width, "{right} of {}", geometry.width);
    for lane in from_context(&context, SIZE).lanes {
        assert!(lane.cells.len() + lane.folds.len() < 24);
    }
    let read = logs.entries_read.get();
    assert!(read < 1_000, "{read} entries were read");
}

#[test]
fn a_log_that_nearly_fits_shows_every_term_instead_of_folding() {
    let run = figure_7();
    let size = PaneSize::new(590.0, 500.0);
    let vm = from_context(&DiagramContext::of_run(&run), size);
    assert_eq!(vm.geometry.text, CellText::TermOnly);
    let leader = &vm.lanes[0];
    assert!(leader.folds.is_empty() && leader.cells.len() >= 10);
    assert!(leader.cells.iter().all(|cell| cell.text.is_empty()));
}

#[test]
fn indexes_are_laid_out_from_left_to_right() {
    let logs = long_logs();
    let geometry = unzoomed(SIZE, 3);
    let context = long_logs_context(&logs);
    let columns =
        Columns::choose(&context, &CellWidths::new(&context, &geometry), geometry.log_width);
    let mut before = 0;
    for index in (0..=100_010).step_by(7) {
        let (left, right) = (columns.left(index), columns.right(index));
        assert!(left <= right && before <= left, "{index}: {left}..{right} after {before}");
        before = left;
    }
    let mut next = 1;
    for span in &columns.spans {
        assert_eq!(span.first, next, "spans touch");
        next = span.last + 1;
    }
}

#[test]
fn every_lane_has_a_text_in_every_language() {
    let run = figure_7();
    let mut context = DiagramContext::of_run(&run);
    for locale in Locale::all() {
        context.locale = locale;
        let vm = from_context(&context, SIZE);
        for lane in &vm.lanes {
            assert!(lane.summary.contains(&lane.head.name), "{}", lane.summary);
            assert!(!lane.summary.contains("%{"), "{}", lane.summary);
        }
        assert!(!format!("{:?}", vm.text).contains("%{"), "{:?}", vm.text);
        assert_eq!(vm.text.nodes.rows.len(), 7);
    }
    context.locale = Locale::EN;
    let vm = from_context(&context, SIZE);
    expect![
        "n3: Follower, term 8. Its log covers indexes 1 to 4. Committed up to 4, applied up to 4."
    ]
    .assert_eq(&vm.lanes[2].summary);
}

#[test]
fn hovering_an_entry_highlights_its_column_everywhere() {
    let run = figure_7();
    let mut context = DiagramContext::of_run(&run);
    context.hovered = Some(crate::context::Hover::Cell { node: 2, index: 5 });
    let vm = from_context(&context, SIZE);
    let column = vm.lanes[0].highlighted_column.expect("a column is highlighted");
    assert_eq!(column.x, vm.lanes[1].cells[4].x);
    assert!(vm.lanes.iter().all(|lane| lane.highlighted_column == Some(column)));
    assert_eq!(vm.ruler.ticks.iter().filter(|tick| tick.highlighted).count(), 1);
}

#[test]
fn a_compacted_log_begins_with_a_block_instead_of_columns() {
    let run = elected_cluster(3);
    let mut context =
        DiagramContext { evidence: Default::default(), ..DiagramContext::of_run(&run) };
    for node in &mut context.nodes {
        let log = &mut node.log;
        (log.snapshot, log.first, log.last, log.unstable_offset) =
            ((90_000, 1), 90_001, 90_003, 90_004);
        (log.committed, log.applying, log.applied, log.machine) = (90_003, 90_003, 90_003, 90_003);
        for progress in &mut node.progress {
            (progress.matched, progress.next) = (90_003, 90_004);
        }
    }
    let vm = from_context(&context, SIZE);
    let block = vm.lanes[0].snapshot.as_ref().expect("a block");
    assert_eq!(block.title, "≤ 90000 in a snapshot (t1)");
    assert!(block.width < 2 * vm.lanes[0].column_width, "{block:?}");
    for tick in &vm.ruler.ticks {
        assert!(tick.text.parse::<u64>().expect("an index") >= 90_000);
    }
}

#[test]
fn the_applied_bar_grows_when_an_entry_is_applied() {
    let (mut run, node) = cluster_with_proposal("x=1");
    let is_applied = |event: &Event| matches!(event, Event::Log(LogEvent::Applied { node: at, index: 2, .. }) if *at == node);
    step_until_event(&mut run, is_applied);
    let vm = from_context(&DiagramContext::of_run(&run), SIZE);
    let annotations = annotations(&vm.lanes[node as usize - 1]);
    assert!(annotations.contains(&"applied up to 2".to_owned()), "{annotations:?}");
}

#[test]
fn a_lane_reports_a_removed_node_or_a_stalled_disk() {
    let text = "cluster nodes=5\ncampaign 1\nrun 1s\ncrash 4\ncrash 5\n\
                propose-conf-change 1 r5\nrun 1s\nstall-disk 3 on";
    let run = script::play(text, &Default::default()).expect("the script is valid");
    let vm = from_context(&DiagramContext::of_run(&run.timeline), SIZE);
    let details: Vec<&str> = vm.lanes.iter().map(|lane| &*lane.head.detail).collect();
    assert_eq!(details[2..], ["term 1 · disk stalled", "term 1", "term 1 · not a member"]);
}

fn run_to_end(source: &str) -> Timeline {
    let mut run = script::open(source, &script::OpenOptions::default()).expect("the script runs");
    run.seek(run.len());
    run
}

#[test]
fn a_compacted_prefix_is_not_called_the_snapshot_if_that_covers_more() {
    let run = run_to_end(
        "cluster nodes=1 clock=off snapshots=10/4\ncampaign 1\nstabilize\nrepeat 9 propose 1 k{n}=1\nstabilize\n",
    );
    let vm = from_context(&DiagramContext::of_run(&run), SIZE);
    let block = vm.lanes[0].snapshot.as_ref().expect("the log is compacted");
    assert_eq!(block.title, "compacted ≤ 6, snapshot at 10");
}

#[test]
fn the_term_stays_visible_during_an_election_and_a_compact_ready_starts_with_its_write() {
    let run = run_to_end("cluster nodes=7 clock=off\ncampaign 1\nstabilize 1\ndeliver to=2\n");
    let vm = from_context(&DiagramContext::of_run(&run), SIZE);
    let details = Vec::from_iter(vm.lanes[..3].iter().map(|lane| lane.head.detail.clone()));
    expect!["term 1 | t1 · for n1 | term 0"].assert_eq(&details.join(" | "));

    let run = run_to_end("cluster nodes=7 clock=off\ncampaign 1\nstabilize\npropose 1 x=1\n");
    let vm = from_context(&DiagramContext::of_run(&run), SIZE);
    assert!(label_texts(&vm.lanes[0].labels).contains("Ready: persist entry 2, send 6 MsgApp"));
}
