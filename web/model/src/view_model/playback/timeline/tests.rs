//! Tests of the timeline, including that its size stays bounded.
use super::*;
use crate::action::{Command, Time, View};
use crate::store::Store;
use crate::store::screen::presentation::WHOLE_RUN_ZOOM;
use crate::view_model::fixture::{elected_cluster, figure_7, leader, propose, push_input};
use cluster::input::{Input, NodeInput};
use diagram::Role;
use diagram::fixture::overlaps;
use test_support::sweep;
use timeline::{Stop, Timeline};

fn timeline_of(run: &Timeline) -> TimelineVm {
    from_timeline(run, (900, 92), Locale::EN, TimelineOptions::default())
}

fn long_run(steps: usize) -> Timeline {
    let mut run = elected_cluster(5);
    while run.len() < steps {
        let node = leader(&run);
        propose(&mut run, node, "x=1");
        for _ in 0..40 {
            run.step();
        }
    }
    run
}

fn estimated_markup_bytes(vm: &TimelineVm) -> usize {
    let paths = vm.drawing.messages.iter().chain(&vm.drawing.markers);
    let bands = vm.drawing.lanes.iter().map(|lane| lane.bands.len() * 60);
    paths.map(|path| path.data.len()).chain(bands).sum()
}

fn has_class(paths: &[PathVm], class: &str) -> bool {
    paths.iter().any(|path| path.class.ends_with(class))
}

#[test]
fn the_bands_of_a_lane_do_not_overlap_and_end_with_the_current_role_and_term() {
    let run = figure_7();
    let vm = timeline_of(&run);
    assert_eq!(vm.drawing.lanes.len(), 7);
    let first = &vm.drawing.lanes[0];
    let last = first.bands.last().expect("n1 has a band");
    assert_eq!((last.role, last.hue), (RoleStyle::Leader, 8));
    assert!(
        first.bands.windows(2).all(|pair| pair[0].right <= pair[1].left),
        "bands do not overlap: {:?}",
        first.bands
    );
}

#[test]
fn a_click_at_the_cursor_selects_the_current_position() {
    let mut run = long_run(600);
    for target in [0, 17, 130, 333, 599] {
        run.seek(target);
        let vm = timeline_of(&run);
        assert_eq!(vm.position, target);
        let axis = &vm.drawing.axis;
        assert!((axis.left..=axis.right).contains(&vm.cursor), "{} at {target}", vm.cursor);
        let found = axis.position(f64::from(vm.cursor), 20.0);
        let (expected, actual) = (run.summary_at(target).ordinal, run.summary_at(found).ordinal);
        assert!(expected.abs_diff(actual) <= 1, "event {actual} instead of {expected}");
    }
}

#[test]
fn a_click_outside_the_axis_selects_its_ends() {
    let run = elected_cluster(3);
    let axis = timeline_of(&run).drawing.axis.clone();
    assert_eq!(axis.position(-50.0, 10.0), 0);
    assert_eq!(
        run.summary_at(axis.position(5_000.0, 10.0)).ordinal,
        run.summary_at(run.len()).ordinal
    );
}

#[test]
fn ten_thousand_steps_need_little_markup_and_have_an_overview() {
    let run = long_run(10_000);
    let vm = timeline_of(&run);
    assert!(estimated_markup_bytes(&vm) < 60_000, "{} bytes of paths", estimated_markup_bytes(&vm));
    let axis = &vm.drawing.axis;
    let top = axis.overview_top.expect("an overview");
    let middle = f64::from((axis.left + axis.right) / 2);
    let found = axis.position(middle, f64::from(top) + 2.0);
    let (event, all) = (run.summary_at(found).ordinal, run.summary_at(run.len()).ordinal);
    assert!(event.abs_diff(all / 2) < 10, "the overview spans the whole run");
}

#[test]
fn the_window_is_stable_while_the_cursor_moves() {
    let mut run = long_run(3_000);
    run.seek(1_500);
    let before = timeline_of(&run);
    run.step_until(Stop::Event);
    let after = timeline_of(&run);
    assert_eq!(before.drawing, after.drawing);
    assert!(after.cursor > before.cursor);
}

#[test]
fn crashes_and_rejections_are_drawn() {
    let mut run = figure_7();
    for _ in 0..60 {
        run.step_until(Stop::Event);
    }
    push_input(&mut run, Input::Node(3, NodeInput::Crash));
    let vm = timeline_of(&run);
    assert!(has_class(&vm.drawing.markers, "timeline-marker--crash"));
    assert!(has_class(&vm.drawing.messages, "timeline-line--reject"));
}

