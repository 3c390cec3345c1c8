//! Tests of the network diagram.
use super::*;
use crate::view_model::fixture::{elected_cluster, leader, push_input};
use cluster::input::{Input, NetworkInput, NodeInput};
use timeline::Timeline;

const SIZE: Size = Size::new(266.0, 250.0);

fn diagram_of(run: &Timeline) -> NetworkDiagramVm {
    from_context(&DiagramContext::of_run(run), SIZE)
}

#[test]
fn nodes_stay_inside_the_pane_and_do_not_overlap() {
    for (width, height) in [(266.0, 250.0), (190.0, 150.0), (360.0, 300.0), (160.0, 400.0)] {
        for count in 1..=9 {
            let layout = CircleLayout::new(count, Size { width, height }, NODE_RADIUS);
            for (position, at) in layout.at.iter().enumerate() {
                let r = layout.radius;
                assert!(
                    at.x >= r && at.x <= width - r && at.y >= r && at.y <= height - r,
                    "{count}: {at:?} r {r} in {width}×{height}"
                );
                for other in &layout.at[..position] {
                    let apart = (at.x - other.x).hypot(at.y - other.y);
                    assert!(
                        apart > 2.0 * r + 3.0,
                        "{count} in {width}×{height}: {apart} apart, r {r}"
                    );
                }
            }
        }
    }
}

#[test]
fn the_two_directions_of_a_link_do_not_overlap() {
    let layout = CircleLayout::new(3, SIZE, NODE_RADIUS);
    let there = layout.directed_link(0, 1).expect("the nodes have a link");
    let back = layout.directed_link(1, 0).expect("the nodes have a link");
    let (a, b) = (there.point_at(0.5), back.point_at(0.5));
    assert!((a.x - b.x).hypot(a.y - b.y) > 10.0);
    assert!((there.along.x + back.along.x).abs() < 1e-9);
}

#[test]
fn a_one_way_cut_leaves_the_other_direction_open() {
    let mut run = elected_cluster(3);
    push_input(&mut run, Input::Network(NetworkInput::Cut { from: 1, to: 3 }));
    let links = diagram_of(&run).links;
    let toggles =
        links.directions.iter().map(|direction| (direction.cut, direction.toggle.clone()));
    let restore = Input::Network(NetworkInput::Uncut { from: 1, to: 3 }).into();
    let cut = Input::Network(NetworkInput::Cut { from: 3, to: 1 }).into();
    assert!(toggles.eq([(true, restore), (false, cut)]));
}

#[test]
fn only_nodes_that_can_time_out_have_an_election_timer() {
    let mut run = elected_cluster(3);
    let node = leader(&run);
    let mut context = DiagramContext::of_run(&run);
    let timers = |context: &DiagramContext| -> Vec<_> {
        let nodes = from_context(context, SIZE).nodes;
        nodes.iter().map(|node| node.timer).collect()
    };
    let now = timers(&context);
    assert_eq!(now[node as usize - 1], None);
    context.run.display_ms -= 60.0;
    assert_ne!(timers(&context), now);
    push_input(&mut run, Input::Node(node, NodeInput::Crash));
    assert_eq!(diagram_of(&run).nodes[node as usize - 1].timer, None);
    assert_eq!(diagram_of(&run).nodes[node as usize - 1].role, RoleStyle::Down);
}

#[test]
fn many_nodes_fill_their_pane() {
    for (count, side) in [(5, 190.0), (7, 194.0), (9, 230.0)] {
        let layout = CircleLayout::new(count, Size::new(side, side), NODE_RADIUS);
        let top = layout.at.iter().map(|at| at.y).fold(side, f64::min);
        let bottom = layout.at.iter().map(|at| at.y).fold(0.0, f64::max);
        let used = bottom - top + 2.0 * layout.radius;
        assert!(used > side * 0.85, "{count} nodes use {used} of {side}");
        assert!(layout.radius >= 13.0, "{count}: {}", layout.radius);
    }
}
