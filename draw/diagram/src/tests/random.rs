//! Draws random free play. No text may overlap anything, and the diagram must agree with the
//! events.
use super::*;
use crate::context::traffic::MessageState;
use crate::fixture::random_layers;
use crate::request::look::Diagram;
use causes::evidence::{Evidence, Query};
use cluster::input::{MessageId, MessageInput, ReadMode, Request as ClientRequest};
use cluster::prng::Prng;
use cluster::view::MessageView;
use raft_core::{ConfChangeSingle, ConfChangeType, ConfChangeV2, MessageType, ProgressState};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use test_support::sweep;

pub(super) const PANES: [PaneSize; 10] = [
    APP,
    EMBED,
    PHONE,
    PaneSize::new(844.0, 413.0),
    PaneSize::new(662.0, 480.0),
    PaneSize::new(798.0, 442.0),
    PaneSize::new(356.0, 460.0),
    LARGEST,
    PaneSize::new(590.0, 596.0),
    SMALLEST,
];

/// Texts that are rarely drawn. A full-size run of the test must let the oracle check each of them.
const RARE_WORDS: [&str; 4] = ["install snapshot", "unstable snap", "old voter", "’s view"];

/// The length of an isolated leader's uncommitted tail. It exceeds the number of stale or removed
/// entries that any view lists.
const LONG_TAIL: usize = 70;

/// Script commands that put a value into the state machines first, because the faults of random
/// play often prevent any commit.
const OPENING: &str = "campaign 1\nrun 300ms\npropose 1 a=1\nrun 300ms\n";

/// The messages and the state machines, rebuilt from the run's events alone.
#[derive(Default)]
struct Ledger {
    /// Each message, its state, and the time of the last event about it.
    messages: BTreeMap<u64, (MessageView, MessageState, u64)>,
    machines: BTreeMap<u64, BTreeMap<String, String>>,
}

impl Ledger {
    fn record(&mut self, run: &Timeline) {
        if let Some(Input::Node(node, NodeInput::Crash)) = run.last_input() {
            self.machines.remove(&node);
        }
        // Switching the clock reschedules every message, and no event has the new times.
        if let Some(Input::SetClock { .. }) = run.last_input() {
            self.messages.values_mut().for_each(|(message, ..)| message.due_ms = 0);
        }
        for event in run.events() {
            match event {
                Event::Network(event) => self.record_message(run, event),
                Event::Log(LogEvent::Applied { node, text, .. }) => {
                    let text = text.to_string();
                    let pair = text.split_once('=').map(|(key, value)| (key.into(), value.into()));
                    self.machines.entry(*node).or_default().extend(pair);
                }
                _ => {}
            }
        }
    }

    fn record_message(&mut self, run: &Timeline, event: &NetworkEvent) {
        use NetworkEvent::{Delayed, Delivered, Duplicated, Held, Lost, Released, Sent};
        let (message, state) = match event {
            Sent { message } | Released { message } => (message, MessageState::InFlight),
            Held { message } => (message, MessageState::Held),
            Delayed { message, .. } | Duplicated { message, .. } if message.held => {
                (message, MessageState::Held)
            }
            Delayed { message, .. } | Duplicated { message, .. } => {
                (message, MessageState::InFlight)
            }
            Delivered { message } | NetworkEvent::Queued { message } => {
                (message, MessageState::Delivered)
            }
            Lost { message, reason } => (message, MessageState::Lost(*reason)),
            _ => return,
        };
        let entry = (message.clone(), state, run.lab().now_ms());
        self.messages.insert(message.id.0, entry);
    }

