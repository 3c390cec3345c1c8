//! Tests of the drawing of the network.
mod whole_pane;

use super::*;
use crate::fixture::oracle;
use crate::request::Audience;
use crate::request::disclosure::Disclosure;
use crate::request::layers::Layer;
use crate::request::network::NetworkShare;
use cluster::input::{LinkSettings, ReadMode, Request as ClientRequest, Setting};
use cluster::prng::Prng;
use narration::format::Depth;
use raft_core::{ConfChangeSingle, ConfChangeTransition, ConfChangeType, ConfChangeV2};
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

/// Draws an English `request` in one of the panes, and returns what is false or overlaps.
pub(super) fn faults(run: &Timeline, request: &Request) -> Vec<String> {
    let mut size = OTHER_PANES.get(run.position() % 6).copied().unwrap_or(TAB);
    // This is `--ring-height` of `network.css`.
    size.height = size.height.max(30.0 * request.run.lab().nodes().len() as f64 - 10.0);
    let vm = draw_network(request, size);
    let mut faults = oracle::network::faults(run, request.look.depth, &vm);
    faults.extend(overlaps::faults_of_network(&vm));
    faults.extend(narration_fault(request, &vm));
    let located =
        |fault| format!("seed {} at {} in {size:?}: {fault}", run.lab().seed(), run.position());
    faults.into_iter().map(located).collect()
}