#[test]
fn a_tall_timeline_shows_requests_and_the_events_that_match_the_filter() {
    let source = script::library::source("stale-read").expect("it is built in");
    let run = script::open(source, &script::OpenOptions::default()).expect("it runs");
    let options = TimelineOptions {
        event_filter: Some(EventFilter::Client),
        tall: true,
        zoom: WHOLE_RUN_ZOOM,
        ..TimelineOptions::default()
    };
    let vm = from_timeline(&run, (900, 300), Locale::EN, options);
    assert!(has_class(&vm.drawing.requests, "is-answered"));
    assert!(has_class(&vm.drawing.requests, "is-stale"));
    assert!(has_class(&vm.drawing.markers, "timeline-marker--match"));
}

#[test]
fn the_slider_has_a_readable_value() {
    let run = elected_cluster(3);
    let vm = timeline_of(&run);
    let start = format!("step {0} of {0}", run.len());
    assert!(vm.value.starts_with(&start), "{}", vm.value);
}

#[test]
fn the_small_timeline_of_a_large_cluster_has_only_rejections() {
    let mut run = figure_7();
    run.seek(run.len());
    while run.len() < 1_500 && run.step() {}
    let classes = |tall| {
        let options = TimelineOptions { tall, zoom: WHOLE_RUN_ZOOM, ..TimelineOptions::default() };
        let vm = from_timeline(&run, (900, 400), Locale::EN, options);
        Vec::from_iter(vm.drawing.messages.iter().map(|path| path.class))
    };
    assert!(
        matches!(classes(false)[..], [only] if only.contains("reject")),
        "{:?}",
        classes(false)
    );
    assert!(classes(true).len() > 1);
}

fn sequence(store: &Store, (width, height): (f64, f64)) -> Rc<DrawingVm> {
    timeline(
        store.scene(),
        &store.playback,
        &store.selection,
        &store.study,
        &store.view,
        width,
        height,
    )
    .drawing
}

#[test]
fn the_sequence_diagram_opens_on_the_repair_with_its_fields_whatever_the_filter() {
    let mut store = crate::store::fixture::at_backoff();
    let backoff = store.position();
    store.repeat(40, Time::Step);
    store.reduce(Time::Seek(backoff));
    store.reduce(View::ToggleTallTimeline);
    store.playback.event_filter = Some(EventFilter::Election);
    let drawing = sequence(&store, (900.0, 300.0)).exchange.clone().unwrap();
    expect_test::expect![[r#"
        MsgAppResp rejected RejectHint 4 LogTerm 2 | MsgApp entries 6–7 Index 5 LogTerm 3 | MsgApp entries 3–7 Index 2 LogTerm 1 | MsgAppResp Index 7
        no entry 5 | Next 6 → 3 | replaces entries 3–4 | Match → 7"#]]
        .assert_eq(&[Role::ArrowLabel, Role::Caption].map(|it| drawing.words(it)).join("\n"));
}

#[test]
fn a_label_of_the_sequence_diagram_touches_its_own_arrow_and_nothing_else() {
    sweep::for_each(sweep::sample(3..=7), |nodes| {
        let mut store = Store::with_options(&[("nodes", &nodes.to_string())]);
        store.reduce(Command::CauseRejection);
        store.watch_playback();
        store.reduce(View::ToggleTallTimeline);
        let mut labels = 0;
        for (round, position) in (1..store.run.timeline.len()).step_by(23).enumerate() {
            store.reduce(Time::Seek(position));
            store.reduce(View::Depth(Depth::ALL[round % 2]));
            store.reduce(View::Locale([Locale::EN, Locale::ZH][round / 2 % 2]));
            let vm = sequence(&store, [(900.0, 300.0), (850.0, 210.0), (374.0, 230.0)][round % 3]);
            let Some(drawing) = &vm.exchange else { continue };
            assert_eq!(
                overlaps::faults_of_sequence(drawing, &super::drawing::obstacles(&vm)),
                [""; 0],
                "at {position}"
            );
            for label in drawing.all(Role::ArrowLabel) {
                let area = label.marks[0].shape.boxes()[0];
                let gap = |it: diagram::Rect| {
                    (it.x - area.right())
                        .max(area.x - it.right())
                        .max(it.y - area.bottom())
                        .max(area.y - it.bottom())
                };
                let arrow = drawing.all(Role::Arrow).find(|it| it.id == label.id).unwrap();
                let distance = arrow.marks[0].shape.boxes().into_iter().map(gap).min().unwrap();
                assert!(
                    distance <= 6,
                    "“{}” is {distance} px from its arrow at {position}",
                    label.words()
                );
                labels += 1;
            }
        }
        assert!(labels > 20, "{labels} labels");
    });
}
