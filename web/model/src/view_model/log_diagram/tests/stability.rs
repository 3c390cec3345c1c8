//! Steps through every built-in scenario and through free play. No text may overlap anything, every
//! mark must be true, every node must show its values, and nothing may move except for a reason
//! that the design allows.
use super::{agreement, checked_diagram, log_diagram};
use crate::action::{Client, Time, View};
use crate::i18n::{Locale, keys};
use crate::store::Store;
use crate::store::base::prefs::{Depth, StopAt};
use crate::store::screen::sizes::Size;
use crate::view_model::narration::narration;
use crate::view_model::rich_text::Segment;
use cluster::event::{ClientEvent, Event, NetworkEvent};
use cluster::input::{Input, NodeInput};
use cluster::prng::Prng;
use cluster::view::NodeView;
use diagram::fixture::moves::{Reason, Watcher};
use diagram::fixture::oracle::{self, Oracle};
use diagram::request::layers::{Layer, Layers};
use diagram::request::look::Diagram;
use diagram::{Arrangement, CellSize, DiagramVm, Drawing, Ground, Point, Role, Scale};
use std::collections::BTreeMap;
use test_support::panes::{Screen, other_embeds};
use test_support::sweep;
use timeline::Stop;
use timeline::journal::Topic;

/// Returns the size of each pane to test, and whether it is in presentation mode. The app's pane is
/// first.
fn panes(lanes: usize, is_etcd: bool) -> Vec<(Size, bool)> {
    /// The app at 1024×768.
    const SMALL_APP: (f64, f64) = (590.0, 596.0);
    let screens =
        Screen::ALL.map(|it| (it.free_play_pane(lanes, is_etcd), it == Screen::Presentation));
    let others = other_embeds(lanes).into_iter().map(|(_, pane)| pane).chain([SMALL_APP]);
    let all = screens.into_iter().chain(others.map(|pane| (pane, false)));
    sweep::one_in(2, all)
        .map(|((width, height), is_presenting)| (Size::new(width, height), is_presenting))
        .collect()
}