/// The emphasized chip must be that of the message which the log diagram labels.
fn narration_fault(request: &Request, vm: &NetworkVm) -> Option<String> {
    let emphasized =
        still(vm).all(Role::Chip).find(|it| it.has_class("chip__halo")).map(|it| it.id);
    let resolved = Context::new(request);
    let picture = Picture::new(&resolved, Bystanders::Full);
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
    let get = ClientRequest::Get { key: "a".into(), mode: ReadMode::Index };
    let change = |change_type, transition| {
        let changes = vec![ConfChangeSingle { change_type, node_id: to }];
        let change = ConfChangeV2 { changes, transition, ..ConfChangeV2::default() };
        Input::Node(from, NodeInput::ProposeConfChange { change })
    };
    match rng.below(20) {
        16 => Input::Node(from, NodeInput::Campaign),
        17 => Input::Set(Setting::Fsync { node: Some(from), ms: (40, 40) }),
        18 => change(
            ConfChangeType::ConfChangeAddLearnerNode,
            ConfChangeTransition::ConfChangeTransitionJointExplicit,
        ),
        19 => change(
            ConfChangeType::ConfChangeAddNode,
            ConfChangeTransition::ConfChangeTransitionAuto,
        ),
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
        let mut rng = Prng::stream(sweep::first_seed() + nodes, 1);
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
            let mut request = in_view(&run, Depth::ALL[rng.below(2) as usize]);
            found.extend(faults(&run, &request));

            if rng.below(2) == 0 {
                request.locale = Locale::ZH;
            }
            found.extend(whole_pane::faults(&run, &mut request));

            let mut reduced = request.clone();
            reduced.look.diagram = crate::request::look::Diagram::Network;
            let reduced = random::with_random_layers(&reduced);
            let vm = draw_network(&reduced, APP);
            found.extend(overlaps::faults_of_network(&vm));
            let has_messages =
                [Role::Dot, Role::Chip].iter().any(|it| still(&vm).all(*it).count() > 0);
            assert!(!has_messages || reduced.look.shows(Layer::Traffic));

            request.audience = Audience::Room;
            request.network.share = NetworkShare::MessagesAndCount;
            if request.locale == Locale::EN {
                let vm = draw_network(&request, BESIDE_LOGS);
                found.extend(oracle::network::faults(&run, request.look.depth, &vm));
            }
            let vm = draw_network(&request, BESIDE_LOGS);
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
    if sweep::has_known_coverage() {
        let rare = [
            "link--cut",
            "link__bars",
            "partition-border",
            "dot__cross",
            "chip__bars",
            "check__disc",
            "side-shade__area",
            "ballot__arrow",
            "ballot__arrow is-pre-vote",
        ];
        for class in rare {
            assert!(runs.iter().any(|(_, classes)| classes.contains(class)), "{class}");
        }
    }
}

#[test]
fn the_oracle_rejects_the_picture_of_another_step() {
    let mut run = run_to_end("cluster nodes=3 seed=2\ncampaign 1\nrun 500ms\nput 1 x=1\nrun 15ms");
    let vm = draw_network(&of_run(&run), TAB);
    assert_eq!(oracle::network::faults(&run, Depth::Etcd, &vm), [""; 0]);
    push_input(&mut run, Input::Network(NetworkInput::Cut { from: 3, to: 1 }));
    while run.lab().now_ms() < 530 {
        push_input(&mut run, Input::Next);
    }
    let found = oracle::network::faults(&run, Depth::Etcd, &vm).join("\n");
    for fault in ["has a wrong cut", "has the timer", "has come"] {
        assert!(found.contains(fault), "{fault}: {found}");
    }
}

#[test]
fn every_request_of_a_broadcast_to_four_nodes_is_a_chip_from_its_start() {
    let mut run = run_to_end("cluster nodes=5 seed=3\ncampaign 1");
    step_until_event(&mut run, |it| matches!(it, Event::Network(NetworkEvent::Sent { .. })));
    let vm = draw_network(&of_run(&run), TAB);
    assert_eq!(chips(&vm), ["vote?"; 4]);
    assert!(still(&vm).all(Role::Chip).all(|it| it.hue == Some(1)));
}

#[test]
fn two_requests_that_meet_on_a_slanted_link_are_both_chips() {
    let run = run_to_end(
        "cluster nodes=4 clock=off\ncampaign 1\ncampaign 2\nstage 1 5\nstage 2 5\n\
         drop to=3\ndrop to=4",
    );
    let mut request = Request { audience: Audience::Room, ..of_run(&run) };
    request.narrated.message = None;
    assert_eq!(chips(&draw_network(&request, BESIDE_LOGS)), ["vote?"; 2]);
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
        let mut request = of_run(&run);
        (request.audience, request.selection.message) = (Audience::Room, Some(message.id.0));
        let vm = draw_network(&request, PaneSize::new(380.0, 220.0));
        let chip = still(&vm).all(Role::Chip).next().expect("it is selected");
        let area = chip.marks[0].shape.boxes()[0].grown(-3, -3);
        let border = vm.ground.all(Role::Partition).next().expect("there are two sides");
        let Shape::Wave(points) = &border.marks[0].shape else { panic!("it is a wave") };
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
    let vm = draw_network(&of_run(&run), TAB);
    let chip = still(&vm).all(Role::Chip).find(|it| it.words() == "a=1");
    assert_eq!(chip.map(|it| it.hue), Some(Some(2)), "{:?}", chips(&vm));
}

#[test]
fn a_moving_picture_is_the_still_one_at_the_time_of_its_step() {
    let mut run = run_to_end("cluster nodes=5 seed=3\ncampaign 1\nrun 300ms\nput 1 a=1");
    for _ in 0..200 {
        push_input(&mut run, Input::Next);
        let mut request = of_run(&run);
        request.narrated.message = None;
        let TrafficVm::Still(_, spots) = draw_network(&request, TAB).traffic else {
            panic!("it moves")
        };
        request.clock.is_running = true;
        let TrafficVm::Moving(stage, _) = draw_network(&request, TAB).traffic else {
            panic!("it is still")
        };
        let (movement, now_ms) = (
            Movement::of_playing_run(&run, Locale::EN, &Look::of_logs(Depth::Etcd)),
            run.lab().now_ms(),
        );
        assert_eq!(stage.draw(&movement, now_ms as f64).spots, spots);
        let later = stage.draw(&movement, now_ms as f64 + 10.0).spots;
        assert_eq!(later == spots, spots.is_empty(), "at {}", run.position());
    }
}

#[test]
fn the_logs_keep_their_columns_and_leave_the_other_messages_to_the_network() {
    let run =
        run_to_end("cluster nodes=5 seed=3\ncampaign 1\nrun 500ms\ncut 3->1\nput 1 x=1\nrun 50ms");
    let mut request = of_run(&run);
    request.selection.message = run.lab().messages().first().map(|it| it.id.0);
    let alone = checked(&request, APP);
    request.network.share = NetworkShare::Messages;
    let shared = checked(&request, APP);
    assert_eq!((&alone.lanes, &alone.ruler), (&shared.lanes, &shared.ruler));
    assert!(
        alone.messages.messages.len() > 1
            && alone.all(Role::Route).any(|it| it.has_class("link--cut"))
    );
    assert_eq!(
        Vec::from_iter(shared.messages.messages.iter().map(|it| it.id)),
        request.selection.message.as_slice()
    );
    assert!(!shared.all(Role::Route).any(|it| it.has_class("link--cut")));
}

fn beside_logs(run: &Timeline, depth: Depth) -> Request<'_> {
    let mut request = in_view(run, depth);
    (request.audience, request.network.share) = (Audience::Room, NetworkShare::MessagesAndCount);
    request
}

