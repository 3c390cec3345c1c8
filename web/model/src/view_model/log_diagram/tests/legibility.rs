//! Tests of the moments that are hard to draw: joint configurations, long logs and busy steps.

use crate::action::{Select, Time};
use crate::store::Store;
use crate::store::sizes::Size;
use crate::view_model::log_diagram::log_diagram;
use diagram::{DiagramVm, LabelStyle, PrefixKind};
use test_support::sweep;

const LAPTOP: Size = Size { width: 900.0, height: 540.0 };

fn after(script: &str) -> Store {
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.open_script_text(script);
    store.reduce(Time::End);
    store
}

fn long_logs() -> Store {
    after("cluster nodes=3\nrun until leader\nrepeat 80 propose leader a{n}=1\nrun 1s\n")
}

fn shown_indexes(vm: &DiagramVm) -> Vec<u64> {
    vm.lanes[0].cells.iter().map(|cell| cell.index).collect()
}

#[test]
fn a_joint_configuration_names_the_old_and_the_new_voters() {
    let store = after(
        "cluster nodes=3 clock=off\ncampaign 1\nstabilize\nadd-node\n\
         propose-conf-change 1 v4 r3 transition=explicit\nstabilize 1 2\npropose 1 x=1\n",
    );
    let vm = log_diagram(&store, LAPTOP);
    assert_eq!(vm.lanes[3].head.role_label, "Follower");
    let voters =
        |at: usize| Vec::from_iter(vm.side.counts.columns[at].voters.iter().map(|it| it.node));
    assert_eq!([voters(0), voters(1)], [[1, 2, 3], [1, 2, 4]]);
}

#[test]
fn a_collapsed_range_is_named_and_expands_until_the_position_changes() {
    let mut store = long_logs();
    let before = log_diagram(&store, LAPTOP);
    let fold = &before.ruler.folds[0];
    assert_eq!(fold.text, format!("1–{}", fold.range.end()));
    store.reduce(Select::Expand(fold.range.clone()));
    let expanded = log_diagram(&store, LAPTOP);
    assert_eq!(shown_indexes(&expanded)[..5], [1, 2, 3, 4, 5]);
    let rest = expanded.ruler.folds[0].range.clone();
    store.reduce(Select::Expand(rest.clone()));
    assert_eq!(shown_indexes(&log_diagram(&store, LAPTOP))[0], *rest.start());
    store.reduce(Time::End);
    assert_eq!(shown_indexes(&log_diagram(&store, LAPTOP)), shown_indexes(&before));
}

#[test]
fn the_label_of_committed_stays_at_the_end_of_its_bar() {
    for proposals in 1..=5 {
        let store = after(&format!(
            "cluster nodes=3 clock=off\ncampaign 1\nstabilize\npropose 1 a=1\npropose 1 b=1\n\
             stabilize\nisolate 1\nrepeat {proposals} propose 1 x=1\nstabilize\n"
        ));
        let lane = &log_diagram(&store, LAPTOP).lanes[0];
        let mut bars = lane.prefix_bars.iter();
        let bar = bars.find(|it| it.kind == PrefixKind::Committed).unwrap();
        let mut labels = lane.labels.iter();
        let label = labels.find(|it| it.style == LabelStyle::Committed).unwrap();
        let edges = [label.extent.x, label.extent.right()];
        let distance = edges.map(|edge| edge.abs_diff(bar.x + bar.width));
        assert!(distance.iter().any(|it| *it <= 8), "{proposals}: {distance:?}");
    }
}

#[test]
fn through_a_backoff_no_cell_has_two_emphases_and_the_legend_stays() {
    let mut store = Store::with_options(&[("scenario", "figure-7"), ("depth", "etcd")]);
    let (legend, mut outlines) = (log_diagram(&store, LAPTOP).legend, 0);
    // The scenario ends with the election, and the backoffs follow it.
    let elected = store.run.timeline.len();
    store.run.timeline.seek(elected);
    (0..200).for_each(|_| assert!(store.run.timeline.step()));
    for position in sweep::sample(elected..elected + 200) {
        store.reduce(Time::Seek(position));
        let vm = log_diagram(&store, LAPTOP);
        assert_eq!(vm.legend, legend);
        for lane in &vm.lanes {
            outlines += lane.outlines.len();
            for cell in &lane.cells {
                let x = cell.x + cell.width / 2;
                let emphases = [
                    cell.highlighted,
                    lane.outlines.iter().any(|it| it.extent.contains(x)),
                    lane.inspected.iter().any(|it| it.contains(x)),
                ];
                assert!(emphases.iter().filter(|it| **it).count() <= 1, "{position}");
            }
        }
    }
    assert!(outlines > 0 || !sweep::is_full());
}

#[test]
fn a_snapshot_beyond_the_compacted_entries_is_marked_at_its_index() {
    let store = after(
        "cluster nodes=3 snapshots=10/4\ncampaign 1\nrun until quiet\nrepeat 12 propose 1 k{n}=1\nrun until quiet\n",
    );
    let node = &store.lab().nodes()[0];
    let snapshot = node.host.snapshots.last().unwrap().index;
    assert!(node.log.snapshot.0 < snapshot);
    let lane = &log_diagram(&store, LAPTOP).lanes[0];
    let cell = lane.cells.iter().find(|it| it.index == snapshot).unwrap();
    let mut labels = lane.labels.iter();
    let label = labels.find(|it| it.text.contains(&format!("snapshot at {snapshot}")));
    assert_eq!(label.unwrap().extent.right(), cell.x + cell.width);
}
