//! Tests of the drawing of the network.
use super::*;
use crate::context::{Audience, NetworkShare};
use crate::fixture::oracle;
use crate::subject::Layers;
use cluster::input::{LinkSettings, ReadMode, Request, Setting};
use cluster::prng::Prng;
use std::collections::BTreeSet;
use test_support::sweep;

/// The tab on a laptop.
const TAB: PaneSize = PaneSize::new(399.0, 260.0);
/// The tab in a low window, on a phone, an embed's pane, and the largest tab.
const OTHER_PANES: [PaneSize; 4] = [
    PaneSize::new(372.0, 150.0),
    PaneSize::new(366.0, 240.0),
    PaneSize::new(240.0, 440.0),
    PaneSize::new(880.0, 380.0),
];
const BESIDE_LOGS: PaneSize = PaneSize::new(420.0, 596.0);

fn still(vm: &NetworkVm) -> &Drawing {
    match &vm.traffic {
        TrafficVm::Still(drawing, _) => drawing,
        TrafficVm::Moving(..) => panic!("the picture moves"),
    }
}

fn chips(vm: &NetworkVm) -> Vec<String> {
    still(vm).all(Role::Chip).map(Group::words).collect()
}

/// Draws an English `context` in one of the panes, and returns what is false or overlaps.
pub(super) fn faults(run: &Timeline, context: &DiagramContext) -> Vec<String> {
    let mut size = OTHER_PANES.get(run.position() % 6).copied().unwrap_or(TAB);
    // This is `--ring-height` of `network.css`.
    size.height = size.height.max(30.0 * context.run.nodes.len() as f64 - 10.0);
    let vm = network(context, size);
    let mut faults = oracle::network::faults(run, &vm);
    faults.extend(overlaps::faults_of_network(&vm));
    faults.extend(narration_fault(context, &vm));
    let located =
        |fault| format!("seed {} at {} in {size:?}: {fault}", run.lab().seed(), run.position());
    faults.into_iter().map(located).collect()
}

/// The emphasized chip must be that of the message which the log diagram labels.
fn narration_fault(context: &DiagramContext, vm: &NetworkVm) -> Option<String> {
    let emphasized =
        still(vm).all(Role::Chip).find(|it| it.has_class("chip__halo")).map(|it| it.id);
    let picture = Picture::new(context, Bystanders::Full);
    let labelled = picture.label.map(|it| it.ids[0]);
    let is_same = match (emphasized, &picture.transits.iter().find(|it| it.is_narrated)) {
        (Some(chip), Some(transit)) => chip == transit.message.id.0,
        _ => emphasized.is_none() && labelled.is_none(),
    };
    (!is_same).then(|| format!("{emphasized:?} is emphasized, but {labelled:?} is labelled"))
}

fn random_link_input(rng: &mut Prng, nodes: u64) -> Input {
    let (from, to) = (1 + rng.below(nodes), 1 + rng.below(nodes));
    let mut settings = LinkSettings::default();
    match rng.below(4) {
        0 => settings.delay_ms = Some((1 + rng.below(100), 100 + 200 * rng.below(2))),
        1 => settings.loss = Some([5, 300, 1_000][rng.below(3) as usize]),
        2 => settings.duplication = Some(200),
        _ => settings.reorder = Some(rng.below(2) == 0),
    }
    let get = Request::Get { key: "a".into(), mode: ReadMode::Index };
    match rng.below(16) {
        0..3 => Input::Network(NetworkInput::Cut { from, to }),
        3 => Input::Network(NetworkInput::HoldLink { from, to, on: true }),
        4..7 => Input::Set(Setting::Link { link: Some((from, to)), settings }),
        7 => Input::Set(Setting::Link { link: None, settings }),
        8..10 => {
            let (a, b) = (1..=nodes).partition(|_| rng.below(2) == 0);
            Input::Network(NetworkInput::Partition { groups: vec![a, b] })
        }
        10 => Input::Set(Setting::PreVote(rng.below(2) == 0)),
        11 => Input::Node(from, NodeInput::Ask { request: get }),
        12 => Input::Node(from, NodeInput::TransferLeader { to }),
        _ => Input::Network(NetworkInput::Heal),
    }
}