    fn check_messages(&self, run: &Timeline, vm: &DiagramVm) {
        let now = run.lab().now_ms();
        let config = run.lab().config().expect("the run has a cluster");
        for drawn in &vm.messages.messages {
            let (message, state, at_ms) = &self.messages[&drawn.id];
            assert_eq!((route(vm, drawn), drawn.state), ((message.from, message.to), *state));
            assert_eq!(
                drawn.look.style == MessageStyle::Rejected,
                message.reject && !matches!(state, MessageState::Lost(_))
            );
            match state {
                MessageState::Delivered => panic!("a delivered message has a marker"),
                MessageState::Lost(_) => assert!(now - at_ms <= config.delay_ms.1),
                MessageState::InFlight if config.clock && now < message.due_ms => {
                    let flight_ms = (message.due_ms - message.sent_ms) as f64;
                    let shown_ms = message.sent_ms as f64 + drawn.progress * flight_ms;
                    assert!((shown_ms - now as f64).abs() < 0.01, "{shown_ms} at {now}");
                }
                MessageState::InFlight | MessageState::Held => {}
            }
        }
        // Markers can merge, so this checks that each message in flight or held has a drawn route.
        // On a cut link, that route must not reach the receiver.
        let routes =
            vm.all(Role::Route).flat_map(|it| &it.marks).filter_map(|mark| match mark.shape {
                Shape::Curve([start, .., end]) => node_at(vm, start).zip(node_at(vm, end)),
                _ => None,
            });
        let routes = BTreeSet::from_iter(routes);
        let is_due =
            |state: &MessageState| matches!(state, MessageState::InFlight | MessageState::Held);
        let due = Vec::from_iter(self.messages.values().filter(|(_, state, ..)| is_due(state)));
        for (message, ..) in due {
            let link = (message.from, message.to);
            if run.lab().cuts().contains(&link) {
                let marker = vm.messages.messages.iter().find(|it| it.id == message.id.0);
                let ends_early = |it: &Rc<MessageVm>| {
                    let receiver = it.track.curve.point(it.track.curve.length());
                    (it.track.point(1.0).y - receiver.y).abs() >= 8
                };
                assert!(marker.is_none_or(ends_early), "{message:?}");
            } else {
                assert!(routes.contains(&link), "{message:?}");
            }
        }
    }

    /// Compares the drawn state machines with the ledger. Returns the number of values compared.
    fn check_machines(&self, vm: &DiagramVm) -> usize {
        let mut compared = 0;
        for machine in vm.all(Role::Machine) {
            let own = self
                .machines
                .get(&vm.lanes[machine.id as usize].head.node)
                .cloned()
                .unwrap_or_default();
            let own = Vec::from_iter(own.iter().map(|(key, value)| format!("{key}={value}")));
            let words = machine.words();
            let values = Vec::from_iter(words.split(' ').filter(|it| it.contains('=')));
            assert!(
                values.iter().all(|value| own.iter().any(|it| it == value)),
                "{values:?} of {own:?}"
            );
            let others =
                words.split(|it: char| it.is_whitespace()).find_map(|it| it.parse::<usize>().ok());
            assert_eq!(values.len() + others.unwrap_or(0), own.len(), "{words}");
            compared += values.len();
        }
        compared
    }
}

/// If this step sends or handles a rejection, asserts that the follower's lane shows the last hint.
/// Returns the number of hints checked, 0 or 1. Skips a step in which another node resumes and
/// handles its queued messages, because the headline is then about that node alone.
fn check_hint(run: &Timeline, request: &Request, vm: &DiagramVm) -> usize {
    let rejection = run.events().iter().rev().find_map(|event| match *event {
        Event::Log(
            LogEvent::AppRejected { follower, hint, .. }
            | LogEvent::RejectHandled { follower, hint, stale: false, .. },
        ) => Some((follower, hint)),
        _ => None,
    });
    let Some((follower, hint)) = rejection else {
        return 0;
    };
    if matches!(run.last_input(), Some(Input::Node(node, NodeInput::Resume)) if node != follower) {
        return 0;
    }
    // In Replicate, the leader does not use the hint.
    let resolved = Context::new(request);
    let backoff = resolved.run.repair(follower).and_then(|it| it.backoffs.last());
    let was_replicating = run.events().iter().any(|event| {
        matches!(event, Event::Log(LogEvent::ProgressChanged { follower: node, before, .. })
            if *node == follower && before.state == ProgressState::Replicate)
    });
    if was_replicating || backoff.is_some_and(|it| it.state == ProgressState::Replicate) {
        return 0;
    }
    let is_hint = |words: String| {
        let name = ["hint", "提示"][usize::from(request.locale == Locale::ZH)];
        if request.look.depth == Depth::Etcd {
            // The shortest wording is the last resort of a narrow pane.
            words.starts_with("RejectHint") && words.contains(&format!(" {hint}"))
                || words == format!("{name} {hint}")
        } else {
            words.starts_with(name) && words.contains(&format!(" {hint}"))
        }
    };
    let lane = vm.lane(follower);
    // A thin line has the hint in the place of its `Match`.
    let texts = lane.all(Role::Caption).chain(lane.all(Role::Progress));
    assert!(texts.map(Group::words).any(is_hint), "{}", describe(lane));
    1
}

