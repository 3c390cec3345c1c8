//! Steps through every built-in scenario and lesson and through free play, and checks that nothing
//! moves except for a reason that the design allows.
use crate::action::{Client, Direction, Study, Time};
use crate::store::Store;
use crate::store::catalogue::{CHALLENGES, LESSONS};
use crate::store::fixture::lesson_files;
use crate::store::prefs::Depth;
use crate::store::sizes::Size;
use crate::view_model::log_diagram::log_diagram;
use cluster::input::{Input, NodeInput};
use diagram::fixture::checks::{assert_at_their_indexes, assert_complete, assert_no_overlap};
use diagram::{DiagramVm, Emphasis};
use raft_core::NodeId;
use std::collections::BTreeMap;
use test_support::sweep;
use timeline::Stop;

/// The panes of the app at 1366×768 and 1024×768, of a phone, and of a presentation.
const PANES: [(Size, bool); 4] = [
    (Size::new(903.0, 520.0), false),
    (Size::new(590.0, 500.0), false),
    (Size::new(370.0, 470.0), false),
    (Size::new(1280.0, 560.0), true),
];

/// What has a place, apart from the cells.
#[derive(Debug, PartialEq)]
struct Places {
    zoom: i32,
    /// The ends of the gutter, the head, the logs and the table.
    boundaries: [i32; 4],
    column_width: i32,
    discs: Vec<(i32, i32)>,
}

/// One picture.
struct Still {
    /// The view, the number of nodes and whether there is a history. These may change the layout.
    occasion: (Depth, usize, bool),
    places: Places,
    /// The order of the lanes may change with the cut links.
    order: (Vec<(NodeId, NodeId)>, Vec<NodeId>),
    /// The left edge and the width of each index that a log shows.
    cells: BTreeMap<u64, (i32, i32)>,
    has_folds: bool,
    /// Whether a card has narrowed the folded ranges for its subject.
    is_squeezed: bool,
}

impl Still {
    fn new(store: &Store, vm: &DiagramVm) -> Self {
        let it = vm.geometry;
        let cells = vm.lanes.iter().flat_map(|lane| &lane.cells);
        Still {
            occasion: (store.screen().depth(), vm.lanes.len(), vm.foot.history.is_some()),
            places: Places {
                zoom: it.zoom,
                boundaries: [it.gutter, it.head_width, it.log_width, it.table_width],
                column_width: vm.lanes.first().map_or(0, |lane| lane.column_width),
                discs: vm
                    .lanes
                    .iter()
                    .map(|lane| (it.disc.x, lane.top + lane.geometry.disc.y))
                    .collect(),
            },
            order: (store.lab().cuts(), vm.lanes.iter().map(|lane| lane.id).collect()),
            cells: cells.map(|cell| (cell.index, (cell.x, cell.width))).collect(),
            has_folds: !vm.ruler.folds.is_empty(),
            is_squeezed: store.study.lesson.is_some()
                && vm.ruler.folds.iter().any(|it| it.extent.width < vm.lanes[0].column_width),
        }
    }

    fn assert_follows(&self, before: &Still, at: &str) {
        let is_repartitioned = self.order.0 != before.order.0;
        if self.occasion != before.occasion || self.occasion.2 {
            return;
        }
        // A lane that a lesson has made taller takes its height along.
        if is_repartitioned && self.order.1 != before.order.1 {
            return assert_eq!(self.places.boundaries, before.places.boundaries, "{at}");
        }
        assert_eq!((&self.places, &self.order.1), (&before.places, &before.order.1), "{at}");
        for (index, (x, width)) in &self.cells {
            let Some((old_x, old_width)) = before.cells.get(index) else { continue };
            assert_eq!(width, old_width, "{at}: index {index}");
            assert!(x == old_x || self.has_folds || before.has_folds, "{at}: index {index}");
        }
        // Folding changes which index a column has, but not where the columns are.
        let grid = |still: &Still| {
            let width = still.places.column_width;
            let is_even = still.cells.values().all(|cell| cell.1 == width) && !still.is_squeezed;
            still.cells.values().last().filter(|_| is_even).map(|(x, _)| x % width)
        };
        if let Some((now, then)) = grid(self).zip(grid(before)) {
            assert_eq!(now, then, "{at}");
        }
    }
}

/// The previous picture in each pane.
#[derive(Default)]
struct Film([Option<Still>; PANES.len()]);

impl Film {
    fn add(&mut self, store: &mut Store, name: &str) {
        for ((size, is_presenting), previous) in PANES.into_iter().zip(&mut self.0) {
            store.view.presentation.presenting = is_presenting;
            let vm = log_diagram(store, size);
            let at = format!("{name} at {} in {size:?}", store.position());
            // The output is shown only if the test fails.
            println!("{at}");
            assert_no_overlap(&vm);
            assert_at_their_indexes(&vm);
            if store.screen().depth() == Depth::Etcd {
                assert_complete(&vm);
            }
            assert!(vm.lanes.iter().filter(|it| it.emphasis == Emphasis::Focus).count() <= 2);
            let still = Still::new(store, &vm);
            previous.iter().for_each(|before| still.assert_follows(before, &at));
            *previous = Some(still);
        }
        store.view.presentation.presenting = false;
    }
}

#[test]
fn nothing_jumps_in_a_scenario() {
    let runs = script::library::ALL.iter().flat_map(|&id| [(id, "paper"), (id, "etcd")]);
    for (id, depth) in sweep::sample(runs) {
        let (mut store, mut film) =
            (Store::with_options(&[("scenario", id), ("depth", depth)]), Film::default());
        let end = store.run.timeline.len();
        film.add(&mut store, id);
        store.reduce(Time::Seek(0));
        while store.position() < end && store.run.timeline.step_until(Stop::Event) {
            film.add(&mut store, id);
        }
    }
}

#[test]
fn nothing_jumps_in_a_lesson() {
    for entry in sweep::sample(LESSONS.iter().chain(CHALLENGES)) {
        let (mut store, mut film) = (Store::fresh(), Film::default());
        store.reduce(Study::Start(Box::new(lesson_files(entry.id))));
        for _ in 0..store.study.lesson.as_ref().unwrap().card_count() {
            film.add(&mut store, entry.id);
            if store.study.lesson.as_ref().unwrap().has_open_question() {
                store.reduce(Study::ShowSolution);
                film.add(&mut store, entry.id);
            }
            store.reduce(Study::TurnCard(Direction::Next));
        }
    }
}

#[test]
fn nothing_jumps_in_free_play() {
    let runs = ["5", "3", "7"].into_iter().flat_map(|nodes| [(nodes, "etcd"), (nodes, "paper")]);
    for (nodes, depth) in sweep::sample(runs) {
        let (mut store, mut film) =
            (Store::with_options(&[("nodes", nodes), ("depth", depth)]), Film::default());
        for proposal in 0..30 {
            let fault = match proposal {
                12 => store.run.leader().map(|id| Input::Node(id, NodeInput::Crash)),
                24 => store
                    .selection
                    .node_to_restart(&store.run)
                    .map(|id| Input::Node(id, NodeInput::Restart)),
                _ => None,
            };
            fault.into_iter().for_each(|input| drop(store.reduce(input)));
            store.reduce(Client::ProposeDraft);
            for _ in 0..25 {
                film.add(&mut store, nodes);
                store.run.timeline.step_until(Stop::Event);
            }
        }
        assert!(film.0.iter().flatten().all(|still| still.has_folds), "{nodes} nodes");
    }
}