/// The sweep of free play checks the network too, but it has no faults of single links.
#[test]
fn with_random_link_faults_nothing_overlaps_and_every_mark_agrees_with_the_simulator() {
    let runs = sweep::map(1..=9, |nodes| {
        let mut rng = Prng::stream(nodes, 1);
        let mut run =
            run_to_end(&format!("cluster nodes={nodes} seed={nodes}\ncampaign 1\nrun 300ms"));
        let (mut found, mut classes) = (Vec::new(), BTreeSet::new());
        for _ in 0..sweep::size(1_500) {
            let input = match rng.below(12) {
                0 => random_link_input(&mut rng, nodes),
                _ => random::random_input(&mut rng, &run, nodes),
            };
            if run.push(input).is_err() {
                continue;
            }
            let mut context = DiagramContext::of_run(&run);
            found.extend(faults(&run, &context));

            context.locale = [Locale::EN, Locale::ZH][rng.below(2) as usize];
            context.audience = Audience::Room;
            context.network.share = NetworkShare::MessagesAndCount;
            let vm = network(&context, BESIDE_LOGS);
            assert!(vm.ground.scale >= Scale(150), "12 px must become 18 px");
            found.extend(overlaps::faults_of_network(&vm));
            let groups =
                [&*vm.ground, still(&vm), &*vm.labels].into_iter().flat_map(|it| &it.groups);
            classes.extend(groups.flat_map(|it| &it.marks).map(|it| it.class));
        }
        (found, classes)
    });
    let found = Vec::from_iter(runs.iter().flat_map(|(found, _)| found).take(30));
    assert!(found.is_empty(), "{found:#?}");
    if sweep::is_full() {
        let rare = [
            "link--cut",
            "link__bars",
            "partition-border",
            "dot__cross",
            "chip__bars",
            "check__disc",
        ];
        for class in rare {
            assert!(runs.iter().any(|(_, classes)| classes.contains(class)), "{class}");
        }
    }
}

#[test]
fn the_oracle_rejects_the_picture_of_another_step() {
    let mut run = run_to_end("cluster nodes=3 seed=2\ncampaign 1\nrun 500ms\nput 1 x=1\nrun 15ms");
    let vm = network(&DiagramContext::of_run(&run), TAB);
    assert_eq!(oracle::network::faults(&run, &vm), [""; 0]);
    push_input(&mut run, Input::Network(NetworkInput::Cut { from: 3, to: 1 }));
    while run.lab().now_ms() < 530 {
        push_input(&mut run, Input::Next);
    }
    let found = oracle::network::faults(&run, &vm).join("\n");
    for fault in ["has a wrong cut", "has no label", "has the timer", "has come"] {
        assert!(found.contains(fault), "{fault}: {found}");
    }
}

#[test]
fn every_request_of_a_broadcast_to_four_nodes_is_a_chip_from_its_start() {
    let mut run = run_to_end("cluster nodes=5 seed=3\ncampaign 1");
    step_until_event(&mut run, |it| matches!(it, Event::Network(NetworkEvent::Sent { .. })));
    let vm = network(&DiagramContext::of_run(&run), TAB);
    assert_eq!(chips(&vm), ["vote?"; 4]);
    assert!(still(&vm).all(Role::Chip).all(|it| it.hue == Some(1)));
}

#[test]
fn two_requests_that_meet_on_a_slanted_link_are_both_chips() {
    let run = run_to_end(
        "cluster nodes=4 clock=off\ncampaign 1\ncampaign 2\nstage 1 5\nstage 2 5\n\
         drop to=3\ndrop to=4",
    );
    let mut context = DiagramContext { audience: Audience::Room, ..DiagramContext::of_run(&run) };
    context.narrated.message = None;
    assert_eq!(chips(&network(&context, BESIDE_LOGS)), ["vote?"; 2]);
}

#[test]
fn the_narrated_chip_of_one_side_keeps_off_the_line_of_a_partition() {
    let mut run = run_to_end(
        "cluster nodes=5 seed=3\ncampaign 1\nrun 500ms\npartition (1,2) (3,4,5)\nrun 100ms",
    );
    let mut checked = 0;
    for _ in 0..60 {
        push_input(&mut run, Input::Next);
        let Some(message) = run.lab().messages().pop() else { continue };
        let mut context = DiagramContext::of_run(&run);
        (context.audience, context.selection.message) = (Audience::Room, Some(message.id.0));
        let vm = network(&context, PaneSize::new(380.0, 220.0));
        let chip = still(&vm).all(Role::Chip).next().expect("it is selected");
        let area = chip.marks[0].shape.boxes()[0].grown(-3, -3);
        let border = vm.ground.all(Role::Partition).next().expect("there are two sides");
        let Shape::Line(points) = &border.marks[0].shape else { panic!("it is a line") };
        let covered = points.iter().find(|it| area.overlaps(Rect::around(**it, 1, 1)));
        assert_eq!(covered, None, "at step {}", run.position());
        checked += 1;
    }
    assert!(checked > 10);
}