/// Makes the diagram sum up the steps since the latest key step, as it does at a script's mark.
pub(super) fn sum_up(run: &Timeline, request: &mut Request) {
    let query =
        Query { is_summary: true, ..Query::of_step(run, &narration::StepSubject::default()) };
    request.evidence = Evidence::find(run, &query);
    request.earlier = crate::request::moment::Earlier::Drawn;
}

/// The layers depend only on the step, so that they change no other random choice.
pub(super) fn with_random_layers<'a>(request: &Request<'a>) -> Request<'a> {
    let (mut request, run) = (request.clone(), request.run);
    let rng = &mut Prng::stream(run.lab().seed(), run.position() as u64);
    request.look.hidden = random_layers(rng, request.look.diagram.layers(request.look.depth));
    request
}

/// Returns the node whose disc is at the height of `point`, which is one end of a message's route.
fn node_at(vm: &DiagramVm, point: Point) -> Option<u64> {
    let lane = vm.lanes.iter().find(|lane| lane.top + lane.head.disc.y == point.y)?;
    Some(lane.head.node)
}

fn route(vm: &DiagramVm, message: &MessageVm) -> (u64, u64) {
    let curve = &message.track.curve;
    let [from, to] = [0.0, curve.length()].map(|at| node_at(vm, curve.point(at)).unwrap());
    (from, to)
}

/// Returns a random input, which the run might reject as invalid.
pub(super) fn random_input(rng: &mut Prng, run: &Timeline, nodes: u64) -> Input {
    let node = 1 + rng.below(nodes);
    let messages = run.lab().messages();
    let id = messages.get(rng.below(8) as usize).map_or(MessageId(u64::MAX), |it| it.id);
    match rng.below(150) {
        0..6 => {
            let data =
                format!("{}={}", ["a", "b", "c", "d", "e"][rng.below(5) as usize], rng.below(100));
            Input::Node(node, NodeInput::Propose { data: data.into() })
        }
        6 => Input::Node(node, NodeInput::Crash),
        7..13 => Input::Node(node, NodeInput::Restart),
        13 => Input::Network(NetworkInput::Isolate { node }),
        14..16 => Input::Network(NetworkInput::Heal),
        16 => Input::Message(id, MessageInput::Hold),
        17..19 => Input::Message(id, MessageInput::Release),
        19 => Input::Message(id, MessageInput::Drop),
        20 => Input::Message(id, MessageInput::Duplicate),
        21 => Input::Message(id, MessageInput::Delay { ms: 30 }),
        22..26 => Input::Message(id, MessageInput::Deliver),
        26 => Input::SetClock { on: false },
        37 => Input::Node(node, NodeInput::Campaign),
        38 => Input::Node(node, NodeInput::Pause),
        39..45 => Input::Node(node, NodeInput::Resume),
        27..37 => Input::SetClock { on: true },
        _ => Input::Next,
    }
}

/// The cases that the diagrams of a run have covered, and the faults found in them.
#[derive(Default)]
struct Coverage {
    states: BTreeSet<String>,
    values: usize,
    verdicts: usize,
    hints: usize,
    faults: Vec<String>,
    /// Those of [`RARE_WORDS`] that the oracle has read.
    rare_words: BTreeSet<&'static str>,
    most_folds: usize,
}

impl Coverage {
    fn add_faults(&mut self, oracle: &mut Oracle, run: &Timeline, vm: &DiagramVm) {
        let located = |fault| {
            let (seed, hidden) = (run.lab().seed(), vm.look.hidden.words());
            format!("seed {seed} at {} without [{hidden}]: {fault}", run.position())
        };
        self.faults
            .extend(oracle.faults(run, vm).into_iter().chain(overlaps::faults(vm)).map(located));
        let words =
            [Role::Ready, Role::Value, Role::Head].map(|role| vm.words(role)).concat().concat();
        self.rare_words.extend(RARE_WORDS.iter().filter(|it| words.contains(**it)));
        self.most_folds = self.most_folds.max(vm.ruler.all(Role::Fold).count());
    }
}

