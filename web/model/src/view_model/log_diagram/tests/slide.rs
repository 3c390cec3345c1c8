//! Tests of presentation mode and of the labels of membership changes, over built-in scenarios.

use super::checked_diagram;
use crate::action::Time;
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::prefs::Depth;
use crate::store::screen::sizes::Size;
use diagram::{CellSize, Role, Scale};

/// The logs pane of a 1280×720 presentation.
const PANE: Size = Size::new(1280.0, 616.0);
const SCENARIOS: [&str; 4] = ["membership", "two-leaders", "figure-8", "stale-tail"];

fn presented(scenario: &str, depth: &str) -> Store {
    Store::with_options(&[("scenario", scenario), ("depth", depth), ("present", "")])
}

#[test]
fn a_slide_has_one_large_scale_in_every_step() {
    for (scenario, depth) in SCENARIOS.into_iter().flat_map(|it| [(it, "paper"), (it, "etcd")]) {
        let mut store = presented(scenario, depth);
        let (length, mut scales) = (store.run.timeline.len(), Vec::new());
        for position in (0..=length).step_by(length / 20 + 1) {
            store.reduce(Time::Seek(position));
            let vm = checked_diagram(&store, PANE);
            assert!(vm.scale >= Scale(150) && !vm.scrolls, "{scenario} at {position}");
            scales.push(vm.scale);
        }
        scales.dedup();
        assert_eq!(scales.len(), 1, "{scenario}");
    }
}

#[test]
fn a_larger_screen_has_a_larger_scale() {
    for (nodes, scale) in [("3", 225), ("5", 225), ("7", 175)] {
        let store = Store::with_options(&[("nodes", nodes), ("present", "")]);
        assert!(checked_diagram(&store, Size::new(1920.0, 940.0)).scale >= Scale(scale), "{nodes}");
    }
}

#[test]
fn a_long_log_is_folded_before_its_cells_shrink() {
    let mut store = presented("election", "paper");
    store.open_script_text(
        "cluster nodes=3\nrun until leader\nrepeat 30 propose leader x=1\nrun 1s\npropose leader y=2\nrun 1s\n",
    );
    store.reduce(Time::End);
    let vm = checked_diagram(&store, PANE);
    assert_eq!((vm.arrangement.cell, vm.ruler.all(Role::Fold).count()), (CellSize::Flat, 1));
    let last = vm.lane(1).all(Role::Cell).last().unwrap();
    assert_eq!((last.id, &*last.words()), (32, "1 y=2"));
}

#[test]
fn membership_entries_say_what_they_do() {
    let expected = [
        ("membership", &["learner n4 n5", "leave joint", "enter joint", "leave joint"][..]),
        ("lost-disk", &["remove n3", "learner n4", "voter n4"]),
    ];
    for (scenario, labels) in expected {
        let mut store = Store::with_options(&[("scenario", scenario)]);
        store.reduce(Time::End);
        let vm = checked_diagram(&store, Size::new(1300.0, 596.0));
        let changes =
            vm.lane(1).all(Role::Cell).filter(|cell| cell.title.contains("membership change"));
        let label = |cell: &diagram::Group| {
            Vec::from_iter(cell.texts().skip(1).map(|it| &*it.words)).join(" ")
        };
        assert_eq!(Vec::from_iter(changes.map(label)), labels);
        let table = vm.text.entries.rows.concat();
        assert!(table.iter().any(|it| it.contains("make n4 a learner")));
    }
}

#[test]
fn followers_that_apply_the_same_change_in_a_row_share_one_stop() {
    let mut run = presented("membership", "paper").run.timeline;
    let mut stops = Vec::new();
    for position in 1..=run.len() {
        run.seek(position);
        let report = narration::describe_step(run.lab(), run.events(), Depth::Paper);
        let text = report.headline_text(Locale::EN);
        if text.contains("applies") && text.contains("make n4 a voter") {
            stops.push(report.notable_headline().unwrap());
        }
    }
    assert_eq!(stops.len(), 5);
    stops.dedup();
    assert_eq!(stops.len(), 1);
}
