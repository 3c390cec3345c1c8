//! The logs pane at important moments of real runs.
mod flights;
mod room;

use super::*;
use crate::i18n::Locale;
use crate::view_model::fixture::{
    act, elected, figure_7, leader, long_logs, long_moment, moment, propose, proposed, step_to,
};
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::input::{Input, NetworkInput, NodeInput};
use expect_test::{Expect, expect};
use std::fmt::Write;
use timeline::Timeline;

const SIZE: Size = Size::new(756.0, 640.0);

/// The lanes as text: role, then each entry as `term:text`, with `?` for unstable, `~` for written, `*` for highlighted.
fn sketch(vm: &LogsVm) -> String {
    let mut text = String::new();
    for lane in &vm.lanes {
        let head = &lane.head;
        let _ = write!(text, "{} {} {}", head.name, head.role_word, head.meta);
        if let Some(chip) = &head.chip {
            let pause = if chip.paused { " ||" } else { "" };
            let _ = write!(text, " [{}{pause}]", chip.text);
        }
        let _ = write!(text, " |");
        for cell in &lane.cells {
            let ink = match cell.durability {
                Durability::Unstable => "?",
                Durability::Written => "~",
                Durability::Stored => "",
            };
            let lit = if cell.lit { "*" } else { "" };
            let _ = write!(text, " {}:{}{ink}{lit}", cell.term, cell.text);
        }
        let _ = writeln!(text);
        for line in marks(lane) {
            let _ = writeln!(text, "   {line}");
        }
    }
    text
}

fn marks(lane: &LaneVm) -> Vec<String> {
    let mut marks: Vec<String> = lane.rails.iter().map(|rail| rail.title.clone()).collect();
    marks.extend(lane.belief.iter().map(|belief| belief.title.clone()));
    if let Some(refusal) = &lane.rejection {
        marks.push(format!("✗ {}", refusal.text));
    }
    if let Some(search) = &lane.search {
        marks.push(format!("looks for {}", search.text));
    }
    if let Some(gone) = &lane.ghosts {
        let cell = |ghost: &GhostVm| format!(" {}:{}", ghost.term, ghost.text);
        let cells: String = gone.cells.iter().map(cell).collect();
        let replaced = if gone.replaced { ", replaced" } else { "" };
        marks.push(format!("gone{cells}{replaced}"));
    }
    marks
}

fn check(run: &Timeline, expected: Expect) {
    expected.assert_eq(&sketch(&of_moment(&moment(run), SIZE)));
}