/// Returns random inputs that lead to long logs: a burst of proposals, a snapshot, a membership
/// change, a client request, a leadership transfer, or an ordinary input. They can also isolate a
/// leader with a long uncommitted tail, or crash a follower that has just truncated its log.
fn inputs_for_long_logs(rng: &mut Prng, run: &Timeline) -> Vec<Input> {
    let nodes = run.lab().node_summaries();
    let count = nodes.len() as u64;
    let leader = nodes.iter().find(|it| !it.progress.is_empty()).map_or(1, |it| it.id);
    let at_leader = |input| Input::Node(leader, input);
    let truncating = run.events().iter().find_map(|event| match event {
        Event::Log(LogEvent::Truncated { node, .. }) => Some(*node),
        _ => None,
    });
    let any_node = 1 + rng.below(count);
    match rng.below(400) {
        200..300 if truncating.is_some() => {
            Vec::from_iter(truncating.map(|node| Input::Node(node, NodeInput::Crash)))
        }
        100 if rng.below(3) == 0 => {
            let tail = vec![at_leader(NodeInput::Propose { data: "t=1".into() }); LONG_TAIL];
            [vec![Input::Network(NetworkInput::Isolate { node: leader })], tail].concat()
        }
        101 => vec![at_leader(NodeInput::TransferLeader { to: any_node })],
        102..105 => {
            let (key, value) = ("a".into(), rng.below(100).to_string().into());
            let request = match rng.below(2) {
                0 => ClientRequest::Put { key, value },
                _ => ClientRequest::Get { key, mode: ReadMode::Local },
            };
            vec![Input::Node(any_node, NodeInput::Ask { request })]
        }
        0..2 => {
            vec![at_leader(NodeInput::Propose { data: "f=1".into() }); 1 + rng.below(30) as usize]
        }
        2 => vec![at_leader(NodeInput::TakeSnapshot)],
        3 => {
            let kinds =
                [ConfChangeType::ConfChangeAddLearnerNode, ConfChangeType::ConfChangeAddNode];
            let single =
                |change_type| ConfChangeSingle { change_type, node_id: 1 + rng.below(count) };
            let change = ConfChangeV2 { changes: kinds.map(single).to_vec(), ..Default::default() };
            vec![at_leader(NodeInput::ProposeConfChange { change })]
        }
        4..100 => vec![random_input(rng, run, count)],
        _ if run.lab().peek().is_none() => vec![Input::SetClock { on: true }],
        _ => vec![Input::Next],
    }
}

/// Continues a run with long logs, and draws some of its steps in the smallest and the largest
/// pane. Some pictures are of Storage, have a focus, or follow a click on a fold.
fn play_on_with_long_logs(
    run: &mut Timeline,
    rng: &mut Prng,
    mut check: impl FnMut(&Timeline, &DiagramVm),
) {
    for _ in 0..sweep::size(4_000) {
        for input in inputs_for_long_logs(rng, run) {
            let _ = run.push(input);
        }
        let is_rare = |event: &Event| match event {
            Event::Network(NetworkEvent::Delivered { message }) => {
                message.kind == MessageType::MsgTimeoutNow
            }
            event => matches!(event, Event::Log(LogEvent::Truncated { .. })),
        };
        if rng.below(10) > 0 && !run.events().iter().any(is_rare) {
            continue;
        }
        let mut request = of_run(run);
        let found = network::faults(run, &request);
        assert!(found.is_empty(), "{found:#?}");
        request.narrated.is_step = true;
        let has_focus = run.position().is_multiple_of(2);
        match rng.below(5) {
            0 => request.look.depth = Depth::Paper,
            1 if !has_focus => request.look.diagram = Diagram::Storage,
            1 => {
                request.look.diagram = Diagram::Storage;
                request.look.focus = request.narrated.nodes.clone();
            }
            3 if has_focus => request.look.focus = request.narrated.nodes.clone(),
            2 => {
                request.selection.expanded = Some(1..=1 + rng.below(run.chronicle().longest_log()))
            }
            _ => {}
        }
        for size in [SMALLEST, LARGEST] {
            check(run, &draw_lanes(&request, size));
        }
        let size = PANES[run.position() % PANES.len()];
        check(run, &draw_lanes(&with_random_layers(&request), size));
    }
}

