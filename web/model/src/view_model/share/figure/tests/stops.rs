//! Checks every stop of the figures of random runs, in both layouts.

use super::{in_layout, random_run};
use crate::action::{Select, Time};
use crate::i18n::Locale;
use crate::store::Store;
use crate::view_model::share::figure::Width;
use crate::view_model::share::figure::drawing::each_diagram;
use diagram::Marks;
use diagram::fixture::oracle::{Oracle, network};
use diagram::fixture::overlaps;
use diagram::request::look::Diagram;
use diagram::{DiagramVm, Role};
use std::collections::BTreeMap;
use test_support::sweep;

/// A log of up to this length always fits, and its entries never move.
const MAX_SHORT_LOG: u64 = 12;

/// The left edge of each index and the top of each lane so far.
#[derive(Default)]
struct Places(BTreeMap<String, i32>);

impl Places {
    /// The folds of long logs can change from stop to stop, and move their entries.
    fn moves(&mut self, vm: &DiagramVm, is_long: bool) -> Vec<String> {
        let cells = vm
            .all(Role::Cell)
            .filter(|_| !is_long)
            .map(|cell| (format!("entry {}", cell.id), cell.marks[0].shape.boxes()[0].x));
        let lanes = vm.lanes.iter().map(|lane| (format!("n{}", lane.head.node), lane.top));
        let moved = cells.chain(lanes).filter(|(name, at)| {
            self.0.insert(name.clone(), *at).is_some_and(|before| before != *at)
        });
        moved.map(|(name, _)| format!("{name} has moved")).collect()
    }
}

fn faults_of_layout(store: &Store, width: Width, room: i32) -> Vec<String> {
    let (figure, mut faults) = (store.current_figure().unwrap().0, Vec::new());
    let (mut oracle, mut places) = (Oracle::default(), Places::default());
    let is_long = store.run.timeline.lab().nodes().iter().any(|it| it.log.last > MAX_SHORT_LOG);
    let own_store = &mut Store::of_figure(&figure, Locale::EN);
    each_diagram(own_store, &figure, width, &mut |store, stop, pane| {
        let run = &store.run.timeline;
        let found = match &pane {
            Marks::Lanes(vm) => {
                [oracle.faults(run, vm), overlaps::faults(vm), places.moves(vm, is_long)].concat()
            }
            Marks::Network(vm) => {
                [network::faults(run, figure.depth, vm), overlaps::faults_of_network(vm)].concat()
            }
        };
        faults.extend(found.iter().map(|fault| format!("step {}: {fault}", stop.position)));
    });
    for stop in &in_layout(store, width).stops {
        let (drawn, _) = stop.picture.size();
        // Where the app would scroll long logs sideways, a figure shrinks.
        faults.extend((drawn > room && !is_long).then(|| format!("a picture is {drawn} px wide")));
        faults.extend(stop.headline.is_empty().then(|| "a stop has no sentence".to_owned()));
    }
    faults
}

#[test]
fn every_stop_is_true_and_clear_and_nothing_moves() {
    let faults = sweep::map(sweep::seeds(12), |seed| {
        let (mut store, mut faults) = (random_run(seed, 900), Vec::new());
        for position in [40, 250, 480, 700] {
            for diagram in [Diagram::Logs, Diagram::Storage, Diagram::Network] {
                store.reduce(Time::Seek(position));
                store.reduce(Select::Diagram(diagram));
                for (width, room) in [(Width::Wide, 682), (Width::Narrow, 342)] {
                    let at = format!("seed {seed}, {diagram:?} at {position}, {width:?}");
                    let found = faults_of_layout(&store, width, room);
                    faults.extend(found.first().map(|fault| format!("{at}: {fault}")));
                }
            }
        }
        faults
    });
    assert!(faults.iter().all(Vec::is_empty), "{}", faults.concat().join("\n"));
}