#[test]
fn an_idle_cluster_has_one_committed_and_applied_entry_everywhere() {
    check(
        &elected(3),
        expect![[r#"
            n1 Follower term 1 [Replicate] | 1:∅
               committed to 1
               applied to 1
               n2 believes of n1: Replicate, Match 1, Next 2. 0 of 8 appends under way.
            n2 Leader term 1 | 1:∅
               committed to 1
               applied to 1
            n3 Follower term 1 [Replicate] | 1:∅
               committed to 1
               applied to 1
               n2 believes of n3: Replicate, Match 1, Next 2. 0 of 8 appends under way.
        "#]],
    );
}

#[test]
fn a_proposal_is_unstable_at_the_leader_and_highlighted() {
    check(
        &proposed("x=1").0,
        expect![[r#"
            n1 Follower term 1 [Replicate] | 1:∅
               committed to 1
               applied to 1
               n2 believes of n1: Replicate, Match 1, Next 3. 1 of 8 appends under way.
            n2 Leader term 1 | 1:∅ 1:x=1?*
               committed to 1
               applied to 1
            n3 Follower term 1 [Replicate] | 1:∅
               committed to 1
               applied to 1
               n2 believes of n3: Replicate, Match 1, Next 3. 1 of 8 appends under way.
        "#]],
    );
}

#[test]
fn a_crash_shows_the_lost_unstable_tail() {
    let (mut run, node) = proposed("x=1");
    act(&mut run, Input::Node(node, NodeInput::Crash));
    check(
        &run,
        expect![[r#"
            n1 Follower term 1 | 1:∅
               committed to 1
               applied to 1
            n2 Down term 1 | 1:∅
               committed to 1, which this node does not know yet
               gone 1:x=1
            n3 Follower term 1 | 1:∅
               committed to 1
               applied to 1
        "#]],
    );
}

#[test]
fn a_rejection_marks_the_compared_index() {
    let mut run = figure_7();
    step_to(&mut run, |event| {
        matches!(event, Event::Log(LogEvent::AppRejected { follower: 7, .. }))
    });
    let vm = of_moment(&moment(&run), SIZE);
    expect![[r#"
        committed to 3
        applied to 3
        n1 believes of n7: Probe, Match 0, Next 11. Paused: one append is under way, and a probe waits for its answer.
        ✗ 3, not 6"#]].assert_eq(&marks(&vm.lanes[6]).join("\n"));
}

#[test]
fn an_arc_shows_how_the_leader_moves_next() {
    let mut run = figure_7();
    step_to(&mut run, |event| {
        matches!(
            event,
            Event::Log(LogEvent::RejectHandled { follower: 7, .. })
        )
    });
    let vm = of_moment(&moment(&run), SIZE);
    let lane = &vm.lanes[6];
    expect![[r#"
        committed to 3
        applied to 3
        n1 believes of n7: Probe, Match 0, Next 4. Paused: one append is under way, and a probe waits for its answer.
        ✗ 3, not 6"#]].assert_eq(&marks(lane).join("\n"));
    let arc = lane.rejection.as_ref().and_then(|refusal| refusal.arc);
    let (from, to) = arc.expect("an arc");
    assert!(
        to < from && lane.belief.as_ref().is_some_and(|belief| belief.next == to),
        "the arc ends at Next: {from} to {to}"
    );
}

#[test]
fn overwritten_entries_are_shown_as_replaced() {
    let mut run = figure_7();
    step_to(&mut run, |event| {
        matches!(event, Event::Log(LogEvent::Truncated { node: 7, .. }))
    });
    let vm = of_moment(&moment(&run), SIZE);
    expect![[r#"
        committed to 9
        applied to 3
        n1 believes of n7: Probe, Match 0, Next 4. Paused: one append is under way, and a probe waits for its answer.
        gone 2: 2: 2: 3: 3: 3: 3: 3:, replaced"#]].assert_eq(&marks(&vm.lanes[6]).join("\n"));
}

#[test]
fn shows_the_progress_of_the_selected_or_else_the_latest_leader() {
    let mut run = elected(5);
    let isolated = leader(&run);
    act(
        &mut run,
        Input::Network(NetworkInput::Isolate { node: isolated }),
    );
    let is_elected = |event: &Event| matches!(event, Event::Node(NodeEvent::RoleChanged { to, .. }) if *to == raft_core::StateType::Leader);
    step_to(&mut run, is_elected);
    let mut moment = moment(&run);
    let latest = moment.leaders()[0].id;
    for (selected, shown) in [(None, latest), (Some(isolated), isolated)] {
        moment.selected = selected;
        let vm = of_moment(&moment, SIZE);
        let (leader, followers): (Vec<_>, _) = vm.lanes.iter().partition(|lane| lane.id == shown);
        for lane in followers {
            let hue = lane.belief.as_ref().map(|belief| belief.hue);
            assert_eq!(hue, Some(leader[0].head.hue));
        }
    }
}

#[test]
fn the_second_side_of_a_split_network_follows_the_first() {
    let mut run = elected(5);
    let groups = vec![vec![1, 4], vec![2, 3, 5]];
    act(&mut run, Input::Network(NetworkInput::Partition { groups }));
    let vm = of_moment(&moment(&run), SIZE);
    let ids: Vec<_> = vm.lanes.iter().map(|lane| lane.id).collect();
    assert_eq!(ids, [1, 4, 2, 3, 5]);
    assert_eq!(vm.cut.map(|(lane, _)| lane), Some(2));
}

#[test]
fn paper_depth_hides_the_progress() {
    let run = elected(3);
    let mut moment = moment(&run);
    moment.depth = crate::store::prefs::Depth::Paper;
    for lane in of_moment(&moment, SIZE).lanes {
        assert!(lane.belief.is_none() && lane.head.chip.is_none());
    }
}

#[test]
fn an_unaffected_lane_stays_equal() {
    let mut run = elected(3);
    let node = leader(&run) % 3 + 1;
    step_to(&mut run, |event| {
        matches!(event, Event::Node(NodeEvent::Ticked { .. }))
    });
    let before = of_moment(&moment(&run), SIZE);
    act(&mut run, Input::Node(node, NodeInput::Crash));
    let after = of_moment(&moment(&run), SIZE);
    for (before, after) in before.lanes.iter().zip(&after.lanes) {
        assert_eq!(before == after, before.id != node, "n{}", before.id);
    }
}

#[test]
fn markup_in_a_value_stays_text() {
    let value = "<img src=x onerror=alert(1)>";
    let (run, node) = proposed(value);
    let vm = of_moment(&moment(&run), SIZE);
    let cell = &vm.lanes[node as usize - 1].cells[1];
    let start = cell.text.strip_suffix('…').expect("it is too long");
    assert!(value.starts_with(start), "{start}");
    assert!(cell.title.contains(value));
}

#[test]
fn long_logs_read_few_entries_and_show_the_important_ones() {
    let logs = long_logs();
    let moment = long_moment(&logs);
    let frame = Frame::new(SIZE, (3, 0), true, 0, (100, 100));
    let columns = Columns::choose(&moment, frame.width, frame.widths(0));
    for index in [59_980, 59_990, 60_000, 100_000, 100_001] {
        assert!(columns.shows(index), "{index} in {:?}", columns.spans);
    }
    let right = columns.left(columns.last() + 1);
    assert!(right <= frame.width, "{right} of {}", frame.width);
    for lane in of_moment(&moment, SIZE).lanes {
        assert!(lane.cells.len() + lane.folds.len() < 24);
    }
    let read = logs.entries_read.get();
    assert!(read < 1_000, "{read} entries were asked for");
}

#[test]
fn a_log_that_nearly_fits_shows_every_term_instead_of_folding() {
    let run = figure_7();
    let size = Size::new(540.0, 500.0);
    let vm = of_moment(&moment(&run), size);
    assert_eq!(vm.frame.text, CellText::Digit);
    let leader = &vm.lanes[0];
    assert!(leader.folds.is_empty() && leader.cells.len() >= 10);
    assert!(leader.cells.iter().all(|cell| cell.text.is_empty()));
}

#[test]
fn indexes_are_laid_out_from_left_to_right() {
    let logs = long_logs();
    let frame = Frame::new(SIZE, (3, 0), true, 0, (100, 100));
    let columns = Columns::choose(&long_moment(&logs), 500, frame.widths(0));
    let mut before = 0;
    for index in (0..=100_010).step_by(7) {
        let (left, right) = (columns.left(index), columns.right(index));
        assert!(
            left <= right && before <= left,
            "{index}: {left}..{right} after {before}"
        );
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
    let mut moment = moment(&run);
    for locale in Locale::all() {
        moment.locale = locale;
        let vm = of_moment(&moment, SIZE);
        for lane in &vm.lanes {
            assert!(lane.sentence.contains(&lane.head.name), "{}", lane.sentence);
            for text in lane.facts.iter().chain([&lane.sentence]) {
                assert!(!text.contains("picture.") && !text.contains("%{"), "{text}");
            }
        }
        assert_eq!(vm.table.rows.len(), 7);
    }
    moment.locale = Locale::EN;
    let vm = of_moment(&moment, SIZE);
    expect!["n3: Follower, term 8. Its log goes from 1 to 4. Committed to 4, applied to 4."]
        .assert_eq(&vm.lanes[2].sentence);
}

#[test]
fn hovering_an_entry_highlights_its_column_everywhere() {
    let run = figure_7();
    let mut moment = moment(&run);
    moment.hovered = Some(crate::action::Hover::Cell { node: 2, index: 5 });
    let vm = of_moment(&moment, SIZE);
    let column = vm.lanes[0].band.expect("a lit column");
    assert_eq!(column.0, vm.lanes[1].cells[4].x);
    assert!(vm.lanes.iter().all(|lane| lane.band == Some(column)));
    assert_eq!(vm.ruler.ticks.iter().filter(|tick| tick.lit).count(), 1);
}

#[test]
fn a_compacted_log_begins_with_a_block_instead_of_columns() {
    let run = elected(3);
    let mut moment = moment(&run);
    for node in &mut moment.nodes {
        let log = &mut node.log;
        (log.snapshot, log.first, log.last, log.unstable_offset) =
            ((90_000, 1), 90_001, 90_003, 90_004);
        (log.committed, log.applying, log.applied) = (90_003, 90_003, 90_003);
        for progress in &mut node.progress {
            (progress.matched, progress.next) = (90_003, 90_004);
        }
    }
    let vm = of_moment(&moment, SIZE);
    let block = vm.lanes[0].snapshot.as_ref().expect("a block");
    assert_eq!(block.title, "≤ 90000 in a snapshot (t1)");
    assert!(block.width < 120, "{block:?}");
    for tick in &vm.ruler.ticks {
        assert!(tick.text.parse::<u64>().expect("an index") >= 90_000);
    }
}

#[test]
fn the_rail_moves_when_an_entry_is_applied() {
    let (mut run, node) = proposed("x=1");
    let is_applied = |event: &Event| matches!(event, Event::Log(LogEvent::Applied { node: at, index: 2, .. }) if *at == node);
    step_to(&mut run, is_applied);
    let vm = of_moment(&moment(&run), SIZE);
    let marks = marks(&vm.lanes[node as usize - 1]);
    assert!(marks.contains(&"applied to 2".to_owned()), "{marks:?}");
}

#[test]
fn a_lane_says_that_its_node_was_removed_or_that_its_disk_stalls() {
    let text = "cluster nodes=5\ncampaign 1\nrun 1s\ncrash 4\ncrash 5\n\
                propose-conf-change 1 r5\nrun 1s\nstall-disk 3 on";
    let run = script::play(text, &Default::default()).expect("it plays");
    let vm = of_moment(&moment(&run.timeline), SIZE);
    let said: Vec<&str> = vm.lanes.iter().map(|lane| &*lane.head.meta).collect();
    assert_eq!(said[2..], ["disk stalls", "term 1", "no member"]);
}
