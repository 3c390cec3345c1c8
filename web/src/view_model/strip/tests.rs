//! The strip of time, and that it stays cheap.
use super::*;
use crate::view_model::fixture::{act, elected, figure_7, leader, propose};
use cluster::input::{Input, NodeInput};
use timeline::{Stop, Timeline};

fn strip_of(run: &Timeline) -> StripVm {
    of_timeline(run, (900, 92), Locale::EN, Look::default())
}

fn long_run(steps: usize) -> Timeline {
    let mut run = elected(5);
    while run.len() < steps {
        let node = leader(&run);
        propose(&mut run, node, "x=1");
        for _ in 0..40 {
            run.step();
        }
    }
    run
}

fn size_of(vm: &StripVm) -> usize {
    let paths = vm.painting.flights.iter().chain(&vm.painting.marks);
    let bands = vm.painting.lanes.iter().map(|lane| lane.bands.len() * 60);
    paths.map(|(_, path)| path.len()).chain(bands).sum()
}

fn has_class(paths: &[(&str, String)], class: &str) -> bool {
    paths.iter().any(|(classes, _)| classes.ends_with(class))
}

#[test]
fn lanes_show_the_roles_and_terms_of_their_node() {
    let run = figure_7();
    let vm = strip_of(&run);
    assert_eq!(vm.painting.lanes.len(), 7);
    let first = &vm.painting.lanes[0];
    let last = first.bands.last().expect("n1 has a story");
    assert_eq!((last.2, last.3), (RoleMark::Leader, 8));
    assert!(
        first.bands.windows(2).all(|pair| pair[0].1 <= pair[1].0),
        "bands do not overlap: {:?}",
        first.bands
    );
}

#[test]
fn a_click_at_the_cursor_selects_the_current_position() {
    let mut run = long_run(600);
    for target in [0, 17, 130, 333, 599] {
        run.seek(target);
        let vm = strip_of(&run);
        assert_eq!(vm.now, target);
        let axis = &vm.painting.axis;
        assert!(
            (axis.left..=axis.right).contains(&vm.cursor),
            "{} at {target}",
            vm.cursor
        );
        let found = axis.position(f64::from(vm.cursor), 20.0);
        let (expected, actual) = (run.mark_at(target).ordinal, run.mark_at(found).ordinal);
        assert!(
            expected.abs_diff(actual) <= 1,
            "event {actual} instead of {expected}"
        );
    }
}

#[test]
fn a_click_outside_the_axis_selects_its_ends() {
    let run = elected(3);
    let axis = strip_of(&run).painting.axis.clone();
    assert_eq!(axis.position(-50.0, 10.0), 0);
    assert_eq!(
        run.mark_at(axis.position(5_000.0, 10.0)).ordinal,
        run.mark_at(run.len()).ordinal
    );
}

#[test]
fn ten_thousand_steps_need_few_paths_and_have_an_overview() {
    let run = long_run(10_000);
    let vm = strip_of(&run);
    assert!(size_of(&vm) < 60_000, "{} bytes of paths", size_of(&vm));
    let axis = &vm.painting.axis;
    let top = axis.overview_top.expect("an overview");
    let middle = f64::from((axis.left + axis.right) / 2);
    let found = axis.position(middle, f64::from(top) + 2.0);
    let (event, all) = (run.mark_at(found).ordinal, run.mark_at(run.len()).ordinal);
    assert!(
        event.abs_diff(all / 2) < 10,
        "the overview spans the whole run"
    );
}

#[test]
fn the_window_is_stable_while_the_cursor_moves() {
    let mut run = long_run(3_000);
    run.seek(1_500);
    let before = strip_of(&run);
    run.step_until(Stop::Event);
    let after = strip_of(&run);
    assert_eq!(before.painting, after.painting);
    assert!(after.cursor > before.cursor);
}

#[test]
fn crashes_and_rejections_are_marked() {
    let mut run = figure_7();
    for _ in 0..60 {
        run.step_until(Stop::Event);
    }
    act(&mut run, Input::Node(3, NodeInput::Crash));
    let vm = strip_of(&run);
    assert!(has_class(&vm.painting.marks, "strip-mark--crash"));
    assert!(has_class(&vm.painting.flights, "strip-line--reject"));
}

#[test]
fn a_tall_strip_shows_requests_and_a_filter_marks_its_events() {
    let source = script::library::source("stale-read").expect("it is built in");
    let run = script::open(source, &script::OpenOptions::default()).expect("it runs");
    let look = Look {
        event_filter: Some(Kind::Client),
        tall: true,
        ..Look::default()
    };
    let vm = of_timeline(&run, (900, 300), Locale::EN, look);
    assert!(has_class(&vm.painting.requests, "is-answered"));
    assert!(has_class(&vm.painting.requests, "is-stale"));
    assert!(has_class(&vm.painting.marks, "strip-mark--sought"));
}

#[test]
fn the_slider_has_a_readable_value() {
    let run = elected(3);
    let vm = strip_of(&run);
    let event = run.mark_at(run.len()).ordinal;
    let start = format!("event {event} of {event}");
    assert!(vm.value.starts_with(&start), "{}", vm.value);
}
