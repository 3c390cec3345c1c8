//! What fits at which size.
use super::*;

#[test]
fn seven_lanes_fit_into_the_design_sizes_without_scrolling() {
    for (width, height) in [(756.0, 640.0), (640.0, 470.0), (500.0, 500.0)] {
        let frame = Frame::new(Size { width, height }, (7, 0), true, 0, (100, 100));
        let used = frame.height_of((7, 0));
        assert!(f64::from(used) <= height, "{used} of {height}");
        assert!(
            frame.top > 8 && frame.top + frame.cell + 9 <= frame.lane,
            "{frame:?}"
        );
    }
}

#[test]
fn a_short_log_is_drawn_larger_and_more_so_for_an_audience() {
    let run = elected(3);
    let mut moment = moment(&run);
    let size = Size::new(1280.0, 560.0);
    let zoom = |moment: &Moment| of_moment(moment, size).frame.zoom;
    assert_eq!(zoom(&moment), 140);
    moment.presenting = true;
    assert_eq!(zoom(&moment), 160);
    let long = figure_7();
    assert_eq!(zoom(&crate::view_model::fixture::moment(&long)), 100);
}

#[test]
fn a_pane_that_is_too_low_for_its_lanes_scrolls() {
    let run = elected(9);
    let moment = moment(&run);
    let scrolls =
        |moment: &Moment, width, height| of_moment(moment, Size { width, height }).scrolls;
    assert!(scrolls(&moment, 756.0, 300.0) && !scrolls(&moment, 756.0, 640.0));
}

#[test]
fn each_caret_has_its_own_label() {
    let mut run = figure_7();
    for _ in 0..60 {
        run.step_until(timeline::Stop::Event);
        let vm = of_moment(&moment(&run), SIZE);
        let beliefs = vm.lanes.iter().flat_map(|lane| &lane.belief);
        for LabelVm { text, .. } in beliefs.flat_map(|belief| &belief.labels) {
            assert!(!(text.contains("match") && text.contains("next")), "{text}");
        }
    }
}

#[test]
fn an_entry_lost_in_a_crash_keeps_its_value_on_a_narrow_projector() {
    let (mut run, node) = proposed("x=1");
    act(&mut run, Input::Node(node, NodeInput::Crash));
    let mut moment = moment(&run);
    moment.big = true;
    let size = Size::new(498.0, 480.0);
    let vm = of_moment(&moment, size);
    let gone = vm.lanes[node as usize - 1]
        .ghosts
        .as_ref()
        .expect("a lost entry");
    assert_eq!(gone.cells[0].text, "x=1");
    assert!(!gone.replaced, "nothing took its place");
}
