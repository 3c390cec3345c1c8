//! Tests of which arrangement is chosen for a pane.
use super::*;
use std::fmt::Write;

#[test]
fn free_play_takes_the_first_arrangement_that_fits() {
    let mut table = String::new();
    let panes = [
        ("app", APP),
        ("laptop", PaneSize::new(844.0, 413.0)),
        ("embed", EMBED),
        ("small app", PaneSize::new(590.0, 596.0)),
        ("phone", PHONE),
    ];
    for (name, size) in panes {
        for (nodes, depth) in
            [3, 5, 7, 9].into_iter().flat_map(|it| Depth::ALL.map(|depth| (it, depth)))
        {
            let run = elected_cluster(nodes);
            let vm = checked(&in_view(&run, depth), size);
            let height = vm.ruler.height + vm.overlay.height;
            assert_eq!(vm.scrolls, f64::from(height) > size.height);
            let Arrangement { lane, cell, has_deleted_row, .. } = vm.arrangement;
            let (deleted, scrolls) = (
                if has_deleted_row { ", deleted" } else { "" },
                if vm.scrolls { ", scrolls" } else { "" },
            );
            let _ =
                writeln!(table, "{name}, {nodes}, {depth:?}: {lane:?}, {cell:?}{deleted}{scrolls}");
        }
    }
    expect![[r#"
        app, 3, Paper: Tall, Full, deleted
        app, 3, Etcd: Tall, Full, deleted
        app, 5, Paper: Low, Full
        app, 5, Etcd: Low, Full
        app, 7, Paper: Low, Flat
        app, 7, Etcd: Low, Flat
        app, 9, Paper: Low, Flat, scrolls
        app, 9, Etcd: Low, Flat, scrolls
        laptop, 3, Paper: Medium, Flat, deleted
        laptop, 3, Etcd: Medium, Flat, deleted
        laptop, 5, Paper: Low, Flat
        laptop, 5, Etcd: Low, Flat
        laptop, 7, Paper: Low, Flat, scrolls
        laptop, 7, Etcd: Low, Flat, scrolls
        laptop, 9, Paper: Low, Flat, scrolls
        laptop, 9, Etcd: Low, Flat, scrolls
        embed, 3, Paper: Medium, Full, deleted
        embed, 3, Etcd: Medium, Full, deleted
        embed, 5, Paper: Low, Flat
        embed, 5, Etcd: Low, Flat
        embed, 7, Paper: Low, Flat, scrolls
        embed, 7, Etcd: Low, Flat, scrolls
        embed, 9, Paper: Low, Flat, scrolls
        embed, 9, Etcd: Low, Flat, scrolls
        small app, 3, Paper: Narrow, Full
        small app, 3, Etcd: Narrow, Full
        small app, 5, Paper: Narrow, Flat
        small app, 5, Etcd: Narrow, Flat
        small app, 7, Paper: Low, Flat
        small app, 7, Etcd: Low, Flat
        small app, 9, Paper: Low, Flat, scrolls
        small app, 9, Etcd: Low, Flat, scrolls
        phone, 3, Paper: Narrow, Full
        phone, 3, Etcd: Narrow, Full
        phone, 5, Paper: Narrow, Flat
        phone, 5, Etcd: Narrow, Flat
        phone, 7, Paper: Narrow, Flat, scrolls
        phone, 7, Etcd: Narrow, Flat, scrolls
        phone, 9, Paper: Narrow, Flat, scrolls
        phone, 9, Etcd: Narrow, Flat, scrolls
    "#]]
    .assert_eq(&table);
}

#[test]
fn adding_nodes_never_returns_to_an_earlier_lane_form_or_hides_the_commands() {
    let runs = Vec::from_iter((1..=9).map(elected_cluster));
    for size in super::random::PANES {
        for depth in Depth::ALL {
            let request = |run| in_view(run, depth);
            let taken =
                Vec::from_iter(runs.iter().map(|run| checked(&request(run), size).arrangement));
            assert!(
                taken.iter().all(|it| matches!(it.cell, CellSize::Full | CellSize::Flat)),
                "{size:?}"
            );
            let mut lanes = Vec::from_iter(taken.iter().map(|it| it.lane));
            lanes.dedup();
            let returns = (1..lanes.len()).any(|at| lanes[..at].contains(&lanes[at]));
            assert!(!returns, "{size:?}: {lanes:?}");
            assert!(size.width < 620.0 || !lanes.contains(&LaneForm::Narrow), "{size:?}");
        }
    }
}

#[test]
fn a_flat_cell_widens_for_its_term_and_its_command_unless_that_is_very_long() {
    let run = run_to_end(
        "cluster nodes=7 clock=off\ndisk 1 9:a=1 term=43\ncampaign 1\nstabilize\npropose 1 x=green\npropose 1 background=green\n",
    );
    let vm = checked(&of_run(&run), APP);
    assert_eq!(vm.arrangement.cell, CellSize::Flat);
    assert_eq!(vm.lane(1).words(Role::Cell), "9 a=1 | 44 no-op | 44 x=green | 44 write");
    assert_eq!(vm.lane(1).words(Role::Caption), "background=green");
}

#[test]
fn cells_shrink_for_unsettled_entries_and_grow_at_the_first_action_after_those_fit() {
    let mut run = run_to_end("cluster nodes=3\ncampaign 1\nrun 1s\nrepeat 12 propose 1 x={n}\n");
    let look =
        |run: &Timeline| (draw(run).arrangement.cell, draw(run).ruler.all(Role::Fold).count());
    assert_eq!(look(&run), (CellSize::Small, 0));
    step_until_event(&mut run, |event| {
        matches!(event, Event::Log(LogEvent::Committed { to: 13, .. }))
    });
    let committed = run.position();
    assert_eq!(look(&run), (CellSize::Small, 0));
    propose(&mut run, 1, "y=1");
    assert_eq!(look(&run), (CellSize::Full, 1));
    run.seek(committed);
    assert_eq!(look(&run), (CellSize::Small, 0), "a picture is a function of the position");
}

#[test]
fn a_conflict_is_not_folded() {
    let source = "cluster nodes=3 clock=off\ndisk 1 1:a 1:b 3:c\ndisk 2 1:a 1:b 3:c\ndisk 3 1:a 1:b 2:z\n\
                  isolate 3\ncampaign 1\nstabilize\nrepeat 30 propose 1 x={n}\nstabilize\npropose 1 y=1\n";
    let vm = draw(&run_to_end(source));
    assert!(vm.ruler.all(Role::Fold).count() > 0);
    assert_eq!(vm.lane(3).words(Role::Cell), "2 z");
}

#[test]
fn figure_7_has_all_its_entries_in_the_app_and_in_an_embed() {
    let run = figure_7();
    for size in [APP, EMBED] {
        let vm = checked(&of_run(&run), size);
        assert_eq!(vm.lane(5).all(Role::Cell).count(), 12, "{size:?}");
    }
}

#[test]
fn drawing_long_logs_reads_few_entries_and_does_not_abbreviate_indexes() {
    let logs = long_logs();
    let request = Request { evidence: Default::default(), ..of_run(&logs.run) };
    let vm = crate::logs::draw(&long_logs_context(&request, &logs), APP);
    assert_eq!(overlaps::faults(&vm), [""; 0]);
    assert_eq!(vm.lane(1).all(Role::Cell).last().map(|it| it.id), Some(100_000));
    assert!(vm.lane(1).words(Role::Value).contains("Storage 1–100000"));
    let read = logs.entries_read.get();
    assert!(read < 1_000, "{read} entries were read");
    for size in [EMBED, PHONE] {
        checked(&request, size);
    }
}

#[test]
fn huge_numbers_and_a_tiny_pane_scroll_instead_of_overlapping() {
    let run = run_to_end(
        "cluster nodes=2 clock=off\ndisk 1 4000000000:a term=4000000000 snapshot=900000000000 snapshot-term=7\n",
    );
    for size in [APP, PHONE, PaneSize::new(120.0, 40.0)] {
        for depth in Depth::ALL {
            let vm = checked(&in_view(&run, depth), size);
            assert!(vm.scrolls || f64::from(vm.ruler.width) <= size.width);
            assert!(vm.lane(1).words(Role::Cell).starts_with("4000000000"));
        }
    }
}

#[test]
fn an_index_that_answers_a_question_is_clickable_past_the_end_of_the_logs() {
    let run = elected_cluster(3);
    let mut request = of_run(&run);
    request.highlights.asks_index = true;
    let vm = checked(&request, APP);
    let targets = Vec::from_iter(vm.ruler.all(Role::Index).map(|it| it.target));
    assert_eq!(targets, Vec::from_iter((1..=9).map(|index| Some(Target::Answer(index)))));
}