/// The layout of one picture, for comparison with the next picture.
#[derive(Debug, PartialEq)]
struct Still {
    /// The number of nodes, whether the clients' history is shown, and whether steady writes are
    /// on. If one of them changes, the layout may change too.
    occasion: (usize, bool, bool),
    /// The same holds for the opened nodes, and for the runs and the torn record of their WALs.
    opened: Vec<(u64, usize, bool)>,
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
        let opened = vm.lanes.iter().filter(|lane| is_opened(&lane.drawing)).map(|lane| {
            let places = store.lab().cluster().unwrap().places(lane.head.node, 0..=0).unwrap();
            (lane.head.node, places.wal.len(), places.torn.is_some())
        });
        Still {
            opened: opened.collect(),
            occasion: (vm.lanes.len(), vm.history.is_some(), store.run.is_under_load()),
            action: store.run.timeline.journal().latest(Topic::Action, store.position()),
            scale: vm.scale,
            arrangement: vm.arrangement,
            discs: vm.lanes.iter().map(|lane| disc(lane)).collect(),
            cells: cells.collect(),
            has_folds: vm.ruler.all(Role::Fold).count() > 0,
        }
    }

    fn assert_follows(&self, before: &Still, at: &str) {
        if self.occasion != before.occasion || self.opened != before.opened {
            return;
        }
        assert_eq!(self.scale, before.scale, "{at}");
        let cell = self.arrangement.cell;
        let grows = cell >= CellSize::Flat && cell > before.arrangement.cell;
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

fn is_opened(lane: &Drawing) -> bool {
    lane.all(Role::Box).next().is_some()
}

/// Asserts that a running node's lane shows its four named values and, for a follower, `Match`,
/// `Next` and a block for each element of `Inflights`, unless their layers are left out.
fn assert_complete(store: &Store, vm: &DiagramVm, node: &NodeView, at: &str) {
    let (lane, log) = (vm.lane(node.id), node.log);
    let values = Vec::from_iter(lane.all(Role::Value).map(|it| it.words()));
    let all = [
        (Layer::Storage, "Storage ".to_owned()),
        (Layer::Unstable, "unstable".to_owned()),
        (Layer::Committed, format!("committed {} ", log.committed)),
        (Layer::Applied, format!("applied {} ", log.applied)),
    ];
    let expected = Vec::from_iter(all.iter().filter(|(layer, _)| vm.look.shows(*layer)));
    assert_eq!(values.len(), expected.len(), "{at}");
    for (value, (_, start)) in values.iter().zip(expected) {
        assert!(format!("{value} ").starts_with(start), "{at}: {value}");
    }
    let has_hard_state = lane.words(Role::Disk).contains(", Commit ");
    assert_eq!(has_hard_state, is_opened(lane) && vm.look.shows(Layer::HardState), "{at}");
    let nodes = store.lab().nodes();
    let leaders = Vec::from_iter(nodes.iter().filter(|it| !it.progress.is_empty()));
    if let [leader] = leaders[..]
        && let Some(progress) = leader.progress.iter().find(|it| it.follower == node.id)
        && leader.id != node.id
        && vm.look.shows(Layer::Progress)
    {
        let words = lane.words(Role::Progress).replace('*', "");
        // With more than three lanes or in Storage, a phone can leave these values to their carets.
        let is_crowded = vm.lanes.len() > 3 || is_opened(lane);
        let is_dense = vm.arrangement.lane == diagram::LaneForm::Narrow && is_crowded;
        let carets = Vec::from_iter(lane.all(Role::Caret).map(|it| &*it.title)).join(" | ");
        let words = if is_dense { carets } else { words };
        // In Storage, `Inflights` comes last.
        let words =
            words.split(" | Inflights").next().filter(|_| is_opened(lane)).unwrap_or(&words);
        assert!(
            words.ends_with(&format!("Match {} | Next {}", progress.matched, progress.next)),
            "{at}"
        );
        let blocks = progress.inflights.slots.len() + usize::from(progress.pending_snapshot > 0);
        assert_eq!(lane.all(Role::Block).count(), blocks, "{at}");
    }
}

/// Returns the last command that the headline quotes, if a log has it.
fn narrated_command(store: &Store) -> Option<String> {
    // A retry names a client's request, and not the entry of an earlier attempt.
    let is_retry =
        |event: &Event| matches!(event, Event::Client(ClientEvent::RequestRetried { .. }));
    if store.run.timeline.events().iter().any(is_retry) {
        return None;
    }
    let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
    let command = vm.headline.into_iter().rev().find_map(|segment| match segment {
        Segment::Code(command) => Some(command),
        _ => None,
    })?;
    let lab = store.lab();
    let mut entries =
        lab.nodes().into_iter().flat_map(|it| lab.entries(it.id, it.log.first..=it.log.last));
    entries.any(|entry| *entry.text == *command).then_some(command)
}

/// Describes how the picture disagrees with its English headline: it folds an entry that the
/// headline names, or lacks the delivered message or that message's outcome.
fn faults_beside_headline(store: &Store, vm: &DiagramVm, is_in_repair: bool) -> Vec<String> {
    let description = store.playback.narrated_step(&store.run, store.screen().shown());
    let headline = description.headline_text(Locale::EN).to_string();
    // The columns of a repair are fixed, so only its own rejections are sure to be in view.
    let is_exempt = is_in_repair && !headline.contains(" reject");
    let folded = if is_exempt { Vec::new() } else { oracle::folded_entries(&headline, vm) };
    let mut faults = Vec::from_iter(
        folded.iter().map(|index| format!("“{headline}” names the folded entry {index}")),
    );
    // A narrow or an opened lane can lack the room at the entry for the command that the headline
    // quotes.
    let is_narrow = vm.arrangement.lane == diagram::LaneForm::Narrow;
    let command =
        if is_narrow || vm.drawings().any(is_opened) { narrated_command(store) } else { None };
    let is_excused =
        |fault: &String| command.as_ref().is_some_and(|it| fault.contains(&format!("{it}”")));
    faults.extend(oracle::misplaced_captions(vm).into_iter().filter(|it| !is_excused(it)));
    let is_delivery =
        |event: &Event| matches!(event, Event::Network(NetworkEvent::Delivered { .. }));
    // The outcome is either in the label, or shown as a highlighted `Match` or `Next`.
    let has_outcome = |label: &String| {
        label.contains(" · ")
            || vm.all(Role::Progress).chain(vm.all(Role::Caret)).any(|it| it.has_class("lit"))
    };
    let has_arrow = vm.all(Role::Route).any(|it| it.has_class("route__tip"));
    if description.is_event
        && vm.look.shows(Layer::Traffic)
        && store.run.timeline.events().iter().any(is_delivery)
        && !(has_arrow && vm.words(Role::MessageLabel).iter().any(has_outcome))
    {
        faults.push(format!("“{headline}” has the label {:?}", vm.words(Role::MessageLabel)));
    }
    faults
}

#[derive(Default)]
struct Film {
    /// The previous picture in each pane.
    stills: Vec<Option<Still>>,
    oracle: Oracle,
    watcher: Option<Watcher>,
    /// Whether a repair has started or ended since the previous pictures.
    has_repair_changed: bool,
    faults: Vec<String>,
}

impl Film {
    /// Follows the run to its current step, and returns whether a repair is in progress there.
    fn watch(&mut self, store: &Store) -> bool {
        let run = &store.run.timeline;
        let watcher = self.watcher.get_or_insert_with(|| Watcher::new(run));
        let reasons = watcher.advance(run, run.position());
        self.has_repair_changed |=
            reasons.contains(&Reason::RepairStarts) || reasons.contains(&Reason::RepairEnds);
        watcher.is_in_repair()
    }

    fn add(&mut self, store: &mut Store, name: &str) {
        let is_in_repair = self.watch(store);
        if std::mem::take(&mut self.has_repair_changed) {
            self.stills.clear();
        }
        let panes = panes(store.lab().nodes().len(), store.screen().depth() == Depth::Etcd);
        self.stills.resize_with(panes.len(), || None);
        let choice = store.screen().diagram();
        let is_focused = choice.diagram == Diagram::Storage || !choice.focus.is_empty();
        // The command can be in a log that the user has made a thin line.
        let command =
            narrated_command(store).filter(|_| !is_focused && !choice.hidden.has(Layer::Commands));
        let locale = store.locale();
        let widths = panes.iter().map(|(size, _)| size.width as i32);
        let extremes = [widths.clone().min(), widths.max()];
        for ((size, is_presenting), previous) in panes.into_iter().zip(&mut self.stills) {
            store.view.presentation.presenting = is_presenting;
            let at = format!("{name} at {} in {size:?}", store.position());
            let vm = checked_diagram(store, size);
            for node in store.lab().nodes() {
                if vm.lanes.iter().any(|lane| lane.head.node == node.id && lane.head.is_thin) {
                    let is_bystander =
                        self.watcher.as_ref().is_some_and(|it| it.is_bystander(node.id));
                    let is_unchosen = is_focused && !choice.focus.contains(&node.id);
                    assert!(is_bystander || is_unchosen, "{at}: n{} has a thin line", node.id);
                } else if node.up && store.screen().depth() == Depth::Etcd {
                    assert_complete(store, &vm, &node, &at);
                }
            }
            assert!(vm.lanes.iter().filter(|it| it.head.ground == Ground::Tinted).count() <= 2);
            if let Some(command) = &command {
                let texts = [Role::Cell, Role::Caption].map(|role| vm.words(role)).concat();
                let unspaced = |text: &str| text.replace(' ', "");
                let fate = store.text(keys::PICTURE_STRUCK_REPLACED);
                let is_found = texts
                    .iter()
                    .any(|it| unspaced(it.trim_end_matches(&*fate)).ends_with(&unspaced(command)));
                assert!(is_found, "{at}: the headline names {command}, but the diagram does not");
            }
            let still = Still::new(store, &vm);
            if extremes.contains(&Some(size.width as i32)) {
                store.reduce(View::Locale(Locale::EN));
                let vm = if locale == Locale::EN { vm } else { log_diagram(store, size) };
                assert_eq!(Still::new(store, &vm), still, "{at}: the languages differ in layout");
                let mut faults = self.oracle.faults(&store.run.timeline, &vm);
                faults.extend(faults_beside_headline(store, &vm, is_in_repair));
                self.faults.extend(faults.iter().map(|fault| format!("{at}: {fault}")));
                store.reduce(View::Locale(locale));
            }
            previous.iter().for_each(|before| still.assert_follows(before, &at));
            *previous = Some(still);
        }
        store.view.presentation.presenting = false;
    }
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn nothing_overlaps_or_jumps_in_a_scenario() {
    assert_still_in_scenarios(&[("depth", "etcd"), ("depth", "paper")]);
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn nothing_overlaps_or_jumps_in_storage_or_with_a_focus() {
    assert_still_in_scenarios(&[("diagram", "storage")]);
    assert_still_in_scenarios(&[("focus-nodes", "1,3")]);
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn nothing_overlaps_or_jumps_with_hidden_layers() {
    let rng = &mut cluster::prng::Prng::stream(sweep::first_seed(), 0);
    let mut random = || diagram::fixture::random_layers(rng, Layers::SWITCHABLE).words();
    let of_repair =
        "unstable,storage,committed,applied,ready,voters,election,state-machine,clients";
    let lists = [of_repair.to_owned(), random(), random()];
    assert_still_in_scenarios(&lists.each_ref().map(|it| ("hide", it.as_str())));
}

/// Films the scenarios once with each of these options.
fn assert_still_in_scenarios(options: &[(&str, &str)]) {
    let runs = script::library::ALL.iter().flat_map(|&id| options.iter().map(move |it| (id, *it)));
    let faults = sweep::map(sweep::sample(runs), |(id, option)| {
        let (mut store, mut film) =
            (Store::with_options(&[("scenario", id), option]), Film::default());
        let end = store.run.timeline.len();
        store.reduce(Time::Seek(0));
        for locale in [Locale::EN, Locale::ZH].into_iter().cycle() {
            store.reduce(View::Locale(locale));
            film.add(&mut store, &format!("{id} with {option:?}"));
            if store.position() >= end || !store.run.timeline.step_until(Stop::Event) {
                break;
            }
        }
        film.faults
    });
    assert!(faults.iter().all(Vec::is_empty), "{}", faults.concat().join("\n"));
}

#[test]
fn free_play_keeps_one_arrangement_while_its_entries_are_committed() {
    let runs = ["5", "3", "7"].into_iter().flat_map(|nodes| [(nodes, "etcd"), (nodes, "paper")]);
    sweep::for_each(sweep::sample(runs), |(nodes, depth)| {
        let (mut store, mut film) =
            (Store::with_options(&[("nodes", nodes), ("depth", depth)]), Film::default());
        let arrangement = |film: &Film| film.stills[0].as_ref().map(|still| still.arrangement);
        film.add(&mut store, nodes);
        let first = arrangement(&film);
        let follower = store.run.leader().unwrap() % 3 + 1;
        let proposals = 0..24;
        // Sampling in reverse always includes the last proposal, by which time the logs are folded.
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
        assert_eq!(film.faults, [""; 0]);
        assert!(film.stills[0].as_ref().unwrap().has_folds, "{nodes} nodes");
    });
}

#[test]
fn the_columns_stay_after_a_crash_has_shortened_the_longest_log() {
    let mut store = Store::with_options(&[("keys", "page")]);
    let columns = |store: &Store| {
        let pictures = panes(3, true).into_iter().map(|(size, _)| checked_diagram(store, size));
        Vec::from_iter(pictures.map(|vm| (vm.arrangement, vm.ruler.words(Role::Fold))))
    };
    let longest_log = |store: &Store| store.lab().nodes().iter().map(|it| it.log.last).max();
    let (before, length) = (columns(&store), longest_log(&store));
    store.reduce(Input::Node(1, NodeInput::Crash));
    // The next action removes the lost entry from the picture.
    store.reduce(Client::ProposeDraft);
    assert!(longest_log(&store) < length);
    assert_eq!(columns(&store), before);
}

/// Returns a script that imitates a very active user. Each of six rounds causes or repairs a fault,
/// and makes up to a dozen writes.
fn eager_script(nodes: u64, seed: u64) -> String {
    let mut prng = Prng::stream(seed, nodes);
    let (mut script, mut down) =
        (format!("cluster nodes={nodes} seed={seed}\nrun 1415ms\n"), Vec::new());
    for round in 0..6 {
        let node = 1 + prng.below(nodes);
        let fault = match (prng.below(5), down.pop()) {
            (_, Some(crashed)) => format!("restart {crashed}"),
            (0 | 1, None) => {
                down.push(node);
                format!("crash {node}")
            }
            (2, None) => format!("isolate {node}"),
            (3, None) => format!("set loss={}%", 20 * prng.below(3)),
            _ => "heal".to_owned(),
        };
        let running = Vec::from_iter((1..=nodes).filter(|it| !down.contains(it)));
        let target = running[prng.below(running.len() as u64) as usize];
        let (writes, ms) = (1 + prng.below(12), 60 + prng.below(1_440));
        script += &format!("{fault}\nrepeat {writes} put {target} k{round}={{n}}\nrun {ms}ms\n");
    }
    script
}

/// Regression cases: runs in which the picture or the narration did not match the headline.
const CROWDED_RUNS: [&str; 4] = [
    "cluster nodes=7 clock=off\ncampaign 1\nstabilize\nrepeat 8 put 1 x={n}\nmark full",
    "cluster nodes=5 clock=off\ncampaign 1\nstabilize\ncampaign 2\ncampaign 3\nstabilize 2 3
    deliver from=3 to=4 type=MsgVote\nstabilize 4\ndeliver from=4 to=3 type=MsgVoteResp\nmark rivals",
    "cluster nodes=5 clock=off\ndisk 1 1 1\ndisk 2 1 1\ndisk 3 1 1\ndisk 4 1 1\ndisk 5 1\ncampaign 1
    stabilize 1 2 3\nstabilize 5\nstabilize 1\nmark older-repair",
    "cluster nodes=5 clock=off\npartition (1,2,4) (3,5)\ncampaign 4\nstabilize",
];

#[test]
fn in_busy_free_play_the_narration_is_brief_and_the_picture_matches_the_headline() {
    /// All panes are checked only once in this many stops.
    const FILM_GAP: usize = 8;
    let eager = (3..=9).rev().map(|nodes| eager_script(nodes, nodes));
    let scripts = Vec::from_iter(sweep::sample(eager).chain(CROWDED_RUNS.map(str::to_owned)));
    let runs = scripts.iter().flat_map(|script| [(script, "etcd"), (script, "paper")]);
    let faults = sweep::map(runs, |(script, depth)| {
        let (mut store, mut film) = (Store::with_options(&[("depth", depth)]), Film::default());
        store.open_script_text(script);
        let end = store.run.timeline.len();
        let name = format!("{}, {depth},", script.lines().next().unwrap());
        store.reduce(View::StepSize(StopAt::Headline));
        store.reduce(Time::Seek(0));
        for stop in 0..sweep::size(600).max(60) as usize {
            store.reduce(Time::Step);
            let is_last = store.position() >= end;
            if is_last {
                store.reduce(Time::Seek(end));
            }
            let mut faults = agreement::faults(&mut store);
            let vm = checked_diagram(&store, super::SIZE);
            faults.extend(faults_beside_headline(&store, &vm, film.watch(&store)));
            film.faults
                .extend(faults.iter().map(|it| format!("{name} at {}: {it}", store.position())));
            if stop % FILM_GAP == 0 {
                film.add(&mut store, &name);
            }
            if is_last {
                break;
            }
        }
        film.faults
    });
    assert!(faults.iter().all(Vec::is_empty), "{}", faults.concat().join("\n"));
}

#[test]
fn five_presented_nodes_fit_eight_entries_and_their_columns_then_move_once_in_four_writes() {
    let mut store = Store::with_options(&[("nodes", "5"), ("depth", "etcd"), ("present", "")]);
    let (width, height) = Screen::Presentation.free_play_pane(5, true);
    let mut frames = Vec::new();
    for length in 2..=16 {
        store.reduce(Client::ProposeDraft);
        let until_ms = store.lab().now_ms() + 300;
        while store.lab().now_ms() < until_ms && store.run.timeline.step() {}
        let vm = checked_diagram(&store, Size::new(width, height));
        let has_machines = vm.all(Role::Machine).count() > 0;
        frames.push((length, has_machines, vm.ruler.words(Role::Fold)));
    }
    frames.dedup_by(|a, b| (a.1, &a.2) == (b.1, &b.2));
    let expected =
        [(2, true, ""), (7, false, ""), (9, false, "1–4"), (12, false, "1–8"), (16, false, "1–12")];
    assert_eq!(frames, expected.map(|(length, side, fold)| (length, side, fold.to_owned())));
}
