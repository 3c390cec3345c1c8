//! Tests of presentation mode and of the labels of membership changes, over built-in scenarios.

use crate::action::Time;
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::prefs::Depth;
use crate::store::sizes::Size;
use crate::view_model::log_diagram::log_diagram;
use cluster::event::{Event, LogEvent};
use diagram::fixture::checks::{assert_complete, assert_no_overlap};
use diagram::{DiagramVm, Geometry, LabelStyle};

/// The logs pane of a 1280×720 presentation, above a headline and above a lesson card.
const PANES: [Size; 2] = [Size::new(1280.0, 560.0), Size::new(1280.0, 481.0)];
const SCENARIOS: [&str; 4] = ["membership", "two-leaders", "figure-8", "stale-tail"];

fn presented(scenario: &str, depth: &str) -> Store {
    Store::with_options(&[("scenario", scenario), ("depth", depth), ("present", "")])
}

/// Calls `check` with the slides of about 60 steps, spread over the whole run.
fn for_steps(store: &mut Store, size: Size, mut check: impl FnMut(&Store, &DiagramVm)) {
    let length = store.run.timeline.len();
    for position in (0..=length).step_by(length / 60 + 1) {
        store.reduce(Time::Seek(position));
        let vm = log_diagram(store, size);
        assert_no_overlap(&vm);
        check(store, &vm);
    }
}

#[test]
fn a_slide_of_the_paper_view_has_text_of_24_pixels_and_the_commit_index_of_the_leader() {
    for (scenario, size) in SCENARIOS.into_iter().flat_map(|it| PANES.map(|size| (it, size))) {
        let mut labelled = 0;
        for_steps(&mut presented(scenario, "paper"), size, |store, vm| {
            let at = format!("{scenario} at {}", store.position());
            assert!(vm.geometry.font * vm.geometry.zoom >= 2400 && !vm.scrolls, "{at}");
            for (lane, node) in vm.lanes.iter().map(|it| (it, store.run.node(it.id).unwrap())) {
                for label in lane.labels.iter().filter(|it| it.style == LabelStyle::Committed) {
                    assert!(label.text.ends_with(&format!(" {}", node.log.committed)), "{at}");
                    labelled += usize::from(store.run.leader() == Some(node.id));
                }
            }
        });
        assert!(labelled > 20, "{scenario}: {labelled}");
    }
}

#[test]
fn with_seven_nodes_the_follower_of_a_backoff_has_its_arc_and_all_lanes_have_one_large_size() {
    for (depth, pixels) in [("paper", 2000), ("etcd", 1800)] {
        let mut backoffs = 0;
        let mut store = presented("figure-7", depth);
        store.reduce(Time::End);
        while backoffs < 4 {
            store.reduce(Time::Step);
            let follower = store.run.timeline.events().iter().find_map(|event| match event {
                Event::Log(LogEvent::RejectHandled { follower, stale: false, .. }) => {
                    Some(*follower)
                }
                _ => None,
            });
            let vm = log_diagram(&store, PANES[0]);
            assert_no_overlap(&vm);
            assert!(!vm.scrolls && vm.geometry.font * vm.geometry.zoom >= pixels);
            for lane in vm.lanes.iter().filter(|lane| Some(lane.id) == follower) {
                assert!(!lane.hops.as_ref().unwrap().arcs.is_empty());
                backoffs += 1;
            }
        }
    }
}

#[test]
fn the_scale_of_a_slide_is_the_same_in_every_step() {
    for (scenario, depth) in SCENARIOS.into_iter().flat_map(|it| [(it, "paper"), (it, "etcd")]) {
        let mut first = None;
        for_steps(&mut presented(scenario, depth), PANES[0], |_, vm| {
            let Geometry { zoom, gutter, head_width, side_width, lane_height, .. } = vm.geometry;
            let scale = [zoom, gutter, head_width, side_width, lane_height];
            assert_eq!(*first.get_or_insert(scale), scale, "{scenario}");
        });
    }
}

#[test]
fn a_slide_of_the_etcd_view_keeps_the_markers_and_progress() {
    for (scenario, zoom) in [("membership", 150), ("stale-tail", 150)] {
        let mut store = presented(scenario, "etcd");
        store.reduce(Time::End);
        let vm = log_diagram(&store, PANES[0]);
        assert!(vm.geometry.zoom >= zoom, "{:?}", vm.geometry);
        let mut cells = vm.lanes[0].cells.iter();
        assert!(cells.all(|cell| !cell.text.is_empty()), "{scenario}");
        assert_complete(&vm);
        let followers = vm.lanes.iter().filter(|lane| lane.carets.is_some());
        assert!(followers.count() >= vm.lanes.len() - 1);
    }
}

#[test]
fn a_long_log_is_collapsed_before_its_text_shrinks() {
    let mut store = presented("election", "paper");
    store.open_script_text(
        "cluster nodes=5\nrun until leader\nrepeat 30 propose leader x=1\nrun 1s\n",
    );
    store.reduce(Time::End);
    let vm = log_diagram(&store, PANES[0]);
    assert_eq!((vm.geometry.zoom, vm.ruler.folds.len()), (200, 1));
    let last = vm.lanes[0].cells.last().unwrap();
    assert_eq!((last.index, &*last.text), (31, "x=1"));
}

#[test]
fn membership_entries_say_what_they_do() {
    let expected = [
        ("membership", &["learner n4 n5", "leave joint", "joint +n4 +n5", "leave joint"][..]),
        ("lost-disk", &["remove n3", "learner n4", "voter n4"]),
    ];
    for (scenario, labels) in expected {
        for depth in ["paper", "etcd"] {
            let mut store = Store::with_options(&[("scenario", scenario), ("depth", depth)]);
            store.reduce(Time::End);
            let vm = log_diagram(&store, PANES[0]);
            let cells = vm.lanes[0].cells.iter();
            let changes = cells.filter(|cell| cell.title.contains("membership change"));
            assert_eq!(Vec::from_iter(changes.map(|cell| cell.text.replace('\n', " "))), labels);
            let table = vm.text.entries.rows.concat();
            assert!(table.iter().any(|it| it.contains("make n4 a learner")));
        }
    }
}

#[test]
fn followers_that_apply_the_same_change_in_a_row_share_one_stop() {
    let mut run = presented("membership", "paper").run.timeline;
    let mut stops = Vec::new();
    for position in 1..=run.len() {
        run.seek(position);
        let report = ::story::describe_step(run.lab(), run.events(), Depth::Paper);
        let text = report.headline_text(Locale::EN);
        if text.contains("applies") && text.contains("make n4 a voter") {
            stops.push(report.notable_headline().unwrap());
        }
    }
    assert_eq!(stops.len(), 5);
    stops.dedup();
    assert_eq!(stops.len(), 1);
}
