//! The network pane.
use super::*;
use crate::view_model::fixture::{act, elected, leader, moment};
use crate::view_model::network::cut;
use cluster::input::{Input, NetworkInput, NodeInput};
use timeline::Timeline;

const SIZE: Size = Size::new(266.0, 250.0);

fn shown(run: &Timeline) -> RingVm {
    of_moment(&moment(run), SIZE)
}

#[test]
fn nodes_stay_inside_the_pane_and_do_not_overlap() {
    for (width, height) in [
        (266.0, 250.0),
        (190.0, 150.0),
        (360.0, 300.0),
        (160.0, 400.0),
    ] {
        for count in 1..=9 {
            let places = Places::new(count, width, height, false);
            for (place, at) in places.at.iter().enumerate() {
                let r = places.radius;
                assert!(
                    at.x >= r && at.x <= width - r && at.y >= r && at.y <= height - r,
                    "{count}: {at:?} r {r} in {width}×{height}"
                );
                for other in &places.at[..place] {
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
    let places = Places::new(3, 266.0, 250.0, false);
    let there = places.lane(0, 1).expect("a lane");
    let back = places.lane(1, 0).expect("a lane");
    let (a, b) = (there.point(0.5), back.point(0.5));
    assert!((a.x - b.x).hypot(a.y - b.y) > 10.0);
    assert!((there.along.x + back.along.x).abs() < 1e-9);
}

#[test]
fn a_one_way_cut_leaves_the_other_direction_open() {
    let mut run = elected(3);
    act(
        &mut run,
        Input::Network(NetworkInput::Cut { from: 1, to: 3 }),
    );
    let links = shown(&run).links;
    let toggles = links
        .directions
        .iter()
        .map(|it| (it.cut, it.toggle.clone()));
    assert!(toggles.eq([(true, cut(1, 3, false)), (false, cut(3, 1, true))]));
}

#[test]
fn only_nodes_that_can_time_out_have_an_election_timer() {
    let mut run = elected(3);
    let node = leader(&run);
    let mut moment = moment(&run);
    let timers = |moment: &Moment| -> Vec<_> {
        let nodes = of_moment(moment, SIZE).nodes;
        nodes.iter().map(|node| node.timer).collect()
    };
    let now = timers(&moment);
    assert_eq!(now[node as usize - 1], None);
    moment.display_ms -= 60.0;
    assert_ne!(timers(&moment), now);
    act(&mut run, Input::Node(node, NodeInput::Crash));
    assert_eq!(shown(&run).nodes[node as usize - 1].timer, None);
    assert_eq!(shown(&run).nodes[node as usize - 1].role, RoleMark::Down);
}

#[test]
fn many_nodes_fill_their_pane() {
    for (count, side) in [(5, 190.0), (7, 194.0), (9, 230.0)] {
        let places = Places::new(count, side, side, false);
        let top = places.at.iter().map(|at| at.y).fold(side, f64::min);
        let bottom = places.at.iter().map(|at| at.y).fold(0.0, f64::max);
        let used = bottom - top + 2.0 * places.radius;
        assert!(used > side * 0.85, "{count} nodes use {used} of {side}");
        assert!(places.radius >= 13.0, "{count}: {}", places.radius);
    }
}
