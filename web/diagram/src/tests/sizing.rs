//! Tests of how the logs pane adapts to its size.
use super::*;

#[test]
fn seven_lanes_fit_into_the_design_sizes_without_scrolling() {
    for (width, height) in [(756.0, 640.0), (860.0, 470.0), (640.0, 480.0)] {
        let size = PaneSize { width, height };
        let geometry = unzoomed(size, 7);
        assert!(!geometry.scrolls(size, 7) && geometry.zoom == 100, "{size:?}");
    }
}

#[test]
fn the_progress_moves_to_a_column_and_then_under_the_role_as_room_shrinks() {
    use bands::ProgressLayout::{Block, Column, UnderRole};
    let layout = |width, lanes| unzoomed(PaneSize::new(width, 630.0), lanes).progress;
    assert_eq!([layout(950.0, 3), layout(950.0, 7), layout(370.0, 3)], [Block, Column, UnderRole]);
}

#[test]
fn a_few_lanes_are_drawn_larger_and_more_so_for_an_audience() {
    let run = elected_cluster(3);
    let mut context = DiagramContext::of_run(&run);
    let size = PaneSize::new(1600.0, 800.0);
    let zoom = |context: &DiagramContext| from_context(context, size).geometry.zoom;
    assert_eq!(zoom(&context), 140);
    context.is_presenting = true;
    assert_eq!(zoom(&context), 210);
    assert_eq!(zoom(&DiagramContext::of_run(&figure_7())), 100);
}

#[test]
fn a_presentation_of_five_nodes_has_labels_of_16_pixels() {
    let run = elected_cluster(5);
    let mut context = DiagramContext::of_run(&run);
    context.is_presenting = true;
    for depth in Depth::ALL {
        context.depth = depth;
        let vm = from_context(&context, PaneSize::new(1280.0, 480.0));
        assert!(vm.geometry.font * vm.geometry.zoom >= 1600 && !vm.scrolls, "{:?}", vm.geometry);
    }
}

#[test]
fn a_pane_that_is_too_short_for_its_lanes_scrolls() {
    let run = elected_cluster(9);
    let context = DiagramContext::of_run(&run);
    let scrolls = |context: &DiagramContext, width, height| {
        from_context(context, PaneSize { width, height }).scrolls
    };
    assert!(scrolls(&context, 756.0, 300.0) && !scrolls(&context, 756.0, 640.0));
}

#[test]
fn an_entry_lost_in_a_crash_keeps_its_value_on_a_narrow_projector() {
    let (mut run, node) = cluster_with_proposal("x=1");
    push_input(&mut run, Input::Node(node, NodeInput::Crash));
    let mut context = DiagramContext::of_run(&run);
    context.large_type = true;
    let size = PaneSize::new(498.0, 480.0);
    let vm = from_context(&context, size);
    let removed = vm.lanes[node as usize - 1].struck.as_ref().expect("a lost entry");
    assert_eq!(removed.cells[0].text, "x=1");
    assert_eq!(removed.place, StruckPlace::InPlace, "nothing took its place");
}

#[test]
fn the_ruler_the_lanes_and_the_foot_fit_a_pane_that_does_not_scroll() {
    for (nodes, depth) in
        [3, 4, 5, 7].into_iter().flat_map(|it| Depth::ALL.map(|depth| (it, depth)))
    {
        let run = elected_cluster(nodes);
        let context = DiagramContext { depth, ..DiagramContext::of_run(&run) };
        for height in (300..700).step_by(13) {
            let vm = from_context(&context, PaneSize::new(840.0, height.into()));
            let lanes: i32 = vm.lanes.iter().map(|lane| lane.height).sum();
            let drawn = vm.geometry.ruler_height + lanes + vm.geometry.foot_height;
            assert!(
                vm.scrolls || drawn * vm.geometry.zoom <= height * 100,
                "{nodes} nodes in {height}"
            );
        }
    }
}

#[test]
fn a_phone_shows_match_and_next_and_scrolls_only_beyond_seven_nodes() {
    for (nodes, height) in [(5, 416.0), (6, 464.0), (7, 464.0), (9, 464.0)] {
        let run = elected_cluster(nodes);
        let vm = from_context(&DiagramContext::of_run(&run), PaneSize::new(370.0, height));
        assert_complete(&vm);
        let has_numbers = |lane: &&Rc<LaneVm>| lane.carets.is_some();
        assert_eq!(vm.lanes.iter().filter(has_numbers).count() as u64, nodes - 1);
        assert_eq!(vm.scrolls, nodes > 7, "{nodes}");
    }
}

#[test]
fn a_small_pane_scrolls_instead_of_shrinking_its_text() {
    let vm = from_context(&DiagramContext::of_run(&figure_7()), PaneSize::new(370.0, 368.0));
    assert!(vm.scrolls && vm.geometry.font * vm.geometry.zoom >= 1100, "{:?}", vm.geometry);
}
