//! A slide and its exports have the nodes, the entries and the layers of the screen that it was
//! made from.
use super::super::{Advance, Slides};
use crate::action::{Addition, Lecture, Select, View};
use crate::store::Store;
use crate::store::fixture::random_input;
use crate::store::screen::slides::Output;
use crate::subject::{Diagram, Layers};
use crate::view_model::log_diagram::log_diagram;
use crate::view_model::share::handout::PageContent;
use cluster::prng::Prng;
use diagram::fixture::oracle::drawn_layers;
use diagram::fixture::{overlaps, random_layers};
use diagram::{DiagramVm, PaneSize, Role};
use test_support::sweep;

const SCREENS: [PaneSize; 5] = [
    PaneSize::new(903.0, 596.0),
    PaneSize::new(844.0, 413.0),
    PaneSize::new(1400.0, 900.0),
    PaneSize::new(686.0, 480.0),
    PaneSize::new(378.0, 488.0),
];

/// Describes each row with its cells and folds, and then the layers.
fn content(vm: &DiagramVm) -> String {
    let mut text = String::new();
    for lane in &vm.lanes {
        let marks = lane.drawing.groups.iter().filter_map(|it| match it.role {
            Role::Cell | Role::DeletedCell | Role::Fold | Role::Snapshot => {
                Some(format!(" {:.1}{}/{}", format!("{:?}", it.role), it.id, it.row))
            }
            _ => None,
        });
        let form = if lane.head.is_thin { "thin" } else { "full" };
        text += &format!("n{} {form}:{}\n", lane.head.node, String::from_iter(marks));
    }
    text + &drawn_layers(vm).words()
}

fn exported(store: &mut Store, output: Output) -> DiagramVm {
    store.view.slides.output = output;
    let marks = match Slides::new(store).unwrap().advance() {
        Advance::Picture(picture) => picture.diagram.unwrap(),
        Advance::Page(page) => match page.content {
            PageContent::Step { diagram, .. } => diagram,
            other => panic!("{other:?}"),
        },
        other => panic!("{other:?}"),
    };
    DiagramVm::clone(marks.lanes().unwrap())
}

fn random_screen(rng: &mut Prng, seed: u64) -> Store {
    let depth = ["etcd", "paper"][rng.below(2) as usize];
    let mut store = Store::with_options(&[("depth", depth), ("keys", "page")]);
    let nodes = [3, 3, 5, 7, 9][rng.below(5) as usize];
    let writes = "propose 1 a=1\n".repeat([0, 3, 9, 30][rng.below(4) as usize]);
    store.open_script_text(&format!(
        "cluster nodes={nodes} seed={seed}\ncampaign 1\nrun 300ms\n{writes}"
    ));
    store.run.timeline.seek(store.run.timeline.len());
    for _ in 0..rng.below(900) {
        let _ = store.run.timeline.push(random_input(rng, store.run.leader()));
    }
    store.reduce(crate::action::Time::End);
    store.complete(crate::action::Time::Step);
    store.watch_playback();
    match rng.below(6) {
        0 => store.reduce(Select::Diagram(Diagram::Storage)),
        1 => store.reduce(Select::ToggleFocus(2)),
        2 => store.reduce(Select::OnlySubject),
        _ => Vec::new(),
    };
    if rng.below(2) == 0 {
        for layer in random_layers(rng, Layers::SWITCHABLE).iter() {
            store.reduce(Select::Layer(layer, false));
        }
    }
    if rng.below(2) == 0 {
        store.reduce(View::Open(crate::action::Panel::Share));
    }
    store.view.sizes.logs = SCREENS[rng.below(5) as usize];
    store
}

#[test]
fn on_random_runs_a_slide_and_its_exports_are_the_picture_of_the_screen() {
    sweep::for_each(sweep::seeds_at_least(30, 400), |seed| {
        let mut store = random_screen(&mut Prng::stream(seed, 0), seed);
        let screen = content(&log_diagram(&store, store.view.sizes.logs));
        store.act(Lecture::Add(Addition::Screen));
        store.reduce(Lecture::OpenSaved(1, 0));
        store.view.presentation.presenting = true;
        let slide = log_diagram(&store, PaneSize::new(860.0, 640.0));
        let exports = [Output::Png, Output::Svg, Output::Archive, Output::Print]
            .map(|it| exported(&mut store, it));
        for vm in exports.iter().chain([&slide]) {
            assert_eq!(content(vm), screen, "seed {seed}: {:?}", vm.arrangement);
            assert_eq!((overlaps::faults(vm), vm.scrolls), (vec![], false), "seed {seed}");
        }
    });
}

#[test]
fn five_equal_rows_stay_five_rows() {
    let mut store = Store::with_options(&[("nodes", "5"), ("keys", "page")]);
    store.complete(crate::action::Client::ProposeDraft);
    store.act(Lecture::Add(Addition::Screen));
    store.reduce(Lecture::OpenSaved(1, 0));
    let vm = exported(&mut store, Output::Png);
    assert!(
        vm.lanes.iter().map(|it| (it.head.node, it.head.is_thin)).eq((1..=5).map(|it| (it, false)))
    );
    assert!(vm.scale.0 >= 125, "{:?}", vm.scale);
}
