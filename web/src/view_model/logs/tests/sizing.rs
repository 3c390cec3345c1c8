//! Tests of how the logs pane adapts to its size.
use super::*;

#[test]
fn seven_lanes_fit_into_the_design_sizes_without_scrolling() {
    for (width, height) in [(756.0, 640.0), (640.0, 470.0), (500.0, 500.0)] {
        let geometry = unzoomed(PaneSize { width, height }, 7);
        let used = geometry.total_height(LaneCount {
            lanes: 7,
            dividers: 0,
        });
        assert!(f64::from(used) <= height, "{used} of {height}");
        assert!(
            geometry.cell_top > 8
                && geometry.cell_top + geometry.cell_height + 9 <= geometry.lane_height,
            "{geometry:?}"
        );
    }
}

#[test]
fn a_short_log_is_drawn_larger_and_more_so_for_an_audience() {
    let run = elected_cluster(3);
    let mut context = diagram_context(&run);
    let size = PaneSize::new(1280.0, 560.0);
    let zoom = |context: &DiagramContext| from_context(context, size).geometry.zoom;
    assert_eq!(zoom(&context), 140);
    context.presenting = true;
    assert_eq!(zoom(&context), 160);
    let long = figure_7();
    assert_eq!(
        zoom(&crate::view_model::fixture::diagram_context(&long)),
        100
    );
}

#[test]
fn a_pane_that_is_too_short_for_its_lanes_scrolls() {
    let run = elected_cluster(9);
    let context = diagram_context(&run);
    let scrolls = |context: &DiagramContext, width, height| {
        from_context(context, PaneSize { width, height }).scrolls
    };
    assert!(scrolls(&context, 756.0, 300.0) && !scrolls(&context, 756.0, 640.0));
}

#[test]
fn no_caret_label_names_both_match_and_next() {
    let mut run = figure_7();
    for _ in 0..60 {
        run.step_until(timeline::Stop::Event);
        let vm = from_context(&diagram_context(&run), SIZE);
        let all_carets = vm.lanes.iter().flat_map(|lane| &lane.carets);
        for CaretLabelVm { text, .. } in all_carets.flat_map(|carets| &carets.labels) {
            assert!(!(text.contains("match") && text.contains("next")), "{text}");
        }
    }
}

#[test]
fn an_entry_lost_in_a_crash_keeps_its_value_on_a_narrow_projector() {
    let (mut run, node) = cluster_with_proposal("x=1");
    push_input(&mut run, Input::Node(node, NodeInput::Crash));
    let mut context = diagram_context(&run);
    context.large_type = true;
    let size = PaneSize::new(498.0, 480.0);
    let vm = from_context(&context, size);
    let removed = vm.lanes[node as usize - 1]
        .removed
        .as_ref()
        .expect("a lost entry");
    assert_eq!(removed.cells[0].text, "x=1");
    assert!(!removed.replaced, "nothing took its place");
}