#[test]
fn an_append_has_the_colour_of_its_last_entry_and_not_of_its_sender() {
    let run = run_to_end(
        "cluster nodes=3 clock=off max-size-per-msg=0\ndisk 1 1: 2:a=1 term=2\ndisk 2 1: 2:a=1 term=2\n\
         disk 3 1: term=2\ncampaign 1\nstabilize 1 2\nrun until in-flight(to=3, type=MsgApp) == 1\n\
         stabilize 3\nstabilize 1",
    );
    let vm = network(&DiagramContext::of_run(&run), TAB);
    let chip = still(&vm).all(Role::Chip).find(|it| it.words() == "a=1");
    assert_eq!(chip.map(|it| it.hue), Some(Some(2)), "{:?}", chips(&vm));
}

#[test]
fn a_moving_picture_is_the_still_one_at_the_time_of_its_step() {
    let mut run = run_to_end("cluster nodes=5 seed=3\ncampaign 1\nrun 300ms\nput 1 a=1");
    for _ in 0..200 {
        push_input(&mut run, Input::Next);
        let mut context = DiagramContext::of_run(&run);
        context.narrated.message = None;
        let TrafficVm::Still(_, spots) = network(&context, TAB).traffic else { panic!("it moves") };
        context.run.traffic.is_moving = true;
        let TrafficVm::Moving(stage, _) = network(&context, TAB).traffic else {
            panic!("it is still")
        };
        let (movement, now_ms) =
            (Movement::of_playing_run(&run, Locale::EN, Layers::ALL), run.lab().now_ms());
        assert_eq!(stage.draw(&movement, now_ms as f64).spots, spots);
        let later = stage.draw(&movement, now_ms as f64 + 10.0).spots;
        assert_eq!(later == spots, spots.is_empty(), "at {}", run.position());
    }
}

#[test]
fn the_logs_keep_their_columns_and_leave_the_other_messages_to_the_network() {
    let run =
        run_to_end("cluster nodes=5 seed=3\ncampaign 1\nrun 500ms\ncut 3->1\nput 1 x=1\nrun 50ms");
    let mut context = DiagramContext::of_run(&run);
    context.selection.message = run.lab().messages().first().map(|it| it.id.0);
    let alone = checked(&context, APP);
    context.network.share = NetworkShare::Messages;
    let shared = checked(&context, APP);
    assert_eq!((&alone.lanes, &alone.ruler), (&shared.lanes, &shared.ruler));
    assert!(
        alone.messages.messages.len() > 1
            && alone.all(Role::Route).any(|it| it.has_class("link--cut"))
    );
    assert_eq!(
        Vec::from_iter(shared.messages.messages.iter().map(|it| it.id)),
        context.selection.message.as_slice()
    );
    assert!(!shared.all(Role::Route).any(|it| it.has_class("link--cut")));
}

#[test]
fn beside_the_logs_the_network_has_their_count() {
    let run = run_to_end("cluster nodes=5 seed=3\ncrash 4\ncampaign 1\nrun until votes(1) == 2");
    let mut context = DiagramContext { audience: Audience::Room, ..DiagramContext::of_run(&run) };
    context.network.share = NetworkShare::MessagesAndCount;
    let (logs, vm) = (checked(&context, APP), network(&context, BESIDE_LOGS));
    assert!(logs.all(Role::Voter).chain(logs.all(Role::Machine)).next().is_none());
    assert!(logs.messages.messages.is_empty());
    assert_eq!(vm.labels.words(Role::Result), "2 of 5 · needs 3");
    assert_eq!(vm.labels.all(Role::Voter).filter(|it| it.has_class("check__disc")).count(), 2);
    assert_eq!(
        vm.labels.all(Role::Voter).find(|it| it.id == 4).map(Group::words).as_deref(),
        Some("down")
    );
}

#[test]
fn no_reason_of_a_count_covers_the_sign_of_a_faulty_link() {
    let run = run_to_end(
        "cluster nodes=3 seed=2\ncampaign 1\nrun 500ms\ncut 3->1\nlink 1->2 delay=300ms\nput 1 x=1\nrun 220ms",
    );
    let mut context = DiagramContext {
        audience: Audience::Room,
        ..DiagramContext::in_view(&run, story::format::Depth::Paper)
    };
    context.network.share = NetworkShare::MessagesAndCount;
    let vm = network(&context, BESIDE_LOGS);
    let tips =
        vm.ground.all(Role::Link).flat_map(|it| &it.marks).filter(|it| it.class == "link__tip");
    let tips = Vec::from_iter(tips.flat_map(|it| it.shape.boxes()));
    let reasons = Vec::from_iter(vm.labels.all(Role::Voter).filter(|it| !it.words().is_empty()));
    assert!(tips.len() >= 3 && !reasons.is_empty(), "{tips:?}, {reasons:?}");
    for reason in reasons {
        assert!(tips.iter().all(|it| !it.overlaps(first_box(reason))), "{}", reason.words());
    }
}