#[test]
fn in_random_free_play_nothing_overlaps_and_every_mark_agrees_with_the_events() {
    let runs = sweep::map(
        (sweep::first_seed() + 1..).zip([2, 3, 3, 4, 5, 5, 6, 7, 8, 9, 3]),
        |(seed, nodes)| {
            let mut seen = Coverage::default();
            let (mut rng, mut ledger) = (Prng::stream(seed, 0), Ledger::default());
            let host = ["raftexample", "etcdserver"][seed as usize % 2];
            let start = if seed % 4 < 2 { "" } else { "bootstrap=true\nrun 50ms" };
            let mut run = run_to_end(&format!(
                "cluster nodes={nodes} seed={seed} host={host} {start}\n{OPENING}"
            ));
            let mut oracle = Oracle::default();
            run.seek(0);
            while run.position() < run.len() && run.step() {
                ledger.record(&run);
            }
            for _ in 0..sweep::size(1_400) {
                if run.push(random_input(&mut rng, &run, nodes)).is_err() {
                    continue;
                }
                ledger.record(&run);
                let mut request = of_run(&run);
                seen.faults.extend(network::faults(&run, &request));
                if run.position().is_multiple_of(2) {
                    sum_up(&run, &mut request);
                }
                request.look.depth = Depth::ALL[rng.below(2) as usize];
                request.locale = [Locale::EN, Locale::ZH][rng.below(2) as usize];
                // Most steps have a count, which would replace the state machines in the side
                // panel.
                if rng.below(3) == 0 {
                    request.evidence.counts.clear();
                }
                let size = PANES[rng.below(PANES.len() as u64) as usize];
                let vm = checked(&request, size);
                ledger.check_messages(&run, &vm);
                seen.values += ledger.check_machines(&vm);
                // A count with a green (successful) result is rare, so it is checked in every pane
                // size.
                if vm.all(Role::Result).any(|it| it.has_class("ink-committed")) {
                    for size in PANES {
                        let vm = checked(&request, size);
                        seen.verdicts +=
                            vm.all(Role::Result).filter(|it| it.has_class("ink-committed")).count();
                        if request.locale == Locale::EN {
                            seen.add_faults(&mut oracle, &run, &vm);
                        }
                    }
                }
                if request.locale == Locale::EN {
                    seen.add_faults(&mut oracle, &run, &vm);
                }
                seen.hints += check_hint(&run, &request, &vm);
                if request.locale == Locale::EN {
                    let reduced = draw_lanes(&with_random_layers(&request), size);
                    seen.add_faults(&mut oracle, &run, &reduced);
                }
                seen.states.extend(vm.messages.messages.iter().map(|it| format!("{:?}", it.state)));
            }
            play_on_with_long_logs(&mut run, &mut rng, |run, vm| {
                seen.add_faults(&mut oracle, run, vm)
            });
            seen
        },
    );
    let faults = Vec::from_iter(runs.iter().flat_map(|it| it.faults.clone()));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    let states = BTreeSet::from_iter(runs.iter().flat_map(|it| it.states.clone()));
    let values: usize = runs.iter().map(|it| it.values).sum();
    let verdicts: usize = runs.iter().map(|it| it.verdicts).sum();
    let hints: usize = runs.iter().map(|it| it.hints).sum();
    let expected = ["InFlight", "Held", "Lost(Cut)", "Lost(Down)", "Lost(Dropped)"];
    if sweep::has_known_coverage() {
        assert!(expected.iter().all(|state| states.contains(*state)), "{states:?}");
        assert!(values > 1_000, "only {values} values were drawn");
        assert!(verdicts > 50, "only {verdicts} counts were green");
        let rare_words = BTreeSet::from_iter(runs.iter().flat_map(|it| &it.rare_words).copied());
        assert_eq!(rare_words, BTreeSet::from(RARE_WORDS));
        assert!(runs.iter().any(|it| it.most_folds > 3));
        assert!(hints > 20, "only {hints} hints were drawn");
    }
}
