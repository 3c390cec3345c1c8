//! The logs pane at important moments of real runs.
mod flights;
mod room;

use super::*;
use crate::i18n::Locale;
use crate::view_model::fixture::{
    act, elected, figure_7, leader, long_logs, long_moment, moment, propose, step_to,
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
    marks.extend(
        lane.rejection
            .iter()
            .map(|refusal| format!("✗ {}", refusal.text)),
    );
    marks.extend(
        lane.search
            .iter()
            .map(|search| format!("looks for {}", search.text)),
    );
    marks.extend(lane.ghosts.iter().map(|gone| {
        let cells: Vec<String> = gone
            .cells
            .iter()
            .map(|ghost| format!("{}:{}", ghost.term, ghost.text))
            .collect();
        let replaced = if gone.replaced { ", replaced" } else { "" };
        format!("gone {}{replaced}", cells.join(" "))
    }));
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
    let mut run = elected(3);
    let node = leader(&run);
    propose(&mut run, node, "x=1");
    check(
        &run,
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
    let mut run = elected(3);
    let node = leader(&run);
    propose(&mut run, node, "x=1");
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
    let (from, to) = lane
        .rejection
        .as_ref()
        .and_then(|refusal| refusal.arc)
        .expect("an arc");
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
        let followers = vm.lanes.iter().filter(|lane| lane.id != shown);
        let hue = vm
            .lanes
            .iter()
            .find(|lane| lane.id == shown)
            .map(|lane| lane.head.hue);
        assert!(
            followers
                .clone()
                .all(|lane| lane.belief.as_ref().map(|belief| belief.hue) == hue)
        );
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
    let vm = of_moment(&moment, SIZE);
    assert!(
        vm.lanes
            .iter()
            .all(|lane| lane.belief.is_none() && lane.head.chip.is_none())
    );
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
    assert_ne!(
        before.lanes[node as usize - 1],
        after.lanes[node as usize - 1]
    );
    let same = before
        .lanes
        .iter()
        .zip(&after.lanes)
        .filter(|(a, b)| a == b)
        .count();
    assert_eq!(same, 2);
}

#[test]
fn markup_in_a_value_stays_text() {
    let mut run = elected(3);
    let node = leader(&run);
    let value = "<img src=x onerror=alert(1)>";
    propose(&mut run, node, value);
    let vm = of_moment(&moment(&run), SIZE);
    let cell = vm.lanes[node as usize - 1]
        .cells
        .last()
        .expect("the proposed entry");
    assert!(
        cell.text.ends_with('…') && value.starts_with(cell.text.trim_end_matches('…')),
        "{}",
        cell.text
    );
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
    assert!(
        columns.left(columns.last() + 1) <= frame.width,
        "{} of {}",
        columns.left(columns.last() + 1),
        frame.width
    );
    let vm = of_moment(&moment, SIZE);
    assert!(
        logs.entries_read.get() < 1_000,
        "{} entries were asked for",
        logs.entries_read.get()
    );
    assert!(
        vm.lanes
            .iter()
            .all(|lane| lane.cells.len() + lane.folds.len() < 24)
    );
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
    let moment = long_moment(&logs);
    let columns = Columns::choose(
        &moment,
        500,
        Frame::new(SIZE, (3, 0), true, 0, (100, 100)).widths(0),
    );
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
            assert!(
                lane.sentence.contains(&lane.head.name) && !lane.sentence.contains("picture."),
                "{}",
                lane.sentence
            );
            assert!(
                lane.facts
                    .iter()
                    .all(|fact| !fact.contains("picture.") && !fact.contains("%{")),
                "{:?}",
                lane.facts
            );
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
    assert!(
        vm.ruler
            .ticks
            .iter()
            .all(|tick| tick.text.parse::<u64>().expect("an index") >= 90_000)
    );
}

#[test]
fn the_rail_moves_when_an_entry_is_applied() {
    let mut run = elected(3);
    let node = leader(&run);
    propose(&mut run, node, "x=1");
    let is_applied = |event: &Event| matches!(event, Event::Log(LogEvent::Applied { node: at, index: 2, .. }) if *at == node);
    step_to(&mut run, is_applied);
    let vm = of_moment(&moment(&run), SIZE);
    let marks = marks(&vm.lanes[node as usize - 1]);
    assert!(marks.contains(&"applied to 2".to_owned()), "{marks:?}");
}
