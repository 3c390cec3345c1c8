//! Steps through every built-in scenario and through free play. No text may meet anything, every
//! node has its values, and nothing moves except for a reason that the design allows.
use super::checked_diagram;
use crate::action::{Client, Time, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::prefs::Depth;
use crate::store::sizes::Size;
use cluster::input::{Input, NodeInput};
use cluster::view::NodeView;
use diagram::{Arrangement, CellSize, DiagramVm, Ground, Point, Role, Scale};
use std::collections::BTreeMap;
use test_support::sweep;
use timeline::Stop;
use timeline::journal::Topic;

/// The panes of the app at 1366×768 and 1024×768, of an embed, of a phone and of a presentation.
const PANES: [(Size, bool); 5] = [
    (Size::new(903.0, 596.0), false),
    (Size::new(590.0, 596.0), false),
    (Size::new(798.0, 528.0), false),
    (Size::new(378.0, 664.0), false),
    (Size::new(1280.0, 616.0), true),
];

/// The places in one picture.
struct Still {
    /// The number of nodes, and whether there is a history. These may change the layout.
    occasion: (usize, bool),
    action: Option<usize>,
    scale: Scale,
    arrangement: Arrangement,
    discs: Vec<Point>,
    /// The left edge of each index that a log shows.
    cells: BTreeMap<u64, i32>,
    has_folds: bool,
}

impl Still {
    fn new(store: &Store, vm: &DiagramVm) -> Self {
        let disc =
            |lane: &diagram::LaneVm| Point { y: lane.top + lane.head.disc.y, ..lane.head.disc };
        let cells = vm.all(Role::Cell).map(|cell| (cell.id, cell.marks[0].shape.boxes()[0].x));
        Still {
            occasion: (vm.lanes.len(), vm.history.is_some()),
            action: store.run.timeline.journal().latest(Topic::Action, store.position()),
            scale: vm.scale,
            arrangement: vm.arrangement,
            discs: vm.lanes.iter().map(|lane| disc(lane)).collect(),
            cells: cells.collect(),
            has_folds: vm.ruler.all(Role::Fold).count() > 0,
        }
    }

    fn assert_follows(&self, before: &Still, at: &str) {
        if self.occasion != before.occasion {
            return;
        }
        assert_eq!(self.scale, before.scale, "{at}");
        let grows =
            self.arrangement.cell == CellSize::Full && before.arrangement.cell != CellSize::Full;
        assert!(!grows || self.action != before.action, "{at}: the cells grow without an action");
        if self.arrangement == before.arrangement {
            assert_eq!(self.discs, before.discs, "{at}");
            let moved = self
                .cells
                .iter()
                .find(|(index, x)| before.cells.get(index).is_some_and(|old| old != *x));
            assert!(moved.is_none() || self.has_folds || before.has_folds, "{at}: {moved:?}");
        }
    }
}

/// Asserts that a running node has its four values by name, and a block for each append in flight.
fn assert_complete(store: &Store, vm: &DiagramVm, node: &NodeView, at: &str) {
    let (lane, log) = (vm.lane(node.id), node.log);
    let values = Vec::from_iter(lane.all(Role::Value).map(|it| it.words()));
    assert_eq!(values.len(), 4, "{at}");
    assert!(values[0].starts_with("Storage ") && values[1].starts_with("unstable "), "{at}");
    assert_eq!(
        values[2..],
        [format!("committed {}", log.committed), format!("applied {}", log.applied)]
    );
    let nodes = store.lab().nodes();
    let leaders = Vec::from_iter(nodes.iter().filter(|it| !it.progress.is_empty()));
    if let [leader] = leaders[..]
        && let Some(progress) = leader.progress.iter().find(|it| it.follower == node.id)
        && leader.id != node.id
    {
        let words = lane.words(Role::Progress).replace('*', "");
        assert!(
            words.ends_with(&format!("Match {} | Next {}", progress.matched, progress.next)),
            "{at}"
        );
        let blocks = progress.inflights.slots.len() + usize::from(progress.pending_snapshot > 0);
        assert_eq!(lane.all(Role::Block).count(), blocks, "{at}");
    }
}

/// The previous picture in each pane.
#[derive(Default)]
struct Film([Option<Still>; PANES.len()]);

impl Film {
    fn add(&mut self, store: &mut Store, name: &str) {
        for ((size, is_presenting), previous) in PANES.into_iter().zip(&mut self.0) {
            store.view.presentation.presenting = is_presenting;
            let at = format!("{name} at {} in {size:?}", store.position());
            let vm = checked_diagram(store, size);
            if store.screen().depth() == Depth::Etcd {
                for node in store.lab().nodes().iter().filter(|node| node.up) {
                    assert_complete(store, &vm, node, &at);
                }
            }
            assert!(vm.lanes.iter().filter(|it| it.head.ground == Ground::Tinted).count() <= 2);
            let still = Still::new(store, &vm);
            previous.iter().for_each(|before| still.assert_follows(before, &at));
            *previous = Some(still);
        }
        store.view.presentation.presenting = false;
    }
}

#[test]
fn nothing_overlaps_or_jumps_in_a_scenario() {
    let runs = script::library::ALL.iter().flat_map(|&id| [(id, "etcd"), (id, "paper")]);
    sweep::for_each(sweep::sample(runs), |(id, depth)| {
        let (mut store, mut film) =
            (Store::with_options(&[("scenario", id), ("depth", depth)]), Film::default());
        let end = store.run.timeline.len();
        store.reduce(Time::Seek(0));
        // The languages take turns, which also shows that they have the same layout.
        for locale in [Locale::EN, Locale::ZH].into_iter().cycle() {
            store.reduce(View::Locale(locale));
            film.add(&mut store, id);
            if store.position() >= end || !store.run.timeline.step_until(Stop::Event) {
                break;
            }
        }
    });
}

#[test]
fn free_play_keeps_one_arrangement_while_its_entries_are_committed() {
    let runs = ["5", "3", "7"].into_iter().flat_map(|nodes| [(nodes, "etcd"), (nodes, "paper")]);
    sweep::for_each(sweep::sample(runs), |(nodes, depth)| {
        let (mut store, mut film) =
            (Store::with_options(&[("nodes", nodes), ("depth", depth)]), Film::default());
        let arrangement = |film: &Film| film.0[0].as_ref().map(|still| still.arrangement);
        film.add(&mut store, nodes);
        let first = arrangement(&film);
        let follower = store.run.leader().unwrap() % 3 + 1;
        let proposals = 0..24;
        // The sample has the last proposal, by which the logs are folded.
        let filmed = Vec::from_iter(sweep::sample(proposals.clone().rev()));
        for proposal in proposals {
            match proposal {
                8 => drop(store.reduce(Input::Node(follower, NodeInput::Crash))),
                11 => drop(store.reduce(Input::Node(follower, NodeInput::Restart))),
                _ => {}
            }
            store.reduce(Client::ProposeDraft);
            let until_ms = store.lab().now_ms() + 300;
            for step in 0.. {
                if step % 5 == 0 && filmed.contains(&proposal) {
                    film.add(&mut store, nodes);
                    assert_eq!(arrangement(&film), first, "{nodes} nodes at {}", store.position());
                }
                store.run.timeline.step_until(Stop::Event);
                if store.lab().now_ms() >= until_ms {
                    break;
                }
            }
        }
        assert!(film.0[0].as_ref().unwrap().has_folds, "{nodes} nodes");
    });
}
