//! Reads the chart by its labels, and compares it with the simulator's own list of requests.

use super::timeline::chart_timeline;
use super::{DrawingVm, chart, draw_compared, of_slide};
use crate::action::{Addition, Lecture, Time, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::store::screen::sizes::{MeasuredPane, Size};
use crate::view_model::history::{RowVm, recent};
use crate::view_model::lecture::drawing::{SlideDrawingVm, slide_drawing};
use crate::view_model::share::picture::diagrams;
use cluster::view::RequestOutcome;
use diagram::Rect;
use std::rc::Rc;

fn after_crash(nodes: u64, rate: u64) -> Store {
    let mut store = Store::with_options(&[("depth", "etcd"), ("keys", "page")]);
    store.open_script_text(&format!("cluster nodes={nodes} seed=1\ncampaign 1\nrun 500ms\nload {rate}/s\nrun 1s\ncrash 1\nrun 3s\nrestart 1\nrun 300ms\nset fsync=200ms node=2\nrun 2s"));
    store.complete(Time::End);
    store
}

fn drawing(store: &Store) -> Rc<DrawingVm> {
    chart(store).drawing.unwrap()
}

fn responses(store: &Store) -> Rc<DrawingVm> {
    chart_timeline(store).unwrap().drawing
}

fn shapes(drawing: &DrawingVm, class: &str) -> Vec<Rect> {
    drawing.layers.iter().filter(|it| it.class == class).flat_map(|it| it.shapes.clone()).collect()
}

#[test]
fn every_write_is_drawn_where_the_labels_say_and_nothing_else_is() {
    for rate in [5, 80] {
        let mut store = after_crash(3, rate);
        store.reduce(View::Resized(MeasuredPane::Timeline, Size::new(900.0, 156.0)));
        let vm = responses(&store);
        let label =
            |words| vm.texts.iter().rfind(|it| it.words == words).expect(words).area.centre();
        let x_of = |ms: u64| label("0 s").x + (label("6 s").x - label("0 s").x) * ms as i32 / 6_000;
        let (high_ms, high) = if vm.texts.iter().any(|it| it.words == "500 ms") {
            (500.0, "500 ms")
        } else {
            (400.0, "400 ms")
        };
        let (low, high) = (f64::from(label("100 ms").y), f64::from(label(high).y));
        let y_of = |ms: u64| {
            (low + (high - low) * ((ms as f64).sqrt() - 10.0) / (f64::sqrt(high_ms) - 10.0)) as i32
        };
        let (mut dots, mut crosses) = (Vec::new(), Vec::new());
        for request in store.lab().finished_requests(usize::MAX) {
            let (end, x) = (request.ending.unwrap(), x_of(request.asked_ms));
            match end.outcome {
                RequestOutcome::Answered { .. } => {
                    dots.push((x, y_of(end.at_ms - request.asked_ms)))
                }
                _ => crosses.push((x, label("failed").y)),
            }
        }
        let ranges =
            Vec::from_iter(shapes(&vm, "chart__dot").iter().map(|it| (it.x, it.y, it.bottom())));
        let centres = shapes(&vm, "chart__failed").into_iter().map(Rect::centre);
        for (writes, drawn) in
            [(dots, ranges), (crosses, centres.map(|it| (it.x, it.y, it.y)).collect())]
        {
            let covers = |(x, top, bottom): (i32, i32, i32), write: &(i32, i32)| {
                (x - write.0).abs() <= 1 && (top - 2..=bottom + 2).contains(&write.1)
            };
            assert!(
                !writes.is_empty()
                    && writes.iter().all(|write| drawn.iter().any(|it| covers(*it, write)))
            );
            let mut ends =
                drawn.iter().flat_map(|&(x, top, bottom)| [(x, top, top), (x, bottom, bottom)]);
            assert!(ends.all(|end| writes.iter().any(|write| covers(end, write))));
        }
        for (line, at_ms) in shapes(&vm, "chart__fault").iter().zip([1_500, 4_500, 4_800]) {
            assert!(
                (line.x - x_of(at_ms)).abs() <= 1 && vm.axis.time_at(line.x).abs_diff(at_ms) < 30
            );
        }
    }
}

#[test]
fn the_writes_of_two_compared_runs_never_become_one_range() {
    let mut store = Store::fresh();
    store.open_script_text("cluster nodes=3 seed=1\ncampaign 1\nrun 500ms\nput 1 x=1\nrun 1s");
    let scene = store.scene();
    let vm = store.run.with_whole_history(scene.depth, |history| {
        let run = ("run".to_owned(), &history.measurements);
        draw_compared(scene, &[run.clone(), run], 400.0).unwrap()
    });
    assert_eq!(Vec::from_iter(shapes(&vm, "chart__dot").iter().map(|it| it.height)), [0, 0]);
}

#[test]
fn no_text_meets_another_or_the_edge() {
    for nodes in [3, 9] {
        let mut store = after_crash(nodes, 5);
        for (locale, width, height) in Locale::all()
            .flat_map(|it| [(it, 290.0, 200.0), (it, 400.0, 400.0), (it, 900.0, 800.0)])
        {
            store.reduce(View::Locale(locale));
            store.reduce(View::Resized(MeasuredPane::Chart, Size::new(width, height)));
            store.reduce(View::Resized(
                MeasuredPane::Timeline,
                Size::new(width + 200.0, height / 2.6),
            ));
            for vm in [drawing(&store), responses(&store), of_slide(store.scene()).unwrap().into()]
            {
                for (at, text) in vm.texts.iter().enumerate() {
                    let own = text.area;
                    assert!(
                        own.x >= 0 && own.right() <= vm.width && own.bottom() <= vm.height,
                        "{text:?}"
                    );
                    let meets = |it: Rect| {
                        own.x < it.right()
                            && it.x < own.right()
                            && own.y < it.bottom()
                            && it.y < own.bottom()
                    };
                    assert_eq!(vm.texts[..at].iter().find(|it| meets(it.area)), None, "{text:?}");
                }
            }
        }
    }
}

#[test]
fn seeking_and_a_link_give_the_same_chart() {
    let mut store = after_crash(3, 5);
    store.complete(Time::Skip);
    let (at_end, periods) = (chart(&store), recent(store.scene()).rows);
    let words = |rows: Vec<RowVm>| {
        Vec::from_iter(rows.into_iter().map(|it| (it.times, it.text, it.reason)))
    };
    assert!(!periods.is_empty());
    store.reduce(Time::SeekTime(2_000));
    assert!((1_900..=2_000).contains(&store.lab().now_ms()));
    assert_eq!(chart(&store).table, at_end.table);
    let linked = Store::with_options(&[
        ("depth", "etcd"),
        ("link", &store.screen().share_fragment(&store.playback).unwrap()),
    ]);
    assert_eq!(chart(&linked), chart(&store));
    for same in [&store, &linked] {
        assert_eq!(words(recent(same.scene()).rows), words(periods.clone()));
    }
    store.reduce(Time::End);
    assert_eq!(chart(&store), at_end);
}

#[test]
fn the_time_since_a_fault_restricts_the_figures() {
    let mut store = after_crash(3, 5);
    let since_restart = chart(&store).periods.into_iter().find(|it| it.label.contains("restart"));
    store.reduce(since_restart.unwrap().action);
    let table = chart(&store).table;
    let counts = [0, 1, 2, 5].map(|row| table[row].1.parse::<u64>().unwrap());
    assert_eq!((counts[0] + counts[2], counts[1], counts[3]), (12, 0, 0), "{table:?}");
}

#[test]
fn a_slide_keeps_the_chart() {
    let mut store = after_crash(3, 5);
    let figures = drawing(&store).description.clone();
    store.reduce(View::OpenTab(Tab::Chart));
    store.act(Lecture::Add(Addition::Screen));
    store.reduce(Lecture::OpenSaved(1, 0));
    assert!(
        matches!(slide_drawing(&store), Some(SlideDrawingVm::Chart(it)) if it.description == figures)
    );
}

#[test]
fn a_period_is_shaded_under_its_failed_writes_and_a_click_goes_to_its_start() {
    let mut store = after_crash(3, 5);
    let vm = chart_timeline(&store).unwrap();
    let (shade, crosses) =
        (shapes(&vm.drawing, "chart__bad")[0], shapes(&vm.drawing, "chart__failed"));
    assert!(crosses.iter().all(|it| shade.x <= it.x && it.right() <= shade.right()));
    let label = vm.drawing.texts.iter().find(|it| it.words == "n1 crashes").unwrap();
    assert!((label.area.centre().x - shade.centre().x).abs() <= 1);
    assert_eq!(vm.period_start_at(shade.right() + 2), None);

    store.reduce(Time::Seek(vm.period_start_at(shade.centre().x).unwrap()));
    let requests = store.lab().cluster().unwrap().open_requests();
    assert_eq!(requests.last().unwrap().asked_ms, store.lab().now_ms());
    let vm = chart_timeline(&store).unwrap();
    assert_eq!((vm.cursor, vm.period_start_at(shade.centre().x)), (crosses[0].centre().x, None));
}

#[test]
fn of_several_periods_the_one_that_harms_most_writes_is_called_the_worst() {
    let mut store = Store::fresh();
    store.open_script_text(
        "cluster nodes=3 seed=1\ncampaign 1\nrun 500ms\nload 5/s\nset fsync=400ms node=1\nrun 6s\n\
         set fsync=10ms node=1\nrun 6s\ncrash 1\nrun 6s",
    );
    store.reduce(Time::End);
    let vm = chart_timeline(&store).unwrap();
    let labels = Vec::from_iter(vm.drawing.texts.iter().map(|it| &*it.words));
    assert!(
        labels.contains(&"worst: slow disk on n1") && labels.contains(&"n1 crashes"),
        "{labels:?}"
    );
}

#[test]
fn the_worst_is_the_shade_with_most_writes_even_if_it_has_several_periods() {
    let mut store = Store::fresh();
    store.open_script_text(
        "cluster nodes=3 seed=1\ncampaign 1\nrun 500ms\nload 20/s\ncrash 2\npause 3\nrun 2s\n\
         crash 3\nrun 2s\nrestart 2\nrestart 3\nrun 6s\nset fsync=400ms\nrun 3s\nset fsync=10ms\nrun 4s",
    );
    store.complete(Time::End);
    let vm = chart_timeline(&store).unwrap();
    let worst = vm.drawing.texts.iter().find(|it| it.words.starts_with("worst: ")).unwrap();
    assert!(worst.words.contains(" down"), "{}", worst.words);
}

#[test]
fn a_tick_names_all_its_faults_where_they_take_effect() {
    let mut store = Store::fresh();
    store.open_script_text(
        "cluster nodes=3 seed=1\ncampaign 1\nrun 500ms\nload 5/s\nrun 500ms\nset inflight=1\nrun 1s
        set fsync=90ms node=2\nset fsync=90ms node=3\nrun 1s\ntransfer-leadership from=1 to=2\nrun 2s",
    );
    let names = Vec::from_iter(responses(&store).faults.iter().map(|it| it.tip.words.clone()));
    expect_test::expect![[r#"
        2 s: fsync 90 ms (n2), fsync 90 ms (n3)
        3 s: transfer to n2
        3.2 s: inflight=1"#]]
    .assert_eq(&names.join("\n"));
}

#[test]
fn an_exported_picture_has_the_chart_that_is_in_the_place_of_the_timeline() {
    let mut store = after_crash(3, 5);
    store.reduce(View::Resized(MeasuredPane::Timeline, Size::new(900.0, 156.0)));
    assert!(store.screen().has_chart_as_timeline());
    assert!(diagrams(&store).contains(&responses(&store).still()));
}
