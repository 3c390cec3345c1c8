mod calls;
mod leaks;
mod making;
mod options;
mod stops;

use super::{FigureVm, PlayerVm, Width, drawn, player};
use crate::action::{FigureAction, Panel, Time, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::fixture::random_input;
use crate::store::screen::sizes::{MeasuredPane, Size};
use cluster::prng::Prng;
use std::rc::Rc;

/// Returns a store at the end of a random run of three nodes.
fn random_run(seed: u64, steps: usize) -> Store {
    let depth = ["paper", "etcd"][seed as usize % 2];
    let (mut store, rng) = (Store::with_options(&[("depth", depth)]), &mut Prng::stream(seed, 0));
    let host = ["", "async-writes=true", "host=etcdserver"][seed as usize % 3];
    store
        .open_script_text(&format!("cluster nodes=3 seed={seed} {host} snapshots=9/1\ncampaign 1"));
    store.reduce(Time::End);
    for _ in 0..steps {
        let input = random_input(rng, store.run.leader());
        let _ = store.run.timeline.push(input);
    }
    store
}

/// Opens Share, and its form for a figure.
fn make_figure(store: &mut Store) {
    store.reduce(View::Resized(MeasuredPane::Logs, Size::new(900.0, 500.0)));
    store.reduce(View::Open(Panel::Share));
    store.reduce(FigureAction::ToggleForm);
}

fn shown(store: &Store) -> PlayerVm {
    player(store).unwrap_or_else(|| panic!("no figure: {:?}", store.notice_keys()))
}

/// Returns the figure on the screen, or else the one that Share would suggest.
fn in_layout(store: &Store, width: Width) -> Rc<FigureVm> {
    drawn(&store.current_figure().unwrap().0, Locale::EN, width)
}

fn headlines(figure: &FigureVm) -> String {
    figure.stops.iter().map(|stop| format!("{}\n", stop.headline)).collect()
}

/// Returns the names in the badges of the first stop.
fn nodes(figure: &FigureVm) -> Vec<String> {
    let groups = figure.stops[0].picture.layers.iter().flat_map(|layer| &layer.groups);
    let badges = groups.filter(|group| group.classes().contains("badge"));
    badges.flat_map(|badge| badge.texts()).map(|text| text.words.to_string()).collect()
}