fn tags(vm: &NetworkVm) -> Vec<(u64, String)> {
    vm.labels.all(Role::Tag).map(|tag| (tag.id, tag.words())).collect()
}

const SPLIT_VOTE: &str =
    "cluster nodes=5 seed=1\nrun 1416ms\ncrash 3\ncampaign 1\ncampaign 4\nrun 300ms";

#[test]
fn each_candidate_of_a_split_vote_has_its_count_its_votes_and_its_denials() {
    let run = run_to_end(SPLIT_VOTE);
    let request = beside_logs(&run, Depth::Paper);
    let (logs, vm) = (checked(&request, APP), draw_network(&request, BESIDE_LOGS));
    assert!(logs.all(Role::Voter).chain(logs.all(Role::Machine)).next().is_none());
    assert_eq!(tags(&vm), [(1, "2 of 5 votes".into()), (4, "2 of 5 votes".into())]);
    let discs = Vec::from_iter(vm.ground.all(Role::Node).map(Group::words));
    assert_eq!(discs, ["n1 term 2", "n2 term 2", "n3 down", "n4 term 2", "n5 term 2"]);
    let ballots = |is_granted: bool| {
        let all = vm.ground.all(Role::Ballot);
        Vec::from_iter(
            all.filter(|it| it.has_class("ballot__arrow") == is_granted).map(|it| (it.id, it.row)),
        )
    };
    assert_eq!(ballots(true), [(5, 1), (2, 4)]);
    assert_eq!(ballots(false), [(2, 1), (4, 1), (1, 4), (5, 4)]);
    assert!(vm.labels.all(Role::Result).next().is_none());
}

#[test]
fn the_oracle_rejects_the_terms_counts_and_votes_of_another_step() {
    let mut run = run_to_end(SPLIT_VOTE);
    let vm = draw_network(&of_run(&run), TAB);
    push_input(&mut run, Input::Node(1, NodeInput::Campaign));
    let found = oracle::network::faults(&run, Depth::Etcd, &vm).join("\n");
    for fault in ["2” is false of n1", "“2 of 5 votes” is false of n1", "ballot of n5 for n1"]
    {
        assert!(found.contains(fault), "{fault}: {found}");
    }
}

#[test]
fn only_the_paper_view_counts_a_candidates_own_vote_before_its_fsync() {
    let run = run_to_end("cluster nodes=3 clock=off\ncampaign 1");
    for (depth, count) in [(Depth::Paper, "1 of 3 votes"), (Depth::Etcd, "0 of 3 votes")] {
        assert_eq!(
            tags(&draw_network(&beside_logs(&run, depth), BESIDE_LOGS)),
            [(1, count.into())]
        );
    }
}

#[test]
fn a_question_hides_the_counts_and_the_shade() {
    let run = run_to_end(&format!("{SPLIT_VOTE}\npartition (1,2) (3,4,5)"));
    let mut request = beside_logs(&run, Depth::Paper);
    assert_eq!(draw_network(&request, BESIDE_LOGS).ground.all(Role::Shade).count(), 2);
    request.disclosure = Disclosure::NO_VERDICTS;
    let vm = draw_network(&request, BESIDE_LOGS);
    assert!(tags(&vm).is_empty() && vm.ground.all(Role::Shade).next().is_none());
}

#[test]
fn beside_the_logs_the_network_counts_the_acknowledgements_in_one_line() {
    let mut run = run_to_end("cluster nodes=5 seed=3\ncampaign 1\nrun 500ms\nput 1 x=1");
    step_until_event(&mut run, |it| matches!(it, Event::Log(LogEvent::Committed { .. })));
    let vm = draw_network(&beside_logs(&run, Depth::Paper), BESIDE_LOGS);
    assert_eq!(vm.labels.words(Role::Result), "acks for entry 2 · committed · by 3 of 5");
    assert_eq!(vm.labels.all(Role::Voter).filter(|it| it.has_class("check__disc")).count(), 3);
}

#[test]
fn a_cut_has_no_label_and_the_loss_of_all_links_is_named_once() {
    let run = run_to_end("cluster nodes=5 loss=20%\ncut 3->1\nlink 1->2 delay=300ms");
    let vm = draw_network(&beside_logs(&run, Depth::Paper), BESIDE_LOGS);
    let labels = Vec::from_iter(vm.labels.all(Role::LinkLabel).map(Group::words));
    assert_eq!(labels, ["All links 20% loss", "n1→n2 300 ms"]);
    assert_eq!(oracle::network::faults(&run, Depth::Paper, &vm), [""; 0]);
}
